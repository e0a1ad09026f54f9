#pragma once

#include "gui/practice/verdict_card.h"
#include "practice/question.h"

#include <QWidget>

#include <cstddef>
#include <optional>
#include <vector>

class QAbstractButton;

namespace flotilla {

/// A question of a round, and the user's first answer to it.
struct FirstTry {
    practice::Question question;
    /// Empty if the user has skipped the question, or has not answered it yet.
    std::optional<practice::Answer> answer = {};
    bool isRight = false;
};

/// Lists the questions of a finished round with the user's results. expandRow() shows a VerdictCard
/// below one of the rows.
class RoundReview : public QWidget {
    Q_OBJECT

public:
    RoundReview(const std::vector<FirstTry> &tries, QWidget *parent);

    void expandRow(std::size_t index, const VerdictCard::Content &content);

Q_SIGNALS:
    void questionChosen(std::size_t index);
    /// Emitted when the user clicks the button on the VerdictCard.
    void watchRequested();

private:
    std::vector<QAbstractButton *> m_questionRowButtons;
    VerdictCard *m_verdictCard;
};

} // namespace flotilla
