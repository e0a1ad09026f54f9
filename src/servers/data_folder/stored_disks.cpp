#include "servers/data_folder/stored_disks.h"

#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "servers/data_folder/settings_file.h"
#include "sim/engine.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

namespace flotilla {

std::vector<act::Disk> diskOptionActionsOf(const Engine &run)
{
    std::vector<act::Disk> actions;
    if (run.diskOptions() != DiskOptions{})
        actions.push_back({{}, DiskOptionsChange::to(run.diskOptions())});
    for (const ServerView &server : run.servers())
        if (const DiskOptions own = server.disk ? server.disk->options : DiskOptions{};
            own != run.diskOptions())
            actions.push_back({{server.id}, DiskOptionsChange::to(own)});
    return actions;
}

Result<QString> storeDisks(const RunDirectory &folder, const Engine &run)
{
    QByteArray lines;
    for (const act::Disk &action : diskOptionActionsOf(run))
        lines += QByteArray::fromStdString(actionText(action, run.names())) + '\n';
    const QString name = folder.diskOptionsFile();
    static const QRegularExpression ownLines(QStringLiteral(R"(\A(?:disk [^#\n]*\n)++\z)"));
    return replaceSettingsFile(name, lines,
                               QString::fromUtf8(bytesOfFile(name)).contains(ownLines));
}

Result<std::vector<act::Disk>> storedDisks(const RunDirectory &folder, const Names &names)
{
    constexpr qint64 kMostBytes = 65'536; // No valid disks.txt is this large.
    std::vector<act::Disk> actions;
    QFile file(folder.diskOptionsFile());
    if (!file.exists())
        return actions;
    const Error unusable{QStringLiteral("%1 is damaged or cannot be read; the disks have their "
                                        "default options, so set them again")
                             .arg(QDir::toNativeSeparators(file.fileName()))
                             .toStdString(),
                         Fault::Environment};
    if (file.size() > kMostBytes || !file.open(QIODevice::ReadOnly))
        return unusable;
    QByteArray text = "cluster";
    for (const std::string &name : names.servers)
        text += ' ' + QByteArray::fromStdString(name);
    const auto script =
        parseScript(file.fileName(), text + '\n' + file.readAll(), {}, ScriptOrigin::Stored);
    if (!script)
        return unusable;
    for (const Statement &statement : script->statements)
        if (const auto *line = std::get_if<line::Do>(&statement.what))
            if (const auto *disk = std::get_if<act::Disk>(&line->action))
                actions.push_back(*disk);
    return actions;
}

} // namespace flotilla
