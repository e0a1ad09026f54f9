#include "gui/practice/practice_commands.h"

#include "formats/situation/situation_text.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/command_table.h"
#include "gui/files/run_opener.h"
#include "gui/panels/lesson_panel.h"
#include "gui/practice/assignment_pane.h"
#include "gui/practice/page_turner.h"
#include "gui/practice/practice_room.h"
#include "gui/practice/puzzle_pane.h"
#include "gui/practice/quiz_pane.h"
#include "gui/side_panel.h"
#include "gui/situation/situation_pane.h"
#include "gui/window_frame.h"

#include <QMenu>
#include <QRandomGenerator>
#include <QStackedWidget>

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

/// Short enough to be typed after `flotilla-cli question --seed`.
std::uint64_t freshPracticeSeed()
{
    return QRandomGenerator::global()->bounded(1'000'000U);
}

/// True for commands that concern neither the run nor its panels.
bool worksInPractice(const CommandSpec &spec)
{
    using enum CommandId;
    constexpr CommandId kAnywhere[] = {OpenFile, OpenLink,   OpenAssignment, Preferences,
                                       Quit,     BiggerType, SmallerType,    FullScreen,
                                       Present,  EditLogs};
    return spec.menu == Menu::Help || spec.menu == Menu::Theme || spec.menu == Menu::Terms
           || std::count(std::begin(kAnywhere), std::end(kAnywhere), spec.command) > 0;
}

} // namespace

PracticeCommands::PracticeCommands(SessionLink *session, Commands *commands, SidePanel *side,
                                   RunOpener *opener, QStackedWidget *pages, WindowFrame *frame)
    : QObject(side), m_commands(commands), m_side(side), m_opener(opener), m_pages(pages),
      m_frame(frame), m_home(side->lessons()->home()),
      m_turner(new PageTurner(session, opener, this))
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
    connect(lesson, &LessonPanel::wayBackRequested, this, &PracticeCommands::enter,
            Qt::QueuedConnection); // the command that turns the page also calls leave()
    commands->when(Questions, this, [this] { showHome(LearnHome::Section::Questions); });
    commands->when(Puzzles, this, [this] { showHome(LearnHome::Section::Puzzles); });
    commands->fill(m_home->menu(), {OwnLogs, OpenAssignment, ExportProgress, ImportProgress});
    connect(m_home, &LearnHome::questionsChosen, this,
            [this](const QString &kind, practice::Grade grade) {
                openQuiz(practice::makeRound(kind, grade, freshPracticeSeed()));
            });
    connect(m_home, &LearnHome::roleChosen, this,
            [this] { openQuiz(practice::makeRoleQuiz(freshPracticeSeed())); });
    connect(m_home, &LearnHome::puzzleChosen, this,
            [this](const QString &id) { openPuzzle(*practice::builtInPuzzle(id)); });
    connect(opener, &RunOpener::puzzleLoaded, this, &PracticeCommands::openPuzzle);
    connect(opener, &RunOpener::logsLoaded, this, &PracticeCommands::openLogs);
    commands->when(OwnLogs, this, [this] { openLogs(); });
    connect(m_home, &LearnHome::lessonChosen, this, [this] {
        if (m_wayBack != nullptr)
            m_wayBack->hide();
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
    m_room = new PracticeRoom(m_pages);
    m_pages->addWidget(m_room);
    m_room->setTheme(m_theme);
    connect(m_room, &PracticeRoom::homeRequested, this, &PracticeCommands::goUp);
    connect(m_room, &PracticeRoom::watchRequested, this, &PracticeCommands::watch);
    m_wayBack = new MessageBar(m_frame);
    m_wayBack->setObjectName(QStringLiteral("wayBackToPractice"));
    m_frame->addNotice(m_wayBack);
    return *m_room;
}

void PracticeCommands::openQuiz(std::unique_ptr<practice::Quiz> quiz)
{
    m_section = LearnHome::Section::Questions;
    auto pane = std::make_unique<QuizPane>(std::move(quiz), room().canvas());
    pane->offerLogs();
    connect(pane.get(), &QuizPane::logsRequested, this, [this] { editLogs(nullptr); });
    start(std::move(pane));
}

void PracticeCommands::openPuzzle(const practice::Puzzle &puzzle)
{
    const std::vector<practice::PuzzleLevel> levels = practice::puzzleLevels();
    const auto level = std::ranges::find(levels, puzzle.id, &practice::PuzzleLevel::id);
    const QString next = std::distance(level, levels.end()) > 1 ? std::next(level)->id : QString();
    auto pane = std::make_unique<PuzzlePane>(
        puzzle, next.isEmpty() ? tr("All puzzles") : tr("Next puzzle"), room().canvas());
    pane->setPage(m_opener->page());
    m_section = LearnHome::Section::Puzzles;
    start(std::move(pane), [this, next] {
        if (next.isEmpty())
            showHome(LearnHome::Section::Puzzles);
        else
            openPuzzle(*practice::builtInPuzzle(next));
    });
}

void PracticeCommands::openAssignment(const practice::Assignment &assignment,
                                      std::shared_ptr<practice::Coursework> work)
{
    auto pane = std::make_unique<AssignmentPane>(assignment, std::move(work), room().canvas());
    connect(pane.get(), &AssignmentPane::taskChosen, this, &PracticeCommands::openTask);
    start(std::move(pane));
}

std::unique_ptr<Exercise> PracticeCommands::makeLogsPane(const std::optional<QString> &text)
{
    auto pane = std::make_unique<SituationPane>(text, m_opener->page(), room().canvas());
    connect(pane.get(), &SituationPane::playRequested, this,
            [this](const QString &scenario, const QString &title) {
                auto run = loadGeneratedScenario(scenario, title);
                if (run)
                    run->notice = {MessageBar::Tone::Note,
                                   tr("The no-op is turned off in this run: a new leader appends "
                                      "no entry of its own.")};
                m_opener->open(run);
            });
    pane->takeFileCommands(*m_commands);
    m_commands->divert(CommandId::PreviousRun, pane.get(), [this] { leave(); });
    return pane;
}

void PracticeCommands::openLogs(const std::optional<QString> &text)
{
    m_section = LearnHome::Section::Questions;
    start(makeLogsPane(text));
}

void PracticeCommands::editLogs(const ClusterView *run)
{
    const bool isInRoom = m_room != nullptr && m_pages->currentWidget() == m_room;
    if (isInRoom && (m_work || !m_room->exercise()->usesStage()))
        return; // an assignment is to be solved without it
    const ClusterView *view = isInRoom ? m_room->canvas()->view().get() : run;
    if (view == nullptr)
        return;
    const QString text = situation::textOf(situation::situationOf(*view));
    if (!isInRoom)
        return openLogs(text);
    m_room->startAside(makeLogsPane(text));
    enter();
}

void PracticeCommands::openTask(const std::shared_ptr<practice::Coursework> &work, std::size_t task)
{
    const auto &what = work->tasks()[task].what;
    if (const auto *prediction = std::get_if<practice::PredictionTask>(&what))
        return openLesson(work, *prediction);
    const auto *puzzle = std::get_if<practice::PuzzleTask>(&what);
    if (puzzle == nullptr)
        return start(
            std::make_unique<QuizPane>(practice::makeTaskQuiz(work, task), room().canvas()), {},
            work);
    auto pane = std::make_unique<PuzzlePane>(*puzzle->puzzle, tr("Finish"), room().canvas());
    pane->setPage(m_opener->page());
    pane->setHints(work->assignment().hints, work->marks()[task].hints);
    connect(pane.get(), &PuzzlePane::hinted, this, [work, task] { work->countHint(task); });
    connect(pane.get(), &PuzzlePane::solved, this,
            [work, task](const std::vector<search::Move> &moves) { work->solve(task, moves); });
    start(std::move(pane), {}, work);
}

/// The lesson begins behind the prediction before, and all of its predictions count.
void PracticeCommands::openLesson(const std::shared_ptr<practice::Coursework> &work,
                                  const practice::PredictionTask &task)
{
    const Script &script = task.lesson->script;
    const std::size_t page =
        task.place == 0 ? 1 : task.lesson->predictions[task.place - 1].page + 1;
    LessonPanel *panel = m_side->lessons();
    disconnect(panel, &LessonPanel::predictionRevealed, this, nullptr);
    connect(panel, &LessonPanel::predictionRevealed, this,
            [work](const QString &file, int number, std::optional<std::size_t> option) {
                work->predict(file, number, option);
            });
    if (m_opener->open(LoadedRun{RunSource::of(script, page), script.setup,
                                 LoadedRun::Storage::AsGiven, task.lesson->title}))
        panel->setWayBack(tr("Go back"));
}

/// Shows the list that the exercise was chosen from.
void PracticeCommands::goUp()
{
    if (const std::shared_ptr<practice::Coursework> work = m_work)
        openAssignment(work->assignment(), work);
    else
        showHome(m_section);
}

/// then: called when the exercise has ended; goUp() by default.
void PracticeCommands::start(std::unique_ptr<Exercise> exercise, std::function<void()> then,
                             std::shared_ptr<practice::Coursework> work)
{
    if (!then)
        then = [this] { goUp(); };
    m_work = std::move(work);
    room().setInAssignment(m_work != nullptr);
    connect(exercise.get(), &Exercise::finished, this, std::move(then));
    m_pages->setCurrentWidget(&room());
    room().start(std::move(exercise));
    enter();
}

void PracticeCommands::enter()
{
    m_pages->setCurrentWidget(&room());
    m_turner->stop();
    m_wayBack->hide();
    m_room->setFocus(Qt::OtherFocusReason);
    offerWayBack();
    Q_EMIT entered();
}

/// In the editor of logs, the way back leads to the run behind it.
void PracticeCommands::offerWayBack()
{
    const bool isInEditor = m_commands->isDiverted(CommandId::PreviousRun);
    QAction *back = (*m_commands)[CommandId::PreviousRun];
    back->setEnabled(isInEditor || m_opener->canGoBack());
    back->setText(isInEditor ? RunOpener::tr("Back to your run") : m_opener->wayBack());
}

void PracticeCommands::leave()
{
    if (m_room == nullptr || m_pages->currentWidget() != m_room)
        return;
    m_room->exercise()->endAnimation();
    m_pages->setCurrentIndex(0);
    m_pages->currentWidget()->setFocus(Qt::OtherFocusReason);
    offerWayBack();
    m_wayBack->tell(MessageBar::Tone::Note, tr("Your exercise is kept."),
                    m_room->exercise()->wayBack(), [this] { enter(); });
}

void PracticeCommands::showHome(LearnHome::Section section)
{
    leave();
    if (m_wayBack != nullptr)
        m_wayBack->hide();
    m_side->choose(CommandId::ShowLessons);
    m_side->lessons()->choose();
    m_home->turnTo(section);
}

void PracticeCommands::watch(const QString &scenario)
{
    if (!m_opener->open(loadPracticeDemonstration(scenario)))
        return;
    m_side->lessons()->setWayBack(tr("Go back"));
    m_turner->start();
}

} // namespace flotilla
