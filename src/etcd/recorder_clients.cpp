#include "etcd/recorder.h"

#include "core/key_value.h"
#include "explain/message_words.h"

#include <algorithm>
#include <limits>

namespace flotilla {

void Recorder::asked(NodeId client, const CommandPtr &command, NodeId member)
{
    const auto step = oneStep();
    const Call call = callIn(command->text).value_or(Call());
    Asked &request = m_asked[client] = {
        m_fold->lastId() + 1,
        member,
        call.kind == Call::Kind::Get ? std::string(kReadIndexCommand) : callText(call),
        {}};
    request.committed = highestCommitOf(m_fold->servers());
    tell(client, nullptr, what::Invoke{command});
    tell(client, nullptr,
         what::Send{request.id, makeMessage(client, member, {}, ClientRequest{command})});
}

void Recorder::showRequest(NodeId member, std::string_view words)
{
    const auto found = std::ranges::find_if(m_asked, [&](const auto &each) {
        const Asked &request = each.second;
        return request.member == member && request.words == words && m_fold->message(request.id);
    });
    const Status status = server(member).status;
    if (found != m_asked.end())
        receive(member, found->second.id, status);
}

/// A member answers a write when it has applied it. Its entry is the first such one that was not committed before, or
/// a later one.
void Recorder::showWritten(const Asked &request)
{
    const ServerView &member = server(request.member);
    const bool leads = member.status.role == Role::Leader;
    if (leads && member.members.members().size() == 1)
        showDisk(member.id, {std::numeric_limits<std::uint32_t>::max()});
    Index at = request.committed.next();
    while (member.log.has(at) && member.log.at(at).value() != request.words)
        at = at.next();
    if (!member.log.has(at))
        return;
    // The answer may come before the message that shows the commit.
    const NodeSet holders = member.members.voters.where(
        [&](NodeId id) { return id == member.id || member.status.matchIndex.at(id.value) >= at; });
    if (leads && isMajorityOf(member.members, holders))
        commit(member.id, at);
    if (at <= member.status.commitIndex)
        applied(member.id, at);
}

/// Where nothing else has shown when the request arrived, that is told together with the answer.
void Recorder::answered(NodeId client, const CallResult &result)
{
    const auto step = oneStep();
    const Asked request = m_asked.at(client);
    const CommandPtr command = m_fold->openCommand(client);
    const NodeId member = request.member;
    if (result.isAnswered && server(member).up) {
        if (result.outcome == Outcome::Ok && request.words != kReadIndexCommand)
            showWritten(request);
        const Status status = server(member).status;
        receive(member, request.id, status);
        const std::uint32_t id = m_fold->lastId() + 1;
        tell(member, &status,
             what::Send{id,
                        makeMessage(member, client, status.currentTerm,
                                    ClientReply{command->op, result.outcome, result.value, {}})});
        if (MessagePtr reply = m_fold->message(id))
            tell(client, nullptr, what::Receive{id, std::move(reply), Verdict::Plain});
    } else {
        dropped(request.id, result.wasSent ? DropReason::Unanswered : DropReason::Closed);
    }
    m_asked.erase(client);
    tell(client, nullptr, what::Return{command, result.outcome, result.value});
}

} // namespace flotilla
