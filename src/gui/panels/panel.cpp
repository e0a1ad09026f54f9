#include "gui/panels/panel.h"

namespace flotilla {

Panel::Panel(SessionLink *session, Selection *selection, Commands *commands, QWidget *parent)
    : QWidget(parent), m_session(session), m_selection(selection), m_commands(commands)
{
    connect(session, &SessionLink::aboutToSwitch, this,
            [this](const Snapshot &, bool isOtherRun) { isOtherRun ? beginRun() : beginBranch(); });
    connect(session, &SessionLink::frameChanged, this, [this](const Snapshot &snapshot) {
        if (snapshot.view && gathers())
            showSnapshot(snapshot);
    });
    connect(session, &SessionLink::textsChanged, this, [this](const Snapshot &snapshot) {
        if (snapshot.view && !gathers() && isVisible())
            showSnapshot(snapshot);
    });
}

void Panel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (const Snapshot snapshot = shown(); snapshot.view && !gathers())
        showSnapshot(snapshot);
}

} // namespace flotilla
