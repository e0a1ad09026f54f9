#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>

namespace flotilla {

/// Prints output on its own thread, so that a blocked terminal (Ctrl+S) or an unread pipe does
/// not block print() or writeRaw().
class BackgroundPrinter {
public:
    enum class Backlog : std::uint8_t {
        DropOldest, ///< If too many lines are queued, the oldest are dropped and counted.
        KeepAll,
    };

    explicit BackgroundPrinter(std::FILE *stream, Backlog backlog = Backlog::DropOldest);
    /// Waits until the queued lines are written. Gives up if the stream stops accepting output.
    ~BackgroundPrinter();
    BackgroundPrinter(const BackgroundPrinter &) = delete;
    BackgroundPrinter &operator=(const BackgroundPrinter &) = delete;

    /// Queues one line. Control characters are escaped, as in say(). With `otherStream`, the line
    /// goes to that stream, but keeps its place among the printer's other lines.
    void print(const std::string &line, std::FILE *otherStream = nullptr);
    /// Queues `bytes` after the lines queued so far, without escaping them or adding a newline.
    void writeRaw(std::string_view bytes);
    /// Waits until the queued lines are written, however long that takes. Returns false if a write
    /// has failed. If the stream is blocked and `isInterrupted` returns true, stops waiting and
    /// returns true. The printer must not be used afterwards.
    [[nodiscard]] bool finish(const std::function<bool()> &isInterrupted);

private:
    struct Queue;

    /// Shared with the thread, which outlives this object if it is blocked in a write.
    std::shared_ptr<Queue> m_queue;
    std::thread m_thread;
};

} // namespace flotilla
