#include "explain/action_line.h"
#include "explain/action_words.h"
#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"

namespace flotilla {

namespace {

std::string readModeWords(const std::string &way)
{
    if (way == "lease")
        return phrase("News", "Leaders now answer reads by lease.");
    return way == "index" ? phrase("News", "Leaders now answer reads after a round of heartbeats.")
                          : phrase("News", "Leaders now answer reads through the log.");
}

std::string settingSentence(const ActionLine &line, const ActionLine::Option &option)
{
    const auto &[name, value] = option;
    if (name == "read")
        return readModeWords(value);
    if (const std::string delay = line.option("delay");
        !delay.empty() && name == "blocking" && value == "on")
        return phrase("News", "Saves now take %1, and block the server.")
            .arg(settingValueWords({}, delay));
    if (line.verb == "disk" && name == "delay")
        return phrase("News", "Saves now take %1.").arg(settingValueWords(name, value));
    if (line.verb == "disk" || settingNoun(name) == name)
        return phrase("News", "A setting changes: %1.")
            .arg(actionWords(line.verb + ' ' + name + '=' + value));
    if (value == "on" || value == "off")
        return (value == "on" ? phrase("News", "Now on: %1.") : phrase("News", "Now off: %1."))
            .arg(settingNoun(name));
    return capitalised(
        phrase("News", "%1 is now %2.").arg(settingNoun(name), settingValueWords(name, value)));
}

/// Returns the caption of an action that changes settings. The title describes the last option in
/// `line`. The detail names the affected servers or link. If `line` names neither, the detail says
/// whether other settings change too, or is empty.
News settingNews(const ActionLine &line)
{
    News news{settingSentence(line, line.options.back())};
    const std::size_t describedOptions =
        line.options.back() == ActionLine::Option("blocking", "on") ? 2 : 1;
    if (line.verb == "net" && line.words.size() > 1)
        news.detail = phrase("News", "That concerns %1.").arg(linkNoun(line));
    else if (line.verb != "net" && !line.words.empty())
        news.detail = phrase("News", "That concerns %1.").arg(listWords(line.words));
    else if (line.options.size() > describedOptions)
        news.detail = phrase("News", "Other settings change too.");
    return news;
}

News timerActionNews(const ActionLine &line)
{
    if (line.verb == "timers")
        return {line.word(0) == "align"
                    ? phrase("News", "Election timers are set to expire together.")
                    : phrase("News", "Election timers are set apart.")};
    if (line.verb == "settle")
        return {phrase("News", "The cluster is brought to rest.")};
    const std::string by = settingValueWords({}, line.word(0));
    if (line.words.size() < 2)
        return {phrase("News", "All clocks jump by %1.").arg(by)};
    return {phrase("News", "Time jumps by %2 on %1.")
                .arg(listWords({line.words.begin() + 1, line.words.end()}), by)};
}

/// Returns the caption of a script's action. The caption does not say who has performed the action.
News scriptedActionNews(const ActionLine &line)
{
    if (line.verb == "timers" || line.verb == "settle" || line.verb == "advance")
        return timerActionNews(line);
    if (line.verb == "inject")
        return {phrase("News", "A made-up %2 reaches %1.").arg(line.word(0), line.word(1))};
    if (line.verb == "persist")
        return {phrase("News", "%1 saves its state.").arg(line.word(0))};
    // `heartbeat`, `compact` and `reseed` get a step only if the user has performed them. Their
    // caption is normally "You …", so these texts appear only with Telling::isForOthers.
    if (line.verb == "heartbeat")
        return {phrase("Notice", "%1 sends heartbeats.").arg(line.word(0))};
    if (line.verb == "compact")
        return {phrase("Notice", "%1 is asked for a snapshot.").arg(line.word(0))};
    if (line.verb == "reseed")
        return {phrase("Notice", "The run goes on with other random values.")};
    if (line.verb == "wipe")
        return {phrase("News", "Saved state is damaged on %1.").arg(line.word(0))};
    if (line.verb == "reconfig" || line.verb == "learner")
        return {phrase("News", "The leader is asked to change the members.")};
    if (line.verb == "net" && line.word(0) == "manual")
        return {phrase("News", "Messages now wait until they are delivered.")};
    if (line.options.empty())
        return {phrase("News", "Messages now travel on their own.")};
    return settingNews(line);
}

/// Returns the caption's detail for a forged message, a loss rate of 100 % on all links, or a
/// `compact` action. Returns "" for other actions.
std::string actionEffectWords(const fact::GenericAction &acted, const ActionLine &line)
{
    if (acted.kind == fact::GenericAction::Kind::Forgery)
        return phrase("News", "Raft does not protect against that.");
    if (line.verb == "net" && line.option("loss") == "1" && line.words.empty())
        return phrase("News", "Every message is lost.");
    if (line.verb == "compact")
        return phrase("News", "It has applied nothing new.");
    return {};
}

/// Returns the caption of a `net` or `disk` action that changes nothing.
News keptSettingsNews(const ActionLine &line)
{
    return {line.verb == "net" ? phrase("News", "The network settings stay as they are.")
                               : phrase("News", "The disk settings stay as they are.")};
}

/// Returns the option `name` of `line`, or "" if its value is a list.
std::string singleOption(const ActionLine &line, std::string_view name)
{
    const std::string value = line.option(name);
    return value.contains(',') ? std::string() : value;
}

/// Returns the words for the only message that `acted`, with the text `line`, has affected.
std::string oneMessageWords(const fact::GenericAction &acted, const ActionLine &line)
{
    using MessageContent = fact::GenericAction::MessageContent;
    std::string type = singleOption(line, "type");
    if (acted.messageContent == MessageContent::Heartbeats)
        type = phrase("Words", "heartbeat");
    else if (acted.messageContent == MessageContent::Entries)
        type = AppendEntries::kName;
    return type.empty() ? phrase("News", "one message") : phrase("News", "one %1").arg(type);
}

} // namespace

/// Returns words such as "one AppendEntries from S1 to S2" or "3 messages".
std::string CaptionWriter::affectedMessagesWords(const fact::GenericAction &acted) const
{
    const ActionLine line(acted.text);
    std::string what = acted.messageCount == 1
                           ? oneMessageWords(acted, line)
                           : phrase("News", "%1 messages").arg(numeral(acted.messageCount));
    if (!acted.sender.isServer())
        return what;
    if (const std::string receiver = singleOption(line, "to");
        acted.messageCount == 1 && !receiver.empty())
        return phrase("News", "%1 from %2 to %3").arg(what, name(acted.sender), receiver);
    return phrase("News", "%1 from %2").arg(what, name(acted.sender));
}

News CaptionWriter::droppedMessagesCaption(const fact::GenericAction &last) const
{
    using MessageContent = fact::GenericAction::MessageContent;
    fact::GenericAction all = last;
    for (auto each = m_titleFacts.rbegin() + 1; each != m_titleFacts.rend(); ++each) {
        const auto &earlier = std::get<fact::GenericAction>((*each)->body);
        all.messageCount += earlier.messageCount;
        all.isSenderDown = all.isSenderDown || earlier.isSenderDown;
        all.sender = earlier.sender == all.sender ? all.sender : NodeId{};
        all.messageContent = earlier.messageContent == all.messageContent ? all.messageContent
                                                                          : MessageContent::Mixed;
    }
    if (all.messageContent == MessageContent::Answers)
        return {phrase("News", "The answer is dropped."),
                phrase("News", "The client cannot know whether its command took effect.")};
    if (all.hasClientRequest && all.messageCount == 1)
        return {phrase("News", "The request is dropped."),
                phrase("News", "The client cannot know that.")};
    if (all.messageContent == MessageContent::Votes && all.sender.isServer())
        return {phrase("News", "The vote of %1 is dropped.").arg(name(all.sender)),
                phrase("News", "A vote counts only if it arrives.")};
    const bool isYours =
        (all.isByUser || m_captionOptions.isScriptYours) && !m_captionOptions.isForOthers;
    const Phrase title =
        isYours ? phrase("News", "You drop %1.") : phrase("News", "The network drops %1.");
    News news{title.arg(affectedMessagesWords(all))};
    if (all.isSenderDown && all.sender.isServer())
        news.detail = phrase("News", "%1 is down, and cannot send again.").arg(name(all.sender));
    else if (all.messageContent == MessageContent::Entries && !all.isSenderDown)
        news.detail = phrase("News", "A leader sends unconfirmed entries again.");
    return news;
}

News CaptionWriter::captionFor(const fact::GenericAction &acted) const
{
    if (acted.kind == fact::GenericAction::Kind::Drop)
        return droppedMessagesCaption(acted);
    const std::string &text =
        acted.textWithoutUnchangedOptions.empty() ? acted.text : acted.textWithoutUnchangedOptions;
    const ActionLine line(text);
    const bool isYours = acted.isByUser && !m_captionOptions.isForOthers;
    if (line.verb == "dup")
        return {(isYours ? phrase("News", "You duplicate %1.")
                         : phrase("News", "The network duplicates %1."))
                    .arg(affectedMessagesWords(acted))};
    if (line.verb == "delay")
        return {(isYours ? phrase("News", "You delay %1 by %2.")
                         : phrase("News", "The network delays %1 by %2."))
                    .arg(affectedMessagesWords(acted), settingValueWords({}, line.option("by")))};
    News news = isYours               ? newsOfAction(text)
                : acted.keepsSettings ? keptSettingsNews(line)
                                      : scriptedActionNews(line);
    if (std::string effect = actionEffectWords(acted, line); !effect.empty())
        news.detail = std::move(effect);
    else if (std::string outlook = majorityOutlookWords(); !outlook.empty())
        news.detail = std::move(outlook);
    return news;
}

} // namespace flotilla
