#pragma once

namespace flotilla {

class MainWindow;

/// Calls the web page's function onReloadTarget(source, page, logs) whenever the ReloadTarget of
/// `window` changes. Exists only in the build for browsers.
void reportReloadTargets(MainWindow &window);

} // namespace flotilla
