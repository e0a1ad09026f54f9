#pragma once

#include <QObject>
#include <QTimer>

#include <deque>
#include <functional>

class QInputMethodEvent;
class QKeyEvent;
class QMouseEvent;
class QWidget;

namespace flotilla {

class KeyRouter;
class SessionLink;

/// Holds a window's keys and clicks back while it lags behind its own requests, and then delivers
/// them in order. So they mean the same at any speed of the hands and of the session.
class InputQueue : public QObject {
    Q_OBJECT

public:
    /// Make it after the other filters of the application's events, so that it comes first.
    InputQueue(SessionLink *session, const KeyRouter *keys, QWidget *window);

    [[nodiscard]] bool isEmpty() const { return m_queue.empty(); }

Q_SIGNALS:
    /// Emitted before a press that came too early to be aimed at the step that is playing.
    void stepEndRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct QueuedInput {
        std::function<void()> deliver;
        /// A step may have a part in the history and a live one. Each needs its request to end.
        int finishStepRequestsLeft = 0;
        /// A QWindow needs the second press of a double click, but no widget may get it.
        bool precedesDoubleClick = false;
    };

    bool enqueue(QKeyEvent &key);
    bool enqueue(const QMouseEvent &mouse);
    bool enqueue(const QInputMethodEvent &input);
    void deliverNext();
    [[nodiscard]] QWidget *keyReceiver() const;

    SessionLink *m_session;
    const KeyRouter *m_keyRouter;
    QWidget *m_window;
    std::deque<QueuedInput> m_queue;
    QTimer
        m_deliveryTimer; ///< one event per round of the event loop, which lays out and paints in between
    const QueuedInput *m_beingDelivered = nullptr; ///< while it is being delivered
};

} // namespace flotilla
