#include "mixing/figure3.h"

#include <algorithm>
#include <tuple>

namespace flotilla::mixing {

namespace {

constexpr const char *kElectionSafety = "Election Safety";
constexpr const char *kAppendOnly = "Leader Append-Only";
constexpr const char *kLogMatching = "Log Matching";
constexpr const char *kCompleteness = "Leader Completeness";
constexpr const char *kStateMachineSafety = "State Machine Safety";

/// The beginning of the text of an entry that stands for a snapshot.
constexpr const char *kSnapshot = "snapshot ";

bool areOfOneTerm(const Entry &one, const Entry &other)
{
    return one.term == other.term && !one.value().starts_with(kSnapshot)
           && !other.value().starts_with(kSnapshot);
}

} // namespace

std::string disagreementOf(const FirstViolations &checker, const FirstViolations &run)
{
    const auto when = [](const FirstViolations &all, const std::string &property) {
        const auto found = all.find(property);
        return found == all.end() ? "never" : "at " + std::to_string(found->second.micros) + "us";
    };
    for (const FirstViolations *side : {&checker, &run})
        for (const auto &[property, at] : *side)
            if (when(checker, property) != when(run, property))
                return property + " is violated " + when(checker, property) + ", in the run "
                       + when(run, property);
    return {};
}

/// The monitor is never wrong, and misses nothing as long as there is one history of committed
/// entries. That ends with a violation of State Machine Safety, or with a snapshot of no entries.
std::string Figure3::disagreement() const
{
    FirstViolations run;
    Instant diverged = Instant::never();
    for (const Violation &violation : m_engine->violations()) {
        if (violation.property == kStateMachineSafety)
            diverged = std::min(diverged, violation.at);
        for (const char *property :
             {kElectionSafety, kAppendOnly, kLogMatching, kCompleteness, kStateMachineSafety})
            if (violation.property == property // Figure 3 knows no snapshots
                && violation.kind != ViolationKind::SnapshotBeyondCommit
                && violation.kind != ViolationKind::SnapshotDiffers)
                run.try_emplace(property, violation.at);
    }
    FirstViolations own = m_violations;
    for (const auto &[property, at] : m_violations) {
        const bool mayBeLate =
            ((property == kCompleteness || property == kStateMachineSafety) && at >= diverged)
            || (at >= m_madeUpSnapshot && property != kElectionSafety && property != kAppendOnly);
        if (mayBeLate && (!run.contains(property) || run.at(property) > at)) {
            own.erase(property);
            run.erase(property);
        }
    }
    return disagreementOf(own, run);
}

// The history

void Figure3::watch(const Engine &engine)
{
    m_engine = &engine;
    look();
}

void Figure3::take(const Event &event, const Names &)
{
    const auto *failure = std::get_if<what::PowerFailure>(&event.body);
    if ((failure != nullptr && failure->losesCache)
        || std::holds_alternative<what::Damage>(event.body))
        m_firstLoss = m_firstLoss.value_or(m_history.size());
    if (m_engine != nullptr)
        look();
}

void Figure3::look()
{
    for (const ServerView &server : m_engine->servers())
        for (Index at = server.log.firstIndex(); server.log.has(at); at = at.next())
            m_links.try_emplace({at, server.log.hashAt(at)}, server.log.at(at),
                                server.log.hashAt(at.previous()));
    // A snapshot from before the run stands for its last entry.
    for (const ServerView &server : m_engine->servers())
        if (const Index at = server.log.firstIndex().previous(); at > Index{}) {
            const std::uint64_t hash = server.log.hashAt(at);
            if (hash == 0)
                m_madeUpSnapshot = std::min(m_madeUpSnapshot, m_engine->now());
            m_links.try_emplace(
                {at, hash},
                Entry{server.log.termAt(at), makeCommand(kSnapshot + std::to_string(hash))},
                std::nullopt);
        }
    for (const ServerView &server : m_engine->servers())
        add({server.id, server.up, server.status.role, server.status.currentTerm,
             std::max(server.status.commitIndex, server.status.lastApplied), wholeLog(server.log)});
}

Figure3::Entries Figure3::wholeLog(const Log &log) const
{
    Entries entries;
    std::optional<std::uint64_t> hash = log.hash();
    for (Index at = log.lastIndex(); hash && at > Index{}; at = at.previous())
        std::tie(entries[at], hash) = m_links.at({at, *hash});
    return entries;
}

bool Figure3::State::lacks(Index at, const Entry &entry) const
{
    if (log.empty() || at > log.rbegin()->first)
        return true;
    const auto own = log.find(at);
    return own != log.end() && !(own->second == entry);
}

void Figure3::add(State state)
{
    state.electionBegan = m_history.size();
    bool isElected = state.leads();
    if (const auto latest = m_latest.find(state.server); latest != m_latest.end()) {
        const State &before = m_history[latest->second];
        const auto fields = [](const State &each) {
            return std::tie(each.isUp, each.role, each.term, each.committed, each.log);
        };
        if (fields(before) == fields(state))
            return;
        if (before.isUp && before.term == state.term && before.role == Role::Candidate)
            state.electionBegan = before.electionBegan;
        // "A leader never overwrites or deletes entries in its log; it only appends new entries."
        if (before.leads() && state.leads() && before.term == state.term) {
            isElected = false;
            for (const auto &[at, entry] : before.log)
                if (state.lacks(at, entry))
                    violated(kAppendOnly);
        }
    }
    m_latest[state.server] = m_history.size();
    const State &added = m_history.emplace_back(std::move(state));
    for (const State &other : m_history) {
        compare(added, other);
        compare(other, added);
    }
    if (isElected && m_firstLoss && added.electionBegan >= *m_firstLoss)
        compareAfterLoss(added);
}

// The properties

void Figure3::compare(const State &one, const State &other)
{
    // "At most one leader can be elected in a given term."
    if (one.leads() && other.leads() && one.term == other.term && one.server != other.server)
        violated(kElectionSafety);

    bool haveDiffered = false;
    for (const auto &[at, entry] : one.log) {
        const bool isLacking = other.lacks(at, entry);
        // "If two logs contain an entry with the same index and term, then the logs are identical
        // in all entries up through the given index."
        haveDiffered = haveDiffered || isLacking;
        if (haveDiffered && other.log.contains(at) && areOfOneTerm(other.log.at(at), entry))
            violated(kLogMatching);
        if (!isLacking || at > one.committed)
            continue;
        // "If a log entry is committed in a given term, then that entry will be present in the
        // logs of the leaders for all higher-numbered terms."
        if (other.leads() && other.term > one.term)
            violated(kCompleteness);
        // "If a server has applied a log entry at a given index to its state machine, no other
        // server will ever apply a different log entry for the same index." A server's entries
        // up to its commitIndex count as applied.
        if (at <= other.committed)
            violated(kStateMachineSafety);
    }
}

/// Once saved state is lost, terms no longer give the order of leaders. Then a leader of any term
/// needs all that was committed before its election, but for a no-op that it appends again.
void Figure3::compareAfterLoss(const State &leader)
{
    const Index next = leader.log.empty() ? Index{1} : leader.log.rbegin()->first.next();
    for (std::size_t i = 0; i < leader.electionBegan; ++i)
        for (const auto &[at, entry] : m_history[i].log)
            if (at <= m_history[i].committed && leader.lacks(at, entry)
                && !(at == next && entry == Entry{leader.term, nullptr}))
                violated(kCompleteness);
}

void Figure3::violated(const char *property)
{
    m_violations.try_emplace(property, m_engine->now());
}

} // namespace flotilla::mixing
