#include "gui/time/user_choice_watcher.h"

#include "gui/base/application_events.h"

#include <QMenu>
#include <QTimer>

namespace flotilla {

namespace {

bool isChoiceWidgetIn(const QObject *window, const QObject *object)
{
    if (qobject_cast<const QMenu *>(object) == nullptr && !object->property("holdsTime").toBool())
        return false;
    while (object != nullptr && object != window)
        object = object->parent();
    return object != nullptr;
}

} // namespace

UserChoiceWatcher::UserChoiceWatcher(QWidget *window) : QObject(window)
{
    const ApplicationEvents *events = &ApplicationEvents::instance();
    connect(events, &ApplicationEvents::shown, this, &UserChoiceWatcher::handleWidgetShown);
    connect(events, &ApplicationEvents::hidden, this, &UserChoiceWatcher::handleChoiceClosed);
}

void UserChoiceWatcher::handleWidgetShown(const QWidget *widget)
{
    if (!isChoiceWidgetIn(parent(), widget))
        return;
    m_openChoices.insert(widget);
    connect(widget, &QObject::destroyed, this, &UserChoiceWatcher::handleChoiceClosed,
            Qt::UniqueConnection);
    Q_EMIT choosingChanged(true);
}

/// Handles a choice widget that was hidden or destroyed. The signal is deferred, because Qt hides a
/// menu before it triggers the command, and time must not advance in between.
void UserChoiceWatcher::handleChoiceClosed(QObject *choice)
{
    if (m_openChoices.remove(choice))
        QTimer::singleShot(0, this, [this] { Q_EMIT choosingChanged(!m_openChoices.isEmpty()); });
}

} // namespace flotilla
