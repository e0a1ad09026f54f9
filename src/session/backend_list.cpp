#include "session/backend_list.h"

#include "session/backend/backend.h"
#include "session/backend/file_backend.h"
#include "session/builtin/builtin_backend.h"
#ifndef Q_OS_WASM
#include "etcd/etcd_backend.h"
#include "etcd/watch_backend.h"
#endif

#include <QCoreApplication>

#include <utility>

namespace flotilla {

#ifdef Q_OS_WASM
static Result<std::unique_ptr<Backend>> makeNoEtcd(const RunSource &)
{
    return Error{QCoreApplication::translate(
                     "Backends", "A browser cannot start or reach etcd. Use the desktop program.")
                     .toStdString()};
}
#endif

QMap<QString, BackendFactory> &backendFactories()
{
    static QMap<QString, BackendFactory> all{
        {kBuiltInEngine, &BuiltInBackend::make},
        {kFileEngine, &makeFileBackend},
#ifdef Q_OS_WASM
        {kEtcdEngine, &makeNoEtcd},
        {kWatchEngine, &makeNoEtcd},
#else
        {kEtcdEngine, &EtcdBackend::make},
        {kWatchEngine, &WatchBackend::make},
#endif
    };
    return all;
}

Result<std::unique_ptr<Backend>> makeBackend(const RunSource &source)
{
    if (const BackendFactory make = backendFactories().value(source.engine))
        return make(source);
    const Script *script = source.script();
    return Error{QStringLiteral("%1: there is no engine \"%2\"; write builtin, etcd or file")
                     .arg(script ? script->fileName : QString(), source.engine)
                     .toStdString(),
                 Fault::BadInput};
}

RunSource newEtcdSource(RunSetup setup, QVariantMap settings)
{
    return {NewRun{std::move(setup)}, kEtcdEngine, std::move(settings)};
}

RunSource watchedEtcdSource(QVariantMap settings)
{
    return {NewRun{}, kWatchEngine, std::move(settings)};
}

Result<Done> checkSource(const RunSource &source)
{
    const auto made = makeBackend(source);
    return made ? Result<Done>(Done{}) : made.error();
}

} // namespace flotilla
