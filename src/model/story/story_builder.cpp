#include "model/story/story_builder.h"

#include "model/story/fact_formats.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kFactsPerPage = 64;
constexpr std::size_t kPagesPerMemoryCopy = 64;

std::size_t bytesOfPage(const auto &page)
{
    // The texts of client commands are not counted here, because the timeline counts their size.
    std::size_t texts = 0;
    for (const CommandPtr &fullText : page.facts.fullTexts)
        texts += sizeof(CommandPtr) + (fullText->client.empty() ? fullText->text.size() : 0);
    return sizeof page + page.facts.bytes.capacity() + texts
           + page.retries.size() * sizeof(RetryCount)
           + (page.memory
                  ? sizeof(StoryMemory) + page.memory->votesByTerm.size() * sizeof(TermVotes)
                  : 0);
}

/// True if one caption can describe both facts. They must have the same actor and the same time,
/// and be one of the pairs listed below. An example is a leader that steps down and votes.
bool sharesCaption(const StoryFact &first, const StoryFact &second)
{
    using namespace fact;
    if (first.who != second.who || first.at != second.at)
        return false;
    if (const auto *yielded = first.as<Yielded>())
        return yielded->wasLeader
               && (second.as<Voted>() || second.as<FailedConsistencyCheck>()
                   || second.as<DeletedEntries>() || second.as<Stored>() || second.as<CaughtUp>());
    if (first.as<DeletedEntries>())
        return second.as<CaughtUp>() != nullptr;
    if (const auto *next = second.as<fact::SentCommand>())
        return first.as<Answered>() && next->cause == fact::SentCommand::Cause::Queued
               && next->obstacle == fact::SentCommand::Obstacle::None;
    const auto *commit = first.as<Committed>();
    if (commit == nullptr)
        return false;
    if (const auto *yielded = second.as<Yielded>())
        return yielded->cause == Yielded::Cause::Removed;
    const auto *appended = second.as<Appended>();
    return appended != nullptr && commit->entry.type == EntrySummary::Type::JointConfig
           && appended->entry.type == EntrySummary::Type::NewConfig;
}

} // namespace

StoryBuilder::StoryBuilder(StoryMemory initialMemory)
    : m_initialMemory(std::make_shared<const StoryMemory>(initialMemory)),
      m_memory(std::move(initialMemory))
{
}

StoryBuilder::StoryBuilder(const RunStory &before, std::uint64_t moment)
    : m_initialMemory(before.m_initialMemory),
      m_reigns(before.m_reigns, before.reignIndexAt(moment) + 1)
{
    const std::size_t last = before.pageBefore(moment + 1);
    const std::size_t shared = last - last % kPagesPerMemoryCopy;
    m_memory = *(shared == 0 ? m_initialMemory : before.m_pages[shared - 1]->memory);
    m_pages = {before.m_pages, shared};
    for (const auto &page : m_pages)
        m_pageBytes += bytesOfPage(*page);
    std::vector<StoryFact> buffer;
    for (std::size_t number = shared; number <= last; ++number)
        for (const StoryFact &fact : before.page(number, buffer))
            if (fact.moment <= moment)
                append(fact);
}

/// True if `next` joins the last step, for example because another server does the same thing
/// within kStepStaysOpenFor.
bool StoryBuilder::continuesStep(const StoryFact &next) const
{
    const StoryMemory::LastStep &lastStep = m_memory.lastStep;
    if (lastStep.at.isNever() || next.at - lastStep.at >= kStepStaysOpenFor
        || next.as<fact::Violated>())
        return false;
    if (const auto *drop = next.as<fact::GenericAction>(); drop && drop->dropsAllOfSender()
                                                           && next.at == lastStep.at
                                                           && lastStep.isCrashOf(drop->sender))
        return true;
    const bool isNewActor = next.who.isServer() && !lastStep.actors.contains(next.who);
    if (const auto *rival = next.as<fact::StartedElection>();
        rival && isNewActor && !rival->isPreVote
        && rival->cause != fact::StartedElection::Cause::Action) {
        // If the last step shows votes in the term of this new candidacy, the candidacy joins that
        // step. The dummy fact `vote` supplies the group key that such a step has.
        const StoryFact vote{{}, {}, {}, {}, fact::Voted{.term = rival->term}};
        if (vote.groupKey() == lastStep.groupKey)
            return true;
    }
    const bool mayRepeat = next.as<fact::Voted>() || next.as<fact::Stored>()
                           || next.as<fact::Appended>() || next.as<fact::LoweredNextIndex>()
                           || next.as<fact::Committed>() || next.as<fact::GenericAction>();
    return next.groupKey() == lastStep.groupKey && (mayRepeat || isNewActor);
}

void StoryBuilder::add(std::vector<StoryFact> &facts, StoryFact::CaptionDepth maxDepth)
{
    using StepRole = StoryFact::StepRole;
    bool followsMainFact = false;
    // True if the last captioned fact is a step-down. A fact::RuleBreach cannot be the reason for a
    // step-down, so a breach that comes next is treated as a main fact.
    bool followsStepDown = false;
    const bool hasBreach = std::ranges::any_of(facts, &StoryFact::as<fact::RuleBreach>);
    // The fact whose caption the next main fact may share; null if there is no such fact.
    const StoryFact *lastMainFact = nullptr;
    for (StoryFact &fact : facts) {
        const bool isMainFact =
            !fact.isSupporting()
            || (fact.as<fact::RuleBreach>() && (!followsMainFact || followsStepDown));
        if (!isMainFact && !followsMainFact)
            fact.stepRole = StepRole::Uncaptioned;
        if (isMainFact && fact.isCaptioned()) {
            const bool joins = lastMainFact != nullptr && sharesCaption(*lastMainFact, fact);
            if (!joins && !continuesStep(fact))
                fact.stepRole = StepRole::OpensStep;
            lastMainFact =
                hasBreach || (joins && !fact.as<fact::DeletedEntries>()) ? nullptr : &fact;
        }
        followsMainFact = followsMainFact || fact.isCaptioned();
        followsStepDown =
            fact.isCaptioned() ? fact.as<fact::Yielded>() != nullptr : followsStepDown;
        const bool isKnown = !fact.isCaptioned() || m_memory.hasStatedRuleFor(fact);
        fact.captionDepth =
            isKnown ? std::min(maxDepth, StoryFact::CaptionDepth::WithReason) : maxDepth;
        append(fact);
    }
    facts.clear();
}

void StoryBuilder::add(const Reign &reign)
{
    m_cachedPublishedStory.reset();
    m_reigns.push(reign);
}

void StoryBuilder::append(StoryFact fact)
{
    m_cachedPublishedStory.reset();
    m_memory.remember(fact);
    m_openPage.push_back(std::move(fact));
    if (m_openPage.size() < kFactsPerPage)
        return;
    RunStory::Page page{m_openPage.front().moment, m_memory.committed,        m_memory.stepCount,
                        packFacts(m_openPage),     m_memory.retries.counts(), {}};
    m_memory.retries.removeFinalCounts();
    if ((m_pages.size() + 1) % kPagesPerMemoryCopy == 0)
        page.memory = std::make_shared<const StoryMemory>(m_memory);
    m_pageBytes += bytesOfPage(page);
    m_pages.push(std::make_shared<const RunStory::Page>(std::move(page)));
    m_openPage.clear();
}

std::shared_ptr<const RunStory> StoryBuilder::publish()
{
    if (m_cachedPublishedStory)
        return m_cachedPublishedStory;
    auto story = std::make_shared<RunStory>();
    story->m_pages = m_pages.publish();
    story->m_openPage = m_openPage;
    story->m_openRetries = m_memory.retries.counts();
    story->m_stepCount = m_memory.stepCount;
    story->m_initialMemory = m_initialMemory;
    story->m_reigns = m_reigns.publish();
    story->m_bytes =
        m_pageBytes + m_pages.bytes() + m_reigns.bytes() + m_openPage.size() * sizeof(StoryFact);
    m_cachedPublishedStory = std::move(story);
    return m_cachedPublishedStory;
}

} // namespace flotilla
