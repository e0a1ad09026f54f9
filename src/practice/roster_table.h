#pragma once

#include "core/result.h"

#include <QStringList>

namespace flotilla::practice {

/// The cells of a roster, and the columns that identify its students.
struct RosterTable {
    QStringList heading;              ///< made up if the file has none
    QList<QStringList> rows;          ///< those below it that are not empty, with trimmed cells
    qsizetype skippedTopRowCount = 0; ///< how many were left out above
    bool fileHasHeadingRow = false;
    QList<qsizetype> nameColumns = {};      ///< the whole name, or first and last name
    QList<qsizetype> studentIdColumns = {}; ///< student numbers, logins and addresses
    bool mayHaveUnknownNameColumn =
        false; ///< an unknown column may have the names, or half of them

    /// Finds the separator and the heading. An error says why without naming the file.
    [[nodiscard]] static Result<RosterTable> read(QString text);
    /// Returns the first column with this title, whatever its case and accents; -1 if there is none.
    [[nodiscard]] qsizetype column(const QString &title) const;
};

/// Returns the words of a name or a title in lower case, without accents.
[[nodiscard]] QStringList normalizedWords(const QString &text);

} // namespace flotilla::practice
