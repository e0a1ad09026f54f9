#pragma once

#include "model/view.h"

#include <QPainterPath>
#include <QSizeF>
#include <QString>

namespace flotilla {

/// The prefix of a tag's text if the tag names only one of several entries.
inline constexpr QStringView kEarlierEntries = u"… ";

struct ClusterLayout;

/// The shape in which an AppendEntries in flight is drawn when it shows its entries as text. It is
/// a horizontal box like a log cell, with a pointer towards the receiver.
struct EntryTag {
    QString text;   ///< Empty if the message is not drawn as a tag.
    qreal type = 0; ///< The font size, in pixels. A text that is too wide may be drawn smaller.
    QSizeF size;    ///< The size of the box, without the pointer.

    [[nodiscard]] static EntryTag of(const ClusterLayout &layout, const ClusterView &view,
                                     const Message &message);
    /// Returns the maximum width of a tag on short links, in pixels. Long links allow wider tags.
    [[nodiscard]] static qreal usualWidthIn(const ClusterLayout &layout);
    [[nodiscard]] QPainterPath outline(QPointF centre, QPointF heading) const;
    /// Returns the bounding rectangle of the box and its pointer.
    [[nodiscard]] QRectF bounds(QPointF centre, QPointF heading) const;
};

} // namespace flotilla
