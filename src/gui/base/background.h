#pragma once

#include <utility>

#include <QFuture>
#include <QPromise>
#include <QThreadPool>

#include <memory>

namespace flotilla {

/// Runs `work` on the global thread pool, and returns a future for its result. `work` receives the
/// QPromise, so that it can report progress and check for cancellation.
template <typename Value, typename Work>
[[nodiscard]] QFuture<Value> inBackground(Work work)
{
    const auto promise = std::make_shared<QPromise<Value>>();
    promise->start();
    QThreadPool::globalInstance()->start([promise, work = std::move(work)] {
        promise->addResult(work(*promise));
        promise->finish();
    });
    return promise->future();
}

} // namespace flotilla
