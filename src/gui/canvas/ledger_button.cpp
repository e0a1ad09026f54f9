#include "gui/canvas/ledger_button.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/widgets/plain_tip.h"

#include <QEvent>
#include <QPainter>

namespace flotilla {

LedgerButton::LedgerButton(ClusterCanvas *canvas) : QToolButton(canvas), m_canvas(canvas)
{
    setObjectName(QStringLiteral("ledgerButton"));
    setAccessibleName(tr("Show the rows of leader_logs.db"));
    setAccessibleDescription(tr("Flotilla records the leaders' commits in this file for you. It is "
                                "no part of Raft, in which each server has only its own log."));
    setToolTip(plainTip(accessibleDescription() + u' ' + tr("Click to see its rows.")));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    hide();
    canvas->installEventFilter(this);
}

bool LedgerButton::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Paint) {
        const QRect title = m_canvas->ledgerTitleRect().toRect();
        const bool isShown = !title.isEmpty() && m_canvas->pictureRect().contains(title.center());
        if (isShown) {
            setFixedSize(title.size());
            move(title.topLeft());
        } else if (hasFocus()) {
            m_canvas->setFocus(Qt::OtherFocusReason);
        }
        setVisible(isShown);
    }
    return QToolButton::eventFilter(watched, event);
}

/// Draws only an outline for hover and focus, because the canvas draws the title itself.
void LedgerButton::paintEvent(QPaintEvent * /*event*/)
{
    if (!hasFocus() && !underMouse())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_canvas->theme().accent, hasFocus() ? 2 : 1));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
}

} // namespace flotilla
