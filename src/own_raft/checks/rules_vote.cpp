#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"
#include "own_raft/finding_words.h"

#include <utility>

namespace flotilla {

namespace {

/// A timer reset may be missing from the recording if it follows the previous reset within this
/// time. Both may read the same clock value, so that the recorder sees no change.
constexpr std::int64_t kClockResolutionMicros = 20'000;

} // namespace

std::optional<RuleJudge::Vote> RuleJudge::voteOf(std::size_t server, std::int64_t term) const
{
    const auto vote = m_trackedServers[server].votes.find(term);
    return vote == m_trackedServers[server].votes.end() ? std::nullopt
                                                        : std::optional(vote->second);
}

/// "Each server will vote for at most one candidate in a given term" (§5.2).
void RuleJudge::recordVote(const StepWithServerStates &section, std::int64_t term,
                           std::int64_t candidate)
{
    const std::uint8_t server = section.step.server;
    const auto earlier = voteOf(server, term);
    if (earlier && earlier->candidate == candidate)
        return;
    m_trackedServers[server].votes[term] = {candidate, section.stepIndex};
    if (earlier)
        reportVoteNotKept(
            section, *earlier, term,
            phrase("Recording", "%1 votes for %2 in term %3, and has voted for %4 in that term")
                .arg(name(server), name(candidate), integerText(term), name(earlier->candidate)));
}

/// Reports that a server has changed or cleared its `vote` within `term`. The finding is marked as
/// harmless if a failed candidate, now a follower, drops its vote for itself. No other server
/// counts that vote.
void RuleJudge::reportVoteNotKept(const StepWithServerStates &section, const Vote &vote,
                                  std::int64_t term, std::string text)
{
    const auto &[at, step, before, after, serverName] = section;
    FindingOptions extras{{m_evidence.detailAt(
        vote.step, phrase("Recording", "%1 votes for %2").arg(serverName, name(vote.candidate)))}};
    extras.fitsUsualCause = before.role != after.role && !m_cluster.isServer(after.vote);
    if (vote.candidate == step.server && after.role == Role::Follower
        && !m_evidence.history.wasLeaderInTerm(step.server, term))
        extras.harmlessReason =
            phrase("Recording", "%1 is no candidate any more, so no harm is done this time")
                .arg(serverName);
    m_evidence.report(RuleId::OneVote, at, std::move(text), std::move(extras));
}

/// Records a vote that the server has just given, and reports a vote that is cleared within its
/// term.
///
/// Two habits of programs are tolerated. Some set votedFor to the leader of the term. Others change
/// votedFor for a new term, and raise currentTerm only in their next locked section.
void RuleJudge::checkVoteKept(const StepWithServerStates &section, const RecordedStep *handler)
{
    const auto &[at, step, before, after, serverName] = section;
    const bool isChanged = after.vote != before.vote;
    const bool isAsked = handler && handler->request.kind == RequestKind::Vote
                         && handler->request.from == after.vote && handler->accepted() != false;
    const bool rises = !handler && after.term > before.term;
    const bool risesAlone = rises && after.vote == step.server
                            && m_trackedServers[step.server].highestReplyTerm < after.term;
    // Update voteChangeStep even if votedFor keeps its value. The server may be voting for the same
    // candidate as in an earlier term.
    if (isAsked || risesAlone)
        m_trackedServers[step.server].voteChangeStep = at;
    const bool starts =
        rises
        && (after.role == Role::Candidate || m_candidacies.contains({step.server, after.term}));
    if (!isChanged && !starts)
        return;
    const std::int64_t term = after.term;
    const auto earlier = voteOf(step.server, term);
    if (earlier && after.role != Role::Leader
        && m_evidence.holdsInNextSections(
            at, 1, [term](const RecordedServer &next) { return next.term > term; }))
        return;
    if (isAsked || (!handler && after.vote == step.server))
        recordVote(section, term, after.vote);
    else if (earlier && before.vote == earlier->candidate && !m_cluster.isServer(after.vote))
        reportVoteNotKept(section, *earlier, term,
                          phrase("Recording",
                                 "%1 clears votedFor in term %2, so it could vote again: it has "
                                 "voted for %3 in that term")
                              .arg(serverName, integerText(term), name(before.vote)));
}

void RuleJudge::checkVoteRequest(const StepWithServerStates &section)
{
    const RecordedStep &step = section.step;
    if (!step.request.from || !step.request.term)
        return;
    const bool setsVote =
        step.vote == step.request.from && section.after.vote != section.before.vote;
    if (step.accepted().value_or(setsVote))
        checkGrantedVote(section);
    else if (step.accepted() == false)
        checkRefusedVote(section);
}

/// "1. Reply false if term < currentTerm. 2. If votedFor is null or candidateId, and candidate's
/// log is at least as up-to-date as receiver's log, grant vote" (Figure 2).
void RuleJudge::checkGrantedVote(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    const std::int64_t from = request.from.value_or(0);
    const std::int64_t term = request.term.value_or(0);
    if (term < before.term)
        return m_evidence.report(
            RuleId::RequestVote1, at,
            phrase("Recording", "%1 votes for %2 in term %3, and is in term %4")
                .arg(serverName, name(from), integerText(term), integerText(before.term)),
            {sendDetailsOf(step)});
    const auto earlier = voteOf(step.server, term);
    recordVote(section, term, from);
    if (earlier && earlier->candidate == from && earlier->step != at)
        return; // The server repeats a vote that it has already given.

    // A program may number entries differently in its messages, so the candidate's real log is
    // compared as well.
    const auto own = before.logEnd();
    const auto claimed = request.logEnd();
    const RecordedRaftState &candidate =
        step.callStep == kNone
            ? static_cast<const RecordedRaftState &>(m_cluster.at(static_cast<std::size_t>(from)))
            : m_evidence.history.after(static_cast<std::size_t>(from), step.callStep);
    const bool isAhead =
        candidate.term >= term - 1 && candidate.term <= term && candidate.logEnd() >= own;
    if (own && claimed && claimed < own && !isAhead)
        return m_evidence.report(
            RuleId::RequestVote2, at,
            phrase(
                "Recording",
                "%1 votes for %2, whose log ends at %3 in term %4; its own ends at %5 in term %6")
                .arg(serverName, name(from), integerText(claimed->index),
                     integerText(claimed->term), integerText(own->index), integerText(own->term)),
            {.details = sendDetailsOf(step),
             .entries = m_evidence.history.wasLeaderInTerm(from, term)
                            ? IndexRange{before.firstDifferingIndex(candidate), own->index}
                            : IndexRange{}});
    if (!m_evidence.mayHoldInHandler(at, [from, term](const RecordedServer &server) {
            return server.vote == from || server.term > term;
        }))
        m_evidence.report(
            RuleId::OneVote, at,
            phrase("Recording", "%1 grants %2 its vote in term %3, and does not set votedFor")
                .arg(serverName, name(from), integerText(term)),
            {.fitsUsualCause = false});
}

/// "votedFor: candidateId that received vote in current term (or null if none)" (Figure 2).
void RuleJudge::checkRefusedVote(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    const TrackedServer &tracked = m_trackedServers[step.server];
    const std::int64_t from = request.from.value_or(0);
    const std::int64_t term = after.term;
    const auto own = after.logEnd();
    const bool isFree = request.term == term && after.role == Role::Follower
                        && !voteOf(step.server, term) && tracked.lastLeaderRequestTerm < term
                        && !m_electionWinSteps.contains(term);
    const bool isUpToDate = own && request.logEnd() >= own
                            && m_cluster.at(static_cast<std::size_t>(from)).logEnd() >= own;
    if (!isFree || !isUpToDate || m_evidence.mayHandlerBeInterleaved(at))
        return;
    const std::size_t termStartStep = before.term == term ? tracked.termStartStep : at;
    // §6 lets a server refuse votes while it believes that a leader exists.
    const bool hasLeader = tracked.lastLeaderRequestTerm >= 0
                           && step.micros - m_evidence.step(tracked.leaderRequestStep).micros
                                  < m_evidence.shortestElectionTimeout();
    if (m_cluster.isServer(after.vote) && after.vote == before.vote
        && tracked.voteChangeStep < termStartStep)
        m_evidence.report(
            RuleId::VoteCleared, at,
            phrase("Recording", "%1 refuses %2 its vote in term %3, in which it has not voted: "
                                "votedFor is still %4 from an earlier term")
                .arg(serverName, name(from), integerText(term), name(after.vote)),
            {{m_evidence.detailAt(
                  tracked.voteChangeStep,
                  phrase("Recording", "%1 sets votedFor to %2").arg(serverName, name(after.vote))),
              m_evidence.detailAt(termStartStep,
                                  phrase("Recording", "%1 enters term %2 and keeps votedFor")
                                      .arg(serverName, integerText(term)))}});
    else if (!m_cluster.isServer(after.vote))
        m_evidence.report(RuleId::VoteGranted, at,
                          phrase("Recording",
                                 "%1 refuses %2 its vote in term %3, although it has not voted and "
                                 "the log of %2 is up to date")
                              .arg(serverName, name(from), integerText(term)),
                          {.details = sendDetailsOf(step), .isCertain = !hasLeader});
}

/// "If votes received from majority of servers: become leader" (Figure 2).
void RuleJudge::checkElectionWin(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (after.role != Role::Leader || (before.role == Role::Leader && before.term == after.term))
        return;
    std::set<std::int64_t> voters = m_replyTallies[{step.server, after.term}].voters;
    voters.insert(step.server);
    // The votes may have arrived before the recording began.
    const bool isRecorded =
        before.term != after.term
        || !m_evidence.step(m_trackedServers[step.server].termStartStep).ranBeforeRecordingBegan;
    if (voters.size() < m_cluster.majority() && isRecorded)
        m_evidence.report(
            RuleId::MajorityVotes, at,
            phrase("Recording", "%1 becomes leader of term %2 with %3 of %4 votes")
                .arg(serverName, integerText(after.term), integerText(voters.size()),
                     integerText(m_cluster.size())),
            {.fitsUsualCause = voters.size() == m_cluster.size() / 2
                               || (step.callStep != kNone
                                   && m_evidence.step(step.callStep).request.term < after.term)});
    const std::size_t first = m_electionWinSteps.try_emplace(after.term, at).first->second;
    if (const std::uint8_t other = m_evidence.step(first).server; other != step.server)
        m_evidence.report(
            RuleId::ElectionSafety, at,
            phrase("Recording", "%1 becomes leader of term %2, which %3 has won already")
                .arg(serverName, integerText(after.term), name(other)),
            {{m_evidence.detailAt(first,
                                  phrase("Recording", "%1 becomes leader").arg(name(other)))}});
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting
/// vote to candidate: convert to candidate" (Figure 2).
void RuleJudge::checkTimerReset(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    const bool isVote = request.kind == RequestKind::Vote;
    if (!m_evidence.recording.hasElectionTimerResets || !request.from || !request.term
        || request.kind == RequestKind::Other || (isVote && !step.accepted()))
        return;
    TrackedServer &tracked = m_trackedServers[step.server];
    const bool counts = isVote ? step.accepted() == true : *request.term >= before.term;
    if (!counts && step.hasResetElectionTimer && before.role == Role::Follower)
        m_evidence.report(
            RuleId::ElectionTimer, at,
            (isVote ? phrase("Recording", "%1 refuses %2 its vote, and sets its timer")
                    : phrase("Recording",
                             "%1 gets a message of %2 from the old term %3, and sets its timer"))
                .arg(serverName, name(*request.from), integerText(*request.term)));
    if (counts && !step.hasResetElectionTimer && after.role == Role::Follower
        && step.micros - tracked.timerResetMicros > kClockResolutionMicros
        && !m_evidence.mayHandlerBeInterleaved(at))
        tracked.missedTimerResetStep = at;
}

/// Reports a follower that did not reset its election timer for a request, and then starts an
/// election much sooner than the shortest measured election timeout. The missing reset alone proves
/// nothing, because the program may just not have recorded it.
void RuleJudge::checkPrematureElection(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    TrackedServer &tracked = m_trackedServers[step.server];
    const bool begins = after.role == Role::Candidate && after.term > before.term;
    if (begins && tracked.missedTimerResetStep != kNone) {
        const RecordedStep &cause = m_evidence.step(tracked.missedTimerResetStep);
        const std::int64_t waited = step.micros - cause.micros;
        const bool isVote = cause.request.kind == RequestKind::Vote;
        if (waited * 5 < m_evidence.shortestElectionTimeout() * 2)
            m_evidence.report(
                RuleId::ElectionTimer, tracked.missedTimerResetStep,
                (isVote ? phrase(
                     "Recording",
                     "%1 votes for %2 and does not set its timer; %3 later it starts an election")
                        : phrase("Recording", "%1 gets a message of its leader %2 and does not set "
                                              "its timer; %3 later it starts an election"))
                    .arg(serverName, name(cause.request.from.value_or(-1)),
                         recordedDurationWords(waited)),
                {.details = {m_evidence.detailAt(
                     at, phrase("Recording", "%1 starts an election").arg(serverName))},
                 .isCertain = !isVote || m_grantingVoteResetsTimer});
    }
    if (step.hasResetElectionTimer || begins) {
        tracked.timerResetMicros = step.micros;
        tracked.missedTimerResetStep = kNone;
    }
}

} // namespace flotilla
