#pragma once

#include "picture/theme.h"

#include <QStyledItemDelegate>
#include <QTextLayout>

#include <memory>

class QTableView;

namespace flotilla {

/// Draws the cells of a DiskTable: a term as a number on the term's colour, and a command as
/// wrapped text. The current row shows its command in full while it is selected.
class DiskDelegate : public QStyledItemDelegate {
public:
    explicit DiskDelegate(QTableView *view);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Returns the row height in pixels that the cell `command` needs at the current column width.
    [[nodiscard]] int heightOf(const QModelIndex &command) const;
    /// Returns the column width in pixels that the cell `command` needs to fit on one line. A long
    /// command is measured in its shortened form.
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
    /// The most recent layout of a full command, if any. It is cached because a command can be 64
    /// KiB long.
    mutable std::shared_ptr<const WrappedText> m_fullCommandLayoutCache;
};

} // namespace flotilla
