#pragma once

#include "app/cli/cli_story.h"
#include "app/serve/line_editor.h"

#include <optional>

namespace flotilla {

/// How `flotilla-cli serve` talks.
enum class ServeMode {
    Json,  ///< Answers in JSON, for a program to read.
    Words, ///< Prints answers, story and problems as sentences on standard output, without a prompt.
    /// Prints sentences in the background, with a prompt if a line editor is available.
    Interactive,
};

/// Manages the standard streams of `flotilla-cli serve`.
class ServeStreams {
public:
    /// Opens the streams. In ServeMode::Json, the run's story is printed on standard error, and only
    /// if `printsStory` is true. In the other modes it is printed on standard output.
    ServeStreams(ServeMode mode, bool printsStory);

    [[nodiscard]] bool isForPerson() const { return m_mode == ServeMode::Interactive; }
    [[nodiscard]] bool answersInWords() const { return m_mode != ServeMode::Json; }
    [[nodiscard]] InputSource &input() { return m_editor ? *m_editor : *m_inputWithoutEditor; }
    /// Stops reading input, and restores the terminal's modes.
    void closeInput();

    /// Waits until all lines are written, and returns false if a write has failed; see
    /// BackgroundPrinter::finish(). In ServeMode::Interactive, returns true at once.
    [[nodiscard]] bool finishOutput(const std::function<bool()> &isInterrupted);

    /// Prints `lines` on standard output. A background thread writes them, so the call does not
    /// block.
    void tell(const PrintedLines &lines);
    /// Prints a JSON answer from Drive. If answersInWords(), humanReadableAnswer() converts it
    /// first. If that gives no lines, "ok" is printed, unless `isResultVisible` says that the user
    /// sees the result anyway.
    void printAnswer(const std::string &json, bool isResultVisible);
    void tellProblem(std::string_view why);
    /// Prints the story's new steps, if the story is enabled. See LiveStory::newLines() for
    /// `includesOpenStep`.
    void tellStory(Backend &backend, bool includesOpenStep);

private:
    ServeMode m_mode;
    /// Writes to standard error; empty unless the mode is interactive or the story goes there.
    std::optional<BackgroundPrinter> m_stderrPrinter;
    BackgroundPrinter m_stdoutPrinter;
    /// The line editor; null if `m_inputWithoutEditor` reads the input instead.
    std::unique_ptr<LineEditor> m_editor;
    std::unique_ptr<InputSource> m_inputWithoutEditor;
    LiveStory m_story;
};

} // namespace flotilla
