#include "app/cli_story.h"

#include "app/terminal.h"
#include "explain/telling/news.h"
#include "explain/telling/story_text.h"
#include "model/story/run_story.h"
#include "model/text/plain_text.h"

#include <cstdio>
#include <utility>

namespace flotilla {

namespace {

/// Returns the step from its next crash, restart or pause on, so that "S1 crashes" is not followed
/// by "S1 and S2 crash". Other steps stay whole.
StoryStep withoutToldFaults(StoryStep step, std::size_t toldFacts)
{
    if (toldFacts < step.facts.size() && step.facts[toldFacts].as<fact::Health>() != nullptr
        && step.facts[toldFacts].deed() == step.lead().deed())
        step.facts.erase(step.facts.begin(),
                         step.facts.begin() + static_cast<std::ptrdiff_t>(toldFacts));
    return step;
}

} // namespace

void printStory(const Timeline &timeline, bool isJson, Telling how, const StoryInserts &inserts)
{
    auto next = inserts.begin();
    const auto insertUpTo = [&](std::size_t steps) {
        for (; next != inserts.end() && next->first <= steps; ++next)
            for (const std::string &line : next->second)
                say(stdout, line);
    };
    insertUpTo(0);
    if (const std::string start = isJson ? std::string() : startLine(timeline); !start.empty())
        say(stdout, start);
    timeline.story().forEachStep([&](const StoryStep &step) {
        insertUpTo(step.number);
        const SentenceRoom room(isJson ? kShownCharacters : SentenceRoom::kTerminal);
        const News news = newsOf(step, timeline, how);
        if (isJson)
            std::puts(stepJson(step, news, timeline.names()).c_str());
        else
            say(stdout, stepLine(step, news));
    });
    insertUpTo(SIZE_MAX);
}

PrintedLines LiveStory::newLines(Backend &backend, bool isLast)
{
    const Timeline timeline = backend.timeline();
    if (timeline.isEmpty() && !std::exchange(m_isOver, true)) // Engine::letGoOfPast()
        return {"The story ends here, since it would take ever more memory. The servers continue."};
    const RunStory &story = timeline.story();
    PrintedLines lines;
    for (; m_told < story.stepCount(); ++m_told) {
        const StoryStep step = story.step(m_told);
        const bool isOpen =
            m_told + 1 == story.stepCount() && timeline.frontier() - step.last().at < kStepLinger;
        if (isOpen && !isLast)
            break;
        const Telling how{.isLedgerBehind = !backend.realParts().hasAllRows(),
                          .isScriptYours = true};
        const auto lineOf = [&](const StoryStep &part) {
            const SentenceRoom room(SentenceRoom::kTerminal);
            return stepLine(part, newsOf(part, timeline, how));
        };
        const std::string line = lineOf(step);
        const std::size_t told = std::exchange(m_earlyFacts, isOpen ? step.facts.size() : 0);
        if (line != std::exchange(m_earlyLine, isOpen ? line : std::string()))
            lines.push_back(lineOf(withoutToldFaults(step, told)));
        if (isOpen)
            break;
    }
    return lines;
}

} // namespace flotilla
