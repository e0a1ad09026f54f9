#include "gui/panels/events/story_view.h"

#include "gui/input/key_texts.h"
#include "gui/panels/events/story_delegate.h"
#include "gui/panels/events/story_model.h"
#include "gui/widgets/row_copier.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace flotilla {

StoryView::StoryView(StoryModel *model, QWidget *parent)
    : QTableView(parent), m_model(model), m_delegate(new StoryDelegate(model, this))
{
    setObjectName(QStringLiteral("storyView"));
    setAccessibleName(tr("Steps of the run, oldest first"));
    setAccessibleDescription(withKeys(tr("{key:Return} goes to a step. {key:Right} unfolds its "
                                         "events, and {key:Left} folds them.")));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setShowGrid(false);
    setTabKeyNavigation(false);
    horizontalHeader()->hide();
    horizontalHeader()->setStretchLastSection(true);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(1);
    QTableView::setModel(model);
    setItemDelegate(m_delegate);
    new RowCopier(this);
    connect(model, &StoryModel::changed, this, &StoryView::followCurrentStep);
    connect(model, &StoryModel::changed, this, &StoryView::selectCurrentStep);
    connect(model, &QAbstractItemModel::modelReset, this, [this] { m_followsCurrentStep = true; });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &StoryView::handleScrolled);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (selectionModel()->selectedRows().size() > 1)
            return; // Several rows are selected for copying.
        const StoryRow row = m_model->at(index.row());
        if (m_isUnfoldArrowPressed && row.isStep())
            setRowUnfolded(index, m_model->unfoldedRowCount(row.step) == 0);
        else
            activateRow(index);
    });
}

void StoryView::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    {
        const QScopedValueRollback itself(m_isAutoScrolling, true);
        verticalHeader()->setDefaultSectionSize(qRound(theme.readingSize() * 3.7));
    }
    followCurrentStep();
}

int StoryView::updateRowHeight(int row)
{
    const int height = m_delegate->heightOf(row, viewport()->width());
    setRowHeight(row, height);
    return height;
}

void StoryView::paintEvent(QPaintEvent *event)
{
    if (int row = rowAt(0); row >= 0)
        for (int y = rowViewportPosition(row); y < height() && row < m_model->rowCount(); ++row)
            y += updateRowHeight(row);
    QTableView::paintEvent(event);
}

void StoryView::resizeEvent(QResizeEvent *event)
{
    {
        const QScopedValueRollback itself(m_isAutoScrolling, true);
        QTableView::resizeEvent(event);
    }
    followCurrentStep();
}

/// Repaints, and scrolls to the model's current row if the view follows it. A list of search
/// results is not scrolled.
void StoryView::followCurrentStep()
{
    viewport()->update();
    if (m_followsCurrentStep && !m_model->hasText() && m_model->rowCount() > 0)
        scrollToRow(std::max(m_model->currentRow(), 0));
}

/// Moves the selection along with the highlighted row, so that Copy takes the row that the user
/// sees. A selection stays if it is visible: the keyboard cursor, or several rows.
void StoryView::selectCurrentStep()
{
    const int row = m_model->currentRow();
    if (std::exchange(m_highlightedRow, row) == row || row < 0 || m_delegate->showsFocusOutline())
        return;
    const QModelIndexList selected = selectionModel()->selectedRows();
    if (selected.size() != 1)
        return;
    const StoryRow current = m_model->at(row);
    const int last = row + (current.isStep() ? m_model->unfoldedRowCount(current.step) : 0);
    if (selected.front().row() < row || selected.front().row() > last)
        selectionModel()->select(m_model->index(row), QItemSelectionModel::ClearAndSelect);
}

/// Scrolls `row` into view. The rows above are measured first, so that their real heights do not
/// push `row` out of view later.
void StoryView::scrollToRow(int row)
{
    const QScopedValueRollback itself(m_isAutoScrolling, true);
    // Repeat once if a scroll bar appears, because the narrower viewport changes the row heights.
    for (int width = -1, tries = 2; tries > 0 && width != viewport()->width(); --tries) {
        width = viewport()->width();
        for (int above = row, room = viewport()->height(); above >= 0 && room > 0; --above)
            room -= updateRowHeight(above);
        updateGeometries();
        scrollTo(m_model->index(row));
    }
}

void StoryView::handleScrolled()
{
    if (m_isAutoScrolling || m_model->rowCount() == 0)
        return;
    const int row = std::max(m_model->currentRow(), 0);
    const int top = rowViewportPosition(row);
    m_followsCurrentStep = top + rowHeight(row) > 0 && top < viewport()->height();
}

/// Puts the keyboard cursor on the model's current row, if the view follows that row. This happens
/// when the user tabs into the view, or when the view has no cursor yet. Focus by mouse is left to
/// Qt.
void StoryView::focusInEvent(QFocusEvent *event)
{
    const bool isByKey =
        event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (m_followsCurrentStep && m_model->currentRow() >= 0
        && event->reason() != Qt::MouseFocusReason && (isByKey || !currentIndex().isValid()))
        setCurrentIndex(m_model->index(m_model->currentRow()));
    if (isByKey)
        m_delegate->setShowsFocusOutline(true);
    QTableView::focusInEvent(event);
}

void StoryView::keyPressEvent(QKeyEvent *event)
{
    m_delegate->setShowsFocusOutline(true);
    const QModelIndex index = currentIndex();
    const int key = index.isValid() ? event->key() : 0;
    if (key == Qt::Key_Return || key == Qt::Key_Enter)
        activateRow(index);
    else if (key == Qt::Key_Right || key == Qt::Key_Left)
        setRowUnfolded(index, key == Qt::Key_Right);
    // For Home and End, QTableView would only move within the current row.
    else if (key == Qt::Key_Home || key == Qt::Key_End)
        setCurrentIndex(m_model->index(key == Qt::Key_Home ? 0 : m_model->rowCount() - 1));
    else
        QTableView::keyPressEvent(event);
}

void StoryView::mousePressEvent(QMouseEvent *event)
{
    m_isUnfoldArrowPressed =
        event->position().x() >= viewport()->width() - m_delegate->unfoldClickAreaWidth();
    m_delegate->setShowsFocusOutline(false);
    QTableView::mousePressEvent(event);
}

void StoryView::activateRow(const QModelIndex &index)
{
    const StoryRow row = m_model->at(index.row());
    if (row.kind == StoryRow::Kind::Note)
        return;
    m_followsCurrentStep = true;
    Q_EMIT chosen(row);
}

void StoryView::setRowUnfolded(const QModelIndex &index, bool isUnfolded)
{
    if (m_model->at(index.row()).kind == StoryRow::Kind::Bookmark)
        return;
    const std::size_t step = m_model->at(index.row()).step;
    const int row = m_model->rowOf(step);
    setCurrentIndex(m_model->index(row));
    m_model->setUnfolded(step, isUnfolded);
    // Stop following the current step until handleScrolled() decides again. Unfolding can add a
    // scroll bar, and the resulting resize would scroll back to the current step.
    m_followsCurrentStep = false;
    scrollToRow(row + m_model->unfoldedRowCount(step));
    scrollToRow(row);
    handleScrolled();
}

} // namespace flotilla
