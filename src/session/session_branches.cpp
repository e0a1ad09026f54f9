#include "session/session.h"

#include "model/story/run_story.h"
#include "session/player/found_run.h"
#include "session/session_run.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Tries `action` in the reference simulation, so that no branch is created for an action that the
/// engine would refuse without recording it.
Result<Done> tryInSimulation(const Action &action, const EngineCheckpoint &checkpoint)
{
    PureEngine there(checkpoint);
    auto done = there.start();
    const std::size_t before = there.recording().size();
    if (done)
        if (const auto acted = there.act(action); !acted && there.recording().size() == before)
            return acted.error();
    return done;
}

BranchFacts branchFactsFor(const Action &action, const Engine &engine, Instant at)
{
    BranchFacts facts;
    facts.cause = QString::fromStdString(actionText(action, engine.names()));
    facts.parting = at;
    return facts;
}

/// Fills in what `reruns` need to know of the original run, which has the `timeline` and the
/// actions `done`. The reruns begin before the action with the index `first`.
void addOriginalCourse(Reruns &reruns, const Timeline &timeline, const Recording &done,
                       std::size_t first)
{
    const Wait &wait = reruns.wait;
    const auto actionsUpTo = [&](std::uint64_t moment) {
        return placeOf(timeline, done.size(), {moment, timeline.moment(moment).at}).actions;
    };
    const std::size_t during = actionsUpTo(wait.end.value_or(timeline.end() - 1));
    std::size_t repeated = during;
    const RunStory &story = timeline.story();
    if (const std::size_t vacancy = wait.client.isClient() ? 0 : story.reignIndexAt(wait.cause);
        vacancy > 0) {
        reruns.reignBefore = story.reigns()[vacancy - 1];
        const Reign &after = story.reigns()[story.reignIndexAt(wait.end.value_or(wait.cause))];
        if (after.leader == reruns.reignBefore.leader && after.term == reruns.reignBefore.term)
            repeated = actionsUpTo(timeline.lastUpTo(after.from));
    }
    for (std::size_t i = first; i < repeated; ++i) {
        if (std::holds_alternative<act::Set>(done[i].action)) {
            reruns.areSettingsUnchanged = reruns.areSettingsUnchanged && i >= during;
        } else if (!std::holds_alternative<act::Reseed>(done[i].action)) {
            reruns.actions.push_back(done[i]);
            reruns.actionCountAfterWait += i >= during ? 1 : 0;
        }
    }
}

} // namespace

void Session::storeBranches(SessionRun &run) const
{
    if (run.isInteractive || m_nextSnapshotSignal == SnapshotSignal::Branched)
        (void)run.backend->handle(request::StoreBranches{run.history.branches()});
}

bool Session::switchTo(SessionRun &run, const Result<RunSwitch> &plan)
{
    setPlaying(false);
    auto left = plan ? run.history.currentState(*run.backend, run.driver) : plan.error();
    const auto restored = left ? run.backend->restore(*plan->target.backend) : left.error();
    if (!restored) {
        reportRefusal(restored.error());
        return false;
    }
    run.driver = plan->target.driver;
    run.clicks.clear(std::holds_alternative<RunSwitch::Redo>(plan->kind));
    run.history.commit(*plan, *std::move(left), *run.backend);
    m_nextSnapshotSignal = SnapshotSignal::Branched;
    // etcd is still restarting its members at this point. For such a back end, beginRun() is called
    // when it emits started().
    if (backend() != nullptr)
        beginRun(run);
    return true;
}

void Session::refuseBranching(const SessionRun &run)
{
    Q_EMIT refused(run.can().marks
                       ? tr("This cluster cannot continue from the history. Press “Live” to act on "
                            "the live cluster, or go back to a mark in the panel “Terminal”.")
                       : tr("This cluster cannot continue from the history. Press “Live” to act on "
                            "the live cluster."));
}

void Session::undo()
{
    postForCurrentRun([this](SessionRun &run) {
        // If the last click still waits for a locked file, it is enough to drop it from the queue.
        if (run.waitsForLockedFile() && !run.clicks.isEmpty())
            run.clicks.dropLastClick();
        else if (run.history.undoDeletion())
            storeBranches(run);
        else if (run.history.canUndo())
            switchTo(run, run.history.planUndo(*run.backend, run.driver));
    });
}

void Session::redo()
{
    postForCurrentRun([this](SessionRun &run) {
        if (run.history.redoDeletion())
            storeBranches(run);
        else if (run.history.canRedo())
            switchTo(run, run.history.planRedo());
    });
}

void Session::branchAt(const BranchPoint &point, const Action &action, bool plays)
{
    postForCurrentRun([this, point, action, plays](SessionRun &run) {
        // A back end that cannot even crash a server is read-only. Pass the action on, so that the
        // back end refuses it with its own message.
        if (!run.can().takes(act::Crash{}))
            return act(action);
        // Mark the click as refused, so that an early return drops its remaining actions. On
        // success, clicks.add() below clears the mark.
        run.clicks.refuseClick();
        if (!run.can().repeats)
            return refuseBranching(run);
        setPlaying(false);
        const Engine &engine = *run.backend->engine();
        const Timeline timeline = run.backend->timeline();
        if (point.moment < timeline.first() || point.moment >= timeline.end())
            return; // The point is not in the current timeline.
        const RunPlace place = placeOf(timeline, engine.recording().size(), point);
        const auto there = run.history.stateAt(place, *run.backend, run.driver);
        if (const auto tried =
                there ? tryInSimulation(action, *there->backend->engine) : there.error();
            !tried)
            return reportRefusal(tried.error());
        if (!switchTo(run,
                      run.history.planBranch(*there, branchFactsFor(action, engine, place.at))))
            return;
        run.clicks.add(action);
        setPlaying(plays);
        applyQueuedActions(run);
    });
}

void Session::takeCheckpoint()
{
    postForCurrentRun([this](SessionRun &run) {
        if (!run.can().repeats)
            return refuseBranching(run);
        auto checkpoint =
            run.history.stateAt(run.backend->engine()->place(), *run.backend, run.driver);
        if (!checkpoint)
            return reportRefusal(checkpoint.error());
        Q_EMIT checkpointTaken(std::make_shared<const SessionCheckpoint>(*std::move(checkpoint)));
    });
}

void Session::prepareReruns(const Wait &wait)
{
    postForCurrentRun([this, wait](SessionRun &run) {
        const Timeline timeline = run.backend->timeline();
        const std::uint64_t last = wait.end.value_or(timeline.end() - 1);
        if (!run.can().repeats || wait.cause < timeline.first()
            || std::max(wait.cause, last) >= timeline.end())
            return; // The wait cannot be replayed, or is not in the current timeline.
        const Recording &done = run.backend->engine()->recording();
        RunPlace start = placeOf(timeline, done.size(), {wait.cause, wait.from});
        // If the wait began with an action that sends a command, start the reruns just before
        // it. The action sends the first message, and thereby draws its random delay.
        const bool isSent = wait.client.isClient() && start.actions > 0
                            && timeline.moment(wait.cause).marks.contains(Mark::Act)
                            && kindOf(done[start.actions - 1].action) == ActionKind::Command;
        if (isSent)
            start.turnsFirst = done[--start.actions].turnsFirst;
        auto from = run.history.stateAt(start, *run.backend, run.driver);
        if (!from)
            return reportRefusal(from.error());
        const EngineState &state = from->backend->engine->state;
        Reruns reruns{
            wait, from->backend->engine, {state.options, state.links.commonTraits()}, isSent, true,
            {}};
        addOriginalCourse(reruns, timeline, done, start.actions);
        Q_EMIT rerunsPrepared(
            {std::make_shared<const SessionCheckpoint>(*std::move(from)), reruns, timeline.names(),
             run.history.hasOwnSettingAmong(start.actions, *run.backend->engine())});
    });
}

void Session::prepareComparison(int id)
{
    postForCurrentRun([this, id](SessionRun &run) {
        const Branches &branches = *run.history.branches();
        const BranchFacts *branch = branches.find(id);
        if (!run.can().repeats || branch == nullptr || branches.find(branch->parent) == nullptr)
            return;
        const auto comparison = run.history.comparisonWithParent(id, *run.backend, run.driver);
        if (!comparison)
            return reportRefusal(comparison.error());
        Q_EMIT comparisonPrepared(*comparison);
    });
}

ScriptedBranch SessionReruns::branch(const RerunSettings &with, std::size_t run,
                                     const QString &name) const
{
    PureEngine engine(*reruns.startCheckpoint);
    const RunPlace before = engine.place();
    if (engine.start())
        reruns.play(engine, with, run);
    return {from, scriptOfActions(engine, before, engine.now()), name,
            reruns.wait.from + Duration{1}};
}

void Session::playBranch(const ScriptedBranch &branch)
{
    postForCurrentRun([this, branch](SessionRun &run) {
        if (!run.can().repeats)
            return refuseBranching(run);
        BranchFacts facts;
        facts.name = branch.name;
        const BranchFacts &here = run.history.currentBranch();
        facts.own = here.own != 0 ? here.own : here.id;
        facts.parting = branch.from->backend->engine->state.place().at;
        if (!switchTo(run, run.history.planBranch(*branch.from, std::move(facts))))
            return;
        run.driver = Driver(Runner(branch.script, *run.backend));
        playScriptTo(run, branch.playTo);
    });
}

void Session::goToBranch(int id)
{
    postForCurrentRun([this, id](SessionRun &run) {
        if (!run.history.hasOtherBranch(id))
            return;
        if (!run.can().repeats)
            return refuseBranching(run);
        switchTo(run, run.history.planGoToBranch(id, false));
    });
}

void Session::returnToParent()
{
    postForCurrentRun([this](SessionRun &run) {
        if (run.history.parentEndCheckpoint())
            switchTo(run, run.history.planGoToBranch(run.history.currentBranch().parent, true));
    });
}

void Session::repeatLaterActions(const BranchPoint &shown)
{
    postForCurrentRun([this, shown](SessionRun &run) {
        if (!run.history.parentEndCheckpoint())
            return;
        const auto plan = run.history.planRepeat(*run.backend, run.driver, shown);
        if (plan) {
            const auto &report =
                std::get<RepeatReport>(std::get<RunSwitch::Repeat>(plan->kind).arrival.how);
            if (report.repeatedCount == 0)
                return Q_EMIT nothingRepeated(report);
        }
        switchTo(run, plan);
    });
}

void Session::removeBranch(int id)
{
    postForCurrentRun([this, id](SessionRun &run) {
        if (!run.history.removeBranch(id))
            Q_EMIT refused(tr("The current branch and the branches it started from cannot be "
                              "deleted. Switch to another branch first."));
        storeBranches(run);
    });
}

void Session::setBranchDeleted(int id, bool isDeleted)
{
    postForCurrentRun([this, id, isDeleted](SessionRun &run) {
        run.history.setBranchDeleted(id, isDeleted);
        storeBranches(run);
    });
}

void Session::nameBranch(int id, const QString &name)
{
    postForCurrentRun([this, id, name](SessionRun &run) {
        run.history.nameBranch(id, name);
        storeBranches(run);
    });
}

void Session::keepMark()
{
    postForCurrentRun([this](SessionRun &run) {
        // Stop the run's clock, so that no run time passes while the state is copied.
        run.backend->setSpeed(0);
        const auto checkpoint = run.backend->checkpoint({});
        if (!checkpoint)
            return reportRefusal(checkpoint.error());
        run.history.addMark(*checkpoint);
    });
}

void Session::goBackToMark(int mark)
{
    postForCurrentRun([this, mark](SessionRun &run) {
        if (const auto plan = run.history.planBranchAtMark(mark))
            switchTo(run, *plan);
    });
}

RunPlace placeOfCheckpoint(const SessionCheckpoint &checkpoint)
{
    return checkpoint.backend->engine->state.place();
}

CheckpointPtr engineStateOf(const SessionCheckpoint &from)
{
    return from.backend->engine;
}

} // namespace flotilla
