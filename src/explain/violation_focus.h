#pragma once

#include "model/view.h"
#include "model/violation.h"

#include <vector>

namespace flotilla {

/// The server, term and log indexes that a violation concerns. A field keeps its default value if
/// the kind of violation has no such focus.
struct ViolationFocus {
    NodeId server = {};
    /// The term to focus on, such as that of a vote or a leader; 0 for many kinds of violation.
    Term term = {};
    std::vector<Index> indexes = {};
};

/// Returns the focus of `violation`. `view` is the cluster state right after the violation.
[[nodiscard]] ViolationFocus violationFocusOf(const Violation &violation, const Names &names,
                                              const ClusterView &view);

} // namespace flotilla
