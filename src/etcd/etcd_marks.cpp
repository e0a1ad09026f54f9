#include "etcd/etcd_cluster.h"

#include "model/text/phrases.h"

namespace flotilla {

QString EtcdCluster::markFolder(const QString &name) const
{
    const QString safe = QString::fromLatin1(name.toUtf8().toHex());
    return m_dataFolder->path() + QStringLiteral("/marks/") + safe;
}

Result<Done> EtcdCluster::saveMark(const QString &name)
{
    if (isBusy() || isChangingMembers())
        return Error{
            phrase("Etcd", "a mark can be kept when all members have started or ended").arg()};
    SavedMark kept{m_traffic.links(), m_options, now(), m_recorder.catalog(), {}, {}};
    for (const ServerView &server : state().servers()) {
        if (m_recorder.isExternal(server.id))
            return Error{phrase("Etcd", "a mark cannot keep the data of %1, which was not started "
                                        "by Flotilla")
                             .arg(server.name)};
        kept.identities.push_back(member(server.id).identity);
        if (server.log.lastIndex() == Index{} || !configuration().members().contains(server.id))
            kept.unstarted.insert(server.id);
    }
    std::vector<MemberProcess *> stopped;
    for (Member &member : m_members)
        if (member.process.isRunning() && !member.process.isStopped()) {
            member.process.stop();
            stopped.push_back(&member.process);
        }
    Result<Done> copied = Done{};
    for (std::size_t i = 0; i < m_members.size() && copied; ++i)
        copied = EtcdDataFolder::copy(m_members[i].folder,
                                      markFolder(name) + QStringLiteral("/%1").arg(i + 1));
    for (MemberProcess *process : stopped)
        process->resume();
    if (copied)
        m_marks[name] = std::move(kept);
    return copied;
}

Result<Done> EtcdCluster::restoreMark(const QString &name)
{
    const auto mark = m_marks.constFind(name);
    if (mark == m_marks.constEnd())
        return Error{"there is no mark \"" + name.toStdString() + "\""};
    m_hasTraceBegun = false;
    m_traceStartTime = mark->at;
    m_options = mark->options;
    m_toRestartAfterKill.clear();
    m_membersBeingKilled.clear();
    m_startingMembers.clear();
    m_clients.clear();
    ++m_restoreCount;
    m_pollTimer.stop();
    m_messagesBeforeTrace.clear();
    m_membershipChange = {};
    m_catalogAtTraceStart = mark->catalog;
    m_serversDownAtTraceStart = mark->unstarted;
    for (std::size_t i = 0; i < m_members.size(); ++i) {
        Member &member = m_members[i];
        member.process.killAndWait();
        member.awaitsStatusReply = member.awaitsAppliedIndexReply = false;
        member.identity = i < mark->identities.size() ? mark->identities[i] : Member::Identity();
        if (i >= mark->identities.size()) // The server was created after the mark.
            m_serversDownAtTraceStart.insert(Names::serverId(i));
    }
    m_traffic.clear();
    m_traffic.links() = mark->links;
    for (std::size_t i = 0; i < m_members.size(); ++i)
        if (auto copied = EtcdDataFolder::copy(markFolder(name) + QStringLiteral("/%1").arg(i + 1),
                                               m_members[i].folder);
            !copied)
            return copied;
    start();
    return Done{};
}

} // namespace flotilla
