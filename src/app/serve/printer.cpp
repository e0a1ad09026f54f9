#include "app/serve/printer.h"

#include "app/terminal.h"
#include "model/text/plain_text.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <utility>

namespace flotilla {

struct BackgroundPrinter::Queue {
    static constexpr std::size_t kMostLines = 2000;

    struct Line {
        std::string text;
        int descriptor;
    };

    void writeLines()
    {
        std::unique_lock lock(mutex);
        while (true) {
            changed.wait(lock, [this] { return isClosed || !lines.empty(); });
            if (lines.empty())
                break;
            auto [text, target] = std::move(lines.front());
            lines.pop_front();
            if (droppedLineCount > 0)
                text.insert(0, "Lines left out while the output was held up: "
                                   + std::to_string(std::exchange(droppedLineCount, 0)) + ".\n");
            lock.unlock();
            const bool isWritten = writeUnbuffered(target, text);
            lock.lock();
            hasFailed = hasFailed || (!isWritten && target == descriptor);
        }
        isThreadDone = true;
        changed.notify_all();
    }

    /// Asks the thread to finish, and waits until it has written the queued lines. Returns false if
    /// the thread makes no progress for `patience`.
    bool close(std::chrono::milliseconds patience)
    {
        std::unique_lock lock(mutex);
        isClosed = true;
        changed.notify_all();
        std::size_t before = lines.size();
        while (!changed.wait_for(lock, patience, [this] { return isThreadDone; }))
            if (std::exchange(before, lines.size()) == lines.size())
                return false;
        return true;
    }

    std::mutex mutex;
    std::condition_variable changed;
    int descriptor = -1; ///< The descriptor of the printer's own stream.
    std::deque<Line> lines;
    /// The number of lines that were dropped just before `lines.front()`.
    std::size_t droppedLineCount = 0;
    Backlog backlog = Backlog::DropOldest;
    bool hasFailed = false;
    bool isClosed = false;
    bool isThreadDone = false;
};

BackgroundPrinter::BackgroundPrinter(std::FILE *stream, Backlog backlog)
    : m_queue(std::make_shared<Queue>())
{
    m_queue->backlog = backlog;
    m_queue->descriptor = fileno(stream);
    m_thread = std::thread(&Queue::writeLines, m_queue);
}

BackgroundPrinter::~BackgroundPrinter()
{
    if (!m_thread.joinable())
        return;
    if (m_queue->close(std::chrono::seconds(2)))
        m_thread.join();
    else
        m_thread.detach();
}

bool BackgroundPrinter::finish(const std::function<bool()> &isInterrupted)
{
    while (!m_queue->close(std::chrono::milliseconds(100)))
        if (isInterrupted()) {
            m_thread.detach();
            return true;
        }
    m_thread.join();
    return !m_queue->hasFailed;
}

void BackgroundPrinter::print(const std::string &line, std::FILE *otherStream)
{
    const std::lock_guard lock(m_queue->mutex);
    if (m_queue->backlog == Backlog::DropOldest && m_queue->lines.size() == Queue::kMostLines) {
        m_queue->lines.pop_front();
        ++m_queue->droppedLineCount;
    }
    m_queue->lines.push_back({plainText(line) + '\n',
                              otherStream != nullptr ? fileno(otherStream) : m_queue->descriptor});
    m_queue->changed.notify_all();
}

void BackgroundPrinter::writeRaw(std::string_view bytes)
{
    const std::lock_guard lock(m_queue->mutex);
    if (m_queue->lines.empty() || m_queue->lines.back().descriptor != m_queue->descriptor)
        m_queue->lines.push_back({{}, m_queue->descriptor});
    m_queue->lines.back().text += bytes;
    m_queue->changed.notify_all();
}

} // namespace flotilla
