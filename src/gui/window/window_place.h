#pragma once

#include <QByteArray>
#include <QObject>
#include <QTimer>

class QMainWindow;

namespace flotilla {

class Commands;
class SidePanel;
class WindowFrame;

/// Saves the window's position, size and side panel in the settings, and restores them at the next
/// start.
///
/// A value is saved only when it has been changed or chosen in this window. So with several windows
/// open, the last change wins, and merely closing a window overwrites nothing.
class WindowPlace : public QObject {
    Q_OBJECT

public:
    /// Restores the saved state of `window`, which becomes the parent.
    WindowPlace(Commands *commands, SidePanel *side, WindowFrame *frame, QMainWindow *window);

    /// Shows the window with its saved geometry. If none is saved and the screen is small, the
    /// window is maximized.
    void show();
    /// Saves the geometry now if it has changed, unless setHeld() has suspended saving. Call this
    /// when the window closes.
    void save();
    /// Suspends the saving of the geometry and of the chosen panel while `isHeld` is true. Use it
    /// while the program changes them itself, as in a presentation.
    void setHeld(bool isHeld) { m_isSavingSuspended = isHeld; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void updateMinimumSize();
    void handleGeometrySettled();

    QMainWindow *m_window;
    /// The initial or last saved geometry. Only a geometry that differs from it is saved.
    QByteArray m_baselineGeometry;
    /// Restarted by each change of the geometry, so that saving waits until the changes stop.
    QTimer m_settleTimer;
    /// True once the window system has finished placing the new window.
    bool m_isInitialPlacementDone = false;
    bool m_isSavingSuspended = false;
    bool m_keepsReadableSize = false; ///< Set by show(), except in a browser.
};

} // namespace flotilla
