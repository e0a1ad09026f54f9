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

/// Compares the live branch with one that was left. Commands are compared by their texts, and
/// actions by their lines and times, so work that was done in both branches is in no gap.
class BranchDiff {
public:
    BranchDiff(const BackendCheckpoint &left, const Engine &live);

    /// Takes in what the live branch has done since the last call.
    void update(const Engine &live, const Timeline &timeline);

    [[nodiscard]] LeftBehind leftBehind() const;
    /// Returns the last place that both branches had in common at the first comparison.
    [[nodiscard]] const RunPlace &parting() const { return m_lastCommonPlace; }
    /// Returns the numbers of the actions that only the left branch has, in ascending order.
    [[nodiscard]] std::vector<std::size_t> missingActionIndexes() const;
    /// Likewise for the live branch.
    [[nodiscard]] const std::vector<std::size_t> &liveOnlyActionIndexes() const
    {
        return m_liveOnlyActionIndexes;
    }
    /// True if one of the missing actions is not before a time.
    [[nodiscard]] bool hasMissingActionFrom(Instant at) const;

private:
    /// A client that sends a command again can get it into the log twice.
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

} // namespace flotilla
