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

/// A piece of a row: a text, a term on its colour, or a sign that is drawn. Widths are in sizes of type.
struct RowPart {
    enum class Ink { Plain, Quiet, Accent, Alarm };

    QString text = {};
    Ink ink = Ink::Plain;
    bool isBold = false;
    qreal minWidthEm = 0;
    qreal maxWidthEm = 100; ///< the last part of a line takes all the room that is left
    Term term = {};         ///< 0: the text
    std::function<void(QPainter &, const QRectF &, const Theme &)> sign = {}; ///< in place of both
};

/// What a row of a list shows, from left to right.
struct Row {
    std::vector<RowPart> firstLine;
    std::vector<RowPart> secondLine = {}; ///< below
    bool isFaint = false;
    std::vector<RowPart> further = {}; ///< With Lines::Two, each part adds a line below the second.
};

/// Paints the rows of all lists that are not drawings: one line or two of texts, terms and signs.
class RowDelegate : public QStyledItemDelegate {
public:
    /// Returns what a row shows.
    using RowBuilder = std::function<Row(const QModelIndex &index)>;
    /// Wrapped: the last part of the first line takes as many lines as it needs.
    enum class Lines { One, Two, Wrapped };

    RowDelegate(Lines lines, RowBuilder buildRow, QObject *parent);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Returns the height of a wrapped row that is so many pixels wide.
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
    mutable QCache<std::pair<QString, int>, QTextLayout> m_wrappedLayoutCache{
        256}; ///< by text and width
    mutable QCache<std::pair<QString, QFont>, qreal> m_textWidthCache{512};
};

} // namespace flotilla
