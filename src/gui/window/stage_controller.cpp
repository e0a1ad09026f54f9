#include "gui/window/stage_controller.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/canvas/narrator.h"
#include "gui/canvas/repair_buttons.h"
#include "gui/canvas/view_switch.h"
#include "gui/files/run_loader.h"
#include "gui/files/run_opener.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/panels/why/why_button.h"

#include <QTimer>

namespace flotilla {

namespace {

constexpr std::uint32_t kDemoTermColumns = 6;
/// While the canvas is hidden, a frame is reported to the session as shown after this delay.
constexpr int kHiddenFrameMillis = 16;

/// Returns the description of the next scheduled event, or "" during playback and in a lesson. Also
/// returns "" if the script or the recorded history shows that something else may happen first.
QString nextEventWords(const Snapshot &snapshot)
{
    if (snapshot.playing || snapshot.isLesson())
        return {};
    if (snapshot.upNext.empty())
        return snapshot.nextEvent;
    const Instant due = snapshot.upNext.front().at;
    bool isPreceded = !snapshot.scriptActsAt.isNever() && snapshot.scriptActsAt <= due;
    if (snapshot.past && snapshot.moment() + 1 < snapshot.timeline.end()) {
        const Moment next = snapshot.timeline.moment(snapshot.moment() + 1);
        isPreceded = next.marks.contains(Mark::Act) || next.at < due;
    }
    return isPreceded ? QString() : snapshot.nextEvent;
}

/// True while a lesson controls the run. That ends when the run deviates from the lesson, or when
/// the script is finished and time has passed the last page.
bool isLedByLesson(const Snapshot &snapshot)
{
    return snapshot.isLesson() && !snapshot.lesson->strayedAt
           && (snapshot.hasUnplayedScript || !snapshot.view
               || snapshot.view->now <= snapshot.lesson->pages.back().at);
}

} // namespace

StageController::StageController(SessionLink *session, Selection *selection,
                                 const RunOpener *opener, LessonPanel *lesson,
                                 ClusterCanvas *canvas)
    : QObject(canvas), m_session(session), m_opener(opener), m_lessonPanel(lesson),
      m_canvas(canvas), m_narrator(new Narrator(selection, canvas))
{
    new ViewSwitch(canvas);
    m_whyButton = new WhyButton(session, selection, canvas);
    auto *repairs = new RepairButtons(canvas);
    connect(repairs, &RepairButtons::actionRequested, session, &SessionLink::act);
    connect(session, &SessionLink::frameChanged, repairs, [repairs](const Snapshot &snapshot) {
        repairs->setLessonState(snapshot.isLesson(), isLedByLesson(snapshot));
    });
    connect(canvas, &ClusterCanvas::viewPainted, session, &SessionLink::snapshotShown);
    connect(lesson, &LessonPanel::stageTaskChanged, canvas,
            [canvas, lesson] { canvas->setTask(lesson->stageTask()); });
    connect(session, &SessionLink::aboutToSwitch, this,
            [this, selection](const Snapshot &next, bool isOtherRun) {
                if (!isOtherRun || !next.view)
                    return;
                selection->choose({});
                m_canvas->zoomToFit();
                m_canvas->setWishes({m_opener->view().moved});
            });
    connect(session, &SessionLink::frameChanged, this, &StageController::showFrame);
}

void StageController::showFrame(const Snapshot &snapshot)
{
    m_canvas->setView(snapshot.view);
    m_canvas->setPast(snapshot.past.has_value());
    m_canvas->setWarnsOfBranch(snapshot.warnsOfBranch);
    RealParts real = snapshot.real;
    if (snapshot.past) // The servers may have had other ports at that time.
        real.ports.clear();
    m_canvas->setRealParts(real);
    m_canvas->setHasLedgerRows(real.files != RealParts::Files::None || snapshot.can.repeats);
    m_canvas->setReadOnly(!snapshot.can.takes(act::Crash{}));
    m_narrator->showSnapshot(snapshot, m_opener->whyUnreachable());
    const QString question = snapshot.isLesson() ? m_lessonPanel->openQuestion() : QString();
    m_narrator->setQuestion(question);
    m_whyButton->setHidesOutcome(!question.isEmpty());
    m_canvas->setNext(nextEventWords(snapshot));
    m_canvas->setLogsShown(!m_lessonPanel->showsCircleAlone());
    std::vector<Index> named = m_narrator->entriesOfBookmark();
    if (snapshot.view && named.empty())
        named = m_lessonPanel->namedEntries(*snapshot.view);
    m_canvas->setNamedEntries(named);
    m_canvas->setTermColumns(
        isDemonstration(snapshot) || m_lessonPanel->showsTerms() ? kDemoTermColumns : 0);
    // The session usually waits for snapshotShown() before it sends another frame. That signal
    // follows the canvas's painting. A hidden canvas is not painted, so use a timer instead.
    if (!m_canvas->isVisibleTo(m_canvas->window()))
        QTimer::singleShot(kHiddenFrameMillis, m_session, &SessionLink::snapshotShown);
}

} // namespace flotilla
