#pragma once

#include "core/configuration.h"
#include "core/state_machine.h"
#include "core/types.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// The serialised form of a snapshot, which is sent and stored. The same log hash, configuration
/// and state give the same bytes on every server. The bytes are generated on demand from a state
/// that shares its values with the server, so taking a snapshot does not copy the values.
class SnapshotData {
public:
    /// Creates empty data, which has size 0 and an empty state.
    SnapshotData() = default;
    SnapshotData(std::uint64_t logHash, const Configuration &configuration, StateMachine state);

    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    /// Returns up to `count` bytes, starting at `offset`.
    [[nodiscard]] std::string substr(std::size_t offset, std::size_t count = SIZE_MAX) const;
    /// Returns a hash of the contents. It can be compared only with hashes from the same build of
    /// the program.
    [[nodiscard]] std::size_t digest() const;
    [[nodiscard]] const StateMachine &state() const { return m_state; }
    /// Returns an estimate of the memory that this object holds, without the bytes of the values.
    [[nodiscard]] std::size_t bytes() const
    {
        return m_state.values.bytes() + m_keyValuePositions.size() * sizeof(KeyValuePosition);
    }

private:
    struct KeyValuePosition {
        /// The offset just past this key-value pair in the serialised bytes.
        std::size_t end = 0;
        /// Points into `m_state`.
        const KeyValueStore::Values::value_type *keyAndValue = nullptr;
    };

    StateMachine m_state;
    std::string m_headerBytes; ///< The serialised bytes that precede the first key-value pair.
    std::vector<KeyValuePosition> m_keyValuePositions;
    std::size_t m_size = 0;
};

/// An immutable snapshot that replaces the beginning of a log (§7). `data` holds the state that
/// results from applying the replaced entries. `data` can be empty if no server has supplied that
/// state, as in a snapshot that is reconstructed from a trace.
struct LogSnapshot {
    /// The index of "the last entry in the log that the snapshot replaces".
    Index lastIncludedIndex;
    Term lastIncludedTerm;
    std::uint64_t logHash = 0; ///< The value of Log::hashAt(lastIncludedIndex).
    /// "The latest configuration in the log as of last included index". If it has no voters, the
    /// run's initial configuration applies.
    Configuration configuration;
    SnapshotData data;
};
using SnapshotPtr = std::shared_ptr<const LogSnapshot>;

/// Returns a snapshot of `state`. The `data` field is built here, and the other fields are taken
/// from `metadata`.
[[nodiscard]] SnapshotPtr makeSnapshot(LogSnapshot metadata, const StateMachine &state);
/// Parses the serialised snapshot `data`. Returns nullptr if `data` is malformed. Empty `data`
/// gives a snapshot of an empty state.
[[nodiscard]] SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm,
                                       std::string_view data);
[[nodiscard]] inline const StateMachine &stateIn(const LogSnapshot &snapshot)
{
    return snapshot.data.state();
}

} // namespace flotilla
