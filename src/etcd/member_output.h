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
    QDateTime time; ///< invalid if the line has none
    QString text;   ///< its message, followed by its fields as key=value
    QString raw;
    QString exitReason; ///< if the member ends with this line: why; else ""

    /// Reads a line of JSON. Any other line, such as one of a Go panic, is kept as text.
    [[nodiscard]] static MemberOutputLine parse(const QByteArray &bytes);
};

/// Follows the file that a member writes its log output to.
class MemberOutput {
public:
    explicit MemberOutput(QString file) : m_file(std::move(file)) {}

    [[nodiscard]] const QString &file() const { return m_file; }
    /// Returns the whole lines that were written since the last call.
    [[nodiscard]] std::vector<MemberOutputLine> readNewLines();
    /// Forgets what was written so far. To be called before each start of the member.
    void skipToEnd();
    /// Returns why the member has ended, in its own words, by the lines that were read.
    [[nodiscard]] QString exitReason() const;

private:
    QString m_file;
    qint64 m_readOffset = 0;
    QString m_exitReason;       ///< of the first line that has one
    QString m_firstNonJsonLine; ///< the first line that is no JSON
    QString m_exitStatusLine;   ///< "exit status 1"
};

} // namespace flotilla
