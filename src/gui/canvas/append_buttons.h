#pragma once

#include "model/view.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// A "+" at the end of each leader's log, which gives that leader a command without a client.
class AppendButtons : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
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

/// Returns a hint at the "+" while a client's commands wait behind one that no leader can commit;
/// else "".
[[nodiscard]] QString appendButtonHint(const ClusterCanvas &canvas);

} // namespace flotilla
