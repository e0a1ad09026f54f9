#include "practice/kinds/demo.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"
#include "sim/situation/flaws.h"

namespace flotilla::practice {

namespace {

/// Converts the logs and terms of `cluster` to a Situation, which the checks in
/// sim/situation/flaws.h take.
situation::Situation logsOf(const MiniCluster &cluster)
{
    situation::Situation logs;
    for (const NodeId id : idsOf(cluster.all())) {
        logs.rows.push_back({serverName(id).toStdString(), {}, cluster[id].term});
        for (const unsigned term : cluster[id].log)
            logs[id].log.push_back({term});
    }
    return logs;
}

/// An entry that is on a majority, and a server that lacks the entry although its log ends in a
/// later term.
struct SkippedMajorityEntry {
    EntryKey entry;
    NodeId server;
};

/// Returns the SkippedMajorityEntry whose entry has the highest term, if there is one. Such a state
/// is not necessarily impossible, as Figure 8 shows.
std::optional<SkippedMajorityEntry> findSkippedMajorityEntry(const MiniCluster &cluster)
{
    std::optional<SkippedMajorityEntry> latest;
    for (const NodeId id : idsOf(cluster.all()))
        for (unsigned index = 1; index <= cluster[id].length(); ++index) {
            const EntryKey entry = cluster[id].entry(index);
            const NodeSet later = cluster.where([&](const MiniServerState &other) {
                return !other.has(entry) && other.lastTerm() > entry.term;
            });
            if (!later.empty() && cluster.serversWithEntry(entry).size() >= cluster.majority()
                && (!latest || entry.term > latest->entry.term))
                latest = SkippedMajorityEntry{entry, cluster.mostUpToDate(later)};
        }
    return latest;
}

/// Returns the result of findSkippedMajorityEntry() if the cluster's highest term is the entry's
/// term plus one; otherwise returns nothing. Such a result proves that the logs are impossible.
/// Figure 8 needs a term between those two, and here there is none.
std::optional<SkippedMajorityEntry> electionFlawOf(const MiniCluster &cluster)
{
    const std::optional<SkippedMajorityEntry> skipped = findSkippedMajorityEntry(cluster);
    return skipped && skipped->entry.term + 1 == cluster.highestTerm(cluster.all()) ? skipped
                                                                                    : std::nullopt;
}

/// Asks whether the logs shown can exist at the same time. An impossible state is generated from a
/// reachable state by introduceFlaw().
class LogPossibleCase : public QuestionCase {
    Q_DECLARE_TR_FUNCTIONS(LogPossibleCase)

    enum Option : unsigned { Possible, BadTerms, BadLogMatching, BadElection };

public:
    LogPossibleCase(Dice &dice, Grade grade)
        : m_lastOption(grade == Grade::Easy ? BadLogMatching : BadElection),
          m_rightOption(dice.between(Possible, m_lastOption))
    {
        const bool hasTrap = dice.isTrueWithPercentChance(valueForDifficulty(grade, 0U, 50U, 80U));
        const bool lowersTerm = dice.isTrueWithPercentChance(50);
        do {
            m_reachableState = generateCluster(dice, valueForDifficulty(grade, 3U, 5U, 5U),
                                               valueForDifficulty(grade, 3U, 3U, 4U));
            m_reachableState.crashAndRestart(*m_reachableState.leader());
            m_shownState = m_reachableState;
        } while (
            !introduceFlaw(dice, lowersTerm) || !hasOnlyIntendedFlaw()
            || (m_rightOption == Possible && hasTrap && !findSkippedMajorityEntry(m_shownState)));
    }

    void fillQuestion(Question &question) const override
    {
        question.headline = tr("Can these logs exist at the same time?");
        question.detail = numberIsTermExplanation();
        question.text = tr("The picture shows the log and currentTerm of every server. Servers may "
                           "have crashed, and messages may have been dropped. Can a correct Raft "
                           "reach this state?");
        question.view = m_shownState.view(false);
        std::vector<QuestionPart::Option> options{
            {QStringLiteral("possible"), tr("Yes")},
            {QStringLiteral("terms"), tr("No: one server's terms are impossible on their own")},
            {QStringLiteral("matching"), tr("No: two logs contradict each other")},
            {QStringLiteral("election"), tr("No: a leader lacked a committed entry")}};
        options.resize(m_lastOption + 1);
        question.parts = {{QStringLiteral("possible"), tr("Choose an answer."),
                           QuestionPart::InputType::Option, options}};
        question.right.parts = {{m_rightOption}};
        question.pitfallId = m_rightOption * 2 + (findSkippedMajorityEntry(m_shownState) ? 1U : 0U);
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        Feedback feedback = m_rightOption == BadTerms ? explainBadTerms(question.title)
                            : m_rightOption == BadLogMatching
                                ? explainBadLogMatching(question.title)
                            : m_rightOption == BadElection ? explainBadElection(question.title)
                                                           : explainPossible(question);
        const unsigned chosen = singlePickOf(answer);
        feedback.verdict = chosen == Possible ? tr("One rule is broken.") : tr("That rule holds.");
        if (chosen != m_rightOption && chosen != Possible)
            feedback.reason = ruleSatisfiedWords(chosen);
        feedback.retryHint = tr("Check each server alone, then pairs of logs, then how each leader "
                                "could get its votes.");
        return feedback;
    }

    [[nodiscard]] QString historyScenario(const Question &question) const override
    {
        return m_rightOption == Possible ? Demo::historyScenarioOf(m_reachableState, question.title)
                                         : QString();
    }

private:
    /// Tries to give m_shownState the flaw that m_rightOption names, if any, by changing the log or
    /// the term of a random server. For BadElection, all servers also move to a new term. Returns
    /// false if the random choices are unsuitable; m_shownState must then be discarded. Otherwise
    /// the caller must still check hasOnlyIntendedFlaw().
    bool introduceFlaw(Dice &dice, bool lowersTerm)
    {
        m_changedServer = dice.randomServerOf(m_reachableState.all());
        m_leadership = m_reachableState.leadersOfAllTerms()[dice.randomIndexBelow(
            m_reachableState.leadersOfAllTerms().size())];
        MiniServerState &own = m_shownState[m_changedServer];
        const unsigned term = m_leadership.state.term;
        if (m_rightOption == Possible)
            return true;
        if (m_changedServer == m_leadership.leader || own.log.empty()
            || own.length() == kMostLogEntries)
            return false;
        if (m_rightOption == BadElection) {
            const unsigned next = m_reachableState.highestTerm(m_reachableState.all()) + 1;
            m_shownState.all().forEach(
                [&](NodeId id) { m_shownState[id].adoptTermIfHigher(next); });
            own.log.push_back(next);
            return true;
        }
        if (m_rightOption == BadTerms && lowersTerm) {
            own.term = term - 1;
            own.votedFor.reset();
            return own.lastTerm() == term && term > 1;
        }
        const bool fits = m_rightOption == BadTerms ? term < own.lastTerm() : term > own.lastTerm();
        own.log.push_back(term);
        own.adoptTermIfHigher(term);
        return fits;
    }

    [[nodiscard]] bool hasOnlyIntendedFlaw() const
    {
        return findTermFlaw(logsOf(m_shownState)).has_value() == (m_rightOption == BadTerms)
               && findLogMatchingFlaw(logsOf(m_shownState)).has_value()
                      == (m_rightOption == BadLogMatching)
               && (m_rightOption == BadElection
                       ? electionFlawOf(m_shownState).has_value()
                       : m_rightOption == Possible || !findSkippedMajorityEntry(m_shownState));
    }

    [[nodiscard]] QString ruleSatisfiedWords(unsigned option) const
    {
        if (option == BadTerms)
            return tr("In each log the terms never fall, and none is above that server's "
                      "currentTerm. Terms may be skipped (§5.1).");
        if (option == BadLogMatching)
            return tr("Logs may differ at an index. They only have to agree up to their entries of "
                      "a common term, and these logs do (§5.3).");
        if (const auto skipped = findSkippedMajorityEntry(m_shownState))
            return fillPlaceholders(
                tr("Entry %1 of term %2 is on a majority, and %3 has a later term "
                   "without it. But a later leader made some of the copies, so it was "
                   "not committed in term %2 (§5.4.2, Figure 8)."),
                skipped->entry.index, skipped->entry.term, skipped->server);
        return tr("Every entry on a majority is also in all logs that end in a later term (§5.4).");
    }

    [[nodiscard]] Feedback explainPossible(const Question &question) const
    {
        return {.reason = joinSentences(
                    {tr("A run with crashes and dropped messages produces these logs."),
                     ruleSatisfiedWords(m_lastOption)}),
                .watchButtonLabel = tr("Watch a run that produces them"),
                .scenario = historyScenario(question)};
    }

    /// Returns feedback with a scenario that begins in the state `start`. In the scenario,
    /// m_leadership.leader sends `entries` to m_changedServer. The result shows that this message
    /// does not produce the impossible state of the question.
    [[nodiscard]] Feedback explainByAppendEntries(const QString &title, const MiniCluster &start,
                                                  EntryKey prev, const EntryTerms &entries) const
    {
        const QString reason =
            QString::fromStdString(findFlawWithoutSearch(logsOf(m_shownState))->text);
        const unsigned term = m_leadership.state.term;
        MiniServerState after = start[m_changedServer];
        const bool isAccepted = term >= after.term && after.has(prev);
        after.adoptTermIfHigher(term);
        if (isAccepted)
            after.appendEntries(prev.index, entries);
        Demo demo(start, title);
        demo.addPage(
            fillPlaceholders(
                tr("Suppose that %1, the leader of term %2, sends an entry of its term to %3."),
                m_leadership.leader, term, m_changedServer),
            m_changedServer);
        demo.addLine(
            injectAppendEntriesLine(m_leadership.leader, m_changedServer, term, prev, entries, 0));
        demo.addExpectTermAndLog(m_changedServer, after);
        demo.addLine("run 5ms");
        demo.addPage(
            joinSentences(
                {(isAccepted ? tr("%1 accepts it, but its state is not that of the question.")
                             : tr("%1 rejects it."))
                     .arg(serverName(m_changedServer)),
                 reason}),
            m_changedServer);
        return {.reason = reason,
                .watchButtonLabel =
                    fillPlaceholders(tr("Watch %1 get that entry"), m_changedServer),
                .scenario = demo.scenarioText()};
    }

    [[nodiscard]] Feedback explainBadTerms(const QString &title) const
    {
        const unsigned index = findTermFlaw(logsOf(m_shownState))->index;
        const MiniServerState &own = m_shownState[m_changedServer];
        MiniCluster start = m_shownState;
        start[m_changedServer].log.resize(index - 1);
        start[m_changedServer].commitIndex = 0;
        return explainByAppendEntries(title, start, own.entry(index - 1), {own.termAt(index)});
    }

    [[nodiscard]] Feedback explainBadLogMatching(const QString &title) const
    {
        MiniCluster start = m_reachableState;
        start[m_changedServer].term = m_leadership.state.term;
        start[m_changedServer].votedFor.reset();
        const unsigned length = start[m_changedServer].length();
        MiniServerState leader = m_leadership.state;
        do
            leader.log.push_back(leader.term);
        while (leader.length() <= length);
        EntryTerms entries;
        while (entries.empty() || entries.back() != leader.term)
            entries.push_back(leader.log[length + entries.size()]);
        return explainByAppendEntries(title, start, leader.entry(length), entries);
    }

    [[nodiscard]] Feedback explainBadElection(const QString &title) const
    {
        const EntryKey entry = electionFlawOf(m_shownState)->entry;
        Feedback feedback;
        feedback.reason = fillPlaceholders(
            tr("Entry %1 of term %2 is on a majority. So the leader of term %3 has it too: "
               "it has made one of the copies, or has the vote of a server with the entry. "
               "But %4 has an entry of term %3 without it (§5.4)."),
            entry.index, entry.term, entry.term + 1, m_changedServer);
        feedback.watchButtonLabel = watchElectionLabel(m_changedServer);
        Demo demo(m_reachableState, title);
        demo.addPage(
            fillPlaceholders(tr("This is the state before term %1. %2 starts an election."),
                             entry.term + 1, m_changedServer),
            m_changedServer);
        demo.addElectionWithRetry(m_changedServer);
        demo.addPage(joinSentences(
            {possibleVotesWords(m_reachableState, m_changedServer, m_reachableState.all()),
             feedback.reason}));
        feedback.scenario = demo.scenarioText();
        return feedback;
    }

    unsigned m_lastOption;
    unsigned m_rightOption;
    MiniCluster m_reachableState;
    MiniCluster m_shownState;
    NodeId m_changedServer;
    /// A randomly chosen former leader. introduceFlaw() uses its term to build a BadTerms or
    /// BadLogMatching flaw.
    MiniCluster::LeaderOfTerm m_leadership;
};

} // namespace

std::shared_ptr<const QuestionCase> makeLogPossibleCase(Dice &dice, Grade grade)
{
    return std::make_shared<LogPossibleCase>(dice, grade);
}

} // namespace flotilla::practice
