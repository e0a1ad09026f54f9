#include "formats/input/file_kind.h"
#include "formats/input/input_file.h"
#include "formats/input/text_input.h"
#include "formats/scenario/parser.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// True if `comment` has the marker "# here" (kBookmarkHere), which pins a bookmark to its position
/// in the script. The spacing may differ, and another comment may follow the marker.
bool hasHereMarker(const QString &comment)
{
    return comment.section(u'#', 1, 1).trimmed() == u"here" || comment.endsWith(kBookmarkHere);
}

/// Returns the action of `statement` if it is a `create` line, and nullptr otherwise.
act::CreateServer *creationIn(Statement &statement)
{
    auto *done = std::get_if<line::Do>(&statement.what);
    return done ? std::get_if<act::CreateServer>(&done->action) : nullptr;
}

/// True if `line` has a comment. The comments that Flotilla itself writes into a saved run do not
/// count: its first line, kBookmarkHere after a bookmark, and kServerToBeAdded after `create`.
bool hasUserComment(const QString &line, std::optional<Statement> &statement)
{
    if (!statement)
        return !line.isEmpty() && line != kRecordHeading && line != kOldRecordHeading;
    const bool hasMarker = (statement->is<line::Bookmark>() && line.endsWith(kBookmarkHere))
                           || (creationIn(*statement) && line.endsWith(kServerToBeAdded));
    return line.count(u'#') > statement->text.count(u'#') + (hasMarker ? 1 : 0);
}

/// True if `script` looks like the output of `flotilla-cli explore --shortest`. That output has a
/// title, then a line that lists the options (including splitTerms), and a numbered comment for
/// each move.
bool isOutputOfShortest(const Script &script, const QByteArray &text)
{
    const std::vector<Statement> &lines = script.statements;
    return !script.hasRecordHeading && lines.size() > 1 && lines[0].is<line::Title>()
           && lines[1].text.contains(u" splitTerms=") && text.contains("\n# 1. ");
}

/// Sets `isHere` on each bookmark that follows a `run until` and stands beside an action, with no
/// `at`, `run` or `step` line between them. This pins the bookmark to its position among the
/// script's lines. An `at` line ends the effect of the `run until`. Does nothing if the script has
/// `say` or `try` lines.
///
/// An unpinned bookmark usually comes after all actions at its time. Scripts that give the time
/// with `at` rely on this. `run until` gives no time, so there the order of the lines decides.
void anchorBookmarksNearActions(std::vector<Statement> &lines)
{
    if (std::ranges::any_of(lines, &Statement::is<line::Say, line::Try>))
        return;
    bool isTimeNamed = true;
    bool hasAction = false; // True if an action was seen since the last `at`, `run` or `step` line.
    std::vector<line::Bookmark *> ofInstant;
    for (Statement &statement : lines) {
        if (statement.is<line::At, line::RunUntil>())
            isTimeNamed = statement.is<line::At>();
        if (auto *bookmark = std::get_if<line::Bookmark>(&statement.what); bookmark && !isTimeNamed)
            ofInstant.push_back(bookmark);
        if (statement.is<line::At, line::Run, line::RunUntil, line::Step>()) {
            ofInstant.clear();
            hasAction = false;
        }
        hasAction = hasAction || statement.is<line::Do>();
        if (hasAction)
            for (line::Bookmark *beside : std::exchange(ofInstant, {}))
                beside->isHere = true;
    }
}

/// Parses `text`, the UTF-8 content of the file `fileName`, line by line.
Result<Script> parseScriptLines(const QString &fileName, const QByteArray &text,
                                const ScenarioLimits &limits, Parser &parser)
{
    Script script;
    script.fileName = fileName;
    bool isInHead = true;
    const char lineEnd = detectLineEndingChar(text);
    int number = 0;
    for (qsizetype start = 0; start < text.size();) {
        if (++number > limits.lines)
            return errorAt(fileName, number, 1,
                           QStringLiteral("a scenario can have at most %1 lines: split the file")
                               .arg(limits.lines));
        qsizetype end = text.indexOf(lineEnd, start);
        end = end < 0 ? text.size() : end;
        QByteArrayView raw = QByteArrayView(text).sliced(start, end - start);
        if (raw.endsWith('\r'))
            raw.chop(1);
        start = end + 1;
        const QString line = QString::fromUtf8(raw);
        auto statement = parser.read(line, number);
        if (!statement)
            return statement.error();
        if (isInHead && line.trimmed().startsWith(kFoundByExplore))
            script.isOfExplore = true;
        script.hasOwnComments = script.hasOwnComments || hasUserComment(line.trimmed(), *statement);
        if (!*statement)
            continue;
        isInHead = isInHead && !(*statement)->is<line::SetUp>();
        if (auto *bookmark = std::get_if<line::Bookmark>(&(*statement)->what))
            bookmark->isHere = hasHereMarker(line.trimmed().mid((*statement)->text.size()));
        if (act::CreateServer *create = creationIn(**statement))
            create->isToBeAdded = line.trimmed().endsWith(kServerToBeAdded);
        if (const auto *engine = std::get_if<line::UseEngine>(&(*statement)->what))
            script.engine = *engine;
        else
            script.statements.push_back(std::move(**statement));
    }
    if (const auto finished = parser.finish(); !finished)
        return finished.error();
    parser.describeSetUpIn(script);
    anchorBookmarksNearActions(script.statements);
    script.marksMoves = isOutputOfShortest(script, text);
    return script;
}

} // namespace

Result<Script> parseScript(const QString &fileName, const QByteArray &bytes,
                           const ScenarioLimits &limits, ScriptOrigin origin)
{
    if (bytes.size() > limits.bytes)
        return errorAt(fileName, 1, 1,
                       QStringLiteral("a scenario can have at most %1 bytes: split the file")
                           .arg(limits.bytes));
    const auto decoded = decodeText(fileName, bytes, NulCharacters::Allow);
    if (!decoded)
        return decoded.error();
    const QByteArray text = decoded->toUtf8();
    Parser parser(fileName, Naming::AsMeant, origin);
    auto script = parseScriptLines(fileName, text, limits, parser);
    if (script || !parser.mayNeedLiteralNames())
        return script;
    // Parsing has failed, and the `cluster` line has a word that was not taken as a name, such as
    // the 3 in `cluster 3`. Try again with literal names, in case the file has a server called "3".
    Parser literal(fileName, Naming::AsWritten, origin);
    auto asWritten = parseScriptLines(fileName, text, limits, literal);
    return asWritten && literal.usesDoubtfulName() ? std::move(asWritten) : std::move(script);
}

Result<Script> loadScript(const QString &fileName)
{
    InputFile file(fileName);
    const bool isOpen = file.open(QIODevice::ReadOnly);
    QByteArray bytes = isOpen ? file.read(kMaxScenarioBytes + 1) : QByteArray();
    const QByteArray beginning = TextInput(u'#').decode(bytes);
    const bool isRecord =
        beginning.contains(kRecordHeading.data()) || beginning.contains(kOldRecordHeading.data());
    if (isRecord)
        bytes = TextInput(u'#').decode(bytes + file.readAll());
    if (const QDir builtIn(QStringLiteral(":/flotilla/scenarios"));
        !isOpen && fileName.startsWith(u":/") && builtIn.exists())
        return Error{
            QStringLiteral("%1: no such scenario is built in. %2 has: %3")
                .arg(fileName, builtIn.path(), builtIn.entryList().join(QStringLiteral(", ")))
                .toStdString(),
            Fault::BadInput};
    if (const QString why = whyNotFile(fileName); !why.isEmpty())
        return Error{why.toStdString(), Fault::BadInput};
    if (!isOpen && belongsToDatabase(fileName))
        return Error{whyNotScenario(fileName, kindOfFile(fileName)).toStdString(), Fault::BadInput};
    if (!isOpen || file.error() != QFileDevice::NoError)
        return Error{
            QStringLiteral(
                "%1: the scenario cannot be read (%2); check the file name and the permissions")
                .arg(fileName, file.errorString())
                .toStdString(),
            Fault::BadInput};
    const KnownFile known = kindOf(bytes.first(std::min(bytes.size(), qsizetype{kSniffedBytes})));
    if (!isRecord && !known.hasSignature && bytes.size() <= kMaxScenarioBytes)
        if (const auto text = decodeText(fileName, bytes); !text)
            return text.error();
    auto script = parseScript(fileName, bytes, isRecord ? kRecordLimits : ScenarioLimits());
    if (const QString why = script ? QString() : whyNotScenario(fileName, known); !why.isEmpty())
        return Error{why.toStdString(), Fault::BadInput};
    return script;
}

} // namespace flotilla
