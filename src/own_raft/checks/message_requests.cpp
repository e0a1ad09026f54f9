#include "model/text/phrases.h"
#include "own_raft/checks/message_check.h"
#include "own_raft/early_state.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace flotilla {

namespace {

/// A request is compared with at most this many states of its sender.
constexpr std::size_t kMostSenderStates = 2000;
/// The recorders write a `LockHeld` step when a locked section has lasted about this long.
constexpr std::int64_t kHeldLockThresholdMicros = 500'000;

/// Checks the fields of requests against the states of their senders.
///
/// A request is built some time before it is sent, so its fields may reflect an earlier state of
/// the sender in that term. In general, a wrong field is a fault if it misleads the receiver, and a
/// hint otherwise. Hints are reported only if the test has failed.
class RequestCheck {
public:
    explicit RequestCheck(Evidence &evidence) : m_evidence(evidence), m_history(evidence.history) {}

    void checkCall(std::size_t at);
    void finish();

private:
    using Severity = RecordedFinding::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// A sent request, with the recent states of its sender from which it may have been built.
    struct SentRequest {
        std::size_t at;
        const RecordedStep &call;
        std::span<const PastState> states;
        /// The last of `states` in which the sender has the request's term and the right role:
        /// candidate for a RequestVote (if the program has that role), and otherwise leader.
        const PastState &sender;
        /// The step that handles the request; nullptr if no such step is recorded, or if the
        /// request or its reply changed in transit.
        const RecordedStep *handler;
    };
    /// A RequestVote whose lastLogIndex differs from the candidate's real last index.
    struct LastIndexMismatch {
        std::size_t at;
        std::string text;
        Severity severity;
        IndexRange entries;
    };

    void checkSenderRole(std::size_t at, std::span<const PastState> states,
                         const PastState *firstInTerm);
    void checkLastLogFields(const SentRequest &sent);
    [[nodiscard]] bool isPrevIndexBeyondLog(const SentRequest &sent) const;
    void checkPrevLogFields(const SentRequest &sent);
    void checkEntriesAndCommit(const SentRequest &sent);
    void checkSnapshotFields(const SentRequest &sent);
    void report(std::size_t at, std::string text, Severity severity, IndexRange entries = {},
                bool fitsUsualCause = false);
    [[nodiscard]] std::string senderName(std::size_t at) const
    {
        return m_evidence.name(m_evidence.step(at).server);
    }

    Evidence &m_evidence;
    const StateHistory &m_history;
    std::vector<LastIndexMismatch> m_lastIndexMismatches;
    /// The values of lastLogIndex minus the candidate's real last index, over the checked requests
    /// whose lastLogTerm is correct.
    std::set<std::int64_t> m_lastIndexOffsets;
    /// True if a voter has answered correctly although a wrong lastLogIndex should have misled it.
    /// The voter then evidently numbers its log with the same offset as the candidate.
    bool m_doVotersShareOffset = false;
};

void RequestCheck::report(std::size_t at, std::string text, Severity severity, IndexRange entries,
                          bool fitsUsualCause)
{
    const RecordedStep &call = m_evidence.step(at);
    m_evidence.currentStep = at;
    if (severity != Severity::Hint)
        m_evidence.suppressFindingsAt(call.handlerStep);
    else if (!m_evidence.hasTestFailed())
        return;
    std::vector<FindingDetail> details{m_evidence.sentRequestDetail(at)};
    if (call.handlerStep != kNone && m_evidence.step(call.handlerStep).accepted()) {
        const PastState &receiver = m_history.before(call.to, call.handlerStep);
        details.push_back(m_evidence.detailAt(
            call.handlerStep,
            (m_evidence.step(call.handlerStep).accepted() == true
                 ? phrase("Recording", "%1 accepts it; its own log ends at %2 in term %3")
                 : phrase("Recording", "%1 refuses it; its own log ends at %2 in term %3"))
                .arg(m_evidence.name(call.to), integerText(receiver.lastIndex()),
                     integerText(receiver.termAt(receiver.lastIndex())))));
    }
    m_evidence.report(RuleId::RequestFields, at, std::move(text),
                      {.details = details,
                       .kind = severity,
                       .entries = entries,
                       .fitsUsualCause = fitsUsualCause});
}

void RequestCheck::checkCall(std::size_t at)
{
    const RecordedStep &call = m_evidence.step(at);
    const RecordedRequest &request = call.request;
    const bool isVote = request.kind == RequestKind::Vote;
    const std::span<const PastState> all = m_history.statesSinceStart(call.server, at);
    if (all.empty() || !request.term || request.kind == RequestKind::Other)
        return;
    const auto states = all.last(std::min(all.size(), kMostSenderStates));
    const PastState *sender = nullptr;
    const PastState *firstInTerm = nullptr;
    std::size_t first = states.size();
    for (; first > 0 && states[first - 1].term >= *request.term; --first) {
        const PastState &state = states[first - 1];
        const bool sends = isVote ? state.role == Role::Candidate || !m_history.hasCandidates()
                                  : state.role == Role::Leader;
        firstInTerm = state.term == request.term ? &state : firstInTerm;
        sender = !sender && sends && state.term == request.term ? &state : sender;
    }
    if (!sender) {
        if (first > 0 || states.size() == all.size())
            checkSenderRole(at, states, firstInTerm);
        return;
    }
    const RecordedStep *handler =
        call.handlerStep == kNone ? nullptr : &m_evidence.step(call.handlerStep);
    const SentRequest sent{at, call, states.subspan(first), *sender,
                           handler && !handler->isAlteredInTransit ? handler : nullptr};
    if (request.from && request.from != call.server)
        return report(at,
                      phrase("Recording", "%1 sends %2 in the name of %3")
                          .arg(senderName(at), request.rpcName, m_evidence.name(*request.from)),
                      isVote && handler && handler->vote == request.from ? Severity::Progress
                                                                         : Severity::Hint);
    if (isVote && m_history.hasCandidates() && firstInTerm->role == Role::Follower
        && m_evidence.hasTestFailed()
        && (m_evidence.step(firstInTerm->step).kind == RecordedStep::Kind::Handler
            || request.term == 0))
        return report(
            at,
            phrase("Recording", "%1 asks for votes in term %2, and has not increased currentTerm")
                .arg(senderName(at), integerText(*request.term)),
            Severity::Progress);
    if (!m_evidence.trustsPremises(premise::kLog))
        return;
    if (isVote)
        return checkLastLogFields(sent);
    if (request.kind == RequestKind::Snapshot)
        return checkSnapshotFields(sent);
    checkPrevLogFields(sent);
    checkEntriesAndCommit(sent);
}

/// Checks a request whose sender is not recorded as candidate (for RequestVote) or as leader (for
/// other requests) in the request's term. `firstInTerm` is the sender's first state in that term,
/// or nullptr if it has no such state.
void RequestCheck::checkSenderRole(std::size_t at, std::span<const PastState> states,
                                   const PastState *firstInTerm)
{
    const RecordedStep &call = m_evidence.step(at);
    const RecordedRequest &request = call.request;
    const std::int64_t term = request.term.value_or(0);
    const PastState &now = m_history.after(call.server, at);
    // The sender may have become candidate or leader without the recording showing it. The locked
    // section that made the change may never have ended, or the recording may have begun late.
    const bool mayBeUnrecorded =
        states.back().step < at && term <= now.term + 1 && term >= now.term
        && now.term == states.back().term
        && (request.kind == RequestKind::Vote ? term > now.term : now.role == Role::Candidate);
    if (mayBeUnrecorded || (!firstInTerm && term == now.term)
        || (term > 0 && term <= states.front().term))
        return;
    const bool isAccepted =
        call.handlerStep != kNone && m_evidence.step(call.handlerStep).accepted() == true;
    const bool changesLog = isAccepted && m_evidence.step(call.handlerStep).log;
    const IndexRange entries =
        changesLog ? IndexRange{request.prevIndex + 1, request.lastNewIndex()} : IndexRange{};
    const Role sending = request.kind == RequestKind::Vote ? Role::Candidate : Role::Leader;
    if (!firstInTerm || term == 0 || (term != now.term && now.role == sending))
        return report(
            at,
            phrase("Recording", "%1 sends %2 with term %3, and its currentTerm is %4")
                .arg(senderName(at), request.rpcName, integerText(term), integerText(now.term)),
            m_evidence.hasTestFailed() ? Severity::Progress : Severity::Hint, entries);
    report(at,
           (request.kind == RequestKind::Vote
                ? phrase("Recording", "%1 sends %2 with term %3, in which it is not a candidate")
                : phrase("Recording", "%1 sends %2 with term %3, in which it is not the leader"))
               .arg(senderName(at), request.rpcName, integerText(term)),
           changesLog ? Severity::Safety : Severity::Hint, entries,
           firstInTerm != states.data() && (firstInTerm - 1)->role != Role::Follower);
}

void RequestCheck::checkLastLogFields(const SentRequest &sent)
{
    const RecordedRequest &request = sent.call.request;
    // Some programs send a negative lastLogTerm for an empty log, which logEnd() turns into 0. Keep
    // the negative value if it seems to do harm: the program counts entries from 1, the voter
    // refuses, and no leader is ever elected.
    const bool isRefused = sent.handler && sent.handler->accepted() == false
                           && request.indexShift == 0 && !m_history.hasLeaders();
    auto claimed = request.logEnd();
    if (claimed && isRefused)
        claimed->term = request.lastTerm.value_or(0);
    const auto real = sent.sender.logEnd();
    if (!claimed || !real)
        return;
    if (std::ranges::any_of(sent.states, [&](const PastState &state) {
            return state.term == request.term && state.logEnd() == claimed;
        })) {
        m_lastIndexOffsets.insert(0);
        return;
    }
    Severity severity = Severity::Hint;
    IndexRange entries;
    bool isUnderstood = false;
    const std::size_t handler = sent.call.handlerStep;
    if (const PastState &voter = m_history.before(sent.call.to, handler);
        sent.handler && voter.logEnd()) {
        const auto verdictOn = [&](LogEnd end) {
            const PastState &after = m_history.after(sent.call.to, handler);
            const bool isTaken =
                after.role != Role::Follower || (after.vote >= 0 && after.vote != sent.call.server);
            return verdictOnVote(
                {request.term.value_or(0), end, after.term, isTaken, endOf(voter.log)});
        };
        const bool isDue = verdictOn(*real) == Verdict::Granted;
        const bool decides = verdictOn(*claimed) != verdictOn(*real) && sent.handler->accepted();
        isUnderstood = decides && sent.handler->accepted() == isDue;
        if (decides && !isUnderstood)
            severity = isDue ? Severity::Progress : Severity::Safety;
        if (severity == Severity::Safety
            && m_history.wasLeaderInTerm(sent.call.server, sent.sender.term))
            entries = {voter.firstDifferingIndex(sent.sender), voter.lastIndex()};
    }
    if (claimed->term != real->term) {
        if (real->index > 0 || severity != Severity::Hint)
            report(sent.at,
                   phrase("Recording", "%1 sends lastLogTerm %2, and its log ends with term %3")
                       .arg(senderName(sent.at), integerText(request.lastTerm.value_or(0)),
                            integerText(real->term)),
                   severity, entries);
        return;
    }
    m_lastIndexOffsets.insert(claimed->index - real->index);
    m_doVotersShareOffset = m_doVotersShareOffset || isUnderstood;
    m_lastIndexMismatches.push_back(
        {sent.at,
         phrase("Recording", "%1 sends lastLogIndex %2 instead of %3, the index of its last entry")
             .arg(senderName(sent.at), integerText(claimed->index - request.indexShift),
                  integerText(real->index - request.indexShift)),
         severity, entries});
}

/// Decides which requests with a wrong lastLogIndex to report. If lastLogIndex is always off by the
/// same amount, that may be the program's convention. A request is then reported only if it has
/// changed a voter's answer, and no voter is known to follow the convention.
void RequestCheck::finish()
{
    const bool isRegular = m_lastIndexOffsets.size() == 1;
    for (LastIndexMismatch &each : m_lastIndexMismatches)
        if (!isRegular || (!m_doVotersShareOffset && each.severity != Severity::Hint))
            report(each.at, std::move(each.text), each.severity, each.entries);
}

/// True if prevLogIndex is beyond the end of the sender's log at the time of sending.
///
/// A log change is recorded only at the unlock, so `sent.sender` may have an entry that is recorded
/// after the call. That entry counts as present if the request may come from the locked section
/// that appends it. The entry also counts if it is recorded soon and has the request's prevLogTerm.
bool RequestCheck::isPrevIndexBeyondLog(const SentRequest &sent) const
{
    const RecordedRequest &request = sent.call.request;
    const std::int64_t prev = request.prevIndex;
    if (prev > sent.sender.lastIndex())
        return true;
    if (sent.sender.step < sent.at
        || prev <= m_history.after(sent.call.server, sent.at).lastIndex())
        return false;
    const PastState &first = *std::ranges::find_if(sent.states, [&](const PastState &state) {
        return state.step > sent.at && state.lastIndex() >= prev;
    });
    return lockedSectionAroundCall(m_evidence.recording, sent.at) != &m_evidence.step(first.step)
           && (first.termAt(prev) != request.prevTerm
               || m_evidence.runningMicrosBetween(sent.at, first.step) > kHeldLockThresholdMicros);
}

void RequestCheck::checkPrevLogFields(const SentRequest &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    const std::int64_t prev = request.prevIndex;
    const bool isRefused = sent.handler && sent.handler->accepted() == false;
    if (!request.indexInProgramNumbering || !request.prevTerm)
        return;
    const PastState &follower = m_history.before(sent.call.to, sent.call.handlerStep);
    const bool isHeard = sent.handler && follower.term <= leader.term;
    if (!request.hasLastOrPrevIndex || isPrevIndexBeyondLog(sent)) {
        if (request.hasLastOrPrevIndex || (isHeard && isRefused))
            report(sent.at,
                   phrase("Recording", "%1 sends prevLogIndex %2, which is not an index of its log")
                       .arg(senderName(sent.at), integerText(*request.indexInProgramNumbering)),
                   isHeard && isRefused && m_evidence.hasTestFailed() ? Severity::Progress
                                                                      : Severity::Hint);
        return;
    }
    const std::int64_t term = leader.termAt(prev);
    if (term == request.prevTerm
        || (term == 0 && (prev > 0 || request.indexShift > 0 || !isRefused)))
        return;
    const bool matches = prev <= follower.lastIndex() && follower.termAt(prev) == term;
    const bool misleads = isHeard && !matches && prev <= follower.lastIndex()
                          && sent.handler->accepted() == true
                          && follower.termAt(prev) == request.prevTerm;
    report(sent.at,
           phrase("Recording",
                  "%1 sends prevLogTerm %2 with prevLogIndex %3, and that entry is of term %4")
               .arg(senderName(sent.at), integerText(*request.prevTerm),
                    integerText(*request.indexInProgramNumbering), integerText(term)),
           misleads                          ? Severity::Safety
           : isHeard && isRefused && matches ? Severity::Progress
                                             : Severity::Hint,
           misleads ? IndexRange{follower.firstDifferingIndex(leader), prev} : IndexRange{});
}

/// Checks the entries and leaderCommit of an AppendEntries. leaderCommit may be lower than the
/// leader's commitIndex.
void RequestCheck::checkEntriesAndCommit(const SentRequest &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    for (std::int64_t place = 0;
         request.hasLastOrPrevIndex && request.entries && place < std::ssize(*request.entries);
         ++place) {
        const std::int64_t index = request.prevIndex + 1 + place;
        const auto term = static_cast<std::int64_t>(
            (*request.entries)[static_cast<std::size_t>(place)].term.value);
        if (index <= leader.lastIndex()
            && (leader.termAt(index) == term || leader.termAt(index) == 0))
            continue;
        const bool isStored =
            sent.handler && sent.handler->log && sent.handler->accepted() != false;
        return report(
            sent.at,
            (index > leader.lastIndex()
                 ? phrase("Recording", "%1 sends an entry for index %2, and its log ends at %5")
                 : phrase("Recording",
                          "%1 sends an entry of term %3 for index %2, and its own is of term %4"))
                .arg(senderName(sent.at), integerText(index), integerText(term),
                     integerText(leader.termAt(index)), integerText(leader.lastIndex())),
            isStored ? Severity::Safety : Severity::Hint,
            {request.prevIndex + 1, request.lastNewIndex()});
    }
    if (!m_evidence.trustsPremises(premise::kCommitIndex)
        || request.commit <= std::max(leader.commit, leader.snapshotIndex))
        return;
    const std::int64_t commit = std::ranges::max(sent.states, {}, &PastState::commit).commit;
    if (request.commit > commit)
        report(sent.at,
               phrase("Recording", "%1 sends leaderCommit %2, and its commitIndex is %3")
                   .arg(senderName(sent.at),
                        integerText(request.commit.value_or(0) - request.indexShift),
                        integerText(leader.commit - request.indexShift)),
               sent.handler && sent.handler->commit > commit ? Severity::Safety : Severity::Hint,
               {commit + 1, request.commit.value_or(0)});
}

void RequestCheck::checkSnapshotFields(const SentRequest &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    if (!request.hasLastOrPrevIndex || leader.snapshotIndex == 0)
        return;
    const Severity severity =
        sent.handler && sent.handler->snapshotIndex && m_evidence.hasTestFailed()
            ? Severity::Progress
            : Severity::Hint;
    const std::int64_t term = leader.termAt(request.lastIndex);
    const IndexRange entries{std::min(request.lastIndex, leader.snapshotIndex),
                             request.lastIndex + 1};
    if (!std::ranges::contains(sent.states, request.lastIndex, &PastState::snapshotIndex))
        report(sent.at,
               phrase("Recording", "%1 sends lastIncludedIndex %2, and its snapshot ends at %3")
                   .arg(senderName(sent.at), integerText(request.lastIndex - request.indexShift),
                        integerText(leader.snapshotIndex - request.indexShift)),
               severity, entries);
    else if (term != 0 && request.lastTerm && request.lastTerm != term)
        report(sent.at,
               phrase("Recording", "%1 sends lastIncludedTerm %2, and that entry is of term %3")
                   .arg(senderName(sent.at), integerText(*request.lastTerm), integerText(term)),
               severity, entries);
}

} // namespace

void checkRequestFields(Evidence &evidence)
{
    RequestCheck check(evidence);
    for (std::size_t at = 0; at < evidence.recording.steps.size(); ++at)
        if (evidence.step(at).kind == RecordedStep::Kind::Call)
            check.checkCall(at);
    check.finish();
}

} // namespace flotilla
