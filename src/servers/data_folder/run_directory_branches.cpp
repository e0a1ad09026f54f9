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
    std::set<int> ids{ini.value(branches_ini::kCurrent, 1).toInt()};
    const int count = ini.beginReadArray(branches_ini::kBranches);
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        ids.insert(ini.value(branches_ini::kId).toInt());
    }
    ini.endArray();
    return ids;
}

/// Deletes the branch journal `file` if it is intact and `isListed` is true, which says that the
/// run is known to have had this branch. Otherwise renames the file, because it may be a user's
/// file.
void discardBranchJournal(const QString &file, bool isListed)
{
    if (!QFile::exists(file))
        return;
    if (isListed && isWholeJournal(file))
        removeFile(file);
    else
        (void)RunDirectory::moveDatabaseAside(file);
}

} // namespace

std::optional<Error> RunDirectory::setBranches(const Branches &branches) const
{
    // A run with a single branch needs no branches.ini.
    if (branches.all.size() == 1 && !QFile::exists(branchesFile())) {
        discardBranchJournal(journalFile(branches.current), true);
        return std::nullopt;
    }
    std::set<int> listed; // The branches that branches.ini listed before this call.
    auto failure = editIni(branchesFile(), [&](QSettings &ini) {
        listed = branchesListedIn(ini);
        ini.clear();
        ini.setValue(branches_ini::kCurrent, branches.current);
        ini.beginWriteArray(branches_ini::kBranches);
        for (int i = 0; const BranchFacts &branch : branches.all) {
            ini.setArrayIndex(i++);
            ini.setValue(branches_ini::kId, branch.id);
            ini.setValue(branches_ini::kParent, branch.parent);
            ini.setValue(branches_ini::kName, branch.name);
            ini.setValue(branches_ini::kCause, branch.cause);
            ini.setValue(branches_ini::kIsUndo, branch.isUndo);
            ini.setValue(branches_ini::kParting, QVariant::fromValue(branch.parting.micros));
        }
        ini.endArray();
    });
    for (const auto &[id, file] : branchJournals())
        if (!failure && (id == branches.current || (listed.contains(id) && !branches.find(id))))
            discardBranchJournal(file, listed.contains(id));
    return failure;
}

void RunDirectory::preserveOutgoingBranch() const
{
    const int current =
        QSettings(branchesFile(), QSettings::IniFormat).value(branches_ini::kCurrent, 1).toInt();
    const std::map<int, QString> journals = branchJournals();
    if (const auto left = journals.find(current);
        left != journals.end() && bytesOfFile(left->second) != bytesOfFile(journalFile()))
        renamePath(left->second, journalFile(journals.rbegin()->first + 1));
}

PastBranches RunDirectory::readBranches() const
{
    PastBranches past;
    QSettings ini(branchesFile(), QSettings::IniFormat);
    past.facts.current = ini.value(branches_ini::kCurrent, 1).toInt();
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
    addUnlistedBranches(*this, branchJournals(), past);
    if (!past.left.empty() && !past.facts.find(past.facts.current)) // branches.ini is damaged.
        past.facts.all.emplace_back().id = past.facts.current;
    return past;
}

} // namespace flotilla
