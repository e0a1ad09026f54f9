#include "gui/panels/log_words.h"

#include "core/state_machine.h"
#include "explain/message_words.h"
#include "gui/words.h"
#include "picture/log_grid.h"
#include "text/plain_text.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct LogPhrases {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Phrases)
};

/// Who led that term, where somebody in it still knows; nobody where two did.
std::optional<NodeId> leaderOf(const ClusterView &view, Term term)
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

QString originWords(const ClusterView &view, const Entry &entry)
{
    QString words = entry.fromClient() ? LogPhrases::tr("command %1 of %2")
                                             .arg(entry.command->op)
                                             .arg(QString::fromStdString(entry.command->client))
                    : entry.configuration() ? LogPhrases::tr("in force as soon as it is in a log")
                    : entry.command         ? LogPhrases::tr("proposed directly to the leader")
                                    : LogPhrases::tr("empty entry that a new leader appends first");
    if (const auto leader = leaderOf(view, entry.term))
        words += LogPhrases::tr(", appended by %1, the leader of term %2")
                     .arg(nameOf(view, *leader))
                     .arg(entry.term.value);
    return words;
}

QString commitWords(const ClusterView &view, const ServerView &server, Index at)
{
    if (server.up && at <= server.status.commitIndex)
        return at <= server.status.lastApplied ? LogPhrases::tr("committed and applied")
                                               : LogPhrases::tr("committed, not yet applied");
    if (!isCommitted(view, server, at))
        return LogPhrases::tr("not committed");
    return server.up ? LogPhrases::tr("committed, but %1 does not know it yet")
                           .arg(QString::fromStdString(server.name))
                     : LogPhrases::tr("committed");
}

/// What took the place of a log's beginning: the state that those entries led to.
QString snapshotWords(const ServerView &server)
{
    constexpr int kMost = 8; // values
    const SnapshotPtr &snapshot = server.log.snapshot();
    if (!snapshot)
        return {};
    QStringList lines{LogPhrases::tr("%1, snapshot of entries 1 to %2, the last one of term %3")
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
        lines << LogPhrases::tr("and %1 more values").arg(-left);
    for (const auto &[client, session] : state.sessions)
        lines << LogPhrases::tr("last command of %1: number %2")
                     .arg(QString::fromStdString(client))
                     .arg(session.op);
    return lines.join(u'\n');
}

} // namespace

QString entryWords(const ClusterView &view, const ServerView &server, Index at)
{
    const QString name = QString::fromStdString(server.name);
    if (at == server.log.lastIndex().next())
        return LogPhrases::tr("%1, index %2: free, the next entry is appended here")
            .arg(name)
            .arg(at.value);
    if (at < server.log.firstIndex())
        return snapshotWords(server);
    if (!server.log.has(at))
        return {};
    const Entry &entry = server.log.at(at);
    const auto members = entry.configuration();
    const QString command =
        members ? LogPhrases::tr("members: %1")
                      .arg(QString::fromStdString(membersWords(*members, namesNow(view))))
        : entry.command ? u'“' + QString::fromStdString(plainText(entry.command->text)) + u'”'
                        : LogPhrases::tr("no-op");
    return LogPhrases::tr("%1, entry %2, term %3: %4", "server, index, term, committed or not")
               .arg(name)
               .arg(at.value)
               .arg(entry.term.value)
               .arg(commitWords(view, server, at))
           + u'\n' + command + u'\n' + originWords(view, entry);
}

QString logWords(const ClusterView &view, const ServerView &server)
{
    const Status &status = server.status;
    QString words = LogPhrases::tr("%1, %2: term %3, log up to %4")
                        .arg(QString::fromStdString(server.name), roleWords(server))
                        .arg(status.currentTerm.value)
                        .arg(server.log.lastIndex().value);
    if (server.up)
        words += LogPhrases::tr("\ncommitIndex %1, lastApplied %2")
                     .arg(status.commitIndex.value)
                     .arg(status.lastApplied.value);
    for (const ServerView &leader : view.servers) {
        if (!leader.up || !leader.status.peers.contains(server.id)
            || leader.status.role != Role::Leader)
            continue;
        words += LogPhrases::tr("\nIn the leader %1: matchIndex %2, nextIndex %3")
                     .arg(QString::fromStdString(leader.name))
                     .arg(leader.status.matchIndex[server.id.value].value)
                     .arg(leader.status.nextIndex[server.id.value].value);
    }
    return words;
}

} // namespace flotilla
