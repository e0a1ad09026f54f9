#include "practice/kinds/fate.h"

#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

Fate::Fate(const Position &position, NodeId server, unsigned index)
    : m_position(position), m_server(server), m_entry(position[server].entry(index)),
      m_holders(position.holders(m_entry))
{
}

std::optional<unsigned> Fate::safeBy() const
{
    const Replica &own = m_position[m_server];
    for (unsigned index = m_entry.index; index <= own.length(); ++index) {
        const EntryKey entry = own.entry(index);
        const NodeSet rivals = m_position.where([&](const Replica &other) {
            return !other.has(entry)
                   && (other.lastTerm() > entry.term || other.role == Role::Leader);
        });
        if (rivals.empty() && m_position.holders(entry).size() >= m_position.majority())
            return index;
    }
    return std::nullopt;
}

std::optional<NodeId> Fate::overwriter() const
{
    const NodeSet candidates = m_position.electable(m_position.all()) - m_holders;
    return candidates.empty() ? std::nullopt : std::optional(m_position.newest(candidates));
}

std::optional<NodeId> Fate::committer() const
{
    const NodeSet candidates = m_position.electable(m_position.all()) & m_holders;
    return candidates.empty() ? std::nullopt : std::optional(m_position.newest(candidates));
}

std::optional<EntryLocation> Fate::doomedBy() const
{
    const NodeId newest = m_position.newest(m_position.all());
    const unsigned index = m_position[newest].sharedWith(m_position[m_server]) + 1;
    if (index > m_entry.index || !Fate(m_position, newest, index).safeBy())
        return std::nullopt;
    return EntryLocation{newest, Index{index}};
}

QString Fate::whereStored() const
{
    return filled(tr("Entry %1 of term %2 is on %3 of %4 servers."), m_entry.index, m_entry.term,
                  m_holders.size(), m_position.size());
}

QString Fate::takeOver(const QString &title, NodeId candidate, const QString &ending) const
{
    Demo demo(m_position, title);
    const QString name = serverName(candidate);
    const std::optional<NodeId> leader = m_position.leader();
    const NodeSet down = m_position.all() - m_position.up();
    demo.say(paragraph(
                 {whereStored(),
                  leader ? filled(tr("Suppose that %1 crashes and restarts."), *leader) : QString(),
                  down.empty() ? QString() : tr("All crashed servers restart."),
                  m_holders.contains(candidate)
                      ? tr("%1, which has the entry, starts an election.").arg(name)
                      : tr("%1, which lacks the entry, starts an election.").arg(name)}),
             candidate);
    if (leader)
        demo.crash(*leader);
    demo.restart(m_position.all() - demo.position().up());
    demo.campaign(candidate);
    const QString ballot = ballotWords(m_position, candidate, m_position.all());
    if (demo.position()[candidate].role != Role::Leader) {
        demo.say(paragraph({ballot, ending}), candidate);
        return demo.text();
    }
    demo.say(paragraph({ballot, tr("Now it appends an entry and replicates its log.")}), candidate);
    demo.propose(candidate);
    demo.copy(candidate, m_position.all());
    demo.add("expect committed %1", demo.position()[candidate].length());
    demo.say(ending);
    return demo.text();
}

Feedback Fate::showSafe(const QString &title) const
{
    const EntryKey guard = m_position[m_server].entry(*safeBy());
    const NodeSet others = m_position.all() - m_holders;
    if (others.empty())
        return {.reason =
                    paragraph({whereStored(), tr("So every future leader has it, and a leader "
                                                 "never deletes its own entries (§5.3, §5.4).")}),
                .watchButtonLabel = tr("Watch the next leader"),
                .scenario = takeOver(title, idsOf(m_position.electable(m_holders)).back(),
                                     tr("Entry %1 is still in every log.").arg(m_entry.index))};
    const QString why = guard.index == m_entry.index
                            ? tr("That is a majority, and no log without it ends in a later term.")
                            : filled(tr("Entry %1 of term %2 follows it on a majority, and no log "
                                        "without that entry ends in a later term."),
                                     guard.index, guard.term);
    return {.reason = paragraph({whereStored(), why,
                                 tr("So this majority votes only for servers that have it, and "
                                    "every future leader has it (§5.4).")}),
            .watchButtonLabel = watchTry(m_position.newest(others)),
            .scenario = takeOver(
                title, m_position.newest(others),
                tr("No other server without entry %1 would get more votes.").arg(m_entry.index))};
}

Feedback Fate::showLost(const QString &title) const
{
    const NodeId rival = *overwriter();
    const QString why =
        m_holders.size() < m_position.majority()
            ? filled(tr("The others are a majority. They can elect %1, which overwrites the entry "
                        "(§5.3)."),
                     rival)
            : filled(
                tr("A majority is not enough here. %1 lacks the entry, but its log ends in term "
                   "%2. It can still be elected and overwrite the entry (§5.4.2, Figure 8)."),
                rival, m_position[rival].lastTerm());
    return {.reason = paragraph({whereStored(), why}),
            .watchButtonLabel = filled(tr("Watch %1 overwrite it"), rival),
            .scenario = takeOver(title, rival,
                                 filled(tr("Entry %1 of term %2 is deleted from every log."),
                                        m_entry.index, m_entry.term))};
}

Feedback Fate::showCommitted(const QString &title) const
{
    const NodeId heir = *committer();
    return {
        .reason = filled(tr("%1 has the entry and can be elected. When it commits an entry of its "
                            "own term, all entries before that one are committed too (§5.4.2)."),
                         heir),
        .watchButtonLabel = filled(tr("Watch %1 commit it"), heir),
        .scenario =
            takeOver(title, heir,
                     filled(tr("Entry %1 of term %2 is committed."), m_entry.index, m_entry.term))};
}

Feedback Fate::showDoomed(const QString &title) const
{
    const auto [server, index] = *doomedBy();
    const EntryKey safe = m_position[server].entry(index.value);
    return {
        .reason = filled(
            tr("Every future leader has entry %1 of term %2, which is on %3. A log with the entry "
               "in question has term %4 at that index, so its server cannot be elected (§5.4.1)."),
            safe.index, safe.term, m_position.holders(safe),
            m_position[m_server].termAt(safe.index)),
        .watchButtonLabel = watchTry(m_position.newest(m_holders)),
        .scenario = takeOver(title, m_position.newest(m_holders),
                             tr("No other server with this entry would get more votes."))};
}

} // namespace flotilla::practice
