#include "practice/progress.h"
#include "practice/quiz.h"
#include "practice/role_play/role_play_mistake.h"
#include "practice/role_play/role_play_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>
#include <vector>

namespace flotilla::practice {

namespace {

constexpr std::size_t kMostRunsForTraps = 12;

/// Refers to one decision of a role-play run, and keeps that run alive.
struct RolePlayDecisionRef {
    std::shared_ptr<const RolePlayRun> run;
    std::size_t place = 0;

    [[nodiscard]] const RolePlayDecision &decision() const { return run->decisions[place]; }
};

std::vector<RolePlayDecisionRef> rolePlayDecisionsOf(std::uint64_t seed)
{
    const auto run = std::make_shared<const RolePlayRun>(makeRolePlayRun(seed));
    std::vector<RolePlayDecisionRef> decisions;
    decisions.reserve(run->decisions.size());
    for (std::size_t place = 0; place < run->decisions.size(); ++place)
        decisions.push_back({run, place});
    return decisions;
}

class RolePlayQuiz : public Quiz {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Role)

public:
    /// `seed` is the last seed used to generate `decisions`. `isSingleRun` is true if they are
    /// consecutive decisions of one run.
    RolePlayQuiz(std::uint64_t seed, std::vector<RolePlayDecisionRef> decisions, bool isSingleRun)
        : m_seed(seed), m_decisions(std::move(decisions)), m_isSingleRun(isSingleRun)
    {
    }

    [[nodiscard]] QString title() const override { return tr("You are S2"); }
    [[nodiscard]] std::size_t size() const override { return m_decisions.size(); }
    [[nodiscard]] Question selectQuestion(std::size_t place) override
    {
        m_currentIndex = place;
        return rolePlayQuestion(run(), decision());
    }

    [[nodiscard]] Feedback judge(const Question &question, const Answer &answer) const override
    {
        Feedback feedback = rolePlaySolution(decision());
        const std::uint32_t decided = encodeAnswer(answer);
        const bool isDeletion =
            decision().kind == RolePlayDecision::DecisionKind::FirstIndexToDelete;
        feedback.isRight = isDeletion ? answer == question.right : decided == decision().answer;
        feedback.verdict = feedback.isRight ? tr("Right. %1").arg(feedback.verdict)
                                            : tr("Raft decides differently.");
        // Offer to play out a wrong answer only if S2 can act on it. S2 cannot commit entries that
        // it lacks. For a deletion, `decided` is the first index to delete. If that index is right
        // but the user kept later entries, S2 cannot act on that either, because a log has no gaps.
        if (decided != decision().answer
            && (isCommitDecision() ? decided <= decision().after.log.lastIndex().value : true))
            feedback.watchButtonLabel = tr("Watch where that leads");
        return feedback;
    }
    [[nodiscard]] Feedback solution(const Question & /*question*/) const override
    {
        return rolePlaySolution(decision());
    }
    [[nodiscard]] QString computeFeedbackScenario(const Answer &answer) const override
    {
        return mistakeScenario(run(), decision(), encodeAnswer(answer));
    }
    void recordAnswer(const Question & /*question*/, const Answer & /*answer*/,
                      bool isRight) override
    {
        if (isRight)
            progress::increment(progress::rolePlayRightCountKey());
    }

    [[nodiscard]] Duration simulatedLeadInDuration() const override
    {
        return m_isSingleRun ? decision().place.at - leadInStart() : Duration{};
    }
    [[nodiscard]] ClusterView leadInViewAt(double share) const override
    {
        const Duration passed{
            std::llround(share * static_cast<double>(simulatedLeadInDuration().micros))};
        return run().timeline.at(leadInStart() + passed);
    }
    [[nodiscard]] std::unique_ptr<Quiz> nextRound() const override
    {
        return makeRolePlayQuiz(m_seed + 1);
    }
    /// For each decision in `places`, looks for a new decision that tests the same pitfall. The
    /// search generates up to kMostRunsForTraps further runs in total. If they offer no match, the
    /// original decision is asked again.
    [[nodiscard]] std::unique_ptr<Quiz>
    makeReviewRound(const std::vector<std::size_t> &places) const override
    {
        std::vector<RolePlayDecisionRef> decisions;
        std::vector<RolePlayDecisionRef> unused;
        std::uint64_t seed = m_seed;
        for (const std::size_t place : mistakeReviewOrder(places)) {
            const auto find = [&] {
                return std::ranges::find_if(unused, [&](const RolePlayDecisionRef &candidate) {
                    return candidate.decision().trap == m_decisions[place].decision().trap;
                });
            };
            while (find() == unused.end() && seed - m_seed < kMostRunsForTraps)
                std::ranges::copy(rolePlayDecisionsOf(++seed), std::back_inserter(unused));
            const auto found = find();
            decisions.push_back(found == unused.end() ? m_decisions[place] : *found);
            if (found != unused.end())
                unused.erase(found);
        }
        return std::make_unique<RolePlayQuiz>(seed, std::move(decisions), false);
    }

private:
    [[nodiscard]] const RolePlayRun &run() const { return *m_decisions[m_currentIndex].run; }
    [[nodiscard]] const RolePlayDecision &decision() const
    {
        return m_decisions[m_currentIndex].decision();
    }
    [[nodiscard]] Instant leadInStart() const
    {
        return m_currentIndex == 0 ? Instant{}
                                   : m_decisions[m_currentIndex - 1].decision().place.at;
    }
    [[nodiscard]] bool isCommitDecision() const
    {
        return decision().kind == RolePlayDecision::DecisionKind::FollowerCommit
               || decision().kind == RolePlayDecision::DecisionKind::LeaderCommit;
    }

    /// Encodes `answer` as described at RolePlayDecision::DecisionKind. For a leader's commit,
    /// returns the highest picked index, but at least the previous commitIndex. Lower picks do not
    /// matter, because committing an entry commits all earlier ones.
    [[nodiscard]] std::uint32_t encodeAnswer(const Answer &answer) const
    {
        const Picks &picks = answer.parts.front();
        if (decision().kind != RolePlayDecision::DecisionKind::LeaderCommit)
            return picks.empty() ? 0 : *picks.begin();
        const std::uint32_t before = decision().before.status.commitIndex.value;
        return picks.empty() || *picks.rbegin() < before ? before : *picks.rbegin();
    }

    std::uint64_t m_seed;
    std::vector<RolePlayDecisionRef> m_decisions;
    bool m_isSingleRun;
    std::size_t m_currentIndex = 0;
};

} // namespace

std::unique_ptr<Quiz> makeRolePlayQuiz(std::uint64_t seed)
{
    return std::make_unique<RolePlayQuiz>(seed, rolePlayDecisionsOf(seed), true);
}

} // namespace flotilla::practice
