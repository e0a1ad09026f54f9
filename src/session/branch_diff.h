#pragma once

#include "model/run_place.h"
#include "model/timeline.h"
#include "session/what_if.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

struct BackendCheckpoint;
class Engine;

/// Finds the committed commands and the actions that an inactive branch has and the live branch
/// lacks. Commands are compared by text, and actions by scenario line and time. So a command or an
/// action that was added separately to both branches does not count as a difference.
class BranchDiff {
public:
    BranchDiff(const BackendCheckpoint &left, const Engine &live);

    /// Updates the comparison with what the live branch has done since the last call.
    void update(const Engine &live, const Timeline &timeline);

    [[nodiscard]] LeftBehind leftBehind() const;
    /// Returns the last place that both branches had in common when this object was created.
    [[nodiscard]] const RunPlace &parting() const { return m_lastCommonPlace; }
    /// Returns the recording indexes of the actions that only the inactive branch has, in ascending
    /// order.
    [[nodiscard]] std::vector<std::size_t> missingActionIndexes() const;
    /// Returns the recording indexes of the actions that only the live branch has.
    [[nodiscard]] const std::vector<std::size_t> &liveOnlyActionIndexes() const
    {
        return m_liveOnlyActionIndexes;
    }
    /// True if one of missingActionIndexes() happened at or after `at`.
    [[nodiscard]] bool hasMissingActionFrom(Instant at) const;

private:
    /// Pairs of client and operation number. They detect a command that is in the log twice because
    /// its client has retried.
    using SeenCommands = std::set<std::pair<std::string, std::uint64_t>>;

    RunPlace m_lastCommonPlace;
    std::multimap<std::pair<Instant, std::string>, std::size_t> m_missingActions;
    std::vector<std::size_t> m_liveOnlyActionIndexes;
    std::size_t m_liveActionsRead = 0;
    std::multiset<std::string> m_missingCommands;
    std::multiset<std::uint64_t> m_missingNonCommandRows;
    SeenCommands m_seenCommands;
    std::uint32_t m_ledgerRowsRead = 0;
};

/// Returns the texts of the commands that the branch `one` has committed and the branch `other` has
/// not, in the order of their commits. Reads are left out, because they need not enter the log.
/// The first `sharedRows` rows of the two ledgers must be equal.
[[nodiscard]] std::vector<std::string> commandsCommittedOnlyIn(const BackendCheckpoint &one,
                                                               const BackendCheckpoint &other,
                                                               std::size_t sharedRows);

} // namespace flotilla
