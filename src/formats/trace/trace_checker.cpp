#include "formats/trace/trace_checker.h"

#include "model/action.h"
#include "model/text/plain_text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// The first entry in which a log differs from what it was; none: in none.
std::optional<Index> changedFrom(const Log &before, const Log &now)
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
    m_safety.emplace(header.voters);
    m_calls.begin(m_state.servers());
    for (const ServerView &server : m_state.servers()) {
        m_applied[server.id.value] = server.status.lastApplied;
        m_event.node = server.id;
        keep(m_safety->observe(m_state.servers(), server.id, server.log.firstIndex()));
    }
    m_event.node = {};
}

void TraceChecker::take(const Event &event, const Names &names)
{
    m_isMadeUp = std::holds_alternative<what::Inject>(m_event.body);
    m_event = event;
    m_event.status = nullptr; // it goes with this call
    m_before = event.node.isServer() && event.node.value < m_state.servers().size()
                   ? m_state.servers()[event.node.value].log
                   : Log();
    if (std::holds_alternative<what::Act>(event.body))
        m_isRebuilt = actionIn<act::Rebuild>(event.body) != nullptr;
    if (const auto *wipe = actionIn<act::Wipe>(event.body);
        wipe && m_safety && !m_state.servers()[wipe->server.value].up)
        m_safety->wiped(m_state.servers()[wipe->server.value]);
    const auto *failure = std::get_if<what::PowerFailure>(&event.body);
    if (m_safety
        && ((failure && failure->losesCache) || std::holds_alternative<what::Damage>(event.body)))
        m_safety->wiped(m_state.servers()[event.node.value]);
    if (std::holds_alternative<what::Ledger>(event.body))
        m_gaps.add({Unchecked::Cause::LedgerRows, "Ledger"});
    if (const auto *violated = std::get_if<what::Violated>(&event.body))
        takeOver(violated->violation);
    if (m_clients == Clients::Some)
        return;
    if (const auto *invoke = std::get_if<what::Invoke>(&event.body))
        m_calls.called(event.node, invoke->command, event.at);
    if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        ++m_operations;
        if (auto found = m_calls.answered(event.node, *answer->command, answer->outcome,
                                          answer->value, event.at, names.clients))
            keep(*std::move(found));
    }
}

/// A trace lacks what would prove these violations, so its own word counts.
void TraceChecker::takeOver(const Violation &violation)
{
    if (violation.property == "Ledger"
        || (violation.kind == ViolationKind::SnapshotDiffers && m_snapshotDiffered != m_event.at))
        keep(violation);
}

std::vector<Unchecked> TraceChecker::unchecked() const
{
    CheckGaps gaps = m_gaps;
    if (m_safety)
        gaps.add(m_safety->gaps());
    gaps.add(m_calls.gaps());
    return gaps.all();
}

void TraceChecker::keep(Violation violation)
{
    const TracedRules &rules = m_state.rules();
    if (const NodeId id = m_event.node;
        id.isServer()
        && m_gaps.excuses(violation, m_state.names().of(id), rules.offAt(id),
                          rules.offAtAny(m_state.names())))
        return;
    if (violation.kind == ViolationKind::SnapshotDiffers)
        m_snapshotDiffered = m_event.at;
    violation.at = m_event.at;
    violation.seq = m_event.seq;
    m_found(std::move(violation));
}

void TraceChecker::keep(std::vector<Violation> violations)
{
    for (Violation &violation : violations)
        keep(std::move(violation));
}

void TraceChecker::look()
{
    if (!m_safety || !m_event.node.isServer())
        return;
    const NodeId id = m_event.node;
    const ServerView &server = m_state.servers()[id.value];
    const bool goesDown = !server.up && !std::holds_alternative<what::Create>(m_event.body);
    if (goesDown || std::holds_alternative<what::Restart>(m_event.body)) {
        m_votes[id.value] = {};
        m_applied[id.value] = server.status.lastApplied; // the state machine begins anew
    } else {
        checkVote(server);
        checkKept(server);
    }
    if (const auto *apply = std::get_if<what::Apply>(&m_event.body))
        checkApplied(server, *apply);
    const auto *receive = std::get_if<what::Receive>(&m_event.body);
    const bool installs = receive && receive->verdict == Verdict::Installed;
    if (installs)
        m_applied[id.value] = server.status.lastApplied;
    const bool compacts = std::holds_alternative<what::Compact>(m_event.body);
    if (const auto *send = std::get_if<what::Send>(&m_event.body))
        m_safety->sent(m_state.servers(), *send->message);
    std::optional<Index> from = goesDown ? std::nullopt : changedFrom(m_before, server.log);
    if (m_isRebuilt && std::holds_alternative<what::Restart>(m_event.body))
        from = server.log.firstIndex(); // all of its log is the leader's now
    keep(m_safety->observe(m_state.servers(), id, from));
    if (server.log.snapshot() && (compacts || (installs && m_isMadeUp)))
        keep(m_safety->hasSnapshot(server, *server.log.snapshot()));
    else if (installs)
        m_gaps.add({Unchecked::Cause::Snapshots, "State Machine Safety", {server.name}});
}

/// One vote a term (§5.2), by what it says of itself; what it says to others the monitor watches.
void TraceChecker::checkVote(const ServerView &server)
{
    Vote &before = m_votes[server.id.value];
    const Status &now = server.status;
    if (before.votedFor && before.term == now.currentTerm && before.votedFor != now.votedFor)
        keep(Violation{"One Vote",
                       now.votedFor ? ViolationKind::VoteChanged : ViolationKind::VoteCleared,
                       {server.name, m_state.names().of(*before.votedFor), numeral(now.currentTerm),
                        m_state.names().of(now.votedFor.value_or(NodeId{}))}});
    before = {now.currentTerm, now.votedFor};
}

/// An entry leaves a log only where a leader has another one in its place (§5.3).
void TraceChecker::checkKept(const ServerView &server)
{
    if (m_state.isLoss())
        keep(Violation{
            "Log Kept",
            ViolationKind::EntriesLost,
            {server.name, numeral(server.log.lastIndex()), numeral(m_before.lastIndex())}});
}

/// What is applied is in the log, one entry after the other, and the same everywhere (§5.3, §5.4.3).
void TraceChecker::checkApplied(const ServerView &server, const what::Apply &apply)
{
    Index &last = m_applied[server.id.value];
    const auto report = [&](ViolationKind kind, std::vector<std::string> arguments) {
        arguments.insert(arguments.begin(),
                         {server.name, tracedCommand(apply.entry.value()), numeral(apply.index)});
        keep(Violation{"State Machine Safety", kind, std::move(arguments)});
    };
    if (apply.index != last.next())
        report(ViolationKind::AppliedOutOfOrder, {numeral(last)});
    last = apply.index;
    if (!server.log.has(apply.index) || !(server.log.at(apply.index) == apply.entry))
        report(ViolationKind::AppliedNotInLog, {});
    const auto [known, isNew] = m_entries.try_emplace(apply.index, Applied{apply.entry, server.id});
    if (!isNew && !(known->second.entry == apply.entry))
        report(ViolationKind::AppliedOtherCommand,
               {m_state.names().of(known->second.by), tracedCommand(known->second.entry.value())});
}

} // namespace flotilla
