#include "model/story/run_settings.h"

#include "model/option_text.h"

#include <type_traits>

namespace flotilla {

namespace {

/// Calls visit(remove) for each option that `change` has. remove() takes that option out of
/// `change`. The option "invariants" is skipped, since RunSettings does not hold its value.
template <typename Change, typename Visit>
void forEachRemovableOption(Change &change, const Visit &visit)
{
    // The rules come first, because `noop=off` overrides `rule.noop=on` in the same action.
    if constexpr (std::is_same_v<Change, OptionsChange>)
        for (RuleSet *rules : {&change.rulesOn, &change.rulesOff})
            RuleSet(*rules).forEach(
                [&](Rule rule) { visit([rules, rule] { rules->erase(rule); }); });
    forEachValue(change, [&visit](std::string_view name, auto &value) {
        if (value && name != "invariants")
            visit([&value] { value.reset(); });
    });
}

template <typename Change, typename Settings>
std::vector<Settings> withChange(std::vector<Settings> all, const Change &change)
{
    for (Settings &one : all)
        change.applyTo(one);
    return all;
}

/// Returns the effect of `action` on the servers, disks or links that have the settings `before`.
template <typename Act, typename Settings>
SettingsEffect effectOnSettings(Act action, const std::vector<Settings> &before, const Names &names)
{
    const std::vector<Settings> after = withChange(before, action.change);
    bool hasRemoved = false;
    bool hasKept = false;
    if constexpr (std::is_same_v<Act, act::Set>)
        hasKept = action.change.invariants.has_value();
    forEachRemovableOption(action.change, [&](const auto &remove) {
        const auto withOption = action.change;
        remove();
        const bool isNeeded = withChange(before, action.change) != after;
        (isNeeded ? hasKept : hasRemoved) = true;
        if (isNeeded)
            action.change = withOption;
    });
    return {hasRemoved && hasKept ? actionText(action, names) : std::string(),
            hasRemoved && !hasKept};
}

/// Returns the items of `byServer` that belong to `servers`. An empty list stands for all servers.
template <typename Settings>
std::vector<Settings> settingsOfServers(const std::vector<Settings> &byServer,
                                        const std::vector<NodeId> &servers)
{
    std::vector<Settings> named;
    for (const NodeId id : servers)
        if (id.value < byServer.size())
            named.push_back(byServer[id.value]);
    return named.empty() ? byServer : named;
}

SettingsEffect effectOnAllLinks(const act::Net &net, const LinkTable &links, const Names &names)
{
    std::vector<LinkTraits> all;
    const std::vector<NodeId> endpoints = names.all();
    for (const NodeId from : endpoints)
        for (const NodeId to : endpoints)
            all.push_back(links.traits(from, to));
    SettingsEffect effect = effectOnSettings(net, all, names);
    // The action also sets manual delivery, and resets each link that has traits of its own.
    effect.changesNothing = effect.changesNothing && net.manual == links.isManual()
                            && all == std::vector(all.size(), links.commonTraits());
    return effect;
}

} // namespace

void RunSettings::assign(const LinkTable &newLinks, const std::vector<RaftOptions> &newOptions,
                         const std::vector<ServerView> &servers)
{
    links = newLinks;
    options = newOptions;
    disks.clear();
    for (const ServerView &server : servers)
        disks.push_back(server.disk ? server.disk->options : DiskOptions{});
}

SettingsEffect RunSettings::effectOf(const Action &action, const Names &names) const
{
    if (const auto *set = std::get_if<act::Set>(&action))
        return {
            effectOnSettings(*set, settingsOfServers(options, set->servers), names).shorterText};
    if (const auto *disk = std::get_if<act::Disk>(&action))
        return effectOnSettings(*disk, settingsOfServers(disks, disk->servers), names);
    if (const auto *net = std::get_if<act::Net>(&action))
        return effectOnAllLinks(*net, links, names);
    const auto *link = std::get_if<act::NetLink>(&action);
    if (link == nullptr)
        return {};
    std::vector<LinkTraits> directions{links.traits(link->from, link->to)};
    if (!link->oneWay)
        directions.push_back(links.traits(link->to, link->from));
    return effectOnSettings(*link, directions, names);
}

} // namespace flotilla
