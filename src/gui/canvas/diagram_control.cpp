#include "gui/canvas/diagram_control.h"

#include "explain/message_words.h"
#include "gui/base/words.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/commands.h"
#include "gui/input/key_texts.h"
#include "picture/diagram/mermaid.h"

#include <QApplication>
#include <QMouseEvent>

#include <algorithm>

namespace flotilla {

DiagramControl::DiagramControl(SessionLink *session, Selection *selection, ClusterCanvas *canvas)
    : QObject(canvas), m_session(session), m_selection(selection), m_canvas(canvas)
{
    constexpr qreal kZoomStep = 1.25;
    const Commands &commands = *canvas->commands();
    commands.when(CommandId::ZoomIn, this, [this] { zoomBy(kZoomStep); });
    commands.when(CommandId::ZoomOut, this, [this] { zoomBy(1 / kZoomStep); });
    commands.when(CommandId::ZoomToFit, this, [this] {
        m_diagramSource.wishes = {};
        refresh();
    });
    QAction *show = commands[CommandId::ShowSpacetime];
    connect(show, &QAction::toggled, this,
            [this, ofStage = canvas->accessibleDescription()](bool isShown) {
                m_canvas->setAccessibleDescription(isShown ? screenReaderDescription() : ofStage);
                refresh();
            });
    connect(commands[CommandId::Everything], &QAction::toggled, this, &DiagramControl::refresh);
    connect(canvas, &ClusterCanvas::laidOut, this, &DiagramControl::refresh);
    connect(session, &SessionLink::frameChanged, this, &DiagramControl::showFrame);
    connect(session, &SessionLink::aboutToSwitch, this, [this] {
        m_diagramMaker = {};
        m_diagramSource = {};
        refresh();
    });
    // Switch from the diagram back to the stage if the new run does not support the diagram. Do the
    // same when a lesson opens, because the first pages of a lesson refer to the stage.
    connect(session, &SessionLink::switched, show, [show](const Snapshot &live, bool isOtherRun) {
        if (!show->isVisible() || (isOtherRun && live.isLesson()))
            show->setChecked(false);
    });
    canvas->installEventFilter(this);
}

QString DiagramControl::screenReaderDescription()
{
    return withKeys(
        tr("Messages over time. Left and Right go from event to event. Tab selects a server "
           "or client, {key:PgDown} and {key:PgUp} a message in flight. {key:Return} crashes or "
           "restarts a server, or delivers a message; {key:Menu} opens a menu."));
}

std::optional<DiagramSource> DiagramControl::shown() const
{
    return m_canvas->diagram() != nullptr ? std::optional(m_diagramSource) : std::nullopt;
}

Result<QString> DiagramControl::toMermaid()
{
    if (m_diagramSource.timeline.isEmpty())
        return Error{tr("There is no run to copy.").toStdString(), Fault::Refused};
    const auto [first, last] = layOutDiagram().visibleMoments();
    return mermaidOf(m_diagramSource.timeline, first, last, m_diagramSource.wishes.hidesIdle);
}

/// Updates the diagram for a new frame. The user may have scrolled away from the shown time. In
/// that case, a move through the history scrolls back to the shown time, but the progress of the
/// live run does not.
void DiagramControl::showFrame(const Snapshot &snapshot)
{
    if (!snapshot.view || snapshot.timeline.isEmpty())
        return;
    const std::uint64_t moment =
        snapshot.past ? snapshot.past->number : snapshot.timeline.end() - 1;
    const bool hasMoved =
        moment != m_diagramSource.moment || snapshot.view->now != m_diagramSource.now;
    const bool followsCurrentTime = m_diagramSource.wishes.followsCurrentTime
                                    || (hasMoved && (snapshot.past || m_diagramSource.showsFuture));
    m_diagramSource = {snapshot.timeline, moment, snapshot.view->now, snapshot.past.has_value(),
                       m_diagramSource.wishes};
    m_diagramSource.wishes.followsCurrentTime = followsCurrentTime;
    refresh();
}

void DiagramControl::refresh()
{
    if (m_diagramSource.timeline.isEmpty() || !m_canvas->view()
        || !(*m_canvas->commands())[CommandId::ShowSpacetime]->isChecked())
        m_canvas->setDiagram(nullptr);
    else
        m_canvas->setDiagram(std::make_shared<const Diagram>(layOutDiagram()));
}

Diagram DiagramControl::layOutDiagram()
{
    m_diagramSource.wishes.hidesIdle = !(*m_canvas->commands())[CommandId::Everything]->isChecked();
    const StageLayout &stage = m_canvas->stage();
    Diagram diagram = m_diagramMaker.make(m_diagramSource, stage.body, stage.em, m_canvas->theme());
    m_diagramSource.wishes.anchor = diagram.anchor();
    return diagram;
}

/// Scrolls the diagram horizontally by `pixels`. If the live run is shown and its end comes into
/// view, the diagram follows the run again.
void DiagramControl::scrollBy(qreal pixels)
{
    DiagramWishes &wishes = m_diagramSource.wishes;
    const Diagram &diagram = *m_canvas->diagram();
    wishes.anchor = diagram.anchor();
    wishes.anchor->x += pixels;
    const bool reachesEnd = diagram.axis.points().back().x + pixels <= diagram.plot.right() + 1;
    wishes.followsCurrentTime =
        !m_diagramSource.showsFuture && reachesEnd
        && diagram.axis.points().back().moment == m_diagramSource.timeline.end();
    refresh();
}

void DiagramControl::zoomBy(qreal factor)
{
    if (m_canvas->diagram() == nullptr)
        return;
    m_diagramSource.wishes.zoom = std::clamp(m_diagramSource.wishes.zoom * factor, 0.25, 8.0);
    refresh();
}

bool DiagramControl::eventFilter(QObject *watched, QEvent *event)
{
    if (m_canvas->diagram() == nullptr)
        return QObject::eventFilter(watched, event);
    if (const auto gesture = m_gestureReader.read(*event)) {
        if (gesture->kind == Gesture::Kind::Zoom)
            zoomBy(gesture->zoom);
        else
            scrollBy(gesture->distance());
        event->accept();
        return true;
    }
    if (const auto *mouse = dynamic_cast<QMouseEvent *>(event))
        return handleMouseEvent(*mouse);
    if (event->type() == QEvent::KeyPress)
        return handleKeyPress(*static_cast<QKeyEvent *>(event));
    if (event->type() == QEvent::Leave)
        m_canvas->pointInDiagram({}, {});
    if (event->type() != QEvent::ContextMenu)
        return false;
    m_mousePress.reset(); // A long press on a touch screen opens the menu, and is not a click.
    const auto *menu = static_cast<QContextMenuEvent *>(event);
    const Diagram::Arrow *arrow = m_canvas->diagram()->arrowAt(menu->pos());
    if (arrow == nullptr || menu->reason() == QContextMenuEvent::Keyboard)
        return false;
    selectMessageOfArrow(*arrow);
    m_canvas->openMenu(Hit(m_selection->chosen()), menu->globalPos());
    return true;
}

bool DiagramControl::handleMouseEvent(const QMouseEvent &event)
{
    const QPointF at = event.position();
    const Diagram &diagram = *m_canvas->diagram();
    if (event.type() == QEvent::MouseMove && !m_mousePress) {
        const Diagram::Arrow *arrow = diagram.arrowAt(at);
        m_canvas->pointInDiagram(arrow != nullptr ? std::optional(arrow->passage.id) : std::nullopt,
                                 hoverWordsAt(at));
        return false;
    }
    if (event.type() == QEvent::MouseMove) {
        const qreal way = at.x() - m_mousePress->position.x();
        if (m_mousePress->isDragging || std::abs(way) >= QApplication::startDragDistance()) {
            m_mousePress = MousePress{at, true};
            scrollBy(way);
        }
        return true;
    }
    if (event.button() != Qt::LeftButton)
        return false;
    if (event.type() != QEvent::MouseButtonRelease) {
        if (diagram.rect.contains(at) && at.x() >= diagram.plot.left())
            m_mousePress = MousePress{at};
        return m_mousePress.has_value();
    }
    const std::optional<MousePress> press = std::exchange(m_mousePress, std::nullopt);
    if (press && !press->isDragging)
        handleClick(press->position);
    return press.has_value();
}

void DiagramControl::handleClick(QPointF point)
{
    if (const Diagram::Arrow *arrow = m_canvas->diagram()->arrowAt(point))
        return selectMessageOfArrow(*arrow);
    const TimeAxis &axis = m_canvas->diagram()->axis;
    const TimeAxis::Point there = axis.pointAt(point.x());
    m_selection->choose({});
    // Several moments can have the same time. So if the clicked time is that of a moment on the
    // axis, go to that moment by its number. Otherwise go to the clicked time.
    if (there.moment < axis.points().back().moment
        && m_diagramSource.timeline.moment(there.moment).at == there.at)
        Q_EMIT goToMomentRequested(there.moment);
    else
        Q_EMIT m_session->instantRequested(there.at);
}

/// A message that is dropped as it is sent is never in flight, so its sender is selected instead.
void DiagramControl::selectMessageOfArrow(const Diagram::Arrow &arrow)
{
    // Copy the passage, because going to another moment replaces the diagram that owns `arrow`.
    const auto passage = arrow.passage;
    if (!arrow.isInFlight)
        Q_EMIT goToMomentRequested(passage.sentMoment);
    const bool flies = passage.fate == Fate::UnderWay || passage.endMoment > passage.sentMoment;
    m_selection->choose(flies ? Hit(MessageHit{passage.id}) : Hit(passage.message->from));
}

bool DiagramControl::handleKeyPress(const QKeyEvent &event)
{
    const int key = event.key();
    if (event.modifiers().testFlag(Qt::AltModifier)) // Alt+Left/Right turn a lesson's pages.
        return false;
    if (key == Qt::Key_Right && !m_session->shown().past)
        (*m_canvas->commands())[CommandId::Step]->trigger();
    else if (key == Qt::Key_Left || key == Qt::Key_Right)
        goToAdjacentEvent(key == Qt::Key_Right);
    else if ((key == Qt::Key_Up || key == Qt::Key_Down) && m_canvas->isNavigated())
        selectAdjacentLane(key == Qt::Key_Down);
    else
        return false;
    return true;
}

/// Goes to the next or previous moment on the diagram's time axis, and announces its events to
/// screen readers. Going forward past the run's last moment leads to its latest time, without an
/// announcement.
void DiagramControl::goToAdjacentEvent(bool isForward)
{
    m_diagramSource.wishes.followsCurrentTime = true;
    refresh();
    const std::vector<TimeAxis::Point> &points = m_canvas->diagram()->axis.points();
    const bool isAfterMoment =
        m_diagramSource.timeline.moment(m_diagramSource.moment).at < m_diagramSource.now;
    auto point = std::ranges::lower_bound(
        points, m_diagramSource.moment + (isForward || isAfterMoment ? 1 : 0), {},
        &TimeAxis::Point::moment);
    if (!isForward && point != points.begin())
        --point;
    const std::uint64_t moment = point->moment;
    if (moment == m_diagramSource.timeline.end())
        return Q_EMIT m_session->instantRequested(m_diagramSource.timeline.frontier());
    Q_EMIT goToMomentRequested(moment);
    QStringList words{clockText(m_diagramSource.now)};
    for (const DiagramNote &note : m_diagramMaker.notes(m_diagramSource.timeline, moment))
        words << (nameOf(*m_canvas->view(), note.endpoint) + QStringLiteral(" ") + note.text)
                     .trimmed();
    for (const Diagram::Arrow &arrow : m_canvas->diagram()->arrows)
        if (arrow.passage.fate != Fate::UnderWay && arrow.passage.endMoment == moment)
            words << arrowWords(arrow.passage);
    m_canvas->announcer()->announce(words.join(QStringLiteral("; ")));
}

void DiagramControl::selectAdjacentLane(bool isNext)
{
    const std::vector<NodeId> all = namesNow(*m_canvas->view()).all();
    const auto *chosen = std::get_if<NodeId>(&m_selection->chosen());
    const auto place =
        chosen != nullptr ? std::ranges::find(all, *chosen) - all.begin() + (isNext ? 1 : -1) : 0;
    if (place >= 0 && place < std::ssize(all))
        m_canvas->takeUp(all[static_cast<std::size_t>(place)]);
}

QString DiagramControl::hoverWordsAt(QPointF point) const
{
    const Diagram &diagram = *m_canvas->diagram();
    if (const Diagram::Arrow *arrow = diagram.arrowAt(point))
        return arrow->isInFlight ? QString() : arrowWords(arrow->passage);
    for (const Diagram::FoldedWait &fold : diagram.foldedWaits)
        if (fold.band.contains(point) && point.x() >= diagram.plot.left())
            return tr("Folded: %1").arg(foldedWaitWords(fold.length, fold.idle));
    return {};
}

QString DiagramControl::arrowWords(const Passage &passage) const
{
    const Names &names = m_diagramSource.timeline.names();
    const Message &message = *passage.message;
    const QString form =
        passage.fate == Fate::Arrived ? tr("%1 → %2: %3. Sent at %4, arrived after %5.")
        : passage.fate == Fate::Lost  ? tr("%1 → %2: %3. Sent at %4, dropped after %5.")
                                      : tr("%1 → %2: %3. Sent at %4, in flight for %5.");
    const Instant end =
        passage.fate == Fate::UnderWay ? m_diagramSource.timeline.frontier() : passage.ended;
    return form.arg(QString::fromStdString(names.of(message.from)),
                    QString::fromStdString(names.of(message.to)),
                    QString::fromStdString(messageWords(message, names)), clockText(passage.sent),
                    stretchWords(end - passage.sent));
}

} // namespace flotilla
