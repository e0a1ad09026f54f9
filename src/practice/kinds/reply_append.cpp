#include "core/effects.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/reply.h"
#include "practice/kinds/wording.h"

#include <algorithm>
#include <set>

namespace flotilla::practice {

namespace {

/// Asks what a server does with an AppendEntries (§5.3).
class AppendReplyCase : public ReplyCase {
    Q_DECLARE_TR_FUNCTIONS(AppendReplyCase)

public:
    AppendReplyCase(Dice &dice, Grade grade) : m_asksForCommitIndex(grade == Grade::Hard)
    {
        const std::vector accepted{Verdict::Appended, Verdict::Replaced, Verdict::Plain};
        const std::vector refused{Verdict::NoSuchEntry, Verdict::StaleTerm, Verdict::TermMismatch};
        m_isMessageAccepted =
            dice.isTrueWithPercentChance(valueForDifficulty(grade, 50U, 50U, 60U));
        const unsigned sort = dice.between(valueForDifficulty(grade, 0U, 0U, 1U),
                                           valueForDifficulty(grade, 1U, 2U, 2U));
        const Verdict wanted = (m_isMessageAccepted ? accepted : refused)[sort];
        const unsigned committed = dice.between(1, 4);
        do {
            m_cluster = generateCluster(dice, valueForDifficulty(grade, 3U, 5U, 5U),
                                        valueForDifficulty(grade, 3U, 3U, 4U), committed);
            generateMessage(dice);
        } while (verdict() != wanted || !isInstructive());

        m_receiverAfter = receiverBefore();
        m_receiverAfter.adoptTermIfHigher(m_messageTerm);
        if (m_isMessageAccepted) {
            m_receiverAfter.appendEntries(m_prevLogEntry.index, m_entries);
            m_receiverAfter.commitIndex = std::max(m_receiverAfter.commitIndex,
                                                   std::min(m_leaderCommit, lastNewEntryIndex()));
        }
        m_lowestOfferedTerm = randomLowestOptionValue(dice, m_receiverAfter.term, 1);
        m_firstCommitOption = randomLowestOptionValue(dice, m_receiverAfter.commitIndex, 0);
        m_logOptions = plausibleLogs();
        dice.shuffle(m_logOptions);
    }

protected:
    [[nodiscard]] MessageBody messageBody() const override
    {
        AppendEntries request{
            Index{m_prevLogEntry.index}, Term{m_prevLogEntry.term}, {}, Index{m_leaderCommit}};
        unsigned index = m_prevLogEntry.index;
        for (const unsigned term : m_entries)
            request.entries.push_back({Term{term}, makeCommand(commandTextOf({++index, term}))});
        return request;
    }

    void fillMessageDetails(Question &question, QJsonObject &message) const override
    {
        question.shown.commits = m_asksForCommitIndex;
        question.pitfallId = 1 + 2 * static_cast<unsigned>(verdict());
        QStringList carried;
        for (unsigned index = m_prevLogEntry.index; const unsigned term : m_entries)
            carried << fillPlaceholders(tr("entry %1 of term %2"), ++index, term);
        question.facts = {
            fillPlaceholders(
                QStringLiteral(
                    "AppendEntries: term %1, prevLogIndex %2, prevLogTerm %3, leaderCommit %4"),
                m_messageTerm, m_prevLogEntry.index, m_prevLogEntry.term, m_leaderCommit),
            tr("It carries %1.").arg(carried.join(QStringLiteral(", "))),
            fillPlaceholders(QStringLiteral("%1: currentTerm %2"), m_receiver,
                             receiverBefore().term)};
        QJsonArray entries;
        for (const unsigned term : m_entries)
            entries << qint64{term};
        message[u"prevLogIndex"] = qint64{m_prevLogEntry.index};
        message[u"prevLogTerm"] = qint64{m_prevLogEntry.term};
        message[u"entries"] = entries;
        message[u"leaderCommit"] = qint64{m_leaderCommit};

        QuestionPart part{QStringLiteral("log"), tr("The terms in its log afterwards:")};
        for (const EntryTerms &log : m_logOptions) {
            if (log == m_receiverAfter.log)
                question.right.parts.push_back({static_cast<unsigned>(part.options.size())});
            part.options.push_back({u'[' + termsText(log, u'.') + u']',
                                    log.empty() ? tr("empty") : termsText(log, u' ')});
        }
        question.parts.push_back(part);
        if (!m_asksForCommitIndex)
            return;
        question.facts.back() +=
            QStringLiteral(", commitIndex %1").arg(receiverBefore().commitIndex);
        question.facts << tr("commitIndex never falls.");
        question.parts.push_back(
            {QStringLiteral("commitIndex"), tr("Its commitIndex afterwards:"),
             QuestionPart::InputType::Option,
             consecutiveNumberOptions(m_firstCommitOption, kNumericOptionCount)});
        question.right.parts.push_back({m_receiverAfter.commitIndex - m_firstCommitOption});
    }

    [[nodiscard]] QString reasonForReply() const override
    {
        const QString name = serverName(m_receiver);
        if (verdict() == Verdict::NoSuchEntry)
            return fillPlaceholders(
                tr("%1 has no entry at prevLogIndex %2, so it replies false (§5.3)."), name,
                m_prevLogEntry.index);
        if (verdict() == Verdict::TermMismatch)
            return fillPlaceholders(
                tr("Entry %1 of %2 has term %3, not prevLogTerm %4. So it replies false (§5.3)."),
                m_prevLogEntry.index, name, receiverBefore().termAt(m_prevLogEntry.index),
                m_prevLogEntry.term);
        return fillPlaceholders(
            tr("The message is not of an old term, and entry %1 of %2 has prevLogTerm. "
               "So it replies true, whatever follows that entry (§5.3)."),
            m_prevLogEntry.index, name);
    }

    [[nodiscard]] QString reasonForStateChange(std::size_t part) const override
    {
        if (!m_isMessageAccepted)
            return tr("A server that replies false changes neither its log nor commitIndex "
                      "(Figure 2).");
        if (part == 3 && m_receiverAfter.commitIndex == receiverBefore().commitIndex)
            return fillPlaceholders(
                tr("commitIndex stays %1. The smaller of leaderCommit, %2, and the index "
                   "of the message's last entry, %3, is not higher (Figure 2)."),
                m_receiverAfter.commitIndex, m_leaderCommit, lastNewEntryIndex());
        if (part == 3)
            return fillPlaceholders(
                tr("commitIndex rises to the smaller of leaderCommit, %1, and the index "
                   "of the message's last entry, %2. It never falls (Figure 2)."),
                m_leaderCommit, lastNewEntryIndex());
        if (verdict() == Verdict::Replaced)
            return tr("Its entry %1 has another term than the new one. It deletes that entry and "
                      "all that follow, and appends the new ones (§5.3).")
                .arg(receiverBefore().commonPrefixLength(m_receiverAfter) + 1);
        if (verdict() == Verdict::Appended)
            return tr(
                "Nothing conflicts. It appends those entries that it does not have yet (§5.3).");
        return tr("It has these entries already. Only a conflict deletes entries, so the later "
                  "ones stay (§5.3).");
    }

    [[nodiscard]] QString injectMessageLine() const override
    {
        return injectAppendEntriesLine(m_sender, m_receiver, m_messageTerm, m_prevLogEntry,
                                       m_entries, m_leaderCommit);
    }

private:
    /// Generates an AppendEntries for a random receiver, from a random slice of the log of a
    /// current or former leader.
    void generateMessage(Dice &dice)
    {
        const auto &[leader, state] =
            m_cluster
                .leadersOfAllTerms()[dice.randomIndexBelow(m_cluster.leadersOfAllTerms().size())];
        m_sender = leader;
        m_receiver = dice.randomServerOf(m_cluster.all() - only(leader));
        m_messageTerm = state.term;
        m_leaderCommit = state.commitIndex;
        m_prevLogEntry = state.entry(dice.between(1, state.length()));
        const unsigned last = std::min(m_prevLogEntry.index + dice.between(1, 3), state.length());
        m_entries.clear();
        for (unsigned index = m_prevLogEntry.index + 1; index <= last; ++index)
            m_entries.push_back(state.termAt(index));
    }

    [[nodiscard]] unsigned lastNewEntryIndex() const
    {
        return m_prevLogEntry.index + static_cast<unsigned>(m_entries.size());
    }

    [[nodiscard]] Verdict verdict() const
    {
        if (hasStaleTerm())
            return Verdict::StaleTerm;
        if (!receiverBefore().has(m_prevLogEntry))
            return m_prevLogEntry.index > receiverBefore().length() ? Verdict::NoSuchEntry
                                                                    : Verdict::TermMismatch;
        MiniServerState after = receiverBefore();
        after.appendEntries(m_prevLogEntry.index, m_entries);
        if (after.log == receiverBefore().log)
            return Verdict::Plain;
        return receiverBefore().commonPrefixLength(after) < receiverBefore().length()
                   ? Verdict::Replaced
                   : Verdict::Appended;
    }

    /// True if the generated AppendEntries makes a good question:
    /// - It carries entries, and breaks at most one rule.
    /// - If it is accepted without changing the log, wrongly truncating the log would lose entries.
    /// - If the question asks for commitIndex, leaderCommit or the receiver's commitIndex is above
    ///   0.
    /// - There are at least three different logs to offer as options.
    [[nodiscard]] bool isInstructive() const
    {
        return !m_entries.empty() && (!hasStaleTerm() || receiverBefore().has(m_prevLogEntry))
               && (verdict() != Verdict::Plain || receiverBefore().length() > lastNewEntryIndex())
               && (!m_asksForCommitIndex || m_leaderCommit > receiverBefore().commitIndex
                   || receiverBefore().commitIndex > 0)
               && plausibleLogs().size() >= 3;
    }

    /// Returns the logs to offer as options: the right result, and the results of common mistakes.
    [[nodiscard]] std::vector<EntryTerms> plausibleLogs() const
    {
        const auto cut = [&](unsigned length, const EntryTerms &entries) {
            EntryTerms log = receiverBefore().log;
            log.resize(std::min(length, receiverBefore().length()));
            log.insert(log.end(), entries.begin(), entries.end());
            return log;
        };
        std::set<EntryTerms> logs{receiverBefore().log, cut(m_prevLogEntry.index, m_entries)};
        if (receiverBefore().has(m_prevLogEntry)) {
            MiniServerState stored = receiverBefore();
            stored.appendEntries(m_prevLogEntry.index, m_entries);
            logs.insert(stored.log);
            logs.insert(cut(receiverBefore().length(), m_entries));
            logs.insert(cut(m_prevLogEntry.index - 1, m_entries));
        } else {
            logs.insert(cut(std::min(m_prevLogEntry.index, receiverBefore().length()) - 1, {}));
        }
        return {logs.begin(), logs.end()};
    }

    bool m_asksForCommitIndex;
    EntryKey m_prevLogEntry;
    EntryTerms m_entries;
    unsigned m_leaderCommit = 0;
    /// The lowest commitIndex that is offered as an answer.
    unsigned m_firstCommitOption = 0;
    std::vector<EntryTerms> m_logOptions; ///< The logs that are offered as answers.
};

} // namespace

std::shared_ptr<const QuestionCase> makeAppendReplyCase(Dice &dice, Grade grade)
{
    return std::make_shared<AppendReplyCase>(dice, grade);
}

} // namespace flotilla::practice
