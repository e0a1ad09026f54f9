#pragma once

#include "gui/base/key_claims.h"
#include "picture/theme.h"

#include <QWidget>

#include <memory>

namespace flotilla {

class ClusterCanvas;
class Exercise;
namespace Ui {
class PracticeRoom;
}

/// The page that replaces the view of the run while the user practises. It shows the panel of one
/// exercise, and has a canvas on which the exercise can draw. The run, its timeline and its panels
/// are hidden because they would give answers away.
class PracticeRoom : public QWidget, public KeyClaimant {
    Q_OBJECT

public:
    explicit PracticeRoom(QWidget *parent);
    ~PracticeRoom() override;

    [[nodiscard]] ClusterCanvas *canvas() const;
    /// Returns the current exercise, or nullptr if no exercise has been started yet.
    [[nodiscard]] Exercise *exercise() const { return m_exercise; }
    /// Discards the current exercise and any suspended one, and starts `exercise`.
    void startExercise(std::unique_ptr<Exercise> exercise);
    /// Suspends the current exercise and starts `exercise`, which must provide an
    /// Exercise::ownStageWidget(). The back button at the top then returns to the suspended
    /// exercise.
    void startOnTopOfCurrent(std::unique_ptr<Exercise> exercise);
    /// Labels the back button at the top as leading to the assignment, or to the list of all
    /// exercises.
    void setBackLeadsToAssignment(bool isInAssignment);
    void setTheme(const Theme &theme);
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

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
    /// The exercise that startOnTopOfCurrent() has hidden, or nullptr.
    Exercise *m_suspendedExercise = nullptr;
    QString m_suspendedBreadcrumb;
    Theme m_theme;
};

} // namespace flotilla
