#pragma once

#include "gui/canvas/canvas_task.h"
#include "session/player/lesson_state.h"

#include <QObject>

#include <cstddef>
#include <map>
#include <optional>
#include <set>

class QBoxLayout;

namespace flotilla {

class PredictionBox;
class PredictionVerdict;

/// Keeps the reader's answers to the questions of one lesson, and shows the question and verdict
/// cards on the lesson's pages.
///
/// An answer can usually be changed until the run continues. It is judged when its verdict is first
/// shown, which is normally on the next page. If the reader reaches the next page without answering
/// an open question, the question counts as skipped.
class Predictions : public QObject {
    Q_OBJECT

public:
    /// Adds the cards to `page`, the layout that holds a page's title and text. The verdict on the
    /// previous page goes between the title and the text, and the question goes below them.
    explicit Predictions(QBoxLayout *page);

    /// Discards all answers. Call it when a lesson is opened.
    void forget();
    /// Shows the cards of the page with index `page`; a null `lesson` hides them. `mayAnswer` says
    /// whether the page's question still accepts an answer. A question that has been judged never
    /// does.
    void show(const LessonStatePtr &lesson, std::size_t page, bool mayAnswer);

    /// Returns the page's question while it can be answered; nullptr otherwise.
    [[nodiscard]] const LessonState::Question *open() const;
    /// True if the page has an open question that has been neither answered nor skipped.
    [[nodiscard]] bool isWaiting() const;
    /// Returns the task that lets the reader answer by clicking a server in the drawing. Returns
    /// nothing if the question cannot be answered that way at present.
    [[nodiscard]] std::optional<CanvasTask> stageTask() const;

    /// Sets the answer to the open question. An empty `option` skips the question.
    void answer(std::optional<std::size_t> option);
    void focusNextAnswer();
    /// Returns the card that shows the question.
    [[nodiscard]] PredictionBox *box() const;
    /// Returns the tab stops of the cards and the page's `text` widget, in reading order.
    [[nodiscard]] QList<QWidget *> tabStopsAround(QWidget *text) const;
    /// Returns the screen reader texts of the cards and the page's `text`, in reading order. A
    /// hidden card contributes "".
    [[nodiscard]] QStringList wordsAround(const QString &text) const;

Q_SIGNALS:
    /// Emitted when the reader has answered or skipped.
    void answered();
    /// Emitted once when an answer is judged. Not emitted if the question was skipped, or if none
    /// of its options is right. `number` is the question's number in its lesson, counted from 1.
    void judged(int number, bool isRight);
    /// Emitted once when the correct answer to a question is shown. `option` is the reader's
    /// choice, or empty if the question was skipped.
    void revealed(int number, std::optional<std::size_t> option);

private:
    struct Answer {
        /// The chosen option; empty if the question was skipped.
        std::optional<std::size_t> option;
        bool isJudged = false;
    };

    void updateVerdictCard(PredictionVerdict *card, std::optional<std::size_t> page);

    /// The verdict on the previous page's question.
    PredictionVerdict *m_previousPageVerdict;
    PredictionBox *m_questionBox;
    /// The verdict on the last page's question. It appears on that page, since no page follows.
    PredictionVerdict *m_lastPageVerdict;
    /// The reader's answers, keyed by page index.
    std::map<std::size_t, Answer> m_answers;
    /// The indexes of the pages whose question has been open for an answer.
    std::set<std::size_t> m_askedPages;
    LessonStatePtr m_lesson;
    std::size_t m_pageIndex = 0;
    bool m_mayAnswer = false;
};

} // namespace flotilla
