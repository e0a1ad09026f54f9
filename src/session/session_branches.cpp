#include "session/session.h"

#include "session/player/found_run.h"
#include "session/session_run.h"
#include "sim/pure_engine.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

namespace {

/// Applies an action in the reference simulation, so that no branch is made for one that is refused.
Result<Done> tryOut(const Action &action, const EngineCheckpoint &checkpoint)
{
    PureEngine there(checkpoint);
    auto done = there.start();
    const std::size_t before = there.recording().size();
    if (done)
        if (const auto acted = there.act(action); !acted && there.recording().size() == before)
            return acted.error();
    return done;
}

BranchFacts branchFor(const Action &action, const Engine &engine, Instant at)
{
    BranchFacts facts;
    facts.cause = QString::fromStdString(actionText(action, engine.names()));
    facts.parting = at;
    return facts;
}

/// True if the branch has started with the action at this place of its recording.
bool isCauseOf(const BranchFacts &branch, const Engine &engine, std::size_t place)
{
    const auto fits = [&](std::size_t at) {
        const RecordedAction &recorded = engine.recording()[at];
        return recorded.at == branch.parting
               && branchFor(recorded.action, engine, recorded.at).cause == branch.cause;
    };
    return branch.parent != 0 && !branch.isUndo && fits(place) && (place == 0 || !fits(place - 1));
}

/// Returns the action that names the click at a place. Its first action may only prepare that one.
const Action &purposeOfClick(const Recording &done, std::size_t place)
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

} // namespace

/// An earlier checkpoint has no script and no autopilot.
Result<SessionCheckpoint> Session::checkpointOf(SessionRun &run, std::optional<RunPlace> earlier)
{
    auto state = run.backend->checkpoint(earlier);
    if (!state)
        return state.error();
    SessionCheckpoint checkpoint{*std::move(state), earlier ? Driver() : run.driver};
    std::ranges::copy_if(
        run.userActions, std::back_inserter(checkpoint.userActions),
        [&](const UserAction &action) { return !earlier || action.place < earlier->actions; });
    return checkpoint;
}

void Session::storeBranches(SessionRun &run)
{
    if (run.isInteractive)
        (void)run.backend->handle(request::StoreBranches{run.branches.facts()});
}

std::optional<SessionCheckpoint> Session::switchTo(SessionRun &run, const SessionCheckpoint &to)
{
    setPlaying(false);
    // A branch that cannot be repeated can still be looked at.
    auto history = std::make_shared<BackendCheckpoint>();
    history->timeline = run.backend->timeline();
    auto left = run.can().repeats ? checkpointOf(run, {}) : SessionCheckpoint{std::move(history)};
    if (const auto restored = left ? run.backend->restore(*to.backend) : left.error(); !restored) {
        refuse(restored.error());
        return std::nullopt;
    }
    run.driver = to.driver;
    run.userActions = to.userActions;
    run.actions.clear();
    run.hasClickUndo = false;
    m_next = Next::Branched;
    return *std::move(left);
}

bool Session::beginBranch(SessionRun &run, const SessionCheckpoint &from, BranchFacts facts)
{
    if (run.branches.isFull()) {
        setPlaying(false);
        Q_EMIT refused(
            tr("A run can have at most %1 branches. Delete a branch first.").arg(Branches::kMost));
        return false;
    }
    auto left = switchTo(run, from);
    if (!left)
        return false;
    run.branches.begin(*std::move(left), std::move(facts));
    run.undone.clear();
    if (backend())
        beginRun(run);
    return true;
}

void Session::refuseHistory(const SessionRun &run)
{
    Q_EMIT refused(run.can().marks
                       ? tr("This cluster cannot continue from the history. Press “Live” to act on "
                            "the live cluster, or go back to a mark in the panel “Terminal”.")
                       : tr("This cluster cannot continue from the history. Press “Live” to act on "
                            "the live cluster."));
}

QString Session::lastActOf(const SessionRun &run)
{
    const UserAction &last = run.userActions.back();
    if (last.beforeRepeat)
        return tr("repeat your later actions");
    const Engine &engine = *run.backend->engine();
    return QString::fromStdString(
        actionText(purposeOfClick(engine.recording(), last.place), engine.names()));
}

void Session::undo()
{
    withRun([this](SessionRun &run) {
        if (run.waitsForFiles() && !run.actions.empty()) { // the last click has not happened yet
            for (bool isJoined = true; isJoined && !run.actions.empty(); run.actions.pop_back())
                isJoined = run.actions.back().second;
            return;
        }
        if (run.userActions.empty())
            return;
        const Engine &engine = *run.backend->engine();
        const UserAction last = run.userActions.back();
        const RecordedAction undone = engine.recording()[last.place];
        const QString line = lastActOf(run);
        const BranchFacts here = *run.branches.facts()->find(run.branches.current());
        const bool isInherited = here.parent != 0 && undone.at < here.parting;
        const bool isCause = !last.beforeRepeat && isCauseOf(here, engine, last.place);
        const bool endsBranch = isCause && here.name.isEmpty()
                                && run.branches.facts()->withChildren(here.id).size() == 1;
        auto before = endsBranch ? *run.branches.left(here.parent)
                      : last.beforeRepeat
                          ? *last.beforeRepeat
                          : checkpointOf(run, RunPlace{last.place, undone.at, undone.turnsFirst});
        if (!before)
            return refuse(before.error());
        if (last.driver && !endsBranch)
            before->driver = *last.driver;
        const auto point =
            pointBefore(run.backend->timeline(), engine.recording().size() - last.place);
        std::size_t commands = 0;
        for (std::size_t i = last.place; i < engine.recording().size(); ++i)
            if (!last.beforeRepeat && engine.recording()[i].at == undone.at
                && std::holds_alternative<act::Submit>(engine.recording()[i].action))
                ++commands;
        auto left = switchTo(run, *before);
        if (!left)
            return;
        if (endsBranch) {
            run.branches.goTo(here.parent, *left);
            run.branches.remove(here.id);
        } else if (isCause || isInherited) { // its title would name an action that it has lost
            BranchFacts without = here;
            without.cause = line;
            without.isUndo = true;
            without.parting = std::min(undone.at, run.now());
            run.branches.change(without);
        }
        run.undone.push_back(
            {*std::move(left), here, line, endsBranch, point, commands > 1 ? commands - 1 : 0});
        beginRun(run);
    });
}

void Session::redo()
{
    withRun([this](SessionRun &run) {
        if (run.undone.empty())
            return;
        auto left = switchTo(run, run.undone.back().state);
        if (!left)
            return;
        BranchFacts branch = run.undone.back().branch;
        if (run.undone.back().hasEndedBranch) {
            branch.parent = run.branches.current();
            run.branches.begin(*std::move(left), std::move(branch));
        } else {
            const BranchFacts &here = *run.branches.facts()->find(run.branches.current());
            branch.id = here.id;
            branch.parent = here.parent;
            branch.name = here.name;
            run.branches.change(branch);
        }
        run.undone.pop_back();
        run.hasClickUndo = true; // the rest of that click may be yet to come
        beginRun(run);
    });
}

void Session::branchAt(const BranchPoint &point, const Action &action, bool plays)
{
    withRun([this, point, action, plays](SessionRun &run) {
        if (!run.can().takes(act::Crash{})) // the back end says why
            return act(action);
        run.isClickRefused = true;
        if (!run.can().repeats)
            return refuseHistory(run);
        setPlaying(false);
        const Engine &engine = *run.backend->engine();
        const Timeline timeline = run.backend->timeline();
        if (point.moment < timeline.first() || point.moment >= timeline.end())
            return; // of an earlier run
        const RunPlace place = placeOf(timeline, engine.recording().size(), point);
        const auto there = checkpointOf(run, place);
        if (const auto tried = there ? tryOut(action, *there->backend->engine) : there.error();
            !tried)
            return refuse(tried.error());
        if (!beginBranch(run, *there, branchFor(action, engine, place.at)))
            return;
        run.isClickRefused = false;
        run.actions.emplace_back(action, false);
        setPlaying(plays);
        applyActions(run);
    });
}

void Session::takeCheckpoint()
{
    withRun([this](SessionRun &run) {
        if (!run.can().repeats)
            return refuseHistory(run);
        auto checkpoint = checkpointOf(run, run.backend->engine()->place());
        if (!checkpoint)
            return refuse(checkpoint.error());
        Q_EMIT checkpointTaken(std::make_shared<const SessionCheckpoint>(*std::move(checkpoint)));
    });
}

void Session::prepareReruns(const Wait &wait)
{
    withRun([this, wait](SessionRun &run) {
        const Timeline timeline = run.backend->timeline();
        const std::uint64_t last = wait.end.value_or(timeline.end() - 1);
        if (!run.can().repeats || wait.cause < timeline.first()
            || std::max(wait.cause, last) >= timeline.end())
            return; // of an earlier run
        const Recording &done = run.backend->engine()->recording();
        RunPlace start = placeOf(timeline, done.size(), {wait.cause, wait.from});
        // The delay of a command's first message is drawn when it is sent.
        const bool isSent = wait.client.isClient() && start.actions > 0
                            && timeline.moment(wait.cause).marks.contains(Mark::Act)
                            && std::holds_alternative<act::Submit>(done[start.actions - 1].action);
        if (isSent)
            start.turnsFirst = done[--start.actions].turnsFirst;
        auto from = checkpointOf(run, start);
        if (!from)
            return refuse(from.error());
        const EngineState &state = from->backend->engine->state;
        Reruns reruns{
            wait, from->backend->engine, {state.options, state.links.commonTraits()}, isSent, true,
            {}};
        const RunPlace end = placeOf(timeline, done.size(), {last, timeline.moment(last).at});
        for (std::size_t i = start.actions; i < end.actions; ++i)
            if (std::holds_alternative<act::Set>(done[i].action))
                reruns.keptSettings = false;
            else if (!std::holds_alternative<act::Reseed>(done[i].action))
                reruns.actions.push_back(done[i]);
        Q_EMIT rerunsPrepared({std::make_shared<const SessionCheckpoint>(*std::move(from)), reruns,
                               timeline.names()});
    });
}

ScriptedBranch SessionReruns::branch(const RerunSettings &with, std::size_t run,
                                     const QString &name) const
{
    PureEngine engine(*reruns.from);
    const std::size_t before = engine.recording().size();
    if (engine.start())
        reruns.play(engine, with, run);
    return {from, scriptOfActions(engine, before, engine.now()), name,
            reruns.wait.from + Duration{1}};
}

void Session::playBranch(const ScriptedBranch &branch)
{
    withRun([this, branch](SessionRun &run) {
        if (!run.can().repeats)
            return refuseHistory(run);
        BranchFacts facts;
        facts.name = branch.name;
        const BranchFacts &here = *run.branches.facts()->find(run.branches.current());
        facts.own = here.own != 0 ? here.own : here.id;
        facts.parting = branch.from->backend->engine->state.place().at;
        if (!beginBranch(run, *branch.from, std::move(facts)))
            return;
        run.driver = Driver(Runner(branch.script, *run.backend));
        playTo(run, branch.playTo);
    });
}

bool Session::enterBranch(SessionRun &run, int id)
{
    auto left = switchTo(run, *run.branches.left(id));
    if (!left)
        return false;
    run.branches.goTo(id, *std::move(left));
    run.undone.clear();
    beginRun(run);
    return true;
}

void Session::goToBranch(int id)
{
    withRun([this, id](SessionRun &run) {
        if (!run.branches.left(id))
            return;
        if (!run.can().repeats)
            return refuseHistory(run);
        enterBranch(run, id);
    });
}

void Session::removeBranch(int id)
{
    withRun([this, id](SessionRun &run) {
        if (!run.branches.remove(id))
            Q_EMIT refused(tr("The current branch and the branches it started from cannot be "
                              "deleted. Switch to another branch first."));
        storeBranches(run);
    });
}

void Session::nameBranch(int id, const QString &name)
{
    withRun([id, name](SessionRun &run) {
        if (const BranchFacts *branch = run.branches.facts()->find(id)) {
            BranchFacts named = *branch;
            named.name = name.simplified();
            run.branches.change(named);
        }
        storeBranches(run);
    });
}

void Session::keepMark()
{
    withRun([this](SessionRun &run) {
        run.backend->setSpeed(0); // copying takes none of the run's time
        const auto checkpoint = run.backend->checkpoint({});
        if (!checkpoint)
            return refuse(checkpoint.error());
        run.marks.push_back({*checkpoint, run.branches.current()});
    });
}

void Session::goBackToMark(int mark)
{
    withRun([this, mark](SessionRun &run) {
        if (mark < 0 || mark >= std::ssize(run.marks))
            return;
        const auto &[checkpoint, branch] = run.marks[static_cast<std::size_t>(mark)];
        BranchFacts facts;
        facts.parent = run.branches.facts()->find(branch) ? branch : 1;
        facts.cause = tr("all members restart at mark %1").arg(mark + 1);
        facts.parting = checkpoint->timeline.frontier();
        beginBranch(run, {checkpoint}, std::move(facts));
    });
}

CheckpointPtr engineStateOf(const SessionCheckpoint &from)
{
    return from.backend->engine;
}

} // namespace flotilla
