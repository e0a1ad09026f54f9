#include "picture/diagram/time_axis.h"

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

// Widths, in multiples of the font size.
constexpr qreal kMessageDelayWidth = 2.9;
constexpr qreal kFoldWidth = 4.4;
constexpr qreal kLeastArrowWidth = 0.9;
constexpr qreal kLeastStepWidth = 0.12;

} // namespace

Duration TimeAxis::typicalMessageDelay(const LinkTable &links)
{
    const LinkTraits &traits = links.commonTraits();
    return std::max(Duration{(traits.delayMin + traits.delayMax).micros / 2}, Duration::millis(10));
}

bool TimeAxis::isFolded(Duration wait, Duration messageDelay)
{
    return ratioOf(wait, messageDelay) * kMessageDelayWidth > kFoldWidth;
}

TimeAxis::TimeAxis(const MessageHistory &history, Point end, Duration messageDelay, qreal em,
                   qreal zoom)
{
    const auto widthOf = [&](Duration time) {
        return ratioOf(time, messageDelay) * kMessageDelayWidth;
    };
    const auto add = [&](Point point, qreal least) {
        if (!m_points.empty()) {
            const Duration wait = point.at - m_points.back().at;
            point.endsFoldedWait = isFolded(wait, messageDelay);
            point.x =
                m_points.back().x
                + em * (point.endsFoldedWait ? kFoldWidth : std::max(widthOf(wait), least) * zoom);
        }
        m_points.push_back(point);
    };
    m_points.reserve(history.steps().size() + 1);
    for (const auto &[moment, step] : history.steps()) {
        const bool isSteep = widthOf(step.flightTime) < kLeastArrowWidth;
        add({moment, step.at, 0, false, step.mayHaveNotes},
            isSteep ? kLeastArrowWidth : kLeastStepWidth);
    }
    add(end, 0);
}

qreal TimeAxis::x(std::uint64_t moment, Instant at) const
{
    const auto next = std::ranges::upper_bound(m_points, moment, {}, &Point::moment);
    if (next == m_points.begin() || next == m_points.end())
        return next == m_points.end() ? m_points.back().x : next->x;
    const Point &last = *(next - 1);
    return std::lerp(last.x, next->x,
                     std::clamp(ratioOf(at - last.at, next->at - last.at), 0.0, 1.0));
}

TimeAxis::Point TimeAxis::pointAt(qreal x) const
{
    const auto next = std::ranges::upper_bound(m_points, x, {}, &Point::x);
    if (next == m_points.begin() || next == m_points.end())
        return next == m_points.end() ? m_points.back() : *next;
    Point point = *(next - 1);
    const qreal share = (x - point.x) / (next->x - point.x);
    point.at =
        point.at + Duration{std::llround(share * static_cast<qreal>((next->at - point.at).micros))};
    return point;
}

void TimeAxis::shift(qreal pixels)
{
    for (Point &point : m_points)
        point.x += pixels;
}

} // namespace flotilla
