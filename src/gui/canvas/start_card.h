#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace flotilla {

class Commands;
class SessionLink;

/// The welcome card above the event list. It offers to start the run, to open the first lesson, or
/// to ask a question. It appears for a new run on the built-in servers, except for a lesson, and
/// disappears when time starts to run.
class StartCard : public QFrame {
    Q_OBJECT

public:
    StartCard(const SessionLink *session, const Commands *commands, QWidget *parent);

Q_SIGNALS:
    void lessonRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QLabel *m_title;
    QLabel *m_realServersLabel;
    QLabel *m_slowMotionLabel;
    bool m_hasRealServers = false;
    bool m_wasAnnouncedToScreenReader = false;
    QPushButton *m_askButton = nullptr;
};

} // namespace flotilla
