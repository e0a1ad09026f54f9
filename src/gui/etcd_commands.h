#pragma once

#include <utility>

#include "gui/commands.h"
#include "gui/selection.h"
#include "session/session_link.h"

namespace flotilla {

class RunOpener;

/// The commands that start or watch an etcd cluster, hold its messages, and keep marks.
class EtcdCommands : public QObject {
    Q_OBJECT

public:
    EtcdCommands(SessionLink *session, Commands *commands, Selection *selection, RunOpener *opener,
                 QWidget *window);

private:
    void setSelectionHeld(bool held);
    void updateCommands();

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
};

} // namespace flotilla
