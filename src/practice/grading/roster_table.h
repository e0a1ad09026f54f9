#pragma once

#include "core/result.h"

#include <QStringList>

namespace flotilla::practice {

/// The cells of a roster, and the columns that identify its students.
struct RosterTable {
    /// The column titles. They are guessed if the file has no heading; empty if that guess fails.
    QStringList heading;
    QList<QStringList> rows; ///< The non-empty rows below the heading, with trimmed cells.
    /// The number of title rows skipped above the table. Empty rows do not count, and neither does
    /// a preamble such as a "sep=" line or a "# " comment.
    qsizetype skippedTopRowCount = 0;
    bool fileHasHeadingRow = false;
    /// The column with the whole name, or the columns with the first and the last name. One or both
    /// of these may be missing.
    QList<qsizetype> nameColumns = {};
    /// The columns with student numbers, logins or email addresses.
    QList<qsizetype> studentIdColumns = {};
    /// True if the columns with known titles do not give the whole name, and a column with an
    /// unknown title might hold the name or a part of it.
    bool mayHaveUnknownNameColumn = false;

    /// Parses `text`, detecting the separator and the heading. An error does not name the file.
    [[nodiscard]] static Result<RosterTable> read(QString text);
    /// Returns the index of the first column with this title, or -1 if there is none. The
    /// comparison ignores case, accents, spaces and punctuation.
    [[nodiscard]] qsizetype column(const QString &title) const;
};

/// Returns `text` without what a list adds to the name in each line: a number or a bullet before
/// it, and an email address behind it. "1. Ada Lovelace <ada@example.org>" becomes "Ada Lovelace".
[[nodiscard]] QString withoutListSyntax(QString text);
/// Returns the student number before or behind the name in `text`, as in "Ada Lovelace (20270042)".
/// Returns "" if there is none.
[[nodiscard]] QString studentNumberIn(const QString &text);
/// Returns the name in `text` without its studentNumberIn().
[[nodiscard]] QString withoutStudentNumber(QString text);
/// Returns the first email address in `text`, or "" if there is none.
[[nodiscard]] QString emailAddressIn(const QString &text);

/// Whether to ignore the marks that people often leave out when they type a name: those of Latin,
/// Greek, Cyrillic, Arabic and Hebrew letters. The marks of other scripts always count, because
/// they tell words apart, as the vowel signs of Devanagari do.
enum class Accents { Ignore, Keep };

/// Returns the words of a name or a title in lower case.
[[nodiscard]] QStringList normalizedWords(const QString &text, Accents accents = Accents::Ignore);

} // namespace flotilla::practice
