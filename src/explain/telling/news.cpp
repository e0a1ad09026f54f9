#include "explain/telling/news.h"

#include "explain/action_words.h"
#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"
#include "explain/telling/step_ends.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

void clearFinishedSaves(StoryStep &step, const Timeline &timeline, std::uint64_t moment)
{
    for (StoryFact &one : step.facts) {
        const auto isUnsaved = [&](NodeId server, Index at) {
            return placeOf(timeline.at(moment).servers[server.value], at) > EntryPlace::Cache;
        };
        if (auto *stored = std::get_if<fact::Stored>(&one.body)) {
            stored->isSaving = stored->isSaving && isUnsaved(one.who, stored->entry.index);
            stored->isLeaderSaving =
                stored->isLeaderSaving && isUnsaved(stored->leader, stored->entry.index);
        } else if (auto *caughtUp = std::get_if<fact::CaughtUp>(&one.body)) {
            caughtUp->isSaving = caughtUp->isSaving && isUnsaved(one.who, caughtUp->to);
        }
    }
}

} // namespace

News newsOf(const StoryStep &step, const Timeline &timeline, Telling captionOptions)
{
    News news = CaptionWriter(step, timeline, captionOptions).write();
    news.steps = step.number + 1;
    news.isStep = true;
    if (step.first().as<fact::Violated>() || step.last().moment < timeline.first()
        || step.last().moment >= timeline.end())
        return news;
    // Unlike Timeline::moment(), this need not decode the earlier moments of the chunk.
    const std::uint64_t last = step.last().moment;
    timeline.forEachMarked(last, last + 1, Mark::Violation, [&](const Moment &) {
        news.precedesViolation = news.steps < timeline.story().stepsUpTo(last);
    });
    return news;
}

News newsAt(const Timeline &timeline, std::uint64_t moment, Instant now, Telling captionOptions)
{
    return newsAt(timeline, placeAfter(timeline, moment, now), captionOptions);
}

News newsAt(const Timeline &timeline, const StoryPlace &place, Telling captionOptions)
{
    const auto step = stepShownAt(timeline, place);
    return step ? newsOf(*step, timeline, captionOptions) : News{.steps = place.steps};
}

News newsSoFar(News news, const Timeline &timeline, std::uint64_t moment, Telling captionOptions)
{
    if (!news.isStep || timeline.isEmpty())
        return news;
    const RunStory &story = timeline.story();
    if (const std::size_t begun = story.stepsUpTo(moment); begun < news.steps)
        return {.steps = begun};
    StoryStep step = stepAsKnownAt(timeline, story.step(news.steps - 1), moment);
    clearFinishedSaves(step, timeline, moment);
    return newsOf(step, timeline, captionOptions);
}

News newsOfRoutine(const Timeline &timeline, std::uint64_t number)
{
    if (timeline.isEmpty() || number <= timeline.first())
        return {};
    if (hasCaptionedFactAt(timeline, number))
        return {};
    const Moment moment = timeline.moment(number);
    const Names &names = timeline.names();
    const ClusterView view = timeline.at(moment.messageId == 0 ? number : number - 1);
    if (const MessageView *flying = view.message(moment.messageId)) {
        const Message &message = *flying->message;
        return {(moment.marks.contains(Mark::Loss) ? phrase("Notice", "%1 → %2: %3 is lost.")
                                                   : phrase("Notice", "%1 → %2: %3 arrives."))
                    .arg(names.of(message.from), names.of(message.to), messageNoun(message)),
                isReply(message) && timeline.traits().showsFields ? messageWords(message, names)
                                                                  : std::string()};
    }
    if (!moment.marks.contains(Mark::Timer) || view.inFlight.empty())
        return {};
    const MessageView &sent = view.inFlight.back();
    if (sent.sent != moment.at || sent.message->from != moment.who)
        return {};
    return {phrase("Notice", "%1 sends %2.")
                .arg(names.of(moment.who), std::string(typeName(*sent.message)))};
}

News introductoryNews()
{
    return {phrase("Notice", "With Raft, servers agree on one log, even if some fail."),
            phrase("Notice", "First they elect a leader. Each ring is an election timer.")};
}

News newsOfFastForward(const std::string &description)
{
    return {.title = phrase("Notice", "Fast forward"),
            .detail = description.empty() ? std::string(phrase("Notice", "Events lists the steps."))
                                          : description,
            .isFastForward = true};
}

News newsOfAction(const std::string &action)
{
    return {phrase("News", "You %1.").arg(briefActionWords(action))};
}

News newsOfQueuedCommand(const std::string &command, const std::string &client)
{
    return {.title = phrase("Notice", "%1 waits at %2.").arg(commandPhrase(command), client),
            .detail =
                phrase("Notice", "To send two at once, add a client (right-click), and select it."),
            .hasMouseHint = true};
}

News newsOfUndo(const std::string &action, std::size_t furtherCommands)
{
    if (furtherCommands > 0)
        return {.title = phrase("Notice", "Undone: %1 commands.").arg(numeral(furtherCommands + 1)),
                .detail = phrase("Notice", "The run is as it was before that action."),
                .isUndo = true};
    constexpr std::size_t kLongestWithDetail = 56;
    News news{.title = phrase("Notice", "Undone: %1.").arg(briefActionWords(action)),
              .isUndo = true};
    if (beginningOf(news.title, kLongestWithDetail) == news.title)
        news.detail = phrase("Notice", "The run is as it was before that action.");
    return news;
}

/// Assumes the usual reading rate for subtitles, 17 characters per second. A Chinese character
/// takes about twice as long to read as a Latin one.
double readingSeconds(const std::string &title, const std::string &detail,
                      const std::vector<std::string> &knownTexts)
{
    constexpr std::size_t kRecognisedCharacters = 21; // This includes an opening quote, if any.
    std::string text = title + detail;
    for (const std::string &message : knownTexts) {
        const std::string beginning = beginningOf(message, kRecognisedCharacters);
        for (auto at = text.find(message);
             beginning.size() < message.size() && at != std::string::npos;
             at = text.find(message, at + beginning.size()))
            text.replace(at, message.size(), beginning);
    }
    constexpr double kLatinPerSecond = 17;
    constexpr double kChinesePerSecond = 9;
    constexpr double kReactionSeconds = 0.3;
    constexpr double kShortestSeconds = 1.5;
    double seconds = kReactionSeconds;
    for (const char letter : text) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte >= 0xe3) // In UTF-8, such a byte begins a character from U+3000 on.
            seconds += 1 / kChinesePerSecond;
        else if (byte < 0x80 || byte >= 0xc0)
            seconds += 1 / kLatinPerSecond;
    }
    return std::max(seconds, kShortestSeconds);
}

std::vector<std::string> commandTextsOf(const StoryStep &step)
{
    std::vector<std::string> messages;
    const auto take = [&]<typename Field>(const char *, [[maybe_unused]] const Field &field) {
        if constexpr (std::is_same_v<Field, fact::Excerpt>)
            messages.push_back(field.text);
    };
    for (const StoryFact &one : step.facts)
        std::visit([&]<typename Body>(const Body &body) { Body::fields(body, take); }, one.body);
    return messages;
}

Headline withBookmark(Headline headline, std::string caption)
{
    headline.detail = std::exchange(headline.title, std::move(caption)) + ' ' + headline.detail;
    headline.flag = Headline::Flag::Title;
    return headline;
}

Headline withNews(Headline headline, const News &news)
{
    if ((headline.isBroken && !news.precedesViolation) || news.title.empty())
        return headline;
    if (std::exchange(headline.isBroken, false))
        headline.argument = {};
    headline.title = news.title;
    headline.detail = news.detail;
    headline.isWaitingForTimer = false;
    return headline;
}

} // namespace flotilla
