#include "picture/stage/stage_layout.h"
#include "sim/recorded.h"

#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

ClusterView lastViewOf(Engine &engine)
{
    return engine.timeline().at(engine.now());
}

} // namespace

/// Messages that wait for minutes stay known, and cost no more than a few.
class TestLongQueue : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void aPausedFollowerHasOnePileWithItsCount()
    {
        Recorded run(clusterOf(3));
        elect(run, S1);
        perform(run, act::Pause{S3});
        runFor(run, Duration::seconds(100));
        perform(run, act::Propose{S1, "hello"});
        runFor(run, Duration::seconds(200));
        const ClusterView view = lastViewOf(run);
        QVERIFY(view.inFlight.size() < 200);
        auto places =
            placeMessages(circleAloneIn(view, {0, 0, 800, 600}, Theme::light()), view, view.now);
        std::erase_if(places, [](const MessagePlace &one) { return one.isBuried || !one.waits; });
        QCOMPARE(places.size(), 1U);
        const auto waiting = std::ranges::count_if(
            run.inFlight(), [&](const MessageView &one) { return *one.arrives < run.now(); });
        QVERIFY(waiting > 5900);
        QCOMPARE(places.front().stacked, static_cast<std::size_t>(waiting));
        QVERIFY(!places.front().count.isNull());
        QVERIFY(places.front().tag.text.contains(u"hello"));

        const std::size_t bytes = run.timeline().bytes();
        runFor(run, Duration::seconds(900));
        QVERIFY(run.timeline().bytes() < bytes * 5);
    }

    static void aPausedLeaderIsSeenToHaveAHigherTermWaiting()
    {
        Recorded run(clusterOf(3));
        elect(run, S1);
        perform(run, act::Pause{S1});
        perform(run, act::Isolate{S3}); // so S2 asks for votes in vain
        perform(run, act::Timeout{S2});
        perform(run, act::Timeout{S2});
        runFor(run, Duration::millis(40));
        const ClusterView view = lastViewOf(run);
        QList<std::uint64_t> tops;
        for (const MessagePlace &one :
             placeMessages(circleAloneIn(view, {0, 0, 800, 600}, Theme::light()), view, view.now))
            if (const Message &message = *view.inFlight[one.index].message;
                one.stacked > 1 && !one.isBuried && message.from == S2)
                tops << message.term.value;
        QCOMPARE(tops, QList<std::uint64_t>{3});
    }

    static void theHistoryHasEveryMessage()
    {
        Recorded run(clusterOf(5, 1));
        elect(run, S1);
        std::vector<std::pair<std::uint64_t, ClusterView>> seen;
        const auto play = [&](const Action &action, int seconds) {
            perform(run, action);
            seen.emplace_back(run.timeline().end() - 1, run.view());
            runFor(run, Duration::seconds(seconds));
            QVERIFY(run.step(Instant::never()).ok());
            seen.emplace_back(run.timeline().end() - 1, run.view());
        };
        const auto buried = [&run] {
            Match one;
            one.ids = {run.inFlight()[run.inFlightCount() / 3].id};
            return one;
        };
        play(act::Pause{S2}, 40);
        play(act::Pause{S3}, 40);
        play(act::Drop{buried()}, 1);
        play(act::Delay{buried(), Duration::seconds(90)}, 20);
        play(act::Resume{S2}, 20);
        play(act::Net{true, {}}, 60);
        play(act::Crash{S3}, 1);
        play(act::Net{false, {}}, 20);
        const Timeline timeline = run.timeline();
        QVERIFY(timeline.at(seen[3].first).buried);
        for (const auto &[moment, view] : seen)
            QVERIFY(timeline.at(moment) == view);
    }
};

QTEST_MAIN(TestLongQueue)
#include "tst_long_queue.moc"
