#pragma once

#include <QByteArrayView>
#include <QString>

namespace flotilla {

/// What a file is, by what it begins with.
enum class FileType { Empty, Scenario, Trace, Assignment, HandIn, Foreign };

struct KnownFile {
    FileType kind = FileType::Empty;
    QString name; ///< as in "a picture (PNG)"; "" for a scenario, a trace and an empty file
};

/// How much of a file has to be seen.
inline constexpr qint64 kSniffedBytes = 4096;

/// begin: the first kSniffedBytes of a file, in any encoding, or all of it.
[[nodiscard]] KnownFile kindOf(QByteArrayView firstBytes);

/// Returns the same for a file on the disk; it is Empty if it cannot be read.
[[nodiscard]] KnownFile kindOfFile(const QString &fileName);

/// Returns what to say of a file that was opened as a scenario or as a trace and is something else;
/// "" if it may be one.
[[nodiscard]] QString whyNotScenario(const QString &fileName, const KnownFile &file);
[[nodiscard]] QString whyNotTrace(const QString &fileName, const KnownFile &file);
/// Returns the error for a folder in the place of a scenario or a trace; "" for anything else.
[[nodiscard]] QString whyNotFile(const QString &name);

} // namespace flotilla
