#include "picture/paragraph.h"

#include "picture/pdf_pages.h"

#include <QFontMetricsF>
#include <QTextLayout>
#include <QtMath>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

constexpr qreal kParagraphLineHeight = 1.35; ///< In multiples of the font size.
constexpr int kSmallestParagraphFont = 10;   ///< In pixels.

} // namespace

QString drawnPartOf(const QString &text)
{
    constexpr qsizetype kMostDrawn = 2000;
    if (text.size() <= kMostDrawn)
        return text;
    return text.left(text[kMostDrawn].isLowSurrogate() ? kMostDrawn - 1 : kMostDrawn) + u'…';
}

void Paragraph::set(const QString &text, const QFont &font, QSizeF box)
{
    if (text == m_text && font == m_requestedFont && box == m_availableSize)
        return;
    m_text = text;
    m_requestedFont = font;
    m_availableSize = box;
    const int least = std::max(kSmallestParagraphFont, qRound(font.pixelSize() * 0.6));
    QFont tried = font;
    for (wrap(tried); m_isElided && tried.pixelSize() > least; wrap(tried))
        tried.setPixelSize(tried.pixelSize() - 1);
}

void Paragraph::wrap(const QFont &font)
{
    m_fittedFont = font;
    m_lines.clear();
    m_longestLineWidth = 0;
    m_isElided = false;
    const QString text = drawnPartOf(m_text).simplified();
    const QFontMetricsF metrics(font);
    const int most =
        std::max(1, qFloor(m_availableSize.height() / (font.pixelSize() * kParagraphLineHeight)));
    QTextLayout layout(text, font);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    // Lay the paragraph out from left to right, even if it begins with a user's command in a
    // right-to-left script.
    option.setTextDirection(Qt::LeftToRight);
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && !m_isElided && !text.isEmpty();
         line = layout.createLine()) {
        line.setLineWidth(m_availableSize.width());
        m_isElided =
            m_lines.size() + 1 == most && line.textStart() + line.textLength() < text.size();
        QStaticText laid(m_isElided ? metrics.elidedText(text.mid(line.textStart()), Qt::ElideRight,
                                                         m_availableSize.width())
                                    : text.mid(line.textStart(), line.textLength()));
        laid.setTextFormat(Qt::PlainText);
        laid.setTextOption(option);
        m_lines.append({laid, std::floor(std::max(0.0, line.ascent() - metrics.ascent()))});
        m_longestLineWidth = std::max(m_longestLineWidth, m_isElided ? m_availableSize.width()
                                                                     : line.naturalTextWidth());
    }
    layout.endLayout();
}

void Paragraph::draw(QPainter &painter, QPointF topLeft, const QColor &colour) const
{
    painter.setFont(m_fittedFont);
    painter.setPen(colour);
    const qreal pitch = m_fittedFont.pixelSize() * kParagraphLineHeight;
    topLeft.ry() += (pitch - QFontMetricsF(m_fittedFont).height()) / 2;
    for (const Line &line : m_lines) {
        drawTextLine(painter, topLeft - QPointF(0, line.extraAscent), line.text);
        topLeft.ry() += pitch;
    }
}

} // namespace flotilla
