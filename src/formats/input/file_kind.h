#pragma once

#include <QByteArrayView>
#include <QString>

namespace flotilla {

/// The type of a file, as detected from its first bytes. A HandIn holds a student's answers to an
/// assignment. Foreign stands for other formats, such as pictures. Unrecognized text counts as a
/// Scenario. Text that is only white space counts as Empty.
enum class FileType { Empty, Scenario, Trace, Assignment, HandIn, Foreign };

/// The result of detecting a file's type.
struct KnownFile {
    FileType kind = FileType::Empty;
    /// A description for error messages, such as "a picture (PNG)". It is "" if `kind` is Scenario,
    /// Trace or Empty.
    QString name;
    /// True if the file begins with the magic bytes of a known format, such as PNG or PDF.
    bool hasSignature = false;
};

/// How many bytes at the start of a file are examined to detect its type.
inline constexpr qint64 kSniffedBytes = 4096;

/// Detects the type of a file from its first kSniffedBytes bytes (the whole file if it is shorter).
/// Text may be in any encoding that TextInput reads.
[[nodiscard]] KnownFile kindOf(QByteArrayView firstBytes);

/// Detects the type of the file `fileName`. An unreadable file counts as FileType::Empty. A file
/// that belongsToDatabase() is not opened.
[[nodiscard]] KnownFile kindOfFile(const QString &fileName);

/// Returns the error message for a file that was opened as a scenario but has another type. Returns
/// "" if `file` was detected as a scenario or as empty.
[[nodiscard]] QString whyNotScenario(const QString &fileName, const KnownFile &file);
/// Returns the error message for a file that was opened as a trace but has another type. Returns ""
/// if `file` was detected as a trace or as empty.
[[nodiscard]] QString whyNotTrace(const QString &fileName, const KnownFile &file);
/// Returns an error message if `name` is a folder, for callers that expect a scenario or trace
/// file. Returns "" otherwise.
[[nodiscard]] QString whyNotFile(const QString &name);

} // namespace flotilla
