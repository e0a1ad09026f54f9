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

/// Draws the links, and those of their signs that have no text.
void drawLinks(const Drawing &drawing);
void drawLinkSign(const Drawing &drawing, const LinkSign &sign);
/// The direction of a link that the user points at or has chosen.
void drawLinkMarks(const Drawing &drawing);
/// Draws the messages in flight. Tokens and commands keep their text. Other figures lack theirs while
/// it would be partly behind another message, a server, a client or one of the boxes drawn above.
void drawMessages(const Drawing &drawing, std::vector<MessagePlace> places,
                  const std::vector<QRectF> &above);

/// Returns a box around all that drawMessages() may draw for one message.
[[nodiscard]] QRectF inkedBoxOf(const ClusterLayout &layout, const MessagePlace &place);

/// A message's figure at any place; half: half its width across its way.
void drawFigure(const Drawing &drawing, const Message &message, QPointF centre, QPointF heading,
                qreal half, qreal tail, bool doomed = false);

} // namespace flotilla
