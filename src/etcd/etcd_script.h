#pragma once

#include "core/result.h"
#include "etcd/etcd_cluster.h"
#include "formats/scenario/script.h"

namespace flotilla {

/// Returns the options for starting a scenario's cluster on etcd. If real members do not support
/// something in the scenario, returns an error with the line and the reason.
[[nodiscard]] Result<EtcdOptions> etcdOptionsOf(const Script &script);

} // namespace flotilla
