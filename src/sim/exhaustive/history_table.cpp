#include "sim/exhaustive/history_table.h"

#include "core/hash.h"
#include "model/raft_facts.h"

#include <algorithm>
#include <utility>

namespace flotilla::search {

HistoryTable::HistoryTable(ServerTable &servers, bool tracksLeaders)
    : m_serverTable(servers), m_tracksLeaders(tracksLeaders)
{
    SafetyHistory first;
    first.committedLog = m_serverTable.intern(Log());
    (void)intern(std::move(first));
}

std::optional<HistoryId> HistoryTable::withLeaderRecorded(HistoryId before, std::size_t server,
                                                          const ServerState &state,
                                                          TableAccess access)
{
    if (!m_tracksLeaders)
        return before;
    const std::uint64_t key = hashOf(before, server << 8 | state.currentTerm) | 1;
    if (const IdSlot *known = m_transitionCache.find(key))
        return known->id;
    if (access == TableAccess::Read)
        return std::nullopt;
    SafetyHistory history = m_histories[before];
    history.termsLedMasks[server] |= std::uint64_t{1} << state.currentTerm;
    const HistoryId after = intern(std::move(history));
    m_transitionCache.insert({key, after});
    return after;
}

std::optional<HistoryId>
HistoryTable::withCommitRecorded(HistoryId before, const ServerState &state, TableAccess access)
{
    const std::uint64_t key =
        hashOf(before, state.log, state.commitIndex << 8 | state.currentTerm) | 1;
    if (const IdSlot *known = m_transitionCache.find(key))
        return known->id;
    if (access == TableAccess::Read)
        return std::nullopt;
    SafetyHistory history = m_histories[before];
    if (!contradictsCommitted(state, history)) {
        if (state.commitIndex > history.commitTerms.size()) {
            history.committedLog =
                m_serverTable.intern(m_serverTable.log(state.log).prefix(Index{state.commitIndex}));
            history.commitTerms.resize(state.commitIndex, state.currentTerm);
        }
        for (std::size_t i = 0; i < state.commitIndex; ++i)
            history.commitTerms[i] = std::min(history.commitTerms[i], state.currentTerm);
    }
    const HistoryId after = intern(std::move(history));
    m_transitionCache.insert({key, after});
    return after;
}

HistoryId HistoryTable::intern(SafetyHistory history)
{
    history.committedLogAndTermsHash = scramble(m_serverTable.log(history.committedLog).hash());
    for (const std::uint8_t term : history.commitTerms)
        history.committedLogAndTermsHash = combine(history.committedLogAndTermsHash, term);
    std::uint64_t key = history.committedLogAndTermsHash;
    for (std::size_t i = 0; i < kMostServers; ++i) {
        history.termsLedHashes[i] = scramble(history.termsLedMasks[i]);
        key = combine(key, history.termsLedMasks[i]);
    }
    if (m_idByHash.insert({key | 1, static_cast<HistoryId>(m_histories.size())}))
        m_histories.push_back(std::move(history));
    return m_idByHash.find(key | 1)->id;
}

bool HistoryTable::hasCommittedPrefix(const ServerState &state, const SafetyHistory &history,
                                      std::size_t last) const
{
    const Index at = Index{}.plus(last);
    return last == 0
           || m_serverTable.log(state.log).hashAt(at)
                  == m_serverTable.log(history.committedLog).hashAt(at);
}

/// True if the server's commitIndex is beyond its log, or covers entries that differ from those
/// committed earlier in the run.
bool HistoryTable::contradictsCommitted(const ServerState &state,
                                        const SafetyHistory &history) const
{
    return state.commitIndex > state.lastLogIndex
           || !hasCommittedPrefix(
               state, history,
               std::min<std::size_t>(state.commitIndex, history.commitTerms.size()));
}

bool HistoryTable::logsMatch(const ServerState &one, const ServerState &other) const
{
    if (one.log == other.log)
        return true;
    const Log &a = m_serverTable.log(one.log);
    const Log &b = m_serverTable.log(other.log);
    for (Index at{std::min(one.lastLogIndex, other.lastLogIndex)}; at.value > 0; at = at.previous())
        if (a.termAt(at) == b.termAt(at))
            return a.hashAt(at) == b.hashAt(at);
    return true;
}

bool HistoryTable::violates(SafetyProperty property, HistoryId id,
                            std::span<const ServerStateId> cluster) const
{
    const SafetyHistory &history = m_histories[id];
    const auto &commitTerms = history.commitTerms;
    const auto count = [&](const auto &matches) {
        return static_cast<std::size_t>(std::ranges::count_if(
            cluster, [&](ServerStateId server) { return matches(m_serverTable[server]); }));
    };
    switch (property) {
    case SafetyProperty::ElectionSafety: {
        std::uint64_t led = 0;
        return std::any_of(
            history.termsLedMasks.begin(), history.termsLedMasks.end(),
            [&](std::uint64_t terms) { return (std::exchange(led, led | terms) & terms) != 0; });
    }
    case SafetyProperty::LogMatching:
        for (std::size_t i = 1; i < cluster.size(); ++i)
            for (std::size_t k = 0; k < i; ++k)
                if (!logsMatch(m_serverTable[cluster[i]], m_serverTable[cluster[k]]))
                    return true;
        return false;
    case SafetyProperty::LeaderCompleteness:
        return !commitTerms.empty()
               && count([&](const ServerState &state) {
                      const auto end = std::ranges::lower_bound(commitTerms, state.currentTerm);
                      return state.leads
                             && !hasCommittedPrefix(
                                 state, history,
                                 static_cast<std::size_t>(end - commitTerms.begin()));
                  }) > 0;
    case SafetyProperty::StateMachineSafety:
        return count([&](const ServerState &state) { return contradictsCommitted(state, history); })
               > 0;
    case SafetyProperty::CommitOnMajority:
        return count([&](const ServerState &state) {
                   return hasCommittedPrefix(state, history, commitTerms.size());
               })
               < majorityOf(cluster.size());
    }
    return false;
}

std::size_t HistoryTable::bytes() const
{
    return m_histories.capacity() * sizeof(SafetyHistory) + m_idByHash.bytes()
           + m_transitionCache.bytes();
}

} // namespace flotilla::search
