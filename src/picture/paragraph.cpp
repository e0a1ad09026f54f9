#include "picture/paragraph.h"

#include <QFontMetricsF>
#include <QTextLayout>
#include <QtMath>

#include <algorithm>

namespace flotilla {

namespace {

constexpr qreal kParagraphLine = 1.35; ///< in sizes of type
constexpr int kSmallestType = 10;      ///< in pixels

} // namespace

void Paragraph::set(const QString &text, const QFont &font, QSizeF box)
{
    if (text == m_text && font == m_wanted && box == m_box)
        return;
    m_text = text;
    m_wanted = font;
    m_box = box;
    const int least = std::max(kSmallestType, qRound(font.pixelSize() * 0.6));
    QFont tried = font;
    for (wrap(tried); m_isCut && tried.pixelSize() > least; wrap(tried))
        tried.setPixelSize(tried.pixelSize() - 1);
}

void Paragraph::wrap(const QFont &font)
{
    m_font = font;
    m_lines.clear();
    m_width = 0;
    m_isCut = false;
    const QString text = m_text.simplified();
    const QFontMetricsF metrics(font);
    const int most = std::max(1, qFloor(m_box.height() / (font.pixelSize() * kParagraphLine)));
    QTextLayout layout(text, font);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setTextDirection(Qt::LeftToRight); // also if it begins with a command in Hebrew
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && !m_isCut && !text.isEmpty();
         line = layout.createLine()) {
        line.setLineWidth(m_box.width());
        m_isCut = m_lines.size() + 1 == most && line.textStart() + line.textLength() < text.size();
        QStaticText laid(
            m_isCut ? metrics.elidedText(text.mid(line.textStart()), Qt::ElideRight, m_box.width())
                    : text.mid(line.textStart(), line.textLength()));
        laid.setTextFormat(Qt::PlainText);
        laid.setTextOption(option);
        m_lines << laid;
        m_width = std::max(m_width, m_isCut ? m_box.width() : line.naturalTextWidth());
    }
    layout.endLayout();
}

void Paragraph::draw(QPainter &painter, QPointF topLeft, const QColor &colour) const
{
    painter.setFont(m_font);
    painter.setPen(colour);
    const qreal pitch = m_font.pixelSize() * kParagraphLine;
    topLeft.ry() += (pitch - QFontMetricsF(m_font).height()) / 2;
    for (const QStaticText &line : m_lines) {
        painter.drawStaticText(topLeft, line);
        topLeft.ry() += pitch;
    }
}

} // namespace flotilla
