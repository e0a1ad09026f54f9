#pragma once

#include "core/result.h"
#include "etcd/etcd_options.h"

#include <QProcessEnvironment>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

namespace flotilla {

/// An etcd server executable on this computer.
struct EtcdProgram {
    QString path; ///< The absolute path of the executable.
    QString version;

    /// Finds `program` and asks it for its version. Returns an error unless it is etcd 3.4 or
    /// later.
    [[nodiscard]] static Result<EtcdProgram> inspect(const QString &program);
    /// Returns the command-line flags for `options`, or an error if this version of etcd does not
    /// accept the options.
    [[nodiscard]] Result<QStringList> flagsFor(const EtcdOptions &options) const;
};

/// Returns the absolute path of `program`, or an error if there is no such executable. A name
/// without a slash is looked up in PATH, and on macOS also in Homebrew's folders.
[[nodiscard]] Result<QString> findEtcdExecutable(const QString &program);
/// Returns an error if etcd does not accept the heartbeat interval or the election timeout.
[[nodiscard]] Result<Done> checkEtcdTimers(const EtcdOptions &options);
/// Returns the minimal environment in which members run. Other variables are left out, because they
/// could point etcd to a configuration file, a data folder or a proxy.
[[nodiscard]] QProcessEnvironment memberEnvironment();

} // namespace flotilla
