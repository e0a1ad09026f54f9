// The part of RunHistory that deals with the parent branch: it compares the current branch with the
// parent, returns to the parent, and repeats the parent's later actions.

#include "session/action_repeater.h"
#include "session/branch_course.h"
#include "session/run_history.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla {

namespace {

RunPlace placeAfterLastAction(const Engine &engine)
{
    const Recording &done = engine.recording();
    return {done.size(), done.empty() ? Instant{} : done.back().at, 0};
}

/// Returns the place at which `child`, whose recording is `actions`, forked from its parent branch.
/// This is normally `lastCommon`, the last place that the two recordings share. But they may agree
/// for longer, if the child began by repeating an action of the parent. The time stored in `child`
/// is used then.
RunPlace beginningOfChild(const BranchFacts &child, const RunPlace &lastCommon,
                          const Recording &actions)
{
    return lastCommon.at > child.parting ? firstPlaceAt(child.parting, actions) : lastCommon;
}

} // namespace

BackendCheckpointPtr RunHistory::parentEndCheckpoint() const
{
    const SessionCheckpoint *end = m_branches.left(currentBranch().parent);
    return end != nullptr && end->backend->engine ? end->backend : nullptr;
}

void RunHistory::addParentDiffToSnapshot(const Engine &engine, Snapshot &now)
{
    if (!m_parentDiff)
        m_parentDiff.emplace(*parentEndCheckpoint(), engine);
    m_parentDiff->update(engine, now.timeline);
    now.behind = m_parentDiff->leftBehind();
    now.parting = beginningOfChild(currentBranch(), m_parentDiff->parting(), engine.recording());
    now.hasLaterActions = !now.hasUnplayedScript
                          && m_parentDiff->hasMissingActionFrom(placeAfterLastAction(engine).at);
}

BranchArrival RunHistory::arrivalFromChildBranch(int child, const Engine &live) const
{
    const BranchDiff diff(*m_branches.left(child)->backend, live);
    const RunPlace began =
        beginningOfChild(*branches()->find(child), diff.parting(), live.recording());
    return {pointOf(live.timeline(), live.recording().size(), began), diff.leftBehind()};
}

bool RunHistory::canRepeatAnAction(const BranchDiff &diff, Backend &backend,
                                   const Driver &driver) const
{
    const Engine &live = *backend.engine();
    const RunPlace start = placeAfterLastAction(live);
    if (!diff.hasMissingActionFrom(start.at))
        return false;
    const auto from = stateAt(start, backend, driver);
    if (!from)
        return false;
    ActionRepeater repeater(parentEndCheckpoint(), diff, currentBranch(), live, from->driver);
    PureEngine simulation(*from->backend->engine);
    for (bool goesOn = simulation.start().ok(); goesOn && repeater.report().repeatedCount == 0;)
        goesOn = repeater.playNext(simulation);
    return repeater.report().repeatedCount > 0;
}

Result<BranchComparisonPtr> RunHistory::comparisonWithParent(int id, Backend &backend,
                                                             const Driver &driver) const
{
    const auto endOf = [&](int which) -> Result<SessionCheckpoint> {
        if (const SessionCheckpoint *left = m_branches.left(which))
            return *left;
        return currentState(backend, driver);
    };
    const BranchFacts &branch = *branches()->find(id);
    const auto end = endOf(id);
    const auto parent = end ? endOf(branch.parent) : end.error();
    if (!parent)
        return parent.error();
    const EngineState &ours = end->backend->engine->state;
    const EngineState &theirs = parent->backend->engine->state;
    const RunPlace lastCommon = lastCommonPlace(ours.recording, ours.names, ours.place(),
                                                theirs.recording, theirs.names, theirs.place());
    const RunPlace began = beginningOfChild(branch, lastCommon, ours.recording);
    auto state = end->backend->earlierCheckpoints.stateAt(began, ours.recording);
    if (!state)
        return state.error();
    auto start = std::make_shared<BackendCheckpoint>();
    start->engine = std::make_shared<const EngineCheckpoint>(*std::move(state));
    const bool canRepeatMore =
        id == m_branches.current()
        && canRepeatAnAction(BranchDiff(*parent->backend, *backend.engine()), backend, driver);
    return std::make_shared<const BranchComparison>(
        std::make_shared<const SessionCheckpoint>(
            SessionCheckpoint{std::move(start), end->driver.rewoundTo(began)}),
        parent->backend, end->backend, canRepeatMore);
}

bool RunHistory::hasOwnSettingAmong(std::size_t actionCount, const Engine &live) const
{
    const BackendCheckpointPtr parent = parentEndCheckpoint();
    if (!parent)
        return false;
    const BranchDiff diff(*parent, live);
    return std::ranges::any_of(diff.liveOnlyActionIndexes(), [&](std::size_t index) {
        return index < actionCount && kindOf(live.recording()[index].action) == ActionKind::Setting;
    });
}

Result<RunSwitch> RunHistory::planRepeat(Backend &backend, const Driver &driver,
                                         const BranchPoint &shown) const
{
    const BackendCheckpointPtr parent = parentEndCheckpoint();
    const Engine &engine = *backend.engine();
    const RunPlace start = placeAfterLastAction(engine);
    const auto from = stateAt(start, backend, driver);
    if (!from)
        return from.error();
    ActionRepeater repeater(parent, BranchDiff(*parent, engine), currentBranch(), engine,
                            from->driver);
    const auto end = backend.simulate(
        *from->backend, [&](Engine &simulation) { return repeater.playNext(simulation); });
    if (!end)
        return end.error();
    const Timeline &timeline = (*end)->timeline;
    const std::size_t added = (*end)->engine->state.recording.size() - start.actions;
    const auto first = added > 0 ? pointBefore(timeline, added) : std::nullopt;
    const bool isUnchanged = first && !(*first < shown);
    BranchArrival arrival{isUnchanged ? shown : BranchPoint{timeline.lastUpTo(shown.at), shown.at},
                          repeater.report()};
    return RunSwitch{{*end, repeater.driver(), m_undoableActions},
                     RunSwitch::Repeat{start.actions, std::move(arrival)}};
}

} // namespace flotilla
