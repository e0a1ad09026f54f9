#include "practice/quiz.h"

#include "practice/answer.h"
#include "practice/progress.h"

#include <QCoreApplication>

#include <utility>

namespace flotilla::practice {

namespace {

constexpr std::size_t kQuestionsPerRound = 8;
constexpr int kMostSeedsPerTrap = 300;

class RoundQuiz : public Quiz {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Round)

public:
    struct QuestionSeed {
        QString kind;
        std::uint64_t seed = 0;
    };

    /// `kind` is the kind of question for nextRound(); empty means all kinds. `cases` must be in
    /// ascending order of their seeds.
    RoundQuiz(QString kind, Grade grade, std::vector<QuestionSeed> cases, bool isReviewRound)
        : m_kind(std::move(kind)), m_grade(grade), m_questionSeeds(std::move(cases)),
          m_isReviewRound(isReviewRound)
    {
    }

    [[nodiscard]] QString title() const override
    {
        return (m_isReviewRound ? tr("Your mistakes · %1") : tr("Questions · %1"))
            .arg(difficultyTitle(m_grade));
    }
    [[nodiscard]] std::size_t size() const override { return m_questionSeeds.size(); }
    [[nodiscard]] Question selectQuestion(std::size_t place) override
    {
        return questionFor(m_questionSeeds[place]);
    }
    void recordAnswer(const Question &question, const Answer & /*answer*/, bool isRight) override
    {
        if (isRight)
            progress::increment(
                progress::rightAnswerCountKey(question.kind, difficultyId(m_grade)));
    }
    [[nodiscard]] std::unique_ptr<Quiz> nextRound() const override
    {
        return makeQuestionRound(m_kind, m_grade, m_questionSeeds.back().seed + 1);
    }
    [[nodiscard]] std::unique_ptr<Quiz>
    makeReviewRound(const std::vector<std::size_t> &places) const override
    {
        std::vector<QuestionSeed> cases;
        std::uint64_t seed = m_questionSeeds.back().seed;
        for (const std::size_t place : mistakeReviewOrder(places)) {
            const Question missed = questionFor(m_questionSeeds[place]);
            for (int tries = 0; tries < kMostSeedsPerTrap; ++tries)
                if (const Question next = questionFor({missed.kind, ++seed});
                    next.pitfallId == missed.pitfallId
                    && questionJson(next) != questionJson(missed))
                    break;
            cases.push_back({missed.kind, seed});
        }
        return std::make_unique<RoundQuiz>(m_kind, m_grade, std::move(cases), true);
    }

private:
    [[nodiscard]] Question questionFor(const QuestionSeed &drawn) const
    {
        return makeQuestion(drawn.kind, m_grade, drawn.seed);
    }

    QString m_kind;
    Grade m_grade;
    std::vector<QuestionSeed> m_questionSeeds;
    bool m_isReviewRound;
};

} // namespace

std::vector<std::size_t> mistakeReviewOrder(const std::vector<std::size_t> &mistakes)
{
    std::vector<std::size_t> places = mistakes;
    for (const std::size_t place : mistakes)
        if (places.size() < kQuestionsPerRound)
            places.push_back(place);
    return places;
}

std::unique_ptr<Quiz> makeQuestionRound(const QString &kind, Grade grade, std::uint64_t seed)
{
    std::vector<RoundQuiz::QuestionSeed> cases;
    for (const QString &each :
         kind.isEmpty() ? questionKindIds() : QStringList(kQuestionsPerRound, kind))
        cases.push_back({each, seed + cases.size()});
    return std::make_unique<RoundQuiz>(kind, grade, std::move(cases), false);
}

} // namespace flotilla::practice
