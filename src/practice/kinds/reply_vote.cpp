#include "core/effects.h"
#include "practice/kinds/reply.h"
#include "practice/kinds/wording.h"

#include <optional>
#include <vector>

namespace flotilla::practice {

namespace {

/// The reply to a RequestVote (§5.2, §5.4.1).
class VoteReplyCase : public ReplyCase {
    Q_DECLARE_TR_FUNCTIONS(VoteReplyCase)

public:
    VoteReplyCase(Dice &dice, Grade grade)
    {
        const std::vector refusals{Verdict::LogBehind, Verdict::LogBehind, Verdict::AlreadyVoted,
                                   Verdict::StaleTerm};
        const Verdict wanted =
            dice.percent(50) ? Verdict::Granted : refusals[dice.below(refusals.size())];
        do {
            m_position = drawPosition(dice, byGrade(grade, 3U, 5U, 5U), byGrade(grade, 3U, 3U, 4U));
            m_from = dice.oneOf(m_position.all() - only(*m_position.leader()));
            m_to = dice.oneOf(m_position.all() - only(m_from));
            m_position.stand(m_from, {});
            m_term = m_position[m_from].term;
        } while (verdict() != wanted || !isClear(grade));

        m_isAccepted = wanted == Verdict::Granted;
        m_after = before();
        m_after.observe(m_term);
        if (m_isAccepted)
            m_after.votedFor = m_from;
        m_firstTerm = firstNumber(dice, m_after.term, 1);
        m_votes = {std::nullopt, m_from, before().votedFor.value_or(m_to)};
        if (m_votes.back() == m_from)
            m_votes.back() = m_to;
        dice.shuffle(m_votes);
    }

protected:
    [[nodiscard]] MessageBody body() const override
    {
        return RequestVote{Index{candidate().length()}, Term{candidate().lastTerm()}};
    }

    void poseMore(Question &question, QJsonObject &message) const override
    {
        question.facts = {
            filled(QStringLiteral("RequestVote: term %1, lastLogIndex %2, lastLogTerm %3"), m_term,
                   candidate().length(), candidate().lastTerm()),
            filled(QStringLiteral("%1: currentTerm %2, votedFor %3"), m_to, before().term,
                   voteWords(before().votedFor))};
        question.pitfallId = 2 * static_cast<unsigned>(verdict());
        message[u"lastLogIndex"] = qint64{candidate().length()};
        message[u"lastLogTerm"] = qint64{candidate().lastTerm()};
        QuestionPart part{QStringLiteral("votedFor"), tr("Its votedFor afterwards:")};
        for (const std::optional<NodeId> vote : m_votes) {
            if (vote == m_after.votedFor)
                question.right.parts.push_back({static_cast<unsigned>(part.options.size())});
            part.options.push_back(
                {vote ? serverName(*vote) : QStringLiteral("nobody"), voteWords(vote)});
        }
        question.parts.push_back(part);
    }

    [[nodiscard]] QString whyReplied() const override
    {
        const QString name = serverName(m_to);
        if (verdict() == Verdict::AlreadyVoted)
            return filled(tr("%1 has voted for %2 in term %3, and has one vote per term (§5.2)."),
                          name, voteWords(before().votedFor), m_term);
        return paragraph(
            {logsWords(),
             m_isAccepted ? filled(tr("%1 has not voted in term %2, and grants its vote (§5.4.1)."),
                                   name, m_term)
                          : tr("%1 refuses its vote (§5.4.1).").arg(name)});
    }

    [[nodiscard]] QString whyChanged(std::size_t) const override
    {
        if (m_isAccepted)
            return tr("It records the vote in votedFor before it replies (Figure 2).");
        return m_term > before().term
                   ? tr("votedFor belongs to one term. In the new term, the server has not voted "
                        "(Figure 2).")
                   : tr("A refusal in the same term leaves votedFor as it is (Figure 2).");
    }

    [[nodiscard]] QString injection() const override
    {
        return filled(
            QStringLiteral("inject %1 RequestVote from=%2 term=%3 lastLogIndex=%4 lastLogTerm=%5"),
            m_to, m_from, m_term, candidate().length(), candidate().lastTerm());
    }

private:
    [[nodiscard]] const Replica &candidate() const { return m_position[m_from]; }
    [[nodiscard]] static QString voteWords(std::optional<NodeId> vote)
    {
        return vote ? serverName(*vote) : tr("nobody");
    }

    [[nodiscard]] QString logsWords() const
    {
        if (candidate().log.empty() || before().log.empty())
            return filled(
                tr("The log of %1 is empty. No log is less up to date than an empty one."),
                before().log.empty() ? m_to : m_from);
        if (candidate().lastTerm() != before().lastTerm())
            return filled(tr("The candidate's log ends in term %1, and that of %2 in term %3. The "
                             "later term counts, whatever the lengths."),
                          candidate().lastTerm(), m_to, before().lastTerm());
        return filled(tr("Both logs end in the same term, so the length counts: %1 for the "
                         "candidate, %2 for %3."),
                      candidate().length(), before().length(), m_to);
    }

    [[nodiscard]] Verdict verdict() const
    {
        return verdictOnVote({m_term, candidate().logEnd(), before().term,
                              before().votedFor.has_value(), before().logEnd()});
    }

    /// True if one rule decides. Above the easy grade, the lengths suggest the wrong reply.
    [[nodiscard]] bool isClear(Grade grade) const
    {
        if (verdict() == Verdict::Granted)
            return grade == Grade::Easy || candidate().length() < before().length();
        if (verdict() == Verdict::LogBehind)
            return grade == Grade::Easy || candidate().length() > before().length();
        return !candidate().isBehind(before());
    }

    std::vector<std::optional<NodeId>> m_votes; ///< the options
};

} // namespace

std::shared_ptr<const Case> makeVoteReply(Dice &dice, Grade grade)
{
    return std::make_shared<VoteReplyCase>(dice, grade);
}

} // namespace flotilla::practice
