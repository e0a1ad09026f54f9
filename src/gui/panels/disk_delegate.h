#pragma once

#include "picture/theme.h"

#include <QStyledItemDelegate>
#include <QTextLayout>

#include <memory>

class QTableView;

namespace flotilla {

/// Draws the cells of a DiskTable: a term as a number on its colour, and a command in several lines.
/// The current row shows all of its command, if it is selected.
class DiskDelegate : public QStyledItemDelegate {
public:
    explicit DiskDelegate(QTableView *view);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Returns the height that a command needs in its column.
    [[nodiscard]] int heightOf(const QModelIndex &command) const;
    /// Returns the width that a command needs for one line.
    [[nodiscard]] int widthOf(const QModelIndex &command) const;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    struct WrappedText {
        int width = 0;
        qreal height = 0;
        QTextLayout layout;
    };

    [[nodiscard]] std::shared_ptr<const WrappedText>
    wrappedTextOf(const QModelIndex &command) const;
    [[nodiscard]] int margin() const;

    QTableView *m_view;
    Theme m_theme;
    mutable std::shared_ptr<const WrappedText>
        m_fullCommandLayoutCache; ///< of the current row; it may have 64 KiB
};

} // namespace flotilla
