#pragma once

#include "core/types.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace flotilla {

/// The pages of a lesson so far, and what it waits for.
struct LessonState {
    /// The text of one `say`, with the lines that follow it.
    struct Page {
        QString text;
        QStringList looks;   ///< what it highlights: "S1", "S1-S2", "log"
        QString task;        ///< "" if the page has none
        bool isDone = false; ///< the task
        // The time at which the page was shown:
        Instant at;
        std::uint64_t moment = 0; ///< of the timeline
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
    Waits waits = Waits::No;
    bool isOver = false;
    QString trouble; ///< why it could not continue as written; "" if it could
};
using LessonStatePtr = std::shared_ptr<const LessonState>;

} // namespace flotilla
