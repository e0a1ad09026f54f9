#include "gui/canvas/log_words.h"

#include "core/state_machine.h"
#include "explain/message_words.h"
#include "gui/base/saving_words.h"
#include "gui/base/words.h"
#include "model/committed.h"
#include "model/text/plain_text.h"
#include "picture/stage/log_table.h"
#include "picture/stage/stage_words.h"

namespace flotilla {

namespace {

/// Returns the leader of `term` according to the servers that are up and still in that term. Empty
/// if none of them knows a leader, or if they name different leaders.
std::optional<NodeId> knownLeaderOfTerm(const ClusterView &view, Term term)
{
    std::optional<NodeId> found;
    for (const ServerView &server : view.servers) {
        if (!server.up || server.status.currentTerm != term)
            continue;
        const auto leader =
            server.status.role == Role::Leader ? std::optional(server.id) : server.leader;
        if (leader && found && *leader != *found)
            return std::nullopt;
        found = leader ? leader : found;
    }
    return found;
}

QString entryOriginWords(const ClusterView &view, const Entry &entry)
{
    QString words = entry.fromClient() ? Phrases::tr("command %1 of %2")
                                             .arg(entry.command->op)
                                             .arg(QString::fromStdString(entry.command->client))
                    : entry.configuration() ? Phrases::tr("in force as soon as it is in a log")
                    : entry.command         ? Phrases::tr("proposed directly to the leader")
                                    : Phrases::tr("empty entry that a new leader appends first");
    if (const auto leader = knownLeaderOfTerm(view, entry.term))
        words += Phrases::tr(", appended by %1, the leader of term %2")
                     .arg(nameOf(view, *leader))
                     .arg(entry.term.value);
    return words;
}

QString entryCommitStateWords(const ClusterView &view, const ServerView &server, Index at)
{
    if (server.up && at <= server.status.commitIndex)
        return at <= server.status.lastApplied ? Phrases::tr("committed and applied")
                                               : Phrases::tr("committed, not yet applied");
    if (!isCommitted(view, server, at))
        return Phrases::tr("not committed");
    return server.up ? Phrases::tr("committed, but %1 does not know it yet")
                           .arg(QString::fromStdString(server.name))
                     : Phrases::tr("committed");
}

/// Describes the snapshot that replaced the start of the server's log: its last index and term, up
/// to eight key-value pairs, and its client sessions. Returns "" if there is no snapshot.
QString snapshotWords(const ServerView &server)
{
    constexpr int kMost = 8; // The maximum number of key-value pairs that are listed.
    const SnapshotPtr &snapshot = server.log.snapshot();
    if (!snapshot)
        return {};
    QStringList lines{Phrases::tr("%1, snapshot of entries 1 to %2, the last one of term %3")
                          .arg(QString::fromStdString(server.name))
                          .arg(snapshot->lastIncludedIndex.value)
                          .arg(snapshot->lastIncludedTerm.value)};
    const StateMachine &state = stateIn(*snapshot);
    int left = kMost;
    for (const auto &[key, value] : state.values.all())
        if (left-- > 0)
            lines << QString::fromStdString(plainText(key) + " = "
                                            + plainText(std::string(value.view())));
    if (left < 0)
        lines << Phrases::tr("and %1 more").arg(-left);
    for (const auto &[client, session] : state.sessions)
        lines << Phrases::tr("last command of %1: number %2")
                     .arg(QString::fromStdString(client))
                     .arg(session.op);
    return lines.join(QStringLiteral(" · "));
}

QString entryContentWords(const ClusterView &view, const Entry &entry)
{
    if (const auto members = entry.configuration())
        return Phrases::tr("members: %1")
            .arg(QString::fromStdString(membersWords(*members, namesNow(view))));
    return entry.command ? QString::fromStdString(commandWords(entry.command))
                         : Phrases::tr("no-op");
}

QStringList entryWords(const ClusterView &view, const ServerView &server, Index at)
{
    if (at < server.log.firstIndex())
        return {snapshotWords(server)};
    if (!server.log.has(at))
        return {};
    const Entry &entry = server.log.at(at);
    QStringList words{
        Phrases::tr("%1, entry %2, term %3: %4", "server, index, term, committed or not")
            .arg(QString::fromStdString(server.name), QString::number(at.value),
                 QString::number(entry.term.value), entryCommitStateWords(view, server, at)),
        entryContentWords(view, entry), entryOriginWords(view, entry)};
    if (server.disk)
        words.insert(1, entryStorageWords(server, at));
    return words;
}

QStringList logRowWords(const ClusterView &view, const ServerView &server, AppliedValues &values)
{
    constexpr std::size_t kMostValues = 8;
    const Status &status = server.status;
    const QString name = QString::fromStdString(server.name);
    if (!server.traits.showsLog)
        return {Phrases::tr("The log of %1 is unknown").arg(name)};
    QStringList words{Phrases::tr("%1, %2: term %3, log up to %4")
                          .arg(name, roleWords(server), QString::number(status.currentTerm.value),
                               QString::number(server.log.lastIndex().value))};
    if (server.disk)
        words << diskSummaryOf(view, server);
    if (server.up)
        words << Phrases::tr("commitIndex %1, lastApplied %2")
                     .arg(status.commitIndex.value)
                     .arg(status.lastApplied.value);
    if (const auto known = values.of(view, server); known && !known->store.all().empty())
        words << recentKeyValueTexts(*known, kMostValues).join(QStringLiteral(", "));
    for (const ServerView &leader : view.servers)
        if (leader.leads() && leader.status.peers.contains(server.id))
            words << Phrases::tr("in the leader %1: matchIndex %2, nextIndex %3")
                         .arg(QString::fromStdString(leader.name),
                              QString::number(leader.status.matchIndex[server.id.value].value),
                              QString::number(leader.status.nextIndex[server.id.value].value));
    return words;
}

QStringList ledgerWords(const ClusterView &view, Index at)
{
    const QString name = logName(view, {NodeId{}, at});
    if (at == Index{}) {
        const Index last = lastIndexOfRow(view, NodeId{});
        return {name, last == Index{} ? Phrases::tr("no entries")
                                      : Phrases::tr("entries up to %1").arg(last.value)};
    }
    const auto entry = committedEntry(view, at);
    if (!entry)
        return {name, Phrases::tr("not here")};
    QStringList words{name, Phrases::tr("term %1").arg(entry->term.value),
                      entryContentWords(view, *entry)};
    if (const auto row = view.history.ledger.row(at); row && !row->leader.empty())
        words << Phrases::tr("written by %1 at %2 s")
                     .arg(QString::fromStdString(row->leader), clockWords(row->committedAt));
    return words;
}

} // namespace

QString logName(const ClusterView &view, EntryHit hit)
{
    const QString row = hit.server.isServer()          ? nameOf(view, hit.server)
                        : view.history.ledger.exists() ? QStringLiteral("leader_logs.db")
                                                       : Phrases::tr("Committed entries");
    if (hit.index != Index{})
        return Phrases::tr("%1, entry %2").arg(row, QString::number(hit.index.value));
    return hit.server.isServer() ? Phrases::tr("Log of %1").arg(row) : row;
}

QString logWords(const ClusterView &view, EntryHit hit, AppliedValues &values)
{
    const ServerView *server = view.server(hit.server);
    return (!server                ? ledgerWords(view, hit.index)
            : hit.index == Index{} ? logRowWords(view, *server, values)
                                   : entryWords(view, *server, hit.index))
        .join(QStringLiteral(" · "));
}

QString termWords(const ClusterView &view, EntryHit hit, bool withCommits)
{
    const ServerView *server = view.server(hit.server);
    if (!server || !server->log.has(hit.index))
        return {};
    const Entry &entry = server->log.at(hit.index);
    QStringList words{logName(view, hit), Phrases::tr("term %1").arg(entry.term.value)};
    if (!isIdentifiedByTerm(view, entry, hit.index))
        words << entryContentWords(view, entry);
    if (withCommits)
        words << entryCommitStateWords(view, *server, hit.index);
    return words.join(QStringLiteral(" · "));
}

QString bareWords(const ClusterView &view, const Hit &hit, const QStringList &timeouts,
                  bool withCommits)
{
    const auto *entry = std::get_if<EntryHit>(&hit);
    const auto *id = entry ? &entry->server : std::get_if<NodeId>(&hit);
    const ServerView *server = id ? view.server(*id) : nullptr;
    if (!server)
        return {};
    const Log &log = server->log;
    const Status &status = server->status;
    if (entry && log.has(entry->index))
        return termWords(view, *entry, false);
    QStringList words;
    words << Phrases::tr("%1, %2: term %3, log up to %4")
                 .arg(QString::fromStdString(server->name), roleWords(*server),
                      QString::fromStdString(server->termText()),
                      QString::number(log.lastIndex().value));
    if (const QString timeout = timeouts.value(server->id.value); !timeout.isEmpty())
        words << Phrases::tr("election timeout %1").arg(timeout);
    if (status.votedFor)
        words << Phrases::tr("voted for %1").arg(nameOf(view, *status.votedFor));
    if (withCommits && server->up && status.commitIndex != Index{})
        words << QStringLiteral("commitIndex %1").arg(status.commitIndex.value);
    return words.join(QStringLiteral(" · "));
}

} // namespace flotilla
