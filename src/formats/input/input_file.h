#pragma once

#include <QFile>
#include <QString>

namespace flotilla {

/// True if `fileName` is a database of a run, or one of SQLite's files beside such a database. The
/// answer follows from the names in the folder, so no file is opened.
[[nodiscard]] bool belongsToDatabase(const QString &fileName);

/// Reads a file that the user has named, and refuses one that belongsToDatabase().
///
/// On POSIX systems, closing any handle of a file releases all locks that the process holds on it.
/// If SQLite loses its locks, another program can delete the write-ahead log of a running server.
class InputFile : public QFile {
public:
    explicit InputFile(const QString &fileName) : QFile(fileName) {}

    using QFile::open;
    [[nodiscard]] bool open(OpenMode mode) override;
};

} // namespace flotilla
