#include "formats/trace/traced_action.h"

#include "explain/action_line.h"

namespace flotilla {

namespace {

act::Set setIn(const ActionLine &line, const Names &names)
{
    constexpr std::string_view kRule = "rule.";
    act::Set set;
    for (const std::string &word : line.words)
        if (const auto id = names.find(word); id && id->isServer())
            set.servers.push_back(*id);
    for (const auto &[name, value] : line.options)
        if (name == "noop")
            set.change.noop = value == "on";
        else if (name == "persist")
            set.change.persist = value == "implicit" ? Persist::Implicit : Persist::Explicit;
        else if (const auto rule =
                     name.starts_with(kRule) ? ruleNamed(name.substr(kRule.size())) : std::nullopt)
            (value == "off" ? set.change.rulesOff : set.change.rulesOn).insert(*rule);
    return set;
}

act::Partition partitionIn(const ActionLine &line, const Names &names)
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

} // namespace

std::optional<Action> actionInTrace(std::string_view text, const Names &names)
{
    const ActionLine line(text);
    const auto first = names.find(line.word(0));
    const auto second = names.find(line.word(1));
    if (line.verb == "set")
        return setIn(line, names);
    if (line.verb == "partition")
        return partitionIn(line, names);
    if (line.verb == "create")
        return act::CreateServer{line.word(0), std::nullopt};
    if (line.verb == "settle")
        return act::Settle{};
    if (line.verb == "net" && !first)
        return act::Net{line.word(0) == "manual", {}};
    if (line.verb == "heal" && (first || line.words.empty()))
        return act::Heal{first};
    if (line.verb == "link" && first && second && line.words.size() > 2)
        return act::SetLink{*first, *second, line.word(2) == "up", line.words.back() == "oneway"};
    if (!first || !first->isServer())
        return std::nullopt;
    if (line.verb == "isolate")
        return act::Isolate{*first};
    if (line.verb == "rebuild")
        return act::Rebuild{*first};
    return line.verb == "wipe" ? std::optional<Action>(act::Wipe{*first}) : std::nullopt;
}

} // namespace flotilla
