#pragma once

#include "core/result.h"
#include "session/backend/backend.h"

#include <string>
#include <vector>

namespace flotilla {

using PrintedLines = std::vector<std::string>;

/// Returns the state of each server, and the commands that wait for an answer.
[[nodiscard]] PrintedLines statusTable(const ClusterState &state);
/// Returns the thread, port and file of each server; nothing unless they are real built-in servers.
[[nodiscard]] PrintedLines realPartsTable(Backend &backend);
/// Returns the last rows of leader_logs.db, as they are read from that file.
[[nodiscard]] Result<PrintedLines> commitsTable(const QString &ledgerFile);
/// Returns the path of a run's leader_logs.db; "" if it has none.
[[nodiscard]] QString ledgerFileOf(Backend &backend);
/// Returns a whole value as a JSON string that does nothing to a terminal.
[[nodiscard]] std::string wholeValue(std::string_view value);
/// Returns `C1 has no answer to "hello" yet`, with the number of messages behind that one.
[[nodiscard]] std::string unansweredWords(const ClientView &client);

} // namespace flotilla
