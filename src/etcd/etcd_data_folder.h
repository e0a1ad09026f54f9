#pragma once

#include <utility>

#include "core/result.h"

#include <QProcess>
#include <QString>

#include <memory>

namespace flotilla {

/// The folder in which a cluster's members keep their files. A temporary folder is deleted when
/// this object is destroyed, or after Flotilla has crashed.
class EtcdDataFolder {
public:
    /// Uses `folder`, which must be new or empty and is kept after the run. If `folder` is "",
    /// creates a temporary folder.
    static Result<std::unique_ptr<EtcdDataFolder>> make(const QString &folder);
    ~EtcdDataFolder();
    EtcdDataFolder(const EtcdDataFolder &) = delete;
    EtcdDataFolder &operator=(const EtcdDataFolder &) = delete;
    EtcdDataFolder(EtcdDataFolder &&) = delete;
    EtcdDataFolder &operator=(EtcdDataFolder &&) = delete;

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Replaces `to` with a copy of the folder `from`. The files are copied sparsely, because etcd
    /// preallocates large blocks of zeros.
    static Result<Done> copy(const QString &from, const QString &to);

private:
    explicit EtcdDataFolder(QString path) : m_path(std::move(path)) {}

    QString m_path;
    /// A shell that deletes the temporary folder when its standard input is closed. It is not
    /// started for a folder that is kept.
    QProcess m_cleanupShell;
};

} // namespace flotilla
