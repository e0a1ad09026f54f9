#pragma once

#include "app/cli_tables.h"
#include "app/serve/serve_line.h"

namespace flotilla {

/// Returns what `serve` says first to a person.
[[nodiscard]] PrintedLines serveGreeting(const QString &ledgerFile, bool isFolderKept);
/// Returns the answer to status, commits or help.
[[nodiscard]] Result<PrintedLines> showCommandOutput(ServeLine::Show what, Backend &backend);
/// Returns why waiting can bring neither a leader nor a commit, with the line to type; "" if it can.
[[nodiscard]] std::string commitObstacleWords(const Engine &engine);
/// Adds the fields that say what a message has become. row: the last one of its client.
void appendSendResultFields(std::string &json, const what::Return &answer, const what::Ledger &row);
/// Returns an answer of Drive for a person; nothing if it only says that all went well.
[[nodiscard]] PrintedLines humanReadableAnswer(const std::string &json);

} // namespace flotilla
