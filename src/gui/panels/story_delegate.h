#pragma once

#include "picture/theme.h"

#include <QStyledItemDelegate>

namespace flotilla {

class StoryModel;
struct StoryRow;

/// Paints a step as its time, a bar in the colour of its term, its caption and an arrow that unfolds
/// it; and its events below it.
class StoryDelegate : public QStyledItemDelegate {
public:
    StoryDelegate(const StoryModel *model, QObject *parent);

    void setTheme(const Theme &theme) { m_theme = theme; }
    /// Outlines the row that has the focus, for a user of the keyboard.
    void setShowsFocusOutline(bool shows) { m_showsFocusOutline = shows; }
    /// Returns the height of a row that is so many pixels wide.
    [[nodiscard]] int heightOf(int row, int width) const;
    /// Returns the width at the end of a step's row in which a click unfolds it, in pixels.
    [[nodiscard]] int unfoldClickAreaWidth() const;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    [[nodiscard]] QFont smallFont() const;
    /// Returns the left edge of the bar.
    [[nodiscard]] qreal termBarLeft(const StoryRow &row) const;
    /// Returns the height of a row's texts, with the space around them. painter: null to measure only.
    qreal drawRowTexts(QPainter *painter, const StoryRow &row, const QRectF &rect) const;
    void paintCurrentStepBackground(QPainter &painter, const QRectF &rect,
                                    const QModelIndex &index) const;
    void paintUnfoldArrow(QPainter &painter, QPointF centre, bool isUnfolded) const;

    const StoryModel *m_model;
    Theme m_theme;
    bool m_showsFocusOutline = false;
};

} // namespace flotilla
