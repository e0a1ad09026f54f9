#include "gui/canvas/cluster_canvas.h"

#include "gui/base/application_events.h"
#include "gui/base/keyboard.h"
#include "gui/canvas/canvas_accessible.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/log_words.h"
#include "gui/input/commands.h"
#include "gui/input/key_texts.h"
#include "picture/diagram/diagram.h"
#include "picture/stage/log_cell.h"
#include "picture/stage/stage_changes.h"
#include "picture/stage/stage_faults.h"

#include <QApplication>
#include <QPaintEvent>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// How long on the wall what changed stays marked while time runs.
constexpr qint64 kMarkedMillis = 350;
constexpr qreal kFinger = 20; ///< so far a finger may miss a figure

} // namespace

ClusterCanvas::ClusterCanvas(QWidget *parent)
    : QWidget(parent), m_announcer(new CanvasAnnouncer(this))
{
    CanvasAccessible::install();
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    connect(&ApplicationEvents::instance(), &ApplicationEvents::mousePressed, this,
            [this] { m_isReached = false; });
}

void ClusterCanvas::setSelection(Selection *selection)
{
    m_selection = selection;
    connect(selection, &Selection::changed, this, qOverload<>(&QWidget::update));
    connect(selection, &Selection::changed, m_announcer, &CanvasAnnouncer::tellFocus);
}

void ClusterCanvas::setCommands(const Commands *commands)
{
    m_commands = commands;
    commands->when(CommandId::ZoomIn, this, &ClusterCanvas::zoomIn);
    commands->when(CommandId::ZoomOut, this, &ClusterCanvas::zoomOut);
    commands->when(CommandId::ZoomToFit, this, &ClusterCanvas::showWholeCluster);
    commands->when(CommandId::Step, this, [this] {
        m_knowsSingleEvents = true;
        update(footRect());
    });
}

void ClusterCanvas::setTheme(const Theme &theme)
{
    m_theme = theme;
    layOut();
}

void ClusterCanvas::setView(std::shared_ptr<const ClusterView> view)
{
    const bool sameParties = m_view && view && m_view->servers.size() == view->servers.size()
                             && m_view->clients.size() == view->clients.size();
    const Changes marked = m_changed;
    if (sameParties)
        markChanges(*view);
    else
        m_changed = {};
    const bool keepsLayout = sameParties && haveSameLayout(*m_view, *view);
    const auto before = std::exchange(m_view, std::move(view));
    m_unpainted = m_view != nullptr;
    if (!sameParties)
        m_press.reset();
    if (!keepsLayout)
        layOut();
    keepPointing();
    m_announcer->lookAt();
    if (keepsLayout && marked == m_changed)
        updateSince(*before);
    else
        update();
}

void ClusterCanvas::updateSince(const ClusterView &before)
{
    const auto isMessage = [](const Hit &what) { return std::holds_alternative<MessageHit>(what); };
    const bool marksMessage = !m_selection->lit().messages.empty()
                              || isMessage(m_selection->pointed()) || isMessage(m_selection->chosen());
    const auto moved = m_diagram || marksMessage
                           ? std::nullopt
                           : movedBetween(before, *m_view, m_stage.circle, m_theme);
    if (!moved)
        return update();
    QRegion region;
    for (const QRectF &box : *moved)
        region += m_camera.toWidget(box.adjusted(-1, -1, 1, 1)).toAlignedRect().adjusted(-2, -2, 2, 2);
    if (footWords() != m_paintedFoot)
        region += footRect();
    if (region.intersects(visibleRegion()))
        update(region);
    else // viewPainted() is due in any case
        update(QRect(0, height() / 2, 1, 1));
}

void ClusterCanvas::setWarnsOfBranch(bool warns)
{
    if (std::exchange(m_warnsOfBranch, warns) != warns)
        update(footRect());
}

void ClusterCanvas::setWishes(const LayoutWishes &wishes)
{
    if (std::exchange(m_options.wishes, wishes) != wishes)
        layOut();
}

void ClusterCanvas::setPast(bool isPast)
{
    if (std::exchange(m_isPast, isPast) != isPast)
        update();
}

void ClusterCanvas::setReadOnly(bool isReadOnly)
{
    if (std::exchange(m_isReadOnly, isReadOnly) != isReadOnly)
        update();
}

/// A mark is seen for a moment; it stays when nothing follows, so that a step shows what it did.
void ClusterCanvas::markChanges(const ClusterView &next)
{
    const Changes fresh = changesBetween(*m_view, next);
    if (m_view->now == next.now && fresh.empty())
        return;
    const bool isOver = !m_sinceChange.isValid() || m_sinceChange.elapsed() > kMarkedMillis;
    if (fresh.empty() && !isOver)
        return;
    if (isOver)
        m_changed = {};
    m_changed.join(fresh);
    if (!fresh.empty())
        m_sinceChange.start();
}

void ClusterCanvas::setHeadline(const Headline &headline)
{
    const Headline before = std::exchange(m_headline, headline);
    if (before.argument != headline.argument || before.losses != headline.losses)
        update();
    else if (before != headline)
        update(m_stage.head().toAlignedRect());
}

void ClusterCanvas::setHidesOutcome(bool hides)
{
    if (std::exchange(m_hidesOutcome, hides) != hides)
        update();
}

void ClusterCanvas::setLogsShown(bool shown)
{
    if (std::exchange(m_options.hidesLogs, !shown) == shown)
        layOut();
}

void ClusterCanvas::setPresenting(bool isPresenting)
{
    m_options.isPresented = isPresenting;
    layOut();
}

void ClusterCanvas::setNext(const QString &words)
{
    if (std::exchange(m_nextWords, words) != words)
        update();
}

void ClusterCanvas::setPace(const QString &words)
{
    if (std::exchange(m_pace, words) != words)
        update();
}

void ClusterCanvas::setHint(const QString &words)
{
    if (std::exchange(m_hint, words) == words)
        return;
    if (!words.isEmpty())
        announcer()->announce(words);
    update();
}

void ClusterCanvas::setRealParts(const RealParts &real)
{
    if (std::exchange(m_real, real) != real)
        update();
}

void ClusterCanvas::setAside(int width)
{
    if (std::exchange(m_aside, width) != width)
        update();
}

void ClusterCanvas::setTask(std::optional<CanvasTask> task)
{
    m_task = std::move(task);
    const StageOptions before = m_options;
    m_options.hidesCommits = m_task && m_task->hidesCommits;
    m_options.hasTimeouts = m_task && !m_task->timeouts.isEmpty();
    m_options.hasLongTitle = m_task && m_task->hasLongTitle;
    if (m_options != before)
        layOut();
    update();
}

void ClusterCanvas::setSwitchButton(QSize size)
{
    if (std::exchange(m_options.switchButton, size) != size)
        layOut();
}

void ClusterCanvas::setDiagram(std::shared_ptr<const Diagram> diagram)
{
    const bool wasShown = std::exchange(m_diagram, std::move(diagram)) != nullptr;
    if (wasShown != (m_diagram != nullptr)) {
        m_camera.reset();
        pointInDiagram({}, {});
        lookAnew();
    }
    if (m_diagram)
        update();
}

void ClusterCanvas::pointInDiagram(std::optional<std::uint32_t> message, const QString &words)
{
    const bool isSame = std::exchange(m_pointedArrow, message) == message;
    if (std::exchange(m_pointedWords, words) != words || !isSame)
        update();
}

void ClusterCanvas::setNamedEntries(const std::vector<Index> &named)
{
    if (std::exchange(m_named, named) != named)
        update();
}

void ClusterCanvas::setTermColumns(std::uint32_t columns)
{
    if (std::exchange(m_options.termColumns, columns) != columns)
        layOut();
}

std::optional<NodeId> ClusterCanvas::chosenServer() const
{
    return m_selection->server();
}

LogColumns ClusterCanvas::columns() const
{
    return {m_stage.table, *m_view, m_anchor, m_named, {selectedIndex(), m_headline.losses}};
}

/// In a task, one entry after the other is picked, so they keep their places.
Index ClusterCanvas::selectedIndex() const
{
    const auto *entry =
        m_selection && !m_task ? std::get_if<EntryHit>(&m_selection->chosen()) : nullptr;
    return entry ? entry->index : Index{};
}

bool ClusterCanvas::isFoldedAway(Index at) const
{
    return !LogColumns(m_stage.table, *m_view, m_anchor, m_named, {{}, m_headline.losses})
                .shows(at);
}

QRectF ClusterCanvas::rectOf(const Hit &what) const
{
    if (!m_view)
        return {};
    if (m_diagram)
        return m_diagram->rectOf(what);
    const auto *entry = std::get_if<EntryHit>(&what);
    if (entry && !m_stage.hasLogs)
        return {};
    const QRectF figure = entry ? columns().rectOf(*m_view, *entry)
                                : figureOf(m_stage.circle, *m_view, m_view->now, what);
    return figure.isNull() ? QRectF() : m_camera.toWidget(figure);
}

QRectF ClusterCanvas::freeCellOf(const ServerView &server) const
{
    if (!m_view || m_diagram || !m_stage.hasLogs || m_task)
        return {};
    const LogColumns all = columns();
    const Index next = server.log.lastIndex().next();
    if (!all.shows(next)
        || std::ranges::count(m_headline.argument.cells, Argument::Cell{server.id, next}) > 0)
        return {};
    QRectF cell = all.cell(server.id, *all.find(next));
    if (const qreal type = m_stage.table.type; !isTallCell(cell.height(), type))
        cell.setLeft(cell.left() + type * 0.2); // the leader's tick is on the edge
    return m_camera.toWidget(cell);
}

QRectF ClusterCanvas::ledgerTitleRect() const
{
    const LogTable &table = m_stage.table;
    if (!m_view || m_diagram || !m_stage.hasLogs || !table.hasLedger || m_options.hidesCommits
        || !m_view->history.ledger.exists() || !m_hasLedgerRows)
        return {};
    const qreal width = letteredWidth(m_theme, QStringLiteral("leader_logs.db"), {table.type, true});
    return m_camera.toWidget(QRectF(table.rect.left() - 3, table.ledgerTitleY - table.type * 0.85,
                                    width + 6, table.type * 1.7));
}

Hit ClusterCanvas::hitAt(QPointF point) const
{
    if (!m_view || !pictureRect().contains(point))
        return {};
    const auto hitNear = [&](QPointF by) {
        return m_diagram ? m_diagram->hitAt(point + by)
                         : stageHit(m_stage, columns(), *m_view, m_camera.toPicture(point + by));
    };
    const auto isFigure = [](const Hit &what) {
        return std::holds_alternative<NodeId>(what) || std::holds_alternative<MessageHit>(what);
    };
    const Hit there = hitNear({});
    if (!m_isByFinger || isFigure(there) || std::holds_alternative<EntryHit>(there))
        return there;
    for (const qreal reach : {kFinger / 2, kFinger})
        for (const QPointF side :
             {QPointF(1, 0), QPointF(-1, 0), QPointF(0, 1), QPointF(0, -1), QPointF(0.7, 0.7),
              QPointF(-0.7, 0.7), QPointF(0.7, -0.7), QPointF(-0.7, -0.7)})
            if (const Hit near = hitNear(side * reach); isFigure(near))
                return near;
    return there;
}

QString ClusterCanvas::wordsOf(const Hit &what) const
{
    const bool isBare = m_task && (m_task->hidesCommits || m_task->hidesReach);
    if (const auto *entry = std::get_if<EntryHit>(&what);
        m_view && entry && entry->index != Index{} && m_options.termColumns > 0)
        return termWords(*m_view, *entry, !m_options.hidesCommits);
    if (m_view && isBare && !std::holds_alternative<MessageHit>(what)
        && !std::holds_alternative<LinkHit>(what))
        return bareWords(*m_view, what, m_task->timeouts, !m_task->hidesCommits);
    return m_view ? inspectionOf(*m_view, what, m_painter.values()) : QString();
}

QString ClusterCanvas::pressWordsOf(const Hit &what) const
{
    if (m_task)
        return m_task->pressWords ? m_task->pressWords(what) : QString();
    return m_view ? pressWords(*m_view, what) : QString();
}

bool ClusterCanvas::isPicked(const Hit &what) const
{
    return m_task && std::ranges::count(m_task->picked, what) > 0;
}

QSize ClusterCanvas::minimumSizeHint() const
{
    return {300, 260};
}

void ClusterCanvas::zoomIn()
{
    zoom(1.25, rectOf(m_selection->chosen()).center());
}

void ClusterCanvas::zoomOut()
{
    zoom(1 / 1.25, rectOf(m_selection->chosen()).center());
}

void ClusterCanvas::zoom(qreal factor, QPointF about)
{
    if (m_diagram)
        return;
    const QRectF rect = pictureRect();
    m_camera.zoom(factor, rect.contains(about) && !about.isNull() ? about : rect.center(), rect);
    lookAnew();
}

void ClusterCanvas::zoomToFit()
{
    m_camera.reset();
    m_press.reset();
    m_options.wishes.moved.clear();
    m_anchor.reset();
    layOut();
}

void ClusterCanvas::showWholeCluster()
{
    const bool hadMovedEndpoints = !m_options.wishes.moved.empty();
    zoomToFit();
    if (hadMovedEndpoints)
        Q_EMIT endpointMoved();
}

QRectF ClusterCanvas::pictureRect() const
{
    return {0, m_stage.body.top(), qreal(width()), m_stage.body.height()};
}

QStringList ClusterCanvas::layoutFaults() const
{
    if (!m_view)
        return {};
    QStringList faults = stageFaults(m_stage, columns());
    if (m_painter.hasCutHeadline())
        faults << QStringLiteral("the headline is cut");
    return faults;
}

void ClusterCanvas::layOut()
{
    m_stage = m_view ? stageLayoutOf(*m_view, rect(), m_theme, m_options) : StageLayout{};
    Q_EMIT laidOut();
    lookAnew();
}

/// What stands where on the screen has changed.
void ClusterCanvas::lookAnew()
{
    if (!m_press)
        pointAnew();
    update();
}

/// At the end of the logs, or without an index, the table follows the newest entries again.
void ClusterCanvas::scrollLogsTo(std::optional<Index> newest)
{
    m_anchor = newest && m_view && *newest < lastIndexOfTable(*m_view) ? newest : std::nullopt;
    lookAnew();
}

bool ClusterCanvas::isNavigated() const
{
    return !m_commands || (m_isReached && m_selection->chosen() != Hit());
}

bool ClusterCanvas::isByKeyboard() const
{
    return hasFocus() && isNavigated()
           && m_selection->pointed() == Hit() && !(m_selection->chosen() == Hit());
}

PaintOptions ClusterCanvas::paintOptions() const
{
    PaintOptions options;
    options.changed = m_changed;
    options.real = m_real;
    if (m_options.isPresented)
        options.real.ports.clear();
    options.lit = m_selection->lit().endpoints;
    options.litMessages = m_selection->lit().messages;
    options.litLink = m_selection->lit().link;
    options.showsIndexes = m_selection->lit().logs;
    options.hidesOutcome = m_hidesOutcome;
    if (m_task) {
        options.picked = m_task->picked;
        options.asked = m_task->asked;
        if (const auto *server = std::get_if<NodeId>(&m_task->asked))
            options.lit.push_back(*server);
        options.hidesCommits = m_task->hidesCommits;
        options.hidesReach = m_task->hidesReach;
        options.hidesRoles = true;
        options.timeouts = m_task->timeouts;
    }
    for (const auto *button : findChildren<QToolButton *>(Qt::FindDirectChildrenOnly))
        if (!button->isHidden())
            options.buttons.push_back(onStage(button->geometry()));
    markHit(options, m_selection->current(), false);
    if (m_pointedArrow)
        options.hoveredMessage = m_pointedArrow;
    if (hasFocus())
        markHit(options, m_selection->chosen(), true);
    return options;
}

void ClusterCanvas::paintEvent(QPaintEvent *event)
{
    QPainter painter(this);
    if (!m_view)
        return painter.fillRect(rect(), m_theme.paper);
    PaintOptions options = paintOptions();
    const bool isWhole = event->region() == rect();
    if (!isWhole)
        for (const QRect &part : event->region())
            options.exposed += onStage(part).toAlignedRect();
    // Buttons take their places right before this event, and labels give way to them.
    if (std::exchange(m_paintedButtons, options.buttons) != options.buttons && !isWhole)
        update();
    m_painter.paint(painter, *m_view, m_theme, m_stage,
                    {m_headline, m_isPast ? tr("history") : QString(), std::move(options), m_anchor,
                     m_camera.transform(), m_diagram.get(), m_pace, m_named, selectedIndex()});
    if (event->region().intersects(footRect())) {
        const StageFoot::Words words = footWords();
        if ((QRegion(footRect()) - event->region()).isEmpty())
            m_paintedFoot = words;
        m_foot.paint(painter, m_stage.foot.adjusted(0, 0, -m_aside, 0), m_theme, m_stage.em, words);
    }
    if (m_isPast && !m_options.isPresented) {
        painter.setPen(QPen(m_theme.accent, m_stage.em * 0.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(rect());
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setTransform(m_camera.transform(), true);
    paintDragged(painter);
    if (std::exchange(m_unpainted, false))
        Q_EMIT viewPainted();
}

/// Where the hand holds what is dragged; it stands as near to there as there is room.
void ClusterCanvas::paintDragged(QPainter &painter) const
{
    const NodeId *id = m_press && m_press->drags ? std::get_if<NodeId>(&m_press->what) : nullptr;
    if (!id || !m_mouse)
        return;
    QRectF outline = figureOf(m_stage.circle, *m_view, m_view->now, *id);
    outline.moveCenter(m_camera.toPicture(*m_mouse) + m_press->fromMiddle);
    painter.setPen(QPen(m_theme.accent, 1.5, Qt::DashLine));
    painter.setBrush(Qt::NoBrush);
    if (id->isServer())
        painter.drawEllipse(outline);
    else
        painter.drawRoundedRect(outline, 6, 6);
}

QRect ClusterCanvas::footRect() const
{
    return {QPoint(0, qRound(m_stage.foot.top() - m_stage.em / 2)), rect().bottomRight()};
}

/// Describes what is pointed at or selected. Otherwise it shows the next event, or what a click does.
StageFoot::Words ClusterCanvas::footWords() const
{
    const bool hasBegun = m_view->now > Instant{};
    const QString told = inspection();
    QString text = m_pointedWords.isEmpty() ? told : m_pointedWords;
    if (text.isEmpty())
        text = m_hint;
    const bool matters = !text.isEmpty();
    const bool namesNextEvent = !matters && hasBegun && !m_nextWords.isEmpty() && !m_options.isPresented;
    if (namesNextEvent)
        text = tr("Next event: %1").arg(m_nextWords);
    QStringList acts;
    if (m_press && m_press->drags && !(m_press->what == Hit()))
        acts = QStringList{tr("Release: leave it here"), tr("Esc: put it back")};
    else if (const QString press = m_task ? pressWordsOf(m_selection->current()) : QString();
             !press.isEmpty())
        acts = QStringList{
            (isByKeyboard() ? withKeys(tr("{key:Return}: %1")) : tr("Click: %1")).arg(press)};
    else if (m_task)
        acts = QStringList{m_task->prompt};
    else if (!m_pointedWords.isEmpty())
        acts = QStringList{tr("Click: go to that time")};
    else if (m_diagram && told.isEmpty() && !m_options.isPresented)
        acts = isTouchInUse() ? diagramKey()
                              : diagramKey() << tr("Left and Right go from event to event");
    else if (m_isReadOnly && isTouchInUse())
        acts.clear();
    else if (m_isReadOnly)
        acts = QStringList{isNavigated() ? tr("Arrow keys select") : tr("Left and Right step")};
    else if (!told.isEmpty() && !m_menu && (isByKeyboard() || !(m_selection->pointed() == Hit())))
        acts = actWords(*m_view, m_selection->current(), isByKeyboard());
    else if (!matters && !m_options.isPresented)
        acts = hintsForNothingPointedAt(*m_view, namesNextEvent, hasBegun && m_stage.hasLogs,
                                        m_knowsSingleEvents);
    if (m_warnsOfBranch && !m_diagram && !std::holds_alternative<EntryHit>(m_selection->pointed()))
        acts.insert(told.isEmpty() || acts.isEmpty() ? 0 : 1, tr("Acting here starts a branch"));
    return {text, matters, acts};
}

void ClusterCanvas::resizeEvent(QResizeEvent *)
{
    layOut();
}

} // namespace flotilla
