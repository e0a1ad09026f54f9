#include "etcd/etcd_cluster.h"

#include "model/text/phrases.h"

#include <QJsonArray>

namespace flotilla {

/// Does the cluster's periodic work. Reads the members' log output, resolves messages that have
/// been unanswered for too long, and tries to continue a membership change. While the clock runs,
/// every fourth call asks running members for their status, because some state changes appear in no
/// message.
void EtcdCluster::poll()
{
    constexpr unsigned kPollsPerStatus = 4;
    const bool asksStatus = ++m_pollCount % kPollsPerStatus == 0;
    for (const NodeId id : state().names().serverIds())
        readOutput(id);
    m_recorder.expireUnconfirmedDeliveries();
    continueMembershipChange();
    if (m_clock.isStopped())
        return;
    for (const ServerView &server : state().servers()) {
        Member &own = member(server.id);
        if (!server.up || server.paused || (own.proxy && !own.process.isRunning()))
            continue;
        if (asksStatus && !std::exchange(own.awaitsStatusReply, true))
            own.clientPort == 0 ? requestClientPort(server.id) : requestStatus(server.id);
        if (server.status.lastApplied >= server.status.commitIndex || own.clientPort == 0
            || std::exchange(own.awaitsAppliedIndexReply, true))
            continue;
        m_requests.requestAppliedIndex(own.clientPort, [this, id = server.id, asked = now(),
                                                        run = m_restoreCount](std::uint64_t index) {
            if (run != m_restoreCount)
                return;
            member(id).awaitsAppliedIndexReply = false;
            if (asked > state().servers()[id.value].downSince)
                m_recorder.recordApplied(id, toIndex(index));
        });
    }
}

void EtcdCluster::requestStatus(NodeId id)
{
    const auto take = [this, id, asked = now(), run = m_restoreCount](const MemberReply &reply) {
        if (run != m_restoreCount)
            return;
        member(id).awaitsStatusReply = false;
        const auto status = parseMemberStatus(reply.body);
        if (status && m_recorder.serverOfMemberId(status->id) == id) {
            m_recorder.recordStatus(id, *status, asked);
        } else if (!reply.wasSent && !member(id).proxy && state().servers()[id.value].up) {
            m_recorder.recordNote(phrase("Etcd", "%1 refuses connections").arg(member(id).name));
            m_recorder.recordCrash(id);
            member(id).clientPort = 0;
        }
    };
    m_requests.requestStatus(clientPort(id), take);
}

/// Looks up the client port of a member that Flotilla has not started. That member publishes its
/// client address in the cluster's member list. The address is used only if it is an http address
/// on localhost.
void EtcdCluster::requestClientPort(NodeId id)
{
    const auto take = [this, id, run = m_restoreCount](const MemberReply &reply) {
        if (run != m_restoreCount)
            return;
        member(id).awaitsStatusReply = false;
        for (const QJsonValue listed : reply.json().value(u"members").toArray()) {
            const QUrl url(listed[u"clientURLs"][0].toString());
            if (listed[u"ID"].toString().toULongLong() == memberId(id) && !member(id).proxy
                && url.scheme() == u"http"
                && (url.host() == u"127.0.0.1" || url.host() == u"localhost"))
                member(id).clientPort = static_cast<quint16>(url.port(0));
        }
    };
    m_requests.post(clientPort(memberToAsk()), "cluster/member/list", {}, take);
}

void EtcdCluster::readOutput(NodeId id)
{
    for (MemberOutputLine &line : member(id).output.readNewLines()) {
        m_recorder.recordOutputLine(id, line.text);
        for (const auto &[memberId, server] : m_recorder.catalog().serversByMemberId())
            line.text.replace(QString::number(memberId, 16),
                              QString::fromStdString(member(server).name));
        const qint64 age =
            line.time.isValid() ? line.time.msecsTo(QDateTime::currentDateTime()) : 0;
        const Instant at = now()
                           - Duration{std::llround(static_cast<double>(std::max(age, 0LL)) * 1000
                                                   * m_clock.speed())};
        Q_EMIT outputLineRead({std::max(at, m_traceStartTime), id, line.level,
                               line.text.toStdString(), line.raw.toStdString()});
    }
}

} // namespace flotilla
