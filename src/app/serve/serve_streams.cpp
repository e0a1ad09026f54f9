#include "app/serve/serve_streams.h"

#include "app/serve/serve_words.h"
#include "app/terminal.h"

namespace flotilla {

ServeStreams::ServeStreams(bool isForPerson, bool tellsStory)
{
    if (isForPerson || tellsStory)
        m_errors.emplace(stderr);
    if (isForPerson)
        m_editor = LineEditor::open(m_terminal.emplace(stdout));
    if (!m_editor)
        m_plainInput = plainInput();
}

void ServeStreams::closeInput()
{
    m_editor.reset();
    m_plainInput.reset();
}

void ServeStreams::tell(const PrintedLines &lines)
{
    for (const std::string &line : lines)
        if (m_editor)
            m_editor->print(line);
        else if (m_terminal)
            m_terminal->print(line);
        else
            std::puts(line.c_str());
    std::fflush(stdout);
}

void ServeStreams::answer(const std::string &json, bool isEvident)
{
    const PrintedLines lines = m_terminal ? answerForPerson(json) : PrintedLines{json};
    tell(lines.empty() && !isEvident ? PrintedLines{"ok"} : lines);
}

void ServeStreams::tellProblem(std::string_view why)
{
    const std::string line = "flotilla-cli: " + std::string(why);
    if (m_terminal && isTerminal(stderr)) // in its place among the other lines
        tell({line});
    else if (m_errors)
        m_errors->print(line);
    else
        complain(why);
}

void ServeStreams::tellStory(Backend &backend, bool includesOpenStep)
{
    if (m_terminal)
        tell(m_story.newLines(backend, includesOpenStep));
    else if (m_errors)
        for (const std::string &line : m_story.newLines(backend, includesOpenStep))
            m_errors->print(line);
}

} // namespace flotilla
