#pragma once

#include "model/view.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Shows a "+" button in the free cell at the end of a leader's log. The button gives that leader a
/// command directly, without a client. The button is not always shown. For example, it is hidden
/// while the leader is paused or blocked by its disk.
class AppendButtons : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    explicit AppendButtons(ClusterCanvas *canvas);

Q_SIGNALS:
    void commandRequested(flotilla::NodeId leader);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void placeButtons();
    QToolButton *addButton(NodeId leader);

    ClusterCanvas *m_canvas;
    std::map<NodeId, QToolButton *> m_buttons;
};

/// Returns a hint that points the user to the leader's "+" button. The hint applies when commands
/// are queued at a client and no majority of the voters is running and connected. Returns "" in
/// other cases, and also if the newest leader has no such button.
[[nodiscard]] QString appendButtonHint(const ClusterCanvas &canvas);

} // namespace flotilla
