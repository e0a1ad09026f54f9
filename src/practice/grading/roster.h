#pragma once

#include "practice/grading/roster_table.h"

#include <QMultiHash>

#include <cstddef>
#include <optional>
#include <vector>

namespace flotilla::practice {

/// The students of a class: a list of names, or a table that a course platform has exported.
class Roster {
public:
    enum class Format {
        Plain,           ///< A list of names, or a generic table such as Moodle's gradebook.
        Canvas,          ///< A gradebook exported from Canvas.
        MoodleWorksheet, ///< Moodle's grading worksheet for one assignment.
    };
    struct Student {
        /// The roster's name after withoutListSyntax(), or an id if the row has no name. It keeps a
        /// student number only if another student has the same name.
        QString name;
        /// The name as a student would type it: "Ada Lovelace" for "Lovelace, Ada". Names in
        /// Chinese or Korean script keep the family name first.
        QString firstNameFirst;
        QStringList cells; ///< The student's row, with one cell per column.
    };
    /// The column titles of a Moodle grading worksheet, in the language of the export.
    struct WorksheetColumnTitles {
        QString identifier;
        QString grade;
        QString maximum;
        QString lastModifiedTitle;
    };
    /// The uploader of a file: a student, a group, or somebody outside the roster.
    struct Uploader {
        /// The uploader's name from the file's path; empty if the path does not identify one. With
        /// Format::Plain, only a student of the roster can be identified.
        QString name;
        /// The index in students() of the student who gets the points; empty if unknown.
        std::optional<std::size_t> rosterIndex;
    };

    /// Parses the contents of a roster file. An error message includes `fileName`.
    [[nodiscard]] static Result<Roster> read(const QString &fileName, const QByteArray &bytes);
    [[nodiscard]] static Result<Roster> load(const QString &fileName);

    [[nodiscard]] Format format() const { return m_format; }
    [[nodiscard]] const RosterTable &table() const { return m_table; }
    [[nodiscard]] const WorksheetColumnTitles &worksheetColumnTitles() const
    {
        return m_worksheetColumnTitles;
    }
    [[nodiscard]] const std::vector<Student> &students() const { return m_students; }
    /// Returns the "Points Possible" row of a Canvas gradebook; empty if there is no such row.
    [[nodiscard]] const QStringList &pointsPossibleRow() const { return m_pointsPossibleRow; }
    /// Returns a one-line summary with which the teacher can check that the file was read
    /// correctly.
    [[nodiscard]] QString summary() const;

    /// Returns the index of the student whose name (in any word order), number, login or email
    /// address is `typed`. An accent may be missing, but not replaced by another. Returns
    /// std::nullopt if no student matches, or if several match equally well.
    [[nodiscard]] std::optional<std::size_t> findStudent(const QString &typed) const;
    /// True if `typed` is the name of the student with the index `student` only when accents are
    /// ignored.
    [[nodiscard]] bool differsInAccents(const QString &typed, std::size_t student) const;
    /// Determines the uploader from the `path` that a course platform has given a file. The
    /// platform is taken to be Canvas for a Canvas roster, and Moodle otherwise. `typed` is the
    /// index of the student named inside the file. That student gets the points if the path
    /// identifies no uploader, or if the roster lists the uploader as that student's group.
    [[nodiscard]] Uploader uploaderOf(const QString &path, std::optional<std::size_t> typed) const;

private:
    void detectFormat();
    [[nodiscard]] bool isNonStudentRow(const QString &name, const QStringList &row) const;
    /// Adds the student in `row`, and skips rows that are not students. Returns an error message,
    /// or "" on success.
    [[nodiscard]] QString addStudentFromRow(QStringList row);
    /// Removes the student numbers from the names, except where they tell namesakes apart.
    void removeNumbersFromNames();

    RosterTable m_table;
    Format m_format = Format::Plain;
    WorksheetColumnTitles m_worksheetColumnTitles;
    qsizetype m_platformIdColumn = -1;
    QStringList m_pointsPossibleRow;
    std::vector<Student> m_students;
    QMultiHash<QString, std::size_t> m_studentsByNameOrId;
    QMultiHash<QString, std::size_t> m_studentsByPlatformId;
};

} // namespace flotilla::practice
