#pragma once

#include "gui/exercise/exercise.h"
#include "practice/coursework.h"

#include <cstddef>
#include <memory>

namespace flotilla {

class FileChooser;
namespace Ui {
class AssignmentPane;
}

/// Asks for the student's name, lists the tasks of an assignment, and saves the file that the
/// student hands in.
class AssignmentPane : public Exercise {
    Q_OBJECT

public:
    /// Creates the pane. If `coursework` is null, the pane first asks for the student's name.
    AssignmentPane(practice::Assignment assignment,
                   std::shared_ptr<practice::Coursework> coursework, ClusterCanvas *canvas);
    ~AssignmentPane() override;

    void begin() override;
    [[nodiscard]] bool usesSharedCanvas() const override { return false; }
    [[nodiscard]] QString backButtonText() const override { return tr("Back to the assignment"); }

Q_SIGNALS:
    void taskChosen(const std::shared_ptr<flotilla::practice::Coursework> &coursework,
                    std::size_t task);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void submitName();
    [[nodiscard]] QString taskRowText(std::size_t index) const;
    void listTasks();
    void handleMainButton();
    void saveHandIn(const QString &file);

    std::unique_ptr<Ui::AssignmentPane> m_ui;
    practice::Assignment m_assignment;
    std::shared_ptr<practice::Coursework> m_coursework;
    std::unique_ptr<FileChooser> m_fileChooser;
};

} // namespace flotilla
