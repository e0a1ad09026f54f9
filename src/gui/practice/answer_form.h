#pragma once

#include "gui/canvas/canvas_task.h"
#include "practice/question.h"

#include <QWidget>

#include <set>
#include <vector>

class QAbstractButton;
class QLabel;

namespace flotilla {

/// The parts of one question with their buttons, and the answer that the user has chosen so far.
class AnswerForm : public QWidget {
    Q_OBJECT

public:
    AnswerForm(practice::Question question, QWidget *parent);

    [[nodiscard]] const practice::Question &question() const { return m_question; }
    [[nodiscard]] const practice::Answer &answer() const { return m_answer; }
    /// True if every part has a pick, or the user has said that it has none.
    [[nodiscard]] bool isEveryPartAnswered() const;
    /// Shows an answer that cannot be changed any more.
    void showFinalAnswer(const practice::Answer &answer);
    /// Chooses or releases a server or entry.
    void handleStageClick(const Hit &what);
    /// Presses the button with this number, from 1. If the labels are numbers, it is the label.
    void handleDigitKey(int number);
    /// Returns what the stage shows and offers for this answer.
    [[nodiscard]] CanvasTask canvasTask() const;
    /// Returns the buttons in the order of the Tab key.
    [[nodiscard]] QList<QWidget *> buttons() const;

Q_SIGNALS:
    void answerChanged();

private:
    struct PickInPart {
        std::size_t part = 0;
        unsigned pick = 0;
    };
    struct OptionButton {
        PickInPart choice;
        QAbstractButton *widget = nullptr;
    };

    void addWidgetsForPart(std::size_t part);
    [[nodiscard]] std::optional<PickInPart> choiceAt(const Hit &what) const;
    [[nodiscard]] QString clickEffectWords(const Hit &what) const;
    void choose(PickInPart choice);
    void chooseNone(std::size_t part);
    void updateWidgets();

    practice::Question m_question;
    practice::Answer m_answer;
    bool m_isReadOnly = false;
    std::vector<OptionButton> m_optionButtons;
    std::vector<QLabel *> m_pickSummaryLabels;    ///< by part; nullptr if it has buttons
    std::vector<QAbstractButton *> m_noneButtons; ///< by part; nullptr if it takes one pick
    std::set<std::size_t> m_partsAnsweredNone;    ///< for which the user has chosen "None"
};

/// Returns what the stage shows of a question, with an answer marked on it.
[[nodiscard]] CanvasTask canvasTaskFor(const practice::Question &question,
                                       const practice::Answer &answer);

} // namespace flotilla
