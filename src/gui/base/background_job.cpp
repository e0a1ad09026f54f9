#include "gui/base/background_job.h"

namespace flotilla {

BackgroundJob::BackgroundJob()
{
    QObject::connect(&m_watcher, &QFutureWatcherBase::finished, &m_watcher, [this] {
        if (!isRunning() || !m_watcher.isFinished())
            return;
        m_cancelFlag.reset();
        std::exchange(m_deliver, nullptr)(); // The receiver may start new work.
    });
}

BackgroundJob::~BackgroundJob()
{
    cancel();
}

void BackgroundJob::cancel()
{
    if (const auto flag = std::exchange(m_cancelFlag, nullptr))
        *flag = true;
    m_deliver = nullptr;
}

} // namespace flotilla
