#pragma once

#include "practice/roster_table.h"

#include <QMultiHash>

#include <cstddef>
#include <optional>
#include <vector>

namespace flotilla::practice {

/// The students of a class: a list of names, or a table that a course platform has exported.
class Roster {
public:
    enum class Format {
        Plain,           ///< names, or a table with a heading, such as Moodle's gradebook
        Canvas,          ///< its gradebook
        MoodleWorksheet, ///< Moodle's grading worksheet of one assignment
    };
    struct Student {
        QString name;           ///< as in the roster
        QString firstNameFirst; ///< as students type it: "Ada Lovelace" for "Lovelace, Ada"
        QStringList cells;      ///< one for each cell of the heading
    };
    /// The titles of a worksheet's columns, in one of Moodle's languages.
    struct WorksheetColumnTitles {
        QString identifier;
        QString grade;
        QString maximum;
        QString lastModifiedTitle;
    };
    /// Who has uploaded a file: a student, a group, or somebody else.
    struct Uploader {
        QString name;                           ///< as in the path; "" if the path does not tell
        std::optional<std::size_t> rosterIndex; ///< of the student who gets the points
    };

    /// An error names the file.
    [[nodiscard]] static Result<Roster> read(const QString &fileName, const QByteArray &bytes);
    [[nodiscard]] static Result<Roster> load(const QString &fileName);

    [[nodiscard]] Format format() const { return m_format; }
    [[nodiscard]] const RosterTable &table() const { return m_table; }
    [[nodiscard]] const WorksheetColumnTitles &worksheetColumnTitles() const
    {
        return m_worksheetColumnTitles;
    }
    [[nodiscard]] const std::vector<Student> &students() const { return m_students; }
    /// Returns the row "Points Possible" of Canvas; empty if there is none.
    [[nodiscard]] const QStringList &pointsPossibleRow() const { return m_pointsPossibleRow; }
    /// Returns a line that tells the teacher how the file was read.
    [[nodiscard]] QString summary() const;

    /// Returns the only student with this name, in any order of its words, or with this number.
    [[nodiscard]] std::optional<std::size_t> findStudent(const QString &typed) const;
    /// Reads the name that Moodle or Canvas has given a file. typed: the student named in the file.
    [[nodiscard]] Uploader uploaderOf(const QString &path, std::optional<std::size_t> typed) const;

private:
    void detectFormat();
    [[nodiscard]] bool isNonStudentRow(const QString &name, const QStringList &row) const;
    /// Returns why a row cannot be read; "" if it can.
    [[nodiscard]] QString addStudentFromRow(QStringList row);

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
