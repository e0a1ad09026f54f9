#include "gui/files/saved_run_file.h"

#include "formats/files/backup_copy.h"
#include "formats/files/held_files.h"
#include "formats/scenario/lexer.h"
#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "formats/scenario/saved_branches.h"
#include "gui/files/file_chooser.h"
#include "session/backend/backend_report.h"

#include <QRegularExpression>
#include <QSet>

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

/// Returns the quoted values in `line`, such as the commands in a preset's log.
QStringList quotedValuesIn(const QString &line)
{
    QStringList texts;
    const auto split = splitLine(line);
    if (const auto *words = std::get_if<std::vector<Word>>(&split))
        for (const Word &word : *words)
            for (const Value &value : word.values)
                if (value.quoted)
                    texts << value.text;
    return texts;
}

/// Returns the statements of all branches of `script`.
std::vector<Statement> allStatementsOf(const Script &script)
{
    std::vector<Statement> all = script.statements;
    for (const SavedBranch &branch : script.branches)
        all.insert(all.end(), branch.statements.begin(), branch.statements.end());
    return all;
}

/// Returns the actions of each branch of `script`, as lines that also give the action's place.
/// Requires that all its lines are those of a record.
std::vector<QStringList> actionsByBranchOf(const Script &script)
{
    std::vector<QStringList> all;
    const std::vector<SavedBranch> single{{.isCurrent = true}};
    for (const SavedBranch &branch : script.branches.empty() ? single : script.branches) {
        Script own = scriptOfBranch(script, branch);
        std::erase_if(own.statements, [](const Statement &one) { return one.is<line::Title>(); });
        const Recording actions = recordOf(own)->actions;
        QStringList &lines = all.emplace_back();
        for (const Statement &statement : own.statements) {
            if (!statement.is<line::Do>())
                continue;
            const RecordedAction &done = actions[static_cast<std::size_t>(lines.size())];
            lines << QStringLiteral("%1 %2 ").arg(done.at.micros).arg(done.turnsFirst)
                         + statement.text;
        }
    }
    return all;
}

/// True if each branch of `old` has a branch of its own in `next` that begins with its actions.
bool continuesAllBranches(const Script &next, const Script &old)
{
    std::vector<QStringList> unused = actionsByBranchOf(next);
    std::vector<QStringList> wanted = actionsByBranchOf(old);
    // A short branch fits more of the new ones, so it must not take that of a longer branch.
    std::ranges::sort(wanted, std::greater(), [](const QStringList &one) { return one.size(); });
    for (const QStringList &actions : wanted) {
        const auto found = std::ranges::find_if(
            unused, [&](const QStringList &one) { return one.mid(0, actions.size()) == actions; });
        if (found == unused.end())
            return false;
        unused.erase(found);
    }
    return true;
}

/// Returns the texts that a user has written in `script`: its title, captions and commands, and the
/// names of branches, and of servers and clients other than the usual ones, such as S1 and C1.
QSet<QString> userTextsOf(const Script &script)
{
    static const QRegularExpression usualName(QStringLiteral("^[SC]\\d+$"));
    QSet<QString> texts;
    const auto addName = [&](const std::string &name) {
        if (const QString text = QString::fromStdString(name); !text.contains(usualName))
            texts << text;
    };
    const Names names = script.setup.names();
    std::ranges::for_each(names.servers, addName);
    std::ranges::for_each(names.clients, addName);
    for (const SavedBranch &branch : script.branches)
        texts << branch.name;
    for (const Statement &statement : allStatementsOf(script)) {
        const auto *done = statement.as<line::Do>();
        const Action *action = done != nullptr ? &done->action : nullptr;
        // A key-value call, such as `call C1 put x 1`, needs no quotes.
        if (const auto *submit = std::get_if<act::Submit>(action))
            texts << QString::fromStdString(submit->text);
        else if (const auto *server = std::get_if<act::CreateServer>(action))
            addName(server->name);
        else if (const auto *client = std::get_if<act::AddClient>(action))
            addName(client->name);
        else
            for (const QString &text : quotedValuesIn(statement.text))
                texts << text;
    }
    texts.remove(QString());
    return texts;
}

/// True if overwriting the file `name` with `saved` would lose something that the user has written.
/// That is a text of userTextsOf(), a comment, a line that failed when the file was opened, one of
/// several branches, or content that is not a saved run. In a file with one branch, actions without
/// a text, such as a crash, do not count.
bool wouldLoseUserText(const QString &name, const SavedRunFile &saved)
{
    if (const QFileInfo file(name); !file.isFile() || file.size() == 0)
        return false;
    const auto script = loadScript(name);
    if (!script || !script->hasRecordHeading || script->hasOwnComments
        || !script->engine.name.isEmpty())
        return true;
    const auto isNotWritten = [&](const Statement &statement) {
        return !(isLineOfRecord(statement) || statement.is<line::Title>())
               || hasFailedAtOpening(statement, saved.playedLines);
    };
    if (std::ranges::any_of(allStatementsOf(*script), isNotWritten)
        || !std::ranges::all_of(script->branches, &QString::isEmpty, &SavedBranch::problem))
        return true;
    const auto next = parseScript(name, bytesToSave(saved), kRecordLimits);
    return !next || !userTextsOf(*next).contains(userTextsOf(*script))
           || (script->branches.size() > 1 && !continuesAllBranches(*next, *script));
}

} // namespace

Result<QString> SavedRunFile::save(const QString &name, bool backsUpEditedFile) const
{
    if (const auto checked = FileChooser::checkIsNoDatabase(name); !checked)
        return checked.error();
    Result<QString> copy =
        backsUpEditedFile && wouldLoseUserText(name, *this) ? makeBackupCopy(name) : QString();
    if (!copy)
        return copy;
    if (const auto saved = saveFile(name, bytesToSave(*this)); !saved) {
        if (!copy->isEmpty())
            (void)removeFile(*copy);
        return fileError(SavedRunWords::tr("%1 cannot be written: %2. Choose another place.")
                             .arg(QDir::toNativeSeparators(name), whyUnsaved(saved)));
    }
    return copy;
}

} // namespace flotilla
