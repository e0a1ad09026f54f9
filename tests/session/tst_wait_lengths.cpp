#include "explain/luck.h"
#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "model/story/run_story.h"
#include "session/watched.h"
#include "sim/random/adversary.h"
#include "sim/recorded.h"

#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

Action randomAction(explore::Dice &dice, const Engine &engine)
{
    const std::size_t servers = engine.servers().size();
    const ServerView *leader = leaderAmong(engine.servers());
    const NodeId one =
        leader != nullptr && dice.chance(0.5) ? leader->id : Names::serverId(dice.below(servers));
    const NodeId other = Names::serverId((one.value + 1 + dice.below(servers - 1)) % servers);
    const Duration save = Duration::millis(dice.oneOf({20, 80, 250, 400}));
    const auto paused = std::ranges::find_if(engine.servers(), &ServerView::paused);
    const std::vector<Action> actions{
        act::Disk{{one}, {.delay = std::pair(save, save), .blocking = dice.chance(0.7)}},
        act::Disk{{}, {.delay = std::pair(save, save * dice.between(1, 2)), .blocking = true}},
        act::Disk{{}, {.delay = std::pair(Duration{}, Duration{})}},
        act::Pause{one},
        act::Resume{paused != engine.servers().end() ? paused->id : one},
        act::SetLink{one, other, false, true},
        act::Heal{},
        act::Submit{C1, "put order 17", {}},
        act::Submit{C1, "get order", {}}};
    return actions[dice.below(actions.size())];
}

/// Returns a run with slow and blocking disks, pauses and one-way cuts. Some actions share their
/// time with other actions or with events, as they do when a user steps.
RunRecord troubledRun(std::uint64_t seed)
{
    explore::Dice dice(seed);
    RunSetup setup = clusterOf(dice.oneOf({3U, 3U, 5U}), 1);
    setup.seed = seed;
    setup.options.preVote = dice.chance(0.3);
    setup.options.checkQuorum = dice.chance(0.3);
    for (ServerSetup &server : setup.servers)
        server.options = setup.options;
    PureEngine engine(setup);
    mustWork(engine.start());
    runFor(engine, Duration::millis(600));
    for (int count = 0; count < 16; ++count) {
        (void)engine.act(randomAction(dice, engine)); // An impossible action is left out.
        if (dice.chance(0.6))
            runFor(engine, Duration::millis(dice.between(1, 600)));
        for (auto steps = dice.oneOf({0, 0, 1, 3}); steps > 0; --steps)
            mustWork(engine.step());
    }
    if (seed % 10 == 0)
        (void)engine.act(act::Settle{.mayFail = true}); // Time passes within this action.
    runFor(engine, Duration::seconds(1));
    return recordOf(setup, engine);
}

/// A session on simulated servers, at the end of a recorded run.
struct RecordedSession : Watched {
    explicit RecordedSession(RunRecord record)
    {
        RunSource source{RecordedRun{std::move(record)}};
        source.options.simulated = true;
        session.open(source);
    }
    [[nodiscard]] Timeline timeline() const { return session.backend()->engine()->timeline(); }

    /// Returns the waits for a leader, and those of the first client. A wait that begins while an
    /// action lets time pass is left out, because no rerun can begin there.
    [[nodiscard]] std::vector<Wait> waits() const
    {
        const Timeline all = timeline();
        std::vector<Wait> found;
        const auto add = [&](const std::optional<Wait> &wait) {
            if (wait && wait->from == all.moment(wait->cause).at
                && !std::ranges::contains(found, *wait))
                found.push_back(*wait);
        };
        const auto &reigns = all.story().reigns();
        for (std::size_t i = 0; i < reigns.size(); ++i)
            add(waitForLeader(all, reigns[i].moment));
        for (std::uint64_t moment = 0; moment < all.end(); moment += 40)
            add(waitForAnswer(all, moment, C1));
        return found;
    }

    [[nodiscard]] SessionReruns rerunsOf(const Wait &wait)
    {
        SessionReruns prepared;
        const QObject context;
        QObject::connect(&session, &Session::rerunsPrepared, &context,
                         [&](const SessionReruns &reruns) { prepared = reruns; });
        session.prepareReruns(wait);
        return prepared;
    }

    /// Plays `branch` up to `end`, and returns the length that its timeline shows for `wait`.
    [[nodiscard]] std::optional<Duration> watch(ScriptedBranch branch, const Wait &wait,
                                                Instant end)
    {
        const auto opIn = [](const Timeline &all, std::uint64_t moment) {
            return all.at(moment).clients.front().status.op;
        };
        const std::uint64_t op = opIn(timeline(), wait.cause);
        branch.playTo = end;
        session.playBranch(branch);
        const Timeline all = timeline();
        std::uint64_t cause = wait.cause; // A command may be sent only after the new seed is set.
        while (opIn(all, cause) < op)
            ++cause;
        const auto shown =
            wait.client.isClient() ? waitForAnswer(all, cause, C1) : waitForLeader(all, cause);
        return shown && shown->end ? std::optional(shown->length) : std::nullopt;
    }
};

QString placeWords(int seed, const Wait &wait)
{
    return QStringLiteral("seed %1, the wait for %2 from %3 us")
        .arg(seed)
        .arg(QLatin1StringView(wait.client.isClient() ? "an answer" : "a leader"))
        .arg(wait.from.micros);
}

/// FLOTILLA_SEQUENCES sets the number of generated runs.
int runCount(int usual)
{
    return std::max(usual, qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES"));
}

} // namespace

/// "Was that luck?" ends the user's wait and the waits of its reruns by the same rules.
class TestWaitLengths : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRerunWithTheOwnSeedHasTheLengthThatWasShown()
    {
        int measured = 0;
        QStringList wrong;
        for (int seed = 1; seed <= runCount(300); ++seed) {
            RecordedSession run(troubledRun(static_cast<std::uint64_t>(seed)));
            for (const Wait &wait : run.waits()) {
                const Reruns reruns = run.rerunsOf(wait).reruns;
                PureEngine engine(*reruns.startCheckpoint);
                QVERIFY(engine.start());
                const auto length =
                    reruns.measure(engine, wait.end ? Duration::seconds(60) : wait.length);
                if (length != (wait.end ? std::optional(wait.length) : std::nullopt))
                    wrong << placeWords(seed, wait);
                ++measured;
            }
        }
        qInfo("%d of %d waits differ", static_cast<int>(wrong.size()), measured);
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.mid(0, 5).join(u'\n')));
        QVERIFY(measured > 1000);
    }

    void theLongestRerunShowsTheTimeOfItsBar()
    {
        int watched = 0;
        QStringList wrong;
        for (int seed = 1; seed <= runCount(300); ++seed) {
            RecordedSession run(troubledRun(static_cast<std::uint64_t>(seed)));
            const std::vector<Wait> waits = run.waits();
            const Wait wait = std::ranges::max(waits, {}, [seed](const Wait &one) {
                return std::pair(one.client.isClient() == (seed % 4 == 0), one.length);
            });
            const SessionReruns input = run.rerunsOf(wait);
            const RerunSettings &settings = input.reruns.settings;
            const Distribution all(input.reruns.play(settings, 0, 4));
            if (all.finishedRuns().empty())
                continue;
            const Distribution::Sample longest = all.finishedRuns().back();
            const Instant end = wait.from + longest.duration + Duration::millis(1);
            if (run.watch(input.branch(settings, longest.run, {}), wait, end) != longest.duration)
                wrong << placeWords(seed, wait);
            ++watched;
        }
        qInfo("%d of %d watched runs differ", static_cast<int>(wrong.size()), watched);
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.mid(0, 5).join(u'\n')));
        QVERIFY(watched > 200);
    }

    /// The leader returns for zero time whenever a save ends and the next one begins.
    void anOutageByStalledDisksIsUsual()
    {
        const auto script = parseScript(
            {}, "cluster 3 seed=12\nclient C1 retry=all\nat 600ms\ncall C1 put x 0\nat 1s\n"
                "disk S1 S2 S3 delay=250ms blocking=on\nat 1500ms\ncall C1 put x 1\nat 6s\n"
                "disk S2 S3 delay=0ms\nat 7s\n");
        RecordedSession run(*recordOf(*script));
        const Wait wait = std::ranges::max(run.waits(), {}, [](const Wait &one) {
            return one.client.isClient() ? Duration{} : one.length;
        });
        QVERIFY(wait.length > Duration::seconds(4));
        const Reruns reruns = run.rerunsOf(wait).reruns;
        const Distribution others(reruns.play(reruns.settings, 0, 100));
        const std::string verdict =
            luckVerdictWords(wait, others, reruns.timeLimit(reruns.settings));
        QVERIFY2(verdict.starts_with("Usual"), verdict.c_str());
    }
};

QTEST_GUILESS_MAIN(TestWaitLengths)
#include "tst_wait_lengths.moc"
