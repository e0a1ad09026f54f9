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

/// Passes each frame of the run to the canvas. It also creates the canvas's Narrator, ViewSwitch,
/// WhyButton and RepairButtons.
class StageController : public QObject {
    Q_OBJECT

public:
    /// `canvas` becomes the parent. Create this object after `lesson`. The lesson panel then
    /// handles each frame first, so its page is up to date when this object reads it.
    StageController(SessionLink *session, Selection *selection, const RunOpener *opener,
                    LessonPanel *lesson, ClusterCanvas *canvas);

    [[nodiscard]] const Narrator &narrator() const { return *m_narrator; }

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
