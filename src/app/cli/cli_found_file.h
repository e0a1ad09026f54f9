#pragma once

#include "core/result.h"

#include <QString>

namespace flotilla {

/// The file to which `explore` writes the run that it has found.
///
/// A file named with --out is always overwritten. A file with a default name is overwritten only if
/// `explore` wrote it and nobody has edited it since. A checksum in its last line detects edits.
class FoundFile {
public:
    /// Chooses the file name. `named` is the value of --out; if it is "", the name is `stem` plus
    /// ".flotilla". If that file must not be overwritten, a number is added, as in
    /// "stem-2.flotilla".
    FoundFile(const QString &named, const QString &stem);

    [[nodiscard]] const QString &name() const { return m_name; }
    /// Writes `scenario` to the file. On failure, the error's message is ready to show to the user.
    [[nodiscard]] Result<Done> save(const QString &scenario) const;

private:
    QString m_name;
    bool m_isNamed;
};

/// Returns the error for a run that cannot be saved to the file `name`.
[[nodiscard]] Error cannotWriteRun(const QString &name, const QString &why);

} // namespace flotilla
