#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace flotilla {

class Commands;
class SessionLink;

/// The welcome card above the event list, shown until time starts to run. It offers to start the
/// run, to open the first lesson, or to ask a question.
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
