#pragma once

#include "session/session_link.h"

#include <QObject>

namespace flotilla {

class ClusterCanvas;
class HintLine;
class LessonPanel;
class Narrator;
class OpeningPace;
class RunOpener;
class Selection;

/// Shows the run on a canvas: the servers, the headline, the hints and the buttons on it.
class RunStage : public QObject {
    Q_OBJECT

public:
    /// The canvas's child. Make it after the lesson panel, whose page it shows with each frame.
    RunStage(SessionLink *session, Selection *selection, const RunOpener *opener,
             LessonPanel *lesson, ClusterCanvas *canvas);

    /// Explains signs that the user has not seen before, and chooses the speed.
    void offerFirstSteps();
    /// Leaves the speed to the user.
    void endOpeningPace();

private:
    void beginRun(const Snapshot &next);
    void showFrame(const Snapshot &snapshot);

    SessionLink *m_session;
    const RunOpener *m_opener;
    LessonPanel *m_lesson;
    ClusterCanvas *m_canvas;
    Narrator *m_narrator;
    HintLine *m_hints;
    OpeningPace *m_opening;
};

} // namespace flotilla
