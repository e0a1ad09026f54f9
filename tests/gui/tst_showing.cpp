#include "gui/canvas/cluster_canvas.h"
#include "gui/story_teller.h"
#include "model/story/run_story.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QSettings>
#include <QStandardPaths>
#include <QTest>

using namespace flotilla;
using test::StoryTeller;

/// What someone needs who shows the flow of messages to others.
class TestShowing : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_showing"));
    }
    void init()
    {
        QSettings().clear();
        m_user = std::make_unique<StoryTeller>();
        QVERIFY(m_user->isReady());
    }
    void cleanup() { m_user.reset(); }

    void aCrashCanLoseTheMessagesInFlight()
    {
        m_user->openText(
            "cluster 3\nclient C1\ntimeout S1\nat 1s\npropose S1 \"Pay Maria\"\nat 1002ms\n");
        QVERIFY(m_user->view().inFlight.size() >= 2);
        m_user->window().selection().choose(Names::serverId(0));
        m_user->command(CommandId::CrashWithMessages);
        QTRY_VERIFY(!m_user->view().servers[0].up);
        for (const MessageView &flight : m_user->view().inFlight)
            QVERIFY(flight.doomed || flight.message->from != Names::serverId(0));
        QCOMPARE(m_user->headline(), QStringLiteral("S1, the leader, crashes."));
        QVERIFY(m_user->canvas().headline().detail.starts_with("Its messages are lost."));
        m_user->save(QStringLiteral("saved.flotilla"));
        QVERIFY(m_user->contentOf(QStringLiteral("saved.flotilla"))
                    .contains("crash S1\ndrop from=S1\n"));
        m_user->command(CommandId::UndoAct);
        QTRY_VERIFY(m_user->view().servers[0].up);
    }

    void aPauseWithinAStepTellsItsFactsSoFar()
    {
        m_user->openText("cluster 5 seed=12\nclient C1\nnet delay=5ms..60ms\ntimeout S1\nat 1s\n");
        QCOMPARE(m_user->view().now, Instant{1'000'000});
        TimeCursor &cursor = m_user->window().cursor();
        const Timeline timeline = m_user->live().timeline;
        std::size_t number = 0;
        while (!timeline.story().step(number).titleFact().as<fact::Voted>())
            ++number;
        const StoryStep votes = timeline.story().step(number);
        QVERIFY(votes.last().at - votes.first().at > Duration::millis(5));
        cursor.lookAtStep(number - 1);
        const QObject context;
        connect(&cursor, &TimeCursor::moved, &context, [&] {
            if (cursor.isPlaying() && cursor.instant() > votes.first().at + Duration::millis(1)) {
                QCOMPARE(m_user->shown().news.steps, number);
                cursor.pause();
            }
        });
        cursor.play();
        QTRY_VERIFY_WITH_TIMEOUT(!cursor.isPlaying(), 60'000);
        QVERIFY2(m_user->headline().contains(u" votes for S1"), qPrintable(m_user->headline()));
    }

    void theFootOffersOnlyWhatHelps()
    {
        m_user->openText("cluster 3\nclient C1\ntimeout S1\nat 1s\n");
        const auto hints = [this] {
            return m_user->window().findChild<ClusterCanvas *>()->footWords().acts.join(u'|');
        };
        QVERIFY2(hints().startsWith(u"Click a server to crash it|Shift"), qPrintable(hints()));
        m_user->command(CommandId::Step);
        QVERIFY(hints().startsWith(u"Click a server to crash it") && !hints().contains(u"Shift"));
        m_user->act(act::Crash{Names::serverId(0)});
        m_user->act(act::Crash{Names::serverId(1)});
        QTRY_VERIFY(hints().startsWith(u"Click a crashed server to restart it"));
    }

    void theSearchFindsTheCommandOfAnOrderFirst()
    {
        m_user->openText("cluster 3\nclient C1\ntimeout S1\nat 1s\n");
        const auto firstRowFor = [this](const char *typed) {
            m_user->command(CommandId::CommandPalette);
            QTest::keyClicks(m_user->part("paletteLine"), QString::fromUtf8(typed));
            const auto *list = qobject_cast<QAbstractItemView *>(m_user->part("paletteList"));
            return list->currentIndex().data().toString();
        };
        QCOMPARE(firstRowFor("crash all servers"), u"Cut the power of all servers");
        QCOMPARE(firstRowFor("kill all nodes"), u"Cut the power of all servers");
        QCOMPARE(firstRowFor("slow server"), u"Slow disk");
        QVERIFY(firstRowFor("what if all servers crash").endsWith(u'?'));
        QVERIFY(!firstRowFor("S2").startsWith(u"Remove"));
        QCOMPARE(firstRowFor("pause s3"), u"Pause");
        QTest::keyClick(m_user->part("paletteLine"), Qt::Key_Escape);
        QVERIFY(!m_user->window().selection().server());
        QCOMPARE(firstRowFor("make S2 the leader"), u"Transfer leadership to S2");
        QTest::keyClick(m_user->part("paletteLine"), Qt::Key_Return);
        QTRY_COMPARE(m_user->live().lastAct, u"transfer S1 S2");
    }

    void theListOfRunUntilSpeaksInWords()
    {
        m_user->openText("cluster 3\nclient C1\ntimeout S1\nat 1s\n");
        m_user->command(CommandId::RunUntil);
        const auto *box = qobject_cast<QComboBox *>(m_user->part("conditionBox"));
        const int row = box->findText(QStringLiteral("not inflight 0 type=RequestVote"));
        const QString words = box->itemData(row, Qt::AccessibleTextRole).toString();
        QVERIFY(words.startsWith(u"a RequestVote is in flight"));
        QVERIFY(box->view()->minimumWidth() > box->fontMetrics().horizontalAdvance(words));
    }

private:
    std::unique_ptr<StoryTeller> m_user;
};

QTEST_MAIN(TestShowing)
#include "tst_showing.moc"
