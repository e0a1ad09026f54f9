#include "gui/base/words.h"

#include "core/key_value.h"
#include "explain/action_words.h"
#include "explain/message_words.h"
#include "gui/base/saving_words.h"
#include "model/text/plain_text.h"
#include "model/time_text.h"

#include <cmath>

namespace flotilla {

namespace {

QString text(std::string_view utf8)
{
    const QString whole = QString::fromStdString(plainText(utf8));
    constexpr qsizetype kMostLetters = 60;
    return whole.size() <= kMostLetters ? whole.simplified()
                                        : whole.left(kMostLetters).simplified() + QChar(0x2026);
}

QString commandInText(std::string_view command)
{
    return QString::fromStdString(commandPhrase(command));
}

/// Names the last entry, as the message's token on the stage does.
QString entriesWords(const std::vector<Entry> &entries)
{
    constexpr std::size_t kLongestPointedCommand = 120;
    if (entries.empty())
        return Phrases::tr("no entries: a heartbeat");
    const SentenceRoom whole(kLongestPointedCommand);
    const Entry &last = entries.back();
    const QString value = last.command ? commandInText(last.value()) : Phrases::tr("no-op");
    return entries.size() == 1
               ? Phrases::tr("1 entry: %1 of term %2").arg(value).arg(last.term.value)
               : Phrases::tr("%n entries, the last %1 of term %2", nullptr,
                             static_cast<int>(entries.size()))
                     .arg(value)
                     .arg(last.term.value);
}

QString conflictWords(const Conflict &conflict)
{
    return conflict.term.value == 0
               ? Phrases::tr("no: entry %1 is missing").arg(conflict.index.value)
               : Phrases::tr("no: its entry there is of term %1, which starts at index %2")
                     .arg(conflict.term.value)
                     .arg(conflict.index.value);
}

/// The answer to a plain command is the index at which it was committed.
bool isToPlainCommand(const ClusterView &view, const Message &message, const ClientReply &reply)
{
    const ClientView *client = view.client(message.to);
    return client && client->status.open && client->status.op == reply.op
           && !callIn(client->command);
}

QString replyWords(const ClusterView &view, const Message &message, const ClientReply &reply)
{
    switch (reply.outcome) {
    case Outcome::Ok:
        return (isToPlainCommand(view, message, reply) ? Phrases::tr("done: committed at %1")
                                                       : Phrases::tr("done: the result is “%1”"))
            .arg(text(reply.value));
    case Outcome::Redirect:
        return reply.leader ? Phrases::tr("go to %1").arg(nameOf(view, *reply.leader))
                            : Phrases::tr("not the leader, and knows none");
    case Outcome::Fail:
        return Phrases::tr("failed");
    case Outcome::Unknown:
        return Phrases::tr("unknown");
    }
    return {};
}

QString bodyWords(const ClusterView &view, const Message &message)
{
    return std::visit(
        Overload{
            [](const TimeoutNow &) { return Phrases::tr("tells it to take over the leadership"); },
            [](const InstallSnapshot &m) {
                return Phrases::tr("a part of its snapshot, up to entry %1 of term %2")
                    .arg(m.lastIncludedIndex.value)
                    .arg(m.lastIncludedTerm.value);
            },
            [](const InstallSnapshotReply &m) {
                if (m.matchIndex.value > 0)
                    return Phrases::tr("yes: same log up to %1").arg(m.matchIndex.value);
                return m.success ? Phrases::tr("yes: has stored this part") : Phrases::tr("no");
            },
            [](const RequestVote &m) {
                if (m.preVote)
                    return Phrases::tr("asks whether it would get a vote; its last entry is %1, of "
                                       "term %2")
                        .arg(m.lastLogIndex.value)
                        .arg(m.lastLogTerm.value);
                return Phrases::tr("asks for a vote; its last entry is %1, of term %2")
                    .arg(m.lastLogIndex.value)
                    .arg(m.lastLogTerm.value);
            },
            [](const RequestVoteReply &m) {
                if (m.preVote)
                    return m.voteGranted ? Phrases::tr("yes: would give its vote")
                                         : Phrases::tr("no: would reject it");
                return m.voteGranted ? Phrases::tr("yes: gives its vote")
                                     : Phrases::tr("no: rejects it");
            },
            [](const AppendEntries &m) {
                return Phrases::tr("%1; after index %2, term %3; commitIndex %4")
                    .arg(entriesWords(m.entries))
                    .arg(m.prevLogIndex.value)
                    .arg(m.prevLogTerm.value)
                    .arg(m.leaderCommit.value);
            },
            [](const AppendEntriesReply &m) {
                if (m.success)
                    return Phrases::tr("yes: same log up to %1").arg(m.matchIndex.value);
                return m.conflict ? conflictWords(*m.conflict) : Phrases::tr("no");
            },
            [](const ClientRequest &m) {
                return Phrases::tr("asks for %1")
                    .arg(QString::fromStdString(commandWords(m.command)));
            },
            [&](const ClientReply &m) { return replyWords(view, message, m); },
        },
        message.body);
}

} // namespace

QString stretchWords(Duration stretch)
{
    return QString::fromStdString(inMillis(stretch) + " ms");
}

QString stretchWords(Duration least, Duration most)
{
    return least == most ? stretchWords(least)
                         : Phrases::tr("%1 to %2").arg(stretchWords(least), stretchWords(most));
}

/// The clock shows the time since the start, and rounds it like the lengths on the timeline.
QString clockText(Instant at, int digits)
{
    return QString::fromStdString(inSeconds(at - Instant{}, digits)) + QStringLiteral(" s");
}

QString clockWords(Instant at)
{
    return QString::fromStdString(inSeconds(at - Instant{}, 3));
}

Names namesNow(const ClusterView &view)
{
    Names names;
    for (const ServerView &server : view.servers)
        names.servers.push_back(server.name);
    for (const ClientView &client : view.clients)
        names.clients.push_back(client.name);
    return names;
}

QString nameOf(const ClusterView &view, NodeId id)
{
    if (const ServerView *server = view.server(id))
        return QString::fromStdString(server->name);
    const ClientView *client = view.client(id);
    return client ? QString::fromStdString(client->name) : QString();
}

QString roleWords(const ServerView &server)
{
    if (!server.up)
        return !server.traits.showsCrashes ? Phrases::tr("no reply")
               : server.voter              ? Phrases::tr("crashed")
                                           : Phrases::tr("stopped");
    if (server.paused)
        return Phrases::tr("paused");
    switch (server.status.role) {
    case flotilla::Role::Follower:
        return Phrases::tr("follower");
    case flotilla::Role::Candidate:
        return Phrases::tr("candidate");
    case flotilla::Role::PreCandidate:
        return Phrases::tr("asks first");
    case flotilla::Role::Leader:
        return Phrases::tr("leader");
    }
    return {};
}

QString inspectMessage(const ClusterView &view, const MessageView &message)
{
    QString words =
        Phrases::tr("#%1 %2 from %3 to %4")
            .arg(message.id)
            .arg(QLatin1StringView(typeName(*message.message)), nameOf(view, message.message->from),
                 nameOf(view, message.message->to));
    const bool showsFields = view.servers.front().traits.showsFields;
    if (showsFields && message.message->term.value != 0)
        words += Phrases::tr(", term %1").arg(message.message->term.value);
    if (showsFields)
        words += (!message.isRepeat()         ? Phrases::tr(": %1")
                  : isReply(*message.message) ? Phrases::tr(": %1, as an earlier reply says")
                                              : Phrases::tr(": repeats %1"))
                     .arg(bodyWords(view, *message.message));
    if (message.doomed)
        return words
               + Phrases::tr("; it will be dropped: %1 was down")
                     .arg(nameOf(view, message.message->to));
    if (!message.arrives)
        return words + Phrases::tr("; waits until you deliver it");
    if (message.waitsAt(view.now))
        return words
               + Phrases::tr("; waits until %1 handles it").arg(nameOf(view, message.message->to));
    return words + Phrases::tr("; arrives in %1").arg(stretchWords(*message.arrives - view.now));
}

QString inspectServer(const ClusterView &view, const ServerView &server)
{
    const Status &status = server.status;
    QString words = Phrases::tr("%1: %2 in term %3; log up to %4, commitIndex %5")
                        .arg(QString::fromStdString(server.name), roleWords(server))
                        .arg(status.currentTerm.value)
                        .arg(status.lastLogIndex.value)
                        .arg(status.commitIndex.value);
    if (status.votedFor)
        words += Phrases::tr("; voted for %1").arg(nameOf(view, *status.votedFor));
    if (server.up && !server.timer.due.isNever() && status.role != flotilla::Role::Leader)
        words += server.timer.due <= view.now ? Phrases::tr("; election timer is due")
                                              : Phrases::tr("; election timer expires in %1")
                                                    .arg(stretchWords(server.timer.due - view.now));
    if (server.disk)
        words += QStringLiteral(" · ") + diskSummaryOf(view, server);
    return words;
}

QString inspectLink(const ClusterView &view, NodeId from, NodeId to)
{
    const auto way = [&view](NodeId a, NodeId b) {
        const LinkTraits &traits = view.links.traits(a, b);
        QString words = Phrases::tr("%1 to %2: ").arg(nameOf(view, a), nameOf(view, b));
        if (!view.links.isUp(a, b))
            return words + Phrases::tr("cut");
        words += stretchWords(traits.delayMin, traits.delayMax);
        if (traits.loss > 0)
            words += Phrases::tr(", %1 % dropped").arg(traits.loss * 100);
        return words;
    };
    return Phrases::tr("Link %1; %2").arg(way(from, to), way(to, from));
}

QString inspectClient(const ClusterView &view, const ClientView &client)
{
    const QString name = QString::fromStdString(client.name);
    const QString outcome = outcomeWords(view, client);
    if (outcome.isEmpty())
        return Phrases::tr("Client %1 has sent no command yet. It would ask %2")
            .arg(name, nameOf(view, client.status.server));
    return client.status.open ? Phrases::tr("Client %1 waits for %2: %3")
                                    .arg(name, commandInText(client.command), outcome)
                              : Phrases::tr("Client %1: %2").arg(name, outcome);
}

QString outcomeWords(const ClusterView &view, const ClientView &client)
{
    const ClientStatus &status = client.status;
    if (status.op == 0)
        return {};
    QString words;
    if (!status.open && status.lastIndex)
        words = Phrases::tr("committed at %1").arg(status.lastIndex->value);
    else if (!status.open)
        words = Phrases::tr("answered by %1").arg(nameOf(view, status.server));
    else if (status.redirectedFrom == status.server)
        words = Phrases::tr("%1 knows no leader").arg(nameOf(view, status.server));
    else if (status.redirectedFrom)
        words = Phrases::tr("redirected to %1").arg(nameOf(view, status.server));
    else if (status.unknown)
        words = Phrases::tr("no reply, asks %1").arg(nameOf(view, status.server));
    else
        words = Phrases::tr("sent to %1").arg(nameOf(view, status.server));
    if (status.waiting > 0)
        words += Phrases::tr(", %n more in line", nullptr, static_cast<int>(status.waiting));
    return words;
}

QString speedWords(double speed)
{
    if (std::isinf(speed))
        return Phrases::tr("full speed");
    if (speed < 1)
        return QStringLiteral("1/%1").arg(std::llround(1 / speed));
    return QStringLiteral("%1 ×").arg(std::llround(speed));
}

QString bookmarkWords(const QString &caption)
{
    return Phrases::tr("Bookmark: %1").arg(caption.simplified());
}

QString luckQuestion(const Wait &wait)
{
    if (!wait.end)
        return wait.client.isClient() ? Phrases::tr("How long can the answer take?")
                                      : Phrases::tr("How long can it take to get a leader?");
    return (wait.client.isClient() ? Phrases::tr("An answer after %1: was that luck?")
                                   : Phrases::tr("A leader after %1: was that luck?"))
        .arg(lengthWords(wait.length));
}

QString actionWords(const QString &line)
{
    return QString::fromStdString(actionWords(line.toStdString()));
}

} // namespace flotilla
