#include "gui/canvas/branch_picture.h"

#include <QMouseEvent>
#include <QPainter>

#include <utility>

namespace flotilla {

BranchPicture::BranchPicture(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("branchPicture"));
    setAttribute(Qt::WA_OpaquePaintEvent);
    setMouseTracking(true);
    hide();
}

QSize BranchPicture::minimumSizeHint() const
{
    return {300, 300};
}

void BranchPicture::setTheme(const Theme &theme)
{
    m_theme = theme;
    layOut();
}

void BranchPicture::setOptions(const StageOptions &options)
{
    if (std::exchange(m_options, options) != options)
        layOut();
}

void BranchPicture::setView(std::shared_ptr<const ClusterView> view, const Changes &differs)
{
    const bool keepsLayout = m_view && view && haveSameLayout(*m_view, *view);
    m_view = std::move(view);
    m_differs = differs;
    if (!keepsLayout)
        layOut();
    update();
}

void BranchPicture::resizeEvent(QResizeEvent *)
{
    layOut();
}

void BranchPicture::layOut()
{
    m_stage = m_view ? stageLayoutOf(*m_view, rect(), m_theme, m_options) : StageLayout{};
    update();
}

void BranchPicture::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (!m_view) {
        painter.fillRect(rect(), m_theme.paper);
        return;
    }
    StageContent content;
    content.headline = headlineOf(*m_view);
    content.marks.differs = m_differs;
    markHit(content.marks, m_pointed, false);
    m_painter.paint(painter, *m_view, m_theme, m_stage, content);
    const QString told = inspectionOf(*m_view, m_pointed, m_painter.values());
    m_foot.paint(painter, m_stage.foot, m_theme, m_stage.em,
                 told.isEmpty() ? tr("This side is a recording. Its servers are not running.") : told,
                 !told.isEmpty(), {});
    painter.setPen(QPen(m_theme.thin, 1));
    painter.drawLine(0, 0, 0, height());
}

void BranchPicture::mouseMoveEvent(QMouseEvent *event)
{
    m_pointed =
        m_view ? stageHit(m_stage, {m_stage.table, *m_view}, *m_view, event->position()) : Hit();
    update();
}

void BranchPicture::leaveEvent(QEvent *)
{
    m_pointed = {};
    update();
}

} // namespace flotilla
