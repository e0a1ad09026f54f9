#pragma once

#include "explain/headline.h"
#include "model/applied_values.h"
#include "picture/moving_picture.h"
#include "picture/paragraph.h"
#include "picture/stage/stage_layout.h"

namespace flotilla {

struct Diagram;

/// What StagePainter needs to know besides the cluster state, the theme and the layout.
struct StageContent {
    Headline headline;
    QString corner; ///< The text right of the headline, such as the time.
    PaintOptions marks;
    std::optional<Index> anchor; ///< The log index that the user has scrolled back to, if any.
    QTransform camera;           ///< Zooms and pans the circle and the logs.
    /// If not null, this diagram is drawn instead of the circle and the logs.
    const Diagram *diagram = nullptr;
    /// A note that is shown with the headline's detail text; may be empty. It gives the state of
    /// playback, such as "Fast forward", or a bookmark's caption.
    QString pace = {};
    std::vector<Index> named = {}; ///< The log indexes that the current lesson page is about.
    Index selected = {};           ///< The selected log index, to keep readable; 0 for none.
    /// If true, and `diagram` is set, the diagram's legend is drawn in the footer. The main window
    /// leaves this false, because it draws its own text in the footer.
    bool hasDiagramKey = false;
};

/// Returns the parts of the diagram's one-line legend.
[[nodiscard]] QStringList diagramKey();

/// Draws the stage. Below the headline it shows either the circle of servers with the log table, or
/// the message diagram. Keep the object between frames, so that it can reuse its caches.
class StagePainter {
public:
    /// Medium::Pixels caches images, to speed up later frames. Medium::Vectors draws directly, as
    /// SVG and PDF need.
    enum class Medium { Pixels, Vectors };

    explicit StagePainter(Medium medium = Medium::Pixels) : m_medium(medium) {}

    void paint(QPainter &painter, const ClusterView &view, const Theme &theme,
               const StageLayout &layout, const StageContent &content);

    /// True if the title or the detail text was elided when the headline was last drawn.
    [[nodiscard]] bool hasCutHeadline() const { return m_title.isElided() || m_detail.isElided(); }
    [[nodiscard]] AppliedValues &values() { return m_appliedValues; }

private:
    void paintHeadline(QPainter &painter, const Theme &theme, const StageLayout &layout,
                       const StageContent &content);

    Medium m_medium;
    MovingPicture m_circlePicture;
    AppliedValues m_appliedValues;
    Paragraph m_title;
    Paragraph m_detail;
    Paragraph m_playbackNote;
    Paragraph m_diagramLegend;
};

} // namespace flotilla
