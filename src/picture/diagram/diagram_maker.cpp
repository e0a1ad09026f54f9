#include "model/text/plain_text.h"
#include "picture/diagram/diagram.h"
#include "picture/diagram/diagram_labels.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

void addLanes(Diagram &diagram, const Names &names, const Theme &theme)
{
    const qreal em = diagram.em;
    const std::vector<NodeId> ids = names.all();
    const auto count = static_cast<qreal>(ids.size());
    const QFontMetricsF metrics(theme.font(em, true));
    qreal widest = em * 1.5;
    for (const NodeId id : ids)
        widest = std::max(widest, metrics.horizontalAdvance(QString::fromStdString(names.of(id))));
    const qreal width = std::min(widest, em * 6) + em * 1.3;
    // If the diagram is not tall enough, keep just one row of labels above and one below the lanes.
    const bool isLow = diagram.rect.height() < em * (kDiagramLabelRowHeight * 6 + count * 1.2);
    diagram.plot =
        diagram.rect.adjusted(width + em * 0.6, em * kDiagramLabelRowHeight * (isLow ? 1.1 : 2.1),
                              -em * 2, -em * kDiagramLabelRowHeight * (isLow ? 1.1 : 3.5));
    diagram.laneSpacing = std::clamp(diagram.plot.height() / count, 1.0, em * 9);
    diagram.plot.setHeight(diagram.laneSpacing * count);
    const qreal height = std::min(em * 2.1, diagram.laneSpacing * 0.9);
    qreal y = diagram.plot.top() + diagram.laneSpacing / 2;
    for (const NodeId id : ids) {
        diagram.lanes.push_back(
            {id, QString::fromStdString(names.of(id)),
             QRectF(diagram.rect.left() + 2, std::round(y) - height / 2, width - 2, height)});
        y += diagram.laneSpacing;
    }
}

/// Scrolls the time axis in three steps, each of which may override the one before. First the
/// anchor, if there is one, is put at its x coordinate. Then the current time is brought into view,
/// if the diagram follows it. Finally, empty space at the ends of the plot is avoided; an axis that
/// is shorter than the plot starts at the left edge.
void scrollIntoPlace(Diagram &diagram, const DiagramSource &source)
{
    TimeAxis &axis = diagram.axis;
    const QRectF &plot = diagram.plot;
    const auto &anchor = source.wishes.anchor;
    const qreal now = axis.x(source.moment, source.now);
    qreal shift = anchor ? anchor->x - axis.x(anchor->moment, {}) : plot.right() - now;
    if (source.wishes.followsCurrentTime) {
        const qreal margin = std::max(0.0, plot.width() / 10);
        shift = std::min(std::max(shift, plot.left() + margin - now), plot.right() - margin - now);
    }
    shift = std::min(std::max(shift, plot.right() - axis.points().back().x), plot.left());
    axis.shift(shift);
    diagram.now = now + shift;
}

/// Calls `visit(left, right, value)` for each element of `values` whose time range is visible. The
/// keys are moments, and a value applies from its key until the next key. `left` and `right` are
/// the x coordinates of that range, clipped to about the visible area.
template <typename Value, typename Visit>
void forEachVisibleSpan(const Diagram &diagram, const std::map<std::uint64_t, Value> &values,
                        const Visit &visit)
{
    const auto [first, last] = diagram.visibleMoments();
    auto value = values.upper_bound(first);
    if (value != values.begin())
        --value;
    for (; value != values.end() && value->first <= last; ++value) {
        const auto next = std::next(value);
        const qreal right =
            next == values.end() ? diagram.axis.points().back().x : diagram.axis.x(next->first, {});
        if (right > diagram.plot.left())
            visit(std::max(diagram.axis.x(value->first, {}), diagram.plot.left() - diagram.em),
                  std::min(right, diagram.rect.right()), value->second);
    }
}

void addPartitionBoxes(Diagram &diagram, qreal left, qreal right, const std::vector<NodeSet> &sides)
{
    const auto largest = std::ranges::max_element(sides, {}, &NodeSet::size);
    for (const NodeSet side : sides) {
        if (side == *largest)
            continue;
        side.forEach([&](NodeId id) {
            const QRectF row(left, diagram.y(id) - diagram.laneSpacing / 2, right - left,
                             diagram.laneSpacing);
            if (id.value > 0 && side.contains(Names::serverId(id.value - 1U)))
                diagram.partitionBoxes.back() |= row;
            else
                diagram.partitionBoxes.push_back(row);
        });
    }
}

/// Returns the line of a message's arrow. The arrow of a dropped or held message stops short of the
/// receiver's lane.
QLineF arrowLineOf(const Diagram &diagram, const Passage &passage, bool hasEnded)
{
    const TimeAxis::Point &end = diagram.axis.points().back();
    const QPointF from(diagram.axis.x(passage.sentMoment, passage.sent),
                       diagram.y(passage.message->from));
    const qreal fall = diagram.y(passage.message->to) - from.y();
    const qreal x = hasEnded ? diagram.axis.x(passage.endMoment, {}) : end.x;
    if (hasEnded && passage.fate == Fate::Arrived)
        return {from, QPointF(x, from.y() + fall)};
    if (hasEnded || passage.due.isNever()) {
        const qreal rest =
            std::copysign(std::min(diagram.laneSpacing * 0.4, diagram.em * 1.3), fall);
        return {from, QPointF(std::max(x, from.x() + diagram.em * 1.4), from.y() + fall - rest)};
    }
    const qreal share = std::min(ratioOf(end.at - passage.sent, passage.due - passage.sent), 1.0);
    return {from, QPointF(x, from.y() + fall * share)};
}

void addArrows(Diagram &diagram, const MessageHistory &history, std::uint64_t now)
{
    const auto [first, last] = diagram.visibleMoments();
    for (const auto &[id, passage] : history.arrows()) {
        const bool hasEnded = passage.fate != Fate::UnderWay;
        if (passage.sentMoment > last)
            break;
        if (hasEnded && passage.endMoment <= first
            && diagram.axis.x(first, {}) < diagram.plot.left())
            continue;
        diagram.arrows.push_back(
            {passage, arrowLineOf(diagram, passage, hasEnded),
             passage.sentMoment <= now && (!hasEnded || passage.endMoment > now),
             !passage.isIdle || passage.due.isNever()});
    }
}

void addFoldedWaits(Diagram &diagram, const MessageHistory &history)
{
    const QRectF &plot = diagram.plot;
    const std::vector<TimeAxis::Point> &points = diagram.axis.points();
    for (std::size_t i = 1; i < points.size(); ++i) {
        const TimeAxis::Point &from = points[i - 1];
        const TimeAxis::Point &to = points[i];
        const QRectF band(QPointF(from.x + diagram.em, plot.top()),
                          QPointF(to.x - diagram.em, plot.bottom()));
        if (to.endsFoldedWait && band.right() > plot.left() && band.left() < diagram.rect.right())
            diagram.foldedWaits.push_back(
                {band, to.at - from.at, history.countIdle(from.moment, to.moment)});
    }
}

} // namespace

Diagram DiagramMaker::make(const DiagramSource &source, const QRectF &rect, qreal em,
                           const Theme &theme)
{
    const Timeline &timeline = source.timeline;
    const DiagramWishes &wishes = source.wishes;
    const std::uint64_t limit = source.showsFuture ? timeline.end() : source.moment + 1;
    const std::uint64_t focus = std::clamp(
        wishes.anchor && !wishes.followsCurrentTime ? wishes.anchor->moment : source.moment,
        timeline.first(), limit - 1);
    const std::uint64_t from =
        std::max(timeline.first(), (std::max(focus, kMomentsAroundFocus) / kMomentsAroundFocus - 1)
                                       * kMomentsAroundFocus);
    const std::uint64_t to =
        std::min(limit, (focus / kMomentsAroundFocus + 2) * kMomentsAroundFocus);
    m_messageHistory.read(timeline, from, to, wishes.hidesIdle);
    const Instant end = to < limit           ? timeline.moment(to).at
                        : source.showsFuture ? std::max(timeline.frontier(), source.now)
                                             : source.now;

    Diagram diagram;
    diagram.rect = rect;
    diagram.em = em;
    diagram.labelSize = std::max(11.0, std::round(em * 0.92));
    addLanes(diagram, timeline.names(), theme);
    diagram.axis =
        TimeAxis(m_messageHistory, {to, end},
                 TimeAxis::typicalMessageDelay(timeline.at(to - 1).links), em, wishes.zoom);
    scrollIntoPlace(diagram, source);
    for (const NodeId id : timeline.names().serverIds())
        forEachVisibleSpan(
            diagram, m_messageHistory.standings(id),
            [&](qreal left, qreal right, const Standing &standing) {
                const qreal y = diagram.y(id);
                diagram.stateSegments.push_back({QLineF(left, y, right, y), standing});
            });
    forEachVisibleSpan(diagram, m_messageHistory.sides(),
                       [&](qreal left, qreal right, const auto &sides) {
                           addPartitionBoxes(diagram, left, right, sides);
                       });
    addArrows(diagram, m_messageHistory, source.moment);

    addFoldedWaits(diagram, m_messageHistory);

    std::vector<PlacedNote> placed;
    for (const TimeAxis::Point &point : diagram.axis.points())
        if (point.mayHaveNotes && point.x >= diagram.plot.left() && point.x <= rect.right())
            for (const DiagramNote &note : notes(timeline, point.moment))
                placed.push_back({note, point.x});
    if (const auto wait = ongoingLeaderWaitNote(timeline, diagram.visibleMoments().second, end))
        placed.push_back({*wait, std::min(diagram.axis.points().back().x, rect.right() + em)});
    addDiagramLabels(diagram, theme, placed);
    return diagram;
}

const std::vector<DiagramNote> &DiagramMaker::notes(const Timeline &timeline, std::uint64_t moment)
{
    constexpr std::size_t kMostKept = 4096;
    if (const auto kept = m_notesByMoment.find(moment); kept != m_notesByMoment.end())
        return kept->second;
    if (m_notesByMoment.size() >= kMostKept)
        m_notesByMoment.clear();
    // Let the notes quote more of a long command than usual. The notes are shortened later, when
    // they are placed as labels and can be compared with each other.
    constexpr std::size_t kMostCompared = 4096;
    const SentenceRoom room(kMostCompared);
    return m_notesByMoment[moment] = diagramNotesAt(timeline, moment);
}

} // namespace flotilla
