#pragma once

#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <thread>

namespace flotilla {

/// Prints human-readable output on its own thread, so that a blocked terminal (Ctrl+S) does not
/// block print() or writeRaw(). If too many lines are queued, it drops the oldest lines and reports
/// their number.
class BackgroundPrinter {
public:
    explicit BackgroundPrinter(std::FILE *stream);
    /// Waits until the queued lines are written. Gives up if the stream stops accepting output.
    ~BackgroundPrinter();
    BackgroundPrinter(const BackgroundPrinter &) = delete;
    BackgroundPrinter &operator=(const BackgroundPrinter &) = delete;

    /// Queues one line. Control characters are escaped, as in say().
    void print(const std::string &line);
    /// Queues `bytes` after the lines queued so far, without escaping them or adding a newline.
    void writeRaw(std::string_view bytes);

private:
    struct Queue;

    /// Shared with the thread, which outlives this object if it is blocked in a write.
    std::shared_ptr<Queue> m_queue;
    std::thread m_thread;
};

} // namespace flotilla
