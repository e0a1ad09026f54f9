#include "session/click_actions.h"

#include "model/working_leader.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct SplitVote {
    Q_DECLARE_TR_FUNCTIONS(SplitVote)
};

/// Returns the candidate that `message` may help to win an election, or nullptr.
const ServerView *candidateHelpedBy(const Message &message, const ClusterView &view)
{
    const auto *vote = std::get_if<RequestVoteReply>(&message.body);
    const ServerView *candidate = nullptr;
    if (vote != nullptr && vote->voteGranted)
        candidate = view.server(message.to);
    else if (std::holds_alternative<RequestVote>(message.body))
        candidate = view.server(message.from);
    const bool mayWin = candidate != nullptr && candidate->up && seeksVotes(candidate->status.role)
                        && view.reach(candidate->id) == Reach::Majority;
    return mayWin ? candidate : nullptr;
}

} // namespace

Result<std::vector<Action>> splitVoteActions(const ClusterView &view,
                                             const std::vector<RaftOptions> &options)
{
    const auto refusal = [](const QString &words, const ServerView &server) {
        return Error{words.arg(QString::fromStdString(server.name)).toStdString(), Fault::Refused};
    };
    if (const ServerView *leader = workingLeaderAmong(view.servers, view.links, options))
        return refusal(SplitVote::tr("The heartbeats of %1 restart all election timers. Crash %1 "
                                     "first, and then cause the split vote."),
                       *leader);
    // The leaders' messages in flight that can be delivered now. They are delivered before the
    // election timers are aligned, because a later arrival could restart its receiver's timer.
    Match heartbeats;
    for (const MessageView &flying : view.inFlight) {
        const Message &message = *flying.message;
        const ServerView *receiver = view.server(message.to);
        if (!flying.arrives || flying.doomed || receiver == nullptr || receiver->paused
            || receiver->isBlocked() || !view.links.isUp(message.from, message.to))
            continue;
        if (const ServerView *candidate = candidateHelpedBy(message, view))
            return refusal(SplitVote::tr("%1 is collecting votes already. Step back to before its "
                                         "election, and then cause the split vote."),
                           *candidate);
        if (isOfLeader(message))
            heartbeats.ids.push_back(flying.id);
    }
    const act::Timers align{true, {}};
    if (heartbeats.ids.empty())
        return std::vector<Action>{align};
    return std::vector<Action>{act::Deliver{heartbeats}, align};
}

Match appendsSentAt(const ClusterView &view, NodeId server, Instant at)
{
    Match sent;
    sent.from = {server};
    sent.types = {AppendEntries::kName};
    for (const MessageView &flying : view.inFlight)
        if (flying.message->from == server && flying.sent == at
            && std::holds_alternative<AppendEntries>(flying.message->body))
            sent.ids.push_back(flying.id);
    return sent;
}

} // namespace flotilla
