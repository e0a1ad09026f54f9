#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

/// Checks who appends a new entry, and with which term. Figure 2 tells only leaders: "If command
/// received from client: append entry to local log". The entry must have the "term when entry was
/// received by leader". Of several new entries, checks the last. Does nothing unless the test has
/// failed.
void RuleJudge::checkNewEntryTerm(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const std::int64_t index = after.lastIndex();
    if (index <= before.lastIndex() || step.snapshotIndex || !m_evidence.hasTestFailed())
        return;
    const bool leads = before.role == Role::Leader || after.role == Role::Leader;
    // True if this server may have copied the entry from a leader. That is possible even outside an
    // RPC handler, because a handler may pass its entries to another thread that appends them.
    bool isCopied = false;
    for (std::size_t other = 0; other < m_cluster.size(); ++other)
        isCopied = isCopied
                   || (other != step.server
                       && m_evidence.history.wasLeaderInTerm(static_cast<std::int64_t>(other),
                                                             after.termAt(index))
                       && m_cluster.at(other).mayHaveEntryOf(after, index));
    if (leads ? after.termAt(index) != after.term && after.termAt(index) != before.term
              : !isCopied && after.termAt(index) == after.term)
        m_evidence.report(
            RuleId::EntryTerm, at,
            (leads ? phrase("Recording", "%1 leads term %2, and appends entry %3 with term %4")
                   : phrase("Recording",
                            "%1 is not the leader of term %2, and appends entry %3 of its own"))
                .arg(serverName, integerText(after.term), integerText(index),
                     integerText(after.termAt(index))),
            {.entries = {before.lastIndex() + 1, index}});
}

/// Checks a server that is a follower after handling a message. Does nothing unless the test has
/// failed.
///
/// Reports a clearly needless step-down, such as one for a request of an older term. Also reports a
/// server that overshoots the term that it has received: for a "term T > currentTerm", Figure 2
/// sets currentTerm to exactly T.
void RuleJudge::checkStepDown(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (step.callStep == kNone || after.role != Role::Follower || !m_evidence.hasTestFailed())
        return;
    const std::size_t callReturn = m_evidence.step(step.callStep).returnStep;
    const bool isReply =
        step.kind == Kind::State && callReturn != kNone && m_evidence.step(callReturn).reply;
    const auto term = isReply ? m_evidence.step(callReturn).reply.value_or(RecordedReply{}).term
                              : step.request.term;
    if (!term || (!isReply && step.kind != Kind::Handler))
        return;
    const std::int64_t replied = m_trackedServers[step.server].highestReplyTerm;
    if (after.term > std::max({before.term, *term, replied}))
        return m_evidence.report(
            RuleId::NewerTerm, at,
            phrase("Recording", "%1 gets a message of term %2, and goes to term %3")
                .arg(serverName, integerText(*term), integerText(after.term)),
            {.fitsUsualCause = false});
    if (before.role == Role::Follower || after.term != before.term)
        return;
    if (!isReply && m_evidence.step(step.callStep).server == step.server)
        m_evidence.report(
            RuleId::NeedlessStepDown, at,
            phrase("Recording",
                   "%1 sends a request to itself, and becomes follower when it arrives")
                .arg(serverName));
    else if (isReply ? replied <= before.term
                           && (before.role == Role::Leader
                               || m_evidence.step(callReturn).accepted() == true)
                     : *term < before.term)
        m_evidence.report(
            RuleId::NeedlessStepDown, at,
            phrase("Recording", "%1 becomes follower in term %2 for a message of term %3")
                .arg(serverName, integerText(before.term), integerText(*term)));
}

void RuleJudge::checkLeaderRules(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (after.role != Role::Leader)
        return;
    checkMatchIndex(section);
    if (before.role != Role::Leader || before.term != after.term)
        return;
    const Index last = before.log.lastIndex();
    if (after.log.lastIndex() < last
        || (last.value > after.snapshotIndex && after.log.termAt(last) != before.log.termAt(last)))
        m_evidence.report(
            RuleId::LeaderAppendOnly, at,
            phrase("Recording",
                   "%1 leads term %2 and changes its own log: its length was %3 and is %4")
                .arg(serverName, integerText(after.term), integerText(before.lastIndex()),
                     integerText(after.lastIndex())),
            {.entries = {before.firstDifferingIndex(after), before.lastIndex()},
             .fitsUsualCause = step.kind == Kind::Handler,
             .isBasedOnStatesOnly = true});
    if (after.commit > std::max(before.commit, after.snapshotIndex))
        checkLeaderCommit(section);
}

/// True if `peer` may have the leader's entry at `index`, or has acknowledged it in this term.
bool RuleJudge::peerMayHaveEntry(const StepWithServerStates &leader, std::size_t peer,
                                 std::int64_t index)
{
    const RecordedServer &other = m_cluster.at(peer);
    return !other.hasStarted || other.mayHaveEntryOf(leader.after, index)
           || index <= m_replyTallies[{leader.step.server, leader.after.term}].acknowledged[peer];
}

/// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
/// log[N].term == currentTerm: set commitIndex = N" (Figure 2).
void RuleJudge::checkLeaderCommit(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const std::int64_t index = after.commit;
    const IndexRange entries{before.commit + 1, index};
    if (index > after.lastIndex())
        return m_evidence.report(
            RuleId::CommitMajority, at,
            phrase("Recording", "%1 commits entry %2, and its log ends at %3")
                .arg(serverName, integerText(index), integerText(after.lastIndex())),
            {.entries = entries, .fitsUsualCause = false});
    const auto holdersOf = [&](std::int64_t entry) {
        std::size_t holders = 0;
        for (std::size_t other = 0; other < m_cluster.size(); ++other)
            holders += peerMayHaveEntry(section, other, entry) ? 1U : 0U;
        return holders;
    };
    const std::size_t holders = holdersOf(index);
    if (holders < m_cluster.majority())
        return m_evidence.report(
            RuleId::CommitMajority, at,
            phrase("Recording", "%1 commits entry %2, which %3 of %4 servers have")
                .arg(serverName, integerText(index), integerText(holders),
                     integerText(m_cluster.size())),
            {.entries = entries,
             .fitsUsualCause = holders + 1 == m_cluster.majority()
                               && !m_evidence.hasFinding(RuleId::MatchIndex)});
    const std::int64_t term = after.termAt(index);
    if (term == 0 || term == after.term)
        return;
    // The leader commits an entry of an older term. That is fine if a majority also has a later
    // entry of the leader's term, because a program may raise commitIndex one entry at a time.
    std::int64_t own = index;
    while (own <= after.lastIndex() && after.termAt(own) != after.term)
        ++own;
    if (own <= after.lastIndex() && holdersOf(own) >= m_cluster.majority())
        return;
    // An older entry is safe "if that entry is stored on every server" (§5.4.2).
    FindingOptions extras{.entries = entries};
    if (holders == m_cluster.size())
        extras.harmlessReason =
            phrase("Recording", "All servers have this entry, so no harm is done this time");
    m_evidence.report(
        RuleId::CommitOwnTerm, at,
        phrase("Recording", "%1 leads term %2 and commits entry %3 of term %4 by counting")
            .arg(serverName, integerText(after.term), integerText(index), integerText(term)),
        std::move(extras));
}

/// "matchIndex[]: for each server, index of highest log entry known to be replicated on server
/// (initialized to 0)" (Figure 2).
///
/// Once it is initialized, a matchIndex may go beyond the entries of the requests that the follower
/// has accepted, if the follower seems to have those entries. Some followers report the end of
/// their log in the reply.
void RuleJudge::checkMatchIndex(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const bool isNew = before.role != Role::Leader || before.term != after.term;
    for (const auto &match : step.match) {
        const std::uint8_t peer = match.first;
        const std::int64_t index = match.second;
        const std::int64_t acknowledged =
            m_replyTallies[{step.server, after.term}].acknowledged[peer];
        if (peer == step.server || index <= acknowledged)
            continue;
        const auto isReset = [peer](const RecordedServer &server) {
            return server.match[peer] == 0;
        };
        if (isNew ? m_evidence.holdsInNextSections(at, 4, isReset)
                        || step.nextStepOfSameServer == kNone
                  : index <= before.match[peer] || peerMayHaveEntry(section, peer, index))
            continue;
        FindingOptions extras{
            .peer = peer, .entries = {acknowledged + 1, index}, .usesProgramIndexes = true};
        if (index <= std::max(after.commit, after.snapshotIndex))
            extras.harmlessReason = phrase(
                "Recording", "These entries are committed already, so no harm is done this time");
        m_evidence.report(
            RuleId::MatchIndex, at,
            (isNew
                 ? phrase("Recording", "%1 becomes leader with matchIndex %3 for %2 instead of %4")
                 : phrase(
                     "Recording",
                     "%1 sets matchIndex of %2 to %3, and %2 has acknowledged %4 in this term"))
                .arg(serverName, name(peer), m_evidence.programIndexText(index),
                     m_evidence.programIndexText(isNew ? 0 : acknowledged)),
            std::move(extras));
    }
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower" (Figure 2).
void RuleJudge::checkNewerTermRequest(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const std::int64_t term = step.request.term.value_or(0);
    if (term <= before.term || step.request.kind == RequestKind::Other
        || m_evidence.mayHandlerBeInterleaved(at)
        || m_evidence.mayHoldInHandler(at, [term](const RecordedServer &server) {
               return server.term > term || (server.term == term && server.role == Role::Follower);
           }))
        return;
    const TrackedServer &tracked = m_trackedServers[step.server];
    // "Servers disregard RequestVote RPCs when they believe a current leader exists" (§6).
    const bool hasLeader = before.role == Role::Leader
                           || (tracked.lastLeaderRequestTerm == before.term
                               && step.micros - m_evidence.step(tracked.leaderRequestStep).micros
                                      < m_evidence.medianElectionTimeout());
    const bool mayDisregard =
        step.request.kind == RequestKind::Vote && hasLeader && after.term < term;
    const bool endangers =
        step.accepted() == true && (after.term < term || after.role == Role::Leader);
    FindingOptions extras{sendDetailsOf(step)};
    if (endangers)
        extras.kind = RecordedFinding::Kind::Safety;
    else if (mayDisregard)
        extras.harmlessReason =
            phrase("Recording",
                   "§6 allows this while a server has a leader, but the labs do not expect it");
    m_evidence.report(
        RuleId::NewerTerm, at,
        after.term < term
            ? phrase("Recording", "%1 gets a request of term %2, and stays in term %3")
                  .arg(serverName, integerText(term), integerText(after.term))
            : phrase("Recording", "%1 gets a request of the newer term %2, and stays %3")
                  .arg(serverName, integerText(term), std::string(roleName(after.role))),
        std::move(extras));
}

/// Adds a detail to the findings at this step if the leader is handling a reply to a request from
/// an older term.
void RuleJudge::addStaleReplyDetail(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (step.kind != Kind::State || step.callStep == kNone || after.role != Role::Leader)
        return;
    const RecordedStep &call = m_evidence.step(step.callStep);
    if (call.request.term.value_or(before.term) < before.term)
        m_evidence.findings.addDetailToFindingsAtStep(
            at, m_evidence.detailAt(
                    step.callStep,
                    phrase("Recording", "%1 sends the request to %2 in the older term %3; this "
                                        "section handles its reply")
                        .arg(serverName, name(call.to), integerText(*call.request.term))));
}

/// Counts `reply` as a vote from `peer`, or as an acknowledgement of log entries, unless it is a
/// refusal.
void RuleJudge::tallyReply(std::int64_t caller, std::uint8_t peer, const RecordedRequest &request,
                           const RecordedReply &reply)
{
    const RecordedServer &server = m_cluster.at(static_cast<std::size_t>(caller));
    ReplyTally &replies = m_replyTallies[{caller, request.term.value_or(server.term)}];
    if (reply.accepted == false)
        return;
    const bool isKnown = request.hasLastOrPrevIndex
                         && (request.hasEntryCount || request.kind != RequestKind::Append);
    const std::int64_t index = !isKnown                                ? server.lastIndex()
                               : request.kind == RequestKind::Snapshot ? request.lastIndex
                                                                       : request.lastNewIndex();
    // An RPC with an unknown name may be the program's RequestVote.
    if (request.kind == RequestKind::Vote || request.kind == RequestKind::Other)
        replies.voters.insert(peer);
    else
        replies.acknowledged[peer] = std::max(replies.acknowledged[peer], index);
}

} // namespace flotilla
