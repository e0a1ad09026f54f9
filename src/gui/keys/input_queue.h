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

/// Queues a window's key and mouse events while the window waits for the session to carry out
/// earlier requests, and then delivers them in order. The same input therefore has the same effect,
/// however fast the user or the session is.
class InputQueue : public QObject {
    Q_OBJECT

public:
    /// Create this object after the application's other event filters, so that Qt calls it first.
    InputQueue(SessionLink *session, const KeyRouter *keys, QWidget *window);

    [[nodiscard]] bool isEmpty() const { return m_queue.empty(); }

Q_SIGNALS:
    /// Emitted to finish the step that is playing, before a queued key or mouse press is delivered.
    /// The user made that press before seeing the step, so it must not act in the middle of it.
    void stepEndRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct QueuedInput {
        std::function<void()> deliver;
        /// How many more times stepEndRequested() may be emitted before this event is delivered. A
        /// step can lie partly in the history and partly in the live run, and each part needs its
        /// own request.
        int finishStepRequestsLeft = 0;
        /// True for the second press of a double click. The QWindow needs that press, but it must
        /// not reach a widget.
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
    /// Delivers one event per iteration of the event loop, so that Qt can lay out and paint in
    /// between.
    QTimer m_deliveryTimer;
    /// The input that is being delivered right now, or nullptr.
    const QueuedInput *m_beingDelivered = nullptr;
};

} // namespace flotilla
