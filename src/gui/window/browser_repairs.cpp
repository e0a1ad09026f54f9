#include "gui/window/browser_repairs.h"

#include "gui/base/application_events.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMouseEvent>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextEdit>

namespace flotilla {

namespace {

/// The name of a dynamic property that marks the item views whose model keepCellsCurrent() watches.
constexpr const char *kAreCellsWatchedProperty = "areCellsWatched";

template <typename Edit>
void deselectTextOf(Edit *edit)
{
    // setTextCursor() scrolls to the new cursor, so choose a position that is already visible.
    if (edit->textCursor().hasSelection())
        edit->setTextCursor(edit->cursorForPosition(edit->viewport()->rect().center()));
}

/// Clears the text selection in the widget `pressed` on a left press without Shift, so that Qt
/// cannot start to drag the selected text.
void preventTextDrag(QWidget *pressed, const QMouseEvent &press)
{
    if (press.button() != Qt::LeftButton || press.modifiers().testFlag(Qt::ShiftModifier))
        return;
    if (auto *label = qobject_cast<QLabel *>(pressed); label != nullptr && label->hasSelectedText())
        label->setSelection(0, 0);
    // Check the parent, because a text editor receives mouse events through its viewport.
    if (auto *rich = qobject_cast<QTextEdit *>(pressed->parent()))
        deselectTextOf(rich);
    if (auto *plain = qobject_cast<QPlainTextEdit *>(pressed->parent()))
        deselectTextOf(plain);
}

/// Focuses the first tab stop of `dialog` if it is a line edit, a combo box or a spin box.
void focusFirstField(QDialog *dialog)
{
    QWidget *first = dialog->nextInFocusChain();
    while (first != dialog
           && ((first->focusPolicy() & Qt::TabFocus) == 0 || !first->isVisibleTo(dialog)
               || !first->isEnabled()))
        first = first->nextInFocusChain();
    if (qobject_cast<QLineEdit *>(first) != nullptr || qobject_cast<QComboBox *>(first) != nullptr
        || qobject_cast<QAbstractSpinBox *>(first) != nullptr)
        first->setFocus(Qt::TabFocusReason);
}

/// Makes Qt discard its cached accessibility objects for the cells of `view` whenever rows are
/// inserted or removed, or the model is reset.
void keepCellsCurrent(QAbstractItemView *view)
{
    if (view->model() == nullptr || view->property(kAreCellsWatchedProperty).toBool())
        return;
    view->setProperty(kAreCellsWatchedProperty, true);
    const auto dropCells = [view] {
        QAccessibleTableModelChangeEvent reset(view, QAccessibleTableModelChangeEvent::ModelReset);
        QAccessibleInterface *accessible = QAccessible::queryAccessibleInterface(view);
        if (accessible != nullptr && accessible->tableInterface() != nullptr)
            accessible->tableInterface()->modelChange(&reset);
    };
    QObject::connect(view->model(), &QAbstractItemModel::rowsInserted, view, dropCells);
    QObject::connect(view->model(), &QAbstractItemModel::rowsRemoved, view, dropCells);
    QObject::connect(view->model(), &QAbstractItemModel::modelReset, view, dropCells);
}

void hidePasteItem(const QMenu &menu)
{
    if (auto *paste = menu.findChild<QAction *>(QStringLiteral("edit-paste")))
        paste->setVisible(false);
}

void repairForBrowser(QWidget *shown)
{
    if (qobject_cast<QScrollBar *>(shown) != nullptr
        || qobject_cast<QAbstractSpinBox *>(shown) != nullptr)
        shown->setContextMenuPolicy(Qt::PreventContextMenu);
    else if (auto *dialog = qobject_cast<QDialog *>(shown))
        focusFirstField(dialog);
    else if (auto *view = qobject_cast<QAbstractItemView *>(shown))
        keepCellsCurrent(view);
    else if (const auto *menu = qobject_cast<QMenu *>(shown))
        hidePasteItem(*menu);
}

} // namespace

BrowserRepairs::BrowserRepairs(QObject *parent) : QObject(parent)
{
    const ApplicationEvents *events = &ApplicationEvents::instance();
    connect(events, &ApplicationEvents::shown, this, repairForBrowser);
    connect(events, &ApplicationEvents::mousePressed, this, preventTextDrag);
}

} // namespace flotilla
