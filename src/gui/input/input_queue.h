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

/// Queues a window's keys and mouse clicks, so that their effect does not depend on how fast the
/// user or the session is. Input is held while the window waits for the session (see
/// SessionLink::isBehind()), and is then delivered in order. Auto-repeats of a key are dropped if
/// other input is waiting.
class InputQueue : public QObject {
    Q_OBJECT

public:
    InputQueue(SessionLink *session, const KeyRouter *keys, QWidget *window);

    [[nodiscard]] bool isEmpty() const { return m_queue.empty(); }

Q_SIGNALS:
    /// Asks the window to finish the step that is playing, because a queued key or mouse press is
    /// about to be delivered. The user pressed before seeing that step, so the press must not take
    /// effect in the middle of it.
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
        /// True for the second press of a double click. Qt sends that press just before the
        /// double-click event. The QWindow needs both events, but widgets must get only the double
        /// click.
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
    /// Delivers at most one event per iteration of the event loop, so that Qt can lay out and paint
    /// in between.
    QTimer m_deliveryTimer;
    /// The input that is being delivered right now, or nullptr.
    const QueuedInput *m_beingDelivered = nullptr;
};

} // namespace flotilla
