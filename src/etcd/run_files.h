#pragma once

#include <utility>

#include "core/result.h"

#include <QProcess>
#include <QString>

#include <memory>

namespace flotilla {

/// The folder that a cluster's members keep their files in. A temporary one is removed with this object, or after
/// Flotilla has crashed.
class RunFiles {
public:
    /// folder: new or empty, and kept; "": a temporary one.
    static Result<std::unique_ptr<RunFiles>> make(const QString &folder);
    ~RunFiles();
    RunFiles(const RunFiles &) = delete;
    RunFiles &operator=(const RunFiles &) = delete;
    RunFiles(RunFiles &&) = delete;
    RunFiles &operator=(RunFiles &&) = delete;

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Replaces `to` by a copy of the folder `from`. Blocks of zeros, which etcd reserves, take no space in it.
    static Result<Done> copy(const QString &from, const QString &to);

private:
    explicit RunFiles(QString path) : m_path(std::move(path)) {}

    QString m_path;
    QProcess m_remover; ///< of a temporary folder, when its input ends
};

} // namespace flotilla
