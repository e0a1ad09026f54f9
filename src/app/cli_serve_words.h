#pragma once

#include "app/cli_tables.h"
#include "session/drive.h"

namespace flotilla {

/// Returns what `serve` says first to a person.
[[nodiscard]] PrintedLines serveGreeting(const QString &ledgerFile, bool isKept);
/// Carries out a line that only `serve` has: send, status, commits, help or quit.
[[nodiscard]] Drive::Said takeServeWord(const QString &line, Session &session, Drive &drive);
/// Returns an answer of Drive for a person; nothing if it only says that all went well.
[[nodiscard]] PrintedLines answerForPerson(const std::string &json);

} // namespace flotilla
