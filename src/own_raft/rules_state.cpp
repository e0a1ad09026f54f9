#include "model/text/phrases.h"
#include "own_raft/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

void RuleJudge::restart(const JudgedStep &make)
{
    const auto &[at, step, before, after, who] = make;
    checkRestart(make);
    if (const auto &had = m_known[step.server].snapshots;
        m_evidence.hasFailed() && before.snapshot > 0 && after.snapshot > 0
        && !had.contains(after.snapshot))
        m_evidence.report(
            RuleId::Persistent, at,
            phrase("Recording", "%1 restarts with a snapshot up to %2, and had one up to %3")
                .arg(who, ruleText(after.snapshot), ruleText(before.snapshot)),
            {.entries = {1, after.snapshot + 1}, .isUsual = false});
    Known known;
    known.votes = std::move(m_known[step.server].votes);
    known.votes.erase(known.votes.upper_bound(after.term), known.votes.end());
    if (const auto vote = known.votes.find(after.term);
        vote != known.votes.end() && vote->second.candidate != after.vote)
        known.votes.erase(vote);
    if (after.term > before.term && m_cluster.isServer(after.vote)) // it was not recorded
        known.votes[after.term] = {after.vote, at};
    known.termStep = known.voteStep = at;
    known.timerSet = step.micros;
    known.isRestoring = after.term == 0 && m_evidence.hasFound(RuleId::SetupWatch);
    m_known[step.server] = std::move(known);
    checkSaved(make);
    remember(make);
}

/// "Persistent state on all servers: updated on stable storage before responding to RPCs" (Figure 2).
///
/// A tester may copy a server's disk a moment before it stops the server. What the server did in
/// between is lost, and nobody has seen any of it. So a state counts from when another server has.
/// The disk may also be ahead of the recording, if the server was stopped in a section.
void RuleJudge::checkRestart(const JudgedStep &make)
{
    const std::vector<PastState> &states = m_known[make.step.server].unseen;
    const RecordedServer &found = make.after;
    const auto keepsVote = [&](const PastState &had) {
        return found.term > had.term || had.vote < 0 || had.vote == found.vote
               || !m_evidence.trusts(premise::kVote);
    };
    if (states.empty() || std::ranges::any_of(states, [&](const PastState &had) {
            return found.term >= had.term && keepsVote(had) && keepsLog(had, found);
        }))
        return checkUnseenTerm(make);
    const PastState &had = states.front();
    const std::string &who = make.who;
    std::string text;
    if (found.term < had.term)
        text = phrase("Recording", "%1 restarts in term %2, and had been in term %3")
                   .arg(who, ruleText(found.term), ruleText(had.term));
    else if (!keepsVote(had))
        text =
            (m_cluster.isServer(found.vote)
                 ? phrase("Recording",
                          "%1 restarts with a vote for %4 in term %2, and had voted for %3")
                 : phrase("Recording", "%1 restarts with no vote in term %2, and had voted for %3"))
                .arg(who, ruleText(had.term), name(had.vote), name(found.vote));
    else
        text = phrase("Recording", "%1 restarts with a log that ends at %2 in term %3, and had one "
                                   "that ended at %4 in term %5")
                   .arg(who, ruleText(found.lastIndex()), ruleText(found.termAt(found.lastIndex())),
                        ruleText(had.log.lastIndex().value), ruleText(had.log.lastTerm().value));
    FindingExtras extras{{m_evidence.detail(
        had.step,
        phrase("Recording", "%1 reaches this state, and other servers rely on it").arg(who))}};
    extras.entries = {make.before.firstUnshared(found), had.log.lastIndex().value};
    if (const std::size_t unsaved = firstUnsaved(make, had.step); unsaved != kNone) {
        extras.place = m_evidence.step(unsaved).place;
        extras.details.push_back(m_evidence.detail(
            unsaved,
            phrase("Recording",
                   "%1 changes its state, and restarts with the one from before this section")
                .arg(who)));
    }
    m_evidence.report(RuleId::Persistent, make.at, text, std::move(extras));
}

/// A lost term that no other server has seen breaks no rule, but a test may ask for it.
void RuleJudge::checkUnseenTerm(const JudgedStep &make)
{
    const auto &[at, step, before, after, who] = make;
    if (!m_evidence.hasFailed() || after.term >= before.term)
        return;
    const std::size_t entered = m_known[step.server].termStep;
    m_evidence.report(
        RuleId::Persistent, at,
        phrase("Recording", "%1 restarts in term %2, and had been in term %3")
            .arg(who, ruleText(after.term), ruleText(before.term)),
        {.details = {m_evidence.detail(
             entered, phrase("Recording", "%1 enters term %2; the recording does not show that "
                                          "another server relies on it")
                          .arg(who, ruleText(before.term)))},
         .isCertain = false,
         .place = m_evidence.step(entered).place});
}

/// If a server restarts with a state that it has had, returns the section that has changed this state.
/// A blank state does not tell whether nothing was saved or nothing was read.
std::size_t RuleJudge::firstUnsaved(const JudgedStep &make, std::size_t since) const
{
    const RecordedServer &now = make.after;
    const auto states = m_evidence.history.upTo(make.step.server, since);
    const auto saved = std::find_if(states.rbegin(), states.rend(), [&](const PastState &state) {
        return state.step < since && state.term == now.term && state.vote == now.vote
               && state.snapshot == now.snapshot && endOf(state.log) == endOf(now.log);
    });
    return now.term == 0 || saved == states.rend() || saved.base() == states.end()
               ? kNone
               : saved.base()->step;
}

bool RuleJudge::keepsLog(const RecordedState &had, const RecordedState &found) const
{
    const Index last = had.log.lastIndex();
    const Index common = std::min(last, found.log.lastIndex());
    const bool agrees = common.value <= std::max(had.snapshot, found.snapshot)
                        || had.log.termAt(common) == found.log.termAt(common);
    if (!m_evidence.trusts(premise::kLog) || (agrees && common == last))
        return true;
    // Entries of a newer leader have replaced them.
    return found.log.lastTerm() > had.log.lastTerm() || (!agrees && found.term > had.term);
}

void RuleJudge::remember(const JudgedStep &section)
{
    const auto &[at, step, before, now, who] = section;
    Known &known = m_known[step.server];
    if (now.term != before.term)
        known.termStep = at;
    if (now.vote != before.vote)
        known.voteStep = at;
    if (step.snapshot)
        known.snapshots.insert(now.snapshot);
    const auto given = voteOf(step.server, now.term);
    const std::int64_t vote = given && given->candidate == now.vote ? now.vote : -1;
    const bool isNew = known.unseen.empty() || known.unseen.back().term != now.term
                       || known.unseen.back().vote != vote || known.unseen.back().log != now.log;
    if (isNew) {
        known.unseen.push_back({static_cast<const RecordedState &>(now), at});
        known.unseen.back().vote = vote;
    }
    if (step.kind == Kind::Got && step.callStep != kNone)
        seen(m_evidence.step(step.callStep).server, step.callStep);
}

/// Another server has seen something of how this one was at that step.
void RuleJudge::seen(std::uint8_t server, std::size_t at)
{
    std::vector<PastState> &states = m_known[server].unseen;
    const auto later = std::ranges::upper_bound(states, at, {}, &PastState::step);
    if (later - states.begin() > 1)
        states.erase(states.begin(), later - 1);
}

void RuleJudge::checkState(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    if (after.term < before.term)
        m_evidence.report(RuleId::TermIncreases, at,
                          phrase("Recording", "%1 lowers currentTerm from %2 to %3")
                              .arg(who, ruleText(before.term), ruleText(after.term)),
                          {.isUsual = step.kind == Kind::Got ? step.request.term == after.term
                                                             : step.callStep != kNone});
    if (after.commit < before.commit)
        m_evidence.report(
            RuleId::CommitIncreases, at,
            phrase("Recording", "%1 lowers commitIndex from %2 to %3")
                .arg(who, ruleText(before.commit), ruleText(after.commit)),
            {.entries = {after.commit + 1, before.commit}, .isUsual = step.kind == Kind::Got});
    // A snapshot may go to the service before the section that installs it.
    const std::int64_t applied = after.applied;
    if (applied > before.applied && applied > std::max(after.commit, after.snapshot)
        && !m_evidence.holdsSoon(
            at, 2, [applied](const RecordedServer &server) { return applied == server.snapshot; }))
        m_evidence.report(
            RuleId::ApplyCommitted, at,
            phrase("Recording", "%1 applies entry %2, and its commitIndex is %3")
                .arg(who, ruleText(applied), ruleText(after.commit)),
            {.entries = {after.commit + 1, applied},
             .isUsual =
                 !step.snapshot && (applied == after.lastIndex() || applied == after.commit + 1)});
}

} // namespace flotilla
