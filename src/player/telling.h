#pragma once

#include "core/types.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace flotilla {

/// A script that is told to somebody who reads along and tries things, as far as it has come: a lesson.
struct Telling {
    /// What one `say` shows, with all that goes with it until the next.
    struct Page {
        QString text;
        QStringList looks;   ///< what it points at: "S1", "S1-S2", "log"
        QString task;        ///< what the reader is asked to do; "": nothing
        bool isDone = false; ///< the task
        // Where the run stood when it was told.
        Instant at;
        std::uint64_t moment = 0; ///< of the timeline
    };
    enum class Waits {
        No,     ///< it goes on as time passes
        Reader, ///< time stands until the page has been read
        Task,   ///< until it is done; time may pass meanwhile
    };

    QString file;
    QString title;
    std::vector<Page> pages;
    std::size_t pageCount = 0; ///< with those to come
    Waits waits = Waits::No;
    bool isOver = false;
    QString trouble; ///< why it could not go on as it was written; "": it could
};
using TellingPtr = std::shared_ptr<const Telling>;

} // namespace flotilla
