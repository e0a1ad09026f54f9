#include "session/action_repeater.h"

#include "core/key_value.h"
#include "explain/action_words.h"
#include "model/text/phrases.h"
#include "session/backend/engine_backend.h"
#include "session/branch_gap.h"
#include "session/click_actions.h"
#include "session/overwriting.h"
#include "sim/random/reruns.h"

#include <algorithm>

namespace flotilla {

namespace {

/// In another course of events, the id of a message belongs to another message.
bool isOnSingleMessages(const Action &action)
{
    if (const auto *inject = std::get_if<act::Inject>(&action))
        return !inject->message.from.isClient(); // that is the command of an external client
    return std::visit(
        [](const auto &one) {
            if constexpr (requires { one.match; })
                return !one.match.ids.empty() || one.match.max.has_value();
            else
                return false;
        },
        static_cast<const AnyAct &>(action));
}

/// Returns the command that an external client sends with an action, or nullptr.
const Command *externalCommandOf(const Action &action)
{
    const auto *inject = std::get_if<act::Inject>(&action);
    const auto *request = inject != nullptr && inject->message.from.isClient()
                              ? std::get_if<ClientRequest>(&inject->message.body)
                              : nullptr;
    return request != nullptr ? request->command.get() : nullptr;
}

bool alignsAllTimers(const Action &action)
{
    const auto *timers = std::get_if<act::Timers>(&action);
    return timers != nullptr && timers->align && timers->servers.empty();
}

/// A client that the branch has added shifts the ids of later ones. Returns nothing if the action
/// would meet an endpoint of another name.
std::optional<Action> withClientsOf(const Names &here, const Action &action, const Names &there)
{
    const auto translate = [&](NodeId &id) {
        if (id.isClient())
            id = here.find(there.of(id)).value_or(id);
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
            if constexpr (requires { one.groups; })
                for (auto &group : one.groups)
                    std::ranges::for_each(group, translate);
        },
        static_cast<AnyAct &>(moved));
    const auto isSame = [&](NodeId ours, NodeId theirs) {
        return here.of(ours) == there.of(theirs);
    };
    return std::ranges::equal(namedIn(moved), namedIn(action), isSame) ? std::optional(moved)
                                                                       : std::nullopt;
}

RepeatReport::Named namedChange(const MemberOutcome &outcome, const Engine &engine)
{
    return {outcome.requestedAt, outcome.change.words(engine.names())};
}

Role plainRoleOf(const ServerView &server)
{
    return seeksVotes(server.status.role) ? Role::Candidate : server.status.role;
}

/// Of several servers, the parent's leader matters most.
std::optional<RepeatReport::OtherRole> otherRoleIn(const Action &action, const Engine &engine,
                                                   const ClusterView &parent)
{
    std::optional<RepeatReport::OtherRole> found;
    for (const NodeId id : namedIn(action)) {
        const ServerView *there = id.isServer() ? parent.server(id) : nullptr;
        if (there == nullptr || !there->up || !engine.server(id).up)
            continue;
        const Role here = plainRoleOf(engine.server(id));
        if (plainRoleOf(*there) != here && (!found || there->leads()))
            found = {engine.now(), actionText(action, engine.names()), there->name,
                     plainRoleOf(*there), here};
    }
    return found;
}

} // namespace

std::uint64_t ActionRepeater::EventCount::before(const RunPlace &place, const Recording &actions)
{
    if (std::exchange(m_read.at, place.at) != place.at)
        m_read.turnsFirst = 0;
    for (; m_read.actions < place.actions; ++m_read.actions)
        if (const RecordedAction &done = actions[m_read.actions]; done.at == place.at)
            m_read.turnsFirst += done.turnsFirst;
    return m_read.turnsFirst + place.turnsFirst;
}

ActionRepeater::ActionRepeater(BackendCheckpointPtr parent, const BranchGap &gap,
                               const BranchFacts &branch, const Engine &live, Driver driver)
    : m_parent(std::move(parent)), m_there(m_parent->engine->state), m_driver(std::move(driver)),
      m_end(std::max(m_there.now, live.now()))
{
    for (const std::size_t number : gap.ownActions())
        m_changes.push_back(live.recording()[number].action);
    for (const std::size_t number : gap.missingActions()) {
        const RecordedAction &done = m_there.recording[number];
        if (branch.isUndo && done.at == branch.parting
            && actionText(done.action, m_there.names) == branch.cause.toStdString()) {
            skip(number, Reason::Overwriting); // the change is to do without it
            continue;
        }
        m_actions.push_back(done);
        m_numbers.push_back(number);
    }
    m_pending = m_actions;
    const Timeline &past = m_parent->timeline;
    past.forEachMarked(past.first() + 1, past.end(), Mark::Act,
                       [this](const Moment &moment) { m_moments.push_back(moment.number); });
}

bool ActionRepeater::playNext(Engine &engine)
{
    tendMembers(engine);
    if (rerunNext(engine, m_pending, m_end, [&](const RecordedAction &done) {
            repeat(engine, m_numbers[static_cast<std::size_t>(&done - m_actions.data())]);
        }))
        return true;
    finish(engine);
    return false;
}

void ActionRepeater::repeat(Engine &engine, std::size_t number)
{
    const RecordedAction &done = m_there.recording[number];
    if (done.at < engine.now())
        return skip(number, Reason::Past);
    if (std::ranges::any_of(m_changes,
                            [&](const Action &own) { return overwritesSetting(done.action, own); }))
        return skip(number, Reason::Overwriting);
    const auto action = withClientsOf(engine.names(), done.action, m_there.names);
    if (!action)
        return skip(number, Reason::Inapplicable);
    catchUp(engine, {number, done.at, done.turnsFirst});
    // Commands come by the thousand, and need no state unless they name a server.
    const auto *submit = std::get_if<act::Submit>(&done.action);
    const auto there = submit != nullptr && !submit->at ? std::nullopt : stateBefore(number);
    if (there
        && (repeatSplitVote(engine, number, *there) || repeatUnsent(engine, number, *there)
            || repeatMemberChange(engine, number, *there) || repeatStop(engine, number, *there)))
        return;
    if (isOnSingleMessages(*action))
        return skip(number, Reason::OnMessage);
    repeatPlainly(engine, number, *action, there);
}

void ActionRepeater::repeatPlainly(Engine &engine, std::size_t number, Action action,
                                   const std::optional<ClusterView> &there)
{
    std::optional<RepeatReport::OtherRole> role;
    if (const Command *command = externalCommandOf(action)) {
        if (const auto call = callIn(command->text); !call || call->kind != Call::Kind::Get)
            m_external.emplace(command->client, command->op);
        // The client had found the leader, and would find this branch's leader too.
        NodeId &asked = std::get<act::Inject>(action).message.to;
        const ServerView *found = there ? leaderAmong(there->servers) : nullptr;
        if (const ServerView *leader = leaderAmong(engine.servers());
            leader != nullptr && found != nullptr && found->id == asked)
            asked = leader->id;
    } else if (there) {
        role = otherRoleIn(action, engine, *there);
    }
    if (const auto *restart = std::get_if<act::Restart>(&action))
        for (const auto &[server, stop] : m_openStops)
            if (restart->servers.empty() || NodeSet::of(restart->servers).contains(server))
                m_driver.members().keepRunning(only(server));
    if (!apply(engine, action))
        skip(number, Reason::Inapplicable);
    else if (role)
        m_report.otherRoles.push_back(*role);
}

/// The delivery of the parent's heartbeats is left out, and the alignment brings those of this branch.
bool ActionRepeater::repeatSplitVote(Engine &engine, std::size_t number, const ClusterView &there)
{
    const Recording &all = m_there.recording;
    const auto *deliver = std::get_if<act::Deliver>(&all[number].action);
    const std::size_t last = deliver != nullptr ? number + 1 : number;
    if (last == all.size() || all[last].at != all[number].at || !alignsAllTimers(all[last].action))
        return false;
    const Timeline &past = m_parent->timeline;
    const auto theirs = splitVoteActions(there, past.options(past.lastUpTo(all[number].at)));
    if (!theirs
        || actionText(theirs->front(), m_there.names)
               != actionText(all[number].action, m_there.names))
        return false;
    if (deliver != nullptr)
        return true;
    if (const auto ours = splitVoteActions(engine.view(), engine.options()))
        for (const Action &action : *ours)
            apply(engine, action);
    else
        m_report.skipped[Reason::Inapplicable].push_back(
            {engine.now(), phrase("Action", "cause a split vote").arg()});
    return true;
}

/// A click that crashes a leader right after it got a command also drops the entry's messages.
bool ActionRepeater::repeatUnsent(Engine &engine, std::size_t number, const ClusterView &there)
{
    const Recording &all = m_there.recording;
    const auto *drop = std::get_if<act::Drop>(&all[number].action);
    const auto *crash = number > 0 ? std::get_if<act::Crash>(&all[number - 1].action) : nullptr;
    if (drop == nullptr || crash == nullptr || drop->match.ids.empty()
        || drop->match.ids != appendsSentAt(there, crash->server, engine.now()).ids)
        return false;
    if (const Match unsent = appendsSentAt(engine.view(), crash->server, engine.now());
        !unsent.ids.empty())
        apply(engine, act::Drop{unsent});
    return true;
}

bool ActionRepeater::repeatMemberChange(Engine &engine, std::size_t number,
                                        const ClusterView &there)
{
    const Action &action = m_there.recording[number].action;
    const auto change = MemberChange::of(action, there.servers);
    const auto *reconfig = std::get_if<act::Reconfig>(&action);
    if (!change && reconfig == nullptr)
        return false;
    // A scenario may ask a deposed leader on purpose, or take a waiting change back.
    if (!change || (reconfig != nullptr && reconfig->server != leaderAmong(there.servers)->id)) {
        if (engine.server(reconfig->server).members != there.server(reconfig->server)->members
            || !apply(engine, action))
            skip(number, Reason::Inapplicable);
        return true;
    }
    m_driver.members().request(*change, change->leaving - leftRunning(number, change->leaving),
                               MemberChanges::Origin::Repeat, EngineBackend(engine));
    return true;
}

bool ActionRepeater::repeatStop(Engine &engine, std::size_t number, const ClusterView &there)
{
    const auto *crash = std::get_if<act::Crash>(&m_there.recording[number].action);
    if (crash == nullptr || !removedAmong(there.servers).contains(crash->server))
        return false;
    const NodeId server = crash->server;
    if (const ServerView *leader = leaderAmong(there.servers);
        leader != nullptr && leader->members.members().contains(server))
        return false; // it is joining
    if (m_stopped.contains(server) && !engine.server(server).up) {
        m_stopped.erase(server);
        ++m_report.repeated;
        return true;
    }
    const ServerView *leader = leaderAmong(engine.servers());
    const bool isOut = removedAmong(engine.servers()).contains(server)
                       && (leader == nullptr || !leader->members.members().contains(server));
    if (isOut || !engine.server(server).up)
        return false;
    if (!m_openStops.emplace(server, number).second)
        skip(number, Reason::StillMember);
    if (leader != nullptr)
        m_driver.members().expectRemoval(server, *leader, EngineBackend(engine));
    return true;
}

void ActionRepeater::tendMembers(Engine &engine)
{
    MemberChanges &members = m_driver.members();
    if (members.isIdle())
        return;
    EngineBackend backend(engine);
    (void)members.tend(backend);
    for (const MemberOutcome &outcome : members.takeOutcomes()) {
        using Kind = MemberOutcome::Kind;
        const bool isRepeated = outcome.origin == MemberChanges::Origin::Repeat;
        if (outcome.kind == Kind::Stopped && m_openStops.erase(outcome.server) == 0)
            m_stopped.insert(outcome.server);
        else if (outcome.kind == Kind::Stopped || (outcome.kind == Kind::Sent && isRepeated))
            ++m_report.repeated;
        else if (outcome.kind == Kind::Unneeded && isRepeated)
            m_report.skipped[Reason::Inapplicable].push_back(namedChange(outcome, engine));
        else if (outcome.kind == Kind::Lost)
            m_report.lostChanges.push_back(namedChange(outcome, engine));
        if (outcome.kind == Kind::Sent && isRepeated && outcome.requestedAt < engine.now())
            m_report.postponed.push_back({engine.now(), namedChange(outcome, engine).words});
    }
}

void ActionRepeater::finish(Engine &engine)
{
    catchUp(engine, m_there.place());
    for (const MemberOutcome &waiting :
         m_driver.members().dropWaiting(MemberChanges::Origin::Repeat))
        m_report.skipped[Reason::NoLeader].push_back(namedChange(waiting, engine));
    for (const MemberOutcome &sent : m_driver.members().uncommitted())
        m_report.openChanges.push_back(namedChange(sent, engine));
    for (const auto &[server, number] : m_openStops)
        skip(number, Reason::StillMember);
    for (auto &[reason, actions] : m_report.skipped)
        std::ranges::stable_sort(actions, {}, &RepeatReport::Named::at);
    if (!m_external.empty())
        for (const LedgerRow &row : engine.ledger().rows())
            if (row.entry.fromClient())
                m_external.erase({row.entry.command->client, row.entry.command->op});
    m_report.uncommitted = m_external.size();
}

bool ActionRepeater::apply(Engine &engine, const Action &action)
{
    const std::size_t before = engine.recording().size();
    if (!engine.whyIgnored(action))
        (void)engine.act(action, Author::User);
    m_report.repeated += engine.recording().size() - before;
    return engine.recording().size() > before;
}

void ActionRepeater::skip(std::size_t number, Reason reason)
{
    const RecordedAction &done = m_there.recording[number];
    m_report.skipped[reason].push_back(
        {done.at, briefActionWords(actionText(done.action, m_there.names))});
}

void ActionRepeater::catchUp(Engine &engine, const RunPlace &place)
{
    if (engine.now() != place.at)
        return;
    const std::uint64_t due = m_eventsThere.before(place, m_there.recording);
    for (auto done = m_eventsHere.before(engine.place(), engine.recording()); done < due; ++done)
        (void)engine.step(place.at + Duration{1});
}

std::optional<ClusterView> ActionRepeater::stateBefore(std::size_t number) const
{
    const Timeline &past = m_parent->timeline;
    const std::size_t fromEnd = m_there.recording.size() - number;
    if (fromEnd > m_moments.size())
        return std::nullopt;
    return past.at(m_moments[m_moments.size() - fromEnd] - 1);
}

NodeSet ActionRepeater::leftRunning(std::size_t number, NodeSet leaving) const
{
    const Recording &all = m_there.recording;
    const Timeline &past = m_parent->timeline;
    NodeSet running;
    for (std::size_t next = number + 1; next <= all.size() && !leaving.empty(); ++next) {
        const Instant at = next < all.size() ? all[next].at : m_there.now;
        if (at == all[next - 1].at)
            continue;
        const ClusterView view = past.at(past.lastUpTo(at - Duration{1}));
        const NodeSet removed = leaving & removedAmong(view.servers);
        removed.forEach([&](NodeId id) {
            if (view.server(id)->up)
                running.insert(id);
        });
        leaving = leaving - removed;
    }
    return running;
}

} // namespace flotilla
