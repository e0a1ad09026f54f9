#include "formats/input/file_kind.h"

#include "formats/input/input_file.h"
#include "formats/input/text_input.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <array>

namespace flotilla {

namespace {

struct FileSignature {
    const char *magicBytes;
    const char *name;
};

constexpr std::array<FileSignature, 16> kBinarySignatures{{
    {"SQLite format 3", QT_TRANSLATE_NOOP("FileKind", "an SQLite database")},
    {"\x89PNG", QT_TRANSLATE_NOOP("FileKind", "a picture (PNG)")},
    {"\xff\xd8\xff", QT_TRANSLATE_NOOP("FileKind", "a picture (JPEG)")},
    {"GIF8", QT_TRANSLATE_NOOP("FileKind", "a picture (GIF)")},
    {"BM", QT_TRANSLATE_NOOP("FileKind", "a picture (BMP)")},
    {"RIFF", QT_TRANSLATE_NOOP("FileKind", "an audio, video or image file (RIFF)")},
    {"%PDF", QT_TRANSLATE_NOOP("FileKind", "a PDF document")},
    {"{\\rtf", QT_TRANSLATE_NOOP("FileKind", "formatted text (RTF)")},
    {"PK\x03\x04", QT_TRANSLATE_NOOP("FileKind", "a ZIP archive or an office document")},
    {"\xd0\xcf\x11\xe0", QT_TRANSLATE_NOOP("FileKind", "an office document")},
    {"\x1f\x8b", QT_TRANSLATE_NOOP("FileKind", "a compressed file (gzip)")},
    {"BZh", QT_TRANSLATE_NOOP("FileKind", "a compressed file (bzip2)")},
    {"\xfd"
     "7zXZ",
     QT_TRANSLATE_NOOP("FileKind", "a compressed file (xz)")},
    {"\x28\xb5\x2f\xfd", QT_TRANSLATE_NOOP("FileKind", "a compressed file (zstd)")},
    {"\x7f"
     "ELF",
     QT_TRANSLATE_NOOP("FileKind", "a program")},
    {"MZ", QT_TRANSLATE_NOOP("FileKind", "a program")},
}};

QString translatedFileKind(const char *text)
{
    return QCoreApplication::translate("FileKind", text);
}

bool containsPattern(const QString &text, const char *expression)
{
    return text.contains(
        QRegularExpression(QLatin1StringView(expression), QRegularExpression::MultilineOption));
}

/// Classifies a text that begins like JSON: as a trace, another program's log, or other JSON.
KnownFile classifyJsonFile(const QString &text)
{
    // Every event line of a trace has "ev" and "seq", and its header line has "schema".
    if (containsPattern(text, "\\A\\s*\\{[^\\n]*\"(schema\"\\s*:\\s*\"flotilla|ev\"|seq\")"))
        return {FileType::Trace, {}};
    if (containsPattern(
            text, "\"caller\"\\s*:\\s*\"[^\"]*(raft|etcd)|\"logger\"\\s*:\\s*\"[^\"]*(raft|etcd)"
                  "|\"local-member-id\""))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "an etcd server's log"))};
    if (containsPattern(text, "\\A\\s*\\{[^\\n]*\"(level|severity|msg|message|@timestamp)\"\\s*:"))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "another program's log (JSON)"))};
    return {FileType::Foreign,
            translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "JSON of another kind"))};
}

KnownFile classifyTextFile(const QString &text)
{
    if (containsPattern(text, "\\A\\s*\\{\\s*(\"|\\}|$)")
        || containsPattern(text, "\\A\\s*\\[\\s*[\\[{\"\\d]"))
        return classifyJsonFile(text);
    if (containsPattern(text, "\\A(\\s|#.*)*+(?i)assignment\\b"))
        return {FileType::Assignment,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "an assignment"))};
    if (containsPattern(text, "^[> ]*\\(flotilla-hand-in\\)"))
        return {FileType::HandIn,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "a student's hand-in"))};
    if (containsPattern(text, "\\A\\s*(<\\?xml|<!DOCTYPE|<html|<svg)"))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "a web page or XML"))};
    if (containsPattern(text, "\\A\\s*\\d{4}[-/]\\d\\d[-/]\\d\\d[ T]\\d\\d:\\d\\d"))
        return {FileType::Foreign,
                containsPattern(text, "\\b(raft|etcd)")
                    ? translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "a Raft server's log"))
                    : translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "another program's log"))};
    if (containsPattern(text, "\\A\\s*(#|(cluster|title|say|speed|bookmark)\\b)"))
        return {FileType::Scenario, {}};
    if (containsPattern(text, "\\A\\s*\\[[^\\]\\n]+\\]\\s*$"))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "a settings file (INI)"))};
    if (containsPattern(text, "\\A[^\\n,;\\t]+([,;\\t])[^\\n]*\\n[^\\n,;\\t]+\\1"))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "a table (CSV)"))};
    // Unrecognized text counts as a scenario, so that the scenario parser reports what is wrong.
    return {FileType::Scenario, {}};
}

} // namespace

KnownFile kindOf(QByteArrayView firstBytes)
{
    for (const auto &[magicBytes, name] : kBinarySignatures)
        if (firstBytes.startsWith(magicBytes))
            return {FileType::Foreign, translatedFileKind(name), true};
    TextInput input(u'{');
    const QString text = QString::fromUtf8(input.decode(firstBytes)).replace(u'\r', u'\n');
    if (text.trimmed().isEmpty())
        return {};
    if (text.contains(QChar(u'\0')))
        return {FileType::Foreign,
                translatedFileKind(QT_TRANSLATE_NOOP("FileKind", "binary data"))};
    return classifyTextFile(text);
}

KnownFile kindOfFile(const QString &fileName)
{
    if (belongsToDatabase(fileName))
        return kindOf(kBinarySignatures.front().magicBytes);
    QFile file(fileName);
    return kindOf(file.open(QIODevice::ReadOnly) ? file.read(kSniffedBytes) : QByteArray());
}

QString whyNotScenario(const QString &fileName, const KnownFile &file)
{
    if (file.kind == FileType::Trace)
        return QCoreApplication::translate("FileKind",
                                           "%1: this is a trace, not a scenario; open it in the "
                                           "window, or draw it with flotilla-cli render")
            .arg(fileName);
    if (!file.name.isEmpty())
        return QCoreApplication::translate(
                   "FileKind", "%1: this is %2, not a scenario. A scenario is a text file that "
                               "begins with a line such as \"cluster S1 S2 S3\"")
            .arg(fileName, file.name);
    return {};
}

QString whyNotTrace(const QString &fileName, const KnownFile &file)
{
    if (file.kind == FileType::Scenario)
        return QCoreApplication::translate(
                   "FileKind", "%1: this is a scenario or other text, not a trace. To make a trace "
                               "of a scenario: flotilla-cli run %1 --trace run.ndjson")
            .arg(fileName);
    if (!file.name.isEmpty())
        return QCoreApplication::translate(
                   "FileKind", "%1: this is %2, not a trace in the format flotilla-trace/1. "
                               "trace.md in the manual describes the format")
            .arg(fileName, file.name);
    return {};
}

QString whyNotFile(const QString &name)
{
    const QDir folder(name);
    if (name.isEmpty() || !folder.exists())
        return {};
    const QStringList files =
        folder.entryList(QStringLiteral("*.flotilla *.ndjson *.raft").split(u' '), QDir::Files);
    if (!files.isEmpty())
        return QStringLiteral("%1: this is a folder. Name a file, such as %2")
            .arg(name, folder.filePath(files.front()));
    return QStringLiteral("%1: this folder has no scenario and no record of a run. If \"run "
                          "--data\" has made it, name the scenario of that run")
        .arg(name);
}

} // namespace flotilla
