#pragma once

#include "core/types.h"

namespace flotilla {

/// Who takes part in a cluster (§6).
struct Configuration {
    NodeSet voters;
    NodeSet next = {}; ///< in joint consensus the new voters, who have to agree as well
    /// They get the log, and count in no majority. In joint consensus also voters that will be learners.
    NodeSet learners = {};

    [[nodiscard]] constexpr bool isJoint() const { return !next.empty(); }
    [[nodiscard]] constexpr NodeSet allVoters() const { return voters | next; }
    [[nodiscard]] constexpr NodeSet members() const { return allVoters() | learners; }
    bool operator==(const Configuration &) const = default;
};

} // namespace flotilla
