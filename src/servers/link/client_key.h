#pragma once

#include "core/result.h"
#include "servers/link/guard.h"

#include <QString>

namespace flotilla {

/// Reads or creates the file with the shared key that external clients and a cluster's client ports
/// use to authenticate each other.
class ClientKeyFile {
public:
    /// Uses the key file `path`. An empty `path` selects the user's default key file, which
    /// flotilla and flotilla-cli share.
    explicit ClientKeyFile(const QString &path = {});

    /// Returns the file's absolute path with native separators, for messages to the user.
    [[nodiscard]] QString name() const;
    /// Returns the key in the file. Fails if other users can change the file. The error names
    /// the file, the cause and the way out, and ends with a full stop.
    [[nodiscard]] Result<RunKey> read() const;
    /// Returns the key like read(), but first creates the file if it is missing. Only this user can
    /// read the new file, and programs that create it at the same time get the same key. Fails if
    /// the file is the default key file and other users can read it.
    [[nodiscard]] Result<RunKey> readOrCreate() const;

private:
    [[nodiscard]] Result<Done> create() const;
    /// Returns the advice for an existing file that is no usable key. Only the default file is
    /// Flotilla's own, so the user is never told to delete any other.
    [[nodiscard]] QString adviceForBadKey() const;
    /// Returns the advice for a file that cannot be created.
    [[nodiscard]] QString adviceForBadPlace() const;
    [[nodiscard]] Error failure(const QString &why) const;

    QString m_path;
    bool m_isUsersOwn;
};

} // namespace flotilla
