#include "model/story/run_story.h"

#include "model/story/fact_formats.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

const StoryFact &StoryStep::lead() const
{
    const auto weight = [](const StoryFact &fact) {
        return std::pair(fact.isTold(), fact.body.index());
    };
    return *std::ranges::max_element(facts.rbegin(), facts.rend(), {}, weight);
}

std::size_t RunStory::pageBefore(std::uint64_t moment) const
{
    return lastWhere(std::size_t{0}, m_pages.size(), [&](std::size_t number) {
        return number < m_pages.size() ? m_pages[number]->firstMoment < moment
                                       : !m_open.empty() && m_open.front().moment < moment;
    });
}

const std::vector<StoryFact> &RunStory::page(std::size_t number, std::vector<StoryFact> &room) const
{
    if (number == m_pages.size())
        return m_open;
    room = unpackFacts(m_pages[number]->facts);
    return room;
}

void RunStory::forEachFrom(std::uint64_t moment, const Visit &visit) const
{
    std::vector<StoryFact> room;
    for (std::size_t number = pageBefore(moment); number <= m_pages.size(); ++number)
        for (const StoryFact &fact : page(number, room))
            if (fact.moment >= moment && !visit(fact))
                return;
}

void RunStory::forEachBackFrom(std::uint64_t moment, const Visit &visit) const
{
    std::vector<StoryFact> room;
    for (std::size_t number = pageBefore(moment + 1) + 1; number > 0; --number) {
        const std::vector<StoryFact> &facts = page(number - 1, room);
        for (auto fact = facts.rbegin(); fact != facts.rend(); ++fact)
            if (fact->moment <= moment && !visit(*fact))
                return;
    }
}

std::size_t RunStory::stepsBeforePage(std::size_t number) const
{
    return number == 0 ? 0 : m_pages[number - 1]->steps;
}

std::size_t RunStory::pageOfStep(std::size_t number) const
{
    return lastWhere(std::size_t{0}, m_pages.size(),
                     [&](std::size_t page) { return stepsBeforePage(page) <= number; });
}

std::size_t RunStory::stepsUpTo(std::uint64_t moment) const
{
    const std::size_t last = pageBefore(moment + 1);
    std::vector<StoryFact> room;
    const auto hasBegun = [moment](const StoryFact &fact) {
        return fact.part == StoryFact::Part::Opens && fact.moment <= moment;
    };
    return stepsBeforePage(last)
           + static_cast<std::size_t>(std::ranges::count_if(page(last, room), hasBegun));
}

const RetryCount *RunStory::retryCountOf(std::size_t step) const
{
    const RetryCount *latest = nullptr;
    for (std::size_t place = pageOfStep(step); place <= m_pages.size(); ++place) {
        const auto &counts = place < m_pages.size() ? m_pages[place]->retries : m_openRetries;
        const auto found = std::ranges::find(counts, step, &RetryCount::step);
        if (found == counts.end())
            break;
        latest = &*found;
    }
    return latest;
}

StoryStep RunStory::step(std::size_t number) const
{
    StoryStep step{{}, number};
    std::vector<StoryFact> room;
    std::size_t place = pageOfStep(number);
    std::size_t begun = stepsBeforePage(place);
    for (bool isOpen = true; isOpen && place <= m_pages.size(); ++place)
        for (const StoryFact &fact : page(place, room)) {
            begun += fact.part == StoryFact::Part::Opens ? 1 : 0;
            if (begun == number + 1 && fact.isTold())
                step.facts.push_back(fact);
            isOpen =
                begun <= number || (begun == number + 1 && fact.at - step.last().at < kStepLinger);
        }
    if (step.first().as<fact::Stalled>() && number + 1 < m_stepCount)
        if (const RetryCount *count = retryCountOf(number); count && count->isFinal)
            step.rounds = count->tries;
    return step;
}

void RunStory::forEachStep(const std::function<void(const StoryStep &)> &visit) const
{
    StoryStep step;
    std::vector<StoryFact> asides;
    const auto takeAsides = [&] {
        std::ranges::move(asides, std::back_inserter(step.facts));
        asides.clear();
    };
    forEachFrom(0, [&](const StoryFact &fact) {
        if (fact.part == StoryFact::Part::Opens && !step.facts.empty()) {
            visit(step);
            step = {{}, step.number + 1};
        }
        asides.push_back(fact);
        if (fact.as<fact::Stalled>() && fact.part == StoryFact::Part::Opens)
            step.rounds = retryCountOf(step.number)->tries;
        if (fact.isTold() || fact.as<fact::Stalled>())
            takeAsides();
        return true;
    });
    if (step.facts.empty())
        return;
    takeAsides();
    visit(step);
}

std::optional<StoryFact> RunStory::commitOf(Index at) const
{
    const auto isOpenBefore = [&](std::size_t number) {
        return m_pages[number - 1]->committed < at;
    };
    std::vector<StoryFact> room;
    for (const StoryFact &one : page(lastWhere(std::size_t{0}, m_pages.size(), isOpenBefore), room))
        if (const auto *commit = one.as<fact::Committed>();
            commit && commit->from <= at && at <= commit->index)
            return one;
    return std::nullopt;
}

std::size_t RunStory::reignAt(std::uint64_t moment) const
{
    return lastWhere(std::size_t{0}, m_reigns.size() - 1,
                     [&](std::size_t place) { return m_reigns[place].moment <= moment; });
}

} // namespace flotilla
