#include "formats/trace/trace_checker.h"

#include "model/action.h"
#include "model/text/plain_text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the first index at which the log `now` differs from `before`, or std::nullopt if the two
/// logs are equal. Compaction does not count as a difference. The index may be inexact if the logs
/// differ in entries that one of them has compacted.
std::optional<Index> firstChangedLogIndex(const Log &before, const Log &now)
{
    const auto agreeAt = [&](std::uint32_t at) { return before.hashAt({at}) == now.hashAt({at}); };
    const std::uint32_t first = std::max(before.firstIndex(), now.firstIndex()).previous().value;
    const std::uint32_t last = std::min(before.lastIndex(), now.lastIndex()).value;
    const Index same{agreeAt(last) ? last : lastWhere(first, last, agreeAt)};
    return before == now ? std::nullopt : std::optional(same.next());
}

} // namespace

void TraceChecker::begin(const TraceHeader &header)
{
    m_safetyMonitor.emplace(header.voters);
    m_linearizability.begin(m_traceFold.servers());
    for (const ServerView &server : m_traceFold.servers()) {
        m_lastApplied[server.id.value] = server.status.lastApplied;
        m_lastEvent.node = server.id;
        reportViolation(
            m_safetyMonitor->observe(m_traceFold.servers(), server.id, server.log.firstIndex()));
    }
    m_lastEvent.node = {};
}

void TraceChecker::take(const Event &event, const Names &names)
{
    m_followsInject = std::holds_alternative<what::Inject>(m_lastEvent.body);
    m_lastEvent = event;
    m_lastEvent.status = nullptr; // The pointer is valid only during this call.
    m_logBeforeEvent = event.node.isServer() && event.node.value < m_traceFold.servers().size()
                           ? m_traceFold.servers()[event.node.value].log
                           : Log();
    if (std::holds_alternative<what::Act>(event.body))
        m_followsRebuild = actionIn<act::Rebuild>(event.body) != nullptr;
    if (const auto *wipe = actionIn<act::Wipe>(event.body);
        wipe && m_safetyMonitor && !m_traceFold.servers()[wipe->server.value].up)
        m_safetyMonitor->wiped(m_traceFold.servers()[wipe->server.value]);
    const auto *failure = std::get_if<what::PowerFailure>(&event.body);
    if (m_safetyMonitor
        && ((failure && failure->losesCache) || std::holds_alternative<what::Damage>(event.body)))
        m_safetyMonitor->wiped(m_traceFold.servers()[event.node.value]);
    if (std::holds_alternative<what::Ledger>(event.body))
        m_checkGaps.add({Unchecked::Cause::MissingLedgerRows, "Ledger"});
    if (const auto *violated = std::get_if<what::Violated>(&event.body))
        adoptTracedViolation(violated->violation);
    if (m_clientCoverage == Clients::Some)
        return;
    if (const auto *invoke = std::get_if<what::Invoke>(&event.body))
        m_linearizability.called(event.node, invoke->command, event.at);
    if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        ++m_answeredCommandCount;
        if (auto found = m_linearizability.answered(event.node, *answer->command, answer->outcome,
                                                    answer->value, event.at, names.clients))
            reportViolation(*std::move(found));
    }
}

/// Reports `violation`, which the trace itself states, if it concerns the ledger or differing
/// snapshots. A trace lacks the data for this checker to verify those in general. A snapshot
/// violation is skipped if one was already reported at the same time.
void TraceChecker::adoptTracedViolation(const Violation &violation)
{
    if (violation.property == "Ledger"
        || (violation.kind == ViolationKind::SnapshotDiffers
            && m_lastSnapshotMismatchAt != m_lastEvent.at))
        reportViolation(violation);
}

std::vector<Unchecked> TraceChecker::unchecked() const
{
    CheckGaps gaps = m_checkGaps;
    if (m_safetyMonitor)
        gaps.add(m_safetyMonitor->gaps());
    gaps.add(m_linearizability.gaps());
    return gaps.all();
}

void TraceChecker::reportViolation(Violation violation)
{
    const TracedRules &rules = m_traceFold.rules();
    if (const NodeId id = m_lastEvent.node;
        id.isServer()
        && m_checkGaps.excuses(violation, m_traceFold.names().of(id), rules.offAt(id),
                               rules.rulesDisabledAtAnyServer(m_traceFold.names())))
        return;
    if (violation.kind == ViolationKind::SnapshotDiffers)
        m_lastSnapshotMismatchAt = m_lastEvent.at;
    violation.at = m_lastEvent.at;
    violation.seq = m_lastEvent.seq;
    m_onViolation(std::move(violation));
}

void TraceChecker::reportViolation(std::vector<Violation> violations)
{
    for (Violation &violation : violations)
        reportViolation(std::move(violation));
}

void TraceChecker::look()
{
    if (!m_safetyMonitor || !m_lastEvent.node.isServer())
        return;
    const NodeId id = m_lastEvent.node;
    const ServerView &server = m_traceFold.servers()[id.value];
    const bool goesDown = !server.up && !std::holds_alternative<what::Create>(m_lastEvent.body);
    if (goesDown || std::holds_alternative<what::Restart>(m_lastEvent.body)) {
        m_lastVoteByServer[id.value] = {};
        // After a crash, the server may apply entries again, so reset the expected position.
        m_lastApplied[id.value] = server.status.lastApplied;
    } else {
        checkVote(server);
        checkNoEntriesLost(server);
    }
    if (const auto *apply = std::get_if<what::Apply>(&m_lastEvent.body))
        checkApplied(server, *apply);
    const auto *receive = std::get_if<what::Receive>(&m_lastEvent.body);
    const bool installs = receive && receive->verdict == Verdict::Installed;
    if (installs)
        m_lastApplied[id.value] = server.status.lastApplied;
    const bool compacts = std::holds_alternative<what::Compact>(m_lastEvent.body);
    if (const auto *send = std::get_if<what::Send>(&m_lastEvent.body))
        m_safetyMonitor->sent(m_traceFold.servers(), *send->message);
    std::optional<Index> from =
        goesDown ? std::nullopt : firstChangedLogIndex(m_logBeforeEvent, server.log);
    if (m_followsRebuild && std::holds_alternative<what::Restart>(m_lastEvent.body))
        // A rebuild can replace the server's whole log, so check all of it.
        from = server.log.firstIndex();
    reportViolation(m_safetyMonitor->observe(m_traceFold.servers(), id, from));
    if (server.log.snapshot() && (compacts || (installs && m_followsInject)))
        reportViolation(m_safetyMonitor->hasSnapshot(server, *server.log.snapshot()));
    else if (installs)
        m_checkGaps.add({Unchecked::Cause::Snapshots, "State Machine Safety", {server.name}});
}

/// Checks that `server` does not change or clear its votedFor within a term (§5.2). This check uses
/// the status that the server reports, and starts afresh after a crash. SafetyMonitor separately
/// checks the vote messages.
void TraceChecker::checkVote(const ServerView &server)
{
    Vote &before = m_lastVoteByServer[server.id.value];
    const Status &now = server.status;
    if (before.votedFor && before.term == now.currentTerm && before.votedFor != now.votedFor)
        reportViolation(Violation{
            "One Vote",
            now.votedFor ? ViolationKind::VoteChanged : ViolationKind::VoteCleared,
            {server.name, m_traceFold.names().of(*before.votedFor), numeral(now.currentTerm),
             m_traceFold.names().of(now.votedFor.value_or(NodeId{}))}});
    before = {now.currentTerm, now.votedFor};
}

/// Reports a violation if m_traceFold found that the last event shortened the server's log without
/// a reason. A conflict with the leader's entries is a valid reason (§5.3).
void TraceChecker::checkNoEntriesLost(const ServerView &server)
{
    if (m_traceFold.isLoss())
        reportViolation(Violation{
            "Log Kept",
            ViolationKind::EntriesLost,
            {server.name, numeral(server.log.lastIndex()), numeral(m_logBeforeEvent.lastIndex())}});
}

/// Checks that an applied entry is in the server's log, is the next one in order, and equals the
/// entry that was first applied at that index (§5.3, §5.4.3).
void TraceChecker::checkApplied(const ServerView &server, const what::Apply &apply)
{
    Index &last = m_lastApplied[server.id.value];
    const auto report = [&](ViolationKind kind, std::vector<std::string> arguments) {
        arguments.insert(arguments.begin(),
                         {server.name, tracedCommand(apply.entry.value()), numeral(apply.index)});
        reportViolation(Violation{"State Machine Safety", kind, std::move(arguments)});
    };
    if (apply.index != last.next())
        report(ViolationKind::AppliedOutOfOrder, {numeral(last)});
    last = apply.index;
    if (!server.log.has(apply.index) || !(server.log.at(apply.index) == apply.entry))
        report(ViolationKind::AppliedNotInLog, {});
    const auto [known, isNew] =
        m_firstAppliedEntries.try_emplace(apply.index, AppliedEntry{apply.entry, server.id});
    if (!isNew && !(known->second.entry == apply.entry))
        report(ViolationKind::AppliedOtherCommand, {m_traceFold.names().of(known->second.server),
                                                    tracedCommand(known->second.entry.value())});
}

} // namespace flotilla
