#pragma once

#include <utility>

#include "gui/commands.h"
#include "gui/selection.h"
#include "session/run_request.h"
#include "session/snapshot.h"

namespace flotilla {

class RunOpener;

/// The commands that start or watch an etcd cluster, hold its messages, and keep marks.
class EtcdCommands : public QObject {
    Q_OBJECT

public:
    EtcdCommands(Commands *commands, Selection *selection, RunOpener *opener, QWidget *window);

    void showSnapshot(const Snapshot &snapshot);

Q_SIGNALS:
    void stageCalled(const flotilla::StageCall &call);

private:
    void hold(bool held);
    void update();

    Commands *m_commands;
    Selection *m_selection;
    std::shared_ptr<const ClusterView> m_live; ///< null while the history is shown
    std::vector<std::pair<NodeId, NodeId>> m_heldLinks;
    int m_marks = 0;
};

} // namespace flotilla
