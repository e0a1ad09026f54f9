#pragma once

#include "practice/question.h"

#include <QWidget>

#include <memory>

class QMenu;

namespace flotilla {

namespace Ui {
class LearnHome;
}

/// The list of all lessons, questions and puzzles, with the user's progress.
class LearnHome : public QWidget {
    Q_OBJECT

public:
    enum class Section { Lessons, Questions, Puzzles };

    explicit LearnHome(QWidget *parent = nullptr);
    ~LearnHome() override;

    /// Lists `section` with the user's current progress. Selects the first item that is not done,
    /// or the first item if all are done.
    void turnTo(Section section);
    [[nodiscard]] Section section() const { return m_section; }
    /// Returns the menu for commands about assignments and progress.
    [[nodiscard]] QMenu *menu() const;

Q_SIGNALS:
    void lessonChosen(const QString &file);
    /// Emitted when the user chooses a round of questions. An empty `kind` means one question of
    /// each kind.
    void questionRoundChosen(const QString &kind, flotilla::practice::Grade grade);
    void rolePlayQuizChosen();
    void puzzleChosen(const QString &id);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Row {
        QString id;
        QString title;
        QString progressText = {}; ///< For example "3 right".
        bool isDone = false;
        QString description = {};
        int number = 0; ///< The number shown before the title; 0 for no number.
    };

    [[nodiscard]] practice::Grade selectedDifficulty() const;
    void listLessons();
    void listQuestions();
    void listPuzzles();
    /// Adds a heading row, unless the previous heading has the same text.
    void addHeading(const QString &heading);
    void addRow(const Row &row);
    void emitChosenSignal(const QString &id);

    std::unique_ptr<Ui::LearnHome> m_ui;
    Section m_section = Section::Lessons;
    QString m_lastHeading;
};

} // namespace flotilla
