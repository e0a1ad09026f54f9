#include "explain/why/why.h"
#include "model/durations.h"
#include "sim/recorded.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <utility>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// Works out from the events alone how long each command's entry waited for its commit, and why.
class HoldReferee final : public TraceSink {
public:
    struct Hold {
        NodeId leader;
        Duration length;
        NodeId lastCopy;
        /// The time for which each obstacle lasted, by its words, such as "S2 was down".
        std::map<std::string, Duration> obstacles;
    };
    struct Answer {
        Instant at;
        std::uint64_t seq = 0;
        Duration wait;
        Hold hold;
    };

    explicit HoldReferee(std::uint32_t maxEntries) : m_maxEntries(maxEntries) {}

    [[nodiscard]] const std::vector<Answer> &answers() const { return m_answers; }

    void begin(const TraceHeader & /*header*/) override {}
    void take(const Event &event, const Names &names) override
    {
        m_frame.at = event.at;
        if (const auto *act = std::get_if<what::Act>(&event.body))
            takeAction(QString::fromStdString(act->text).split(u' '), names);
        else if (event.node.isServer())
            takeOfServer(event);
        else if (std::holds_alternative<what::Invoke>(event.body))
            m_invoked = event.at;
        else if (const auto *done = std::get_if<what::Return>(&event.body))
            m_answers.push_back({event.at, event.seq, event.at - m_invoked,
                                 holdOf(m_indexOfOp.at(done->command->op), names)});
        m_frames.push_back(m_frame);
    }

private:
    struct Server {
        bool isDown = false;
        bool isPaused = false;
        bool isIsolated = false;
        bool isSaving = false;
        bool isBlocked = false;
        Index first;
        Index last;
        Term lastTerm;
        Index saved;
    };
    /// The state of all servers right after an event.
    struct Frame {
        Instant at;
        std::array<Server, 5> servers;
    };
    /// The server whose copy a leader has last learned of, and the frame in which it said so.
    struct Copy {
        NodeId server;
        std::size_t confirmed = 0;
    };
    struct Commit {
        NodeId leader;
        Term term;
        std::size_t frame = 0;
        Copy copy;
    };

    void takeAction(const QStringList &words, const Names &names)
    {
        if (words.first() == u"isolate")
            m_frame.servers.at(names.find(words.last().toStdString()).value_or(NodeId{}).value)
                .isIsolated = true;
        if (words.first() == u"heal")
            for (Server &server : m_frame.servers)
                server.isIsolated = false;
    }

    void takeOfServer(const Event &event)
    {
        Server &server = m_frame.servers.at(event.node.value);
        const Status &status = *event.status;
        const std::size_t frame = m_frames.size();
        server.first = status.firstLogIndex;
        server.last = status.lastLogIndex;
        server.lastTerm = status.lastLogTerm;
        if (const what::OfDisk *change = diskEventIn(event.body)) {
            server.isSaving = change->disk && change->disk->save;
            server.isBlocked = server.isSaving && change->disk->options.blocking;
            server.saved = change->disk ? change->disk->saved.lastIndex : Index{};
        }
        const auto visitor = Overload{
            [&](const what::Crash &) { server.isDown = true; },
            [&](const what::Restart &) { server.isDown = server.isPaused = false; },
            [&](const what::Pause &) { server.isPaused = true; },
            [&](const what::Resume &) { server.isPaused = false; },
            [&](const what::Send &it) { m_sent[it.id] = frame; },
            [&](const what::Receive &it) {
                m_lastCopy[event.node] = {it.message->from, m_sent[it.id]};
            },
            [&](const what::SaveEnd &) {
                m_lastCopy[event.node] = {event.node, frame};
            },
            [&](const what::Propose &it) { m_appended[status.currentTerm][it.index] = frame; },
            [&](const what::Commit &) {
                m_commits.try_emplace(status.commitIndex, Commit{event.node, status.currentTerm,
                                                                 frame, m_lastCopy[event.node]});
            },
            [&](const what::Apply &it) {
                if (it.entry.fromClient())
                    m_indexOfOp.try_emplace(it.entry.command->op, it.index);
            },
            [](const auto &) {}};
        std::visit(visitor, event.body);
    }

    [[nodiscard]] Hold holdOf(Index index, const Names &names) const
    {
        const Commit &commit = std::min_element(m_commits.lower_bound(index), m_commits.end(),
                                                [](const auto &a, const auto &b) {
                                                    return a.second.frame < b.second.frame;
                                                })
                                   ->second;
        // An inherited entry waits for the no-op that the leader appends at its election.
        const auto [needed, begin] = *m_appended.at(commit.term).lower_bound(index);
        Hold hold{
            commit.leader, m_frames[commit.frame].at - m_frames[begin].at, commit.copy.server, {}};
        for (std::size_t frame = begin; frame < commit.frame; ++frame)
            if (const auto [who, state] = obstacleIn(frame, commit, needed); state != nullptr) {
                Duration &sum = hold.obstacles[names.of(who) + " was " + state];
                sum = sum + (m_frames[frame + 1].at - m_frames[frame].at);
            }
        return hold;
    }

    [[nodiscard]] std::pair<NodeId, const char *>
    obstacleIn(std::size_t frame, const Commit &commit, Index needed) const
    {
        const NodeId id = commit.copy.server;
        const Server &leader = m_frames[frame].servers.at(commit.leader.value);
        const Server &peer = m_frames[frame].servers.at(id.value);
        if (leader.isPaused)
            return {commit.leader, "paused"};
        if (id == commit.leader ? leader.isSaving : leader.isBlocked)
            return {commit.leader, "saving"};
        if (id == commit.leader || frame >= commit.copy.confirmed)
            return {};
        if (peer.isDown || peer.isPaused)
            return {id, peer.isDown ? "down" : "paused"};
        if (peer.isIsolated || leader.isIsolated)
            return {id, "cut off from the leader"};
        if (peer.last.value + m_maxEntries < needed.value || peer.last.next() < leader.first)
            return {id, "catching up on earlier entries"};
        const bool hasEntry = peer.lastTerm == commit.term && peer.last >= needed;
        const bool isSaving = hasEntry ? peer.isSaving && peer.saved < needed : peer.isBlocked;
        return {id, isSaving ? "saving" : nullptr};
    }

    std::uint32_t m_maxEntries;
    Frame m_frame;
    std::vector<Frame> m_frames;
    std::map<std::uint32_t, std::size_t> m_sent;             ///< Frames, by message id.
    std::map<Term, std::map<Index, std::size_t>> m_appended; ///< Frames, by term and index.
    std::map<NodeId, Copy> m_lastCopy;
    std::map<Index, Commit> m_commits;
    std::map<std::uint64_t, Index> m_indexOfOp;
    Instant m_invoked;
    std::vector<Answer> m_answers;
};

RunSetup heldSetupOf(std::uint32_t seed)
{
    RunSetup setup;
    setup.seed = seed;
    setup.options.maxEntries = seed % 3 == 0 ? 64 : 2;
    setup.options.pipeline = seed % 7 == 0;
    setup.options.compactAfter = seed % 5 == 0 ? 6 : 0;
    setup.addVotersUpTo(seed % 4 == 0 ? 5 : 3);
    setup.clients.push_back({"C1", S1});
    return setup;
}

void endFaults(Engine &engine)
{
    perform(engine, act::Heal{});
    for (const ServerView &server : engine.view().servers)
        if (!server.up)
            perform(engine, act::Restart{{server.id}});
        else if (server.paused)
            perform(engine, act::Resume{server.id});
}

/// Lets C1 send commands while disks are slow, and servers crash, pause or are cut off.
void playFaults(Engine &engine, std::uint32_t seed)
{
    std::mt19937 random(seed);
    const auto below = [&](std::size_t limit) { return random() % limit; };
    const auto millisBelow = [&](std::size_t limit) {
        return Duration::millis(1 + static_cast<std::int64_t>(below(limit)));
    };
    elect(engine, S1);
    for (int round = 0; round < 4; ++round) {
        for (int fault = 0; fault < 3; ++fault) {
            const NodeId id = Names::serverId(below(engine.view().servers.size()));
            const Duration delay = millisBelow(70);
            const std::array<Action, 4> faults{
                act::Crash{id}, act::Pause{id}, act::Isolate{id},
                act::Disk{{id}, {.delay = std::pair(delay, delay), .blocking = below(3) == 0}}};
            std::ignore = engine.act(faults.at(below(faults.size()))); // It may be down already.
            const ClusterView view = engine.view();
            for (std::size_t left = below(8); view.leader() != nullptr && left > 0; --left)
                std::ignore = engine.act(act::Propose{view.leader()->id, "Order 17 pears"});
            if (!view.clients.front().status.open && below(2) == 0)
                perform(engine, act::Submit{C1, "Pay 17 euros to Anna", {}});
            runFor(engine, millisBelow(80));
        }
        endFaults(engine);
        runFor(engine, millisBelow(400));
    }
}

/// Returns the step that `hold` calls for, and sets `reason` to the obstacle that it names.
std::string expectedStepOf(const HoldReferee::Hold &hold, const Names &names, std::string &reason)
{
    const std::string &leader = names.of(hold.leader);
    const std::string held = "As leader, " + leader + " held the entry for "
                             + durationWords(hold.length) + " before its commit";
    const bool isOwnCopy = hold.lastCopy == hold.leader;
    const std::string copy = ". The last copy that it needed "
                             + (isOwnCopy ? "was its own" : "came from " + names.of(hold.lastCopy));
    const auto longest =
        std::ranges::max_element(hold.obstacles, {}, [](const auto &one) { return one.second; });
    if (longest == hold.obstacles.end() || longest->second * 3 < hold.length)
        return held + copy;
    reason = longest->first;
    return held + (isOwnCopy || !reason.starts_with(leader) ? copy : "") + ". " + reason + " for "
           + durationWords(longest->second) + " of that time";
}

/// Returns the steps of "Why did it take so long?" for C1 at the end of the run, one per line.
QString wholeWaitOf(const Engine &engine)
{
    const Timeline timeline = engine.timeline();
    QStringList lines;
    for (const WhyStep &step : explain(timeline, timeline.end() - 1, why::WholeWait{C1}).steps)
        lines << QString::fromStdString(step.text);
    return lines.join(u'\n');
}

} // namespace

/// "Why did it take so long?" says how long the leader held the entry, and for whose copy.
class TestHeldEntry : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void agreesWithTheEvents()
    {
        std::set<std::string> seen;
        for (std::uint32_t seed = 1; seed <= 300; ++seed) {
            const RunSetup setup = heldSetupOf(seed);
            HoldReferee referee(setup.options.maxEntries);
            Recorded run(setup);
            run.addSink(&referee);
            playFaults(run, seed);
            const Timeline timeline = run.timeline();
            for (const HoldReferee::Answer &answer : referee.answers()) {
                std::string reason;
                const std::string text = expectedStepOf(answer.hold, timeline.names(), reason);
                const bool isFirst = answer.hold.length * 2 > answer.wait;
                const std::uint64_t moment = momentOfEvent(timeline, answer.at, answer.seq);
                const auto steps = explain(timeline, moment, why::WholeWait{C1}).steps;
                if (steps.empty() && (!isFirst || reason.empty()))
                    continue; // Nothing has delayed the reply.
                const std::string said =
                    steps.empty() ? "" : steps.at(isFirst ? 1 : steps.size() - 1).text;
                QVERIFY2(said == text, qPrintable(QStringLiteral("seed %1\nsaid: %2\ntrue: %3")
                                                      .arg(seed)
                                                      .arg(QString::fromStdString(said),
                                                           QString::fromStdString(text))));
                seen.insert(reason.empty() ? "no reason" : reason.substr(reason.find("was")));
                seen.insert(isFirst ? "first" : "last");
                if (answer.hold.lastCopy == answer.hold.leader)
                    seen.insert("own copy");
            }
        }
        // Each of the five reasons and of the four other cases has occurred.
        QCOMPARE(seen.size(), std::size_t{9});
    }

    void blamesNoCopyIfNewMembersAllowTheCommit()
    {
        Recorded run(clusterOf(2, 1));
        elect(run, S1);
        perform(run, act::Crash{S2});
        perform(run, act::Submit{C1, "Pay 17 euros to Anna", {}});
        runFor(run, Duration::millis(310));
        OptionsChange change;
        change.membership = Membership::Single;
        perform(run, act::Set{{}, change});
        perform(run, act::Reconfig{S1, {S1}, {}});
        runFor(run, Duration::millis(100));
        QVERIFY2(wholeWaitOf(run).contains(u"S1 held the entry for 300 ms before its commit\n"),
                 qPrintable(wholeWaitOf(run)));
    }

    void namesTheSaveThatCostALeaderItsMajority()
    {
        Recorded run(clusterOf(3, 1));
        elect(run, S1);
        const Duration stall = Duration::millis(900);
        perform(run, act::Disk{{S1}, {.delay = std::pair(stall, stall), .blocking = true}});
        perform(run, act::Submit{C1, "Pay 17 euros to Anna", {}});
        runFor(run, Duration::millis(400));
        elect(run, S2);
        runFor(run, Duration::millis(400));
        const QString why = wholeWaitOf(run);
        QVERIFY2(why.contains(u"Its disk blocks it") && !why.contains(u"lost its majority"),
                 qPrintable(why));
    }

    void namesACrashDuringATryThatWasHopelessAlready()
    {
        Recorded run(clusterOf(3, 1));
        elect(run, S1);
        perform(run, act::SetLink{S1, S2, false, false});
        perform(run, act::SetLink{S1, S3, false, false});
        perform(run, act::Submit{C1, "Pay 17 euros to Anna", {}});
        runFor(run, Duration::millis(400));
        perform(run, act::Crash{S1});
        elect(run, S2);
        runFor(run, Duration::millis(400));
        const QString why = wholeWaitOf(run);
        QVERIFY2(why.contains(u"lost its majority") && why.contains(u"S1 crashed"),
                 qPrintable(why));
    }

    void namesNoEntryForAReadWithoutOne()
    {
        Recorded run(clusterOf(3, 1));
        OptionsChange change;
        change.read = ReadBy::Index;
        perform(run, act::Set{{}, change});
        elect(run, S1);
        perform(run, act::Pause{S1});
        perform(run, act::Submit{C1, "get price", {}});
        runFor(run, Duration::seconds(2));
        QVERIFY2(wholeWaitOf(run).contains(u"S1 was paused") && !wholeWaitOf(run).contains(u"held"),
                 qPrintable(wholeWaitOf(run)));
    }
};

QTEST_GUILESS_MAIN(TestHeldEntry)
#include "tst_held_entry.moc"
