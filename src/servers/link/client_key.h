#pragma once

#include "core/result.h"
#include "servers/link/guard.h"

#include <QString>

namespace flotilla {

/// The file with the key that external clients and a cluster's client ports prove to each other.
class ClientKeyFile {
public:
    /// An empty `path` means the user's own file, which is the same for both programs.
    explicit ClientKeyFile(const QString &path = {});

    /// Returns the path as the user sees it.
    [[nodiscard]] QString name() const;
    /// Returns the key in the file. The error names the file and the cause.
    [[nodiscard]] Result<RunKey> read() const;
    /// Like read(), but first creates a missing file, which only this user can read. Programs that
    /// do so at the same time get the same key.
    [[nodiscard]] Result<RunKey> readOrCreate() const;

private:
    [[nodiscard]] Result<Done> create() const;
    [[nodiscard]] Error failure(const QString &why) const;

    QString m_path;
    bool m_isUsersOwn;
};

} // namespace flotilla
