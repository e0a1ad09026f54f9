#include "practice/kinds/fate.h"

#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

Fate::Fate(const MiniCluster &cluster, NodeId server, unsigned index)
    : m_cluster(cluster), m_examinedLogOwner(server), m_examinedEntry(cluster[server].entry(index)),
      m_serversWithEntry(cluster.serversWithEntry(m_examinedEntry))
{
}

std::optional<unsigned> Fate::indexProvingSafety() const
{
    const MiniServerState &own = m_cluster[m_examinedLogOwner];
    for (unsigned index = m_examinedEntry.index; index <= own.length(); ++index) {
        const EntryKey entry = own.entry(index);
        const NodeSet rivals = m_cluster.where([&](const MiniServerState &other) {
            return !other.has(entry)
                   && (other.lastTerm() > entry.term || other.role == Role::Leader);
        });
        if (rivals.empty() && m_cluster.serversWithEntry(entry).size() >= m_cluster.majority())
            return index;
    }
    return std::nullopt;
}

std::optional<NodeId> Fate::electableWithoutEntry() const
{
    const NodeSet candidates = m_cluster.electableAmong(m_cluster.all()) - m_serversWithEntry;
    return candidates.empty() ? std::nullopt : std::optional(m_cluster.mostUpToDate(candidates));
}

std::optional<NodeId> Fate::electableWithEntry() const
{
    const NodeSet candidates = m_cluster.electableAmong(m_cluster.all()) & m_serversWithEntry;
    return candidates.empty() ? std::nullopt : std::optional(m_cluster.mostUpToDate(candidates));
}

std::optional<EntryLocation> Fate::conflictingSafeEntry() const
{
    const NodeId mostUpToDate = m_cluster.mostUpToDate(m_cluster.all());
    const unsigned index =
        m_cluster[mostUpToDate].commonPrefixLength(m_cluster[m_examinedLogOwner]) + 1;
    if (index > m_examinedEntry.index || !Fate(m_cluster, mostUpToDate, index).indexProvingSafety())
        return std::nullopt;
    return EntryLocation{mostUpToDate, Index{index}};
}

QString Fate::entryCopyCountWords() const
{
    return fillPlaceholders(tr("Entry %1 of term %2 is on %3 of %4 servers."),
                            m_examinedEntry.index, m_examinedEntry.term, m_serversWithEntry.size(),
                            m_cluster.size());
}

QString Fate::electionScenario(const QString &title, NodeId candidate,
                               const QString &lastPage) const
{
    Demo demo(m_cluster, title);
    const QString name = serverName(candidate);
    const std::optional<NodeId> leader = m_cluster.leader();
    const NodeSet down = m_cluster.all() - m_cluster.up();
    demo.addPage(
        joinSentences({entryCopyCountWords(),
                       leader
                           ? fillPlaceholders(tr("Suppose that %1 crashes and restarts."), *leader)
                           : QString(),
                       down.empty() ? QString() : tr("All crashed servers restart."),
                       m_serversWithEntry.contains(candidate)
                           ? tr("%1, which has the entry, starts an election.").arg(name)
                           : tr("%1, which lacks the entry, starts an election.").arg(name)}),
        candidate);
    if (leader)
        demo.crash(*leader);
    demo.restart(m_cluster.all() - demo.cluster().up());
    demo.addElectionWithRetry(candidate);
    const QString ballot = possibleVotesWords(m_cluster, candidate, m_cluster.all());
    if (demo.cluster()[candidate].role != Role::Leader) {
        demo.addPage(joinSentences({ballot, lastPage}), candidate);
        return demo.scenarioText();
    }
    demo.addPage(joinSentences({ballot, tr("Now it appends an entry and replicates its log.")}),
                 candidate);
    demo.propose(candidate);
    demo.replicate(candidate, m_cluster.all());
    demo.addLine("expect committed %1", demo.cluster()[candidate].length());
    demo.addPage(lastPage);
    return demo.scenarioText();
}

Feedback Fate::explainSafe(const QString &title) const
{
    const EntryKey guard = m_cluster[m_examinedLogOwner].entry(*indexProvingSafety());
    const NodeSet others = m_cluster.all() - m_serversWithEntry;
    if (others.empty())
        return {.reason = joinSentences(
                    {entryCopyCountWords(), tr("So every future leader has it, and a leader "
                                               "never deletes its own entries (§5.3, §5.4).")}),
                .watchButtonLabel = tr("Watch the next leader"),
                .scenario = electionScenario(
                    title, idsOf(m_cluster.electableAmong(m_serversWithEntry)).back(),
                    tr("Entry %1 is still in every log.").arg(m_examinedEntry.index))};
    const QString why =
        guard.index == m_examinedEntry.index
            ? tr("That is a majority, and no log without it ends in a later term.")
            : fillPlaceholders(tr("Entry %1 of term %2 follows it on a majority, and no log "
                                  "without that entry ends in a later term."),
                               guard.index, guard.term);
    return {.reason = joinSentences({entryCopyCountWords(), why,
                                     tr("So this majority votes only for servers that have it, and "
                                        "every future leader has it (§5.4).")}),
            .watchButtonLabel = watchElectionLabel(m_cluster.mostUpToDate(others)),
            .scenario =
                electionScenario(title, m_cluster.mostUpToDate(others),
                                 tr("No other server without entry %1 would get more votes.")
                                     .arg(m_examinedEntry.index))};
}

Feedback Fate::explainCanBeLost(const QString &title) const
{
    const NodeId rival = *electableWithoutEntry();
    const QString why =
        m_serversWithEntry.size() < m_cluster.majority()
            ? fillPlaceholders(
                tr("The others are a majority. They can elect %1, which overwrites the entry "
                   "(§5.3)."),
                rival)
            : fillPlaceholders(
                tr("A majority is not enough here. %1 lacks the entry, but its log ends in term "
                   "%2. It can still be elected and overwrite the entry (§5.4.2, Figure 8)."),
                rival, m_cluster[rival].lastTerm());
    return {.reason = joinSentences({entryCopyCountWords(), why}),
            .watchButtonLabel = fillPlaceholders(tr("Watch %1 overwrite it"), rival),
            .scenario = electionScenario(
                title, rival,
                fillPlaceholders(tr("Entry %1 of term %2 is deleted from every log."),
                                 m_examinedEntry.index, m_examinedEntry.term))};
}

Feedback Fate::explainCanBeCommitted(const QString &title) const
{
    const NodeId heir = *electableWithEntry();
    return {.reason = fillPlaceholders(
                tr("%1 has the entry and can be elected. When it commits an entry of its "
                   "own term, all entries before that one are committed too (§5.4.2)."),
                heir),
            .watchButtonLabel = fillPlaceholders(tr("Watch %1 commit it"), heir),
            .scenario =
                electionScenario(title, heir,
                                 fillPlaceholders(tr("Entry %1 of term %2 is committed."),
                                                  m_examinedEntry.index, m_examinedEntry.term))};
}

Feedback Fate::explainNeverCommitted(const QString &title) const
{
    const auto [server, index] = *conflictingSafeEntry();
    const EntryKey safe = m_cluster[server].entry(index.value);
    return {
        .reason = fillPlaceholders(
            tr("Every future leader has entry %1 of term %2, which is on %3. A log with the entry "
               "in question has term %4 at that index, so its server cannot be elected (§5.4.1)."),
            safe.index, safe.term, m_cluster.serversWithEntry(safe),
            m_cluster[m_examinedLogOwner].termAt(safe.index)),
        .watchButtonLabel = watchElectionLabel(m_cluster.mostUpToDate(m_serversWithEntry)),
        .scenario = electionScenario(title, m_cluster.mostUpToDate(m_serversWithEntry),
                                     tr("No other server with this entry would get more votes."))};
}

} // namespace flotilla::practice
