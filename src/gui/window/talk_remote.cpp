#include "gui/window/talk_remote.h"

#include "gui/input/key_texts.h"
#include "gui/time/bookmarks.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// True if the two lists have the same branches with the same names.
bool haveSameNames(const Branches &one, const Branches &other)
{
    const auto nameOfBranch = [](const BranchFacts &branch) {
        return std::pair(branch.id, branch.name);
    };
    return std::ranges::equal(one.all, other.all, {}, nameOfBranch, nameOfBranch);
}

std::optional<Talk::Place> endOfCurrentBranch(const Snapshot &live)
{
    if (!live.view || !live.branches || live.timeline.isEmpty())
        return std::nullopt;
    return Talk::Place{live.branches->current,
                       placeAfter(live.timeline, live.timeline.end() - 1, live.view->now)};
}

} // namespace

TalkRemote::TalkRemote(SessionLink *session, TimeCursor *cursor, const Bookmarks *bookmarks,
                       MessageBar *notice)
    : QObject(cursor), m_session(session), m_cursor(cursor), m_bookmarks(bookmarks),
      m_notice(notice)
{
    connect(session, &SessionLink::liveChanged, this, &TalkRemote::follow);
    connect(bookmarks, &Bookmarks::changed, this, [this] {
        m_hasNewBookmarks = true;
        m_page.reset();
    });
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        m_page.reset();
        if (!isOtherRun)
            return;
        m_talk.reset();
        m_lateStart = LateStart::None;
        m_afterSwitch = nullptr;
    });
    connect(session, &SessionLink::switched, this, [this](const Snapshot &live, bool isOtherRun) {
        if (isOtherRun)
            m_openedEnd = endOfCurrentBranch(live);
        if (isOtherRun && m_isPresenting)
            begin();
        if (const auto show = std::exchange(m_afterSwitch, nullptr))
            show();
    });
    connect(session, &SessionLink::refused, this, [this] { m_afterSwitch = nullptr; });
}

void TalkRemote::setPresenting(bool isPresenting)
{
    m_isPresenting = isPresenting;
    if (isPresenting)
        return begin();
    m_lateStart = LateStart::None;
    const std::optional<Talk> talk = std::exchange(m_talk, std::nullopt);
    const bool isSwitching = std::exchange(m_afterSwitch, nullptr) != nullptr;
    if (!talk || m_session->shown().branches->find(m_placeBefore.branch) == nullptr)
        return;
    const auto goBack = [this] {
        if (m_wasLiveBefore)
            m_cursor->toPresent();
        else
            m_cursor->lookAtPlace(m_placeBefore.story);
    };
    if (isSwitching || shownPlace().branch != m_placeBefore.branch)
        switchTo(m_placeBefore.branch, goBack);
    else if (m_page == talk->pageCount() && talk->placeOfPage(talk->pageCount()) == shownPlace())
        goBack();
}

void TalkRemote::begin()
{
    const Snapshot live = m_session->undeleted();
    m_page.reset();
    m_talk = Talk::of(live, m_bookmarks->all());
    m_hasPaged = false;
    const bool isPrepared =
        m_talk
        && (!m_bookmarks->all().empty()
            || !std::ranges::all_of(live.branches->all, &QString::isEmpty, &BranchFacts::name));
    const bool isDemonstration = live.playing || (!isPrepared && !m_cursor->isPast());
    const bool wasDemonstration = m_lateStart != LateStart::None;
    const bool startsLate = m_talk && isDemonstration && !wasDemonstration;
    m_lateStart = startsLate ? LateStart::Possible : LateStart::None;
    if (startsLate)
        m_talk.reset();
    if (!m_talk)
        return;
    m_knownBranches = live.branches;
    m_hasNewBookmarks = false;
    m_placeBefore = shownPlace();
    m_wasLiveBefore = wasDemonstration || !m_cursor->isPast();
}

void TalkRemote::follow(const Snapshot &live, const Snapshot &before)
{
    if (m_talk && !m_talk->isUnchangedIn(live))
        m_talk.reset();
    if (live.acts != before.acts)
        m_lateStart = LateStart::None;
    if (m_lateStart == LateStart::AwaitsPause && !live.playing)
        goToBeginning();
}

Talk::Place TalkRemote::shownPlace() const
{
    const Snapshot &live = m_session->live();
    return {live.branches->current,
            m_cursor->isPast()
                ? m_cursor->place()
                : placeAfter(live.timeline, m_cursor->moment(), m_cursor->instant())};
}

bool TalkRemote::turnPage(bool isNext)
{
    if (m_afterSwitch)
        return true;
    if (!m_talk)
        return false;
    Talk &talk = *m_talk;
    if (const Snapshot live = m_session->undeleted();
        std::exchange(m_hasNewBookmarks, false)
        || !haveSameNames(*live.branches, *m_knownBranches)) {
        talk.update(live, m_bookmarks->all());
        m_knownBranches = live.branches;
        m_page.reset();
    }
    Talk::Place place = shownPlace();
    if (!talk.tells(place.branch))
        return false;
    if (isNext && !m_hasPaged && !m_cursor->isPast() && place == m_openedEnd) {
        showPage(talk, 0, false);
        return true;
    }
    if (const auto destination = m_cursor->destination()) {
        if (isNext) { // As with Step, a press on the way finishes the movement.
            m_cursor->lookAtPlace(*destination);
            return true;
        }
        place.story = *destination;
    }
    std::size_t page = isNext ? talk.pageAfter(place) : talk.pageBefore(place);
    if (m_page && talk.placeOfPage(*m_page) == place)
        page = isNext ? *m_page + 1 : std::max<std::size_t>(*m_page, 1) - 1;
    if (page > talk.pageCount())
        tellEnd();
    else
        showPage(talk, page, isNext);
    return true;
}

void TalkRemote::goToBeginning()
{
    if (m_lateStart != LateStart::None && m_session->live().playing) {
        m_lateStart = LateStart::AwaitsPause;
        return Q_EMIT m_session->pauseRequested();
    }
    if (m_lateStart != LateStart::None)
        begin();
    if (m_talk && !m_afterSwitch
        && m_session->shown().branches->find(m_talk->placeOfPage(0).branch))
        showPage(*m_talk, 0, false);
}

void TalkRemote::showPage(const Talk &talk, std::size_t page, bool isAnimated)
{
    m_hasPaged = true;
    const Talk::Place from = shownPlace();
    const Talk::Place to = talk.placeOfPage(page);
    // Before its parting, a branch has the pages of an earlier one, so the movement continues there.
    const bool moves = isAnimated && talk.contentOfPage(page).ending.isEmpty();
    const auto show = [this, page, from, to, moves] {
        if (moves && from.branch != to.branch)
            m_cursor->lookAtPlace(from.story);
        m_page = page;
        if (!moves)
            return m_cursor->lookAtPlace(to.story);
        m_cursor->playTo(to.story);
        m_session->awaitAnswer(); // Input that is already there then waits, as for Step.
    };
    if (to.branch == from.branch)
        show();
    else
        switchTo(to.branch, show);
}

void TalkRemote::switchTo(int id, std::function<void()> show)
{
    m_cursor->pause();
    m_afterSwitch = std::move(show);
    Q_EMIT aboutToSwitch(id);
    Q_EMIT m_session->goToBranchRequested(id);
}

void TalkRemote::tellEnd()
{
    m_cursor->pause();
    m_notice->tell(MessageBar::Tone::Note,
                   withKeys(tr("The talk has ended. Play goes on from here, and {ToBeginning} goes "
                               "to the beginning.")));
    m_notice->endWhen([this, end = shownPlace()] {
        return !m_talk || !m_session->live().branches || shownPlace() != end;
    });
}

std::optional<PresentedPage> TalkRemote::shownPage() const
{
    if (!m_talk || !m_page || !m_cursor->isPast() || m_cursor->isPlaying()
        || m_talk->placeOfPage(*m_page) != shownPlace())
        return std::nullopt;
    return m_talk->contentOfPage(*m_page);
}

} // namespace flotilla
