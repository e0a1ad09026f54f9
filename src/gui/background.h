#pragma once

#include <utility>

#include <QFuture>
#include <QPromise>
#include <QThreadPool>

#include <memory>

namespace flotilla {

/// Calls `work` on another thread, and returns its future result. `work` gets the promise, for
/// progress and cancellation.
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
