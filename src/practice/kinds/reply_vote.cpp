#include "core/effects.h"
#include "practice/kinds/reply.h"
#include "practice/kinds/wording.h"

#include <optional>
#include <vector>

namespace flotilla::practice {

namespace {

/// Asks what a server does with a RequestVote (§5.2, §5.4.1).
class VoteReplyCase : public ReplyCase {
    Q_DECLARE_TR_FUNCTIONS(VoteReplyCase)

public:
    VoteReplyCase(Dice &dice, Grade grade)
    {
        const std::vector refusals{Verdict::LogBehind, Verdict::LogBehind, Verdict::AlreadyVoted,
                                   Verdict::StaleTerm};
        const Verdict wanted = dice.isTrueWithPercentChance(50)
                                   ? Verdict::Granted
                                   : refusals[dice.randomIndexBelow(refusals.size())];
        do {
            m_cluster = generateCluster(dice, valueForDifficulty(grade, 3U, 5U, 5U),
                                        valueForDifficulty(grade, 3U, 3U, 4U));
            m_sender = dice.randomServerOf(m_cluster.all() - only(*m_cluster.leader()));
            m_receiver = dice.randomServerOf(m_cluster.all() - only(m_sender));
            m_cluster.startElection(m_sender, {});
            m_messageTerm = m_cluster[m_sender].term;
        } while (verdict() != wanted || !isInstructive(grade));

        m_isMessageAccepted = wanted == Verdict::Granted;
        m_receiverAfter = receiverBefore();
        m_receiverAfter.adoptTermIfHigher(m_messageTerm);
        if (m_isMessageAccepted)
            m_receiverAfter.votedFor = m_sender;
        m_lowestOfferedTerm = randomLowestOptionValue(dice, m_receiverAfter.term, 1);
        m_votedForOptions = {std::nullopt, m_sender,
                             receiverBefore().votedFor.value_or(m_receiver)};
        if (m_votedForOptions.back() == m_sender)
            m_votedForOptions.back() = m_receiver;
        dice.shuffle(m_votedForOptions);
    }

protected:
    [[nodiscard]] MessageBody messageBody() const override
    {
        return RequestVote{Index{candidate().length()}, Term{candidate().lastTerm()}};
    }

    void fillMessageDetails(Question &question, QJsonObject &message) const override
    {
        question.facts = {
            fillPlaceholders(
                QStringLiteral("RequestVote: term %1, lastLogIndex %2, lastLogTerm %3"),
                m_messageTerm, candidate().length(), candidate().lastTerm()),
            fillPlaceholders(QStringLiteral("%1: currentTerm %2, votedFor %3"), m_receiver,
                             receiverBefore().term, voteWords(receiverBefore().votedFor))};
        question.pitfallId = 2 * static_cast<unsigned>(verdict());
        message[u"lastLogIndex"] = qint64{candidate().length()};
        message[u"lastLogTerm"] = qint64{candidate().lastTerm()};
        QuestionPart part{QStringLiteral("votedFor"), tr("Its votedFor afterwards:")};
        for (const std::optional<NodeId> vote : m_votedForOptions) {
            if (vote == m_receiverAfter.votedFor)
                question.right.parts.push_back({static_cast<unsigned>(part.options.size())});
            part.options.push_back(
                {vote ? serverName(*vote) : QStringLiteral("nobody"), voteWords(vote)});
        }
        question.parts.push_back(part);
    }

    [[nodiscard]] QString reasonForReply() const override
    {
        const QString name = serverName(m_receiver);
        if (verdict() == Verdict::AlreadyVoted)
            return fillPlaceholders(
                tr("%1 has voted for %2 in term %3, and has one vote per term (§5.2)."), name,
                voteWords(receiverBefore().votedFor), m_messageTerm);
        return joinSentences({logComparisonWords(),
                              m_isMessageAccepted ? fillPlaceholders(
                                  tr("%1 has not voted in term %2, and grants its vote (§5.4.1)."),
                                  name, m_messageTerm)
                                                  : tr("%1 refuses its vote (§5.4.1).").arg(name)});
    }

    [[nodiscard]] QString reasonForStateChange(std::size_t) const override
    {
        if (m_isMessageAccepted)
            return tr("It records the vote in votedFor before it replies (Figure 2).");
        return m_messageTerm > receiverBefore().term
                   ? tr("votedFor belongs to one term. In the new term, the server has not voted "
                        "(Figure 2).")
                   : tr("A refusal in the same term leaves votedFor as it is (Figure 2).");
    }

    [[nodiscard]] QString injectMessageLine() const override
    {
        return fillPlaceholders(
            QStringLiteral("inject %1 RequestVote from=%2 term=%3 lastLogIndex=%4 lastLogTerm=%5"),
            m_receiver, m_sender, m_messageTerm, candidate().length(), candidate().lastTerm());
    }

private:
    [[nodiscard]] const MiniServerState &candidate() const { return m_cluster[m_sender]; }
    [[nodiscard]] static QString voteWords(std::optional<NodeId> vote)
    {
        return vote ? serverName(*vote) : tr("nobody");
    }

    [[nodiscard]] QString logComparisonWords() const
    {
        if (candidate().log.empty() || receiverBefore().log.empty())
            return fillPlaceholders(
                tr("The log of %1 is empty. No log is less up to date than an empty one."),
                receiverBefore().log.empty() ? m_receiver : m_sender);
        if (candidate().lastTerm() != receiverBefore().lastTerm())
            return fillPlaceholders(
                tr("The candidate's log ends in term %1, and that of %2 in term %3. The "
                   "later term counts, whatever the lengths."),
                candidate().lastTerm(), m_receiver, receiverBefore().lastTerm());
        return fillPlaceholders(
            tr("Both logs end in the same term, so the length counts: %1 for the "
               "candidate, %2 for %3."),
            candidate().length(), receiverBefore().length(), m_receiver);
    }

    [[nodiscard]] Verdict verdict() const
    {
        return verdictOnVote({m_messageTerm, candidate().logEnd(), receiverBefore().term,
                              receiverBefore().votedFor.has_value(), receiverBefore().logEnd()});
    }

    /// True if the generated RequestVote makes a good question. If the vote is refused for a stale
    /// term or an earlier vote, the candidate's log must be acceptable. Otherwise the logs decide
    /// the reply. Above the easy grade, their lengths must then suggest the wrong reply.
    [[nodiscard]] bool isInstructive(Grade grade) const
    {
        if (verdict() == Verdict::Granted)
            return grade == Grade::Easy || candidate().length() < receiverBefore().length();
        if (verdict() == Verdict::LogBehind)
            return grade == Grade::Easy || candidate().length() > receiverBefore().length();
        return !candidate().isLessUpToDateThan(receiverBefore());
    }

    /// The values of votedFor that are offered as answers.
    std::vector<std::optional<NodeId>> m_votedForOptions;
};

} // namespace

std::shared_ptr<const QuestionCase> makeVoteReplyCase(Dice &dice, Grade grade)
{
    return std::make_shared<VoteReplyCase>(dice, grade);
}

} // namespace flotilla::practice
