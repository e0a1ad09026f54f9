#include "recording/recording_reader.h"

#include "recording/call_matcher.h"
#include "text/json_reader.h"
#include "text/phrases.h"
#include "text/trace_lines.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace flotilla {

namespace {

using StepKind = RecordedStep::Kind;

/// Far more than a test can have; a wrong number must not take all memory.
constexpr std::int64_t kMostRecordedIndex = 1'000'000;
constexpr std::int64_t kMostMicros = 1'000'000'000'000'000;

std::string lowerCase(std::string_view text)
{
    std::string lower(text);
    std::transform(lower.begin(), lower.end(), lower.begin(),
                   [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
    return lower;
}

RequestKind kindOfRequest(std::string_view type)
{
    const std::string name = lowerCase(type);
    const auto has = [&](const char *word) { return name.find(word) != std::string::npos; };
    if (has("snapshot"))
        return RequestKind::Snapshot;
    if (has("append") || has("heartbeat"))
        return RequestKind::Append;
    return has("vote") && !has("pre") ? RequestKind::Vote : RequestKind::Other;
}

/// Takes one line after the header.
class StepScan {
public:
    explicit StepScan(std::string_view line) : m_scan(line, JsonReader::Mode::Tolerant) {}

    /// False if the line has an event of another version, which is passed over.
    bool take(RecordedStep &step);
    [[nodiscard]] const JsonReader &scan() const { return m_scan; }

private:
    void takeField(std::string_view key, RecordedStep &step);
    void takeState(std::string_view key, RecordedStep &step);
    std::int64_t index();
    std::uint8_t server();
    std::vector<Entry> entries();
    RecordedLog logChange();
    std::map<std::uint8_t, std::int64_t> indexes();
    RecordedRequest request();
    RecordedReply reply();

    JsonReader m_scan;
    std::string m_event;
    std::string m_type;
    bool m_hasServer = false;
};

std::int64_t StepScan::index()
{
    const std::int64_t value = m_scan.number();
    if (value > kMostRecordedIndex)
        m_scan.fail(phrase("Recording", "the index %1 is too large").arg(std::to_string(value)));
    return value;
}

std::uint8_t StepScan::server()
{
    const std::int64_t value = m_scan.number();
    if (value < 0 || value >= std::int64_t{kMaxServers}) {
        m_scan.fail(phrase("Recording", "there is no server %1; servers are numbered from 0 to %2")
                        .arg(std::to_string(value), std::to_string(kMaxServers - 1)));
        return 0;
    }
    return static_cast<std::uint8_t>(value);
}

std::vector<Entry> StepScan::entries()
{
    std::vector<Entry> all;
    m_scan.array([&](std::size_t) {
        Entry &entry = all.emplace_back();
        m_scan.array([&](std::size_t place) {
            if (place == 0)
                entry.term =
                    Term{static_cast<std::uint64_t>(std::max<std::int64_t>(m_scan.number(), 0))};
            else if (std::string text = m_scan.anything(); place == 1 && !text.empty())
                entry.command = makeCommand(std::move(text));
        });
    });
    return all;
}

RecordedLog StepScan::logChange()
{
    RecordedLog change;
    m_scan.array([&](std::size_t place) {
        if (place == 0)
            change.from = std::max<std::int64_t>(index(), 1);
        else if (place == 1)
            change.entries = entries();
        else
            m_scan.skip();
    });
    return change;
}

std::map<std::uint8_t, std::int64_t> StepScan::indexes()
{
    std::map<std::uint8_t, std::int64_t> all;
    m_scan.object([&](std::string_view key) {
        const std::int64_t value = index();
        const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
        if (key.empty() || key.size() > 2 || !std::all_of(key.begin(), key.end(), isDigit))
            return;
        const int peer = std::stoi(std::string(key));
        if (peer < static_cast<int>(kMaxServers))
            all[static_cast<std::uint8_t>(peer)] = std::max<std::int64_t>(value, 0);
    });
    return all;
}

RecordedRequest StepScan::request()
{
    RecordedRequest request;
    m_scan.object([&](std::string_view key) {
        if (key == "from")
            request.from = m_scan.number();
        else if (key == "term")
            request.term = m_scan.number();
        else if (key == "lastIndex")
            request.lastIndex = index();
        else if (key == "lastTerm")
            request.lastTerm = std::max<std::int64_t>(m_scan.number(), 0);
        else if (key == "prevIndex")
            request.prevIndex = index();
        else if (key == "prevTerm")
            request.prevTerm = std::max<std::int64_t>(m_scan.number(), 0);
        else if (key == "count")
            request.count = std::max<std::int64_t>(index(), 0);
        else if (key == "commit")
            request.commit = m_scan.number();
        else if (key == "entries")
            request.entries = entries();
        else
            m_scan.skip();
    });
    return request;
}

RecordedReply StepScan::reply()
{
    RecordedReply reply;
    m_scan.object([&](std::string_view key) {
        if (key == "term")
            reply.term = m_scan.number();
        else if (key == "yes")
            reply.yes = m_scan.flag();
        else
            m_scan.skip();
    });
    return reply;
}

void StepScan::takeState(std::string_view key, RecordedStep &step)
{
    if (key == "term")
        step.term = std::max<std::int64_t>(m_scan.number(), 0);
    else if (key == "vote")
        step.vote = m_scan.number();
    else if (key == "commit")
        step.commit = std::max<std::int64_t>(m_scan.number(), 0);
    else if (key == "applied")
        step.applied = std::max<std::int64_t>(m_scan.number(), 0);
    else if (key == "snap")
        step.snapshot = std::max<std::int64_t>(index(), 0);
    else if (key == "log")
        step.log = logChange();
    else if (key == "next")
        step.next = indexes();
    else if (key == "match")
        step.match = indexes();
    else if (key == "timer")
        step.timer = m_scan.flag();
    else if (key == "role") {
        const std::string role = m_scan.text();
        step.role = role == "Leader"      ? Role::Leader
                    : role == "Candidate" ? Role::Candidate
                                          : Role::Follower;
    } else {
        m_scan.skip();
    }
}

void StepScan::takeField(std::string_view key, RecordedStep &step)
{
    if (key == "ev") {
        m_event = m_scan.text();
    } else if (key == "n") {
        step.server = server();
        m_hasServer = true;
    } else if (key == "t") {
        step.micros = std::clamp<std::int64_t>(m_scan.number(), 0, kMostMicros);
    } else if (key == "at") {
        step.source = m_scan.text();
    } else if (key == "id" || key == "re") {
        step.call = m_scan.number();
    } else if (key == "to") {
        step.to = server();
    } else if (key == "type") {
        m_type = m_scan.text();
    } else if (key == "msg") {
        step.request = request();
    } else if (key == "reply") {
        step.reply = reply();
    } else if (key == "text") {
        step.text = m_scan.anything();
    } else {
        takeState(key, step);
    }
}

bool StepScan::take(RecordedStep &step)
{
    m_scan.object([&](std::string_view key) { takeField(key, step); });
    m_scan.finish();
    step.request.type = m_type;
    step.request.kind = kindOfRequest(m_type);
    static constexpr std::pair<std::string_view, StepKind> kEvents[] = {
        {"make", StepKind::Make}, {"call", StepKind::Call}, {"got", StepKind::Got},
        {"back", StepKind::Back}, {"st", StepKind::State},  {"kill", StepKind::Kill},
        {"note", StepKind::Note}};
    const auto *found = std::find_if(std::begin(kEvents), std::end(kEvents),
                                     [&](const auto &event) { return event.first == m_event; });
    if (found == std::end(kEvents))
        return false;
    step.kind = found->second;
    if (!m_hasServer)
        m_scan.fail(phrase("Recording", "the number of the server, \"n\", is missing"));
    return true;
}

/// Programs that number entries from 0 say -1 for "no entry" in their messages.
void numberFromOne(std::vector<RecordedStep> &steps)
{
    const bool isFromZero = std::any_of(steps.begin(), steps.end(), [](const RecordedStep &step) {
        return step.request.lastIndex < 0 || step.request.prevIndex < 0;
    });
    if (!isFromZero)
        return;
    for (RecordedStep &step : steps) {
        ++step.request.lastIndex;
        ++step.request.prevIndex;
        if (step.request.commit)
            ++*step.request.commit;
    }
}

class RecordingReader {
public:
    explicit RecordingReader(const std::string &name) : m_name(name) {}

    Result<Done> takeAll(TraceLines &lines);
    RaftRecording finish();

private:
    Result<Done> takeHeader(std::string_view line);
    Result<Done> takeStep(std::string_view line);
    [[nodiscard]] Error wrong(const std::string &what) const
    {
        return {m_name + ':' + std::to_string(m_recording.lines) + ": " + what, Fault::BadInput};
    }

    const std::string &m_name;
    RaftRecording m_recording;
    std::optional<Error> m_cutOff; ///< of the last line, if only its end is missing
};

Result<Done> RecordingReader::takeHeader(std::string_view line)
{
    JsonReader scan(line, JsonReader::Mode::Tolerant);
    std::string schema;
    scan.object([&](std::string_view key) {
        if (key == "schema")
            schema = scan.text();
        else if (key == "test")
            m_recording.test = scan.anything();
        else if (key == "servers")
            m_recording.servers = static_cast<std::size_t>(
                std::clamp<std::int64_t>(scan.number(), 0, std::int64_t{kMaxServers}));
        else
            scan.skip();
    });
    if (scan.failed() || schema != "flotilla-raft/1")
        return wrong(phrase("Recording", "the first line of a recording must be "
                                         "{\"schema\":\"flotilla-raft/1\"}; this version reads no "
                                         "other format"));
    return Done{};
}

Result<Done> RecordingReader::takeStep(std::string_view line)
{
    StepScan scan(line);
    RecordedStep step;
    const bool isKnown = scan.take(step);
    if (scan.scan().failed()) {
        const Error error = wrong(scan.scan().problem());
        if (!scan.scan().isCutOff())
            return error;
        m_cutOff = error;
        return Done{};
    }
    if (!isKnown)
        return Done{};
    step.line = m_recording.lines;
    if (!m_recording.steps.empty())
        step.micros = std::max(step.micros, m_recording.steps.back().micros);
    m_recording.servers = std::max<std::size_t>(
        {m_recording.servers, step.server + std::size_t{1}, step.to + std::size_t{1}});
    m_recording.hasTimers = m_recording.hasTimers || step.timer;
    m_recording.steps.push_back(std::move(step));
    return Done{};
}

Result<Done> RecordingReader::takeAll(TraceLines &lines)
{
    bool isBegun = false;
    while (true) {
        auto line = lines.next();
        if (!line)
            return line.error();
        if (!*line)
            break;
        ++m_recording.lines;
        const std::string_view text = **line;
        if (text.find_first_not_of(" \t") == std::string_view::npos)
            continue;
        if (m_cutOff)
            return *m_cutOff; // there is a line behind it
        auto taken = isBegun ? takeStep(text) : takeHeader(text);
        if (!taken)
            return taken;
        isBegun = true;
    }
    if (!isBegun)
        return Error{phrase("Recording", "%1: the file is empty").arg(m_name), Fault::BadInput};
    m_recording.isCutOff = m_cutOff.has_value();
    return Done{};
}

RaftRecording RecordingReader::finish()
{
    numberFromOne(m_recording.steps);
    matchCalls(m_recording.steps);
    return std::move(m_recording);
}

} // namespace

Result<RaftRecording> readRecording(TraceLines &lines, const std::string &name)
{
    RecordingReader reader(name);
    if (auto begun = lines.rewind(); !begun)
        return begun.error();
    if (auto done = reader.takeAll(lines); !done)
        return done.error();
    return reader.finish();
}

} // namespace flotilla
