#pragma once

#include "core/types.h"
#include "picture/theme.h"

#include <QCache>
#include <QStyledItemDelegate>
#include <QTextLayout>

#include <functional>
#include <utility>
#include <vector>

namespace flotilla {

/// One part of a row: a text, a term number on the term's colour, or a custom-drawn symbol. Widths
/// are multiples of the font size.
struct RowPart {
    enum class Ink { Plain, Quiet, Accent, Alarm };

    QString text = {};
    Ink ink = Ink::Plain;
    bool isBold = false;
    qreal minWidthEm = 0;
    /// The maximum width of the part, unless `minWidthEm` is larger. Neither limit applies to the
    /// last part of a line, which takes all the remaining space.
    qreal maxWidthEm = 100;
    Term term = {}; ///< The term to draw instead of `text`; 0 to draw the text.
    /// Draws a symbol instead of the text or the term, if set.
    std::function<void(QPainter &, const QRectF &, const Theme &)> sign = {};
};

/// The content of one row of a list. Each line consists of parts, from left to right.
struct Row {
    std::vector<RowPart> firstLine;
    std::vector<RowPart> secondLine = {}; ///< Drawn below the first line.
    bool isFaint = false;
    /// Extra lines below the second line, with one part each. Only RowDelegate::Lines::Two makes
    /// room for them.
    std::vector<RowPart> further = {};
};

/// Paints the rows of a list as lines of texts, terms and symbols. A callback supplies the content
/// of each row.
class RowDelegate : public QStyledItemDelegate {
public:
    /// A function that returns the content of the row at `index`.
    using RowBuilder = std::function<Row(const QModelIndex &index)>;
    /// The number of lines per row. With Two, the lines of Row::further are added. With Wrapped,
    /// the last part of the first line wraps, and the view must size its rows with heightOf().
    enum class Lines { One, Two, Wrapped };

    RowDelegate(Lines lines, RowBuilder buildRow, QObject *parent);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Returns the height of the row at `index` when it is wrapped to `width`. Both are in pixels.
    [[nodiscard]] int heightOf(const QModelIndex &index, int width) const;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option,
                                 const QModelIndex &index) const override;
    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &index) const override;

private:
    [[nodiscard]] qreal lineHeight() const;
    [[nodiscard]] QFont fontOf(const RowPart &part) const;
    [[nodiscard]] qreal textWidthOf(const RowPart &part) const;
    [[nodiscard]] qreal partWidthOf(const RowPart &part) const;
    [[nodiscard]] const QTextLayout &wrappedLayout(const RowPart &part, qreal width) const;
    void paintLine(QPainter &painter, QRectF room, const std::vector<RowPart> &parts) const;

    Lines m_lineMode;
    RowBuilder m_buildRow;
    Theme m_theme;
    /// The recently wrapped texts. The key is the text and the width in eighths of a pixel.
    mutable QCache<std::pair<QString, int>, QTextLayout> m_wrappedLayoutCache{256};
    mutable QCache<std::pair<QString, QFont>, qreal> m_textWidthCache{512};
};

} // namespace flotilla
