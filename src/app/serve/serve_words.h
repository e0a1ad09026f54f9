#pragma once

#include "app/cli/cli_tables.h"
#include "app/serve/serve_line.h"

namespace flotilla {

/// Returns the greeting that `flotilla-cli serve` prints in interactive mode.
[[nodiscard]] PrintedLines serveGreeting(const QString &ledgerFile, bool isFolderKept);
/// Returns the first lines of serveGreeting(), which say where the commits go and whether they stay.
[[nodiscard]] PrintedLines ledgerPlaceWords(const QString &ledgerFile, bool isFolderKept);
/// Returns the output of the command `status`, `commits` or `help`.
[[nodiscard]] Result<PrintedLines> showCommandOutput(ServeLine::Show what, Backend &backend,
                                                     bool isForJson);
/// Returns a hint if the cluster needs the user's help to commit, or else "". Help is needed if
/// messages are delivered only by hand, or if prospectOf() predicts that the cluster cannot commit.
/// The hint may suggest commands, such as `restart all` or `heal`.
[[nodiscard]] std::string commitObstacleWords(const Engine &engine);
/// Appends the JSON fields that describe the result of a sent message, such as its log index and
/// term. `row` is the latest ledger row from the same client.
void appendSendResultFields(std::string &json, const what::Return &answer, const what::Ledger &row);
/// Converts a JSON answer from Drive to lines for a person. Returns no lines if the answer only
/// reports success. The results of `query` and `measure` stay in JSON.
[[nodiscard]] PrintedLines humanReadableAnswer(const std::string &json);

} // namespace flotilla
