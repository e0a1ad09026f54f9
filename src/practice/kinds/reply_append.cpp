#include "core/effects.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/reply.h"
#include "practice/kinds/wording.h"

#include <algorithm>
#include <set>

namespace flotilla::practice {

namespace {

/// The reply to an AppendEntries (§5.3).
class AppendReplyCase : public ReplyCase {
    Q_DECLARE_TR_FUNCTIONS(AppendReplyCase)

public:
    AppendReplyCase(Dice &dice, Grade grade) : m_asksCommit(grade == Grade::Hard)
    {
        const std::vector accepted{Verdict::Appended, Verdict::Replaced, Verdict::Plain};
        const std::vector refused{Verdict::NoSuchEntry, Verdict::StaleTerm, Verdict::TermMismatch};
        m_isAccepted = dice.percent(byGrade(grade, 50U, 50U, 60U));
        const unsigned sort = dice.between(byGrade(grade, 0U, 0U, 1U), byGrade(grade, 1U, 2U, 2U));
        const Verdict wanted = (m_isAccepted ? accepted : refused)[sort];
        const unsigned committed = dice.between(1, 4);
        do {
            m_position = drawPosition(dice, byGrade(grade, 3U, 5U, 5U), byGrade(grade, 3U, 3U, 4U),
                                      committed);
            drawMessage(dice);
        } while (verdict() != wanted || !isInstructive());

        m_after = before();
        m_after.observe(m_term);
        if (m_isAccepted) {
            m_after.store(m_prev.index, m_entries);
            m_after.commitIndex =
                std::max(m_after.commitIndex, std::min(m_leaderCommit, lastNew()));
        }
        m_firstTerm = firstNumber(dice, m_after.term, 1);
        m_firstCommit = firstNumber(dice, m_after.commitIndex, 0);
        m_logs = plausibleLogs();
        dice.shuffle(m_logs);
    }

protected:
    [[nodiscard]] MessageBody body() const override
    {
        AppendEntries request{Index{m_prev.index}, Term{m_prev.term}, {}, Index{m_leaderCommit}};
        unsigned index = m_prev.index;
        for (const unsigned term : m_entries)
            request.entries.push_back({Term{term}, makeCommand(commandOf({++index, term}))});
        return request;
    }

    void poseMore(Question &question, QJsonObject &message) const override
    {
        question.shown.commits = m_asksCommit;
        question.pitfallId = 1 + 2 * static_cast<unsigned>(verdict());
        QStringList carried;
        for (unsigned index = m_prev.index; const unsigned term : m_entries)
            carried << filled(tr("entry %1 of term %2"), ++index, term);
        question.facts = {
            filled(QStringLiteral(
                       "AppendEntries: term %1, prevLogIndex %2, prevLogTerm %3, leaderCommit %4"),
                   m_term, m_prev.index, m_prev.term, m_leaderCommit),
            tr("It carries %1.").arg(carried.join(QStringLiteral(", "))),
            filled(QStringLiteral("%1: currentTerm %2"), m_to, before().term)};
        QJsonArray entries;
        for (const unsigned term : m_entries)
            entries << qint64{term};
        message[u"prevLogIndex"] = qint64{m_prev.index};
        message[u"prevLogTerm"] = qint64{m_prev.term};
        message[u"entries"] = entries;
        message[u"leaderCommit"] = qint64{m_leaderCommit};

        QuestionPart part{QStringLiteral("log"), tr("The terms in its log afterwards:")};
        for (const Terms &log : m_logs) {
            if (log == m_after.log)
                question.right.parts.push_back({static_cast<unsigned>(part.options.size())});
            part.options.push_back({u'[' + termsText(log, u'.') + u']',
                                    log.empty() ? tr("empty") : termsText(log, u' ')});
        }
        question.parts.push_back(part);
        if (!m_asksCommit)
            return;
        question.facts.back() += QStringLiteral(", commitIndex %1").arg(before().commitIndex);
        question.facts << tr("commitIndex never falls.");
        question.parts.push_back({QStringLiteral("commitIndex"), tr("Its commitIndex afterwards:"),
                                  QuestionPart::InputType::Option,
                                  numberOptions(m_firstCommit, kNumbers)});
        question.right.parts.push_back({m_after.commitIndex - m_firstCommit});
    }

    [[nodiscard]] QString whyReplied() const override
    {
        const QString name = serverName(m_to);
        if (verdict() == Verdict::NoSuchEntry)
            return filled(tr("%1 has no entry at prevLogIndex %2, so it replies false (§5.3)."),
                          name, m_prev.index);
        if (verdict() == Verdict::TermMismatch)
            return filled(
                tr("Entry %1 of %2 has term %3, not prevLogTerm %4. So it replies false (§5.3)."),
                m_prev.index, name, before().termAt(m_prev.index), m_prev.term);
        return filled(tr("The message is not of an old term, and entry %1 of %2 has prevLogTerm. "
                         "So it replies true, whatever follows that entry (§5.3)."),
                      m_prev.index, name);
    }

    [[nodiscard]] QString whyChanged(std::size_t part) const override
    {
        if (!m_isAccepted)
            return tr("A server that replies false changes neither its log nor commitIndex "
                      "(Figure 2).");
        if (part == 3 && m_after.commitIndex == before().commitIndex)
            return filled(tr("commitIndex stays %1. The smaller of leaderCommit, %2, and the index "
                             "of the message's last entry, %3, is not higher (Figure 2)."),
                          m_after.commitIndex, m_leaderCommit, lastNew());
        if (part == 3)
            return filled(tr("commitIndex rises to the smaller of leaderCommit, %1, and the index "
                             "of the message's last entry, %2. It never falls (Figure 2)."),
                          m_leaderCommit, lastNew());
        if (verdict() == Verdict::Replaced)
            return tr("Its entry %1 has another term than the new one. It deletes that entry and "
                      "all that follow, and appends the new ones (§5.3).")
                .arg(before().sharedWith(m_after) + 1);
        if (verdict() == Verdict::Appended)
            return tr(
                "Nothing conflicts. It appends those entries that it does not have yet (§5.3).");
        return tr("It has these entries already. Only a conflict deletes entries, so the later "
                  "ones stay (§5.3).");
    }

    [[nodiscard]] QString injection() const override
    {
        return injectedEntries(m_from, m_to, m_term, m_prev, m_entries, m_leaderCommit);
    }

private:
    /// Takes a piece of the log of a present or former leader.
    void drawMessage(Dice &dice)
    {
        const auto &[leader, state] = m_position.reigns()[dice.below(m_position.reigns().size())];
        m_from = leader;
        m_to = dice.oneOf(m_position.all() - only(leader));
        m_term = state.term;
        m_leaderCommit = state.commitIndex;
        m_prev = state.entry(dice.between(1, state.length()));
        const unsigned last = std::min(m_prev.index + dice.between(1, 3), state.length());
        m_entries.clear();
        for (unsigned index = m_prev.index + 1; index <= last; ++index)
            m_entries.push_back(state.termAt(index));
    }

    [[nodiscard]] unsigned lastNew() const
    {
        return m_prev.index + static_cast<unsigned>(m_entries.size());
    }

    [[nodiscard]] Verdict verdict() const
    {
        if (isStale())
            return Verdict::StaleTerm;
        if (!before().has(m_prev))
            return m_prev.index > before().length() ? Verdict::NoSuchEntry : Verdict::TermMismatch;
        Replica after = before();
        after.store(m_prev.index, m_entries);
        if (after.log == before().log)
            return Verdict::Plain;
        return before().sharedWith(after) < before().length() ? Verdict::Replaced
                                                              : Verdict::Appended;
    }

    /// True if one rule decides, and a wrong rule would give another log.
    [[nodiscard]] bool isInstructive() const
    {
        return !m_entries.empty() && (!isStale() || before().has(m_prev))
               && (verdict() != Verdict::Plain || before().length() > lastNew())
               && (!m_asksCommit || m_leaderCommit > before().commitIndex
                   || before().commitIndex > 0)
               && plausibleLogs().size() >= 3;
    }

    /// Returns the results of the right rules and of the usual wrong ones.
    [[nodiscard]] std::vector<Terms> plausibleLogs() const
    {
        const auto cut = [&](unsigned length, const Terms &entries) {
            Terms log = before().log;
            log.resize(std::min(length, before().length()));
            log.insert(log.end(), entries.begin(), entries.end());
            return log;
        };
        std::set<Terms> logs{before().log, cut(m_prev.index, m_entries)};
        if (before().has(m_prev)) {
            Replica stored = before();
            stored.store(m_prev.index, m_entries);
            logs.insert(stored.log);
            logs.insert(cut(before().length(), m_entries));
            logs.insert(cut(m_prev.index - 1, m_entries));
        } else {
            logs.insert(cut(std::min(m_prev.index, before().length()) - 1, {}));
        }
        return {logs.begin(), logs.end()};
    }

    bool m_asksCommit;
    EntryKey m_prev;
    Terms m_entries;
    unsigned m_leaderCommit = 0;
    unsigned m_firstCommit = 0; ///< of the options
    std::vector<Terms> m_logs;  ///< the options
};

} // namespace

std::shared_ptr<const Case> makeAppendReply(Dice &dice, Grade grade)
{
    return std::make_shared<AppendReplyCase>(dice, grade);
}

} // namespace flotilla::practice
