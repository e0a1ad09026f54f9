#include "picture/slides/deck.h"

#include "explain/telling/step_ends.h"
#include "picture/paragraph.h"
#include "picture/text.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

namespace {

/// Returns the pages for the steps of a branch, each at its step's last fact. Returns at most one
/// page more than a deck may have.
std::vector<Slide> stepSlidesOf(const Deck &deck, std::size_t index)
{
    const Deck::Branch &branch = deck.branches[index];
    const Timeline &timeline = branch.timeline;
    const RunStory &story = timeline.story();
    const std::uint64_t firstOwn =
        std::max(timeline.first(), branch.parting ? branch.parting->point.moment + 1 : 0);
    const std::uint64_t before =
        std::max(timeline.lastUpTo(deck.from - Duration{1}), firstOwn > 0 ? firstOwn - 1 : 0);
    // The last step that has begun by then may end later. At moment 0, all of them may count.
    const std::size_t begun = before > 0 ? story.stepsUpTo(before) : 0;
    std::vector<Slide> slides;
    for (std::size_t number = begun > 0 ? begun - 1 : 0;
         number < story.stepCount() && slides.size() <= Deck::kMostPages; ++number) {
        const StoryStep step = story.step(number);
        if (step.first().at > deck.to)
            break;
        if (step.last().moment >= firstOwn && step.last().at >= deck.from)
            slides.push_back({index, endOfStep(timeline, number).point(), StepSlide{number}});
    }
    return slides;
}

/// Returns the pages for the steps and bookmarks of a branch. A bookmark at the end of a step
/// follows that step.
std::vector<Slide> ownSlidesOf(const Deck &deck, std::size_t index)
{
    std::vector<Slide> bookmarks;
    for (const ExportedBookmark &one : deck.branches[index].bookmarks)
        if (one.isWithin(deck.from, deck.to))
            bookmarks.push_back({index, one.point, BookmarkSlide{one.caption.simplified()}});
    const std::vector<Slide> steps = stepSlidesOf(deck, index);
    std::vector<Slide> all;
    std::ranges::merge(
        steps, bookmarks, std::back_inserter(all),
        [](const Slide &one, const Slide &other) { return one.point.moment < other.point.moment; });
    return all;
}

/// Returns the number of the last page that shows the past of `parting`, or 0 if there is none.
std::size_t lastPageBefore(const std::vector<Slide> &slides, const Deck::Branch::Parting &parting)
{
    for (std::size_t page = slides.size(); page > 0; --page)
        if (const Slide &slide = slides[page - 1];
            slide.branch == parting.from && !(parting.point < slide.point))
            return page;
    return 0;
}

/// Returns a time at which the messages of `view` that were sent at `since` or later are well on
/// their way, and none has arrived. Returns the view's time if there are no such messages.
Instant timeInMidFlight(const ClusterView &view, Instant since)
{
    Instant lastHalfway = view.now;
    Instant firstNearlyThere = Instant::never();
    for (const MessageView &flight : view.inFlight) {
        if (flight.sent < since || !flight.arrives || *flight.arrives <= view.now)
            continue;
        const Instant start = flight.sent + flight.delay;
        const std::int64_t micros = (*flight.arrives - start).micros;
        lastHalfway = std::max(lastHalfway, start + Duration{micros / 2});
        firstNearlyThere = std::min(firstNearlyThere, start + Duration{micros * 3 / 4});
    }
    return std::max(view.now, std::min(lastHalfway, firstNearlyThere));
}

/// Returns the point at which to show `step`, which ends at `end`. At its end, the step's messages
/// still sit on their sender. So the point is later, as far as nothing else changes, and not after
/// `limit`.
BranchPoint pointWithMessagesUnderWay(const Timeline &timeline, const StoryStep &step,
                                      const BranchPoint &end, const BranchPoint &limit)
{
    const ClusterView atEnd = timeline.at(end.moment);
    Instant at = std::min(timeInMidFlight(atEnd, step.last().at), limit.at);
    std::uint64_t last = limit.moment;
    timeline.story().forEachFrom(end.moment + 1, [&](const StoryFact &fact) {
        if (fact.at > at || !fact.isCaptioned())
            return fact.at <= at;
        last = std::min(last, fact.moment - 1);
        at = fact.at - Duration{1};
        return false;
    });
    if (at <= end.at)
        return end;
    BranchPoint reached = end;
    timeline.forEachView(end.moment + 1, timeline.lastUpTo(at) + 1,
                         [&](const Moment &moment, const ClusterView &view) {
                             if (moment.number > last || moment.marks.contains(Mark::Act)
                                 || !changesBetween(atEnd, view).empty()) {
                                 at = moment.at - Duration{1};
                                 return false;
                             }
                             reached = {moment.number, moment.at};
                             return true;
                         });
    return {reached.moment, std::max(reached.at, at)};
}

void moveMessagesOntoLinks(const Deck &deck, std::vector<Slide> &slides)
{
    for (auto slide = slides.begin(); slide != slides.end(); ++slide) {
        const auto *subject = std::get_if<StepSlide>(&slide->subject);
        if (subject == nullptr)
            continue;
        const Timeline &timeline = deck.branches[slide->branch].timeline;
        const StoryStep step = timeline.story().step(subject->number);
        if (step.first().as<fact::Violated>() != nullptr)
            continue;
        // Time must not go back from one page of a branch to the next.
        const auto next = std::next(slide);
        const BranchPoint limit = next != slides.end() && next->branch == slide->branch
                                      ? next->point
                                      : BranchPoint{timeline.end() - 1, timeline.frontier()};
        slide->point = pointWithMessagesUnderWay(timeline, step, slide->point, limit);
    }
}

/// A violation usually keeps the headline for a while. Here each step has its own.
Headline headlineOfStep(const Deck::Branch &branch, std::size_t number, std::uint64_t moment,
                        const ClusterView &view)
{
    StoryStep step = branch.timeline.story().step(number);
    step.failedTries = 0; // Those tries are still to come.
    const auto *violated = step.first().as<fact::Violated>();
    std::vector<Violation> own;
    std::ranges::copy_if(branch.violations, std::back_inserter(own), [&](const Violation &one) {
        return violated != nullptr && one.property == violated->property
               && one.arguments == violated->arguments;
    });
    News news = newsOf(step, branch.timeline, kAudienceTelling);
    if (step.first().as<fact::FailedRetries>() == nullptr)
        news = newsSoFar(std::move(news), branch.timeline, moment, kAudienceTelling);
    news.precedesViolation = own.empty();
    Headline headline = headlineAt(branch.timeline, moment, view, std::move(own), news);
    headline.isBroken = violated != nullptr;
    return headline;
}

Headline withParting(Headline headline, const QString &name, const PartingSlide &parting)
{
    const QString origin = parting.fromPage > 0
                               ? Text::tr("It continues from page %1.").arg(parting.fromPage)
                               : Text::tr("It begins before page 1.");
    headline.detail = origin.toStdString() + ' ' + headline.title;
    headline.title = Text::tr("Another ending: %1").arg(drawnPartOf(name)).toStdString();
    headline.isBroken = false;
    return headline;
}

} // namespace

std::vector<Slide> slidesOf(const Deck &deck)
{
    std::vector<Slide> slides;
    for (std::size_t index = 0; index < deck.branches.size(); ++index) {
        const Deck::Branch &branch = deck.branches[index];
        if (branch.timeline.isEmpty())
            continue;
        const std::vector<Slide> own = ownSlidesOf(deck, index);
        if (const auto &parting = branch.parting;
            parting
            && (!own.empty() || (deck.from <= parting->point.at && parting->point.at <= deck.to)))
            slides.push_back(
                {index, parting->point, PartingSlide{lastPageBefore(slides, *parting)}});
        slides.insert(slides.end(), own.begin(), own.end());
        if (slides.size() > Deck::kMostPages) {
            slides.resize(Deck::kMostPages + 1);
            return slides;
        }
    }
    moveMessagesOntoLinks(deck, slides);
    return slides;
}

Headline headlineOfSlide(const Deck &deck, const Slide &slide, const ClusterView &view)
{
    const Deck::Branch &branch = deck.branches[slide.branch];
    const auto usual = [&] {
        return headlineAt(branch.timeline, slide.point.moment, view, branch.violations,
                          stillNewsAt(branch.timeline, slide.point));
    };
    return std::visit(
        Overload{
            [&](const StepSlide &step) {
                return headlineOfStep(branch, step.number, slide.point.moment, view);
            },
            [&](const BookmarkSlide &bookmark) {
                return withBookmark(usual(), bookmark.caption.toStdString());
            },
            [&](const PartingSlide &parting) { return withParting(usual(), branch.name, parting); },
        },
        slide.subject);
}

} // namespace flotilla
