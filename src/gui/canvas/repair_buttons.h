#pragma once

#include "model/action.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// A button on everything that is broken, which repairs it: a server that is down is restarted, cut links
/// are joined again, held messages are released. A zoomed picture gets the way back.
class RepairButtons : public QObject {
    Q_OBJECT

public:
    /// The canvas's child.
    explicit RepairButtons(ClusterCanvas *canvas);

    /// Hides the button for held messages, as in a lesson that delivers them itself. The short
    /// button for Heal leaves its room to the lesson's labels.
    void setScripted(bool isScripted) { m_isScripted = isScripted; }

Q_SIGNALS:
    void actionRequested(const flotilla::Action &action);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void update();
    void placeWayBack();
    QToolButton *add(const QString &text, const QString &tip);
    void placeInCorner(QToolButton *button, bool isNeeded);
    void place(QToolButton *button, std::initializer_list<QPointF> centres);

    ClusterCanvas *m_canvas;
    std::map<NodeId, QToolButton *> m_restart; ///< by server
    QToolButton *m_join;
    QToolButton *m_shortJoin; ///< where that one has no room
    QToolButton *m_release;
    QToolButton *m_whole;
    bool m_isScripted = false;
};

} // namespace flotilla
