#include "etcd/member_process.h"

#include "etcd/etcd_program.h"

#include <QFileInfo>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace flotilla {

namespace {

/// Runs a server and says its number. Standard input ends when Flotilla does; then the server is killed.
constexpr const char *kShell = R"(log=$1; shift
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

constexpr int kPatienceMillis = 5000;

} // namespace

MemberProcess::MemberProcess()
{
    m_shell.setProcessEnvironment(memberEnvironment());
#ifdef Q_OS_UNIX
    m_shell.setChildProcessModifier([] { ::setsid(); }); // Ctrl+C is for Flotilla alone
#endif
    connect(&m_shell, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            Q_EMIT ended();
    });
    connect(&m_shell, &QProcess::readyReadStandardOutput, this, [this] {
        if (m_shell.canReadLine()) {
            m_pid = m_shell.readLine().trimmed().toLongLong();
            Q_EMIT began();
        }
    });
    connect(&m_shell, &QProcess::finished, this, [this] {
        m_pid = 0;
        m_isStopped = false;
        Q_EMIT ended();
    });
}

MemberProcess::~MemberProcess()
{
    end();
    disconnect(&m_shell, nullptr, this, nullptr);
}

void MemberProcess::end()
{
    const QSignalBlocker silence(this);
    m_shell.closeWriteChannel(); // which kills the server
    if (m_shell.state() != QProcess::NotRunning)
        m_shell.waitForFinished(kPatienceMillis);
}

void MemberProcess::start(const QString &program, const QStringList &arguments,
                          const QString &logFile)
{
    m_shell.setWorkingDirectory(QFileInfo(logFile).path());
    m_shell.start(QStringLiteral("/bin/sh"),
                  QStringList{QStringLiteral("-c"), QString::fromLatin1(kShell),
                              QStringLiteral("sh"), logFile, program}
                      + arguments);
}

void MemberProcess::signal([[maybe_unused]] int number) const
{
#ifdef Q_OS_UNIX
    if (m_pid > 0)
        ::kill(static_cast<pid_t>(m_pid), number);
#endif
}

void MemberProcess::kill()
{
#ifdef Q_OS_UNIX
    signal(SIGKILL);
#endif
}

void MemberProcess::stop()
{
#ifdef Q_OS_UNIX
    signal(SIGSTOP);
    m_isStopped = isRunning();
#endif
}

void MemberProcess::goOn()
{
#ifdef Q_OS_UNIX
    signal(SIGCONT);
    m_isStopped = false;
#endif
}

QString MemberProcess::startError() const
{
    return m_shell.error() == QProcess::FailedToStart ? m_shell.errorString() : QString();
}

} // namespace flotilla
