#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <vector>

namespace flotilla {

/// A file in a zip archive, or in another zip that is nested in the archive.
struct ZipMember {
    /// The path with forward slashes, including nested zips: "Ada/work.zip/answers.txt".
    QString path;
    /// The path of the outermost nested zip that contains the file; "" if the file is not nested.
    QString outermostNestedZipPath;
    /// Returns up to `mostBytes` bytes from the start of the file, or an error if it is unreadable.
    std::function<Result<QByteArray>(qint64 mostBytes)> read;
};

/// True if `firstBytes` begins with a zip signature. Documents such as .docx are zips too.
[[nodiscard]] bool isZip(QByteArrayView firstBytes);

/// Lists the files in the zip `fileName` and its nested zips, without writing to disk. A nested zip
/// that is damaged, too large or nested too deeply is listed as one member whose read() fails. The
/// whole call fails if the outer zip cannot be opened, if the total unpacked size or number of
/// files is too large, or if Flotilla was built without libzip. Error messages give the reason
/// without the file name.
[[nodiscard]] Result<std::vector<ZipMember>> membersOfZip(const QString &fileName);

} // namespace flotilla
