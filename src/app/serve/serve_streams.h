#pragma once

#include "app/cli_story.h"
#include "app/serve/line_editor.h"

#include <optional>

namespace flotilla {

/// Manages the standard streams of `flotilla-cli serve`. A person (interactive mode) gets sentences
/// and a prompt, and a program gets JSON.
class ServeStreams {
public:
    /// Opens the streams. A person always gets the story. With `printsStory`, a program gets it
    /// too, on standard error.
    ServeStreams(bool isForPerson, bool printsStory);

    [[nodiscard]] bool isForPerson() const { return m_interactiveStdoutPrinter.has_value(); }
    [[nodiscard]] InputSource &input() { return m_editor ? *m_editor : *m_inputWithoutEditor; }
    /// Stops reading input, and restores the terminal's modes.
    void closeInput();

    /// Prints `lines` on standard output, and flushes the stream.
    void tell(const PrintedLines &lines);
    /// Prints a JSON answer from Drive, converted to sentences in interactive mode. There, a plain
    /// success is printed as "ok", unless `isResultVisible` says that the user sees the result
    /// anyway.
    void printAnswer(const std::string &json, bool isResultVisible);
    void tellProblem(std::string_view why);
    /// Prints the story's new steps, if the story is enabled. See LiveStory::newLines() for
    /// `includesOpenStep`.
    void tellStory(Backend &backend, bool includesOpenStep);

private:
    /// Writes to standard error; empty unless the story is printed.
    std::optional<BackgroundPrinter> m_stderrPrinter;
    /// Writes to standard output; empty unless the mode is interactive.
    std::optional<BackgroundPrinter> m_interactiveStdoutPrinter;
    /// The line editor; null if `m_inputWithoutEditor` reads the input instead.
    std::unique_ptr<LineEditor> m_editor;
    std::unique_ptr<InputSource> m_inputWithoutEditor;
    LiveStory m_story;
};

} // namespace flotilla
