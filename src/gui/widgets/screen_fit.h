#pragma once

class QWidget;

namespace flotilla {

/// Makes `window`, a dialog or another secondary window, as tall as its text needs, and keeps it
/// within its screen. If the screen is too narrow, labels and the rows of forms wrap. Content that
/// still does not fit scrolls, above the dialog's buttons and its label named "advice".
void fitToScreen(QWidget *window);

} // namespace flotilla
