#include "model/text/phrases.h"
#include "sim/engine.h"

namespace flotilla {

namespace {

/// Returns `members` after a `learner` action has added, removed or promoted a learner.
Configuration membersAfterLearnerChange(const Configuration &members, const act::Learner &learner)
{
    Configuration wanted{members.voters, {}, members.learners};
    if (learner.how == act::Learner::How::Add)
        wanted.learners.insert(learner.server);
    else
        wanted.learners.erase(learner.server);
    if (learner.how == act::Learner::How::Promote)
        wanted.voters.insert(learner.server);
    return wanted;
}

} // namespace

void Engine::noteMembers(const ServerView &changed)
{
    m_run.isReconfigured = m_run.isReconfigured || changed.log.members();
    if (m_run.isReconfigured)
        m_run.members = readMembers(m_run.servers, m_run.setup.voters);
}

Error Engine::changeUnderWay(const ServerView &leader) const
{
    const NodeSet joining = m_run.plans[leader.id.value].joining;
    if (joining.empty())
        return Error{phrase("Engine", "another change of members is under way at %1; let time run "
                                      "until it is done")
                         .arg(leader.name)};
    const auto list = [this](NodeSet set) { return m_run.names.of(set, ","); };
    return Error{phrase("Engine",
                        "another change of members is under way at %1, which waits for "
                        "%2; let time run, or take it back with \"reconfig %1 voters=%3\"")
                     .arg(leader.name, list(joining), list(leader.members.voters))};
}

std::optional<Error> Engine::whyNotChanged(const ServerView &leader, NodeSet voters,
                                           NodeSet learners) const
{
    if (leader.changesMembers)
        return changeUnderWay(leader);
    if (voters == leader.members.voters && learners == leader.members.learners)
        return Error{phrase("Engine", "these are the members already; name others").arg()};
    const RaftOptions &options = m_run.options[leader.id.value];
    if (leader.log.termAt(leader.status.commitIndex) != leader.status.currentTerm
        && !options.broken.contains(Rule::CommitFirst))
        return Error{phrase("Engine", "%1 has not committed an entry of its term %2 yet; let time "
                                      "run until it has")
                         .arg(leader.name, std::to_string(leader.status.currentTerm.value))};
    const NodeSet differ = (voters - leader.members.voters) | (leader.members.voters - voters);
    if (options.membership == Membership::Single && differ.size() > 1)
        return Error{phrase("Engine", "with membership=single only one voter may change at a time; "
                                      "change them one after the other, or set membership=joint")
                         .arg()};
    return std::nullopt;
}

std::optional<Error> Engine::whyNotChanged(const act::Reconfig &reconfig) const
{
    if (auto error = mustBeAwake(reconfig.server, "reconfig"))
        return error;
    const ServerView &leader = m_run.servers[reconfig.server.value];
    if (leader.status.role != Role::Leader)
        return Error{phrase("Engine", "reconfig %1: it is not a leader; name the leader, or write "
                                      "\"reconfig leader\"")
                         .arg(leader.name)};
    const NodeSet voters = NodeSet::of(reconfig.voters);
    if (!m_run.plans[leader.id.value].joining.empty() && voters == leader.members.voters)
        return std::nullopt; // The action cancels the change that waits for a learner.
    return whyNotChanged(
        leader, voters,
        (reconfig.learners ? NodeSet::of(*reconfig.learners) : leader.members.learners) - voters);
}

std::optional<Error> Engine::whyNotChanged(const act::Learner &learner) const
{
    const ServerView *leader = leaderAmong(m_run.servers);
    const std::string &who = m_run.names.of(learner.server);
    if (!leader)
        return Error{phrase("Engine", "learner %1: there is no leader that could change the "
                                      "members; wait until one is elected")
                         .arg(who)};
    if (auto error = mustBeAwake(leader->id, "learner"))
        return error;
    if (learner.how == act::Learner::How::Remove
        && m_run.plans[leader->id.value].joining.contains(learner.server))
        return std::nullopt; // The action cancels the change that waits for a learner.
    const bool isAdded = learner.how == act::Learner::How::Add;
    const Configuration &members = leader->members;
    if (members.voters.contains(learner.server))
        return Error{phrase("Engine", "learner %1: it votes; take its vote with \"reconfig leader "
                                      "voters=…\"")
                         .arg(who)};
    if (!isAdded && !members.learners.contains(learner.server))
        return Error{
            phrase("Engine", "learner %1: it is not a learner; add it with \"learner add %1\"")
                .arg(who)};
    const Configuration wanted = membersAfterLearnerChange(members, learner);
    return whyNotChanged(*leader, wanted.voters, wanted.learners);
}

/// Returns an error if `action` is a valid membership change that the leader would ignore because
/// it is transferring leadership. act() still accepts such an action, because saved runs may
/// contain one.
std::optional<Error> Engine::whyIgnored(const Action &action) const
{
    const auto *reconfig = std::get_if<act::Reconfig>(&action);
    if ((!reconfig && !std::holds_alternative<act::Learner>(action)) || whyNot(action))
        return std::nullopt;
    const ServerView &leader = reconfig ? server(reconfig->server) : *leaderAmong(m_run.servers);
    if (leader.changesMembers // During a change, a valid action cancels that change.
        || m_run.now + leader.clockOffset >= m_run.plans[leader.id.value].handsOverUntil)
        return std::nullopt;
    return Error{phrase("Engine", "%1 is handing its leadership over and changes no members; "
                                  "wait for the next leader")
                     .arg(leader.name)};
}

Result<ActionResult> Engine::changeMembers(NodeId leader, NodeSet voters, NodeSet learners)
{
    const ServerView &server = m_run.servers[leader.value];
    const Index at = server.log.lastIndex().next();
    const Term term = server.status.currentTerm;
    if (auto done = input(leader, ChangeMembers{voters, learners}); !done)
        return done.error();
    if (server.log.lastIndex() < at) // For example, the change waits for a learner.
        return ActionResult{};
    return ActionResult{at, term};
}

Result<ActionResult> Engine::apply(const act::Reconfig &reconfig)
{
    const Configuration &members = m_run.servers[reconfig.server.value].members;
    return changeMembers(reconfig.server, NodeSet::of(reconfig.voters),
                         reconfig.learners ? NodeSet::of(*reconfig.learners) : members.learners);
}

Result<ActionResult> Engine::apply(const act::Learner &learner)
{
    const ServerView &leader = *leaderAmong(m_run.servers);
    const Configuration wanted = membersAfterLearnerChange(leader.members, learner);
    return changeMembers(leader.id, wanted.voters, wanted.learners);
}

} // namespace flotilla
