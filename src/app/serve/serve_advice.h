#pragma once

#include "app/serve/serve_streams.h"

namespace flotilla {

/// Says on standard error what the answers and the exit code of `serve` leave unsaid.
class ServeAdvice {
public:
    explicit ServeAdvice(ServeStreams &streams) : m_streams(streams) {}

    /// Notes that virtual time has passed while a line waited.
    void noteWait() { m_hasWaited = true; }
    /// Counts a line whose answer has an error.
    void noteFailure(int line);
    /// Names --no-wait once, if a wait may be why this line has missed its time or condition.
    void noteMissedTime(int line);
    /// Says once how to write to one server, if a message reads like an attempt at that.
    void noteMessage(const std::string &text, NodeId client, const Names &names);

    /// Tells a program's user how many lines have failed, unless that number has been told.
    void tellFailures();
    /// Says that the servers outlive the input, and how to end them.
    void tellEndOfInput();

private:
    ServeStreams &m_streams;
    int m_failures = 0;
    int m_toldFailures = 0;
    int m_firstFailure = 0; ///< the number of its line
    bool m_hasWaited = false;
    bool m_hasNamedNoWait = false;
    bool m_hasNamedSubmit = false;
};

} // namespace flotilla
