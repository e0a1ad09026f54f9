#pragma once

#include "session/session_link.h"

#include <QObject>

namespace flotilla {

class ClusterCanvas;
class LessonPanel;
class Narrator;
class RunOpener;
class Selection;
class WhyButton;

/// Shows the run on a canvas: the servers, the headline and the buttons on it.
class StageController : public QObject {
    Q_OBJECT

public:
    /// The canvas's child. Make it after the lesson panel, whose page it shows with each frame.
    StageController(SessionLink *session, Selection *selection, const RunOpener *opener,
                    LessonPanel *lesson, ClusterCanvas *canvas);

private:
    void showFrame(const Snapshot &snapshot);

    SessionLink *m_session;
    const RunOpener *m_opener;
    LessonPanel *m_lessonPanel;
    ClusterCanvas *m_canvas;
    Narrator *m_narrator;
    WhyButton *m_whyButton = nullptr;
};

} // namespace flotilla
