#include "gui/panels/disk_delegate.h"

#include "gui/panels/disk_table.h"
#include "gui/widgets/term_chip.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyle>
#include <QTableView>
#include <QtMath>

#include <algorithm>

namespace flotilla {

namespace {

bool isCommandCell(const QModelIndex &index)
{
    return index.model()->headerData(index.column(), Qt::Horizontal) == QStringLiteral("command");
}

} // namespace

DiskDelegate::DiskDelegate(QTableView *view) : QStyledItemDelegate(view), m_view(view) {}

int DiskDelegate::margin() const
{
    return m_view->fontMetrics().averageCharWidth();
}

std::shared_ptr<const DiskDelegate::WrappedText>
DiskDelegate::wrappedTextOf(const QModelIndex &command) const
{
    const bool isWhole = command.row() == m_view->currentIndex().row()
                         && m_view->selectionModel()->isSelected(command);
    const QString text =
        command.data(isWhole ? int{DiskTable::WholeRole} : Qt::DisplayRole).toString();
    const int width = std::max(m_view->columnWidth(command.column()) - 2 * margin(), margin());
    if (isWhole && m_fullCommandLayoutCache && m_fullCommandLayoutCache->width == width
        && m_fullCommandLayoutCache->layout.text() == text
        && m_fullCommandLayoutCache->layout.font() == m_view->font())
        return m_fullCommandLayoutCache;

    auto lines = std::make_shared<WrappedText>();
    lines->width = width;
    QTextLayout &layout = lines->layout;
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.setFont(m_view->font());
    layout.setText(text);
    layout.setCacheEnabled(true);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, lines->height});
        lines->height += line.height();
    }
    layout.endLayout();
    if (isWhole)
        m_fullCommandLayoutCache = lines;
    return lines;
}

int DiskDelegate::heightOf(const QModelIndex &command) const
{
    const int usual = m_view->verticalHeader()->defaultSectionSize();
    return std::max(usual, qCeil(wrappedTextOf(command)->height) + margin());
}

int DiskDelegate::widthOf(const QModelIndex &command) const
{
    return m_view->fontMetrics().horizontalAdvance(command.data().toString()) + 2 * margin() + 2;
}

void DiskDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    // In a very tall row, draw the other cells at the top, beside the first lines of the command.
    constexpr int kMostCentredRows = 4;
    const int usual = m_view->verticalHeader()->defaultSectionSize();
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const bool isHigh = option.rect.height() > kMostCentredRows * usual;
    const QString text = isHigh ? std::exchange(cell.text, {}) : QString();
    m_view->style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, m_view);
    if (isHigh)
        cell.rect.setHeight(usual);

    painter->save();
    painter->setClipRect(option.rect, Qt::IntersectClip);
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    painter->setPen(cell.palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text));
    if (const QVariant term = index.data(DiskTable::TermRole); term.isValid()) {
        paintTermChip(*painter, cell.rect, Term{term.toULongLong()}, m_theme);
    } else if (isCommandCell(index)) {
        const auto lines = wrappedTextOf(index);
        const QPointF corner(option.rect.left() + margin(),
                             option.rect.top() + (option.rect.height() - lines->height) / 2);
        lines->layout.draw(painter, corner, {}, option.rect & m_view->viewport()->rect());
    } else {
        painter->drawText(cell.rect, Qt::AlignCenter, text);
    }
    painter->restore();
}

void DiskDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    if (index.data(DiskTable::TermRole).isValid() || isCommandCell(index))
        option->text.clear(); // paint() draws these cells itself.
}

} // namespace flotilla
