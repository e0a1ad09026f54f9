#pragma once

#include "app/cli_story.h"
#include "app/serve/line_editor.h"

#include <optional>

namespace flotilla {

/// The standard streams of `serve`: sentences and a prompt for a person, or JSON for a program.
class ServeStreams {
public:
    /// tellsStory: a program gets the story too, on standard error.
    ServeStreams(bool isForPerson, bool printsStory);

    [[nodiscard]] bool isForPerson() const { return m_interactiveStdoutPrinter.has_value(); }
    [[nodiscard]] InputSource &input() { return m_editor ? *m_editor : *m_inputWithoutEditor; }
    /// Reads no more, and leaves the terminal as it was.
    void closeInput();

    /// Prints on standard output, at once.
    void tell(const PrintedLines &lines);
    /// Prints an answer of Drive. isResultVisible: a person sees the result anyway.
    void printAnswer(const std::string &json, bool isResultVisible);
    void tellProblem(std::string_view why);
    /// Prints the new steps. isLast: as of LiveStory.
    void tellStory(Backend &backend, bool includesOpenStep);

private:
    std::optional<BackgroundPrinter> m_stderrPrinter;            ///< only with a story
    std::optional<BackgroundPrinter> m_interactiveStdoutPrinter; ///< only for a person
    std::unique_ptr<LineEditor> m_editor;                        ///< null if m_plainInput reads
    std::unique_ptr<InputSource> m_inputWithoutEditor;
    LiveStory m_story;
};

} // namespace flotilla
