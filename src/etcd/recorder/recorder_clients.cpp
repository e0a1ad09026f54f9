#include "etcd/recorder/recorder.h"

#include "core/key_value.h"
#include "explain/message_words.h"

#include <algorithm>
#include <limits>

namespace flotilla {

void Recorder::recordClientRequest(NodeId client, const CommandPtr &command, NodeId member)
{
    const auto step = sameTimestampScope();
    const Call call = callIn(command->text).value_or(Call());
    OpenClientRequest &request = m_openRequestByClient[client] = {
        m_traceState->lastId() + 1,
        member,
        call.kind == Call::Kind::Get ? std::string(kReadIndexCommand) : callText(call),
        {}};
    request.commitIndexAtSend = highestCommitOf(m_traceState->servers());
    recordEvent(client, nullptr, what::Invoke{command});
    recordEvent(client, nullptr,
                what::Send{request.id, makeMessage(client, member, {}, ClientRequest{command})});
}

void Recorder::inferRequestReceived(NodeId member, std::string_view words)
{
    const auto found = std::ranges::find_if(m_openRequestByClient, [&](const auto &each) {
        const OpenClientRequest &request = each.second;
        return request.member == member && request.words == words
               && m_traceState->message(request.id);
    });
    const Status status = server(member).status;
    if (found != m_openRequestByClient.end())
        recordReceive(member, found->second.id, status);
}

/// Records that a successful write was committed and applied, as far as the trace allows. This is
/// safe, because a member answers a write only after applying it.
///
/// The write's log index is not known. This function takes the first entry with the same command
/// after `request.commitIndexAtSend`, although the real entry may be a later one.
void Recorder::inferWriteApplied(const OpenClientRequest &request)
{
    const ServerView &member = server(request.member);
    const bool leads = member.status.role == Role::Leader;
    if (leads && member.members.members().size() == 1)
        inferLeaderEntries(member.id, {std::numeric_limits<std::uint32_t>::max()});
    Index at = request.commitIndexAtSend.next();
    while (member.log.has(at) && member.log.at(at).value() != request.words)
        at = at.next();
    if (!member.log.has(at))
        return;
    // A leader's answer to the client may arrive before any Raft message shows the commit. Record
    // the commit now if a majority is known to have the entry.
    const NodeSet holders = member.members.voters.where(
        [&](NodeId id) { return id == member.id || member.status.matchIndex.at(id.value) >= at; });
    if (leads && isMajorityOf(member.members, holders))
        commit(member.id, at);
    if (at <= member.status.commitIndex)
        recordApplied(member.id, at);
}

/// Records the result of the client's open request. If the member has answered and is still up,
/// also records the answer, and the request's arrival if the trace lacks it. Otherwise, a request
/// that is still in flight is recorded as dropped.
void Recorder::recordClientResult(NodeId client, const CallResult &result)
{
    const auto step = sameTimestampScope();
    const OpenClientRequest request = m_openRequestByClient.at(client);
    const CommandPtr command = m_traceState->openCommand(client);
    const NodeId member = request.member;
    if (result.isAnswered && server(member).up) {
        if (result.outcome == Outcome::Ok && request.words != kReadIndexCommand)
            inferWriteApplied(request);
        const Status status = server(member).status;
        recordReceive(member, request.id, status);
        const std::uint32_t id = m_traceState->lastId() + 1;
        recordEvent(
            member, &status,
            what::Send{id,
                       makeMessage(member, client, status.currentTerm,
                                   ClientReply{command->op, result.outcome, result.value, {}})});
        if (MessagePtr reply = m_traceState->message(id))
            recordEvent(client, nullptr, what::Receive{id, std::move(reply), Verdict::Plain});
    } else {
        recordDropped(request.id, result.wasSent ? DropReason::Unanswered : DropReason::Closed);
    }
    m_openRequestByClient.erase(client);
    recordEvent(client, nullptr, what::Return{command, result.outcome, result.value});
}

} // namespace flotilla
