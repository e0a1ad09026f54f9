#pragma once

#include "explain/why/advice.h"
#include "model/view.h"
#include "model/working_leader.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

// What one can ask "why not?" about.
namespace why {

/// Why an entry in a server's log is not committed.
struct Uncommitted {
    NodeId server;
    Index index;
};
/// Why a server does not lead.
struct Unelected {
    NodeId server;
};
/// Why a client still waits for its answer.
struct Waiting {
    NodeId client;
};

} // namespace why

using WhyNotSubject = std::variant<why::Uncommitted, why::Unelected, why::Waiting>;

/// Something that stands in the way, in plain words.
struct Missing {
    std::string text;
    std::string section; ///< of the paper; "" where it has nothing to say
};

/// The obstacles to something that has not happened.
struct WhyNot {
    std::vector<Missing> missing;
    /// The goal for which to suggest actions. Empty if it has been reached, or if advice is
    /// pointless, as for a non-voter's election or an entry that conflicts with a committed one.
    std::optional<AdviceGoal> goal;
    /// True if Raft's rules prove that the event asked about will never happen.
    bool isImpossible = false;
    /// True if the event asked about has already happened; `missing` is then empty.
    bool isSo = false;
};

/// Returns the obstacles in `view` that keep `subject` from happening. Takes O(servers²) time, plus
/// a lookup in each log.
[[nodiscard]] WhyNot whyNot(const ClusterView &view, const Names &names,
                            const WhyNotSubject &subject, ServerOptions options = {});

} // namespace flotilla
