#pragma once

#include "picture/theme.h"

#include <QPainter>
#include <QStaticText>
#include <QString>

namespace flotilla {

/// Returns `text`, or its beginning and an ellipsis if it is longer than any caption that can be
/// read. Laying out a megabyte of text would take seconds.
[[nodiscard]] QString drawnPartOf(const QString &text);

/// Plain text that is word-wrapped into a box. If the text is too long, the font shrinks first, and
/// the text is elided as a last resort. A huge text is cut by drawnPartOf(), whatever the box.
class Paragraph {
public:
    /// Lays the text out, unless nothing has changed since the last call.
    void set(const QString &text, const QFont &font, QSizeF box);
    void draw(QPainter &painter, QPointF topLeft, const QColor &colour) const;

    [[nodiscard]] bool isElided() const { return m_isElided; }
    [[nodiscard]] qsizetype lineCount() const { return m_lines.size(); }
    /// Returns the width of the longest line, in pixels. An elided line counts as wide as the box.
    [[nodiscard]] qreal width() const { return m_longestLineWidth; }

private:
    void wrap(const QFont &font);

    QString m_text;
    QFont m_requestedFont;
    QSizeF m_availableSize;
    QFont m_fittedFont;
    struct Line {
        QStaticText text;
        /// The height by which letters of another font, such as Chinese ones, would push the
        /// baseline down.
        qreal extraAscent = 0;
    };
    QList<Line> m_lines;
    qreal m_longestLineWidth = 0;
    bool m_isElided = false;
};

} // namespace flotilla
