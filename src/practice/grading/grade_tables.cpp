#include "practice/grading/grade_tables.h"

#include "practice/grading/roster.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace flotilla::practice {

namespace {

/// Returns `text` as a CSV cell, quoted unless it is empty. If the text matches `misreadPattern`,
/// an apostrophe is prepended, so that spreadsheets treat it as plain text.
QString csvCell(QString text, const QRegularExpression &misreadPattern)
{
    text = text.simplified();
    text.removeIf([](QChar c) { return c.category() == QChar::Other_Control; });
    if (text.contains(misreadPattern))
        text.prepend(u'\'');
    return text.isEmpty() ? text : u'"' + text.replace(u'"', QStringLiteral("\"\"")) + u'"';
}

/// Returns a CSV cell for a student id, a column title or a similar key. Moodle and Canvas look
/// such values up on import, so they should stay unchanged. A protective apostrophe is therefore
/// prepended only if `text` looks like a spreadsheet formula.
QString csvKeyCell(const QString &text)
{
    static const QRegularExpression formula(QStringLiteral("^[-=+@]."));
    return csvCell(text, formula);
}

QByteArray csvLines(const QList<QStringList> &rows, QChar separator)
{
    QByteArray csv;
    for (const QStringList &row : rows)
        csv += row.join(separator).toUtf8() + "\r\n";
    return csv;
}

QString taskColumnTitle(std::size_t task, const QString &what)
{
    return QStringLiteral("task %1 %2").arg(task + 1).arg(what);
}

QStringList csvHeader(const Assignment &assignment)
{
    QStringList cells = QStringLiteral("student points tasks status file note").split(u' ');
    QStringList hints;
    for (std::size_t task = 0; task < assignment.tasks.size(); ++task) {
        cells << taskColumnTitle(task, assignment.tasks[task].id());
        if (!assignment.tasks[task].isPuzzle())
            continue;
        cells << taskColumnTitle(task, QStringLiteral("moves"));
        hints << taskColumnTitle(task, QStringLiteral("hints"));
    }
    return cells << hints << QStringLiteral("possible");
}

QStringList csvRow(const Assignment &assignment, const GradedFile &file)
{
    const auto number = [](bool isKnown, auto value) {
        return isKnown ? QString::number(value) : QString();
    };
    const bool isGraded = !file.marks.empty();
    QStringList cells{csvTextCell(file.handIn.student),
                      number(isGraded, totalPoints(file.marks)),
                      number(isGraded, assignment.tasks.size()),
                      gradingStateId(file.state),
                      csvTextCell(file.file),
                      csvTextCell(file.note)};
    QStringList hints;
    for (std::size_t task = 0; task < assignment.tasks.size(); ++task) {
        const TaskMark mark = isGraded ? file.marks[task] : TaskMark{};
        cells << number(mark.isAnswered, mark.points);
        if (!assignment.tasks[task].isPuzzle())
            continue;
        cells << number(mark.isRight, mark.moves);
        hints << number(mark.hints > 0, mark.hints);
    }
    return cells << hints << number(isGraded, assignment.points());
}

/// Parses a maximum grade, and returns 0 if `cell` is not a positive number. The last point or
/// comma is the decimal separator; earlier ones separate thousands.
double parseMaximumGrade(QString cell)
{
    cell.replace(u',', u'.');
    const qsizetype point = std::max<qsizetype>(cell.lastIndexOf(u'.'), 0);
    const double maximumGrade = (cell.left(point).remove(u'.') + cell.mid(point)).toDouble();
    return std::isfinite(maximumGrade) ? std::max(maximumGrade, 0.0) : 0;
}

Result<GradebookColumn> worksheetGradeColumn(const Roster &roster)
{
    const qsizetype column = roster.table().column(roster.worksheetColumnTitles().maximum);
    std::set<double> maxima;
    for (const Roster::Student &student : roster.students())
        maxima.insert(parseMaximumGrade(student.cells.value(column)));
    if (maxima.size() == 1 && *maxima.begin() > 0)
        return GradebookColumn{roster.worksheetColumnTitles().grade, *maxima.begin()};
    return Error{"the worksheet has no \"" + roster.worksheetColumnTitles().maximum.toStdString()
                     + "\" for all students, as when Moodle grades with a scale; choose the grade "
                       "type Point there, or leave out --gradebook",
                 Fault::BadInput};
}

Result<GradebookColumn> canvasGradeColumn(const QString &title, const Roster &roster)
{
    // Canvas titles the column of an assignment "TITLE (NUMBER)".
    static const QRegularExpression number(QStringLiteral("\\(\\d+\\)$"));
    const QStringList &heading = roster.table().heading;
    QStringList fitting = heading;
    fitting.removeIf([&](const QString &one) {
        return normalizedStudentName(one).remove(number) != normalizedStudentName(title);
    });
    if (fitting.size() > 1)
        return Error{"the roster's columns \"" + fitting.join(u"\" and \"").toStdString()
                         + "\" fit the assignment's title; delete all but one from the roster",
                     Fault::BadInput};
    const QString column = fitting.value(0, title);
    return GradebookColumn{
        column, parseMaximumGrade(roster.pointsPossibleRow().value(heading.indexOf(column)))};
}

QString reportOfTask(std::size_t task, const std::vector<GradedFile> &files)
{
    int right = 0;
    int open = 0;
    int hinted = 0;
    int all = 0;
    std::map<QString, int> mistakes;
    for (const GradedFile &file : files) {
        if (file.marks.empty())
            continue;
        const TaskMark &mark = file.marks[task];
        ++all;
        right += mark.isRight ? 1 : 0;
        open += mark.isAnswered ? 0 : 1;
        hinted += mark.hints > 0 ? 1 : 0;
        if (!mark.mistake.isEmpty())
            ++mistakes[mark.mistake];
    }
    QString line = QStringLiteral("%1 of %2 right").arg(right).arg(all);
    if (open > 0)
        line += QStringLiteral(", %1 without an answer").arg(open);
    if (hinted > 0)
        line += QStringLiteral(", %1 with hints").arg(hinted);
    const auto commonest =
        std::ranges::max_element(mistakes, {}, [](const auto &one) { return one.second; });
    if (commonest != mistakes.end())
        line += QStringLiteral("; commonest wrong answer (%1): %2")
                    .arg(QString::number(commonest->second), commonest->first);
    return line;
}

} // namespace

/// Prepends an apostrophe if a spreadsheet might read `text` as a formula, number, date or Boolean.
QString csvTextCell(const QString &text)
{
    static const QRegularExpression converted(
        QStringLiteral("^(\\P{L}|(true|false)$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)"
                       "[a-z]*[-./, \\d]*\\d$)"),
        QRegularExpression::CaseInsensitiveOption);
    return csvCell(text, converted);
}

QByteArray gradesCsv(const Assignment &assignment, const std::vector<GradedFile> &files,
                     QChar separator, const Roster *roster)
{
    QList<QStringList> rows{csvHeader(assignment)};
    if (roster != nullptr)
        rows.back() << QStringLiteral("roster");
    for (const GradedFile &file : files) {
        rows << csvRow(assignment, file);
        if (roster != nullptr)
            rows.back() << (file.rosterIndex
                                ? csvTextCell(roster->students()[*file.rosterIndex].name)
                                : QString());
    }
    return "\xef\xbb\xbf" + csvLines(rows, separator);
}

Result<GradebookColumn> gradebookColumnOf(const Assignment &assignment, const Roster &roster)
{
    if (roster.format() == Roster::Format::Plain)
        return GradebookColumn{assignment.title};
    return roster.format() == Roster::Format::Canvas ? canvasGradeColumn(assignment.title, roster)
                                                     : worksheetGradeColumn(roster);
}

QByteArray gradebookCsv(const Assignment &assignment, const std::vector<GradedFile> &files,
                        const Roster &roster, const GradebookColumn &column)
{
    const auto scaled = [&](int points) {
        constexpr double kHundredths = 100;
        if (column.maximumGrade <= 0 || assignment.points() == 0)
            return QString::number(points);
        return QString::number(
            std::round(kHundredths * column.maximumGrade * points / assignment.points())
            / kHundredths);
    };
    QStringList keys; // The titles of the columns that are copied from the roster.
    QList<qsizetype> copied;
    if (roster.format() == Roster::Format::MoodleWorksheet)
        keys = {roster.worksheetColumnTitles().identifier,
                roster.worksheetColumnTitles().lastModifiedTitle};
    else if (roster.format() == Roster::Format::Canvas)
        keys = QStringLiteral("ID,SIS User ID,SIS Login ID,Section").split(u',');
    else
        for (const qsizetype id : roster.table().studentIdColumns)
            keys << roster.table().heading[id];
    QList<QStringList> rows{{QStringLiteral("Student")}};
    for (const QString &title : std::as_const(keys)) {
        rows.back() << csvKeyCell(title);
        copied << roster.table().column(title);
    }
    rows.back() << csvKeyCell(column.title);
    if (roster.format() == Roster::Format::Canvas)
        rows << QStringList{QStringLiteral("Points Possible")} + QStringList(keys.size())
                    + QStringList{scaled(assignment.points())};
    for (const GradedFile &file : files) {
        if (file.state != GradedFile::State::Graded)
            continue;
        const Roster::Student &student = roster.students()[*file.rosterIndex];
        rows << QStringList{csvTextCell(student.name)};
        for (const qsizetype key : std::as_const(copied))
            rows.back() << csvKeyCell(student.cells.value(key));
        rows.back() << scaled(totalPoints(file.marks));
    }
    return csvLines(rows, u',');
}

QStringList taskSummaryLines(const Assignment &assignment, const std::vector<GradedFile> &files)
{
    QStringList lines;
    for (std::size_t task = 0; task < assignment.tasks.size(); ++task)
        lines << taskColumnTitle(task, assignment.tasks[task].id()) + QStringLiteral(": ")
                     + reportOfTask(task, files);
    return lines;
}

} // namespace flotilla::practice
