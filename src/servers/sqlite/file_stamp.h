#pragma once

#include <QString>

#include <cstdint>

namespace flotilla {

/// What another program has done to a database that is in use.
enum class FileChange { None, Deleted, Replaced, Edited };

/// What the file system says about a file. Taking it does not open the file, which would end
/// SQLite's locks on it.
struct FileStamp {
    bool exists = false;
    std::uint64_t inode = 0; ///< 0 on Windows, where an open file keeps its name
    std::int64_t size = 0;
    std::int64_t changeTime = 0;

    [[nodiscard]] static FileStamp of(const QString &file);
    [[nodiscard]] bool isSameFile(const FileStamp &other) const
    {
        return exists == other.exists && inode == other.inode;
    }
    bool operator==(const FileStamp &) const = default;
};

} // namespace flotilla
