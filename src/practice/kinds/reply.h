#pragma once

#include "practice/kinds/question_case.h"

#include <QCoreApplication>

namespace flotilla::practice {

/// What does this server do with this message? (Figure 2) It has what RequestVote and AppendEntries
/// share. The first two parts are the reply and currentTerm.
class ReplyCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(ReplyCase)

public:
    void fillQuestion(Question &question) const final;
    [[nodiscard]] Feedback feedbackFor(const Question &question, const Answer &answer) const final;

protected:
    /// Returns the first of kNumericOptionCount consecutive numbers, which include this one at a random place.
    [[nodiscard]] static unsigned randomLowestOptionValue(Dice &dice, unsigned right,
                                                          unsigned least);
    static constexpr unsigned kNumericOptionCount = 4;

    [[nodiscard]] const MiniServerState &receiverBefore() const { return m_cluster[m_receiver]; }
    [[nodiscard]] bool hasStaleTerm() const { return m_messageTerm < receiverBefore().term; }

    [[nodiscard]] virtual MessageBody messageBody() const = 0;
    /// Adds the facts, the fields of given["message"] and the further parts.
    virtual void fillMessageDetails(Question &question, QJsonObject &message) const = 0;
    /// Returns why a message that is not stale gets its reply.
    [[nodiscard]] virtual QString reasonForReply() const = 0;
    /// Returns why one of the further parts has its answer.
    [[nodiscard]] virtual QString reasonForStateChange(std::size_t part) const = 0;
    /// Returns the scenario line that hands the message over.
    [[nodiscard]] virtual QString injectMessageLine() const = 0;

    NodeId m_sender;
    NodeId m_receiver;
    unsigned m_messageTerm = 0;      ///< of the message
    MiniServerState m_receiverAfter; ///< the receiver
    bool m_isMessageAccepted = false;
    unsigned m_lowestOfferedTerm = 0; ///< of the options

private:
    [[nodiscard]] QString reasonForQuestionPart(std::size_t part) const;
};

[[nodiscard]] std::shared_ptr<const QuestionCase> makeVoteReplyCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeAppendReplyCase(Dice &dice, Grade grade);

} // namespace flotilla::practice
