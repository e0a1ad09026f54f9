#pragma once

#include "model/view.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Shows a "+" button at the end of the log of each leader that is neither paused nor blocked by
/// its disk. The button gives that leader a command directly, without a client.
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

/// Returns a hint that points the user to the "+" button, if a client's commands are queued while
/// no majority of servers is running and connected. Returns "" otherwise, and if the leader has no
/// such button.
[[nodiscard]] QString appendButtonHint(const ClusterCanvas &canvas);

} // namespace flotilla
