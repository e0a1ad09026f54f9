#include "storage/journal.h"

#include <QDir>
#include <QSettings>

#include <algorithm>
#include <map>

namespace flotilla {

namespace {

/// `left-3.flotilla`: the journal of a branch that is not lived now.
QString keptName(const QString &branch)
{
    return QStringLiteral("left-%1.flotilla").arg(branch);
}

QString keptFile(const QString &folder, int branch)
{
    return QDir(folder).filePath(keptName(QString::number(branch)));
}

QString branchesFile(const QString &folder)
{
    return QDir(folder).filePath(QStringLiteral("branches.ini"));
}

/// The journals of branches that are not lived now, by their ids.
std::map<int, QString> keptFiles(const QString &folder)
{
    const QStringList around = keptName(QStringLiteral("/")).split(u'/');
    std::map<int, QString> files;
    for (const QString &name : QDir(folder).entryList(QDir::Files)) {
        if (!name.startsWith(around.front()) || !name.endsWith(around.back()))
            continue;
        const QString number = name.chopped(around.back().size()).sliced(around.front().size());
        if (const int id = number.toInt(); id > 0)
            files[id] = QDir(folder).filePath(name);
    }
    return files;
}

/// When a run left the way that another one went.
Instant partingOf(const Recording &left, const Recording &lived)
{
    std::size_t same = 0;
    while (same < left.size() && same < lived.size() && left[same].at == lived[same].at
           && left[same].turnsFirst == lived[same].turnsFirst
           && left[same].action.index() == lived[same].action.index())
        ++same;
    return same < left.size() ? left[same].at : Instant{};
}

/// Branches whose journals are there and of which branches.ini does not tell: it was lost.
void findForgotten(const QString &folder, PastBranches &past)
{
    std::optional<Recording> lived;
    for (const auto &[id, file] : keptFiles(folder)) {
        if (past.facts.find(id))
            continue;
        auto journal = readJournalFile(file);
        if (!journal)
            continue;
        if (!lived) {
            const auto now = readJournal(folder);
            lived = now ? now->run.actions : Recording();
        }
        if (!past.facts.find(past.facts.current)) { // the others part from it
            BranchFacts current;
            current.id = std::max(past.facts.current, keptFiles(folder).rbegin()->first + 1);
            past.facts.current = current.id;
            past.facts.all.insert(past.facts.all.begin(), std::move(current));
        }
        BranchFacts branch;
        branch.id = id;
        branch.parent = past.facts.current;
        branch.parting = partingOf(journal->run.actions, *lived);
        past.left[id] = {std::move(journal->run.actions), journal->run.end};
        past.facts.all.push_back(std::move(branch));
    }
}

} // namespace

Result<Done> Journal::leave(int branch)
{
    const QString kept = keptFile(m_folder, branch);
    QFile::remove(kept);
    if (m_file.isOpen() && QFile::copy(m_file.fileName(), kept))
        return Done{};
    return Error{QStringLiteral("%1 cannot be written").arg(kept).toStdString(),
                 Fault::Environment};
}

void Journal::tell(const Branches &branches)
{
    QSettings ini(branchesFile(m_folder), QSettings::IniFormat);
    if (branches.all.size() == 1 && ini.allKeys().isEmpty())
        return; // as most runs
    ini.clear();
    ini.setValue(QStringLiteral("current"), branches.current);
    ini.beginWriteArray(QStringLiteral("branch"));
    for (std::size_t i = 0; i < branches.all.size(); ++i) {
        const BranchFacts &branch = branches.all[i];
        ini.setArrayIndex(static_cast<int>(i));
        ini.setValue(QStringLiteral("id"), branch.id);
        ini.setValue(QStringLiteral("parent"), branch.parent);
        ini.setValue(QStringLiteral("name"), branch.name);
        ini.setValue(QStringLiteral("cause"), branch.cause);
        ini.setValue(QStringLiteral("isUndo"), branch.isUndo);
        ini.setValue(QStringLiteral("parting"), QVariant::fromValue(branch.parting.micros));
    }
    ini.endArray();
    for (const auto &[id, file] : keptFiles(m_folder))
        if (id == branches.current || !branches.find(id))
            QFile::remove(file);
}

PastBranches readBranches(const QString &folder)
{
    PastBranches past;
    QSettings ini(branchesFile(folder), QSettings::IniFormat);
    past.facts = {ini.value(QStringLiteral("current"), 1).toInt(), {}};
    const int count = ini.beginReadArray(QStringLiteral("branch"));
    std::map<int, int> heirs; // who has the children of one that can't be read
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        BranchFacts branch;
        branch.id = ini.value(QStringLiteral("id")).toInt();
        branch.parent = ini.value(QStringLiteral("parent")).toInt();
        if (const auto heir = heirs.find(branch.parent); heir != heirs.end())
            branch.parent = heir->second;
        branch.name = ini.value(QStringLiteral("name")).toString();
        branch.cause = ini.value(QStringLiteral("cause")).toString();
        branch.isUndo = ini.value(QStringLiteral("isUndo")).toBool();
        branch.parting = {ini.value(QStringLiteral("parting")).toLongLong()};
        if (branch.id != past.facts.current) {
            auto journal = readJournalFile(keptFile(folder, branch.id));
            if (!journal) {
                heirs[branch.id] = branch.parent;
                continue;
            }
            past.left[branch.id] = {std::move(journal->run.actions), journal->run.end};
        }
        past.facts.all.push_back(std::move(branch));
    }
    findForgotten(folder, past);
    return past;
}

} // namespace flotilla
