#pragma once

#include "model/view.h"
#include "model/violation.h"

#include <vector>

namespace flotilla {

/// What a violation is about, read from its arguments.
struct ViolationFocus {
    NodeId server = {};
    Term term = {}; ///< of the election that matters; 0 if none does
    std::vector<Index> indexes = {};
};

/// view: right after the violation.
[[nodiscard]] ViolationFocus violationFocusOf(const Violation &violation, const Names &names,
                                              const ClusterView &view);

} // namespace flotilla
