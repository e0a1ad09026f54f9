#include "app/cli/cli_own_file.h"
#include "app/cli/cli_practice.h"
#include "app/cli/cli_puzzle.h"
#include "app/cli/cli_sheet_pdf.h"
#include "app/cli/cli_verbs.h"
#include "app/terminal.h"
#include "formats/scenario/parser.h"
#include "practice/grading/roster.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr qsizetype kMostSheetStudents = 1000;

struct SheetChoices {
    QCommandLineOption out =
        cliOption("out", "File for the questions (default: sheet.pdf).", "FILE", "sheet.pdf");
    QCommandLineOption key = cliOption(
        "key", "File for the answers (default: the same name with -key, as sheet-key.pdf).",
        "FILE");
    QCommandLineOption student =
        cliOption("student",
                  "Print the cases of this student. Can be given more than once. Without students, "
                  "there is one sheet for all.",
                  "NAME");
    QCommandLineOption students =
        cliOption("students", "A list of names, or a table from Moodle or Canvas.", "FILE");
    QCommandLineOption paper = cliOption("paper", "Paper size (default: a4).", "a4|letter", "a4");
};

CliVerb sheetVerb(const SheetChoices &choices)
{
    return {QStringLiteral("sheet"),
            {choices.out, choices.key, choices.student, choices.students, choices.paper,
             languageOption()},
            QStringLiteral("Writes the questions of an assignment as a PDF for printing, and the "
                           "answers with their reasons as a second one.\n"
                           "Exit code: 0 success, 2 wrong usage or an error in the assignment, 4 a "
                           "file cannot be written.")};
}

Result<QStringList> sheetStudentNames(const CliVerb &verb, const SheetChoices &choices)
{
    QStringList names = verb.values(choices.student);
    for (const QString &name : names.filter(u","))
        complain("the cases of \"" + name.toStdString()
                 + "\" fit only a student who types the name in this order, with its comma");
    if (verb.isSet(choices.students)) {
        const auto listed = practice::Roster::load(verb.value(choices.students));
        if (!listed)
            return listed.error();
        say(stderr, listed->summary().toStdString());
        using Student = practice::Roster::Student;
        // In a plain list, namesakes keep their numbers or addresses, so that their cases differ.
        for (const Student &student : listed->students())
            names << (student.cells.size() == 1
                              && std::ranges::count(listed->students(), student.name,
                                                    &Student::name)
                                     > 1
                          ? student.cells.front().trimmed()
                          : student.firstNameFirst);
    }
    if (names.size() > kMostSheetStudents)
        return verb.wrong(QStringLiteral("a PDF can have at most %1 students; split the list")
                              .arg(kMostSheetStudents));
    for (const QString &name : names)
        if (const QString why = practice::studentNameError(name); !why.isEmpty())
            return verb.wrong(QStringLiteral("student \"%1\": %2").arg(name.left(20), why));
    return names.isEmpty() ? QStringList{QString()} : names;
}

/// Solves each puzzle that the teacher wrote for this assignment, and sets its par (the number of
/// moves in a shortest solution). Fails if solvePuzzle() fails for a puzzle.
Result<Done> solveCustomPuzzles(const QString &fileName, practice::Assignment &assignment)
{
    int number = 0;
    for (practice::Task &task : assignment.tasks) {
        const QString name = QStringLiteral("%1: task %2").arg(fileName, QString::number(++number));
        auto *level = std::get_if<practice::PuzzleTask>(&task.content);
        if (level == nullptr || !level->puzzle->id.isEmpty())
            continue;
        say(stderr, name.toStdString() + ": searching for a shortest solution");
        const auto script =
            parseScript(name, level->puzzle->source.toUtf8(), {}, ScriptOrigin::Stored);
        const auto solved = script ? solvePuzzle(*script) : script.error();
        if (!solved)
            return Error{solved.error().message, Fault::BadInput};
        const auto puzzle = std::make_shared<practice::Puzzle>(*level->puzzle);
        puzzle->par = solved->moves;
        level->puzzle = puzzle;
    }
    return Done{};
}

/// Saves `pdf` as `name`. `isNamed` is true if the user has chosen that name.
Result<Done> saveSheetPdf(const QString &name, QByteArray pdf, bool isNamed)
{
    // A comment at this place moves no object, so the PDF's table of offsets stays valid.
    pdf.insert(pdf.lastIndexOf("startxref"), checksumLineFor(pdf, "%"));
    return isNamed ? saveOutput(name, pdf) : saveUnnamedOutput(name, pdf);
}

Result<Done> writeSheets(const CliVerb &verb, const SheetChoices &choices)
{
    if (verb.files().size() != 1)
        return verb.wrong(QStringLiteral("give one assignment"));
    const QString paper = verb.value(choices.paper).toLower();
    if (paper != u"a4" && paper != u"letter")
        return verb.wrong(QStringLiteral("--paper must be a4 or letter, not \"%1\"").arg(paper));
    const QString out = verb.value(choices.out);
    const QString key = verb.isSet(choices.key)
                            ? verb.value(choices.key)
                            : out.left(out.size() - 4) + QStringLiteral("-key.pdf");
    if (out == u"-" && !verb.isSet(choices.key))
        return verb.wrong(QStringLiteral("--out - needs --key FILE"));
    for (const QString &name : {out, key})
        if (name != u"-" && !name.endsWith(u".pdf", Qt::CaseInsensitive))
            return verb.wrong(QStringLiteral("--out and --key must be two files that end in .pdf"));
    if (auto distinct =
            checkOutputs({out, key}, {verb.files().constFirst(), verb.value(choices.students)});
        !distinct)
        return distinct;
    const auto students = sheetStudentNames(verb, choices);
    if (!students)
        return students.error();
    if (auto language = installChosenTranslation(verb); !language)
        return language;
    auto assignment = practice::Assignment::load(verb.files().constFirst());
    if (!assignment)
        return assignment.error();
    for (const QString &doubt : std::as_const(assignment->warnings))
        complain(doubt.toStdString());
    if (const auto &error = assignment->errorWhenPlayedAlone)
        return Error{error->message
                         + ". The window and grade still read these lines as Flotilla 0.14.0 did. "
                           "To print that key, put this line above the cluster line: "
                         + kOldRecordHeading.data(),
                     Fault::BadInput};
    if (auto solved = solveCustomPuzzles(verb.files().constFirst(), *assignment); !solved)
        return solved;
    const SheetPdfs pdfs = sheetPdfsOf(
        *assignment, *students, QPageSize(paper == u"a4" ? QPageSize::A4 : QPageSize::Letter),
        terminalProgressReporter());
    if (auto saved = saveSheetPdf(out, pdfs.questions, verb.isSet(choices.out)); !saved)
        return saved;
    if (auto saved = saveSheetPdf(key, pdfs.key, verb.isSet(choices.key)); !saved)
        return saved;
    if (!pdfs.unprintableCharacter.isEmpty())
        complain(
            QStringLiteral("no installed font has the character %1, so it is printed as a box; "
                           "install a font for its script, such as Noto")
                .arg(pdfs.unprintableCharacter)
                .toStdString());
    say(verb.reportStream({choices.out, choices.key}),
        QStringLiteral("written: %1 and %2").arg(out, key).toStdString());
    return Done{};
}

} // namespace

int runSheet(const QStringList &arguments)
{
    const SheetChoices choices;
    CliVerb verb = sheetVerb(choices);
    if (const auto code = verb.start(arguments, "sheet ASSIGNMENT [options]"))
        return *code;
    const auto written = writeSheets(verb, choices);
    return written ? 0 : fail(written.error());
}

} // namespace flotilla
