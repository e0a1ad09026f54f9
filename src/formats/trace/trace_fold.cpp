#include "formats/trace/trace_fold.h"

#include "model/action.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

namespace {

bool holds(const Log &log, Index at, Term term)
{
    return at <= log.lastIndex() && log.termAt(at) == term;
}

/// Follows what only the engine's links know otherwise: their traits, and those of a new server.
void followTraits(const Action &action, const Names &names, LinkTable &links)
{
    const auto changed = [](const TraitsChange &change, LinkTraits traits) {
        change.applyTo(traits);
        return traits;
    };
    if (const auto *net = std::get_if<act::Net>(&action); net && net->change != TraitsChange{}) {
        links.setTraits(changed(net->change, links.commonTraits()));
    } else if (const auto *link = std::get_if<act::NetLink>(&action)) {
        links.setTraits(link->from, link->to, changed(link->change, links.traits(link->from, link->to)));
        if (!link->oneWay)
            links.setTraits(link->to, link->from, changed(link->change, links.traits(link->to, link->from)));
    } else if (const auto *create = std::get_if<act::CreateServer>(&action);
               create && create->connect && names.servers.size() < kMaxServers) {
        const NodeId id = Names::serverId(names.servers.size());
        for (const NodeId other : names.serverIds()) {
            const bool isUp = std::ranges::count(*create->connect, other) > 0;
            links.setUp(id, other, isUp);
            links.setUp(other, id, isUp);
        }
    }
}

bool needsCrash(const EventBody &body)
{
    return std::holds_alternative<what::PowerFailure>(body)
           || std::holds_alternative<what::Damage>(body)
           || std::holds_alternative<what::RestartRefused>(body);
}

/// True of the events that a server can have while it is down, its restart aside.
bool fitsCrashed(const EventBody &body)
{
    return needsCrash(body) || std::holds_alternative<what::Flush>(body)
           || std::holds_alternative<what::DiskChange>(body);
}

/// Returns the first of the logs that ends as the status says, or else the first with such a beginning: any part
/// of a log may have reached the disk. withSnapshot: only logs whose snapshot ends at lastApplied count.
std::optional<Log> savedLog(std::vector<Log> logs, const Status &told, bool withSnapshot)
{
    std::erase_if(logs, [&](const Log &log) {
        const Index snapshot = log.snapshot() ? log.snapshot()->lastIncludedIndex : Index{};
        return log.isForgotten(told.lastLogIndex) || !holds(log, told.lastLogIndex, told.lastLogTerm)
               || (snapshot > told.lastLogIndex && log.lastIndex() != told.lastLogIndex)
               || (withSnapshot && snapshot != told.lastApplied);
    });
    const auto whole = std::ranges::find(logs, told.lastLogIndex, &Log::lastIndex);
    if (logs.empty())
        return std::nullopt;
    return whole != logs.end() ? *whole : logs.front().prefix(told.lastLogIndex);
}

} // namespace

void TraceFold::begin(const TraceHeader &header)
{
    m_names = header.names;
    m_voters = header.voters;
    m_rules.begin(header);
    m_servers.reserve(kMaxServers); // references stay valid when a server is created
    for (const TraceHeader::Server &server : header.servers) {
        ServerView &view = m_servers.emplace_back();
        view.id = server.id;
        view.name = m_names.of(server.id);
        view.voter = m_voters.contains(server.id);
        view.traits = header.etcdVersion.empty() ? ServerTraits{} : kEtcdTraits;
        view.status = server.status;
        view.log = server.log;
        noteSnapshot(server.id, server.log);
        if (server.status.role == Role::Leader)
            view.leader = server.id;
        m_onDisk.push_back({{server.log}, {}});
    }
    (void)readMembers(m_servers, m_voters);
    m_names.clients.clear();
    for (const std::string &name : header.names.clients)
        (void)client(name);
}

TraceFold::Problem TraceFold::contradictionIn(const Status &status)
{
    if (status.commitIndex > status.lastLogIndex)
        return "\"commitIndex\": "
               + phrase("Trace", "is %1, greater than lastLogIndex %2")
                     .arg(numeral(status.commitIndex), numeral(status.lastLogIndex));
    if (status.lastApplied > status.commitIndex)
        return "\"lastApplied\": "
               + phrase("Trace", "is %1, greater than commitIndex %2")
                     .arg(numeral(status.lastApplied), numeral(status.commitIndex));
    return std::nullopt;
}

NodeId TraceFold::client(const std::string &name)
{
    const auto known = std::ranges::find(m_names.clients, name);
    const auto place = static_cast<std::size_t>(known - m_names.clients.begin());
    if (known != m_names.clients.end() || place == kMaxClients)
        return place == kMaxClients ? NodeId{} : Names::clientId(place);
    m_names.clients.push_back(name);
    ClientView &view = m_clients.emplace_back();
    view.id = Names::clientId(place);
    view.name = name;
    view.status.server = Names::serverId(0);
    return view.id;
}

std::optional<NodeId> TraceFold::create(const std::string &name)
{
    if (m_servers.size() == kMaxServers)
        return std::nullopt;
    m_created = m_names;
    m_created->servers.push_back(name);
    return Names::serverId(m_servers.size());
}

MessagePtr TraceFold::message(std::uint32_t id) const
{
    if (id == m_madeUp)
        return m_madeUpMessage;
    const auto found = m_inFlight.find(id);
    return found == m_inFlight.end() ? nullptr : found->second.message;
}

TraceFold::Problem TraceFold::prepare(Event &event)
{
    m_log.reset();
    m_isLoss = false;
    if (event.node.isServer() && event.node.value >= m_servers.size()) { // it is being created
        if (event.status->lastLogIndex == Index{} && event.status->lastLogTerm == Term{})
            return std::nullopt;
        return phrase("Trace", "%1 was just created, so its log must be empty")
            .arg(m_created->of(event.node));
    }
    if (event.node.isServer()) {
        const bool restarts = std::holds_alternative<what::Restart>(event.body);
        const bool isUp = m_servers[event.node.value].up;
        if (isUp && needsCrash(event.body))
            return phrase("Trace", "%1 is up; this event must follow a \"crash\"")
                .arg(m_names.of(event.node));
        if (isUp == restarts && !fitsCrashed(event.body))
            return (restarts ? phrase("Trace", "%1 is up; a \"restart\" must follow a \"crash\"")
                             : phrase("Trace", "%1 is down; its next event must be a \"restart\""))
                .arg(m_names.of(event.node));
    }
    // While a rule is off, a follower deletes committed entries too.
    if (event.status && !m_acceptsAll && !m_rules.wasAnyOff())
        if (Problem problem = contradictionIn(*event.status))
            return problem;
    Problem problem =
        std::visit(Overload{[&](what::Send &send) { return check(event, send); },
                            [&](what::Receive &receive) { return check(event, receive); },
                            [&](what::Propose &propose) { return check(event, propose); },
                            [&](what::Ledger &ledger) { return check(event, ledger); },
                            [&](what::Compact &compact) { return check(event, compact); },
                            [&](what::Return &answer) { return check(event, answer); },
                            [&](what::Commit &commit) -> Problem {
                                commit.from = m_servers[event.node.value].status.commitIndex;
                                return std::nullopt;
                            },
                            [](auto &) -> Problem { return std::nullopt; }},
                   event.body);
    if (!problem && event.status)
        problem = checkLog(event);
    return problem;
}

TraceFold::Problem TraceFold::check(const Event &event, const what::Send &send)
{
    if (send.message->from == event.node)
        return std::nullopt;
    return phrase("Trace", "%1 sends a message whose \"from\" is %2")
        .arg(m_names.of(event.node), m_names.of(send.message->from));
}

TraceFold::Problem TraceFold::check(const Event &event, what::Receive &receive)
{
    if (receive.message->to != event.node)
        return phrase("Trace", "%1 receives a message whose \"to\" is %2")
            .arg(m_names.of(event.node), m_names.of(receive.message->to));
    if (receive.id == m_madeUp && event.at != m_madeUpAt)
        return phrase("Trace", "message %1 was injected at %2 and must be received at that time")
            .arg(numeral(receive.id), numeral(m_madeUpAt.micros));
    const MessagePtr sent = message(receive.id);
    if (!(*sent == *receive.message))
        return phrase("Trace", "message %1 differs from the message that was sent with this id")
            .arg(numeral(receive.id));
    receive.message = sent;
    if (event.node.isServer() && receive.verdict == Verdict::Plain) // not ignored
        receive.verdict = hear(event, *sent);
    return std::nullopt;
}

TraceFold::Problem TraceFold::check(const Event &event, const what::Propose &propose)
{
    const ServerView &server = m_servers[event.node.value];
    if (propose.index != server.log.lastIndex().next())
        return phrase("Trace", "%1 appends entry %2, but its log ends at entry %3")
            .arg(server.name, numeral(propose.index), numeral(server.log.lastIndex()));
    m_log = server.log;
    m_log->append(propose.entry);
    return std::nullopt;
}

TraceFold::Problem TraceFold::check(const Event &event, const what::Ledger &ledger)
{
    const ServerView &server = m_servers[event.node.value];
    if (ledger.index < server.log.firstIndex()) // a snapshot has just replaced it
        return std::nullopt;
    if (server.log.has(ledger.index) && server.log.at(ledger.index).term == ledger.entry.term
        && server.log.at(ledger.index).value() == ledger.entry.value())
        return std::nullopt;
    return phrase("Trace", "%1 writes entry %2 to the ledger, but its log has another entry there")
        .arg(server.name, numeral(ledger.index));
}

TraceFold::Problem TraceFold::check(const Event &event, const what::Compact &compact)
{
    const ServerView &server = m_servers[event.node.value];
    const Index last = compact.lastIncludedIndex;
    if (!server.log.has(last) || server.log.termAt(last) != compact.lastIncludedTerm)
        return phrase("Trace",
                      "%1 takes a snapshot up to entry %2 of term %3, but its log has no such "
                      "entry")
            .arg(server.name, numeral(last), numeral(compact.lastIncludedTerm));
    const auto members = server.log.membersAt(last);
    const SnapshotPtr snapshot = std::make_shared<const LogSnapshot>(
        LogSnapshot{last, compact.lastIncludedTerm, server.log.hashAt(last),
                 members ? members->configuration : Configuration{}, {}});
    m_log = server.log;
    m_log->compact(snapshot, std::clamp(compact.firstIndex, server.log.firstIndex(), last.next()));
    return std::nullopt;
}

TraceFold::Problem TraceFold::check(const Event &event, const what::Return &answer)
{
    const CommandPtr &open = openCommand(event.node);
    if (open && open == answer.command)
        return std::nullopt;
    return phrase("Trace", "%1 has no open command %2 that could return")
        .arg(m_names.of(event.node), numeral(answer.command ? answer.command->op : 0));
}

bool TraceFold::endsAsTold(const Log &log, const Status &told) const
{
    return log.lastIndex() == told.lastLogIndex && log.lastTerm() == told.lastLogTerm;
}

/// What an event made of its server's log is the reading of it that ends as st says.
TraceFold::Problem TraceFold::checkLog(const Event &event)
{
    const ServerView &server = m_servers[event.node.value];
    const Status &told = *event.status;
    if (!m_log)
        m_log = server.log;
    // What was not saved is gone. Only the restart shows which snapshot was saved, by lastApplied.
    const bool crashes = std::holds_alternative<what::Crash>(event.body);
    const bool hasLostSnapshot = std::holds_alternative<what::Restart>(event.body)
                                 && told.lastApplied != server.status.snapshotIndex;
    if (crashes || hasLostSnapshot)
        if (auto saved = savedLog(mayBeOnDisk(event.node), told, hasLostSnapshot))
            m_log = std::move(saved);
    if (const auto *failure = std::get_if<what::PowerFailure>(&event.body);
        failure && failure->losesCache)
        if (auto flushed = savedLog(m_onDisk[event.node.value].flushed, told, false))
            m_log = std::move(flushed);
    if (const auto *damage = std::get_if<what::Damage>(&event.body); damage && damage->disk) {
        if (damage->disk->damage.isWiped)
            m_log = Log();
        else if (auto left = savedLog({server.log}, told, false))
            m_log = std::move(left);
        else if (auto earlier = savedLog(mayBeOnDisk(event.node), told, false))
            m_log = std::move(earlier);
    }
    if (endsAsTold(*m_log, told))
        return std::nullopt;
    if (endsAsTold(server.log, told)) {
        m_log = server.log;
        return std::nullopt;
    }
    if (m_acceptsAll && breaksRules(event))
        return std::nullopt;
    return phrase("Trace", "\"st\" says that the log of %1 ends at entry %2 of term %3; by the "
                           "earlier lines it ends at entry %4 of term %5")
        .arg(server.name, numeral(told.lastLogIndex), numeral(told.lastLogTerm),
             numeral(m_log->lastIndex()), numeral(m_log->lastTerm()));
}

/// Entries that were taken unchecked, with all behind them cut off; or some that are gone for no reason.
bool TraceFold::breaksRules(const Event &event)
{
    const ServerView &server = m_servers[event.node.value];
    const Status &told = *event.status;
    const auto *receive = std::get_if<what::Receive>(&event.body);
    const auto *append = receive ? std::get_if<AppendEntries>(&receive->message->body) : nullptr;
    if (append && append->prevLogIndex <= server.log.lastIndex()
        && !server.log.isForgotten(append->prevLogIndex)) {
        Log unchecked = server.log;
        unchecked.replaceFrom(append->prevLogIndex.next(), append->entries);
        if (endsAsTold(unchecked, told)) {
            m_log = std::move(unchecked);
            return true;
        }
    }
    if (told.lastLogIndex >= server.log.lastIndex() || server.log.isForgotten(told.lastLogIndex))
        return false;
    m_log = server.log.prefix(told.lastLogIndex);
    m_isLoss = endsAsTold(*m_log, told);
    return m_isLoss;
}

Verdict TraceFold::hear(const Event &event, const Message &message)
{
    const ServerView &server = m_servers[event.node.value];
    const Status &after = *event.status;
    if (message.from.isServer() && message.term < after.currentTerm)
        return isReply(message) ? Verdict::NotExpected : Verdict::StaleTerm;
    const Verdict ofLeader = after.role == Role::Leader ? Verdict::Plain : Verdict::NotExpected;
    return std::visit(
        Overload{[&](const RequestVote &request) {
                     if (after.votedFor == message.from && !request.preVote)
                         return Verdict::Granted;
                     const Verdict due = verdictOnVote(message, server.status, server.log);
                     return due == Verdict::Granted && !request.preVote ? Verdict::AlreadyVoted
                                                                        : due;
                 },
                 [&](const RequestVoteReply &reply) {
                     return server.status.role
                                    == (reply.preVote ? Role::PreCandidate : Role::Candidate)
                                ? Verdict::Plain
                                : Verdict::NotExpected;
                 },
                 [&](const AppendEntries &append) { return store(event, message, append); },
                 [&](const AppendEntriesReply &) { return ofLeader; },
                 [&](const ClientRequest &) {
                     return after.role == Role::Leader ? Verdict::Plain : Verdict::NotLeader;
                 },
                 [](const ClientReply &) { return Verdict::Plain; },
                 [&](const InstallSnapshot &chunk) { return install(event, message, chunk); },
                 [&](const InstallSnapshotReply &) { return ofLeader; },
                 [](const TimeoutNow &) { return Verdict::Plain; }},
        message.body);
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the
/// existing entry and all that follow it. 4. Append any new entries not already in the log."
Verdict TraceFold::store(const Event &event, const Message &message, const AppendEntries &append)
{
    const ServerView &server = m_servers[event.node.value];
    const Log &log = server.log;
    const RuleSet off = m_rules.offAt(event.node);
    if (event.status->role != Role::Follower || message.from == event.node)
        return Verdict::Contradiction;
    if (const Verdict check = verdictOnAppend(append, log);
        check == Verdict::NoSuchEntry
        || (check == Verdict::TermMismatch && !off.contains(Rule::PrevLogTerm)))
        return check;
    std::size_t known = 0;
    Index at = append.prevLogIndex.next();
    while (known < append.entries.size()
           && (at < log.firstIndex()
               || (!off.contains(Rule::KeepMatching) && log.has(at)
                   && log.termAt(at) == append.entries[known].term))) {
        ++known;
        at = at.next();
    }
    if (known == append.entries.size())
        return Verdict::Plain;
    const bool conflicts = log.has(at);
    if (conflicts && at <= server.status.commitIndex && off.empty())
        return Verdict::Contradiction;
    m_log = log;
    if (conflicts)
        m_log->truncateFrom(at);
    for (; known < append.entries.size(); ++known)
        m_log->append(append.entries[known]);
    return conflicts ? Verdict::Replaced : Verdict::Appended;
}

/// The last chunk of a snapshot takes the place of a log that lacks entries of it (Figure 13).
Verdict TraceFold::install(const Event &event, const Message &message, const InstallSnapshot &chunk)
{
    const ServerView &server = m_servers[event.node.value];
    const Index last = chunk.lastIncludedIndex;
    if (event.status->role != Role::Follower || message.from == event.node)
        return Verdict::Contradiction;
    if (last <= server.status.commitIndex)
        return Verdict::Repeated;
    if (!chunk.done || event.status->commitIndex < last)
        return Verdict::Plain;
    m_log = server.log;
    m_log->install(snapshotIn(message, chunk));
    return Verdict::Installed;
}

SnapshotPtr TraceFold::snapshotIn(const Message &message, const InstallSnapshot &chunk) const
{
    const Index last = chunk.lastIncludedIndex;
    const Term term = chunk.lastIncludedTerm;
    if (&message == m_madeUpMessage.get()) // it is empty
        return std::make_shared<const LogSnapshot>(LogSnapshot{last, term, 0, {}, {}});
    // Two servers' snapshots up to the same entry differ only if Log Matching is violated.
    auto known = m_snapshots.find({last, term, message.from});
    if (known == m_snapshots.end())
        known = m_snapshots.lower_bound({last, term, Names::serverId(0)});
    if (known != m_snapshots.end() && known->second->lastIncludedIndex == last
        && known->second->lastIncludedTerm == term)
        return known->second;
    // Another program's, which didn't tell when it was taken.
    const Log sent = message.from.isServer() ? m_servers[message.from.value].log : Log();
    const Configuration members = sent.membersAt(last).value_or(Log::Members()).configuration;
    return std::make_shared<const LogSnapshot>(
        LogSnapshot{last, term, sent.hashAt(last), members, {}});
}

void TraceFold::noteSnapshot(NodeId server, const Log &log)
{
    if (const SnapshotPtr &snapshot = log.snapshot())
        m_snapshots[{snapshot->lastIncludedIndex, snapshot->lastIncludedTerm, server}] = snapshot;
}

void TraceFold::commit(const Event &event)
{
    if (m_created) {
        m_names = *std::move(m_created);
        m_created.reset();
        ServerView &view = m_servers.emplace_back();
        view.id = event.node;
        view.name = m_names.of(event.node);
        view.voter = false;
        view.traits = m_servers.front().traits;
        view.up = !view.traits.startsAfterAdding;
        view.members = {m_voters};
        m_onDisk.push_back({{Log()}, {}});
    }
    m_madeUp = 0;
    std::visit(Overload{[&](const what::Send &send) {
                            m_lastId = send.id;
                            const NodeId to = send.message->to;
                            m_inFlight[send.id] = {send.id, send.message, event.at, std::nullopt,
                                                   to.isServer() && !m_servers[to.value].up};
                        },
                        [&](const what::Dup &dup) {
                            m_lastId = dup.newId;
                            MessageView copy = m_inFlight.at(dup.id);
                            copy.id = dup.newId;
                            copy.sent = event.at;
                            m_inFlight[dup.newId] = std::move(copy);
                        },
                        [&](const what::Receive &receive) { m_inFlight.erase(receive.id); },
                        [&](const what::Drop &drop) { m_inFlight.erase(drop.id); },
                        [&](const what::Inject &inject) {
                            m_lastId = m_madeUp = inject.id;
                            m_madeUpMessage = inject.message;
                            m_madeUpAt = event.at;
                        },
                        [&](const what::Act &done) {
                            if (done.action)
                                follow(*done.action);
                        },
                        [](const auto &) {}},
               event.body);
    if (event.node.isServer() && event.status)
        commitServer(event);
    else if (event.node.isClient())
        commitClient(event);
}

void TraceFold::follow(const Action &action)
{
    applyToLinks(action, m_names, m_links);
    followTraits(action, m_names, m_links);
    if (const auto *set = std::get_if<act::Set>(&action)) {
        m_rules.take(*set);
        if (set->change.persist || !set->change.rulesOff.empty() || !set->change.rulesOn.empty())
            noteSaved();
    } else if (const auto *rebuilt = std::get_if<act::Rebuild>(&action)) {
        rebuild(rebuilt->server);
    } else if (const auto *wiped = std::get_if<act::Wipe>(&action)) {
        wipe(wiped->server);
    }
}

std::vector<Log> TraceFold::mayBeOnDisk(NodeId server) const
{
    const Disk &disk = m_onDisk[server.value];
    if (m_servers[server.value].disk)
        return disk.cached;
    std::vector<Log> logs{m_servers[server.value].log};
    logs.insert(logs.end(), disk.saved.rbegin(), disk.saved.rend());
    // Two logs end alike only if Log Matching is violated. Then the saved one counts.
    if (m_rules.offAt(server).contains(Rule::SaveFirst) && logs.size() > 1 && logs[0] != logs[1]
        && endsAsTold(logs[1], m_servers[server.value].status))
        std::swap(logs[0], logs[1]);
    logs.insert(logs.end(), disk.beforeSnapshots.begin(), disk.beforeSnapshots.end());
    return logs;
}

/// A change of options may have begun with a save; which it was, a crash will tell.
void TraceFold::noteSaved()
{
    for (const ServerView &server : m_servers)
        if (std::vector<Log> &saved = m_onDisk[server.id.value].saved;
            !(saved.back() == server.log) || saved.back().snapshot() != server.log.snapshot())
            saved.push_back(server.log);
}

/// The log that it is about to restart with is the leader's.
void TraceFold::rebuild(NodeId server)
{
    const ServerView *leader = leaderAmong(m_servers);
    if (!leader || leader->traits.startsAfterAdding)
        return;
    m_servers[server.value].log = leader->log;
    noteSnapshot(server, leader->log);
    m_onDisk[server.value] = {{leader->log}, {}, {}, {leader->log}, {leader->log}};
}

void TraceFold::wipe(NodeId server)
{
    if (m_servers[server.value].up)
        return;
    m_servers[server.value].log = {};
    m_servers[server.value].status = {};
    m_onDisk[server.value] = {{Log()}, {}, {}, {Log()}, {Log()}};
    (void)readMembers(m_servers, m_voters);
}

void TraceFold::commitServer(const Event &event)
{
    ServerView &server = m_servers[event.node.value];
    const Status &now = *event.status;
    const auto *receive = std::get_if<what::Receive>(&event.body);
    const bool fromLeader = receive && isOfLeader(*receive->message)
                            && receive->message->term == now.currentTerm
                            && now.role == Role::Follower;
    if (fromLeader)
        server.leader = receive->message->from;
    else if (now.role == Role::Leader)
        server.leader = server.id;
    else if (now.role != server.status.role || now.currentTerm != server.status.currentTerm)
        server.leader.reset();
    std::visit(Overload{[&](const what::Crash &) {
                            server.up = server.paused = false;
                            server.downSince = event.at;
                            server.leader.reset();
                        },
                        [&](const what::Restart &) { server.up = true; },
                        [&](const what::Pause &) { server.paused = true; },
                        [&](const what::Resume &) { server.paused = false; }, [](const auto &) {}},
               event.body);
    server.status = now;
    Disk &disk = m_onDisk[event.node.value];
    const bool hasOtherSnapshot = m_log && m_log->snapshot() != server.log.snapshot();
    // Such a server saves at its own timers, and a trace does not show all of them.
    const bool losesEntries =
        hasOtherSnapshot || (m_log && !m_log->mayHold(server.log.lastIndex(), server.log.hash()));
    if (m_rules.offAt(server.id).contains(Rule::SaveFirst) && !server.disk
        && (losesEntries || std::holds_alternative<what::Timeout>(event.body)))
        disk.saved.push_back(server.log);
    if (hasOtherSnapshot) {
        noteSnapshot(server.id, *m_log);
        constexpr std::size_t kMostLogs = 16;
        disk.beforeSnapshots.push_front(server.log);
        disk.beforeSnapshots.resize(std::min(disk.beforeSnapshots.size(), kMostLogs));
    }
    const bool hadMembers = server.log.members().has_value();
    if (m_log)
        server.log = *std::move(m_log);
    server.status.mirror(server.log);
    if (hadMembers || server.log.members())
        (void)readMembers(m_servers, m_voters);
    if (const what::OfDisk *ofDisk = diskEventIn(event.body))
        commitDisk(event, ofDisk->disk);
    else if (!server.disk
             && (std::holds_alternative<what::Persisted>(event.body)
                 || std::holds_alternative<what::Restart>(event.body)))
        disk = {{server.log}, {}};
}

void TraceFold::commitDisk(const Event &event, const DiskRef &after)
{
    ServerView &server = m_servers[event.node.value];
    Disk &disk = m_onDisk[event.node.value];
    if (!server.disk)
        disk.cached = disk.flushed = mayBeOnDisk(event.node);
    if (std::holds_alternative<what::SaveBegin>(event.body))
        disk.saving = server.log;
    else if (const auto *end = std::get_if<what::SaveEnd>(&event.body))
        disk.cached = {end->isAtOnce ? server.log : disk.saving};
    else if (std::holds_alternative<what::PowerFailure>(event.body))
        disk.cached = disk.flushed;
    else if (std::holds_alternative<what::Damage>(event.body))
        disk.cached.insert(disk.cached.begin(), server.log);
    if (!after || after->nextFlush.isNever())
        disk.flushed = disk.cached;
    if (server.disk && !after)
        disk.saved.assign(disk.cached.rbegin(), disk.cached.rend());
    server.disk = after;
}

void TraceFold::commitClient(const Event &event)
{
    const std::size_t place = event.node.clientPlace();
    ClientView &client = m_clients[place];
    ClientStatus &status = client.status;
    const auto receive = [&](const what::Receive &received) {
        const auto *reply = std::get_if<ClientReply>(&received.message->body);
        if (!reply || !m_open[place] || reply->op != m_open[place]->op
            || reply->outcome != Outcome::Redirect || received.message->from != status.server
            || m_pausing[place])
            return;
        status.redirectedFrom = received.message->from;
        const bool knows = reply->leader && *reply->leader != status.server;
        if (knows)
            status.server = *reply->leader;
        m_pausing[place] = !knows;
        m_mayAsk[place] = true;
    };
    const auto finish = [&](const what::Return &answer) {
        status.open = status.unknown = false;
        ++status.answered;
        status.lastOutcome = answer.outcome;
        m_lastAnswers[place] = std::make_shared<const what::Return>(answer);
        status.lastIndex =
            answer.command ? committedAt(*answer.command, answer.value) : std::nullopt;
        m_open[place].reset();
        client.command.clear();
        m_pausing[place] = false;
    };
    std::visit(Overload{[&](const what::Invoke &invoke) {
                            m_open[place] = invoke.command;
                            client.command = invoke.command->text;
                            status.op = invoke.command->op;
                            status.open = true;
                            status.redirectedFrom.reset();
                            m_mayAsk[place] = true;
                        },
                        [&](const what::Send &send) {
                            // Asked anew without being told to: no answer came in time.
                            status.unknown = status.unknown || !m_mayAsk[place];
                            if (!m_mayAsk[place] || m_pausing[place]
                                || send.message->to != status.server)
                                status.redirectedFrom.reset();
                            status.server = send.message->to;
                            m_mayAsk[place] = false;
                            m_pausing[place] = false;
                        },
                        receive, finish, [](const auto &) {}},
               event.body);
}

} // namespace flotilla
