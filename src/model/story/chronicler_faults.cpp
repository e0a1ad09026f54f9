#include "model/durations.h"
#include "model/sides.h"
#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the number of links that are intact in the table `up`, but cut in the table `cut`. The
/// two directions of a link count as one. Stores the ends of the first such link in `network`.
std::uint32_t countLinks(const Names &names, const LinkTable &up, const LinkTable &cut,
                         fact::NetworkChange &network)
{
    const auto differs = [&](NodeId a, NodeId b) {
        return a != b && up.isUp(a, b) && !cut.isUp(a, b);
    };
    const std::vector<NodeId> all = names.all();
    std::uint32_t count = 0;
    for (const NodeId from : all)
        for (const NodeId to : all)
            if (differs(from, to) && (from < to || !differs(to, from)) && count++ == 0) {
                network.from = from;
                network.to = to;
                network.isOneWay = !differs(to, from);
            }
    return count;
}

const ServerView &mostUpToDate(const std::vector<ServerView> &servers)
{
    return *std::ranges::max_element(servers, {}, [](const ServerView &one) {
        return std::pair(one.status.lastLogTerm, one.status.lastLogIndex);
    });
}

/// True if the server `id` is a member as of the index `committed`, according to the most
/// up-to-date log. Also true if that log shows no configuration for this index.
bool isCommittedMember(NodeId id, const std::vector<ServerView> &servers, Index committed)
{
    const ServerView &best = mostUpToDate(servers);
    const auto known = best.log.membersAt(std::min(committed, best.log.lastIndex()));
    return !known || known->configuration.members().contains(id);
}

/// Combines what a server has lost in two consecutive failures. `now` is its status after both.
std::optional<fact::LostState> combinedLostState(std::optional<fact::LostState> earlier,
                                                 const Status &now,
                                                 const std::optional<fact::LostState> &later)
{
    if (!earlier)
        return later;
    earlier->lastIndex = now.lastLogIndex;
    if (!later)
        return earlier;
    fact::LostState sum = *later;
    sum.lostUpToIndex = std::max(sum.lostUpToIndex, earlier->lostUpToIndex);
    if (earlier->lostTerm >= sum.lostTerm) {
        sum.lostTerm = earlier->lostTerm;
        sum.lostVote = earlier->lostVote;
        sum.isVoteUnsent = earlier->isVoteUnsent;
    }
    return sum;
}

} // namespace

/// True if the event's server is the working leader, or is in the current or the committed
/// configuration. The current configuration is the leader's. If there is no leader, or a log ends
/// in a later term than the leader's, it comes from the server with the most up-to-date log.
bool Chronicler::isMember(const ServerEventContext &change) const
{
    const NodeId id = change.server.id;
    const ServerView &newest = mostUpToDate(m_scene.servers);
    const ServerView *leader = leaderAmong(m_scene.servers);
    const bool isCurrent = leader && leader->status.currentTerm >= newest.status.lastLogTerm;
    return id == workingLeader()
           || configurationOf(isCurrent ? *leader : newest, m_scene.servers).members().contains(id)
           || isCommittedMember(id, m_scene.servers, memory().committed);
}

std::optional<fact::Health::Change>
Chronicler::healthChangeOf(const ServerEventContext &change) const
{
    using To = fact::Health::Change;
    const auto crash = [&](const what::Crash &) {
        if (!traits().showsCrashes)
            return To::StopsReplying;
        return isMember(change) ? To::Crash : To::Stop;
    };
    const auto restart = [&](const what::Restart &) {
        if (!traits().showsCrashes)
            return To::RepliesAgain;
        if (isCurrentActionOneOf<act::Rebuild>() && hasBuiltInServers())
            return To::Rebuild;
        return traits().startsAfterAdding && change.after.currentTerm == Term{} ? To::Start
                                                                                : To::Restart;
    };
    const auto create = [&](const what::Create &) {
        return change.server.up ? std::optional(To::Start) : std::nullopt;
    };
    return std::visit<std::optional<To>>(
        Overload{crash, restart, create, [](const what::Pause &) { return To::Pause; },
                 [](const what::Resume &) { return To::Resume; },
                 [](const what::PowerFailure &) { return To::PowerFailure; },
                 [](const what::Damage &) { return To::Damage; },
                 [](const what::RestartRefused &) { return To::RestartRefused; },
                 [](const auto &) { return std::nullopt; }},
        change.body);
}

std::optional<fact::LostState> Chronicler::lostStateOf(const ServerEventContext &change) const
{
    using Cause = fact::LostState::Cause;
    const Status &before = change.before;
    const Status &after = change.after;
    if (!hasBuiltInServers() || isCurrentActionOneOf<act::Rebuild>())
        return std::nullopt;
    fact::LostState lostState{Cause::Unsaved, after.lastLogIndex, after.currentTerm,
                              after.votedFor.value_or(NodeId{})};
    // Treat any change of the log's end as a loss, not only a shorter log. If a deletion was not
    // saved, the log after the failure can be longer than before, or end in a later term.
    if (before.lastLogIndex != after.lastLogIndex || before.lastLogTerm != after.lastLogTerm)
        lostState.lostUpToIndex = before.lastLogIndex;
    const NodeId id = change.server.id;
    if (after.currentTerm < before.currentTerm
        || (after.currentTerm == before.currentTerm && before.votedFor && !after.votedFor)) {
        lostState.lostTerm = before.currentTerm;
        lostState.lostVote = before.votedFor.value_or(NodeId{});
        lostState.isVoteUnsent =
            memory().of(id).heldVote.isUnsentFor(lostState.lostVote, before.currentTerm);
    }
    if (lostState.lostUpToIndex == Index{} && lostState.lostTerm == Term{})
        return std::nullopt;
    const auto *outage = std::get_if<what::PowerFailure>(&change.body);
    const bool skipsVote = isRuleOff(id, Rule::PersistVote) || isRuleOff(id, Rule::PersistTerm);
    if (std::holds_alternative<what::Damage>(change.body) || memory().of(id).isDamaged)
        lostState.cause = Cause::Damage;
    else if (outage != nullptr && outage->losesCache)
        lostState.cause = Cause::WriteCache;
    else if (isRuleOff(id, Rule::SaveFirst) || (skipsVote && lostState.lostTerm != Term{}))
        lostState.cause = Cause::DisabledRule;
    return lostState;
}

void Chronicler::recordLeadersLastCommand(const ServerView &leader)
{
    constexpr std::size_t kMostEntriesSearched = 8; // An older command is not worth mentioning.
    Index at = leader.log.lastIndex();
    for (std::size_t back = 0; back < kMostEntriesSearched && leader.log.has(at);
         ++back, at = at.previous()) {
        const auto entry = fact::EntrySummary::of(leader.log, at);
        if (entry.type != fact::EntrySummary::Type::Command)
            continue;
        if (assumptionsHold())
            add(leader.id, fact::LeadersLastCommand{entry, at <= memory().committed});
        return;
    }
}

/// Records a crash, restart, pause or similar change of a server. Returns false if the event is no
/// such change.
bool Chronicler::recordHealthChange(const ServerEventContext &change)
{
    using To = fact::Health::Change;
    const auto to = healthChangeOf(change);
    if (!to)
        return false;
    const NodeId id = change.server.id;
    m_turn.mayChangeLeader = true;
    m_leaderContacts.at(id.value) = {};
    const PendingFailureEffects before = std::exchange(m_pendingFailureEffects.at(id.value), {});
    const PendingFailureEffects failure{
        before.wasLeader || workingLeader() == id,
        before.wasCandidate || (*to == To::Crash && change.before.role == Role::Candidate),
        combinedLostState(before.lostState, change.after, lostStateOf(change))};
    // A crash may be the first part of a power failure. Cutting off the end of a damaged file may
    // be the first part of a restart. In both cases, keep the effects, and report them with the
    // power failure or the restart.
    const bool isCrash = *to == To::Crash || *to == To::Stop;
    if ((isCrash && isCurrentActionOneOf<act::PowerFail>())
        || (*to == To::Damage && isCurrentActionOneOf<act::Restart>()
            && isRuleOff(id, Rule::RefuseDamaged))) {
        m_pendingFailureEffects.at(id.value) = failure;
        return true;
    }
    add(id, fact::Health{*to, failure.wasLeader, failure.wasCandidate});
    if (failure.lostState)
        add(id, *failure.lostState);
    if (failure.wasLeader && (isCrash || *to == To::PowerFailure))
        recordLeadersLastCommand(change.server);
    if (*to == To::Restart && memory().of(id).isDamaged)
        addBreach(id, {Rule::RefuseDamaged});
    return true;
}

NodeSet Chronicler::serversWithMajority() const
{
    return runningAmong(m_scene.servers).where([this](NodeId id) {
        const Configuration members = configurationOf(server(id), m_scene.servers);
        return (members.allVoters().contains(id) || server(id).leads())
               && isMajorityOf(members, reachableFrom(id));
    });
}

fact::Quorum Chronicler::latestQuorum() const
{
    return fact::Quorum::of(configurationOf(mostUpToDate(m_scene.servers), m_scene.servers), {});
}

Prospect Chronicler::prospectWith(const std::vector<ServerView> &servers,
                                  const LinkTable &links) const
{
    std::vector<RaftOptions> options = m_scene.options;
    for (RaftOptions &one : options) {
        one.broken.erase(Rule::Majority);
        one.broken.erase(Rule::JointMajorities);
    }
    return prospectOf({servers, links, options, m_scene.firstVoters, memory().requestedVoters});
}

fact::MajorityOutlook Chronicler::noMajorityOutlook() const
{
    using State = fact::MajorityOutlook::State;
    fact::MajorityOutlook outlook{State::TooFewRunning, runningAmong(m_scene.servers),
                                  latestQuorum()};
    if (outlook.quorum.isMetBy(outlook.running))
        outlook.state = (serversWithMajority() & outlook.quorum.members().allVoters()).empty()
                            ? State::Partitioned
                            : State::LogsOutdated;
    return outlook;
}

fact::FailedRetries Chronicler::noMajorityRetries() const
{
    using Cause = fact::FailedRetries::Cause;
    using State = fact::MajorityOutlook::State;
    const fact::MajorityOutlook outlook = noMajorityOutlook();
    fact::FailedRetries failedRetries{.cause = Cause::TooFewRunning,
                                      .reachableServers = outlook.running,
                                      .quorum = outlook.quorum};
    if (outlook.state != State::TooFewRunning)
        failedRetries.cause =
            outlook.state == State::Partitioned ? Cause::NoMajority : Cause::LogsOutdated;
    return failedRetries;
}

void Chronicler::recordMajorityOutlook()
{
    using State = fact::MajorityOutlook::State;
    const auto *health = findInTurn<fact::Health>();
    const auto *network = findInTurn<fact::NetworkChange>();
    const bool changesLinks =
        network != nullptr || (m_turn.isAction && isCurrentActionOneOf<act::Net, act::NetLink>());
    if ((health == nullptr && !changesLinks) || !traits().showsCrashes)
        return;
    const Prospect future = prospect();
    fact::MajorityOutlook outlook{State::Uncertain, runningAmong(m_scene.servers), latestQuorum()};
    // After a health change, record even an uncertain outlook. Without any outlook, the caption of
    // a crash may claim "A majority can go on."
    bool isWorthReporting = health != nullptr;
    if (future == Prospect::CannotCommit) {
        outlook = noMajorityOutlook();
        // If only links have changed, report the missing majority in two cases: the story does not
        // say yet that it is missing, or links were healed and that was not enough.
        isWorthReporting = isWorthReporting || !memory().lacksMajority
                           || (network != nullptr && network->healedLinkCount > 0);
    } else if (future == Prospect::CanCommit && isTimely()) {
        outlook.state = State::Restored;
        isWorthReporting = memory().lacksMajority && showsOutages(traits())
                           && (health == nullptr || health->isRunningAfterwards());
    }
    if (!isWorthReporting)
        return;
    // Insert the outlook right after the fault, repair or action that has caused it, not at the
    // end. When a trace is read, the turn may include later facts with the same timestamp.
    const auto last =
        std::ranges::find_if(m_turnFacts.rbegin(), m_turnFacts.rend(), [](const StoryFact &one) {
            return one.as<fact::Health>() || one.as<fact::NetworkChange>()
                   || one.as<fact::GenericAction>();
        });
    m_turnFacts.insert(last.base(), {0, m_now, {}, StoryFact::StepRole::JoinsStep, outlook});
}

void Chronicler::recordLinkChanges()
{
    fact::NetworkChange network;
    network.isFullyHealed = countLinks(m_scene.names, LinkTable(), m_scene.links, network) == 0;
    network.healedLinkCount =
        countLinks(m_scene.names, m_scene.links, m_beforeAction.links, network);
    network.cutLinkCount = countLinks(m_scene.names, m_beforeAction.links, m_scene.links, network);
    if (network.cutLinkCount + network.healedLinkCount == 0)
        return;
    ClusterView view;
    view.servers = m_scene.servers;
    view.members = readMembers(view.servers, m_scene.firstVoters);
    // Servers may disagree about the members. So the sides of the partition should include every
    // server that is up or may still be a member. partitionOf() sees them if they are listed as
    // learners.
    const NodeSet named = allServers().where([this](NodeId id) {
        return server(id).up || isCommittedMember(id, m_scene.servers, memory().committed);
    });
    view.members.learners = view.members.learners | named;
    view.links = m_beforeAction.links;
    const std::vector<NodeSet> before = partitionOf(view);
    view.links = m_scene.links;
    if (std::vector<NodeSet> sides = partitionOf(view); sides != before)
        network.sides = std::move(sides);
    const NodeSet able = prospect() == Prospect::CanCommit ? serversWithMajority() : NodeSet();
    const Configuration latest = latestQuorum().members();
    const auto agrees = [&](NodeId id) {
        const Configuration members = configurationOf(server(id), m_scene.servers);
        return members.voters == latest.voters && members.next == latest.next;
    };
    for (const NodeSet side : network.sides)
        if (!able.empty() && (side & able).where(agrees) == able)
            network.majoritySide = side;
    if (workingLeader().isServer() && !reachesMajority(workingLeader()))
        network.cutOffLeader = workingLeader();
    add({}, std::move(network));
}

} // namespace flotilla
