#include "gui/panels/events/feed_model.h"
#include "gui/panels/events/story_model.h"
#include "gui/panels/events/story_view.h"
#include "model/story/run_story.h"
#include "model/timeline_recorder.h"
#include "session/backend/feed.h"
#include "sim/pure_engine.h"

#include <QElapsedTimer>
#include <QScrollBar>
#include <QTest>

#include <algorithm>

using namespace flotilla;

/// The list of steps in a run that has outgrown the list of events. FLOTILLA_EVENTS sets its length.
class TestLongStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        RunSetup setup;
        for (std::size_t i = 0; i < 5; ++i) {
            setup.servers.push_back({"S" + std::to_string(i + 1), {}, {}, {}});
            setup.voters.insert(Names::serverId(i));
        }
        setup.clients.push_back({"C1", Names::serverId(0)});
        PureEngine engine(setup);
        Feed feed;
        engine.addSink(&feed);
        engine.keepTimeline();
        QVERIFY(engine.start());
        const int events = std::max(qEnvironmentVariableIntValue("FLOTILLA_EVENTS"), 60'000);
        for (int i = 0; std::cmp_less(engine.turns(), events); ++i) {
            QVERIFY(engine.act(act::Submit{Names::clientId(0), "put x " + std::to_string(i), {}}));
            QVERIFY(engine.run(engine.now() + Duration::millis(i == 0 ? 1000 : 60)));
        }
        m_run.timeline = engine.timeline();
        m_run.news.steps = m_run.timeline.story().stepCount();
        m_events.append(feed.takeLines());
    }

    void showsAnyPartAtOnce()
    {
        StoryModel model(&m_events, nullptr);
        StoryView view(&model, nullptr);
        view.setTheme(Theme::light());
        view.resize(360, 800);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        QElapsedTimer clock;
        clock.start();
        model.show(m_run, m_run.news.steps);
        view.viewport()->repaint();
        const qint64 first = clock.restart();
        QTRY_COMPARE(view.rowAt(view.viewport()->height() - 5), model.rowCount() - 1);
        constexpr int kJumps = 50;
        clock.restart();
        for (int jump = 0; jump < kJumps; ++jump) {
            view.verticalScrollBar()->setValue(view.verticalScrollBar()->maximum() / kJumps * jump);
            view.viewport()->repaint();
        }
        qInfo("%d steps: shown in %lld ms, %.1f ms per jump", model.rowCount(), first,
              static_cast<double>(clock.elapsed()) / kJumps);
        int measured = 0;
        for (int row = 0; row < model.rowCount(); ++row)
            measured +=
                view.rowHeight(row) != view.rowHeight(model.rowCount() / kJumps / 2) ? 1 : 0;
        QVERIFY(measured > 0 && measured < kJumps * 40 && model.rowCount() > kJumps * 100);
    }

    void searchesBetweenTheFrames()
    {
        StoryModel model(&m_events, nullptr);
        model.show(m_run, m_run.news.steps);
        QElapsedTimer clock;
        clock.start();
        model.setText(QStringLiteral("x=1234 is committed"));
        QVERIFY(model.isSearching());
        QTRY_VERIFY_WITH_TIMEOUT(!model.isSearching(), 120'000);
        qInfo("searched in %lld ms", clock.elapsed());
        QCOMPARE(model.rowCount(), 2); // the followers learn of it too
        QCOMPARE(model.at(0).title, QStringLiteral("x=1234 is committed."));
    }

    void saysThatEarlyEventsAreGone()
    {
        StoryModel model(&m_events, nullptr);
        model.show(m_run, m_run.news.steps);
        model.setUnfolded(m_run.news.steps - 1, true);
        QVERIFY(model.at(model.rowCount() - 1).kind == StoryRow::Kind::Event);
        model.setUnfolded(2, true);
        QCOMPARE(model.at(3).title, QStringLiteral("Its events are no longer in memory."));
        QCOMPARE(model.at(4).step, std::size_t{3});
    }

    void keepsTheStepsThatTheHistoryHasLetGo()
    {
        const ClusterView view = m_run.timeline.at(std::uint64_t{0});
        const RunFacts facts{{},
                             0,
                             0,
                             m_run.timeline.names(),
                             view.servers,
                             view.clients,
                             view.links,
                             m_run.timeline.options(0),
                             {}};
        TimelineRecorder recorder(view.voters, 0); // it keeps as little as it can
        recorder.begin(facts, {});
        for (int i = 0; i < 200'000; ++i)
            recorder.acted(facts);
        Snapshot cut = m_run;
        cut.timeline = recorder.timeline({}, std::make_shared<RunStory>(m_run.timeline.story()));
        QVERIFY(cut.timeline.first() > 1000);
        StoryModel model(&m_events, nullptr);
        model.show(cut, 10);
        QCOMPARE(model.at(2).title.toStdString(),
                 newsOf(m_run.timeline.story().step(2), m_run.timeline).title);
        model.setUnfolded(2, true);
        QCOMPARE(model.at(3).title, QStringLiteral("Its events are no longer in memory."));
    }

private:
    Snapshot m_run;
    FeedModel m_events;
};

QTEST_MAIN(TestLongStory)
#include "tst_long_story.moc"
