#include "core/key_value.h"
#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

/// True if some client waits for an answer from a server that can give it. That server must be
/// running, and the client's messages must reach it. It must also be the working leader, unless the
/// servers forward requests to their leader.
bool Chronicler::hasOpenCommand() const
{
    return std::ranges::any_of(m_scene.clients, [this](const ClientView &client) {
        const NodeId asked = client.status.server;
        return client.status.open && (asked == workingLeader() || traits().forwardsRequests)
               && obstacleBetween(client.id, asked) == fact::SentCommand::Obstacle::None;
    });
}

bool Chronicler::isLongCommandSeries(std::size_t commands) const
{
    for (const TrackedClient &client : m_clients)
        commands += client.queuedCommands;
    return commands > StoryMemory::kMostFullyCaptionedCommands || memory().isInLongSeries
           || memory().isAutopilotCommand || m_nextActionAuthor == Author::Lesson;
}

fact::SentCommand::Obstacle Chronicler::obstacleBetween(NodeId client, NodeId to) const
{
    using Obstacle = fact::SentCommand::Obstacle;
    if (to.value >= m_scene.servers.size())
        return Obstacle::None;
    if (!server(to).up)
        return Obstacle::Down;
    if (!carriesMessages(m_scene.links, client, to))
        return Obstacle::Cut;
    return server(to).paused ? Obstacle::Paused : Obstacle::None;
}

void Chronicler::handleClientEvent(const Event &event)
{
    using Cause = fact::SentCommand::Cause;
    const NodeId id = event.node;
    TrackedClient &known = m_clients.at(id.clientPlace());
    if (const auto *invoke = std::get_if<what::Invoke>(&event.body)) {
        known.commandSentAt = m_now;
        known.queuedCommands -= std::min<std::size_t>(known.queuedCommands, 1);
        add(id,
            fact::SentCommand{.command = fact::Excerpt::ofCommand(invoke->command),
                              .to = m_scene.clients[id.clientPlace()].status.server,
                              .cause = findInTurn<fact::Answered>() ? Cause::Queued : Cause::New,
                              .isAutopilotCommand = isAutopilotAction()});
    } else if (const auto *send = std::get_if<what::Send>(&event.body)) {
        handleSentRequest(*send->message);
    } else if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        recordAnswerToClient(id, *answer);
    } else if (const auto *received = std::get_if<what::Receive>(&event.body)) {
        const auto *reply = std::get_if<ClientReply>(&received->message->body);
        if (reply && reply->outcome == Outcome::Redirect
            && received->message->from == known.lastAskedServer
            && reply->op == m_scene.clients[id.clientPlace()].status.op) {
            m_turn.redirectTarget = reply->leader.value_or(NodeId{});
            known.isPausingAfterRedirect = true; // handleSentRequest() resets the flag.
        }
    }
}

/// Handles a request that a client sends. Following a redirect adds no fact, because the server's
/// fact::Redirected covers it.
void Chronicler::handleSentRequest(const Message &message)
{
    using Cause = fact::SentCommand::Cause;
    const auto *request = std::get_if<ClientRequest>(&message.body);
    TrackedClient &known = m_clients.at(message.from.clientPlace());
    const NodeId before = std::exchange(known.lastAskedServer, message.to);
    const bool hasPaused = std::exchange(known.isPausingAfterRedirect, false);
    const NodeId named = std::exchange(m_turn.redirectTarget, {});
    if (auto *sent = findInTurn<fact::SentCommand>();
        sent && m_turnFacts.back().who == message.from) {
        sent->to = message.to;
        return;
    }
    if (request == nullptr || !request->command || named == message.to)
        return;
    fact::SentCommand sent{fact::Excerpt::ofCommand(request->command), message.to,
                           hasPaused ? Cause::NoLeader : Cause::AnswerTimeout,
                           obstacleBetween(message.from, message.to), before};
    if (named.isServer()) {
        sent.cause = Cause::NamedLeaderTried;
        sent.triedServer = named;
        const std::vector<ClientTimeouts> &timeouts = memory().clientTimeouts;
        const std::size_t place = message.from.clientPlace();
        sent.hasTimedOutTwice = place < timeouts.size() && timeouts[place].twice.contains(named);
    }
    recordClientRetry(message.from, request->command->op, std::move(sent));
}

/// Records that `client` retries its command with the serial number `op`. While there is a working
/// leader, up to three retries get captions, since the next server may well answer. So does the
/// first ignored redirect, unless a summary has begun. Without a working leader, at most one retry
/// gets a caption. Further retries may be summarised. The count restarts with each command, and
/// after a change such as a fault or a new leader.
void Chronicler::recordClientRetry(NodeId client, std::uint64_t op, fact::SentCommand sent)
{
    using Cause = fact::FailedRetries::Cause;
    constexpr std::uint32_t kMostCaptionedRetries = 3;
    // A retry needs no caption of its own if the last reply named no leader and nothing keeps the
    // retry from reaching its server.
    const bool isExplainedByRedirect = sent.cause == fact::SentCommand::Cause::NoLeader
                                       && sent.obstacle == fact::SentCommand::Obstacle::None;
    const ClientRetries &rounds = memory().clients.at(client.clientPlace());
    const bool isLed = workingLeader().isServer();
    const bool lacksMajority = !isLed && prospect() == Prospect::CannotCommit;
    if (isExplainedByRedirect && !lacksMajority) {
        if (rounds.hasSummaryStep) // The summary step counts this try.
            add(client, std::move(sent), false);
        return;
    }
    const bool isFirstIgnoredRedirect = isLed
                                        && sent.cause == fact::SentCommand::Cause::NamedLeaderTried
                                        && !rounds.hasIgnoredRedirect && !rounds.hasSummaryStep;
    if (isFirstIgnoredRedirect
        || (!isExplainedByRedirect
            && rounds.captionedRetries < (isLed ? kMostCaptionedRetries : 1)))
        return add(client, std::move(sent));
    fact::FailedRetries failedRetries =
        lacksMajority ? noMajorityRetries()
                      : fact::FailedRetries{.cause = isLed ? Cause::NoAnswer : Cause::NoLeader,
                                            .reachableServers = runningAmong(m_scene.servers),
                                            .quorum = latestQuorum()};
    failedRetries.command = sent.command;
    const std::vector<std::uint64_t> &committedOps = memory().committedClientOps;
    failedRetries.isCommitted =
        client.clientPlace() < committedOps.size() && committedOps[client.clientPlace()] == op;
    // The caption for TooFewRunning advises a restart, which would not help a paused server or
    // one with a damaged file. So give another cause if there is such a server.
    const auto cannotRestart = [](const ServerView &one) { return one.paused || one.isDamaged(); };
    if (failedRetries.cause == Cause::TooFewRunning
        && std::ranges::any_of(m_scene.servers, cannotRestart))
        failedRetries.cause = Cause::NoMajority;
    if (failedRetries.cause == Cause::NoLeader) {
        fillInUnansweredLeader(failedRetries);
        fillInBlockedFollowers(failedRetries);
    }
    add(client, std::move(sent), false);
    addFailedRetry(client, std::move(failedRetries), rounds.hasSummaryStep);
}

void Chronicler::fillInUnansweredLeader(fact::FailedRetries &failedRetries) const
{
    const ServerView *leader = leaderAmong(m_scene.servers);
    if (leader == nullptr || !canAct(*leader, m_scene.options) || !cannotGetReplies(*leader))
        return;
    const NodeSet voters =
        runningAmong(m_scene.servers) & failedRetries.quorum.members().allVoters();
    const NodeSet timerResetServers =
        acceptingReceiversOf(*leader, m_scene.servers, m_scene.links).where([this](NodeId id) {
            return !seeksVotes(server(id).status.role) && !isRuleOff(id, Rule::HeartbeatReset);
        });
    failedRetries.serverLackingReplies = leader->id;
    failedRetries.heartbeatsPreventElection =
        hasBuiltInServers() && (voters - timerResetServers).empty();
}

/// Names the leader and its blocked followers, if only their saves keep that leader from working.
void Chronicler::fillInBlockedFollowers(fact::FailedRetries &failedRetries) const
{
    const ServerView *leader =
        connectedLeaderAmong(m_scene.servers, m_scene.links, m_scene.options);
    if (leader == nullptr || !canAct(*leader, m_scene.options))
        return;
    const NodeSet voters = reachableSupportersOf(*leader, m_scene.servers, m_scene.links)
                           & quorumOf(*leader, leader->status).members().allVoters();
    failedRetries.slowSavers =
        voters.where([this](NodeId id) { return !canAct(server(id), m_scene.options); });
    if (!failedRetries.slowSavers.empty())
        failedRetries.leader = leader->id;
}

void Chronicler::recordAnswerToClient(NodeId client, const what::Return &answer)
{
    using Kind = fact::Answered::Kind;
    const std::string_view text = answer.command ? answer.command->text : std::string_view();
    const auto call = callIn(text);
    const Instant commandSentAt = m_clients.at(client.clientPlace()).commandSentAt;
    fact::Answered answered{.command = fact::Excerpt::ofCommand(answer.command),
                            .latency = commandSentAt.isNever() ? Duration{} : m_now - commandSentAt,
                            .op = answer.command ? answer.command->op : 0};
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

void Chronicler::handleClientTraffic(const ServerEventContext &change)
{
    if (change.sender().isClient() && change.after.role == Role::Leader && hasBuiltInServers()
        && std::holds_alternative<ClientRequest>(change.received->message->body))
        m_turn.unappendedRequest = change.received->message;
    const auto *send = std::get_if<what::Send>(&change.body);
    const auto *reply = send ? std::get_if<ClientReply>(&send->message->body) : nullptr;
    if (reply == nullptr || !send->message->to.isClient())
        return;
    const NodeId client = send->message->to;
    if (reply->outcome != Outcome::Redirect) {
        m_turn.hasAnsweredRequest =
            m_turn.hasAnsweredRequest
            || (m_turn.unappendedRequest && m_turn.unappendedRequest->from == client);
        return;
    }
    m_turn.unappendedRequest = nullptr;
    const NodeId leader = reply->leader.value_or(NodeId{});
    const ClientRetries &rounds = memory().clients.at(client.clientPlace());
    const fact::Redirected redirected{client, leader, leader.isServer() && !server(leader).leads(),
                                      change.after.role == Role::Leader};
    if (leader.isServer())
        add(change.server.id, redirected,
            !rounds.leadersNamedInRedirects.contains(leader) && !rounds.hasSummaryStep
                && !(memory().isAutopilotCommand && leader == workingLeader()));
    else if (!rounds.gotNoLeaderReply && !rounds.hasSummaryStep)
        add(change.server.id, redirected);
}

/// Handles a request that a leader has neither appended nor redirected. Such a request is a read,
/// or a duplicate of an earlier command. The client's ClientRetries keep the story from reporting
/// it again for each retry.
void Chronicler::recordReadOrDuplicate(const Message &message)
{
    using Method = fact::AcceptedRead::Method;
    const ServerView &leader = server(message.to);
    const CommandPtr &command = std::get<ClientRequest>(message.body).command;
    const auto asker = std::ranges::find(m_scene.clients, message.from, &ClientView::id);
    if (!command || asker == m_scene.clients.end())
        return;
    const ClientRetries &rounds = memory().clients.at(asker->id.clientPlace());
    if (rounds.hasReadOrDuplicateFact || rounds.hasSummaryStep)
        return;
    const auto label = fact::Excerpt::ofCommand(command);
    const auto call = callIn(command->text);
    if (!call || call->kind != Call::Kind::Get
        || earlierIndexOfCommand(leader.log, leader.log.lastIndex(), *command) != Index{})
        return add(leader.id, fact::DuplicateCommand{asker->id, label});
    if (!asker->status.open || asker->status.op != command->op || leader.status.peers.empty())
        return;
    if (!m_turn.hasAnsweredRequest) {
        const bool hasCommitted =
            leader.log.termAt(leader.status.commitIndex) == leader.status.currentTerm;
        return add(leader.id, fact::AcceptedRead{asker->id, label,
                                                 hasCommitted ? Method::AfterHeartbeatRound
                                                              : Method::AfterCommit});
    }
    add(leader.id, fact::AcceptedRead{asker->id, label, Method::AtOnce});
    addBreach(leader.id, {isRuleOff(leader.id, Rule::ReadAfterCommit) ? Rule::ReadAfterCommit
                                                                      : Rule::ConfirmRead});
}

/// Completes the facts about clients in this turn. For the autopilot's commands and within a long
/// series, it usually hides uneventful requests and answers, so that the story shows just the
/// commit.
void Chronicler::finishClientFacts()
{
    bool hasNoObstacle = true;
    for (StoryFact &fact : m_turnFacts)
        if (auto *sent = std::get_if<fact::SentCommand>(&fact.body)) {
            sent->obstacle = obstacleBetween(fact.who, sent->to);
            hasNoObstacle = hasNoObstacle && sent->obstacle == fact::SentCommand::Obstacle::None;
            if (sent->isAutopilotCommand && hasNoObstacle)
                fact.stepRole = StoryFact::StepRole::Uncaptioned;
        }
    auto *answered = findInTurn<fact::Answered>();
    if (answered == nullptr)
        return;
    answered->hasMoreCommands = hasOpenCommand();
    const auto open =
        std::ranges::count_if(m_scene.clients, &ClientStatus::open, &ClientView::status);
    answered->isInLongSeries =
        isLongCommandSeries(memory().consecutiveAnswerCount + 1 + static_cast<std::size_t>(open));
    const bool endsSummaryStep = std::ranges::any_of(m_turnFacts, [this](const StoryFact &one) {
        return one.as<fact::Answered>()
               && memory().clients.at(one.who.clientPlace()).hasSummaryStep;
    });
    if (!hasNoObstacle || endsSummaryStep || answered->result != fact::Answered::Kind::Done)
        return;
    if (memory().isInLongSeries && answered->hasMoreCommands)
        std::erase_if(m_turnFacts, [](const StoryFact &fact) { return fact.who.isClient(); });
    else if (memory().isAutopilotCommand)
        for (StoryFact &fact : m_turnFacts)
            fact.stepRole = fact.who.isClient() ? StoryFact::StepRole::Uncaptioned : fact.stepRole;
}

} // namespace flotilla
