#pragma once

#include <QByteArray>
#include <QObject>
#include <QStringList>
#include <QTimer>

class QMainWindow;

namespace flotilla {

class Docks;

/// Keeps the window's place, size and panels in the settings for the next start.
///
/// They are saved shortly after the user has changed them, and only then. So with several windows open, the last
/// change counts, and a window that is merely closed undoes nothing.
class WindowPlace : public QObject {
    Q_OBJECT

public:
    /// The window's child.
    WindowPlace(Docks *docks, QMainWindow *window);

    /// Opens and places the panels as they were left. Before restoreSize(), so that they are folded if the
    /// window is small.
    void restorePanels();
    void restoreSize();
    /// Shows the window as it was left; at the first start on a small screen it fills the screen.
    void show();
    /// Saves what is not saved yet. To be called when the window closes.
    void save();
    /// While it is held, changes are not the user's and are not saved.
    void setHeld(bool isHeld) { m_isHeld = isHeld; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Kept {
        QByteArray geometry;
        QStringList
            panels; ///< their places without their sizes, which also change with what they show
    };
    [[nodiscard]] Kept now() const;
    void fitScreen();
    void settle();

    Docks *m_docks;
    QMainWindow *m_window;
    Kept m_kept;
    QTimer m_rest;             ///< runs for a moment after each change
    bool m_hasSettled = false; ///< the window system has put the window in its place
    QByteArray m_pressed;      ///< the panels when the mouse was pressed
    bool m_hasDragged = false; ///< a panel, or the line between two of them
    bool m_isHeld = false;
};

} // namespace flotilla
