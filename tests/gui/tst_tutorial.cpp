#include "gui/literal_user.h"
#include "gui/time/tape_view.h"
#include "model/committed.h"

#include <QFile>
#include <QStandardPaths>

#include <algorithm>
#include <memory>
#include <string_view>

using namespace flotilla;
using test::LiteralUser;

/// A new user follows the tutorial line by line, on real servers. Only the speed is the test's own.
class TestTutorial : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_tutorial"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<LiteralUser>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void yourTurnCanBeObeyed()
    {
        QVERIFY(press("Begin"));
        QVERIFY(sees([this] {
            return m_user->canvas().headline().detail.find("such as x=1, or click S3")
                   != std::string::npos;
        }));
        LiteralUser::type(QStringLiteral("x=1\r"));
        QVERIFY(sees([this] { return copiesOf("put x 1", true) == 5; }));
        QVERIFY(!m_user->canvas().isZoomed());
        m_user->click(kS3);
        QVERIFY(sees([this] { return !view().server(kS3)->up; }));
    }

    void eachLineCanBeObeyed()
    {
        QFile page(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/docs/tutorial.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        m_unread = QString::fromUtf8(page.readAll()).simplified().remove(u'*').remove(u'`');
        for (const auto section :
             {&TestTutorial::elect, &TestTutorial::send, &TestTutorial::crashAndCatchUp,
              &TestTutorial::partition, &TestTutorial::goBack})
            if (!QTest::currentTestFailed())
                (this->*section)();
    }

private:
    static constexpr NodeId kS3{2};

    void elect()
    {
        QVERIFY(reads("choose File > New cluster and press Create"));
        QVERIFY(m_user->choose(QStringLiteral("File > New cluster")) && press("Create"));
        QVERIFY(m_user->isReady());
        QVERIFY(reads("Press Begin") && press("Begin"));
        QVERIFY(reads("S3 starts term 1"));
        QVERIFY(sees([this] { return view().server(kS3)->status.commitIndex == Index{1}; }));
        QVERIFY(view().server(kS3)->leads());
    }

    void send()
    {
        QVERIFY(reads("Press Pause. Type x=1") && press("Pause"));
        LiteralUser::type(QStringLiteral("x=1"));
        QVERIFY(reads("press Send") && press("Send"));
        QVERIFY(sees([this] { return !isClientDone(); }));
        QVERIFY(reads("press Step until the headline says that x=1 is committed"));
        for (int presses = 0; !m_user->canvas().headline().title.starts_with("x=1 is committed");
             ++presses) {
            QVERIFY(presses < 12);
            const Instant before = view().now;
            QVERIFY(press("Step"));
            QVERIFY(sees([&] { return view().now > before && !m_user->window().shown().playing; }));
        }
        QVERIFY(reads("Click leader_logs.db"));
        const LogTable &table = m_user->canvas().stage().table;
        LiteralUser::clickOn(&m_user->canvas(),
                             QPointF(table.rect.left() + 30, table.ledgerTitleY).toPoint());
        QVERIFY(m_user->window().commands()[CommandId::ShowDisk]->isChecked());
        QVERIFY(reads("Press Play") && press("Play"));
        QVERIFY(sees([this] { return copiesOf("put x 1", true) == 5; }));
    }

    void crashAndCatchUp()
    {
        QVERIFY(reads("Click the leader in the circle"));
        m_user->click(kS3);
        QVERIFY(sees([this] { return leaders() == 1 && !view().server(kS3)->up; }));
        QVERIFY(reads("Send x=2"));
        LiteralUser::type(QStringLiteral("x=2\r"));
        QVERIFY(sees([this] { return copiesOf("put x 2", true) == 4; }));
        QVERIFY(reads("click the crashed server"));
        m_user->click(kS3);
        QVERIFY(sees([this] { return copiesOf("put x 2", true) == 5 && isClientDone(); }));
    }

    void partition()
    {
        QVERIFY(reads("Press Pause and choose Cluster > Partition") && press("Pause"));
        QVERIFY(m_user->choose(QStringLiteral("Cluster > Partition")));
        QVERIFY(reads("press Cut here. Send x=3, and press Play") && press("Cut here"));
        LiteralUser::type(QStringLiteral("x=3\r"));
        QVERIFY(press("Play"));
        QVERIFY(reads("two crowns"));
        QVERIFY(sees([this] { return leaders() == 2 && copiesOf("put x 3", true) == 3; }));
        QVERIFY(copiesOf("put x 3", false) >= 2);
        QVERIFY(reads("press Heal all links") && press("Heal all links"));
        QVERIFY(sees([this] { return leaders() == 1 && copiesOf("put x 3", true) == 5; }));
        QCOMPARE(copiesOf("put x 3", false), 0);
    }

    void goBack()
    {
        QVERIFY(reads("Click the timeline"));
        auto *timeline = m_user->window().findChild<TapeView *>();
        LiteralUser::clickOn(timeline, {timeline->width() / 3, timeline->height() * 9 / 10});
        QVERIFY(sees([this] { return m_user->window().shown().past.has_value(); }));
        QVERIFY(reads("Crash a server there and press Play"));
        m_user->click(NodeId{0});
        QVERIFY(sees([this] { return !view().servers.front().up; }));
        QVERIFY(press("Play"));
        QVERIFY(reads("2 branches") && press("2 branches"));
        QVERIFY(reads("click a solid entry"));
        m_user->click(EntryHit{NodeId{1}, Index{1}});
        QVERIFY(m_user->window().commands()[CommandId::ShowWhy]->isChecked());
        QVERIFY(reads("press <kbd>Ctrl+K</kbd>"));
        LiteralUser::pressKey(
            QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText));
        QVERIFY(sees([this] { return m_user->part("commandPalette") != nullptr; }));
    }

    /// True if the page has these words, after those that were read last.
    bool reads(const char *words)
    {
        const qsizetype at = m_unread.indexOf(QString::fromUtf8(words));
        m_unread = m_unread.mid(at + 1);
        return at >= 0;
    }
    bool press(const char *button) { return m_user->pressButton(QString::fromUtf8(button)); }
    bool sees(const std::function<bool()> &condition)
    {
        Q_EMIT m_user->window().session().speedRequested(1);
        return LiteralUser::awaits(condition);
    }

    const ClusterView &view() { return m_user->view(); }
    bool isClientDone() { return view().clients.front().status.done(); }
    std::ptrdiff_t leaders() { return std::ranges::count_if(view().servers, &ServerView::leads); }
    int copiesOf(std::string_view command, bool areSolid)
    {
        int copies = 0;
        for (const ServerView &server : view().servers)
            for (Index at{1}; server.log.has(at); at = at.next())
                if (server.log.at(at).value() == command
                    && isCommitted(view(), server, at) == areSolid)
                    ++copies;
        return copies;
    }

    std::unique_ptr<LiteralUser> m_user;
    QString m_unread; ///< of the tutorial
};

QTEST_MAIN(TestTutorial)
#include "tst_tutorial.moc"
