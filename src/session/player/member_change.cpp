#include "session/player/member_change.h"

#include "model/text/phrases.h"

#include <vector>

namespace flotilla {

namespace {

std::vector<NodeId> listOfMembers(NodeSet members)
{
    std::vector<NodeId> list;
    members.forEach([&list](NodeId id) { list.push_back(id); });
    return list;
}

} // namespace

std::optional<MemberChange> MemberChange::of(const Action &action,
                                             const std::vector<ServerView> &before)
{
    MemberChange change;
    if (const auto *learner = std::get_if<act::Learner>(&action)) {
        using enum act::Learner::How;
        change.isFromLearnerCommand = true;
        (learner->how == Add       ? change.learners
         : learner->how == Promote ? change.voters
                                   : change.leaving)
            .insert(learner->server);
    } else if (const auto *reconfig = std::get_if<act::Reconfig>(&action);
               reconfig != nullptr && reconfig->server.value < before.size()) {
        const Configuration &old = before[reconfig->server.value].members;
        const NodeSet voters = NodeSet::of(reconfig->voters);
        const NodeSet learners =
            (reconfig->learners ? NodeSet::of(*reconfig->learners) : old.learners) - voters;
        change = {voters - old.voters, learners - old.learners, old.members() - voters - learners};
    }
    return (change.voters | change.learners | change.leaving).empty() ? std::nullopt
                                                                      : std::optional(change);
}

std::optional<Action> MemberChange::actionFor(const ServerView &leader) const
{
    const Configuration &old = leader.members;
    const Configuration wanted{(old.voters | voters) - learners - leaving,
                               {},
                               (old.learners | learners) - voters - leaving};
    if (wanted == old || wanted.voters.empty())
        return std::nullopt;
    using enum act::Learner::How;
    const NodeId first = listOfMembers(voters | learners | leaving).front();
    if (isFromLearnerCommand && !learners.empty())
        return old.voters.contains(first) ? std::nullopt
                                          : std::optional<Action>(act::Learner{Add, first});
    if (isFromLearnerCommand && old.learners.contains(first))
        return act::Learner{leaving.empty() ? Promote : Remove, first};
    act::Reconfig reconfig{leader.id, listOfMembers(wanted.voters), std::nullopt};
    if (wanted.learners != old.learners - wanted.voters)
        reconfig.learners = listOfMembers(wanted.learners);
    return reconfig;
}

bool MemberChange::isDoneIn(const Configuration &members) const
{
    return !members.isJoint() && (voters - members.voters).empty()
           && (learners - members.learners).empty() && (leaving & members.members()).empty();
}

std::string MemberChange::words(const Names &names) const
{
    std::string all;
    const auto add = [&](const auto &part, NodeSet servers) {
        if (!servers.empty())
            all += (all.empty() ? "" : "; ") + part.arg(names.of(servers, ", "));
    };
    add(phrase("Action", "add %1"), voters);
    add(phrase("Action", "add %1 as a learner"), learners);
    add(phrase("Action", "remove %1"), leaving);
    return all;
}

} // namespace flotilla
