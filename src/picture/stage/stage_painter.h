#pragma once

#include "explain/headline.h"
#include "model/applied_values.h"
#include "picture/moving_picture.h"
#include "picture/paragraph.h"
#include "picture/stage/stage_layout.h"

namespace flotilla {

struct Diagram;

/// Everything on the stage that does not follow from the cluster state.
struct StageContent {
    Headline headline;
    QString corner; ///< The text right of the headline, such as the time.
    PaintOptions marks;
    std::optional<Index> anchor; ///< The newest log index to show, if the user has scrolled back.
    QTransform camera;           ///< Zooms and pans the circle and the logs.
    /// If not null, this diagram is drawn instead of the circle and the logs.
    const Diagram *diagram = nullptr;
    /// A note after the headline: that playback is waiting or fast-forwarding, or a bookmark's
    /// caption.
    QString pace = {};
    std::vector<Index> named = {}; ///< The log indexes that the current lesson page is about.
    Index selected = {};           ///< The selected log index; 0 if no entry is selected.
    /// Draws the diagram's legend in the footer. The window leaves this off, because it draws its
    /// own text there.
    bool hasDiagramKey = false;
};

/// Returns the parts of the diagram's one-line legend.
[[nodiscard]] QStringList diagramKey();

/// Draws the stage: headline, circle, logs, leader_logs.db and values. Caches images and text
/// layouts between frames.
class StagePainter {
public:
    /// Medium::Pixels caches images, which is faster from the second frame on. Medium::Vectors is
    /// for SVG and PDF.
    enum class Medium { Pixels, Vectors };

    explicit StagePainter(Medium medium = Medium::Pixels) : m_medium(medium) {}

    void paint(QPainter &painter, const ClusterView &view, const Theme &theme,
               const StageLayout &layout, const StageContent &content);

    /// True if the headline of the last frame did not fit.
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
