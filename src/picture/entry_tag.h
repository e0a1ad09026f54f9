#pragma once

#include "model/view.h"

#include <QPainterPath>
#include <QSizeF>
#include <QString>

namespace flotilla {

struct ClusterLayout;

/// The token as which an AppendEntries with new entries is drawn. It is a horizontal box like a log
/// cell, with a pointer towards the receiver. Its size and text stay the same in flight.
struct EntryTag {
    /// The label of the newest entry; empty if the message is not drawn as a token.
    QString text;
    QString more;        ///< Counts the other new entries, as in "+2"; empty if there are none.
    qreal moreWidth = 0; ///< The part of the box's width that `more` takes, at the right end.
    qreal type = 0;      ///< The font size, in pixels. A `text` that is too wide is drawn smaller.
    QSizeF size;         ///< The size of the box, without the pointer.

    [[nodiscard]] static EntryTag of(const ClusterLayout &layout, const ClusterView &view,
                                     const MessageView &flight);
    /// True if a short token can move on a link of `layout` that is `linkLength` pixels long.
    [[nodiscard]] static bool fitsOn(const ClusterLayout &layout, qreal linkLength);
    [[nodiscard]] QPainterPath outline(QPointF centre, QPointF heading) const;
    /// Returns the bounding rectangle of the box and its pointer.
    [[nodiscard]] QRectF bounds(QPointF centre, QPointF heading) const;
};

} // namespace flotilla
