#pragma once

// A plain forward search through Figure 2, which shares no code with the solver of situations.

#include "model/situation.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <tuple>
#include <unordered_set>
#include <utility>
#include <vector>

namespace flotilla::plain_raft {

/// A log, with one character for the term of each entry.
using Terms = std::string;

inline bool isBehind(const Terms &one, const Terms &other)
{
    const auto end = [](const Terms &log) {
        return std::pair(log.empty() ? '\0' : log.back(), log.size());
    };
    return end(one) < end(other);
}

/// Rules 3 and 4 of AppendEntries.
inline void store(Terms &log, const Terms &prefix)
{
    if (!log.starts_with(prefix))
        log = prefix;
}

inline constexpr char kNoVote = '-';

struct Server {
    Terms log;
    char term = 0;
    char vote = kNoVote;
    char role = 'f';
    char commit = 0;
    bool hasAsked = false; ///< a late reply can tell it of another server's term

    void observe(char seen)
    {
        if (seen > term)
            *this = {log, seen, kNoVote, 'f', commit, hasAsked};
    }
};
using Cluster = std::vector<Server>;

struct Bounds {
    std::size_t servers = 3;
    char terms = 2;
    std::size_t entries = 2;
    bool hasCommits = true;
};

/// Calls visit with each state that one step leads to.
template <typename Visit>
void forEachStep(const Cluster &now, const Bounds &bounds, const Visit &visit)
{
    const auto after = [&](const auto &change) {
        Cluster next = now;
        change(next);
        visit(next);
    };
    const auto isMajority = [&](const auto &holds) {
        return 2 * static_cast<std::size_t>(std::count_if(now.begin(), now.end(), holds))
               > now.size();
    };
    for (std::size_t i = 0; i < now.size(); ++i) {
        const Server &own = now[i];
        const char id = static_cast<char>(i);
        const char next = static_cast<char>(own.term + 1);
        after([&](Cluster &c) { c[i] = {own.log, own.term, own.vote, 'f', 0, own.hasAsked}; });
        if (own.role != 'l' && own.term < bounds.terms)
            after([&](Cluster &c) { c[i] = {own.log, next, id, 'c', own.commit, true}; });
        if (own.role == 'c'
            && isMajority([&](const Server &s) { return s.term == own.term && s.vote == id; }))
            after([&](Cluster &c) { c[i].role = 'l'; });
        if (own.role == 'l' && own.log.size() < bounds.entries)
            after([&](Cluster &c) { c[i].log += own.term; });
        for (auto n = static_cast<std::size_t>(own.commit) + 1; n <= own.log.size(); ++n)
            if (bounds.hasCommits && own.role == 'l' && own.log[n - 1] == own.term
                && isMajority([&](const Server &s) {
                       return s.term == own.term && s.log.starts_with(own.log.substr(0, n));
                   }))
                after([&](Cluster &c) { c[i].commit = static_cast<char>(n); });
        for (std::size_t j = 0; j < now.size(); ++j) {
            if (own.hasAsked && now[j].term > own.term)
                after([&](Cluster &c) { c[i].observe(now[j].term); });
            if (j == i || now[j].term > own.term)
                continue;
            if (own.role != 'f') // a leader's RequestVote has the log that it had as a candidate
                after([&](Cluster &c) {
                    c[j].observe(own.term);
                    if (c[j].vote == kNoVote
                        && !isBehind(own.log.substr(0, own.log.find(own.term)), c[j].log))
                        c[j].vote = id;
                });
            for (std::size_t n = 0; own.role == 'l' && n <= own.log.size(); ++n)
                after([&](Cluster &c) {
                    c[j].observe(own.term);
                    c[j].role = 'f';
                    store(c[j].log, own.log.substr(0, n));
                    c[j].commit = std::max(c[j].commit, std::min(own.commit, static_cast<char>(n)));
                });
        }
    }
}

/// Returns all states that can be reached from empty logs.
inline std::vector<Cluster> reachable(const Bounds &bounds)
{
    std::vector<Cluster> states{Cluster(bounds.servers)};
    std::unordered_set<std::string> seen;
    for (std::size_t at = 0; at < states.size(); ++at)
        forEachStep(Cluster(states[at]), bounds, [&](const Cluster &next) {
            std::string key;
            for (const Server &s : next)
                key +=
                    s.log + std::string{s.role, s.term, s.vote, s.commit, s.hasAsked ? 'y' : 'n'};
            if (seen.insert(key).second)
                states.push_back(next);
        });
    return states;
}

/// Returns the logs of all later leaders, of which so many may append an entry. The leaders of the
/// situation, whose terms have to be given, may first go on replicating.
inline std::set<Terms> laterLeaders(const situation::Situation &start, char appends)
{
    struct State {
        std::vector<Terms> logs;
        char appended = 0;
        bool hasElected = false;
        bool operator<(const State &other) const
        {
            return std::tie(appended, hasElected, logs)
                   < std::tie(other.appended, other.hasElected, other.logs);
        }
    };
    std::vector<State> states(1);
    for (const situation::Row &row : start.rows) {
        Terms &log = states.front().logs.emplace_back();
        for (const situation::Cell &cell : row.log)
            log += static_cast<char>(cell.term);
    }
    std::set<State> seen;
    std::set<Terms> leaders;
    const auto visit = [&](State next) {
        if (next.hasElected)
            std::sort(next.logs.begin(), next.logs.end());
        if (seen.insert(next).second)
            states.push_back(next);
    };
    for (std::size_t at = 0; at < states.size(); ++at) {
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): visit() moves the states
        const State now = states[at];
        for (std::size_t i = 0; i < now.logs.size(); ++i) {
            const auto votes =
                std::count_if(now.logs.begin(), now.logs.end(),
                              [&](const Terms &log) { return !isBehind(now.logs[i], log); });
            const bool wins = 2 * static_cast<std::size_t>(votes) > now.logs.size();
            if (wins)
                leaders.insert(now.logs[i]);
            if (State next{now.logs, static_cast<char>(now.appended + 1), true};
                wins && next.appended <= appends) {
                next.logs[i] += static_cast<char>(100 + next.appended);
                visit(next);
            }
            for (std::size_t j = 0; j < now.logs.size(); ++j) {
                const bool sits = !now.hasElected && start.rows[i].leads
                                  && start.rows[j].term <= start.rows[i].term;
                for (std::size_t n = 1; (wins || sits) && n <= now.logs[i].size(); ++n) {
                    State next{now.logs, now.appended, !sits};
                    store(next.logs[j], now.logs[i].substr(0, n));
                    visit(next);
                }
            }
        }
    }
    return leaders;
}

} // namespace flotilla::plain_raft
