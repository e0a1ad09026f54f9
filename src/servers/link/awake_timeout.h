#pragma once

#include <utility>

#include <QObject>
#include <QTimer>

#include <chrono>

namespace flotilla {

/// A timeout for an answer from another thread or program, which does not expire merely because the
/// computer was suspended. It counts timer ticks, so a long suspension uses up only one tick.
///
/// start() and stop() are cheap enough to be called around every wait.
class AwakeTimeout final : public QObject {
    Q_OBJECT
public:
    /// Creates a timeout that expires about 1 to 1.25 times `timeout` after start(). It expires
    /// later if the computer is suspended, or if the thread's event loop does not run.
    explicit AwakeTimeout(std::chrono::milliseconds timeout, QObject *parent = nullptr);

    /// Starts the timeout from the beginning.
    void start();
    void stop() { m_isCounting = false; }
    [[nodiscard]] bool isCounting() const { return m_isCounting; }
    /// Restarts the timeout if it is running. A stopped timeout stays stopped.
    void restart() { m_ticks = 0; }
    /// Counts one tick, which is a quarter of the timeout. The timer calls this; it is public so
    /// that a test can replace the timer.
    void tick();

Q_SIGNALS:
    /// Emitted when the timeout expires, at most once per start().
    void expired();

private:
    /// Calls tick(). After stop() the timer keeps running until its next tick, so that frequent
    /// short waits need not start it each time.
    QTimer m_timer;
    bool m_isCounting = false;
    int m_ticks = 0;
};

} // namespace flotilla
