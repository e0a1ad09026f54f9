#pragma once

#include <QByteArray>
#include <QObject>
#include <QTimer>

class QMainWindow;

namespace flotilla {

class Commands;
class SidePanel;
class WindowFrame;

/// Keeps the window's place, size and side panel in the settings for the next start.
///
/// They are saved shortly after the user has changed them, and only then. So with several windows open, the last
/// change counts, and a window that is merely closed undoes nothing.
class WindowPlace : public QObject {
    Q_OBJECT

public:
    /// The window's child. Restores what was saved.
    WindowPlace(Commands *commands, SidePanel *side, WindowFrame *frame, QMainWindow *window);

    /// Shows the window as it was left; at the first start on a small screen it fills the screen.
    void show();
    /// Saves what is not saved yet. To be called when the window closes.
    void save();
    /// While it is held, changes are not the user's and are not saved.
    void setHeld(bool isHeld) { m_isSavingSuspended = isHeld; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void handleGeometrySettled();

    QMainWindow *m_window;
    QByteArray m_baselineGeometry;         ///< the geometry that needs no saving
    QTimer m_settleTimer;                  ///< runs for a moment after each change
    bool m_isInitialPlacementDone = false; ///< the window system has put the window in its place
    bool m_isSavingSuspended = false;
};

} // namespace flotilla
