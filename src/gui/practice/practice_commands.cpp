#include "gui/practice/practice_commands.h"

#include "formats/situation/situation_text.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/exercise/practice_room.h"
#include "gui/files/run_opener.h"
#include "gui/input/command_table.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/practice/assignment_pane.h"
#include "gui/practice/demo_auto_player.h"
#include "gui/practice/puzzle_pane.h"
#include "gui/practice/quiz_pane.h"
#include "gui/situation/situation_pane.h"
#include "gui/window/side_panel.h"
#include "gui/window/window_frame.h"

#include <QMenu>
#include <QRandomGenerator>
#include <QStackedWidget>

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

/// Returns a random seed that is short enough to type after `flotilla-cli question --seed`.
std::uint64_t freshPracticeSeed()
{
    return QRandomGenerator::global()->bounded(1'000'000U);
}

/// True if the command `spec` may run while an exercise stays visible. Other commands switch the
/// window back to the run, unless the exercise handles them itself (see Commands::divert()).
bool worksInPractice(const CommandSpec &spec)
{
    using enum CommandId;
    constexpr CommandId kAnywhere[] = {OpenFile, OpenLink,   OpenAssignment, Preferences,
                                       Quit,     BiggerType, SmallerType,    FullScreen,
                                       Present,  EditLogs};
    return spec.menu == Menu::Help || spec.menu == Menu::Theme || spec.menu == Menu::Terms
           || std::ranges::contains(kAnywhere, spec.command);
}

} // namespace

PracticeCommands::PracticeCommands(SessionLink *session, Commands *commands, SidePanel *side,
                                   RunOpener *opener, QStackedWidget *pages, WindowFrame *frame)
    : QObject(side), m_commands(commands), m_sidePanel(side), m_runOpener(opener),
      m_runAndPracticeStack(pages), m_windowFrame(frame), m_learnHome(side->lessons()->home()),
      m_demoPlayer(new DemoAutoPlayer(session, opener, this))
{
    using enum CommandId;
    for (const CommandSpec &spec : commandTable())
        if (!worksInPractice(spec))
            commands->when(spec.command, this, [this, id = spec.command] {
                if (!m_commands->isDiverted(id))
                    leave();
            });
    connect(session, &SessionLink::openRequested, this, &PracticeCommands::leave);
    auto *lesson = side->lessons();
    connect(opener, &RunOpener::ended, lesson, [lesson] { lesson->setWayBack({}); });
    // At the end of a lesson that an exercise has opened, the command that turns the page emits
    // wayBackRequested(). The same command also calls leave(), which hides the exercise. Queue the
    // connection, so that enterPractice() runs after leave().
    connect(lesson, &LessonPanel::wayBackRequested, this, &PracticeCommands::enterPractice,
            Qt::QueuedConnection);
    commands->when(Questions, this, [this] { showLearnHome(LearnHome::Section::Questions); });
    commands->when(Puzzles, this, [this] { showLearnHome(LearnHome::Section::Puzzles); });
    commands->fill(m_learnHome->menu(), {OwnLogs, OpenAssignment, ExportProgress, ImportProgress});
    connect(m_learnHome, &LearnHome::questionRoundChosen, this,
            [this](const QString &kind, practice::Grade grade) {
                openQuiz(practice::makeQuestionRound(kind, grade, freshPracticeSeed()));
            });
    connect(m_learnHome, &LearnHome::rolePlayQuizChosen, this,
            [this] { openQuiz(practice::makeRolePlayQuiz(freshPracticeSeed())); });
    connect(m_learnHome, &LearnHome::puzzleChosen, this,
            [this](const QString &id) { openPuzzle(*practice::builtInPuzzle(id)); });
    connect(opener, &RunOpener::puzzleLoaded, this, &PracticeCommands::openPuzzle);
    connect(opener, &RunOpener::logsLoaded, this, &PracticeCommands::openLogEditor);
    connect(opener, &RunOpener::logsRestored, this, &PracticeCommands::restoreLogEditor);
    commands->when(OwnLogs, this, [this] { openLogEditor(); });
    connect(m_learnHome, &LearnHome::lessonChosen, this, [this] {
        if (m_backToExerciseBar != nullptr)
            m_backToExerciseBar->hide();
    });
}

void PracticeCommands::setTheme(const Theme &theme)
{
    m_theme = theme;
    if (m_room != nullptr)
        m_room->setTheme(theme);
}

PracticeRoom &PracticeCommands::room()
{
    if (m_room != nullptr)
        return *m_room;
    m_room = new PracticeRoom(m_runAndPracticeStack);
    m_runAndPracticeStack->addWidget(m_room);
    m_room->setTheme(m_theme);
    connect(m_room, &PracticeRoom::exerciseListRequested, this,
            &PracticeCommands::returnToExerciseList);
    connect(m_room, &PracticeRoom::watchRequested, this, &PracticeCommands::playDemonstration);
    m_backToExerciseBar = new MessageBar(m_windowFrame);
    m_backToExerciseBar->setObjectName(QStringLiteral("wayBackToPractice"));
    m_windowFrame->addNotice(m_backToExerciseBar);
    return *m_room;
}

void PracticeCommands::openQuiz(std::unique_ptr<practice::Quiz> quiz)
{
    m_homeSectionOfExercise = LearnHome::Section::Questions;
    auto pane = std::make_unique<QuizPane>(std::move(quiz), room().canvas());
    pane->enableLogEditorButton();
    connect(pane.get(), &QuizPane::logEditorRequested, this,
            [this] { openEditorWithShownLogs(nullptr); });
    startExercise(std::move(pane));
}

void PracticeCommands::openPuzzle(const practice::Puzzle &puzzle)
{
    const std::vector<practice::PuzzleLevel> levels = practice::builtInPuzzleLevels();
    const auto level = std::ranges::find(levels, puzzle.id, &practice::PuzzleLevel::id);
    const QString next = std::distance(level, levels.end()) > 1 ? std::next(level)->id : QString();
    auto pane = std::make_unique<PuzzlePane>(
        puzzle, next.isEmpty() ? tr("All puzzles") : tr("Next puzzle"), room().canvas());
    pane->setLinkBaseUrl(m_runOpener->page());
    m_homeSectionOfExercise = LearnHome::Section::Puzzles;
    startExercise(std::move(pane), [this, next] {
        if (next.isEmpty())
            showLearnHome(LearnHome::Section::Puzzles);
        else
            openPuzzle(*practice::builtInPuzzle(next));
    });
}

void PracticeCommands::openAssignment(const practice::Assignment &assignment,
                                      std::shared_ptr<practice::Coursework> coursework)
{
    auto pane =
        std::make_unique<AssignmentPane>(assignment, std::move(coursework), room().canvas());
    connect(pane.get(), &AssignmentPane::taskChosen, this, &PracticeCommands::openAssignmentTask);
    startExercise(std::move(pane));
}

std::unique_ptr<SituationPane> PracticeCommands::makeLogEditor(const std::optional<QString> &text)
{
    auto pane = std::make_unique<SituationPane>(text, m_runOpener->page(), room().canvas());
    connect(pane.get(), &SituationPane::playRequested, this,
            [this](const QString &scenario, const QString &title) {
                auto run = loadGeneratedScenario(scenario, title);
                if (run)
                    run->notice = {MessageBar::Tone::Note,
                                   tr("The no-op is turned off in this run: a new leader appends "
                                      "no entry of its own.")};
                m_runOpener->open(run);
            });
    connect(pane.get(), &SituationPane::shownLogsChanged, this,
            &PracticeCommands::editedLogsChanged);
    pane->divertFileCommands(*m_commands);
    m_commands->divert(CommandId::PreviousRun, pane.get(), [this] { leave(); });
    return pane;
}

void PracticeCommands::openLogEditor(const std::optional<QString> &text)
{
    m_homeSectionOfExercise = LearnHome::Section::Questions;
    startExercise(makeLogEditor(text));
}

void PracticeCommands::restoreLogEditor(const EditedLogs &logs)
{
    auto pane = makeLogEditor({});
    SituationPane *editor = pane.get();
    m_homeSectionOfExercise = LearnHome::Section::Questions;
    startExercise(std::move(pane));
    editor->restore(logs);
    if (!logs.isShown)
        leave();
}

void PracticeCommands::openEditorWithShownLogs(const ClusterView *run)
{
    const bool isInRoom = m_room != nullptr && m_runAndPracticeStack->currentWidget() == m_room;
    if (isInRoom && (m_coursework || !m_room->exercise()->usesSharedCanvas()))
        return; // Assignments must be solved without the editor.
    const ClusterView *view = isInRoom ? m_room->canvas()->view().get() : run;
    if (view == nullptr)
        return;
    const QString text = situation::textOf(situation::situationOf(*view));
    if (!isInRoom)
        return openLogEditor(text);
    m_room->startOnTopOfCurrent(makeLogEditor(text));
    enterPractice();
}

void PracticeCommands::openAssignmentTask(const std::shared_ptr<practice::Coursework> &coursework,
                                          std::size_t task)
{
    const auto &content = coursework->tasks()[task].content;
    if (const auto *prediction = std::get_if<practice::PredictionTask>(&content))
        return openLesson(coursework, *prediction);
    const auto *puzzle = std::get_if<practice::PuzzleTask>(&content);
    if (puzzle == nullptr)
        return startExercise(
            std::make_unique<QuizPane>(practice::makeTaskQuiz(coursework, task), room().canvas()),
            {}, coursework);
    auto pane = std::make_unique<PuzzlePane>(*puzzle->puzzle, tr("Finish"), room().canvas());
    pane->setLinkBaseUrl(m_runOpener->page());
    pane->setAssignmentHintPolicy(coursework->assignment().hints, coursework->marks()[task].hints);
    connect(pane.get(), &PuzzlePane::hintTaken, this,
            [coursework, task] { coursework->recordHintTaken(task); });
    connect(pane.get(), &PuzzlePane::solved, this,
            [coursework, task](const std::vector<search::Move> &moves) {
                coursework->recordPuzzleSolution(task, moves);
            });
    startExercise(std::move(pane), {}, coursework);
}

/// Opens the lesson that contains the prediction `task`. It opens on the page after the lesson's
/// previous prediction, or on page 1 if there is none. The student may go on to answer other
/// predictions in the lesson; those answers are passed to `coursework` too.
void PracticeCommands::openLesson(const std::shared_ptr<practice::Coursework> &coursework,
                                  const practice::PredictionTask &task)
{
    const Script &script = task.lesson->script;
    const std::size_t page =
        task.index == 0 ? 1 : task.lesson->predictions[task.index - 1].page + 1;
    LessonPanel *panel = m_sidePanel->lessons();
    disconnect(panel, &LessonPanel::predictionRevealed, this, nullptr);
    connect(panel, &LessonPanel::predictionRevealed, this,
            [coursework](const QString &file, int number, std::optional<std::size_t> option) {
                coursework->recordPrediction(file, number, option);
            });
    if (m_runOpener->open(LoadedRun{RunSource::of(script, page), script.setup,
                                    LoadedRun::Storage::AsGiven, task.lesson->title}))
        panel->setWayBack(tr("Go back"));
}

/// Shows the assignment's task list if the current exercise is a task of an assignment. Otherwise
/// shows the list of questions or of puzzles.
void PracticeCommands::returnToExerciseList()
{
    if (const std::shared_ptr<practice::Coursework> coursework = m_coursework)
        openAssignment(coursework->assignment(), coursework);
    else
        showLearnHome(m_homeSectionOfExercise);
}

/// Shows `exercise` in the PracticeRoom. `onFinished` is called when the exercise has finished, and
/// defaults to returnToExerciseList().
void PracticeCommands::startExercise(std::unique_ptr<Exercise> exercise,
                                     std::function<void()> onFinished,
                                     std::shared_ptr<practice::Coursework> coursework)
{
    if (!onFinished)
        onFinished = [this] { returnToExerciseList(); };
    // Report that the previous log editor, if any, is gone. If `exercise` is a log editor too, it
    // reports its own text when it is shown.
    Q_EMIT editedLogsChanged(std::nullopt);
    m_coursework = std::move(coursework);
    m_isInAssignment = m_coursework || qobject_cast<AssignmentPane *>(exercise.get()) != nullptr;
    room().setBackLeadsToAssignment(m_coursework != nullptr);
    connect(exercise.get(), &Exercise::finished, this, std::move(onFinished));
    m_runAndPracticeStack->setCurrentWidget(&room());
    room().startExercise(std::move(exercise));
    enterPractice();
}

void PracticeCommands::enterPractice()
{
    m_runAndPracticeStack->setCurrentWidget(&room());
    m_demoPlayer->stop();
    m_backToExerciseBar->hide();
    m_room->setFocus(Qt::OtherFocusReason);
    updatePreviousRunAction();
    Q_EMIT practiceEntered();
    Q_EMIT assignmentShown(m_isInAssignment);
}

/// Updates the text and the enabled state of the PreviousRun action. While the log editor is shown,
/// the action leaves the editor and shows the current run again.
void PracticeCommands::updatePreviousRunAction()
{
    const bool isInEditor = m_commands->isDiverted(CommandId::PreviousRun);
    QAction *back = (*m_commands)[CommandId::PreviousRun];
    back->setEnabled(isInEditor || m_runOpener->canGoBack());
    back->setText(isInEditor ? RunOpener::tr("Back to your run") : m_runOpener->wayBack());
}

void PracticeCommands::leave()
{
    if (m_room == nullptr || m_runAndPracticeStack->currentWidget() != m_room)
        return;
    m_room->exercise()->endAnimation();
    m_runAndPracticeStack->setCurrentIndex(0);
    Q_EMIT assignmentShown(false);
    if (const auto *editor = qobject_cast<SituationPane *>(m_room->exercise())) {
        EditedLogs kept = editor->editedLogs();
        kept.isShown = false;
        Q_EMIT editedLogsChanged(kept);
    }
    m_runAndPracticeStack->currentWidget()->setFocus(Qt::OtherFocusReason);
    updatePreviousRunAction();
    m_backToExerciseBar->tell(MessageBar::Tone::Note, tr("Your exercise is kept."),
                              m_room->exercise()->backButtonText(), [this] { enterPractice(); });
}

void PracticeCommands::showLearnHome(LearnHome::Section section)
{
    leave();
    if (m_backToExerciseBar != nullptr)
        m_backToExerciseBar->hide();
    m_sidePanel->choose(CommandId::ShowLessons);
    m_sidePanel->lessons()->choose();
    m_learnHome->turnTo(section);
}

void PracticeCommands::playDemonstration(const QString &scenario)
{
    if (!m_runOpener->open(loadPracticeDemonstration(scenario)))
        return;
    m_sidePanel->lessons()->setWayBack(tr("Go back"));
    m_demoPlayer->start();
}

} // namespace flotilla
