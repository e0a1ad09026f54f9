#pragma once

#include "core/result.h"
#include "session/backend/backend.h"

#include <string>
#include <vector>

namespace flotilla {

using PrintedLines = std::vector<std::string>;

/// Returns a table with the state of each server, followed by a line for each client that is
/// waiting for an answer.
[[nodiscard]] PrintedLines statusTable(const ClusterState &state);
/// Returns a table with the thread, port and SQLite file of each server. Returns no lines unless
/// the run uses the built-in servers with real sockets and files.
[[nodiscard]] PrintedLines realPartsTable(Backend &backend);
/// Reads the file leader_logs.db, and returns its last rows as a table. `noop` is the text for
/// an entry without a command. Programs that read the answers of `serve` expect the default.
[[nodiscard]] Result<PrintedLines> commitsTable(const QString &ledgerFile,
                                                const std::string &noop = "(empty)");
/// Returns the path of the run's leader_logs.db, or "" if the run has no such file.
[[nodiscard]] QString ledgerFileOf(Backend &backend);
/// Returns `value` in full as a quoted JSON string, escaped so that it is safe to print on a
/// terminal. Bytes that are not valid UTF-8 become U+FFFD.
[[nodiscard]] std::string wholeValue(std::string_view value);
/// Returns a sentence such as `C1 has no answer to "hello" yet`. If several messages are
/// unanswered, the sentence gives their number and names the first.
[[nodiscard]] std::string unansweredWords(const ClientView &client);

} // namespace flotilla
