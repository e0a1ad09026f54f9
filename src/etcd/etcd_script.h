#pragma once

#include "core/result.h"
#include "etcd/etcd_cluster.h"
#include "scenario/script.h"

namespace flotilla {

/// Returns how the members of a scenario's cluster are started. Refused, with the line and the reason, if anything in
/// the scenario does not apply to real members.
[[nodiscard]] Result<EtcdOptions> etcdOptionsOf(const Script &script);

/// Returns what is wrong with a line, as FILE:LINE: the line: why.
[[nodiscard]] Error wrongLine(const Script &script, const Statement &statement,
                              const std::string &why, Fault fault);

} // namespace flotilla
