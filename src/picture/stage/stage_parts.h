#pragma once

#include "explain/disk_facts.h"
#include "model/applied_values.h"
#include "picture/painters.h"
#include "picture/stage/log_table.h"
#include "picture/stage/set_shapes.h"

namespace flotilla {

// The parts that StagePainter draws.

/// A short text in the circle of servers, drawn on its own background. A label without text stands
/// for a badge that marks a server as a member of a group.
struct Label {
    QRectF box;
    QString text;
    Lettering::Type type;
    QColor ink;
    QColor borderColour;
    /// In a large cluster, an explanation shows its sets of servers by badges. This is the number
    /// of the set, counted from 1, whose badge is drawn before the text; 0 for no badge.
    int serverSetBadgeNumber = 0;
    /// The background colour, which matches the tint of the shape that the label belongs to. If it
    /// is invalid, the label has the theme's panel colour.
    QColor fill = {};
    bool isDashed = false;
    /// The end of the line that connects the label to the outline of its shape; empty for no line.
    std::optional<QPointF> tie = {};
};

/// The sides of a partition, as they are drawn.
struct ShownSides {
    /// Empty if there is no partition. Also empty while the stage shows the groups of servers of an
    /// explanation (Argument::groups) instead.
    std::vector<NodeSet> sides;
    /// True if the sides are shown in place of the two voter sets of joint consensus. The sides are
    /// then drawn with outlines.
    bool hasOutlines = false;

    bool operator==(const ShownSides &) const = default;
};
[[nodiscard]] ShownSides shownSides(const ClusterView &view, const Argument &argument);
void drawSides(const Drawing &drawing);
/// Returns the notes beside servers, and the badges of groups in a large cluster, for drawLabels().
/// Reserves their space in `room`. A text that does not fit is left out.
[[nodiscard]] std::vector<Label> placeServerNotes(const Drawing &drawing, Room &room);
/// Draws the shapes around the groups of servers in PaintOptions::argument, unless the sides of a
/// partition are shown instead. In a large cluster, a group has no shape; placeServerNotes() gives
/// its servers badges instead.
///
/// Returns the labels of the groups or sides for drawLabels(), and reserves space for them in
/// `room`. Also draws the lines from the labels to their shapes. A label that does not fit is left
/// out.
[[nodiscard]] std::vector<Label> drawSets(const Drawing &drawing, Room &room);
/// True if PaintOptions::argument explains a violation with several sets of servers. The messages
/// in flight are then dimmed.
[[nodiscard]] bool showsContradictingSets(const Drawing &drawing);
void drawWalls(const Drawing &drawing, const std::vector<Wall> &walls);
/// Draws `labels`, and a frame around each server or client in Argument::stressed.
void drawLabels(const Drawing &drawing, const std::vector<Label> &labels);
/// True if `note` is drawn inside its server's disc, and so needs no label.
[[nodiscard]] bool isNoteInsideDisc(const Drawing &drawing, const Argument::Note &note);
/// Returns the box of the crown above a leader whose disc is too small to contain the crown.
/// Returns a null rectangle for other servers.
[[nodiscard]] QRectF crownAbove(const Drawing &drawing, const ServerView &server);
/// Returns the box to keep free for the pause badge, or else the save badge, on the edge of a
/// server's disc. Returns a null rectangle unless the server is up, and is paused or has a slow
/// disk.
[[nodiscard]] QRectF signsOnRim(const Drawing &drawing, const ServerView &server);
/// Draws a server as a disc with its name inside, and its term if the server is up.
void drawServerDisc(const Drawing &drawing, const ServerView &server);
/// Returns a box that covers the part of a server's timer ring that differs between two views.
/// Returns a null rectangle if the timer and the length of its arc are unchanged.
[[nodiscard]] QRectF changedPartOfTimerRing(const ClusterLayout &layout, const Theme &theme,
                                            NodeId server, const ClusterView &before,
                                            const ClusterView &after);
/// Draws a thin dashed line from a client to the server that it has sent its pending command to.
/// Draws nothing if no command is pending, or if that server is unknown.
void drawClientWay(const Drawing &drawing, const ClientView &client);
/// Draws a client's card. If there is room, it shows the pending command or the last outcome.
void drawClientCard(const Drawing &drawing, const ClientView &client, const ClientPlace &place);
/// Draws the servers' logs. The table may also show leader_logs.db and the key-value pairs.
void drawLogTable(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                  AppliedValues &values, const std::vector<LostEntries> &losses);

/// Draws the background of an item that is hovered, selected or highlighted. Set `isRound` if the
/// item is a disc.
void drawHighlightBackground(const Drawing &drawing, const QRectF &box, bool isHovered,
                             bool isFocused, bool isHighlighted, bool isRound = false);
/// Draws a timer's remaining time as an arc, clockwise from the top. `track` is the colour of the
/// full ring behind the arc.
void drawTimerRing(const Drawing &drawing, const TimerView &timer, const QRectF &ring, qreal width,
                   const QColor &colour, const QColor &track = Qt::transparent);
/// Returns a box around the part of a timer's arc that differs between two times, or a null
/// rectangle if nothing differs.
[[nodiscard]] QRectF changedPartOfTimerArc(const TimerView &timer, const QRectF &ring, qreal width,
                                           Instant before, Instant after);
/// Draws an entry without text: solid if it is committed, dashed and tinted if not. With
/// PaintOptions::hidesCommits, every entry is tinted and has an unbroken outline.
void drawEntryShape(const Drawing &drawing, const QRectF &cell, Term term, bool isCommitted);
/// Draws the dot on a server or entry that a student has picked as an answer, right or wrong.
void drawPickedAnswerMark(const Drawing &drawing, QPointF centre, qreal radius);
void drawCommitMark(const Drawing &drawing, qreal x, const QRectF &row);
void drawMatchIndexMark(const Drawing &drawing, QPointF centre, qreal radius);
/// Draws a tick on a disc. The disc is filled with the theme's ink colour, or with its paper colour
/// if `isHollow` is set.
void drawTickBadge(const Drawing &drawing, QPointF centre, qreal radius, bool isHollow);
/// Draws = or ≠ on a disc.
void drawEqualityMark(const Drawing &drawing, QPointF centre, qreal radius, bool isEqual);
void drawComparedFrame(const Drawing &drawing, const QRectF &cell);
void drawNextIndexMark(const Drawing &drawing, QPointF centre, qreal radius);

} // namespace flotilla
