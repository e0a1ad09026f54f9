#pragma once

#include <QList>
#include <QObject>
#include <QPointer>

class QMouseEvent;
class QWidget;

namespace flotilla {

/// The stages through which each event of the application passes, in their order.
enum class EventStage {
    /// Holds input back while the session catches up. It is first, so that the later stages see an
    /// input only when it takes effect.
    Queue,
    /// Turns touches into gestures.
    Touch,
    /// Forwards the text of input methods to the command field.
    Typing,
    /// Emits the signals of ApplicationEvents. It precedes Keys, which consumes some key presses.
    Signals,
    /// Routes key presses.
    Keys,
};

/// The only event filter of the whole application. Qt calls filters in the reverse order of their
/// installation, which would make the effect of a key depend on the order of constructors.
///
/// An object that consumes events joins a stage. An object that only observes them uses a signal.
class ApplicationEvents : public QObject {
    Q_OBJECT

public:
    /// Returns the instance, which the QApplication owns. The first call installs the filter.
    [[nodiscard]] static ApplicationEvents &instance();

    /// Calls the eventFilter() of `filter` for each event that reaches `stage`, until `filter` is
    /// destroyed. If several windows have a filter in one stage, the newest is called first.
    void addFilter(EventStage stage, QObject *filter);
    /// True if the last key or mouse button that the user pressed is Tab or Shift+Tab.
    [[nodiscard]] bool wasTabPressed() const { return m_wasTabPressed; }
    /// True if the last key or mouse button that the user pressed is the key for Paste.
    [[nodiscard]] bool wasPastePressed() const { return m_wasPastePressed; }

Q_SIGNALS:
    /// Emitted before a mouse press is delivered to `widget`. If the widget ignores the press, the
    /// signal is emitted for its parent too.
    void mousePressed(QWidget *widget, const QMouseEvent &press);
    /// Emitted before `widget` handles its show event. `isSpontaneous` is true if the window system
    /// shows it, for example after its window was minimised.
    void shown(QWidget *widget, bool isSpontaneous);
    /// Emitted before `widget` handles its hide event. The widget may be in its destructor.
    void hidden(QObject *widget);
    /// Emitted when the system asks to open a file or a link, as macOS does after a double click.
    void fileOpenRequested(const QString &fileOrLink);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Filter {
        EventStage stage;
        QPointer<QObject> object;
    };

    explicit ApplicationEvents(QObject *application);
    void emitSignalFor(QObject *watched, const QEvent &event);

    QList<Filter> m_filters; ///< Sorted in the order of the calls.
    bool m_wasTabPressed = false;
    bool m_wasPastePressed = false;
};

} // namespace flotilla
