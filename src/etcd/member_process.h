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
#else // it could not be made sure there that members end with Flotilla, and none can be stopped
inline constexpr bool kPlatformCanRunEtcd = false;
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
    void killAndWait();
    /// Returns 0 if it does not run.
    [[nodiscard]] qint64 pid() const { return m_pid; }
    [[nodiscard]] bool isRunning() const { return m_pid != 0; }
    [[nodiscard]] bool isStopped() const { return m_isStopped; }
    /// Ends it at once, also if it is stopped. Emits ended().
    void kill();
    /// Stops all its threads, until goOn().
    void stop();
    void resume();
    /// Returns why it could not be started at all; else "".
    [[nodiscard]] QString shellStartError() const;

Q_SIGNALS:
    /// Emitted when the server has begun, and could be stopped or killed.
    void started();
    void ended();

private:
    void sendSignal(int number) const;

    QProcess m_wrapperShell; ///< the server's parent
    qint64 m_pid = 0;        ///< of the server; 0: it does not run
    bool m_isStopped = false;
};

} // namespace flotilla
