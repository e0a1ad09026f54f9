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

/// What an earlier run has left in a data folder, to go on from.
struct StoredRun {
    struct Lost {
        NodeId server;
        Error why;
    };

    RunSetup setup;               ///< with every server's state and the ledger's rows
    QString cluster;              ///< as in FileOwner
    std::vector<Lost> lost;       ///< servers whose file can't be used; they begin down
    QStringList notes;            ///< what else is to be known, in sentences
    FileChange ledgerChange = {}; ///< if there is one, the setup has the sound rows
};

/// Reads the files of the servers that the setup names. One that is missing, empty, damaged or foreign
/// doesn't keep the others from going on, as long as they can elect a leader. Who has a vote is what the
/// run knows, not what the setup says.
///
/// Refused: other servers than the run's, presets, a majority whose files are lost, and a good file that
/// can't be written now (Database::isObstructed). isGuess: the setup's servers are a guess; that is refused
/// if the logs name members and no file lists the servers.
[[nodiscard]] Result<StoredRun> readStoredRun(const RunDirectory &folder, RunSetup setup,
                                              Durability durability, bool isGuess = false);

/// Returns the servers of the run in a folder, from servers.txt or else from the copies in their files.
[[nodiscard]] std::optional<MemberList> storedMembers(const RunDirectory &folder);

} // namespace flotilla
