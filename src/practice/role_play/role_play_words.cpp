#include "practice/role_play/role_play_words.h"

#include "practice/kinds/wording.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla::practice {

namespace {

using DecisionKind = RolePlayDecision::DecisionKind;

class RolePlayWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Role)

public:
    explicit RolePlayWords(const RolePlayDecision &decision)
        : m_decision(decision), m_message(*decision.message), m_ownStatus(decision.before.status),
          m_log(decision.before.log), m_sender(serverName(m_message.from))
    {
    }

    void fillQuestion(Question &question) const
    {
        question.title = tr("You are S2");
        question.detail = tr("Time is paused until you have decided.");
        question.facts = {ownFacts(), messageFacts()};
        question.right.parts = {{m_decision.answer}};
        switch (m_decision.kind) {
        case DecisionKind::Vote:
            question.headline = tr("%1 asks for your vote.").arg(m_sender);
            question.parts = {yesNoPart(tr("Do you grant your vote?"), tr("Refuse"), tr("Grant"))};
            break;
        case DecisionKind::Reply:
            question.headline = tr("%1 sends you an AppendEntries.").arg(m_sender);
            question.parts = {yesNoPart(tr("What do you reply?"), tr("Reject"), tr("Success"))};
            break;
        case DecisionKind::FirstIndexToDelete:
            question.headline =
                tr("You accept the AppendEntries of %1. What do you delete?").arg(m_sender);
            question.parts = {entriesPart(
                tr("Choose every entry of yours that you delete. “None” may be right."))};
            question.right.parts = {
                logIndexPicksBetween(m_decision.answer, m_log.lastIndex().value)};
            break;
        case DecisionKind::FollowerCommit:
            question.headline =
                tr("You accept the AppendEntries of %1. What is committed now?").arg(m_sender);
            question.facts << tr("commitIndex never falls.");
            question.parts = {commitIndexPart()};
            break;
        case DecisionKind::LeaderCommit:
            question.headline = tr("You lead, and %1 confirms entries.").arg(m_sender);
            question.parts = {entriesPart(
                tr("Choose every entry of yours that you commit now. “None” may be right."))};
            question.right.parts = {
                logIndexPicksBetween(m_ownStatus.commitIndex.value + 1, m_decision.answer)};
            break;
        }
    }

    [[nodiscard]] Feedback solutionFeedback() const
    {
        Feedback feedback;
        const std::uint32_t answer = m_decision.answer;
        switch (m_decision.kind) {
        case DecisionKind::Vote:
            feedback.verdict = answer != 0 ? tr("S2 grants its vote.") : tr("S2 refuses.");
            feedback.reason = voteReason();
            break;
        case DecisionKind::Reply:
            feedback.verdict = answer != 0 ? tr("S2 replies with success.") : tr("S2 rejects it.");
            feedback.reason = replyReason();
            break;
        case DecisionKind::FirstIndexToDelete:
            feedback.verdict = answer != 0 ? tr("S2 deletes from entry %1 on.").arg(answer)
                                           : tr("S2 deletes nothing.");
            feedback.reason = deleteReason();
            break;
        case DecisionKind::FollowerCommit:
        case DecisionKind::LeaderCommit:
            feedback.verdict = answer == m_ownStatus.commitIndex.value
                                   ? tr("commitIndex stays %1.").arg(answer)
                                   : tr("commitIndex becomes %1.").arg(answer);
            feedback.reason = m_decision.kind == DecisionKind::FollowerCommit
                                  ? commitReason()
                                  : leaderCommitReason();
            break;
        }
        return feedback;
    }

private:
    [[nodiscard]] const AppendEntries &appendRequest() const
    {
        return std::get<AppendEntries>(m_message.body);
    }
    [[nodiscard]] std::uint32_t lastNewEntryIndex() const
    {
        return appendRequest().prevLogIndex.plus(appendRequest().entries.size()).value;
    }

    static QuestionPart yesNoPart(const QString &prompt, const QString &no, const QString &yes)
    {
        return {QStringLiteral("reply"),
                prompt,
                QuestionPart::InputType::Option,
                {{QStringLiteral("no"), no}, {QStringLiteral("yes"), yes}}};
    }
    static QuestionPart entriesPart(const QString &prompt)
    {
        return {QStringLiteral("entries"),
                prompt,
                QuestionPart::InputType::Entries,
                {},
                kStudentServer};
    }
    /// Returns the part that asks for the new commitIndex. Option number N stands for log index N.
    [[nodiscard]] QuestionPart commitIndexPart() const
    {
        const Index most = std::max(appendRequest().leaderCommit, m_decision.after.log.lastIndex());
        return {QStringLiteral("commit"), tr("What is your commitIndex afterwards?"),
                QuestionPart::InputType::Option, consecutiveNumberOptions(0, most.value + 1)};
    }

    [[nodiscard]] QString ownFacts() const
    {
        if (m_decision.kind == DecisionKind::Vote)
            return fillPlaceholders(tr("You: currentTerm %1, votedFor %2"), m_ownStatus.currentTerm,
                                    m_ownStatus.votedFor ? serverName(*m_ownStatus.votedFor)
                                                         : tr("nobody"));
        return fillPlaceholders(tr("You: currentTerm %1, commitIndex %2"), m_ownStatus.currentTerm,
                                m_ownStatus.commitIndex);
    }

    [[nodiscard]] QString messageFacts() const
    {
        if (const auto *request = std::get_if<RequestVote>(&m_message.body))
            return fillPlaceholders(
                tr("RequestVote of %1: term %2, lastLogIndex %3, lastLogTerm %4"), m_sender,
                m_message.term, request->lastLogIndex, request->lastLogTerm);
        QStringList list;
        if (m_decision.kind == DecisionKind::LeaderCommit) {
            const Status &after = m_decision.after.status;
            after.peers.forEach([&](NodeId peer) {
                list << fillPlaceholders(QStringLiteral("%1\u00a0%2"), serverName(peer) + u':',
                                         after.matchIndex[peer.value]);
            });
            return tr("Your matchIndex with this reply: %1").arg(list.join(QStringLiteral(", ")));
        }
        Index at = appendRequest().prevLogIndex;
        for (const Entry &entry : appendRequest().entries) {
            at = at.next();
            list << fillPlaceholders(tr("entry %1 of term %2"), at, entry.term);
        }
        return fillPlaceholders(tr("AppendEntries of %1: term %2, prevLogIndex %3, prevLogTerm %4, "
                                   "leaderCommit %5. It carries %6."),
                                m_sender, m_message.term, appendRequest().prevLogIndex,
                                appendRequest().prevLogTerm, appendRequest().leaderCommit,
                                list.isEmpty() ? tr("no entries")
                                               : list.join(QStringLiteral(", ")));
    }

    [[nodiscard]] QString staleTermReason() const
    {
        return fillPlaceholders(
            tr("The message is of term %1, and your term is %2. A server rejects every "
               "request of an earlier term (§5.1)."),
            m_message.term, m_ownStatus.currentTerm);
    }

    [[nodiscard]] QString voteReason() const
    {
        const auto &request = std::get<RequestVote>(m_message.body);
        if (m_decision.verdict == Verdict::StaleTerm)
            return staleTermReason();
        if (m_decision.verdict == Verdict::AlreadyVoted)
            return fillPlaceholders(
                tr("You have voted for %1 in term %2. With two votes of yours, this term "
                   "could get two leaders (§5.2)."),
                *m_ownStatus.votedFor, m_ownStatus.currentTerm);
        const QString logs =
            request.lastLogIndex == Index{}
                ? tr("The log of %1 is empty, so yours is more up to date (§5.4.1).").arg(m_sender)
            : request.lastLogTerm != m_log.lastTerm()
                ? fillPlaceholders(
                    tr("The log of %1 ends in term %2, and yours in term %3. The later term "
                       "is more up to date, whatever the lengths (§5.4.1)."),
                    m_sender, request.lastLogTerm, m_log.lastTerm())
                : fillPlaceholders(
                    tr("Both logs end in term %1, so the lengths decide (§5.4.1). The log of "
                       "%2 ends at index %3, and yours at %4."),
                    request.lastLogTerm, m_sender, request.lastLogIndex, m_log.lastIndex());
        return tr("You have not voted for another server in term %1.").arg(m_message.term.value)
               + u' ' + logs;
    }

    [[nodiscard]] QString replyReason() const
    {
        const Index prev = appendRequest().prevLogIndex;
        if (m_decision.verdict == Verdict::StaleTerm)
            return staleTermReason();
        if (m_decision.verdict == Verdict::NoSuchEntry)
            return fillPlaceholders(
                tr("Your log ends at index %1, before prevLogIndex %2. The leader has to "
                   "go back and send the missing entries (§5.3)."),
                m_log.lastIndex(), prev);
        if (m_decision.verdict == Verdict::TermMismatch)
            return fillPlaceholders(
                tr("Your entry %1 has term %2, but prevLogTerm is %3. Success would tell "
                   "the leader that your log equals its own up to there (§5.3)."),
                prev, m_log.termAt(prev), appendRequest().prevLogTerm);
        const QString fits =
            prev == Index{} ? tr("Every log matches at prevLogIndex 0 (§5.3).")
                            : fillPlaceholders(
                                tr("Your entry %1 has term %2, which equals prevLogTerm (§5.3)."),
                                prev, appendRequest().prevLogTerm);
        return tr("Term %1 is not earlier than yours.").arg(m_message.term.value) + u' ' + fits;
    }

    [[nodiscard]] QString deleteReason() const
    {
        const Index first{m_decision.answer};
        if (first == Index{})
            return tr("No new entry has another term than yours at its index. Only a conflict "
                      "deletes entries: this message may be older than one that you have "
                      "confirmed (Figure 2, §5.3).");
        return fillPlaceholders(
            tr("Your entry %1 has term %2, and the new one term %3. You delete the first "
               "entry that conflicts, and all that follow it (§5.3)."),
            first, m_log.termAt(first), m_decision.after.log.termAt(first));
    }

    [[nodiscard]] QString commitReason() const
    {
        return fillPlaceholders(
            tr("This message proves that your log equals the leader's up to index %1, "
               "and leaderCommit is %2. You take the smaller one, and commitIndex never "
               "goes back (Figure 2, §5.3)."),
            lastNewEntryIndex(), appendRequest().leaderCommit);
    }

    [[nodiscard]] QString leaderCommitReason() const
    {
        const Index stored = highestIndexOnMajority(m_decision.after.status);
        if (stored <= m_ownStatus.commitIndex)
            return tr("As far as you know, no further entry is on three of the five servers. Only "
                      "matchIndex and your own log count (§5.3).");
        if (stored.value > m_decision.answer)
            return fillPlaceholders(
                tr("Entry %1 is on a majority, but it is of term %2, not of yours. Its "
                   "copies alone do not commit it. It is committed together with an "
                   "entry of your own term (§5.4.2)."),
                stored, m_log.termAt(stored));
        return tr("Entry %1 is of your term, and on a majority if you count yourself. That commits "
                  "it, and all entries before it (§5.3, §5.4.2).")
            .arg(stored.value);
    }

    const RolePlayDecision &m_decision;
    const Message &m_message;
    const Status &m_ownStatus;
    const Log &m_log;
    QString m_sender;
};

} // namespace

Question rolePlayQuestion(const RolePlayRun &run, const RolePlayDecision &decision)
{
    Question question;
    question.view = run.timeline.at(decision.moment);
    // Show only this message in flight, shortly before it arrives.
    const Instant now = question.view.now;
    question.view.inFlight = {{decision.messageId, decision.message, now - Duration::millis(7),
                               now + Duration::millis(3)}};
    question.shown.commits = decision.kind != DecisionKind::FollowerCommit
                             && decision.kind != DecisionKind::LeaderCommit;
    question.highlighted = {kStudentServer, {}};
    question.pitfallId = decision.trap;
    RolePlayWords(decision).fillQuestion(question);
    return question;
}

Feedback rolePlaySolution(const RolePlayDecision &decision)
{
    return RolePlayWords(decision).solutionFeedback();
}

} // namespace flotilla::practice
