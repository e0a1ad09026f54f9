#include "gui/canvas/diagram_control.h"

#include "explain/message_words.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/commands.h"
#include "gui/keys/key_texts.h"
#include "gui/words.h"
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
        m_source.wishes = {};
        refresh();
    });
    QAction *show = commands[CommandId::ShowSpacetime];
    connect(show, &QAction::toggled, this,
            [this, ofStage = canvas->accessibleDescription()](bool isShown) {
                m_canvas->setAccessibleDescription(isShown ? description() : ofStage);
                refresh();
            });
    connect(commands[CommandId::Everything], &QAction::toggled, this, &DiagramControl::refresh);
    connect(canvas, &ClusterCanvas::laidOut, this, &DiagramControl::refresh);
    connect(session, &SessionLink::frameChanged, this, &DiagramControl::showFrame);
    connect(session, &SessionLink::aboutToSwitch, this, [this] {
        m_maker = {};
        m_source = {};
        refresh();
    });
    // The first pages of a lesson speak of the stage.
    connect(session, &SessionLink::switched, show, [show](const Snapshot &live, bool isOtherRun) {
        if (!show->isVisible() || (isOtherRun && live.isLesson()))
            show->setChecked(false);
    });
    canvas->installEventFilter(this);
}

QString DiagramControl::description()
{
    return withKeys(
        tr("Messages over time. Left and Right go from event to event. Tab selects a server "
           "or client, {key:PgDown} and {key:PgUp} a message in flight. {key:Return} crashes or "
           "restarts a server, or delivers a message; {key:Menu} opens a menu."));
}

std::optional<DiagramSource> DiagramControl::shown() const
{
    return m_canvas->diagram() != nullptr ? std::optional(m_source) : std::nullopt;
}

Result<QString> DiagramControl::mermaid()
{
    if (m_source.timeline.isEmpty())
        return Error{tr("There is no run to copy.").toStdString(), Fault::Refused};
    const auto [first, last] = layOut().moments();
    return mermaidOf(m_source.timeline, first, last, m_source.wishes.hidesIdle);
}

/// Scrolling ends when the user goes to another time, but not when the live run goes on.
void DiagramControl::showFrame(const Snapshot &snapshot)
{
    if (!snapshot.view || snapshot.timeline.isEmpty())
        return;
    const std::uint64_t moment =
        snapshot.past ? snapshot.past->number : snapshot.timeline.end() - 1;
    const bool hasMoved = moment != m_source.moment || snapshot.view->now != m_source.now;
    const bool followsTime =
        m_source.wishes.followsTime || (hasMoved && (snapshot.past || m_source.showsLater));
    m_source = {snapshot.timeline, moment, snapshot.view->now, snapshot.past.has_value(),
                m_source.wishes};
    m_source.wishes.followsTime = followsTime;
    refresh();
}

void DiagramControl::refresh()
{
    if (m_source.timeline.isEmpty() || !m_canvas->view()
        || !(*m_canvas->commands())[CommandId::ShowSpacetime]->isChecked())
        m_canvas->setDiagram(nullptr);
    else
        m_canvas->setDiagram(std::make_shared<const Diagram>(layOut()));
}

Diagram DiagramControl::layOut()
{
    m_source.wishes.hidesIdle = !(*m_canvas->commands())[CommandId::Everything]->isChecked();
    const StageLayout &stage = m_canvas->stage();
    Diagram diagram = m_maker.make(m_source, stage.body, stage.em, m_canvas->theme());
    m_source.wishes.anchor = diagram.anchor();
    return diagram;
}

/// At the live end, the diagram follows the run again.
void DiagramControl::scrollBy(qreal pixels)
{
    DiagramWishes &wishes = m_source.wishes;
    const Diagram &diagram = *m_canvas->diagram();
    wishes.anchor = diagram.anchor();
    wishes.anchor->x += pixels;
    const bool reachesEnd = diagram.axis.points().back().x + pixels <= diagram.plot.right() + 1;
    wishes.followsTime = !m_source.showsLater && reachesEnd
                         && diagram.axis.points().back().moment == m_source.timeline.end();
    refresh();
}

void DiagramControl::zoomBy(qreal factor)
{
    if (m_canvas->diagram() == nullptr)
        return;
    m_source.wishes.zoom = std::clamp(m_source.wishes.zoom * factor, 0.25, 8.0);
    refresh();
}

bool DiagramControl::eventFilter(QObject *watched, QEvent *event)
{
    if (m_canvas->diagram() == nullptr)
        return QObject::eventFilter(watched, event);
    if (const auto gesture = m_gestures.read(*event)) {
        if (gesture->kind == Gesture::Kind::Zoom)
            zoomBy(gesture->zoom);
        else
            scrollBy(gesture->distance());
        event->accept();
        return true;
    }
    if (const auto *mouse = dynamic_cast<QMouseEvent *>(event))
        return takeMouse(*mouse);
    if (event->type() == QEvent::KeyPress)
        return takeKey(*static_cast<QKeyEvent *>(event));
    if (event->type() == QEvent::Leave)
        m_canvas->pointInDiagram({}, {});
    if (event->type() != QEvent::ContextMenu)
        return false;
    m_press.reset(); // of a finger that rests
    const auto *menu = static_cast<QContextMenuEvent *>(event);
    const Diagram::Arrow *arrow = m_canvas->diagram()->arrowAt(menu->pos());
    if (arrow == nullptr || menu->reason() == QContextMenuEvent::Keyboard)
        return false;
    chooseArrow(*arrow);
    m_canvas->openMenu(Hit(m_selection->chosen()), menu->globalPos());
    return true;
}

bool DiagramControl::takeMouse(const QMouseEvent &event)
{
    const QPointF at = event.position();
    const Diagram &diagram = *m_canvas->diagram();
    if (event.type() == QEvent::MouseMove && !m_press) {
        const Diagram::Arrow *arrow = diagram.arrowAt(at);
        m_canvas->pointInDiagram(arrow != nullptr ? std::optional(arrow->passage.id) : std::nullopt,
                                 wordsAt(at));
        return false;
    }
    if (event.type() == QEvent::MouseMove) {
        const qreal way = at.x() - m_press->at.x();
        if (m_press->drags || std::abs(way) >= QApplication::startDragDistance()) {
            m_press = Press{at, true};
            scrollBy(way);
        }
        return true;
    }
    if (event.button() != Qt::LeftButton)
        return false;
    if (event.type() != QEvent::MouseButtonRelease) {
        if (diagram.rect.contains(at) && at.x() >= diagram.plot.left())
            m_press = Press{at};
        return m_press.has_value();
    }
    const std::optional<Press> press = std::exchange(m_press, std::nullopt);
    if (press && !press->drags)
        click(press->at);
    return press.has_value();
}

void DiagramControl::click(QPointF point)
{
    if (const Diagram::Arrow *arrow = m_canvas->diagram()->arrowAt(point))
        return chooseArrow(*arrow);
    const TimeAxis &axis = m_canvas->diagram()->axis;
    const TimeAxis::Point there = axis.pointAt(point.x());
    m_selection->choose({});
    // Several steps may have the same time.
    if (there.moment < axis.points().back().moment
        && m_source.timeline.moment(there.moment).at == there.at)
        Q_EMIT momentRequested(there.moment);
    else
        Q_EMIT m_session->instantRequested(there.at);
}

/// A message that is dropped as it is sent is never in flight, so its sender is selected.
void DiagramControl::chooseArrow(const Diagram::Arrow &arrow)
{
    const auto passage = arrow.passage; // a copy: another time has another diagram
    if (!arrow.isInFlight)
        Q_EMIT momentRequested(passage.sentMoment);
    const bool flies = passage.fate == Fate::UnderWay || passage.endMoment > passage.sentMoment;
    m_selection->choose(flies ? Hit(MessageHit{passage.id}) : Hit(passage.message->from));
}

bool DiagramControl::takeKey(const QKeyEvent &event)
{
    const int key = event.key();
    if (event.modifiers().testFlag(Qt::AltModifier)) // with Alt they turn a lesson's pages
        return false;
    if (key == Qt::Key_Left || key == Qt::Key_Right)
        step(key == Qt::Key_Right);
    else if ((key == Qt::Key_Up || key == Qt::Key_Down) && m_canvas->isNavigated())
        chooseLane(key == Qt::Key_Down);
    else
        return false;
    return true;
}

/// Goes to the next or previous step that is drawn, and tells a screen reader what happens there.
void DiagramControl::step(bool isForward)
{
    m_source.wishes.followsTime = true;
    refresh();
    const std::vector<TimeAxis::Point> &points = m_canvas->diagram()->axis.points();
    const bool isAfterMoment = m_source.timeline.moment(m_source.moment).at < m_source.now;
    auto point =
        std::ranges::lower_bound(points, m_source.moment + (isForward || isAfterMoment ? 1 : 0), {},
                                 &TimeAxis::Point::moment);
    if (!isForward && point != points.begin())
        --point;
    const std::uint64_t moment = point->moment;
    if (moment == m_source.timeline.end())
        return Q_EMIT m_session->instantRequested(m_source.timeline.frontier());
    Q_EMIT momentRequested(moment);
    QStringList words{clockText(m_source.now)};
    for (const DiagramNote &note : m_maker.notes(m_source.timeline, moment))
        words << (nameOf(*m_canvas->view(), note.who) + QStringLiteral(" ") + note.text).trimmed();
    for (const Diagram::Arrow &arrow : m_canvas->diagram()->arrows)
        if (arrow.passage.fate != Fate::UnderWay && arrow.passage.endMoment == moment)
            words << arrowWords(arrow.passage);
    m_canvas->announcer()->announce(words.join(QStringLiteral("; ")));
}

void DiagramControl::chooseLane(bool isNext)
{
    const std::vector<NodeId> all = namesNow(*m_canvas->view()).all();
    const auto *chosen = std::get_if<NodeId>(&m_selection->chosen());
    const auto place =
        chosen != nullptr ? std::ranges::find(all, *chosen) - all.begin() + (isNext ? 1 : -1) : 0;
    if (place >= 0 && place < std::ssize(all))
        m_canvas->takeUp(all[static_cast<std::size_t>(place)]);
}

QString DiagramControl::wordsAt(QPointF point) const
{
    const Diagram &diagram = *m_canvas->diagram();
    if (const Diagram::Arrow *arrow = diagram.arrowAt(point))
        return arrow->isInFlight ? QString() : arrowWords(arrow->passage);
    for (const Diagram::Fold &fold : diagram.folds)
        if (fold.band.contains(point) && point.x() >= diagram.plot.left())
            return tr("Folded: %1").arg(foldWords(fold.length, fold.idle));
    return {};
}

QString DiagramControl::arrowWords(const Passage &passage) const
{
    const Names &names = m_source.timeline.names();
    const Message &message = *passage.message;
    const QString form =
        passage.fate == Fate::Arrived ? tr("%1 → %2: %3. Sent at %4, arrived after %5.")
        : passage.fate == Fate::Lost  ? tr("%1 → %2: %3. Sent at %4, dropped after %5.")
                                      : tr("%1 → %2: %3. Sent at %4, in flight for %5.");
    const Instant end =
        passage.fate == Fate::UnderWay ? m_source.timeline.frontier() : passage.ended;
    return form.arg(QString::fromStdString(names.of(message.from)),
                    QString::fromStdString(names.of(message.to)),
                    QString::fromStdString(messageWords(message, names)), clockText(passage.sent),
                    stretchWords(end - passage.sent));
}

} // namespace flotilla
