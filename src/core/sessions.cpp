#include "core/raft.h"

namespace flotilla {

/// "If the client's first choice is not the leader, that server will reject the client's request
/// and supply information about the most recent leader it has heard from. … If it receives a
/// command whose serial number has already been executed, it responds immediately without
/// re-executing the request" (§8).
Verdict Raft::handle(const Message &message, const ClientRequest &request)
{
    const Command &command = *request.command;
    auto *leader = std::get_if<Leader>(&m_role);
    if (!leader) {
        redirect(message.from, command.op);
        return Verdict::NotLeader;
    }
    if (!holds(Rule::ReadAfterCommit))
        if (const auto call = callIn(command.text); call && call->kind == Call::Kind::Get) {
            answerClient(message.from, command.op, m_machine.values.get(call->key));
            return Verdict::Plain;
        }
    const bool remembers = holds(Rule::Sessions);
    const auto &sessions = m_machine.sessions;
    if (const auto session = sessions.find(command.client);
        remembers && session != sessions.end() && session->second.op >= command.op) {
        const bool latest = session->second.op == command.op;
        answerClient(message.from, command.op, latest ? session->second.answer : std::string());
        return Verdict::Repeated;
    }
    if (const auto open = leader->open.find(command.client);
        remembers && open != leader->open.end() && open->second.first >= command.op) {
        leader->waiting.emplace(open->second.second, message.from);
        return Verdict::Repeated; // it stands in the log; the answer comes with its commit
    }
    if (m_options.read != ReadBy::Log)
        if (auto call = callIn(command.text); call && call->kind == Call::Kind::Get) {
            takeRead(message.from, command.op, std::move(call->key));
            return Verdict::Plain;
        }
    if (isHandingOver()) {
        send(message.from, ClientReply{command.op, Outcome::Redirect, {}, std::nullopt});
        return Verdict::HandingOver;
    }
    const Index at = m_log.lastIndex().next();
    leader->open[command.client] = {command.op, at};
    leader->waiting.emplace(at, message.from);
    // Appended after the request is noted: the trace tells the recv first, then the propose.
    m_toPropose = request.command;
    return Verdict::Plain;
}

/// Servers are not sent replies to clients; one that is made up changes nothing.
Verdict Raft::handle(const Message &, const ClientReply &)
{
    return Verdict::NotExpected;
}

void Raft::answerClient(NodeId client, std::uint64_t op, std::string answer)
{
    send(client, ClientReply{op, Outcome::Ok, std::move(answer), std::nullopt});
}

/// A removed server has no election timer that would end its belief in a leader. If it went on naming that one, it
/// could send a client in circles for ever.
void Raft::redirect(NodeId client, std::uint64_t op)
{
    const bool isOutdated = (m_log.members() || m_isRemoved) && !mayStand() && m_heardLeader
                            && m_now - *m_heardLeader > m_options.electionTimeoutMax;
    send(client, ClientReply{op, Outcome::Redirect, {}, isOutdated ? std::nullopt : knownLeader()});
}

/// A new leader may hold commands of sessions that it has not committed yet: they are not to be
/// appended a second time.
void Raft::indexOpenSessions()
{
    auto &open = std::get<Leader>(m_role).open;
    for (Index at = m_status.commitIndex.next(); m_log.has(at); at = at.next())
        if (const Entry &entry = m_log.at(at); entry.fromClient())
            open[entry.command->client] = {entry.command->op, at};
}

} // namespace flotilla
