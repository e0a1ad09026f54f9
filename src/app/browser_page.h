#pragma once

namespace flotilla {

class MainWindow;

/// Shows `window` as the content of the web page, and connects it to the page's scripts, which are
/// in packaging/web. Exists only in the build for browsers.
void showInPage(MainWindow &window);

} // namespace flotilla
