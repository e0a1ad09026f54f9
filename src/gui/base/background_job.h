#pragma once

#include <utility>

#include "gui/base/background.h"

#include <QFutureWatcher>

#include <atomic>
#include <functional>
#include <memory>
#include <type_traits>

namespace flotilla {

/// Runs one piece of work at a time on backgroundPool(), and hands its result to the thread that
/// owns the job. The result of cancelled work is discarded. The destructor cancels the work,
/// but does not wait for it.
class BackgroundJob {
public:
    /// Becomes true when the work should end, because its result is no longer wanted.
    using CancelFlag = std::atomic<bool>;

    BackgroundJob();
    ~BackgroundJob();
    BackgroundJob(const BackgroundJob &) = delete;
    BackgroundJob &operator=(const BackgroundJob &) = delete;

    /// Cancels earlier work, and calls `work` with a CancelFlag in another thread. `work` may
    /// outlive the job, so it must own its data. Later, `take` gets the result of `work`.
    template <typename Work, typename Take>
    void start(Work work, Take take)
    {
        using WorkResult = std::invoke_result_t<const Work &, const CancelFlag &>;
        cancel();
        m_cancelFlag = std::make_shared<CancelFlag>(false);
        const QFuture<WorkResult> future = inBackground<WorkResult>(
            [flag = m_cancelFlag, work = std::move(work)](auto &) { return work(*flag); });
        m_deliver = [future, take = std::move(take)] { take(future.result()); };
        m_watcher.setFuture(QFuture<void>(future));
    }
    void cancel();
    /// True from start() until the result is handed over, or the work is cancelled.
    [[nodiscard]] bool isRunning() const { return m_cancelFlag != nullptr; }

private:
    std::shared_ptr<CancelFlag> m_cancelFlag; ///< The flag of the running work, or null.
    std::function<void()> m_deliver;          ///< Hands over the result of the running work.
    QFutureWatcher<void> m_watcher;
};

} // namespace flotilla
