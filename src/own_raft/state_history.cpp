#include "own_raft/state_history.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::size_t kLookAheadStates = 2;

} // namespace

StateHistory::StateHistory(const RaftRecording &recording) : m_statesByServer(recording.servers())
{
    RecordedCluster cluster(recording.servers());
    for (std::size_t at = 0; at < recording.steps.size(); ++at) {
        const RecordedStep &step = recording.steps[at];
        const RecordedServer &now = cluster.at(step.server);
        const bool starts = step.kind == RecordedStep::Kind::Start;
        if (!starts && !now.isUp)
            continue;
        cluster.applyStep(step);
        std::vector<PastState> &states = m_statesByServer[step.server];
        if (starts || step.term || step.vote || step.role || step.commit || step.snapshotIndex
            || step.log)
            states.push_back({static_cast<const RecordedRaftState &>(now), at,
                              starts ? states.size() : states.back().positionOfStartState});
        if (step.role == Role::Leader || (step.term && now.role == Role::Leader))
            m_termLeaderPairs.emplace(now.term, step.server);
        m_hasCandidates = m_hasCandidates || step.role == Role::Candidate;
    }
}

std::size_t StateHistory::stateCountUpTo(std::size_t server, std::size_t step) const
{
    const std::vector<PastState> &states = m_statesByServer[server];
    return static_cast<std::size_t>(std::ranges::upper_bound(states, step, {}, &PastState::step)
                                    - states.begin());
}

const PastState &StateHistory::after(std::size_t server, std::size_t step) const
{
    const std::size_t count = stateCountUpTo(server, step);
    return count == 0 ? m_notStartedState : m_statesByServer[server][count - 1];
}

std::span<const PastState> StateHistory::statesSinceStart(std::size_t server,
                                                          std::size_t step) const
{
    const std::vector<PastState> &states = m_statesByServer[server];
    const std::size_t count = stateCountUpTo(server, step);
    if (count == 0)
        return {};
    const std::size_t first = states[count - 1].positionOfStartState;
    std::size_t end = count;
    while (end < std::min(states.size(), count + kLookAheadStates)
           && states[end].positionOfStartState == first)
        ++end;
    return std::span(states).subspan(first, end - first);
}

} // namespace flotilla
