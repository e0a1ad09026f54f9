#include "app/browser_reload.h"

#include "gui/main_window.h"
#include "gui/window/reload_tracker.h"

#include <emscripten/val.h>

namespace flotilla {

void reportReloadTargets(MainWindow &window)
{
    QObject::connect(window.trackReloadTarget(), &ReloadTracker::changed, &window,
                     [](const ReloadTarget &target) {
                         emscripten::val::module_property("onReloadTarget")(
                             target.source.toStdString(), static_cast<int>(target.page),
                             target.logsLink.toStdString());
                     });
}

} // namespace flotilla
