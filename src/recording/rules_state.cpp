#include "recording/rule_judge.h"
#include "text/phrases.h"

#include <algorithm>

namespace flotilla {

/// "Persistent state on all servers: updated on stable storage before responding to RPCs" (Figure 2).
///
/// A tester may copy a server's disk a moment before it stops the server. What the server did in between
/// is lost, and nobody has seen any of it. So a state counts from when another server has.
void RuleJudge::checkRestart(const Section &section)
{
    const std::vector<Persistent> &states = m_known[section.step.server].unseen;
    const RecordedServer &now = section.after;
    const Persistent found{section.at, now.term, now.vote, now.snapshot, now.log};
    if (states.empty() || std::any_of(states.begin(), states.end(), [&](const Persistent &state) {
            return isSame(state, found);
        }))
        return;
    const auto sameTerm =
        std::find_if(states.rbegin(), states.rend(),
                     [&](const Persistent &state) { return state.term == found.term; });
    const Persistent &had = sameTerm == states.rend() ? states.front() : *sameTerm;
    const Rule rule{phrase("Recording", "State is persistent"), "§5.1"};
    const std::string who = name(section.step.server);
    if (found.term != had.term)
        return broken(section.at, rule,
                      phrase("Recording", "%1 restarts in term %2, and had been in term %3")
                          .arg(who, ruleText(found.term), ruleText(had.term)));
    if (found.vote != had.vote && m_cluster.isServer(had.vote))
        return broken(
            section.at, rule,
            (m_cluster.isServer(found.vote)
                 ? phrase("Recording",
                          "%1 restarts with a vote for %4 in term %2, and had voted for %3")
                 : phrase("Recording", "%1 restarts with no vote in term %2, and had voted for %3"))
                .arg(who, ruleText(had.term), name(had.vote), name(found.vote)));
    broken(section.at, rule,
           phrase("Recording",
                  "%1 restarts with a log that ends at %2 in term %3, and had one that "
                  "ended at %4 in term %5")
               .arg(who, ruleText(now.lastIndex()), ruleText(now.termAt(now.lastIndex())),
                    ruleText(had.log.lastIndex().value),
                    ruleText(static_cast<std::int64_t>(had.log.lastTerm().value))));
}

bool RuleJudge::isSame(const Persistent &a, const Persistent &b) const
{
    const bool votesAlike =
        a.vote == b.vote || (!m_cluster.isServer(a.vote) && !m_cluster.isServer(b.vote));
    if (a.term != b.term || !votesAlike || a.log.lastIndex() != b.log.lastIndex())
        return false;
    if (a.log == b.log)
        return true;
    const auto first = static_cast<std::uint32_t>(std::max(a.snapshot, b.snapshot) + 1);
    for (Index at{first}; at <= a.log.lastIndex(); at = at.next())
        if (a.log.termAt(at) != b.log.termAt(at))
            return false;
    return true;
}

void RuleJudge::remember(const Section &section)
{
    const RecordedServer &now = section.after;
    Known &known = m_known[section.step.server];
    if (m_cluster.isServer(now.vote))
        known.votes[now.term] = now.vote;
    const bool isNew = known.unseen.empty() || known.unseen.back().term != now.term
                       || known.unseen.back().vote != now.vote
                       || known.unseen.back().log != now.log;
    if (isNew)
        known.unseen.push_back({section.at, now.term, now.vote, now.snapshot, now.log});
    if (section.step.kind == Kind::Got && section.step.callStep != RecordedStep::kNone) {
        const RecordedStep &call = m_recording.steps[section.step.callStep];
        seen(call.server, section.step.callStep);
    }
}

/// Another server has seen something of how this one was at that step.
void RuleJudge::seen(std::uint8_t server, std::size_t at)
{
    std::vector<Persistent> &states = m_known[server].unseen;
    const auto later = std::find_if(states.begin(), states.end(),
                                    [&](const Persistent &state) { return state.since > at; });
    if (later - states.begin() > 1)
        states.erase(states.begin(), later - 1);
}

void RuleJudge::checkState(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const std::string who = name(step.server);
    if (after.term < before.term)
        broken(at, {phrase("Recording", "Terms only increase"), "§5.1"},
               phrase("Recording", "currentTerm of %1 falls from %2 to %3")
                   .arg(who, ruleText(before.term), ruleText(after.term)));
    if (after.commit < before.commit && after.snapshot > before.snapshot)
        broken(at, {phrase("Recording", "Indexes of the recording"), "Figure 2"},
               phrase("Recording",
                      "commitIndex of %1 falls from %2 to %3 as it takes a snapshot. If your "
                      "program numbers entries from the snapshot on, give Watch the indexes of the "
                      "whole log")
                   .arg(who, ruleText(before.commit), ruleText(after.commit)));
    else if (after.commit < before.commit)
        broken(at, {phrase("Recording", "commitIndex only increases"), "Figure 2"},
               phrase("Recording", "commitIndex of %1 falls from %2 to %3")
                   .arg(who, ruleText(before.commit), ruleText(after.commit)));
    if (after.applied > before.applied && after.applied > std::max(after.commit, after.snapshot))
        broken(at, {phrase("Recording", "Apply what is committed"), "§5.3"},
               phrase("Recording", "%1 applies entry %2, and its commitIndex is %3")
                   .arg(who, ruleText(after.applied), ruleText(after.commit)));
}

} // namespace flotilla
