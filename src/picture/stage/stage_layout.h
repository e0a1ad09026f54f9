#pragma once

#include "picture/layout.h"
#include "picture/stage/log_table.h"

namespace flotilla {

/// The smallest legible radius of a server's disc, in pixels.
inline constexpr qreal kSmallestDiscRadius = 11;
/// The smallest legible distance between two log rows, in pixels.
inline constexpr qreal kSmallestRowPitch = 10;

struct StageOptions {
    /// The servers and clients that the user has dragged elsewhere. Their positions are fractions
    /// of the width and height of ClusterLayout::rect.
    LayoutWishes wishes;
    /// Reserves a footer, for text such as a description of the selection or the diagram's legend.
    bool hasFooter = false;
    bool isForLogs = false;    ///< Gives the logs priority over the circle, as exercises need.
    bool hidesCommits = false; ///< See PaintOptions::hidesCommits.
    /// True in presentation mode. The footer and the headline may then get fewer lines, so that the
    /// circle of servers can be larger.
    bool isPresented = false;
    /// If true, the logs are not shown, and the circle of servers takes their space.
    bool hidesLogs = false;
    bool hasTimeouts = false;      ///< Reserves a column for PaintOptions::timeouts.
    bool hasLongTitle = false;     ///< Gives the title two lines on a narrow stage.
    std::uint32_t termColumns = 0; ///< See LogTable::termColumns.
    /// The size of one button of the switch between stage and diagram; invalid if there is no
    /// switch.
    QSize switchButton = {};
    /// True for a page of slides. The detail text then keeps two lines, and a long title takes one
    /// of them instead of a smaller font.
    bool isSlide = false;

    bool operator==(const StageOptions &) const = default;
};

/// The geometry of the stage. Most events do not affect it; haveSameLayout() tells whether it can
/// be reused for another view. `foot` and `viewSwitch` are empty if they are not shown.
struct StageLayout {
    QRectF rect;
    qreal em = 0; ///< The font size of labels, in pixels.
    qreal titleSize = 0;
    bool keepsTitleSize = false; ///< See StageOptions::isSlide.
    qreal readingSize = 0;
    QRectF title;
    QRectF detail;
    QRectF body; ///< The area that contains the circle and the log table.
    ClusterLayout circle;
    LogTable table;
    bool hasLogs = true; ///< If false, the log table is not drawn, and stageHit() ignores it.
    QRectF foot;
    /// The switch between stage and diagram: two buttons beside the title, or one beside the
    /// footer.
    QRectF viewSwitch;

    /// Returns the strip that contains the headline.
    [[nodiscard]] QRectF head() const
    {
        return {rect.topLeft(), QPointF(rect.right(), (title | detail).bottom() + em / 2)};
    }
};

[[nodiscard]] StageLayout stageLayoutOf(const ClusterView &view, const QRectF &rect,
                                        const Theme &theme, const StageOptions &options = {});

/// Returns the layout of `view` with the font sizes, the split, the rows and the clients' places of
/// `fullest`. That layout must be for at least as many servers and clients, with the same `theme`
/// and `options`.
[[nodiscard]] StageLayout stageLayoutWithin(const StageLayout &fullest, const ClusterView &view,
                                            const Theme &theme, const StageOptions &options);

/// Returns the geometry of a picture that has only the stage's circle.
[[nodiscard]] ClusterLayout circleAloneIn(const ClusterView &view, const QRectF &rect,
                                          const Theme &theme, const LayoutWishes &wishes = {});

/// True if both views have the same server names, members and client names. Nothing else in a view
/// affects the stage's layout.
[[nodiscard]] bool haveSameLayout(const ClusterView &one, const ClusterView &other);

/// Returns the server, client, message, link, entry or log row at a point, or else an empty Hit.
[[nodiscard]] Hit stageHit(const StageLayout &layout, const LogColumns &columns,
                           const ClusterView &view, QPointF point);

} // namespace flotilla
