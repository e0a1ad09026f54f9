#pragma once

#include <QString>
#include <QtGlobal>

#include <optional>

/// A small log file with Qt's warnings and broken invariants, which a user can attach to a report.
///
/// Several programs can share the file. The functions can be called from any thread, and use no
/// widgets. Without a call of start(), they do nothing. A failure to write is ignored.
namespace flotilla::problem_log {

/// The size at which the log is renamed to `flotilla.log.1`, replacing the previous such file.
inline constexpr qint64 kMostBytes = qint64{32} * 1024;

/// Describes a program that has ended on a broken invariant, or on a fatal error of Qt.
struct Failure {
    QString runFolder; ///< The folder of its run; empty if the run was not stored.
};

/// Returns the folder in which this system keeps a program's logs. The application's name and
/// organization must be set.
[[nodiscard]] QString usualFolder();

/// Starts to log into `folder`, which is created with the first line. Standard error still gets all
/// messages. An empty `folder` ends the logging.
void start(const QString &folder);
/// Sets the folder that a Failure of this program will name.
void setRunFolder(const QString &folder);
/// Logs a message of Qt that bypasses the handler of start(). Debug and info messages are skipped.
void addMessage(QtMsgType type, const QString &text);

/// Returns the path of the log, which may not exist yet; "" without start().
[[nodiscard]] QString fileName();
/// Returns the logged lines, oldest first.
[[nodiscard]] QString text();
/// Returns the latest failure, unless some program has taken it already.
[[nodiscard]] std::optional<Failure> takeFailure();

} // namespace flotilla::problem_log
