#include "talk/talk.h"

#include "session/branch_course.h"
#include "talk/run_deck.h"

#include <algorithm>
#include <limits>

namespace flotilla {

namespace {

/// True if a presenter reaches `one` before `other`. One moment may have several steps.
bool isToldBefore(const StoryPlace &one, const StoryPlace &other)
{
    return isClearlyBefore(one.point(), other.point())
           || (!isClearlyBefore(other.point(), one.point()) && one.steps < other.steps);
}

} // namespace

std::optional<Talk> Talk::of(const Snapshot &live, const std::vector<RunBookmark> &bookmarks)
{
    if (!live.view || !live.actions || !live.branches || live.timeline.isEmpty() || live.isLesson()
        || live.hasUnplayedScript)
        return std::nullopt;
    Talk talk;
    talk.m_told = toldBranchesOf(live, bookmarks);
    if (talk.m_told.size() < 2
        && Deck{deckBranchesOf(live, bookmarks, talk.m_told)}.bookmarkCount() < 2)
        return std::nullopt;
    for (const BranchFacts &branch : live.branches->all)
        talk.m_ends[branch.id] = courseOf(live, branch.id).end;
    talk.update(live, bookmarks);
    return talk;
}

void Talk::update(const Snapshot &live, const std::vector<RunBookmark> &bookmarks)
{
    std::erase_if(m_told, [&live](int id) { return live.branches->find(id) == nullptr; });
    m_deck.branches = deckBranchesOf(live, bookmarks, m_told);
    m_pages = pagesInOrder(m_deck, std::numeric_limits<std::size_t>::max());
}

bool Talk::isUnchangedIn(const Snapshot &live) const
{
    const auto end = live.branches ? m_ends.find(live.branches->current) : m_ends.end();
    return end != m_ends.end() && end->second == live.livePlace;
}

bool Talk::tells(int branch) const
{
    return std::ranges::contains(m_told, branch);
}

StoryPlace Talk::storyPlaceOf(const Slide &slide) const
{
    const auto [moment, at] = slide.point;
    if (const auto step = slide.step())
        return {moment, at, *step + 1};
    return placeAfter(m_deck.branches[slide.branch].timeline, moment, at);
}

Talk::Place Talk::placeOfPage(std::size_t page) const
{
    if (page > 0)
        return {m_told[m_pages[page - 1].branch], storyPlaceOf(m_pages[page - 1])};
    const Timeline &timeline = m_deck.branches.front().timeline;
    return {m_told.front(),
            placeAfter(timeline, timeline.first(), timeline.moment(timeline.first()).at)};
}

PresentedPage Talk::contentOfPage(std::size_t page) const
{
    PresentedPage content;
    if (page == 0)
        return content;
    const Slide &slide = m_pages[page - 1];
    const Deck::Branch &branch = m_deck.branches[slide.branch];
    if (const auto *bookmark = std::get_if<BookmarkSlide>(&slide.subject)) {
        content.bookmark = bookmark->caption;
        content.entry = bookmark->entry;
    }
    if (std::holds_alternative<PartingSlide>(slide.subject))
        content.ending = branch.name;
    if (const auto step = slide.step())
        content.hidesViolation =
            branch.timeline.story().step(*step).first().as<fact::Violated>() == nullptr;
    return content;
}

std::size_t Talk::countPagesUpTo(const Place &place, bool includesPlace) const
{
    // The past that a branch shares with an earlier one has its pages there.
    auto index = static_cast<std::size_t>(std::ranges::find(m_told, place.branch) - m_told.begin());
    for (auto parting = m_deck.branches[index].parting;
         parting && isClearlyBefore(place.story.point(), parting->point);
         parting = m_deck.branches[index].parting)
        index = parting->from;
    const auto isPassed = [&](const Slide &slide) {
        if (slide.branch != index)
            return slide.branch < index;
        return includesPlace ? !isToldBefore(place.story, storyPlaceOf(slide))
                             : isToldBefore(storyPlaceOf(slide), place.story);
    };
    return static_cast<std::size_t>(std::ranges::find_if_not(m_pages, isPassed) - m_pages.begin());
}

std::size_t Talk::pageAfter(const Place &place) const
{
    return countPagesUpTo(place, true) + 1;
}

std::size_t Talk::pageBefore(const Place &place) const
{
    return countPagesUpTo(place, false);
}

} // namespace flotilla
