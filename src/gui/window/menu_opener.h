#pragma once

#include <QObject>

namespace flotilla {

/// Makes buttons, and widgets with the policy Qt::ActionsContextMenu, open their menus with
/// QMenu::popup(). Qt would use a nested event loop, which aborts the program in a browser.
///
/// Each widget is rewired when it is shown, so a button must have its menu by then.
class MenuOpener : public QObject {
public:
    explicit MenuOpener(QObject *parent);
};

} // namespace flotilla
