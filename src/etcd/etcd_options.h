#pragma once

#include "core/types.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// The options with which a cluster of real etcd members is started.
struct EtcdOptions {
    /// The etcd executable: a path, or a name to look up in PATH.
    QString program = QStringLiteral("etcd");
    std::vector<std::string> names; ///< The names of the 1, 3, 5 or 7 initial members.
    Duration heartbeat = Duration::millis(100);
    /// The shortest election timeout, which etcd rounds down to whole heartbeat intervals. Members
    /// choose a random timeout of up to twice that value.
    Duration electionTimeout = Duration::millis(1000);
    bool preVote = false;
    /// etcd's --snapshot-count; empty for etcd's default.
    std::optional<std::uint32_t> snapshotCount;
    /// The number of log entries that a member keeps although its snapshot covers them; empty for
    /// etcd's default.
    std::optional<std::uint32_t> entriesKeptBehindSnapshot;
    std::uint64_t seed = 1; ///< The seed for random message delays and losses.
    Duration delay;         ///< The initial delay of messages between members.
    /// The folder for the members' data. It must be new or empty, and is kept after the run. If
    /// this string is empty, a temporary folder is used.
    QString dataFolder;
};

/// The paths of the PEM files for a TLS connection. An empty path means that the file is not used.
struct CertificateFiles {
    QString caCertificate;
    QString certificate;
    QString key;
};

} // namespace flotilla
