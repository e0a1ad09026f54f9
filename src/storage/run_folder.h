#pragma once

#include "schedule/setup.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <optional>

namespace flotilla {

/// A set-up of servers, each with a vote, and clients, with the options that are usual.
[[nodiscard]] RunSetup setupOf(const QStringList &servers, const QStringList &clients,
                               std::uint64_t seed);

/// Returns who takes part in the run that a folder holds; empty if it holds none. A server whose file is
/// lost takes part as before: the folder's list of servers, its journal and the set-up lines tell.
///
/// root: where the journal is; files: the folder with the servers' files; lines: set-up lines that were
/// kept elsewhere, "" for none.
[[nodiscard]] std::optional<RunSetup> storedSetup(const QString &root, const QString &files,
                                                  const QByteArray &lines = {});

/// True if the journal in root names all servers that have files, so that storedSetup() does not guess their order.
[[nodiscard]] bool journalListsServers(const QString &root, const QString &files);

/// Returns the folder whose files go on, in a run's folder: the newest branch's that has come up, or the
/// run's own. told: the one that was written down last, relative to the root; "" for none.
[[nodiscard]] QString liveFolder(const QString &root, const QString &told = {});

} // namespace flotilla
