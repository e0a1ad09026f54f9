#include "picture/stage/log_reasons.h"

#include "explain/comparisons.h"
#include "picture/stage/log_cell.h"
#include "picture/stage/stage_parts.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns a leader whose disc or log row is hovered or selected. Failing that, returns the current
/// leader if PaintOptions::showsIndexes is set, and otherwise nullptr.
///
/// A stale leader is ignored if it is merely the selected server. The user often selects a leader
/// to cut it off, and it then stays selected.
const ServerView *explicitlyChosenLeader(const Drawing &drawing)
{
    const PaintOptions &options = drawing.options;
    for (const std::optional<NodeId> id : {options.hovered, options.hoveredEntry.server,
                                           options.focused, options.focusedEntry.server})
        if (const ServerView *server = id ? drawing.view.server(*id) : nullptr;
            server != nullptr && server->leads()
            && (id != options.focused || id == options.hovered || server == drawing.view.leader()))
            return server;
    return options.showsIndexes ? drawing.view.leader() : nullptr;
}

/// True if the leader's log is shown, and its nextIndex or matchIndex is known for some peer. A
/// recording of another program may lack both indexes.
bool hasKnownPeerIndexes(const ServerView &leader)
{
    const auto isKnown = [&](NodeId peer) {
        return leader.status.nextIndex.at(peer.value) != Index{}
               || leader.status.matchIndex.at(peer.value) != Index{};
    };
    return leader.traits.showsLog && !leader.status.peers.where(isKnown).empty();
}

class DecisionMarkPainter {
public:
    DecisionMarkPainter(const Drawing &drawing, const LogTable &table, const LogColumns &columns)
        : m_drawing(drawing), m_table(table), m_columns(columns),
          m_badgeRadius(std::min(
              table.type
                  * (isTallCell(table.cellHeight, table.type) ? kMatchIndexTickRadius : 0.44),
              table.cellHeight * 0.27))
    {
    }

    void frame(NodeId server, Index at) const
    {
        if (m_columns.shows(at))
            drawComparedFrame(m_drawing, m_columns.cell(server, *m_columns.find(at)));
    }

    void drawProbe(const ServerView &leader, const LogProbe &probe) const
    {
        frame(leader.id, probe.prevLogIndex);
        frame(probe.follower, probe.prevLogIndex);
        if (m_columns.shows(probe.prevLogIndex))
            drawEqualityMark(m_drawing, badgeCentreOn(probe.follower, probe.prevLogIndex),
                             badgeRadiusOn(probe.follower, probe.prevLogIndex), probe.matches);
        drawNextIndex(leader, probe.follower);
    }

    /// Draws a check mark in the row of `server`, on the entry at the leader's matchIndex for that
    /// server. In the leader's own row, the mark is on its last saved entry; without a DiskView,
    /// every entry counts as saved. Draws nothing if no column contains the index, as for index 0.
    void drawMatchIndex(const ServerView &leader, NodeId server) const
    {
        Index match;
        if (server == leader.id)
            match = leader.disk ? leader.disk->saved.lastIndex : leader.log.lastIndex();
        else if (leader.status.peers.contains(server))
            match = leader.status.matchIndex.at(server.value);
        if (m_columns.find(match) != nullptr)
            drawMatchIndexMark(m_drawing, badgeCentreOn(server, match),
                               badgeRadiusOn(server, match));
    }

    void drawNextIndex(const ServerView &leader, NodeId peer) const
    {
        const Index next = leader.status.nextIndex.at(peer.value);
        if (next == Index{} || !leader.status.peers.contains(peer))
            return;
        const qreal x = (m_columns.xAfterIndex(next.previous()) + m_columns.xAfterIndex(next)) / 2;
        const qreal y = m_table.row(peer).bottom() + (m_table.pitch - m_table.cellHeight) * 0.45;
        drawNextIndexMark(m_drawing, {x, y}, std::min(m_table.pitch * 0.11, m_table.type * 0.4));
    }

private:
    [[nodiscard]] qreal badgeRadiusOn(NodeId server, Index at) const
    {
        return std::min(m_badgeRadius, m_columns.cell(server, *m_columns.find(at)).height() * 0.3);
    }

    /// Returns the centre of a badge on a cell, normally at the cell's top right corner. In a low
    /// row, a badge at the corner could seem to belong to the row above. There it goes on the right
    /// edge instead, unless the column is narrow.
    [[nodiscard]] QPointF badgeCentreOn(NodeId server, Index at) const
    {
        const LogColumn &column = *m_columns.find(at);
        const QRectF cell = m_columns.cell(server, column);
        // The text fills a half-height cell, so the badge goes beside the cell.
        if (cell.height() < m_table.cellHeight)
            return {cell.right() + badgeRadiusOn(server, at) / 2, cell.center().y()};
        if (!isTallCell(cell.height(), m_table.type) && column.kind != LogColumn::Kind::Narrow)
            return {cell.right(), cell.center().y()};
        const bool hasRoom = column.kind == LogColumn::Kind::Wide && m_table.termColumns == 0;
        return cell.topRight()
               + (hasRoom ? kMatchIndexTickOffset : QPointF(-0.3, 0.15)) * m_badgeRadius;
    }

    const Drawing &m_drawing;
    const LogTable &m_table;
    const LogColumns &m_columns;
    qreal m_badgeRadius;
};

} // namespace

const ServerView *leaderWithMatchIndexTicks(const Drawing &drawing, const LogTable &table)
{
    const ServerView *asked = explicitlyChosenLeader(drawing);
    return asked == nullptr && table.expectsNewEntries ? drawing.view.leader() : asked;
}

std::vector<LegendItem> drawLogDecisionMarks(const Drawing &drawing, const LogTable &table,
                                             const LogColumns &columns)
{
    const ClusterView &view = drawing.view;
    const DecisionMarkPainter painter(drawing, table, columns);
    const ServerView *asked = explicitlyChosenLeader(drawing);
    const ServerView *leader = leaderWithMatchIndexTicks(drawing, table);
    // Frames mark the entries that Raft is comparing. They would give the answer away in an
    // exercise, or while the user predicts what happens next, so omit them there. Also omit them
    // while the stage explains something with frames of its own, or shows a violation with two sets
    // of servers.
    const bool mayFrame = table.expectsNewEntries && !drawing.options.hidesOutcome
                          && drawing.options.argument.cells.empty()
                          && !showsContradictingSets(drawing);

    const auto voted = mayFrame ? entriesDecidingVotes(view) : std::vector<Argument::Cell>();
    for (const Argument::Cell &cell : voted)
        painter.frame(cell.server, cell.index);
    const bool hasTicks = leader != nullptr && hasKnownPeerIndexes(*leader);
    std::vector<LogProbe> probes;
    if (hasTicks) {
        if (mayFrame)
            probes = logProbesOf(view, *leader);
        for (const LogProbe &probe : probes)
            painter.drawProbe(*leader, probe);
        for (const ServerView &server : view.servers) {
            painter.drawMatchIndex(*leader, server.id);
            if (asked != nullptr)
                painter.drawNextIndex(*leader, server.id);
        }
    }
    const std::optional<PassingMarks> &fixed = drawing.options.fixedLegend;
    const PassingMarks passing =
        fixed.value_or(PassingMarks{.nextIndex = hasTicks && (asked != nullptr || !probes.empty()),
                                    .compared = !voted.empty() || !probes.empty()});
    std::vector<LegendItem> signs;
    if (hasTicks || fixed)
        signs.push_back(LegendItem::MatchIndex);
    if (passing.nextIndex)
        signs.push_back(LegendItem::NextIndex);
    if (passing.compared)
        signs.push_back(LegendItem::Compared);
    return signs;
}

} // namespace flotilla
