#pragma once

#include "formats/scenario/script.h"
#include "session/backend/backend.h"
#include "session/player/check.h"
#include "session/player/lesson_state.h"

#include <cstddef>
#include <optional>

namespace flotilla {

/// What a lesson asks of the session's time.
struct TimeWish {
    bool stops = false;
    std::optional<double>
        speed; ///< the run's time per wall-clock time; infinity: as fast as possible
};

/// A script that is read by somebody: turns its pages, and has time wait for the reader.
///
/// A page is what one `say` shows. Time stops before the first line behind it that does something or
/// lets time pass, and at a task.
class Lesson {
public:
    /// from: the page, from 1, at which the reader begins; those before it are played as if nobody
    /// read.
    Lesson(const Script &script, std::size_t from);

    /// Time goes on: the page at hand has been read.
    void goOn();
    /// False: the page at hand is to be read first, and time is to stop.
    [[nodiscard]] bool mayBegin(const Statement &statement);
    /// A line begins. True: it is a task, and time waits for the reader to take it up.
    bool begin(const Statement &statement, Backend &backend);
    /// Decides the open question by the state of the run. To be called when its page ends.
    void decide(const ClusterState &run, const SentMarks &marks);
    void setTaskUnderWay(bool isUnderWay);
    /// The condition of the task is met. isDone: by the reader or by its answers, if it has any.
    void finishTask(bool isDone);
    /// Takes back "done" from the page before the last, which has not led to the last one.
    void doubtTask();
    /// Ends the fast-forward, if there is one.
    void endFastForward(Backend &backend);
    /// The last line has been played, or, with trouble, one that could not be.
    void end(const QString &trouble = {});

    /// The reader has led the run away from the last page.
    void stray(std::uint64_t moment, const QString &difference);
    void setAnswers(const QStringList &answers);
    /// Returns all that the last page says.
    [[nodiscard]] QString wordsOfPage() const;

    /// Somebody reads by now.
    [[nodiscard]] bool isRead() const { return m_state->pages.size() >= m_from; }
    /// True between `speed max` and the next `speed`.
    [[nodiscard]] bool isInFastForward() const
    {
        return !m_state->fastForwards.empty() && !m_state->fastForwards.back().to;
    }
    [[nodiscard]] const LessonStatePtr &state() const { return m_state; }
    TimeWish takeWish();

private:
    template <typename Change>
    void change(const Change &how);
    void stop(LessonState::Waits waits);
    void setSpeed(const line::Speed &line, Backend &backend);
    void beginFastForward(Backend &backend, const QString &caption);
    void addBookmark(const line::Bookmark &line, const Backend &backend);
    void ask(const line::Ask &line, Instant now);

    LessonStatePtr m_state;
    std::size_t m_from;
    bool m_hasOnlyFlags;              ///< pages or moves tell its story, and not bookmarks
    bool m_isUnread = false;          ///< the page at hand is new
    std::optional<line::Ask> m_asked; ///< on the last page, until it is decided
    int m_questions = 0;              ///< asked so far
    TimeWish m_wish;
};

} // namespace flotilla
