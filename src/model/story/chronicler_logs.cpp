#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// etcd keeps the addresses of its members and its version in the log.
bool holdsHousekeepingAt(const ServerView &server, Index at)
{
    if (server.traits != kEtcdTraits || !server.log.has(at) || !server.log.at(at).command)
        return false;
    const std::string &text = server.log.at(at).command->text;
    return text.starts_with("PUT /0/") || text == "member attributes" || text == "cluster version";
}

bool holdsCommandAt(const ServerView &server, Index at)
{
    const Log &log = server.log;
    return log.has(at) && log.at(at).command && !log.at(at).configuration()
           && !holdsHousekeepingAt(server, at);
}

/// True if these entries are housekeeping, perhaps after a no-op.
bool areHousekeeping(const ServerView &server, Index from, Index to)
{
    for (Index at = to; at >= from && server.log.has(at); at = at.previous())
        if (server.log.at(at).command && !holdsHousekeepingAt(server, at))
            return false;
    return holdsHousekeepingAt(server, to);
}

/// Returns 0 if these entries have no command.
Index lastCommandIn(const ServerView &server, Index from, Index to)
{
    for (Index at = to; at >= from && server.log.has(at); at = at.previous())
        if (holdsCommandAt(server, at))
            return at;
    return {};
}

/// Returns the entry that names a commit.
fact::EntryName nameOfCommit(const ServerView &leader, Index from, Index to)
{
    if (const Index command = lastCommandIn(leader, from, to); command != Index{})
        return fact::EntryName::of(leader.log, command);
    if (areHousekeeping(leader, from, to))
        return {fact::EntryName::Type::Housekeeping, to, leader.log.termAt(to), {}};
    while (holdsHousekeepingAt(leader, to))
        to = to.previous();
    return fact::EntryName::of(leader.log, to);
}

/// Returns the old voters in joint consensus, and no server if a snapshot hides them.
NodeSet votersBefore(const Log &log, Index at, NodeSet first)
{
    const auto members = log.membersAt(at.previous());
    if (!members)
        return first;
    return members->index < at ? members->configuration.voters : NodeSet();
}

/// A client sends a command again soon, if at all.
constexpr std::size_t kFurthestCopy = 1024;

/// Returns where a log has a client's command again, or 0.
Index copyAmong(const ServerView &server, Index from, Index to, const Entry &entry)
{
    for (Index at = from; entry.fromClient() && at <= std::min(to, from.plus(kFurthestCopy));
         at = at.next())
        if (holdsCommandAt(server, at) && server.log.at(at).command->hash == entry.command->hash)
            return at;
    return {};
}

} // namespace

Index Chronicler::earlierCopyIn(const Log &log, Index last, const Command &command)
{
    for (Index at = last; log.has(at) && at.plus(kFurthestCopy) > last; at = at.previous())
        if (const CommandPtr &other = log.at(at).command; other && other->hash == command.hash)
            return at;
    return {};
}

void Chronicler::takeOfLeader(const Change &change)
{
    const Status &was = change.was;
    const Status &is = change.is;
    for (Index at = was.lastLogIndex.next(); at <= is.lastLogIndex && change.server.log.has(at);
         at = at.next())
        takeAppend(change, at);
    if (is.commitIndex > was.commitIndex)
        takeCommit(change);
    if (const auto *reply = change.message<AppendEntriesReply>(); reply && !reply->success) {
        const std::size_t peer = change.sender().value;
        const Index from = was.nextIndex.at(peer);
        const Index to = is.nextIndex.at(peer);
        const Conflict hint =
            showsAll() && to.next() < from ? reply->conflict.value_or(Conflict{}) : Conflict{};
        if (to < from)
            add(change.server.id, fact::WentBack{change.sender(), from, to, is.matchIndex.at(peer),
                                                 hint.index, hint.term});
    }
}

void Chronicler::takeAppend(const Change &change, Index at)
{
    const ServerView &leader = change.server;
    if (holdsHousekeepingAt(leader, at)) // its commit tells it
        return;
    const Entry &entry = leader.log.at(at);
    const bool isOfSettle = isActing<act::Settle>() && !optionsOf(leader.id).noop;
    if (auto *elected = pending<fact::Elected>(); elected && !entry.command && !isOfSettle) {
        elected->appendsNoop = true;
        return;
    }
    m_turn.request = nullptr;
    m_turn.mayChangeLeader = m_turn.mayChangeLeader || entry.configuration();
    const bool isShortened = !entry.configuration() && workingLeader() == leader.id
                             && (m_turn.isAction ? isOfAutopilot() : memory().isBrief());
    const std::size_t place = m_facts.size();
    const NodeSet receivers = acceptingReceiversOf(leader, m_scene.servers, m_scene.links);
    const Configuration members = configurationOf(leader, m_scene.servers);
    add(leader.id, fact::Appended{fact::EntryName::of(leader.log, at),
                                  reachableSupportersOf(leader, m_scene.servers, m_scene.links),
                                  quorumOf(leader, change.is),
                                  m_turn.isAction ? isOfAutopilot() : memory().isRoutine, receivers,
                                  (receivers & members.learners) - members.allVoters()});
    checkAppend(change, at);
    if (!isShortened || m_facts.size() > place + 1)
        return;
    if (m_turn.isAction)
        m_facts.back().part = StoryFact::Part::Aside;
    else
        m_facts.pop_back();
}

/// A leader counts its own copy once it is saved (dissertation, 10.2.1).
NodeSet Chronicler::copiesCounted(const Change &change, const fact::Quorum &quorum) const
{
    const ServerView &leader = change.server;
    const Index at = change.is.commitIndex;
    const NodeSet voters = quorum.members().allVoters();
    const NodeSet others = (voters - only(leader.id)).where([&](NodeId peer) {
        return change.is.matchIndex.at(peer.value) >= at;
    });
    const RaftOptions &options = optionsOf(leader.id);
    const auto isSaved = [&] {
        if (options.broken.contains(Rule::SaveFirst))
            return true;
        if (leader.disk)
            return leader.disk->saved.lastIndex >= at;
        return options.persist == Persist::Implicit
               || (m_scene.lastSaved && m_scene.lastSaved(leader.id) >= at);
    };
    const NodeSet counted =
        quorum.isMetBy(others) && !isSaved() ? others : others | (voters & only(leader.id));
    return quorum.isMetBy(counted) && traits().showsMessages ? counted : NodeSet();
}

void Chronicler::takeCommit(const Change &change)
{
    const Log &log = change.server.log;
    const Index at = change.is.commitIndex;
    const Term term = change.is.currentTerm;
    const fact::Quorum quorum = quorumOf(change.server, change.was);
    const NodeSet counted = copiesCounted(change, quorum);
    const auto *earlier = pending<fact::Committed>();
    const Index from = (earlier ? earlier->index : memory().committed).next();
    m_turn.mayChangeLeader = m_turn.mayChangeLeader || traits().actsOnCommittedMembers;
    if (at < from)
        return add(change.server.id, fact::Recommitted{term, at, counted, quorum});
    std::uint32_t commands = 0;
    std::optional<Configuration> members;
    NodeSet newLearners;
    for (Index each = from; each <= at; each = each.next()) {
        if (holdsCommandAt(change.server, each)) {
            ++commands;
        } else if (log.has(each) && log.at(each).configuration()) {
            members = log.at(each).configuration();
            newLearners = fact::EntryName::of(log, each).learners;
        }
    }
    std::size_t following = 0;
    while (following <= StoryMemory::kLongestFullSeries
           && holdsCommandAt(change.server, at.plus(following + 1)))
        ++following;
    const bool endsChange = members && !members->isJoint();
    const bool isFollowed = commands > 0 && following > 0;
    add(change.server.id,
        fact::Committed{
            .from = from,
            .index = at,
            .counted = counted,
            .quorum = quorum,
            .term = term,
            .countedTerm = log.termAt(at),
            .countsNoop = log.has(at) && !log.at(at).command,
            .commands = commands,
            .entry = nameOfCommit(change.server, from, at),
            .hasOlder = log.has(from) && log.termAt(from) < term,
            .members = endsChange ? members->voters : NodeSet(),
            .formerVoters = endsChange ? votersBefore(log, from, m_scene.firstVoters) : NodeSet(),
            .down = quorum.members().allVoters().where([this](NodeId id) {
                return traits().showsCrashes && allServers().contains(id) && !server(id).up;
            }),
            .isSafe = isSafe(),
            .hasMore = isFollowed || (memory().isBusy && hasOpenCommand()),
            .isInLongSeries = isLongSeries(memory().commitsInRow + commands + following),
            .newLearners = newLearners});
    checkCount(change, counted, quorum);
    if (log.has(at) && log.termAt(at) < term)
        addBreach(change.server.id, {Rule::CurrentTermCommit, {}, log.termAt(at), at});
}

Index Chronicler::takeDeletion(const Change &change)
{
    if (!m_oldLog || change.message<InstallSnapshot>())
        return change.was.lastLogIndex.next();
    const Log old = *std::exchange(m_oldLog, std::nullopt);
    const Log &log = change.server.log;
    Index from = old.lastIndex().next();
    while (old.has(from.previous()) && !log.mayHold(from.previous(), old.hashAt(from.previous())))
        from = from.previous();
    if (!old.has(from))
        return from;
    fact::Deleted deleted{.leader = change.message<AppendEntries>() ? change.sender() : NodeId{},
                          .from = from,
                          .to = old.lastIndex(),
                          .entry = fact::EntryName::of(old, from),
                          .newTerm = log.termAt(from),
                          .wasUncommitted =
                              from > memory().committed || (isSafe() && !m_turn.isForged)};
    if (deleted.leader.isServer()) {
        const ServerView &leader = server(deleted.leader);
        deleted.safeCopy = copyAmong(leader, from, leader.status.commitIndex, old.at(from));
    }
    add(change.server.id, std::move(deleted));
    return from;
}

void Chronicler::takeEntries(const Change &change, const AppendEntries &request, Index firstNew)
{
    const Verdict verdict = change.received->verdict;
    if (verdict == Verdict::StaleTerm || verdict == Verdict::NoSuchEntry
        || verdict == Verdict::TermMismatch)
        return takeRefusal(change, request);
    const Status &is = change.is;
    const Log &log = change.server.log;
    if (is.role != Role::Follower)
        return;
    if (firstNew <= is.lastLogIndex)
        takeStore(change, request, firstNew);
    checkEntries(change, request);
    if (memory().isBrief() || pending<fact::Breach>())
        return;
    const Index end = request.prevLogIndex.plus(request.entries.size());
    const bool isOvertaken =
        end < is.lastLogIndex && is.lastLogTerm == change.received->message->term
        && request.entries.size() < optionsOf(change.sender()).maxEntries
        && !optionsOf(change.sender()).splitTerms && !optionsOf(change.sender()).pipeline;
    if (isOvertaken && verdict == Verdict::Plain && showsAll())
        add(change.server.id, fact::Kept{change.sender(), end, is.lastLogIndex});
    if (const Index at =
            lastCommandIn(change.server, change.was.commitIndex.next(), is.commitIndex);
        at != Index{} && at <= memory().committed)
        add(change.server.id, fact::Learned{change.sender(), request.leaderCommit, is.commitIndex,
                                            fact::EntryName::of(log, at)});
}

/// Only the first loss of an entry is kept.
void Chronicler::takeEntriesLost(const what::Drop &drop)
{
    const Message &message = *drop.message;
    const auto *request = std::get_if<AppendEntries>(&message.body);
    if (request == nullptr || request->entries.empty() || !showsAll() || !message.to.isServer()
        || message.from != workingLeader() || memory().isBrief()
        || (drop.reason != DropReason::Loss && drop.reason != DropReason::User))
        return;
    const Index last = request->prevLogIndex.plus(request->entries.size());
    if (last > memory().of(message.to).lost.index)
        add(message.to, fact::EntriesLost{last, drop.id}, false);
}

void Chronicler::takeFormerLeader(const Change &change, std::size_t factsBefore)
{
    if (m_facts.size() <= factsBefore || !showsAll() || m_turn.isForged
        || !(change.message<AppendEntries>() || change.message<InstallSnapshot>()))
        return;
    const ServerView &sender = server(change.sender());
    const Term term = change.received->message->term;
    if (!sender.leads() || sender.status.currentTerm != term)
        add(change.server.id, fact::Outlived{sender.id, term});
}

/// A leader repeats a message until it has the refusal, which is told once.
void Chronicler::takeRefusal(const Change &change, const AppendEntries &request)
{
    const NodeId id = change.server.id;
    const Term term = change.received->message->term;
    const ServerView &sender = server(change.sender());
    if (change.received->verdict != Verdict::StaleTerm)
        add(id,
            fact::Refused{sender.id, term, request.prevLogIndex, request.prevLogTerm,
                          change.server.log.termAt(request.prevLogIndex), change.is.lastLogIndex,
                          request.entries.empty(), change.was.currentTerm});
    else if (sender.leads() && sender.status.currentTerm == term)
        add(id, fact::Rejected{sender.id, term, change.is.currentTerm});
    else
        return;
    if (m_facts.back().deed() == memory().of(id).lastRefusal)
        m_facts.pop_back();
}

void Chronicler::takeStore(const Change &change, const AppendEntries &request, Index firstNew)
{
    const NodeId id = change.server.id;
    const Log &log = change.server.log;
    const Index last = change.is.lastLogIndex;
    const Term term = change.received->message->term;
    const ServerView &sender = server(change.sender());
    const bool leads = sender.leads() && sender.status.currentTerm == term;
    const bool works = leads && workingLeader() == sender.id;
    const bool isUncounted = last > memory().committed && log.termAt(last) < term
                             && !optionsOf(sender.id).broken.contains(Rule::CurrentTermCommit);
    const bool isSaving = change.server.disk && change.server.disk->options.isSlow();
    const bool hasDeleted = pending<fact::Deleted>() != nullptr;
    const bool isRepair = firstNew <= memory().of(id).lacking || hasDeleted;
    if (!isRepair && areHousekeeping(change.server, firstNew, last))
        return;
    if (isRepair || request.leaderCommit >= firstNew) {
        const bool isLevel = works && log == sender.log;
        return add(id, fact::CaughtUp{sender.id, firstNew, last, isLevel, isUncounted, isSaving},
                   isLevel || !hasDeleted);
    }
    // A copy after the commit is a latecomer, and the no-op is told by its commit.
    if (works
        && (memory().isBrief() || last <= memory().committed
            || (last == firstNew && log.has(last) && !log.at(last).command)))
        return;
    if (!quorumOf(sender, sender.status).members().allVoters().contains(id)
        || (!leads && last <= memory().committed))
        return;
    const fact::EntriesLost &lost = memory().of(id).lost;
    add(id, fact::Stored{sender.id, term, request.prevLogIndex, request.prevLogTerm, firstNew,
                         fact::EntryName::of(log, last),
                         works && last <= lost.index && change.received->id > lost.message,
                         isUncounted, change.was.currentTerm, isSaving});
}

} // namespace flotilla
