#pragma once

#include "gui/canvas/canvas_task.h"
#include "practice/question.h"

#include <QWidget>

#include <set>
#include <vector>

class QAbstractButton;
class QLabel;

namespace flotilla {

/// Shows the prompts and answer buttons for the parts of one question, and holds the answer that
/// the user has chosen so far.
class AnswerForm : public QWidget {
    Q_OBJECT

public:
    AnswerForm(practice::Question question, QWidget *parent);

    [[nodiscard]] const practice::Question &question() const { return m_question; }
    [[nodiscard]] const practice::Answer &answer() const { return m_answer; }
    /// True if the user has chosen something, or "None", in every part of the question.
    [[nodiscard]] bool isEveryPartAnswered() const;
    /// Shows `answer` and makes the form read-only.
    void showFinalAnswer(const practice::Answer &answer);
    /// Chooses the server or log entry that the user has clicked on the stage, if it is a possible
    /// answer. Where several choices are allowed, a second click deselects it. Does nothing if the
    /// form is read-only.
    void handleStageClick(const Hit &what);
    /// Chooses the option whose label is `number`. If no option has that label, `number` is the
    /// position of the option, counted from 1. In a question without option buttons, `number`
    /// identifies a server or a log entry instead. Does nothing if the form is read-only.
    void handleDigitKey(int number);
    /// Returns the CanvasTask that marks the current answer on the stage and describes what clicks
    /// do.
    [[nodiscard]] CanvasTask canvasTask() const;
    /// Returns the buttons in tab order.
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
    /// For each part, the label that lists the chosen servers or entries; nullptr if the part has
    /// option buttons.
    std::vector<QLabel *> m_pickSummaryLabels;
    /// For each part, its "None" button; nullptr if the part takes exactly one choice.
    std::vector<QAbstractButton *> m_noneButtons;
    /// The indexes of the parts for which the user has chosen "None".
    std::set<std::size_t> m_partsAnsweredNone;
};

/// Returns the CanvasTask that sets up the stage for `question` and marks the servers and entries
/// chosen in `answer`.
[[nodiscard]] CanvasTask canvasTaskFor(const practice::Question &question,
                                       const practice::Answer &answer);

} // namespace flotilla
