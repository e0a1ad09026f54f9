#pragma once

#include "core/types.h"

namespace flotilla {

/// The members of a cluster (§6).
struct Configuration {
    NodeSet voters;
    /// The voters of C-new during joint consensus, when decisions need a majority of both `voters`
    /// and `next`. Empty at other times.
    NodeSet next = {};
    /// Non-voting members, which receive the log but count in no majority. During joint consensus,
    /// this set also lists the voters that C-new turns into learners; those still count in
    /// `voters`.
    NodeSet learners = {};

    [[nodiscard]] constexpr bool isJoint() const { return !next.empty(); }
    [[nodiscard]] constexpr NodeSet allVoters() const { return voters | next; }
    [[nodiscard]] constexpr NodeSet members() const { return allVoters() | learners; }
    bool operator==(const Configuration &) const = default;
};

} // namespace flotilla
