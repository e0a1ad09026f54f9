#include "gui/base/application_events.h"

#include <QCoreApplication>
#include <QFileOpenEvent>
#include <QKeyEvent>
#include <QUrl>
#include <QWidget>

#include <algorithm>

namespace flotilla {

ApplicationEvents::ApplicationEvents(QObject *application) : QObject(application)
{
    addFilter(EventStage::Signals, this);
    application->installEventFilter(this);
}

ApplicationEvents &ApplicationEvents::instance()
{
    static QPointer<ApplicationEvents> events;
    if (events.isNull())
        events = new ApplicationEvents(QCoreApplication::instance());
    return *events;
}

void ApplicationEvents::addFilter(EventStage stage, QObject *filter)
{
    m_filters.removeIf([](const Filter &each) { return each.object.isNull(); });
    const auto next = std::find_if(m_filters.cbegin(), m_filters.cend(),
                                   [stage](const Filter &each) { return each.stage >= stage; });
    m_filters.insert(next, {stage, filter});
}

bool ApplicationEvents::eventFilter(QObject *watched, QEvent *event)
{
    const QList<Filter> filters = m_filters; // A filter may cause others to be added or destroyed.
    for (const Filter &filter : filters) {
        if (filter.object == this)
            emitSignalFor(watched, *event);
        else if (filter.object && filter.object->eventFilter(watched, event))
            return true;
    }
    return false;
}

void ApplicationEvents::emitSignalFor(QObject *watched, const QEvent &event)
{
    // A shortcut replaces the key press, so look at the event that precedes both.
    if (event.type() == QEvent::ShortcutOverride) {
        m_wasPastePressed = static_cast<const QKeyEvent &>(event).matches(QKeySequence::Paste);
    } else if (event.type() == QEvent::KeyPress) {
        const int key = static_cast<const QKeyEvent &>(event).key();
        m_wasTabPressed = key == Qt::Key_Tab || key == Qt::Key_Backtab;
    } else if (event.type() == QEvent::MouseButtonPress && watched->isWidgetType()) {
        m_wasTabPressed = false;
        m_wasPastePressed = false;
        Q_EMIT mousePressed(static_cast<QWidget *>(watched),
                            static_cast<const QMouseEvent &>(event));
    } else if (event.type() == QEvent::Show && watched->isWidgetType()) {
        Q_EMIT shown(static_cast<QWidget *>(watched), event.spontaneous());
    } else if (event.type() == QEvent::Hide && watched->isWidgetType()) {
        Q_EMIT hidden(watched);
    } else if (event.type() == QEvent::FileOpen) {
        const auto &request = static_cast<const QFileOpenEvent &>(event);
        Q_EMIT fileOpenRequested(request.file().isEmpty()
                                     ? QString::fromLatin1(request.url().toEncoded())
                                     : request.file());
    }
}

} // namespace flotilla
