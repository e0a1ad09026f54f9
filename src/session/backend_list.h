#pragma once

#include "session/backend/run_source.h"

#include <QMap>

namespace flotilla {

class Backend;

/// Creates a back end without starting it, or returns why `source` does not suit that back end. A
/// factory is fast, so it can also be called just to validate a source.
using BackendFactory = Result<std::unique_ptr<Backend>> (*)(const RunSource &source);

/// Returns the factories of all back ends, by their name in RunSource::engine. Tests may add their
/// own before the first session opens.
[[nodiscard]] QMap<QString, BackendFactory> &backendFactories();

/// Creates the back end that `source` names, without starting it. An error says why the source
/// cannot be played.
[[nodiscard]] Result<std::unique_ptr<Backend>> makeBackend(const RunSource &source);

/// Returns the source of a run that starts its own etcd members. `etcd/etcd_backend.h` lists the
/// settings.
[[nodiscard]] RunSource newEtcdSource(RunSetup setup, QVariantMap settings);
/// Returns the source of a run that watches an existing etcd cluster. `etcd/watch_backend.h` lists
/// the settings.
[[nodiscard]] RunSource watchedEtcdSource(QVariantMap settings);

/// Returns the error of makeBackend(), if there is one.
[[nodiscard]] Result<Done> checkSource(const RunSource &source);

} // namespace flotilla
