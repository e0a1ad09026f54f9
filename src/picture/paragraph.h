#pragma once

#include "picture/theme.h"

#include <QPainter>
#include <QStaticText>
#include <QString>

namespace flotilla {

/// Plain text that is wrapped into a box. Text that is too long gets smaller, and is cut last.
class Paragraph {
public:
    /// Lays the text out, unless nothing has changed since the last call.
    void set(const QString &text, const QFont &font, QSizeF box);
    void draw(QPainter &painter, QPointF topLeft, const QColor &colour) const;

    [[nodiscard]] bool isCut() const { return m_isCut; }
    [[nodiscard]] qsizetype lineCount() const { return m_lines.size(); }
    /// Returns the width of the longest line, in pixels.
    [[nodiscard]] qreal width() const { return m_width; }

private:
    void wrap(const QFont &font);

    QString m_text;
    QFont m_wanted;
    QSizeF m_box;
    QFont m_font;
    QList<QStaticText> m_lines;
    qreal m_width = 0;
    bool m_isCut = false;
};

} // namespace flotilla
