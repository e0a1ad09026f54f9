#include "etcd/member_process.h"

#include "etcd/etcd_program.h"

#include <QFileInfo>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace flotilla {

namespace {

/// A shell script that starts a server and prints its process id. The script kills the server when
/// standard input is closed, which also happens when Flotilla exits or crashes.
constexpr const char *kMemberWrapperScript = R"(log=$1; shift
exec 3<&0
"$@" </dev/null >>"$log" 2>&1 3<&- &
server=$!
echo $server
{ trap "" INT HUP TERM; read -r _ <&3; kill -KILL $server; } >/dev/null 2>&1 &
guard=$!
exec 3<&-
wait $server
echo "exit status $?" >>"$log"
kill -KILL $guard)";

constexpr int kMemberExitTimeoutMillis = 5000;

} // namespace

MemberProcess::MemberProcess()
{
    m_wrapperShell.setProcessEnvironment(memberEnvironment());
#ifdef Q_OS_UNIX
    m_wrapperShell.setChildProcessModifier(
        [] { ::setsid(); }); // Keeps Ctrl+C from reaching the server.
#endif
    connect(&m_wrapperShell, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            Q_EMIT ended();
    });
    connect(&m_wrapperShell, &QProcess::readyReadStandardOutput, this, [this] {
        if (m_wrapperShell.canReadLine()) {
            m_pid = m_wrapperShell.readLine().trimmed().toLongLong();
            Q_EMIT started();
        }
    });
    connect(&m_wrapperShell, &QProcess::finished, this, [this] {
        m_pid = 0;
        m_isStopped = false;
        Q_EMIT ended();
    });
}

MemberProcess::~MemberProcess()
{
    killAndWait();
    disconnect(&m_wrapperShell, nullptr, this, nullptr);
}

void MemberProcess::killAndWait()
{
    const QSignalBlocker silence(this);
    m_wrapperShell.closeWriteChannel(); // This makes the script kill the server.
    if (m_wrapperShell.state() != QProcess::NotRunning)
        m_wrapperShell.waitForFinished(kMemberExitTimeoutMillis);
}

void MemberProcess::start(const QString &program, const QStringList &arguments,
                          const QString &logFile)
{
    m_wrapperShell.setWorkingDirectory(QFileInfo(logFile).path());
    m_wrapperShell.start(QStringLiteral("/bin/sh"),
                         QStringList{QStringLiteral("-c"),
                                     QString::fromLatin1(kMemberWrapperScript),
                                     QStringLiteral("sh"), logFile, program}
                             + arguments);
}

void MemberProcess::sendSignal([[maybe_unused]] int number) const
{
#ifdef Q_OS_UNIX
    if (m_pid > 0)
        ::kill(static_cast<pid_t>(m_pid), number);
#endif
}

void MemberProcess::kill()
{
#ifdef Q_OS_UNIX
    sendSignal(SIGKILL);
#endif
}

void MemberProcess::stop()
{
#ifdef Q_OS_UNIX
    sendSignal(SIGSTOP);
    m_isStopped = isRunning();
#endif
}

void MemberProcess::resume()
{
#ifdef Q_OS_UNIX
    sendSignal(SIGCONT);
    m_isStopped = false;
#endif
}

QString MemberProcess::shellStartError() const
{
    return m_wrapperShell.error() == QProcess::FailedToStart ? m_wrapperShell.errorString()
                                                             : QString();
}

} // namespace flotilla
