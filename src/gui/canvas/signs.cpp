#include "gui/canvas/signs.h"

#include "gui/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

struct Signs {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Signs)
};

using Found = std::optional<Sign>;

const ServerView *candidateIn(const ClusterView &view)
{
    const auto found =
        std::find_if(view.servers.begin(), view.servers.end(), [](const ServerView &server) {
            return server.up && server.status.role == Role::Candidate;
        });
    return found == view.servers.end() ? nullptr : &*found;
}

/// Returns the message for which the predicate holds and that arrives last, so that there is time to read.
template <typename Predicate>
const MessageView *lastInFlight(const ClusterView &view, Predicate holds)
{
    const MessageView *last = nullptr;
    for (const MessageView &flying : view.inFlight) {
        const bool isLater = !last || (flying.arrives && last->arrives < flying.arrives);
        if (!flying.doomed && isLater && holds(*flying.message))
            last = &flying;
    }
    return last;
}

/// words: %1 is the sender, %2 the receiver.
Found signAt(const ClusterView &view, const MessageView *flying, const QString &words)
{
    if (!flying)
        return std::nullopt;
    return Sign{{},
                MessageHit{flying->id},
                false,
                words.arg(nameOf(view, flying->message->from), nameOf(view, flying->message->to))};
}

Found electionTimer(const ClusterView &view)
{
    if (view.leader() || candidateIn(view))
        return std::nullopt;
    const ServerView *first = nullptr;
    for (const ServerView &server : view.servers)
        if (server.up && server.voter && !server.timer.due.isNever()
            && (!first || server.timer.due < first->timer.due))
            first = &server;
    if (!first)
        return std::nullopt;
    return Sign{
        {},
        first->id,
        false,
        Signs::tr("The ring is the election timer of %1. When it expires, %1 starts an election.")
            .arg(nameOf(view, first->id))};
}

Found snapshotPart(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        return std::holds_alternative<InstallSnapshot>(message.body);
    });
    return signAt(view, flying,
                  Signs::tr("InstallSnapshot: %1 no longer has the entries that %2 needs, so "
                            "it sends what they led to. The stack fills with each part."));
}

Found preCandidate(const ClusterView &view)
{
    for (const ServerView &server : view.servers)
        if (server.up && server.status.role == Role::PreCandidate)
            return Sign{{},
                        server.id,
                        false,
                        Signs::tr("Pre-vote: %1 asks the others whether it could win an election. "
                                  "Its term stays as it is.")
                            .arg(nameOf(view, server.id))};
    return std::nullopt;
}

Found lease(const ClusterView &view)
{
    const ServerView *leader = view.leader();
    if (!leader || leader->lease.due.isNever())
        return std::nullopt;
    return Sign{{},
                leader->id,
                false,
                Signs::tr("The ring of a leader is its lease: until it expires, %1 answers reads "
                          "without asking the others.")
                    .arg(nameOf(view, leader->id))};
}

Found transfer(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        return std::holds_alternative<TimeoutNow>(message.body);
    });
    return signAt(view, flying,
                  Signs::tr("TimeoutNow: %1 hands the leadership over, and %2 starts an "
                            "election at once."));
}

Found voteRequest(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        return std::holds_alternative<RequestVote>(message.body) && !isPreVote(message);
    });
    return signAt(view, flying,
                  Signs::tr("RequestVote, in the colour of its term: %1 asks %2 for its vote."));
}

Found vote(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        const auto *reply = std::get_if<RequestVoteReply>(&message.body);
        return reply && reply->voteGranted && !reply->preVote;
    });
    return signAt(view, flying,
                  Signs::tr("Hollow signs are replies. ✓ means yes: %1 votes for %2."));
}

Found crown(const ClusterView &view)
{
    const ServerView *leader = view.leader();
    if (!leader)
        return std::nullopt;
    return Sign{{},
                leader->id,
                false,
                Signs::tr("The crown marks the leader: %1 got the votes of a majority.")
                    .arg(nameOf(view, leader->id))};
}

Found newEntry(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        const auto *append = std::get_if<AppendEntries>(&message.body);
        return append && !append->entries.empty();
    });
    return signAt(view, flying,
                  Signs::tr("AppendEntries: %1 sends %2 a new entry for its log. The number "
                            "counts the entries."));
}

Found committedEntry(const ClusterView &view)
{
    const ServerView *leader = view.leader();
    if (!leader || leader->status.commitIndex == Index{})
        return std::nullopt;
    return Sign{{},
                leader->id,
                true,
                Signs::tr("A solid square is a committed entry: a majority has stored it. A dashed "
                          "one is not committed yet.")};
}

Found heartbeat(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        const auto *append = std::get_if<AppendEntries>(&message.body);
        return append && append->entries.empty();
    });
    return signAt(view, flying,
                  Signs::tr("A heartbeat: an AppendEntries without entries. It restarts the "
                            "election timer of %2, so %1 stays the leader."));
}

Found yourTurn(const ClusterView &view)
{
    const ServerView *leader = view.leader();
    if (!leader)
        return std::nullopt;
    return Sign{{},
                leader->id,
                false,
                Signs::tr("Your turn: click %1 to crash the leader. Ctrl+Z takes it back.")
                    .arg(nameOf(view, leader->id))};
}

Found crashed(const ClusterView &view)
{
    for (const ServerView &server : view.servers)
        if (!server.up)
            return Sign{{},
                        server.id,
                        false,
                        Signs::tr("%1 has crashed. Its log is still on its disk. Click %1 to "
                                  "restart it.")
                            .arg(nameOf(view, server.id))};
    return std::nullopt;
}

Found command(const ClusterView &view)
{
    const MessageView *flying = lastInFlight(view, [](const Message &message) {
        return std::holds_alternative<ClientRequest>(message.body);
    });
    return signAt(view, flying, Signs::tr("A client's command, on its way from %1 to %2."));
}

Found undeliverable(const ClusterView &view)
{
    for (const MessageView &flying : view.inFlight)
        if (flying.doomed)
            return Sign{{},
                        MessageHit{flying.id},
                        false,
                        Signs::tr("A red outline: %1 is down, so this message will be dropped.")
                            .arg(nameOf(view, flying.message->to))};
    return std::nullopt;
}

struct Topic {
    const char *name;
    Found (*find)(const ClusterView &);
    const char *after; ///< only when that one was explained; null: at once
    bool isBasic;      ///< every run shows it within its first minute
};

/// What passes comes before what stays.
constexpr std::array kTopics{
    Topic{"transfer", transfer, nullptr, false},
    Topic{"preCandidate", preCandidate, nullptr, false},
    Topic{"snapshot", snapshotPart, nullptr, false},
    Topic{"voteRequest", voteRequest, nullptr, true},
    Topic{"vote", vote, "voteRequest", true},
    Topic{"crashed", crashed, nullptr, false},
    Topic{"undeliverable", undeliverable, "crashed", false},
    Topic{"command", command, nullptr, false},
    Topic{"lease", lease, nullptr, false},
    Topic{"crown", crown, nullptr, true},
    Topic{"newEntry", newEntry, "crown", true},
    Topic{"electionTimer", electionTimer, nullptr, true},
    Topic{"committedEntry", committedEntry, "crown", true},
    Topic{"heartbeat", heartbeat, "committedEntry", true},
    Topic{"yourTurn", yourTurn, "heartbeat", true},
};

} // namespace

std::optional<Sign> signToExplain(const ClusterView &view, const QSet<QString> &explained)
{
    for (const Topic &topic : kTopics) {
        const QString name = QLatin1StringView(topic.name);
        if (explained.contains(name)
            || (topic.after && !explained.contains(QLatin1StringView(topic.after))))
            continue;
        if (Found found = topic.find(view)) {
            found->name = name;
            return found;
        }
    }
    return std::nullopt;
}

bool isGuideOver(const QSet<QString> &explained)
{
    return std::all_of(kTopics.begin(), kTopics.end(), [&explained](const Topic &topic) {
        return !topic.isBasic || explained.contains(QLatin1StringView(topic.name));
    });
}

} // namespace flotilla
