#include "session/builtin/correction_watch.h"

#include "core/key_value.h"

#include <algorithm>

namespace flotilla {

bool CorrectionWatch::usesLeases() const
{
    const auto &servers = m_engine.servers();
    return std::any_of(servers.begin(), servers.end(), [this](const ServerView &server) {
        return m_engine.optionsOf(server.id).read == ReadBy::Lease;
    });
}

void CorrectionWatch::recordDeviation(int correctedIn, const QString &why)
{
    if (!m_deviation && m_recordedRaftRevision < correctedIn)
        m_deviation = {m_engine.now(), why};
}

void CorrectionWatch::checkAction(const Action &action)
{
    const auto *set = std::get_if<act::Set>(&action);
    const OptionsChange change = set != nullptr ? set->change : OptionsChange();
    const bool shortensWait = change.electionTimeout || change.checkQuorum == false
                              || std::holds_alternative<act::Rebuild>(action);
    m_mayLeaseBeShorter = m_mayLeaseBeShorter || change.read;
    if (shortensWait && (usesLeases() || m_mayLeaseBeShorter))
        recordDeviation(2,
                        tr("a server does not vote until the lease that it has granted is over"));
    if (change.pipeline == true && m_wasPipelineTurnedOff)
        recordDeviation(2, tr("a follower catches up after pipelining was turned off and on"));
    m_wasPipelineTurnedOff = m_wasPipelineTurnedOff || change.pipeline == false;
    const bool readsOption = change.noop == true || std::holds_alternative<act::Settle>(action);
    for (const ServerView &server : m_engine.servers())
        if (const RaftOptions &options = m_engine.optionsOf(server.id);
            (readsOption && options.broken.contains(Rule::Noop))
            || (change.rulesOn.contains(Rule::Noop) && !options.noop))
            recordDeviation(3, tr("noop and rule.noop are one switch"));
}

void CorrectionWatch::take(const Event &event, const Names &)
{
    if (std::holds_alternative<what::GiveUpChange>(event.body))
        recordDeviation(2, tr("a change of members is given up if a new server does not answer"));
    if (const auto *receive = std::get_if<what::Receive>(&event.body);
        receive != nullptr && event.status != nullptr && event.status->role == Role::Leader)
        checkMessageToLeader(event, *receive->message);
    const auto *propose = std::get_if<what::Propose>(&event.body);
    const auto members = propose != nullptr ? propose->entry.configuration() : std::nullopt;
    m_mayLeaseBeShorter = m_mayLeaseBeShorter || (members && usesLeases());
    if (members && members->isJoint()
        && m_engine.optionsOf(event.node).membership == Membership::Single)
        recordDeviation(2, tr("a change of several voters always goes through joint consensus"));
}

void CorrectionWatch::checkMessageToLeader(const Event &event, const Message &message)
{
    const auto takeReply = [&](const auto &reply, bool confirms) {
        m_mayLeaseBeShorter = m_mayLeaseBeShorter || reply.leaseShortBy > 0;
        if (!confirms && reply.round > 0 && message.term == event.status->currentTerm)
            recordDeviation(
                2, tr("the refusal of an earlier term's heartbeat does not confirm a leader"));
    };
    if (const auto *reply = std::get_if<AppendEntriesReply>(&message.body))
        takeReply(*reply, reply->success || reply->conflict);
    if (const auto *reply = std::get_if<InstallSnapshotReply>(&message.body))
        takeReply(*reply, reply->success);
    const auto *request = std::get_if<ClientRequest>(&message.body);
    const auto call = request != nullptr ? callIn(request->command->text) : std::nullopt;
    if (call && call->kind == Call::Kind::Get && m_mayLeaseBeShorter && usesLeases()
        && m_engine.server(event.node).lease.due.isNever())
        recordDeviation(2,
                        tr("a leader uses a lease only as far as its followers have granted it"));
}

} // namespace flotilla
