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

/// The reader's answers to the questions of one lesson, and their cards on its pages.
///
/// An answer can be changed until time goes on. It is judged when the reader gets to the next page.
/// A question that the reader has passed with Play or Step counts as skipped.
class Predictions : public QObject {
    Q_OBJECT

public:
    /// page: the column of a page's title and text. The verdict goes between them, the question
    /// below.
    explicit Predictions(QBoxLayout *page);

    /// Forgets all answers, for a lesson that has been opened.
    void forget();
    /// Shows the cards of a page, from 0. mayAnswer: the reader has not seen the outcome yet.
    void show(const LessonStatePtr &lesson, std::size_t page, bool mayAnswer);

    /// Returns the page's question while it can be answered; nullptr otherwise.
    [[nodiscard]] const LessonState::Question *open() const;
    /// True if that question has been neither answered nor skipped.
    [[nodiscard]] bool isWaiting() const;
    /// Returns what the stage does while a click on a server is the answer.
    [[nodiscard]] std::optional<CanvasTask> stageTask() const;

    /// Sets the answer to the open question; nothing skips it.
    void answer(std::optional<std::size_t> option);
    void focusNextAnswer();
    /// Returns the card of the question.
    [[nodiscard]] PredictionBox *box() const;
    /// Returns the cards and the page's text in reading order.
    [[nodiscard]] QList<QWidget *> tabStopsAround(QWidget *text) const;
    /// Returns their words in that order; "" for a hidden card.
    [[nodiscard]] QStringList wordsAround(const QString &text) const;

Q_SIGNALS:
    /// Emitted when the reader has answered or skipped.
    void answered();
    /// Emitted once for each answer. number: of the question in its lesson, from 1.
    void judged(int number, bool isRight);
    /// Emitted once when a question's answer is shown. option: nothing if it was skipped.
    void revealed(int number, std::optional<std::size_t> option);

private:
    struct Answer {
        std::optional<std::size_t> option; ///< nothing: it was skipped
        bool isJudged = false;
    };

    void updateVerdictCard(PredictionVerdict *card, std::optional<std::size_t> page);

    PredictionVerdict *m_previousPageVerdict; ///< of the page before
    PredictionBox *m_questionBox;
    PredictionVerdict *m_lastPageVerdict;    ///< of the last page, which no other follows
    std::map<std::size_t, Answer> m_answers; ///< by page
    std::set<std::size_t> m_askedPages;      ///< the pages whose question has been open
    LessonStatePtr m_lesson;
    std::size_t m_pageIndex = 0;
    bool m_mayAnswer = false;
};

} // namespace flotilla
