#include "gui/base/problem_log.h"

#include "core/invariant.h"
#include "formats/files/held_files.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QStandardPaths>

#include <mutex>
#include <utility>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace flotilla::problem_log {

namespace {

constexpr qsizetype kLongestMessage = 1000;
constexpr QLatin1StringView kOlderSuffix(".1");
/// The file with this suffix holds the run's folder, from a failure until takeFailure().
constexpr QLatin1StringView kFailureSuffix(".failure");

struct LogState {
    /// Recursive, because writing a file can itself cause a warning.
    std::recursive_mutex mutex;
    QString fileName;
    QString runFolder;
    QString lastMessage;
    QtMessageHandler nextHandler = nullptr;
};

LogState &logState()
{
    // It is never destroyed, because Qt can still warn while static objects are destroyed.
    static auto *const state = new LogState;
    return *state;
}

/// Renames a full log. The lock keeps two programs from doing so at once, which would replace the
/// older lines by an almost empty file.
void rotateIfFull(const QString &log)
{
    const auto isFull = [&] { return QFileInfo(log).size() >= kMostBytes; };
    if (QLockFile lock(log + QStringLiteral(".lock")); isFull() && lock.tryLock(0) && isFull()) {
        QFile::remove(log + kOlderSuffix);
        QDir().rename(log, log + kOlderSuffix);
    }
}

/// Appends `line` to the file `log` with one unbuffered write, so that it precedes an abort, and no
/// other program's line splits it. Returns true on success.
bool appendAtomically(const QString &log, const QByteArray &line)
{
#ifdef Q_OS_WIN // QFile only seeks to the end there, and could overwrite another program's line.
    const std::wstring path = QDir::toNativeSeparators(log).toStdWString();
    HANDLE file = CreateFileW(path.c_str(), FILE_APPEND_DATA,
                              FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                              OPEN_ALWAYS, FILE_ATTRIBUTE_NORMAL, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return false;
    const auto size = static_cast<DWORD>(line.size());
    DWORD written = 0;
    const bool isWritten = WriteFile(file, line.constData(), size, &written, nullptr) != 0;
    CloseHandle(file);
    return isWritten && written == size;
#else
    QFile file(log);
    return file.open(QIODevice::Append | QIODevice::Unbuffered) && file.write(line) == line.size();
#endif
}

/// Appends `message` as one line, and returns true if the system has taken it. The mutex must be
/// locked.
bool appendLine(const QString &message)
{
    const QString &log = logState().fileName;
    if (log.isEmpty() || !QDir().mkpath(QFileInfo(log).path()))
        return false;
    rotateIfFull(log);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QByteArray line = QStringLiteral("%1 %2 [%3] %4\n")
                                .arg(now.toString(Qt::ISODate), QLatin1StringView(FLOTILLA_VERSION),
                                     QString::number(QCoreApplication::applicationPid()),
                                     message.left(kLongestMessage).simplified())
                                .toUtf8();
    // The size has a limit of its own, because the log may be impossible to rename.
    return QFileInfo(log).size() < 2 * kMostBytes && appendAtomically(log, line);
}

void addFailure(const QString &message)
{
    LogState &state = logState();
    const std::scoped_lock lock(state.mutex);
    if (appendLine(message))
        (void)saveFile(state.fileName + kFailureSuffix, state.runFolder.toUtf8());
}

void handleMessage(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    if (type == QtFatalMsg)
        addFailure(QStringLiteral("fatal: ") + text);
    // Keep the key mapper's messages out of the log, because on macOS they quote typed keys.
    else if (qstrcmp(context.category, "qt.qpa.keymapper") != 0)
        addMessage(type, text);
    if (const QtMessageHandler next = logState().nextHandler)
        next(type, context, text);
}

} // namespace

QString usualFolder()
{
#if defined(Q_OS_WIN)
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
#elif defined(Q_OS_MACOS)
    return QDir::home().filePath(QStringLiteral("Library/Logs/Flotilla"));
#else // QStandardPaths knows this folder only since Qt 6.7.
    const QString state = qEnvironmentVariable("XDG_STATE_HOME");
    return (state.startsWith(u'/') ? state : QDir::home().filePath(QStringLiteral(".local/state")))
           + QStringLiteral("/Flotilla");
#endif
}

void start(const QString &folder)
{
    LogState &state = logState();
    const std::scoped_lock lock(state.mutex);
    state.fileName = folder.isEmpty() ? QString() : folder + QStringLiteral("/flotilla.log");
    state.lastMessage.clear();
    if (const QtMessageHandler before = qInstallMessageHandler(handleMessage);
        before != handleMessage)
        state.nextHandler = before;
    setInvariantHook([](const char *line) { addFailure(QString::fromUtf8(line)); });
}

void setRunFolder(const QString &folder)
{
    const std::scoped_lock lock(logState().mutex);
    logState().runFolder = folder.isEmpty() ? QString() : QDir(folder).absolutePath();
}

void addMessage(QtMsgType type, const QString &text)
{
    if (type == QtDebugMsg || type == QtInfoMsg)
        return;
    // This warning quotes its arguments, which may be a user's commands.
    const QString message = text.startsWith(u"QString::arg") ? text.section(u':', 0, 3) : text;
    LogState &state = logState();
    const std::scoped_lock lock(state.mutex);
    // A warning that comes with every frame must not push all other lines out of the log.
    if (std::exchange(state.lastMessage, message) != message)
        appendLine((type == QtWarningMsg ? QStringLiteral("warning: ") : QStringLiteral("error: "))
                   + message);
}

QString fileName()
{
    const std::scoped_lock lock(logState().mutex);
    return logState().fileName;
}

QString text()
{
    const QString log = fileName();
    return log.isEmpty() ? QString()
                         : QString::fromUtf8(bytesOfFile(log + kOlderSuffix) + bytesOfFile(log));
}

std::optional<Failure> takeFailure()
{
    const QString log = fileName();
    if (log.isEmpty())
        return std::nullopt;
    const QString folder = QString::fromUtf8(bytesOfFile(log + kFailureSuffix));
    // Of two programs that start together, only one can remove the file.
    return QFile::remove(log + kFailureSuffix) ? std::optional(Failure{folder}) : std::nullopt;
}

} // namespace flotilla::problem_log
