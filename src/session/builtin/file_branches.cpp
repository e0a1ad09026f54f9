#include "session/builtin/file_branches.h"

#include "formats/files/held_files.h"
#include "formats/scenario/saved_branches.h"
#include "model/branch_point.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <utility>

namespace flotilla {

namespace {

/// Sets the time and the action at which `branch`, with the end state `own`, leaves its parent. If
/// the parent acts first, the branch is the one without that action.
void describeParting(BranchFacts &branch, const EngineState &own, const EngineState &parent)
{
    const RunPlace common = lastCommonPlace(own.recording, own.names, own.place(), parent.recording,
                                            parent.names, parent.place());
    const auto actsNext = [&common](const EngineState &run) {
        return common.actions < run.recording.size();
    };
    const auto actsThere = [&](const EngineState &run) {
        return actsNext(run) && lastPlaceWith(common.actions, run.recording, {}) == common;
    };
    branch.parting = common.at;
    branch.isUndo = actsNext(parent) && (!actsNext(own) || (actsThere(parent) && !actsThere(own)));
    if (const EngineState &acting = branch.isUndo ? parent : own; actsNext(acting))
        branch.cause = QString::fromStdString(
            actionText(acting.recording[common.actions].action, acting.names));
}

/// Ties each bookmark that has only a time to the branch that ends with `end`, after all actions of
/// that time. Otherwise its caption would be in the original run.
void anchorInBranch(QList<RunBookmark> &bookmarks, const BuiltInCheckpoint &end)
{
    const EngineState &run = end.engine->state;
    ActionDigests digests(run.recording, run.names);
    for (RunBookmark &mark : bookmarks) {
        if (mark.anchor)
            continue;
        RunPlace place =
            placeOf(end.timeline, run.recording.size(), {end.timeline.lastUpTo(mark.at), mark.at});
        place = std::min(place, lastPlaceWith(place.actions, run.recording, run.place()));
        mark.at = place.at;
        mark.anchor = digests.anchorAt(place);
    }
}

/// Collects the branches of a file in their order, and gives them the ids 1, 2, 3 and so on.
class FileBranchPlayer {
    Q_DECLARE_TR_FUNCTIONS(FileBranchPlayer)

public:
    FileBranchPlayer(const Script &script, ReplayProgressCallback onProgress)
        : m_script(script), m_onProgress(std::move(onProgress))
    {
    }

    Result<PlayedFile> play()
    {
        const std::vector<SavedBranch> single{{.isCurrent = true}};
        const std::vector<SavedBranch> &all =
            m_script.branches.empty() ? single : m_script.branches;
        for (std::size_t done = 0; done < all.size(); ++done) {
            bool goesOn = true;
            const auto added = add(all[done], [&](double share) {
                goesOn = m_onProgress((static_cast<double>(done) + share)
                                      / static_cast<double>(all.size()));
                return goesOn;
            });
            if (!added && (all[done].isCurrent || !goesOn))
                return added.error();
            if (!added)
                leaveOut(all[done], QString::fromStdString(added.error().message));
        }
        LoadedHistory &history = m_file.history;
        history.branchEndCheckpoints.erase(history.branches.current);
        return std::move(m_file);
    }

private:
    [[nodiscard]] static QString labelOf(const SavedBranch &branch)
    {
        if (!branch.name.isEmpty())
            return QStringLiteral("“%1”").arg(branch.name);
        return branch.number > 0 ? QString::number(branch.number) : QString();
    }

    /// Returns the id of the parent of `branch`. If the file has no such branch above, that is the
    /// first branch.
    [[nodiscard]] int parentIdOf(const SavedBranch &branch) const
    {
        if (m_file.history.branches.all.empty())
            return 0;
        const auto known = m_idByNumber.find(branch.parent);
        return known != m_idByNumber.end() ? std::max(1, known->second) : 1;
    }

    void leaveOut(const SavedBranch &branch, const QString &why)
    {
        m_file.lines.lostBranches.push_back({labelOf(branch), why});
        m_idByNumber.emplace(branch.number, parentIdOf(branch));
    }

    Result<Done> add(const SavedBranch &branch, const ReplayProgressCallback &onProgress)
    {
        LoadedHistory &history = m_file.history;
        const std::size_t others = history.branches.all.size() - (m_hasCurrent ? 1 : 0);
        if (!branch.problem.isEmpty())
            return inputError(branch.problem);
        if (!branch.isCurrent && others + 1 >= Branches::kMost)
            return inputError(tr("a run can have at most %1 branches").arg(Branches::kMost));
        auto played = branch.isCurrent ? playWhole(m_script, onProgress)
                                       : playWhole(scriptOfBranch(m_script, branch), onProgress);
        if (!played)
            return played.error();
        BranchFacts facts;
        facts.id = static_cast<int>(history.branches.all.size()) + 1;
        facts.parent = parentIdOf(branch);
        facts.name = branch.name;
        const EngineState &end = played->state.engine->state;
        if (facts.parent != 0) {
            describeParting(facts, end, history.branchEndCheckpoints[facts.parent]->engine->state);
            anchorInBranch(played->lines.bookmarks, played->state);
        }
        if (branch.isCurrent) {
            m_hasCurrent = true;
            m_file.current = played->state;
            history.actionCount = end.recording.size();
            history.branches.current = facts.id;
        }
        addLines(branch, played->lines);
        m_idByNumber.emplace(branch.number, facts.id);
        history.branchEndCheckpoints[facts.id] =
            std::make_shared<const BuiltInCheckpoint>(std::move(played->state));
        history.branches.all.push_back(std::move(facts));
        return Done{};
    }

    void addLines(const SavedBranch &branch, const ScriptPlayOutcome &own)
    {
        ScriptPlayOutcome &all = m_file.lines;
        all.isExploreFinding = all.isExploreFinding || own.isExploreFinding;
        // A branch that the user has copied from another one repeats the bookmarks of that one.
        const QList<RunBookmark> earlier = all.bookmarks;
        for (const RunBookmark &mark : own.bookmarks)
            if (!earlier.contains(mark))
                all.bookmarks << mark;
        for (ScriptPlayOutcome::Failure failure : own.failures) {
            failure.branch = branch.isCurrent ? QString() : labelOf(branch);
            all.failures.push_back(std::move(failure));
        }
    }

    const Script &m_script;
    ReplayProgressCallback m_onProgress;
    PlayedFile m_file;
    /// The id for each number of the file. A branch that is left out has the id of its parent.
    std::map<int, int> m_idByNumber;
    bool m_hasCurrent = false;
};

} // namespace

Result<PlayedFile> playAllBranches(const Script &script, const ReplayProgressCallback &onProgress)
{
    return FileBranchPlayer(script, onProgress).play();
}

} // namespace flotilla
