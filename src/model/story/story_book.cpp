#include "model/story/story_book.h"

#include "model/story/fact_formats.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kFactsPerPage = 64;
constexpr std::size_t kPagesPerMemory = 32;

std::size_t bytesOfPage(const auto &page)
{
    std::size_t texts = 0; // the timeline counts the commands of clients
    for (const CommandPtr &whole : page.facts.wholes)
        texts += sizeof(CommandPtr) + (whole->client.empty() ? whole->text.size() : 0);
    return sizeof page + page.facts.bytes.capacity() + texts
           + page.retries.size() * sizeof(RetryCount)
           + (page.memory ? sizeof(StoryMemory) + page.memory->ballots.size() * sizeof(Ballot) : 0);
}

/// True if a server or a client does both deeds in one event, so that one caption tells them.
bool isSequel(const StoryFact &first, const StoryFact &second)
{
    using namespace fact;
    if (first.who != second.who || first.at != second.at)
        return false;
    if (const auto *yielded = first.as<Yielded>())
        return yielded->wasLeader
               && (second.as<Voted>() || second.as<Refused>() || second.as<Deleted>()
                   || second.as<Stored>() || second.as<CaughtUp>());
    if (first.as<Deleted>())
        return second.as<CaughtUp>() != nullptr;
    if (const auto *next = second.as<fact::Sent>())
        return first.as<Answered>() && next->cause == fact::Sent::Cause::Queued
               && next->obstacle == fact::Sent::Obstacle::None;
    const auto *commit = first.as<Committed>();
    if (commit == nullptr)
        return false;
    if (const auto *yielded = second.as<Yielded>())
        return yielded->cause == Yielded::Cause::Removed;
    const auto *appended = second.as<Appended>();
    return appended != nullptr && commit->entry.type == EntryName::Type::Joint
           && appended->entry.type == EntryName::Type::Members;
}

} // namespace

StoryBook::StoryBook(StoryMemory first)
    : m_firstMemory(std::make_shared<const StoryMemory>(first)), m_memory(std::move(first))
{
}

StoryBook::StoryBook(const RunStory &before, std::uint64_t moment, Instant at)
    : m_firstMemory(before.m_firstMemory), m_reigns(before.m_reigns, before.reignAt(moment) + 1),
      m_waits(before.m_waits,
              before.m_waits.countWhile([at](const AnsweredWait &wait) { return wait.to <= at; }))
{
    const std::size_t last = before.pageBefore(moment + 1);
    const std::size_t shared = last - last % kPagesPerMemory;
    m_memory = *(shared == 0 ? m_firstMemory : before.m_pages[shared - 1]->memory);
    m_pages = {before.m_pages, shared};
    for (const auto &page : m_pages)
        m_pageBytes += bytesOfPage(*page);
    std::vector<StoryFact> room;
    for (std::size_t number = shared; number <= last; ++number)
        for (const StoryFact &fact : before.page(number, room))
            if (fact.moment <= moment)
                write(fact);
}

/// The same deed of several servers is one step.
bool StoryBook::continuesStep(const StoryFact &next) const
{
    const StoryMemory::LastStep &step = m_memory.step;
    if (step.at.isNever() || next.at - step.at >= kStepLinger || next.as<fact::Violated>())
        return false;
    const bool isNewDoer = next.who.isServer() && !step.doers.contains(next.who);
    if (const auto *rival = next.as<fact::Stood>();
        rival && isNewDoer && !rival->isPreVote && rival->cause != fact::Stood::Cause::Action) {
        const StoryFact vote{{}, {}, {}, {}, fact::Voted{.term = rival->term}};
        if (vote.deed() == step.deed) // it joins the votes of its term
            return true;
    }
    const bool mayRepeat = next.as<fact::Voted>() || next.as<fact::Stored>()
                           || next.as<fact::Appended>() || next.as<fact::WentBack>()
                           || next.as<fact::Committed>() || next.as<fact::Acted>();
    return next.deed() == step.deed && (mayRepeat || isNewDoer);
}

void StoryBook::add(std::vector<StoryFact> &facts, StoryFact::Depth most)
{
    using Part = StoryFact::Part;
    bool followsDeed = false;
    bool followsYield = false; // which is never what a rule forbids
    const bool hasBreach = std::ranges::any_of(facts, &StoryFact::as<fact::Breach>);
    const StoryFact *lastDeed = nullptr; // that may have a sequel
    for (StoryFact &fact : facts) {
        const bool isDeed =
            !fact.isCompanion() || (fact.as<fact::Breach>() && (!followsDeed || followsYield));
        if (!isDeed && !followsDeed)
            fact.part = Part::Aside;
        if (isDeed && fact.isTold()) {
            const bool joins = lastDeed != nullptr && isSequel(*lastDeed, fact);
            if (!joins && !continuesStep(fact))
                fact.part = Part::Opens;
            lastDeed = hasBreach || (joins && !fact.as<fact::Deleted>()) ? nullptr : &fact;
        }
        followsDeed = followsDeed || fact.isTold();
        followsYield = fact.isTold() ? fact.as<fact::Yielded>() != nullptr : followsYield;
        const bool isKnown = !fact.isTold() || m_memory.hasTaught(fact);
        fact.depth = isKnown ? std::min(most, StoryFact::Depth::Reason) : most;
        write(fact);
    }
    facts.clear();
}

void StoryBook::add(const Reign &reign)
{
    m_published.reset();
    m_reigns.push(reign);
}

void StoryBook::add(const AnsweredWait &wait)
{
    if (!m_waits.empty()) {
        const AnsweredWait &last = m_waits.back();
        if (wait.to - wait.from <= last.to - last.from
            && wait.to < last.to + AnsweredWait::kOmissionWindow)
            return;
    }
    m_published.reset();
    m_waits.push(wait);
}

void StoryBook::setOldestOpenWait(Instant since)
{
    if (std::exchange(m_oldestOpenWait, since) != since)
        m_published.reset();
}

void StoryBook::write(StoryFact fact)
{
    m_published.reset();
    m_memory.remember(fact);
    m_open.push_back(std::move(fact));
    if (m_open.size() < kFactsPerPage)
        return;
    RunStory::Page page{m_open.front().moment, m_memory.committed,        m_memory.steps,
                        packFacts(m_open),     m_memory.retries.counts(), {}};
    m_memory.retries.forgetFinal();
    if ((m_pages.size() + 1) % kPagesPerMemory == 0)
        page.memory = std::make_shared<const StoryMemory>(m_memory);
    m_pageBytes += bytesOfPage(page);
    m_pages.push(std::make_shared<const RunStory::Page>(std::move(page)));
    m_open.clear();
}

std::shared_ptr<const RunStory> StoryBook::publish()
{
    if (m_published)
        return m_published;
    auto story = std::make_shared<RunStory>();
    story->m_pages = m_pages.publish();
    story->m_open = m_open;
    story->m_openRetries = m_memory.retries.counts();
    story->m_stepCount = m_memory.steps;
    story->m_firstMemory = m_firstMemory;
    story->m_reigns = m_reigns.publish();
    story->m_waits = m_waits.publish();
    story->m_oldestOpenWait = m_oldestOpenWait;
    story->m_bytes = m_pageBytes + m_pages.bytes() + m_reigns.bytes() + m_waits.bytes()
                     + m_open.size() * sizeof(StoryFact);
    m_published = std::move(story);
    return m_published;
}

} // namespace flotilla
