#pragma once

#include <utility>

#include "core/result.h"

#include <QObject>
#include <QProcess>
#include <QString>
#include <QStringList>

namespace flotilla {

#if defined(Q_OS_UNIX) && QT_CONFIG(process)
inline constexpr bool kPlatformCanRunEtcd = true;
#else // On other systems, members cannot be paused, and might outlive Flotilla.
inline constexpr bool kPlatformCanRunEtcd = false;
#endif

/// An etcd server process that Flotilla has started. The process is killed when Flotilla exits,
/// even if Flotilla crashes.
class MemberProcess : public QObject {
    Q_OBJECT

public:
    MemberProcess();
    ~MemberProcess() override;

    /// Starts the server in the folder of `logFile`, and appends its output to that file. Later
    /// emits started(), or ended() if the wrapper shell cannot be started.
    void start(const QString &program, const QStringList &arguments, const QString &logFile);
    /// Kills the server and waits up to 5 s for it to exit. Suppresses ended() during that wait.
    void killAndWait();
    /// Returns the server's process id, or 0 before started() and after the wrapper shell has
    /// ended.
    [[nodiscard]] qint64 pid() const { return m_pid; }
    [[nodiscard]] bool isRunning() const { return m_pid != 0; }
    [[nodiscard]] bool isStopped() const { return m_isStopped; }
    /// Sends SIGKILL, which also kills a stopped server. ended() is emitted later. Does nothing
    /// unless isRunning().
    void kill();
    /// Suspends the server with SIGSTOP, until resume() is called. Does nothing unless isRunning().
    void stop();
    void resume();
    /// Returns why the wrapper shell could not be started, or "" if there was no such error.
    [[nodiscard]] QString shellStartError() const;

Q_SIGNALS:
    /// Emitted when the server's process id is known, so that the server can be stopped or killed.
    void started();
    void ended();

private:
    void sendSignal(int number) const;

    QProcess m_wrapperShell; ///< The wrapper shell, which is the server's parent process.
    qint64 m_pid = 0;        ///< The server's process id, or 0; see pid().
    bool m_isStopped = false;
};

} // namespace flotilla
