#include "formats/trace/trace_checker.h"

#include "model/action.h"
#include "model/text/plain_text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// The first entry in which a log differs from what it was; none: in none.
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
    m_lastEvent.status = nullptr; // it goes with this call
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

/// A trace lacks what would prove these violations, so its own word counts.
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
        m_lastApplied[id.value] = server.status.lastApplied; // the state machine begins anew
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
        from = server.log.firstIndex(); // all of its log is the leader's now
    reportViolation(m_safetyMonitor->observe(m_traceFold.servers(), id, from));
    if (server.log.snapshot() && (compacts || (installs && m_followsInject)))
        reportViolation(m_safetyMonitor->hasSnapshot(server, *server.log.snapshot()));
    else if (installs)
        m_checkGaps.add({Unchecked::Cause::Snapshots, "State Machine Safety", {server.name}});
}

/// One vote a term (§5.2), by what it says of itself; what it says to others the monitor watches.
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

/// An entry leaves a log only where a leader has another one in its place (§5.3).
void TraceChecker::checkNoEntriesLost(const ServerView &server)
{
    if (m_traceFold.isLoss())
        reportViolation(Violation{
            "Log Kept",
            ViolationKind::EntriesLost,
            {server.name, numeral(server.log.lastIndex()), numeral(m_logBeforeEvent.lastIndex())}});
}

/// What is applied is in the log, one entry after the other, and the same everywhere (§5.3, §5.4.3).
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
