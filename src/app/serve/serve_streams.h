#pragma once

#include "app/cli/cli_story.h"
#include "app/serve/line_editor.h"

#include <optional>

namespace flotilla {

/// Manages the standard streams of `flotilla-cli serve`. In interactive mode (`isForPerson`), the
/// output is in sentences, with a prompt if a line editor is available. Otherwise the answers are
/// in JSON, for a program to read.
class ServeStreams {
public:
    /// Opens the streams. In interactive mode (`isForPerson`), the run's story is printed on
    /// standard output. Otherwise it is printed on standard error, and only if `printsStory` is
    /// true.
    ServeStreams(bool isForPerson, bool printsStory);

    [[nodiscard]] bool isForPerson() const { return m_interactiveStdoutPrinter.has_value(); }
    [[nodiscard]] InputSource &input() { return m_editor ? *m_editor : *m_inputWithoutEditor; }
    /// Stops reading input, and restores the terminal's modes.
    void closeInput();

    /// Prints `lines` on standard output. In interactive mode, they are written in the background.
    void tell(const PrintedLines &lines);
    /// Prints a JSON answer from Drive. In interactive mode, humanReadableAnswer() converts it
    /// first. If that gives no lines, "ok" is printed, unless `isResultVisible` says that the user
    /// sees the result anyway.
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
