#pragma once

#include <QRegularExpression>
#include <QString>

namespace flotilla {

/// True for common metadata files that Finder, Explorer and archivers add to folders, such as
/// .DS_Store. `path` is relative to the folder, and uses forward slashes.
[[nodiscard]] inline bool isSystemClutter(const QString &path)
{
    static const QRegularExpression clutter(
        QStringLiteral(R"((^|/)(\._|__MACOSX(/|$)|(\.DS_Store|Icon\r|thumbs\.db|desktop\.ini)$))"),
        QRegularExpression::CaseInsensitiveOption);
    return path.contains(clutter);
}

/// Returns the real file name for an iCloud placeholder: "a.txt" for ".a.txt.icloud". Returns "" if
/// `name` is not a placeholder.
[[nodiscard]] inline QString fileInCloud(const QString &name)
{
    const QLatin1StringView suffix(".icloud");
    return name.startsWith(u'.') && name.sliced(1).endsWith(suffix)
               ? name.sliced(1).chopped(suffix.size())
               : QString();
}

} // namespace flotilla
