#include "gui/base/application_events.h"
#include "gui/base/keyboard.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/canvas_menu.h"
#include "gui/canvas/canvas_walk.h"
#include "gui/canvas/cluster_canvas.h"
#include "picture/geometry.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMouseEvent>
#include <QTimer>

#include <algorithm>

namespace flotilla {

namespace {

constexpr qreal kHold = 10;   ///< so far a mouse may tremble and keep the message it points at
constexpr qreal kTremble = 3; ///< so far it has not been moved at all

} // namespace

// Pointing

/// At what is under the mouse now.
void ClusterCanvas::pointAnew()
{
    if (!m_selection)
        return;
    const bool points = m_mouse && !m_keysLead && !m_menu;
    if (points)
        m_mouseAside = *m_mouse;
    m_selection->point(points ? hitAt(*m_mouse) : Hit());
    updateCursor();
}

/// Only what is gone is pointed at no longer.
void ClusterCanvas::keepPointing()
{
    if (!(m_selection->pointed() == Hit()) && rectOf(m_selection->pointed()).isNull())
        pointAnew();
}

void ClusterCanvas::updateCursor()
{
    if (m_press && m_press->drags
        && (std::holds_alternative<NodeId>(m_press->what) || !m_camera.isAtRest())) {
        setCursor(Qt::ClosedHandCursor);
        return;
    }
    const auto *endpoint = std::get_if<NodeId>(&m_selection->pointed());
    const bool acts = (endpoint && endpoint->isServer())
                      || std::holds_alternative<EntryHit>(m_selection->pointed());
    const bool isOffered = !m_task || !pressWordsOf(m_selection->pointed()).isEmpty();
    setCursor(acts && isOffered ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ClusterCanvas::mouseMoveEvent(QMouseEvent *event)
{
    m_mouse = event->position();
    if (m_press) {
        drag(*m_mouse);
        return;
    }
    if (m_keysLead && distance(m_mouseAside, *m_mouse) <= kTremble)
        return;
    m_keysLead = false;
    const bool onMessage = std::holds_alternative<MessageHit>(m_selection->pointed());
    const bool other = std::holds_alternative<MessageHit>(hitAt(*m_mouse));
    if (!onMessage || other || distance(m_mouseAside, *m_mouse) > kHold)
        pointAnew();
}

void ClusterCanvas::leaveEvent(QEvent *)
{
    m_mouse.reset();
    if (!m_press)
        pointAnew();
}

// Clicks and drags

void ClusterCanvas::mousePressEvent(QMouseEvent *event)
{
    if (m_press || (event->button() != Qt::LeftButton && event->button() != Qt::MiddleButton))
        return;
    m_isByFinger = event->pointingDevice()->type() == QInputDevice::DeviceType::TouchScreen;
    m_mouse = event->position();
    m_keysLead = false;
    // A message that has flown on is still the one that is meant.
    if (!std::holds_alternative<MessageHit>(m_selection->pointed())
        || distance(m_mouseAside, *m_mouse) > kHold)
        pointAnew();
    Press press{event->button(), *m_mouse, {}, {}, true, false, false, m_options.wishes.moved};
    if (event->button() == Qt::LeftButton)
        press.what = m_selection->pointed();
    if (const auto *id = std::get_if<NodeId>(&press.what))
        press.fromMiddle = m_stage.circle.centreOf(*id) - m_camera.toPicture(*m_mouse);
    // A message or a link stays where it is; Shift is not for moving things.
    press.mayDrag = m_view && !m_diagram && !std::holds_alternative<MessageHit>(press.what)
                    && !(event->modifiers() & Qt::ShiftModifier);
    m_press = press;
}

void ClusterCanvas::mouseReleaseEvent(QMouseEvent *event)
{
    if (!m_press || event->button() != m_press->button)
        return;
    const Press press = *std::exchange(m_press, std::nullopt);
    const bool isClick =
        press.button == Qt::LeftButton && !press.drags && rect().contains(event->pos());
    if (isClick) {
        const auto *id = std::get_if<NodeId>(&press.what);
        const bool isServer = id && id->isServer();
        // The click crashes, restarts or resumes a server. Selected, it would keep a second ring.
        m_selection->choose(isServer && !m_task && !m_isReadOnly ? Hit() : press.what);
        const bool isFigure = isServer || std::holds_alternative<EntryHit>(press.what);
        if (m_task ? !pressWordsOf(press.what).isEmpty() : isFigure && !press.isSecond)
            activate(press.what);
        // The click may have moved the columns of the logs. Ignore the mouse until it moves, or
        // "Why?" would explain the entry that has slid under it.
        if (std::holds_alternative<EntryHit>(press.what) && hitAt(event->position()) != press.what) {
            m_keysLead = true;
            m_mouseAside = event->position();
        }
    }
    if (press.movedBefore != m_options.wishes.moved)
        Q_EMIT endpointMoved();
    if (!isClick || !std::holds_alternative<MessageHit>(press.what))
        pointAnew();
    update();
}

void ClusterCanvas::mouseDoubleClickEvent(QMouseEvent *event)
{
    mousePressEvent(event);
    if (m_press)
        m_press->isSecond = true;
    // The first click may have moved the columns.
    if (m_press && selectedIndex() != Index{} && std::holds_alternative<EntryHit>(m_press->what))
        m_press->what = m_selection->chosen();
    if (event->button() != Qt::LeftButton || !m_press || !(m_press->what == Hit()))
        return;
    m_camera.reset();
    lookAnew();
}

void ClusterCanvas::activate(const Hit &what)
{
    const auto *entry = std::get_if<EntryHit>(&what);
    if (!entry || !m_view || m_task) {
        Q_EMIT activated(Hit(what));
        return;
    }
    const EntryHit asked = *entry; // `what` may be the selection's own
    m_selection->choose(asked);
    if (asked.index != Index{} && isFoldedAway(asked.index))
        scrollLogsTo(asked.index);
    // Clear the hovered item, because scrolling may have put another entry under the mouse.
    m_selection->point({});
    // A row of leader_logs.db is explained by a server that has the same entry.
    const auto row = asked.server.isServer() ? std::nullopt : committedEntry(*m_view, asked.index);
    const auto holder = std::ranges::find_if(m_view->servers, [&](const ServerView &server) {
        return row && server.log.has(asked.index) && server.log.at(asked.index) == *row;
    });
    if (holder != m_view->servers.end())
        m_selection->takeUp(EntryHit{holder->id, asked.index});
    m_selection->ask();
}

void ClusterCanvas::drag(QPointF to)
{
    if (!m_press->mayDrag)
        return;
    if (!m_press->drags && distance(m_press->at, to) < QApplication::startDragDistance())
        return;
    m_press->drags = true;
    updateCursor();
    if (const auto *id = std::get_if<NodeId>(&m_press->what)) {
        const QPointF middle = m_camera.toPicture(to) + m_press->fromMiddle;
        std::erase_if(m_options.wishes.moved, [id](const auto &one) { return one.first == *id; });
        m_options.wishes.moved.emplace_back(*id, shareOf(m_stage.circle.rect, middle));
        layOut();
        return;
    }
    m_camera.pan(to - m_press->at, pictureRect());
    m_press->at = to;
    lookAnew();
}

/// Without zoom, the stage has no room to move, so only long logs scroll.
void ClusterCanvas::follow(const Gesture &gesture)
{
    const bool isOnLogs =
        m_camera.isAtRest() && m_stage.table.rect.contains(gesture.at) && columns().isFolded();
    if (isOnLogs && gesture.kind == Gesture::Kind::Wheel) {
        scrollLogsBy(gesture.distance() / Gesture::kPixelsPerNotch);
    } else if (isOnLogs && gesture.kind == Gesture::Kind::Scroll) {
        scrollLogsBy(gesture.distance() / LogColumns::wideWidth(m_stage.table));
    } else if (gesture.kind != Gesture::Kind::Scroll) {
        zoom(gesture.zoom, gesture.at);
    } else if (!m_camera.isAtRest()) {
        m_camera.pan(gesture.pixels, pictureRect());
        lookAnew();
    }
}

void ClusterCanvas::scrollLogsBy(qreal entries)
{
    m_scrolledPart += entries;
    const auto whole = static_cast<std::int64_t>(m_scrolledPart);
    if (whole == 0)
        return;
    m_scrolledPart -= static_cast<qreal>(whole);
    const std::int64_t newest = m_anchor.value_or(lastIndexOfTable(*m_view)).value;
    scrollLogsTo(Index{static_cast<std::uint32_t>(std::max<std::int64_t>(1, newest - whole))});
}

// Menus

void ClusterCanvas::contextMenuEvent(QContextMenuEvent *event)
{
    // By key: keyPressEvent has it, with the same keys on every platform.
    if (event->reason() == QContextMenuEvent::Keyboard || m_press || !m_view)
        return;
    const QPointF at(event->pos());
    const bool held = std::holds_alternative<MessageHit>(m_selection->pointed()) && !m_keysLead
                      && distance(m_mouseAside, at) <= kHold;
    openMenu(held ? m_selection->pointed() : hitAt(at), event->globalPos());
}

void ClusterCanvas::openMenuByKey()
{
    const Hit &chosen = m_selection->chosen();
    const QPointF at = chosen == Hit() ? pictureRect().center() : rectOf(chosen).center();
    openMenu(chosen, mapToGlobal(at.toPoint()));
}

/// A right click selects only for its menu, unless the command goes on with the selection.
void ClusterCanvas::endSelectionWithMenu(const Hit &what)
{
    const auto keeps = std::make_shared<bool>(false);
    connect(m_menu, &QMenu::triggered, this, [this, keeps](const QAction *action) {
        using enum CommandId;
        for (const CommandId command : {Why, Inspect, EditLink, RunToChosen})
            *keeps = *keeps || action == (*m_commands)[command];
    });
    // The menu hides before its command is triggered.
    connect(m_menu, &QMenu::aboutToHide, this, [this, keeps, what] {
        QTimer::singleShot(0, this, [this, keeps, what] {
            if (!*keeps && !m_isReached && m_selection->chosen() == what
                && (!m_menu || !m_menu->isVisible()))
                m_selection->choose({});
        });
    });
}

void ClusterCanvas::openMenu(const Hit &what, QPoint at)
{
    if (!m_commands || m_menu)
        return;
    // Chosen, it stays what the commands act on wherever the mouse goes.
    m_menu = new QMenu(this);
    m_menu->setObjectName(QStringLiteral("canvasMenu"));
    m_menu->setAttribute(Qt::WA_DeleteOnClose);
    m_menu->setToolTipsVisible(true);
    m_selection->point({});
    if (!(what == Hit()))
        m_selection->choose(what);
    m_commands->fill(m_menu, commandsFor(what));
    if (m_diagram && what == Hit())
        m_commands->fill(m_menu, {CommandId::CopyMermaid, CommandId::Everything});
    const NodeId *id = std::get_if<NodeId>(&what);
    const ServerView *server = id && m_view ? m_view->server(*id) : nullptr;
    if (server && !server->voter) {
        QAction *remove = (*m_commands)[CommandId::RemoveServer];
        m_menu->insertAction(remove, (*m_commands)[CommandId::AddServer]);
        if (!m_view->members.learners.contains(server->id)) // it would name another server
            m_menu->removeAction(remove);
    }
    if (server && !server->up)
        m_commands->fill(m_menu, {CommandId::RebuildServer});
    const auto *entry = std::get_if<EntryHit>(&what);
    if (m_selection->server() && !(what == Hit()) && (!entry || entry->index == Index{})
        && (*m_commands)[CommandId::WipeFile]->isVisible()) {
        using enum CommandId;
        m_commands->fill(m_menu->addMenu(tr("Disk")), {SlowDisk, StallDisk, DiskDelay, CacheDisk,
                                                       CutPower, WipeFile, CutFile, DamageEntry});
    }
    if (!m_isReached && what != Hit())
        endSelectionWithMenu(what);
    m_menu->popup(at);
}

// Keys

void ClusterCanvas::takeUp(const Hit &what)
{
    if (what == Hit())
        return;
    m_keysLead = true;
    m_isReached = window()->focusWidget() == this;
    m_mouseAside = m_mouse.value_or(QPointF());
    m_selection->point({});
    m_selection->choose(what);
    if (const auto *entry = std::get_if<EntryHit>(&what);
        entry && entry->index != Index{} && isFoldedAway(entry->index))
        scrollLogsTo(entry->index);
    if (!m_camera.isAtRest()) {
        m_camera.show(m_camera.transform().inverted().mapRect(rectOf(what)), pictureRect());
        lookAnew();
    }
    updateCursor();
    update();
}

bool ClusterCanvas::event(QEvent *event)
{
    if (const auto gesture = m_gestures.read(*event); gesture && m_view) {
        follow(*gesture);
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

/// Where an arrow or a page key leads from what is chosen.
Hit ClusterCanvas::walk(const QKeyEvent &event) const
{
    if (!m_view || event.modifiers() & Qt::AltModifier) // with Alt they turn a lesson's pages
        return {};
    const Hit &chosen = m_selection->chosen();
    if (const auto *entry = std::get_if<EntryHit>(&chosen))
        return entryThatWay(*m_view, *entry, event.key());
    const bool ctrl = event.modifiers() & Qt::ControlModifier;
    switch (event.key()) {
    case Qt::Key_PageDown:
    case Qt::Key_PageUp:
        return nextMessage(*m_view, chosen, event.key() == Qt::Key_PageDown);
    case Qt::Key_Left:
    case Qt::Key_Right:
        return ctrl ? nextLink(m_stage.circle, *m_view, chosen, event.key() == Qt::Key_Right)
                    : endpointThatWay(m_stage.circle, *m_view, chosen, event.key());
    case Qt::Key_Up:
    case Qt::Key_Down:
        return ctrl ? otherWay(chosen) : endpointThatWay(m_stage.circle, *m_view, chosen, event.key());
    default:
        return {};
    }
}

/// Of a drag, or of what is chosen; false: there was nothing to let go of.
bool ClusterCanvas::letGo()
{
    if (m_press && m_press->drags) {
        m_options.wishes.moved = m_press->movedBefore; // back to where it was taken from
        m_press.reset();
        layOut();
        return true;
    }
    const bool had = !(m_selection->chosen() == Hit()) || m_anchor;
    scrollLogsTo({});
    m_keysLead = m_isReached = false;
    m_selection->choose({});
    return had;
}

KeyClaim ClusterCanvas::claimOf(const QKeyEvent &key, const KeyContext &context) const
{
    const int plain = plainKeyOf(key);
    if (context.focus != this)
        return KeyClaim::Usual;
    if (isEnterKey(plain))
        return isNavigated() ? KeyClaim::Usual : KeyClaim::Yield;
    const bool moves = (isNavigated() && isArrowKey(plain)) || (m_diagram && isLeftOrRight(plain));
    return moves && !context.isAssignedByUser ? KeyClaim::Take : KeyClaim::Usual;
}

void ClusterCanvas::keyPressEvent(QKeyEvent *event)
{
    const Hit chosen = m_selection->chosen();
    if (isMenuKey(*event)) {
        openMenuByKey();
        return;
    }
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (isNavigated() && chosen != Hit() && !event->isAutoRepeat()
            && (event->key() != Qt::Key_Space || !m_commands))
            activate(chosen);
        return;
    case Qt::Key_Escape:
        if (letGo())
            return;
        break;
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Up:
    case Qt::Key_Down:
        if (isNavigated())
            takeUp(walk(*event));
        return;
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        if (isNavigated() || m_isReached) // the ring ends with a message that arrives
            takeUp(walk(*event));
        return;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

void ClusterCanvas::focusInEvent(QFocusEvent *event)
{
    const bool forward = event->reason() == Qt::TabFocusReason;
    // Qt gives the same reason when it moves the focus away from a hidden or disabled widget.
    const bool isTabbing = ApplicationEvents::instance().wasTabPressed();
    if (m_view && isTabbing && (forward || event->reason() == Qt::BacktabFocusReason)) {
        if (forward)
            takeUp(nextEndpoint(*m_view, {}, true));
        else if (!m_view->servers.empty())
            takeUp(m_diagram ? Hit(m_view->servers.back().id) : EntryHit{m_view->servers.front().id, {}});
    }
    m_announcer->tellFocus();
    update();
}

void ClusterCanvas::focusOutEvent(QFocusEvent *event)
{
    const bool isTyping = event->reason() == Qt::OtherFocusReason
                          && qobject_cast<QLineEdit *>(QApplication::focusWidget()) != nullptr;
    if (isTyping && m_isReached && m_commands) // the ring would stay as a selection
        m_selection->choose({});
    if (event->reason() != Qt::PopupFocusReason && event->reason() != Qt::ActiveWindowFocusReason)
        m_keysLead = m_isReached = false;
    m_announcer->tellFocus();
    update();
}

/// Tab goes from server to server, on to the clients and the logs, and then to the next widget.
bool ClusterCanvas::focusNextPrevChild(bool next)
{
    if (hasFocus() && m_view) {
        const Hit chosen = m_selection->chosen();
        const bool beginsThere = next && !isNavigated() && chosen != Hit();
        const Hit further = beginsThere ? chosen : nextEndpoint(*m_view, chosen, next);
        if (!(further == Hit()) && (!m_diagram || !rectOf(further).isNull())) {
            takeUp(further);
            return true;
        }
    }
    return QWidget::focusNextPrevChild(next);
}

} // namespace flotilla
