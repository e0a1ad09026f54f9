#include "gui/window/window_frame.h"

#include "gui/widgets/fitted_area.h"
#include "picture/theme.h"

#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

// The widths of the side panel, in ems (multiples of the font size).
constexpr int kMinSideEms = 23;
constexpr int kDefaultSideEms = 28;
constexpr int kWidestDefaultSideEms = 36;
/// A portrait window that is narrower than this many ems has its side panel below the stage.
constexpr int kMinPortraitEms = 66;
/// A landscape window that is narrower than this many ems has its side panel below the stage.
constexpr int kMinLandscapeEms = 38;

constexpr int kWidestPhonePixels = 440;
constexpr int kGripPixels = 4;
/// The height that shows one button of a notice, at its size for fingers.
constexpr int kMinNoticePixels = 48;
/// The usual share of the window's height for the tabs and everything under them, if the side panel
/// is open below the stage.
constexpr int kSideBelowHeightPercent = 30;
// The heights of the stage on a phone, in ems. A panel that would leave the stage less than the
// usual height replaces the timeline.
constexpr int kMinPhoneStageEms = 14;
constexpr int kUsualPhoneStageEms = 18;

/// Removes a row of `height` pixels from the top or bottom of `room`, and returns the row. A
/// further `gap` pixels are removed for a separator line.
QRect sliceOffRow(QRect &room, Qt::Edge edge, int height, int gap = 0)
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
    : QWidget(parent), m_noticeArea(new FittedArea(this)), m_noticeLayout(new QVBoxLayout),
      m_sidePanelResizeGrip(new QWidget(this))
{
    auto *column = new QWidget;
    column->setLayout(m_noticeLayout);
    m_noticeLayout->setContentsMargins(14, 4, 14, 6);
    m_noticeLayout->setSpacing(6);
    m_noticeArea->setObjectName(QStringLiteral("notices"));
    m_noticeArea->setWidget(column);
    m_sidePanelResizeGrip->setObjectName(QStringLiteral("sideGrip"));
    m_sidePanelResizeGrip->setCursor(Qt::SplitHCursor);
    m_sidePanelResizeGrip->installEventFilter(this);
}

void WindowFrame::setParts(const Parts &parts)
{
    m_parts = parts;
    layOutParts();
}

void WindowFrame::addNotice(QWidget *card)
{
    const bool isHidden = card->isHidden();
    m_noticeLayout->insertWidget(0, card);
    card->setHidden(isHidden);
    card->installEventFilter(this);
}

void WindowFrame::setChosenSideWidth(int pixels)
{
    m_chosenSideWidth = pixels;
    layOutParts();
}

void WindowFrame::setTheme(const Theme &theme)
{
    m_stageFontSize = qRound(theme.readingSize());
    layOutParts();
}

bool WindowFrame::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize || type == QEvent::LayoutRequest || type == QEvent::Show)
        layOutParts();
    return QWidget::event(event);
}

bool WindowFrame::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (watched == m_sidePanelResizeGrip && type == QEvent::MouseMove) {
        const QPointF at = mapFromGlobal(static_cast<QMouseEvent *>(event)->globalPosition());
        setChosenSideWidth(std::max(1, width() - static_cast<int>(at.x())));
    } else if (watched == m_sidePanelResizeGrip && type == QEvent::MouseButtonRelease) {
        Q_EMIT sideWidthChosen();
    } else if (watched != m_sidePanelResizeGrip && type == QEvent::ShowToParent) {
        layOutParts();
        m_noticeArea->ensureWidgetVisible(static_cast<QWidget *>(watched), 0, 0);
    } else if (type == QEvent::Hide && !event->spontaneous()
               && static_cast<QWidget *>(watched)->isAncestorOf(window()->focusWidget())) {
        // A notice with the focus is being hidden, so move the focus to the stage. Otherwise Qt
        // would focus the next button, and Space would press that button.
        m_parts.stage->setFocus(Qt::OtherFocusReason);
    }
    return (watched == m_sidePanelResizeGrip && type == QEvent::MouseButtonPress)
           || QWidget::eventFilter(watched, event);
}

int WindowFrame::sideWidth() const
{
    // Measure in the stage's font. Its size has an upper limit, so a large font setting cannot
    // make the side panel take too much of the stage's space.
    const int em = m_stageFontSize;
    const int usual = std::clamp(width() * 23 / 100, std::min(em * kDefaultSideEms, width() / 3),
                                 em * kWidestDefaultSideEms);
    return std::min(std::max({m_chosenSideWidth > 0 ? m_chosenSideWidth : usual, em * kMinSideEms,
                              m_parts.tabs->sizeHint().width(),
                              m_parts.sidePanel->minimumSizeHint().width() + kGripPixels}),
                    width() / 2);
}

void WindowFrame::layOutParts()
{
    if (m_parts.stage == nullptr)
        return;
    const QRect before = m_parts.stage->geometry();
    const int least = width() < height() ? kMinPortraitEms : kMinLandscapeEms;
    const bool isBelow = width() < fontInfo().pixelSize() * least;
    const bool isOpen = !m_parts.sidePanel->isHidden();
    QRect room = rect();
    QRect head = sliceOffRow(room, Qt::TopEdge, m_parts.topBar->sizeHint().height(), 1);
    QRect side = room;
    QRect tabs = head;
    int timeline = m_parts.timeline->sizeHint().height();
    if (isBelow) {
        int below = height() * kSideBelowHeightPercent / 100;
        // While the lesson buttons are shown, give the timeline's height to the area below the
        // stage. The lesson needs the space, and it has its own button for going back. On a
        // phone, do the same for the list of lessons, and give both at least half of the height.
        const bool isPhone = width() <= kWidestPhonePixels;
        if (!m_parts.lessonButtons->isHidden()
            || (isPhone && m_parts.lessonList->isVisibleTo(this)))
            below = std::max(below + std::exchange(timeline, 0), isPhone ? height() / 2 : 0);
        const int tabsHeight = m_parts.tabs->sizeHint().height();
        // On a phone, a panel that asks for more height takes it from the stage.
        if (const int asked = m_parts.sidePanel->sizeHint().height();
            isPhone && isOpen && asked > 0) {
            const int wanted = tabsHeight + asked + neededHeight(*m_parts.lessonButtons, width());
            const int most = room.height() - m_stageFontSize * kMinPhoneStageEms;
            below = std::max(below, std::min(wanted, most));
            if (room.height() - below - timeline < m_stageFontSize * kUsualPhoneStageEms)
                timeline = 0;
        }
        side = sliceOffRow(room, Qt::BottomEdge, isOpen ? below : tabsHeight, 1);
        tabs = sliceOffRow(side, Qt::TopEdge, tabsHeight, 1);
    } else {
        side.setLeft(width() - sideWidth());
        tabs.setLeft(side.left());
        head.setRight(side.left() - 1);
        if (isOpen)
            room.setRight(side.left() - 2);
        m_sidePanelResizeGrip->setGeometry(side.left() - 1, side.top(), kGripPixels + 1,
                                           side.height());
        side.setLeft(side.left() + kGripPixels);
    }
    m_sidePanelResizeGrip->setVisible(isOpen && !isBelow);
    m_parts.topBar->setGeometry(head);
    m_parts.tabs->setGeometry(tabs);
    placeTimeline(sliceOffRow(room, Qt::BottomEdge, timeline, 1));
    m_parts.stage->setGeometry(room);
    if (isOpen)
        placeSideColumn(side);
    if (room != before)
        update();
    if (isVisible() && std::exchange(m_isSidePanelBelowStage, isBelow) != isBelow)
        Q_EMIT sideMoved(isBelow);
}

/// Divides `column` among the side panel, the notices and the lesson buttons. The notices can
/// always take one third of the height above the buttons, or kMinNoticePixels. They can take up to
/// two thirds, as long as the panel keeps its minimum height.
void WindowFrame::placeSideColumn(QRect column)
{
    m_parts.lessonButtons->setGeometry(
        sliceOffRow(column, Qt::BottomEdge, neededHeight(*m_parts.lessonButtons, column.width())));
    const int spare = column.height() - m_parts.sidePanel->minimumSizeHint().height();
    const int least = std::max(column.height() / 3, kMinNoticePixels);
    const int most = std::min(std::max(spare, least), column.height() * 2 / 3);
    const int wanted = m_noticeArea->contentHeight(column.width());
    m_noticeArea->setMaximumHeight(wanted);
    m_noticeArea->setGeometry(sliceOffRow(column, Qt::BottomEdge, std::min(wanted, most)));
    m_parts.sidePanel->setGeometry(column);
}

void WindowFrame::placeTimeline(QRect row)
{
    if (m_parts.sidePanel->isHidden()) {
        const int half = row.width() / 2;
        const int share = half < fontInfo().pixelSize() * kMinSideEms ? row.width() : half;
        const int wanted = m_noticeArea->contentHeight(share);
        m_noticeArea->setMaximumHeight(wanted);
        m_noticeArea->setGeometry(row.adjusted(row.width() - share, 0, 0, 0));
        if (wanted > 0)
            row.setWidth(row.width() - share);
    }
    m_parts.timeline->setGeometry(row);
}

/// Draws the separator lines in the gaps between the parts.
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
