#include "own_raft/recording_import.h"

#include "model/story/chronicler.h"
#include "model/text/phrases.h"
#include "model/timeline_recorder.h"
#include "own_raft/diagnose.h"
#include "own_raft/early_state.h"
#include "own_raft/finding_words.h"
#include "own_raft/recorded_view.h"
#include "own_raft/recorded_words.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kStepsBetweenQuestions = 4096;
/// A lost message is drawn this long; when its sender notices is no matter of the network.
constexpr Duration kLostAfter{1000};
constexpr std::size_t kLeadingEvents = 5;

Violation violationOf(const RecordedFinding &finding)
{
    return {finding.rule,
            ViolationKind::RuleBroken,
            {joinedWords({linesWords(finding.place), finding.text}, ": "),
             findingKindWords(finding.kind)},
            finding.at,
            finding.seq};
}

/// Parts a recording into moments, and has them recorded like those of a run.
class RecordingImport {
public:
    RecordingImport(const RaftRecording &recording, Diagnosis diagnosis);

    void take(std::size_t at);
    [[nodiscard]] ImportedTrace finish();

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    void show(std::size_t at);
    void tell(std::uint8_t server, FeedKind kind, std::string text, const std::string &source);
    void tellAside(const RecordedStep &step, FeedKind kind, std::string text);
    void chronicle(const RecordedStep &step, EventBody body);
    void upOrDown(std::size_t at);
    void section(const RecordedStep &step);
    void send(std::size_t at);
    void answer(const RecordedStep &got);
    void comeBack(const RecordedStep &back);
    void loseUpTo(Instant now);
    [[nodiscard]] std::uint32_t number(const std::vector<std::string> &fields);
    void post(const MessagePtr &message, std::uint32_t id, Instant arrives, bool isLost);
    void openTurn(const RecordedStep &step, std::uint32_t messageId, bool logChanged);
    void closeTurn();
    void tellFindings(std::size_t at);
    void tellReply(const RecordedStep &step, const what::Receive &receive,
                   const ServerView &before);
    void tellState(const RecordedStep &step, const ServerView &before);
    [[nodiscard]] std::string electedWords(std::uint8_t leader);
    [[nodiscard]] std::string committedWords(std::uint8_t leader, std::int64_t first,
                                             std::int64_t last) const;
    [[nodiscard]] std::uint32_t arriving(const RecordedStep &step) const;
    [[nodiscard]] RunFacts facts() const;
    [[nodiscard]] Event event(const RecordedStep &step, EventBody body) const;

    const RaftRecording &m_recording;
    Diagnosis m_diagnosis;
    std::multimap<std::size_t, RecordedFinding *> m_untold; ///< by step
    std::vector<std::uint64_t> m_seqs;                      ///< of the last event, by step
    std::array<std::int64_t, kMaxServers> m_voteTerms{};    ///< in which votedFor was set
    /// The other servers whose votes have arrived, by candidate and term.
    std::map<std::pair<std::uint8_t, std::int64_t>, std::set<std::uint8_t>> m_voters;
    RecordedCluster m_cluster;
    RecordedView m_view;
    TraceHeader m_header;
    std::optional<RecordedWords> m_words;
    TimelineRecorder m_recorder;
    std::vector<ClientView> m_clients;
    LinkTable m_links;
    std::vector<RaftOptions> m_options;
    std::optional<Chronicler> m_chronicler;
    std::map<std::uint32_t, MessageView> m_flights;
    std::multimap<Instant, std::uint32_t> m_lost;    ///< still drawn until then
    std::map<std::size_t, std::uint32_t> m_requests; ///< ids, by step of the call
    std::map<std::size_t, std::uint32_t> m_replies;
    std::optional<std::uint8_t> m_turn; ///< whose turn is open
    std::size_t m_lastStep = 0;         ///< as of lastStepOfTest()
    bool m_isOver = false;              ///< the test has begun to stop its servers
    Instant m_now;
    std::uint64_t m_seq = 0;
    std::uint32_t m_lastId = 0;
};

RecordingImport::RecordingImport(const RaftRecording &recording, Diagnosis diagnosis)
    : m_recording(recording), m_diagnosis(std::move(diagnosis)), m_cluster(recording.servers()),
      m_view(recording.names), m_recorder(NodeSet::first(recording.servers())),
      m_options(recording.servers(), RaftOptions{})
{
    m_header.voters = NodeSet::first(recording.servers());
    for (const ServerView &server : m_view.servers()) {
        m_header.names.servers.push_back(server.name);
        m_header.servers.push_back({server.id, server.status, server.log});
    }
    m_words.emplace(m_header);
    if (!recording.steps.empty())
        m_lastStep = lastStepOfTest(recording);
    for (RecordedFinding &finding : m_diagnosis.findings)
        if (finding.kind != RecordedFinding::Kind::Setup)
            m_untold.emplace(finding.step, &finding);
    m_recorder.begin(facts(), {});
    m_chronicler.emplace(Chronicler::Scene{m_header.names, m_view.servers(), m_clients, m_links,
                                           m_options, m_header.voters},
                         m_now);
}

void RecordingImport::chronicle(const RecordedStep &step, EventBody body)
{
    if (m_isOver)
        return;
    m_chronicler->take(event(step, std::move(body)));
    m_chronicler->endTurn(m_recorder.moment());
}

RunFacts RecordingImport::facts() const
{
    RunFacts facts{m_now,   m_seq,     m_lastId, m_header.names, m_view.servers(), m_clients,
                   m_links, m_options, {}};
    for (const auto &[id, message] : m_flights)
        facts.inFlight.push_back(message);
    return facts;
}

Event RecordingImport::event(const RecordedStep &step, EventBody body) const
{
    return {m_seq, m_now, {step.server}, &m_view.at(step.server).status, std::move(body)};
}

void RecordingImport::openTurn(const RecordedStep &step, std::uint32_t messageId, bool logChanged)
{
    closeTurn();
    m_recorder.turn(m_view.at(step.server), logChanged, messageId, m_now);
    m_flights.erase(messageId);
    m_turn = step.server;
}

void RecordingImport::closeTurn()
{
    if (std::exchange(m_turn, std::nullopt))
        m_recorder.endTurn(m_seq);
}

/// Messages that nobody has handled go before the next step.
void RecordingImport::loseUpTo(Instant now)
{
    while (!m_lost.empty() && m_lost.begin()->first <= now) {
        const auto [at, id] = *m_lost.begin();
        m_lost.erase(m_lost.begin());
        if (m_flights.erase(id) == 0)
            continue;
        closeTurn();
        m_recorder.lost(id, std::max(at, m_now), m_seq);
        m_now = std::max(at, m_now);
    }
}

/// Returns the id of a new message, and keeps its fields.
std::uint32_t RecordingImport::number(const std::vector<std::string> &fields)
{
    m_diagnosis.messages.resize(++m_lastId);
    m_diagnosis.messages.push_back(joinedWords(fields));
    return m_lastId;
}

void RecordingImport::post(const MessagePtr &message, std::uint32_t id, Instant arrives,
                           bool isLost)
{
    const std::optional<Instant> due = std::max(arrives, m_now);
    m_recorder.sent({id, message, m_now, due, false, false});
    m_flights.emplace(id, MessageView{id, message, m_now, due, false});
    if (isLost)
        m_lost.emplace(*due, id);
}

void RecordingImport::send(std::size_t at)
{
    const RecordedStep &call = m_recording.steps[at];
    if (call.request.kind == RequestKind::Other || call.server == call.to)
        return;
    if (const auto cause = earlyStateOf(m_recording, at, m_cluster.at(call.server))) {
        closeTurn();
        m_now = std::max(m_now, Instant{call.micros});
        section(*cause);
    }
    if (m_turn != call.server)
        openTurn(call, 0, false);
    const bool isLost = call.gotStep == kNone;
    const Instant arrives =
        isLost ? m_now + kLostAfter : Instant{m_recording.steps[call.gotStep].micros};
    const std::uint32_t id = number(fieldWords(call.request));
    m_requests.emplace(at, id);
    post(requestOf(call, m_view.at(call.server).log), id, arrives, isLost);
    if (isLost)
        tell(call.server, FeedKind::Confirmation,
             phrase("Recording", "→ %1: %2 gets lost")
                 .arg(m_view.at(call.to).name, call.request.type),
             call.place.at);
}

void RecordingImport::answer(const RecordedStep &got)
{
    if (!m_requests.contains(got.callStep))
        return;
    const RecordedStep &call = m_recording.steps[got.callStep];
    const std::size_t handled = call.replyStep == kNone ? call.backStep : call.replyStep;
    const Instant arrives =
        call.isAnswered ? Instant{m_recording.steps[handled].micros} : m_now + kLostAfter;
    const std::uint32_t id =
        number(fieldWords(got.reply.value_or(RecordedReply{}), got.request.kind));
    m_replies.emplace(got.callStep, id);
    post(replyOf(got, call.server, m_view.at(got.server).status.currentTerm), id, arrives,
         !call.isAnswered);
}

/// Returns the id of the request or reply that a step receives; 0 if none is under way.
std::uint32_t RecordingImport::arriving(const RecordedStep &step) const
{
    const auto &ids = step.kind == Kind::Got ? m_requests : m_replies;
    const auto id = ids.find(step.callStep);
    return id != ids.end() && m_flights.contains(id->second) ? id->second : 0;
}

/// A reply that changes nothing is handled as soon as it is there.
void RecordingImport::comeBack(const RecordedStep &back)
{
    if (back.callStep == kNone || !back.reply)
        return;
    const RecordedStep &call = m_recording.steps[back.callStep];
    if (call.request.kind == RequestKind::Vote && call.to != back.server
        && back.yes().value_or(call.gotStep != kNone
                               && seemsAccepted(m_recording.steps[call.gotStep])))
        m_voters[{back.server, call.request.term.value_or(m_cluster.at(back.server).term)}].insert(
            call.to);
    if (call.request.kind == RequestKind::Vote && back.reply->yes.value_or(false)
        && call.request.term == m_cluster.at(back.server).term)
        m_view.voted(back.server, call.to);
    if (const std::uint32_t id = arriving(back); id != 0 && call.replyStep == kNone)
        openTurn(back, id, false);
    chronicle(back, what::Persisted{}); // with its votes
}

/// A server starts or stops, which is no turn of its own.
void RecordingImport::upOrDown(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    closeTurn();
    const bool isFirst = step.kind == Kind::Make && !m_cluster.at(step.server).isMade;
    m_cluster.take(step);
    m_view.take(step, m_cluster.at(step.server));
    m_voteTerms[step.server] = m_cluster.at(step.server).term;
    ++m_seq;
    m_isOver = m_isOver || (step.kind == Kind::Kill && at == m_lastStep);
    if (step.kind == Kind::Kill)
        m_words->tell(event(step, what::Crash{}), step.place.at,
                      m_isOver ? phrase("Recording", "stops as the test ends") : std::string());
    else if (!isFirst)
        m_words->tell(event(step, what::Restart{}), step.place.at);
    if (step.kind == Kind::Kill)
        chronicle(step, what::Crash{});
    else
        chronicle(step, isFirst ? EventBody(what::Persisted{}) : what::Restart{});
    tellFindings(at);
    m_recorder.acted(facts());
}

void RecordingImport::section(const RecordedStep &step)
{
    const ServerView before = m_view.at(step.server);
    const RecordedServer was = m_cluster.at(step.server);
    m_cluster.take(step);
    m_view.take(step, m_cluster.at(step.server));
    if (step.vote
        || (step.kind == Kind::Got
                ? step.request.kind == RequestKind::Vote && step.yes() == true
                : step.term && m_cluster.at(step.server).role == Role::Candidate))
        m_voteTerms[step.server] = m_cluster.at(step.server).term;
    const std::uint32_t id = arriving(step);
    const MessagePtr message = id == 0 ? nullptr : m_flights.at(id).message;
    openTurn(step, id, step.log.has_value() || step.snapshot.has_value());
    ++m_seq;
    Verdict verdict = Verdict::Plain; // unless it has done what Figure 2 says
    if (message && step.kind == Kind::Got) {
        const RecordedServer &now = m_cluster.at(step.server);
        const std::size_t sender = message->from.value;
        const Handling handling =
            handlingOf({step, was, now, m_cluster.at(sender), m_view.at(sender).name,
                        m_voteTerms[step.server] == now.term});
        m_words->tell(event(step, what::Receive{id, message, handling.verdict}), step.place.at,
                      handling.text);
        if (handling.text.empty())
            verdict = handling.verdict;
    } else if (message) {
        tellReply(step, {id, message, Verdict::Plain}, before);
    }
    if (step.log && !step.snapshot)
        m_chronicler->keepOldLog(before.log);
    chronicle(step, message ? EventBody(what::Receive{id, message, verdict}) : what::Persisted{});
    tellState(step, before);
    if (step.kind == Kind::Got)
        answer(step);
}

/// A vote counts in the election that it may end.
void RecordingImport::tellReply(const RecordedStep &step, const what::Receive &receive,
                                const ServerView &before)
{
    Event told = event(step, receive);
    if (std::holds_alternative<RequestVoteReply>(receive.message->body)
        && before.status.currentTerm == told.status->currentTerm)
        told.status = &before.status;
    const RecordedStep &call = m_recording.steps[step.callStep];
    m_words->tell(told, step.place.at,
                  replyHandlingWords(step, call, seemsAccepted(m_recording.steps[call.gotStep]),
                                     m_view.at(call.to).name));
}

void RecordingImport::tellState(const RecordedStep &step, const ServerView &before)
{
    const ServerView &server = m_view.at(step.server);
    const Status &now = server.status;
    const auto mark = [&](EventBody body, const NoteBody &note, const std::string &text = {}) {
        m_recorder.noted(server.id, note);
        m_words->tell(event(step, std::move(body)), step.place.at, text);
    };
    if (now.role == Role::Candidate
        && (before.status.role != Role::Candidate || now.currentTerm > before.status.currentTerm))
        mark(what::Timeout{}, NoteTimeout{});
    if (now.role != Role::Leader)
        return;
    if (before.status.role != Role::Leader)
        mark(what::BecomeLeader{}, NoteBecameLeader{}, electedWords(step.server));
    for (Index index = before.status.lastLogIndex.next(); index <= now.lastLogIndex;
         index = index.next())
        m_words->tell(event(step, what::Propose{index, server.log.at(index)}), step.place.at);
    if (now.commitIndex > before.status.commitIndex)
        mark(what::Commit{before.status.commitIndex}, NoteCommitted{before.status.commitIndex},
             committedWords(step.server, before.status.commitIndex.next().value,
                            now.commitIndex.value));
}

std::string RecordingImport::electedWords(std::uint8_t leader)
{
    const std::int64_t term = m_cluster.at(leader).term;
    const bool areCallsRecorded =
        std::ranges::count(m_diagnosis.skippedRules, "majority-votes", &Diagnosis::SkippedRule::id)
        == 0;
    return (areCallsRecorded ? phrase("Recording", "becomes leader of term %1 with %2 of %3 votes")
                             : phrase("Recording", "becomes leader of term %1"))
        .arg(std::to_string(term), std::to_string(m_voters[{leader, term}].size() + 1),
             std::to_string(m_cluster.size()));
}

/// Names the servers that have the entries, whatever matchIndex says.
std::string RecordingImport::committedWords(std::uint8_t leader, std::int64_t first,
                                            std::int64_t last) const
{
    std::vector<std::string> holders;
    for (std::size_t each = 0; each < m_cluster.size(); ++each)
        if (m_cluster.at(each).mayShare(m_cluster.at(leader), last))
            holders.push_back(m_view.at(each).name);
    return phrase("Recording", "commits %1, stored on %2")
        .arg(indexRangeWords(first, last), joinedWords(holders));
}

void RecordingImport::tellFindings(std::size_t at)
{
    for (; !m_untold.empty() && m_untold.begin()->first <= at; m_untold.erase(m_untold.begin())) {
        RecordedFinding &finding = *m_untold.begin()->second;
        const auto server =
            std::ranges::find(m_recording.names, finding.server) - m_recording.names.begin();
        const NodeId who{static_cast<std::uint8_t>(server)};
        finding.at = m_now;
        finding.seq = m_seq + 1; // of the line that tells it
        finding.events = m_words->before(who, kLeadingEvents);
        std::erase_if(finding.events, [this](const FeedLine &line) {
            return std::ranges::count(m_diagnosis.findings, line.seq, &RecordedFinding::seq) > 0;
        });
        if (finding.isCertainProgramBug()) {
            m_recorder.violated();
            m_chronicler->take({m_seq, m_now, {}, nullptr, what::Violated{violationOf(finding)}});
            m_chronicler->endTurn(m_recorder.moment());
        }
        tell(who.value, finding.isCertainProgramBug() ? FeedKind::Fault : FeedKind::Act,
             findingKindWords(finding.kind) + ": " + findingWords(finding),
             linesWords(finding.place));
    }
}

/// Tells an event that Flotilla's own servers do not have.
void RecordingImport::tell(std::uint8_t server, FeedKind kind, std::string text,
                           const std::string &source)
{
    const ServerView &who = m_view.at(server);
    m_words->add({++m_seq, m_now, who.id, who.status.currentTerm, kind, m_header.names.of(who.id),
                  std::move(text)},
                 source);
}

/// Tells a step that changes nothing in the cluster.
void RecordingImport::tellAside(const RecordedStep &step, FeedKind kind, std::string text)
{
    openTurn(step, 0, false);
    tell(step.server, kind, std::move(text), step.place.at);
}

void RecordingImport::show(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    if (step.kind == Kind::Call)
        return send(at);
    closeTurn();
    m_now = std::max(m_now, Instant{step.micros});
    if (step.kind == Kind::Make || step.kind == Kind::Kill)
        upOrDown(at);
    else if (step.kind == Kind::Back)
        comeBack(step);
    else if (step.kind == Kind::Note)
        tellAside(step, FeedKind::Act, step.text);
    else if (step.kind == Kind::Apply)
        tellAside(step, FeedKind::Commit,
                  (step.isSnapshot ? phrase("Recording", "applies the snapshot up to %1")
                                   : phrase("Recording", "applies entry %1"))
                      .arg(std::to_string(step.index)));
    else if (step.kind == Kind::Held)
        tellAside(
            step, FeedKind::Act,
            phrase("Recording", "has held its lock for %1").arg(spanWords(step.held->micros)));
    else if (step.isSection())
        section(step);
}

void RecordingImport::take(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    loseUpTo({step.micros});
    if (m_turn && *m_turn != step.server)
        closeTurn();
    if (!m_turn)
        m_now = std::max(m_now, Instant{step.micros});
    if (step.kind == Kind::Make || m_cluster.at(step.server).isUp)
        show(at);
    if (!m_turn && !m_untold.empty() && m_untold.begin()->first <= at)
        openTurn(step, 0, false);
    tellFindings(at);
    m_seqs.push_back(m_seq);
}

ImportedTrace RecordingImport::finish()
{
    closeTurn();
    if (auto &failure = m_diagnosis.failure)
        for (std::vector<FindingDetail> *rows : {&failure->causalSteps, &failure->lastRpcExchanges})
            for (FindingDetail &row : *rows)
                row.seq = m_seqs[row.step];
    std::vector<Violation> violations;
    for (RecordedFinding &finding : m_diagnosis.findings) {
        for (FindingDetail &detail : finding.details)
            detail.seq = m_seqs[detail.step];
        if (finding.isCertainProgramBug())
            violations.push_back(violationOf(finding));
    }
    std::vector<FeedLine> feed = m_words->finish();
    std::ranges::copy_if(feed, std::back_inserter(m_diagnosis.news), &FeedLine::isNews);
    return {m_recorder.timeline(m_now, m_chronicler->story()), m_header, std::move(feed),
            std::move(violations), std::make_shared<const Diagnosis>(std::move(m_diagnosis))};
}

} // namespace

Result<ImportedTrace> importRecording(const RaftRecording &recording, Diagnosis diagnosis,
                                      const std::function<bool(double)> &goOn)
{
    RecordingImport import(recording, std::move(diagnosis));
    for (std::size_t at = 0; at < recording.steps.size(); ++at) {
        if (goOn && at % kStepsBetweenQuestions == 0
            && !goOn(static_cast<double>(at) / static_cast<double>(recording.steps.size())))
            return Error{phrase("Trace", "cancelled"), Fault::Refused};
        import.take(at);
    }
    return import.finish();
}

} // namespace flotilla
