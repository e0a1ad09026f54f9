#pragma once

#include "app/serve/serve_streams.h"

namespace flotilla {

/// Prints hints about problems that are easy to miss among the answers of `flotilla-cli serve`.
class ServeAdvice {
public:
    explicit ServeAdvice(ServeStreams &streams) : m_streams(streams) {}

    /// Records that the input line with the number `line` was answered with an error.
    void noteFailedLine(int line);
    [[nodiscard]] bool hasFailedLines() const { return m_failedLineCount > 0; }
    /// Suggests the `submit` command if the message `text` seems to be addressed to one server, as
    /// in `S3 hello`. The hint is given at most once.
    void suggestSubmitIfNamesServer(const std::string &text, NodeId client, const Names &names);

    /// Prints how many input lines have failed, if that number has changed since the last report.
    /// Does nothing in interactive mode.
    void tellFailures();
    /// Prints that the servers keep running although the input has ended, and how to stop them.
    void reportEndOfInput();

private:
    ServeStreams &m_streams;
    int m_failedLineCount = 0;
    int m_reportedFailedLineCount = 0;
    int m_firstFailedLineNumber = 0; ///< The line number of the first failed input line.
    bool m_hasSuggestedSubmit = false;
};

} // namespace flotilla
