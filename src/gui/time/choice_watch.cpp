#include "gui/time/choice_watch.h"

#include "gui/canvas/cut_tool.h"
#include "gui/dialogs/command_palette.h"

#include <QCoreApplication>
#include <QEvent>
#include <QMenu>
#include <QTimer>

namespace flotilla {

namespace {

bool isChoiceIn(const QObject *window, const QObject *object)
{
    if (qobject_cast<const QMenu *>(object) == nullptr
        && qobject_cast<const CutTool *>(object) == nullptr
        && qobject_cast<const CommandPalette *>(object) == nullptr
        && !object->property("holdsTime").toBool())
        return false;
    while (object != nullptr && object != window)
        object = object->parent();
    return object != nullptr;
}

} // namespace

ChoiceWatch::ChoiceWatch(QWidget *window) : QObject(window)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool ChoiceWatch::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Hide) {
        forget(watched);
    } else if (event->type() == QEvent::Show && isChoiceIn(parent(), watched)) {
        m_open.insert(watched);
        connect(watched, &QObject::destroyed, this, &ChoiceWatch::forget, Qt::UniqueConnection);
        Q_EMIT changed(true);
    }
    return false;
}

/// A menu is hidden before its command is triggered, and no time may pass in between.
void ChoiceWatch::forget(QObject *choice)
{
    if (m_open.remove(choice))
        QTimer::singleShot(0, this, [this] { Q_EMIT changed(!m_open.isEmpty()); });
}

} // namespace flotilla
