#pragma once

#include <QFile>
#include <QString>

#include <cstdint>
#include <optional>

namespace flotilla {

/// How far a database has been written, in a small file beside it.
///
/// Where the end of its write-ahead log is damaged, SQLite takes that for a transaction which never
/// came to its end, and leaves it out in silence. This is who knows better.
class WrittenMark {
public:
    explicit WrittenMark(const QString &database);

    /// 0 where there is no mark, or an empty one; none: it is damaged.
    [[nodiscard]] std::optional<std::uint64_t> read();
    /// Sets the mark to `written`. A failure is ignored, because a mark that lags behind the data
    /// does no harm. To reduce the mark, use lower(), which reports a failure.
    void write(std::uint64_t written);
    /// Lowers the mark before rows are deleted. Returns false if the file still has a higher
    /// number; the rows must then stay, or they would count as lost.
    [[nodiscard]] bool lower(std::uint64_t written);
    /// Waits for the disk. A mark that was lowered has to be there before the rows go.
    void sync();
    /// On macOS, lets the drive write its cache, which has the database's last commit. Apple's SQLite only
    /// keeps the order of writes, even with PRAGMA fullfsync. Does nothing on other systems.
    void flushDrive();
    [[nodiscard]] QString fileName() const { return m_file.fileName(); }

private:
    bool open();

    QFile m_file;
};

} // namespace flotilla
