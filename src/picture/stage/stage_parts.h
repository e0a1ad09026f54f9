#pragma once

#include "explain/disk_facts.h"
#include "model/applied_values.h"
#include "picture/painters.h"
#include "picture/stage/log_table.h"
#include "picture/stage/set_shapes.h"

namespace flotilla {

// The parts that StagePainter draws.

/// A few words in the circle, on a plate of their own.
struct Label {
    QRectF box;
    QString text;
    Lettering::Type type;
    QColor ink;
    QColor borderColour;
    /// The sign of a set whose servers are marked, before the text: 1 for the first set, and so on.
    int serverSetBadgeNumber = 0;
};

/// The sides of a partition, as they are drawn.
struct ShownSides {
    std::vector<NodeSet> sides; ///< empty while the argument's groups take their place
    bool hasOutlines = false;

    bool operator==(const ShownSides &) const = default;
};
[[nodiscard]] ShownSides shownSides(const ClusterView &view, const Argument &argument);
void drawSides(const Drawing &drawing);
/// Draws the argument's groups behind the servers. Returns their labels or those of the sides, and
/// the argument's notes, as far as there is room, and takes that room.
[[nodiscard]] std::vector<Label> drawSets(const Drawing &drawing, Room &room);
/// True if the stage explains a violation by two sets of servers. All else then recedes.
[[nodiscard]] bool showsContradictingSets(const Drawing &drawing);
void drawWalls(const Drawing &drawing, const std::vector<Wall> &walls);
/// Draws labels, and the frames of what the argument stresses.
void drawLabels(const Drawing &drawing, const std::vector<Label> &labels);
/// True if a note is written inside its server, and needs no label.
[[nodiscard]] bool isNoteInsideDisc(const Drawing &drawing, const Argument::Note &note);
/// Returns the box of a crown that stands above its server; a null rectangle if there is none.
[[nodiscard]] QRectF crownAbove(const Drawing &drawing, const ServerView &server);
/// Returns the box of the signs for a pause and a save on a server's rim; a null rectangle if it
/// can have neither.
[[nodiscard]] QRectF signsOnRim(const Drawing &drawing, const ServerView &server);
/// Draws a server as a disc with its name and term inside.
void drawServerDisc(const Drawing &drawing, const ServerView &server);
/// Returns the part of a server's ring that differs between two views; it may be a null rectangle.
[[nodiscard]] QRectF changedPartOfTimerRing(const ClusterLayout &layout, const Theme &theme,
                                            NodeId server, const ClusterView &before,
                                            const ClusterView &after);
/// Draws a thin line to the server that a client has asked.
void drawClientWay(const Drawing &drawing, const ClientView &client);
/// Draws a client with its open command or its last answer.
void drawClientCard(const Drawing &drawing, const ClientView &client, const ClientPlace &place);
/// Draws the logs, leader_logs.db and the values.
void drawLogTable(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                  AppliedValues &values, const std::vector<LostEntries> &losses);

/// Draws the background of something that is pointed at, selected or highlighted. isRound:
/// it is a disc.
void drawHighlightBackground(const Drawing &drawing, const QRectF &box, bool isHovered,
                             bool isFocused, bool isHighlighted, bool isRound = false);
/// Draws the rest of a timer as an arc, clockwise from the top. track: the colour of the whole ring, if any.
void drawTimerRing(const Drawing &drawing, const TimerView &timer, const QRectF &ring, qreal width,
                   const QColor &colour, const QColor &track = Qt::transparent);
/// Returns the part of that arc that differs between two times; it may be a null rectangle.
[[nodiscard]] QRectF changedPartOfTimerArc(const TimerView &timer, const QRectF &ring, qreal width,
                                           Instant before, Instant after);
/// Draws an entry without text: solid if it is committed, dashed and tinted if not.
void drawEntryShape(const Drawing &drawing, const QRectF &cell, Term term, bool isCommitted);
/// Draws the dot on a server or entry that is part of a student's answer, right or wrong.
void drawPickedAnswerMark(const Drawing &drawing, QPointF centre, qreal radius);
void drawCommitMark(const Drawing &drawing, qreal x, const QRectF &row);
void drawMatchIndexMark(const Drawing &drawing, QPointF centre, qreal radius);
/// Draws a tick on a disc. isHollow: the disc is light, and the tick dark.
void drawTickBadge(const Drawing &drawing, QPointF centre, qreal radius, bool isHollow);
/// Draws = or ≠ on a disc.
void drawEqualityMark(const Drawing &drawing, QPointF centre, qreal radius, bool isEqual);
void drawComparedFrame(const Drawing &drawing, const QRectF &cell);
void drawNextIndexMark(const Drawing &drawing, QPointF centre, qreal radius);

} // namespace flotilla
