#pragma once

#include "core/types.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// How a cluster of real etcd members begins.
struct EtcdOptions {
    QString program = QStringLiteral("etcd"); ///< a path, or a name to be found in PATH
    std::vector<std::string> names;           ///< of the members: 1, 3, 5 or 7
    Duration heartbeat = Duration::millis(100);
    Duration electionTimeout =
        Duration::millis(1000); ///< the shortest; members choose up to twice that
    bool preVote = false;
    std::optional<std::uint32_t> snapshotCount;             ///< nothing: etcd's default
    std::optional<std::uint32_t> entriesKeptBehindSnapshot; ///< nothing: etcd's default
    std::uint64_t seed = 1; ///< of the delays and losses of messages
    Duration delay;         ///< of each message between members
    QString dataFolder;     ///< new or empty, and kept; "": a temporary one
};

/// Files in PEM format; "": none.
struct CertificateFiles {
    QString caCertificate;
    QString certificate;
    QString key;
};

} // namespace flotilla
