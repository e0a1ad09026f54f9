#include "gui/canvas/append_buttons.h"

#include "explain/headline.h"
#include "gui/base/words.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/commands.h"
#include "model/working_leader.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace flotilla {

namespace {

/// A button that scales its "+" sign to the log cell that it covers, regardless of the font size.
class PlusButton : public QToolButton {
public:
    explicit PlusButton(ClusterCanvas *canvas) : QToolButton(canvas), m_canvas(canvas)
    {
        setAttribute(Qt::WA_NoMousePropagation);
    }

    [[nodiscard]] QSize sizeHint() const override { return size(); }

protected:
    /// Sends a Leave event to the canvas when the mouse enters the button. The canvas then stops
    /// treating the log row under the button as hovered.
    void enterEvent(QEnterEvent *event) override
    {
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(parent(), &leave);
        QToolButton::enterEvent(event);
    }

    void paintEvent(QPaintEvent * /*event*/) override
    {
        const Theme &theme = m_canvas->theme();
        const QRectF box = QRectF(rect()).adjusted(1.5, 1, -1, -1);
        const qreal side = std::min(box.width(), box.height());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(theme.accent, hasFocus() ? 2.5 : 1.2));
        painter.setBrush(underMouse() ? theme.accent : theme.panel);
        painter.drawRoundedRect(box, side * 0.14, side * 0.14);
        const qreal half = std::max(3.0, side * 0.16);
        painter.setPen(QPen(underMouse() ? theme.panel : theme.accent, std::max(1.5, half * 0.35)));
        for (const QPointF arm : {QPointF(half, 0), QPointF(0, half)})
            painter.drawLine(box.center() - arm, box.center() + arm);
    }

private:
    const ClusterCanvas *m_canvas;
};

/// Returns the rectangle of a server's "+" button, or an empty rectangle if the server gets no
/// button.
QRect appendButtonRect(const ClusterCanvas &canvas, const ServerView *server)
{
    if (server == nullptr || !server->leads() || server->paused || server->isBlocked()
        || !(*canvas.commands())[CommandId::GiveCommand]->isVisible())
        return {};
    const QRectF cell = canvas.freeCellOf(*server);
    return canvas.pictureRect().contains(cell) ? cell.toRect() : QRect();
}

/// True if some running voter can reach enough running servers to form a majority of the voters. A
/// joint configuration needs a majority of both the old and the new voters.
bool hasRunningMajority(const ClusterView &view)
{
    const auto reachesMajority = [&](NodeId id) {
        return view.isMajority(reachableServersOf(id, view.servers, view.links));
    };
    return !(runningAmong(view.servers) & view.voters).where(reachesMajority).empty();
}

} // namespace

AppendButtons::AppendButtons(ClusterCanvas *canvas) : QObject(canvas), m_canvas(canvas)
{
    canvas->installEventFilter(this);
}

bool AppendButtons::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Paint)
        placeButtons();
    return QObject::eventFilter(watched, event);
}

void AppendButtons::placeButtons()
{
    const ClusterView *view = m_canvas->view().get();
    if (view != nullptr)
        for (const ServerView &server : view->servers)
            if (server.leads() && !m_buttons.contains(server.id))
                m_buttons[server.id] = addButton(server.id);
    for (const auto &[id, button] : m_buttons) {
        const QRect rect =
            view != nullptr ? appendButtonRect(*m_canvas, view->server(id)) : QRect();
        if (rect.isEmpty()) {
            if (button->hasFocus())
                m_canvas->setFocus(Qt::OtherFocusReason);
            button->hide();
            continue;
        }
        const QString words = tr("Give %1 a command, without a client").arg(nameOf(*view, id));
        if (words != button->accessibleName()) {
            button->setAccessibleName(words);
            button->setToolTip(words);
        }
        button->setFixedSize(rect.size());
        button->move(rect.topLeft());
        button->show();
    }
}

QToolButton *AppendButtons::addButton(NodeId leader)
{
    auto *button = new PlusButton(m_canvas);
    button->setObjectName(QStringLiteral("appendButton"));
    button->setFocusPolicy(Qt::TabFocus);
    button->setCursor(Qt::PointingHandCursor);
    QWidget::setTabOrder(m_canvas, button);
    connect(button, &QToolButton::clicked, this,
            [this, leader] { Q_EMIT commandRequested(leader); });
    return button;
}

QString appendButtonHint(const ClusterCanvas &canvas)
{
    const ClusterView *view = canvas.view().get();
    if (view == nullptr)
        return {};
    const auto stuck = std::ranges::find_if(
        view->clients, [](const ClientView &client) { return client.status.waiting > 0; });
    if (stuck == view->clients.end() || hasRunningMajority(*view)
        || appendButtonRect(canvas, view->leader()).isEmpty())
        return {};
    return AppendButtons::
        tr("Further commands wait at %1. Click + in the log of %2 to give it commands directly.")
            .arg(nameOf(*view, stuck->id), nameOf(*view, view->leader()->id));
}

} // namespace flotilla
