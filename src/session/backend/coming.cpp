#include "session/backend/coming.h"

#include "sim/engine.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace flotilla {

namespace {

struct ComingText {
    Q_DECLARE_TR_FUNCTIONS(Coming)
};

/// With its article, as the object of "receives".
QString noun(const Message &message)
{
    return std::visit(
        Overload{
            [](const TimeoutNow &) { return ComingText::tr("a TimeoutNow"); },
            [](const InstallSnapshot &) { return ComingText::tr("a part of a snapshot"); },
            [](const InstallSnapshotReply &reply) {
                return reply.success ? ComingText::tr("a reply") : ComingText::tr("a rejection");
            },
            [](const RequestVote &request) {
                return request.preVote ? ComingText::tr("a pre-vote request")
                                       : ComingText::tr("a RequestVote");
            },
            [](const RequestVoteReply &reply) {
                if (reply.preVote)
                    return ComingText::tr("a pre-vote reply");
                return reply.voteGranted ? ComingText::tr("a vote")
                                         : ComingText::tr("a rejection of its RequestVote");
            },
            [](const AppendEntries &append) {
                const auto count = static_cast<int>(append.entries.size());
                return count == 0   ? ComingText::tr("a heartbeat")
                       : count == 1 ? ComingText::tr("AppendEntries (1 entry)")
                                    : ComingText::tr("AppendEntries (%1 entries)").arg(count);
            },
            [](const AppendEntriesReply &reply) {
                return reply.success ? ComingText::tr("a reply") : ComingText::tr("a rejection");
            },
            [](const ClientRequest &) { return ComingText::tr("a command"); },
            [](const ClientReply &) { return ComingText::tr("a reply"); },
        },
        message.body);
}

Coming arrival(const Names &names, std::uint32_t id, const MessagePtr &message, Instant at)
{
    Match match;
    match.ids = {id};
    return {at,
            message->to,
            id,
            message,
            ComingText::tr("%1 receives %2 from %3")
                .arg(QString::fromStdString(names.of(message->to)), noun(*message),
                     QString::fromStdString(names.of(message->from))),
            Coming::Waits::No,
            act::Deliver{std::move(match)}};
}

/// client: nullptr if the view lacks it.
Coming clientTimer(const Names &names, NodeId id, const ClientView *client, Instant at)
{
    const bool isTurnedAway = client && client->status.redirectedFrom == client->status.server;
    const QString words =
        isTurnedAway
            ? ComingText::tr("%1 was turned away, and sends its command to the next server")
            : ComingText::tr("%1 got no reply in time and sends its command to the next server");
    const QString who = QString::fromStdString(names.of(id));
    return {at, id, 0, nullptr, words.arg(who), Coming::Waits::No, {}};
}

Coming timer(const Names &names, NodeId endpoint, Role role, Instant at, ServerOptions options)
{
    const QString who = QString::fromStdString(names.of(endpoint));
    Coming coming{at, endpoint, 0, nullptr, {}, Coming::Waits::No, {}};
    if (role == Role::Leader) {
        coming.words = ComingText::tr("%1 sends heartbeats").arg(who);
        coming.now = act::Heartbeat{endpoint};
    } else {
        coming.words =
            (optionsIn(options, endpoint).preVote
                 ? ComingText::tr("The election timer of %1 expires: it asks whether it could win")
                 : ComingText::tr("The election timer of %1 expires: it starts an election"))
                .arg(who);
        coming.now = act::Timeout{endpoint};
    }
    return coming;
}

/// Returns a server's next event if that is one of its disk.
std::optional<Coming> comingOfDisk(const ServerView &server, Instant at)
{
    const bool endsSave = server.disk && server.disk->save && server.disk->save->end == at;
    if (!endsSave && !(server.disk && server.disk->nextFlush == at))
        return std::nullopt;
    const QString who = QString::fromStdString(server.name);
    Coming coming{at, server.id, 0, nullptr, {}, Coming::Waits::No, {}};
    coming.words = endsSave ? ComingText::tr("The save of %1 ends").arg(who)
                            : ComingText::tr("The cache of %1 is flushed to its disk").arg(who);
    if (endsSave)
        coming.now = act::Persist{server.id};
    return coming;
}

/// The messages for a blocked server are handled when its save has ended.
void insertBlocked(std::vector<Coming> &all, const Engine &engine,
                   const std::vector<MessageView> &inFlight, std::size_t most)
{
    for (const MessageView &view : inFlight) {
        const NodeId to = view.message->to;
        const ServerView *server = to.isServer() ? &engine.server(to) : nullptr;
        if (!server || !server->isBlocked() || server->paused || view.doomed || !view.arrives)
            continue;
        const Instant at = std::max(*view.arrives, server->disk->save->end);
        const auto later = std::find_if(all.begin(), all.end(),
                                        [at](const Coming &coming) { return coming.at > at; });
        all.insert(later, arrival(engine.names(), view.id, view.message, at))->now.reset();
        if (all.size() > most)
            all.pop_back();
    }
}

/// Behind what is scheduled: what waits for the user's word, and for its receiver to go on.
void appendWaiting(std::vector<Coming> &all, const std::vector<MessageView> &inFlight,
                   const std::vector<ServerView> &servers, const Names &names, std::size_t most)
{
    std::size_t waiting = 0;
    for (const MessageView &view : inFlight) {
        const NodeId to = view.message->to;
        const bool isPaused = to.isServer() && servers[to.value].paused;
        if (view.doomed || (view.arrives && !isPaused))
            continue;
        if (waiting++ == most)
            break;
        Coming &coming = all.emplace_back(
            arrival(names, view.id, view.message, view.arrives.value_or(Instant::never())));
        coming.waits = isPaused ? Coming::Waits::ForResume : Coming::Waits::ForWord;
    }
}

} // namespace

std::vector<Coming> comingOf(const Engine &engine, const ClusterView &view, std::size_t most)
{
    const Names &names = engine.names();
    std::vector<Coming> all;
    for (const Upcoming &next : engine.upcoming(most)) {
        const NodeId who = next.key.endpoint;
        const Instant at = next.key.instant;
        if (next.message)
            all.push_back(arrival(names, next.messageId, next.message, at));
        else if (who.isClient())
            all.push_back(clientTimer(names, who, view.client(who), at));
        else if (auto ofDisk = comingOfDisk(engine.server(who), at))
            all.push_back(*std::move(ofDisk));
        else
            all.push_back(timer(names, who, engine.server(who).status.role, at, engine.options()));
    }
    if (engine.usesDisks())
        insertBlocked(all, engine, view.inFlight, most);
    appendWaiting(all, view.inFlight, engine.servers(), names, most);
    return all;
}

std::vector<Coming> comingOf(const ClusterView &view, const Names &names, std::size_t most,
                             ServerOptions options)
{
    std::vector<Coming> all;
    for (const ServerView &server : view.servers)
        if (server.up && !server.paused && !server.timer.due.isNever())
            all.push_back(timer(names, server.id, server.status.role, server.timer.due, options));
    for (const MessageView &flying : view.inFlight) {
        const NodeId to = flying.message->to;
        if (flying.arrives && !flying.doomed && !(to.isServer() && view.servers[to.value].paused))
            all.push_back(arrival(names, flying.id, flying.message, *flying.arrives));
    }
    // As EventKey has it, as far as a view tells.
    std::ranges::sort(all, {}, [](const Coming &coming) {
        return std::tuple(coming.at, coming.endpoint, coming.message != nullptr,
                          coming.message ? coming.message->from : NodeId{}, coming.messageId);
    });
    if (all.size() > most)
        all.resize(most);
    appendWaiting(all, view.inFlight, view.servers, names, most);
    return all;
}

} // namespace flotilla
