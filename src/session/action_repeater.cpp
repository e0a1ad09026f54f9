#include "session/action_repeater.h"

#include "session/backend/engine_backend.h"
#include "session/branch_gap.h"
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

/// An empty list stands for all servers.
bool shareServers(const std::vector<NodeId> &one, const std::vector<NodeId> &other)
{
    return one.empty() || other.empty() || std::ranges::find_first_of(one, other) != one.end();
}

template <typename Value>
bool areSetApart(const std::optional<Value> &one, const std::optional<Value> &other)
{
    return one && other && *one != *other;
}

bool areSetApart(const TraitsChange &one, const TraitsChange &other)
{
    return areSetApart(one.delay, other.delay) || areSetApart(one.loss, other.loss)
           || areSetApart(one.dup, other.dup) || areSetApart(one.reorder, other.reorder)
           || areSetApart(one.longReorder, other.longReorder);
}

bool areSetApart(const DiskOptionsChange &one, const DiskOptionsChange &other)
{
    return areSetApart(one.delay, other.delay) || areSetApart(one.blocking, other.blocking)
           || areSetApart(one.flush, other.flush);
}

bool areSetApart(const OptionsChange &one, const OptionsChange &other)
{
    bool differ = areSetApart(one.electionTimeout, other.electionTimeout)
                  || areSetApart(one.invariants, other.invariants);
    forEachOption([&](const char *, auto option, auto) {
        differ = differ || areSetApart(one.*option, other.*option);
    });
    one.rulesOff.forEach([&](Rule rule) { differ = differ || other.rulesOn.contains(rule); });
    one.rulesOn.forEach([&](Rule rule) { differ = differ || other.rulesOff.contains(rule); });
    return differ;
}

template <typename Setting>
bool overwritesOnServers(const Action &later, const Action &change)
{
    const auto *one = std::get_if<Setting>(&later);
    const auto *other = std::get_if<Setting>(&change);
    return one != nullptr && other != nullptr && shareServers(one->servers, other->servers)
           && areSetApart(one->change, other->change);
}

bool overwritesOnLinks(const Action &later, const Action &change)
{
    const auto *all = std::get_if<act::Net>(&later);
    const auto *link = std::get_if<act::NetLink>(&later);
    if (const auto *own = std::get_if<act::Net>(&change)) {
        if (all != nullptr)
            return areSetApart(all->change, own->change) || (own->manual && !all->manual);
        return link != nullptr && areSetApart(link->change, own->change);
    }
    const auto *own = std::get_if<act::NetLink>(&change);
    if (own == nullptr || link == nullptr) // `net` with options resets every link
        return own != nullptr && all != nullptr && all->change != TraitsChange{};
    const bool isSame = link->from == own->from && link->to == own->to;
    const bool isBack = link->from == own->to && link->to == own->from;
    return (isSame || (isBack && !(link->oneWay && own->oneWay)))
           && areSetApart(link->change, own->change);
}

bool overwritesSetting(const Action &later, const Action &change)
{
    if (std::holds_alternative<act::Reconfig>(later))
        return std::holds_alternative<act::Reconfig>(change);
    return overwritesOnServers<act::Set>(later, change)
           || overwritesOnServers<act::Disk>(later, change) || overwritesOnLinks(later, change);
}

/// Returns the number of events of a place's time that come before it.
std::uint64_t eventsOfTimeBefore(const RunPlace &place, const Recording &actions)
{
    std::uint64_t events = place.turnsFirst;
    for (std::size_t i = place.actions; i > 0 && actions[i - 1].at == place.at; --i)
        events += actions[i - 1].turnsFirst;
    return events;
}

Role plainRoleOf(const ServerView &server)
{
    return seeksVotes(server.status.role) ? Role::Candidate : server.status.role;
}

} // namespace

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
            ++m_report.overwriting; // the change is to do without it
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
    if (m_driver.awaitsRemoval()) {
        EngineBackend backend(engine);
        (void)m_driver.stopRemoved(backend);
    }
    if (rerunNext(engine, m_pending, m_end,
                  [&](const RecordedAction &done) { repeat(engine, done); }))
        return true;
    catchUp(engine, m_there.place());
    return false;
}

void ActionRepeater::catchUp(Engine &engine, const RunPlace &place) const
{
    if (engine.now() != place.at)
        return;
    const std::uint64_t due = eventsOfTimeBefore(place, m_there.recording);
    for (auto done = eventsOfTimeBefore(engine.place(), engine.recording()); done < due; ++done)
        (void)engine.step(place.at + Duration{1});
}

void ActionRepeater::repeat(Engine &engine, const RecordedAction &done)
{
    const Action &action = done.action;
    const auto isOverwritten = [&](const Action &own) { return overwritesSetting(action, own); };
    const auto isSame = [&](NodeId id) { return engine.names().of(id) == m_there.names.of(id); };
    if (done.at < engine.now()) {
        ++m_report.past;
    } else if (isOnSingleMessages(action)) {
        ++m_report.onMessages;
    } else if (std::ranges::any_of(m_changes, isOverwritten)) {
        ++m_report.overwriting;
    } else if (!std::ranges::all_of(namedIn(action), isSame)) {
        ++m_report.inapplicable;
    } else {
        const std::size_t number = m_numbers[static_cast<std::size_t>(&done - m_actions.data())];
        catchUp(engine, {number, done.at, done.turnsFirst});
        const auto role = otherRole(engine, number);
        const std::size_t before = engine.recording().size();
        if (!engine.whyIgnored(action))
            (void)engine.act(action, Author::Hand);
        const bool isDone = engine.recording().size() > before;
        ++(isDone ? m_report.repeated : m_report.inapplicable);
        if (isDone && role)
            m_report.otherRoles.push_back(*role);
    }
}

/// Of several servers, the parent's leader matters most.
std::optional<RepeatReport::OtherRole> ActionRepeater::otherRole(const Engine &engine,
                                                                 std::size_t number) const
{
    const Action &action = m_there.recording[number].action;
    std::vector<NodeId> named = namedIn(action);
    std::erase_if(named, [&](NodeId id) { return !id.isServer() || !engine.server(id).up; });
    const std::size_t fromEnd = m_there.recording.size() - number;
    if (named.empty() || fromEnd > m_moments.size())
        return std::nullopt;
    const ClusterView view = m_parent->timeline.at(m_moments[m_moments.size() - fromEnd] - 1);
    std::optional<RepeatReport::OtherRole> found;
    for (const NodeId id : named) {
        const ServerView *there = view.server(id);
        const Role here = plainRoleOf(engine.server(id));
        if (there != nullptr && there->up && plainRoleOf(*there) != here
            && (!found || there->leads()))
            found = {engine.now(), actionText(action, m_there.names), there->name,
                     plainRoleOf(*there), here};
    }
    return found;
}

} // namespace flotilla
