#include "recording/rule_judge.h"
#include "text/phrases.h"

#include <algorithm>

namespace flotilla {

namespace {

/// A busy computer may take this long from a reply to the section that handles it.
constexpr std::int64_t kHandlingMicros = 2'000'000;
constexpr int kMostOldCalls = 5;

} // namespace

void RuleJudge::checkLeader(const Section &section)
{
    const auto &[at, step, before, after] = section;
    if (after.role != Role::Leader)
        return;
    checkMatch(section);
    if (before.role != Role::Leader || before.term != after.term)
        return;
    const Index last = before.log.lastIndex();
    if (after.log.lastIndex() < last || after.log.hashAt(last) != before.log.hash())
        broken(at, {phrase("Recording", "Leader Append-Only"), "§5.3"},
               phrase("Recording",
                      "%1 leads term %2 and changes its own log: it had %3 entries and has %4")
                   .arg(name(step.server), ruleText(after.term), ruleText(before.lastIndex()),
                        ruleText(after.lastIndex())));
    if (after.commit > before.commit)
        checkLeaderCommit(section);
}

/// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
/// log[N].term == currentTerm: set commitIndex = N" (Figure 2).
void RuleJudge::checkLeaderCommit(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const std::string who = name(step.server);
    const std::int64_t index = after.commit;
    const std::int64_t term = after.termAt(index);
    if (index > after.lastIndex())
        return broken(at, {phrase("Recording", "Commit on a majority"), "§5.3"},
                      phrase("Recording", "%1 commits entry %2, and its log ends at %3")
                          .arg(who, ruleText(index), ruleText(after.lastIndex())));
    std::int64_t holders = 0;
    for (std::size_t other = 0; other < m_cluster.size(); ++other)
        holders +=
            m_cluster.at(other).lastIndex() >= index && m_cluster.at(other).termAt(index) == term
                ? 1
                : 0;
    if (holders < static_cast<std::int64_t>(m_cluster.majority()))
        return broken(at, {phrase("Recording", "Commit on a majority"), "§5.3"},
                      phrase("Recording", "%1 commits entry %2, which %3 of %4 servers have")
                          .arg(who, ruleText(index), ruleText(holders),
                               ruleText(static_cast<std::int64_t>(m_cluster.size()))));
    if (term > 0 && term != after.term)
        broken(at, {phrase("Recording", "Commit of its own term"), "§5.4.2"},
               phrase("Recording", "%1 leads term %2 and commits entry %3 of term %4 by counting")
                   .arg(who, ruleText(after.term), ruleText(index), ruleText(term)));
}

/// "matchIndex[]: for each server, index of highest log entry known to be replicated on server" (Figure 2).
void RuleJudge::checkMatch(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const bool isNew = before.role != Role::Leader || before.term != after.term;
    for (const auto &[peer, index] : step.match) {
        const std::int64_t acknowledged = m_known[step.server].acknowledged[peer];
        if (peer == step.server || peer >= m_cluster.size() || index <= acknowledged
            || (!isNew && index <= before.match[peer]))
            continue;
        broken(at, {phrase("Recording", "matchIndex"), "§5.3"},
               phrase("Recording",
                      "%1 sets matchIndex of %2 to %3, and %2 has acknowledged %4 in this term")
                   .arg(name(step.server), name(peer), ruleText(index), ruleText(acknowledged)));
    }
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower"
/// (Figure 2).
void RuleJudge::checkNewerRequest(const Section &section)
{
    const auto &[at, step, before, after] = section;
    const std::int64_t term = step.request.term.value_or(0);
    if (term <= before.term || step.request.kind == RequestKind::Other)
        return;
    const Rule rule{phrase("Recording", "A newer term makes a follower"), "§5.1"};
    if (after.term < term)
        broken(at, rule,
               phrase("Recording", "%1 gets a request of term %2, and stays in term %3")
                   .arg(name(step.server), ruleText(term), ruleText(after.term)));
    else if (after.role != Role::Follower && before.role == after.role)
        broken(at, rule,
               phrase("Recording", "%1 gets a request of the newer term %2, and stays %3")
                   .arg(name(step.server), ruleText(term), std::string(roleName(after.role))));
}

/// The section that handles the reply to a call.
void RuleJudge::checkReply(const Section &section)
{
    const auto &[at, step, before, after] = section;
    if (step.callStep == RecordedStep::kNone)
        return;
    const RecordedStep &call = m_recording.steps[step.callStep];
    if (call.backStep == RecordedStep::kNone || !call.request.term
        || call.request.kind == RequestKind::Other)
        return;
    const auto &reply = m_recording.steps[call.backStep].reply;
    const std::int64_t newer = reply ? reply->term.value_or(0) : 0;
    const std::string who = name(step.server);
    const Role asked = call.request.kind == RequestKind::Vote ? Role::Candidate : Role::Leader;
    if (*call.request.term == before.term && before.role == asked && newer > before.term) {
        if (after.term < newer || after.role != Role::Follower)
            broken(at, {phrase("Recording", "A newer term makes a follower"), "§5.1"},
                   phrase("Recording", "%1 gets a reply of term %2, and is %3 in term %4 after it")
                       .arg(who, ruleText(newer), std::string(roleName(after.role)),
                            ruleText(after.term)));
        return;
    }
    if (*call.request.term >= before.term)
        return;
    const bool counts =
        before.role == Role::Leader && after.role == Role::Leader
        && std::any_of(step.match.begin(), step.match.end(), [&](const auto &match) {
               return match.second > section.before.match[match.first];
           });
    const bool wins = before.role == Role::Candidate && after.role == Role::Leader;
    if (counts || wins)
        broken(at, {phrase("Recording", "Replies to an older term are ignored"), "§5.1"},
               (wins ? phrase("Recording", "%1 counts a reply of %2 to its request of term %3, and "
                                           "becomes leader of term %4")
                     : phrase("Recording", "%1 counts a reply of %2 to its request of term %3, and "
                                           "leads term %4"))
                   .arg(who, name(call.to), ruleText(*call.request.term), ruleText(after.term)));
}

/// Notes what a reply tells the caller, before the caller handles it.
void RuleJudge::noteReply(const RecordedStep &back)
{
    if (back.callStep == RecordedStep::kNone || !back.reply)
        return;
    const RecordedStep &call = m_recording.steps[back.callStep];
    if (call.gotStep != RecordedStep::kNone)
        seen(call.to, call.gotStep);
    const RecordedServer &server = m_cluster.at(back.server);
    Known &known = m_known[back.server];
    const RecordedRequest &request = call.request;
    if (request.kind == RequestKind::Vote && back.reply->yes.value_or(true))
        known.voters[request.term.value_or(server.term)].insert(call.to);
    const bool isCurrent = request.term.value_or(server.term) == server.term;
    std::int64_t &acknowledged = known.acknowledged[call.to];
    if (isCurrent && request.kind == RequestKind::Append && back.reply->yes.value_or(true))
        acknowledged = std::max(acknowledged, request.lastNew());
    if (isCurrent && request.kind == RequestKind::Snapshot)
        acknowledged = std::max(acknowledged, request.lastIndex);
    const std::int64_t term = back.reply->term.value_or(0);
    if (request.kind != RequestKind::Other && term > std::max(server.term, known.newerTerm)) {
        known.newerTerm = term;
        known.newerSince = back.micros;
        known.oldCalls = 0;
    }
}

/// A leader or candidate that ignores a reply of a newer term goes on to send in its old one. Most
/// recordings have the section that ignores it; programs that hand replies on may have none.
void RuleJudge::checkCall(std::size_t at)
{
    const RecordedStep &call = m_recording.steps[at];
    if (call.request.kind == RequestKind::Append && !call.request.entries && call.request.count > 0)
        m_sentFrom.emplace(at, m_cluster.at(call.server).log);
    Known &known = m_known[call.server];
    const std::int64_t term = call.request.term.value_or(known.newerTerm);
    if (term >= known.newerTerm || m_cluster.at(call.server).term >= known.newerTerm
        || call.micros - known.newerSince < kHandlingMicros)
        return;
    if (++known.oldCalls > kMostOldCalls)
        broken(
            at, {phrase("Recording", "A newer term makes a follower"), "§5.1"},
            phrase("Recording", "%1 sends in term %2, and has got a reply of term %3 %4 ms before")
                .arg(name(call.server), ruleText(term), ruleText(known.newerTerm),
                     ruleText((call.micros - known.newerSince) / 1000)));
}

} // namespace flotilla
