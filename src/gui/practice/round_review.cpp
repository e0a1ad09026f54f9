#include "gui/practice/round_review.h"

#include "gui/widgets/answer_button.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "practice/answer.h"

namespace flotilla {

RoundReview::RoundReview(const std::vector<FirstTry> &tries, QWidget *parent)
    : QWidget(parent), m_verdictCard(new VerdictCard(this))
{
    auto *column = columnIn(this, {}, 5);
    for (const FirstTry &one : tries) {
        const std::size_t index = m_questionRowButtons.size();
        QString words = QStringLiteral("%1 %2. %3")
                            .arg(one.isRight  ? QStringLiteral("✓")
                                 : one.answer ? QStringLiteral("✗")
                                              : QStringLiteral("–"))
                            .arg(index + 1)
                            .arg(one.question.headline);
        if (!one.answer)
            words += u'\n' + tr("Skipped");
        else if (!one.isRight)
            words += u'\n' + tr("Your answer: %1").arg(answerWords(one.question, *one.answer));
        auto *row = new AnswerButton(words, false, this);
        connect(row, &QAbstractButton::clicked, this,
                [this, index] { Q_EMIT questionChosen(index); });
        column->addWidget(row);
        m_questionRowButtons.push_back(row);
    }
    connect(m_verdictCard, &VerdictCard::buttonClicked, this, &RoundReview::watchRequested);
}

void RoundReview::expandRow(std::size_t index, const VerdictCard::Content &content)
{
    for (std::size_t row = 0; row < m_questionRowButtons.size(); ++row)
        m_questionRowButtons[row]->setChecked(row == index);
    layout()->removeWidget(m_verdictCard);
    static_cast<QBoxLayout *>(layout())->insertWidget(static_cast<int>(index) + 1, m_verdictCard);
    chainTabStops(
        {m_questionRowButtons[index], m_verdictCard->titleLabel(), m_verdictCard->button()});
    m_verdictCard->showVerdict(content);
}

} // namespace flotilla
