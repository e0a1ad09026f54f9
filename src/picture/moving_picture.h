#pragma once

#include "picture/cluster_painter.h"
#include "picture/stage/stage_parts.h"
#include "picture/stamps.h"

#include <QImage>

namespace flotilla {

/// A cluster's picture that is painted frame after frame, in pixels: what stands still is painted once,
/// and so is each figure that comes again.
class MovingPicture {
public:
    /// The next frame, of the view's instant. size: of the whole ground; camera: from the layout's
    /// coordinates to the painter's, without turning.
    void paint(QPainter &painter, QSize size, const ClusterView &view, const Theme &theme,
               const ClusterLayout &layout, const PaintOptions &options = {},
               const QTransform &camera = {});
    /// Returns the figures that are kept, for further parts of the same frame.
    [[nodiscard]] Stamps &stamps() { return m_stamps; }

private:
    void dress(const Theme &theme);
    void renewGround(const ClusterView &view, const ClusterLayout &layout,
                     const PaintOptions &options, const QTransform &camera);

    Stamps m_stamps;
    QImage m_ground; ///< the paper and the links; null: paint it anew
    QRect m_inked;   ///< the part of it with the links, in its pixels
    std::vector<LinkSign> m_signs;
    // What they were painted of.
    Theme m_theme;
    ClusterLayout m_layout;
    LinkTable m_links;
    Configuration m_members;
    ShownSides m_sides;
    QTransform m_camera;
};

} // namespace flotilla
