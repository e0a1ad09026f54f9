#include "gui/files/saved_run_file.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "session/backend/backend_report.h"

#include <algorithm>

namespace flotilla {

namespace {

struct SavedRunWords {
    Q_DECLARE_TR_FUNCTIONS(SavedRunWords)
};

QByteArray bytesToSave(const SavedRunFile &saved)
{
    QByteArray bytes = saved.scenarioText.toUtf8();
    // Insert the title as the second line. The first line marks the file as a saved run.
    if (!saved.title.isEmpty())
        bytes.insert(
            bytes.indexOf('\n') + 1,
            QByteArray::fromStdString("title " + quoted(saved.title.toStdString()) + '\n'));
    return bytes;
}

/// True if `played` reports that `statement` failed when the file was opened.
bool hasFailedAtOpening(const Statement &statement, const ScriptPlayOutcome *played)
{
    return played != nullptr && std::ranges::any_of(played->failures, [&](const auto &failure) {
               return failure.line == statement.number && failure.text == statement.text;
           });
}

/// True if the file `name` shows signs of edits that would be lost by overwriting it with `saved`.
/// Examples are comments, a different title, a line that failed when the file was opened, and
/// content that is not a saved run. The file's actions are not compared with those in `saved`.
bool hasUserEdits(const QString &name, const SavedRunFile &saved)
{
    if (const QFileInfo file(name); !file.isFile() || file.size() == 0)
        return false;
    const auto script = loadScript(name);
    if (!script || !script->hasRecordHeading || script->hasOwnComments
        || !script->engine.name.isEmpty())
        return true;
    return std::ranges::any_of(script->statements, [&](const Statement &statement) {
        if (const auto *title = statement.as<line::Title>())
            return title->text != saved.title;
        return !isLineOfRecord(statement) || hasFailedAtOpening(statement, saved.playedLines);
    });
}

/// Copies a file such as `talk.flotilla` to `talk.earlier-N.flotilla`, with the first unused N.
/// Returns the path of the copy.
Result<QString> makeBackupCopy(const QString &name)
{
    const QString suffix = QFileInfo(name).suffix();
    const QString ending = suffix.isEmpty() ? QString() : u'.' + suffix;
    for (int number = 1;; ++number) {
        QFile copy(name.chopped(ending.size()) + QStringLiteral(".earlier-%1").arg(number)
                   + ending);
        // Creating the file reserves its name, so that no other program can take it.
        const bool isReserved = copy.open(QIODevice::WriteOnly | QIODevice::NewOnly);
        if (const QFileInfo taken(copy); !isReserved && (taken.exists() || taken.isSymLink()))
            continue;
        const QString whyNotCreated = whyUnwritten(copy);
        copy.close();
        const auto copied = isReserved ? saveCopy(name, copy.fileName()) : fileError(whyNotCreated);
        if (copied) {
            syncPath(QFileInfo(name).absolutePath());
            return copy.fileName();
        }
        if (isReserved)
            removeFile(copy.fileName());
        return fileError(SavedRunWords::tr("%1 is not replaced, because its copy %2 cannot be "
                                           "written: %3. Choose another name or place.")
                             .arg(QDir::toNativeSeparators(name), QFileInfo(copy).fileName(),
                                  whyUnsaved(copied)));
    }
}

} // namespace

Result<QString> SavedRunFile::save(const QString &name, bool backsUpEditedFile) const
{
    Result<QString> copy =
        backsUpEditedFile && hasUserEdits(name, *this) ? makeBackupCopy(name) : QString();
    if (!copy)
        return copy;
    if (const auto saved = saveFile(name, bytesToSave(*this)); !saved) {
        if (!copy->isEmpty())
            removeFile(*copy);
        return fileError(SavedRunWords::tr("%1 cannot be written: %2. Choose another place.")
                             .arg(QDir::toNativeSeparators(name), whyUnsaved(saved)));
    }
    return copy;
}

} // namespace flotilla
