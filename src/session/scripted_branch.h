#pragma once

#include "formats/scenario/script.h"
#include "sim/random/reruns.h"

#include <memory>

namespace flotilla {

class BranchComparison;
using BranchComparisonPtr = std::shared_ptr<const BranchComparison>;
struct SessionCheckpoint;
using SessionCheckpointPtr = std::shared_ptr<const SessionCheckpoint>;

/// Returns the engine's state in `from`, which a search can continue from. Returns null without
/// Capabilities::repeats.
[[nodiscard]] std::shared_ptr<const EngineCheckpoint> engineStateOf(const SessionCheckpoint &from);
/// Returns the place in the run at which `checkpoint` was taken. The checkpoint must contain an
/// engine state.
[[nodiscard]] RunPlace placeOfCheckpoint(const SessionCheckpoint &checkpoint);

/// Describes a new branch that starts at `from`. Its script is played up to `playTo` before the
/// window shows the branch.
struct ScriptedBranch {
    SessionCheckpointPtr from;
    Script script;
    QString name;
    Instant playTo;
};

/// Holds what is needed to replay a part of the session's run with other random values. That part
/// is a wait for a leader or for a reply.
struct SessionReruns {
    SessionCheckpointPtr from;
    Reruns reruns;
    Names names;
    /// True if the branch has changed a setting before the wait, and its parent has not.
    bool followsOwnSetting = false;

    /// Returns rerun number `run` as a branch, to be shown from just after the start of the wait.
    [[nodiscard]] ScriptedBranch branch(const RerunSettings &with, std::size_t run,
                                        const QString &name) const;
};

} // namespace flotilla
