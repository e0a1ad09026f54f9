#include "gui/canvas/cluster_canvas.h"

#include "gui/canvas/canvas_accessible.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/canvas_strip.h"
#include "gui/commands.h"
#include "picture/legend.h"

#include <QApplication>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

/// The legend's distance from the picture's edges.
constexpr int kLegendMargin = 12;
/// How long on the wall what changed stays marked while time runs.
constexpr qint64 kMarkedMillis = 350;
constexpr qreal kFinger = 20; ///< so far a finger may miss a figure

} // namespace

ClusterCanvas::ClusterCanvas(QWidget *parent)
    : QWidget(parent), m_legendSize(legendSize(m_theme)), m_legendButton(new QToolButton(this)),
      m_announcer(new CanvasAnnouncer(this))
{
    CanvasAccessible::install();
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    m_legendButton->setObjectName(QStringLiteral("legendButton"));
    m_legendButton->setFocusPolicy(Qt::TabFocus);
    connect(m_legendButton, &QToolButton::clicked, this, [this] {
        // Asked for where there is no room for it: shown all the same.
        if (m_legendShown && !legendIsOpen()) {
            setLegendShown(true);
            return;
        }
        Q_EMIT legendShownChanged(!m_legendShown);
    });
    placeLegendButton();
    qApp->installEventFilter(this);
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
    const auto on = [commands](CommandId command) { return (*commands)[command]; };
    connect(on(CommandId::ZoomIn), &QAction::triggered, this, &ClusterCanvas::zoomIn);
    connect(on(CommandId::ZoomOut), &QAction::triggered, this, &ClusterCanvas::zoomOut);
    connect(on(CommandId::ZoomToFit), &QAction::triggered, this, &ClusterCanvas::zoomToFit);
    connect(on(CommandId::Legend), &QAction::toggled, this, &ClusterCanvas::setLegendShown);
    connect(this, &ClusterCanvas::legendShownChanged, on(CommandId::Legend), &QAction::trigger);
}

void ClusterCanvas::setTheme(const Theme &theme)
{
    m_theme = theme;
    m_legendSize = legendSize(theme);
    updateLayout();
    update();
}

void ClusterCanvas::setView(std::shared_ptr<const ClusterView> view)
{
    const bool sameParties = m_view && view && m_view->servers.size() == view->servers.size()
                             && m_view->clients.size() == view->clients.size();
    if (sameParties)
        markChanges(*view);
    else
        m_changed = {};
    m_view = std::move(view);
    m_unpainted = m_view != nullptr;
    if (!sameParties || !m_view) {
        m_press.reset();
        updateLayout();
    }
    keepPointing();
    m_announcer->lookAt();
    update();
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

void ClusterCanvas::setDiffering(const Changes &differs)
{
    if (m_differs == differs)
        return;
    m_differs = differs;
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
    if (std::exchange(m_headline, headline) != headline)
        update();
}

void ClusterCanvas::setHint(const QString &hint)
{
    if (std::exchange(m_hint, hint) != hint)
        update();
}

void ClusterCanvas::setNext(const Hit &next, const QString &words)
{
    if (m_next == next && m_nextWords == words)
        return;
    m_next = next;
    m_nextWords = words;
    update();
}

void ClusterCanvas::setAside(int width)
{
    if (std::exchange(m_aside, width) != width)
        update();
}

void ClusterCanvas::setLegendShown(bool shown)
{
    m_legendShown = m_legendInsists = shown;
    layOut();
    m_legendInsists = shown && !legendFits();
    placeLegendButton();
    update();
}

std::optional<NodeId> ClusterCanvas::chosenServer() const
{
    return m_selection->server();
}

void ClusterCanvas::chooseServer(std::optional<NodeId> server)
{
    m_selection->choose(server ? Hit(*server) : Hit());
}

QRectF ClusterCanvas::rectOf(const Hit &what) const
{
    if (!m_view)
        return {};
    const QRectF figure = figureOf(m_layout, *m_view, m_view->now, what);
    return figure.isNull() ? QRectF() : m_camera.toWidget(figure);
}

Hit ClusterCanvas::hitAt(QPointF point) const
{
    if (!m_view || !pictureRect().contains(point))
        return {};
    const auto hitNear = [&](QPointF by) {
        return hit(m_layout, *m_view, m_view->now, m_camera.toPicture(point + by));
    };
    const auto isFigure = [](const Hit &what) {
        return std::holds_alternative<NodeId>(what) || std::holds_alternative<MessageHit>(what);
    };
    const Hit there = hitNear({});
    if (!m_isByFinger || isFigure(there))
        return there;
    for (const qreal reach : {kFinger / 2, kFinger})
        for (const QPointF side :
             {QPointF(1, 0), QPointF(-1, 0), QPointF(0, 1), QPointF(0, -1), QPointF(0.7, 0.7),
              QPointF(-0.7, 0.7), QPointF(0.7, -0.7), QPointF(-0.7, -0.7)})
            if (const Hit near = hitNear(side * reach); isFigure(near))
                return near;
    return there;
}

QString ClusterCanvas::inspection() const
{
    return m_view ? inspectionOf(*m_view, m_selection->current()) : QString();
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
    const QRectF rect = pictureRect();
    m_camera.zoom(factor, rect.contains(about) && !about.isNull() ? about : rect.center(), rect);
    lookAnew();
}

void ClusterCanvas::zoomToFit()
{
    m_camera.reset();
    m_press.reset();
    m_wishes.moved.clear();
    updateLayout();
    update();
}

QRectF ClusterCanvas::labelRect(NodeId server) const
{
    return server.value < m_layout.servers.size()
               ? m_camera.toWidget(m_layout.servers[server.value].label)
               : QRectF();
}

std::vector<QRectF> ClusterCanvas::standing() const
{
    std::vector<QRectF> out{legendIsOpen() ? legendRect() : QRectF(m_legendButton->geometry())};
    const qreal r = m_layout.figureRadius;
    for (const ServerPlace &server : m_layout.servers) {
        out.push_back(m_camera.toWidget({server.centre - QPointF(r, r), QSizeF(2 * r, 2 * r)}));
        out.push_back(m_camera.toWidget(server.label));
    }
    for (const ClientPlace &client : m_layout.clients)
        out.push_back(m_camera.toWidget(client.box));
    for (const QToolButton *button : findChildren<QToolButton *>())
        if (button != m_legendButton && !button->isHidden())
            out.emplace_back(button->geometry());
    return out;
}

std::vector<QLineF> ClusterCanvas::links() const
{
    std::vector<QLineF> out;
    for (std::size_t i = 0; i < m_layout.servers.size(); ++i)
        for (std::size_t j = 0; j < i; ++j)
            out.push_back(m_camera.transform().map(
                QLineF(m_layout.servers[i].centre, m_layout.servers[j].centre)));
    return out;
}

QRectF ClusterCanvas::pictureRect() const
{
    return QRectF(rect()).adjusted(0, 0, 0, -stripHeight(m_theme));
}

void ClusterCanvas::updateLayout()
{
    m_legendInsists = false;
    layOut();
    placeLegendButton();
}

void ClusterCanvas::layOut()
{
    m_wishes.keepFree = m_legendShown ? legendRect() : QRectF();
    m_layout = m_view ? layoutOf(*m_view, pictureRect(), m_theme, m_wishes) : ClusterLayout{};
    if (m_view && m_legendShown && !m_legendInsists && !legendFits()) {
        m_wishes.keepFree = {}; // it stays closed
        m_layout = layoutOf(*m_view, pictureRect(), m_theme, m_wishes);
    }
    lookAnew();
}

/// What stands where on the screen has changed.
void ClusterCanvas::lookAnew()
{
    if (!m_camera.isAtRest() || !m_wishes.moved.empty())
        Q_EMIT rearranged();
    if (!m_press)
        pointAnew();
    update();
}

QRectF ClusterCanvas::legendRect() const
{
    return {QPointF(kLegendMargin, kLegendMargin), m_legendSize};
}

/// Whether the legend would cover nothing that it explains.
bool ClusterCanvas::legendFits() const
{
    const QRectF legend = legendRect();
    for (const ServerPlace &place : m_layout.servers) {
        const qreal r = m_layout.figureRadius;
        const QRectF figure(place.centre.x() - r, place.centre.y() - r, 2 * r, 2 * r);
        if (legend.intersects(figure) || legend.intersects(place.label))
            return false;
    }
    return true;
}

bool ClusterCanvas::legendIsOpen() const
{
    return m_legendShown && (m_legendInsists || legendFits());
}

/// In the legend's corner, or alone in the picture's.
void ClusterCanvas::placeLegendButton()
{
    const bool open = legendIsOpen();
    m_legendButton->setText(open ? QStringLiteral("✕") : tr("Legend"));
    m_legendButton->setToolTip(open ? tr("Hide the legend") : tr("Show the legend"));
    m_legendButton->setAccessibleName(m_legendButton->toolTip());
    m_legendButton->adjustSize();
    m_legendButton->setVisible(m_view != nullptr);
    const int right = kLegendMargin + static_cast<int>(m_legendSize.width());
    const int x = open ? right - m_legendButton->width() - 5 : kLegendMargin;
    m_legendButton->move(x, open ? kLegendMargin + 5 : kLegendMargin);
}

bool ClusterCanvas::isByKeyboard() const
{
    return hasFocus() && m_selection->pointed() == Hit() && !(m_selection->chosen() == Hit());
}

bool ClusterCanvas::isThere(const Hit &what) const
{
    return !rectOf(what).isNull();
}

PaintOptions ClusterCanvas::paintOptions() const
{
    PaintOptions options;
    options.changed = m_changed;
    options.differs = m_differs;
    options.next = m_next;
    if (legendIsOpen())
        options.covered = QRectF(m_camera.toPicture(legendRect().topLeft()),
                                 m_camera.toPicture(legendRect().bottomRight()));
    options.lit = m_selection->lit().endpoints;
    options.litMessages = m_selection->lit().messages;
    options.litLink = m_selection->lit().link;
    const Hit &marked = m_selection->current();
    if (const auto *endpoint = std::get_if<NodeId>(&marked))
        options.hovered = *endpoint;
    else if (const auto *message = std::get_if<MessageHit>(&marked))
        options.hoveredMessage = message->id;
    else if (const auto *link = std::get_if<LinkHit>(&marked))
        options.hoveredLink = *link;
    if (!hasFocus())
        return options;
    const Hit &chosen = m_selection->chosen();
    if (const auto *endpoint = std::get_if<NodeId>(&chosen))
        options.focused = *endpoint;
    else if (const auto *message = std::get_if<MessageHit>(&chosen))
        options.focusedMessage = message->id;
    else if (const auto *link = std::get_if<LinkHit>(&chosen))
        options.focusedLink = *link;
    return options;
}

void ClusterCanvas::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_view) {
        m_picture.paint(painter, size(), *m_view, m_theme, m_layout, paintOptions(),
                        m_camera.transform());
        painter.setTransform(m_camera.transform(), true);
        paintDragged(painter);
        painter.resetTransform();
        if (legendIsOpen())
            m_picture.paintLegend(painter, *m_view, m_theme, legendRect().topLeft());
    } else {
        painter.fillRect(rect(), m_theme.paper);
    }
    paintStripBelow(painter);
    if (m_isPast)
        paintPastFrame(painter);
    if (std::exchange(m_unpainted, false))
        Q_EMIT viewPainted();
}

void ClusterCanvas::paintPastFrame(QPainter &painter) const
{
    const qreal em = m_theme.readingSize();
    const qreal width = em * 0.3;
    painter.setPen(QPen(m_theme.accent, width));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(rect()).adjusted(width / 2, width / 2, -width / 2, -width / 2));
    const QString words = tr("history");
    painter.setFont(m_theme.font(em, true));
    const qreal room = QFontMetricsF(painter.font()).horizontalAdvance(words) + em * 1.4;
    const QRectF sign(this->width() - room, 0, room, em * 1.7);
    painter.fillRect(sign, m_theme.accent);
    painter.setPen(m_theme.paper);
    painter.drawText(sign, Qt::AlignCenter, words);
}

/// Where the hand holds what is dragged; it stands as near to there as there is room.
void ClusterCanvas::paintDragged(QPainter &painter) const
{
    const NodeId *id = m_press && m_press->drags ? std::get_if<NodeId>(&m_press->what) : nullptr;
    if (!id || !m_mouse)
        return;
    QRectF outline = figureOf(m_layout, *m_view, m_view->now, *id);
    outline.moveCenter(m_camera.toPicture(*m_mouse) + m_press->fromMiddle);
    painter.setPen(QPen(m_theme.accent, 1.5, Qt::DashLine));
    painter.setBrush(Qt::NoBrush);
    if (id->isServer())
        painter.drawEllipse(outline);
    else
        painter.drawRoundedRect(outline, 6, 6);
}

/// The state of the cluster; below it what is pointed at or chosen, and what can be done.
void ClusterCanvas::paintStripBelow(QPainter &painter) const
{
    const QRectF strip(0, pictureRect().bottom(), width(), stripHeight(m_theme));
    StripWords words;
    words.aside = m_aside;
    words.headline = QString::fromStdString(m_headline.title);
    words.detail = QString::fromStdString(m_headline.detail);
    if (!m_hint.isEmpty())
        words.detail = m_hint;
    const bool hasBegun = m_view && m_view->now > Instant{};
    if (hasBegun && !m_nextWords.isEmpty())
        words.next = tr("Next: %1").arg(m_nextWords);
    const QString told = inspection();
    const bool drags = m_press && m_press->drags && !(m_press->what == Hit());
    words.detailMatters = drags || !told.isEmpty();
    if (words.detailMatters) {
        words.detail = told;
        words.least = 1;
    }
    if (drags)
        words.acts = QStringList{tr("Release: leave it here"), tr("Esc: put it back")};
    else if (m_isReadOnly)
        words.acts = QStringList{tr("Arrow keys select")};
    else if (words.detailMatters && !m_menu
             && (isByKeyboard() || !(m_selection->pointed() == Hit())))
        words.acts = actWords(*m_view, m_selection->current(), isByKeyboard());
    else if (!words.detailMatters && hasBegun)
        words.acts = QStringList{tr("Click a server to crash it"), tr("Arrow keys select")};
    paintStrip(painter, strip, m_theme, std::move(words));
}

void ClusterCanvas::resizeEvent(QResizeEvent *)
{
    updateLayout();
}

} // namespace flotilla
