#pragma once

#include "explain/why/why.h"
#include "explain/why/why_not.h"
#include "gui/base/selection.h"
#include "session/snapshot.h"

#include <QList>
#include <QString>

#include <optional>

namespace flotilla {

/// A line of what is answered.
struct WhyLine {
    enum class Kind { Heading, Step, Missing, Fact, Holds, Fails, Follows };

    Kind kind = Kind::Missing;
    QString text;
    QString section; ///< of the paper, or ""
    // Of a step.
    NodeId who;
    Instant at;
    std::uint64_t seq = 0;
    std::size_t depth = 0;

    bool operator==(const WhyLine &) const = default;
};

/// All that is answered to a "why?".
struct WhyAnswer {
    QString title;
    QList<WhyLine> lines;
    /// The goal to seek advice for. Empty if there is none, for example once it has been reached.
    std::optional<AdviceGoal> goal;
    bool isImpossible = false; ///< True if Raft's rules prove that the outcome can never happen.
    Lit lit;
    /// What is still missing: to be asked anew as time goes on.
    bool isOpen = false;
    /// The time range of the story of a violation; empty for other answers.
    std::optional<std::pair<Instant, Instant>> story = {};
};

/// Of the instant that the snapshot shows. What happened comes from its timeline alone.
[[nodiscard]] WhyAnswer answerWhy(const Snapshot &snapshot, const WhyHit &question);
/// Says that the entry which `question` named at the earlier moment `heldAt` was deleted, and what
/// took its place. Returns nothing if the snapshot shows no such deletion.
[[nodiscard]] std::optional<WhyAnswer>
answerOfDeletedEntry(const Snapshot &snapshot, const WhyHit &question, std::uint64_t heldAt);
/// Returns the conditions that were checked in the step that the snapshot shows.
[[nodiscard]] WhyAnswer answerOfStep(const Snapshot &snapshot);
/// For a recorded Raft, which may break any rule: tells what it has done, and gives no reasons.
[[nodiscard]] WhyAnswer answerOfRecording(const Snapshot &snapshot, const WhyHit &question);

/// Returns the term of the entry that a question is about; 0 if there is none, also for other
/// questions.
[[nodiscard]] Term termOfEntry(const ClusterView &view, const WhyHit &question);
/// True if `subject` is an entry that its server does not have at the shown time.
[[nodiscard]] bool isBeyondItsLog(const ClusterView &view, const WhyHit &subject);

} // namespace flotilla
