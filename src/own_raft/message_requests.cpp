#include "model/text/phrases.h"
#include "own_raft/early_state.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"
#include "own_raft/message_check.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace flotilla {

namespace {

/// A request is compared with at most this many states of its sender.
constexpr std::size_t kMostSenderStates = 2000;
/// The recorders report a section that lasts longer as held.
constexpr std::int64_t kUnreportedSectionMicros = 500'000;

/// A request is made some time before it is sent, so a field is right if it fits any state that its
/// sender has had in the term. A wrong field is a fault if it changes the receiver's answer. Otherwise
/// it is a hint for a test that has failed.
class RequestCheck {
public:
    explicit RequestCheck(Evidence &evidence) : m_evidence(evidence), m_history(evidence.history) {}

    void take(std::size_t at);
    void finish();

private:
    using Harm = RecordedFinding::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// A request that is sent, with the states of its sender in its term.
    struct Sent {
        std::size_t at;
        const RecordedStep &call;
        std::span<const PastState> states;
        const PastState &sender; ///< the last of them in the role that sends it
        const RecordedStep *got; ///< nullptr unless it is handled as it was sent
    };
    /// A lastLogIndex that is not the candidate's last index.
    struct OtherIndex {
        std::size_t at;
        std::string text;
        Harm harm;
        IndexRange entries;
    };

    void checkSender(std::size_t at, std::span<const PastState> states, const PastState *inTerm);
    void checkVote(const Sent &sent);
    [[nodiscard]] bool lacksPrevious(const Sent &sent) const;
    void checkPrevious(const Sent &sent);
    void checkCarried(const Sent &sent);
    void checkSnapshot(const Sent &sent);
    void report(std::size_t at, std::string text, Harm harm, IndexRange entries = {},
                bool isUsual = false);
    [[nodiscard]] std::string who(std::size_t at) const
    {
        return m_evidence.name(m_evidence.step(at).server);
    }

    Evidence &m_evidence;
    const StateHistory &m_history;
    std::vector<OtherIndex> m_otherIndexes;
    std::set<std::int64_t> m_offsets; ///< of lastLogIndex from the last index
    bool m_isOffsetShared = false;    ///< a voter has counted in the same way
};

void RequestCheck::report(std::size_t at, std::string text, Harm harm, IndexRange entries,
                          bool isUsual)
{
    const RecordedStep &call = m_evidence.step(at);
    m_evidence.now = at;
    if (harm != Harm::Hint)
        m_evidence.excuse(call.gotStep);
    else if (!m_evidence.hasFailed())
        return;
    std::vector<FindingDetail> details{m_evidence.sending(at)};
    if (call.gotStep != kNone && m_evidence.step(call.gotStep).yes()) {
        const PastState &receiver = m_history.before(call.to, call.gotStep);
        details.push_back(m_evidence.detail(
            call.gotStep,
            (m_evidence.step(call.gotStep).yes() == true
                 ? phrase("Recording", "%1 accepts it; its own log ends at %2 in term %3")
                 : phrase("Recording", "%1 refuses it; its own log ends at %2 in term %3"))
                .arg(m_evidence.name(call.to), ruleText(receiver.lastIndex()),
                     ruleText(receiver.termAt(receiver.lastIndex())))));
    }
    m_evidence.report(RuleId::RequestFields, at, std::move(text),
                      {.details = details, .kind = harm, .entries = entries, .isUsual = isUsual});
}

void RequestCheck::take(std::size_t at)
{
    const RecordedStep &call = m_evidence.step(at);
    const RecordedRequest &request = call.request;
    const bool isVote = request.kind == RequestKind::Vote;
    const std::span<const PastState> all = m_history.upTo(call.server, at);
    if (all.empty() || !request.term || request.kind == RequestKind::Other)
        return;
    const auto states = all.last(std::min(all.size(), kMostSenderStates));
    const PastState *sender = nullptr;
    const PastState *inTerm = nullptr;
    std::size_t first = states.size();
    for (; first > 0 && states[first - 1].term >= *request.term; --first) {
        const PastState &state = states[first - 1];
        const bool sends = isVote ? state.role == Role::Candidate || !m_history.hasCandidates()
                                  : state.role == Role::Leader;
        inTerm = state.term == request.term ? &state : inTerm;
        sender = !sender && sends && state.term == request.term ? &state : sender;
    }
    if (!sender) {
        if (first > 0 || states.size() == all.size())
            checkSender(at, states, inTerm);
        return;
    }
    const RecordedStep *got = call.gotStep == kNone ? nullptr : &m_evidence.step(call.gotStep);
    const Sent sent{at, call, states.subspan(first), *sender,
                    got && !got->isAltered ? got : nullptr};
    if (request.from && request.from != call.server)
        return report(at,
                      phrase("Recording", "%1 sends %2 in the name of %3")
                          .arg(who(at), request.type, m_evidence.name(*request.from)),
                      isVote && got && got->vote == request.from ? Harm::Progress : Harm::Hint);
    if (isVote && m_history.hasCandidates() && inTerm->role == Role::Follower
        && m_evidence.hasFailed()
        && (m_evidence.step(inTerm->step).kind == RecordedStep::Kind::Got || request.term == 0))
        return report(
            at,
            phrase("Recording", "%1 asks for votes in term %2, and has not increased currentTerm")
                .arg(who(at), ruleText(*request.term)),
            Harm::Progress);
    if (!m_evidence.trusts(premise::kLog))
        return;
    if (isVote)
        return checkVote(sent);
    if (request.kind == RequestKind::Snapshot)
        return checkSnapshot(sent);
    checkPrevious(sent);
    checkCarried(sent);
}

/// The sender has not had the role for this request in its term. inTerm: its first state in that term.
void RequestCheck::checkSender(std::size_t at, std::span<const PastState> states,
                               const PastState *inTerm)
{
    const RecordedStep &call = m_evidence.step(at);
    const RecordedRequest &request = call.request;
    const std::int64_t term = request.term.value_or(0);
    const PastState &now = m_history.after(call.server, at);
    // The section that has made it may never end, and a late Watch misses the first ones.
    const bool mayBeUnrecorded =
        states.back().step < at && term <= now.term + 1 && term >= now.term
        && now.term == states.back().term
        && (request.kind == RequestKind::Vote ? term > now.term : now.role == Role::Candidate);
    if (mayBeUnrecorded || (!inTerm && term == now.term)
        || (term > 0 && term <= states.front().term))
        return;
    const bool isAccepted = call.gotStep != kNone && m_evidence.step(call.gotStep).yes() == true;
    const bool changesLog = isAccepted && m_evidence.step(call.gotStep).log;
    const IndexRange entries =
        changesLog ? IndexRange{request.prevIndex + 1, request.lastNew()} : IndexRange{};
    const Role sending = request.kind == RequestKind::Vote ? Role::Candidate : Role::Leader;
    if (!inTerm || term == 0 || (term != now.term && now.role == sending))
        return report(at,
                      phrase("Recording", "%1 sends %2 with term %3, and its currentTerm is %4")
                          .arg(who(at), request.type, ruleText(term), ruleText(now.term)),
                      m_evidence.hasFailed() ? Harm::Progress : Harm::Hint, entries);
    report(at,
           (request.kind == RequestKind::Vote
                ? phrase("Recording", "%1 sends %2 with term %3, in which it is not a candidate")
                : phrase("Recording", "%1 sends %2 with term %3, in which it is not the leader"))
               .arg(who(at), request.type, ruleText(term)),
           changesLog ? Harm::Safety : Harm::Hint, entries,
           inTerm != states.data() && (inTerm - 1)->role != Role::Follower);
}

void RequestCheck::checkVote(const Sent &sent)
{
    const RecordedRequest &request = sent.call.request;
    // A negative term before the first entry is a convention only if voters accept it.
    const bool isRefused =
        sent.got && sent.got->yes() == false && request.shift == 0 && !m_history.hasLeaders();
    auto told = request.logEnd();
    if (told && isRefused)
        told->term = request.lastTerm.value_or(0);
    const auto real = sent.sender.logEnd();
    if (!told || !real)
        return;
    if (std::ranges::any_of(sent.states, [&](const PastState &state) {
            return state.term == request.term && state.logEnd() == told;
        })) {
        m_offsets.insert(0);
        return;
    }
    Harm harm = Harm::Hint;
    IndexRange entries;
    bool isUnderstood = false;
    const std::size_t got = sent.call.gotStep;
    if (const PastState &voter = m_history.before(sent.call.to, got); sent.got && voter.logEnd()) {
        const auto verdictOn = [&](LogEnd end) {
            const PastState &after = m_history.after(sent.call.to, got);
            const bool isTaken =
                after.role != Role::Follower || (after.vote >= 0 && after.vote != sent.call.server);
            return verdictOnVote(
                {request.term.value_or(0), end, after.term, isTaken, endOf(voter.log)});
        };
        const bool isDue = verdictOn(*real) == Verdict::Granted;
        const bool decides = verdictOn(*told) != verdictOn(*real) && sent.got->yes();
        isUnderstood = decides && sent.got->yes() == isDue;
        if (decides && !isUnderstood)
            harm = isDue ? Harm::Progress : Harm::Safety;
        if (harm == Harm::Safety && m_history.hasLed(sent.call.server, sent.sender.term))
            entries = {voter.firstUnshared(sent.sender), voter.lastIndex()};
    }
    if (told->term != real->term) {
        if (real->index > 0 || harm != Harm::Hint)
            report(sent.at,
                   phrase("Recording", "%1 sends lastLogTerm %2, and its log ends with term %3")
                       .arg(who(sent.at), ruleText(request.lastTerm.value_or(0)),
                            ruleText(real->term)),
                   harm, entries);
        return;
    }
    m_offsets.insert(told->index - real->index);
    m_isOffsetShared = m_isOffsetShared || isUnderstood;
    m_otherIndexes.push_back(
        {sent.at,
         phrase("Recording", "%1 sends lastLogIndex %2 instead of %3, the index of its last entry")
             .arg(who(sent.at), ruleText(told->index - request.shift),
                  ruleText(real->index - request.shift)),
         harm, entries});
}

/// A program may count differently in its RequestVote, if it always does and its voters know.
void RequestCheck::finish()
{
    const bool isRegular = m_offsets.size() == 1;
    for (OtherIndex &each : m_otherIndexes)
        if (!isRegular || (!m_isOffsetShared && each.harm != Harm::Hint))
            report(each.at, std::move(each.text), each.harm, each.entries);
}

/// True if prevLogIndex is beyond the sender's log. An entry that is recorded later counts only if the
/// sender may have had it already.
bool RequestCheck::lacksPrevious(const Sent &sent) const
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
    return sectionAround(m_evidence.recording, sent.at) != &m_evidence.step(first.step)
           && (first.termAt(prev) != request.prevTerm
               || m_evidence.runningTime(sent.at, first.step) > kUnreportedSectionMicros);
}

void RequestCheck::checkPrevious(const Sent &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    const std::int64_t prev = request.prevIndex;
    const bool isRefused = sent.got && sent.got->yes() == false;
    if (!request.ownIndex || !request.prevTerm)
        return;
    const PastState &follower = m_history.before(sent.call.to, sent.call.gotStep);
    const bool isHeard = sent.got && follower.term <= leader.term;
    if (!request.hasIndex || lacksPrevious(sent)) {
        if (request.hasIndex || (isHeard && isRefused))
            report(sent.at,
                   phrase("Recording", "%1 sends prevLogIndex %2, which is not an index of its log")
                       .arg(who(sent.at), ruleText(*request.ownIndex)),
                   isHeard && isRefused && m_evidence.hasFailed() ? Harm::Progress : Harm::Hint);
        return;
    }
    const std::int64_t term = leader.termAt(prev);
    if (term == request.prevTerm || (term == 0 && (prev > 0 || request.shift > 0 || !isRefused)))
        return;
    const bool matches = prev <= follower.lastIndex() && follower.termAt(prev) == term;
    const bool misleads = isHeard && !matches && prev <= follower.lastIndex()
                          && sent.got->yes() == true && follower.termAt(prev) == request.prevTerm;
    report(sent.at,
           phrase("Recording",
                  "%1 sends prevLogTerm %2 with prevLogIndex %3, and that entry is of term %4")
               .arg(who(sent.at), ruleText(*request.prevTerm), ruleText(*request.ownIndex),
                    ruleText(term)),
           misleads                          ? Harm::Safety
           : isHeard && isRefused && matches ? Harm::Progress
                                             : Harm::Hint,
           misleads ? IndexRange{follower.firstUnshared(leader), prev} : IndexRange{});
}

/// Checks the entries and leaderCommit. A leaderCommit may be lower than commitIndex.
void RequestCheck::checkCarried(const Sent &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    for (std::int64_t place = 0;
         request.hasIndex && request.entries && place < std::ssize(*request.entries); ++place) {
        const std::int64_t index = request.prevIndex + 1 + place;
        const auto term = static_cast<std::int64_t>(
            (*request.entries)[static_cast<std::size_t>(place)].term.value);
        if (index <= leader.lastIndex()
            && (leader.termAt(index) == term || leader.termAt(index) == 0))
            continue;
        const bool isStored = sent.got && sent.got->log && sent.got->yes() != false;
        return report(
            sent.at,
            (index > leader.lastIndex()
                 ? phrase("Recording", "%1 sends an entry for index %2, and its log ends at %5")
                 : phrase("Recording",
                          "%1 sends an entry of term %3 for index %2, and its own is of term %4"))
                .arg(who(sent.at), ruleText(index), ruleText(term), ruleText(leader.termAt(index)),
                     ruleText(leader.lastIndex())),
            isStored ? Harm::Safety : Harm::Hint, {request.prevIndex + 1, request.lastNew()});
    }
    if (!m_evidence.trusts(premise::kCommit)
        || request.commit <= std::max(leader.commit, leader.snapshot))
        return;
    const std::int64_t commit = std::ranges::max(sent.states, {}, &PastState::commit).commit;
    if (request.commit > commit)
        report(sent.at,
               phrase("Recording", "%1 sends leaderCommit %2, and its commitIndex is %3")
                   .arg(who(sent.at), ruleText(request.commit.value_or(0) - request.shift),
                        ruleText(leader.commit - request.shift)),
               sent.got && sent.got->commit > commit ? Harm::Safety : Harm::Hint,
               {commit + 1, request.commit.value_or(0)});
}

void RequestCheck::checkSnapshot(const Sent &sent)
{
    const RecordedRequest &request = sent.call.request;
    const PastState &leader = sent.sender;
    if (!request.hasIndex || leader.snapshot == 0)
        return;
    const Harm harm =
        sent.got && sent.got->snapshot && m_evidence.hasFailed() ? Harm::Progress : Harm::Hint;
    const std::int64_t term = leader.termAt(request.lastIndex);
    const IndexRange entries{std::min(request.lastIndex, leader.snapshot), request.lastIndex + 1};
    if (std::ranges::find(sent.states, request.lastIndex, &PastState::snapshot)
        == sent.states.end())
        report(sent.at,
               phrase("Recording", "%1 sends lastIncludedIndex %2, and its snapshot ends at %3")
                   .arg(who(sent.at), ruleText(request.lastIndex - request.shift),
                        ruleText(leader.snapshot - request.shift)),
               harm, entries);
    else if (term != 0 && request.lastTerm && request.lastTerm != term)
        report(sent.at,
               phrase("Recording", "%1 sends lastIncludedTerm %2, and that entry is of term %3")
                   .arg(who(sent.at), ruleText(*request.lastTerm), ruleText(term)),
               harm, entries);
}

} // namespace

void checkRequestFields(Evidence &evidence)
{
    RequestCheck check(evidence);
    for (std::size_t at = 0; at < evidence.recording.steps.size(); ++at)
        if (evidence.step(at).kind == RecordedStep::Kind::Call)
            check.take(at);
    check.finish();
}

} // namespace flotilla
