#pragma once

// A command may choose a file's name itself. It then puts a checksum into the file, by which it
// later tells its own output from a file that the user has written or edited.

#include "formats/files/backup_copy.h"

namespace flotilla {

/// Returns the line that lets isUneditedOutput() recognise `content`, wherever the line is
/// inserted. `comment` begins a comment in the file's language, such as "#".
[[nodiscard]] QByteArray checksumLineFor(const QByteArray &content, const char *comment);
/// True if the file `name` has a line of checksumLineFor() that fits the rest of the file.
[[nodiscard]] bool isUneditedOutput(const QString &name);
/// Saves `content` like saveOutput(), under a `name` that the user has not chosen. If that replaces
/// anything but unedited output, keeps a copy first, and names the copy on standard error.
[[nodiscard]] Result<Done> saveUnnamedOutput(const QString &name, const QByteArray &content,
                                             BackupName form = BackupName::BeforeSuffix);

} // namespace flotilla
