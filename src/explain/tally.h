#pragma once

#include "core/options.h"
#include "model/view.h"

#include <cstddef>
#include <string>
#include <vector>

namespace flotilla {

/// The count of some servers against one set of voters.
struct Tally {
    /// In joint consensus the old and the new voters are counted separately (§6).
    enum class Set { All, Old, New };

    std::size_t has = 0;
    std::size_t of = 0;
    std::size_t needs = 0;
    Set set = Set::All;

    [[nodiscard]] std::size_t missing() const { return has < needs ? needs - has : 0; }
};

/// Returns one count for each set of voters that has to agree, as a server with these disabled
/// rules counts them.
[[nodiscard]] std::vector<Tally> talliesOf(const Configuration &members, NodeSet some,
                                           RuleSet broken = {});
/// Returns the count that is furthest from its majority.
[[nodiscard]] Tally weakestOf(const std::vector<Tally> &tallies);
/// Returns "3 of 5"; in joint consensus "2 of 3 old and 1 of 3 new".
[[nodiscard]] std::string talliesWords(const std::vector<Tally> &tallies);

/// True for a voter or a learner of the cluster.
[[nodiscard]] bool isMember(const ClusterView &view, const ServerView &server);
/// Returns the configuration that a server acts on; the cluster's if that is not known.
[[nodiscard]] Configuration membersFor(const ClusterView &view, const ServerView &server);

} // namespace flotilla
