#include "picture/tape.h"

#include "model/story/leaderless_period.h"
#include "model/story/run_story.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr Marks kMarked = Mark::Election | Mark::Leader | Mark::Commit | Mark::Crash | Mark::Restart
                          | Mark::Pause | Mark::Resume | Mark::Cut | Mark::Heal | Mark::Create
                          | Mark::Violation | Mark::Resign;
constexpr Marks kRareMarks = Marks::ofBits(kMarked.bits() ^ Marks(Mark::Commit).bits());

} // namespace

void Tape::takeUp(const Timeline &timeline)
{
    if (timeline.isEmpty())
        return clear();
    if (timeline.end() < m_seen)
        clear();
    if (isEmpty()) {
        const Moment first = timeline.moment(timeline.first());
        m_begin = first.at;
        m_seen = timeline.first();
    }
    m_isCut = timeline.first() > 0;
    m_keptFrom = m_isCut ? timeline.moment(timeline.first()).at : m_begin;
    m_names = timeline.names();
    m_traits = timeline.traits();
    m_end = timeline.frontier();
    timeline.forEachMarked(m_seen, timeline.end(), kMarked, [this](const Moment &moment) {
        m_signs.push_back({moment.at, moment.number, moment.marks, moment.who, moment.term});
        if (moment.marks.touches(kRareMarks))
            m_rareSigns.push_back(m_signs.size() - 1);
    });
    m_seen = timeline.end();
    const auto &reigns = timeline.story().reigns();
    for (; m_reignCount < reigns.size(); ++m_reignCount) {
        if (m_reignCount > 0 && isZeroLengthLeaderReturn(reigns, m_reignCount - 1)) {
            m_terms.pop_back(); // The time without a leader goes on, as in waitForLeader().
            continue;
        }
        const Reign &reign = reigns[m_reignCount];
        m_terms.push_back(
            {reign.from, reign.term, reign.isLed() ? std::optional(reign.leader) : std::nullopt});
    }
}

const Tape::Stretch *Tape::termAt(Instant at) const
{
    const auto next = std::ranges::upper_bound(m_terms, at, {}, &Stretch::from);
    return next == m_terms.begin() ? nullptr : &*std::prev(next);
}

qreal TapePlace::x(Instant at) const
{
    const auto whole = static_cast<qreal>((to - from).micros);
    return rect.left() + rect.width() * static_cast<qreal>((at - from).micros) / whole;
}

Instant TapePlace::at(qreal x) const
{
    const auto whole = static_cast<qreal>((to - from).micros);
    const qreal share = rect.width() > 0 ? (x - rect.left()) / rect.width() : 0;
    return {std::max<std::int64_t>(0, from.micros + static_cast<std::int64_t>(whole * share))};
}

} // namespace flotilla
