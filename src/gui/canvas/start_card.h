#pragma once

#include "gui/widgets/fitted_area.h"

class QLabel;
class QPushButton;

namespace flotilla {

class Commands;
class SessionLink;

/// The welcome card above the event list. It offers to start the run, to open the first lesson, or
/// to ask a question. It appears for a run on the built-in servers that has no events yet, except
/// for a lesson. It disappears when time starts to run or the history is shown.
class StartCard : public FittedArea {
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
