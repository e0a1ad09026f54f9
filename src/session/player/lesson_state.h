#pragma once

#include "core/types.h"
#include "explain/telling/step_ends.h"
#include "formats/scenario/run_bookmark.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// The state of a lesson: the pages reached so far, and what the lesson is waiting for.
struct LessonState {
    /// A question from an `ask` line, which asks the reader to predict what will happen.
    struct Question {
        int number = 0; ///< The question's number in the lesson, from 1.
        QString text;
        QString reason;
        QStringList options; ///< If empty, the answer is yes (0) or no (1).
        /// True if the options are the server names, in order of their ids.
        bool optionsAreServers = false;
        Instant at; ///< The time at which the question was asked.
        /// The indexes of the correct options; unset until the run has decided the question.
        std::optional<std::vector<std::size_t>> right;
    };
    /// One page of a lesson: the text of a `say` line, and what the lines after it add. A `try`
    /// line before the first `say` gets a page without text.
    struct Page {
        QString text;
        QStringList looks; ///< What the page highlights, such as "S1", "S1-S2" or "log".
        QString task;      ///< The text of the reader's task; "" if the page has none.
        /// True if the task counts as solved, by the reader or by its `answer` lines.
        bool isDone = false;
        // When the page was shown, as a time and as a moment of the timeline.
        Instant at;
        std::uint64_t moment = 0;
        std::optional<Question> question = {};
        /// The actions that solve the task, in the scenario language; empty if they are unknown.
        QStringList answers = {};

        [[nodiscard]] BranchPoint point() const { return {moment, at}; }
    };
    enum class Waits {
        No,
        Reader, ///< Time is stopped until the reader has read the page.
        Task,   ///< The lesson waits for its task to be done. Time may pass meanwhile.
    };

    QString file;
    QString title;
    std::vector<Page> pages;
    std::size_t pageCount = 0; ///< The number of `say` lines, including those not reached yet.
    std::vector<FastForward> fastForwards;
    QList<RunBookmark> bookmarks; ///< The bookmarks whose lines the run has reached.
    /// The texts of all bookmarks in the script, including those not reached yet.
    QStringList captions;
    Waits waits = Waits::No;
    /// True if the task is expected to finish without a further action by the reader.
    bool isTaskUnderWay = false;
    bool isOver = false;
    /// The moment at which the reader's run was found to no longer match the current page or its
    /// task. Empty if that has not happened.
    std::optional<std::uint64_t> strayedAt;
    /// Tells the reader why the run left the lesson at `strayedAt`; may be empty.
    QString difference;
    QString trouble; ///< The error of the line that has ended the lesson; "" if no line has failed.
};
using LessonStatePtr = std::shared_ptr<const LessonState>;

} // namespace flotilla
