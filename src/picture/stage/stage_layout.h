#pragma once

#include "picture/layout.h"
#include "picture/stage/log_table.h"

namespace flotilla {

inline constexpr qreal kSmallestDiscRadius = 11; ///< legible radius of a server, in pixels
inline constexpr qreal kSmallestRowPitch = 10;   ///< legible pitch of the logs, in pixels

struct StageOptions {
    LayoutWishes wishes;       ///< moved servers and clients, as shares of the circle's rectangle
    bool hasFooter = false;    ///< the window's lines about the selection
    bool isForLogs = false;    ///< an exercise: the logs get room before the circle
    bool hidesCommits = false; ///< as in PaintOptions
    bool isPresented = false;  ///< the circle gets all room that the lines of text can spare
    bool hidesLogs = false;    ///< the circle has the whole body
    bool hasTimeouts = false;  ///< as in PaintOptions
    bool hasLongTitle = false; ///< it gets two lines on a narrow stage
    std::uint32_t termColumns = 0; ///< as in LogTable
    QSize switchButton = {};       ///< of the switch between stage and diagram; invalid without one

    bool operator==(const StageOptions &) const = default;
};

/// The geometry of the stage. It depends on the servers, members and clients, and on the room.
/// Events do not change it. A part that is not shown has an empty rectangle.
struct StageLayout {
    QRectF rect;
    qreal em = 0; ///< the size of labels, in pixels
    qreal titleSize = 0;
    qreal readingSize = 0;
    QRectF title;
    QRectF detail;
    QRectF body; ///< contains the circle and the table
    ClusterLayout circle;
    LogTable table;
    bool hasLogs = true; ///< false: the table is neither drawn nor hit
    QRectF foot;
    QRectF viewSwitch; ///< two buttons beside the title, or one beside the foot

    /// Returns the strip that contains the headline.
    [[nodiscard]] QRectF head() const
    {
        return {rect.topLeft(), QPointF(rect.right(), (title | detail).bottom() + em / 2)};
    }
};

[[nodiscard]] StageLayout stageLayoutOf(const ClusterView &view, const QRectF &rect,
                                        const Theme &theme, const StageOptions &options = {});

/// Returns the geometry of a picture that has only the stage's circle.
[[nodiscard]] ClusterLayout circleAloneIn(const ClusterView &view, const QRectF &rect,
                                          const Theme &theme, const LayoutWishes &wishes = {});

/// True if both views get the same layout.
[[nodiscard]] bool haveSameLayout(const ClusterView &one, const ClusterView &other);

/// Returns the server, client, message, link or entry at a point.
[[nodiscard]] Hit stageHit(const StageLayout &layout, const LogColumns &columns,
                           const ClusterView &view, QPointF point);

} // namespace flotilla
