#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <vector>

namespace flotilla {

/// A file in a zip, or in a zip within it.
struct ZipMember {
    QString path; ///< with slashes, through inner zips: "Ada/work.zip/answers.txt"
    QString
        outermostNestedZipPath; ///< the path of the outermost inner zip that has it; "" if there is none
    /// Returns at most so many bytes of its beginning, or why it cannot be read.
    std::function<Result<QByteArray>(qint64 mostBytes)> read;
};

/// True if a file begins like a zip. Office documents are zips too.
[[nodiscard]] bool isZip(QByteArrayView firstBytes);

/// Returns the files of a zip, without writing anything. An error, also that of an inner zip which
/// is too large or too deep, says why without naming the file.
[[nodiscard]] Result<std::vector<ZipMember>> membersOfZip(const QString &fileName);

} // namespace flotilla
