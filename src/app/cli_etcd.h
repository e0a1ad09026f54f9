#pragma once

#include <QStringList>

namespace flotilla {

/// `flotilla-cli etcd`: plays a scenario on real etcd members. Returns the exit code.
int runEtcd(const QStringList &arguments);
/// `flotilla-cli watch`: tells how the members of a running etcd cluster stand. Returns the exit code.
int runWatch(const QStringList &arguments);

} // namespace flotilla
