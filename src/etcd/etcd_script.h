#pragma once

#include "core/result.h"
#include "etcd/etcd_cluster.h"
#include "formats/scenario/script.h"

namespace flotilla {

/// Returns the options for starting a scenario's cluster on etcd. Returns an error with the line
/// and the reason if it finds a statement that real members do not support. The timers and the
/// number of members are checked later, by EtcdCluster::make().
[[nodiscard]] Result<EtcdOptions> etcdOptionsOf(const Script &script);

} // namespace flotilla
