#include "gui/layout_repairs.h"

#include "gui/widgets/growing.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QDialog>
#include <QLineEdit>

#include <algorithm>

namespace flotilla {

namespace {

constexpr int kSpinBoxInset = 5; ///< Left border plus padding in pixels; must match window.qss.

} // namespace

LayoutRepairs::LayoutRepairs(QObject *parent) : QObject(parent)
{
    qApp->installEventFilter(this);
}

bool LayoutRepairs::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Show || event->spontaneous())
        return false;
    if (auto *dialog = qobject_cast<QDialog *>(watched); dialog && dialog->layout())
        growToText(dialog);
    if (auto *edit = qobject_cast<QLineEdit *>(watched);
        edit && qobject_cast<QAbstractSpinBox *>(edit->parent()))
        edit->setTextMargins(std::max(0, kSpinBoxInset - edit->x()), 0, 0, 0);
    return false;
}

} // namespace flotilla
