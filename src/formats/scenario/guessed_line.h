#pragma once

#include "model/names.h"

#include <QStringList>

#include <functional>
#include <string>

namespace flotilla {

/// A line as its first word, in lower case, and all that follows.
struct TypedLine {
    explicit TypedLine(const QString &line);

    /// Returns the rest as a client's command. It needs no quotes, and `x=1` means `put x 1`.
    /// Of a call, it returns the whole line.
    [[nodiscard]] std::string clientCommand() const;
    /// True if the whole line is a command of the key-value store, such as `put x 1`.
    [[nodiscard]] bool isKeyValueCommand() const;
    /// True if the rest is one text in quotes, and nothing else.
    [[nodiscard]] bool isRestQuoted() const;
    /// verbs: separated by spaces.
    [[nodiscard]] bool isVerbOneOf(const char *verbs) const;
    /// Removes a client's name from the beginning of the rest, and returns it; "" if there is none.
    QString takeClient(const Names &names);

    QString verb;
    QString rest;
};

/// True for a line that the parser accepts at that place.
using LineValidator = std::function<bool(const QString &)>;

/// Returns `S2` for `2`, `s2` and `node2`, and a known name as it is; otherwise "".
[[nodiscard]] QString serverMeantBy(const QString &word, const Names &names);
/// Returns a line with such names in the options that take servers, such as `at=S2` for `at=2`.
[[nodiscard]] QString normalizeServersInOptions(const QString &line, const Names &names);
/// Returns a line with such names outside of its options, up to its first text in quotes.
[[nodiscard]] QString normalizeServerNames(const QString &line, const Names &names);
/// Returns the lines that do what a guessed one asks for, such as `crash S1` and `crash S2` for
/// `kill 1 2`; none if it is no known guess. A server that is unknown stays as it is written.
[[nodiscard]] QStringList scenarioLinesMeantBy(const TypedLine &typed, const Names &names,
                                               const LineValidator &isValidLine);
/// Returns what to write for `add node`, `remove S2` and `snapshot`; "" for other lines.
[[nodiscard]] QString adviceForAdminCommand(const TypedLine &typed, const Names &names);
/// Returns the error for a refused line that people guess, such as `kill S1`, with the line to
/// write. Returns "" for any other.
[[nodiscard]] QString adviceForGuess(const QString &line, const Names &names,
                                     const LineValidator &isValidLine);

} // namespace flotilla
