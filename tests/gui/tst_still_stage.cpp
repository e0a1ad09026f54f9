#include "gui/literal_user.h"
#include "gui/time/time_cursor.h"

#include <QSignalSpy>
#include <QStandardPaths>
#include <QToolButton>

#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// Whatever can be clicked holds still.
class TestStillStage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_still_stage"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void noButtonMovesWithTheMessages_data()
    {
        QTest::addColumn<int>("servers");
        QTest::addColumn<QSize>("size");
        for (const int servers : {3, 5, 9})
            for (const QSize size : {QSize(1366, 745), QSize(1000, 640)})
                QTest::addRow("%d at %d", servers, size.width()) << servers << size;
    }
    void noButtonMovesWithTheMessages()
    {
        QFETCH(int, servers);
        QFETCH(QSize, size);
        m_user->window().resize(size);
        QStringList faults;
        QString rest;
        for (int number = 1; number <= servers; ++number) {
            faults << QStringLiteral("crash S%1").arg(number);
            rest += number > 2 ? QStringLiteral(" S%1").arg(number) : QString();
        }
        faults << QStringLiteral("partition {S1 S2} {%1}").arg(rest.trimmed());
        for (const QString &fault : faults) {
            constexpr Instant kEnd{2'500'000};
            QVERIFY(m_user->arrivesAt(
                QStringLiteral("cluster %1 seed=12\nclient C1\nrun 500ms\n%2\nrun 2s\n")
                    .arg(servers)
                    .arg(fault),
                kEnd));
            const QStringList first = buttonsAt(kEnd);
            QVERIFY2(first.join(u' ').contains(fault == faults.last() ? u"joinButton"
                                                                      : u"restartButton"),
                     qPrintable(fault));
            for (Instant at = kEnd - RaftOptions().heartbeat * 10; at < kEnd;
                 at = at + Duration{3'700})
                QVERIFY2(buttonsAt(at) == first, qPrintable(fault));
        }
    }

    void aMessageWaitsForItsMenu_data()
    {
        QTest::addColumn<bool>("isPast");
        QTest::newRow("live") << false;
        QTest::newRow("history") << true;
    }
    void aMessageWaitsForItsMenu()
    {
        QFETCH(bool, isPast);
        constexpr Instant kVoting{153'000};
        QVERIFY(m_user->arrivesAt(QStringLiteral("cluster 5 seed=12\nrun 1s\n"),
                                  isPast ? Instant{900'000} : kVoting));
        m_user->window().cursor().lookAt(kVoting);
        QVERIFY(m_user->pressButton(QStringLiteral("Play")));
        QTRY_VERIFY(m_user->view().now > kVoting);
        m_user->canvas().openMenu(MessageHit{m_user->view().inFlight.back().id}, {300, 300});
        QVERIFY(standsStill());
        QVERIFY(m_user->choose(QStringLiteral("Drop")));
        QTRY_VERIFY(m_user->shown().lastAct.startsWith(u"drop"));
        const Instant dropped = m_user->view().now;
        QTRY_VERIFY(m_user->view().now > dropped);
    }

    void theMouseAloneMakesTheSuggestedPartition()
    {
        QVERIFY(m_user->pressButton(QStringLiteral("Begin")));
        for (const QString &button : {QStringLiteral("Cancel"), QStringLiteral("Cut here")}) {
            QVERIFY(m_user->shown().lastAct.isEmpty());
            QVERIFY(m_user->choose(QStringLiteral("Cluster > Partition")));
            QVERIFY(standsStill());
            const Instant chosen = m_user->view().now;
            QVERIFY(m_user->pressButton(button));
            QTRY_VERIFY(m_user->view().now > chosen);
        }
        QVERIFY(m_user->shown().lastAct.startsWith(u"partition"));
    }

private:
    QStringList buttonsAt(Instant at)
    {
        m_user->window().cursor().lookAt(at);
        m_user->canvas().grab(QRect(0, 0, 1, 1));
        QStringList all;
        for (const auto *button : m_user->canvas().findChildren<QToolButton *>())
            if (button->isVisible())
                all << QStringLiteral("%1 %2,%3")
                           .arg(button->objectName())
                           .arg(button->x())
                           .arg(button->y());
        return all;
    }

    /// True if Play lets no time pass in twenty snapshots, after those that were on their way.
    bool standsStill()
    {
        SessionLink &link = m_user->window().session();
        QSignalSpy snapshots(&link, &SessionLink::snapshotTaken);
        const auto timeAfter = [&](int count) {
            while (snapshots.size() < count) {
                Q_EMIT link.followRequested(true); // a paused session answers too
                if (!snapshots.wait())
                    break;
            }
            return m_user->view().now;
        };
        const Instant first = timeAfter(5);
        return timeAfter(25) == first && m_user->shown().playing;
    }

    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestStillStage)
#include "tst_still_stage.moc"
