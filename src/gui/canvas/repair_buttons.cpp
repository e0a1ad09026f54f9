#include "gui/canvas/repair_buttons.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/words.h"

#include <QEvent>
#include <QToolButton>

namespace flotilla {

namespace {

/// Returns the middle of all links between servers that are cut; nothing if there are none.
std::optional<QPointF> middleOfCuts(const ClusterCanvas &canvas)
{
    const ClusterView &view = *canvas.view();
    QPointF sum;
    int count = 0;
    for (const ServerView &one : view.servers)
        for (const ServerView &other : view.servers) {
            if (one.id >= other.id
                || (view.links.isUp(one.id, other.id) && view.links.isUp(other.id, one.id)))
                continue;
            sum += (canvas.serverRect(one.id).center() + canvas.serverRect(other.id).center()) / 2;
            ++count;
        }
    return count == 0 ? std::nullopt : std::optional(sum / count);
}

} // namespace

RepairButtons::RepairButtons(ClusterCanvas *canvas)
    : QObject(canvas), m_canvas(canvas),
      m_join(add(tr("Heal links"), tr("Restore all links that are cut"), act::Heal{}))
{
    m_join->setObjectName(QStringLiteral("joinButton"));
    canvas->installEventFilter(this);
}

QToolButton *RepairButtons::add(const QString &text, const QString &tip, const Action &action)
{
    auto *button = new QToolButton(m_canvas);
    button->setProperty("repairs", true); // for the style sheet
    button->setText(text);
    button->setToolTip(tip);
    button->setAccessibleName(tip);
    button->setFocusPolicy(Qt::NoFocus); // keys choose the server itself
    button->hide();
    connect(button, &QToolButton::clicked, this,
            [this, action] { Q_EMIT actionRequested(action); });
    return button;
}

bool RepairButtons::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Paint)
        update();
    return QObject::eventFilter(watched, event);
}

void RepairButtons::update()
{
    const ClusterView *view = m_canvas->isReadOnly() ? nullptr : m_canvas->view().get();
    for (const auto &[id, button] : m_restart) {
        const ServerView *server = view ? view->server(id) : nullptr;
        if (!server || server->up)
            button->hide();
    }
    if (!view)
        return m_join->hide();
    for (const ServerView &server : view->servers) {
        if (server.up)
            continue;
        QToolButton *&button = m_restart[server.id];
        if (!button) {
            button = add(tr("Restart"), tr("Restart %1").arg(nameOf(*view, server.id)),
                         act::Restart{{server.id}});
            button->setObjectName(QStringLiteral("restartButton"));
        }
        const QRectF disc = m_canvas->serverRect(server.id);
        place(button, {disc.center().x(), disc.bottom()});
    }
    if (const auto middle = middleOfCuts(*m_canvas))
        place(m_join, *middle);
    else
        m_join->hide();
}

void RepairButtons::place(QToolButton *button, QPointF centre)
{
    QRect rect(QPoint(), button->sizeHint());
    rect.moveCenter(centre.toPoint());
    if (button->geometry() != rect)
        button->setGeometry(rect);
    if (button->isHidden())
        button->show();
}

} // namespace flotilla
