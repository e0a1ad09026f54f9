#include "app/serve/serve_streams.h"

#include "app/serve/serve_words.h"
#include "app/terminal.h"

namespace flotilla {

ServeStreams::ServeStreams(ServeMode mode, bool printsStory)
    : m_mode(mode), m_stdoutPrinter(stdout, isForPerson() ? BackgroundPrinter::Backlog::DropOldest
                                                          : BackgroundPrinter::Backlog::KeepAll)
{
    if (isForPerson() || (printsStory && !answersInWords()))
        m_stderrPrinter.emplace(stderr);
    if (isForPerson())
        m_editor = LineEditor::open(m_stdoutPrinter);
    if (!m_editor)
        m_inputWithoutEditor = makeInputWithoutEditor();
}

void ServeStreams::closeInput()
{
    m_editor.reset();
    m_inputWithoutEditor.reset();
}

bool ServeStreams::finishOutput(const std::function<bool()> &isInterrupted)
{
    return isForPerson() || m_stdoutPrinter.finish(isInterrupted);
}

void ServeStreams::tell(const PrintedLines &lines)
{
    for (const std::string &line : lines)
        if (m_editor)
            m_editor->print(line);
        else if (answersInWords())
            m_stdoutPrinter.print(line);
        else
            m_stdoutPrinter.writeRaw(line + '\n');
}

void ServeStreams::printAnswer(const std::string &json, bool isResultVisible)
{
    const PrintedLines lines = answersInWords() ? humanReadableAnswer(json) : PrintedLines{json};
    tell(lines.empty() && !isResultVisible ? PrintedLines{"ok"} : lines);
}

void ServeStreams::tellProblem(std::string_view why)
{
    const std::string line = "flotilla-cli: " + std::string(why);
    // In interactive mode, use standard output if standard error goes to a terminal too, so that
    // the lines stay in order.
    if (m_mode == ServeMode::Words || (isForPerson() && isTerminal(stderr)))
        tell({line});
    else if (m_stderrPrinter)
        m_stderrPrinter->print(line);
    else
        m_stdoutPrinter.print(line, stderr);
}

void ServeStreams::tellStory(Backend &backend, bool includesOpenStep)
{
    if (answersInWords())
        tell(m_story.newLines(backend, includesOpenStep));
    else if (m_stderrPrinter)
        for (const std::string &line : m_story.newLines(backend, includesOpenStep))
            m_stderrPrinter->print(line);
}

} // namespace flotilla
