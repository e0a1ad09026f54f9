#include "gui/canvas/repair_buttons.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/input/commands.h"
#include "model/sides.h"
#include "picture/geometry.h"
#include "picture/stage/set_shapes.h"

#include <QEvent>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

bool hasCutLinks(const ClusterView &view)
{
    for (const ServerView &one : view.servers)
        for (const ServerView &other : view.servers)
            if (one.id != other.id && !view.links.isUp(one.id, other.id))
                return true;
    return false;
}

/// Returns how many links pass through or close to `box`. The first number counts links between
/// servers, and the second counts links between a server and a client.
std::pair<int, int> countLinksCrossing(const ClusterLayout &circle, const QRectF &box)
{
    const std::size_t servers = circle.servers.size();
    std::pair<int, int> lanes;
    for (std::size_t one = 0; one < servers; ++one)
        for (std::size_t other = one + 1; other < servers + circle.clients.size(); ++other) {
            const NodeId to =
                other < servers ? Names::serverId(other) : Names::clientId(other - servers);
            if (passes(circle.linkLine(Names::serverId(one), to), box, circle.message.across * 2.2))
                ++(other < servers ? lanes.first : lanes.second);
        }
    return lanes;
}

} // namespace

RepairButtons::RepairButtons(ClusterCanvas *canvas)
    : QObject(canvas), m_canvas(canvas),
      m_healButton(addButton(Commands::nameOf((*canvas->commands())[CommandId::HealAll]),
                             (*canvas->commands())[CommandId::HealAll]->statusTip())),
      m_shortHealButton(addButton(tr("Heal"), m_healButton->toolTip())),
      m_releaseMessagesButton(
          addButton(tr("Release all"), tr("Stop holding messages, and let them arrive"))),
      m_zoomResetButton(addButton(Commands::nameOf((*canvas->commands())[CommandId::ZoomToFit]),
                                  (*canvas->commands())[CommandId::ZoomToFit]->statusTip()))
{
    connect(m_zoomResetButton, &QToolButton::clicked, canvas, &ClusterCanvas::showWholeCluster);
    m_zoomResetButton->setObjectName(QStringLiteral("wholeButton"));
    connect(m_releaseMessagesButton, &QToolButton::clicked, this,
            [this] { Q_EMIT actionRequested(act::Net{}); });
    m_releaseMessagesButton->setObjectName(QStringLiteral("releaseButton"));
    for (QToolButton *join : {m_healButton, m_shortHealButton}) {
        connect(join, &QToolButton::clicked, (*canvas->commands())[CommandId::HealAll],
                &QAction::trigger);
        join->setObjectName(QStringLiteral("joinButton"));
    }
    canvas->installEventFilter(this);
}

QToolButton *RepairButtons::addButton(const QString &text, const QString &tip)
{
    auto *button = new QToolButton(m_canvas);
    button->setProperty("repairs", true); // The style sheet selects by this property.
    button->setText(text);
    button->setToolTip(tip);
    button->setAccessibleName(tip);
    // These buttons are for the mouse. A keyboard user restarts a server by selecting it.
    button->setFocusPolicy(Qt::NoFocus);
    button->hide();
    return button;
}

/// Returns the Restart button of a crashed server, or else its Resume button.
QToolButton *RepairButtons::buttonFor(const ServerView &server)
{
    QToolButton *&button = (server.up ? m_resumeButtons : m_restartButtons)[server.id];
    if (!button) {
        button = addButton(server.up ? tr("Resume") : tr("Restart"), {});
        button->setObjectName(server.up ? QStringLiteral("resumeButton")
                                        : QStringLiteral("restartButton"));
        const Action action =
            server.up ? Action(act::Resume{server.id}) : Action(act::Restart{{server.id}});
        connect(button, &QToolButton::clicked, this,
                [this, action] { Q_EMIT actionRequested(action); });
    }
    // The button outlives the run, and the next run may give the server another name.
    const QString tip =
        (server.up ? tr("Resume %1") : tr("Restart %1")).arg(QString::fromStdString(server.name));
    if (button->toolTip() != tip) {
        button->setToolTip(tip);
        button->setAccessibleName(tip);
    }
    return button;
}

bool RepairButtons::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Paint)
        updateButtons();
    return QObject::eventFilter(watched, event);
}

/// Shows the button that resets the zoom, if the picture is zoomed. The button is always at the top
/// right, because no corner of a zoomed picture is sure to be free.
void RepairButtons::placeZoomResetButton()
{
    QRect rect(QPoint(), m_zoomResetButton->sizeHint());
    rect.moveTopRight(m_canvas->stage().body.topRight().toPoint());
    m_zoomResetButton->setGeometry(rect);
    m_zoomResetButton->setVisible(m_canvas->isZoomed());
}

void RepairButtons::updateButtons()
{
    placeZoomResetButton();
    const ClusterView *view =
        m_canvas->isReadOnly() || m_canvas->diagram() ? nullptr : m_canvas->view().get();
    for (const auto &[id, button] : m_restartButtons) {
        const ServerView *server = view ? view->server(id) : nullptr;
        if (!server || server->up)
            button->hide();
    }
    for (const auto &[id, button] : m_resumeButtons) {
        const ServerView *server = view ? view->server(id) : nullptr;
        if (!server || !server->up || !server->paused)
            button->hide();
    }
    placeInCorner(m_healButton, view && hasCutLinks(*view));
    placeInCorner(m_shortHealButton,
                  view && !m_isLesson && m_healButton->isHidden() && hasCutLinks(*view));
    placeInCorner(m_releaseMessagesButton, view && !m_lessonDeliversMessages
                                               && view->links.isManual()
                                               && !view->inFlight.empty());
    if (!view)
        return;
    for (const ServerView &server : view->servers) {
        if (server.up && !server.paused)
            continue;
        QToolButton *button = buttonFor(server);
        const QRectF disc = m_canvas->serverRect(server.id);
        const QPointF centre = disc.center();
        const QPointF down(0, (disc.height() + button->sizeHint().height()) / 2 - 2);
        const QPointF right((disc.width() + button->sizeHint().width()) / 2 + 1, 0);
        placeAtBestCentre(button, {centre + down, centre - down, centre + right, centre - right,
                                   centre + down + right / 2, centre + down - right / 2,
                                   centre - down + right / 2, centre - down - right / 2});
    }
}

void RepairButtons::placeInCorner(QToolButton *button, bool isNeeded)
{
    if (!isNeeded)
        return button->hide();
    const QPointF half(button->sizeHint().width() / 2.0 + 1, button->sizeHint().height() / 2.0 + 1);
    const QRectF corners =
        m_canvas->stage().circle.rect.adjusted(half.x(), half.y(), -half.x(), -half.y());
    placeAtBestCentre(button, {corners.topRight(), corners.topLeft(), corners.bottomRight(),
                               corners.bottomLeft()});
}

/// Shows `button` at the best of the candidate `centres`. A candidate is ruled out if the button
/// would leave the picture, or cover a server, a client, the log table or another button. A visible
/// button that is already at one of the remaining candidates stays there. Otherwise the button
/// avoids, in order of priority: the lines that mark a partition, links between servers, and links
/// to clients.
///
/// If every position is ruled out, the button is hidden. The user can still click the server or use
/// the context menu.
void RepairButtons::placeAtBestCentre(QToolButton *button, std::initializer_list<QPointF> centres)
{
    const ClusterView &view = *m_canvas->view();
    QRect rect(QPoint(), button->sizeHint());
    const bool isInCorner =
        button == m_healButton || button == m_shortHealButton || button == m_releaseMessagesButton;
    const auto covers = [&](const auto &endpoint) {
        const QRectF figure = m_canvas->rectOf(endpoint.id);
        const qreal radius = figure.width() / 2;
        return endpoint.id.isServer()
                   ? distance(rect, figure.center()) < (isInCorner ? radius * 1.4 : radius - 3)
                   : figure.intersects(rect);
    };
    const auto coversButton = [&](const QToolButton *other) {
        return other != button && !other->isHidden() && other->geometry().intersects(rect);
    };
    QRect best;
    std::pair<bool, std::pair<int, int>> fewest;
    for (const QPointF &centre : centres) {
        // QRect::moveCenter() is up to a pixel off, which can push a button onto its own server.
        rect.moveTopLeft((centre - QPointF(rect.width(), rect.height()) / 2).toPoint());
        if (!m_canvas->pictureRect().contains(rect) || m_canvas->stage().table.rect.intersects(rect)
            || std::ranges::any_of(view.servers, covers)
            || std::ranges::any_of(view.clients, covers)
            || std::ranges::any_of(
                m_canvas->findChildren<QToolButton *>(Qt::FindDirectChildrenOnly), coversButton))
            continue;
        if (!button->isHidden() && rect == button->geometry())
            return; // A visible button stays in place, even if a better position is now free.
        const ClusterLayout &circle = m_canvas->stage().circle;
        const QRectF box = m_canvas->onStage(rect);
        const auto isCovered = [&](const Wall &wall) {
            return !wall.line.isNull() && passes(wall.line, box, 4);
        };
        const std::pair covered(
            std::ranges::any_of(wallsBetween(circle, partitionOf(view)), isCovered),
            countLinksCrossing(circle, box));
        if (best.isNull() || covered < fewest) {
            best = rect;
            fewest = covered;
        }
    }
    if (!best.isNull())
        button->setGeometry(best);
    button->setVisible(!best.isNull());
}

} // namespace flotilla
