#include "core/key_value.h"
#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

/// A client that waits in vain does not count.
bool Chronicler::hasOpenCommand() const
{
    return std::ranges::any_of(m_scene.clients, [this](const ClientView &client) {
        const NodeId asked = client.status.server;
        return client.status.open && (asked == workingLeader() || traits().forwardsRequests)
               && obstacleOn(client.id, asked) == fact::Sent::Obstacle::None;
    });
}

bool Chronicler::isLongSeries(std::size_t commands) const
{
    for (const KnownClient &client : m_clients)
        commands += client.queued;
    return commands > StoryMemory::kLongestFullSeries || memory().isBusy || memory().isRoutine
           || m_author == Author::Lesson;
}

fact::Sent::Obstacle Chronicler::obstacleOn(NodeId client, NodeId to) const
{
    using Obstacle = fact::Sent::Obstacle;
    if (to.value >= m_scene.servers.size())
        return Obstacle::None;
    if (!server(to).up)
        return Obstacle::Down;
    if (!carriesMessages(m_scene.links, client, to))
        return Obstacle::Cut;
    return server(to).paused ? Obstacle::Paused : Obstacle::None;
}

void Chronicler::takeOfClient(const Event &event)
{
    using Cause = fact::Sent::Cause;
    const NodeId id = event.node;
    KnownClient &known = m_clients.at(id.clientPlace());
    if (const auto *invoke = std::get_if<what::Invoke>(&event.body)) {
        known.opened = m_now;
        known.queued -= std::min<std::size_t>(known.queued, 1);
        add(id, fact::Sent{.command = fact::Excerpt::ofCommand(invoke->command),
                           .to = m_scene.clients[id.clientPlace()].status.server,
                           .cause = pending<fact::Answered>() ? Cause::Queued : Cause::New,
                           .isRoutine = isOfAutopilot()});
    } else if (const auto *send = std::get_if<what::Send>(&event.body)) {
        takeRequest(*send->message);
    } else if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        takeAnswer(id, *answer);
    } else if (const auto *received = std::get_if<what::Receive>(&event.body)) {
        const auto *reply = std::get_if<ClientReply>(&received->message->body);
        if (reply && reply->outcome == Outcome::Redirect && received->message->from == known.asked
            && reply->op == m_scene.clients[id.clientPlace()].status.op) {
            m_turn.namedLeader = reply->leader.value_or(NodeId{});
            known.isPausing = true; // until it sends again
        }
    }
}

/// That a client follows a redirect, or tries the next server after one, is told with the redirect.
void Chronicler::takeRequest(const Message &message)
{
    using Cause = fact::Sent::Cause;
    const auto *request = std::get_if<ClientRequest>(&message.body);
    KnownClient &known = m_clients.at(message.from.clientPlace());
    const NodeId before = std::exchange(known.asked, message.to);
    const bool hasPaused = std::exchange(known.isPausing, false);
    const NodeId named = std::exchange(m_turn.namedLeader, {});
    if (auto *sent = pending<fact::Sent>(); sent && m_facts.back().who == message.from) {
        sent->to = message.to;
        return;
    }
    if (request == nullptr || !request->command || named == message.to)
        return;
    fact::Sent sent{fact::Excerpt::ofCommand(request->command), message.to,
                    hasPaused ? Cause::NoLeader : Cause::Silence,
                    obstacleOn(message.from, message.to), before};
    if (named.isServer()) {
        sent.cause = Cause::AskedBefore;
        sent.other = named;
    }
    const bool isPlain =
        sent.cause == Cause::NoLeader && sent.obstacle == fact::Sent::Obstacle::None;
    takeRetry(message.from, std::move(sent), isPlain);
}

/// With a working leader, the next server may well answer. Without one, all tries are alike.
void Chronicler::takeRetry(NodeId client, fact::Sent sent, bool isPlain)
{
    using Cause = fact::Stalled::Cause;
    constexpr std::uint32_t kMostTold = 3;
    const ClientRounds &rounds = memory().clients.at(client.clientPlace());
    const bool isLed = workingLeader().isServer();
    const bool lacksMajority = !isLed && prospect() == Prospect::CannotCommit;
    if (isPlain && !lacksMajority) {
        if (rounds.isStalled) // It counts as a try of that step.
            add(client, std::move(sent), false);
        return;
    }
    if (!isPlain && rounds.retries < (isLed ? kMostTold : 1))
        return add(client, std::move(sent));
    fact::Stalled stall = lacksMajority
                              ? stallByShortage()
                              : fact::Stalled{.cause = isLed ? Cause::NoAnswer : Cause::NoLeader,
                                              .contacts = runningAmong(m_scene.servers),
                                              .quorum = latestQuorum()};
    stall.command = sent.command;
    // The advice to restart servers would not fit.
    if (stall.cause == Cause::TooFew && std::ranges::any_of(m_scene.servers, &ServerView::paused))
        stall.cause = Cause::NoMajority;
    if (stall.cause == Cause::NoLeader)
        noteUnansweredLeader(stall);
    add(client, std::move(sent), false);
    addRound(client, std::move(stall), rounds.isStalled);
}

void Chronicler::noteUnansweredLeader(fact::Stalled &stall) const
{
    const ServerView *leader = leaderAmong(m_scene.servers);
    if (leader == nullptr || !canAct(*leader, m_scene.options) || !isUnanswered(*leader))
        return;
    const NodeSet voters = runningAmong(m_scene.servers) & stall.quorum.members().allVoters();
    const NodeSet calmed =
        acceptingReceiversOf(*leader, m_scene.servers, m_scene.links).where([this](NodeId id) {
            return !seeksVotes(server(id).status.role) && !isOff(id, Rule::HeartbeatReset);
        });
    stall.unanswered = leader->id;
    stall.preventsElection = showsAll() && (voters - calmed).empty();
}

void Chronicler::takeAnswer(NodeId client, const what::Return &answer)
{
    using Kind = fact::Answered::Kind;
    const std::string_view text = answer.command ? answer.command->text : std::string_view();
    const auto call = callIn(text);
    const Instant opened = m_clients.at(client.clientPlace()).opened;
    fact::Answered answered{.command = fact::Excerpt::ofCommand(answer.command),
                            .took = opened.isNever() ? Duration{} : m_now - opened,
                            .op = answer.command ? answer.command->op : 0};
    if (!opened.isNever())
        m_book.add(AnsweredWait{opened, m_now});
    if (answer.outcome != Outcome::Ok) {
        answered.result = Kind::Unconfirmed;
    } else if (call && call->kind == Call::Kind::Get) {
        answered.result = Kind::Read;
        answered.value = fact::Excerpt::ofValue(answer.value);
    } else if (call && call->kind == Call::Kind::Cas && answer.value == "no") {
        answered.result = Kind::NoEffect;
    }
    add(client, std::move(answered));
}

void Chronicler::takeClientTraffic(const Change &change)
{
    if (change.sender().isClient() && change.is.role == Role::Leader && showsAll()
        && std::holds_alternative<ClientRequest>(change.received->message->body))
        m_turn.request = change.received->message;
    const auto *send = std::get_if<what::Send>(&change.body);
    const auto *reply = send ? std::get_if<ClientReply>(&send->message->body) : nullptr;
    if (reply == nullptr || !send->message->to.isClient())
        return;
    const NodeId client = send->message->to;
    if (reply->outcome != Outcome::Redirect) {
        m_turn.hasAnswered =
            m_turn.hasAnswered || (m_turn.request && m_turn.request->from == client);
        return;
    }
    m_turn.request = nullptr;
    const NodeId leader = reply->leader.value_or(NodeId{});
    const ClientRounds &rounds = memory().clients.at(client.clientPlace());
    const fact::Redirected redirected{client, leader, leader.isServer() && !server(leader).leads(),
                                      change.is.role == Role::Leader};
    if (leader.isServer())
        add(change.server.id, redirected,
            !rounds.namedLeaders.contains(leader) && !rounds.isStalled
                && !(memory().isRoutine && leader == workingLeader()));
    else if (!rounds.wasTurnedAway && !rounds.isStalled)
        add(change.server.id, redirected);
}

/// A leader has neither appended nor refused a request: it is a read, or one that it knows.
void Chronicler::takeUnappended(const Message &message)
{
    using Way = fact::Read::Way;
    const ServerView &leader = server(message.to);
    const CommandPtr &command = std::get<ClientRequest>(message.body).command;
    const auto asker = std::ranges::find(m_scene.clients, message.from, &ClientView::id);
    if (!command || asker == m_scene.clients.end())
        return;
    const ClientRounds &rounds = memory().clients.at(asker->id.clientPlace());
    if (rounds.wasRepeated || rounds.isStalled)
        return;
    const auto label = fact::Excerpt::ofCommand(command);
    const auto call = callIn(command->text);
    if (!call || call->kind != Call::Kind::Get
        || earlierCopyIn(leader.log, leader.log.lastIndex(), *command) != Index{})
        return add(leader.id, fact::Repeated{asker->id, label});
    if (!asker->status.open || asker->status.op != command->op || leader.status.peers.empty())
        return;
    if (!m_turn.hasAnswered) {
        const bool hasCommitted =
            leader.log.termAt(leader.status.commitIndex) == leader.status.currentTerm;
        return add(leader.id,
                   fact::Read{asker->id, label, hasCommitted ? Way::Round : Way::AfterCommit});
    }
    add(leader.id, fact::Read{asker->id, label, Way::AtOnce});
    addBreach(leader.id, {isOff(leader.id, Rule::ReadAfterCommit) ? Rule::ReadAfterCommit
                                                                  : Rule::ConfirmRead});
}

/// Completes the facts of clients. Of the autopilot's commands, and of those in a long series, only
/// the commit is told.
void Chronicler::endTurnOfClient()
{
    bool isSmooth = true;
    for (StoryFact &fact : m_facts)
        if (auto *sent = std::get_if<fact::Sent>(&fact.body)) {
            sent->obstacle = obstacleOn(fact.who, sent->to);
            isSmooth = isSmooth && sent->obstacle == fact::Sent::Obstacle::None;
            if (sent->isRoutine && isSmooth)
                fact.part = StoryFact::Part::Aside;
        }
    auto *answered = pending<fact::Answered>();
    if (answered == nullptr)
        return;
    answered->hasMore = hasOpenCommand();
    const auto open =
        std::ranges::count_if(m_scene.clients, &ClientStatus::open, &ClientView::status);
    answered->isInLongSeries =
        isLongSeries(memory().answersInRow + 1 + static_cast<std::size_t>(open));
    const bool endsStall = std::ranges::any_of(m_facts, [this](const StoryFact &one) {
        return one.as<fact::Answered>() && memory().clients.at(one.who.clientPlace()).isStalled;
    });
    if (!isSmooth || endsStall || answered->result != fact::Answered::Kind::Done)
        return;
    if (memory().isBusy && answered->hasMore)
        std::erase_if(m_facts, [](const StoryFact &fact) { return fact.who.isClient(); });
    else if (memory().isRoutine)
        for (StoryFact &fact : m_facts)
            fact.part = fact.who.isClient() ? StoryFact::Part::Aside : fact.part;
}

} // namespace flotilla
