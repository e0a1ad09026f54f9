#include "gui/window_frame.h"

#include "gui/widgets/fitted_area.h"

#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

// Widths, in sizes of type.
constexpr int kLeastSide = 23;
constexpr int kUsualSide = 28;
constexpr int kWidestSide = 36;
/// In an upright window that is narrower, the side panel is below the stage.
constexpr int kLeastBeside = 66;
/// Likewise in any window.
constexpr int kLeastBesideLying = 38;

constexpr int kGripPixels = 4;
/// Of the height of an upright window, for the tabs and all below them.
constexpr int kSidePercent = 30;

/// Takes a row off the top or the bottom of the room, and leaves a gap for a line.
QRect cutRow(QRect &room, Qt::Edge edge, int height, int gap = 0)
{
    QRect row = room;
    if (edge == Qt::TopEdge) {
        row.setHeight(height);
        room.setTop(row.bottom() + 1 + gap);
    } else {
        row.setTop(room.bottom() + 1 - height);
        room.setBottom(row.top() - 1 - gap);
    }
    return row;
}

int neededHeight(const QWidget &part, int width)
{
    if (part.isHidden())
        return 0;
    return part.hasHeightForWidth() ? part.heightForWidth(width) : part.sizeHint().height();
}

} // namespace

WindowFrame::WindowFrame(QWidget *parent)
    : QWidget(parent), m_notices(new FittedArea(this)), m_cards(new QVBoxLayout),
      m_grip(new QWidget(this))
{
    auto *column = new QWidget;
    column->setLayout(m_cards);
    m_cards->setContentsMargins(14, 4, 14, 6);
    m_cards->setSpacing(6);
    m_notices->setObjectName(QStringLiteral("notices"));
    m_notices->setWidget(column);
    m_grip->setObjectName(QStringLiteral("sideGrip"));
    m_grip->setCursor(Qt::SplitHCursor);
    m_grip->installEventFilter(this);
}

void WindowFrame::setParts(const Parts &parts)
{
    m_parts = parts;
    place();
}

void WindowFrame::addNotice(QWidget *card)
{
    const bool isHidden = card->isHidden();
    m_cards->insertWidget(0, card);
    card->setHidden(isHidden);
    card->installEventFilter(this);
}

void WindowFrame::chooseWidth(int pixels)
{
    m_chosenWidth = pixels;
    place();
}

bool WindowFrame::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize || type == QEvent::LayoutRequest || type == QEvent::Show)
        place();
    return QWidget::event(event);
}

bool WindowFrame::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (watched == m_grip && type == QEvent::MouseMove) {
        const QPointF at = mapFromGlobal(static_cast<QMouseEvent *>(event)->globalPosition());
        chooseWidth(std::max(1, width() - static_cast<int>(at.x())));
    } else if (watched == m_grip && type == QEvent::MouseButtonRelease) {
        Q_EMIT widthChosen();
    } else if (watched != m_grip && type == QEvent::ShowToParent) {
        place();
        m_notices->ensureWidgetVisible(static_cast<QWidget *>(watched), 0, 0);
    } else if (type == QEvent::Hide && !event->spontaneous()
               && static_cast<QWidget *>(watched)->isAncestorOf(window()->focusWidget())) {
        m_parts.stage->setFocus(Qt::OtherFocusReason); // or Space would press the next button
    }
    return (watched == m_grip && type == QEvent::MouseButtonPress)
           || QWidget::eventFilter(watched, event);
}

int WindowFrame::sideWidth() const
{
    const int em = m_parts.head->fontInfo().pixelSize(); // it stops growing for the stage's sake
    const int usual =
        std::clamp(width() * 23 / 100, std::min(em * kUsualSide, width() / 3), em * kWidestSide);
    return std::min(std::max({m_chosenWidth > 0 ? m_chosenWidth : usual, em * kLeastSide,
                              m_parts.tabs->sizeHint().width(),
                              m_parts.side->minimumSizeHint().width() + kGripPixels}),
                    width() / 2);
}

void WindowFrame::place()
{
    if (m_parts.stage == nullptr)
        return;
    const QRect before = m_parts.stage->geometry();
    const int least = width() < height() ? kLeastBeside : kLeastBesideLying;
    const bool isBelow = width() < fontInfo().pixelSize() * least;
    const bool isOpen = !m_parts.side->isHidden();
    QRect room = rect();
    QRect head = cutRow(room, Qt::TopEdge, m_parts.head->sizeHint().height(), 1);
    QRect side = room;
    QRect tabs = head;
    int timeline = m_parts.timeline->sizeHint().height();
    if (isBelow) {
        int below = height() * kSidePercent / 100;
        if (!m_parts.foot->isHidden()) // a lesson needs the row, and has a button to go back
            below += std::exchange(timeline, 0);
        const int tabsHeight = m_parts.tabs->sizeHint().height();
        side = cutRow(room, Qt::BottomEdge, isOpen ? below : tabsHeight, 1);
        tabs = cutRow(side, Qt::TopEdge, tabsHeight, 1);
    } else {
        side.setLeft(width() - sideWidth());
        tabs.setLeft(side.left());
        head.setRight(side.left() - 1);
        if (isOpen)
            room.setRight(side.left() - 2);
        m_grip->setGeometry(side.left() - 1, side.top(), kGripPixels + 1, side.height());
        side.setLeft(side.left() + kGripPixels);
    }
    m_grip->setVisible(isOpen && !isBelow);
    m_parts.head->setGeometry(head);
    m_parts.tabs->setGeometry(tabs);
    placeTimeline(cutRow(room, Qt::BottomEdge, timeline, 1));
    m_parts.stage->setGeometry(room);
    if (isOpen)
        placeSide(side);
    if (room != before)
        update();
    if (isVisible() && std::exchange(m_isSideBelow, isBelow) != isBelow)
        Q_EMIT sideMoved(isBelow);
}

/// Notices get up to two thirds of the column, and leave the panel what it cannot do without.
void WindowFrame::placeSide(QRect column)
{
    m_parts.foot->setGeometry(
        cutRow(column, Qt::BottomEdge, neededHeight(*m_parts.foot, column.width())));
    const int spare = column.height() - m_parts.side->minimumSizeHint().height();
    const int most = std::clamp(spare, column.height() / 3, column.height() * 2 / 3);
    const int wanted = m_notices->contentHeight(column.width());
    m_notices->setMaximumHeight(wanted);
    m_notices->setGeometry(cutRow(column, Qt::BottomEdge, std::min(wanted, most)));
    m_parts.side->setGeometry(column);
}

void WindowFrame::placeTimeline(QRect row)
{
    if (m_parts.side->isHidden()) {
        const int half = row.width() / 2;
        const int share = half < fontInfo().pixelSize() * kLeastSide ? row.width() : half;
        const int wanted = m_notices->contentHeight(share);
        m_notices->setMaximumHeight(wanted);
        m_notices->setGeometry(row.adjusted(row.width() - share, 0, 0, 0));
        if (wanted > 0)
            row.setWidth(row.width() - share);
    }
    m_parts.timeline->setGeometry(row);
}

/// The lines in the gaps between the parts.
void WindowFrame::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QColor thin = palette().color(QPalette::Mid);
    const QRect stage = m_parts.stage->geometry();
    for (const int y : {stage.top() - 1, m_parts.tabs->geometry().bottom() + 1})
        painter.fillRect(0, y, width(), 1, thin);
    for (const int y : {stage.bottom() + 1, m_parts.timeline->geometry().bottom() + 1})
        painter.fillRect(0, y, stage.width(), 1, thin);
    painter.fillRect(stage.right() + 1, stage.top(), 1, height(), thin);
}

} // namespace flotilla
