#pragma once

#include "core/rules.h"
#include "model/view.h"

#include <QString>

namespace flotilla {

/// The state of a cluster in plain words: who leads, and what it takes to get on.
struct Situation {
    QString headline; ///< one sentence; "" for a cluster without voters
    QString detail;   ///< what follows from it, in one or two sentences; may be empty

    /// Returns both as one text.
    [[nodiscard]] QString text() const;
};

/// broken: the rules that at least one server does not keep.
[[nodiscard]] Situation situationOf(const ClusterView &view, RuleSet broken = {});

} // namespace flotilla
