#include "model/prospect.h"

#include <array>

namespace flotilla {

namespace {

/// The properties of a log that decide elections.
struct ElectoralLog {
    LogEnd end;
    Configuration members;
    NodeSet candidates; ///< The servers that may start elections if they have this log.
};

/// The log of each server, indexed by server id, under one assumption about which entries in flight
/// will arrive.
using AssumedLogs = std::array<ElectoralLog, kMaxServers>;

class ProspectPredictor {
public:
    explicit ProspectPredictor(const CommitProspectInput &cluster)
        : m_cluster(cluster), m_running(runningAmong(cluster.servers))
    {
        for (const ServerView &one : cluster.servers) {
            m_receivers.at(one.id.value) = receiversOf(one.id, cluster.servers, cluster.links);
            m_reachable.at(one.id.value) =
                reachableServersOf(one.id, cluster.servers, cluster.links);
            m_logs.at(one.id.value) = electoralLogOf(one);
        }
    }

    /// Predicts whether the cluster can commit. The first prediction assumes that each running
    /// leader replicates its log to the followers that it can reach.
    ///
    /// Further entries can change who is electable, and by which configuration. So the prediction
    /// is repeated for other cases: a leader appends its next configuration, or a sender's entries
    /// in flight reach one or all of the servers that still lag. If the results differ, the
    /// prospect is Uncertain.
    [[nodiscard]] Prospect predict() const
    {
        AssumedLogs logs = m_logs;
        runningLeaders().forEach([&](NodeId leader) {
            const NodeSet members = m_logs.at(leader.value).members.members();
            logs = withLogReplicated(
                leader, m_reachable.at(leader.value) & members & serversLaggingBehind(leader),
                logs);
        });
        const Prospect prospect = predictFor(logs);
        const auto differsAfterChange = [&](NodeId leader) {
            const Configuration next = nextConfigurationOf(leader);
            return next != m_logs.at(leader.value).members
                   && predictFor(withConfiguration(leader, next, logs)) != prospect;
        };
        if (!runningLeaders().where(differsAfterChange).empty())
            return Prospect::Uncertain;
        for (const ServerView &sender : m_cluster.servers) {
            const NodeSet lagging = serversLaggingBehind(sender.id).where(
                [&](NodeId id) { return logs.at(id.value).end < m_logs.at(sender.id.value).end; });
            const auto differs = [&](NodeSet receivers) {
                return predictFor(withLogReplicated(sender.id, receivers, logs)) != prospect;
            };
            const auto differsAlone = [&](NodeId id) { return differs(only(id)); };
            if (!lagging.empty() && (differs(lagging) || !lagging.where(differsAlone).empty()))
                return Prospect::Uncertain;
        }
        return prospect;
    }

private:
    [[nodiscard]] const ServerView &server(NodeId id) const { return m_cluster.servers[id.value]; }
    [[nodiscard]] Term termOf(NodeId id) const { return server(id).status.currentTerm; }
    [[nodiscard]] const RaftOptions &optionsOf(NodeId id) const
    {
        return optionsIn(m_cluster.options, id);
    }
    [[nodiscard]] NodeSet runningLeaders() const
    {
        return m_running.where([this](NodeId id) { return server(id).leads(); });
    }

    [[nodiscard]] ElectoralLog electoralLogOf(const ServerView &owner) const
    {
        const Configuration members = configurationOf(owner, m_cluster.servers);
        NodeSet candidates = members.allVoters();
        // A server that was removed from the voters may still start elections until it knows that
        // its removal is committed. So while `owner` does not know the latest configuration to be
        // committed, the voters of the previous one are candidates too. This applies to the
        // built-in servers.
        if (const auto latest = owner.log.members();
            latest && latest->index > owner.status.commitIndex && owner.traits == ServerTraits{}) {
            const auto former = owner.log.membersAt(latest->index.previous());
            candidates =
                candidates | (former ? former->configuration.allVoters() : m_cluster.firstVoters);
        }
        return {endOf(owner.status.lastLogTerm, owner.status.lastLogIndex), members, candidates};
    }

    /// Returns the running members that have a less up-to-date log than `sender`, can receive its
    /// messages, and have no higher term. The set is empty unless `sender` leads or may have led
    /// its current term. A former leader counts because its entries can still be in flight after a
    /// crash. On the built-in servers, a removed voter counts as a member until `sender` knows that
    /// the removal is committed.
    [[nodiscard]] NodeSet serversLaggingBehind(NodeId sender) const
    {
        const Status &status = server(sender).status;
        const bool mayHaveLed =
            status.votedFor == sender && status.lastLogTerm == status.currentTerm;
        if (!server(sender).leads() && !mayHaveLed)
            return {};
        const ElectoralLog &log = m_logs.at(sender.value);
        return (m_running & m_receivers.at(sender.value) & (log.members.members() | log.candidates))
            .where([&](NodeId id) {
                return termOf(id) <= status.currentTerm && m_logs.at(id.value).end < log.end;
            });
    }

    [[nodiscard]] AssumedLogs withLogReplicated(NodeId sender, NodeSet receivers,
                                                AssumedLogs logs) const
    {
        const ElectoralLog &sent = m_logs.at(sender.value);
        receivers.forEach([&](NodeId id) {
            if (logs.at(id.value).end < sent.end)
                logs.at(id.value) = sent;
        });
        return logs;
    }

    /// Returns the configuration that `leader` may append next, or its current one if no change can
    /// proceed. The leader may append even if it reaches no majority now. The acknowledgements of a
    /// joint configuration may already be in flight, and a change can begin without any.
    [[nodiscard]] Configuration nextConfigurationOf(NodeId leader) const
    {
        const Configuration &members = m_logs.at(leader.value).members;
        const NodeSet holders = NodeSet::first(m_cluster.servers.size()).where([&](NodeId id) {
            return m_logs.at(id.value).members == members
                   || m_reachable.at(leader.value).contains(id);
        });
        if (members.isJoint())
            return isQuorum(leader, members, holders) ? Configuration{members.next} : members;
        const NodeSet voters = finalVotersOf(leader, members);
        if (voters == members.voters || optionsOf(leader).membership == Membership::Single)
            return {voters, {}, members.learners};
        return {members.voters, voters, members.learners};
    }

    /// Returns `logs` as they are after `leader` has appended the configuration `members`, and its
    /// reachable followers have stored that entry.
    [[nodiscard]] AssumedLogs withConfiguration(NodeId leader, const Configuration &members,
                                                AssumedLogs logs) const
    {
        ElectoralLog longer = m_logs.at(leader.value);
        longer.members = members;
        longer.candidates = longer.candidates | members.allVoters();
        longer.end = endOf(termOf(leader), server(leader).status.lastLogIndex.next());
        const NodeSet followers =
            reachableSupportersOf(server(leader), m_cluster.servers, m_cluster.links)
            & longer.members.members();
        (followers | only(leader)).forEach([&](NodeId id) { logs.at(id.value) = longer; });
        return logs;
    }

    [[nodiscard]] bool isQuorum(NodeId countingServer, const Configuration &members,
                                NodeSet serverSet) const
    {
        return tallyFurthestFromMajority(
                   talliesOf(members, serverSet, optionsOf(countingServer).broken))
                   .missing()
               == 0;
    }

    /// True if `candidate` starts elections, and `voters` alone can elect it.
    [[nodiscard]] bool canWin(NodeId candidate, NodeSet voters, const AssumedLogs &logs) const
    {
        const ElectoralLog &own = logs.at(candidate.value);
        const NodeSet willing = (voters & m_reachable.at(candidate.value)).where([&](NodeId id) {
            return logs.at(id.value).end <= own.end || optionsOf(id).isOff(Rule::UpToDate);
        });
        return own.candidates.contains(candidate) && isQuorum(candidate, own.members, willing);
    }

    /// Returns the servers that move to a higher term when `candidate` starts elections, including
    /// the candidate. The set is empty if it starts none, or cannot win its pre-vote. `followers`
    /// are the servers that still follow the leader; `candidate` is not among them.
    [[nodiscard]] NodeSet serversDisruptedBy(NodeId candidate, NodeSet followers,
                                             const AssumedLogs &logs) const
    {
        const ElectoralLog &own = logs.at(candidate.value);
        if (!own.candidates.contains(candidate)
            || (optionsOf(candidate).preVote && !canWin(candidate, m_running - followers, logs)))
            return {};
        const auto listens = [&](NodeId id) {
            const RaftOptions &options = optionsOf(id);
            return !(options.checkQuorum && followers.contains(id))
                   && !(options.quietWhenRemoved
                        && !logs.at(id.value).members.allVoters().contains(candidate));
        };
        return only(candidate)
               | (m_receivers.at(candidate.value) & own.members.allVoters()).where(listens);
    }

    /// Returns `leader` and the servers that will keep following it, because its heartbeats keep
    /// resetting their election timers. The set is empty if the leader will be deposed, because a
    /// member that it exchanges messages with has or will get a higher term.
    [[nodiscard]] NodeSet lastingFollowersOf(NodeId leader, const AssumedLogs &logs) const
    {
        const auto peersOf = [&](NodeId id) {
            return m_receivers.at(id.value) & (logs.at(id.value).members.members() | only(id));
        };
        NodeSet inHigherTerm =
            m_running.where([&](NodeId id) { return termOf(id) > termOf(leader); });
        (inHigherTerm & runningLeaders()).forEach([&](NodeId rival) {
            inHigherTerm = inHigherTerm | peersOf(rival);
        });
        const NodeSet listeners = peersOf(leader).where(
            [&](NodeId id) { return id == leader || !optionsOf(id).isOff(Rule::HeartbeatReset); });
        NodeSet followers;
        while (followers != listeners - inHigherTerm) {
            followers = listeners - inHigherTerm;
            (m_running - followers).forEach([&](NodeId id) {
                if (!server(id).leads())
                    inHigherTerm = inHigherTerm | serversDisruptedBy(id, followers, logs);
            });
        }
        const bool isDeposed =
            !(inHigherTerm & peersOf(leader) & m_reachable.at(leader.value)).empty();
        return isDeposed ? NodeSet() : followers;
    }

    /// Returns the voters that `leader` will have once its pending membership change is complete.
    /// Returns the current voters if no change is pending, or if the change cannot begin.
    [[nodiscard]] NodeSet finalVotersOf(NodeId leader, const Configuration &members) const
    {
        if (members.isJoint())
            return members.next;
        const Status &status = server(leader).status;
        const NodeSet unreachable =
            m_cluster.requestedVoters - members.voters - m_reachable.at(leader.value);
        const auto blocksChange = [&](NodeId id) {
            return server(id).status.lastLogIndex < status.commitIndex;
        };
        const bool changes = server(leader).leads() && !m_cluster.requestedVoters.empty()
                             && unreachable.where(blocksChange).empty();
        return changes ? m_cluster.requestedVoters : members.voters;
    }

    /// True if the cluster can still commit once `leader` has finished its membership change. A
    /// leader that removes itself needs a successor.
    [[nodiscard]] bool canCommitAfterChange(NodeId leader, const AssumedLogs &logs) const
    {
        const NodeSet voters = finalVotersOf(leader, logs.at(leader.value).members);
        const auto hasMajority = [&](NodeId id) {
            return isQuorum(id, {voters}, m_reachable.at(id.value));
        };
        return hasMajority(leader)
               && !(voters & m_reachable.at(leader.value)).where(hasMajority).empty();
    }

    [[nodiscard]] Prospect predictFor(const AssumedLogs &logs) const
    {
        NodeSet workingLeaders;
        NodeSet lastingLeaders;
        // `idleFollowers` collects the servers that keep following a leader without a majority. Its
        // heartbeats keep them from starting an election.
        NodeSet idleFollowers;
        runningLeaders().forEach([&](NodeId leader) {
            const Configuration &members = logs.at(leader.value).members;
            const NodeSet followers = lastingFollowersOf(leader, logs);
            if (isQuorum(leader, members,
                         reachableSupportersOf(server(leader), m_cluster.servers, m_cluster.links)))
                workingLeaders.insert(leader);
            if (isQuorum(leader, members, followers & m_reachable.at(leader.value)))
                lastingLeaders.insert(leader);
            else if (!optionsOf(leader).checkQuorum)
                idleFollowers = idleFollowers | followers;
        });
        const auto electableAmong = [&](NodeSet serverSet) {
            return serverSet.where([&](NodeId id) { return canWin(id, serverSet, logs); });
        };
        const NodeSet leaders =
            lastingLeaders.empty() ? electableAmong(m_running - idleFollowers) : lastingLeaders;
        const auto survives = [&](NodeId id) { return canCommitAfterChange(id, logs); };
        if (!leaders.empty() && leaders.where(survives) == leaders)
            return Prospect::CanCommit;
        return (workingLeaders | electableAmong(m_running)).empty() ? Prospect::CannotCommit
                                                                    : Prospect::Uncertain;
    }

    const CommitProspectInput &m_cluster;
    NodeSet m_running;
    /// The result of receiversOf() for each server, indexed by server id.
    std::array<NodeSet, kMaxServers> m_receivers;
    /// The result of reachableServersOf() for each server, indexed by server id.
    std::array<NodeSet, kMaxServers> m_reachable;
    AssumedLogs m_logs; ///< The logs as they are now.
};

} // namespace

Prospect prospectOf(const CommitProspectInput &cluster)
{
    return ProspectPredictor(cluster).predict();
}

} // namespace flotilla
