#pragma once

#include "core/types.h"
#include "model/run_place.h"
#include "model/timeline.h"

#include <QString>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

struct BranchCourse;

/// One of the ways that a run has gone, for who looks. What it had come to is told as it stood when it
/// was left; of the one that is lived now a snapshot tells more.
struct BranchFacts {
    int id = 1;
    int parent = 0; ///< the one that it parted from; 0: it is the first
    QString name;   ///< "": the user gave it none
    QString cause; ///< the act that it began with, or that was taken back, in the scenario language
    bool isUndo = false; ///< cause was taken back
    Instant parting;     ///< at which it went its own way
    Instant end;         ///< how far it has come
    QString leader;      ///< "": nobody led
    Term term;           ///< the highest
    Index committed;     ///< the highest
    /// True if the user has deleted the branch, and can still restore it. Its descendants count as
    /// deleted too.
    bool isDeleted = false;
    /// Of a branch that Flotilla has made up, such as one of "Was that luck?": the user's own. Not stored.
    int own = 0;
    /// Has a value if `cause` is a setting that the branch no longer has. The value is the setting
    /// that names the branch instead, in the scenario language, or "" if there is none. Not stored.
    std::optional<QString> causeReplacement = {};
    /// The branch as it was left; null if it has never been left. Not stored. See courseOf().
    std::shared_ptr<const BranchCourse> course = {};
};

/// All ways that a run has gone.
struct Branches {
    /// More are refused: each keeps servers' states and a timeline.
    static constexpr std::size_t kMost = 64;

    int current = 1;              ///< id of the one that is lived
    std::vector<BranchFacts> all; ///< a parent stands before its children

    [[nodiscard]] const BranchFacts *find(int id) const;
    /// Returns the parent of the current branch; nullptr in the original run.
    [[nodiscard]] const BranchFacts *parent() const { return find(find(current)->parent); }
    /// Returns the time up to which two branches have the same past; never for a branch and itself.
    [[nodiscard]] Instant sharedUntil(int oneId, int otherId) const;
    /// It and all that parted from it, and from those.
    [[nodiscard]] std::vector<int> withChildren(int id) const;
};
using BranchesPtr = std::shared_ptr<const Branches>;

/// The branches of a stored run. Each branch but the current one has its actions and its end.
struct PastBranches {
    struct Left {
        Recording actions;
        RunPlace end;
    };
    Branches facts; ///< without their ends
    std::map<int, Left> left;
};

} // namespace flotilla
