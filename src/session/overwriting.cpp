#include "session/overwriting.h"

#include "model/action_kinds.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if the two lists have a server in common. An empty list stands for all servers.
bool shareServers(const std::vector<NodeId> &one, const std::vector<NodeId> &other)
{
    return one.empty() || other.empty() || std::ranges::find_first_of(one, other) != one.end();
}

template <typename Value>
bool setDifferentValues(const std::optional<Value> &one, const std::optional<Value> &other)
{
    return one && other && *one != *other;
}

bool setDifferentValues(const TraitsChange &one, const TraitsChange &other)
{
    return setDifferentValues(one.delay, other.delay) || setDifferentValues(one.loss, other.loss)
           || setDifferentValues(one.dup, other.dup)
           || setDifferentValues(one.reorder, other.reorder)
           || setDifferentValues(one.longReorder, other.longReorder);
}

bool setDifferentValues(const DiskOptionsChange &one, const DiskOptionsChange &other)
{
    return setDifferentValues(one.delay, other.delay)
           || setDifferentValues(one.blocking, other.blocking)
           || setDifferentValues(one.flush, other.flush);
}

bool setDifferentValues(const OptionsChange &one, const OptionsChange &other)
{
    bool differ = setDifferentValues(one.electionTimeout, other.electionTimeout)
                  || setDifferentValues(one.invariants, other.invariants);
    forEachOption([&](const char *, auto option, auto) {
        differ = differ || setDifferentValues(one.*option, other.*option);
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
           && setDifferentValues(one->change, other->change);
}

bool overwritesOnLinks(const Action &later, const Action &change)
{
    const auto *all = std::get_if<act::Net>(&later);
    const auto *link = std::get_if<act::NetLink>(&later);
    if (const auto *own = std::get_if<act::Net>(&change)) {
        if (all != nullptr)
            return setDifferentValues(all->change, own->change) || (own->manual && !all->manual);
        return link != nullptr && setDifferentValues(link->change, own->change);
    }
    const auto *own = std::get_if<act::NetLink>(&change);
    // A `net` action that changes a setting also resets the settings of each single link.
    if (own == nullptr || link == nullptr)
        return own != nullptr && all != nullptr && all->change != TraitsChange{};
    const bool isSame = link->from == own->from && link->to == own->to;
    const bool isBack = link->from == own->to && link->to == own->from;
    return (isSame || (isBack && !(link->oneWay && own->oneWay)))
           && setDifferentValues(link->change, own->change);
}

} // namespace

bool overwritesSetting(const Action &later, const Action &change)
{
    return overwritesOnServers<act::Set>(later, change)
           || overwritesOnServers<act::Disk>(later, change) || overwritesOnLinks(later, change);
}

std::optional<QString> causeReplacementOf(const BranchFacts &branch, const Recording &actions,
                                          const Names &names)
{
    if (branch.parent == 0 || branch.isUndo)
        return std::nullopt;
    const auto lineOf = [&](std::size_t index) {
        return QString::fromStdString(actionText(actions[index].action, names));
    };
    std::vector<std::size_t> settings; // The cause, and the later settings of the same instant.
    for (std::size_t i = firstPlaceAt(branch.parting, actions).actions;
         i < actions.size() && actions[i].at == branch.parting; ++i)
        if (kindOf(actions[i].action) == ActionKind::Setting
            && (!settings.empty() || lineOf(i) == branch.cause))
            settings.push_back(i);
    const auto isInForce = [&](std::size_t index) {
        for (std::size_t later = index + 1; later < actions.size(); ++later)
            if (overwritesSetting(actions[later].action, actions[index].action))
                return false;
        return true;
    };
    if (settings.empty() || isInForce(settings.front()))
        return std::nullopt;
    // A setting that overwrites an earlier one may only take it back, so any other is preferred.
    QString replacement;
    for (const std::size_t index : settings) {
        if (!isInForce(index))
            continue;
        replacement = lineOf(index);
        if (std::ranges::none_of(settings, [&](std::size_t other) {
                return overwritesSetting(actions[index].action, actions[other].action);
            }))
            break;
    }
    return replacement;
}

} // namespace flotilla
