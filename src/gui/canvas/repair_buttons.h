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
    void setLessonState(bool isLesson, bool deliversMessages)
    {
        m_isLesson = isLesson;
        m_lessonDeliversMessages = deliversMessages;
    }

Q_SIGNALS:
    void actionRequested(const flotilla::Action &action);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void updateButtons();
    void placeZoomResetButton();
    QToolButton *addButton(const QString &text, const QString &tip);
    void placeInCorner(QToolButton *button, bool isNeeded);
    void placeAtBestCentre(QToolButton *button, std::initializer_list<QPointF> centres);

    ClusterCanvas *m_canvas;
    std::map<NodeId, QToolButton *> m_restartButtons; ///< by server
    QToolButton *m_healButton;
    QToolButton *m_shortHealButton; ///< where that one has no room
    QToolButton *m_releaseMessagesButton;
    QToolButton *m_zoomResetButton;
    bool m_isLesson = false;
    bool m_lessonDeliversMessages = false;
};

} // namespace flotilla
