#include "own_raft/progress_watch.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::int64_t kLeastPatience = 2'000'000;
constexpr int kNewerRounds = 5;
constexpr int kNewerEvidence = 3;

} // namespace

void ProgressWatch::Streak::add(std::size_t begin, std::size_t end, std::int64_t stuck,
                                std::int64_t wanted)
{
    if (rounds == 0 || stuck != value)
        *this = {stuck, wanted, 0, begin, 0};
    else if (begin < last)
        return;
    ++rounds;
    last = end;
}

ProgressWatch::ProgressWatch(Evidence &evidence)
    : m_evidence(evidence), m_watched(evidence.recording.servers())
{
    for (const RecordedStep &each : evidence.recording.steps) {
        m_hasApplied = m_hasApplied || (each.isSection() && each.applied > 0);
        m_hasCommitted = m_hasCommitted || each.commit > 0;
        m_hasMatch = m_hasMatch || !each.match.empty();
        m_hasSent = m_hasSent
                    || (each.kind == Kind::Call && each.request.kind != RequestKind::Vote
                        && each.to != each.server);
        m_hasKills = m_hasKills || each.kind == Kind::Kill;
        if (each.kind == Kind::Apply
            || (each.kind == Kind::State && each.applied && !each.snapshot
                && m_applyPlace.at.empty()))
            m_applyPlace = m_applyPlace.lock.empty() ? each.place : m_applyPlace;
        if (each.kind == Kind::State && each.role == Role::Candidate)
            m_electionPlace = each.place;
    }
}

std::int64_t ProgressWatch::patience() const
{
    return std::max(kLeastPatience, 4 * m_evidence.usualTimeout());
}

void ProgressWatch::take(const JudgedStep &judged)
{
    const auto &[at, line, before, after, who] = judged;
    Watched &watched = m_watched[line.server];
    if (line.kind == Kind::Kill || line.kind == Kind::Make) {
        if (before.isUp)
            endLife(line.server, before, line.kind == Kind::Kill ? at : watched.lastLine,
                    line.kind == Kind::Kill);
        watched = {};
        watched.made = watched.election = watched.lastActive = watched.commitStep = at;
        watched.roleStep = watched.timerStep = at;
    }
    if (line.kind == Kind::Got
        && (line.timer
            || (line.request.term >= before.term
                && (line.request.kind != RequestKind::Vote || line.yes() != false || line.term))))
        watched.timerStep = at;
    if (line.isSection() || line.kind == Kind::Call) {
        watched.lastActive = at;
        watched.unanswered.clear();
    }
    if (line.kind == Kind::Apply)
        watched.lastSent = line.index;
    if (line.kind == Kind::Held)
        watched.held = watched.lastHeld = at;
    else if (line.kind == Kind::Call)
        sent(judged);
    else if (line.kind == Kind::Back && line.callStep != kNone && line.reply)
        returned(judged);
    else if (line.kind == Kind::Apply && !line.isSnapshot && line.index > 0)
        applies(at, line.index);
    if (line.isSection()) {
        if (watched.held != kNone && (line.endsHold || !step(watched.held).held->isShared))
            (void)checkHeld(std::exchange(watched.held, kNone), true);
        if (after.term != before.term || after.role != before.role) {
            endRole(line.server, before);
            watched.roleStep = watched.timerStep = at;
        }
        if (after.role == Role::Candidate && before.role == Role::Follower)
            for (std::size_t other = 0; other < m_watched.size(); ++other)
                if (const RecordedServer &leader = m_evidence.cluster.at(other);
                    leader.isUp && leader.role == Role::Leader && leader.term == before.term)
                    checkPause(static_cast<std::uint8_t>(other), line.server, true);
        if (after.role == Role::Candidate
            && (after.term > before.term || before.role != after.role)) {
            m_hasRestarted = m_hasRestarted
                             || (before.role == Role::Candidate && before.vote == line.server
                                 && line.micros - step(watched.election).micros > 1000);
            watched.election = at;
        }
        handled(judged);
    }
    watched.lastLine = at;
    const std::int64_t applicable = std::min(after.commit, after.lastIndex());
    if (std::max(after.applied, watched.lastSent) >= applicable)
        watched.unapplied = {};
    else if (line.isSection() || line.kind == Kind::Back)
        watched.unapplied.add(at, at, after.applied);
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower"
/// (Figure 2).
void ProgressWatch::newerReply(const JudgedStep &back, const RecordedStep &call)
{
    const std::int64_t term = back.step.reply->term.value_or(0);
    NewerReplies &replies = m_newer[call.request.kind];
    std::size_t section = kNone;
    int calls = 0;
    for (std::size_t next = back.step.nextOwn; next != kNone; next = step(next).nextOwn) {
        const RecordedStep &later = step(next);
        if (later.term || later.role || later.kind == Kind::Kill) {
            replies.isHeeded = replies.isHeeded
                               || (later.kind == Kind::State && later.gotStep == kNone
                                   && later.term >= term && later.role != Role::Candidate);
            // Only a section after it is sure to have come too late.
            if (section == kNone || later.micros - back.step.micros < 20'000)
                return;
            break;
        }
        if (later.kind == Kind::State && later.callStep == back.step.callStep)
            section = next;
        if (later.kind == Kind::Call && later.to == call.to
            && later.request.term == call.request.term && ++calls == 2)
            break;
    }
    if (calls < 2 && section == kNone)
        return;
    if (replies.first == kNone || (replies.section == kNone && section != kNone)) {
        replies.first = back.at;
        replies.section = section;
    }
    Streak &streak = m_watched[back.step.server].newerTerm;
    const int before = streak.rounds;
    streak.add(back.step.callStep, back.at, back.after.term);
    replies.ignored += section != kNone ? 2 : streak.rounds - before;
    if (streak.rounds % kNewerRounds == 0 && streak.rounds > before)
        reportNewer(back.at, section, streak.rounds);
}

void ProgressWatch::reportNewer(std::size_t back, std::size_t section, int times)
{
    const RecordedStep &reply = step(back);
    const RecordedStep &call = step(reply.callStep);
    const std::string who = name(reply.server);
    std::vector<FindingDetail> details{m_evidence.sending(reply.callStep)};
    if (times > 1)
        details.push_back({back, phrase("Recording", "%1 has ignored %2 such replies in a row")
                                     .arg(who, ruleText(times))});
    m_evidence.report(
        RuleId::NewerTerm, section == kNone ? back : section,
        phrase("Recording", "%1 gets a reply of term %2 from %3, and goes on in term %4")
            .arg(who, ruleText(reply.reply->term.value_or(0)), name(call.to),
                 ruleText(call.request.term.value_or(0))),
        {.details = details, .place = section == kNone ? call.place : step(section).place});
}

void ProgressWatch::endLife(std::uint8_t server, const RecordedServer &state, std::size_t at,
                            bool isKilled)
{
    const bool isDeadlocked = m_watched[server].held == kNone && checkMutualWait(server);
    endRole(server, state);
    const std::size_t held = m_watched[server].held;
    if ((held != kNone && checkHeld(held, false)) || isDeadlocked || checkSilent(server, at))
        return;
    checkApplied(server, state, isKilled);
    checkCandidate(server, state, at, isKilled);
    checkFollower(server, state, at);
}

void ProgressWatch::applies(std::size_t at, std::int64_t index)
{
    const std::uint8_t server = step(at).server;
    Watched &watched = m_watched[server];
    const RecordedStep &make = step(watched.made);
    const std::int64_t snapshot = make.snapshot.value_or(0);
    watched.unapplied = {};
    if (index > snapshot)
        return;
    m_evidence.report(
        RuleId::AppliedAfterRestart, watched.made,
        phrase("Recording", "%1 restarts with lastApplied %2 and a snapshot up to %3, and applies "
                            "entries that the snapshot has replaced")
            .arg(name(server), ruleText(make.applied.value_or(0)), ruleText(snapshot)),
        {.details = {m_evidence.detail(
             at, phrase("Recording", "%1 applies entry %2").arg(name(server), ruleText(index)))},
         .isCertain = !m_evidence.hasPassed(),
         .entries = {1, snapshot}});
}

/// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
/// (Figure 2).
void ProgressWatch::checkApplied(std::uint8_t server, const RecordedServer &state, bool isKilled)
{
    const Watched &watched = m_watched[server];
    const RecordedStep &make = step(watched.made);
    const std::int64_t snapshot = make.snapshot.value_or(0);
    const std::string who = name(server);
    if (m_evidence.hasPassed())
        return;
    if (m_evidence.complaint.kind == TestComplaint::Kind::Order && make.applied > snapshot)
        return m_evidence.report(
            RuleId::AppliedAfterRestart, watched.made,
            phrase("Recording", "%1 restarts with lastApplied %2, and its snapshot ends at %3")
                .arg(who, ruleText(make.applied.value_or(0)), ruleText(snapshot)));
    if (m_hasApplied && !m_evidence.hasFound(RuleId::AppliedAfterRestart)
        && make.applied == state.applied && state.applied < make.snapshot
        && state.commit > state.applied && state.commit > make.commit
        && (!isKilled || m_evidence.hasFailed() || isLong(watched.unapplied)))
        return m_evidence.report(
            RuleId::AppliedAfterRestart, watched.made,
            phrase("Recording", "%1 restarts with lastApplied %2 and a snapshot up to %3, and "
                                "applies nothing after that")
                .arg(who, ruleText(state.applied), ruleText(snapshot)),
            {.details = {m_evidence.detail(
                 watched.commitStep,
                 phrase("Recording", "%1 commits entry %2").arg(who, ruleText(state.commit)))},
             .isCertain = m_evidence.hasPrinted("panic") || isLong(watched.unapplied),
             .entries = {1, snapshot}});
    const Streak &streak = watched.unapplied;
    if (!isLong(streak))
        return;
    std::vector<FindingDetail> details;
    if (!m_hasApplied)
        details.push_back(
            {streak.first,
             phrase("Recording",
                    "lastApplied never changes on any server; perhaps Watch is not given it")});
    m_evidence.report(
        RuleId::ApplyProgress, streak.first,
        phrase("Recording",
               "%1 does not apply entry %2 for %3: commitIndex is %4, and lastApplied stays %5")
            .arg(who, ruleText(state.applied + 1), spanOf(streak), ruleText(state.commit),
                 ruleText(state.applied)),
        {.details = details,
         .isCertain = m_hasApplied,
         .place = m_applyPlace,
         .isUsual = m_hasApplied});
}

/// "If election timeout elapses: start new election" (Figure 2).
void ProgressWatch::checkCandidate(std::uint8_t server, const RecordedServer &state, std::size_t at,
                                   bool isKilled)
{
    const Watched &watched = m_watched[server];
    // A request of the leader may set the timer of a server that wrongly stays candidate.
    const std::int64_t since = step(std::max(watched.election, watched.timerStep)).micros;
    const std::int64_t end =
        isKilled ? step(at).micros : std::max(step(at).micros, m_evidence.recording.endMicros);
    const bool isAlive = isKilled || m_evidence.hasFailed()
                         || step(watched.lastLine).micros - since > patience() / 2;
    if (state.role != Role::Candidate || (m_hasRestarted && !m_evidence.hasFailed())
        || watched.lastPreVote > watched.election || end - since < patience() || !isAlive
        || (m_evidence.runningTime(watched.election, at) < patience() / 2
            && !m_evidence.hasFailed()))
        return;
    const bool waits = std::ranges::any_of(watched.links, [&](const Link &link) {
        return link.lastCall > watched.election && step(link.lastCall).backStep > at;
    });
    m_evidence.report(
        RuleId::CandidateRestarts, watched.election,
        phrase("Recording", "%1 stays candidate in term %2 for %3, and starts no new election")
            .arg(name(server), ruleText(state.term), spanWords(end - since)),
        {.restsOnTime = m_hasRestarted && !waits});
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote
/// to candidate: convert to candidate" (Figure 2).
void ProgressWatch::checkFollower(std::uint8_t server, const RecordedServer &state, std::size_t at)
{
    const Watched &watched = m_watched[server];
    const std::int64_t waited = step(at).micros - step(watched.timerStep).micros;
    if (!m_evidence.hasFailed() || state.role != Role::Follower
        || watched.lastPreVote > watched.timerStep
        || waited < std::max(kLeastPatience, 3 * m_evidence.usualTimeout())
        || m_evidence.runningTime(watched.timerStep, at) < waited / 2)
        return;
    m_evidence.report(
        RuleId::ElectionStarts, watched.timerStep,
        phrase("Recording", "%1 gets no request of a leader for %2, and starts no election")
            .arg(name(server), spanWords(waited)),
        {.place = m_electionPlace, .restsOnTime = true});
}

void ProgressWatch::finish(std::size_t at, bool isStopped)
{
    for (std::size_t server = 0; server < m_watched.size(); ++server)
        if (const RecordedServer &state = m_evidence.cluster.at(server); state.isUp)
            endLife(static_cast<std::uint8_t>(server), state, at, isStopped);
    // Single replies may be dropped, but not all of them.
    for (const auto &[kind, replies] : m_newer)
        if (!replies.isHeeded && replies.ignored >= kNewerEvidence
            && !m_evidence.hasFound(RuleId::NewerTerm))
            reportNewer(replies.first, replies.section, 1);
}

} // namespace flotilla
