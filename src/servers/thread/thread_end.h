#pragma once

#include <QThread>

#include <mutex>

#if defined(__SANITIZE_THREAD__)
#include <future>
#endif

namespace flotilla {

/// Makes the end of a thread visible to ThreadSanitizer. In other builds it does nothing.
///
/// If a thread ends before QThread::wait() is called, wait() synchronizes only through a lock
/// inside Qt, which the sanitizer cannot see.
class TsanThreadEndSync {
public:
#if defined(__SANITIZE_THREAD__)
    /// Makes wait() return when the calling thread ends. Call this in the thread that is about to
    /// end.
    void registerThread()
    {
        // The promise's destructor makes the future ready when the thread exits, after Qt has
        // deleted the thread's objects.
        thread_local const std::promise<void> life = std::move(m_endPromise);
    }
    void wait()
    {
        m_endFuture.wait();
    }

private:
    std::promise<void> m_endPromise;
    std::future<void> m_endFuture = m_endPromise.get_future();
#else
    void registerThread() {}
    void wait() {}
#endif
};

/// Ends `thread` after one last request, and waits until the thread has ended. `post(quit)` must
/// queue that request, and the request must call `quit()` in the thread.
///
/// A mutex keeps the thread alive until `post` has returned. Qt first queues an event, and then
/// wakes the thread's event dispatcher without holding a lock. A thread that ended between these
/// two steps would already have deleted that dispatcher.
template <typename Post>
void endThread(QThread &thread, const Post &post)
{
    std::mutex posting;
    TsanThreadEndSync end;
    {
        const std::scoped_lock lock(posting);
        post([&posting, &end, &thread] {
            const std::scoped_lock posted(posting);
            end.registerThread();
            thread.quit();
        });
    }
    thread.wait();
    end.wait();
}

} // namespace flotilla
