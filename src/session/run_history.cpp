#include "session/run_history.h"

#include "session/overwriting.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

namespace {

/// Returns Undo entries for the first `count` actions of a recording. Each action counts as a click
/// of its own.
std::vector<UserAction> asUndoableActions(std::size_t count)
{
    std::vector<UserAction> actions(count);
    for (std::size_t i = 0; i < count; ++i)
        actions[i].recordingIndex = i;
    return actions;
}

/// True if the action at index `place` of the recording started `branch`. That action is recognised
/// by its time and text; of several equal actions in a row, the first counts. False once the action
/// that started the branch has been undone.
bool isFirstActionOfBranch(const BranchFacts &branch, const Engine &engine, std::size_t place)
{
    const auto fits = [&](std::size_t at) {
        const RecordedAction &recorded = engine.recording()[at];
        return recorded.at == branch.parting
               && actionText(recorded.action, engine.names()) == branch.cause.toStdString();
    };
    return branch.parent != 0 && !branch.isUndo && fits(place) && (place == 0 || !fits(place - 1));
}

/// Returns the action that best describes the click that begins at index `place` of `done`. This is
/// normally the click's first action. It is the second if the first only prepares it, as adding a
/// client prepares a Submit.
const Action &mainActionOfClick(const Recording &done, std::size_t place)
{
    const Action &first = done[place].action;
    if (place + 1 == done.size() || done[place + 1].at != done[place].at)
        return first;
    const Action &second = done[place + 1].action;
    using std::holds_alternative;
    const bool prepares =
        (holds_alternative<act::Deliver>(first) && holds_alternative<act::Timers>(second))
        || (holds_alternative<act::AddClient>(first) && holds_alternative<act::Submit>(second))
        || (holds_alternative<act::Crash>(first) && holds_alternative<act::Damage>(second));
    return prepares ? second : first;
}

/// Counts the commands from index `place` on that were submitted at the same time as the action at
/// `place`. Returns that count minus one, or 0 if there are none.
std::size_t furtherCommandsAt(const Recording &done, std::size_t place)
{
    std::size_t commands = 0;
    for (std::size_t i = place; i < done.size(); ++i)
        if (done[i].at == done[place].at && std::holds_alternative<act::Submit>(done[i].action))
            ++commands;
    return commands > 1 ? commands - 1 : 0;
}

} // namespace

RunHistory::RunHistory(LoadedHistory past) : m_undoableActions(asUndoableActions(past.actionCount))
{
    std::map<int, SessionCheckpoint> ends;
    for (const auto &[id, end] : past.branchEndCheckpoints) {
        const EngineState &state = end->engine->state;
        ends[id] = {end, {}, asUndoableActions(state.place().actions)};
        ends[id].driver.members() = MemberChanges::waitingIn(state.recording, state.names);
    }
    if (!ends.empty())
        m_branches = BranchTree(std::move(past.branches), std::move(ends));
}

const BranchFacts &RunHistory::currentBranch() const
{
    return *branches()->find(m_branches.current());
}

bool RunHistory::isFirstActionOfLastClick(std::size_t place) const
{
    return canUndo() && m_undoableActions.back().recordingIndex == place;
}

Result<SessionCheckpoint> RunHistory::currentState(Backend &backend, const Driver &driver) const
{
    // Without Capabilities::repeats, the branch cannot be continued later. Keep only its timeline,
    // so that it can still be viewed.
    if (!backend.can().repeats) {
        auto history = std::make_shared<BackendCheckpoint>();
        history->timeline = backend.timeline();
        return SessionCheckpoint{std::move(history)};
    }
    auto state = backend.checkpoint({});
    if (!state)
        return state.error();
    return SessionCheckpoint{*std::move(state), driver, m_undoableActions};
}

Result<SessionCheckpoint> RunHistory::stateAt(const RunPlace &place, Backend &backend,
                                              const Driver &driver) const
{
    auto state = backend.checkpoint(place);
    if (!state)
        return state.error();
    SessionCheckpoint checkpoint{*std::move(state), driver.rewoundTo(place)};
    std::ranges::copy_if(
        m_undoableActions, std::back_inserter(checkpoint.userActions),
        [&](const UserAction &action) { return action.recordingIndex < place.actions; });
    return checkpoint;
}

void RunHistory::addAction(UserAction action)
{
    action.serial = ++m_lastSerial;
    m_undoableActions.push_back(std::move(action));
    m_redoStack.clear();
}

void RunHistory::addMark(BackendCheckpointPtr checkpoint)
{
    m_marks.push_back({std::move(checkpoint), m_branches.current()});
}

void RunHistory::nameBranch(int id, const QString &name)
{
    if (const BranchFacts *branch = branches()->find(id)) {
        BranchFacts named = *branch;
        named.name = name.simplified();
        m_branches.change(named);
    }
}

void RunHistory::setBranchDeleted(int id, bool isDeleted)
{
    if (const BranchFacts *branch = branches()->find(id)) {
        BranchFacts marked = *branch;
        marked.isDeleted = isDeleted;
        m_branches.change(marked);
        std::erase_if(m_deletions, [id](const Deletion &one) { return one.branch == id; });
        if (branches()->find(id)->isDeleted)
            m_deletions.push_back({id, ++m_lastSerial});
    }
}

bool RunHistory::removeBranch(int id)
{
    const bool isRemoved = m_branches.remove(id);
    std::erase_if(m_deletions,
                  [this](const Deletion &one) { return branches()->find(one.branch) == nullptr; });
    return isRemoved;
}

int RunHistory::branchToRestore() const
{
    const bool isLatest =
        !m_deletions.empty()
        && (!canUndo() || m_deletions.back().serial > m_undoableActions.back().serial);
    return isLatest ? m_deletions.back().branch : 0;
}

bool RunHistory::undoDeletion()
{
    const int id = branchToRestore();
    if (id == 0)
        return false;
    setBranchDeleted(id, false);
    m_redoStack.push_back({{}, {.action = tr("delete the branch")}, id});
    return true;
}

bool RunHistory::redoDeletion()
{
    if (!canRedo() || m_redoStack.back().restoredBranch == 0)
        return false;
    setBranchDeleted(m_redoStack.back().restoredBranch, true);
    m_redoStack.pop_back();
    return true;
}

Result<RunSwitch> RunHistory::planBranch(SessionCheckpoint from, BranchFacts facts) const
{
    if (m_branches.isFull())
        return Error{tr("A run can have at most %1 branches. Delete a branch first.")
                         .arg(Branches::kMost)
                         .toStdString()};
    return RunSwitch{std::move(from), RunSwitch::NewBranch{std::move(facts)}};
}

std::optional<Result<RunSwitch>> RunHistory::planBranchAtMark(int mark) const
{
    if (mark < 0 || mark >= std::ssize(m_marks))
        return std::nullopt;
    const Mark &kept = m_marks[static_cast<std::size_t>(mark)];
    BranchFacts facts;
    facts.parent = branches()->find(kept.branch) != nullptr ? kept.branch : 1;
    facts.cause = tr("all members restart at mark %1").arg(mark + 1);
    facts.parting = kept.checkpoint->timeline.frontier();
    return planBranch({kept.checkpoint}, std::move(facts));
}

RunSwitch RunHistory::planGoToBranch(int id, bool showsForkPoint) const
{
    return {*m_branches.left(id), RunSwitch::OtherBranch{id, showsForkPoint}};
}

QString RunHistory::lastActionText(const Engine &engine) const
{
    const UserAction &last = m_undoableActions.back();
    if (last.checkpointBeforeRepeat)
        return tr("repeat your later actions");
    return QString::fromStdString(
        actionText(mainActionOfClick(engine.recording(), last.recordingIndex), engine.names()));
}

Result<RunSwitch> RunHistory::planUndo(Backend &backend, const Driver &driver) const
{
    const Engine &engine = *backend.engine();
    const Recording &done = engine.recording();
    const UserAction &last = m_undoableActions.back();
    const RunPlace place = lastPlaceWith(last.recordingIndex, done, engine.place());
    const BranchFacts &here = currentBranch();
    const bool isCause =
        !last.checkpointBeforeRepeat && isFirstActionOfBranch(here, engine, last.recordingIndex);
    RunSwitch::Undo undo{
        here, lastActionText(engine), place.at,
        pointBefore(backend.timeline(), done.size() - last.recordingIndex),
        last.checkpointBeforeRepeat ? 0 : furtherCommandsAt(done, last.recordingIndex)};
    undo.removesBranch =
        isCause && here.name.isEmpty() && branches()->withChildren(here.id).size() == 1;
    if (undo.removesBranch)
        return RunSwitch{*m_branches.left(here.parent), std::move(undo)};
    undo.renamesBranch = isCause || (here.parent != 0 && place.at < here.parting);
    auto before = last.checkpointBeforeRepeat ? *last.checkpointBeforeRepeat
                                              : stateAt(place, backend, driver);
    if (!before)
        return before.error();
    if (last.driverBefore)
        before->driver = *last.driverBefore;
    return RunSwitch{*std::move(before), std::move(undo)};
}

RunSwitch RunHistory::planRedo() const
{
    return {m_redoStack.back().state, RunSwitch::Redo{}};
}

void RunHistory::commit(const RunSwitch &done, SessionCheckpoint left, const Backend &backend)
{
    m_undoableActions = done.target.userActions;
    m_parentDiff.reset();
    std::visit(Overload{
                   [&](const RunSwitch::NewBranch &branch) {
                       m_branches.begin(std::move(left), branch.facts);
                       m_redoStack.clear();
                   },
                   [&](const RunSwitch::OtherBranch &branch) {
                       const int leftId = m_branches.current();
                       m_branches.goTo(branch.id, std::move(left));
                       m_redoStack.clear();
                       if (branch.showsForkPoint)
                           m_pendingBranchArrival =
                               arrivalFromChildBranch(leftId, *backend.engine());
                   },
                   [&](const RunSwitch::Undo &undo) {
                       commitUndo(undo, std::move(left), backend.state().now);
                   },
                   [&](const RunSwitch::Redo &) { commitRedo(std::move(left)); },
                   [&](const RunSwitch::Repeat &repeat) {
                       addAction({repeat.firstActionIndex,
                                  {},
                                  std::make_shared<const SessionCheckpoint>(std::move(left))});
                       m_pendingBranchArrival = repeat.arrival;
                   },
               },
               done.kind);
}

void RunHistory::commitUndo(const RunSwitch::Undo &undo, SessionCheckpoint left, Instant now)
{
    if (undo.removesBranch) {
        m_branches.goTo(undo.branch.parent, left);
        m_branches.remove(undo.branch.id);
    } else if (undo.renamesBranch) {
        // The branch stays, but its title should now say that the action was undone.
        BranchFacts without = undo.branch;
        without.cause = undo.action;
        without.isUndo = true;
        without.parting = std::min(undo.at, now);
        m_branches.change(without);
    }
    m_redoStack.push_back({std::move(left), undo});
    m_lastUndo = undo;
}

void RunHistory::commitRedo(SessionCheckpoint left)
{
    const BranchFacts here = currentBranch();
    BranchFacts branch = m_redoStack.back().undo.branch;
    if (m_redoStack.back().undo.removesBranch) {
        branch.parent = here.id;
        m_branches.begin(std::move(left), std::move(branch));
    } else {
        branch.id = here.id;
        branch.parent = here.parent;
        branch.name = here.name;
        m_branches.change(branch);
    }
    m_redoStack.pop_back();
    if (canUndo())
        m_undoableActions.back().serial = ++m_lastSerial;
}

std::optional<RunSwitch::Undo> RunHistory::takeLastUndo()
{
    return std::exchange(m_lastUndo, std::nullopt);
}

std::optional<BranchArrival> RunHistory::takeBranchArrival()
{
    return std::exchange(m_pendingBranchArrival, std::nullopt);
}

void RunHistory::addToSnapshot(const Backend &backend, Snapshot &now)
{
    if (const Engine *engine = backend.engine()) {
        BranchFacts here = currentBranch();
        here.causeReplacement = causeReplacementOf(here, engine->recording(), engine->names());
        if (here.causeReplacement != currentBranch().causeReplacement)
            m_branches.change(here);
    }
    if (parentEndCheckpoint())
        addParentDiffToSnapshot(*backend.engine(), now);
    if (branchToRestore() != 0 && backend.can().repeats)
        now.lastAct = tr("delete the branch");
    else if (canUndo())
        now.lastAct = lastActionText(*backend.engine());
    if (canRedo())
        now.undoneAct = m_redoStack.back().undo.action;
    now.branches = branches();
    for (const Mark &mark : m_marks)
        now.marks.push_back(mark.checkpoint->timeline.frontier());
}

} // namespace flotilla
