#include "gui/canvas/branch_picture.h"

#include "explain/headline.h"
#include "gui/canvas/canvas_strip.h"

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

void BranchPicture::setWishes(const LayoutWishes &wishes)
{
    if (m_wishes.keepFree == wishes.keepFree && m_wishes.moved == wishes.moved)
        return;
    m_wishes = wishes;
    layOut();
}

void BranchPicture::setView(std::shared_ptr<const ClusterView> view, const Changes &differs)
{
    const bool sameParties = m_view && view && m_view->servers.size() == view->servers.size()
                             && m_view->clients.size() == view->clients.size();
    m_view = std::move(view);
    m_differs = differs;
    if (!sameParties)
        layOut();
    update();
}

void BranchPicture::resizeEvent(QResizeEvent *)
{
    layOut();
}

QRectF BranchPicture::pictureRect() const
{
    return QRectF(rect()).adjusted(0, 0, 0, -stripHeight(m_theme));
}

void BranchPicture::layOut()
{
    m_layout = m_view ? layoutOf(*m_view, pictureRect(), m_theme, m_wishes) : ClusterLayout{};
    update();
}

PaintOptions BranchPicture::paintOptions() const
{
    PaintOptions options;
    options.differs = m_differs;
    if (const auto *endpoint = std::get_if<NodeId>(&m_pointed))
        options.hovered = *endpoint;
    else if (const auto *message = std::get_if<MessageHit>(&m_pointed))
        options.hoveredMessage = message->id;
    else if (const auto *link = std::get_if<LinkHit>(&m_pointed))
        options.hoveredLink = *link;
    return options;
}

void BranchPicture::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (!m_view) {
        painter.fillRect(rect(), m_theme.paper);
        return;
    }
    m_picture.paint(painter, size(), *m_view, m_theme, m_layout, paintOptions());
    const QString told = inspectionOf(*m_view, m_pointed);
    StripWords words;
    words.headline = QString::fromStdString(headlineOf(*m_view).title);
    words.detail =
        told.isEmpty() ? tr("This side is a recording. Its servers are not running.") : told;
    words.detailMatters = !told.isEmpty();
    paintStrip(painter, {0, pictureRect().bottom(), qreal(width()), stripHeight(m_theme)}, m_theme,
               std::move(words));
    painter.setPen(QPen(m_theme.thin, 1));
    painter.drawLine(0, 0, 0, height());
}

void BranchPicture::mouseMoveEvent(QMouseEvent *event)
{
    m_pointed = m_view ? hit(m_layout, *m_view, m_view->now, event->position()) : Hit();
    update();
}

void BranchPicture::leaveEvent(QEvent *)
{
    m_pointed = {};
    update();
}

} // namespace flotilla
