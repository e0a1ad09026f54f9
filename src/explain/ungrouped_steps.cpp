#include "explain/ungrouped_steps.h"

#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/tally.h"
#include "explain/telling/news.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns a sentence with details that the caption's title omits because the drawing shows them.
/// An example is the list of servers that formed a majority. Returns "" if there are none.
std::string detailsOmittedByTitle(const StoryFact &storyFact, const Names &names)
{
    if (const auto majority = majorityOfDecision(storyFact))
        return phrase("Story", "%1 has counted %2: %3.")
            .arg(names.of(storyFact.who), listWords(majority->servers, names),
                 talliesWords(talliesOf(majority->members, majority->servers)));
    if (const auto *appended = storyFact.as<fact::Appended>())
        return phrase("Story", "That is entry %1, of term %2.")
            .arg(numeral(appended->entry.index), numeral(appended->entry.term));
    if (const auto *stood = storyFact.as<fact::StartedElection>(); stood && !stood->isPreVote)
        return phrase("Story", "It votes for itself.");
    return {};
}

} // namespace

std::vector<StoryStep> ungroupedStepsUpTo(const Timeline &timeline, std::uint64_t last)
{
    constexpr std::uint64_t kMostMomentsSearched = 20'000;
    std::vector<StoryStep> steps;
    const std::uint64_t first =
        std::max(timeline.first(), last - std::min(last, kMostMomentsSearched));
    timeline.story().forEachFrom(first, [&](const StoryFact &one) {
        const bool isBreach = one.as<fact::RuleBreach>() != nullptr;
        if (one.moment > last)
            return false;
        if (one.as<fact::Violated>()
            || (one.isSupporting() && !isBreach && !one.as<fact::LostState>()))
            return true;
        const bool belongs = one.isSupporting() && one.stepRole != StoryFact::StepRole::OpensStep
                             && !steps.empty() && steps.back().first().moment == one.moment
                             && steps.back().first().who == one.who;
        if (!belongs)
            steps.emplace_back();
        steps.back().facts.push_back(one);
        steps.back().facts.back().stepRole =
            belongs ? StoryFact::StepRole::JoinsStep : StoryFact::StepRole::OpensStep;
        return true;
    });
    return steps;
}

bool concernsEntry(const StoryStep &step, Index at)
{
    const auto includes = [at](Index from, Index to) { return from <= at && at <= to; };
    if (const auto *forgot = step.find<fact::LostState>())
        return includes(forgot->lastIndex.next(), forgot->lostUpToIndex);
    return std::visit(
        Overload{[&](const fact::Appended &it) { return it.entry.index == at; },
                 [&](const fact::Stored &it) { return includes(it.from, it.entry.index); },
                 [&](const fact::CaughtUp &it) { return includes(it.from, it.to); },
                 [&](const fact::Committed &it) { return includes(it.from, it.index); },
                 [&](const fact::DeletedEntries &it) { return includes(it.from, it.to); },
                 [](const auto &) { return false; }},
        step.first().body);
}

bool isVoteForOlderLog(const StoryStep &step)
{
    const auto *vote = step.find<fact::Voted>();
    return vote != nullptr && vote->answer == fact::Voted::Answer::Granted
           && endOf(vote->lastLogTerm, vote->lastLogIndex)
                  > endOf(vote->candidateLogTerm, vote->candidateLogIndex);
}

std::string ungroupedStepWords(const StoryStep &step, const Timeline &timeline)
{
    const News caption = newsOf(step, timeline);
    std::string words =
        followedBy(caption.title, detailsOmittedByTitle(step.first(), timeline.names()));
    if (step.find<fact::RuleBreach>() || step.find<fact::LostState>())
        return followedBy(words, caption.detail);
    if (isVoteForOlderLog(step))
        return followedBy(words, phrase("Story", "Its own log is newer."));
    return words;
}

} // namespace flotilla
