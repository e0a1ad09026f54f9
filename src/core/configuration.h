#pragma once

#include "core/types.h"

namespace flotilla {

/// The members of a cluster (§6).
struct Configuration {
    NodeSet voters;
    /// The new voters (C-new) during joint consensus, whose majority must agree too; otherwise
    /// empty.
    NodeSet next = {};
    /// Servers that receive the log but count in no majority. During joint consensus, this set also
    /// includes the voters that will become learners.
    NodeSet learners = {};

    [[nodiscard]] constexpr bool isJoint() const { return !next.empty(); }
    [[nodiscard]] constexpr NodeSet allVoters() const { return voters | next; }
    [[nodiscard]] constexpr NodeSet members() const { return allVoters() | learners; }
    bool operator==(const Configuration &) const = default;
};

} // namespace flotilla
