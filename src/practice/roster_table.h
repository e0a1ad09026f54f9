#pragma once

#include "core/result.h"

#include <QStringList>

namespace flotilla::practice {

/// The cells of a roster, and the columns that identify its students.
struct RosterTable {
    QStringList heading;              ///< The column titles; guessed if the file has no heading.
    QList<QStringList> rows;          ///< The non-empty rows below the heading, with trimmed cells.
    qsizetype skippedTopRowCount = 0; ///< The number of rows skipped at the top of the file.
    bool fileHasHeadingRow = false;
    /// The column with the whole name, or the columns with the first and the last name.
    QList<qsizetype> nameColumns = {};
    /// The columns with student numbers, logins or email addresses.
    QList<qsizetype> studentIdColumns = {};
    /// True if the names, or the first or last names, may be in a column with an unknown title.
    bool mayHaveUnknownNameColumn = false;

    /// Parses `text`, detecting the separator and the heading. An error does not name the file.
    [[nodiscard]] static Result<RosterTable> read(QString text);
    /// Returns the index of the first column with this title, ignoring case and accents, or -1 if
    /// there is no such column.
    [[nodiscard]] qsizetype column(const QString &title) const;
};

/// Returns the words of a name or a title in lower case, without accents.
[[nodiscard]] QStringList normalizedWords(const QString &text);

} // namespace flotilla::practice
