#include "gui/window/layout_repairs.h"

#include "gui/base/application_events.h"
#include "gui/widgets/growing.h"

#include <QAbstractSpinBox>
#include <QDialog>
#include <QLineEdit>

#include <algorithm>

namespace flotilla {

namespace {

constexpr int kSpinBoxInset = 5; ///< Left border plus padding in pixels; must match window.qss.

void repairLayoutOf(QWidget *shown, bool isSpontaneous)
{
    if (isSpontaneous)
        return;
    if (auto *dialog = qobject_cast<QDialog *>(shown); dialog && dialog->layout())
        growToText(dialog);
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
