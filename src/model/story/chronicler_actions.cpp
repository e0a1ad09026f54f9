#include "model/story/chronicler.h"

#include <algorithm>

namespace flotilla {

namespace {

template <typename... Acts>
bool isOneOf(const Action &action)
{
    return (std::holds_alternative<Acts>(action) || ...);
}

/// Returns the kind of fact::GenericAction for `action`. Returns nullopt if the action needs no
/// such fact. A crash, for example, is described by a fact::Health instead.
std::optional<fact::GenericAction::Kind> kindOfAction(const Action &action)
{
    using Kind = fact::GenericAction::Kind;
    using namespace act;
    if (const auto *set = std::get_if<Set>(&action); set && !set->change.rulesOff.empty())
        return Kind::DisablesRule;
    if (isOneOf<Set, Advance, Timers, Reseed, Settle>(action))
        return Kind::Timers;
    if (isOneOf<Drop>(action))
        return Kind::Drop;
    if (isOneOf<Net, NetLink, Duplicate, Delay, Inject, Heartbeat, act::Persist, Compact, Reconfig,
                Learner, Disk, Wipe>(action))
        return Kind::Other;
    return std::nullopt;
}

fact::GenericAction::MessageContent messageContentOf(const Message &message)
{
    using MessageContent = fact::GenericAction::MessageContent;
    if (isHeartbeat(message))
        return MessageContent::Heartbeats;
    if (std::holds_alternative<AppendEntries>(message.body))
        return MessageContent::Entries;
    if (const auto *vote = std::get_if<RequestVoteReply>(&message.body);
        vote && vote->voteGranted && !vote->preVote)
        return MessageContent::Votes;
    return std::holds_alternative<ClientReply>(message.body) ? MessageContent::Answers
                                                             : MessageContent::Mixed;
}

/// True if `action` has as many options as `text`, from which it was read. The reader of a trace
/// skips an option that it does not understand.
bool hasAllOptionsOf(std::string_view text, const Action &action, const Names &names)
{
    return std::ranges::count(actionText(action, names), '=') == std::ranges::count(text, '=');
}

} // namespace

bool Chronicler::isAutopilotAction() const
{
    return m_turn.isAction && m_nextActionAuthor == Author::Autopilot;
}

void Chronicler::handleAction(const what::Act &event)
{
    m_turn.hasSameTimeAsLastAction = std::exchange(m_lastActionAt, m_now) == m_now;
    m_lastAction = event.action;
    m_turn.isAction = true;
    if (const auto *submit = std::get_if<act::Submit>(m_lastAction.get());
        submit && submit->client.isClient())
        ++m_clients.at(submit->client.clientPlace()).queuedCommands;
    if (!m_lastAction || isCurrentActionOneOf<act::Submit, act::Propose, act::AddClient>())
        return;
    m_turn.mayChangeLeader = true;
    if (const auto *transfer = std::get_if<act::Transfer>(m_lastAction.get())) {
        const Duration timeout =
            hasBuiltInServers() ? optionsOf(transfer->from).electionTimeoutMax : Duration{};
        const Status &leader = m_statuses.at(transfer->from.value);
        add(transfer->from,
            fact::StartedTransfer{transfer->to, timeout, leader.lastLogIndex, leader.lastLogTerm});
    } else if (const auto kind = kindOfAction(*m_lastAction)) {
        add({}, fact::GenericAction{.kind = *kind,
                                    .text = event.text,
                                    .isByUser = m_nextActionAuthor == Author::User,
                                    .requestedVoters = requestedVoters()});
        if (const auto *delay = std::get_if<act::Delay>(m_lastAction.get()))
            countDelayedMessages(delay->match);
    }
}

/// Returns the voters that the current action asks for, if it is a reconfiguration or promotes a
/// learner. Otherwise returns an empty set.
NodeSet Chronicler::requestedVoters() const
{
    NodeSet voters;
    if (const auto *reconfig = std::get_if<act::Reconfig>(m_lastAction.get()))
        for (const NodeId id : reconfig->voters)
            voters.insert(id);
    if (const auto *learner = std::get_if<act::Learner>(m_lastAction.get());
        learner && learner->how == act::Learner::How::Promote)
        voters = latestQuorum().voters | only(learner->server);
    return voters;
}

void Chronicler::countAffectedMessage(const Message &message)
{
    auto *acted = findInTurn<fact::GenericAction>();
    if (acted == nullptr)
        return;
    const bool isFirst = acted->messageCount++ == 0;
    acted->sender = isFirst || acted->sender == message.from ? message.from : NodeId{};
    acted->messageContent = isFirst || acted->messageContent == messageContentOf(message)
                                ? messageContentOf(message)
                                : fact::GenericAction::MessageContent::Mixed;
    if (message.from.isServer() && !server(message.from).up && !isHeartbeat(message))
        acted->isSenderDown = true;
    if (std::holds_alternative<ClientRequest>(message.body))
        acted->hasClientRequest = true;
}

void Chronicler::countDelayedMessages(const Match &match)
{
    if (!m_scene.inFlight)
        return;
    std::uint32_t count = 0;
    for (const MessageView &one : m_scene.inFlight())
        if (match.max != count && match.matches(one.id, *one.message, m_scene.names)) {
            countAffectedMessage(*one.message);
            ++count;
        }
}

void Chronicler::handleInjectedMessage(const Message &message)
{
    m_turn.isForged = message.from.isServer();
    if (auto *acted = findInTurn<fact::GenericAction>(); acted && m_turn.isForged)
        acted->kind = fact::GenericAction::Kind::Forgery;
    if (auto *sent = findInTurn<fact::SentCommand>()) // An external client has sent the message.
        sent->to = message.to;
}

/// True if `acted` counts as part of the crash in the last step, and so needs no caption. The
/// action must drop, delay or duplicate only messages from the crashed server. It must also come from a
/// lesson, or have the form of the GUI's own drop. The GUI adds that drop when the user crashes a
/// leader right after giving it a command.
bool Chronicler::isPartOfCrash(const fact::GenericAction &acted) const
{
    const StoryMemory::LastStep &lastStep = memory().lastStep;
    const StoryFact crash{{}, m_now, {}, {}, fact::Health{fact::Health::Change::Crash}};
    if (lastStep.groupKey != crash.groupKey() || !acted.sender.isServer()
        || lastStep.actors != only(acted.sender))
        return false;
    return m_nextActionAuthor == Author::Lesson
           || acted.text.starts_with("drop from=" + server(acted.sender).name
                                     + " type=AppendEntries id=");
}

/// True if the action `acted` gets a caption. The user's own actions normally get one, unless
/// another fact describes their effect. Other actions are filtered more strictly, to hide those
/// that have little to show, such as dropping a heartbeat.
bool Chronicler::isWorthAStep(const fact::GenericAction &acted) const
{
    const StoryMemory::LastStep &lastStep = memory().lastStep;
    if (isPartOfCrash(acted)
        || (isCurrentActionOneOf<act::Drop, act::Duplicate, act::Delay>()
            && acted.messageCount == 0))
        return false;
    if (isCurrentActionOneOf<act::Compact, act::Reconfig, act::Learner>() && m_turnFacts.size() > 1)
        return false; // Another fact describes the effect.
    if (isCurrentActionOneOf<act::Inject>())
        return acted.kind == fact::GenericAction::Kind::Forgery;
    if (acted.dropsAllOfSender() && lastStep.at == m_now && lastStep.isCrashOf(acted.sender))
        return true; // It joins the step of the crash.
    if (acted.isByUser || (isCurrentActionOneOf<act::Drop>() && acted.hasClientRequest)
        || (isCurrentActionOneOf<act::Drop>() && acted.isSenderDown
            && m_nextActionAuthor != Author::Lesson))
        return true;
    const bool areHeartbeats =
        acted.messageContent == fact::GenericAction::MessageContent::Heartbeats;
    if (isCurrentActionOneOf<act::Drop, act::Duplicate>() && areHeartbeats)
        return false;
    // No later caption would explain a late or repeated message, as one does for a dropped message.
    if (isCurrentActionOneOf<act::Duplicate, act::Delay>())
        return !m_turn.hasSameTimeAsLastAction
               || (!areHeartbeats && m_nextActionAuthor != Author::Lesson);
    if (isCurrentActionOneOf<act::Drop>())
        return !m_turn.hasSameTimeAsLastAction
               || StoryFact{0, m_now, {}, {}, acted}.groupKey() == lastStep.groupKey;
    if (const auto *net = std::get_if<act::Net>(m_lastAction.get()); net && !net->change.loss)
        return net->manual != m_beforeAction.links.isManual() || m_now > Instant{};
    return !isCurrentActionOneOf<act::Heartbeat, act::Compact, act::Reseed>();
}

void Chronicler::finishActionFacts()
{
    if (auto *acted = findInTurn<fact::GenericAction>()) {
        SettingsEffect effect = m_beforeAction.effectOf(*m_lastAction, m_scene.names);
        if ((effect.changesNothing || !effect.shorterText.empty())
            && !hasAllOptionsOf(acted->text, *m_lastAction, m_scene.names))
            effect = {};
        acted->textWithoutUnchangedOptions = std::move(effect.shorterText);
        acted->keepsSettings = effect.changesNothing;
        acted->releasedServers =
            allServers().where([this](NodeId id) { return isReleasedByAction(id); });
    }
    for (StoryFact &one : m_turnFacts)
        if (const auto *acted = one.as<fact::GenericAction>(); acted && !isWorthAStep(*acted))
            one.stepRole = StoryFact::StepRole::Uncaptioned;
    if (isCurrentActionOneOf<act::SetLink, act::Isolate, act::Heal, act::Partition>())
        recordLinkChanges();
    if (m_turn.mayChangeLeader)
        m_beforeAction.assign(m_scene.links, m_scene.options, m_scene.servers);
}

} // namespace flotilla
