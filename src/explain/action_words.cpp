#include "explain/action_words.h"

#include "explain/action_line.h"
#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

std::string withAllReplaced(std::string text, std::string_view old, std::string_view by)
{
    for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + by.size()))
        text.replace(at, old.size(), by);
    return text;
}

/// Turns "S1,S2" into "S1, S2".
std::string withSpacesAfterCommas(const std::string &list)
{
    return withAllReplaced(list, ",", ", ");
}

/// Turns "150ms..300ms" into "150 ms – 300 ms". A range with equal ends becomes a single duration.
std::string readableDurations(std::string times)
{
    if (const auto dots = times.find("..");
        dots != std::string::npos && times.substr(0, dots) == times.substr(dots + 2))
        times.resize(dots);
    return withAllReplaced(withAllReplaced(withAllReplaced(times, "..", " – "), "ms", " ms"), "us",
                           " µs");
}

std::string settingChangeWords(const std::string &name, const std::string &value)
{
    if (name == "read")
        return value == "lease"   ? phrase("Action", "let leaders answer reads by lease")
               : value == "index" ? phrase("Action", "let leaders answer reads after a heartbeat")
                                  : phrase("Action", "let leaders answer reads through the log");
    if (name == "replicate")
        return value == "eager" ? phrase("Action", "let leaders send entries at once")
                                : phrase("Action", "let leaders send entries with heartbeats");
    if (name == "persist")
        return value == "implicit" ? phrase("Action", "let servers save automatically")
                                   : phrase("Action", "let saves wait until they are requested");
    if (name == "membership")
        return value == "joint" ? phrase("Action", "let members change by joint consensus")
                                : phrase("Action", "let members change one at a time");
    if (name == "compactAfter" && value == "0")
        return phrase("Action", "turn off automatic snapshots");
    if (name == "joinTimeout" && value == "0ms")
        return phrase("Action", "let leaders wait for a new voter without a time limit");
    if (value == "on" || value == "off")
        return (value == "on" ? phrase("Action", "turn on %1") : phrase("Action", "turn off %1"))
            .arg(settingNoun(name));
    return phrase("Action", "set %1 to %2").arg(settingNoun(name), settingValueWords(name, value));
}

std::string
allSettingChangesWords(const ActionLine &line,
                       decltype(&settingChangeWords) describeSetting = settingChangeWords)
{
    std::vector<std::string> changes;
    changes.reserve(line.options.size());
    for (const auto &[name, value] : line.options)
        changes.push_back(describeSetting(name, value));
    return changes.empty() ? phrase("Action", "change nothing") : listWords(changes);
}

/// Names the messages that the filter options of `line` select, such as "messages from S1".
std::string selectedMessagesNoun(const ActionLine &line)
{
    const std::string ids = line.option("id");
    const bool isOne = !ids.empty() && !ids.contains(',');
    const std::string types = withSpacesAfterCommas(line.option("type"));
    std::string noun =
        (types.empty() ? isOne ? phrase("Action", "a message") : phrase("Action", "messages")
         : isOne ? phrase("Action", "the %1")
                       : phrase("Action", "%1 messages"))
            .arg(types);
    const auto isOtherFilter = [](const auto &option) {
        return option.first != "type" && option.first != "from" && option.first != "to"
               && option.first != "by";
    };
    if (!isOne && std::ranges::any_of(line.options, isOtherFilter))
        noun = phrase("Action", "certain %1").arg(noun);
    if (const std::string from = line.option("from"); !from.empty())
        noun = phrase("Action", "%1 from %2").arg(noun, withSpacesAfterCommas(from));
    if (const std::string to = line.option("to"); !to.empty())
        noun = phrase("Action", "%1 addressed to %2").arg(noun, withSpacesAfterCommas(to));
    return noun;
}

std::string networkActionWords(const ActionLine &line)
{
    const std::string first = line.word(0);
    if (line.verb == "net" && line.words.size() > 1)
        return phrase("Action", "%1 on %2").arg(allSettingChangesWords(line), linkNoun(line));
    if (line.verb == "net")
        return first == "manual" ? phrase("Action", "hold all messages")
               : first == "auto" ? phrase("Action", "let messages arrive automatically")
                                 : allSettingChangesWords(line);
    if (line.verb == "link" && line.words.size() > 2)
        return (line.word(2) == "up" ? phrase("Action", "heal %1") : phrase("Action", "cut %1"))
            .arg(linkNoun(line));
    if (line.verb == "heal")
        return first.empty() ? phrase("Action", "heal all links")
                             : phrase("Action", "heal the links of %1").arg(first);
    if (line.verb == "partition") {
        std::string groups;
        for (const std::string &word : line.words)
            groups += (groups.empty() ? "" : word.starts_with('{') ? " | " : ", ") + word;
        return phrase("Action", "divide the network: %1")
            .arg(withAllReplaced(withAllReplaced(groups, "{", ""), "}", ""));
    }
    if (line.verb == "deliver")
        return first == "all" ? phrase("Action", "deliver all messages")
                              : phrase("Action", "deliver %1").arg(selectedMessagesNoun(line));
    if (line.verb == "drop")
        return first == "all" ? phrase("Action", "drop all messages")
                              : phrase("Action", "drop %1").arg(selectedMessagesNoun(line));
    if (line.verb == "dup")
        return phrase("Action", "duplicate %1").arg(selectedMessagesNoun(line));
    if (line.verb == "delay")
        return phrase("Action", "delay %1 by %2")
            .arg(selectedMessagesNoun(line), readableDurations(line.option("by")));
    if (line.verb == "inject")
        return phrase("Action", "give %1 one %2 in the name of %3")
            .arg(first, line.word(1), line.option("from"));
    return {};
}

std::string timeActionWords(const ActionLine &line)
{
    const std::string first = line.word(0);
    const std::string rest =
        line.words.empty() ? "" : listWords({line.words.begin() + 1, line.words.end()});
    if (line.verb == "advance")
        return (rest.empty()            ? phrase("Action", "move all clocks forward by %1")
                : line.words.size() > 2 ? phrase("Action", "move the clocks of %2 forward by %1")
                                        : phrase("Action", "move the clock of %2 forward by %1"))
            .arg(readableDurations(first), rest);
    if (line.verb == "timers")
        return first == "align"
                   ? phrase("Action", "set election timers to expire together")
                   : phrase("Action", "set election timers to expire one after another");
    if (line.verb == "reseed")
        return phrase("Action", "continue with other random timeouts and delays");
    if (line.verb == "settle")
        return phrase("Action", "let the cluster come to rest");
    return {};
}

std::string memberActionWords(const ActionLine &line)
{
    if (line.verb == "reconfig")
        return phrase("Action", "ask %1 to make %2 the voters")
            .arg(line.word(0), withSpacesAfterCommas(line.option("voters")));
    if (line.verb == "learner")
        return (line.word(0) == "add"       ? phrase("Action", "add %1 as a learner")
                : line.word(0) == "promote" ? phrase("Action", "make the learner %1 a voter")
                                            : phrase("Action", "remove the learner %1"))
            .arg(line.word(1));
    if (line.verb == "restart")
        return line.word(0) == "all" ? phrase("Action", "restart all crashed servers")
                                     : phrase("Action", "restart %1").arg(listWords(line.words));
    if (line.verb == "set")
        return line.words.empty() ? allSettingChangesWords(line)
                                  : phrase("Action", "%1 on %2")
                                        .arg(allSettingChangesWords(line), listWords(line.words));
    return {};
}

std::string diskSettingChangeWords(const std::string &name, const std::string &value)
{
    if (name == "blocking")
        return value == "on" ? phrase("Action", "let saves block")
                             : phrase("Action", "let saves run in the background");
    if (name == "flush")
        return value == "0ms" ? phrase("Action", "let every save be flushed at once")
                              : phrase("Action", "let the cache be flushed every %1")
                                    .arg(readableDurations(value));
    return value == "0ms"
               ? phrase("Action", "remove the disk delay")
               : phrase("Action", "set the disk delay to %1").arg(readableDurations(value));
}

std::string diskActionWords(const ActionLine &line)
{
    const std::string first = line.word(0);
    if (line.verb == "powerfail")
        return first == "all" ? phrase("Action", "cut the power of all servers")
                              : phrase("Action", "cut the power of %1").arg(listWords(line.words));
    if (line.verb == "damage") {
        if (const std::string entry = line.option("entry"); !entry.empty())
            return phrase("Action", "make entry %2 in the file of %1 unreadable").arg(first, entry);
        const std::string tail = line.option("tail");
        return (tail.empty()  ? phrase("Action", "delete the data of %1")
                : tail == "1" ? phrase("Action", "cut the last entry from the file of %1")
                              : phrase("Action", "cut the last %2 entries from the file of %1"))
            .arg(first, tail);
    }
    if (line.verb != "disk" || line.options.empty())
        return {};
    const std::string changes = allSettingChangesWords(line, diskSettingChangeWords);
    return first.empty() ? changes
                         : phrase("Action", "%1 on %2").arg(changes, listWords(line.words));
}

/// Describes a `propose`, `submit` or `call` action; returns "" for other verbs. `rawLine` is the
/// unparsed line, which is needed because the command of a `call` is not quoted.
std::string commandActionWords(const ActionLine &line, std::string_view rawLine)
{
    if (line.verb == "propose")
        return phrase("Action", "give %1 the command %2")
            .arg(line.word(0), commandPhrase(line.word(1)));
    if (line.verb != "submit" && line.verb != "call")
        return {};
    std::string command = line.word(1);
    if (line.verb == "call") {
        rawLine.remove_prefix(std::min(rawLine.size(), line.verb.size() + line.word(0).size() + 2));
        command =
            rawLine.substr(0, line.option("at").empty() ? rawLine.size() : rawLine.rfind(" at="));
    }
    return phrase("Action", "let %1 send %2").arg(line.word(0), commandPhrase(command));
}

std::string serverActionWords(const ActionLine &line)
{
    const std::vector<std::pair<std::string_view, Phrase>> verbs{
        {"crash", phrase("Action", "crash %1")},
        {"pause", phrase("Action", "pause %1")},
        {"resume", phrase("Action", "resume %1")},
        {"rebuild", phrase("Action", "rebuild %1 from the leader")},
        {"wipe", phrase("Action", "delete the data of %1")},
        {"persist", phrase("Action", "let %1 save its state")},
        {"compact", phrase("Action", "let %1 take a snapshot")},
        {"timeout", phrase("Action", "let the election timer of %1 expire")},
        {"heartbeat", phrase("Action", "let %1 send heartbeats")},
        {"isolate", phrase("Action", "cut all links of %1")},
        {"create", phrase("Action", "start the new server %1")},
        {"client", phrase("Action", "add the client %1")},
        {"transfer", phrase("Action", "let %1 hand its leadership over to %2")}};
    for (const auto &[verb, words] : verbs)
        if (line.verb == verb && !line.words.empty())
            return words.arg(line.word(0), line.word(1));
    return {};
}

} // namespace

std::string settingNoun(const std::string &name)
{
    const std::vector<std::pair<std::string_view, Phrase>> nouns{
        {"electionTimeout", phrase("Action", "the election timeout")},
        {"heartbeat", phrase("Action", "the heartbeat interval")},
        {"noop", phrase("Action", "the no-op of new leaders")},
        {"maxEntries", phrase("Action", "the most entries per message")},
        {"splitTerms", phrase("Action", "separate messages for the entries of each term")},
        {"preVote", phrase("Action", "pre-vote")},
        {"checkQuorum", phrase("Action", "check quorum")},
        {"pipeline", phrase("Action", "pipelining")},
        {"inflight", phrase("Action", "the most unanswered messages")},
        {"compactAfter", phrase("Action", "the entries between two snapshots")},
        {"keepEntries", phrase("Action", "the entries kept after a snapshot")},
        {"chunk", phrase("Action", "the bytes per part of a snapshot")},
        {"joinTimeout", phrase("Action", "the wait for a new voter")},
        {"snapshotCatchUp", phrase("Action", "catching up after a snapshot")},
        {"quietWhenRemoved", phrase("Action", "telling servers of their removal")},
        {"clientTimeout", phrase("Action", "the client timeout")},
        {"invariants", phrase("Action", "the safety checks")},
        {"delay", phrase("Action", "the delay")},
        {"loss", phrase("Action", "the share of lost messages")},
        {"dup", phrase("Action", "the share of duplicated messages")},
        {"reorder", phrase("Action", "the share of reordered messages")},
        {"longreorder", phrase("Action", "long delays of reordered messages")}};
    for (const auto &[known, noun] : nouns)
        if (name == known)
            return noun;
    if (const auto rule = name.starts_with("rule.") ? ruleNamed(name.substr(5)) : std::nullopt)
        return phrase("Action", "the rule “%1”").arg(wordsOf(*rule).name);
    return name;
}

std::string settingValueWords(const std::string &name, const std::string &value)
{
    if (name != "loss" && name != "dup" && name != "reorder")
        return readableDurations(value);
    // Turn the fraction into a percentage by moving the decimal point in the text. Parsing it with
    // the C library would depend on the user's locale.
    const std::size_t point = std::min(value.find('.'), value.size());
    std::string digits = value.substr(std::min(point + 1, value.size()));
    digits.resize(std::max<std::size_t>(digits.size(), 2), '0');
    const std::string whole = value.substr(0, point) + digits.substr(0, 2);
    return std::to_string(std::strtol(whole.c_str(), nullptr, 10))
           + (digits.size() > 2 ? "." + digits.substr(2) : "") + " %";
}

std::string linkNoun(const ActionLine &line)
{
    return (line.words.back() == "oneway" ? phrase("Action", "the link from %1 to %2")
                                          : phrase("Action", "the link between %1 and %2"))
        .arg(line.word(0), line.word(1));
}

std::string actionWords(std::string_view line)
{
    const ActionLine parts(line);
    for (const auto words : {serverActionWords, memberActionWords, networkActionWords,
                             timeActionWords, diskActionWords})
        if (const std::string text = words(parts); !text.empty())
            return plainText(text);
    const std::string text = commandActionWords(parts, line);
    return text.empty() ? plainText(line) : text;
}

std::string briefActionWords(std::string_view line)
{
    constexpr std::size_t kMostCaptionCharacters = 90;
    const ActionLine parts(line);
    std::string whole = actionWords(line);
    if (beginningOf(whole, kMostCaptionCharacters) == whole || parts.options.size() < 2
        || (parts.verb != "set" && parts.verb != "net" && parts.verb != "disk"))
        return whole;
    const bool enablesRules = std::ranges::all_of(parts.options, [](const auto &option) {
        return option.first.starts_with("rule.") && option.second == "on";
    });
    std::string changes = (enablesRules ? phrase("Action", "turn on %1 rules")
                                        : phrase("Action", "change %1 settings"))
                              .arg(numeral(parts.options.size()));
    if (parts.words.size() < (parts.verb == "net" ? 2U : 1U))
        return changes;
    return phrase("Action", "%1 on %2")
        .arg(changes, plainText(parts.verb == "net" ? linkNoun(parts) : listWords(parts.words)));
}

std::string refusalReason(std::string_view line, std::string message)
{
    // The message may be translated, so the searches below also accept full-width punctuation.
    const auto find = [&message](std::initializer_list<std::string_view> marks,
                                 std::size_t from = 0) {
        std::pair<std::size_t, std::size_t> first{std::string::npos, 0};
        for (const std::string_view mark : marks)
            first = std::min(first, std::pair(message.find(mark, from), mark.size()));
        return first;
    };
    const std::string verb(line.substr(0, line.find(' ')));
    if (const auto [at, size] = find({": ", "："});
        at != std::string::npos && message.starts_with(verb + ' '))
        message.erase(0, at + size);
    if (const std::size_t at = find({" (rebuild ", "（rebuild "}).first; at != std::string::npos)
        if (const auto [end, size] = find({")", "）"}, at); end != std::string::npos)
            message.erase(at, end + size - at);
    if (const std::size_t advice = find({"; ", "；"}).first;
        advice != std::string::npos && message.find_first_of("\"=", advice) != std::string::npos)
        message.erase(advice);
    return message;
}

} // namespace flotilla
