#pragma once

#include "etcd/member_output.h"
#include "etcd/member_process.h"
#include "etcd/peer_proxy.h"

#include <QString>

#include <cstdint>
#include <memory>
#include <string>

namespace flotilla {

/// One server of a cluster on this computer, whether etcd has it as a member or not.
struct Member {
    /// The part that a mark keeps.
    struct Identity {
        std::uint64_t id = 0;   ///< its latest in etcd; 0: it has not been added yet
        bool isFounder = false; ///< that id is one of the new cluster
    };

    Member(std::string memberName, const QString &dataFolder)
        : name(std::move(memberName)), folder(dataFolder),
          output(dataFolder + QStringLiteral(".log"))
    {
    }

    std::string name;
    QString folder;
    Identity identity;
    QString peerUrl;        ///< that the other members know: the proxy's, if there is one
    quint16 clientPort = 0; ///< 0: not known
    quint16 peerPort = 0;
    std::unique_ptr<PeerProxy>
        proxy; ///< null if another program has added it, until Flotilla starts it
    MemberProcess process;
    MemberOutput output;
    bool awaitsStatusReply = false; ///< and has not replied
    bool awaitsAppliedIndexReply = false;
};

} // namespace flotilla
