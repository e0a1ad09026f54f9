#pragma once

#include "formats/situation/situation_text.h"
#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// Says which field of an entry such as 2/3 or {2 40} is the term, and which is the index, if any.
/// The remaining fields form the command. An entry with named fields (LogToken::Kind::Record)
/// ignores this order.
struct EntryFieldOrder {
    qsizetype term = 0;
    std::optional<qsizetype> index = {};

    bool operator==(const EntryFieldOrder &) const = default;
};

/// An error in a table: the offending words, and a message for the user.
struct TableError {
    Span where;
    QString why;
    /// True if `why` still has a %1, which stands for the original text at `where`.
    bool quotesOriginal = false;
};

/// The result of parsing a table's rows with one EntryFieldOrder. If `error` is set, `reading` is
/// incomplete.
struct TableParseAttempt {
    ParsedSituation reading;
    QList<ClassifiedWord> words = {};
    uint firstIndex = 1;
    std::optional<TableError> error = {};
};

[[nodiscard]] TableParseAttempt readRows(const QList<TableLine> &rows,
                                         const EntryFieldOrder &order);
/// Returns the user's `words` as plain text, shortened for quoting in an error message.
[[nodiscard]] QString shortenedForMessage(const QString &words);

} // namespace flotilla::situation
