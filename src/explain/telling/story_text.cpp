#include "explain/telling/story_text.h"

#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "model/check/broken_rules.h"
#include "model/story/fact_formats.h"
#include "model/story/run_story.h"
#include "model/text/json_writer.h"
#include "model/text/phrases.h"
#include "model/time_text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the time of the step's last captioned fact. Later uncaptioned facts do not affect the
/// printed time.
Instant lastCaptionedTime(const StoryStep &step)
{
    return std::ranges::find_if(step.facts.rbegin(), step.facts.rend(), &StoryFact::isCaptioned)
        ->at;
}

} // namespace

std::string startConditionsLine(const Timeline &timeline)
{
    if (timeline.isEmpty() || timeline.first() > 0 || timeline.traits() != ServerTraits{})
        return {};
    const ClusterView view = timeline.at(0);
    const std::vector<RaftOptions> &options = timeline.options(0);
    const NodeSet all = NodeSet::first(view.servers.size());
    std::string line;
    const auto add = [&](const Phrase &words, const auto &applies) {
        if (const NodeSet some = all.where(applies); !some.empty())
            line = followedBy(line, words.arg(listWords(some, timeline.names())));
    };
    add(phrase("Notice", "With a given term or log, which need not come from a real run: %1."),
        [&](NodeId id) { return view.servers[id.value].status.currentTerm != Term{}; });
    add(phrase("Notice", "Not among the voters at the start: %1."),
        [&](NodeId id) { return !view.servers[id.value].voter; });
    add(phrase("Notice", "Leading at the start: %1."),
        [&](NodeId id) { return view.servers[id.value].leads(); });
    add(phrase("Notice", "Down at the start: %1."),
        [&](NodeId id) { return !view.servers[id.value].up; });
    add(phrase("Notice", "With cut links at the start: %1."), [&](NodeId id) {
        return !all.where([&](NodeId to) { return to != id && !view.links.isUp(id, to); }).empty();
    });
    add(phrase("Notice", "At the start, saving only on your request: %1."), [&](NodeId id) {
        return id.value < options.size() && options[id.value].persist == Persist::Explicit;
    });
    add(phrase("Notice", "At the start, an elected leader appends no no-op on %1."),
        [&](NodeId id) { return id.value < options.size() && !options[id.value].noop; });
    const auto readsBy = [&](ReadBy how) {
        return [&options, how](NodeId id) {
            return id.value < options.size() && options[id.value].read == how
                   && !options[id.value].broken.contains(Rule::ConfirmRead)
                   && !options[id.value].broken.contains(Rule::ReadAfterCommit);
        };
    };
    add(phrase("Notice",
               "At the start, a leader with a lease answers reads without asking others, on %1."),
        readsBy(ReadBy::Lease));
    add(phrase("Notice", "At the start, a leader answers reads after a round of heartbeats and "
                         "without an entry, on %1."),
        readsBy(ReadBy::Index));
    brokenIn(options).forEach([&](Rule rule) {
        const NodeSet some = all.where([&](NodeId id) {
            return id.value < options.size() && options[id.value].broken.contains(rule);
        });
        line = followedBy(line, phrase("Notice", "At the start, the rule “%1” is off on %2.")
                                    .arg(wordsOf(rule).name, listWords(some, timeline.names())));
    });
    return line;
}

std::string stepLine(const StoryStep &step, const News &news)
{
    constexpr std::size_t kWidth = 10;
    const std::string time = inMillis(lastCaptionedTime(step), 3);
    return std::string(kWidth - std::min(kWidth, time.size()), ' ') + time + " ms  "
           + followedBy(news.title, news.detail);
}

std::string stepJson(const StoryStep &step, const News &news, const Names &names)
{
    std::string line;
    JsonWriter json(line);
    json.object([&] {
        json.field("t", lastCaptionedTime(step).micros)
            .field("title", news.title)
            .field("detail", news.detail);
        json.key("facts").array([&] {
            for (const StoryFact &one : step.facts)
                writeFact(json, one, names);
        });
    });
    return line;
}

} // namespace flotilla
