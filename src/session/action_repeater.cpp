#include "session/action_repeater.h"

#include "core/key_value.h"
#include "explain/action_words.h"
#include "model/action_kinds.h"
#include "model/text/phrases.h"
#include "session/backend/engine_backend.h"
#include "session/branch_diff.h"
#include "session/click_actions.h"
#include "session/overwriting.h"
#include "sim/random/reruns.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Tries to translate the client ids in `action` from the parent branch to the live branch. The ids
/// can differ if one branch has added a client. Returns nothing if the result would not name the
/// same servers and clients. Ids in a message filter (Match) are translated, but not checked.
std::optional<Action> withClientIdsMapped(const Names &inBranch, const Action &action,
                                          const Names &inParent)
{
    const auto translate = [&](NodeId &id) {
        if (id.isClient())
            id = inBranch.find(inParent.of(id)).value_or(id);
    };
    Action moved = action;
    std::visit(
        [&](auto &one) {
            if constexpr (requires { one.client; })
                translate(one.client);
            if constexpr (requires { one.message; })
                translate(one.message.from);
            if constexpr (requires { one.from; }) {
                translate(one.from);
                translate(one.to);
            }
            if constexpr (requires { one.match; }) {
                std::ranges::for_each(one.match.from, translate);
                std::ranges::for_each(one.match.to, translate);
            }
            if constexpr (requires { one.groups; })
                for (auto &group : one.groups)
                    std::ranges::for_each(group, translate);
        },
        static_cast<AnyAct &>(moved));
    const auto isSame = [&](NodeId ours, NodeId theirs) {
        return inBranch.of(ours) == inParent.of(theirs);
    };
    return std::ranges::equal(namedIn(moved), namedIn(action), isSame) ? std::optional(moved)
                                                                       : std::nullopt;
}

RepeatReport::DescribedAction describedChange(const MemberChangeOutcome &outcome,
                                              const Engine &engine)
{
    return {outcome.requestedAt, outcome.change.words(engine.names())};
}

Role plainRoleOf(const ServerView &server)
{
    return seeksVotes(server.status.role) ? Role::Candidate : server.status.role;
}

/// Finds a server that `action` names, and whose role in `engine` differs from its role in
/// `parent`, the state of the parent branch. Servers that are down in either branch are ignored,
/// and a pre-candidate counts as a candidate. Among several such servers, one that leads in
/// `parent` is preferred.
std::optional<RepeatReport::RoleMismatch> roleMismatchIn(const Action &action, const Engine &engine,
                                                         const ClusterView &parent)
{
    std::optional<RepeatReport::RoleMismatch> found;
    for (const NodeId id : namedIn(action)) {
        const ServerView *inParent = id.isServer() ? parent.server(id) : nullptr;
        if (inParent == nullptr || !inParent->up || !engine.server(id).up)
            continue;
        const Role inBranch = plainRoleOf(engine.server(id));
        if (plainRoleOf(*inParent) != inBranch && (!found || inParent->leads()))
            found = {engine.now(), actionText(action, engine.names()), inParent->name,
                     plainRoleOf(*inParent), inBranch};
    }
    return found;
}

} // namespace

std::uint64_t ActionRepeater::SameTimeEventCounter::countBefore(const RunPlace &place,
                                                                const Recording &actions)
{
    if (std::exchange(m_countedUpTo.at, place.at) != place.at)
        m_countedUpTo.turnsFirst = 0;
    for (; m_countedUpTo.actions < place.actions; ++m_countedUpTo.actions)
        if (const RecordedAction &done = actions[m_countedUpTo.actions]; done.at == place.at)
            m_countedUpTo.turnsFirst += done.turnsFirst;
    return m_countedUpTo.turnsFirst + place.turnsFirst;
}

ActionRepeater::ActionRepeater(BackendCheckpointPtr parent, const BranchDiff &diff,
                               const BranchFacts &branch, const Engine &live, Driver driver)
    : m_parentCheckpoint(std::move(parent)), m_parentEndState(m_parentCheckpoint->engine->state),
      m_driver(std::move(driver)), m_endTime(std::max(m_parentEndState.now, live.now()))
{
    for (const std::size_t number : diff.liveOnlyActionIndexes())
        m_branchOnlyActions.push_back(live.recording()[number].action);
    for (const std::size_t number : diff.missingActionIndexes()) {
        const RecordedAction &done = m_parentEndState.recording[number];
        if (branch.isUndo && done.at == branch.parting
            && actionText(done.action, m_parentEndState.names) == branch.cause.toStdString()) {
            // The user has undone this action in the live branch, so do not bring it back.
            skip(number, SkipReason::OverwritesBranchSetting);
            continue;
        }
        m_actionsToRepeat.push_back(done);
        m_actionIndexesInParent.push_back(number);
    }
    prepareActions();
}

ActionRepeater::ActionRepeater(BackendCheckpointPtr parent, const RunPlace &from, Instant end,
                               Driver driver)
    : m_parentCheckpoint(std::move(parent)), m_parentEndState(m_parentCheckpoint->engine->state),
      m_driver(std::move(driver)), m_endTime(end), m_isRerun(true)
{
    for (std::size_t number = from.actions; number < m_parentEndState.recording.size(); ++number) {
        const RecordedAction &done = m_parentEndState.recording[number];
        if (std::holds_alternative<act::Reseed>(done.action))
            continue;
        m_actionsToRepeat.push_back(done);
        m_actionIndexesInParent.push_back(number);
    }
    prepareActions();
}

void ActionRepeater::prepareActions()
{
    m_pendingActions = m_actionsToRepeat;
    if (m_actionsToRepeat.empty())
        return;
    const Timeline &past = m_parentCheckpoint->timeline;
    const std::uint64_t earlier = past.lastUpTo(m_actionsToRepeat.front().at - Duration{1});
    past.forEachMarked(earlier + 1, past.end(), Mark::Act, [this](const Moment &moment) {
        m_parentActionMoments.push_back(moment.number);
    });
}

bool ActionRepeater::playNext(Engine &engine)
{
    if (playNextUpTo(engine, m_endTime))
        return true;
    finish(engine);
    return false;
}

bool ActionRepeater::playNextUpTo(Engine &engine, Instant until)
{
    advanceMemberChanges(engine);
    return replayNextStep(engine, m_pendingActions, until, [&](const RecordedAction &done) {
        repeat(engine,
               m_actionIndexesInParent[static_cast<std::size_t>(&done - m_actionsToRepeat.data())]);
    });
}

void ActionRepeater::repeat(Engine &engine, std::size_t number)
{
    const RecordedAction &done = m_parentEndState.recording[number];
    if (done.at < engine.now())
        return skip(number, SkipReason::TimeAlreadyPassed);
    if (std::ranges::any_of(m_branchOnlyActions,
                            [&](const Action &own) { return overwritesSetting(done.action, own); }))
        return skip(number, SkipReason::OverwritesBranchSetting);
    const auto action = withClientIdsMapped(engine.names(), done.action, m_parentEndState.names);
    if (!action)
        return skip(number, SkipReason::Inapplicable);
    catchUpOnEvents(engine, {number, done.at, done.turnsFirst});
    const auto inParent =
        needsParentState(engine, *action) ? parentStateBefore(number) : std::nullopt;
    if (inParent
        && (repeatSplitVote(engine, number, *inParent)
            || repeatDropAfterCrash(engine, number, *inParent)
            || repeatMemberChange(engine, number, *inParent)
            || repeatStopOfRemovedServer(engine, number, *inParent)))
        return;
    if (targetsSingleMessages(*action))
        return skip(number, SkipReason::TargetsMessage);
    repeatOrdinaryAction(engine, number, *action, inParent);
}

void ActionRepeater::repeatOrdinaryAction(Engine &engine, std::size_t number, Action action,
                                          const std::optional<ClusterView> &inParent)
{
    std::optional<RepeatReport::RoleMismatch> role;
    if (const Command *command = externalCommandOf(action)) {
        if (const auto call = callIn(command->text); !call || call->kind != Call::Kind::Get)
            m_externalWrites.emplace(command->client, command->op);
        // If the client sent its command to the leader of the parent branch, send it to the leader
        // of this branch, if there is one.
        NodeId &asked = std::get<act::Inject>(action).message.to;
        const ServerView *found = inParent ? leaderAmong(inParent->servers) : nullptr;
        if (const ServerView *leader = leaderAmong(engine.servers());
            leader != nullptr && found != nullptr && found->id == asked)
            asked = leader->id;
    } else if (inParent) {
        role = roleMismatchIn(action, engine, *inParent);
    }
    if (const auto *restart = std::get_if<act::Restart>(&action))
        for (const auto &[server, stop] : m_deferredServerStops)
            if (restart->servers.empty() || NodeSet::of(restart->servers).contains(server))
                m_driver.members().cancelServerStops(only(server));
    if (!apply(engine, action))
        return skip(number, SkipReason::Inapplicable);
    if (role)
        m_report.roleMismatches.push_back(*role);
    if (kindOf(action) == ActionKind::Setting)
        m_report.repeatedSettings.push_back(
            {engine.now(), actionWords(actionText(action, engine.names()))});
}

/// Repeats the click "cause a split vote". It is recorded as an optional Deliver of the heartbeats
/// in flight, followed by a Timers action that aligns the election timers. The recorded Deliver is
/// ignored. At the Timers action, the actions are built anew from this branch's state. The click is
/// skipped if that state does not allow a split vote.
bool ActionRepeater::repeatSplitVote(Engine &engine, std::size_t number,
                                     const ClusterView &inParent)
{
    const Recording &all = m_parentEndState.recording;
    const auto *deliver = std::get_if<act::Deliver>(&all[number].action);
    const std::size_t last = deliver != nullptr ? number + 1 : number;
    if (last == all.size() || all[last].at != all[number].at || !alignsAllTimers(all[last].action))
        return false;
    const Timeline &past = m_parentCheckpoint->timeline;
    const auto theirs = splitVoteActions(inParent, past.options(past.lastUpTo(all[number].at)));
    if (!theirs
        || actionText(theirs->front(), m_parentEndState.names)
               != actionText(all[number].action, m_parentEndState.names))
        return false;
    if (deliver != nullptr)
        return true;
    if (const auto ours = splitVoteActions(engine.view(), engine.options()))
        for (const Action &action : *ours)
            apply(engine, action);
    else
        m_report.skipped[SkipReason::Inapplicable].push_back(
            {engine.now(), phrase("Action", "cause a split vote").arg()});
    return true;
}

/// Repeats a Drop that is part of a crash. A click that crashes a leader right after it has
/// received a command also drops the AppendEntries that the leader has just sent. Those messages
/// have other ids in this branch, so they are looked up again.
bool ActionRepeater::repeatDropAfterCrash(Engine &engine, std::size_t number,
                                          const ClusterView &inParent)
{
    const Recording &all = m_parentEndState.recording;
    const auto *drop = std::get_if<act::Drop>(&all[number].action);
    const auto *crash = number > 0 ? std::get_if<act::Crash>(&all[number - 1].action) : nullptr;
    if (drop == nullptr || crash == nullptr || drop->match.ids.empty()
        || drop->match.ids != appendsSentAt(inParent, crash->server, engine.now()).ids)
        return false;
    if (const Match unsent = appendsSentAt(engine.view(), crash->server, engine.now());
        !unsent.ids.empty())
        apply(engine, act::Drop{unsent});
    return true;
}

bool ActionRepeater::repeatMemberChange(Engine &engine, std::size_t number,
                                        const ClusterView &inParent)
{
    const Action &action = m_parentEndState.recording[number].action;
    const auto change = MemberChange::of(action, inParent.servers);
    const auto *reconfig = std::get_if<act::Reconfig>(&action);
    if (!change && reconfig == nullptr)
        return false;
    // A scenario may send a `reconfig` to a deposed leader on purpose, or use one to withdraw a
    // waiting change. Apply such an action unchanged, but only if the addressed server has the same
    // configuration in both branches.
    if (!change || (reconfig != nullptr && reconfig->server != leaderAmong(inParent.servers)->id)) {
        if (engine.server(reconfig->server).members != inParent.server(reconfig->server)->members
            || !apply(engine, action))
            skip(number, SkipReason::Inapplicable);
        return true;
    }
    m_driver.members().request(
        *change, change->leaving - removedServersRunningInParent(number, change->leaving),
        MemberChanges::Origin::Repeat, EngineBackend(engine));
    return true;
}

bool ActionRepeater::repeatStopOfRemovedServer(Engine &engine, std::size_t number,
                                               const ClusterView &inParent)
{
    const auto *crash = std::get_if<act::Crash>(&m_parentEndState.recording[number].action);
    if (crash == nullptr || !removedServersAmong(inParent.servers).contains(crash->server))
        return false;
    const NodeId server = crash->server;
    if (const ServerView *leader = leaderAmong(inParent.servers);
        leader != nullptr && leader->members.members().contains(server))
        return false; // The server is joining, not leaving.
    if (m_serversStoppedEarly.contains(server) && !engine.server(server).up) {
        m_serversStoppedEarly.erase(server);
        ++m_report.repeatedCount;
        return true;
    }
    const ServerView *leader = leaderAmong(engine.servers());
    const bool isOut = removedServersAmong(engine.servers()).contains(server)
                       && (leader == nullptr || !leader->members.members().contains(server));
    if (isOut || !engine.server(server).up)
        return false;
    if (!m_deferredServerStops.emplace(server, number).second)
        skip(number, SkipReason::StillMember);
    if (leader != nullptr)
        m_driver.members().stopServerOnceRemoved(server, *leader, EngineBackend(engine));
    return true;
}

void ActionRepeater::advanceMemberChanges(Engine &engine)
{
    MemberChanges &members = m_driver.members();
    if (members.isIdle())
        return;
    EngineBackend backend(engine);
    (void)members.tend(backend);
    for (const MemberChangeOutcome &outcome : members.takeOutcomes()) {
        using Kind = MemberChangeOutcome::Kind;
        const bool isRepeated = outcome.origin == MemberChanges::Origin::Repeat;
        if (outcome.kind == Kind::Stopped && m_deferredServerStops.erase(outcome.server) == 0)
            m_serversStoppedEarly.insert(outcome.server);
        else if (outcome.kind == Kind::Stopped || (outcome.kind == Kind::Sent && isRepeated))
            ++m_report.repeatedCount;
        else if (outcome.kind == Kind::Unneeded && isRepeated)
            m_report.skipped[SkipReason::Inapplicable].push_back(describedChange(outcome, engine));
        else if (outcome.kind == Kind::Lost)
            m_report.lostMemberChanges.push_back(describedChange(outcome, engine));
        if (outcome.kind == Kind::Sent && isRepeated && outcome.requestedAt < engine.now())
            m_report.postponedMemberChanges.push_back(
                {engine.now(), describedChange(outcome, engine).words});
    }
}

void ActionRepeater::finish(Engine &engine)
{
    catchUpOnEvents(engine, m_parentEndState.place());
    for (const MemberChangeOutcome &waiting :
         m_driver.members().dropUnsentChanges(MemberChanges::Origin::Repeat))
        m_report.skipped[SkipReason::NoLeader].push_back(describedChange(waiting, engine));
    for (const MemberChangeOutcome &sent : m_driver.members().uncommitted())
        m_report.uncommittedMemberChanges.push_back(describedChange(sent, engine));
    for (const auto &[server, number] : m_deferredServerStops)
        skip(number, SkipReason::StillMember);
    for (auto &[reason, actions] : m_report.skipped)
        std::ranges::stable_sort(actions, {}, &RepeatReport::DescribedAction::at);
    if (!m_externalWrites.empty())
        for (const LedgerRow &row : engine.ledger().rows())
            if (row.entry.fromClient())
                m_externalWrites.erase({row.entry.command->client, row.entry.command->op});
    m_report.uncommittedExternalWriteCount = m_externalWrites.size();
}

bool ActionRepeater::apply(Engine &engine, const Action &action)
{
    const std::size_t before = engine.recording().size();
    if (!engine.whyIgnored(action))
        (void)engine.act(action, Author::User);
    m_report.repeatedCount += engine.recording().size() - before;
    return engine.recording().size() > before;
}

void ActionRepeater::skip(std::size_t number, SkipReason reason)
{
    const RecordedAction &done = m_parentEndState.recording[number];
    m_report.skipped[reason].push_back(
        {done.at, briefActionWords(actionText(done.action, m_parentEndState.names))});
}

void ActionRepeater::catchUpOnEvents(Engine &engine, const RunPlace &place)
{
    if (engine.now() != place.at)
        return;
    const std::uint64_t due = m_parentEventCounter.countBefore(place, m_parentEndState.recording);
    for (auto done = m_branchEventCounter.countBefore(engine.place(), engine.recording());
         done < due; ++done)
        (void)engine.step(place.at + Duration{1});
}

bool ActionRepeater::needsParentState(const Engine &engine, const Action &action) const
{
    if (externalCommandOf(action) != nullptr) {
        const ServerView *leader = leaderAmong(engine.servers());
        return leader != nullptr && leader->id != std::get<act::Inject>(action).message.to;
    }
    // Other commands need the state only to report a role mismatch of the server that they name.
    if (const auto *submit = std::get_if<act::Submit>(&action))
        return submit->at && !m_isRerun;
    return !std::holds_alternative<act::Propose>(action) || !m_isRerun;
}

std::optional<ClusterView> ActionRepeater::parentStateBefore(std::size_t number) const
{
    const Timeline &past = m_parentCheckpoint->timeline;
    const std::size_t fromEnd = m_parentEndState.recording.size() - number;
    if (fromEnd > m_parentActionMoments.size())
        return std::nullopt;
    return past.at(m_parentActionMoments[m_parentActionMoments.size() - fromEnd] - 1);
}

NodeSet ActionRepeater::removedServersRunningInParent(std::size_t number, NodeSet leaving) const
{
    const Recording &all = m_parentEndState.recording;
    const Timeline &past = m_parentCheckpoint->timeline;
    NodeSet running;
    for (std::size_t next = number + 1; next <= all.size() && !leaving.empty(); ++next) {
        const Instant at = next < all.size() ? all[next].at : m_parentEndState.now;
        if (at == all[next - 1].at)
            continue;
        const ClusterView view = past.at(past.lastUpTo(at - Duration{1}));
        const NodeSet removed = leaving & removedServersAmong(view.servers);
        removed.forEach([&](NodeId id) {
            if (view.server(id)->up)
                running.insert(id);
        });
        leaving = leaving - removed;
    }
    return running;
}

} // namespace flotilla
