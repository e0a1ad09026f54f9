#include "gui/time/user_choice_watcher.h"

#include "gui/canvas/cut_tool.h"
#include "gui/dialogs/command_palette.h"

#include <QCoreApplication>
#include <QEvent>
#include <QMenu>
#include <QTimer>

namespace flotilla {

namespace {

bool isChoiceWidgetIn(const QObject *window, const QObject *object)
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

UserChoiceWatcher::UserChoiceWatcher(QWidget *window) : QObject(window)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool UserChoiceWatcher::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Hide) {
        handleChoiceClosed(watched);
    } else if (event->type() == QEvent::Show && isChoiceWidgetIn(parent(), watched)) {
        m_openChoices.insert(watched);
        connect(watched, &QObject::destroyed, this, &UserChoiceWatcher::handleChoiceClosed,
                Qt::UniqueConnection);
        Q_EMIT choosingChanged(true);
    }
    return false;
}

/// Handles a choice widget that was hidden or destroyed. The signal is deferred, because Qt hides a
/// menu before it triggers the command, and time must not advance in between.
void UserChoiceWatcher::handleChoiceClosed(QObject *choice)
{
    if (m_openChoices.remove(choice))
        QTimer::singleShot(0, this, [this] { Q_EMIT choosingChanged(!m_openChoices.isEmpty()); });
}

} // namespace flotilla
