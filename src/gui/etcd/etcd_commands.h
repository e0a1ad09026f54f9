#pragma once

#include <utility>

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "session/session_link.h"

namespace flotilla {

class RunOpener;

/// Implements the commands that start or watch an etcd cluster, hold its messages, and keep or
/// restore marks. A mark is a copy of the members' data that the user can go back to.
class EtcdCommands : public QObject {
    Q_OBJECT

public:
    EtcdCommands(SessionLink *session, Commands *commands, Selection *selection, RunOpener *opener,
                 QWidget *window);

private:
    /// Holds or releases the selected link or message. Releasing a message delivers it.
    void setSelectionHeld(bool held);
    void updateCommands();

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
};

} // namespace flotilla
