#include "gui/window/layout_repairs.h"

#include "gui/base/application_events.h"
#include "gui/widgets/growing.h"

#include <QAbstractSpinBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QScreen>

#include <algorithm>

namespace flotilla {

namespace {

constexpr int kSpinBoxInset = 5; ///< Left border plus padding in pixels; must match window.qss.

void narrowToScreen(QDialog *dialog)
{
    constexpr int kFramePixels = 8;
    const int most = dialog->screen()->availableSize().width() - 2 * kFramePixels;
    if (dialog->width() <= most)
        return;
    for (QLabel *label : dialog->findChildren<QLabel *>())
        label->setWordWrap(true);
    for (QComboBox *box : dialog->findChildren<QComboBox *>())
        box->setMinimumWidth(1); // By default, a combo box is at least as wide as its longest item.
    dialog->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    dialog->setMinimumWidth(0);
    dialog->setMaximumHeight(QWIDGETSIZE_MAX);
    dialog->resize(most, dialog->height());
}

void repairLayoutOf(QWidget *shown, bool isSpontaneous)
{
    if (isSpontaneous)
        return;
    if (auto *dialog = qobject_cast<QDialog *>(shown); dialog && dialog->layout()) {
        narrowToScreen(dialog);
        growToText(dialog);
    }
    if (auto *edit = qobject_cast<QLineEdit *>(shown);
        edit && qobject_cast<QAbstractSpinBox *>(edit->parent()))
        edit->setTextMargins(std::max(0, kSpinBoxInset - edit->x()), 0, 0, 0);
}

} // namespace

LayoutRepairs::LayoutRepairs(QObject *parent) : QObject(parent)
{
    connect(&ApplicationEvents::instance(), &ApplicationEvents::shown, this, repairLayoutOf);
}

} // namespace flotilla
