#pragma once

#include "session/backend/run_source.h"

#include <QMap>

namespace flotilla {

class Backend;

/// Makes a back end that has not started, or says why the source does not apply to it. It is quick and starts
/// nothing, so that it also serves as a check.
using BackendFactory = Result<std::unique_ptr<Backend>> (*)(const RunSource &source);

/// Returns all back ends, by their name in RunSource::engine. Tests may add theirs before the first session opens.
[[nodiscard]] QMap<QString, BackendFactory> &backendFactories();

/// Makes the back end that a source names; it starts nothing. An error says why the source cannot be played.
[[nodiscard]] Result<std::unique_ptr<Backend>> makeBackend(const RunSource &source);

/// Returns the source of a run on etcd members that are started for it. `etcd/etcd_backend.h` lists the settings.
[[nodiscard]] RunSource newEtcdSource(RunSetup setup, QVariantMap settings);
/// Returns the source of a run that watches an etcd cluster. `etcd/watch_backend.h` lists the settings.
[[nodiscard]] RunSource watchedEtcdSource(QVariantMap settings);

/// Returns the error of makeBackend(), if there is one.
[[nodiscard]] Result<Done> checkSource(const RunSource &source);

} // namespace flotilla
