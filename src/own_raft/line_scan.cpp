#include "own_raft/line_scan.h"

#include "model/text/json_reader.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>

namespace flotilla {

namespace {

/// Far more than a test can have; a wrong number must not take all memory.
constexpr std::int64_t kMostRecordedIndex = 1'000'000;
constexpr std::int64_t kMostMicros = 1'000'000'000'000'000;

RequestKind kindOfRequest(const RecordedRequest &request)
{
    std::string name = request.type;
    std::ranges::transform(name, name.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
    });
    const auto has = [&](const char *word) { return name.find(word) != std::string::npos; };
    if (has("snapshot"))
        return RequestKind::Snapshot;
    if (has("append") || has("heartbeat") || request.isPlaced())
        return RequestKind::Append;
    return has("vote") && !has("pre") ? RequestKind::Vote : RequestKind::Other;
}

/// Digits after a point are ignored.
std::optional<std::int64_t> wholeNumberIn(std::string_view text)
{
    std::int64_t value = 0;
    const char *end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value);
    if (error != std::errc())
        return std::nullopt;
    const std::size_t exponent = text.find_first_of("eE");
    if (exponent == std::string_view::npos)
        return stop == end || *stop == '.' ? std::optional(value) : std::nullopt;
    int power = 0;
    const std::size_t digits = text.find_first_not_of('+', exponent + 1);
    std::from_chars(text.data() + std::min(digits, text.size()), end, power);
    const char *fraction = *stop == '.' ? stop + 1 : stop;
    for (; power > 0 && value < kMostMicros && value > -kMostMicros && power < 20; --power) {
        const int digit = fraction < text.data() + exponent ? *fraction++ - '0' : 0;
        value = value * 10 + (text.front() == '-' ? -digit : digit);
    }
    return power < 0 ? 0 : value;
}

std::optional<std::int64_t> notNegative(std::optional<std::int64_t> value)
{
    return value ? std::optional(std::max<std::int64_t>(*value, 0)) : std::nullopt;
}

std::vector<HeldLock::Waiting> waitingIn(const std::string &json)
{
    std::vector<HeldLock::Waiting> all;
    JsonReader scan(json, JsonReader::Mode::Tolerant);
    scan.array([&](std::size_t) {
        HeldLock::Waiting &waiting = all.emplace_back();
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
    return scan.failed() ? std::vector<HeldLock::Waiting>() : all;
}

/// Takes the keys of one line.
class KeyScan {
public:
    KeyScan(std::string_view text, ServerIds &ids)
        : m_scan(text, JsonReader::Mode::Tolerant), m_ids(ids)
    {
    }

    LineScan take();

private:
    void takeEvent(std::string_view key);
    void takeState(std::string_view key);
    void takeOptional(std::string_view key);
    void classify();
    std::optional<std::int64_t> number();
    std::optional<std::int64_t> index();
    std::size_t id() { return m_ids.numberOf(m_scan.valueAsText()); }
    std::vector<Entry> entries();
    RecordedLog logChange();
    ScannedLine::Indexes indexes();
    void request();
    RecordedReply reply();

    JsonReader m_scan;
    ServerIds &m_ids;
    LineScan m_result;
    RecordedStep &m_step = m_result.line.step;
    std::string m_event;
    HeldLock m_held;
    std::optional<std::int64_t> m_heldSince;
    bool m_isPreVote = false;
};

std::optional<std::int64_t> KeyScan::number()
{
    const std::string text = m_scan.valueAsText();
    const auto value = wholeNumberIn(text);
    if (!value && text != "null")
        m_scan.fail(phrase("Recording", "expected a whole number, not %1").arg(text.substr(0, 40)));
    return value;
}

std::optional<std::int64_t> KeyScan::index()
{
    const auto value = number();
    if (value > kMostRecordedIndex)
        m_scan.fail(phrase("Recording", "the index %1 is too large").arg(std::to_string(*value)));
    return value ? std::optional(std::max(*value, -kMostRecordedIndex)) : std::nullopt;
}

std::vector<Entry> KeyScan::entries()
{
    std::vector<Entry> all;
    m_scan.array([&](std::size_t) {
        Entry &entry = all.emplace_back();
        m_scan.array([&](std::size_t place) {
            if (place == 0)
                entry.term = Term{static_cast<std::uint64_t>(notNegative(number()).value_or(0))};
            else if (std::string text = m_scan.valueAsText(); place == 1 && !text.empty())
                entry.command = makeCommand(std::move(text));
        });
    });
    return all;
}

RecordedLog KeyScan::logChange()
{
    RecordedLog change;
    m_scan.array([&](std::size_t place) {
        if (place == 0)
            change.from = std::max<std::int64_t>(index().value_or(1), 1);
        else if (place == 1)
            change.entries = entries();
        else
            m_scan.skip();
    });
    return change;
}

ScannedLine::Indexes KeyScan::indexes()
{
    ScannedLine::Indexes all;
    m_scan.object([&](std::string_view key) {
        if (const auto value = notNegative(index()))
            all.emplace_back(m_ids.numberOf(std::string(key)), *value);
    });
    return all;
}

void KeyScan::request()
{
    RecordedRequest &request = m_step.request;
    const auto takeIndex = [this](std::int64_t &value, bool &isKnown) {
        const auto read = index();
        value = read.value_or(0);
        isKnown = isKnown || read;
    };
    m_scan.object([&](std::string_view key) {
        if (key == "from")
            request.from = static_cast<std::int64_t>(id());
        else if (key == "term")
            request.term = number();
        else if (key == "lastIndex")
            takeIndex(request.lastIndex, request.hasIndex);
        else if (key == "lastTerm")
            request.lastTerm = number();
        else if (key == "prevIndex")
            takeIndex(request.prevIndex, request.hasIndex);
        else if (key == "prevTerm")
            request.prevTerm = number();
        else if (key == "count")
            takeIndex(request.count, request.hasCount);
        else if (key == "commit")
            request.commit = index();
        else if (key == "entries")
            request.entries = entries();
        else if (key == "pre" || key == "yes") // a flag in RequestVote asks for a pre-vote
            m_isPreVote = m_scan.valueAsText() == "true";
        else
            m_scan.skip();
    });
    request.count = std::max<std::int64_t>(request.count, 0);
}

RecordedReply KeyScan::reply()
{
    RecordedReply reply;
    m_scan.object([&](std::string_view key) {
        if (key == "term")
            reply.term = number();
        else if (key == "other")
            reply.other = m_scan.valueAsText();
        else if (const std::string value = m_scan.valueAsText();
                 key == "yes" && (value == "true" || value == "false"))
            reply.yes = value == "true";
    });
    return reply;
}

void KeyScan::takeState(std::string_view key)
{
    if (key == "term")
        m_step.term = notNegative(number());
    else if (key == "vote")
        m_step.vote = static_cast<std::int64_t>(id());
    else if (key == "commit")
        m_step.commit = notNegative(number());
    else if (key == "applied")
        m_step.applied = notNegative(number());
    else if (key == "snap")
        m_step.snapshot = notNegative(index());
    else if (key == "log")
        m_step.log = logChange();
    else if (key == "next")
        m_result.line.next = indexes();
    else if (key == "match")
        m_result.line.match = indexes();
    else if (key == "timer")
        m_step.timer = m_scan.flag();
    else if (key == "role") {
        const std::string role = m_scan.text();
        m_step.role = role == "Leader"      ? Role::Leader
                      : role == "Candidate" ? Role::Candidate
                                            : Role::Follower;
    } else {
        takeOptional(key);
    }
}

void KeyScan::takeEvent(std::string_view key)
{
    if (key == "ev")
        m_event = m_scan.valueAsText();
    else if (key == "n")
        m_result.line.server = id();
    else if (key == "t")
        m_step.micros = std::clamp<std::int64_t>(number().value_or(0), 0, kMostMicros);
    else if (key == "at")
        m_step.place.at = m_scan.text();
    else if (key == "id" || key == "re")
        m_step.call = number().value_or(0);
    else if (key == "to")
        m_result.line.to = id();
    else if (key == "type")
        m_step.request.type = m_scan.text();
    else if (key == "msg")
        request();
    else if (key == "reply")
        m_step.reply = reply();
    else
        takeState(key);
}

/// A value of another type than expected counts as missing, since the key may be the program's own.
void KeyScan::takeOptional(std::string_view key)
{
    std::string value = m_scan.valueAsText();
    ScannedExtras &extras = m_result.extras;
    const std::array<std::pair<std::string_view, std::string *>, 10> texts{
        {{"fn", &m_step.place.function},
         {"lock", &m_step.place.lock},
         {"callers", &m_step.place.callers},
         {"text", &m_step.text},
         {"blocked", &m_held.blocked},
         {"in", &m_held.inFunction},
         {"schema", &extras.schema},
         {"test", &extras.test},
         {"what", &extras.what},
         {"output", &extras.output}}};
    if (value == "null")
        return;
    for (const auto &[name, text] : texts)
        if (name == key)
            return text->swap(value);
    if (key == "h")
        m_step.handler = wholeNumberIn(value).value_or(0);
    else if (key == "index")
        m_step.index = std::clamp<std::int64_t>(wholeNumberIn(value).value_or(0), 0, kMostMicros);
    else if (key == "snapshot")
        m_step.isSnapshot = value == "true";
    else if (key == "saved")
        m_step.saved = std::move(value);
    else if (key == "pid")
        m_step.hasProcess = true;
    else if (key == "fromZero")
        m_step.isFromZero = value == "true";
    else if (key == "late")
        m_step.isLate = value == "true";
    else if (key == "panic")
        m_step.hasPanicked = value == "true";
    else if (key == "heldFor")
        m_step.endsHold = true;
    else if (key == "shared")
        m_held.isShared = value == "true";
    else if (key == "since")
        m_heldSince = wholeNumberIn(value);
    else if (key == "waiting")
        m_held.waiting = waitingIn(value);
    else if (key == "servers")
        extras.servers = wholeNumberIn(value).value_or(0);
    else if (key == "began")
        extras.began = wholeNumberIn(value);
    else if (key == "failed" && (value == "true" || value == "false"))
        extras.failed = value == "true";
}

void KeyScan::classify()
{
    using Step = RecordedStep::Kind;
    using LineKind = ScannedLine::Kind;
    static constexpr std::array<std::pair<std::string_view, Step>, 10> kEvents{
        {{"make", Step::Make},
         {"call", Step::Call},
         {"got", Step::Got},
         {"back", Step::Back},
         {"st", Step::State},
         {"kill", Step::Kill},
         {"note", Step::Note},
         {"apply", Step::Apply},
         {"held", Step::Held},
         {"alive", Step::Alive}}};
    ScannedLine &line = m_result.line;
    for (const auto &[name, kind] : kEvents) {
        if (name == m_event) {
            line.kind = LineKind::Step;
            m_step.kind = kind;
        }
    }
    if (m_event.empty() && !m_result.extras.schema.empty())
        line.kind = LineKind::Header;
    else if (m_event == "setup" && !m_step.text.empty())
        line.kind = LineKind::Setup;
    else if (m_event == "end" && m_result.extras.failed)
        line.kind = LineKind::End;
    if (line.kind != LineKind::Step)
        return;
    const bool isOptional = m_step.kind >= Step::Apply;
    const bool isWhole =
        line.server != RecordedStep::kNone && (m_step.kind != Step::Held || m_heldSince);
    if (!isWhole && isOptional)
        line.kind = LineKind::Unknown;
    else if (!isWhole)
        m_scan.fail(phrase("Recording", "the number of the server, \"n\", is missing"));
}

LineScan KeyScan::take()
{
    m_scan.object([this](std::string_view key) { takeEvent(key); });
    m_scan.finish();
    classify();
    RecordedRequest &request = m_step.request;
    request.kind = kindOfRequest(request);
    if (m_isPreVote && request.kind == RequestKind::Vote)
        request.kind = RequestKind::Other;
    if (m_step.kind == RecordedStep::Kind::Held && m_heldSince) {
        m_held.micros = m_step.micros - std::clamp<std::int64_t>(*m_heldSince, 0, m_step.micros);
        m_step.held = std::make_shared<const HeldLock>(std::move(m_held));
    }
    m_result.problem = m_scan.problem();
    m_result.isCutOff = m_scan.isCutOff();
    return std::move(m_result);
}

/// True if the line is whole JSON, and its event is none of those that every recording has.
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
    return !scan.failed() && std::ranges::count(kOwn, event) == 0;
}

} // namespace

std::size_t ServerIds::numberOf(std::string id)
{
    const auto [found, isNew] = m_numbers.try_emplace(id, m_all.size());
    if (isNew)
        m_all.push_back(std::move(id));
    return found->second;
}

LineScan scanRecordedLine(std::string_view text, ServerIds &ids)
{
    LineScan scan = KeyScan(text, ids).take();
    return !scan.problem.empty() && isForeignEvent(text) ? LineScan{} : std::move(scan);
}

} // namespace flotilla
