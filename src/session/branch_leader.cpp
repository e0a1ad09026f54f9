#include "session/branch_leader.h"

#include "model/working_leader.h"

namespace flotilla {

void describeLeader(BranchFacts &branch, const ClusterView &view)
{
    // Prefer the term of the leader that is connected to a majority, because a server that is cut
    // off can have a higher term.
    const ServerView *working = connectedLeaderAmong(view.servers, view.links);
    branch.term = working != nullptr ? working->status.currentTerm : highestTermOf(view.servers);
    branch.leader.clear();
    for (const ServerView &server : view.servers)
        if (server.leads() && server.status.currentTerm == branch.term)
            branch.leader = QString::fromStdString(server.name);
}

} // namespace flotilla
