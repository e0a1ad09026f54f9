#include "gui/panels/events/story_delegate.h"

#include "gui/base/words.h"
#include "gui/panels/events/story_model.h"
#include "picture/paragraph.h"

#include <QAbstractItemView>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

namespace flotilla {

namespace {

// These lengths are multiples of Theme::readingSize().
constexpr qreal kStoryMargin = 0.5;  ///< Outside the current step's background.
constexpr qreal kStoryPadding = 0.5; ///< Inside the current step's background.
constexpr qreal kStoryTermBarWidth = 0.25;
constexpr qreal kStoryArrowWidth = 2.1;

constexpr qreal kFutureRowOpacity = 0.45;

/// Breaks the text of `layout` into lines of at most `width` pixels, and returns their height.
qreal wrapStoryText(QTextLayout &layout, qreal width)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setTextDirection(Qt::LeftToRight);
    layout.setTextOption(option);
    layout.setCacheEnabled(true);
    qreal height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, height});
        height += std::ceil(line.height() * 1.08);
    }
    layout.endLayout();
    return height;
}

bool showsTimestamp(const StoryRow &row)
{
    return row.isStep() || row.kind == StoryRow::Kind::Bookmark;
}

/// Paints a bookmark's flag, like the one on the timeline. The flag's pole is drawn at the left
/// edge of `pole`, where a step's row has the bar in its term's colour.
void paintStoryBookmarkFlag(QPainter &painter, const QRectF &pole, const Theme &theme)
{
    const qreal em = theme.readingSize();
    painter.fillRect(QRectF(pole.topLeft(), QSizeF(em * 0.12, pole.height())), theme.ink);
    const std::array corners{pole.topLeft(), pole.topLeft() + QPointF(em * 0.7, em * 0.35),
                             pole.topLeft() + QPointF(0, em * 0.7)};
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.ink);
    painter.drawConvexPolygon(corners.data(), static_cast<int>(corners.size()));
}

} // namespace

StoryDelegate::StoryDelegate(const StoryModel *model, QObject *parent)
    : QStyledItemDelegate(parent), m_model(model)
{
}

qreal StoryDelegate::drawWrapped(QPainter *painter, const QString &text, const QFont &font,
                                 const QColor &ink, const QRectF &room) const
{
    if (text.isEmpty())
        return 0;
    const std::pair key(drawnPartOf(text), font);
    std::unique_ptr<WrappedText> wrapped(m_wrappedTexts.take(key));
    if (!wrapped || wrapped->width != room.width()) {
        wrapped = std::make_unique<WrappedText>();
        wrapped->layout.setText(key.first);
        wrapped->layout.setFont(font);
        wrapped->width = room.width();
        wrapped->height = wrapStoryText(wrapped->layout, room.width());
    }
    if (painter != nullptr) {
        painter->setPen(ink);
        wrapped->layout.draw(painter, room.topLeft());
    }
    const qreal height = wrapped->height;
    m_wrappedTexts.insert(key, wrapped.release());
    return height;
}

QFont StoryDelegate::smallFont() const
{
    return m_theme.font(m_theme.readingSize() * 0.92);
}

int StoryDelegate::unfoldClickAreaWidth() const
{
    return qRound(m_theme.readingSize() * kStoryArrowWidth);
}

qreal StoryDelegate::termBarLeft(const StoryRow &row) const
{
    return m_theme.readingSize() * (kStoryMargin + kStoryPadding + 0.45)
           + std::ceil(QFontMetricsF(smallFont()).horizontalAdvance(u'0')
                       * (static_cast<qreal>(clockWords(row.at).size()) - 0.5));
}

int StoryDelegate::heightOf(int row, int width) const
{
    return qRound(drawRowTexts(nullptr, m_model->at(row), QRectF(0, 0, width, 0)));
}

qreal StoryDelegate::drawRowTexts(QPainter *painter, const StoryRow &row, const QRectF &rect) const
{
    const qreal em = m_theme.readingSize();
    const qreal above = showsTimestamp(row) ? std::round(em * kStoryPadding) : 0;
    QRectF room = rect.adjusted(termBarLeft(row) + em * (kStoryTermBarWidth + 0.6), above,
                                -unfoldClickAreaWidth(), 0);
    if (!showsTimestamp(row))
        return drawWrapped(painter, row.title, smallFont(), m_theme.quiet,
                           room.adjusted(em * 0.6, 0, em, 0))
               + em * 0.35;
    const bool isStrong = row.kind != StoryRow::Kind::Step
                          || (!m_model->isInFuture(row.step) && m_model->isInFuture(row.step + 1));
    qreal height =
        drawWrapped(painter, row.title, m_theme.font(em * 1.08, isStrong),
                    row.kind == StoryRow::Kind::Violation ? m_theme.alarm : m_theme.ink, room);
    // The reason is drawn lower than the unfold arrow, so it can be wider than the title.
    room.adjust(0, height + 1, em * 1.2, 0);
    height += drawWrapped(painter, row.reason, smallFont(), m_theme.quiet, room);
    return height + 2 * above + 1;
}

/// Paints this row's part of the rounded background behind StoryModel::currentRow(). A step shares
/// that background with its unfolded events.
void StoryDelegate::paintCurrentStepBackground(QPainter &painter, const QRectF &rect,
                                               const QModelIndex &index) const
{
    const int first = m_model->currentRow();
    if (first < 0)
        return;
    const StoryRow current = m_model->at(first);
    const int last = first + (current.isStep() ? m_model->unfoldedRowCount(current.step) : 0);
    if (index.row() < first || index.row() > last)
        return;
    const qreal margin = m_theme.readingSize() * kStoryMargin;
    painter.setPen(m_theme.spellsOut ? QPen(m_theme.ink, 1) : QPen(Qt::NoPen));
    painter.setBrush(translucent(m_theme.accent, m_theme.isDark ? 0.16F : 0.12F));
    painter.drawRoundedRect(rect.adjusted(margin, index.row() == first ? 0.5 : -2 * margin, -margin,
                                          index.row() == last ? -0.5 : 2 * margin),
                            margin, margin);
}

void StoryDelegate::paintUnfoldArrow(QPainter &painter, QPointF centre, bool isUnfolded) const
{
    const qreal size = m_theme.readingSize() * 0.27;
    const QPointF along = isUnfolded ? QPointF(0, size) : QPointF(size, 0);
    const QPointF across(along.y(), along.x());
    const std::array corners{centre + along * 0.8, centre - along * 0.6 + across,
                             centre - along * 0.6 - across};
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.quiet);
    painter.drawConvexPolygon(corners.data(), static_cast<int>(corners.size()));
}

void StoryDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const qreal em = m_theme.readingSize();
    const StoryRow row = m_model->at(index.row());
    const QRectF rect = option.rect;
    painter->save();
    painter->setClipRect(rect, Qt::IntersectClip);
    painter->setRenderHint(QPainter::Antialiasing);
    // A single selected row is only the keyboard cursor, so it is not shaded. Several rows are
    // selected for copying, so they are shaded.
    if (const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
        view != nullptr && option.state.testFlag(QStyle::State_Selected)) {
        const QItemSelection selected = view->selectionModel()->selection();
        if (selected.size() > 1 || selected.front().height() > 1)
            painter->fillRect(rect, translucent(m_theme.quiet, 0.18F));
    }
    paintCurrentStepBackground(*painter, rect, index);
    if (m_showsFocusOutline && option.state.testFlag(QStyle::State_HasFocus)) {
        const qreal margin = em * kStoryMargin;
        painter->setPen(QPen(m_theme.accent, 1.5));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(rect.adjusted(margin, 1, -margin, -1), margin, margin);
    }
    if (m_model->isInFuture(row))
        painter->setOpacity(kFutureRowOpacity);
    drawRowTexts(painter, row, rect);
    if (showsTimestamp(row)) {
        const qreal padding = std::round(em * kStoryPadding);
        const QFontMetricsF title(m_theme.font(em * 1.08));
        painter->setFont(smallFont());
        painter->setPen(m_theme.quiet);
        painter->drawText(QPointF(rect.left() + em * (kStoryMargin + kStoryPadding),
                                  rect.top() + padding + title.ascent()),
                          clockWords(row.at));
        const QRectF bar(std::round(rect.left() + termBarLeft(row)), rect.top() + padding,
                         std::round(em * kStoryTermBarWidth), rect.height() - 2 * padding - 1);
        if (row.isStep()) {
            painter->fillRect(bar,
                              row.term == Term{} ? m_theme.thin : m_theme.termColour(row.term));
            paintUnfoldArrow(
                *painter,
                {rect.right() - unfoldClickAreaWidth() * 0.62, bar.top() + title.height() / 2},
                m_model->unfoldedRowCount(row.step) > 0);
        } else {
            paintStoryBookmarkFlag(*painter, bar, m_theme);
        }
    }
    painter->restore();
}

} // namespace flotilla
