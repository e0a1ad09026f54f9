#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>

namespace flotilla {

/// Writes `lines` to `name`, which is a run's options.txt, disks.txt or servers.txt. Deletes the
/// file if `lines` is empty.
///
/// `isOwn` says that the present file looks as Flotilla writes it. Any other file may be the user's
/// work, and is renamed first. Returns a sentence that tells the user so, or else an empty string.
[[nodiscard]] Result<QString> replaceSettingsFile(const QString &name, const QByteArray &lines,
                                                  bool isOwn);

} // namespace flotilla
