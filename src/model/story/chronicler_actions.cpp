#include "model/story/chronicler.h"

#include "model/option_text.h"

#include <algorithm>

namespace flotilla {

namespace {

template <typename... Acts>
bool isOneOf(const Action &action)
{
    return (std::holds_alternative<Acts>(action) || ...);
}

/// Returns nothing for an action whose effects are facts.
std::optional<fact::Acted::Kind> kindOfAction(const Action &action)
{
    using Kind = fact::Acted::Kind;
    using namespace act;
    if (const auto *set = std::get_if<Set>(&action); set && !set->change.rulesOff.empty())
        return Kind::Rule;
    if (isOneOf<Set, Advance, Timers, Reseed, Settle>(action))
        return Kind::Timers;
    if (isOneOf<Drop>(action))
        return Kind::Drop;
    if (isOneOf<Net, NetLink, Duplicate, Delay, Inject, Heartbeat, act::Persist, Compact, Reconfig,
                Learner, Disk, Wipe>(action))
        return Kind::Other;
    return std::nullopt;
}

fact::Acted::Cargo cargoOf(const Message &message)
{
    using Cargo = fact::Acted::Cargo;
    if (isHeartbeat(message))
        return Cargo::Heartbeats;
    if (std::holds_alternative<AppendEntries>(message.body))
        return Cargo::Entries;
    if (const auto *vote = std::get_if<RequestVoteReply>(&message.body);
        vote && vote->voteGranted && !vote->preVote)
        return Cargo::Votes;
    return std::holds_alternative<ClientReply>(message.body) ? Cargo::Answers : Cargo::Mixed;
}

/// Removes the options that alter none of these settings. Returns true if it has removed some, and
/// others remain.
template <typename Change, typename Settings>
bool keepWhatChanges(Change &change, const std::vector<Settings> &before)
{
    bool hasRemoved = false;
    bool hasKept = false;
    forEachValue(change, [&](std::string_view name, auto &value) {
        if (!value)
            return;
        Change alone;
        readOption(alone, name, valueText(*value));
        const bool alters =
            name == "invariants" || std::ranges::any_of(before, [&](const Settings &old) {
                Settings changed = old;
                alone.applyTo(changed);
                return changed != old;
            });
        (alters ? hasKept : hasRemoved) = true;
        if (!alters)
            value.reset();
    });
    return hasRemoved && hasKept;
}

} // namespace

bool Chronicler::isOfAutopilot() const
{
    return m_turn.isAction && m_author == Author::Autopilot;
}

void Chronicler::takeAction(const what::Act &event)
{
    m_turn.followsAction = std::exchange(m_actedAt, m_now) == m_now;
    m_action = event.action;
    m_turn.isAction = true;
    if (const auto *submit = std::get_if<act::Submit>(m_action.get());
        submit && submit->client.isClient())
        ++m_clients.at(submit->client.clientPlace()).queued;
    if (!m_action || isActing<act::Submit, act::Propose, act::AddClient>())
        return;
    m_turn.mayChangeLeader = true;
    if (const auto *transfer = std::get_if<act::Transfer>(m_action.get())) {
        const Duration limit =
            showsAll() ? optionsOf(transfer->from).electionTimeoutMax : Duration{};
        add(transfer->from, fact::Handover{transfer->to, limit});
    } else if (const auto kind = kindOfAction(*m_action)) {
        add({}, fact::Acted{.kind = *kind,
                            .text = event.text,
                            .isByHand = m_author == Author::User,
                            .voters = requestedVoters()});
    }
}

/// Returns the voters that the current action asks for, or an empty set if it changes no voters.
NodeSet Chronicler::requestedVoters() const
{
    NodeSet voters;
    if (const auto *reconfig = std::get_if<act::Reconfig>(m_action.get()))
        for (const NodeId id : reconfig->voters)
            voters.insert(id);
    if (const auto *learner = std::get_if<act::Learner>(m_action.get());
        learner && learner->how == act::Learner::How::Promote)
        voters = latestQuorum().voters | only(learner->server);
    return voters;
}

void Chronicler::countForAction(const Message &message)
{
    auto *acted = pending<fact::Acted>();
    if (acted == nullptr)
        return;
    const bool isFirst = acted->messages++ == 0;
    acted->sender = isFirst || acted->sender == message.from ? message.from : NodeId{};
    acted->cargo =
        isFirst || acted->cargo == cargoOf(message) ? cargoOf(message) : fact::Acted::Cargo::Mixed;
    if (message.from.isServer() && !server(message.from).up && !isHeartbeat(message))
        acted->isSenderDown = true;
}

void Chronicler::takeForgery(const Message &message)
{
    m_turn.isForged = message.from.isServer();
    if (auto *acted = pending<fact::Acted>(); acted && m_turn.isForged)
        acted->kind = fact::Acted::Kind::Forgery;
    if (auto *sent = pending<fact::Sent>()) // of an external client
        sent->to = message.to;
}

/// True if a crash takes its server's messages along: in a lesson, and when a click crashes a leader
/// before it has sent a new entry. The window writes that drop with ids and without a receiver.
bool Chronicler::isPartOfCrash(const fact::Acted &acted) const
{
    const StoryMemory::LastStep &step = memory().step;
    const StoryFact crash{{}, m_now, {}, {}, fact::Health{fact::Health::Change::Crash}};
    if (step.deed != crash.deed() || !acted.sender.isServer() || step.doers != only(acted.sender))
        return false;
    return m_author == Author::Lesson
           || acted.text.starts_with("drop from=" + server(acted.sender).name
                                     + " type=AppendEntries id=");
}

/// The user sees each of their own actions. Of a script, those are left out that only arrange the
/// messages of another step.
bool Chronicler::isWorthAStep(const fact::Acted &acted) const
{
    const StoryMemory::LastStep &step = memory().step;
    if (isPartOfCrash(acted))
        return false;
    if (isActing<act::Compact, act::Reconfig, act::Learner>() && m_facts.size() > 1)
        return false; // its effect is told
    if (isActing<act::Inject>())
        return acted.kind == fact::Acted::Kind::Forgery;
    if (acted.isByHand
        || (isActing<act::Drop>() && acted.isSenderDown && m_author != Author::Lesson))
        return true;
    if (isActing<act::Drop, act::Duplicate>()
        && (acted.messages == 0 || acted.cargo == fact::Acted::Cargo::Heartbeats))
        return false;
    if (isActing<act::Drop, act::Duplicate, act::Delay>())
        return !m_turn.followsAction || StoryFact{0, m_now, {}, {}, acted}.deed() == step.deed;
    if (const auto *net = std::get_if<act::Net>(m_action.get()); net && !net->change.loss)
        return net->manual != m_links.isManual() || m_now > Instant{};
    return !isActing<act::Heartbeat, act::Compact, act::Reseed>();
}

std::string Chronicler::changesOfAction() const
{
    const auto textOf = [this](auto action, const auto &before) {
        return keepWhatChanges(action.change, before) ? actionText(action, m_scene.names)
                                                      : std::string();
    };
    if (const auto *set = std::get_if<act::Set>(m_action.get())) {
        std::vector<RaftOptions> named;
        for (const NodeId id : set->servers)
            if (id.value < m_options.size())
                named.push_back(m_options[id.value]);
        return textOf(*set, named.empty() ? m_options : named);
    }
    if (const auto *link = std::get_if<act::NetLink>(m_action.get()))
        return textOf(*link, std::vector{m_links.traits(link->from, link->to),
                                         m_links.traits(link->to, link->from)});
    const auto *net = std::get_if<act::Net>(m_action.get());
    if (net == nullptr)
        return {};
    std::vector<LinkTraits> all;
    const std::vector<NodeId> endpoints = m_scene.names.all();
    for (const NodeId from : endpoints)
        for (const NodeId to : endpoints)
            all.push_back(m_links.traits(from, to));
    return textOf(*net, all);
}

void Chronicler::endTurnOfAction()
{
    if (auto *acted = pending<fact::Acted>())
        acted->changes = changesOfAction();
    for (StoryFact &one : m_facts)
        if (const auto *acted = one.as<fact::Acted>(); acted && !isWorthAStep(*acted))
            one.part = StoryFact::Part::Aside;
    if (isActing<act::SetLink, act::Isolate, act::Heal, act::Partition>())
        compareLinks();
    if (!m_turn.mayChangeLeader)
        return;
    m_links = m_scene.links;
    m_options = m_scene.options;
}

} // namespace flotilla
