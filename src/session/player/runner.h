#pragma once

#include "formats/scenario/script.h"
#include "session/player/lesson.h"
#include "session/player/page_facts.h"
#include "session/player/player.h"

#include <QString>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace flotilla {

/// How a script came to its end.
enum class Ending {
    Held = 0,     ///< every line was played and every expectation held
    Failed = 1,   ///< a line could not be played, or did not hold
    Violated = 3, ///< a safety property was seen not to hold
    Broken = 4,   ///< the environment (disk, sockets)
};
[[nodiscard]] constexpr int exitCode(Ending ending)
{
    return static_cast<int>(ending);
}

/// Plays a script on a back end that has started: all at once, or in pieces at a window's pace. It is a value, so a
/// copy can continue in another branch.
///
/// With a reader, it turns the pages of a lesson and waits for the reader. Otherwise it solves the tasks with their
/// answers. It stops at the first line that fails, and leaves the time where the script ended.
class Runner {
public:
    using Listener = std::function<void(const Statement &)>;

    /// firstPage: where the reader begins, from 1; 0 if there is no reader. listener: is called with each line as it
    /// begins.
    Runner(Script script, const Backend &backend, std::size_t firstPage = 0,
           Listener listener = {});

    /// Plays on, up to a time and for at most so many events and actions, which are counted down. An error names the line that
    /// failed, as FILE:LINE, and ends the script.
    Result<Done> advance(Backend &backend, Instant until, std::uint64_t &events);
    /// Plays on, up to a time, but only as far as the last bookmark before the next action or page.
    Result<Done> reachBookmarks(Backend &backend, Instant until);
    /// As Player::observe().
    void observe(const ClusterState &state);
    /// Solves the current task for the reader, as soon as time continues. Does nothing if that is under way.
    void help();
    /// To be called after each action of the reader. The lesson ends if its page may no longer be true, or if
    /// its task can no longer be done. Returns true if time is to run: to finish the task, or as free play begins.
    bool takeAction(Backend &backend);
    /// The same after time has passed at a task or behind the last page.
    void watchPage(Backend &backend);
    /// True if a task is open that has answers and has not been begun, or that time alone does not finish.
    [[nodiscard]] bool needsAction(Backend &backend) const;
    /// True if the current line is a task with `answer` lines.
    [[nodiscard]] bool hasAnswers() const;

    /// True if lines are left that would add to the run.
    [[nodiscard]] bool hasUnplayedLines() const;
    /// Returns a time before which the script applies no action; never if none is left before the
    /// next task. nextEvent: the time of the run's next event.
    [[nodiscard]] Instant earliestAction(const Backend &backend, Instant nextEvent) const;
    /// Returns how the script ended; nothing while it is playing.
    [[nodiscard]] std::optional<Ending> ending() const { return m_ending; }
    [[nodiscard]] const Samples &measured() const { return m_player.measured(); }
    /// Returns nullptr if there is no reader.
    [[nodiscard]] Lesson *lesson() { return m_lesson ? &*m_lesson : nullptr; }

private:
    /// As advance(), but it stops before a statement.
    Result<Done> playBefore(std::size_t limit, Backend &backend, Instant until,
                            std::uint64_t &events);
    Result<Done> end(Backend &backend, Ending ending, const QString &text);
    /// Begins the current line. Returns false if the reader has to read or do something first.
    bool begin(Backend &backend, const Statement &statement);
    /// Applies the answers that are due, and counts them as events. Returns true if none is left.
    Result<bool> answer(Backend &backend, std::uint64_t &events);
    void setOnCourse(bool isOnCourse);
    [[nodiscard]] std::optional<QString> newViolation(const Backend &backend);

    // runner_reader.cpp
    [[nodiscard]] bool isGuarded(const Backend &backend) const;
    /// Returns nullptr if the script does not reach the current page without a reader.
    [[nodiscard]] const RehearsedPage *rehearsedPage();
    /// To be called when a `say` or a `try` has begun.
    void beginPage(Backend &backend, const Statement &statement);
    [[nodiscard]] bool wouldFinishTask(Backend &backend, bool withAnswers) const;
    /// Leaves the lesson. expected: the facts of the page. cause: for the reader, if they all hold.
    void stray(Backend &backend, const PageFacts &expected, const std::string &cause = {});

    std::shared_ptr<const Script> m_script; ///< one for all copies
    Listener m_listener;
    std::optional<Lesson> m_lesson;
    Player m_player;
    std::size_t m_next = 0; ///< the current statement
    bool m_begun = false;
    std::optional<std::size_t> m_nextAnswer; ///< the statement, while a task is being solved
    std::size_t m_violationsSeen = 0;
    std::optional<Ending> m_ending;

    std::shared_ptr<const std::vector<RehearsedPage>> m_rehearsal; ///< null until it is needed
    PageFacts m_shown;         ///< when the current page or task began
    Instant m_nextLook;        ///< at whether the task can still be done
    bool m_hasHadTask = false; ///< so the run may differ from the rehearsal
    bool m_hasActed = false;   ///< the reader or the answers, since the task began
    bool m_isOnCourse = false; ///< the task will be done without a further action
    bool m_isTrial = false;    ///< it only finds out whether the task ends
};

/// The result of a script that was played to its end.
struct ScriptResult {
    Ending ending = Ending::Held;
    Result<Done> done = Done{};
};
/// Plays a whole script on an engine that has started, whichever back end the script names.
[[nodiscard]] ScriptResult playScript(Script script, Engine &engine, Runner::Listener listener = {});

/// In words: `State Machine Safety: S1 and S3 applied …`.
[[nodiscard]] QString violationText(const Violation &violation);

} // namespace flotilla
