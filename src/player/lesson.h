#pragma once

#include "player/driver.h"
#include "player/telling.h"
#include "scenario/script.h"

#include <cstddef>

namespace flotilla {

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
    bool begin(const Statement &statement, const std::function<Timeline()> &timeline,
               const ServerView *leader);
    /// The line has been played to its end.
    void finish(const Statement &statement);
    /// The last line has been played, or, with trouble, one that could not be.
    void end(const QString &trouble = {});

    /// Somebody reads by now.
    [[nodiscard]] bool isRead() const { return m_telling->pages.size() >= m_from; }
    [[nodiscard]] const TellingPtr &telling() const { return m_telling; }
    TimeWish takeWish();

private:
    template <typename Change>
    void change(const Change &how);
    void stop(Telling::Waits waits);

    TellingPtr m_telling;
    std::size_t m_from;
    bool m_isUnread = false; ///< the page at hand is new
    TimeWish m_wish;
};

/// Returns all pages of a lesson about a recorded run. Its `at` lines say which time each page shows.
[[nodiscard]] TellingPtr lessonAbout(const Timeline &timeline, const Script &script);

} // namespace flotilla
