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
    /// logFile: gets what the server writes.
    MemberProcess(QString program, QStringList arguments, QString logFile);
    ~MemberProcess() override;

    void start();
    [[nodiscard]] bool isRunning() const { return m_pid != 0; }
    [[nodiscard]] bool isStopped() const { return m_isStopped; }
    /// Ends it at once, also if it is stopped. Emits ended().
    void kill();
    /// Stops all its threads, until goOn().
    void stop();
    void goOn();
    /// Returns the last lines that the server has written.
    [[nodiscard]] QString lastWords() const;

Q_SIGNALS:
    /// Emitted when the server has begun, and could be stopped or killed.
    void began();
    void ended();

private:
    void signal(int number) const;

    QString m_program;
    QStringList m_arguments;
    QString m_logFile;
    QProcess m_shell; ///< the server's parent
    qint64 m_pid = 0; ///< of the server; 0: it does not run
    bool m_isStopped = false;
};

} // namespace flotilla
