#include "own_raft/recording/line_scan.h"

#include "model/text/json_reader.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>

namespace flotilla {

namespace {

/// The highest log index that readIndex() accepts. It is far more than a test needs, and keeps a
/// wrong index from using up all memory.
constexpr std::int64_t kMostRecordedIndex = 1'000'000;
constexpr std::int64_t kMostMicros = 1'000'000'000'000'000;

RequestKind kindOfRequest(const RecordedRequest &request)
{
    std::string name = request.rpcName;
    std::ranges::transform(name, name.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
    });
    const auto has = [&](const char *word) { return name.contains(word); };
    if (has("snapshot"))
        return RequestKind::Snapshot;
    if (has("append") || has("heartbeat") || request.hasPrevEntryAndEntryCount())
        return RequestKind::Append;
    return has("vote") && !has("pre") ? RequestKind::Vote : RequestKind::Other;
}

/// Parses a JSON number as an integer and drops its fraction. An exponent stops enlarging the value
/// once it has reached kMostMicros. Returns nothing unless `text` begins with a 64-bit integer and
/// has only the characters of a number.
std::optional<std::int64_t> wholeNumberIn(std::string_view text)
{
    std::int64_t value = 0;
    const char *end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value);
    if (error != std::errc() || text.find_first_not_of("0123456789+-.eE") != std::string_view::npos)
        return std::nullopt;
    const std::size_t exponent = text.find_first_of("eE");
    if (exponent == std::string_view::npos)
        return stop == end || *stop == '.' ? std::optional(value) : std::nullopt;
    int power = 0;
    const std::size_t digits = text.find_first_not_of('+', exponent + 1);
    std::from_chars(text.data() + std::min(digits, text.size()), end, power);
    const char *fraction = *stop == '.' ? stop + 1 : stop;
    power = std::clamp(power, -400, 400); // Beyond the range of a double.
    for (; power > 0 && value < kMostMicros && value > -kMostMicros; --power) {
        const int digit = fraction < text.data() + exponent ? *fraction++ - '0' : 0;
        value = value * 10 + (text.front() == '-' ? -digit : digit);
    }
    for (; power < 0; ++power)
        value /= 10;
    return value;
}

std::optional<std::int64_t> notNegative(std::optional<std::int64_t> value)
{
    return value ? std::optional(std::max<std::int64_t>(*value, 0)) : std::nullopt;
}

std::vector<LongLockHoldReport::Waiter> parseLockWaiters(const std::string &json)
{
    std::vector<LongLockHoldReport::Waiter> all;
    JsonReader scan(json, JsonReader::Mode::Tolerant);
    scan.array([&](std::size_t) {
        LongLockHoldReport::Waiter &waiting = all.emplace_back();
        scan.object([&](std::string_view key) {
            std::string value = scan.valueAsText();
            if (key == "fn")
                waiting.place.function = std::move(value);
            else if (key == "lock")
                waiting.place.lock = std::move(value);
            else if (key == "count")
                waiting.count = wholeNumberIn(value).value_or(1);
        });
    });
    return scan.failed() ? std::vector<LongLockHoldReport::Waiter>() : all;
}

/// Parses the JSON object on one line of a recording, key by key.
class RecordedLineScanner {
public:
    RecordedLineScanner(std::string_view text, ServerIdNumbering &ids)
        : m_json(text, JsonReader::Mode::Tolerant), m_ids(ids)
    {
    }

    LineScanResult scanLine();

private:
    void readEventKey(std::string_view key);
    void readStateKey(std::string_view key);
    void readOptionalKey(std::string_view key);
    void classifyLine();
    std::optional<std::int64_t> readNumber();
    std::optional<std::int64_t> readIndex();
    std::size_t readId() { return m_ids.numberOf(m_json.valueAsText()); }
    std::vector<Entry> readEntries();
    RecordedLogChange readLogChange();
    ScannedLine::LogIndexesByServer readIndexesByServer();
    void readRequest();
    RecordedReply readReply();

    JsonReader m_json;
    ServerIdNumbering &m_ids;
    LineScanResult m_result;
    RecordedStep &m_step = m_result.line.step;
    std::string m_eventName;
    LongLockHoldReport m_heldLock;
    std::optional<std::int64_t> m_heldSince;
    bool m_isPreVote = false;
};

std::optional<std::int64_t> RecordedLineScanner::readNumber()
{
    const std::string text = m_json.valueAsText();
    const auto value = wholeNumberIn(text);
    if (!value && text != "null")
        m_json.fail(phrase("Recording", "expected a whole number, not %1").arg(text.substr(0, 40)));
    return value;
}

std::optional<std::int64_t> RecordedLineScanner::readIndex()
{
    const auto value = readNumber();
    if (value > kMostRecordedIndex)
        m_json.fail(phrase("Recording", "the index %1 is too large").arg(std::to_string(*value)));
    return value ? std::optional(std::max(*value, -kMostRecordedIndex)) : std::nullopt;
}

std::vector<Entry> RecordedLineScanner::readEntries()
{
    std::vector<Entry> all;
    m_json.array([&](std::size_t) {
        Entry &entry = all.emplace_back();
        m_json.array([&](std::size_t place) {
            if (place == 0)
                entry.term =
                    Term{static_cast<std::uint64_t>(notNegative(readNumber()).value_or(0))};
            else if (std::string text = m_json.valueAsText(); place == 1 && !text.empty())
                entry.command = makeCommand(std::move(text));
        });
    });
    return all;
}

RecordedLogChange RecordedLineScanner::readLogChange()
{
    RecordedLogChange change;
    m_json.array([&](std::size_t place) {
        if (place == 0)
            change.from = std::max<std::int64_t>(readIndex().value_or(1), 1);
        else if (place == 1)
            change.entries = readEntries();
        else
            m_json.skip();
    });
    return change;
}

ScannedLine::LogIndexesByServer RecordedLineScanner::readIndexesByServer()
{
    ScannedLine::LogIndexesByServer all;
    m_json.object([&](std::string_view key) {
        if (const auto value = notNegative(readIndex()))
            all.emplace_back(m_ids.numberOf(std::string(key)), *value);
    });
    return all;
}

void RecordedLineScanner::readRequest()
{
    RecordedRequest &request = m_step.request;
    const auto readIndexInto = [this](std::int64_t &value, bool &isKnown) {
        const auto read = readIndex();
        value = read.value_or(0);
        isKnown = isKnown || read;
    };
    m_json.object([&](std::string_view key) {
        if (key == "from")
            request.from = static_cast<std::int64_t>(readId());
        else if (key == "term")
            request.term = readNumber();
        else if (key == "lastIndex")
            readIndexInto(request.lastIndex, request.hasLastOrPrevIndex);
        else if (key == "lastTerm")
            request.lastTerm = readNumber();
        else if (key == "prevIndex")
            readIndexInto(request.prevIndex, request.hasLastOrPrevIndex);
        else if (key == "prevTerm")
            request.prevTerm = readNumber();
        else if (key == "count")
            readIndexInto(request.entryCount, request.hasEntryCount);
        else if (key == "commit")
            request.commit = readIndex();
        else if (key == "entries")
            request.entries = readEntries();
        else if (key == "pre" || key == "yes") // Either flag marks a RequestVote as a pre-vote.
            m_isPreVote = m_json.valueAsText() == "true";
        else
            m_json.skip();
    });
    request.entryCount = std::max<std::int64_t>(request.entryCount, 0);
}

RecordedReply RecordedLineScanner::readReply()
{
    RecordedReply reply;
    m_json.object([&](std::string_view key) {
        if (key == "term")
            reply.term = readNumber();
        else if (key == "other")
            reply.extraFieldsText = m_json.valueAsText();
        else if (const std::string value = m_json.valueAsText();
                 key == "yes" && (value == "true" || value == "false"))
            reply.accepted = value == "true";
    });
    return reply;
}

void RecordedLineScanner::readStateKey(std::string_view key)
{
    if (key == "term")
        m_step.term = notNegative(readNumber());
    else if (key == "vote")
        m_step.vote = static_cast<std::int64_t>(readId());
    else if (key == "commit")
        m_step.commit = notNegative(readNumber());
    else if (key == "applied")
        m_step.applied = notNegative(readNumber());
    else if (key == "snap")
        m_step.snapshotIndex = notNegative(readIndex());
    else if (key == "log")
        m_step.log = readLogChange();
    else if (key == "next")
        m_result.line.next = readIndexesByServer();
    else if (key == "match")
        m_result.line.match = readIndexesByServer();
    else if (key == "timer")
        m_step.hasResetElectionTimer = m_json.flag();
    else if (key == "role") {
        const std::string role = m_json.text();
        m_step.role = role == "Leader"      ? Role::Leader
                      : role == "Candidate" ? Role::Candidate
                                            : Role::Follower;
    } else {
        readOptionalKey(key);
    }
}

void RecordedLineScanner::readEventKey(std::string_view key)
{
    if (key == "ev")
        m_eventName = m_json.valueAsText();
    else if (key == "n")
        m_result.line.server = readId();
    else if (key == "t")
        m_step.micros = std::clamp<std::int64_t>(readNumber().value_or(0), 0, kMostMicros);
    else if (key == "at")
        m_step.place.at = m_json.text();
    else if (key == "id" || key == "re")
        m_step.call = readNumber().value_or(0);
    else if (key == "to")
        m_result.line.to = readId();
    else if (key == "type")
        m_step.request.rpcName = m_json.text();
    else if (key == "msg")
        readRequest();
    else if (key == "reply")
        m_step.reply = readReply();
    else
        readStateKey(key);
}

/// Reads the value of an optional or unknown key. A value of an unexpected type is not an error,
/// because the program may use the key for its own purposes.
void RecordedLineScanner::readOptionalKey(std::string_view key)
{
    std::string value = m_json.valueAsText();
    NonStepFields &extras = m_result.extras;
    const std::array<std::pair<std::string_view, std::string *>, 10> texts{
        {{"fn", &m_step.place.function},
         {"lock", &m_step.place.lock},
         {"callers", &m_step.place.callers},
         {"text", &m_step.text},
         {"blocked", &m_heldLock.blockedOn},
         {"in", &m_heldLock.holderFunction},
         {"schema", &extras.schema},
         {"test", &extras.test},
         {"what", &extras.untrustedRecordingPart},
         {"output", &extras.output}}};
    if (value == "null")
        return;
    for (const auto &[name, text] : texts)
        if (name == key)
            return text->swap(value);
    if (key == "h")
        m_step.handlerId = wholeNumberIn(value).value_or(0);
    else if (key == "index")
        m_step.index = std::clamp<std::int64_t>(wholeNumberIn(value).value_or(0), 0, kMostMicros);
    else if (key == "snapshot")
        m_step.isSnapshot = value == "true";
    else if (key == "saved")
        m_step.savedSnapshotFingerprint = std::move(value);
    else if (key == "pid")
        m_step.writesAliveLines = true;
    else if (key == "fromZero")
        m_step.hasZeroBasedLogIndexes = value == "true";
    else if (key == "late")
        m_step.ranBeforeRecordingBegan = value == "true";
    else if (key == "panic")
        m_step.hasPanicked = value == "true";
    else if (key == "heldFor")
        m_step.endsLongLockHold = true;
    else if (key == "shared")
        m_heldLock.isReadLock = value == "true";
    else if (key == "since")
        m_heldSince = wholeNumberIn(value);
    else if (key == "waiting")
        m_heldLock.waiting = parseLockWaiters(value);
    else if (key == "servers")
        extras.servers = wholeNumberIn(value).value_or(0);
    else if (key == "began")
        extras.startUnixMicros = wholeNumberIn(value);
    else if (key == "failed" && (value == "true" || value == "false"))
        extras.failed = value == "true";
}

void RecordedLineScanner::classifyLine()
{
    using Step = RecordedStep::Kind;
    using LineKind = ScannedLine::Kind;
    static constexpr std::array<std::pair<std::string_view, Step>, 10> kEvents{
        {{"make", Step::Start},
         {"call", Step::Call},
         {"got", Step::Handler},
         {"back", Step::Return},
         {"st", Step::State},
         {"kill", Step::Kill},
         {"note", Step::Note},
         {"apply", Step::Apply},
         {"held", Step::LockHeld},
         {"alive", Step::Alive}}};
    ScannedLine &line = m_result.line;
    for (const auto &[name, kind] : kEvents) {
        if (name == m_eventName) {
            line.kind = LineKind::Step;
            m_step.kind = kind;
        }
    }
    if (m_eventName.empty() && !m_result.extras.schema.empty())
        line.kind = LineKind::Header;
    else if (m_eventName == "setup" && !m_step.text.empty())
        line.kind = LineKind::Setup;
    else if (m_eventName == "end" && m_result.extras.failed)
        line.kind = LineKind::End;
    if (line.kind != LineKind::Step)
        return;
    const bool isOptional = m_step.kind >= Step::Apply;
    const bool isWhole =
        line.server != RecordedStep::kNone && (m_step.kind != Step::LockHeld || m_heldSince);
    if (!isWhole && isOptional)
        line.kind = LineKind::Unknown;
    else if (!isWhole)
        m_json.fail(phrase("Recording", "the number of the server, \"n\", is missing"));
}

LineScanResult RecordedLineScanner::scanLine()
{
    m_json.object([this](std::string_view key) { readEventKey(key); });
    m_json.finish();
    classifyLine();
    RecordedRequest &request = m_step.request;
    request.kind = kindOfRequest(request);
    if (m_isPreVote && request.kind == RequestKind::Vote)
        request.kind = RequestKind::Other;
    if (m_step.kind == RecordedStep::Kind::LockHeld && m_heldSince) {
        m_heldLock.micros =
            m_step.micros - std::clamp<std::int64_t>(*m_heldSince, 0, m_step.micros);
        m_step.held = std::make_shared<const LongLockHoldReport>(std::move(m_heldLock));
    }
    m_result.problem = m_json.problem();
    m_result.isCutOff = m_json.isCutOff();
    return std::move(m_result);
}

/// True if `text` is a complete JSON object whose "ev" is missing or is not listed in `kOwn` below.
/// Such a line may be the program's own, so it is skipped if its fields cannot be parsed.
bool isForeignEvent(std::string_view text)
{
    JsonReader scan(text, JsonReader::Mode::Tolerant);
    std::string event;
    scan.object([&](std::string_view key) {
        if (key == "ev")
            event = scan.valueAsText();
        else
            scan.skip();
    });
    scan.finish();
    constexpr std::array<std::string_view, 7> kOwn{"make", "call", "got", "back",
                                                   "st",   "kill", "note"};
    return !scan.failed() && !std::ranges::contains(kOwn, event);
}

} // namespace

std::size_t ServerIdNumbering::numberOf(std::string id)
{
    const auto [found, isNew] = m_numberById.try_emplace(id, m_idsByNumber.size());
    if (isNew)
        m_idsByNumber.push_back(std::move(id));
    return found->second;
}

LineScanResult scanRecordedLine(std::string_view text, ServerIdNumbering &ids)
{
    LineScanResult scan = RecordedLineScanner(text, ids).scanLine();
    return !scan.problem.empty() && isForeignEvent(text) ? LineScanResult{} : std::move(scan);
}

} // namespace flotilla
