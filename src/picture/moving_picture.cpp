#include "picture/moving_picture.h"

namespace flotilla {

void MovingPicture::paint(QPainter &painter, QSize size, const ClusterView &view,
                          const Theme &theme, const ClusterLayout &layout,
                          const PaintOptions &options, const QTransform &camera)
{
    dress(theme);
    const qreal ratio = painter.device()->devicePixelRatioF();
    const QSize pixels = size * ratio;
    if (m_ground.size() != pixels || m_ground.devicePixelRatio() != ratio) {
        m_ground = QImage(pixels, QImage::Format_RGB32);
        m_ground.setDevicePixelRatio(ratio);
        renewGround(view, layout, options, camera);
    } else if (m_camera != camera || m_links != view.links || m_layout != layout
               || m_members != view.members || m_sides != shownSides(view, options.argument)) {
        renewGround(view, layout, options, camera);
    }
    // Filling is quicker than copying, and most of the ground is paper.
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, false);
    const QRect copied = QRectF(QPointF(m_inked.topLeft()) / ratio, QSizeF(m_inked.size()) / ratio)
                             .toRect()
                             .adjusted(1, 1, -1, -1);
    for (const QRect &around : QRegion(QRect(QPoint(), size)) - copied)
        painter.fillRect(around, theme.paper);
    // At a scale of 1.5 a widget may begin at half a pixel. How Qt rounds that depends on the clip.
    const QTransform toPixels = painter.deviceTransform();
    const QTransform world = painter.worldTransform();
    painter.setWorldTransform(toPixels.inverted() * world);
    if (!m_inked.isEmpty())
        painter.drawImage(m_inked.translated(toPixels.map(QPoint())), m_ground, m_inked);
    painter.setWorldTransform(world);
    painter.setTransform(camera, true);
    paintMoving(painter, view, view.now, theme, layout, options, &m_stamps, &m_signs);
    painter.restore();
}

void MovingPicture::dress(const Theme &theme)
{
    if (m_theme == theme)
        return;
    m_theme = theme;
    m_stamps.forget();
    m_ground = {};
}

void MovingPicture::renewGround(const ClusterView &view, const ClusterLayout &layout,
                                const PaintOptions &options, const QTransform &camera)
{
    m_sides = shownSides(view, options.argument);
    m_layout = layout;
    m_links = view.links;
    m_members = view.members;
    m_camera = camera;
    m_signs = placeLinkSigns(layout, view, m_theme);
    m_ground.fill(m_theme.paper);
    QPainter painter(&m_ground);
    painter.setTransform(camera);
    paintGround(painter, view, m_theme, layout, options);
    m_inked = inkedPartOf(m_ground, m_theme.paper.rgb());
}

} // namespace flotilla
