#include "gui/widgets/row_delegate.h"

#include "gui/widgets/chosen_row.h"
#include "gui/widgets/term_chip.h"

#include <QPainter>
#include <QWidget>

#include <algorithm>
#include <memory>
#include <utility>

namespace flotilla {

namespace {

/// The padding above and below a row's text, in line heights.
constexpr qreal kRowPaddingLines = 0.3;
/// The padding above and below a wrapped row's text, in line heights.
constexpr qreal kWrappedRowPaddingLines = 0.4;
/// The distance from the top of one wrapped line to the top of the next, in line heights.
constexpr qreal kWrappedLineSpacing = 1.12;
constexpr qreal kRowLeftPaddingEm = 0.9; ///< In multiples of the font size.
constexpr qreal kRowRightPaddingEm = 0.4;
constexpr qreal kFaintRowOpacity = 0.4;

QColor colourOf(RowPart::Ink ink, const Theme &theme)
{
    switch (ink) {
    case RowPart::Ink::Plain:
        return theme.ink;
    case RowPart::Ink::Quiet:
        return theme.quiet;
    case RowPart::Ink::Accent:
        return theme.accent;
    case RowPart::Ink::Alarm:
        return theme.alarm;
    }
    return theme.ink;
}

/// Breaks `text` into lines of `width` pixels. A word that is longer than a line is broken too.
void breakLines(QTextLayout &text, qreal width, qreal lineHeight)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setTextDirection(Qt::LeftToRight);
    text.setTextOption(option);
    text.beginLayout();
    for (QTextLine line = text.createLine(); line.isValid(); line = text.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, line.lineNumber() * lineHeight * kWrappedLineSpacing});
    }
    text.endLayout();
}

} // namespace

RowDelegate::RowDelegate(Lines lines, RowBuilder buildRow, QObject *parent)
    : QStyledItemDelegate(parent), m_lineMode(lines), m_buildRow(std::move(buildRow))
{
}

qreal RowDelegate::lineHeight() const
{
    return QFontMetricsF(m_theme.font(m_theme.readingSize())).height();
}

QFont RowDelegate::fontOf(const RowPart &part) const
{
    return m_theme.font(m_theme.readingSize(), part.isBold);
}

/// Returns the width of the text of `part` on a single line. Widths are cached, because scrolling
/// measures the same texts repeatedly.
qreal RowDelegate::textWidthOf(const RowPart &part) const
{
    const std::pair key(part.text, fontOf(part));
    if (const qreal *known = m_textWidthCache.object(key))
        return *known;
    const qreal advance = QFontMetricsF(key.second).horizontalAdvance(part.text);
    m_textWidthCache.insert(key, new qreal(advance));
    return advance;
}

/// Returns the width of `part` in pixels, including its padding. This width is not used for the
/// last part of a line, which takes the remaining space.
qreal RowDelegate::partWidthOf(const RowPart &part) const
{
    const qreal em = m_theme.readingSize();
    const qreal wanted =
        part.term.value > 0 ? termChipWidth(part.term, m_theme) : textWidthOf(part);
    return std::clamp(wanted + em * 0.4 + 1, em * part.minWidthEm,
                      em * std::max(part.minWidthEm, part.maxWidthEm));
}

/// Returns the text of `part`, broken into lines of `width` pixels. The result is valid until the
/// next call. Recent layouts are cached, because each row is measured and then painted, and many
/// rows have the same text.
const QTextLayout &RowDelegate::wrappedLayout(const RowPart &part, qreal width) const
{
    const QFont font = fontOf(part);
    const std::pair key(part.text, qRound(width * 8));
    QTextLayout *text = m_wrappedLayoutCache.object(key);
    if (text == nullptr || text->font() != font) {
        auto fresh = std::make_unique<QTextLayout>(part.text, font);
        fresh->setCacheEnabled(true);
        breakLines(*fresh, width, lineHeight());
        m_wrappedLayoutCache.insert(key, fresh.release());
        text = m_wrappedLayoutCache.object(key);
    }
    return *text;
}

int RowDelegate::heightOf(const QModelIndex &index, int width) const
{
    const std::vector<RowPart> parts = m_buildRow(index).firstLine;
    qreal room = width - m_theme.readingSize() * (kRowLeftPaddingEm + kRowRightPaddingEm);
    for (std::size_t i = 0; i + 1 < parts.size(); ++i)
        room -= partWidthOf(parts[i]);
    const int lines = wrappedLayout(parts.back(), room).lineCount();
    return static_cast<int>(
        lineHeight() * (1 + (lines - 1) * kWrappedLineSpacing + 2 * kWrappedRowPaddingLines));
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const
{
    const std::size_t lines =
        m_lineMode == Lines::Two ? 2 + (index.isValid() ? m_buildRow(index).further.size() : 0) : 1;
    return {100,
            static_cast<int>(lineHeight() * (static_cast<qreal>(lines) + 2 * kRowPaddingLines))};
}

void RowDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                       const QModelIndex &) const
{
    QRect where = option.rect;
    where.setHeight(std::max(editor->sizeHint().height(), static_cast<int>(lineHeight())));
    editor->setGeometry(where);
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                        const QModelIndex &index) const
{
    const qreal em = m_theme.readingSize();
    const qreal height = lineHeight();
    const Row row = m_buildRow(index);
    painter->save();
    if (row.isFaint)
        painter->setOpacity(kFaintRowOpacity);
    paintChosenRow(*painter, option, m_theme);

    const qreal above =
        height * (m_lineMode == Lines::Wrapped ? kWrappedRowPaddingLines : kRowPaddingLines);
    QRectF line =
        QRectF(option.rect).adjusted(em * kRowLeftPaddingEm, above, -em * kRowRightPaddingEm, 0);
    line.setHeight(height);
    paintLine(*painter, line.translated(0, height), row.secondLine);
    paintLine(*painter, line, row.firstLine);
    line.translate(0, height);
    for (const RowPart &part : row.further) {
        line.translate(0, height);
        paintLine(*painter, line, {part});
    }
    painter->restore();
}

void RowDelegate::paintLine(QPainter &painter, QRectF room, const std::vector<RowPart> &parts) const
{
    const qreal em = m_theme.readingSize();
    const qreal height = lineHeight();
    for (const RowPart &part : parts) {
        const bool isLast = &part == &parts.back();
        painter.setFont(fontOf(part));
        const QFontMetricsF metrics(painter.font());
        const qreal width = isLast ? room.width() : std::min(room.width(), partWidthOf(part));
        const QRectF place(room.left(), room.top(), width, height);
        if (part.sign) {
            part.sign(painter, place, m_theme);
        } else if (part.term.value > 0) {
            paintTermChip(painter, place, part.term, m_theme);
        } else if (width > em) {
            painter.setPen(colourOf(part.ink, m_theme));
            if (isLast && m_lineMode == Lines::Wrapped) {
                wrappedLayout(part, width).draw(&painter, place.topLeft());
            } else {
                const qreal most = isLast ? width : width - em * 0.4;
                painter.drawText(place, Qt::AlignLeft | Qt::AlignVCenter,
                                 textWidthOf(part) <= most
                                     ? part.text
                                     : metrics.elidedText(part.text, Qt::ElideRight, most));
            }
        }
        room.setLeft(room.left() + width);
    }
}

} // namespace flotilla
