#pragma once

#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace flotilla::search {

/// A thread pool for parallel loops. The calling thread runs jobs too, so a loop advances even
/// before a worker has woken up. Workers are created when run() first needs them.
class Crew {
public:
    /// Creates a pool of `threads` threads, counting the caller. 0 means one per hardware thread.
    explicit Crew(unsigned threads);
    ~Crew();
    Crew(const Crew &) = delete;
    Crew &operator=(const Crew &) = delete;

    [[nodiscard]] unsigned size() const { return m_threadCount; }
    /// Calls job(0) to job(count - 1), and returns when all calls have returned.
    void run(std::size_t count, const std::function<void(std::size_t)> &job);

private:
    void workerLoop();
    void runPendingJobs(std::unique_lock<std::mutex> &lock);

    unsigned m_threadCount;
    std::vector<std::thread> m_threads;
    std::mutex m_mutex; ///< Guards the counters and the flag below, and writes to `m_job`.
    std::condition_variable m_jobsAvailable;
    std::condition_variable m_allJobsDone;
    const std::function<void(std::size_t)> *m_job = nullptr;
    std::size_t m_jobCount = 0;
    std::size_t m_startedJobCount = 0;
    std::size_t m_finishedJobCount = 0;
    bool m_isShuttingDown = false;
};

} // namespace flotilla::search
