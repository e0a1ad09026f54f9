#pragma once

#include "gui/practice/verdict_card.h"
#include "practice/question.h"

#include <QWidget>

#include <cstddef>
#include <optional>
#include <vector>

class QAbstractButton;

namespace flotilla {

/// A question of a round, and the first try at it.
struct FirstTry {
    practice::Question question;
    std::optional<practice::Answer> answer = {}; ///< nothing if it was skipped
    bool isRight = false;
};

/// The questions of a round with the user's answers. One of them is open, and has a card below it.
class RoundReview : public QWidget {
    Q_OBJECT

public:
    RoundReview(const std::vector<FirstTry> &tries, QWidget *parent);

    void expandRow(std::size_t index, const VerdictCard::Content &content);

Q_SIGNALS:
    void questionChosen(std::size_t index);
    /// Emitted when the button of the card is pressed.
    void watchRequested();

private:
    std::vector<QAbstractButton *> m_questionRowButtons;
    VerdictCard *m_verdictCard;
};

} // namespace flotilla
