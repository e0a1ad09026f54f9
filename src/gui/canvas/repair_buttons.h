#pragma once

#include "model/action.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// A button on everything that is broken, which repairs it: a server that is down is restarted, cut links
/// are joined again.
class RepairButtons : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
    explicit RepairButtons(ClusterCanvas *canvas);

Q_SIGNALS:
    void actionRequested(const flotilla::Action &action);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void update();
    QToolButton *add(const QString &text, const QString &tip);
    void place(QToolButton *button, std::initializer_list<QPointF> centres);

    ClusterCanvas *m_canvas;
    std::map<NodeId, QToolButton *> m_restart; ///< by server
    QToolButton *m_join;
};

} // namespace flotilla
