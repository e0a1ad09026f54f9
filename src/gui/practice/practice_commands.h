#pragma once

#include "gui/practice/learn_home.h"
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
class WindowFrame;
struct ClusterView;
namespace practice {
class Coursework;
class Quiz;
struct Assignment;
struct PredictionTask;
struct Puzzle;
} // namespace practice

/// Opens exercises, and switches the window between them and the run.
class PracticeCommands : public QObject {
    Q_OBJECT

public:
    /// pages: has `frame` on its first page, and gets the room as its second.
    PracticeCommands(SessionLink *session, Commands *commands, SidePanel *side, RunOpener *opener,
                     QStackedWidget *pages, WindowFrame *frame);

    void setTheme(const Theme &theme);
    void openQuiz(std::unique_ptr<practice::Quiz> quiz);
    void openPuzzle(const practice::Puzzle &puzzle);
    /// work: null if the student has still to give a name.
    void openAssignment(const practice::Assignment &assignment,
                        std::shared_ptr<practice::Coursework> coursework = {});
    /// Opens the editor of logs with a text; without one, with the text that it had last.
    void openLogEditor(const std::optional<QString> &text = {});
    /// Opens it with the logs of the exercise that is shown, or else with those of the run.
    void openEditorWithShownLogs(const ClusterView *run);
    /// Shows the run. An exercise is kept, and a notice leads back to it.
    void leave();
    void updatePreviousRunAction();

Q_SIGNALS:
    /// Emitted when an exercise takes the place of the run.
    void practiceEntered();

private:
    [[nodiscard]] PracticeRoom &room();
    [[nodiscard]] std::unique_ptr<Exercise> makeLogEditor(const std::optional<QString> &text);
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
    LearnHome::Section m_homeSectionOfExercise = LearnHome::Section::Questions; ///< of the exercise
    std::shared_ptr<practice::Coursework> m_coursework; ///< if the exercise is one of its tasks
    Theme m_theme;
    PracticeRoom *m_room = nullptr; ///< made when it is first needed
    MessageBar *m_backToExerciseBar = nullptr;
};

} // namespace flotilla
