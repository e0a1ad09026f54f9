#pragma once

namespace flotilla {

class MainWindow;

/// Passes each ReloadTarget of `window` to the web page's function onReloadTarget(source, page,
/// logs). Exists only in the build for browsers.
void reportReloadTargets(MainWindow &window);

} // namespace flotilla
