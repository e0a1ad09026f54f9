#pragma once

#include "model/feed_line.h"

#include <QByteArray>
#include <QDateTime>
#include <QString>

#include <vector>

namespace flotilla {

/// One line of a member's log output.
struct MemberOutputLine {
    OutputLine::Level level = OutputLine::Level::Info;
    QDateTime time; ///< The timestamp of a JSON log line; invalid if none could be parsed.
    QString text;   ///< The log message and most of its fields as key=value; cut if very long.
    QString raw;
    QString exitReason; ///< The error message if parse() recognises a fatal error, or else "".

    /// Parses a JSON log line, which has the field "msg". Any other line, such as part of a Go
    /// panic, is kept as plain text. Very long text is cut.
    [[nodiscard]] static MemberOutputLine parse(const QByteArray &bytes);
};

/// Follows the file that a member writes its log output to.
class MemberOutput {
public:
    explicit MemberOutput(QString file) : m_file(std::move(file)) {}

    [[nodiscard]] const QString &file() const { return m_file; }
    /// Returns the complete, non-empty lines that were written since the last call or skipToEnd().
    [[nodiscard]] std::vector<MemberOutputLine> readNewLines();
    /// Skips the output written so far, and clears the exit reason. Call this before each start of
    /// the member.
    void skipToEnd();
    /// Returns why the member has exited, according to the lines read since skipToEnd(). If no line
    /// names a fatal error, falls back to the first non-JSON line and the exit status. The result
    /// may be empty.
    [[nodiscard]] QString exitReason() const;

private:
    QString m_file;
    qint64 m_readOffset = 0;
    QString m_exitReason; ///< The first exit reason read since skipToEnd().
    /// The first non-empty line since skipToEnd() that is neither JSON nor the exit status.
    QString m_firstNonJsonLine;
    QString m_exitStatusLine; ///< For example "exit status 1".
};

} // namespace flotilla
