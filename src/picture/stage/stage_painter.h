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
    QString corner; ///< right of the headline, such as the time
    PaintOptions marks;
    std::optional<Index> anchor;      ///< as in LogColumns
    QTransform camera;                ///< zooms and moves the body
    const Diagram *diagram = nullptr; ///< takes the place of the circle and the logs
    QString pace = {};                ///< follows the headline, and says that time waits or hurries
    std::vector<Index> named = {};    ///< as in LogColumns
    Index selected = {};              ///< as in LogFocus
    bool hasDiagramKey = false;       ///< in the foot; the window has its own lines there
};

/// Returns the parts of the line that explains the signs of a diagram.
[[nodiscard]] QStringList diagramKey();

/// Draws the stage: headline, circle, logs, leader_logs.db and values. It keeps what the next frame
/// can use again.
class StagePainter {
public:
    /// Pixels are quicker from the second frame on. Vectors are for SVG and PDF.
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
