#pragma once

#include "app/serve/serve_streams.h"

namespace flotilla {

/// Says on standard error what the answers and the exit code of `serve` leave unsaid.
class ServeAdvice {
public:
    explicit ServeAdvice(ServeStreams &streams) : m_streams(streams) {}

    /// Notes that virtual time has passed while a line waited.
    void noteTimePassedInWait() { m_hasTimePassedInWait = true; }
    /// Counts a line whose answer has an error.
    void noteFailedLine(int line);
    /// Names --no-wait once, if a wait may be why this line has missed its time or condition.
    void suggestNoWaitOption(int line);
    /// Says once how to write to one server, if a message reads like an attempt at that.
    void suggestSubmitIfNamesServer(const std::string &text, NodeId client, const Names &names);

    /// Tells a program's user how many lines have failed, unless that number has been told.
    void tellFailures();
    /// Says that the servers outlive the input, and how to end them.
    void reportEndOfInput();

private:
    ServeStreams &m_streams;
    int m_failedLineCount = 0;
    int m_reportedFailedLineCount = 0;
    int m_firstFailedLineNumber = 0; ///< the number of its line
    bool m_hasTimePassedInWait = false;
    bool m_hasSuggestedNoWait = false;
    bool m_hasSuggestedSubmit = false;
};

} // namespace flotilla
