#include "gui/window_place.h"

#include "gui/docks.h"

#include <QDockWidget>
#include <QEvent>
#include <QLayout>
#include <QMainWindow>
#include <QScreen>
#include <QSettings>

#include <chrono>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kPlaceRest{400};

/// At the first start, where the screen has the room.
constexpr QSize kUsualSize(1440, 900);

QSize usualSize(const QScreen &screen)
{
    return kUsualSize.boundedTo(screen.availableSize() - QSize(40, 60)); // a frame around it
}

QString geometryKey()
{
    return QStringLiteral("geometry");
}

QString panelsKey()
{
    return QStringLiteral("state");
}

/// Panels that are closed only because the window is small.
QString foldedKey()
{
    return QStringLiteral("folded");
}

} // namespace

WindowPlace::WindowPlace(Docks *docks, QMainWindow *window)
    : QObject(window), m_docks(docks), m_window(window)
{
    m_rest.setSingleShot(true);
    m_rest.setInterval(kPlaceRest);
    connect(&m_rest, &QTimer::timeout, this, &WindowPlace::settle);
    window->resize(usualSize(*window->screen()));
    window->installEventFilter(this);
    for (QDockWidget *dock : window->findChildren<QDockWidget *>())
        dock->installEventFilter(this);
}

bool WindowPlace::eventFilter(QObject *watched, QEvent *event)
{
    const bool isLaidOut =
        event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest;
    if (isLaidOut && watched == m_window)
        QMetaObject::invokeMethod(this, &WindowPlace::fitScreen, Qt::QueuedConnection);
    switch (event->type()) {
    case QEvent::Move:
    case QEvent::Resize:
    case QEvent::Show:
    case QEvent::Hide:
    case QEvent::WindowStateChange:
        if (watched == m_window && event->type() == QEvent::Show && !m_hasSettled)
            QTimer::singleShot(0, this, [this] { m_kept = now(); }); // with its frame
        if (m_window->isVisible())
            m_rest.start();
        break;
    // What lies between two panels is the window itself.
    case QEvent::MouseButtonPress:
        m_pressed = m_window->saveState();
        break;
    case QEvent::MouseButtonRelease:
        m_hasDragged = m_hasDragged || m_window->saveState() != m_pressed;
        m_rest.start();
        break;
    default:
        break;
    }
    return QObject::eventFilter(watched, event);
}

WindowPlace::Kept WindowPlace::now() const
{
    return {m_window->saveGeometry(), m_docks->places()};
}

void WindowPlace::restorePanels()
{
    const QSettings settings;
    m_docks->setNarrow(false);
    m_docks->setCramped(false, false);
    m_window->restoreState(settings.value(panelsKey()).toByteArray());
    m_docks->unfold(settings.value(foldedKey()).toStringList());
}

void WindowPlace::restoreSize()
{
    m_window->layout()->activate(); // docks that are folded by now had made it grow
    m_window->resize(usualSize(*m_window->screen()));
    m_window->restoreGeometry(QSettings().value(geometryKey()).toByteArray());
    m_kept = now();
}

void WindowPlace::show()
{
    const bool isSmall = usualSize(*m_window->screen()) != kUsualSize;
    if (isSmall && !QSettings().contains(geometryKey()))
        m_window->showMaximized();
    else
        m_window->show();
}

void WindowPlace::fitScreen()
{
    const int room = m_window->screen()->availableSize().width();
    if (m_docks->isNarrow() && m_window->width() > std::max(room, m_window->minimumWidth()))
        m_window->resize(room, m_window->height()); // it was made for panels that have moved since
}

/// A first change of the window's size or place is the window system's.
void WindowPlace::settle()
{
    Kept current = now();
    if (!std::exchange(m_hasSettled, true) && current.geometry != m_kept.geometry)
        m_kept = std::move(current);
    else
        save();
}

void WindowPlace::save()
{
    m_rest.stop();
    if (m_isHeld)
        return;
    Kept current = now();
    QSettings settings;
    if (current.geometry != m_kept.geometry)
        settings.setValue(geometryKey(), current.geometry);
    const bool hasDragged = std::exchange(m_hasDragged, false);
    if (!m_docks->isNarrow() && (current.panels != m_kept.panels || hasDragged)) {
        settings.setValue(panelsKey(), m_window->saveState());
        settings.setValue(foldedKey(), m_docks->folded());
    }
    m_kept = std::move(current);
}

} // namespace flotilla
