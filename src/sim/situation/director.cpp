#include "sim/situation/director.h"

#include "core/invariant.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

constexpr Duration kTravelTime = Duration::millis(10);
/// How long the run advances to deliver a message. It is a little longer than kTravelTime, because
/// the engine stops before the events that are due exactly at the end time.
constexpr Duration kDeliveryStepTime = Duration::millis(11);
constexpr Duration kHoldDuration = Duration::seconds(3600);

bool isAck(const Message &message)
{
    const auto *reply = std::get_if<AppendEntriesReply>(&message.body);
    return reply && reply->success;
}

} // namespace

Director::Director(const RunSetup &setup) : m_engine(setup)
{
    (void)m_engine.start(); // The reference simulation has no files or sockets that could fail.
    TraitsChange traits;
    traits.delay = {kTravelTime, kTravelTime};
    perform(act::Net{false, traits});
}

std::uint32_t Director::termOf(NodeId id) const
{
    return static_cast<std::uint32_t>((*this)[id].status.currentTerm.value);
}

bool Director::leads(NodeId id) const
{
    return (*this)[id].leads();
}

void Director::startPage(const std::string &text)
{
    addLine("\nsay " + quoted(text));
}

void Director::perform(const Action &action)
{
    const bool isDone = m_engine.act(action).ok();
    FLOTILLA_INVARIANT(isDone, "the engine can do what the search has found");
    addLine(actionText(action, m_engine.names()));
}

void Director::reboot(NodeId server)
{
    perform(act::Crash{server});
    runOneMessageDelay();
    perform(act::Restart{{server}});
}

/// Turns `leader` into a follower, normally by a reboot. But a reboot would drop the messages in
/// flight to the leader. If there are any, the function briefly enables checkQuorum and advances
/// the leader's clock, so that the leader steps down by itself.
void Director::stepDown(NodeId leader)
{
    if (std::ranges::none_of(m_engine.inFlight(), [leader](const MessageView &one) {
            return one.message->to == leader;
        }))
        return reboot(leader);
    act::Set set{{leader}, {}};
    set.change.checkQuorum = true;
    perform(set);
    perform(act::Advance{m_engine.optionsOf(leader).electionTimeoutMax, {leader}});
    set.change.checkQuorum = false;
    perform(set);
}

void Director::startElection(NodeId candidate, std::uint32_t term,
                             const ElectionMessageRouting &routing)
{
    while (termOf(candidate) < term) {
        if (leads(candidate))
            stepDown(candidate);
        routeNewMessages({});
        perform(act::Timeout{candidate});
    }
    routeNewMessages(
        [&](const Message &message) { return routing.requestRecipients.contains(message.to); },
        [&](const Message &message) { return routing.heldRequestRecipients.contains(message.to); });
    routeNewMessages([&](const Message &) { return routing.deliversReplies; });
    routeNewMessages(
        [&](const Message &message) { return routing.heartbeatRecipients.contains(message.to); });
    routeNewMessages({});
}

void Director::holdHeartbeats(NodeId leader)
{
    perform(act::Heartbeat{leader});
    routeNewMessages({}, [](const Message &) { return true; });
}

void Director::deliverHeldRequest(NodeId from, NodeId to, bool deliversReply)
{
    deliverMatching(
        [&](const Message &message) { return message.from == from && message.to == to; });
    routeNewMessages([&](const Message &) { return deliversReply; });
}

void Director::depose(NodeId leader, NodeId by)
{
    perform(act::Heartbeat{leader});
    routeNewMessages([by](const Message &message) { return message.to == by; });
    routeNewMessages([](const Message &) { return true; });
}

/// A leader sends entries from nextIndex on, so this function sets maxEntries to control where an
/// AppendEntries ends.
void Director::replicate(NodeId leader, PerServer<std::uint32_t> upTo, AckHandling acks)
{
    const std::vector<NodeId> followers = idsOf((*this)[leader].status.peers);
    const auto previous = [&](NodeId id) {
        return (*this)[leader].status.nextIndex[id.value].previous();
    };
    const auto agreesAt = [&](NodeId id, Index index) {
        return (*this)[id].log.termAt(index) == (*this)[leader].log.termAt(index);
    };
    const std::uint32_t last = (*this)[leader].log.lastIndex().value;
    const auto endWith = [&](NodeId id, std::uint32_t most) {
        return std::min(previous(id).value + most, last);
    };
    while (leads(leader)) {
        // The followers that receive the AppendEntries of this round. The loop below adds the
        // followers that will reject it. Followers from `accepting` are added later, if the message
        // ends at the right index for them.
        NodeSet reached;
        std::vector<NodeId> accepting;
        for (const NodeId id : followers) {
            const Index next{endWith(id, 1)};
            if (upTo[id] == 0)
                continue;
            if (!agreesAt(id, previous(id)))
                reached.insert(id);
            else if (upTo[id] >= next.value || agreesAt(id, next))
                accepting.push_back(id);
        }
        if (reached.empty() && accepting.empty())
            return;
        std::uint32_t most = m_engine.optionsOf(leader).maxEntries;
        const auto fits = [&](NodeId id) {
            return endWith(id, most) == std::max(upTo[id], endWith(id, 1));
        };
        if (!accepting.empty() && std::none_of(accepting.begin(), accepting.end(), fits)) {
            const NodeId id = accepting.front();
            most =
                upTo[id] == last ? last : std::max(upTo[id], endWith(id, 1)) - previous(id).value;
            act::Set set{{leader}, {}};
            set.change.maxEntries = most;
            perform(set);
        }
        for (const NodeId id : accepting)
            if (fits(id)) {
                reached.insert(id);
                upTo[id] = 0;
            }
        perform(act::Heartbeat{leader});
        routeNewMessages([&](const Message &message) { return reached.contains(message.to); });
        routeNewMessages(
            [&](const Message &message) {
                return !isAck(message) || acks == AckHandling::Delivered;
            },
            [&](const Message &) { return acks == AckHandling::Held; });
    }
}

void Director::deliverHeldAcks(NodeId leader, std::uint32_t index)
{
    deliverMatching([&](const Message &message) {
        return message.to == leader && isAck(message)
               && std::get<AppendEntriesReply>(message.body).matchIndex.value == index;
    });
}

void Director::dropHeldMessages()
{
    m_heldMessageIds.clear();
    routeNewMessages({});
}

void Director::routeNewMessages(const MessageFilter &shouldDeliver, const MessageFilter &shouldHold)
{
    std::vector<MessageView> dropped;
    std::vector<MessageView> delayed;
    bool anyArrives = false;
    for (const MessageView &sent : m_engine.inFlight()) {
        if (std::ranges::contains(m_heldMessageIds, sent.id))
            continue;
        if (shouldDeliver && shouldDeliver(*sent.message))
            anyArrives = true;
        else
            (shouldHold && shouldHold(*sent.message) ? delayed : dropped).push_back(sent);
    }
    if (!dropped.empty())
        perform(act::Drop{selectorFor(dropped)});
    if (!delayed.empty())
        perform(act::Delay{selectorFor(delayed), kHoldDuration});
    for (const MessageView &sent : delayed)
        m_heldMessageIds.push_back(sent.id);
    if (anyArrives)
        runOneMessageDelay();
}

void Director::deliverMatching(const MessageFilter &wanted)
{
    std::vector<MessageView> due = m_engine.inFlight();
    std::erase_if(due, [&](const MessageView &waiting) { return !wanted(*waiting.message); });
    if (!due.empty())
        perform(act::Deliver{selectorFor(due)});
}

void Director::runOneMessageDelay()
{
    (void)m_engine.run(m_engine.now() + kDeliveryStepTime);
    addLine("run " + durationText(kDeliveryStepTime));
}

Match Director::selectorFor(const std::vector<MessageView> &wanted) const
{
    Match byIds;
    NodeSet senders;
    NodeSet receivers;
    for (const MessageView &one : wanted) {
        byIds.ids.push_back(one.id);
        senders.insert(one.message->from);
        receivers.insert(one.message->to);
    }
    Match byNames;
    byNames.from = idsOf(senders);
    byNames.to = idsOf(receivers);
    const auto matching = std::ranges::count_if(m_engine.inFlight(), [&](const MessageView &one) {
        return byNames.matches(one.id, *one.message, m_engine.names());
    });
    return matching == std::ssize(wanted) ? byNames : byIds;
}

} // namespace flotilla::situation
