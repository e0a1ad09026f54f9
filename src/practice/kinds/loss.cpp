#include "practice/kinds/loss.h"

#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

#include <array>

namespace flotilla::practice {

Loss::Loss(Dice &dice, Grade grade, Variable variable, bool isUnsafe)
    : m_lostVariable(variable), m_lossViolatesSafety(isUnsafe)
{
    for (bool fits = false; !fits;) {
        m_cluster = generateCluster(dice, 5, valueForDifficulty(grade, 1U, 2U, 3U));
        m_leader = *m_cluster.leader();
        fits = variable < Variable::Log    ? generateVoteLoss(dice)
               : variable == Variable::Log ? generateLogLoss(dice)
                                           : generateVolatileLoss(dice);
    }
}

NodeSet Loss::votersForLeader(const MiniCluster &cluster)
{
    const NodeId leader = *cluster.leader();
    return cluster.where([&](const MiniServerState &voter) {
        return voter.term == cluster[leader].term && voter.votedFor == leader;
    });
}

/// Elects a new leader, and chooses one of its voters to forget the vote. Also chooses a rival
/// candidate, for which that voter can then vote in the same term. Returns false if it finds no
/// such rival, or if the outcome does not match m_lossViolatesSafety.
///
/// The loss is safe if the leader's other voters are still a majority. They will not vote for
/// another server in the leader's term or in an earlier one.
bool Loss::generateVoteLoss(Dice &dice)
{
    m_cluster.crashAndRestart(m_leader);
    m_leader = dice.randomServerOf(m_cluster.electableAmong(m_cluster.all()));
    const NodeSet alsoReached = dice.randomSubsetOf(m_cluster.all(), dice.between(0, 2));
    electByBareMajority(m_cluster, dice, m_leader, alsoReached);
    m_crashingServer = dice.randomServerOf(votersForLeader(m_cluster) - only(m_leader));
    const unsigned term = m_cluster[m_leader].term;
    const NodeSet rivals =
        m_cluster.where([&](const MiniServerState &r) { return r.term + 1 == term; });
    if (rivals.empty())
        return false;
    m_rivalCandidate = m_cluster.mostUpToDate(rivals);
    MiniCluster later = clusterAfterRestart();
    const bool isBlocked = votersForLeader(later).size() >= later.majority();
    const NodeSet votes = later.startElection(m_rivalCandidate, later.all());
    return votes.contains(m_crashingServer)
           && (m_lossViolatesSafety ? votes.size() >= later.majority() : isBlocked);
}

/// Chooses the follower that will lose its log, and a rival candidate. Returns false if the state
/// is unsuitable, or if the outcome does not match m_lossViolatesSafety.
///
/// The follower must hold exactly the committed entries. After the loss, the leader's matchIndex
/// still counts the follower's lost entries, and this must not commit any further entry.
bool Loss::generateLogLoss(Dice &dice)
{
    const unsigned leaderCommitIndex = m_cluster[m_leader].commitIndex;
    m_crashingServer = dice.randomServerOf(m_cluster.all() - only(m_leader));
    const MiniServerState &own = m_cluster[m_crashingServer];
    if (leaderCommitIndex == 0 || leaderCommitIndex != m_cluster.highestCommitIndex()
        || own.length() != leaderCommitIndex
        || !own.has(m_cluster[m_leader].entry(leaderCommitIndex)))
        return false;
    const MiniCluster later = clusterAfterRestart();
    const Fate fate(later, m_leader, leaderCommitIndex);
    m_rivalCandidate =
        later.mostUpToDate(later.all() - later.serversWithEntry(own.entry(leaderCommitIndex)));
    return m_lossViolatesSafety ? fate.electableWithoutEntry().has_value()
                                : fate.indexProvingSafety().has_value();
}

bool Loss::generateVolatileLoss(Dice &dice)
{
    m_crashingServer = m_lostVariable == Variable::MatchIndex
                           ? m_leader
                           : dice.randomServerOf(m_cluster.all() - only(m_leader));
    return m_cluster[m_crashingServer].commitIndex > 0
           && m_cluster[m_leader].commitIndex == m_cluster.highestCommitIndex();
}

MiniCluster Loss::clusterAfterRestart() const
{
    MiniCluster later = m_cluster;
    later.crashAndRestart(m_crashingServer);
    MiniServerState &own = later[m_crashingServer];
    if (m_lostVariable == Variable::CurrentTerm)
        own.term = own.lastTerm();
    if (m_lostVariable == Variable::Log)
        own.log.clear();
    else
        own.votedFor.reset();
    return later;
}

QString Loss::lostVariableName() const
{
    constexpr std::array kNames{"votedFor",    "currentTerm", "log",
                                "commitIndex", "lastApplied", "matchIndex"};
    return QLatin1StringView(kNames.at(static_cast<std::size_t>(m_lostVariable)));
}

QString Loss::crashAndRestartWords() const
{
    const QString server = serverName(m_crashingServer);
    switch (m_lostVariable) {
    case Variable::VotedFor:
        return tr("%1 crashes, and restarts without its vote.").arg(server);
    case Variable::CurrentTerm:
        return tr("%1 crashes, and restarts without a vote, in the term of its last entry.")
            .arg(server);
    case Variable::Log:
        return tr("%1 crashes, and restarts with an empty log.").arg(server);
    case Variable::CommitIndex:
        return tr("%1 crashes, and restarts with commitIndex 0.").arg(server);
    case Variable::LastApplied:
        return tr("%1 crashes, and restarts with lastApplied 0 and an empty state machine.")
            .arg(server);
    case Variable::MatchIndex:
        return tr("%1 crashes, and restarts as a follower, without matchIndex and nextIndex.")
            .arg(server);
    }
    return {};
}

Feedback Loss::explainOutcome(const QString &title, const QString &preface) const
{
    if (m_lostVariable > Variable::Log)
        return explainVolatileLoss(title);
    const QString firstPage =
        joinSentences({preface, crashAndRestartWords(),
                       fillPlaceholders(tr("Then %1 starts an election."), m_rivalCandidate)});
    return m_lostVariable == Variable::Log ? explainLogLoss(title, firstPage)
                                           : explainVoteLoss(title, firstPage);
}

Feedback Loss::explainVoteLoss(const QString &title, const QString &firstPage) const
{
    const unsigned term = m_cluster[m_leader].term;
    Feedback feedback;
    feedback.reason = joinSentences(
        {fillPlaceholders(
             tr("%1 has voted for %2 in term %3. After the restart it can vote again in that "
                "term, for %4."),
             m_crashingServer, m_leader, term, m_rivalCandidate),
         m_lossViolatesSafety
             ? fillPlaceholders(
                 tr("That gives %1 a majority, and the term has two leaders (§5.2)."),
                 m_rivalCandidate)
             : fillPlaceholders(
                 tr("But %1 keep their votes and are a majority, so there is no second leader "
                    "(§5.2)."),
                 votersForLeader(clusterAfterRestart()))});
    feedback.watchButtonLabel = watchElectionLabel(m_rivalCandidate);
    Demo demo(m_cluster, title);
    // Start the run before the next line turns off the persistence of the vote or the term. If that
    // happened during set-up, the preset vote and term would stay on the disk, and survive the
    // crash.
    demo.addLine("run 1us");
    demo.addLine(m_lostVariable == Variable::VotedFor ? "set %1 rule.persistVote=off"
                                                      : "set %1 rule.persistTerm=off",
                 m_crashingServer);
    demo.addPage(firstPage, m_crashingServer);
    demo.addLine("crash %1\nrun 10ms\nrestart %1\ntimeout %2", m_crashingServer, m_rivalCandidate);
    demo.addLine(m_lossViolatesSafety ? "run until violation within 30ms\nexpect leaders 2"
                                      : "run 21ms\nexpect leaders 1");
    demo.addLine("expect %1 votedFor=%2", m_crashingServer, m_rivalCandidate);
    demo.addPage(feedback.reason, m_rivalCandidate);
    feedback.scenario = demo.scenarioText();
    return feedback;
}

Feedback Loss::explainLogLoss(const QString &title, const QString &firstPage) const
{
    const MiniCluster later = clusterAfterRestart();
    const EntryKey entry = later[m_leader].entry(later.highestCommitIndex());
    Feedback feedback;
    feedback.reason = joinSentences(
        {fillPlaceholders(
             tr("Entry %1 is committed. Without the copy of %2, it is on %3 of %4 servers."),
             entry.index, m_crashingServer, later.serversWithEntry(entry).size(), later.size()),
         m_lossViolatesSafety
             ? fillPlaceholders(tr("Now %1 can be elected without it, and overwrite it (§5.4)."),
                                m_rivalCandidate)
             : tr("That is still a majority, which votes for no server without it (§5.4).")});
    feedback.watchButtonLabel = watchElectionLabel(m_rivalCandidate);
    // Turn the safety checks off. The committed entry may now be on a minority of the servers, and
    // the checks would then end the run at once.
    Demo demo(later, title, QStringLiteral("invariants=off"));
    demo.addPage(firstPage, m_crashingServer);
    demo.addElectionWithRetry(m_rivalCandidate);
    if (m_lossViolatesSafety)
        addEntryOverwriteSteps(demo, entry, feedback.reason);
    else
        demo.addPage(feedback.reason, m_rivalCandidate);
    feedback.scenario = demo.scenarioText();
    return feedback;
}

/// Adds the steps in which the newly elected m_rivalCandidate overwrites the committed `entry`. A
/// server with all rules on refuses to delete entries up to its commitIndex. The steps therefore
/// first restart the servers that would refuse, which resets their commitIndex.
void Loss::addEntryOverwriteSteps(Demo &demo, EntryKey entry, const QString &reason) const
{
    const MiniServerState rival = demo.cluster()[m_rivalCandidate];
    const NodeSet knowing = demo.cluster().where([&](const MiniServerState &other) {
        return other.commitIndex > other.commonPrefixLength(rival);
    });
    QStringList page{reason, tr("Now it appends an entry and replicates its log.")};
    knowing.forEach([&](NodeId id) {
        page << fillPlaceholders(tr("Meanwhile %1 restarts, which resets its commitIndex."), id);
    });
    demo.addPage(joinSentences(page), m_rivalCandidate);
    knowing.forEach([&](NodeId id) { demo.crash(id); });
    demo.restart(knowing);
    demo.propose(m_rivalCandidate);
    demo.addLine("heartbeat %1\nrun until violation within 1s\nrun until quiet", m_rivalCandidate);
    demo.addPage(fillPlaceholders(
        tr("Entry %1 of term %2 is deleted from every log, although it was committed."),
        entry.index, entry.term));
}

Feedback Loss::explainVolatileLoss(const QString &title) const
{
    Feedback feedback;
    feedback.reason = joinSentences(
        {tr("%1 is volatile state: every crash loses it (Figure 2).").arg(lostVariableName()),
         m_crashingServer == m_leader
             ? tr("Each new leader starts it at 0, and learns it from the followers' replies.")
             : tr("The log is still there. The leader's next message tells the server what is "
                  "committed, and it applies those entries again.")});
    feedback.watchButtonLabel = fillPlaceholders(tr("Watch %1 restart"), m_crashingServer);
    Demo demo(m_cluster, title);
    demo.addPage(crashAndRestartWords(), m_crashingServer);
    demo.crash(m_crashingServer);
    demo.addLine("run 10ms");
    demo.restart(only(m_crashingServer));
    if (m_crashingServer == m_leader) {
        demo.addElectionWithRetry(m_leader);
        demo.propose(m_leader);
    }
    demo.replicate(m_leader,
                   m_crashingServer == m_leader ? m_cluster.all() : only(m_crashingServer));
    demo.addLine("expect %1 lastApplied>=%2", m_crashingServer, m_cluster.highestCommitIndex());
    demo.addPage(feedback.reason, m_crashingServer);
    feedback.scenario = demo.scenarioText();
    return feedback;
}

} // namespace flotilla::practice
