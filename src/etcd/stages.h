#pragma once

#include "etcd/etcd_options.h"
#include "scenario/script.h"
#include "session/run_request.h"

namespace flotilla {

// All that the window knows of etcd.

/// Returns why members cannot be started from this program, and what to do; "" if they can.
[[nodiscard]] QString whyNoEtcd(const QString &program);

/// Returns the stage of a new cluster.
[[nodiscard]] Result<StageMaker> etcdStage(const EtcdOptions &options);
/// Returns the stage of a lesson on etcd.
[[nodiscard]] Result<StageMaker> etcdStage(const Script &lesson, const QString &program);
/// Returns the stage of a cluster elsewhere. Nothing is sent before it is opened. endpoints: with commas between them.
[[nodiscard]] Result<StageMaker> watchStage(const QString &endpoints,
                                            const CertificateFiles &files);

} // namespace flotilla
