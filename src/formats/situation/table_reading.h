#pragma once

#include "formats/situation/situation_text.h"
#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// The meaning of the fields of an entry such as 2/3 or {2 40}. Other fields are its command.
struct EntryFieldOrder {
    qsizetype term = 0;
    std::optional<qsizetype> index = {};

    bool operator==(const EntryFieldOrder &) const = default;
};

/// Why a text cannot be read, and the words that are the cause.
struct TableError {
    Span where;
    QString why;
};

/// The result of reading rows with one order of fields.
struct TableParseAttempt {
    ParsedSituation reading;
    QList<ClassifiedWord> words = {};
    uint firstIndex = 1;
    std::optional<TableError> error = {};
};

[[nodiscard]] TableParseAttempt readRows(const QList<TableLine> &rows,
                                         const EntryFieldOrder &order);
/// Returns words of the user's, short enough for a message.
[[nodiscard]] QString shortenedForMessage(const QString &words);

} // namespace flotilla::situation
