#pragma once

#include "picture/shortening.h"
#include "picture/theme.h"

#include <QPainter>
#include <QStringList>

namespace flotilla {

/// Returns about the width of a label, in sizes of its type, for geometry that knows no font.
[[nodiscard]] qreal roughWidthOf(const QString &text);

/// Puts short texts into a picture. A text is laid out once and kept for the thread's next
/// pictures, since shaping costs more than everything else that is drawn.
class Lettering {
public:
    enum class Anchor { Left, Centre, Right };
    struct Type {
        qreal pixels;
        bool bold = false;
    };

    Lettering(QPainter &painter, const Theme &theme);

    /// at: the anchor, at half the height of the capitals.
    void draw(QPointF at, const QString &text, Type type, const QColor &colour,
              Anchor anchor = Anchor::Centre);
    [[nodiscard]] qreal width(const QString &text, Type type);
    /// The text, cut with an ellipsis where it is wider.
    [[nodiscard]] QString fitted(const QString &text, Type type, qreal width,
                                 Qt::TextElideMode where = Qt::ElideRight);
    /// As fitted(), but keeps what tells the text from the others of a set: see shortenedAmong().
    /// The text may be of any length.
    [[nodiscard]] QString fittedAmong(const QString &text, const QStringList &set, Type type,
                                      qreal width, Qt::TextElideMode where = Qt::ElideRight);
    /// As fittedAmong(), but the label may have a line feed. The first line then has its own width.
    [[nodiscard]] QString brokenAmong(const QString &text, const QStringList &set, Type type,
                                      qreal first, qreal width);
    /// Returns a name of a set in at most two lines, shortened if it needs more.
    [[nodiscard]] QStringList inTwoLines(const QString &name, const QStringList &set, Type type,
                                         qreal width);
    /// True if fittedAmong() returns the whole text.
    [[nodiscard]] bool fits(const QString &text, Type type, qreal width);

private:
    QPainter &m_painter;
    const Theme &m_theme;
};

/// As Lettering::width(), for a caller without a painter.
[[nodiscard]] qreal letteredWidth(const Theme &theme, const QString &text, Lettering::Type type);

} // namespace flotilla
