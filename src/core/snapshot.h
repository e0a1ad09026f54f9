#pragma once

#include "core/configuration.h"
#include "core/state_machine.h"
#include "core/types.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// A snapshot as bytes, the same from every server: what is sent and stored. The bytes are made on request,
/// from a state that shares its values with the server. So a snapshot takes little memory of its own.
class SnapshotData {
public:
    /// No bytes, and an empty state.
    SnapshotData() = default;
    SnapshotData(std::uint64_t logHash, const Configuration &configuration, StateMachine state);

    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    /// Returns at most count bytes, from an offset on.
    [[nodiscard]] std::string substr(std::size_t offset, std::size_t count = SIZE_MAX) const;
    /// Returns a hash of all bytes, to compare snapshots within one program.
    [[nodiscard]] std::size_t digest() const;
    [[nodiscard]] const StateMachine &state() const { return m_state; }

private:
    struct KeyValuePosition {
        std::size_t end = 0; ///< offset of the byte after it
        const KeyValueStore::Values::value_type *keyAndValue = nullptr; ///< in m_state
    };

    StateMachine m_state;
    std::string m_headerBytes; ///< the bytes before the first key
    std::vector<KeyValuePosition> m_keyValuePositions;
    std::size_t m_size = 0;
};

/// What takes the place of a log's beginning (§7): the state that its entries led to. It never changes.
struct LogSnapshot {
    Index lastIncludedIndex; ///< of "the last entry in the log that the snapshot replaces"
    Term lastIncludedTerm;
    std::uint64_t logHash = 0; ///< Log::hashAt(lastIncludedIndex)
    /// "The latest configuration in the log as of last included index"; no voters: that which the run began
    /// with.
    Configuration configuration;
    SnapshotData data;
};
using SnapshotPtr = std::shared_ptr<const LogSnapshot>;

/// Returns a snapshot of this state; its data is made here.
[[nodiscard]] SnapshotPtr makeSnapshot(LogSnapshot metadata, const StateMachine &state);
/// Returns the snapshot whose data this is, or nullptr if it is none's. No data at all stands for a state
/// with nothing in it.
[[nodiscard]] SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm,
                                       std::string_view data);
[[nodiscard]] inline const StateMachine &stateIn(const LogSnapshot &snapshot)
{
    return snapshot.data.state();
}

} // namespace flotilla
