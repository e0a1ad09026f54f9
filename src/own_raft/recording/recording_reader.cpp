#include "own_raft/recording/recording_reader.h"

#include "model/text/phrases.h"
#include "model/text/trace_lines.h"
#include "own_raft/recording/recording_assembly.h"

#include <algorithm>
#include <set>
#include <utility>

namespace flotilla {

namespace {

std::set<std::size_t> serversWritingIn(const RecordingFilePart &part)
{
    std::set<std::size_t> writers;
    for (const ScannedLine &line : part.lines)
        writers.insert(line.server);
    return writers;
}

bool isBlankStart(const ScannedLine &line)
{
    const RecordedStep &step = line.step;
    return step.kind == RecordedStep::Kind::Start && step.term.value_or(0) == 0
           && (!step.log || step.log->entries.empty());
}

/// Splits `part` into its tests. A recorder that does not know the test's name writes consecutive
/// tests into one file. A new test is assumed where all servers start afresh with an empty state,
/// after an earlier term above 0. A part is not split if its header has a start time, or a test
/// name other than "run".
std::vector<RecordingFilePart> splitIntoTests(RecordingFilePart part)
{
    const std::size_t servers = serversWritingIn(part).size();
    std::vector<std::size_t> begins;
    const bool isNamed = !part.header.test.empty() && part.header.test != "run";
    std::set<std::size_t> started;
    std::size_t first = 0;
    bool hasTerms = false;
    for (std::size_t at = 0; at < part.lines.size() && !isNamed && !part.header.startUnixMicros;
         ++at) {
        const ScannedLine &line = part.lines[at];
        if (!isBlankStart(line)) {
            hasTerms = hasTerms || line.step.term > 0;
            if (!started.contains(line.server) || line.step.kind == RecordedStep::Kind::Kill)
                started.clear();
            continue;
        }
        first = started.empty() ? at : first;
        started.insert(line.server);
        if (started.size() < servers)
            continue;
        started.clear();
        if (first > 0 && std::exchange(hasTerms, false))
            begins.push_back(first);
    }
    std::vector<RecordingFilePart> tests(begins.size() + 1);
    for (std::size_t test = begins.size(); test > 0; --test) {
        const auto begin = part.lines.begin() + static_cast<std::ptrdiff_t>(begins[test - 1]);
        tests[test] = {part.header,
                       {std::make_move_iterator(begin), std::make_move_iterator(part.lines.end())},
                       part.metadata};
        tests[test].metadata.lines = tests[test].lines.size();
        part.lines.erase(begin, part.lines.end());
        part.metadata.lines -= tests[test].metadata.lines;
        part.metadata.result = TestResult::Unknown;
        part.metadata.output.clear();
        part.metadata.isCutOff = false;
        part.metadata.endMicros = 0;
    }
    tests.front() = std::move(part);
    return tests;
}

} // namespace

void RecordingReader::storeLine(LineScanResult scan, std::uint64_t number)
{
    using Scanned = ScannedLine::Kind;
    ScannedLine &line = scan.line;
    if (line.kind == Scanned::Header)
        m_parts.push_back({std::move(scan.extras), {}, {}});
    RaftRecording &metadata = m_parts.back().metadata;
    ++metadata.lines;
    if (metadata.result != TestResult::Unknown)
        return; // Ignore lines that servers write after their test has ended.
    if (line.kind == Scanned::Setup) {
        metadata.setupMistakes.push_back(
            {scan.extras.untrustedRecordingPart, line.step.text, line.step.place.at});
    } else if (line.kind == Scanned::End) {
        metadata.result = scan.extras.failed == true ? TestResult::Failed : TestResult::Passed;
        metadata.output = std::move(scan.extras.output);
        metadata.endMicros = line.step.micros;
    } else if (line.kind == Scanned::Step) {
        line.step.file = m_files.size() - 1;
        line.step.line = number;
        m_parts.back().lines.push_back(std::move(line));
    }
}

Result<Done> RecordingReader::parseLine(std::string_view text, std::uint64_t number)
{
    const auto wrong = [&](const std::string &what) {
        return Error{m_files.back() + ':' + std::to_string(number) + ": " + what, Fault::BadInput};
    };
    LineScanResult scan = scanRecordedLine(text, m_ids);
    const bool isFirst = m_parts.size() == m_firstPartIndexOfCurrentFile;
    const bool isHeader = scan.line.kind == ScannedLine::Kind::Header;
    if ((isFirst || isHeader)
        && (!isHeader || !scan.problem.empty() || scan.extras.schema != "flotilla-raft/1"))
        return wrong(phrase("Recording", "the first line of a recording must be "
                                         "{\"schema\":\"flotilla-raft/1\"}; this version reads no "
                                         "other format"));
    // Several processes may share one file. If one is killed in the middle of a line, the next line
    // of another process continues that half line. Skip the half line, and parse the complete one.
    const bool isShared = !isFirst && m_parts.back().header.startUnixMicros;
    if (const std::size_t last = text.rfind("{\"ev\":");
        !scan.problem.empty() && isShared && last != std::string_view::npos && last > 0)
        scan = scanRecordedLine(text.substr(last), m_ids);
    const bool isCutOff = !scan.problem.empty() && (scan.isCutOff || !text.ends_with('}'));
    // Detect the tail of a line whose beginning was overwritten by a shorter line.
    const bool isRest =
        !isFirst && !text.starts_with('{') && text.ends_with('}') && text.contains('"');
    if (!scan.problem.empty() && (isRest || text.contains('\0')))
        m_pendingCutOffLineError = wrong(
            phrase("Recording", "several processes have written over each other in this file. "
                                "Get the current recorder (flotilla-cli recorder), which lets "
                                "them share it, and record again"));
    else if (isCutOff && !isShared)
        m_pendingCutOffLineError = wrong(scan.problem);
    else if (!isCutOff && !scan.problem.empty())
        return wrong(scan.problem);
    else if (!isCutOff)
        storeLine(std::move(scan), number);
    return Done{};
}

Result<Done> RecordingReader::read(TraceLines &lines, const std::string &name)
{
    m_files.push_back(name);
    m_firstPartIndexOfCurrentFile = m_parts.size();
    if (auto begun = lines.rewind(); !begun)
        return begun;
    for (std::uint64_t number = 1;; ++number) {
        auto line = lines.next();
        if (!line)
            return line.error();
        if (!*line)
            break;
        const std::string_view text = **line;
        if (text.find_first_not_of(" \t") == std::string_view::npos)
            continue;
        if (m_pendingCutOffLineError && !text.starts_with("{\"ev\":\"end\"")
            && !text.starts_with("{\"schema\":"))
            return *m_pendingCutOffLineError; // The damaged line is in the middle of the recording.
        if (std::exchange(m_pendingCutOffLineError, std::nullopt))
            m_parts.back().metadata.isCutOff = true;
        if (auto taken = parseLine(text, number); !taken)
            return taken;
    }
    if (m_parts.size() == m_firstPartIndexOfCurrentFile)
        return Error{phrase("Recording", "%1: the file is empty").arg(name), Fault::BadInput};
    if (std::exchange(m_pendingCutOffLineError, std::nullopt))
        m_parts.back().metadata.isCutOff = true;
    return Done{};
}

Result<std::vector<RaftRecording>> RecordingReader::finish()
{
    std::vector<std::vector<RecordingFilePart>> clusters;
    std::set<std::size_t> writers; // The servers of the last cluster.
    for (RecordingFilePart &part : m_parts) {
        std::set<std::size_t> own = serversWritingIn(part);
        const bool isNew = clusters.empty() || std::ranges::any_of(own, [&](std::size_t server) {
                               return writers.contains(server);
                           });
        if (isNew) {
            clusters.emplace_back();
            writers.clear();
        }
        writers.merge(own);
        clusters.back().push_back(std::move(part));
    }
    std::vector<std::vector<RecordingFilePart>> tests;
    for (std::vector<RecordingFilePart> &cluster : clusters) {
        if (cluster.size() > 1)
            tests.push_back(std::move(cluster));
        else
            for (RecordingFilePart &test : splitIntoTests(std::move(cluster.front())))
                tests.emplace_back().push_back(std::move(test));
    }
    std::vector<RaftRecording> recordings;
    for (std::vector<RecordingFilePart> &test : tests) {
        auto recording = assembleRecording(std::move(test), m_ids, m_files);
        if (!recording)
            return recording.error();
        recordings.push_back(*std::move(recording));
    }
    return recordings;
}

Result<std::vector<RaftRecording>> readRecordings(TraceLines &lines, const std::string &name)
{
    RecordingReader reader;
    if (auto done = reader.read(lines, name); !done)
        return done.error();
    return reader.finish();
}

} // namespace flotilla
