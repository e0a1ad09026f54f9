#include "explain/message_words.h"
#include "explain/telling/deed_teller.h"
#include "model/durations.h"

namespace flotilla {

namespace {

/// shown: as of fact::shortLabel().
std::string adviceOn(const std::string &shown)
{
    return shown.size() > 2 && shown.starts_with('"') && shown.ends_with('"')
               ? spellingAdvice(shown.substr(1, shown.size() - 2))
               : std::string();
}

} // namespace

News DeedTeller::say(const fact::Sent &sent) const
{
    using Cause = fact::Sent::Cause;
    using Obstacle = fact::Sent::Obstacle;
    const std::string &to = name(sent.to);
    const std::string &other = name(sent.other);
    const bool isFirst = sent.cause == Cause::New || sent.cause == Cause::Queued;
    const std::string cause =
        sent.cause == Cause::Silence
            ? phrase("News", "No answer from %1 has arrived in time.").arg(other)
        : sent.cause == Cause::NoLeader ? phrase("News", "%1 named no leader.").arg(other)
        : sent.cause == Cause::AskedBefore
            ? phrase("News", "It was redirected to %1, but has asked that server in vain before.")
                  .arg(other)
            : std::string();
    const std::string obstacle =
        sent.obstacle == Obstacle::Down
            ? phrase("News", "The client cannot know that %1 is down.").arg(to)
        : sent.obstacle == Obstacle::Paused
            ? phrase("News", "The client cannot know that %1 is paused.").arg(to)
        : sent.obstacle == Obstacle::Cut
            ? phrase("News", "The client cannot know that nothing gets through to %1.").arg(to)
        : isFirst ? phrase("News", "A client may ask any server, but only a leader decides.")
                  : std::string();
    return {(isFirst ? phrase("News", "%1 sends %2 to %3.")
                     : phrase("News", "%1 sends %2 again, to %3."))
                .arg(doer(), commandNoun(sent.command), to),
            followedBy(cause, obstacle)};
}

News DeedTeller::say(const fact::Redirected &redirected) const
{
    const std::string &client = name(redirected.client);
    const std::string &leader = name(redirected.leader);
    const std::string command = redirected.command.empty() ? phrase("News", "this request")
                                                           : commandNoun(redirected.command);
    if (!redirected.leader.isServer())
        return {phrase("News", "%1 turns %2 away.").arg(doer(), client),
                (redirected.isHandingOver
                     ? phrase("News", "%1 is handing its leadership over, and does not take %2.")
                     : phrase("News", "Only a leader can answer %2, and %1 knows none."))
                    .arg(doer(), command)};
    return {
        phrase("News", "%1 redirects %2 to %3.").arg(doer(), client, leader),
        (redirected.isOutdated
             ? phrase(
                 "News",
                 "Only a leader can answer %3. %1 takes %2 for the leader, which it is not now.")
             : phrase("News", "Only a leader can answer %3. As far as %1 knows, that is %2."))
            .arg(doer(), leader, command)};
}

News DeedTeller::say(const fact::Repeated &repeated) const
{
    return {
        phrase("News", "%1 does not append %2 again.").arg(doer(), commandNoun(repeated.command)),
        phrase("News", "It already has a command of %1 with this serial number, or a later one.")
            .arg(name(repeated.client))};
}

News DeedTeller::say(const fact::Answered &answered) const
{
    using Kind = fact::Answered::Kind;
    const std::string command = commandNoun(answered.command);
    const std::string title =
        (answered.took == Duration{} ? phrase("News", "%1 gets the answer to %2.")
                                     : phrase("News", "%1 gets the answer to %2, after %3."))
            .arg(doer(), command, durationWords(answered.took));
    switch (answered.result) {
    case Kind::Done:
        if (std::string advice = adviceOn(answered.command); !advice.empty())
            return {title, std::move(advice)};
        return {title,
                phrase("News", "A command is confirmed only after it is committed and applied.")};
    case Kind::Read:
        return {
            title,
            followedBy(answered.value.empty()
                           ? phrase("News", "The answer has no value.")
                           : phrase("News", "The value is %1.").arg(commandWords(answered.value)),
                       phrase("News", "The server read it before the reply left."))};
    case Kind::NoEffect:
        return {title,
                phrase("News", "The key did not have the expected value, so nothing has changed.")};
    case Kind::Unconfirmed:
        break;
    }
    return {phrase("News", "%1 gets no confirmation of %2.").arg(doer(), command),
            phrase("News", "Its request has failed or timed out.")};
}

} // namespace flotilla
