#pragma once

#include "core/result.h"

#include <QString>

namespace flotilla {

/// The file to which `explore` writes the run that it has found.
///
/// A file that the user has named is replaced. Without a name, a file is replaced only if `explore`
/// wrote it and nobody has edited it. A checksum in the file's last line shows that.
class FoundFile {
public:
    /// `named` is the value of --out, or "". Without it, the name is `stem` with ".flotilla". If a
    /// user's file has that name, a number is added.
    FoundFile(const QString &named, const QString &stem);

    [[nodiscard]] const QString &name() const { return m_name; }
    /// Writes `scenario` to the file. The error has the whole message for the user.
    [[nodiscard]] Result<Done> save(const QString &scenario) const;

private:
    QString m_name;
    bool m_isNamed;
};

/// Returns the error for a run that cannot be saved to the file `name`.
[[nodiscard]] Error cannotWriteRun(const QString &name, const QString &why);

} // namespace flotilla
