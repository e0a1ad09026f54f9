#include "app/browser_page.h"

#include "app/browser_font.h"
#include "gui/base/clipboard.h"
#include "gui/main_window.h"
#include "gui/window/browser_repairs.h"
#include "gui/window/reload_tracker.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QPointer>

#include <emscripten/bind.h>

#include <string>

namespace flotilla {

namespace {

/// Returns the window to which the page's calls go.
QPointer<MainWindow> &windowOfPage()
{
    static QPointer<MainWindow> window;
    return window;
}

/// Asks the browser for full screen, or to leave it, whenever the command's state changes.
void forwardFullScreenRequests(QAction *fullScreen)
{
    // The connection is queued, so that only the last of several changes in one event counts.
    QObject::connect(
        fullScreen, &QAction::toggled, fullScreen,
        [fullScreen] {
            emscripten::val::module_property("onFullScreenWanted")(fullScreen->isChecked());
        },
        Qt::QueuedConnection);
}

/// Called by the page when the browser has entered or left its full screen.
void noteFullScreen(bool isFull)
{
    Commands &commands = windowOfPage()->commands();
    if (!isFull)
        commands[CommandId::Present]->setChecked(false);
    commands[CommandId::FullScreen]->setChecked(isFull);
}

/// Called by the page when the browser has refused full screen. Returns true if a presentation
/// continues in the tab.
bool noteFullScreenRefused()
{
    Commands &commands = windowOfPage()->commands();
    commands[CommandId::FullScreen]->setChecked(false);
    return commands[CommandId::Present]->isChecked();
}

std::string copiedText()
{
    return QGuiApplication::clipboard()->text().toStdString();
}

void finishCopy(bool isAccepted)
{
    Clipboard::instance().finishCopy(isAccepted);
}

} // namespace

void showInPage(MainWindow &window)
{
    windowOfPage() = &window;
    // The page surrounds the window, so the window needs no frame of its own. It also has to stay
    // behind its dialogs, since nothing could bring those to the front again.
    window.setWindowFlag(Qt::FramelessWindowHint);
    window.setWindowFlag(Qt::WindowStaysOnBottomHint);
    new BrowserRepairs(&window);
    Clipboard::instance().setInBrowser(true);
    forwardFullScreenRequests(window.commands()[CommandId::FullScreen]);
    loadWholeFontOnDemand(window.appearance());
    QObject::connect(window.trackReloadTarget(), &ReloadTracker::changed, &window,
                     [](const ReloadTarget &target, bool hasRun) {
                         emscripten::val::module_property("onReloadTarget")(
                             target.toText().toStdString(), hasRun);
                     });
    window.showMaximized();
}

EMSCRIPTEN_BINDINGS(flotilla_page)
{
    emscripten::function("noteFullScreen", &noteFullScreen);
    emscripten::function("noteFullScreenRefused", &noteFullScreenRefused);
    emscripten::function("copiedText", &copiedText);
    emscripten::function("finishCopy", &finishCopy);
}

} // namespace flotilla
