#include "gui/canvas/cut_tool.h"

#include "gui/base/keyboard.h"
#include "gui/base/words.h"
#include "gui/canvas/canvas_strip.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/key_texts.h"
#include "model/sides.h"
#include "picture/geometry.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <iterator>

namespace flotilla {

namespace {

constexpr qreal kMinCutLength = 40; ///< In pixels. A shorter drag is treated as accidental.

} // namespace

std::array<std::vector<NodeId>, 2> serversOnEachSide(const QLineF &line,
                                                     const std::vector<QPointF> &servers)
{
    const QPointF right = rightOf(line.p2() - line.p1());
    std::array<std::vector<NodeId>, 2> sides;
    for (std::size_t i = 0; i < servers.size(); ++i)
        sides[QPointF::dotProduct(right, servers[i] - line.p1()) < 0 ? 0 : 1].push_back(
            Names::serverId(i));
    if (sides[0].empty() || sides[1].empty())
        return {};
    return sides;
}

CutTool::CutTool(ClusterCanvas *canvas)
    : QWidget(canvas), m_canvas(canvas), m_cutButton(addButton(tr("Cut here"), "cutHereButton")),
      m_cancelButton(addButton(tr("Cancel"), "cancelCutButton"))
{
    connect(m_cutButton, &QToolButton::clicked, this, &CutTool::cutAlongLine);
    connect(m_cancelButton, &QToolButton::clicked, this, &QWidget::hide);
    connect(canvas, &ClusterCanvas::laidOut, this, [this] {
        if (isVisible())
            proposeLine(m_firstCutOffServer);
    });
    setMouseTracking(true);
    setContextMenuPolicy(Qt::PreventContextMenu);
    setObjectName(QStringLiteral("cutTool"));
    setProperty("holdsTime", true); // See UserChoiceWatcher.
    setAccessibleName(tr("Partition the cluster"));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::CrossCursor);
    hide();
}

QToolButton *CutTool::addButton(const QString &text, const char *name)
{
    auto *button = new QToolButton(this);
    button->setObjectName(QLatin1StringView(name));
    button->setProperty("repairs", true); // The style sheet selects by this property.
    button->setText(text);
    button->setAccessibleName(text);
    button->setCursor(Qt::PointingHandCursor);
    button->setFocusPolicy(Qt::NoFocus); // The keyboard uses Enter and Esc instead.
    return button;
}

bool CutTool::isOnCutLine(QPointF point) const
{
    constexpr qreal kReach = 12;
    return passes(m_cutLine, boxAround(point, {1, 1}), kReach);
}

void CutTool::open()
{
    if (serverCentres().size() < 2)
        return;
    const ServerView *leader = m_canvas->view()->leader();
    proposeLine(leader != nullptr ? leader->id.value : 0);
    show();
    raise();
    setFocus(Qt::OtherFocusReason);
}

std::vector<QPointF> CutTool::serverCentres() const
{
    std::vector<QPointF> centres;
    const std::size_t count = m_canvas->view() ? m_canvas->view()->servers.size() : 0;
    centres.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
        centres.push_back(m_canvas->serverRect(Names::serverId(i)).center());
    return centres;
}

void CutTool::proposeLine(int first)
{
    const std::vector<QPointF> centres = serverCentres();
    const int count = static_cast<int>(centres.size());
    if (count < 2)
        return hide(); // A run with fewer servers was opened while the tool was open.
    m_firstCutOffServer = (first % count + count) % count;
    const auto centreOf = [&](int place) {
        return centres[static_cast<std::size_t>((m_firstCutOffServer + place) % count)];
    };
    // The line cuts off `some` servers: about half of them, but never more than half. With a
    // smaller group, the line could lie near the edge of a crowded ring. There would be no room
    // there to draw the partition and its label.
    const int some = std::max(std::min(2, count / 2), (count - 1) / 2);
    const QLineF across((centreOf(0) + centreOf(some - 1)) / 2,
                        (centreOf(some) + centreOf(count - 1)) / 2);
    const QPointF middle = across.center();
    const QLineF normal = across.normalVector().unitVector();
    const QSizeF room = m_canvas->stage().circle.rect.size();
    const QPointF way = (normal.p2() - normal.p1()) * std::min(room.width(), room.height()) * 0.5;
    m_cutLine = QLineF(middle - way, middle + way);
    setGeometry(m_canvas->rect());
    QRect button(QPoint(), m_cutButton->sizeHint());
    button.moveCenter(middle.toPoint());
    m_cutButton->setGeometry(button);
    m_cutButton->show();
    button.setSize(m_cancelButton->sizeHint());
    button.moveBottomRight(m_canvas->stage().foot.toRect().bottomRight());
    m_cancelButton->setGeometry(button);
    setAccessibleDescription(sidesWords());
    update();
}

QString CutTool::sidesWords() const
{
    QStringList parts;
    for (const std::vector<NodeId> &side : serversOnEachSide(m_cutLine, serverCentres())) {
        QStringList names;
        for (const NodeId id : side)
            names << nameOf(*m_canvas->view(), id);
        parts << names.join(u' ');
    }
    return parts.front().isEmpty() ? QString() : parts.join(QStringLiteral("  |  "));
}

void CutTool::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const std::vector<QPointF> centres = serverCentres();
    const std::array<std::vector<NodeId>, 2> sides = serversOnEachSide(m_cutLine, centres);
    painter.setPen(QPen(m_theme.accent, 1.5));
    for (const NodeId from : sides[0])
        for (const NodeId to : sides[1])
            if (QPointF at;
                QLineF(centres[from.value], centres[to.value]).intersects(m_cutLine, &at)
                == QLineF::BoundedIntersection)
                painter.drawEllipse(at, 4, 4);
    painter.setPen(QPen(m_theme.accent, 2, Qt::DashLine, Qt::RoundCap));
    painter.drawLine(m_cutLine);

    const QString sidesText = sidesWords();
    const QString text =
        (sidesText.isEmpty() ? tr("The line has all servers on one side.") : sidesText)
        + QStringLiteral(" · ")
        + (isTouchInUse() ? tr("Tap the line to cut there, or draw another line")
           : m_isUserDrawingLine
               ? tr("Release the mouse to cut the links; Esc cancels")
               : withKeys(tr("Click the line or press {key:Return} to cut there, or draw "
                             "another line. ← → turn it")));
    const StageLayout &stage = m_canvas->stage();
    painter.fillRect(stage.foot, m_theme.paper);
    StageFoot().paint(painter, stage.foot.adjusted(0, 0, -m_cancelButton->width() - stage.em, 0),
                      m_theme, stage.em, {text, true, {}});
}

void CutTool::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton) {
        hide();
        return;
    }
    m_pressPosition = event->position();
}

void CutTool::mouseMoveEvent(QMouseEvent *event)
{
    const QPointF at = event->position();
    setCursor(!m_pressPosition && isOnCutLine(at) ? Qt::PointingHandCursor : Qt::CrossCursor);
    if (!m_pressPosition
        || (!m_isUserDrawingLine
            && distance(*m_pressPosition, at) < QApplication::startDragDistance()))
        return;
    m_isUserDrawingLine = true;
    m_cutButton->hide();
    m_cutLine = {*m_pressPosition, at};
    update();
}

void CutTool::mouseReleaseEvent(QMouseEvent *event)
{
    if (!std::exchange(m_pressPosition, std::nullopt))
        return;
    if (std::exchange(m_isUserDrawingLine, false) ? m_cutLine.length() >= kMinCutLength
                                                  : isOnCutLine(event->position()))
        cutAlongLine();
    else
        proposeLine(m_firstCutOffServer);
}

void CutTool::cutAlongLine()
{
    const std::array<std::vector<NodeId>, 2> sides = serversOnEachSide(m_cutLine, serverCentres());
    if (sides[0].empty())
        return update(); // The footer explains that all servers are on one side.
    // Subdivide the groups of an existing partition, so that the new cut does not reconnect them.
    const std::vector<NodeSet> before = partitionOf(*m_canvas->view());
    std::vector<std::vector<NodeId>> groups;
    for (std::vector<NodeId> rest : sides) {
        for (const NodeSet old : before) {
            const auto isOfOld = [old](NodeId id) { return old.contains(id); };
            std::ranges::copy_if(rest, std::back_inserter(groups.emplace_back()), isOfOld);
            std::erase_if(rest, isOfOld);
        }
        groups.push_back(std::move(rest));
    }
    std::erase_if(groups, [](const auto &group) { return group.empty(); });
    hide();
    Q_EMIT partitionRequested(groups);
}

KeyClaim CutTool::claimOf(const QKeyEvent &key, const KeyContext & /*context*/) const
{
    const int plain = plainKeyOf(key);
    return isArrowKey(plain) || isEnterKey(plain) || plain == Qt::Key_Escape ? KeyClaim::Take
                                                                             : KeyClaim::Usual;
}

void CutTool::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return cutAlongLine();
    case Qt::Key_Escape:
        return hide();
    case Qt::Key_Left:
    case Qt::Key_Up:
        return proposeLine(m_firstCutOffServer - 1);
    case Qt::Key_Right:
    case Qt::Key_Down:
        return proposeLine(m_firstCutOffServer + 1);
    default:
        return QWidget::keyPressEvent(event);
    }
}

void CutTool::focusOutEvent(QFocusEvent *event)
{
    if (isVisible() && event->reason() != Qt::ActiveWindowFocusReason
        && event->reason() != Qt::PopupFocusReason) {
        hide();
        Q_EMIT abandoned();
    }
    QWidget::focusOutEvent(event);
}

void CutTool::hideEvent(QHideEvent *event)
{
    m_isUserDrawingLine = false;
    m_pressPosition.reset();
    QWidget::hideEvent(event);
    Q_EMIT closed();
}

} // namespace flotilla
