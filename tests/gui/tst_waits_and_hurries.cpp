#include "gui/literal_user.h"
#include "gui/time/time_cursor.h"

#include <QStandardPaths>

#include <memory>

using namespace flotilla;
using test::LiteralUser;

/// The stage says when time waits and when it hurries, and Play stops at a violation.
class TestWaitsAndHurries : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_waits_and_hurries"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void anActionInAPauseSaysHowToGoOn()
    {
        QVERIFY(m_user->textOf("slowLabel").contains(u"slow motion"));
        QCOMPARE(pace(), QString());
        LiteralUser::type(QStringLiteral("x=1\r"));
        QTRY_COMPARE(pace(), u"Time is paused: press Play or Step.");
        LiteralUser::pressKey(QStringLiteral("Right"));
        QVERIFY(LiteralUser::awaits(
            [this] { return m_user->view().now > Instant{} && !m_user->shown().playing; }));
        QCOMPARE(pace(), QString());
        m_user->click(NodeId{1});
        QTRY_COMPARE(pace(), u"Time is paused: press Play or Step.");
        LiteralUser::pressKey(QStringLiteral("Space"));
        QTRY_COMPARE(pace(), QString());
        m_user->click(NodeId{0}, Qt::RightButton);
        QTRY_COMPARE(pace(), u"Time waits while you choose.");
    }

    void aLongWaitIsAFastForwardLiveAndInTheHistory()
    {
        constexpr Instant kStored{1'420'000};
        QVERIFY(m_user->arrivesAt(
            QStringLiteral("cluster 5 seed=12\nclient C1 retry=all\nrun 400ms\ncrash S1\ncrash S2\n"
                           "crash S4\ncall C1 put x 1\nrun 1020ms\n"),
            kStored));
        for (const bool isPast : {false, true}) {
            m_user->window().cursor().lookAt(kStored);
            QVERIFY(m_user->pressButton(QStringLiteral("Play")));
            QVERIFY(LiteralUser::awaits([&] {
                return m_user->view().now > kStored + Duration::millis(isPast ? 100 : 1000);
            }));
            QCOMPARE(m_user->shown().past.has_value(), isPast);
            QCOMPARE(pace(), u"Fast forward");
            QVERIFY(m_user->pressButton(QStringLiteral("Pause")));
            QTRY_COMPARE(pace(), QString());
        }
    }

    void playStopsAtAViolation_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("in steps") << 0.5;
        QTest::newRow("in real time") << 1.0;
    }
    void playStopsAtAViolation()
    {
        QFETCH(double, speed);
        QVERIFY(m_user->arrivesAt(
            QStringLiteral("cluster 4\nset noop=off rule.majority=off\npartition {S1 S2} {S3 S4}\n"
                           "timeout S1\nrun 50ms\ntimeout S3\nrun 1ms\n"),
            Instant{51'000}));
        const Snapshot &shown = m_user->shown();
        const auto stops = [&] {
            return LiteralUser::awaits([&] { return !shown.playing && !shown.violations.empty(); })
                   && shown.view->now == shown.violations.front().at
                   && m_user->canvas().headline().isBroken;
        };
        SessionLink &link = m_user->window().session();
        Q_EMIT link.speedRequested(0.06);
        QVERIFY(m_user->pressButton(QStringLiteral("Play")));
        QVERIFY(LiteralUser::awaits([&] { return shown.news.precedesViolation; }));
        Q_EMIT link.speedRequested(speed); // while the caption of its cause is shown
        QVERIFY(stops());
        for (int i = 0; i < 2; ++i)
            LiteralUser::pressKey(QStringLiteral(","));
        QVERIFY(shown.past && shown.violations.empty());
        QVERIFY(m_user->pressButton(QStringLiteral("Play")) && stops());
        QVERIFY(m_user->pressButton(QStringLiteral("Play")));
        QTRY_VERIFY(shown.view->now > Instant{200'000});
        m_user->window().cursor().lookAt(Instant{51'000});
        QVERIFY(m_user->pressButton(QStringLiteral("Play")) && stops() && shown.past);
    }

    void theNextEventSaysWhyAClientWaits()
    {
        for (const bool isTurnedAway : {true, false}) {
            QVERIFY(m_user->arrivesAt(
                QStringLiteral("cluster 3 seed=12 electionTimeout=2s..3s\nclient C1 at=S1\n"
                               "crash S%1\nsubmit C1 \"Milk is 99 cents\"\nrun 60ms\n")
                    .arg(isTurnedAway ? 3 : 1),
                Instant{60'000}));
            const QString next = m_user->shown().nextEvent;
            QVERIFY2(next.contains(isTurnedAway ? u"C1 was turned away" : u"C1 got no reply"),
                     qPrintable(next));
        }
    }

    void playAfterAnActionInFigure8OffersToReleaseTheMessages()
    {
        QVERIFY(m_user->window().opener().openScenario(
                    QStringLiteral(":/flotilla/scenarios/figure-8-d.flotilla"))
                && m_user->isReady());
        SessionLink &link = m_user->window().session();
        link.actAll({act::Crash{NodeId{4}}, act::Timeout{NodeId{1}}});
        QTRY_COMPARE(pace(), u"All messages are held.");
        Q_EMIT link.playRequested();
        QTRY_VERIFY(m_user->shown().playing);
        QTRY_COMPARE(pace(), u"All messages are held.");
        QVERIFY(m_user->pressButton(QStringLiteral("Release all")));
        Q_EMIT link.speedRequested(1);
        QVERIFY(LiteralUser::awaits([this] { return m_user->view().leader() != nullptr; }));
        QCOMPARE(pace(), QString());
    }

    void theAutopilotStartsPlay()
    {
        QVERIFY(m_user->choose(QStringLiteral("Cluster > Autopilot")));
        QTRY_VERIFY(m_user->shown().playing && m_user->shown().autopilot.on);
    }

private:
    QString pace() { return m_user->canvas().pace(); }

    std::unique_ptr<LiteralUser> m_user;
};

QTEST_MAIN(TestWaitsAndHurries)
#include "tst_waits_and_hurries.moc"
