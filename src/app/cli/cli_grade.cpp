#include "app/cli/cli_practice.h"
#include "app/cli/cli_verbs.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"
#include "formats/input/text_input.h"
#include "practice/grading/grade_tables.h"
#include "practice/grading/roster.h"

#include <QFileInfo>

#include <cstdio>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

struct GradeChoices {
    QCommandLineOption out =
        cliOption("out", "File for the table (default: standard output).", "FILE", "-");
    QCommandLineOption separator = cliOption("separator",
                                             "Between the cells (default: comma). Spreadsheets in "
                                             "countries with a decimal comma expect a semicolon.",
                                             "comma|semicolon", "comma");
    QCommandLineOption roster = cliOption("roster",
                                          "The class: a list of names, or a table from Moodle or "
                                          "Canvas. Students without a hand-in are listed.",
                                          "FILE");
    QCommandLineOption gradebook = cliOption(
        "gradebook", "File for a second table, which the platform of the roster imports.", "FILE");
};

CliVerb gradeVerb(const GradeChoices &choices)
{
    return {
        QStringLiteral("grade"),
        {choices.out, choices.separator, choices.roster, choices.gradebook},
        QStringLiteral("Replays the answers in the hand-ins of a folder, a zip or one file, and "
                       "writes the points as a table (CSV).\n"
                       "Exit code: 0 success, 1 some file needs a look (the table is complete), "
                       "2 wrong usage, or an error in the\nassignment, the roster or the zip, 4 a "
                       "table cannot be written.")};
}

std::optional<Error> gradeUsageError(const CliVerb &verb, const GradeChoices &choices)
{
    if (verb.files().size() != 2)
        return verb.wrong(
            QStringLiteral("give an assignment, and a folder, a zip or a file of hand-ins"));
    if (const QFileInfo handIns(verb.files().at(1)); !handIns.isReadable())
        return verb.wrong(QStringLiteral("%1 cannot be read; check its name and the permissions")
                              .arg(handIns.filePath()));
    if (const QString name = verb.value(choices.separator);
        name != u"comma" && name != u"semicolon")
        return verb.wrong(
            QStringLiteral("--separator must be comma or semicolon, not \"%1\"").arg(name));
    if (verb.isSet(choices.gradebook) && !verb.isSet(choices.roster))
        return verb.wrong(QStringLiteral("--gradebook needs --roster"));
    for (const QCommandLineOption &option : {choices.roster, choices.out, choices.gradebook})
        if (const auto name = verb.nameIn(option); !name)
            return name.error();
    const auto distinct = checkOutputs({verb.value(choices.out), verb.value(choices.gradebook)},
                                       verb.files() << verb.value(choices.roster));
    return distinct ? std::nullopt : std::optional(distinct.error());
}

/// Returns true if writing `table` to `file` would overwrite a non-empty file in the folder
/// `handIns`. The exception is a grade table from an earlier run, which may be overwritten. Such a
/// file starts with the same CSV cell as `table`, and contains no hand-in.
bool wouldReplaceHandIn(const QString &file, const QByteArray &table, const QString &handIns)
{
    if (!isFileIn(file, handIns))
        return false;
    const auto firstCell = [](QByteArray text) {
        text = TextInput().decode(text).replace(';', ',').replace('"', "");
        return text.left(text.indexOf(','));
    };
    const QByteArray old = bytesOfFile(file);
    return firstCell(old) != firstCell(table) || !practice::HandIn::read(old).empty();
}

/// Returns a line that names the gradebook column that received the points, and says whether the
/// points were scaled.
QString gradebookReport(const practice::Assignment &assignment, const practice::Roster &roster,
                        const practice::GradebookColumn &column)
{
    const bool isNew = !roster.table().heading.contains(column.title);
    return QStringLiteral("gradebook: %1column \"%2\", maximum %3 (%4)")
        .arg(QLatin1StringView(isNew ? "new " : ""), column.title,
             QString::number(column.maximumGrade > 0 ? column.maximumGrade : assignment.points()),
             column.maximumGrade > 0
                 ? QStringLiteral("scaled from %1").arg(assignment.points())
                 : QStringLiteral("not scaled, since the roster has no maximum for it"));
}

/// Prints a summary of the grading on standard error. Returns true if a file has a problem that the
/// teacher should check.
bool reportGrades(const practice::Assignment &assignment,
                  const std::vector<practice::GradedFile> &files)
{
    std::size_t graded = 0;
    std::size_t missing = 0;
    bool needsAttention = false;
    for (const practice::GradedFile &file : files)
        graded += file.marks.empty() ? 0U : 1U;
    for (const QString &line : graded > 0 ? taskSummaryLines(assignment, files) : QStringList())
        say(stderr, line.toStdString());
    const QString id = assignment.id();
    for (const practice::GradedFile &file : files) {
        if (!file.marks.empty() && file.handIn.assignment != id)
            say(stderr,
                file.file.toStdString()
                    + ": graded on the tasks as an earlier version of Flotilla showed them");
        if (file.state == practice::GradedFile::State::Missing) {
            ++missing;
            say(stderr, "missing: " + file.handIn.student.toStdString());
        } else if (!file.note.isEmpty()) {
            needsAttention = needsAttention || file.state != practice::GradedFile::State::Graded;
            complain(QStringLiteral("%1: %2: %3")
                         .arg(file.file, gradingStateId(file.state), file.note)
                         .toStdString());
        }
    }
    say(stderr,
        std::to_string(graded) + " of " + std::to_string(files.size() - missing) + " files graded");
    return needsAttention;
}

} // namespace

int runGrade(const QStringList &arguments)
{
    const GradeChoices choices;
    CliVerb verb = gradeVerb(choices);
    if (const auto code = verb.start(arguments, "grade ASSIGNMENT FOLDER|ZIP|FILE [options]"))
        return *code;
    if (const auto error = gradeUsageError(verb, choices))
        return fail(*error);
    const auto assignment = practice::Assignment::load(verb.files().at(0));
    if (!assignment)
        return fail(assignment.error());
    const auto listed = verb.isSet(choices.roster)
                            ? practice::Roster::load(verb.value(choices.roster))
                            : practice::Roster();
    if (!listed)
        return fail(listed.error());
    const practice::Roster *roster = verb.isSet(choices.roster) ? &*listed : nullptr;

    const QString out = verb.value(choices.out);
    const QString gradebook = verb.value(choices.gradebook);
    const auto column =
        gradebook.isEmpty() ? practice::GradebookColumn() : gradebookColumnOf(*assignment, *listed);
    if (!column)
        return fail(column.error());
    if (roster != nullptr)
        say(stderr, roster->summary().toStdString());
    const auto files =
        gradeHandIns(*assignment, verb.files().at(1),
                     {verb.files().at(0), verb.value(choices.roster), out, gradebook}, roster,
                     terminalProgressReporter());
    if (!files)
        return fail(files.error());
    const QChar separator = verb.value(choices.separator) == u"comma" ? u',' : u';';
    QList<std::pair<QString, QByteArray>> tables{
        {out, gradesCsv(*assignment, *files, separator, roster)}};
    if (!gradebook.isEmpty())
        tables.append({gradebook, gradebookCsv(*assignment, *files, *listed, *column)});
    for (const auto &[file, table] : std::as_const(tables))
        if (wouldReplaceHandIn(file, table, verb.files().at(1)))
            return fail(wouldOverwrite(file));
    for (const auto &[file, table] : std::as_const(tables))
        if (const auto written = saveOutput(file, table); !written)
            return fail(written.error());
    if (!gradebook.isEmpty())
        say(stderr, gradebookReport(*assignment, *listed, *column).toStdString());
    return reportGrades(*assignment, *files) ? 1 : 0;
}

} // namespace flotilla
