#include "gui/canvas/view_switch.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/input/commands.h"

#include <QEvent>
#include <QToolButton>

namespace flotilla {

ViewSwitch::ViewSwitch(ClusterCanvas *canvas)
    : QObject(canvas), m_canvas(canvas),
      m_showDiagramAction((*canvas->commands())[CommandId::ShowSpacetime]),
      m_stageButton(addButton(tr("Stage"), false)),
      m_messagesButton(addButton(tr("Messages"), true))
{
    m_stageButton->setToolTip(tr("Show the servers and their logs"));
    connect(m_showDiagramAction, &QAction::changed, this, &ViewSwitch::reserveSpace);
    connect(canvas, &ClusterCanvas::laidOut, this, &ViewSwitch::placeButtons);
    canvas->installEventFilter(this);
    reserveSpace();
}

QToolButton *ViewSwitch::addButton(const QString &text, bool showsMessages)
{
    auto *button = new QToolButton(m_canvas);
    button->setObjectName(showsMessages ? QStringLiteral("messagesButton")
                                        : QStringLiteral("stageButton"));
    button->setText(text);
    button->setAccessibleName(text);
    button->setCheckable(true);
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QToolButton::clicked, this, [this, showsMessages] {
        m_showDiagramAction->setChecked(showsMessages);
        m_canvas->setFocus(Qt::OtherFocusReason);
        placeButtons();
    });
    return button;
}

/// Reserves space for the buttons again when the canvas is shown or receives a LayoutRequest. Qt
/// sends that event when the font or style of a button has changed.
bool ViewSwitch::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        reserveSpace();
    return QObject::eventFilter(watched, event);
}

void ViewSwitch::reserveSpace()
{
    m_messagesButton->setToolTip(m_showDiagramAction->toolTip());
    m_canvas->setSwitchButton(
        m_showDiagramAction->isVisible()
            ? m_stageButton->sizeHint().expandedTo(m_messagesButton->sizeHint())
            : QSize());
    placeButtons();
}

void ViewSwitch::placeButtons()
{
    const QRect room = m_canvas->stage().viewSwitch.toRect();
    const int width = m_canvas->options().switchButton.width();
    const bool hasBoth = room.width() > width;
    for (QToolButton *button : {m_stageButton, m_messagesButton}) {
        const bool isCurrent = m_showDiagramAction->isChecked() == (button == m_messagesButton);
        button->setChecked(isCurrent);
        button->setGeometry(button == m_stageButton ? room.left() : room.right() + 1 - width,
                            room.top(), width, room.height());
        button->setVisible(!room.isEmpty() && (hasBoth || !isCurrent));
    }
}

} // namespace flotilla
