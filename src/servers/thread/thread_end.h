#pragma once

#include <QThread>

#include <mutex>

#if defined(__SANITIZE_THREAD__)
#include <future>
#endif

namespace flotilla {

/// Tells the thread sanitizer that a thread has ended, and does nothing in other builds.
///
/// If the thread ends before QThread::wait() is called, that takes only a lock of Qt's, which the
/// sanitizer cannot see.
class TsanThreadEndSync {
public:
#if defined(__SANITIZE_THREAD__)
    /// To be called in the thread.
    void registerThread()
    {
        // Its destructor makes the future ready, after Qt has deleted the thread's objects.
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

/// Ends a thread after a last request, and waits for that. `post(quit)` sends the request, which
/// has to call `quit()` on the thread.
///
/// The thread lives until `post` has returned. Qt queues an event first, and then wakes the thread's
/// event dispatcher without a lock. A thread that ends in between has deleted that dispatcher.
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
