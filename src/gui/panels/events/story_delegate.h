#pragma once

#include "picture/theme.h"

#include <QCache>
#include <QStyledItemDelegate>
#include <QTextLayout>

#include <utility>

namespace flotilla {

class StoryModel;
struct StoryRow;

/// Paints the rows of a StoryModel. A step's row shows its time, a bar in the colour of its term,
/// its caption, and an arrow that unfolds the step's events into the rows below.
class StoryDelegate : public QStyledItemDelegate {
public:
    StoryDelegate(const StoryModel *model, QObject *parent);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Sets whether the row that has the focus is outlined, which keyboard users need.
    void setShowsFocusOutline(bool shows) { m_showsFocusOutline = shows; }
    [[nodiscard]] bool showsFocusOutline() const { return m_showsFocusOutline; }
    /// Returns the height of `row` in pixels when the view is `width` pixels wide.
    [[nodiscard]] int heightOf(int row, int width) const;
    /// Returns the width in pixels of the area at the right end of a step's row where a click folds
    /// or unfolds the step.
    [[nodiscard]] int unfoldClickAreaWidth() const;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    /// A text that is broken into lines for `width`. Both lengths are in pixels.
    struct WrappedText {
        QTextLayout layout;
        qreal width = 0;
        qreal height = 0;
    };

    /// Draws `text` wrapped to the width of `room`, and returns its height. If `painter` is null,
    /// it only measures the text. A huge text is cut off; see drawnPartOf().
    qreal drawWrapped(QPainter *painter, const QString &text, const QFont &font, const QColor &ink,
                      const QRectF &room) const;
    [[nodiscard]] QFont smallFont() const;
    /// Returns the distance in pixels from the row's left edge to the bar that shows the term's
    /// colour.
    [[nodiscard]] qreal termBarLeft(const StoryRow &row) const;
    /// Draws the title and reason of `row`, and returns their height including padding. If
    /// `painter` is null, it only measures them.
    qreal drawRowTexts(QPainter *painter, const StoryRow &row, const QRectF &rect) const;
    void paintCurrentStepBackground(QPainter &painter, const QRectF &rect,
                                    const QModelIndex &index) const;
    void paintUnfoldArrow(QPainter &painter, QPointF centre, bool isUnfolded) const;

    const StoryModel *m_model;
    Theme m_theme;
    /// Shaping is slow, and a row is measured again each time before it is painted.
    mutable QCache<std::pair<QString, QFont>, WrappedText> m_wrappedTexts{256};
    bool m_showsFocusOutline = false;
};

} // namespace flotilla
