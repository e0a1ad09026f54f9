#include "session/branch_comparison.h"

#include "core/hash.h"
#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/action_repeater.h"
#include "session/branch_diff.h"
#include "session/session_checkpoint.h"
#include "sim/exhaustive/crew.h"
#include "sim/pure_engine.h"
#include "sim/random/steady_client.h"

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
            return std::ranges::contains(group, server)
                   && 2 * std::ranges::count_if(group, &NodeId::isServer)
                          <= std::ranges::count_if(named, &NodeId::isServer);
        });
    return std::ranges::contains(named, server);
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

/// True if `action` cuts, heals or changes a link between a client and a server.
bool changesClientLink(const Action &action)
{
    return (std::holds_alternative<act::SetLink>(action)
            || std::holds_alternative<act::NetLink>(action)
            || std::holds_alternative<act::Partition>(action))
           && std::ranges::any_of(namedIn(action), &NodeId::isClient);
}

/// The actions of one branch after the parting, without its commands.
struct LaterActions {
    std::vector<BranchComparison::ComparedAction> compared;
    /// For each of `compared`, a key that is equal for the same action in another branch.
    std::vector<TimedLine> keys;
    std::multiset<TimedLine> onClientLinks;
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
        if (kind == ActionKind::Command)
            continue;
        const TimedLine line{done.at, actionText(done.action, state.names)};
        if (changesClientLink(done.action))
            later.onClientLinks.insert(line);
        if (const auto key = memberChangeKeyOf(done, end.timeline)) {
            later.compared.push_back({line});
            later.keys.emplace_back(Instant::never(), *key);
        } else {
            later.compared.push_back(
                {line, kind, false, hitsOneOf(done, leadersAt(done.at, end.timeline))});
            later.keys.push_back(line);
        }
    }
    return later;
}

void markSharedActions(LaterActions &own, const LaterActions &other)
{
    std::multiset<TimedLine> unmatched(other.keys.begin(), other.keys.end());
    for (std::size_t i = 0; i < own.compared.size(); ++i)
        own.compared[i].isShared = !unmatched.extract(own.keys[i]).empty();
}

/// Returns the clients' timeout in `state`. If the clients differ, returns their longest.
Duration clientTimeoutIn(const EngineState &state)
{
    std::optional<Duration> longest;
    for (std::size_t place = 0; place < state.clients.size(); ++place)
        if (!state.isOutside.test(place))
            longest = std::max(longest.value_or(Duration{}), state.clientOptions.at(place).timeout);
    return state.setup.options.clientTimeout.value_or(longest.value_or(kClientPatience));
}

/// Returns the values of the clients' timeout between the states `start` and `end`, each with the
/// time from which it applies. A change that is taken back at once is left out.
std::map<Instant, Duration> clientTimeoutsBetween(const EngineState &start, const EngineState &end)
{
    std::map<Instant, Duration> settings{{start.now, clientTimeoutIn(start)}};
    for (std::size_t i = start.recording.size(); i < end.recording.size(); ++i)
        if (const auto *set = std::get_if<act::Set>(&end.recording[i].action);
            set != nullptr && set->change.clientTimeout)
            settings[end.recording[i].at] = *set->change.clientTimeout;
    std::map<Instant, Duration> changes;
    std::optional<Duration> current;
    for (const auto &[at, timeout] : settings)
        if (std::exchange(current, timeout) != timeout)
            changes.emplace(at, timeout);
    return changes;
}

/// Finds the faults of one rerun that are aimed at the working leader. Call observe() after each
/// event and each action.
class LeaderHitFinder {
public:
    explicit LeaderHitFinder(const Engine &engine)
        : m_engine(engine), m_seenAt(engine.now()), m_seenActions(engine.recording().size())
    {
        observe();
    }

    void observe()
    {
        if (std::exchange(m_seenAt, m_engine.now()) < m_engine.now())
            m_leadersOfInstant = m_leader;
        for (; m_seenActions < m_engine.recording().size(); ++m_seenActions)
            if (const RecordedAction &done = m_engine.recording()[m_seenActions];
                hitsOneOf(done, m_leadersOfInstant))
                m_hits.emplace(done.at, actionText(done.action, m_engine.names()));
        const ServerView *leader =
            workingLeaderAmong(m_engine.servers(), m_engine.links(), m_engine.options());
        m_leader = leader != nullptr ? only(leader->id) : NodeSet();
        m_leadersOfInstant = m_leadersOfInstant | m_leader;
    }

    [[nodiscard]] const std::set<TimedLine> &hits() const { return m_hits; }

private:
    const Engine &m_engine;
    Instant m_seenAt;
    std::size_t m_seenActions;
    NodeSet m_leader; ///< Holds the working leader; empty if there is none.
    /// Every server that was the working leader at some moment with the time m_seenAt. Several
    /// events can share that time, so this may include a leader that has just crashed.
    NodeSet m_leadersOfInstant;
    std::set<TimedLine> m_hits;
};

/// What one rerun has shown.
struct RerunOutcome {
    Duration longestAnsweredWait;
    Duration openWait; ///< The steady client's wait that had not ended with the run, or 0.
    std::int64_t answeredCommands = 0;
    bool hasViolation = false;
    std::set<TimedLine> leaderHits;
    RepeatReport report;
};

/// Plays the actions of `repeater` in `engine` until `end`, while `client` sends its commands. At
/// the same time, the actions come first.
RerunOutcome playWithSteadyClient(Engine &engine, ActionRepeater &repeater, SteadyClient &client,
                                  Instant end, const Reruns::StopPredicate &isStopped)
{
    const std::size_t earlierViolations = engine.violations().size();
    LeaderHitFinder hitFinder(engine);
    engine.setWatcher([&] {
        client.observe();
        hitFinder.observe();
    });
    for (bool goesOn = true; goesOn && !(isStopped && isStopped());) {
        const Instant due = client.nextSendTime();
        goesOn = due < end ? repeater.playNextUpTo(engine, due) || client.send()
                           : repeater.playNext(engine);
    }
    engine.setWatcher({});
    return {.longestAnsweredWait = client.longestAnsweredWait(),
            .openWait = client.openWait(),
            .answeredCommands = client.answeredCount(),
            .hasViolation = engine.violations().size() > earlierViolations,
            .leaderHits = hitFinder.hits(),
            .report = repeater.report()};
}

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

void addOutcome(const RerunOutcome &outcome, BranchTrials &trials)
{
    ++trials.runs;
    trials.longestWait.add(std::max(outcome.longestAnsweredWait, outcome.openWait),
                           outcome.openWait > outcome.longestAnsweredWait);
    trials.answeredCommands.push_back(outcome.answeredCommands);
    trials.violatedRuns += outcome.hasViolation ? 1 : 0;
    for (const TimedLine &fault : outcome.leaderHits)
        ++trials.leaderHits[fault];
    addSkippedActions(outcome.report, trials);
}

} // namespace

BranchComparison::BranchComparison(SessionCheckpointPtr start, BackendCheckpointPtr parent,
                                   BackendCheckpointPtr branch, bool canRepeatMore)
    : m_start(std::move(start)), m_parent(std::move(parent)), m_branch(std::move(branch)),
      m_to(std::max(m_parent->engine->state.now, m_branch->engine->state.now)),
      m_canRepeatMore(canRepeatMore)
{
    const EngineState &state = m_start->backend->engine->state;
    LaterActions parents = laterActionsOf(*m_parent, state.recording.size());
    LaterActions own = laterActionsOf(*m_branch, state.recording.size());
    markSharedActions(parents, own);
    markSharedActions(own, parents);
    m_parentActions = std::move(parents.compared);
    m_branchActions = std::move(own.compared);
    m_differsInClientLink = parents.onClientLinks != own.onClientLinks;
    const auto timeouts = clientTimeoutsBetween(state, m_parent->engine->state);
    m_sharesLongTimeout = timeouts == clientTimeoutsBetween(state, m_branch->engine->state)
                          && std::ranges::any_of(timeouts, [](const auto &timed) {
                                 return timed.second > SteadyClient::kShortTimeout;
                             });
    const std::size_t sharedRows = state.ledger.size();
    m_parentOnlyCommands = flotilla::commandsCommittedOnlyIn(*m_parent, *m_branch, sharedRows);
    m_branchOnlyCommands = flotilla::commandsCommittedOnlyIn(*m_branch, *m_parent, sharedRows);
}

Instant BranchComparison::endOf(Side side) const
{
    return (side == Side::Parent ? m_parent : m_branch)->engine->state.now;
}

bool BranchComparison::hasRoomForSteadyClient() const
{
    return m_parent->engine->state.clients.size() < kMaxClients
           && m_branch->engine->state.clients.size() < kMaxClients;
}

void BranchComparison::play(Side side, Timeout timeout, std::size_t first, std::size_t count,
                            BranchTrials &trials, const Reruns::StopPredicate &isStopped) const
{
    const EngineCheckpoint &start = *m_start->backend->engine;
    const auto clientTimeout =
        timeout == Timeout::OfClients ? std::optional(clientTimeoutIn(start.state)) : std::nullopt;
    // The hashes depend on all commands of the two branches, so none of them can use this name.
    const std::string steadyName =
        "steady"
        + std::to_string(combine(m_parent->engine->state.runHash, m_branch->engine->state.runHash));
    std::vector<std::optional<RerunOutcome>> outcomes(count);
    search::Crew(0).run(count, [&](std::size_t i) {
        if (isStopped && isStopped())
            return;
        PureEngine engine(start);
        if (!engine.start())
            return;
        reseedForRerun(engine, start.state, first + i);
        ActionRepeater repeater(side == Side::Parent ? m_parent : m_branch, start.state.place(),
                                m_to, m_start->driver);
        SteadyClient client(engine, steadyName, clientTimeout);
        outcomes[i] = playWithSteadyClient(engine, repeater, client, m_to, isStopped);
    });
    for (const std::optional<RerunOutcome> &outcome : outcomes)
        if (outcome)
            addOutcome(*outcome, trials);
}

} // namespace flotilla
