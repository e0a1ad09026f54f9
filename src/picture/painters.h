#pragma once

#include "picture/cluster_painter.h"
#include "picture/lettering.h"
#include "picture/stamps.h"

namespace flotilla {

/// What every part of one picture is drawn with.
struct Drawing {
    QPainter &painter;
    const ClusterView &view;
    Instant at;
    const Theme &theme;
    const ClusterLayout &layout;
    const PaintOptions &options;
    Lettering &lettering;
    Term newest = {};         ///< of all servers that are up
    Stamps *stamps = nullptr; ///< of the frames before; null: all is drawn as vectors

    [[nodiscard]] qreal line(qreal width) const { return width * theme.lineScale; }
};

/// A figure that comes again: as the image of it that was kept, or drawn anew.
void drawStamped(const Drawing &drawing, const Stamps::Look &look, const QRectF &box,
                 const std::function<void(const Drawing &)> &draw);

/// Of the servers that are up.
[[nodiscard]] Term newestTerm(const ClusterView &view);

void drawLinks(const Drawing &drawing);
/// The direction of a link that the user points at or has chosen.
void drawLinkMarks(const Drawing &drawing);
void drawServer(const Drawing &drawing, const ServerView &server);
/// "follower", "leader", "crashed", "learner"; that it is paused stands elsewhere.
[[nodiscard]] QString roleWord(const ClusterView &view, const ServerView &server);
/// A server's that reaches no majority: a cut's strokes in a disc.
void drawCutBadge(const Drawing &drawing, QPointF centre, qreal half);
void drawServerLabel(const Drawing &drawing, const ServerView &server);
/// An entry of a log, with its term: solid where it is committed, dashed where it is not.
void drawEntry(const Drawing &drawing, const QRectF &cell, Term term, bool committed);
/// What a snapshot replaced, as sheets one above the other in the colour of its last entry's term.
void drawFold(const Drawing &drawing, const QRectF &cell, Term term);
/// In joint consensus: both majorities, and who agrees. Else nothing.
void drawMajorities(const Drawing &drawing);
/// A word at what happens next.
void drawNext(const Drawing &drawing);
/// A thin line to the server that a client has asked.
void drawClientWay(const Drawing &drawing, const ClientView &client);
void drawClient(const Drawing &drawing, const ClientView &client, const ClientPlace &place);
void drawMessage(const Drawing &drawing, const MessageView &message, const MessagePlace &place);

/// A message's figure at any place, for the legend too; half: half its width across its way.
void drawFigure(const Drawing &drawing, const Message &message, QPointF centre, QPointF heading,
                qreal half, qreal tail, bool doomed = false);

} // namespace flotilla
