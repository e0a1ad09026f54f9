#pragma once

#include <QObject>

namespace flotilla {

/// Opens the menus of buttons, and the context menus of Qt::ActionsContextMenu, with QMenu::popup().
/// Qt would open them in a nested event loop, which ends the program in a browser.
///
/// A widget is taken over when it is shown, so a button must have its menu by then.
class MenuOpener : public QObject {
public:
    explicit MenuOpener(QObject *parent);
};

} // namespace flotilla
