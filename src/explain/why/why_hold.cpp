// The part of WhyTeller that explains how long a leader held a client's entry before its commit.

#include "explain/why/why_teller.h"
#include "model/durations.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <algorithm>
#include <map>
#include <utility>

namespace flotilla {

namespace {

/// The time in which the committing leader had an entry in its log, and could not commit it yet.
struct EntryHold {
    NodeId leader;
    std::uint64_t begin = 0;  ///< The moment that appended the entry, or the later election.
    std::uint64_t commit = 0; ///< The moment of the entry's first commit.
    /// The entry whose copies the commit needed. If the held entry is from an older term, this is
    /// the first entry of the leader's own term (§5.4.2).
    Index needed;
};

enum class HoldReason : std::uint8_t { Down, Paused, CutOff, CatchingUp, Saving };
/// A server, and the state in which it delays a commit.
using HoldObstacle = std::pair<NodeId, HoldReason>;

/// Returns nothing if the command of `wait` was answered without an entry, as a read may be.
std::optional<EntryHold> entryHoldOf(Past &past, const Wait &wait)
{
    const ClientView &client = *past.view(wait.cause).client(wait.client);
    const std::size_t place = client.id.clientPlace();
    std::optional<EntryHold> hold;
    past.timeline().story().forEachFrom(wait.cause, [&](const StoryFact &one) {
        if (one.moment > wait.end)
            return false;
        const auto *commit = one.as<fact::Committed>();
        if (commit == nullptr || place >= commit->clientOps.size()
            || commit->clientOps[place] < client.status.op)
            return true;
        hold = {.leader = one.who, .commit = one.moment, .needed = commit->from};
        return false;
    });
    // Look before the commit, because a snapshot may replace the entry in the same moment.
    const ServerView *leader = hold ? past.server(hold->commit - 1, hold->leader) : nullptr;
    if (!hold || leader == nullptr || !leader->leads())
        return std::nullopt;
    const Log &log = leader->log;
    const Term term = leader->status.currentTerm;
    const auto isCommand = [&](const Entry &entry) {
        return entry.fromClient() && entry.command->client == client.name
               && entry.command->op == client.status.op;
    };
    Index index = hold->needed;
    while (log.has(index) && !isCommand(log.at(index)))
        index = index.next();
    if (!log.has(index))
        return std::nullopt;
    hold->begin = past.since(hold->commit - 1, [&](const ClusterView &view) {
        const ServerView *then = view.server(leader->id);
        return then != nullptr && then->leads() && then->status.currentTerm == term
               && then->log.lastIndex() >= index;
    });
    while (log.has(index) && log.termAt(index) != term)
        index = index.next();
    hold->needed = index;
    return hold;
}

/// Returns the server whose copy let the leader commit, which may be the leader itself. Returns
/// nothing if the commit waited for something else, such as new members or an entry of its term.
std::optional<NodeId> lastCopyOf(Past &past, const EntryHold &hold)
{
    if (past.server(hold.begin, hold.leader)->log.lastIndex() < hold.needed)
        return std::nullopt;
    const ServerView &was = *past.server(hold.commit - 1, hold.leader);
    const ServerView &now = *past.server(hold.commit, hold.leader);
    const auto hasCopy = [&](const ServerView &leader, NodeId id) {
        return id == leader.id ? !leader.disk || leader.disk->saved.lastIndex >= hold.needed
                               : leader.status.matchIndex[id.value] >= hold.needed;
    };
    std::vector<NodeId> newCopies;
    configurationOf(was, past.view(hold.commit - 1).servers).allVoters().forEach([&](NodeId id) {
        if (!hasCopy(was, id) && hasCopy(now, id))
            newCopies.push_back(id);
    });
    return newCopies.size() == 1 ? std::optional(newCopies.front()) : std::nullopt;
}

/// Returns what keeps the follower `id` from confirming the needed entry in `view`, if anything.
std::optional<HoldReason> followerReasonIn(const ClusterView &view, const EntryHold &hold,
                                           NodeId id, std::uint32_t maxEntries)
{
    const ServerView *follower = view.server(id);
    if (follower == nullptr)
        return std::nullopt;
    if (!follower->up)
        return HoldReason::Down;
    if (follower->paused)
        return HoldReason::Paused;
    if (!carriesMessages(view.links, hold.leader, id)
        || !carriesMessages(view.links, id, hold.leader))
        return HoldReason::CutOff;
    // A follower catches up while a single AppendEntries cannot bring it the entry.
    const Log &leaderLog = view.server(hold.leader)->log;
    const Index last = follower->log.lastIndex();
    if (!view.links.isManual()
        && (last.plus(maxEntries) < hold.needed || last.next() < leaderLog.firstIndex()))
        return HoldReason::CatchingUp;
    const DiskRef &disk = follower->disk;
    const bool hasEntry = follower->log.hashAt(hold.needed) == leaderLog.hashAt(hold.needed);
    if (disk && disk->save && (hasEntry ? disk->saved.lastIndex < hold.needed : disk->isBlocked()))
        return HoldReason::Saving;
    return std::nullopt;
}

/// Returns for how long each obstacle delayed the copy of `last`. A follower's state counts only
/// before the moment `confirmed`, in which it sent its confirmation.
std::map<HoldObstacle, Duration> obstacleTimesOf(const Timeline &timeline, const EntryHold &hold,
                                                 NodeId last, std::uint64_t confirmed)
{
    std::map<HoldObstacle, Duration> times;
    std::optional<HoldObstacle> current;
    Instant since;
    timeline.forEachView(
        hold.begin, hold.commit + 1, [&](const Moment &moment, const ClusterView &view) {
            if (current)
                times[*current] = times[*current] + (moment.at - since);
            since = moment.at;
            current.reset();
            const ServerView &leader = *view.server(hold.leader);
            const RaftOptions &options = optionsIn(timeline.options(moment.number), leader.id);
            if (leader.paused)
                current = {leader.id, HoldReason::Paused};
            else if (last == leader.id ? leader.disk && leader.disk->save : leader.isBlocked())
                current = {leader.id, HoldReason::Saving};
            else if (last != leader.id && moment.number < confirmed)
                if (const auto reason = followerReasonIn(view, hold, last, options.maxEntries))
                    current = {last, *reason};
            return true;
        });
    return times;
}

Phrase holdReasonWords(HoldReason reason)
{
    switch (reason) {
    case HoldReason::Down:
        return phrase("Why", "%1. %2 was down for %3 of that time");
    case HoldReason::Paused:
        return phrase("Why", "%1. %2 was paused for %3 of that time");
    case HoldReason::CutOff:
        return phrase("Why", "%1. %2 was cut off from the leader for %3 of that time");
    case HoldReason::CatchingUp:
        return phrase("Why", "%1. %2 was catching up on earlier entries for %3 of that time");
    case HoldReason::Saving:
        break;
    }
    return phrase("Why", "%1. %2 was saving for %3 of that time");
}

} // namespace

std::optional<WhyTeller::HoldStep> WhyTeller::holdStepOf(const Wait &wait)
{
    // With N as this constant, an obstacle is a reason if it lasted for 1/N of the hold.
    constexpr int kReasonDivisor = 3;
    const auto hold = entryHoldOf(m_past, wait);
    if (!hold)
        return std::nullopt;
    const Duration length = m_past.moment(hold->commit).at - m_past.moment(hold->begin).at;
    if (length == Duration{})
        return std::nullopt;
    HoldStep step{.commit = hold->commit,
                  .leader = hold->leader,
                  .text = phrase("Why", "As leader, %1 held the entry for %2 before its commit")
                              .arg(name(hold->leader), durationWords(length)),
                  .isMostOfWait = length * 2 > wait.length};
    const auto last = lastCopyOf(m_past, *hold);
    if (!last)
        return step;
    const auto reply = receivedAs<AppendEntriesReply>(hold->commit, hold->leader, last);
    const auto confirmed = reply ? sentBefore(hold->commit, *reply) : std::nullopt;
    const auto times =
        obstacleTimesOf(m_past.timeline(), *hold, *last, confirmed.value_or(hold->commit));
    const auto longest =
        std::ranges::max_element(times, {}, [](const auto &one) { return one.second; });
    step.hasReason = longest != times.end() && longest->second * kReasonDivisor >= length;
    // A follower is not named if its confirmation has mainly waited for the leader.
    if (last == hold->leader)
        step.text = phrase("Why", "%1. The last copy that it needed was its own").arg(step.text);
    else if (!step.hasReason || longest->first.first == last)
        step.text = phrase("Why", "%1. The last copy that it needed came from %2")
                        .arg(step.text, name(*last));
    if (step.hasReason)
        step.text = holdReasonWords(longest->first.second)
                        .arg(step.text, name(longest->first.first), durationWords(longest->second));
    return step;
}

} // namespace flotilla
