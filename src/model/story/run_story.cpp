#include "model/story/run_story.h"

#include "model/story/fact_formats.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

const StoryFact &StoryStep::titleFact() const
{
    const auto titlePriority = [](const StoryFact &fact) {
        return std::pair(fact.isCaptioned(), fact.body.index());
    };
    return *std::ranges::max_element(facts.rbegin(), facts.rend(), {}, titlePriority);
}

std::size_t RunStory::pageBefore(std::uint64_t moment) const
{
    return lastWhere(std::size_t{0}, m_pages.size(), [&](std::size_t number) {
        return number < m_pages.size() ? m_pages[number]->firstMoment < moment
                                       : !m_openPage.empty() && m_openPage.front().moment < moment;
    });
}

const std::vector<StoryFact> &RunStory::page(std::size_t number,
                                             std::vector<StoryFact> &buffer) const
{
    if (number == m_pages.size())
        return m_openPage;
    buffer = unpackFacts(m_pages[number]->facts);
    return buffer;
}

void RunStory::forEachFrom(std::uint64_t moment, const Visitor &visit) const
{
    std::vector<StoryFact> buffer;
    for (std::size_t number = pageBefore(moment); number <= m_pages.size(); ++number)
        for (const StoryFact &fact : page(number, buffer))
            if (fact.moment >= moment && !visit(fact))
                return;
}

void RunStory::forEachBackFrom(std::uint64_t moment, const Visitor &visit) const
{
    std::vector<StoryFact> buffer;
    for (std::size_t number = pageBefore(moment + 1) + 1; number > 0; --number) {
        const std::vector<StoryFact> &facts = page(number - 1, buffer);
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
    std::vector<StoryFact> buffer;
    const auto hasBegun = [moment](const StoryFact &fact) {
        return fact.stepRole == StoryFact::StepRole::OpensStep && fact.moment <= moment;
    };
    return stepsBeforePage(last)
           + static_cast<std::size_t>(std::ranges::count_if(page(last, buffer), hasBegun));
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
    std::vector<StoryFact> buffer;
    std::size_t place = pageOfStep(number);
    std::size_t begun = stepsBeforePage(place);
    for (bool isOpen = true; isOpen && place <= m_pages.size(); ++place)
        for (const StoryFact &fact : page(place, buffer)) {
            begun += fact.stepRole == StoryFact::StepRole::OpensStep ? 1 : 0;
            if (begun == number + 1 && fact.isCaptioned())
                step.facts.push_back(fact);
            isOpen = begun <= number
                     || (begun == number + 1 && fact.at - step.last().at < kStepStaysOpenFor);
        }
    if (const RetryCount *count =
            step.first().as<fact::FailedRetries>() ? retryCountOf(number) : nullptr) {
        step.failedTries = count->isFinal && number + 1 < m_stepCount ? count->tries : 0;
        step.secondTryMoment = count->secondMoment;
    }
    return step;
}

void RunStory::forEachStep(const std::function<void(const StoryStep &)> &visit) const
{
    StoryStep step;
    std::vector<StoryFact> pendingFacts;
    const auto appendPendingFacts = [&] {
        std::ranges::move(pendingFacts, std::back_inserter(step.facts));
        pendingFacts.clear();
    };
    forEachFrom(0, [&](const StoryFact &fact) {
        if (fact.stepRole == StoryFact::StepRole::OpensStep && !step.facts.empty()) {
            visit(step);
            step = {{}, step.number + 1};
        }
        pendingFacts.push_back(fact);
        if (fact.as<fact::FailedRetries>() && fact.stepRole == StoryFact::StepRole::OpensStep) {
            const RetryCount *count = retryCountOf(step.number);
            step.failedTries = count->tries;
            step.secondTryMoment = count->secondMoment;
        }
        if (fact.isCaptioned() || fact.as<fact::FailedRetries>())
            appendPendingFacts();
        return true;
    });
    if (step.facts.empty())
        return;
    appendPendingFacts();
    visit(step);
}

std::optional<StoryFact> RunStory::firstCommitFactOf(Index at) const
{
    const auto isOpenBefore = [&](std::size_t number) {
        return m_pages[number - 1]->committed < at;
    };
    std::vector<StoryFact> buffer;
    for (const StoryFact &one :
         page(lastWhere(std::size_t{0}, m_pages.size(), isOpenBefore), buffer))
        if (const auto *commit = one.as<fact::Committed>();
            commit && commit->from <= at && at <= commit->index)
            return one;
    return std::nullopt;
}

std::size_t RunStory::reignIndexAt(std::uint64_t moment) const
{
    return lastWhere(std::size_t{0}, m_reigns.size() - 1,
                     [&](std::size_t place) { return m_reigns[place].moment <= moment; });
}

} // namespace flotilla
