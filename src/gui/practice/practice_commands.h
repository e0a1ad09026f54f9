#pragma once

#include "gui/files/reload_target.h"
#include "gui/panels/lesson/learn_home.h"
#include "picture/theme.h"

#include <QObject>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

class QStackedWidget;

namespace flotilla {

class Commands;
class Exercise;
class MessageBar;
class DemoAutoPlayer;
class PracticeRoom;
class RunOpener;
class SessionLink;
class SidePanel;
class SituationPane;
class WindowFrame;
struct ClusterView;
namespace practice {
class Coursework;
class Quiz;
struct Assignment;
struct PredictionTask;
struct Puzzle;
} // namespace practice

/// Opens exercises, and switches the window between the PracticeRoom and the view of the run.
class PracticeCommands : public QObject {
    Q_OBJECT

public:
    /// Connects the practice commands. `pages` must have `frame` on its first page. The
    /// PracticeRoom is added as the second page when it is first needed.
    PracticeCommands(SessionLink *session, Commands *commands, SidePanel *side, RunOpener *opener,
                     QStackedWidget *pages, WindowFrame *frame);

    void setTheme(const Theme &theme);
    void openQuiz(std::unique_ptr<practice::Quiz> quiz);
    void openPuzzle(const practice::Puzzle &puzzle);
    /// Opens the task list of an assignment. If `coursework` is null, the student is first asked
    /// for a name.
    void openAssignment(const practice::Assignment &assignment,
                        std::shared_ptr<practice::Coursework> coursework = {});
    /// Opens the log editor with `text`. Without `text`, the editor shows the user's stored logs,
    /// or an example if there are none.
    void openLogEditor(const std::optional<QString> &text = {});
    /// Opens the log editor with the logs that are on screen. These come from the visible exercise,
    /// or from `run` if no exercise is visible. Does nothing if the visible exercise is part of an
    /// assignment, or does not use the PracticeRoom's canvas. `run` may be null.
    void openEditorWithShownLogs(const ClusterView *run);
    /// Switches the window from the exercise back to the run, if an exercise is visible. The
    /// exercise is kept, and a notice offers to return to it.
    void leave();
    void updatePreviousRunAction();

Q_SIGNALS:
    /// Emitted when the window switches to an exercise.
    void practiceEntered();
    /// Emitted with the content of the log editor when that editor is shown or its content changes.
    /// Emitted with std::nullopt when the user leaves the editor, and whenever an exercise starts.
    void editedLogsChanged(const std::optional<flotilla::EditedLogs> &logs);
    /// Emitted when an exercise is shown or left. `isShown` is true for a part of an assignment.
    void assignmentShown(bool isShown);

private:
    [[nodiscard]] PracticeRoom &room();
    [[nodiscard]] std::unique_ptr<SituationPane> makeLogEditor(const std::optional<QString> &text);
    void restoreLogEditor(const EditedLogs &logs);
    void openAssignmentTask(const std::shared_ptr<practice::Coursework> &coursework,
                            std::size_t task);
    void startExercise(std::unique_ptr<Exercise> exercise, std::function<void()> onFinished = {},
                       std::shared_ptr<practice::Coursework> coursework = {});
    void openLesson(const std::shared_ptr<practice::Coursework> &coursework,
                    const practice::PredictionTask &task);
    void returnToExerciseList();
    void enterPractice();
    void showLearnHome(LearnHome::Section section);
    void playDemonstration(const QString &scenario);

    Commands *m_commands;
    SidePanel *m_sidePanel;
    RunOpener *m_runOpener;
    QStackedWidget *m_runAndPracticeStack;
    WindowFrame *m_windowFrame;
    LearnHome *m_learnHome;
    DemoAutoPlayer *m_demoPlayer;
    /// The section of LearnHome to return to after an exercise that is not part of an assignment.
    LearnHome::Section m_homeSectionOfExercise = LearnHome::Section::Questions;
    /// The student's work on the assignment, if the current exercise is one of its tasks. Otherwise
    /// null.
    std::shared_ptr<practice::Coursework> m_coursework;
    Theme m_theme;
    PracticeRoom *m_room = nullptr; ///< Created on first use, by room().
    MessageBar *m_backToExerciseBar = nullptr;
    bool m_isInAssignment = false; ///< True if the exercise is an assignment or one of its tasks.
};

} // namespace flotilla
