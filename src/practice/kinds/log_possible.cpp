#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"
#include "sim/situation/flaws.h"

namespace flotilla::practice {

namespace {

/// Returns the logs and terms of a position, for the solver of situations.
situation::Situation logsOf(const Position &position)
{
    situation::Situation logs;
    for (const NodeId id : idsOf(position.all())) {
        logs.rows.push_back({serverName(id).toStdString(), {}, position[id].term});
        for (const unsigned term : position[id].log)
            logs[id].log.push_back({term});
    }
    return logs;
}

/// An entry on a majority, and a server without it whose log ends in a later term.
struct Bypass {
    EntryKey entry;
    NodeId server;
};

/// Returns the one with the latest entry. Figure 8 shows that it need not be a flaw.
std::optional<Bypass> bypassOf(const Position &position)
{
    std::optional<Bypass> latest;
    for (const NodeId id : idsOf(position.all()))
        for (unsigned index = 1; index <= position[id].length(); ++index) {
            const EntryKey entry = position[id].entry(index);
            const NodeSet later = position.where([&](const Replica &other) {
                return !other.has(entry) && other.lastTerm() > entry.term;
            });
            if (!later.empty() && position.holders(entry).size() >= position.majority()
                && (!latest || entry.term > latest->entry.term))
                latest = Bypass{entry, position.newest(later)};
        }
    return latest;
}

/// Returns a bypass that is a flaw: only the entry's own leader can have replicated it.
std::optional<Bypass> electionFlawOf(const Position &position)
{
    const std::optional<Bypass> bypass = bypassOf(position);
    return bypass && bypass->entry.term + 1 == position.highestTerm(position.all()) ? bypass
                                                                                    : std::nullopt;
}

/// Can these logs exist together? An impossible case is a real one in which one server is changed.
class LogPossibleCase : public Case {
    Q_DECLARE_TR_FUNCTIONS(LogPossibleCase)

    enum Option : unsigned { Possible, BadTerms, BadMatch, BadElection };

public:
    LogPossibleCase(Dice &dice, Grade grade)
        : m_lastOption(grade == Grade::Easy ? BadMatch : BadElection),
          m_right(dice.between(Possible, m_lastOption))
    {
        const bool hasTrap = dice.percent(byGrade(grade, 0U, 50U, 80U));
        const bool lowersTerm = dice.percent(50);
        do {
            m_real = drawPosition(dice, byGrade(grade, 3U, 5U, 5U), byGrade(grade, 3U, 3U, 4U));
            m_real.reboot(*m_real.leader());
            m_shown = m_real;
        } while (!change(dice, lowersTerm) || !hasOnlyItsFlaw()
                 || (m_right == Possible && hasTrap && !bypassOf(m_shown)));
    }

    void pose(Question &question) const override
    {
        question.headline = tr("Can these logs exist at the same time?");
        question.detail = termsHint();
        question.text = tr("The picture shows the log and currentTerm of every server. Servers may "
                           "have crashed, and messages may have been dropped. Can a correct Raft "
                           "reach this state?");
        question.view = m_shown.view(false);
        std::vector<QuestionPart::Option> options{
            {QStringLiteral("possible"), tr("Yes")},
            {QStringLiteral("terms"), tr("No: one server's terms are impossible on their own")},
            {QStringLiteral("matching"), tr("No: two logs contradict each other")},
            {QStringLiteral("election"), tr("No: a leader lacked a committed entry")}};
        options.resize(m_lastOption + 1);
        question.parts = {{QStringLiteral("possible"), tr("Choose an answer."),
                           QuestionPart::InputType::Option, options}};
        question.right.parts = {{m_right}};
        question.pitfallId = m_right * 2 + (bypassOf(m_shown) ? 1U : 0U);
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        Feedback feedback = m_right == BadTerms      ? showTerms(question.title)
                            : m_right == BadMatch    ? showMatch(question.title)
                            : m_right == BadElection ? showElection(question.title)
                                                     : showHistory(question);
        const unsigned chosen = pickOf(answer);
        feedback.verdict = chosen == Possible ? tr("One rule is broken.") : tr("That rule holds.");
        if (chosen != m_right && chosen != Possible)
            feedback.reason = whyItHolds(chosen);
        feedback.retryHint = tr("Check each server alone, then pairs of logs, then how each leader "
                                "could get its votes.");
        return feedback;
    }

    [[nodiscard]] QString history(const Question &question) const override
    {
        return m_right == Possible ? Demo::historyOf(m_real, question.title) : QString();
    }

private:
    /// Returns false if the drawn change does not apply.
    bool change(Dice &dice, bool lowersTerm)
    {
        m_changed = dice.oneOf(m_real.all());
        m_reign = m_real.reigns()[dice.below(m_real.reigns().size())];
        Replica &own = m_shown[m_changed];
        const unsigned term = m_reign.state.term;
        if (m_right == Possible)
            return true;
        if (m_changed == m_reign.leader || own.log.empty() || own.length() == kMostEntries)
            return false;
        if (m_right == BadElection) {
            const unsigned next = m_real.highestTerm(m_real.all()) + 1;
            m_shown.all().forEach([&](NodeId id) { m_shown[id].observe(next); });
            own.log.push_back(next);
            return true;
        }
        if (m_right == BadTerms && lowersTerm) {
            own.term = term - 1;
            own.votedFor.reset();
            return own.lastTerm() == term && term > 1;
        }
        const bool fits = m_right == BadTerms ? term < own.lastTerm() : term > own.lastTerm();
        own.log.push_back(term);
        own.observe(term);
        return fits;
    }

    [[nodiscard]] bool hasOnlyItsFlaw() const
    {
        return termFlawOf(logsOf(m_shown)).has_value() == (m_right == BadTerms)
               && matchFlawOf(logsOf(m_shown)).has_value() == (m_right == BadMatch)
               && (m_right == BadElection ? electionFlawOf(m_shown).has_value()
                                          : m_right == Possible || !bypassOf(m_shown));
    }

    [[nodiscard]] QString whyItHolds(unsigned option) const
    {
        if (option == BadTerms)
            return tr("In each log the terms never fall, and none is above that server's "
                      "currentTerm. Terms may be skipped (§5.1).");
        if (option == BadMatch)
            return tr("Logs may differ at an index. They only have to agree up to their entries of "
                      "a common term, and these logs do (§5.3).");
        if (const auto bypass = bypassOf(m_shown))
            return filled(tr("Entry %1 of term %2 is on a majority, and %3 has a later term "
                             "without it. But a later leader made some of the copies, so it was "
                             "not committed in term %2 (§5.4.2, Figure 8)."),
                          bypass->entry.index, bypass->entry.term, bypass->server);
        return tr("Every entry on a majority is also in all logs that end in a later term (§5.4).");
    }

    [[nodiscard]] Feedback showHistory(const Question &question) const
    {
        return {.reason =
                    paragraph({tr("A run with crashes and dropped messages produces these logs."),
                               whyItHolds(m_lastOption)}),
                .watchButtonLabel = tr("Watch a run that produces them"),
                .scenario = history(question)};
    }

    /// Returns a run in which the leader of m_reign sends entries to the changed server.
    [[nodiscard]] Feedback showAppend(const QString &title, const Position &start, EntryKey prev,
                                      const Terms &entries) const
    {
        const QString reason = QString::fromStdString(plainFlawOf(logsOf(m_shown))->text);
        const unsigned term = m_reign.state.term;
        Replica after = start[m_changed];
        const bool isAccepted = term >= after.term && after.has(prev);
        after.observe(term);
        if (isAccepted)
            after.store(prev.index, entries);
        Demo demo(start, title);
        demo.say(
            filled(tr("Suppose that %1, the leader of term %2, sends an entry of its term to %3."),
                   m_reign.leader, term, m_changed),
            m_changed);
        demo.add(injectedEntries(m_reign.leader, m_changed, term, prev, entries, 0));
        demo.expectState(m_changed, after);
        demo.add("run 5ms");
        demo.say(
            paragraph({(isAccepted ? tr("%1 accepts it, but its state is not that of the question.")
                                   : tr("%1 rejects it."))
                           .arg(serverName(m_changed)),
                       reason}),
            m_changed);
        return {.reason = reason,
                .watchButtonLabel = filled(tr("Watch %1 get that entry"), m_changed),
                .scenario = demo.text()};
    }

    [[nodiscard]] Feedback showTerms(const QString &title) const
    {
        const unsigned index = termFlawOf(logsOf(m_shown))->index;
        const Replica &own = m_shown[m_changed];
        Position start = m_shown;
        start[m_changed].log.resize(index - 1);
        start[m_changed].commitIndex = 0;
        return showAppend(title, start, own.entry(index - 1), {own.termAt(index)});
    }

    [[nodiscard]] Feedback showMatch(const QString &title) const
    {
        Position start = m_real;
        start[m_changed].term = m_reign.state.term;
        start[m_changed].votedFor.reset();
        const unsigned length = start[m_changed].length();
        Replica leader = m_reign.state;
        do
            leader.log.push_back(leader.term);
        while (leader.length() <= length);
        Terms entries;
        while (entries.empty() || entries.back() != leader.term)
            entries.push_back(leader.log[length + entries.size()]);
        return showAppend(title, start, leader.entry(length), entries);
    }

    [[nodiscard]] Feedback showElection(const QString &title) const
    {
        const EntryKey entry = electionFlawOf(m_shown)->entry;
        Feedback feedback;
        feedback.reason =
            filled(tr("Entry %1 of term %2 is on a majority. So the leader of term %3 has it too: "
                      "it has made one of the copies, or has the vote of a server with the entry. "
                      "But %4 has an entry of term %3 without it (§5.4)."),
                   entry.index, entry.term, entry.term + 1, m_changed);
        feedback.watchButtonLabel = watchTry(m_changed);
        Demo demo(m_real, title);
        demo.say(filled(tr("This is the state before term %1. %2 starts an election."),
                        entry.term + 1, m_changed),
                 m_changed);
        demo.campaign(m_changed);
        demo.say(paragraph({ballotWords(m_real, m_changed, m_real.all()), feedback.reason}));
        feedback.scenario = demo.text();
        return feedback;
    }

    unsigned m_lastOption;
    unsigned m_right;
    Position m_real;
    Position m_shown;
    NodeId m_changed;
    Position::Reign m_reign; ///< whose term the change is about
};

} // namespace

std::shared_ptr<const Case> makeLogPossible(Dice &dice, Grade grade)
{
    return std::make_shared<LogPossibleCase>(dice, grade);
}

} // namespace flotilla::practice
