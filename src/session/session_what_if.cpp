// A branch and its parent: what stays behind, the way back, and repeating later actions.

#include "session/action_repeater.h"
#include "session/session.h"
#include "session/session_run.h"

namespace flotilla {

namespace {

const BranchFacts &currentBranchOf(const SessionRun &run)
{
    return *run.branches.facts()->find(run.branches.current());
}

/// Returns nullptr in the original run, and without Capabilities::repeats.
BackendCheckpointPtr endOfParent(const SessionRun &run)
{
    const SessionCheckpoint *end = run.branches.left(currentBranchOf(run).parent);
    return end != nullptr && run.can().repeats ? end->backend : nullptr;
}

RunPlace placeAfterLastAction(const Engine &engine)
{
    const Recording &done = engine.recording();
    return {done.size(), done.empty() ? Instant{} : done.back().at, 0};
}

/// A child may have begun with the very action that its parent has there.
RunPlace beginningOfChild(const BranchFacts &child, const BranchGap &gap, const Engine &live)
{
    return gap.parting().at > child.parting ? firstPlaceAt(child.parting, live.recording())
                                            : gap.parting();
}

} // namespace

void Session::reportGap(SessionRun &run, Snapshot &now)
{
    const BackendCheckpointPtr parent = endOfParent(run);
    if (!parent)
        return;
    const Engine &engine = *run.backend->engine();
    if (!run.gap)
        run.gap.emplace(*parent, engine);
    run.gap->follow(engine, now.timeline);
    now.behind = run.gap->behind();
    now.parting = beginningOfChild(currentBranchOf(run), *run.gap, engine);
    now.hasLaterActions =
        !now.hasUnplayedScript && run.gap->hasActionFrom(placeAfterLastAction(engine).at);
}

void Session::returnToParent()
{
    withRun([this](SessionRun &run) {
        const BranchFacts child = currentBranchOf(run);
        if (!endOfParent(run) || !enterBranch(run, child.parent))
            return;
        const Engine &engine = *run.backend->engine();
        const BranchGap gap(*run.branches.left(child.id)->backend, engine);
        const RunPlace began = beginningOfChild(child, gap, engine);
        run.arrival = {pointOf(engine.timeline(), engine.recording().size(), began), gap.behind()};
    });
}

void Session::repeatLaterActions(const BranchPoint &shown)
{
    withRun([this, shown](SessionRun &run) {
        const BackendCheckpointPtr parent = endOfParent(run);
        if (!parent)
            return;
        const Engine &engine = *run.backend->engine();
        const RunPlace start = placeAfterLastAction(engine);
        const auto from = checkpointOf(run, start);
        if (!from)
            return refuse(from.error());
        ActionRepeater repeater(parent, BranchGap(*parent, engine), currentBranchOf(run), engine,
                                run.driver);
        const auto end = run.backend->simulate(
            *from->backend, [&](Engine &simulation) { return repeater.playNext(simulation); });
        if (!end)
            return refuse(end.error());
        if (repeater.report().repeated == 0)
            return Q_EMIT nothingRepeated(repeater.report());
        auto before = switchTo(run, {*end, repeater.driver(), run.userActions});
        if (!before)
            return;
        run.userActions.push_back(
            {start.actions, {}, std::make_shared<const SessionCheckpoint>(*std::move(before))});
        run.undone.clear();
        beginRun(run);
        const Timeline &timeline = (*end)->timeline;
        const auto first =
            pointBefore(timeline, (*end)->engine->state.recording.size() - start.actions);
        const bool isUnchanged = first && !(*first < shown);
        run.arrival = {isUnchanged ? shown : BranchPoint{timeline.lastUpTo(shown.at), shown.at},
                       repeater.report()};
    });
}

} // namespace flotilla
