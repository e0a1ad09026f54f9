#include "sim/exhaustive/crew.h"

#include <algorithm>

namespace flotilla::search {

Crew::Crew(unsigned threads)
    : m_threadCount(threads > 0 ? threads : std::max(1U, std::thread::hardware_concurrency()))
{
}

Crew::~Crew()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isShuttingDown = true;
    }
    m_jobsAvailable.notify_all();
    for (std::thread &thread : m_threads)
        thread.join();
}

void Crew::run(std::size_t count, const std::function<void(std::size_t)> &job)
{
    while (m_threads.size() + 1 < m_threadCount && m_threads.size() + 1 < count)
        m_threads.emplace_back([this] { workerLoop(); });
    std::unique_lock lock(m_mutex);
    m_job = &job;
    m_jobCount = count;
    m_startedJobCount = m_finishedJobCount = 0;
    m_jobsAvailable.notify_all();
    runPendingJobs(lock);
    m_allJobsDone.wait(lock, [this] { return m_finishedJobCount == m_jobCount; });
}

void Crew::workerLoop()
{
    std::unique_lock lock(m_mutex);
    while (!m_isShuttingDown) {
        runPendingJobs(lock);
        m_jobsAvailable.wait(lock,
                             [this] { return m_isShuttingDown || m_startedJobCount < m_jobCount; });
    }
}

void Crew::runPendingJobs(std::unique_lock<std::mutex> &lock)
{
    while (m_startedJobCount < m_jobCount) {
        const std::size_t number = m_startedJobCount++;
        lock.unlock();
        (*m_job)(number);
        lock.lock();
        if (++m_finishedJobCount == m_jobCount)
            m_allJobsDone.notify_one();
    }
}

} // namespace flotilla::search
