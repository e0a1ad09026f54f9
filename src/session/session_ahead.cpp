// Implements Step for back ends whose next events cannot be simulated in advance, such as etcd. The
// run goes ahead until the cluster is quiet or a time limit is reached. The window then steps
// through the recorded history.

#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/session.h"
#include "session/session_run.h"

#include <algorithm>

namespace flotilla {

namespace {

/// A cluster counts as quiet once isSettled() holds and this many heartbeat intervals have passed
/// without a step of the story.
constexpr int kQuietHeartbeats = 3;
/// How long Step waits for the cluster to become quiet, as a multiple of the first server's maximum
/// election timeout. An action in progress can extend the wait.
constexpr int kMostAheadElectionTimeouts = 2;
/// The virtual time that passes in one frame while the run goes ahead. Not used for real-time back
/// ends.
constexpr Duration kAheadSlice = Duration::millis(50);

/// True if there is a working leader, the members that it reaches have committed its whole log, and
/// no client waits for a reply. Members with a higher term than the leader's are ignored.
bool isSettled(const ClusterView &view, ServerOptions options)
{
    const ServerView *leader = workingLeaderAmong(view.servers, view.links, options);
    if (leader == nullptr
        || std::ranges::any_of(view.clients, &ClientStatus::open, &ClientView::status))
        return false;
    const NodeSet members = leader->status.peers | only(leader->id);
    const auto lags = [&](NodeId id) {
        return view.servers[id.value].status.commitIndex < leader->status.lastLogIndex;
    };
    return (reachableSupportersOf(*leader, view.servers, view.links) & members).where(lags).empty();
}

bool isQuietOrTimedOut(const Timeline &past, Instant since, Instant now)
{
    const std::uint64_t last = past.end() - 1;
    const RaftOptions options = past.options(last).front();
    if (now - since >= options.electionTimeoutMax * kMostAheadElectionTimeouts)
        return true;
    const std::size_t steps = past.story().stepCount();
    const Instant quietSince =
        steps > 0 ? std::max(since, past.story().step(steps - 1).last().at) : since;
    return now - quietSince >= options.heartbeat * kQuietHeartbeats
           && isSettled(past.at(last), past.options(last));
}

} // namespace

void Session::beginRunAhead(SessionRun &run)
{
    if (m_isPlayingOneStoryStep)
        return;
    setPlaying(false);
    run.aheadFrom = BranchPoint{run.backend->timeline().end() - 1, run.now()};
    m_isPlayingOneStoryStep = true;
}

/// Lets the run go ahead for one frame, and pauses once the cluster is quiet or the time limit is
/// reached. That pause waits for an action in progress, because the request timeouts of real
/// servers keep running during a pause.
void Session::runAhead(SessionRun &run)
{
    if (!run.can().isRealTime())
        handleAdvanceResult(run, run.driver.advance(*run.backend, run.now() + kAheadSlice));
    if (run.backend->phase() == Backend::Phase::Busy || run.backend->hasActionInProgress())
        return;
    if (!run.aheadFrom || isQuietOrTimedOut(run.backend->timeline(), run.aheadFrom->at, run.now()))
        setPlaying(false);
}

} // namespace flotilla
