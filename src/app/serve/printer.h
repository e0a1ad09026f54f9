#pragma once

#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <thread>

namespace flotilla {

/// Prints for people on a thread of its own, so that a stopped terminal never stops the caller.
/// Lines are left out, and counted, while too many wait.
class BackgroundPrinter {
public:
    explicit BackgroundPrinter(std::FILE *stream);
    /// Waits for the last lines, as long as the stream takes some.
    ~BackgroundPrinter();
    BackgroundPrinter(const BackgroundPrinter &) = delete;
    BackgroundPrinter &operator=(const BackgroundPrinter &) = delete;

    /// Prints one line, as say() does.
    void print(const std::string &line);
    /// Writes bytes as they are, behind the lines so far.
    void writeRaw(std::string_view bytes);

private:
    struct Queue;

    std::shared_ptr<Queue> m_queue; ///< a thread that is stuck outlives this object
    std::thread m_thread;
};

} // namespace flotilla
