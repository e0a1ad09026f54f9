#include "formats/trace/trace_reader.h"

#include "formats/trace/trace_line.h"
#include "model/text/phrases.h"

namespace flotilla {

Error emptyTrace(const std::string &name)
{
    return {(name.empty() ? "" : name + ": ")
                + phrase("Trace", "the file is empty; a trace begins with a header line").arg(),
            Fault::BadInput};
}

std::size_t TraceReader::mostBytesOf(std::string_view line)
{
    constexpr std::size_t kBeginning = 200;
    const bool isHeader = line.substr(0, kBeginning).contains("\"header\"");
    return isHeader ? UINT32_MAX : kMostLineBytes;
}

Error TraceReader::wrong(const std::string &what) const
{
    const std::string line = std::to_string(m_line);
    const std::string where =
        m_name.empty() ? phrase("Trace", "line %1").arg(line) : m_name + ":" + line;
    return {where + ": " + what, Fault::BadInput};
}

Result<Done> TraceReader::take(std::string_view line)
{
    ++m_line;
    m_text = line;
    if (m_line > kMostLines)
        return wrong(phrase("Trace", "a trace has at most %1 lines; split it into two files")
                         .arg(std::to_string(kMostLines)));
    if (line.size() > kMostLineBytes && line.size() > mostBytesOf(line))
        return wrong(phrase("Trace", "the line has %1 bytes; at most %2 are allowed")
                         .arg(std::to_string(line.size()), std::to_string(mostBytesOf(line))));
    const auto problem = m_json.parse(line);
    m_isCutOff = problem && problem->isCutOff;
    if (problem)
        return wrong(problem->what);
    TraceLine parts(m_json, m_fold);
    const JsonLine::Value &root = m_json.root();
    if (const std::uint64_t seq = parts.number(root, "seq", UINT64_MAX);
        seq != m_line - m_blank - 1)
        parts.fail("seq",
                   phrase("Trace", "is %1, it must be %2: lines are numbered from 0 without gaps")
                       .arg(std::to_string(seq), std::to_string(m_line - m_blank - 1)));
    if (parts.problem())
        return wrong(*parts.problem());
    return m_line - m_blank == 1 ? takeHeader(parts) : takeEvent(parts);
}

Result<Done> TraceReader::takeAll(TraceLines &lines, const std::function<bool()> &after)
{
    std::optional<Error> cutOff; // unless another line follows
    while (true) {
        const auto line = lines.next();
        if (!line)
            return line.error();
        if (!*line)
            break;
        // A power cut can leave zeros at the end of a file.
        if ((*line)->find_first_not_of(std::string_view(" \t\0", 3)) == std::string_view::npos
            && (*line)->size() <= kMostLineBytes) {
            ++m_line;
            ++m_blank;
            continue;
        }
        if (cutOff)
            return *cutOff;
        if (auto done = take(**line); !done) {
            if (!m_isCutOff || m_line - m_blank == 1)
                return done;
            cutOff = done.error();
            continue;
        }
        if (!after())
            return Error{phrase("Trace", "cancelled"), Fault::Refused};
    }
    if (m_line == m_blank)
        return emptyTrace(m_name);
    m_line -= cutOff ? 1U : 0U;
    return Done{};
}

Result<Done> TraceReader::takeHeader(TraceLine &line)
{
    TraceHeader header = line.header();
    if (line.problem())
        return wrong(*line.problem());
    header.names.clients = m_clients;
    m_fold.begin(header);
    for (TraceSink *sink : m_sinks)
        sink->begin(header);
    return Done{};
}

Result<Done> TraceReader::takeEvent(TraceLine &line)
{
    Event event = line.event(m_status);
    if (!line.problem() && event.at < m_now)
        line.fail("t", phrase("Trace", "is %1, earlier than the previous line at %2")
                           .arg(std::to_string(event.at.micros), std::to_string(m_now.micros)));
    if (line.problem())
        return wrong(*line.problem());
    m_contradiction = m_fold.prepare(event);
    if (m_contradiction)
        return wrong(*m_contradiction);
    m_now = event.at;
    for (TraceSink *sink : m_sinks)
        sink->take(event, m_fold.namesAfter());
    m_fold.commit(event);
    return Done{};
}

} // namespace flotilla
