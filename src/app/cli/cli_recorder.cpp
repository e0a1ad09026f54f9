#include "app/cli/cli_verbs.h"

#include "app/cli/cli_own_file.h"
#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QTextStream>

#include <algorithm>
#include <array>
#include <map>

namespace flotilla {

namespace {

constexpr const char *kRecorderHelp =
    "Usage: flotilla-cli recorder go|cpp|python [FOLDER]\n"
    "Writes the file that lets your own Raft record itself into FOLDER, or into this folder.\n"
    "Its first lines show how to use it.\n\n"
    "  go      flotilla.go, for the MIT 6.5840 labs and other programs\n"
    "  cpp     flotilla_recorder.h\n"
    "  python  flotilla_recorder.py\n\n"
    "  flotilla-cli recorder go src/raft1\n"
    "  FLOTILLA=runs go test -run 3B\n"
    "  flotilla-cli check runs\n\n"
    "Exit code: 0 written, 2 invalid usage, 4 the file cannot be written.\n";

struct RecorderLanguage {
    const char *name;
    const char *file;
};
constexpr std::array<RecorderLanguage, 3> kLanguages{
    {{"go", "flotilla.go"}, {"cpp", "flotilla_recorder.h"}, {"python", "flotilla_recorder.py"}}};

/// Merges the recorder's Go source files into one file: the header of the first file, then the
/// imports of all files, then the code of all files.
QByteArray joinedGoFiles()
{
    const QDir parts(QStringLiteral(":/flotilla/recorders/go"));
    const QByteArray open = "import (\n";
    const QByteArray close = ")\n";
    QByteArray head;
    QByteArray code;
    // The key is the import path, because gofmt sorts imports by path.
    std::map<QByteArray, QByteArray> imports;
    for (const QString &name : parts.entryList(QDir::Files, QDir::Name)) {
        const QByteArray part = bytesOfFile(parts.filePath(name)).replace("\r\n", "\n");
        const qsizetype begin = part.indexOf(open) + open.size();
        const qsizetype end = part.indexOf(close, begin);
        if (head.isEmpty())
            head = part.left(begin);
        for (const QByteArray &line : part.mid(begin, end - begin).chopped(1).split('\n'))
            imports[line.mid(line.indexOf('"'))] = line + '\n';
        code += part.mid(end + close.size());
    }
    for (const auto &[path, line] : imports)
        head += line;
    return head + close + code;
}

/// Returns `recorder` with its package name changed to match the other Go files in `folder`. Go
/// requires the files of a folder, except tests, to be in the same package.
QByteArray withGoPackageOf(const QDir &folder, QByteArray recorder)
{
    static const QRegularExpression package(QStringLiteral("^package (\\w+)"),
                                            QRegularExpression::MultilineOption);
    for (const QString &name : folder.entryList({QStringLiteral("*.go")}, QDir::Files)) {
        const auto found = package.match(QString::fromUtf8(bytesOfFile(folder.filePath(name))));
        if (name == u"flotilla.go" || name.endsWith(u"_test.go") || !found.hasMatch())
            continue;
        return recorder.replace("package raft\n", "package " + found.captured(1).toUtf8() + '\n');
    }
    return recorder;
}

Result<Done> writeRecorder(const RecorderLanguage &language, const QDir &folder, bool toStdout)
{
    const QString name = QString::fromLatin1(language.file);
    const QFile file(folder.filePath(name));
    const QByteArray replaced = bytesOfFile(file.fileName());
    const QByteArray recorder = name.endsWith(u".go")
                                    ? withGoPackageOf(folder, joinedGoFiles())
                                    : bytesOfFile(QStringLiteral(":/flotilla/recorders/") + name);
    if (!toStdout && file.exists() && !replaced.left(2000).contains("Flotilla's recorder"))
        return Error{
            file.fileName().toStdString()
                + ": there is another file of this name; move it, or choose another folder",
            Fault::BadInput};
    const QByteArray spaced = recorder + '\n';
    const QByteArray whole = spaced + checksumLineFor(spaced, name.endsWith(u".py") ? "#" : "//");
    return toStdout ? saveOutput(QStringLiteral("-"), whole)
                    : saveUnnamedOutput(file.fileName(), whole, BackupName::AfterSuffix);
}

} // namespace

int runRecorder(const QStringList &arguments)
{
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << kRecorderHelp;
        return 0;
    }
    const QString wanted = arguments.value(0);
    const auto language = std::ranges::find_if(kLanguages, [&](const RecorderLanguage &known) {
        return wanted == QLatin1StringView(known.name);
    });
    if (language == kLanguages.end() || arguments.size() > 2)
        return fail({"recorder needs a language: go, cpp or python, for example: flotilla-cli "
                     "recorder go",
                     Fault::BadInput});
    const bool toStdout = arguments.value(1) == u"-";
    const QDir folder(toStdout ? QStringLiteral(".") : arguments.value(1, QStringLiteral(".")));
    if (!folder.exists())
        return fail({"there is no folder " + folder.path().toStdString(), Fault::BadInput});
    if (const auto written = writeRecorder(*language, folder, toStdout); !written)
        return fail(written.error());
    if (toStdout)
        return 0;
    say(stdout, folder.filePath(QString::fromLatin1(language->file)).toStdString()
                    + " is written. Its first lines show how to use it");
    return 0;
}

} // namespace flotilla
