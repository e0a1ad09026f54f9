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

constexpr std::size_t kStepsPerProgressCall = 4096;
/// A lost message is drawn in flight for this long. The time at which its call fails is not used,
/// because that depends on the sender's timeout and not on the network.
constexpr Duration kLostMessageFlightTime{1000};
constexpr std::size_t kEventsBeforeFinding = 5;

Violation violationOf(const RecordedFinding &finding)
{
    return {finding.rule,
            ViolationKind::RuleBroken,
            {joinedWords({sourceLinesWords(finding.place), finding.text}, ": "),
             findingKindWords(finding.kind)},
            finding.at,
            finding.seq};
}

/// Splits a recording into moments and records them in a timeline, like those of a simulated run.
class RecordingImport {
public:
    RecordingImport(const RaftRecording &recording, Diagnosis diagnosis);

    void importStep(std::size_t at);
    [[nodiscard]] ImportedTrace finish();

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    void dispatchStep(std::size_t at);
    void addFeedLine(std::uint8_t server, FeedKind kind, std::string text,
                     const std::string &source);
    void addInformationalTurn(const RecordedStep &step, FeedKind kind, std::string text);
    void addToStory(const RecordedStep &step, EventBody body);
    void importStartOrKill(std::size_t at);
    void importSection(const RecordedStep &step);
    void importCall(std::size_t at);
    void sendReply(const RecordedStep &handler);
    void importReturn(const RecordedStep &callReturn);
    void dropLostMessagesUpTo(Instant now);
    [[nodiscard]] std::uint32_t registerMessage(const std::vector<std::string> &fields);
    void putInFlight(const MessagePtr &message, std::uint32_t id, Instant arrives, bool isLost);
    void openTurn(const RecordedStep &step, std::uint32_t messageId, bool logChanged);
    void closeTurn();
    void reportFindings(std::size_t at);
    void describeReply(const RecordedStep &step, const what::Receive &receive,
                       const ServerView &before);
    void describeStateChange(const RecordedStep &step, const ServerView &before);
    [[nodiscard]] std::string electedWords(std::uint8_t leader);
    [[nodiscard]] std::string committedWords(std::uint8_t leader, std::int64_t first,
                                             std::int64_t last) const;
    [[nodiscard]] std::uint32_t receivedMessageId(const RecordedStep &step) const;
    [[nodiscard]] RunFacts facts() const;
    [[nodiscard]] Event makeEvent(const RecordedStep &step, EventBody body) const;

    const RaftRecording &m_recording;
    Diagnosis m_diagnosis;
    /// The findings that have yet to be added to the event list, keyed by step.
    std::multimap<std::size_t, RecordedFinding *> m_pendingFindings;
    /// For each step, the sequence number of the last event up to that step.
    std::vector<std::uint64_t> m_seqByStep;
    /// For each server, the term that its votedFor is taken to belong to. A faulty program may keep
    /// votedFor from an earlier term.
    std::array<std::int64_t, kMaxServers> m_voteTerms{};
    /// The servers whose granted votes have reached a candidate, keyed by candidate and term. The
    /// candidate's own vote is not included.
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
    std::map<std::uint32_t, MessageView> m_messagesInFlight;
    /// The ids of lost messages that are still drawn, keyed by the time at which they disappear.
    std::multimap<Instant, std::uint32_t> m_lostMessages;
    /// The message ids of requests, keyed by the step of the call.
    std::map<std::size_t, std::uint32_t> m_requestIds;
    std::map<std::size_t, std::uint32_t> m_replyIds;
    /// The server whose turn is being recorded; empty between turns.
    std::optional<std::uint8_t> m_openTurnServer;
    std::size_t m_lastTestStep = 0; ///< The result of lastStepBeforeShutdown().
    bool m_isTestOver = false;      ///< True once the test has begun to stop its servers.
    Instant m_now;
    std::uint64_t m_seq = 0;
    std::uint32_t m_lastMessageId = 0;
};

RecordingImport::RecordingImport(const RaftRecording &recording, Diagnosis diagnosis)
    : m_recording(recording), m_diagnosis(std::move(diagnosis)), m_cluster(recording.servers()),
      m_view(recording.names), m_recorder(NodeSet::first(recording.servers())),
      m_options(recording.servers(), kUncorrectedDefaults.server)
{
    m_header.voters = NodeSet::first(recording.servers());
    for (const ServerView &server : m_view.servers()) {
        m_header.names.servers.push_back(server.name);
        m_header.servers.push_back({server.id, server.status, server.log});
    }
    m_words.emplace(m_header);
    if (!recording.steps.empty())
        m_lastTestStep = lastStepBeforeShutdown(recording);
    for (RecordedFinding &finding : m_diagnosis.findings)
        if (finding.kind != RecordedFinding::Kind::Setup)
            m_pendingFindings.emplace(finding.step, &finding);
    m_recorder.begin(facts(), {});
    m_chronicler.emplace(Chronicler::Scene{m_header.names, m_view.servers(), m_clients, m_links,
                                           m_options, m_header.voters},
                         m_now);
}

void RecordingImport::addToStory(const RecordedStep &step, EventBody body)
{
    if (m_isTestOver)
        return;
    m_chronicler->take(makeEvent(step, std::move(body)));
    m_chronicler->endTurn(m_recorder.moment());
}

RunFacts RecordingImport::facts() const
{
    RunFacts facts{
        m_now,     m_seq, m_lastMessageId, m_header.names, m_view.servers(), m_clients, m_links,
        m_options, {}};
    for (const auto &[id, message] : m_messagesInFlight)
        facts.inFlight.push_back(message);
    return facts;
}

Event RecordingImport::makeEvent(const RecordedStep &step, EventBody body) const
{
    return {m_seq, m_now, {step.server}, &m_view.at(step.server).status, std::move(body)};
}

void RecordingImport::openTurn(const RecordedStep &step, std::uint32_t messageId, bool logChanged)
{
    closeTurn();
    m_recorder.turn(m_view.at(step.server), logChanged, messageId, m_now);
    m_messagesInFlight.erase(messageId);
    m_openTurnServer = step.server;
}

void RecordingImport::closeTurn()
{
    if (std::exchange(m_openTurnServer, std::nullopt))
        m_recorder.endTurn(m_seq);
}

/// Removes the lost messages whose flight ends at or before `now`, and records their loss.
void RecordingImport::dropLostMessagesUpTo(Instant now)
{
    while (!m_lostMessages.empty() && m_lostMessages.begin()->first <= now) {
        const auto [at, id] = *m_lostMessages.begin();
        m_lostMessages.erase(m_lostMessages.begin());
        if (m_messagesInFlight.erase(id) == 0)
            continue;
        closeTurn();
        m_recorder.lost(id, std::max(at, m_now), m_seq);
        m_now = std::max(at, m_now);
    }
}

/// Returns the id for a new message, and stores the text of its `fields` in the diagnosis.
std::uint32_t RecordingImport::registerMessage(const std::vector<std::string> &fields)
{
    m_diagnosis.messages.resize(++m_lastMessageId);
    m_diagnosis.messages.push_back(joinedWords(fields));
    return m_lastMessageId;
}

void RecordingImport::putInFlight(const MessagePtr &message, std::uint32_t id, Instant arrives,
                                  bool isLost)
{
    const std::optional<Instant> due = std::max(arrives, m_now);
    m_recorder.sent({id, message, m_now, due, false, false});
    m_messagesInFlight.emplace(id, MessageView{id, message, m_now, due, false});
    if (isLost)
        m_lostMessages.emplace(*due, id);
}

void RecordingImport::importCall(std::size_t at)
{
    const RecordedStep &call = m_recording.steps[at];
    if (call.request.kind == RequestKind::Other || call.server == call.to)
        return;
    if (const auto cause = stateChangeBeforeCall(m_recording, at, m_cluster.at(call.server))) {
        closeTurn();
        m_now = std::max(m_now, Instant{call.micros});
        importSection(*cause);
    }
    if (m_openTurnServer != call.server)
        openTurn(call, 0, false);
    const bool isLost = call.handlerStep == kNone;
    const Instant arrives = isLost ? m_now + kLostMessageFlightTime
                                   : Instant{m_recording.steps[call.handlerStep].micros};
    const std::uint32_t id = registerMessage(messageFieldWords(call.request));
    m_requestIds.emplace(at, id);
    putInFlight(requestMessageOf(call, m_view.at(call.server).log), id, arrives, isLost);
    if (isLost)
        addFeedLine(call.server, FeedKind::Confirmation,
                    phrase("Recording", "→ %1: %2 gets lost")
                        .arg(m_view.at(call.to).name, call.request.rpcName),
                    call.place.at);
}

void RecordingImport::sendReply(const RecordedStep &handler)
{
    if (!m_requestIds.contains(handler.callStep))
        return;
    const RecordedStep &call = m_recording.steps[handler.callStep];
    const std::size_t handled =
        call.replyHandlingStep == kNone ? call.returnStep : call.replyHandlingStep;
    const Instant arrives = call.isAnswered ? Instant{m_recording.steps[handled].micros}
                                            : m_now + kLostMessageFlightTime;
    const std::uint32_t id = registerMessage(
        messageFieldWords(handler.reply.value_or(RecordedReply{}), handler.request.kind));
    m_replyIds.emplace(handler.callStep, id);
    putInFlight(replyMessageOf(handler, call.server, m_view.at(handler.server).status.currentTerm),
                id, arrives, !call.isAnswered);
}

/// Returns the id of the request or reply that `step` receives, or 0 if that message is not in
/// flight.
std::uint32_t RecordingImport::receivedMessageId(const RecordedStep &step) const
{
    const auto &ids = step.kind == Kind::Handler ? m_requestIds : m_replyIds;
    const auto id = ids.find(step.callStep);
    return id != ids.end() && m_messagesInFlight.contains(id->second) ? id->second : 0;
}

/// Imports a `Return` step. If its reply grants a vote, counts that vote. The reply's message is
/// normally delivered at the locked section that handles it. If no such section is recorded, it is
/// delivered here.
void RecordingImport::importReturn(const RecordedStep &callReturn)
{
    if (callReturn.callStep == kNone || !callReturn.reply)
        return;
    const RecordedStep &call = m_recording.steps[callReturn.callStep];
    if (call.request.kind == RequestKind::Vote && call.to != callReturn.server
        && callReturn.accepted().value_or(
            call.handlerStep != kNone && requestSeemsAccepted(m_recording.steps[call.handlerStep])))
        m_voters[{callReturn.server,
                  call.request.term.value_or(m_cluster.at(callReturn.server).term)}]
            .insert(call.to);
    if (call.request.kind == RequestKind::Vote && callReturn.reply->accepted.value_or(false)
        && call.request.term == m_cluster.at(callReturn.server).term)
        m_view.addGrantedVote(callReturn.server, call.to);
    if (const std::uint32_t id = receivedMessageId(callReturn);
        id != 0 && call.replyHandlingStep == kNone)
        openTurn(callReturn, id, false);
    addToStory(callReturn, what::Persisted{}); // Lets the story see the updated votes.
}

/// Imports a `Start` or `Kill` step. The timeline records it like a user's action, such as crashing
/// a server, and not as an event that the server handles.
void RecordingImport::importStartOrKill(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    closeTurn();
    const bool isFirst = step.kind == Kind::Start && !m_cluster.at(step.server).hasStarted;
    m_cluster.applyStep(step);
    m_view.updateServer(step, m_cluster.at(step.server));
    m_voteTerms[step.server] = m_cluster.at(step.server).term;
    ++m_seq;
    m_isTestOver = m_isTestOver || (step.kind == Kind::Kill && at == m_lastTestStep);
    if (step.kind == Kind::Kill)
        m_words->addEvent(makeEvent(step, what::Crash{}), step.place.at,
                          m_isTestOver ? phrase("Recording", "stops as the test ends")
                                       : std::string());
    else if (!isFirst)
        m_words->addEvent(makeEvent(step, what::Restart{}), step.place.at);
    if (step.kind == Kind::Kill)
        addToStory(step, what::Crash{});
    else
        addToStory(step, isFirst ? EventBody(what::Persisted{}) : what::Restart{});
    reportFindings(at);
    m_recorder.acted(facts());
}

void RecordingImport::importSection(const RecordedStep &step)
{
    const ServerView before = m_view.at(step.server);
    const RecordedServer was = m_cluster.at(step.server);
    m_cluster.applyStep(step);
    m_view.updateServer(step, m_cluster.at(step.server));
    if (step.vote
        || (step.kind == Kind::Handler
                ? step.request.kind == RequestKind::Vote && step.accepted() == true
                : step.term && m_cluster.at(step.server).role == Role::Candidate))
        m_voteTerms[step.server] = m_cluster.at(step.server).term;
    const std::uint32_t id = receivedMessageId(step);
    const MessagePtr message = id == 0 ? nullptr : m_messagesInFlight.at(id).message;
    openTurn(step, id, step.log.has_value() || step.snapshotIndex.has_value());
    ++m_seq;
    Verdict verdict = Verdict::Plain; // Stays Plain if no standard description fits.
    if (message && step.kind == Kind::Handler) {
        const RecordedServer &now = m_cluster.at(step.server);
        const std::size_t sender = message->from.value;
        const RequestHandlingDescription handling =
            describeRequestHandling({step, was, now, m_cluster.at(sender), m_view.at(sender).name,
                                     m_voteTerms[step.server] == now.term});
        m_words->addEvent(makeEvent(step, what::Receive{id, message, handling.verdict}),
                          step.place.at, handling.text);
        if (handling.text.empty())
            verdict = handling.verdict;
    } else if (message) {
        describeReply(step, {id, message, Verdict::Plain}, before);
    }
    if (step.log && !step.snapshotIndex)
        m_chronicler->keepOldLog(before.log);
    addToStory(step, message ? EventBody(what::Receive{id, message, verdict}) : what::Persisted{});
    describeStateChange(step, before);
    if (step.kind == Kind::Handler)
        sendReply(step);
}

/// Describes a received reply for the event list. A RequestVote reply may have just ended the
/// election. So it is described with the server's status from `before` the step, unless the term
/// has changed.
void RecordingImport::describeReply(const RecordedStep &step, const what::Receive &receive,
                                    const ServerView &before)
{
    Event described = makeEvent(step, receive);
    if (std::holds_alternative<RequestVoteReply>(receive.message->body)
        && before.status.currentTerm == described.status->currentTerm)
        described.status = &before.status;
    const RecordedStep &call = m_recording.steps[step.callStep];
    m_words->addEvent(described, step.place.at,
                      replyHandlingWords(step, call,
                                         requestSeemsAccepted(m_recording.steps[call.handlerStep]),
                                         m_view.at(call.to).name));
}

void RecordingImport::describeStateChange(const RecordedStep &step, const ServerView &before)
{
    const ServerView &server = m_view.at(step.server);
    const Status &now = server.status;
    const auto mark = [&](EventBody body, const NoteBody &note, const std::string &text = {}) {
        m_recorder.noted(server.id, note);
        m_words->addEvent(makeEvent(step, std::move(body)), step.place.at, text);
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
        m_words->addEvent(makeEvent(step, what::Propose{index, server.log.at(index)}),
                          step.place.at);
    if (now.commitIndex > before.status.commitIndex)
        mark(what::Commit{before.status.commitIndex}, NoteCommitted{before.status.commitIndex},
             committedWords(step.server, before.status.commitIndex.next().value,
                            now.commitIndex.value));
}

std::string RecordingImport::electedWords(std::uint8_t leader)
{
    const std::int64_t term = m_cluster.at(leader).term;
    const bool areCallsRecorded = !std::ranges::contains(m_diagnosis.skippedRules, "majority-votes",
                                                         &Diagnosis::SkippedRule::id);
    return (areCallsRecorded ? phrase("Recording", "becomes leader of term %1 with %2 of %3 votes")
                             : phrase("Recording", "becomes leader of term %1"))
        .arg(std::to_string(term), std::to_string(m_voters[{leader, term}].size() + 1),
             std::to_string(m_cluster.size()));
}

/// Describes the commit of the entries `first` to `last`. Lists the servers whose logs seem to have
/// them, regardless of the leader's matchIndex.
std::string RecordingImport::committedWords(std::uint8_t leader, std::int64_t first,
                                            std::int64_t last) const
{
    std::vector<std::string> holders;
    for (std::size_t each = 0; each < m_cluster.size(); ++each)
        if (m_cluster.at(each).mayHaveEntryOf(m_cluster.at(leader), last))
            holders.push_back(m_view.at(each).name);
    return phrase("Recording", "commits %1, stored on %2")
        .arg(indexRangeWords(first, last), joinedWords(holders));
}

void RecordingImport::reportFindings(std::size_t at)
{
    for (; !m_pendingFindings.empty() && m_pendingFindings.begin()->first <= at;
         m_pendingFindings.erase(m_pendingFindings.begin())) {
        RecordedFinding &finding = *m_pendingFindings.begin()->second;
        const auto server =
            std::ranges::find(m_recording.names, finding.server) - m_recording.names.begin();
        const NodeId who{static_cast<std::uint8_t>(server)};
        finding.at = m_now;
        finding.seq = m_seq + 1; // The number of the line that is added below.
        finding.events = m_words->recentNewsLinesAbout(who, kEventsBeforeFinding);
        std::erase_if(finding.events, [this](const FeedLine &line) {
            return std::ranges::contains(m_diagnosis.findings, line.seq, &RecordedFinding::seq);
        });
        if (finding.isCertainProgramBug()) {
            m_recorder.violated();
            m_chronicler->take({m_seq, m_now, {}, nullptr, what::Violated{violationOf(finding)}});
            m_chronicler->endTurn(m_recorder.moment());
        }
        addFeedLine(who.value, finding.isCertainProgramBug() ? FeedKind::Fault : FeedKind::Act,
                    findingKindWords(finding.kind) + ": " + findingWords(finding),
                    sourceLinesWords(finding.place));
    }
}

/// Adds a line with `text` to the event list without creating an Event, for example for a finding.
void RecordingImport::addFeedLine(std::uint8_t server, FeedKind kind, std::string text,
                                  const std::string &source)
{
    const ServerView &who = m_view.at(server);
    m_words->addLine({++m_seq, m_now, who.id, who.status.currentTerm, kind,
                      m_header.names.of(who.id), std::move(text)},
                     source);
}

/// Shows a step that does not change the cluster's state, such as a note. Gives it a moment in the
/// timeline, and a line with `text` in the event list.
void RecordingImport::addInformationalTurn(const RecordedStep &step, FeedKind kind,
                                           std::string text)
{
    openTurn(step, 0, false);
    addFeedLine(step.server, kind, std::move(text), step.place.at);
}

void RecordingImport::dispatchStep(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    if (step.kind == Kind::Call)
        return importCall(at);
    closeTurn();
    m_now = std::max(m_now, Instant{step.micros});
    if (step.kind == Kind::Start || step.kind == Kind::Kill)
        importStartOrKill(at);
    else if (step.kind == Kind::Return)
        importReturn(step);
    else if (step.kind == Kind::Note)
        addInformationalTurn(step, FeedKind::Act, step.text);
    else if (step.kind == Kind::Apply)
        addInformationalTurn(step, FeedKind::Commit,
                             (step.isSnapshot ? phrase("Recording", "applies the snapshot up to %1")
                                              : phrase("Recording", "applies entry %1"))
                                 .arg(std::to_string(step.index)));
    else if (step.kind == Kind::LockHeld)
        addInformationalTurn(step, FeedKind::Act,
                             phrase("Recording", "has held its lock for %1")
                                 .arg(recordedDurationWords(step.held->micros)));
    else if (step.isLockedSection())
        importSection(step);
}

void RecordingImport::importStep(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    dropLostMessagesUpTo({step.micros});
    if (m_openTurnServer && *m_openTurnServer != step.server)
        closeTurn();
    if (!m_openTurnServer)
        m_now = std::max(m_now, Instant{step.micros});
    if (step.kind == Kind::Start || m_cluster.at(step.server).isUp)
        dispatchStep(at);
    if (!m_openTurnServer && !m_pendingFindings.empty() && m_pendingFindings.begin()->first <= at)
        openTurn(step, 0, false);
    reportFindings(at);
    m_seqByStep.push_back(m_seq);
}

ImportedTrace RecordingImport::finish()
{
    closeTurn();
    if (auto &failure = m_diagnosis.failure)
        for (std::vector<FindingDetail> *rows : {&failure->causalSteps, &failure->lastRpcExchanges})
            for (FindingDetail &row : *rows)
                row.seq = m_seqByStep[row.step];
    std::vector<Violation> violations;
    for (RecordedFinding &finding : m_diagnosis.findings) {
        for (FindingDetail &detail : finding.details)
            detail.seq = m_seqByStep[detail.step];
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
                                      const std::function<bool(double)> &shouldContinue)
{
    RecordingImport import(recording, std::move(diagnosis));
    for (std::size_t at = 0; at < recording.steps.size(); ++at) {
        if (shouldContinue && at % kStepsPerProgressCall == 0
            && !shouldContinue(static_cast<double>(at)
                               / static_cast<double>(recording.steps.size())))
            return Error{phrase("Trace", "cancelled"), Fault::Refused};
        import.importStep(at);
    }
    return import.finish();
}

} // namespace flotilla
