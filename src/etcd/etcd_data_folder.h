#pragma once

#include <utility>

#include "core/result.h"

#include <QProcess>
#include <QString>

#include <memory>

namespace flotilla {

/// The folder that a cluster's members keep their files in. A temporary one is removed with this object, or after
/// Flotilla has crashed.
class EtcdDataFolder {
public:
    /// folder: new or empty, and kept; "": a temporary one.
    static Result<std::unique_ptr<EtcdDataFolder>> make(const QString &folder);
    ~EtcdDataFolder();
    EtcdDataFolder(const EtcdDataFolder &) = delete;
    EtcdDataFolder &operator=(const EtcdDataFolder &) = delete;
    EtcdDataFolder(EtcdDataFolder &&) = delete;
    EtcdDataFolder &operator=(EtcdDataFolder &&) = delete;

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Replaces `to` by a copy of the folder `from`. Blocks of zeros, which etcd reserves, take no space in it.
    static Result<Done> copy(const QString &from, const QString &to);

private:
    explicit EtcdDataFolder(QString path) : m_path(std::move(path)) {}

    QString m_path;
    QProcess m_cleanupShell; ///< of a temporary folder, when its input ends
};

} // namespace flotilla
