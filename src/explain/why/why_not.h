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
    /// The goal to seek advice for. Empty if it has been reached, or if no short way can exist.
    std::optional<AdviceGoal> goal;
    bool isImpossible = false; ///< True if Raft's rules prove that it will never happen.
    bool isSo = false;         ///< True if it has happened; `missing` is empty then.
};

/// Finds the obstacles that `view` shows. Costs O(servers²), and a look into each log.
[[nodiscard]] WhyNot whyNot(const ClusterView &view, const Names &names,
                            const WhyNotSubject &subject, ServerOptions options = {});

} // namespace flotilla
