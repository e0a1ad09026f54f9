#include "model/check/linearizability.h"

#include "core/state_machine.h"

#include "core/client_status.h"
#include "core/heap_size.h"
#include "model/text/plain_text.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace flotilla {

namespace {

/// Of one key, those that are kept to tell what contradicts what.
constexpr std::size_t kMostKept = 128;

constexpr const char *kProperty = "Linearizability";

/// What it says of the key would be missed: a value that another one has heard of.
template <typename Operations>
bool isRead(const KeyOperation &writer, const Operations &operations)
{
    const Call writes = writer.call();
    if (writes.kind == Call::Kind::Get)
        return false;
    return std::any_of(operations.begin(), operations.end(), [&](const auto &each) {
        const Call other = each.what.call();
        if (other.kind == Call::Kind::Append || writes.kind == Call::Kind::Append)
            return true;
        return (other.kind == Call::Kind::Get && each.what.answer == writes.value)
               || (other.kind == Call::Kind::Cas && other.old == writes.value);
    });
}

/// Up to where a server knows it to be, or where all hold the same: whoever comes to lead has that.
Index surelyCommitted(const std::vector<ServerView> &servers)
{
    if (servers.empty())
        return {};
    const Index known = highestCommitOf(servers);
    Index same = servers.front().log.lastIndex();
    for (const ServerView &server : servers)
        same = std::min(same, server.log.lastIndex());
    const auto isSame = [&](const ServerView &server) {
        return server.log.hashAt(same) == servers.front().log.hashAt(same);
    };
    while (same > known && !std::all_of(servers.begin(), servers.end(), isSame))
        same = same.previous();
    return std::max(known, same);
}

} // namespace

KeyHistory::KeyHistory(const std::set<SharedText> &first)
{
    for (const SharedText &value : first)
        m_states.emplace(value, Taken{});
}

std::optional<std::string> KeyHistory::value() const
{
    if (m_states.size() != 1 || !m_states.begin()->second.empty())
        return std::nullopt;
    return std::string(m_states.begin()->first.view());
}

std::size_t KeyHistory::bytes() const
{
    std::size_t bytes = heap::nodesOf(m_open) + heap::nodesOf(m_states);
    for (const State &state : m_states)
        bytes += heap::nodesOf(state.second);
    return bytes;
}

void KeyHistory::begin(std::uint32_t operation, const KeyOperation &what)
{
    m_open.try_emplace(operation, what.call(), what.command);
}

void KeyHistory::takeBack(std::uint32_t operation)
{
    m_open.erase(operation);
    for (auto state = m_states.begin(); state != m_states.end();)
        state = state->second.contains(operation) ? m_states.erase(state) : std::next(state);
}

bool KeyHistory::end(std::uint32_t operation, const std::string &answer)
{
    if (m_gaveUp) {
        endUnchecked(operation, answer);
        return true;
    }
    std::set<State> seen = std::move(m_states);
    std::vector<State> toLookAt(seen.begin(), seen.end());
    m_states.clear();
    while (!toLookAt.empty()) {
        State state = std::move(toLookAt.back());
        toLookAt.pop_back();
        if (const auto taken = state.second.find(operation); taken != state.second.end()) {
            if (taken->second == answer) {
                state.second.erase(taken);
                m_states.insert(std::move(state));
            }
            continue;
        }
        if (operation < m_firstCertain)
            m_states.insert(state);
        for (const auto &[open, call] : m_open) {
            if (state.second.contains(open))
                continue;
            State next = state;
            next.second.emplace(open, applyCall(call.first, call.second, next.first));
            if (seen.insert(next).second)
                toLookAt.push_back(std::move(next));
        }
        if (seen.size() > kMostStates) {
            m_gaveUp = true;
            m_states.clear();
            m_firstCertain = m_open.rbegin()->first + 1;
            m_open.erase(operation);
            return true;
        }
    }
    m_open.erase(operation);
    return !m_states.empty();
}

/// A put, a get and a successful cas show the value at one instant. If no write has ended since the call, only
/// the open operations can follow that instant.
void KeyHistory::endUnchecked(std::uint32_t operation, const std::string &answer)
{
    constexpr std::ptrdiff_t kMostOpenWrites = 4; // with more, it would give up again at once
    const auto isWrite = [](const auto &open) { return open.second.first.kind != Call::Kind::Get; };
    const Call call = m_open[operation].first;
    const std::uint32_t afterLast = m_open.rbegin()->first + 1;
    m_open.erase(operation);
    const bool isGet = call.kind == Call::Kind::Get;
    if ((isGet || (call.kind != Call::Kind::Append && answer == "ok")) && operation >= m_firstCertain
        && std::ranges::count_if(m_open, isWrite) <= kMostOpenWrites) {
        m_states.emplace(SharedText(isGet ? answer : call.value), Taken{});
        m_gaveUp = false;
    } else if (isGet) {
        return;
    }
    m_firstCertain = std::max(m_firstCertain, afterLast);
}

void Linearizability::begin(const std::vector<ServerView> &servers)
{
    const Index committed = surelyCommitted(servers);
    const auto knows = std::ranges::find(
        servers, committed, [](const ServerView &one) { return one.status.commitIndex; });
    std::set<std::uint64_t> seen;
    for (const ServerView &server : servers) {
        const Log &log = server.log;
        noteSessions(log);
        const bool conflicts = knows != servers.end() && !log.isForgotten(committed)
                               && log.termAt(committed) != knows->log.termAt(committed);
        if (log.lastIndex() < committed || conflicts || !seen.insert(log.hash()).second)
            continue; // it can't come to lead with these, or another one has the same
        KeyValueStore store;
        std::set<std::string> keys;
        if (log.snapshot())
            store = stateIn(*log.snapshot()).values;
        for (const auto &[key, value] : store.all())
            keys.insert(key);
        for (Index at = server.status.snapshotIndex.next(); log.has(at); at = at.next()) {
            const Entry &entry = log.at(at);
            const auto call = entry.fromClient() ? callIn(entry.command->text) : std::nullopt;
            if (!call)
                continue;
            if (at > committed)
                m_first[call->key].insert(store.value(call->key));
            store.apply(*call, entry.command);
            if (at > committed)
                m_first[call->key].insert(store.value(call->key));
            else
                keys.insert(call->key);
        }
        for (const std::string &key : keys)
            if (!m_first.contains(key))
                m_first[key].insert(store.value(key));
    }
}

std::size_t Linearizability::bytes() const
{
    std::size_t bytes = heap::nodesOf(m_first) + heap::nodesOf(m_keys);
    for (const auto &[name, values] : m_first)
        bytes += heap::charactersOf(name) + heap::nodesOf(values);
    for (const auto &[name, key] : m_keys) {
        bytes += heap::charactersOf(name) + key.history.bytes() + key.before.bytes()
                 + heap::kAllocationBytes + key.kept.size() * sizeof(Kept);
        for (const Kept &kept : key.kept)
            bytes += kept.what.answer ? heap::charactersOf(*kept.what.answer) : 0;
    }
    return bytes;
}

Linearizability::Key &Linearizability::keyNamed(const std::string &name)
{
    const auto [key, isNew] = m_keys.try_emplace(name);
    if (const auto first = m_first.find(name); isNew && first != m_first.end())
        key->second.history = key->second.before = KeyHistory(first->second);
    return key->second;
}

void Linearizability::noteSessions(const Log &log)
{
    const auto note = [this](const std::string &client, std::uint64_t op) {
        std::uint64_t &highest = m_earlierOps[client];
        highest = std::max(highest, op);
    };
    if (log.snapshot())
        for (const auto &[client, session] : stateIn(*log.snapshot()).sessions)
            note(client, session.op);
    for (Index at = log.firstIndex(); log.has(at); at = at.next())
        if (const Entry &entry = log.at(at); entry.fromClient())
            note(entry.command->client, entry.command->op);
}

bool Linearizability::isLatest(NodeId client, const Command &command) const
{
    const CommandPtr &latest = m_latest[client.clientPlace()];
    return latest && latest->op == command.op && latest->text == command.text;
}

std::uint32_t Linearizability::addCall(const std::string &name, NodeId client,
                                       const CommandPtr &command, Instant at)
{
    Key &key = keyNamed(name);
    if (key.kept.size() >= kMostKept)
        forget(key);
    key.kept.push_back({key.next, {client, command, at, std::nullopt, std::nullopt}});
    key.history.begin(key.next, key.kept.back().what);
    return key.next++;
}

void Linearizability::called(NodeId client, const CommandPtr &command, Instant at)
{
    if (isLatest(client, *command))
        return;
    const auto call = callIn(command->text);
    CommandPtr &latest = m_latest[client.clientPlace()];
    const auto earlier = latest ? m_earlierOps.end() : m_earlierOps.find(command->client);
    if ((latest && command->op <= latest->op)
        || (earlier != m_earlierOps.end() && command->op <= earlier->second)) {
        // Its number is used up, so its answer says nothing (§8). It may still take effect.
        if (call && call->kind != Call::Kind::Get)
            addCall(call->key, client, command, at);
        return;
    }
    latest = command;
    Open &open = m_open[client.clientPlace()].emplace(Open{});
    if (!call) {
        open.after = m_lastAnswered;
        return;
    }
    open.key = call->key;
    open.operation = addCall(call->key, client, command, at);
}

std::optional<Violation> Linearizability::answered(NodeId client, const Command &command,
                                                   Outcome outcome, const std::string &value,
                                                   Instant at,
                                                   const std::vector<std::string> &clients)
{
    if (!isLatest(client, command))
        return std::nullopt;
    const auto open = std::exchange(m_open[client.clientPlace()], std::nullopt);
    if (!open || outcome == Outcome::Unknown || outcome == Outcome::Redirect)
        return std::nullopt; // it may still take effect
    if (open->key.empty()) {
        const auto index = committedAt(command, value);
        if (!index || outcome != Outcome::Ok)
            return std::nullopt;
        m_lastAnswered = std::max(m_lastAnswered, *index);
        if (*index > open->after)
            return std::nullopt;
        return Violation{kProperty,
                         ViolationKind::AnsweredOutOfOrder,
                         {clients[client.clientPlace()], tracedCommand(command.text), value,
                          std::to_string(open->after.value)}};
    }
    Key &key = m_keys[open->key];
    KeyOperation &done = std::ranges::find(key.kept, open->operation, &Kept::number)->what;
    done.to = at;
    if (outcome == Outcome::Ok)
        done.answer = value;
    if (outcome != Outcome::Ok) {
        key.history.takeBack(open->operation);
        return std::nullopt;
    }
    const bool wasChecked = key.history.isChecked();
    const bool fits = key.history.end(open->operation, value);
    if (!wasChecked || !key.history.isChecked()) {
        m_gaps.add({Unchecked::Cause::Overlap, kProperty, {open->key}});
        forget(key);
    }
    if (fits || std::exchange(key.told, true))
        return std::nullopt;
    return explain(key, clients);
}

/// Some of the operations could have answered so, had there been no others.
bool Linearizability::isPossible(const Key &key, const std::vector<Kept> &some)
{
    KeyHistory history = key.before;
    struct Step {
        Instant at;
        bool end = false;
        const Kept *kept = nullptr;
    };
    std::vector<Step> steps;
    std::set<std::uint32_t> begun;
    for (std::size_t i = 0; i < key.openBefore; ++i)
        begun.insert(key.kept[i].number);
    for (const Kept &kept : some) {
        if (begun.erase(kept.number) == 0)
            steps.push_back({kept.what.from, false, &kept});
        if (kept.what.to)
            steps.push_back({*kept.what.to, true, &kept});
    }
    for (const std::uint32_t leftOut : begun)
        history.takeBack(leftOut);
    if (history.isImpossible())
        return true; // one that is left out had taken effect: it is needed
    // At one instant calls come first: that allows more.
    std::ranges::stable_sort(steps, {},
                             [](const Step &step) { return std::pair(step.at, step.end); });
    for (const Step &step : steps) {
        const KeyOperation &what = step.kept->what;
        if (!step.end)
            history.begin(step.kept->number, what);
        else if (!what.answer)
            history.takeBack(step.kept->number);
        else if (!history.end(step.kept->number, *what.answer))
            return false;
    }
    return true;
}

/// The fewest operations that contradict each other: one after the other is left out, as long as the
/// rest still does.
Violation Linearizability::explain(const Key &key, const std::vector<std::string> &clients)
{
    std::vector<Kept> left = key.kept;
    for (std::size_t i = 0; i < left.size();) {
        std::vector<Kept> fewer = left;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
        if (isRead(left[i].what, fewer) || isPossible(key, fewer))
            ++i;
        else
            left = std::move(fewer);
    }
    Violation found{kProperty, ViolationKind::NoOrderOfCalls};
    if (const auto value = key.before.value(); value && !value->empty())
        found.arguments = {left.front().what.call().key, *value};
    for (const Kept &kept : left) {
        const KeyOperation &what = kept.what;
        found.calls.push_back({what.client, clients[what.client.clientPlace()], what.command->text,
                               what.answer, what.from, what.to});
    }
    return found;
}

void Linearizability::forget(Key &key)
{
    std::erase_if(key.kept, [](const Kept &kept) { return kept.what.to.has_value(); });
    key.openBefore = key.kept.size();
    key.before = key.history;
}

} // namespace flotilla
