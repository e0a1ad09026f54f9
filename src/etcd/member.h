#pragma once

#include "etcd/member_output.h"
#include "etcd/member_process.h"
#include "etcd/proxy/peer_proxy.h"

#include <QString>

#include <cstdint>
#include <memory>
#include <string>

namespace flotilla {

/// One server of a local etcd cluster, whether or not it is currently in etcd's member list.
struct Member {
    /// The server's identity in etcd. EtcdCluster::saveMark() saves it.
    struct Identity {
        /// The server's latest etcd member id; 0 if it has not been added yet.
        std::uint64_t id = 0;
        bool isFounder = false; ///< True if `id` belongs to a member of the initial cluster.
    };

    Member(std::string memberName, const QString &dataFolder)
        : name(std::move(memberName)), folder(dataFolder),
          output(dataFolder + QStringLiteral(".log"))
    {
    }

    std::string name;
    QString folder;
    Identity identity;
    /// The peer URL with which this server joins the cluster. It points to `proxy`, unless `proxy`
    /// is null.
    QString peerUrl;
    quint16 clientPort = 0; ///< 0 if the port is not known.
    quint16 peerPort = 0;
    /// The proxy for the peer port. If another program has added the member, this is null until
    /// Flotilla starts the member.
    std::unique_ptr<PeerProxy> proxy;
    MemberProcess process;
    MemberOutput output;
    bool awaitsStatusReply = false;
    bool awaitsAppliedIndexReply = false;
};

} // namespace flotilla
