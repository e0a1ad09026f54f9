#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"
#include "model/distribution.h"
#include "session/backend/backend.h"
#include "session/player/check.h"

#include <cstdint>
#include <limits>

namespace flotilla {

/// A number of events that is never used up.
inline constexpr std::uint64_t kAllEvents = std::numeric_limits<std::uint64_t>::max();

/// Handles the events before a time one by one, and counts them down. The clock stays at the last one. With
/// kAllEvents, or in real time, this is Backend::run().
Result<Done> passEvents(Backend &backend, Instant until, std::uint64_t &events);

/// Plays one statement after another; one that takes time may be played in pieces. It is a value, so a copy can
/// continue in another branch.
class Player {
public:
    void setAuthor(Author author) { m_author = author; }
    /// Sets the statement that go() plays.
    void begin(const Statement &statement, const Backend &backend);
    /// Plays on, up to a time and for at most so many events, which are counted down. Returns true if the statement
    /// is done. An error says in plain words what is not possible or not satisfied.
    Result<bool> go(Backend &backend, Instant until, std::uint64_t &events);
    /// Notes whether the awaited condition is met. To be called after each event that happens in real time.
    void observe(const ClusterState &state);

    /// Returns a time whose earlier events all precede the statement's end. nextEvent: the time of
    /// the run's next event.
    [[nodiscard]] Instant earliestEnd(const ClusterState &state, Instant nextEvent) const;

    /// Applies an action, to the current leader if the line names it.
    Result<ActionResult> apply(Backend &backend, const line::Do &what) const;
    /// Returns the result of the last action.
    [[nodiscard]] const ActionResult &result() const { return m_result; }
    [[nodiscard]] const SentMarks &marks() const { return m_marks; }
    /// Returns the time that each `measure` line has taken, or nothing if its condition was not met.
    [[nodiscard]] const Samples &measured() const { return m_measured; }

private:
    Result<bool> play(Backend &backend, Instant until, std::uint64_t &events);
    Result<bool> playTo(Backend &backend, Instant until, std::uint64_t &events) const;
    Result<bool> playSteps(Backend &backend, Instant until, std::uint64_t &events);
    Result<bool> waitFor(Backend &backend, Instant until, std::uint64_t &events);
    /// Returns nullptr unless the statement waits for a condition.
    [[nodiscard]] const line::RunUntil *awaited() const;
    void noteMet(Instant now);
    [[nodiscard]] Error notMet(const ClusterState &state, bool isOver) const;

    Author m_author = Author::Script;
    Statement m_statement;
    Condition m_condition; ///< that it waits for, as of beginWait()
    Instant m_since;
    Instant m_target;
    std::uint64_t m_stepsDone = 0;
    bool m_isDone = false; ///< but the back end may still be busy with it
    SentMarks m_marks;
    ActionResult m_result;
    Samples m_measured;
};

} // namespace flotilla
