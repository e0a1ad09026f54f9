#pragma once

#include "picture/theme.h"

#include <QWidget>

#include <memory>

class QKeyEvent;

namespace flotilla {

class ClusterCanvas;
class Exercise;
namespace Ui {
class PracticeRoom;
}

/// Takes the place of the run in the window while the user practises: a stage of its own, and the
/// panel of one exercise. The run, its timeline and its panels would give answers away.
class PracticeRoom : public QWidget {
    Q_OBJECT

public:
    explicit PracticeRoom(QWidget *parent);
    ~PracticeRoom() override;

    [[nodiscard]] ClusterCanvas *canvas() const;
    /// Returns nullptr before the first one.
    [[nodiscard]] Exercise *exercise() const { return m_exercise; }
    /// Replaces the exercise, and begins it.
    void startExercise(std::unique_ptr<Exercise> exercise);
    /// Shows an exercise that has its own stage, and keeps the present one. The button at the top
    /// returns to that.
    void startOnTopOfCurrent(std::unique_ptr<Exercise> exercise);
    /// True if the button at the top returns to an assignment.
    void setBackLeadsToAssignment(bool isInAssignment);
    void setTheme(const Theme &theme);

Q_SIGNALS:
    void exerciseListRequested();
    void watchRequested(const QString &scenario);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void discardExercise();
    void installExercise(std::unique_ptr<Exercise> exercise);
    void showExercise();
    void goBack();
    void updateLayout();

    std::unique_ptr<Ui::PracticeRoom> m_ui;
    Exercise *m_exercise = nullptr;
    Exercise *m_suspendedExercise = nullptr; ///< by suspendAndStart()
    QString m_suspendedBreadcrumb;
    Theme m_theme;
};

} // namespace flotilla
