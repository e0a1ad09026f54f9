#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/progress_watch.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A busy computer may delay a heartbeat for almost this long.
constexpr std::int64_t kLeastPauseMicros = 500'000;
/// From the end of one round of heartbeats to the next.
constexpr std::int64_t kRoundMicros = 250'000;
/// The calls of one round leave within this time.
constexpr std::int64_t kBurstMicros = 50'000;
/// A process that runs writes Alive more often than this.
constexpr std::int64_t kAliveMicros = 450'000;
/// So many heartbeats beside an unanswered call show that rounds do not wait for replies.
constexpr int kManyUnwaited = 12;

} // namespace

void ProgressWatch::noteSent(const JudgedStep &call)
{
    const RecordedStep &line = call.step;
    const RecordedRequest &request = line.request;
    Watched &watched = m_watched[line.server];
    Link &link = watched.links[line.to];
    if (request.kind == RequestKind::Vote)
        watched.timerStep = call.at;
    if (request.kind == RequestKind::Vote || call.after.role != Role::Leader)
        return;
    checkPause(line.server, line.to, false);
    link.lastSent = call.at;
    if (request.count == 0 && m_unwaited < kManyUnwaited
        && std::ranges::any_of(watched.slowCalls, [&](std::size_t slow) {
               return step(slow).backStep > call.at
                      && line.micros - step(slow).micros > kRoundMicros;
           }))
        ++m_unwaited;
    if (line.backStep == kNone || step(line.backStep).micros - line.micros > kRoundMicros)
        watched.slowCalls.push_back(call.at);
    if (!request.isPlaced() || request.lastNew() > link.acknowledged)
        link.unsent = {};
    if (request.kind == RequestKind::Append && request.prevIndex >= link.snapshots.value)
        link.snapshots = {};
}

/// Returns the call that a leader has waited for from a step until now, without sending any other
/// request; kNone if there is no such call.
std::size_t ProgressWatch::awaitedCall(std::uint8_t leader, std::size_t begin) const
{
    const std::int64_t from = step(begin).micros;
    const std::int64_t to = step(m_evidence.now).micros;
    for (std::size_t next = begin; next < m_evidence.now; next = step(next).nextOwn)
        if (const RecordedStep &own = step(next); own.kind == Kind::Call
                                                  && own.micros > from + kRoundMicros
                                                  && own.micros < to - kBurstMicros)
            return kNone;
    const std::vector<std::size_t> &calls = m_watched[leader].slowCalls;
    const auto call = std::find_if(calls.rbegin(), calls.rend(), [&](std::size_t each) {
        const RecordedStep &slow = step(each);
        return slow.micros >= from - kBurstMicros && slow.micros <= from + kRoundMicros
               && (slow.backStep == kNone || step(slow.backStep).micros >= to - kRoundMicros);
    });
    return call == calls.rend() ? kNone : *call;
}

/// Returns for how long the process of a step's server has not run since that step.
std::int64_t ProgressWatch::heldUpTime(std::size_t begin) const
{
    std::int64_t micros = 0;
    for (std::size_t at = begin; at < m_evidence.now; at = step(at).nextOwn) {
        const std::int64_t gap =
            step(std::min(step(at).nextOwn, m_evidence.now)).micros - step(at).micros;
        micros += gap > kAliveMicros ? gap : 0;
    }
    return micros;
}

/// "Send initial empty AppendEntries RPCs (heartbeat) to each server; repeat during idle periods to
/// prevent election timeouts" (Figure 2). The pause of a leader's requests to a peer ends now.
void ProgressWatch::checkPause(std::uint8_t leader, std::uint8_t peer, bool startsElection)
{
    const Watched &watched = m_watched[leader];
    const std::size_t last = watched.links[peer].lastSent;
    const std::size_t begin = last == kNone ? watched.roleStep : last;
    const std::int64_t end = step(m_evidence.now).micros;
    const std::int64_t pause = end - step(begin).micros;
    const std::int64_t timeout =
        m_evidence.usualTimeout() > 0 ? m_evidence.usualTimeout() : patience();
    if (!m_hasSent && m_evidence.hasFailed() && pause > kBurstMicros)
        return m_evidence.report(
            RuleId::LeaderSends, begin,
            phrase("Recording",
                   "%1 leads for %2, and no leader ever sends a heartbeat to another server")
                .arg(name(leader), spanWords(pause)),
            {.peer = peer, .isUsual = false});
    if (m_evidence.runningTime(begin, m_evidence.now) < kLeastPauseMicros)
        return;
    // Its process may have been held up, or it may have been killed without Killed.
    const bool runs =
        step(watched.made).hasProcess ? 2 * heldUpTime(begin) < pause : m_evidence.hasFailed();
    const std::size_t back = last == kNone ? kNone : step(last).backStep;
    const bool waits = last != kNone && (back == kNone || step(back).micros >= end - kRoundMicros);
    const bool hasArrived = last != kNone && step(last).gotStep != kNone;
    // If the follower's timeout has taken much longer than usual, the computer has held up both.
    const bool doesHarm = startsElection && hasArrived && !waits && pause < 2 * timeout;
    if (!runs || (!doesHarm && (!m_evidence.hasFailed() || pause < timeout)))
        return;
    if (watched.held != kNone && m_evidence.hasFailed())
        return; // the finding is the lock
    const std::string who = name(leader);
    const std::size_t awaited =
        waits || m_unwaited == kManyUnwaited ? kNone : awaitedCall(leader, begin);
    const bool waitsForOther = awaited != kNone && step(awaited).to != peer;
    FindingExtras extras{.peer = peer, .isUsual = waitsForOther && watched.lastHeld < begin};
    extras.restsOnTime = !waits && !waitsForOther;
    // One call at a time is allowed.
    extras.isCertain = !waits && (m_hasKills || doesHarm || waitsForOther)
                       && pause >= kLeastPauseMicros + m_evidence.longestHoldUp();
    if (last != kNone)
        extras.details.push_back(m_evidence.sending(last));
    if (waitsForOther)
        extras.details.push_back(m_evidence.sending(awaited));
    if (startsElection)
        extras.details.push_back(m_evidence.detail(
            m_evidence.now, phrase("Recording", "%1 starts an election").arg(name(peer))));
    m_evidence.report(
        RuleId::LeaderSends, begin,
        (waits ? phrase("Recording", "%1 leads, and sends no heartbeat to %2 for %3 while its last "
                                     "call to %2 is unanswered")
         : waitsForOther ? phrase(
               "Recording",
               "%1 leads, and sends no heartbeat to %2 for %3 while a call to %4 is unanswered")
                         : phrase("Recording", "%1 leads, and sends no heartbeat to %2 for %3"))
            .arg(who, name(peer), spanWords(pause), waitsForOther ? name(step(awaited).to) : who),
        std::move(extras));
}

/// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at
/// nextIndex" (Figure 2).
void ProgressWatch::endSending(std::uint8_t leader, std::uint8_t peer, const RecordedServer &state)
{
    checkPause(leader, peer, false);
    const Link &link = m_watched[leader].links[peer];
    const RecordedServer &follower = m_evidence.cluster.at(peer);
    if (m_evidence.hasPassed() || !follower.isMade)
        return;
    if (const std::int64_t next = state.next[peer]; m_evidence.hasFailed() && link.nextStep != kNone
                                                    && m_evidence.trusts(premise::kLog)
                                                    && (next < 1 || next > state.lastIndex() + 1))
        m_evidence.report(
            RuleId::NextIndexRange, link.nextStep,
            phrase("Recording", "%1 sets nextIndex of %2 to %3, and its log ends at %4")
                .arg(name(leader), name(peer), m_evidence.ownIndex(next),
                     m_evidence.ownIndex(state.lastIndex())),
            {.peer = peer});
    if (const Streak &streak = link.unsent;
        isLong(streak) && !follower.mayShare(state, streak.value + 1)) {
        std::vector<FindingDetail> details{m_evidence.sending(step(streak.last).callStep)};
        if (state.next[peer] > 0)
            details.push_back({streak.last, phrase("Recording", "nextIndex of %1 is %2")
                                                .arg(name(peer), ruleText(state.next[peer]))});
        m_evidence.report(
            RuleId::EntriesSent, streak.first,
            phrase("Recording",
                   "%1 does not send entry %3 to %2 for %4, although %2 accepts its requests")
                .arg(name(leader), name(peer), ruleText(streak.value + 1), spanOf(streak)),
            {details});
    }
    const Streak &streak = link.snapshots;
    if (!isLong(streak))
        return;
    const std::size_t call = step(streak.last).callStep;
    const bool isInstalled = follower.mayShare(state, streak.value) || step(call).gotStep == kNone;
    m_evidence.report(
        RuleId::SnapshotInstalled, isInstalled ? call : step(call).gotStep,
        (isInstalled
             ? phrase("Recording", "%1 sends the snapshot up to %3 again and again for %4, and "
                                   "does not go on although %2 answers")
             : phrase(
                 "Recording",
                 "%2 gets the snapshot up to %3 again and again for %4, and does not install it"))
            .arg(name(leader), name(peer), ruleText(streak.value), spanOf(streak)),
        {{m_evidence.sending(call)}});
}

} // namespace flotilla
