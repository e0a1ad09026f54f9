#include "session/branch_comparison.h"

#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/action_kinds.h"
#include "session/overwriting.h"

#include <algorithm>
#include <list>
#include <string_view>
#include <vector>

namespace flotilla {

namespace {

/// Returns the text of the command that `action` sends, or nothing if it sends no command.
std::optional<std::string_view> sentCommandOf(const Action &action)
{
    if (const auto *submit = std::get_if<act::Submit>(&action))
        return submit->text;
    if (const auto *propose = std::get_if<act::Propose>(&action))
        return propose->text;
    if (const Command *external = externalCommandOf(action))
        return external->text;
    return std::nullopt;
}

/// True if `own` sends each command that `parent` sends before `to`, at the same time and in the
/// same order. The receiver may differ, because Repeat gives a command to the branch's leader.
bool sendsAllCommandsOf(const Recording &parent, const Recording &own, Instant to)
{
    std::size_t next = 0;
    for (const RecordedAction &theirs : parent) {
        const auto command = sentCommandOf(theirs.action);
        if (!command || theirs.at >= to)
            continue;
        while (next < own.size()
               && (own[next].at != theirs.at || sentCommandOf(own[next].action) != command))
            ++next;
        if (next++ == own.size())
            return false;
    }
    return true;
}

/// An action other than a command, prepared for finding its counterpart in another branch.
struct ComparedAction {
    Instant at;
    const Action *action = nullptr;
    std::string key; ///< Equal for counterparts.
    /// True for the parts of a membership change. Their times may differ, because they wait for a
    /// leader or for a commit.
    bool matchesAtAnyTime = false;
};

/// True if the action at `index` is the delivery that precedes the aligned timers of a split vote.
/// Each branch delivers its own heartbeats, so the timers stand for the whole click.
bool preparesSplitVote(const Recording &all, std::size_t index)
{
    const auto *deliver = std::get_if<act::Deliver>(&all[index].action);
    return deliver != nullptr && !deliver->match.ids.empty() && index + 1 < all.size()
           && all[index + 1].at == all[index].at && alignsAllTimers(all[index + 1].action);
}

/// Returns the actions of `branch` before `end`, without commands and the clients that send them.
std::list<ComparedAction> comparedActionsOf(const BranchFacts &branch, Instant end)
{
    const Recording &all = *branch.actions;
    std::list<ComparedAction> compared;
    NodeSet voters = branch.timeline.firstVoters();
    NodeSet removed;
    for (std::size_t i = 0; i < all.size() && all[i].at < end; ++i) {
        const Action &action = all[i].action;
        if (sentCommandOf(action) || std::holds_alternative<act::AddClient>(action)
            || preparesSplitVote(all, i))
            continue;
        ComparedAction one{all[i].at, &action, actionText(action, branch.timeline.names())};
        if (const auto *reconfig = std::get_if<act::Reconfig>(&action)) {
            const NodeSet wanted = NodeSet::of(reconfig->voters);
            removed = (removed | voters) - wanted;
            voters = wanted;
            one.key = "voters " + branch.timeline.names().of(voters, ",");
            one.matchesAtAnyTime = true;
        } else if (const auto *learner = std::get_if<act::Learner>(&action)) {
            if (learner->how == act::Learner::How::Promote)
                voters.insert(learner->server);
            removed = learner->how == act::Learner::How::Remove ? removed | only(learner->server)
                                                                : removed - only(learner->server);
            one.matchesAtAnyTime = true;
        } else if (const auto *crash = std::get_if<act::Crash>(&action)) {
            one.matchesAtAnyTime = removed.contains(crash->server);
        }
        compared.push_back(std::move(one));
    }
    return compared;
}

/// True if `action` is aimed at `server`. A partition is aimed at its minorities, and a change of
/// voters at the servers that it leaves out.
bool isAimedAt(const Action &action, NodeId server)
{
    if (const auto *reconfig = std::get_if<act::Reconfig>(&action))
        return std::ranges::count(reconfig->voters, server) == 0;
    const std::vector<NodeId> named = namedIn(action);
    if (const auto *partition = std::get_if<act::Partition>(&action))
        return std::ranges::any_of(partition->groups, [&](const std::vector<NodeId> &group) {
            return std::ranges::count(group, server) > 0
                   && 2 * std::ranges::count_if(group, &NodeId::isServer)
                          <= std::ranges::count_if(named, &NodeId::isServer);
        });
    return std::ranges::count(named, server) > 0;
}

/// True if `one` is aimed at a server that was the working leader at its time. Several reigns can
/// touch that instant, for example if a leader is elected and crashed at once. A repair does not
/// count: whether its server still leads is a result of the change under test.
bool concernsLeader(const ComparedAction &one, const Timeline &timeline)
{
    if (isRepair(*one.action))
        return false;
    const auto &reigns = timeline.story().reigns();
    const std::size_t earlier =
        reigns.countWhile([&](const Reign &reign) { return reign.from < one.at; });
    for (std::size_t i = earlier > 0 ? earlier - 1 : 0;
         i < reigns.size() && reigns[i].from <= one.at; ++i)
        if (reigns[i].isLed() && isAimedAt(*one.action, reigns[i].leader))
            return true;
    return false;
}

/// Removes the counterpart of the parent's action `theirs` from `own`, and returns it.
std::optional<ComparedAction> takeCounterpart(std::list<ComparedAction> &own,
                                              const ComparedAction &theirs)
{
    if (targetsSingleMessages(*theirs.action))
        return std::nullopt; // The same ids stand for other messages in each branch.
    const auto found = std::ranges::find_if(own, [&](const ComparedAction &one) {
        return (one.at == theirs.at || (one.matchesAtAnyTime && theirs.matchesAtAnyTime))
               && one.key == theirs.key;
    });
    if (found == own.end())
        return std::nullopt;
    ComparedAction counterpart = std::move(*found);
    own.erase(found);
    return counterpart;
}

/// True if `one` is a fault, and `branch` began with it.
bool isOpeningFault(const ComparedAction &one, const BranchFacts &branch)
{
    // A split vote can be named after the delivery that prepares it.
    return one.at == branch.parting && causesFault(*one.action)
           && (one.key == branch.cause.toStdString() || alignsAllTimers(*one.action));
}

/// Returns a comparison without figures.
BranchComparison comparedRangeOf(const BranchFacts &branch, const BranchFacts &parent)
{
    using enum BranchComparison::Cut::Reason;
    BranchComparison range{std::max(branch.parting, std::min(branch.end, parent.end))};
    std::list<ComparedAction> unmatched = comparedActionsOf(branch, range.to);
    std::list<ComparedAction> parents = comparedActionsOf(parent, range.to);
    // Skip the past that both share.
    while (!parents.empty() && !unmatched.empty() && parents.front().at <= branch.parting
           && parents.front().at == unmatched.front().at
           && parents.front().key == unmatched.front().key) {
        parents.pop_front();
        unmatched.pop_front();
    }
    const std::string cause = branch.cause.toStdString();
    const bool mayOmit =
        branch.isUndo || (!unmatched.empty() && isOpeningFault(unmatched.front(), branch));
    for (const ComparedAction &theirs : parents) {
        const std::string line = actionText(*theirs.action, parent.timeline.names());
        const auto cutBy = [&](BranchComparison::Cut::Reason reason) {
            range.to = std::max(branch.parting, theirs.at);
            range.cut = {reason, line};
            return range;
        };
        if (const auto own = takeCounterpart(unmatched, theirs)) {
            const bool hitsParentsLeader = concernsLeader(theirs, parent.timeline);
            if (hitsParentsLeader != concernsLeader(*own, branch.timeline))
                return cutBy(hitsParentsLeader ? LeaderOnlyInParent : LeaderOnlyInBranch);
            continue;
        }
        if (std::ranges::any_of(unmatched, [&](const ComparedAction &own) {
                return own.at <= theirs.at && overwritesSetting(*theirs.action, *own.action);
            }))
            continue;
        const bool isUndone = branch.isUndo && theirs.at == branch.parting && line == cause;
        if (!mayOmit || !range.omittedAction.empty() || theirs.at < branch.parting
            || !(isUndone || causesFault(*theirs.action)))
            return cutBy(Missing);
        range.omittedAction = line;
    }
    return range;
}

} // namespace

BranchComparison compareBranches(const BranchFacts &branch, const BranchFacts &parent)
{
    BranchComparison result = comparedRangeOf(branch, parent);
    result.own = outagesBetween(branch.timeline, branch.parting, result.to);
    const OutageStatistics theirs = outagesBetween(parent.timeline, branch.parting, result.to);
    if (!result.cut || result.own.timeWithoutLeader + theirs.timeWithoutLeader > Duration{})
        result.parent = theirs;
    result.hasParentsCommands = sendsAllCommandsOf(*parent.actions, *branch.actions, result.to);
    return result;
}

void describeLeader(BranchFacts &branch, const ClusterView &view)
{
    // A server that is cut off can have a higher term than the leader that works.
    const ServerView *working = connectedLeaderAmong(view.servers, view.links);
    branch.term = working != nullptr ? working->status.currentTerm : highestTermOf(view.servers);
    branch.leader.clear();
    for (const ServerView &server : view.servers)
        if (server.leads() && server.status.currentTerm == branch.term)
            branch.leader = QString::fromStdString(server.name);
}

} // namespace flotilla
