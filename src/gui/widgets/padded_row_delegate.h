#pragma once

#include <QAbstractItemView>
#include <QStyledItemDelegate>

namespace flotilla {

/// Makes the rows of a list tall enough for their wrapped text. Qt ignores the style sheet's
/// padding when it measures a row, and then cuts off the words that need another line.
class PaddedRowDelegate : public QStyledItemDelegate {
public:
    explicit PaddedRowDelegate(QAbstractItemView *list) : QStyledItemDelegate(list), m_list(list) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option,
                                 const QModelIndex &index) const override
    {
        // The sum of an item's left and right padding, in pixels; must match window.qss.
        constexpr int kPadding = 2 * 12;
        QStyleOptionViewItem narrower = option;
        narrower.rect.setWidth(m_list->viewport()->width() - kPadding);
        return QStyledItemDelegate::sizeHint(narrower, index);
    }

private:
    const QAbstractItemView *m_list;
};

} // namespace flotilla
