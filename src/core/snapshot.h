#pragma once

#include "core/configuration.h"
#include "core/types.h"

#include <memory>
#include <string>

namespace flotilla {

struct StateMachine;

/// What takes the place of a log's beginning (§7): the state that its entries led to. It never changes.
struct LogSnapshot {
    Index lastIncludedIndex; ///< of "the last entry in the log that the snapshot replaces"
    Term lastIncludedTerm;
    std::uint64_t logHash = 0; ///< Log::hashAt(lastIncludedIndex)
    /// "The latest configuration in the log as of last included index"; no voters: that which the run began
    /// with.
    Configuration configuration;
    /// All of it as bytes, the same from every server: what is sent and stored.
    std::string data;
};
using SnapshotPtr = std::shared_ptr<const LogSnapshot>;

/// Returns a snapshot of this state; its data is made here.
[[nodiscard]] SnapshotPtr makeSnapshot(LogSnapshot facts, const StateMachine &state);
/// Returns the snapshot whose data this is, or nullptr if it is none's. No data at all stands for a state
/// with nothing in it.
[[nodiscard]] SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm,
                                       std::string data);
[[nodiscard]] StateMachine stateIn(const LogSnapshot &snapshot);

} // namespace flotilla
