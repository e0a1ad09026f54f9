#pragma once

#include <utility>

#include "core/result.h"

#include <QObject>
#include <QProcess>
#include <QString>
#include <QStringList>

namespace flotilla {

#if defined(Q_OS_UNIX) && QT_CONFIG(process)
inline constexpr bool kCanRunMembers = true;
#else // it could not be made sure there that members end with Flotilla, and none can be stopped
inline constexpr bool kCanRunMembers = false;
#endif

/// An etcd server that Flotilla has started. It ends when Flotilla does, however that ends.
class MemberProcess : public QObject {
    Q_OBJECT

public:
    MemberProcess();
    ~MemberProcess() override;

    /// logFile: gets what the server writes; the server runs in its folder. Emits began() or ended().
    void start(const QString &program, const QStringList &arguments, const QString &logFile);
    /// Kills it and waits for its end, without a signal.
    void end();
    /// Returns 0 if it does not run.
    [[nodiscard]] qint64 pid() const { return m_pid; }
    [[nodiscard]] bool isRunning() const { return m_pid != 0; }
    [[nodiscard]] bool isStopped() const { return m_isStopped; }
    /// Ends it at once, also if it is stopped. Emits ended().
    void kill();
    /// Stops all its threads, until goOn().
    void stop();
    void goOn();
    /// Returns why it could not be started at all; else "".
    [[nodiscard]] QString startError() const;

Q_SIGNALS:
    /// Emitted when the server has begun, and could be stopped or killed.
    void began();
    void ended();

private:
    void signal(int number) const;

    QProcess m_shell; ///< the server's parent
    qint64 m_pid = 0; ///< of the server; 0: it does not run
    bool m_isStopped = false;
};

} // namespace flotilla
