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

    /// In a lesson, the short button for Heal leaves its room to the lesson's labels. While the
    /// lesson `deliversMessages` itself, the button for held messages is hidden.
    void setScripted(bool isLesson, bool deliversMessages)
    {
        m_isScripted = isLesson;
        m_deliversMessages = deliversMessages;
    }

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
    bool m_deliversMessages = false;
};

} // namespace flotilla
