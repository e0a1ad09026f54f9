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

/// Reads the files of the servers that `setup` names. A missing, empty, damaged or foreign file
/// counts as lost. That is tolerated as long as the other servers can elect a leader, or if any
/// server with a lost file has `rule.refuseDamaged=off`. If a member list is stored, its initial
/// voters override the voters in `setup`.
///
/// Fails if `setup` omits a server of the stored run, adds one to a stored member list, or presets
/// a server's term or log. Also fails if the folder has no servers, if too many files are lost, or
/// if a file cannot be used because it is locked or unwritable (Database::isObstructed()).
///
/// If a log contains a configuration, `setup` must also name the servers in their stored order.
/// `isGuess` says that its servers were guessed from file names. Such a guess is then refused,
/// unless a file lists the servers.
[[nodiscard]] Result<StoredRun> readStoredRun(const RunDirectory &folder, RunSetup setup,
                                              Durability durability, bool isGuess = false);

/// Returns the member list of the run in `folder`, from servers.txt or else from the copies in the
/// servers' files. Returns nothing if no list can be read.
[[nodiscard]] std::optional<MemberList> storedMembers(const RunDirectory &folder);

} // namespace flotilla
