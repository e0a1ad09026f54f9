#include "formats/trace/traced_action.h"

#include "explain/action_line.h"
#include "model/option_text.h"

#include <cstdlib>
#include <ranges>
#include <utility>

namespace flotilla {

namespace {

/// Reads an act::Set or an act::Disk.
template <typename Act>
Act parseSettingsAction(const ActionLine &line, const Names &names)
{
    Act action;
    for (const std::string &word : line.words)
        if (const auto id = names.find(word); id && id->isServer())
            action.servers.push_back(*id);
    for (const auto &[name, value] : line.options)
        readOption(action.change, name, value);
    return action;
}

act::Partition parsePartitionAction(const ActionLine &line, const Names &names)
{
    act::Partition partition;
    for (std::string word : line.words) {
        if (word.starts_with('{'))
            partition.groups.emplace_back();
        std::erase_if(word, [](char letter) { return letter == '{' || letter == '}'; });
        if (const auto id = names.find(word); id && !partition.groups.empty())
            partition.groups.back().push_back(*id);
    }
    return partition;
}

TraitsChange parseLinkTraits(const ActionLine &line)
{
    TraitsChange change;
    for (const auto &[name, value] : line.options)
        readOption(change, name, value);
    return change;
}

act::CreateServer parseCreateAction(const ActionLine &line, const Names &names)
{
    act::CreateServer create{line.word(0), std::nullopt};
    const std::string connect = line.option("connect");
    if (!connect.empty() && connect != "all")
        create.connect.emplace();
    for (const NodeId id : names.serverIds())
        if ((',' + connect + ',').contains(',' + names.of(id) + ','))
            create.connect->push_back(id);
    return create;
}

/// Reads the leader and the voters of a `reconfig`. Its learners are not needed.
act::Reconfig parseReconfigAction(const ActionLine &line, NodeId leader, const Names &names)
{
    act::Reconfig reconfig{leader, {}, std::nullopt};
    const std::string voters = ',' + line.option("voters") + ',';
    for (const NodeId id : names.serverIds())
        if (voters.contains(',' + names.of(id) + ','))
            reconfig.voters.push_back(id);
    return reconfig;
}

/// Reads which messages a `delay` selects. Its duration is not needed.
act::Delay parseDelayAction(const ActionLine &line, const Names &names)
{
    act::Delay delay{};
    Match &match = delay.match;
    for (const auto &[name, value] : line.options) {
        if (name != "from" && name != "to" && name != "type" && name != "id" && name != "max") {
            if (name != "by")
                match.fields.emplace_back(name, value);
            continue;
        }
        for (const auto part : std::views::split(value, ',')) {
            const std::string item(part.begin(), part.end());
            const auto number = static_cast<std::uint32_t>(std::strtoul(item.c_str(), nullptr, 10));
            if (name == "type")
                match.types.push_back(item);
            else if (name == "id")
                match.ids.push_back(number);
            else if (name == "max")
                match.max = number;
            else
                (name == "from" ? match.from : match.to)
                    .push_back(names.find(item).value_or(NodeId{}));
        }
    }
    return delay;
}

/// Returns a default-constructed action of the type that `verb` names, for the commands whose type
/// is useful even without their arguments. Returns std::nullopt for other verbs.
std::optional<Action> emptyActionForVerb(std::string_view verb)
{
    const std::initializer_list<std::pair<std::string_view, Action>> kinds{
        {"settle", act::Settle{}},       {"advance", act::Advance{}},
        {"timers", act::Timers{}},       {"reseed", act::Reseed{}},
        {"timeout", act::Timeout{}},     {"heartbeat", act::Heartbeat{}},
        {"drop", act::Drop{}},           {"dup", act::Duplicate{}},
        {"inject", act::Inject{}},       {"persist", act::Persist{}},
        {"powerfail", act::PowerFail{}}, {"restart", act::Restart{}},
        {"compact", act::Compact{}},     {"reconfig", act::Reconfig{}},
        {"learner", act::Learner{}}};
    for (const auto &[known, action] : kinds)
        if (verb == known)
            return action;
    return std::nullopt;
}

} // namespace

std::optional<Action> actionInTrace(std::string_view text, const Names &names)
{
    const ActionLine line(text);
    const auto first = names.find(line.word(0));
    const auto second = names.find(line.word(1));
    if (line.verb == "set")
        return parseSettingsAction<act::Set>(line, names);
    if (line.verb == "disk")
        return parseSettingsAction<act::Disk>(line, names);
    if (line.verb == "partition")
        return parsePartitionAction(line, names);
    if (line.verb == "create")
        return parseCreateAction(line, names);
    if (line.verb == "delay")
        return parseDelayAction(line, names);
    if (line.verb == "net" && !first)
        return act::Net{line.word(0) == "manual", parseLinkTraits(line)};
    if (line.verb == "net" && second)
        return act::NetLink{*first, *second, parseLinkTraits(line), line.words.back() == "oneway"};
    if (line.verb == "transfer" && first && second && first->isServer() && second->isServer())
        return act::Transfer{*first, *second};
    if (line.verb == "reconfig" && first && first->isServer())
        return parseReconfigAction(line, *first, names);
    if (line.verb == "learner" && line.word(0) == "promote" && second && second->isServer())
        return act::Learner{act::Learner::How::Promote, *second};
    if (auto kind = emptyActionForVerb(line.verb))
        return kind;
    if (line.verb == "heal" && (first || line.words.empty()))
        return act::Heal{first};
    if (line.verb == "link" && first && second && line.words.size() > 2)
        return act::SetLink{*first, *second, line.word(2) == "up", line.words.back() == "oneway"};
    if ((line.verb == "submit" || line.verb == "call") && first && first->isClient())
        return act::Submit{*first, {}, {}}; // The command's text is in the event that sends it.
    if (!first || !first->isServer())
        return std::nullopt;
    if (line.verb == "isolate")
        return act::Isolate{*first};
    if (line.verb == "rebuild")
        return act::Rebuild{*first};
    return line.verb == "wipe" ? std::optional<Action>(act::Wipe{*first}) : std::nullopt;
}

} // namespace flotilla
