#include "session/branch_comparison.h"

#include "model/branch_point.h"
#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/action_repeater.h"
#include "session/session_checkpoint.h"
#include "sim/exhaustive/crew.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if `action` names `server`. A partition counts only if `server` is in a group with at most
/// half of the servers that the partition names.
bool isAimedAt(const Action &action, NodeId server)
{
    const std::vector<NodeId> named = namedIn(action);
    if (const auto *partition = std::get_if<act::Partition>(&action))
        return std::ranges::any_of(partition->groups, [&](const std::vector<NodeId> &group) {
            return std::ranges::count(group, server) > 0
                   && 2 * std::ranges::count_if(group, &NodeId::isServer)
                          <= std::ranges::count_if(named, &NodeId::isServer);
        });
    return std::ranges::count(named, server) > 0;
}

/// True if `done` is a fault that is aimed at one of `leaders`.
bool hitsOneOf(const RecordedAction &done, NodeSet leaders)
{
    return kindOf(done.action) == ActionKind::Fault
           && !leaders.where([&](NodeId id) { return isAimedAt(done.action, id); }).empty();
}

/// Returns the servers that were the working leader at some point of the time `at`. Leadership can
/// change several times at one timestamp, for example if a leader is elected and crashed at once.
NodeSet leadersAt(Instant at, const Timeline &timeline)
{
    const auto &reigns = timeline.story().reigns();
    const std::size_t earlier =
        reigns.countWhile([&](const Reign &reign) { return reign.from < at; });
    NodeSet leaders;
    for (std::size_t i = earlier > 0 ? earlier - 1 : 0; i < reigns.size() && reigns[i].from <= at;
         ++i)
        if (reigns[i].isLed())
            leaders.insert(reigns[i].leader);
    return leaders;
}

/// The actions of one branch after the parting.
struct LaterActions {
    /// The times and texts of the client commands. The text of an external client's command omits
    /// the receiving server, because ActionRepeater may redirect it to the branch's leader.
    std::multiset<TimedLine> commands;
    std::vector<BranchComparison::ComparedAction> others;
    /// For each of `others`, a key that is equal for the same action in another branch.
    std::vector<TimedLine> keys;
    bool hasExternalCommands = false;
};

/// Returns a key for comparing `done` across branches if it is a step of a membership change: a new
/// configuration, a learner action, or the stopping of a removed server. The key has no time,
/// because such a step waits for a leader or a commit. Returns nothing for other actions.
std::optional<std::string> memberChangeKeyOf(const RecordedAction &done, const Timeline &timeline)
{
    const Names &names = timeline.names();
    if (const auto *crash = std::get_if<act::Crash>(&done.action)) {
        const ClusterView after = timeline.at(timeline.lastUpTo(done.at));
        if (removedServersAmong(after.servers).contains(crash->server))
            return actionText(done.action, names);
    } else if (const auto *reconfig = std::get_if<act::Reconfig>(&done.action)) {
        return "voters " + names.of(NodeSet::of(reconfig->voters), ",");
    } else if (std::holds_alternative<act::Learner>(done.action)) {
        return actionText(done.action, names);
    }
    return std::nullopt;
}

LaterActions laterActionsOf(const BackendCheckpoint &end, std::size_t first)
{
    LaterActions later;
    const EngineState &state = end.engine->state;
    for (std::size_t i = first; i < state.recording.size(); ++i) {
        const RecordedAction &done = state.recording[i];
        // Skip reseeds, because each rerun has its own seed. Also skip actions on single messages:
        // ActionRepeater either rebuilds the user's click that they belong to, or the reruns list
        // them in BranchTrials::unrepeatable.
        if (std::holds_alternative<act::Reseed>(done.action) || targetsSingleMessages(done.action))
            continue;
        const ActionKind kind = kindOf(done.action);
        const Command *external = externalCommandOf(done.action);
        const TimedLine line{done.at, external != nullptr ? external->text
                                                          : actionText(done.action, state.names)};
        later.hasExternalCommands = later.hasExternalCommands || external != nullptr;
        if (kind == ActionKind::Command) {
            later.commands.insert(line);
        } else if (const auto key = memberChangeKeyOf(done, end.timeline)) {
            later.others.push_back({line});
            later.keys.emplace_back(Instant::never(), *key);
        } else {
            later.others.push_back(
                {line, kind, false, hitsOneOf(done, leadersAt(done.at, end.timeline))});
            later.keys.push_back(line);
        }
    }
    return later;
}

void markSharedActions(LaterActions &own, const LaterActions &other)
{
    std::multiset<TimedLine> unmatched(other.keys.begin(), other.keys.end());
    for (std::size_t i = 0; i < own.others.size(); ++i)
        own.others[i].isShared = !unmatched.extract(own.keys[i]).empty();
}

/// Collects the statistics of one rerun for BranchTrials. Call observe() after each event and each
/// action.
class RerunMeter {
public:
    RerunMeter(const Engine &engine, const std::vector<Instant> &waitingSince)
        : m_seenAt(engine.now()), m_seenActions(engine.recording().size()),
          m_earlierViolations(engine.violations().size())
    {
        for (const ClientView &client : engine.clients())
            m_commands.push_back({client.status.op, waitingSince[client.id.clientPlace()]});
        observe(engine);
    }

    void observe(const Engine &engine)
    {
        if (engine.now() > m_seenAt)
            m_leadersOfInstant = m_leader;
        if (m_leader.empty())
            m_timeWithoutLeader = m_timeWithoutLeader + (engine.now() - m_seenAt);
        m_seenAt = engine.now();
        for (; m_seenActions < engine.recording().size(); ++m_seenActions)
            if (const RecordedAction &done = engine.recording()[m_seenActions];
                hitsOneOf(done, m_leadersOfInstant))
                m_leaderHits.emplace(done.at, actionText(done.action, engine.names()));
        const ServerView *leader =
            workingLeaderAmong(engine.servers(), engine.links(), engine.options());
        m_leader = leader != nullptr ? only(leader->id) : NodeSet();
        m_leadersOfInstant = m_leadersOfInstant | m_leader;
        m_hasViolation = engine.violations().size() > m_earlierViolations;
        observeClients(engine);
    }

    void addTo(BranchTrials &trials) const
    {
        Duration openWait;
        for (const OpenCommand &command : m_commands)
            if (!command.sent.isNever())
                openWait = std::max(openWait, m_seenAt - command.sent);
        const bool isLeaderless = m_leader.empty();
        ++trials.runs;
        trials.timeWithoutLeader.add(m_timeWithoutLeader, isLeaderless);
        trials.longestWait.add(std::max(m_longestWait, openWait),
                               mayBecomeLongest(openWait, m_longestWait, isLeaderless));
        trials.violatedRuns += m_hasViolation ? 1 : 0;
        for (const TimedLine &fault : m_leaderHits)
            ++trials.leaderHits[fault];
    }

private:
    struct OpenCommand {
        std::uint64_t op = 0;
        /// When the client first sent the command; never() if no command is being timed.
        Instant sent = Instant::never();
    };

    void observeClients(const Engine &engine)
    {
        m_commands.resize(engine.clients().size());
        for (const ClientView &client : engine.clients()) {
            OpenCommand &known = m_commands[client.id.clientPlace()];
            const ClientStatus &status = client.status;
            if (!known.sent.isNever() && (!status.open || status.op != known.op))
                m_longestWait =
                    std::max(m_longestWait, m_seenAt - std::exchange(known.sent, Instant::never()));
            if (status.open && status.op != known.op && !engine.isOutside(client.id))
                known = {status.op, m_seenAt};
        }
    }

    Instant m_seenAt;
    std::size_t m_seenActions;
    std::size_t m_earlierViolations;
    NodeSet m_leader; ///< Holds the working leader; empty if there is none.
    /// Every server that was the working leader at some moment with the time m_seenAt. Several
    /// events can share that time, so this may include a leader that has just crashed.
    NodeSet m_leadersOfInstant;
    std::vector<OpenCommand> m_commands; ///< Indexed like the clients.
    Duration m_timeWithoutLeader;
    /// The longest wait of a client for a reply, among the waits that have ended.
    Duration m_longestWait;
    std::set<TimedLine> m_leaderHits;
    bool m_hasViolation = false;
};

void addSkippedActions(const RepeatReport &report, BranchTrials &trials)
{
    std::set<TimedLine> refused;
    for (const auto &[reason, actions] : report.skipped)
        for (const RepeatReport::DescribedAction &action : actions)
            (reason == RepeatReport::SkipReason::TargetsMessage ? trials.unrepeatable : refused)
                .emplace(action.at, action.words);
    for (const TimedLine &action : refused)
        ++trials.refusals[action];
}

} // namespace

BranchComparison::BranchComparison(SessionCheckpointPtr start, BackendCheckpointPtr parent,
                                   BackendCheckpointPtr branch)
    : m_start(std::move(start)), m_parent(std::move(parent)), m_branch(std::move(branch)),
      m_to(std::max(m_parent->engine->state.now, m_branch->engine->state.now))
{
    const EngineState &state = m_start->backend->engine->state;
    LaterActions parents = laterActionsOf(*m_parent, state.recording.size());
    LaterActions own = laterActionsOf(*m_branch, state.recording.size());
    markSharedActions(parents, own);
    markSharedActions(own, parents);
    m_parentActions = std::move(parents.others);
    m_branchActions = std::move(own.others);
    m_hasSameCommands = parents.commands == own.commands;
    m_hasExternalCommands = parents.hasExternalCommands || own.hasExternalCommands;

    const Timeline &timeline = m_branch->timeline;
    const std::uint64_t moment =
        pointOf(timeline, m_branch->engine->state.recording.size(), state.place()).moment;
    for (const ClientView &client : state.clients) {
        const bool waits = client.status.open && !state.isOutside.test(client.id.clientPlace());
        const auto wait = waits ? waitForAnswer(timeline, moment, client.id) : std::nullopt;
        m_waitingSince.push_back(wait ? wait->from : waits ? state.now : Instant::never());
    }
}

void BranchComparison::play(Side side, std::size_t first, std::size_t count, BranchTrials &trials,
                            const Reruns::StopPredicate &isStopped) const
{
    const EngineCheckpoint &start = *m_start->backend->engine;
    std::vector<std::optional<std::pair<RerunMeter, RepeatReport>>> results(count);
    search::Crew(0).run(count, [&](std::size_t i) {
        if (isStopped && isStopped())
            return;
        PureEngine engine(start);
        if (!engine.start())
            return;
        reseedForRerun(engine, start.state, first + i);
        ActionRepeater repeater(side == Side::Parent ? m_parent : m_branch, start.state.place(),
                                m_to, m_start->driver);
        RerunMeter meter(engine, m_waitingSince);
        for (bool goesOn = true; goesOn && !(isStopped && isStopped());) {
            goesOn = repeater.playNext(engine);
            meter.observe(engine);
        }
        results[i].emplace(std::move(meter), repeater.report());
    });
    for (const auto &result : results) {
        if (!result)
            continue;
        result->first.addTo(trials);
        addSkippedActions(result->second, trials);
    }
}

} // namespace flotilla
