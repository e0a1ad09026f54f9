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

/// The pages of a lesson so far, and what it waits for.
struct LessonState {
    /// The prediction that an `ask` line asks for.
    struct Question {
        int number = 0; ///< among the lesson's questions, from 1
        QString text;
        QString reason;
        QStringList options;            ///< empty: the answer is yes (0) or no (1)
        bool optionsAreServers = false; ///< the options are the names of the servers, by id
        Instant at;                     ///< the time at which it was asked
        /// The places of the right options; nothing until the run has decided.
        std::optional<std::vector<std::size_t>> right;
    };
    /// The text of one `say`, with the lines that follow it.
    struct Page {
        QString text;
        QStringList looks;   ///< what it highlights: "S1", "S1-S2", "log"
        QString task;        ///< "" if the page has none
        bool isDone = false; ///< the task
        // The time at which the page was shown:
        Instant at;
        std::uint64_t moment = 0; ///< of the timeline
        std::optional<Question> question = {};
        QStringList answers =
            {}; ///< the actions that do the task, in the scenario language, if they are known

        [[nodiscard]] BranchPoint point() const { return {moment, at}; }
    };
    enum class Waits {
        No,
        Reader, ///< time is stopped until the page has been read
        Task,   ///< time may pass until the task is done
    };

    QString file;
    QString title;
    std::vector<Page> pages;
    std::size_t pageCount = 0; ///< with those to come
    std::vector<FastForward> fastForwards;
    QList<RunBookmark> bookmarks; ///< whose lines the run has reached
    QStringList captions;         ///< of those, and of the bookmarks to come
    Waits waits = Waits::No;
    bool isTaskUnderWay = false; ///< it needs no further action, only time
    bool isOver = false;
    /// The moment since which the reader has led the run away from the last page.
    std::optional<std::uint64_t> strayedAt;
    QString difference; ///< from the lesson's own run at that moment, in words; may be empty
    QString trouble;    ///< why it could not continue as written; "" if it could
};
using LessonStatePtr = std::shared_ptr<const LessonState>;

} // namespace flotilla
