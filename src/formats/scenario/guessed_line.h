#pragma once

#include "model/names.h"

#include <QString>

#include <functional>
#include <string>

namespace flotilla {

/// A line as its first word, in lower case, and all that follows.
struct TypedLine {
    explicit TypedLine(const QString &line);

    /// Returns the rest as a client's command. It needs no quotes, and `x=1` means `put x 1`.
    /// Of a call, it returns the whole line.
    [[nodiscard]] std::string command() const;
    /// True if the whole line is a command of the key-value store, such as `put x 1`.
    [[nodiscard]] bool isCall() const;
    /// Removes a client's name from the beginning of the rest, and returns it; "" if there is none.
    QString takeClient(const Names &names);

    QString verb;
    QString rest;
};

/// Returns the error for a refused line that people guess, such as `kill S1`, with the line to
/// write. Returns "" for any other. isGood: true for a line that the parser accepts here.
[[nodiscard]] QString adviceForGuess(const QString &line, const Names &names,
                                     const std::function<bool(const QString &)> &isGood);

} // namespace flotilla
