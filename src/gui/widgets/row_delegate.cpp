#include "gui/widgets/row_delegate.h"

#include "gui/widgets/chosen_row.h"
#include "gui/widgets/term_chip.h"

#include <QPainter>
#include <QWidget>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr qreal kNarrow = 31;    ///< in sizes of type
constexpr qreal kRowSpace = 0.3; ///< above and below the text, in lines
constexpr qreal kTwoLines =
    1.7;                      ///< how much of two lines a text fills that is broken between words
constexpr qreal kFaint = 0.4; ///< opacity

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

} // namespace

RowDelegate::RowDelegate(Lines lines, Describe describe, QObject *parent)
    : QStyledItemDelegate(parent), m_lines(lines), m_describe(std::move(describe))
{
}

void RowDelegate::setOffered(const QModelIndex &index, int width)
{
    m_offered = index;
    m_offeredWidth = width;
}

qreal RowDelegate::lineHeight() const
{
    return QFontMetricsF(m_theme.font(m_theme.readingSize())).height();
}

QRect RowDelegate::buttonRoom(const QRect &row, int width) const
{
    const int height = std::min(static_cast<int>(lineHeight() * (1 + 2 * kRowSpace)), row.height());
    return {row.right() - width - static_cast<int>(m_theme.readingSize() * 0.3),
            row.bottom() - height + 1, width, height};
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    const bool isHigh =
        m_lines == Lines::Two
        || (option.widget != nullptr && option.widget->width() < m_theme.readingSize() * kNarrow);
    return {100, static_cast<int>(lineHeight() * ((isHigh ? 2 : 1) + 2 * kRowSpace))};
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
    const bool isHigh = option.rect.height() > height * 2;
    const bool isOffered = m_offered == index;
    const Row row = m_describe(index, isHigh);
    painter->save();
    if (row.isFaint)
        painter->setOpacity(kFaint);
    QStyleOptionViewItem ground = option;
    ground.state.setFlag(QStyle::State_Selected,
                         isOffered || option.state.testFlag(QStyle::State_Selected));
    paintChosenRow(*painter, ground, m_theme);

    QRectF line = QRectF(option.rect).adjusted(em * 0.9, height * kRowSpace, -em * 0.4, 0);
    line.setHeight(height);
    if (!isOffered) // else the buttons stand there
        write(*painter, line.translated(0, height), row.second);
    else if (!isHigh)
        line.setRight(line.right() - m_offeredWidth - em * 0.4);
    if (!row.aside.isEmpty()) {
        painter->setFont(m_theme.font(em * 0.9));
        painter->setPen(m_theme.quiet);
        painter->drawText(line, Qt::AlignRight | Qt::AlignVCenter, row.aside);
        line.setRight(line.right() - QFontMetricsF(painter->font()).horizontalAdvance(row.aside)
                      - em * 0.6);
    }
    if (isHigh && row.wraps)
        line.setHeight(height * 2);
    write(*painter, line, row.first);
    painter->restore();
}

void RowDelegate::write(QPainter &painter, QRectF room, const std::vector<RowPart> &parts) const
{
    const qreal em = m_theme.readingSize();
    const qreal height = lineHeight();
    for (const RowPart &part : parts) {
        const bool isLast = &part == &parts.back();
        painter.setFont(
            m_theme.font(part.ink == RowPart::Ink::Quiet ? em * 0.9 : em, part.isStrong));
        const QFontMetricsF metrics(painter.font());
        const qreal wanted = part.term.value > 0 ? termChipWidth(part.term, m_theme)
                                                 : metrics.horizontalAdvance(part.text);
        const qreal width =
            std::min(room.width(), isLast ? room.width()
                                          : std::clamp(wanted + em * 0.4, em * part.least,
                                                       em * std::max(part.least, part.most)));
        const QRectF place(room.left(), room.top(), width, height);
        if (part.sign) {
            part.sign(painter, place, m_theme);
        } else if (part.term.value > 0) {
            paintTermChip(painter, place, part.term, m_theme);
        } else if (width > em) {
            painter.setPen(colourOf(part.ink, m_theme));
            if (isLast && room.height() > height)
                painter.drawText(room,
                                 Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap | Qt::TextDontClip,
                                 metrics.elidedText(part.text, Qt::ElideRight, width * kTwoLines));
            else
                painter.drawText(place, Qt::AlignLeft | Qt::AlignVCenter,
                                 metrics.elidedText(part.text, Qt::ElideRight,
                                                    isLast ? width : width - em * 0.4));
        }
        room.setLeft(room.left() + width);
    }
}

} // namespace flotilla
