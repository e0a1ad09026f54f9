#include "gui/practice/round_review.h"

#include "gui/widgets/answer_button.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "practice/answer.h"

namespace flotilla {

RoundReview::RoundReview(const std::vector<FirstTry> &tries, QWidget *parent)
    : QWidget(parent), m_card(new VerdictCard(this))
{
    auto *column = columnIn(this, {}, 5);
    for (const FirstTry &one : tries) {
        const std::size_t place = m_rows.size();
        QString words = QStringLiteral("%1 %2. %3")
                            .arg(one.isRight  ? QStringLiteral("✓")
                                 : one.answer ? QStringLiteral("✗")
                                              : QStringLiteral("–"))
                            .arg(place + 1)
                            .arg(one.question.headline);
        if (!one.answer)
            words += u'\n' + tr("Skipped");
        else if (!one.isRight)
            words += u'\n' + tr("Your answer: %1").arg(answerWords(one.question, *one.answer));
        auto *row = new AnswerButton(words, false, this);
        connect(row, &QAbstractButton::clicked, this, [this, place] { Q_EMIT chosen(place); });
        column->addWidget(row);
        m_rows.push_back(row);
    }
    connect(m_card, &VerdictCard::buttonClicked, this, &RoundReview::watchRequested);
}

void RoundReview::open(std::size_t place, const VerdictCard::Words &words)
{
    for (std::size_t row = 0; row < m_rows.size(); ++row)
        m_rows[row]->setChecked(row == place);
    layout()->removeWidget(m_card);
    static_cast<QBoxLayout *>(layout())->insertWidget(static_cast<int>(place) + 1, m_card);
    chainTabStops({m_rows[place], m_card->label(), m_card->button()});
    m_card->tell(words);
}

} // namespace flotilla
