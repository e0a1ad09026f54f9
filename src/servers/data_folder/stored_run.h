#pragma once

#include <utility>

#include "core/result.h"
#include "model/setup.h"
#include "servers/data_folder/run_directory.h"
#include "servers/sqlite/durability.h"
#include "servers/sqlite/member_list.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace flotilla {

/// The state that an earlier run has left in a data folder, from which a new run can resume.
struct StoredRun {
    struct Lost {
        NodeId server;
        Error why;
    };

    RunSetup setup;         ///< The setup, with every server's state and the ledger's rows.
    QString cluster;        ///< The cluster's id, as in FileOwner::cluster.
    std::vector<Lost> lost; ///< The servers whose file is unusable. They start as crashed.
    QStringList notes;      ///< Further messages for the user.
    /// How another program has changed leader_logs.db. After a change, `setup` has only the intact
    /// rows.
    FileChange ledgerChange = {};
};

/// Reads the files of the servers that `setup` names. A missing, empty, damaged or foreign file is
/// tolerated as long as the other servers can elect a leader. The stored voters override the voters
/// in `setup`.
///
/// Fails if `setup` names other servers than the stored run or presets their state, if a majority's
/// files are lost, or if a file cannot be written now (Database::isObstructed()).
///
/// `isGuess` says that the servers in `setup` were guessed from file names. The function then also
/// fails if the logs contain a configuration and no file lists the servers.
[[nodiscard]] Result<StoredRun> readStoredRun(const RunDirectory &folder, RunSetup setup,
                                              Durability durability, bool isGuess = false);

/// Returns the member list of the run in `folder`, from servers.txt or else from the copies in the
/// servers' files. Returns nothing if no list can be read.
[[nodiscard]] std::optional<MemberList> storedMembers(const RunDirectory &folder);

} // namespace flotilla
