#pragma once

#include "core/result.h"
#include "etcd/etcd_options.h"

#include <QProcessEnvironment>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

namespace flotilla {

/// An etcd server on this computer.
struct EtcdProgram {
    QString path; ///< absolute
    QString version;

    /// Finds a program and asks it for its version. Refused unless it is etcd 3.4 or later.
    [[nodiscard]] static Result<EtcdProgram> inspect(const QString &program);
    /// Returns the flags for these options. Refused if this version does not accept them.
    [[nodiscard]] Result<QStringList> flagsFor(const EtcdOptions &options) const;
};

/// Returns the absolute path of a program. A name without a slash is looked for in PATH and in Homebrew's folders.
[[nodiscard]] Result<QString> findEtcdExecutable(const QString &program);
/// Refused if etcd does not accept these timers.
[[nodiscard]] Result<Done> checkEtcdTimers(const EtcdOptions &options);
/// Returns the few variables that members get. Others could name a configuration file, a data folder or a proxy.
[[nodiscard]] QProcessEnvironment memberEnvironment();

} // namespace flotilla
