#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"
#include "model/durations.h"

namespace flotilla {

namespace {

/// Returns spelling advice if a plain-text command looks like a mistyped key-value call. Returns ""
/// otherwise, or if the command was shortened. `shown` is the result of shownCommand(), which puts
/// plain text in quotes.
std::string spellingAdviceFor(const std::string &shown)
{
    return shown.size() > 2 && shown.starts_with('"') && shown.ends_with('"')
                   && !hasEllipsis(shown) // The advice would include the ellipsis.
               ? spellingAdvice(shown.substr(1, shown.size() - 2))
               : std::string();
}

} // namespace

std::string CaptionWriter::reasonOf(const fact::SentCommand &sent) const
{
    using Cause = fact::SentCommand::Cause;
    using Obstacle = fact::SentCommand::Obstacle;
    if (sent.cause == Cause::AnswerTimeout)
        return phrase("News", "No answer came from %1 in time.").arg(name(sent.triedServer));
    if (sent.cause == Cause::NamedLeaderTried)
        return (sent.hasTimedOutTwice
                    ? phrase("News", "It ignores a redirect to %1, where it has timed out twice.")
                    : phrase("News", "It ignores a redirect to %1, which it has tried."))
            .arg(name(sent.triedServer));
    switch (sent.obstacle) {
    case Obstacle::Down:
        return phrase("News", "It cannot know that %1 is down.").arg(name(sent.to));
    case Obstacle::Paused:
        return phrase("News", "It cannot know that %1 is paused.").arg(name(sent.to));
    case Obstacle::Cut:
        return phrase("News", "It cannot know that nothing gets through.");
    case Obstacle::None:
        break;
    }
    return onlyIfStatingGeneralRule(phrase("News", "A client may ask any server."));
}

News CaptionWriter::captionFor(const fact::SentCommand &sent) const
{
    const bool isFirst = sent.cause == fact::SentCommand::Cause::New
                         || sent.cause == fact::SentCommand::Cause::Queued;
    const Phrase title = isFirst ? phrase("News", "%1 sends %2 to %3.")
                                 : phrase("News", "%1 sends %2 again, to %3.");
    return {title.arg(actorName(), commandNoun(sent.command.asCommand()), name(sent.to)),
            reasonOf(sent)};
}

News CaptionWriter::captionFor(const fact::Redirected &redirected) const
{
    const std::string &client = name(redirected.client);
    const std::string &leader = name(redirected.leader);
    if (!redirected.leader.isServer())
        return {phrase("News", "%1 turns %2 away.").arg(actorName(), client),
                redirected.isTransferringLeadership
                    ? phrase("News", "It is handing its leadership over.")
                    : phrase("News", "It knows no leader.")};
    const std::string title =
        phrase("News", "%1 redirects %2 to %3.").arg(actorName(), client, leader);
    if (redirected.isReplyDropped)
        return {title, phrase("News", "But that reply is lost.")};
    return {title,
            redirected.isLeaderOutdated
                ? phrase("News", "But %1 no longer leads.").arg(leader)
                : onlyIfStatingGeneralRule(phrase("News", "Only the leader takes commands."))};
}

News CaptionWriter::captionFor(const fact::DuplicateCommand &repeated) const
{
    return {phrase("News", "%1 does not append %2 again.")
                .arg(actorName(), commandNoun(repeated.command.asCommand())),
            phrase("News", "It knows the serial number.")};
}

News CaptionWriter::captionFor(const fact::AcceptedRead &read) const
{
    using Method = fact::AcceptedRead::Method;
    const std::string command = commandNoun(read.command.asCommand());
    if (read.method == Method::AtOnce)
        return {phrase("News", "%1 answers %2 at once.").arg(actorName(), command),
                phrase("News", "Its lease says that it still leads.")};
    return {phrase("News", "%1 lets %2 wait.").arg(actorName(), command),
            read.method == Method::AfterHeartbeatRound
                ? phrase("News", "A majority must first answer its heartbeats.")
                : phrase("News", "It must first commit an entry of its term.")};
}

std::string CaptionWriter::queuedCommandsWords(const fact::Answered &answered) const
{
    const StoryFact &answer = *m_titleFacts.back();
    const Instant sent =
        answered.latency > Duration{} ? answer.at - answered.latency : Instant::never();
    const Duration queued = m_timeline.timeInQueue(answer.who, answered.op, sent);
    if (queued == Duration{})
        return {};
    return phrase("News", "That took %1, after %2 in the queue.")
        .arg(durationWords(answered.latency), durationWords(queued));
}

/// Returns the caption of an answer. Spelling advice for a mistyped command comes at the end of the
/// detail, because it ends with a line for the user to type.
News CaptionWriter::captionFor(const fact::Answered &answered) const
{
    News news = resultCaptionOf(answered);
    const std::string queued = queuedCommandsWords(answered);
    if (!queued.empty())
        news.detail = answered.result == fact::Answered::Kind::Done
                          ? queued
                          : followedBy(news.detail, queued);
    const auto *sent = m_step.find<fact::SentCommand>();
    const std::string next = sent ? phrase("News", "It sends %1 to %2.")
                                        .arg(commandNoun(sent->command.asCommand()), name(sent->to))
                                  : std::string();
    const std::string advice = answered.result == fact::Answered::Kind::Done
                                   ? spellingAdviceFor(answered.command.text)
                                   : std::string();
    news.detail = advice.empty() ? followedBy(news.detail, next) : followedBy(next, advice);
    return news;
}

News CaptionWriter::resultCaptionOf(const fact::Answered &answered) const
{
    using Kind = fact::Answered::Kind;
    const std::string command = commandNoun(answered.command.asCommand());
    const std::string title = phrase("News", "%1 gets the answer to %2.").arg(actorName(), command);
    switch (answered.result) {
    case Kind::Done:
        if (answered.latency == Duration{})
            return {title};
        return {title, phrase("News", "That took %1.").arg(durationWords(answered.latency))};
    case Kind::Read:
        return {
            title,
            answered.value.text.empty()
                ? phrase("News", "There is no value.")
                : phrase("News", "The value is %1.").arg(commandWords(answered.value.asValue()))};
    case Kind::NoEffect:
        return {title, phrase("News", "The key had another value, and keeps it.")};
    case Kind::Unconfirmed:
        break;
    }
    return {phrase("News", "%1 gets no confirmation of %2.").arg(actorName(), command),
            phrase("News", "Its request has failed or timed out.")};
}

} // namespace flotilla
