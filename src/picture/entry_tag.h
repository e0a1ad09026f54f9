#pragma once

#include "model/view.h"

#include <QPainterPath>
#include <QSizeF>
#include <QString>

namespace flotilla {

/// Begins the text of a tag that names only the last of its entries.
inline constexpr QStringView kEarlierEntries = u"… ";

struct ClusterLayout;

/// The figure of an AppendEntries that names its entries: a level box like their cells in the logs,
/// with a nose towards the receiver.
struct EntryTag {
    QString text;   ///< "" for a message that has no tag
    qreal type = 0; ///< in pixels
    QSizeF size;    ///< of the box

    [[nodiscard]] static EntryTag of(const ClusterLayout &layout, const ClusterView &view,
                                     const Message &message);
    [[nodiscard]] QPainterPath outline(QPointF centre, QPointF heading) const;
    /// Returns the box together with the nose.
    [[nodiscard]] QRectF bounds(QPointF centre, QPointF heading) const;
};

} // namespace flotilla
