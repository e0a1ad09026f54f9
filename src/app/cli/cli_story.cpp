#include "app/cli/cli_story.h"

#include "app/terminal.h"
#include "explain/telling/news.h"
#include "explain/telling/story_text.h"
#include "model/story/run_story.h"
#include "model/text/plain_text.h"

#include <cstdio>
#include <utility>

namespace flotilla {

namespace {

/// Returns `step` without its first `reportedFactCount` facts, which were already printed. This
/// keeps "S1 crashes" from being followed by "S1 and S2 crash". It applies only if the next fact is
/// a change of health, such as a crash, and is in the same group as the step's title fact.
/// Otherwise `step` is returned unchanged.
StoryStep withoutReportedFaults(StoryStep step, std::size_t reportedFactCount)
{
    if (reportedFactCount < step.facts.size()
        && step.facts[reportedFactCount].as<fact::Health>() != nullptr
        && step.facts[reportedFactCount].groupKey() == step.titleFact().groupKey())
        step.facts.erase(step.facts.begin(),
                         step.facts.begin() + static_cast<std::ptrdiff_t>(reportedFactCount));
    return step;
}

} // namespace

void printStory(const Timeline &timeline, bool isJson, Telling captionContext,
                const StoryInserts &inserts)
{
    auto next = inserts.begin();
    const auto insertUpTo = [&](std::size_t steps) {
        for (; next != inserts.end() && next->first <= steps; ++next)
            for (const std::string &line : next->second)
                say(stdout, line);
    };
    insertUpTo(0);
    if (const std::string start = isJson ? std::string() : startConditionsLine(timeline);
        !start.empty())
        say(stdout, start);
    timeline.story().forEachStep([&](const StoryStep &step) {
        insertUpTo(step.number);
        const SentenceRoom room(isJson ? kShownCharacters : SentenceRoom::kTerminal);
        const News news = newsOf(step, timeline, captionContext);
        if (isJson)
            std::puts(stepJson(step, news, timeline.names()).c_str());
        else
            say(stdout, stepLine(step, news));
    });
    insertUpTo(SIZE_MAX);
}

PrintedLines LiveStory::newLines(Backend &backend, bool includesOpenStep)
{
    const Timeline timeline = backend.timeline();
    // The timeline is empty once Engine::letGoOfPast() has dropped it to save memory.
    if (timeline.isEmpty() && !std::exchange(m_hasReportedEnd, true))
        return {"The story ends here, since it would take ever more memory. The servers continue."};
    const RunStory &story = timeline.story();
    PrintedLines lines;
    for (; m_nextStep < story.stepCount(); ++m_nextStep) {
        const StoryStep step = story.step(m_nextStep);
        // The caption of a summary step of elections changes when its second try begins.
        const bool mayStillWin = step.first().as<fact::FailedRetries>()
                                 && step.first().who.isServer() && step.secondTryMoment == 0;
        const bool isOpen =
            m_nextStep + 1 == story.stepCount()
            && (timeline.frontier() - step.last().at < kStepStaysOpenFor || mayStillWin);
        if (isOpen && !includesOpenStep)
            break;
        const Telling captionContext{.isLedgerBehind = !backend.realParts().hasAllRows(),
                                     .isScriptYours = true};
        const auto lineOf = [&](const StoryStep &part) {
            const SentenceRoom room(SentenceRoom::kTerminal);
            return stepLine(part, newsOf(part, timeline, captionContext));
        };
        const std::string line = lineOf(step);
        const std::size_t reportedFactCount =
            std::exchange(m_provisionalFactCount, isOpen ? step.facts.size() : 0);
        if (line != std::exchange(m_provisionalLine, isOpen ? line : std::string()))
            lines.push_back(lineOf(withoutReportedFaults(step, reportedFactCount)));
        if (isOpen)
            break;
    }
    return lines;
}

} // namespace flotilla
