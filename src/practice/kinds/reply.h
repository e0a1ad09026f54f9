#pragma once

#include "practice/kinds/question_case.h"

#include <QCoreApplication>

namespace flotilla::practice {

/// Asks what a server does with a message that it receives (Figure 2). This base class has the code
/// that the RequestVote and AppendEntries questions share. Part 0 of the question asks for the
/// reply and part 1 for currentTerm; a subclass adds further parts.
class ReplyCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(ReplyCase)

public:
    void fillQuestion(Question &question) const final;
    [[nodiscard]] Feedback feedbackFor(const Question &question, const Answer &answer) const final;

protected:
    /// Returns the first of kNumericOptionCount consecutive numbers to offer as options. The range
    /// contains `right` at a random position, and does not start below `least`.
    [[nodiscard]] static unsigned randomLowestOptionValue(Dice &dice, unsigned right,
                                                          unsigned least);
    static constexpr unsigned kNumericOptionCount = 4;

    [[nodiscard]] const MiniServerState &receiverBefore() const { return m_cluster[m_receiver]; }
    [[nodiscard]] bool hasStaleTerm() const { return m_messageTerm < receiverBefore().term; }

    [[nodiscard]] virtual MessageBody messageBody() const = 0;
    /// Adds the facts to `question`, and the parts that follow those for the reply and currentTerm.
    /// Adds the fields of this message type to `message`, the JSON description of the message.
    virtual void fillMessageDetails(Question &question, QJsonObject &message) const = 0;
    /// Explains why the receiver accepts or rejects a message whose term is not stale.
    [[nodiscard]] virtual QString reasonForReply() const = 0;
    /// Explains the right answer to `part`, which is one of the parts that fillMessageDetails()
    /// adds.
    [[nodiscard]] virtual QString reasonForStateChange(std::size_t part) const = 0;
    /// Returns the scenario line that injects the message at the receiver.
    [[nodiscard]] virtual QString injectMessageLine() const = 0;

    NodeId m_sender;
    NodeId m_receiver;
    unsigned m_messageTerm = 0;
    MiniServerState m_receiverAfter; ///< The receiver's state after it has handled the message.
    bool m_isMessageAccepted = false;
    unsigned m_lowestOfferedTerm = 0; ///< The lowest term that is offered as an answer.

private:
    [[nodiscard]] QString reasonForQuestionPart(std::size_t part) const;
};

[[nodiscard]] std::shared_ptr<const QuestionCase> makeVoteReplyCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeAppendReplyCase(Dice &dice, Grade grade);

} // namespace flotilla::practice
