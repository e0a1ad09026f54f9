#pragma once

#include "model/action.h"
#include "model/view.h"

#include <QObject>

#include <map>

class QToolButton;

namespace flotilla {

class ClusterCanvas;

/// Shows buttons on the canvas that repair faults: they restart or resume a server, heal cut links,
/// or release held messages. While the picture is zoomed, a further button resets the zoom.
class RepairButtons : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent.
    explicit RepairButtons(ClusterCanvas *canvas);

    /// Hides the buttons that would disturb a lesson. If `isLesson` is true, the short "Heal"
    /// button is hidden to leave room for the lesson's labels. If `deliversMessages` is true, the
    /// lesson delivers the held messages itself, so "Release all" is hidden.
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
    QToolButton *buttonFor(const ServerView &server);
    void placeInCorner(QToolButton *button, bool isNeeded);
    void placeAtBestCentre(QToolButton *button, std::initializer_list<QPointF> centres);

    ClusterCanvas *m_canvas;
    std::map<NodeId, QToolButton *> m_restartButtons;
    std::map<NodeId, QToolButton *> m_resumeButtons;
    QToolButton *m_healButton;
    /// Replaces m_healButton if that button does not fit, except in a lesson. Its label is shorter.
    QToolButton *m_shortHealButton;
    QToolButton *m_releaseMessagesButton;
    QToolButton *m_zoomResetButton;
    bool m_isLesson = false;
    bool m_lessonDeliversMessages = false;
};

} // namespace flotilla
