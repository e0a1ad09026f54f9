#include "recording/rule_judge.h"
#include "text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Within this time a clock may show the same for two settings of a timer.
constexpr std::int64_t kClockMicros = 20'000;

} // namespace

/// "Each server will vote for at most one candidate in a given term" (§5.2).
void RuleJudge::checkVoteKept(const Section &section)
{
    const auto &[at, step, before, after] = section;
    if (after.term != before.term || after.vote == before.vote || !m_cluster.isServer(before.vote))
        return;
    broken(
        at, {phrase("Recording", "One vote a term"), "§5.2"},
        (m_cluster.isServer(after.vote)
             ? phrase("Recording", "%1 votes for %2 in term %3, and has voted for %4 in that term")
             : phrase("Recording", "%1 forgets in term %3 that it has voted for %4 in that term"))
            .arg(name(step.server), name(after.vote), ruleText(after.term), name(before.vote)));
}

/// "1. Reply false if term < currentTerm. 2. If votedFor is null or candidateId, and candidate's log is
/// at least as up-to-date as receiver's log, grant vote" (Figure 2).
void RuleJudge::checkVote(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const RecordedRequest &request = step.request;
    if (!saysYes(step) || !request.from || !m_cluster.isServer(*request.from))
        return;
    const std::string who = name(step.server);
    const std::string candidate = name(*request.from);
    if (request.term.value_or(before.term) < before.term)
        return broken(at, {"RequestVote 1", "§5.1"},
                      phrase("Recording", "%1 votes for %2 in term %3, and is in term %4")
                          .arg(who, candidate, ruleText(*request.term), ruleText(before.term)));
    const std::int64_t last = before.lastIndex();
    const std::int64_t lastTerm = before.termAt(last);
    const bool isKnown = last == 0 || lastTerm > 0;
    if (request.lastTerm && isKnown
        && std::pair(*request.lastTerm, request.lastIndex) < std::pair(lastTerm, last))
        return broken(at, {"RequestVote 2", "§5.4"},
                      phrase("Recording",
                             "%1 votes for %2, whose log ends at %3 in term %4; its own "
                             "ends at %5 in term %6")
                          .arg(who, candidate, ruleText(request.lastIndex),
                               ruleText(*request.lastTerm), ruleText(last), ruleText(lastTerm)));
    if (after.vote != *request.from)
        broken(at, {phrase("Recording", "One vote a term"), "§5.2"},
               phrase("Recording", "%1 grants %2 its vote in term %3, and does not set votedFor")
                   .arg(who, candidate, ruleText(after.term)));
}

/// "If votes received from majority of servers: become leader" (Figure 2).
void RuleJudge::checkElected(const Section &section)
{
    const auto &[at, step, before, after] = section;
    if (after.role != Role::Leader || (before.role == Role::Leader && before.term == after.term))
        return;
    m_known[step.server].acknowledged = {};
    const std::size_t votes = 1 + m_known[step.server].voters[after.term].size();
    if (votes < m_cluster.majority())
        broken(at, {phrase("Recording", "Votes from a majority"), "§5.2"},
               phrase("Recording", "%1 becomes leader of term %2 with %3 of %4 votes")
                   .arg(name(step.server), ruleText(after.term),
                        ruleText(static_cast<std::int64_t>(votes)),
                        ruleText(static_cast<std::int64_t>(m_cluster.size()))));
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote
/// to candidate: convert to candidate" (Figure 2).
void RuleJudge::checkTimer(const Section &section)
{
    const auto &[at, step, before, after] = section;
    if (!m_recording.hasTimers || !step.request.from || !step.request.term
        || step.request.kind == RequestKind::Other)
        return;
    Known &known = m_known[step.server];
    const std::string who = name(step.server);
    const std::string other = name(*step.request.from);
    const Rule rule{phrase("Recording", "Election timer"), "§5.2"};
    const bool isVote = step.request.kind == RequestKind::Vote;
    const bool isOld = *step.request.term < before.term;
    const bool counts = isVote ? saysYes(step) : !isOld;
    if (!counts && step.timer && before.role == Role::Follower)
        broken(
            at, rule,
            isVote
                ? phrase("Recording", "%1 refuses %2 its vote, and sets its timer").arg(who, other)
                : phrase("Recording",
                         "%1 gets a message of %2 from the old term %3, and sets its timer")
                      .arg(who, other, ruleText(*step.request.term)));
    if (counts && !step.timer && after.role == Role::Follower
        && step.micros - known.timerSet > kClockMicros && known.unset == RecordedStep::kNone)
        known.unset = at;
}

/// A timer that was not set is an error once it has run out.
void RuleJudge::checkElectionStart(const Section &section)
{
    const auto &[at, step, before, after] = section;
    Known &known = m_known[step.server];
    const bool begins = after.role == Role::Candidate && after.term > before.term;
    if (begins && m_recording.hasTimers && known.unset != RecordedStep::kNone) {
        const RecordedStep &cause = m_recording.steps[known.unset];
        const std::string millis = ruleText((step.micros - cause.micros) / 1000);
        broken(
            known.unset, {phrase("Recording", "Election timer"), "§5.2"},
            (cause.request.kind == RequestKind::Vote
                 ? phrase("Recording", "%1 votes for %2 and does not set its timer; %3 ms later it "
                                       "starts an election")
                 : phrase("Recording", "%1 gets a message of its leader %2 and does not set its "
                                       "timer; %3 ms later it starts an election"))
                .arg(name(step.server), name(*cause.request.from), millis));
    }
    if (step.timer || begins) {
        known.timerSet = step.micros;
        known.unset = RecordedStep::kNone;
    }
}

} // namespace flotilla
