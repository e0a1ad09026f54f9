#pragma once

#include "model/names.h"

#include <QStringList>

#include <functional>
#include <string>

namespace flotilla {

/// A line that a user has typed, split into its first word (`verb`, in lower case) and the `rest`.
struct TypedLine {
    explicit TypedLine(const QString &line);

    /// Returns `rest` as a command for a client to submit; see typedCommand() and quotedCommand().
    /// If `verb` is a key-value operation such as `put`, the whole line is the command.
    [[nodiscard]] std::string clientCommand() const;
    /// True if the whole line is a command of the key-value store, such as `put x 1`.
    [[nodiscard]] bool isKeyValueCommand() const;
    /// True if `rest` consists of exactly one quoted string.
    [[nodiscard]] bool isRestQuoted() const;
    /// True if `verb` is in the space-separated list `verbs`.
    [[nodiscard]] bool isVerbOneOf(const char *verbs) const;
    /// Removes a leading client name from `rest` and returns it. Returns "" if `rest` does not
    /// begin with the name of a client.
    QString takeClient(const Names &names);

    QString verb;
    QString rest;
};

/// A callback that returns true if the parser would accept the given line as the script's next
/// line.
using LineValidator = std::function<bool(const QString &)>;

/// Returns the server that `word` means: `S2` for `2`, `s2` or `node2`. A known server or client
/// name is returned unchanged. Returns "" if nothing matches.
[[nodiscard]] QString serverMeantBy(const QString &word, const Names &names);
/// Applies serverMeantBy() to the values of options such as at=, to= and voters= in `line`: `at=2`
/// becomes `at=S2`. Values that match no server stay unchanged.
[[nodiscard]] QString normalizeServersInOptions(const QString &line, const Names &names);
/// Applies serverMeantBy() to the arguments of `line`: `crash 2` becomes `crash S2`. Options, and
/// everything from the first quote on, stay unchanged.
[[nodiscard]] QString normalizeServerNames(const QString &line, const Names &names);
/// Translates a command that users often guess into scenario lines: `kill 1 2` gives `crash S1` and
/// `crash S2`. Unknown server names are kept as typed. Returns an empty list if the verb is not a
/// known guess, or if its arguments cannot be translated.
[[nodiscard]] QStringList scenarioLinesMeantBy(const TypedLine &typed, const Names &names,
                                               const LineValidator &isValidLine);
/// Returns advice on the correct syntax if `typed` is a guess at a membership or snapshot command,
/// such as `add node`, `remove S2` or `snapshot`. Returns "" if there is no advice for the line.
[[nodiscard]] QString adviceForAdminCommand(const TypedLine &typed, const Names &names);
/// Returns an error message that suggests the correct command, if the rejected `line` is a common
/// guess such as `kill S1`. Returns "" for other lines.
[[nodiscard]] QString adviceForGuess(const QString &line, const Names &names,
                                     const LineValidator &isValidLine);

} // namespace flotilla
