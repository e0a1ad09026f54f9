#pragma once

#include <utility>

#include <QFuture>
#include <QPromise>
#include <QThreadPool>

#include <memory>

namespace flotilla {

/// Returns the pool for the window's long work. That work must stay out of Qt's global pool, for
/// which painting waits. The application waits for the work before it is destroyed.
[[nodiscard]] QThreadPool &backgroundPool();

/// Runs `work` on backgroundPool(), and returns a future for its result. `work` receives the
/// QPromise, so that it can report progress and check for cancellation.
template <typename Value, typename Work>
[[nodiscard]] QFuture<Value> inBackground(Work work)
{
    const auto promise = std::make_shared<QPromise<Value>>();
    promise->start();
    backgroundPool().start([promise, work = std::move(work)] {
        promise->addResult(work(*promise));
        promise->finish();
    });
    return promise->future();
}

} // namespace flotilla
