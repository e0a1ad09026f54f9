#include "servers/node/node.h"

#include <algorithm>

#ifdef __linux__
#include <sys/syscall.h>
#include <unistd.h>
#endif

namespace flotilla {

namespace {

/// Returns the Linux id of the calling thread, as `top -H` shows it. Returns 0 on other systems.
std::uint64_t systemThreadId()
{
#ifdef __linux__
    thread_local const auto id = static_cast<std::uint64_t>(::syscall(SYS_gettid));
    return id;
#else
    return 0;
#endif
}

} // namespace

/// Returns one Observation for each of `turns`. `isSaved` is true if the state that these turns
/// saved was written to the file.
std::vector<Observation> Node::observe(const Turns &turns, bool isSaved)
{
    std::vector<Observation> observed;
    auto arrival = m_arrivals.begin();
    for (const Turn &turn : turns) {
        Observation &seen = observed.emplace_back();
        seen.endpoint = m_options.id;
        seen.threadId = systemThreadId();
        if (turn.key.kind == EventKind::Frame && arrival != m_arrivals.end()) {
            seen.bytes = arrival->bytes;
            seen.port = arrival->port;
            seen.fromPort = arrival->fromPort;
            ++arrival;
        }
        const auto *facts = std::get_if<ServerFacts>(&turn.facts);
        if (!isSaved || !facts || !facts->save)
            continue;
        const PersistentState *state = facts->save->state.get();
        const Status &status = facts->status;
        const auto vote = state ? std::pair(state->currentTerm, state->votedFor)
                                : std::pair(status.currentTerm, status.votedFor);
        seen.savedTermAndVote = std::exchange(m_savedVote, vote) != vote;
        const Index first = state ? state->log.firstIndex() : status.firstLogIndex;
        const Index last = state ? state->log.lastIndex() : status.lastLogIndex;
        if (const auto from = facts->save->logFrom; from && std::max(*from, first) <= last) {
            seen.firstSavedIndex = std::max(*from, first);
            seen.lastSavedIndex = last;
        }
    }
    return observed;
}

} // namespace flotilla
