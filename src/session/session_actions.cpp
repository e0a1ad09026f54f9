// The part of Session that applies the user's actions and reports the outcomes of their membership
// changes.

#include "explain/action_words.h"
#include "session/session.h"
#include "session/session_run.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the server that receives a membership change: the one that a `reconfig` names, or else
/// the leader. Returns nullptr if a leader is needed and there is none.
const ServerView *leaderAskedBy(const Action &action, const std::vector<ServerView> &servers)
{
    const auto *reconfig = std::get_if<act::Reconfig>(&action);
    return reconfig != nullptr ? &servers[reconfig->server.value] : leaderAmong(servers);
}

} // namespace

void Session::act(const Action &action)
{
    queueClick(action);
}

void Session::addVoter(const QString &name)
{
    queueClick(ClickQueue::AddVoterRequest{name.toStdString()});
}

void Session::joinNextAction()
{
    post([this] {
        if (m_run)
            m_run->clicks.joinNextToLastClick();
    });
}

void Session::queueClick(const ClickQueue::Item &item)
{
    post([this, item] {
        if (m_run)
            m_run->clicks.add(item);
        if (backend() != nullptr)
            applyQueuedActions(*m_run);
        update();
    });
}

void Session::applyQueuedActions(SessionRun &run)
{
    while (!run.clicks.isEmpty() && run.backend->phase() != Backend::Phase::Busy) {
        const ClickQueue::Item item = run.clicks.take();
        if (const auto *action = std::get_if<Action>(&item))
            applyAction(run, *action, run.driver);
        else
            requestVoter(run, std::get<ClickQueue::AddVoterRequest>(item).name);
    }
}

void Session::requestVoter(SessionRun &run, const std::string &name)
{
    const std::vector<ServerView> &servers = run.backend->state().servers;
    const auto server = std::ranges::find(servers, name, &ServerView::name);
    // The same click may first have tried to create or restart the server. If that was refused, the
    // server is missing or down, so give up. But it is normal for an etcd member to be down here,
    // because it starts only after it has been added to the cluster.
    if (server == servers.end() || (!server->up && !server->traits.startsAfterAdding))
        return;
    const Driver before = run.driver;
    MemberChanges &members = run.driver.members();
    members.cancelServerStops(only(server->id));
    members.request(MemberChange::adding(server->id), {},
                    run.clicks.hasUndoPoint() ? MemberChanges::Origin::PartOfClick
                                              : MemberChanges::Origin::WholeClick,
                    *run.backend);
    run.dropForecast();
    if (const auto action = members.dueAction(*run.backend))
        applyAction(run, *action, before);
}

void Session::applyAction(SessionRun &run, const Action &action, const Driver &driverForUndo)
{
    run.aheadFrom.reset();
    const Engine *engine = run.backend->engine();
    if (const auto why = engine != nullptr ? engine->whyIgnored(action) : std::nullopt)
        return refuseAction(run, action, *why);
    const auto recorded = [engine] { return engine != nullptr ? engine->recording().size() : 0; };
    const UserAction undo{recorded(), std::make_shared<const Driver>(driverForUndo)};
    const std::vector<ServerView> &servers = run.backend->state().servers;
    const auto change = run.isInteractive ? MemberChange::of(action, servers) : std::nullopt;
    const ServerView *asked = change ? leaderAskedBy(action, servers) : nullptr;
    // Copy the leader's state before the action changes it.
    const auto leader = asked != nullptr ? std::optional(*asked) : std::nullopt;
    if (run.isInteractive)
        run.resyncStepClock();
    const std::size_t stepsBefore = run.backend->timeline().story().stepCount();
    const auto done = run.backend->applyAs(Author::User, action);
    // Only an action that the engine has recorded can be undone.
    if (recorded() > undo.recordingIndex && run.clicks.claimUndoPoint())
        run.history.addAction(undo);
    // While a script plays, it is up to the script to stop the servers that a change removes.
    if (done && change && leader)
        run.driver.members().trackSentChange(
            *change, run.driver.script() != nullptr ? NodeSet() : change->leaving, *leader,
            *run.backend);
    const bool isFatal = !done && done.error().fault == Fault::Environment && !startsServer(action);
    if (!done && !isFatal)
        refuseAction(run, action, done.error());
    // A lesson may want time to run now to show the effect, for example because the action solves
    // its task.
    if ((done || recorded() > undo.recordingIndex) && run.driver.takeAction(*run.backend))
        setPlaying(true);
    handleAdvanceResult(run, isFatal ? Result<Done>(done.error()) : Done{});
    // An action ends the story step that Step is playing, because it counts as a step of its own.
    if (m_isPlayingOneStoryStep)
        setPlaying(false);
    if (!m_isPlaying)
        m_pacer.restart();
    showActionCaption(run, action, stepsBefore);
}

void Session::refuseAction(SessionRun &run, const Action &action, const Error &error)
{
    const auto *restart = std::get_if<act::Restart>(&action);
    const auto isStillDown = [&](const ServerView &server) {
        return restart != nullptr && !server.up
               && (restart->servers.empty() || std::ranges::contains(restart->servers, server.id));
    };
    const auto &servers = run.backend->state().servers;
    const auto down = std::ranges::find_if(servers, isStillDown);
    const bool isKeptDown = down != servers.end() && run.can().takes(act::Rebuild{})
                            && run.backend->phase() != Backend::Phase::Broken;
    QString why = QString::fromStdString(error.message);
    const Names &names = run.backend->state().names;
    const auto isKnown = [&](NodeId id) { return !names.of(id).empty(); };
    if (run.isInteractive && run.can().repeats && std::ranges::all_of(namedIn(action), isKnown)) {
        const std::string line = actionText(action, names);
        why = QString::fromStdString(refusalReason(line, error.message));
        if (!isKeptDown)
            why = tr("You cannot %1: %2").arg(QString::fromStdString(actionWords(line)), why);
    }
    if (isKeptDown)
        Q_EMIT staysDown(down->id, QString::fromStdString(down->name), why);
    else
        Q_EMIT refused(why);
}

void Session::handleMemberChangeOutcomes(SessionRun &run)
{
    using Kind = MemberChangeOutcome::Kind;
    for (const MemberChangeOutcome &outcome : run.driver.members().takeOutcomes()) {
        if (outcome.kind == Kind::Lost || outcome.kind == Kind::Blocked)
            Q_EMIT memberChangeFailed(outcome, run.backend->state().names);
        // The change had to wait until a leader could accept it, so its click has recorded no
        // action until now. Add the Undo entry for that click. Skip this while a script plays,
        // because an Undo would end the script.
        if (outcome.kind == Kind::Sent && outcome.origin == MemberChanges::Origin::WholeClick
            && run.can().repeats && run.driver.script() == nullptr)
            run.history.addAction({outcome.actionIndex, {}});
    }
}

} // namespace flotilla
