#include "mixing/audit.h"

#include "core/key_value.h"
#include "explain/violation_words.h"

#include <algorithm>

namespace flotilla::mixing {

namespace {

bool isMajorityOf(NodeSet some, const Configuration &members)
{
    const auto isMost = [&](NodeSet set) {
        return set.empty() || 2 * (some & set).size() > set.size();
    };
    return isMost(members.voters) && isMost(members.next);
}

/// True if there is a leader, and all running members have applied its whole log.
bool isInSync(const Engine &engine)
{
    const ServerView *leader = leaderAmong(engine.servers());
    return leader != nullptr
           && std::all_of(engine.servers().begin(), engine.servers().end(),
                          [&](const ServerView &server) {
                              return !server.up || !leader->members.members().contains(server.id)
                                     || server.status.lastApplied == leader->log.lastIndex();
                          });
}

/// Returns a leader that commits a new entry within a second, or nullptr.
const ServerView *workingLeader(Engine &engine)
{
    const ServerView *leader = leaderAmong(engine.servers());
    const auto entry = leader != nullptr ? engine.act(act::Propose{leader->id, "probe"}) : Error{};
    (void)engine.run(engine.now() + Duration::seconds(1));
    const bool works = entry && leader->status.role == Role::Leader
                       && leader->status.currentTerm == entry->term
                       && leader->status.commitIndex >= entry->index;
    return works ? leader : nullptr;
}

bool reaches(const Engine &engine, NodeId from, NodeId to)
{
    const LinkTable &links = engine.links();
    return !links.isManual() && links.isUp(from, to) && links.traits(from, to).loss == 0;
}

} // namespace

std::string stallOfClients(const PureEngine &run, int &awaited)
{
    PureEngine engine(run.checkpoint());
    (void)engine.start();
    (void)engine.run(engine.now() + Duration::seconds(1));
    const ServerView *leader = workingLeader(engine);
    if (leader == nullptr)
        return {};
    const Term term = leader->status.currentTerm;
    std::map<NodeId, std::uint64_t> waiting; // with their answers so far
    for (const ClientView &client : engine.clients())
        if (engine.clientOptionsOf(client.id).asksEveryServer()
            && reaches(engine, client.id, leader->id) && reaches(engine, leader->id, client.id)
            && engine.act(
                act::Submit{client.id, client.id.value % 2 == 0 ? "get x" : "put x 1", {}}))
            waiting[client.id] = client.status.answered;
    awaited += static_cast<int>(waiting.size());
    const Instant end = engine.now() + Duration::seconds(15);
    while (!waiting.empty() && engine.now() < end) {
        if (workingLeader(engine) != leader || leader->status.currentTerm != term)
            return {};
        std::erase_if(waiting, [&](const auto &client) {
            return engine.clients()[client.first.value - NodeId::kFirstClient].status.answered
                   > client.second;
        });
    }
    return waiting.empty() ? ""
                           : engine.names().of(waiting.begin()->first)
                                 + " gets no answer in 15 s, although it reaches " + leader->name;
}

void Audit::report(const std::string &fault)
{
    if (m_fault.empty())
        m_fault = fault + " at " + std::to_string(m_engine->now().micros) + "us";
}

void Audit::take(const Event &event, const Names &names)
{
    if (m_engine == nullptr || !event.node.isServer())
        return;
    if (std::holds_alternative<what::BecomeLeader>(event.body))
        checkLeases(event);
    if (const auto *propose = std::get_if<what::Propose>(&event.body))
        checkChange(event, *propose);
    if (const auto *receive = std::get_if<what::Receive>(&event.body))
        received(event, *receive);
    if (const auto *send = std::get_if<what::Send>(&event.body)) {
        m_lastId = send->id;
        checkAnswer(event, *send->message, names);
    }
}

void Audit::checkLeases(const Event &event)
{
    for (const ServerView &other : m_engine->servers())
        if (other.id != event.node && !other.lease.due.isNever() && other.lease.due > event.at
            && other.status.currentTerm < event.status->currentTerm)
            report("a leader is elected within the lease of " + other.name);
}

void Audit::checkChange(const Event &event, const what::Propose &propose)
{
    const Entry &entry = propose.entry;
    if (entry.fromClient())
        m_reads.erase({event.node, entry.command->client, entry.command->op});
    const auto now = entry.configuration();
    const Log &log = m_engine->server(event.node).log;
    const auto earlier = log.membersAt(propose.index.previous());
    const Configuration before =
        earlier ? earlier->configuration : Configuration{m_engine->setup().voters};
    if (now && !before.isJoint()
        && ((now->voters - before.voters) | (before.voters - now->voters)).size() > 1)
        report("one entry changes several voters");
}

void Audit::received(const Event &event, const what::Receive &receive)
{
    const Message &message = *receive.message;
    const auto *request = std::get_if<ClientRequest>(&message.body);
    if (request != nullptr) {
        const ReadKey key{event.node, request->command->client, request->command->op};
        NodeSet self;
        self.insert(event.node);
        if (receive.verdict == Verdict::Plain) // a write is taken out again when it is proposed
            m_reads.try_emplace(key, Read{event.status->currentTerm,
                                          m_engine->server(event.node).members, m_lastId, self});
        else
            m_reads.erase(key);
    }
    if (isOfLeader(message) && message.term == event.status->currentTerm)
        for (auto &[key, read] : m_reads)
            if (read.term == message.term && receive.id > read.lastId)
                read.followers.insert(event.node);
}

void Audit::checkAnswer(const Event &event, const Message &message, const Names &names)
{
    const auto *reply = std::get_if<ClientReply>(&message.body);
    if (reply == nullptr || reply->outcome != Outcome::Ok)
        return;
    const auto read = m_reads.extract({event.node, names.of(message.to), reply->op});
    const ServerView &leader = m_engine->server(event.node);
    if (read && read.mapped().term == event.status->currentTerm
        && read.mapped().members == leader.members
        && m_engine->optionsOf(event.node).read != ReadBy::Lease
        && !isMajorityOf(read.mapped().followers, leader.members))
        report("a read is answered that no majority has confirmed, by " + leader.name);
}

std::string stallAfterRepair(const PureEngine &run)
{
    PureEngine engine(run.checkpoint());
    (void)engine.start();
    OptionsChange options; // the others stay as they are
    options.electionTimeout = {Duration::millis(150), Duration::millis(300)};
    options.persist = Persist::Implicit;
    options.noop = options.preVote = options.checkQuorum = true;
    const TraitsChange network{{{Duration::millis(5), Duration::millis(15)}}, 0, 0, 0, false};
    for (const Action &action :
         {Action(act::Set{{}, options}), Action(act::Net{false, network}), Action(act::Heal{}),
          Action(act::Restart{}), Action(act::Disk{{}, DiskOptionsChange::to({})})})
        (void)engine.act(action);
    for (const NodeId id : engine.names().serverIds())
        (void)engine.act(act::Resume{id});
    const Instant end = engine.now() + Duration::seconds(30);
    while (engine.now() < end && engine.violations().empty()) {
        (void)engine.run(engine.now() + Duration::millis(200));
        if (isInSync(engine))
            return {};
        const ServerView *leader = leaderAmong(engine.servers());
        if (leader != nullptr && leader->log.lastTerm() != leader->status.currentTerm)
            (void)engine.act(act::Propose{leader->id, "after noop=off"});
    }
    if (!engine.violations().empty())
        return "after the repair: " + violationSentence(engine.violations().front());
    std::string state = "the members are not in sync 30 s after the repair:";
    for (const ServerView &server : engine.servers())
        state += " " + server.name + " " + roleName(server.status.role) + " "
                 + std::to_string(server.status.lastApplied.value) + "/"
                 + std::to_string(server.log.lastIndex().value);
    return state;
}

} // namespace flotilla::mixing
