#include "picture/diagram/message_history.h"

#include "model/sides.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

std::size_t linkNumber(NodeId from, NodeId to)
{
    return from.value * kEndpoints + to.value;
}

int countIn(const std::vector<std::uint64_t> &sorted, std::uint64_t from, std::uint64_t to)
{
    return static_cast<int>(std::ranges::lower_bound(sorted, to)
                            - std::ranges::lower_bound(sorted, from));
}

} // namespace

void MessageHistory::read(const Timeline &timeline, std::uint64_t from, std::uint64_t to,
                          bool hidesIdle)
{
    if (from != m_from || to < m_to || hidesIdle != m_hidesIdle) {
        *this = {};
        m_from = m_to = from;
        m_hidesIdle = hidesIdle;
    }
    const std::uint64_t first = std::exchange(m_to, to);
    std::vector<Changed> changes(to - first);
    timeline.forEach(first, to,
                     [&](const Moment &moment) { changes[moment.number - first].moment = moment; });
    timeline.forEachStanding(first, to, [&](const Moment &moment, const Standing &standing) {
        changes[moment.number - first].standings.push_back(standing);
    });
    const auto takePassage = [&](const Passage &passage) {
        if (const auto known = m_arrows.find(passage.id); known != m_arrows.end()) {
            known->second.due = passage.due;
        } else {
            changes[passage.sentMoment - first].sent.push_back(passage);
        }
        if (passage.fate != Fate::UnderWay)
            changes[passage.endMoment - first].ended.push_back(passage);
    };
    timeline.forEachPassage(first, to, takePassage,
                            first == m_from ? Timeline::Passages::All
                                            : Timeline::Passages::Changed);
    for (const Changed &changed : changes)
        take(timeline, changed);
}

MessageHistory::Idle MessageHistory::idleIn(std::uint64_t from, std::uint64_t to) const
{
    return {countIn(m_heartbeats, from, to), countIn(m_dropped, from, to)};
}

void MessageHistory::take(const Timeline &timeline, const Changed &changed)
{
    const Moment &moment = changed.moment;
    const bool isFirst = moment.number == m_from;
    const bool isAction = moment.marks.contains(Mark::Act);
    const bool changesLinks = moment.marks.touches(Mark::Cut | Mark::Heal);
    if (changesLinks || isFirst)
        m_sides[moment.number] = partitionOf(timeline.at(moment.number));
    bool hasNews = changesLinks || moment.marks.touches(Mark::Election | Mark::Violation);
    for (const Standing &standing : changed.standings)
        hasNews = takeStanding(moment.number, standing) || hasNews;
    // A client's command is in no message if a cut link drops it within the action.
    if (hasNews || isFirst || (isAction && !m_sides.rbegin()->second.empty()))
        addStep(moment.number, moment.at, true);

    const bool refuses = std::ranges::any_of(
        changed.sent, [](const Passage &passage) { return isRefusal(*passage.message); });
    bool isRoutine = isFirst || (!hasNews && !isAction);
    for (const Passage &passage : changed.ended)
        if (m_arrows.contains(passage.id))
            isRoutine = !takeEnded(passage, hasNews || refuses || isAction) && isRoutine;
    for (const Passage &passage : changed.sent) {
        takeSent(passage, isRoutine);
        if (passage.fate != Fate::UnderWay && passage.endMoment == moment.number)
            takeEnded(passage, false);
    }
}

bool MessageHistory::takeStanding(std::uint64_t moment, const Standing &now)
{
    Standing before = std::exchange(m_latest.at(now.server.value), now);
    const bool commits = now.role == Role::Leader && now.commitIndex > before.commitIndex;
    before.commitIndex = now.commitIndex;
    if (before != now)
        m_standings.at(now.server.value)[moment] = now;
    return commits || before != now;
}

void MessageHistory::takeSent(const Passage &passage, bool isRoutine)
{
    const Message &message = *passage.message;
    Arrow &arrow = m_arrows[passage.id] = {passage};
    if (isOfLeader(message)) {
        const Standing receiver =
            message.to.isServer() ? m_latest.at(message.to.value) : Standing{};
        const bool isInVain = m_hasDropped[linkNumber(message.from, message.to)] || receiver.paused
                              || receiver.blocked;
        arrow.isIdle = isRoutine && (isHeartbeat(message) || isInVain);
    } else if (const auto *reply = std::get_if<AppendEntriesReply>(&message.body)) {
        // A reply does not name its request, and a slow disk delays it beyond the next heartbeat.
        Replies &replies = m_replies[linkNumber(message.to, message.from)];
        const Index stored = replies.stored.value_or(reply->matchIndex);
        arrow.isIdle = replies.owed == 0 && reply->success && reply->matchIndex <= stored;
        replies = {std::max(replies.owed - 1, 0), std::max(stored, reply->matchIndex)};
    }
    arrow.isIdle = arrow.isIdle && m_hidesIdle;
    if (!arrow.isIdle)
        addStep(passage.sentMoment, passage.sent, message.from.isClient());
    else if (isHeartbeat(message))
        m_heartbeats.push_back(passage.sentMoment);
}

bool MessageHistory::takeEnded(const Passage &passage, bool hasEffect)
{
    Arrow &arrow = m_arrows.at(passage.id);
    const Message &message = *arrow.message;
    const std::size_t link = linkNumber(message.from, message.to);
    const bool isLost = passage.fate == Fate::Lost;
    const bool wasInVain =
        m_hasDropped[link] || (message.to.isServer() && !m_latest.at(message.to.value).up);
    m_hasDropped[link] = isLost;
    const bool isEmpty = isHeartbeat(message) || isReply(message);
    if (arrow.isIdle && (isLost ? wasInVain : isEmpty && !hasEffect)) {
        if (isLost)
            m_dropped.push_back(passage.endMoment);
        else if (isHeartbeat(message))
            m_replies[link].owed = 0; // etcd does not reply to every AppendEntries
        m_arrows.erase(passage.id);
        return false;
    }
    if (std::exchange(arrow.isIdle, false)) {
        addStep(arrow.sentMoment, arrow.sent, false);
        if (isHeartbeat(message))
            m_heartbeats.erase(std::ranges::lower_bound(m_heartbeats, arrow.sentMoment));
    }
    if (!isLost && std::holds_alternative<AppendEntries>(message.body))
        ++m_replies[link].owed;
    arrow.fate = passage.fate;
    arrow.ended = passage.ended;
    arrow.endMoment = passage.endMoment;
    // After an entry of its leader's term, a log has none that could be deleted.
    const auto *append = std::get_if<AppendEntries>(&message.body);
    const bool mayDelete =
        !isLost && append != nullptr && !isEmpty && append->prevLogTerm < message.term;
    addStep(passage.endMoment, passage.ended, message.to.isClient() || mayDelete);
    Duration &flight = m_steps[passage.endMoment].flight;
    flight = std::max(flight, passage.ended - passage.sent);
    return true;
}

void MessageHistory::addStep(std::uint64_t moment, Instant at, bool hasNews)
{
    Step &step = m_steps.try_emplace(moment, Step{at, {}}).first->second;
    step.hasNews = step.hasNews || hasNews;
}

} // namespace flotilla
