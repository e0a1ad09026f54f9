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

/// Passes each frame of the run to the canvas. It also creates the Narrator for the headline, and
/// the view switch, "Why?" and repair buttons.
class StageController : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent. Create this object after `lesson`, so that the lesson panel has
    /// already handled each frame when its current page is applied to the canvas.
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
