#pragma once

#include <QString>

#include <cstdint>

namespace flotilla {

/// How another program has changed a database.
enum class FileChange { None, Deleted, Replaced, Edited };

/// A file's metadata, for detecting changes by other programs. It is read without opening the file,
/// because closing the file again would release SQLite's locks on it.
struct FileStamp {
    bool exists = false;
    /// The inode number; 0 on Windows, where an open file cannot be replaced.
    std::uint64_t inode = 0;
    std::int64_t size = 0;
    /// The status change time in nanoseconds on Unix; elsewhere the modification time in
    /// milliseconds.
    std::int64_t changeTime = 0;

    [[nodiscard]] static FileStamp of(const QString &file);
    [[nodiscard]] bool isSameFile(const FileStamp &other) const
    {
        return exists == other.exists && inode == other.inode;
    }
    bool operator==(const FileStamp &) const = default;
};

} // namespace flotilla
