#include "servers/data_folder/run_directory.h"

#include "formats/files/held_files.h"
#include "servers/data_folder/journal.h"

#include <QSettings>

#include <algorithm>
#include <set>

namespace flotilla {

namespace {

namespace branches_ini {
constexpr QLatin1StringView kCurrent("current");
constexpr QLatin1StringView kBranches("branch");
constexpr QLatin1StringView kId("id");
constexpr QLatin1StringView kParent("parent");
constexpr QLatin1StringView kName("name");
constexpr QLatin1StringView kCause("cause");
constexpr QLatin1StringView kIsUndo("isUndo");
constexpr QLatin1StringView kParting("parting");
constexpr QLatin1StringView kIsDeleted("isDeleted");
} // namespace branches_ini

/// Returns the time of the first action in `branch` that does not match the action at the same
/// position in `current`. Actions are compared by their kind and when they happened, and not by
/// their arguments. Returns 0 if all actions of `branch` match.
Instant firstDivergingActionTime(const Recording &branch, const Recording &current)
{
    std::size_t same = 0;
    while (same < branch.size() && same < current.size() && branch[same].at == current[same].at
           && branch[same].turnsFirst == current[same].turnsFirst
           && branch[same].action.index() == current[same].action.index())
        ++same;
    return same < branch.size() ? branch[same].at : Instant{};
}

/// Adds to `past` the branches that have a readable journal in `journals`, but are missing from
/// branches.ini. The current branch becomes their parent branch.
void addUnlistedBranches(const RunDirectory &directory, const std::map<int, QString> &journals,
                         PastBranches &past)
{
    std::optional<Recording> currentActions;
    for (const auto &[id, file] : journals) {
        if (past.facts.find(id))
            continue;
        auto journal = readJournalFile(file);
        if (!journal)
            continue;
        if (!currentActions) {
            const auto current = directory.readJournal();
            currentActions = current ? current->run.actions : Recording();
        }
        if (!past.facts.find(past.facts.current)) {
            past.facts.current = std::max(past.facts.current, journals.rbegin()->first + 1);
            past.facts.all.emplace(past.facts.all.begin())->id = past.facts.current;
        }
        BranchFacts &branch = past.facts.all.emplace_back();
        branch.id = id;
        branch.parent = past.facts.current;
        branch.parting = firstDivergingActionTime(journal->run.actions, *currentActions);
        past.left[id] = {std::move(journal->run.actions), journal->run.end};
    }
}

std::set<int> branchesListedIn(QSettings &ini)
{
    std::set<int> ids;
    const int count = ini.beginReadArray(branches_ini::kBranches);
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        ids.insert(ini.value(branches_ini::kId).toInt());
    }
    ini.endArray();
    return ids;
}

void writeBranch(QSettings &ini, const BranchFacts &branch)
{
    ini.setValue(branches_ini::kId, branch.id);
    ini.setValue(branches_ini::kParent, branch.parent);
    ini.setValue(branches_ini::kName, branch.name);
    ini.setValue(branches_ini::kCause, branch.cause);
    ini.setValue(branches_ini::kIsUndo, branch.isUndo);
    ini.setValue(branches_ini::kParting, QVariant::fromValue(branch.parting.micros));
    if (branch.isDeleted)
        ini.setValue(branches_ini::kIsDeleted, true);
}

/// Deletes left-N.flotilla for a `branch` that has become current or was deleted. A failure is
/// ignored. The leftover file of a current branch is overwritten when that branch is left. The
/// leftover file of a deleted branch makes that branch reappear when the run is reopened.
void discardBranchJournal(const RunDirectory &directory, int branch)
{
    if (directory.moveForeignJournalAside(branch))
        (void)removeFile(directory.journalFile(branch));
}

} // namespace

Result<Done> RunDirectory::setBranches(const Branches &branches) const
{
    // A run with a single branch needs no branches.ini.
    if (branches.all.size() == 1 && !QFile::exists(branchesFile())) {
        discardBranchJournal(*this, branches.current);
        return Done{};
    }
    std::set<int> listed; // The branches that branches.ini listed before this call.
    auto saved = editIni(branchesFile(), [&](QSettings &ini) {
        listed = branchesListedIn(ini);
        ini.clear();
        ini.setValue(branches_ini::kCurrent, branches.current);
        ini.beginWriteArray(branches_ini::kBranches);
        for (int i = 0; const BranchFacts &branch : branches.all) {
            ini.setArrayIndex(i++);
            writeBranch(ini, branch);
        }
        ini.endArray();
    });
    if (!saved)
        return saved;
    // Flush the current journal and branches.ini to disk before deleting obsolete branch journals.
    syncPath(m_path);
    for (const auto &[id, file] : branchJournals())
        if (id == branches.current || (listed.contains(id) && !branches.find(id)))
            discardBranchJournal(*this, id);
    return Done{};
}

Result<Done> RunDirectory::addBranches(const Branches &branches) const
{
    std::vector<BranchFacts> added = branches.all;
    {
        QSettings stored(branchesFile(), QSettings::IniFormat);
        const std::set<int> listed = branchesListedIn(stored);
        std::erase_if(added, [&](const BranchFacts &one) { return listed.contains(one.id); });
    }
    if (added.empty() || branches.all.size() == 1)
        return Done{};
    return editIni(branchesFile(), [&](QSettings &ini) {
        int place = ini.beginReadArray(branches_ini::kBranches);
        ini.endArray();
        ini.beginWriteArray(branches_ini::kBranches);
        for (const BranchFacts &branch : added) {
            ini.setArrayIndex(place++);
            writeBranch(ini, branch);
        }
        ini.endArray();
    });
}

Result<Done> RunDirectory::moveForeignJournalAside(int branch) const
{
    const QString file = journalFile(branch);
    if (!QFile::exists(file) || isWholeJournalOf(branch, file))
        return Done{};
    const auto moved = moveDatabaseAside(file);
    return moved ? Result<Done>(Done{}) : moved.error();
}

Result<Done> RunDirectory::preserveOutgoingBranch() const
{
    const int current =
        QSettings(branchesFile(), QSettings::IniFormat).value(branches_ini::kCurrent, 1).toInt();
    const std::map<int, QString> journals = branchJournals();
    const auto left = journals.find(current);
    if (left == journals.end() || branchOfJournalFile(journalFile())
        || bytesOfFile(left->second) == bytesOfFile(journalFile())
        || renamePath(left->second, journalFile(journals.rbegin()->first + 1)))
        return Done{};
    return fileError(QStringLiteral("%1 cannot be renamed; close the program that has it open")
                         .arg(QDir::toNativeSeparators(left->second)));
}

PastBranches RunDirectory::readBranches() const
{
    PastBranches past;
    QSettings ini(branchesFile(), QSettings::IniFormat);
    const std::optional<int> named = branchOfJournalFile(journalFile());
    past.facts.current = named.value_or(ini.value(branches_ini::kCurrent, 1).toInt());
    // An inactive branch whose journal is unreadable is skipped. This maps its id to the id of its
    // parent branch, which becomes the parent of the skipped branch's children.
    std::map<int, int> parentOfUnreadable;
    const int count = ini.beginReadArray(branches_ini::kBranches);
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        BranchFacts branch;
        branch.id = ini.value(branches_ini::kId).toInt();
        branch.parent = ini.value(branches_ini::kParent).toInt();
        if (parentOfUnreadable.contains(branch.parent))
            branch.parent = parentOfUnreadable[branch.parent];
        branch.name = ini.value(branches_ini::kName).toString();
        branch.cause = ini.value(branches_ini::kCause).toString();
        branch.isUndo = ini.value(branches_ini::kIsUndo).toBool();
        branch.parting = {ini.value(branches_ini::kParting).toLongLong()};
        branch.isDeleted = ini.value(branches_ini::kIsDeleted).toBool();
        if (branch.id != past.facts.current) {
            auto journal = readJournalFile(journalFile(branch.id));
            if (!journal) {
                parentOfUnreadable[branch.id] = branch.parent;
                continue;
            }
            past.left[branch.id] = {std::move(journal->run.actions), journal->run.end};
        }
        past.facts.all.push_back(std::move(branch));
    }
    if (named && !past.facts.find(*named))
        past.facts.all.emplace_back().id = *named;
    addUnlistedBranches(*this, branchJournals(), past);
    if (!past.left.empty() && !past.facts.find(past.facts.current)) // branches.ini is damaged.
        past.facts.all.emplace_back().id = past.facts.current;
    return past;
}

} // namespace flotilla
