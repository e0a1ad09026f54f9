#include "model/durations.h"
#include "model/sides.h"
#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Counts the links that are up in one table and cut in the other, and names the first one.
std::uint32_t countLinks(const Names &names, const LinkTable &up, const LinkTable &cut,
                         fact::Network &network)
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

/// True unless a configuration without this server is known to be committed.
bool isCommittedMember(NodeId id, const std::vector<ServerView> &servers, Index committed)
{
    const ServerView &best = mostUpToDate(servers);
    const auto known = best.log.membersAt(std::min(committed, best.log.lastIndex()));
    return !known || known->configuration.members().contains(id);
}

/// Returns all that two failures in a row have cost.
std::optional<fact::Forgot> sumOf(std::optional<fact::Forgot> earlier, const Status &now,
                                  const std::optional<fact::Forgot> &later)
{
    if (!earlier)
        return later;
    earlier->lastIndex = now.lastLogIndex;
    if (!later)
        return earlier;
    fact::Forgot sum = *later;
    sum.lostTo = std::max(sum.lostTo, earlier->lostTo);
    sum.lostTerm = std::max(sum.lostTerm, earlier->lostTerm);
    return sum;
}

} // namespace

/// A leader of an older term does not decide, since it may have missed the removal.
bool Chronicler::isMember(const Change &change) const
{
    const NodeId id = change.server.id;
    const ServerView &newest = mostUpToDate(m_scene.servers);
    const ServerView *leader = leaderAmong(m_scene.servers);
    const bool isCurrent = leader && leader->status.currentTerm >= newest.status.lastLogTerm;
    return id == workingLeader()
           || configurationOf(isCurrent ? *leader : newest, m_scene.servers).members().contains(id)
           || isCommittedMember(id, m_scene.servers, memory().committed);
}

std::optional<fact::Health::Change> Chronicler::healthChangeOf(const Change &change) const
{
    using To = fact::Health::Change;
    const auto crash = [&](const what::Crash &) {
        if (!traits().showsCrashes)
            return To::Silence;
        return isMember(change) ? To::Crash : To::Stop;
    };
    const auto restart = [&](const what::Restart &) {
        if (!traits().showsCrashes)
            return To::Reply;
        if (isActing<act::Rebuild>() && showsAll())
            return To::Rebuild;
        return traits().startsAfterAdding && change.is.currentTerm == Term{} ? To::Start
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
                 [](const what::RestartRefused &) { return To::StaysDown; },
                 [](const auto &) { return std::nullopt; }},
        change.body);
}

std::optional<fact::Forgot> Chronicler::lossOf(const Change &change) const
{
    using Cause = fact::Forgot::Cause;
    const Status &was = change.was;
    const Status &is = change.is;
    if (!showsAll() || isActing<act::Rebuild>())
        return std::nullopt;
    fact::Forgot forgot{Cause::Unsaved, is.lastLogIndex, is.currentTerm,
                        is.votedFor.value_or(NodeId{})};
    // The saved log may also be longer, or end in a later term, if a deletion was not saved.
    if (was.lastLogIndex != is.lastLogIndex || was.lastLogTerm != is.lastLogTerm)
        forgot.lostTo = was.lastLogIndex;
    if (is.currentTerm < was.currentTerm
        || (is.currentTerm == was.currentTerm && was.votedFor && !is.votedFor))
        forgot.lostTerm = was.currentTerm;
    if (forgot.lostTo == Index{} && forgot.lostTerm == Term{})
        return std::nullopt;
    const NodeId id = change.server.id;
    const auto *outage = std::get_if<what::PowerFailure>(&change.body);
    const bool skipsVote = isOff(id, Rule::PersistVote) || isOff(id, Rule::PersistTerm);
    if (std::holds_alternative<what::Damage>(change.body) || memory().of(id).isDamaged)
        forgot.cause = Cause::Damage;
    else if (outage != nullptr && outage->losesCache)
        forgot.cause = Cause::Cache;
    else if (isOff(id, Rule::SaveFirst) || (skipsVote && forgot.lostTerm != Term{}))
        forgot.cause = Cause::Rule;
    return forgot;
}

void Chronicler::takeStake(const ServerView &leader)
{
    constexpr std::size_t kFurthest = 8; // an older command is on nobody's mind
    Index at = leader.log.lastIndex();
    for (std::size_t back = 0; back < kFurthest && leader.log.has(at); ++back, at = at.previous()) {
        const auto entry = fact::EntryName::of(leader.log, at);
        if (entry.type != fact::EntryName::Type::Command)
            continue;
        if (isSafe())
            add(leader.id, fact::AtStake{entry, at <= memory().committed});
        return;
    }
}

/// Returns false if the event is not about the health of its server.
bool Chronicler::takeHealth(const Change &change)
{
    using To = fact::Health::Change;
    const auto to = healthChangeOf(change);
    if (!to)
        return false;
    const NodeId id = change.server.id;
    m_turn.mayChangeLeader = true;
    m_heard.at(id.value) = {};
    const Failure before = std::exchange(m_failures.at(id.value), {});
    const Failure failure{before.wasLeader || workingLeader() == id,
                          before.wasCandidate
                              || (*to == To::Crash && change.was.role == Role::Candidate),
                          sumOf(before.forgot, change.is, lossOf(change))};
    // A power failure includes a crash, and a restart the cut at the damage of its file.
    const bool isCrash = *to == To::Crash || *to == To::Stop;
    if ((isCrash && isActing<act::PowerFail>())
        || (*to == To::Damage && isActing<act::Restart>() && isOff(id, Rule::RefuseDamaged))) {
        m_failures.at(id.value) = failure;
        return true;
    }
    add(id, fact::Health{*to, failure.wasLeader, failure.wasCandidate});
    if (failure.forgot)
        add(id, *failure.forgot);
    if (failure.wasLeader && (isCrash || *to == To::PowerFailure))
        takeStake(change.server);
    if (*to == To::Restart && memory().of(id).isDamaged)
        addBreach(id, {Rule::RefuseDamaged});
    return true;
}

NodeSet Chronicler::ableServers() const
{
    return runningAmong(m_scene.servers).where([this](NodeId id) {
        const Configuration members = configurationOf(server(id), m_scene.servers);
        return (members.allVoters().contains(id) || server(id).leads())
               && isMajorityOf(members, contacts(id));
    });
}

fact::Quorum Chronicler::latestQuorum() const
{
    return fact::Quorum::of(configurationOf(mostUpToDate(m_scene.servers), m_scene.servers), {});
}

Prospect Chronicler::prospect() const
{
    std::vector<RaftOptions> options = m_scene.options;
    for (RaftOptions &one : options) {
        one.broken.erase(Rule::Majority);
        one.broken.erase(Rule::JointMajorities);
    }
    return prospectOf(
        {m_scene.servers, m_scene.links, options, m_scene.firstVoters, memory().requestedVoters});
}

fact::Outlook Chronicler::shortage() const
{
    using State = fact::Outlook::State;
    fact::Outlook outlook{State::TooFew, runningAmong(m_scene.servers), latestQuorum()};
    if (outlook.quorum.isMetBy(outlook.running))
        outlook.state = ableServers().empty() ? State::Divided : State::Outdated;
    return outlook;
}

fact::Stalled Chronicler::stallByShortage() const
{
    using Cause = fact::Stalled::Cause;
    using State = fact::Outlook::State;
    const fact::Outlook outlook = shortage();
    fact::Stalled stall{
        .cause = Cause::TooFew, .contacts = outlook.running, .quorum = outlook.quorum};
    if (outlook.state != State::TooFew)
        stall.cause = outlook.state == State::Divided ? Cause::NoMajority : Cause::Outdated;
    return stall;
}

void Chronicler::takeOutlook()
{
    using State = fact::Outlook::State;
    const auto *health = pending<fact::Health>();
    const auto *network = pending<fact::Network>();
    const bool changesLinks =
        network != nullptr || (m_turn.isAction && isActing<act::Net, act::NetLink>());
    if ((health == nullptr && !changesLinks) || !traits().showsCrashes)
        return;
    const Prospect future = prospect();
    fact::Outlook outlook{State::Uncertain, runningAmong(m_scene.servers), latestQuorum()};
    bool isNews = health != nullptr; // An uncertain outlook keeps its caption from claiming more.
    if (future == Prospect::CannotCommit) {
        outlook = shortage();
        // Of links, it is said only when it changes, and when a repair is not enough.
        isNews = isNews || !memory().lacksMajority || (network != nullptr && network->healed > 0);
    } else if (future == Prospect::CanCommit) {
        outlook.state = State::Restored;
        isNews = memory().lacksMajority && showsOutages(traits())
                 && (health == nullptr || health->isReturn());
    }
    if (!isNews)
        return;
    // In a trace, later deeds of the same instant may be in this turn.
    const auto last =
        std::ranges::find_if(m_facts.rbegin(), m_facts.rend(), [](const StoryFact &one) {
            return one.as<fact::Health>() || one.as<fact::Network>() || one.as<fact::Acted>();
        });
    m_facts.insert(last.base(), {0, m_now, {}, StoryFact::Part::Joins, outlook});
}

void Chronicler::compareLinks()
{
    fact::Network network;
    network.isWhole = countLinks(m_scene.names, LinkTable(), m_scene.links, network) == 0;
    network.healed = countLinks(m_scene.names, m_scene.links, m_links, network);
    network.cut = countLinks(m_scene.names, m_links, m_scene.links, network);
    if (network.cut + network.healed == 0)
        return;
    ClusterView view;
    view.servers = m_scene.servers;
    view.members = readMembers(view.servers, m_scene.firstVoters);
    // Servers may differ about the members, so each one is listed that runs or may still be needed.
    const NodeSet named = allServers().where([this](NodeId id) {
        return server(id).up || isCommittedMember(id, m_scene.servers, memory().committed);
    });
    view.members.learners = view.members.learners | named;
    view.links = m_links;
    const std::vector<NodeSet> before = partitionOf(view);
    view.links = m_scene.links;
    if (std::vector<NodeSet> sides = partitionOf(view); sides != before)
        network.sides = std::move(sides);
    const NodeSet able = prospect() == Prospect::CanCommit ? ableServers() : NodeSet();
    const Configuration latest = latestQuorum().members();
    const auto agrees = [&](NodeId id) {
        const Configuration members = configurationOf(server(id), m_scene.servers);
        return members.voters == latest.voters && members.next == latest.next;
    };
    for (const NodeSet side : network.sides)
        if (!able.empty() && (side & able).where(agrees) == able)
            network.majority = side;
    if (workingLeader().isServer() && !reachesMajority(workingLeader()))
        network.stranded = workingLeader();
    add({}, std::move(network));
}

} // namespace flotilla
