#include "gui/window/window_place.h"

#include "gui/input/command_table.h"
#include "gui/window/side_panel.h"
#include "gui/window/window_frame.h"

#include <QEvent>
#include <QMainWindow>
#include <QScreen>
#include <QSettings>

#include <chrono>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kGeometrySettleDelay{400};

/// The window's size at the first start, if the screen is large enough.
constexpr QSize kDefaultWindowSize(1440, 900);

QSize defaultWindowSize(const QScreen &screen)
{
    // Leave room for the window frame.
    return kDefaultWindowSize.boundedTo(screen.availableSize() - QSize(40, 60));
}

constexpr QLatin1StringView kGeometryKey("geometry");
/// The value is the name of the command that shows the chosen panel, or "" if no panel is chosen.
constexpr QLatin1StringView kSidePanelKey("sidePanel");
constexpr QLatin1StringView kSideWidthKey("sideWidth");

} // namespace

WindowPlace::WindowPlace(Commands *commands, SidePanel *side, WindowFrame *frame,
                         QMainWindow *window)
    : QObject(window), m_window(window)
{
    m_settleTimer.setSingleShot(true);
    m_settleTimer.setInterval(kGeometrySettleDelay);
    connect(&m_settleTimer, &QTimer::timeout, this, &WindowPlace::handleGeometrySettled);
    window->installEventFilter(this);
    const QSettings settings;
    window->resize(defaultWindowSize(*window->screen()));
    window->restoreGeometry(settings.value(kGeometryKey).toByteArray());
    m_baselineGeometry = window->saveGeometry();
    frame->setChosenSideWidth(settings.value(kSideWidthKey).toInt());
    const QVariant name = settings.value(kSidePanelKey);
    if (name.isValid() && name.toString().isEmpty())
        side->choose(std::nullopt);
    if (const CommandSpec *spec = commandNamedOrReplacement(name.toString()))
        side->choose(spec->command);
    connect(side, &SidePanel::panelChosen, this, [this, side, commands] {
        const std::optional<CommandId> chosen = side->chosenPanel();
        if (!m_isSavingSuspended)
            QSettings().setValue(kSidePanelKey,
                                 chosen ? (*commands)[*chosen]->objectName() : QStringLiteral(""));
    });
    const auto saveWidth = [frame] {
        QSettings().setValue(kSideWidthKey, frame->chosenSideWidth());
    };
    connect(frame, &WindowFrame::sideWidthChosen, this, saveWidth);
    commands->when(CommandId::ResetLayout, this, [=] {
        frame->setChosenSideWidth(0);
        saveWidth();
        side->choose(CommandId::ShowFeed);
        (*commands)[CommandId::ShowSpacetime]->setChecked(false);
    });
}

bool WindowPlace::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Show && !m_isInitialPlacementDone)
        QTimer::singleShot(0, this,
                           // Read the geometry after the window has got its frame.
                           [this] { m_baselineGeometry = m_window->saveGeometry(); });
    if (type == QEvent::Resize && m_keepsReadableSize)
        QTimer::singleShot(0, this, &WindowPlace::updateMinimumSize);
    const bool isChange = type == QEvent::Move || type == QEvent::Resize || type == QEvent::Show
                          || type == QEvent::WindowStateChange;
    if (isChange && m_window->isVisible())
        m_settleTimer.start();
    return QObject::eventFilter(watched, event);
}

/// Keeps the window large enough to read the stage. It may be narrow or low, but not both, so each
/// limit depends on the other dimension.
void WindowPlace::updateMinimumSize()
{
    constexpr QSize kNarrow(360, 640);
    constexpr QSize kSmall(640, 500);
    constexpr QSize kLow(900, 400);
    std::optional<QSize> least;
    for (const QSize readable : {kNarrow, kSmall, kLow})
        if (m_window->width() >= readable.width() && m_window->height() >= readable.height())
            least = least.value_or(readable).boundedTo(readable);
    m_window->setMinimumSize(
        least.value_or(kSmall).boundedTo(defaultWindowSize(*m_window->screen())));
}

void WindowPlace::show()
{
#ifndef Q_OS_WASM // A browser decides the size of its page.
    m_keepsReadableSize = true;
    updateMinimumSize();
#endif
    const bool isSmall = defaultWindowSize(*m_window->screen()) != kDefaultWindowSize;
    if (isSmall && !QSettings().contains(kGeometryKey))
        m_window->showMaximized();
    else
        m_window->show();
}

/// Saves the geometry once it has stopped changing. The first call only records the geometry for
/// later comparison. That first geometry comes from the window system placing the new window, not
/// from the user.
void WindowPlace::handleGeometrySettled()
{
    if (std::exchange(m_isInitialPlacementDone, true))
        save();
    else
        m_baselineGeometry = m_window->saveGeometry();
}

void WindowPlace::save()
{
    m_settleTimer.stop();
    const QByteArray geometry = m_window->saveGeometry();
    if (!m_isSavingSuspended && std::exchange(m_baselineGeometry, geometry) != geometry)
        QSettings().setValue(kGeometryKey, geometry);
}

} // namespace flotilla
