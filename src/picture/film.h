#pragma once

#include "core/result.h"
#include "explain/telling/news.h"
#include "model/branch_point.h"
#include "model/timeline.h"
#include "model/violation.h"
#include "picture/audience.h"
#include "picture/diagram/diagram.h"
#include "picture/layout.h"
#include "picture/theme.h"

#include <QImage>
#include <QSize>
#include <QString>

#include <optional>

namespace flotilla {

/// A stretch of a run as moving pictures, each a function of the timeline and an instant.
struct Film {
    static constexpr int kMostFrames = 20'000;
    /// Of one frame, each way.
    static constexpr int kMostSide = 8192;

    Timeline timeline;
    std::vector<Violation> violations; ///< of the run, for the headline
    Theme theme;
    QSize size;      ///< in pixels that are not scaled
    qreal scale = 1; ///< pixels of a frame for each of the picture's
    LayoutWishes wishes;
    bool isStage = false; ///< the whole stage; otherwise only its circle
    /// With isStage: the messages over time, in place of the circle and the logs.
    std::optional<DiagramWishes> diagram;
    Instant from;
    Instant to;
    double pace = 0.02;       ///< virtual time a time; 0: step by step, at the normal pace
    int framesPerSecond = 25; ///< 1 to 50

    /// The bookmarks, in chronological order. If `isStage` is true, the film pauses at each
    /// bookmark long enough for a viewer to read its caption.
    std::vector<ExportedBookmark> bookmarks;

    struct Shot {
        std::uint64_t moment = 0;
        Instant at;
        News news;
        /// The caption of the bookmark at which the film pauses in this frame; otherwise empty.
        QString bookmark = {};
        Index entry = {}; ///< The ExportedBookmark::entry of that bookmark.
    };
    /// Returns what each frame shows. If there are too many, it stops after kMostFrames + 1.
    [[nodiscard]] std::vector<Shot> shots() const;
    [[nodiscard]] int frames() const;
    /// Returns `theme` with text as large as the logs of the last frame allow; see
    /// enlargedForAudience(). A film of the circle alone, or of the diagram, keeps its size.
    [[nodiscard]] Theme stageTheme() const;
    /// Why it can't be made; none where it can.
    [[nodiscard]] std::optional<Error> whyNot() const;
};

/// To a file that ends in .gif or to "-" as a GIF, or as PNG frames into a folder that is new or empty.
/// What is broken off, as Refused, leaves no file behind.
[[nodiscard]] Result<Done> writeFilm(const Film &film, const QString &name,
                                     const ExportProgress &goOn = {});

} // namespace flotilla
