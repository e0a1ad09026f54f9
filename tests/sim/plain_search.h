#pragma once

#include "core/raft.h"
#include "sim/exhaustive/problem.h"

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla::search {

/// Returns the variables and the log of each server as text, with server i renamed to names[i].
inline std::string positionText(const std::vector<ServerView> &servers,
                                const std::vector<std::size_t> &names)
{
    std::vector<std::string> rows(servers.size());
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const Status &status = servers[i].status;
        std::string peers(servers.size() * 4, ' ');
        for (std::size_t k = 0; k < servers.size(); ++k) {
            char *peer = &peers[names[k] * 4];
            peer[0] = status.votedFor == Names::serverId(k) ? 'v' : '-';
            peer[1] = status.votesGranted.contains(Names::serverId(k)) ? 'g' : '-';
            peer[2] = static_cast<char>('0' + status.nextIndex[k].value);
            peer[3] = static_cast<char>('0' + status.matchIndex[k].value);
        }
        rows[names[i]] = roleName(status.role) + numeral(status.currentTerm) + ' ' + peers + ' '
                         + numeral(status.commitIndex) + ' ' + numeral(servers[i].log.hash()) + ';';
    }
    return std::accumulate(rows.begin(), rows.end(), std::string());
}

/// Returns the text of a position; with anyNames, the least one over all renamings.
inline std::string positionText(const std::vector<ServerView> &servers, bool anyNames = false)
{
    std::vector<std::size_t> names(servers.size());
    std::iota(names.begin(), names.end(), 0);
    std::string least = positionText(servers, names);
    while (anyNames && std::next_permutation(names.begin(), names.end()))
        least = std::min(least, positionText(servers, names));
    return least;
}

/// The same moves as the search, without its shortcuts: every state has its own Raft objects under
/// their real names, and is compared by Raft::stateHash().
class PlainSearch {
public:
    explicit PlainSearch(Problem problem) : m_problem(std::move(problem)) {}

    /// Returns the fewest moves to each position that so many moves reach.
    std::map<std::string, std::uint32_t> positions(std::uint32_t moves, bool anyNames)
    {
        World first;
        for (std::size_t i = 0; i < m_problem.setup.servers.size(); ++i)
            first.hosts.push_back(started(Names::serverId(i), {}));
        add(first);
        std::map<std::string, std::uint32_t> found;
        for (std::uint32_t depth = 0; !m_next.empty(); ++depth)
            for (const World &world : std::exchange(m_next, {})) {
                std::vector<ServerView> servers(world.hosts.size());
                for (std::size_t i = 0; i < servers.size(); ++i) {
                    servers[i].status = world.hosts[i]->raft.status();
                    servers[i].log = world.hosts[i]->raft.log();
                }
                found.emplace(positionText(servers, anyNames), depth);
                if (depth < moves)
                    expand(world);
            }
        return found;
    }

private:
    struct Host {
        Raft raft;
        PersistentState disk;
    };
    struct World {
        std::vector<std::shared_ptr<const Host>> hosts;
        std::vector<MessagePtr> requests; ///< of candidates
        std::vector<MessagePtr> late;
    };

    [[nodiscard]] std::shared_ptr<const Host> started(NodeId id, const PersistentState &disk) const
    {
        const RaftOptions options = optionsDrivenOnlyByMoves(m_problem.setup.options);
        return std::make_shared<const Host>(
            Host{Raft({id, m_problem.setup.voters}, options, disk, {}), disk});
    }

    static std::vector<MessagePtr> step(World &world, NodeId id, RaftInput input)
    {
        const auto host = std::make_shared<Host>(*world.hosts[id.value]);
        Effects effects;
        host->raft.step(std::move(input), {}, effects);
        while (effects.save) {
            host->disk = host->raft.persistent();
            host->raft.step(Saved{}, {}, effects);
        }
        world.hosts[id.value] = host;
        return effects.sends;
    }

    void exchange(World world, const MessagePtr &message, bool mayHold)
    {
        const auto hold = [&](const MessagePtr &held) {
            if (!mayHold || world.late.size() == m_problem.bounds.mostLateMessages)
                return;
            World holding = world;
            holding.late.push_back(held);
            add(holding);
        };
        hold(message);
        const auto replies = step(world, message->to, Received{message});
        if (!isReply(*message) && !replies.empty()) {
            hold(replies.front());
            step(world, message->from, Received{replies.front()});
        }
        add(world);
    }

    void expand(const World &world)
    {
        for (const MessagePtr &request : world.requests)
            exchange(world, request, true);
        for (std::size_t slot = 0; slot < world.late.size(); ++slot) {
            World next = world;
            next.late.erase(next.late.begin() + static_cast<std::ptrdiff_t>(slot));
            exchange(next, world.late[slot], false);
        }
        m_problem.setup.voters.forEach([&](NodeId id) {
            const Status &status = world.hosts[id.value]->raft.status();
            World next = world;
            if (status.role == Role::Leader) {
                for (const MessagePtr &append : step(next, id, HeartbeatNow{}))
                    exchange(next, append, true);
                next = world;
                const Index index = status.lastLogIndex.next();
                if (index.value <= m_problem.bounds.longestLog)
                    step(next, id, Propose{makeCommand(commandText(status.currentTerm, index))});
            } else if (status.currentTerm.value < m_problem.bounds.highestTerm) {
                std::erase_if(next.requests, [&](const auto &sent) { return sent->from == id; });
                for (const MessagePtr &request : step(next, id, StandNow{}))
                    next.requests.push_back(request);
            }
            add(next);
            next = world;
            next.hosts[id.value] = started(id, world.hosts[id.value]->disk);
            for (auto *messages : {&next.requests, &next.late})
                std::erase_if(*messages, [&](const auto &sent) { return sent->to == id; });
            add(next);
        });
    }

    static std::string messageText(const Message &message)
    {
        std::string text = numeral(message.from) + numeral(message.to) + numeral(message.term)
                           + typeName(message) + (isRefusal(message) ? '-' : '+');
        if (const auto *request = std::get_if<RequestVote>(&message.body))
            text += numeral(request->lastLogIndex) + numeral(request->lastLogTerm);
        if (const auto *reply = std::get_if<AppendEntriesReply>(&message.body)) {
            const Conflict conflict = reply->conflict.value_or(Conflict{});
            text += numeral(reply->matchIndex) + numeral(conflict.index) + numeral(conflict.term);
        }
        if (const auto *append = std::get_if<AppendEntries>(&message.body)) {
            text += numeral(append->prevLogIndex) + numeral(append->prevLogTerm)
                    + numeral(append->leaderCommit);
            for (const Entry &entry : append->entries)
                text += entry.value();
        }
        return text;
    }

    void add(World world)
    {
        std::erase_if(world.requests, [&](const MessagePtr &request) {
            return world.hosts[request->from.value]->raft.status().role != Role::Candidate;
        });
        std::string key;
        for (const auto &host : world.hosts)
            key += numeral(host->raft.stateHash()) + ' ' + numeral(host->disk.currentTerm) + ' '
                   + numeral(host->disk.votedFor.value_or(NodeId{})) + ' '
                   + numeral(host->disk.log.hash()) + ';';
        std::set<std::string> requests;
        for (const MessagePtr &request : world.requests)
            requests.insert(messageText(*request));
        key = std::accumulate(requests.begin(), requests.end(), key);
        for (const MessagePtr &message : world.late)
            key += " late " + messageText(*message);
        if (m_seen.insert(key).second)
            m_next.push_back(std::move(world));
    }

    Problem m_problem;
    std::set<std::string> m_seen;
    std::vector<World> m_next;
};

} // namespace flotilla::search
