#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// True if the entry at `at` is one of etcd's housekeeping entries, which hold its members'
/// addresses and its version.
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

/// True if the entries from `from` to `to` end with a housekeeping entry, and contain only
/// housekeeping entries and no-ops. Entries that the log no longer has are ignored.
bool areHousekeeping(const ServerView &server, Index from, Index to)
{
    for (Index at = to; at >= from && server.log.has(at); at = at.previous())
        if (server.log.at(at).command && !holdsHousekeepingAt(server, at))
            return false;
    return holdsHousekeepingAt(server, to);
}

/// Returns the index of the last command from `from` to `to`, or 0 if none is found. Configurations
/// and housekeeping entries do not count. The search runs backwards from `to`, and stops at an
/// index that the log does not have.
Index lastCommandIn(const ServerView &server, Index from, Index to)
{
    for (Index at = to; at >= from && server.log.has(at); at = at.previous())
        if (holdsCommandAt(server, at))
            return at;
    return {};
}

/// Returns the entry by which a caption refers to the commit of the entries `from` to `to`. That is
/// the last command in this range, if lastCommandIn() finds one.
fact::EntrySummary entryNamingCommit(const ServerView &leader, Index from, Index to)
{
    if (const Index command = lastCommandIn(leader, from, to); command != Index{})
        return fact::EntrySummary::of(leader.log, command);
    if (areHousekeeping(leader, from, to))
        return {fact::EntrySummary::Type::EtcdHousekeeping, to, leader.log.termAt(to), {}};
    while (holdsHousekeepingAt(leader, to))
        to = to.previous();
    return fact::EntrySummary::of(leader.log, to);
}

/// Returns the voters before the index `at`; for a joint configuration, the old voters. Returns
/// `first` if neither an earlier entry nor the snapshot has a configuration. Returns an empty set
/// if only the snapshot has one, and the snapshot already covers `at`.
NodeSet votersBefore(const Log &log, Index at, NodeSet first)
{
    const auto members = log.membersAt(at.previous());
    if (!members)
        return first;
    return members->index < at ? members->configuration.voters : NodeSet();
}

/// How far, in entries, to search for a duplicate of a command. A client usually retries soon, so a
/// duplicate tends to be close to the original.
constexpr std::size_t kMostCopyDistance = 1024;

/// Returns the first index from `from` to `to` that has the same client command as `entry`, or 0.
/// The search ends kMostCopyDistance entries after `from`.
Index indexOfSameCommand(const ServerView &server, Index from, Index to, const Entry &entry)
{
    for (Index at = from; entry.fromClient() && at <= std::min(to, from.plus(kMostCopyDistance));
         at = at.next())
        if (holdsCommandAt(server, at) && server.log.at(at).command->hash == entry.command->hash)
            return at;
    return {};
}

/// Raises the sending client's item in `clientOps` to the serial number of `command`, if the item
/// is lower. Does nothing if the sender of `command` is not among `clients`.
void raiseClientOp(std::vector<std::uint64_t> &clientOps, const Command &command,
                   const std::vector<ClientView> &clients)
{
    const auto sender = std::ranges::find(clients, command.client, &ClientView::name);
    if (sender == clients.end())
        return;
    const std::size_t place = sender->id.clientPlace();
    clientOps.resize(std::max(clientOps.size(), place + 1));
    clientOps[place] = std::max(clientOps[place], command.op);
}

} // namespace

Index Chronicler::earlierIndexOfCommand(const Log &log, Index last, const Command &command)
{
    for (Index at = last; log.has(at) && at.plus(kMostCopyDistance) > last; at = at.previous())
        if (const CommandPtr &other = log.at(at).command; other && other->hash == command.hash)
            return at;
    return {};
}

void Chronicler::handleLeaderEvent(const ServerEventContext &change)
{
    const Status &before = change.before;
    const Status &after = change.after;
    for (Index at = before.lastLogIndex.next();
         at <= after.lastLogIndex && change.server.log.has(at); at = at.next())
        recordAppend(change, at);
    if (after.commitIndex > before.commitIndex)
        recordCommit(change);
    if (const auto *reply = change.message<AppendEntriesReply>(); reply && !reply->success) {
        const std::size_t peer = change.sender().value;
        const Index from = before.nextIndex.at(peer);
        const Index to = after.nextIndex.at(peer);
        const Conflict hint = hasBuiltInServers() && to.next() < from
                                  ? reply->conflict.value_or(Conflict{})
                                  : Conflict{};
        if (to < from)
            add(change.server.id,
                fact::LoweredNextIndex{change.sender(), from, to, after.matchIndex.at(peer),
                                       hint.index, hint.term});
    }
}

void Chronicler::recordAppend(const ServerEventContext &change, Index at)
{
    const ServerView &leader = change.server;
    // Record nothing when etcd appends a housekeeping entry. Recording its commit is enough.
    if (holdsHousekeepingAt(leader, at))
        return;
    const Entry &entry = leader.log.at(at);
    const bool isOfSettle = isCurrentActionOneOf<act::Settle>() && !optionsOf(leader.id).noop;
    if (auto *elected = findInTurn<fact::Elected>(); elected && !entry.command && !isOfSettle) {
        elected->appendsNoop = true;
        return;
    }
    m_turn.unappendedRequest = nullptr;
    m_turn.mayChangeLeader = m_turn.mayChangeLeader || entry.configuration();
    const bool isShortened =
        !entry.configuration() && workingLeader() == leader.id
        && (m_turn.isAction ? isAutopilotAction() : memory().captionsOnlyCommits());
    const std::size_t place = m_turnFacts.size();
    const NodeSet receivers = acceptingReceiversOf(leader, m_scene.servers, m_scene.links);
    const Configuration members = configurationOf(leader, m_scene.servers);
    add(leader.id,
        fact::Appended{fact::EntrySummary::of(leader.log, at),
                       reachableSupportersOf(leader, m_scene.servers, m_scene.links),
                       quorumOf(leader, change.after),
                       m_turn.isAction ? isAutopilotAction() : memory().isAutopilotCommand,
                       receivers, (receivers & members.learners) - members.allVoters()});
    checkLeaderAppendRules(change, at);
    if (!isShortened || m_turnFacts.size() > place + 1)
        return;
    if (m_turn.isAction)
        m_turnFacts.back().stepRole = StoryFact::StepRole::Uncaptioned;
    else
        m_turnFacts.pop_back();
}

bool Chronicler::hasSaved(const ServerView &leader, Index at) const
{
    const RaftOptions &options = optionsOf(leader.id);
    if (options.broken.contains(Rule::SaveFirst))
        return true;
    if (leader.disk)
        return leader.disk->saved.lastIndex >= at;
    return options.persist == Persist::Implicit
           || (m_scene.lastSaved && m_scene.lastSaved(leader.id) >= at);
}

bool Chronicler::waitsForOwnSave(const ServerView &leader, Index last) const
{
    if (!leader.disk || !leader.disk->save || hasSaved(leader, last))
        return false;
    const NodeSet others =
        reachableSupportersOf(leader, m_scene.servers, m_scene.links) - only(leader.id);
    return leader.isBlocked() || !quorumOf(leader, leader.status).isMetBy(others);
}

/// Returns the voters whose copies the leader has counted for its new commitIndex, or an empty set
/// if the run does not show enough of them. The set may lack the leader, which can commit before it
/// has saved the entry itself (dissertation, 10.2.1).
NodeSet Chronicler::serversCountedForCommit(const ServerEventContext &change,
                                            const fact::Quorum &quorum) const
{
    const ServerView &leader = change.server;
    const Index at = change.after.commitIndex;
    const NodeSet voters = quorum.members().allVoters();
    const NodeSet others = (voters - only(leader.id)).where([&](NodeId peer) {
        return change.after.matchIndex.at(peer.value) >= at;
    });
    const NodeSet counted = quorum.isMetBy(others) && !hasSaved(leader, at)
                                ? others
                                : others | (voters & only(leader.id));
    return quorum.isMetBy(counted) && traits().showsMessages ? counted : NodeSet();
}

void Chronicler::recordCommit(const ServerEventContext &change)
{
    const Log &log = change.server.log;
    const Index at = change.after.commitIndex;
    const Term term = change.after.currentTerm;
    const fact::Quorum quorum = quorumOf(change.server, change.before);
    const NodeSet counted = serversCountedForCommit(change, quorum);
    const auto *earlier = findInTurn<fact::Committed>();
    const Index from = (earlier ? earlier->index : memory().committed).next();
    m_turn.mayChangeLeader = m_turn.mayChangeLeader || traits().actsOnCommittedMembers;
    if (at < from)
        return add(change.server.id, fact::Recommitted{term, at, counted, quorum});
    std::uint32_t commandCount = 0;
    std::optional<Configuration> members;
    NodeSet newLearners;
    std::vector<std::uint64_t> clientOps =
        earlier ? earlier->clientOps : memory().committedClientOps;
    for (Index each = from; each <= at; each = each.next()) {
        if (holdsCommandAt(change.server, each)) {
            ++commandCount;
            raiseClientOp(clientOps, *log.at(each).command, m_scene.clients);
        } else if (log.has(each) && log.at(each).configuration()) {
            members = log.at(each).configuration();
            newLearners = fact::EntrySummary::of(log, each).addedLearners;
        }
    }
    std::size_t following = 0;
    while (following <= StoryMemory::kMostFullyCaptionedCommands
           && holdsCommandAt(change.server, at.plus(following + 1)))
        ++following;
    const bool endsChange = members && !members->isJoint();
    const bool isFollowed = commandCount > 0 && following > 0;
    const Index learned =
        assumptionsHold() && earlier == nullptr
            ? lastCommandIn(change.server, change.before.commitIndex.next(), from.previous())
            : Index{};
    add(change.server.id,
        fact::Committed{
            .from = from,
            .index = at,
            .countedServers = counted,
            .quorum = quorum,
            .term = term,
            .countedEntryTerm = log.termAt(at),
            .countsNoop = log.has(at) && !log.at(at).command,
            .commandCount = commandCount,
            .entry = entryNamingCommit(change.server, from, at),
            .includesOlderTerm = log.has(from) && log.termAt(from) < term,
            .resultingVoters = endsChange ? members->voters : NodeSet(),
            .formerVoters = endsChange ? votersBefore(log, from, m_scene.firstVoters) : NodeSet(),
            .downVoters = quorum.members().allVoters().where([this](NodeId id) {
                return traits().showsCrashes && allServers().contains(id) && !server(id).up;
            }),
            .assumptionsHold = assumptionsHold(),
            .hasMoreCommands = isFollowed || (memory().isInLongSeries && hasOpenCommand()),
            .isInLongSeries =
                isLongCommandSeries(memory().consecutiveCommitCount + commandCount + following),
            .newLearners = newLearners,
            .clientOps = std::move(clientOps),
            .learnedCommand = fact::EntrySummary::of(log, learned).command});
    checkMajorityRules(change, counted, quorum);
    if (log.has(at) && log.termAt(at) < term)
        addBreach(change.server.id, {Rule::CurrentTermCommit, {}, log.termAt(at), at});
}

Index Chronicler::recordDeletion(const ServerEventContext &change)
{
    if (!m_logBeforeDeletion || change.message<InstallSnapshot>())
        return change.before.lastLogIndex.next();
    const Log old = *std::exchange(m_logBeforeDeletion, std::nullopt);
    const Log &log = change.server.log;
    Index from = old.lastIndex().next();
    while (old.has(from.previous()) && !log.mayHold(from.previous(), old.hashAt(from.previous())))
        from = from.previous();
    if (!old.has(from))
        return from;
    // A leader has every entry that was committed up to its own term (§5.4). So if no entry of a
    // later term is committed, the entries that this sender overwrites were uncommitted. Otherwise
    // the sender is an outdated leader, and may overwrite a copy of a committed entry.
    const bool senderHasAllCommits =
        assumptionsHold() && !m_turn.isForged
        && memory().firstIndexPastCommitsOf(change.after.currentTerm) > memory().committed;
    const bool isPastCommits =
        from > memory().committed
        || (assumptionsHold() && from >= memory().firstIndexPastCommitsOf(old.termAt(from)));
    fact::DeletedEntries deleted{.leader =
                                     change.message<AppendEntries>() ? change.sender() : NodeId{},
                                 .from = from,
                                 .to = old.lastIndex(),
                                 .entry = fact::EntrySummary::of(old, from),
                                 .newTerm = log.termAt(from),
                                 .wasUncommitted = isPastCommits || senderHasAllCommits};
    // The sender may be an outdated leader, so another server can know of later commits.
    for (const ServerView &other : m_scene.servers)
        if (deleted.leader.isServer() && deleted.committedCopyIndex == Index{})
            deleted.committedCopyIndex =
                indexOfSameCommand(other, from, other.status.commitIndex, old.at(from));
    add(change.server.id, std::move(deleted));
    return from;
}

void Chronicler::handleAppendEntries(const ServerEventContext &change, const AppendEntries &request,
                                     Index firstNew)
{
    const Verdict verdict = change.received->verdict;
    if (verdict == Verdict::StaleTerm || verdict == Verdict::NoSuchEntry
        || verdict == Verdict::TermMismatch)
        return recordAppendEntriesRefusal(change, request);
    const Status &after = change.after;
    const Log &log = change.server.log;
    if (after.role != Role::Follower)
        return;
    if (firstNew <= after.lastLogIndex)
        recordStoredEntries(change, request, firstNew);
    checkFollowerRules(change, request);
    recordIfRemoved(change);
    if (memory().captionsOnlyCommits() || findInTurn<fact::RuleBreach>())
        return;
    const Index end = request.prevLogIndex.plus(request.entries.size());
    const bool isOvertaken =
        end < after.lastLogIndex && after.lastLogTerm == change.received->message->term
        && request.entries.size() < optionsOf(change.sender()).maxEntries
        && !optionsOf(change.sender()).splitTerms && !optionsOf(change.sender()).pipeline;
    if (isOvertaken && verdict == Verdict::Plain && hasBuiltInServers())
        add(change.server.id, fact::KeptEntries{change.sender(), end, after.lastLogIndex});
    // In a series of commands, the story has moved on once the leader has appended the next one.
    // The captions about the two commands would otherwise alternate, server by server.
    const bool isInSeries = memory().consecutiveCommitCount + memory().consecutiveAnswerCount > 0;
    if (isInSeries && allServers().contains(change.sender())
        && holdsCommandAt(server(change.sender()), request.leaderCommit.next()))
        return;
    if (const Index at =
            lastCommandIn(change.server, change.before.commitIndex.next(), after.commitIndex);
        at != Index{} && at <= memory().committed)
        add(change.server.id,
            fact::LearnedCommit{change.sender(), request.leaderCommit, after.commitIndex,
                                fact::EntrySummary::of(log, at)});
}

/// Adds a fact if a follower has just learned that its removal from the voters is committed. One
/// event gets one caption. So the removal replaces the caption of stored entries, and has none
/// itself beside a deletion, a leader's step-down or the effect of a disabled rule.
void Chronicler::recordIfRemoved(const ServerEventContext &change)
{
    const NodeId id = change.server.id;
    if (change.after.commitIndex <= change.before.commitIndex)
        return;
    const Log &log = change.server.log;
    const auto members = log.membersAt(change.after.lastLogIndex);
    if (!members || members->index <= change.before.commitIndex
        || members->index > std::min(change.after.commitIndex, memory().committed)
        || members->configuration.allVoters().contains(id) || !hasBuiltInServers()
        || !votersBefore(log, members->index, m_scene.firstVoters).contains(id)
        || latestQuorum().members().allVoters().contains(id)) // It may have been added again.
        return;
    const bool isCaptioned = change.before.role != Role::Leader
                             && !findInTurn<fact::DeletedEntries>()
                             && !findInTurn<fact::RuleBreach>();
    for (StoryFact &one : m_turnFacts)
        if (isCaptioned && (one.as<fact::CaughtUp>() || one.as<fact::Stored>()))
            one.stepRole = StoryFact::StepRole::Uncaptioned;
    add(id, fact::LearnedRemoval{members->index}, isCaptioned);
}

/// Adds a fact when a follower installs a snapshot. On the built-in servers, also adds a fact for
/// the first of several chunks, unless that chunk is a repetition.
void Chronicler::handleSnapshotChunk(const ServerEventContext &change, const InstallSnapshot &chunk)
{
    const NodeId id = change.server.id;
    const Index index = chunk.lastIncludedIndex;
    const Verdict verdict = change.received->verdict;
    const fact::ReceivingSnapshot &incoming = memory().of(id).incomingSnapshot;
    const fact::ReceivingSnapshot &older = memory().of(id).lastSnapshot;
    const bool followsOlderOne = hasBuiltInServers() && older.leader == change.sender()
                                 && older.index < index
                                 && change.before.lastLogIndex <= older.index;
    if (verdict == Verdict::Plain && hasBuiltInServers() && chunk.offset == 0 && !chunk.done
        && (incoming.leader != change.sender() || incoming.index != index))
        add(id, fact::ReceivingSnapshot{change.sender(), index, followsOlderOne});
    if (verdict != Verdict::Installed)
        return;
    fact::InstalledSnapshot installed{.leader = change.sender(),
                                      .index = index,
                                      .isSaving = change.server.disk
                                                  && change.server.disk->options.isSlow(),
                                      .followsOlderOne = followsOlderOne};
    // Find the discarded entries that are certainly uncommitted. A snapshot does not list its
    // entries, so use the terms: no discarded entry has a term above the old lastLogTerm.
    const Index from = memory().firstIndexPastCommitsOf(change.before.lastLogTerm);
    if (from <= change.before.lastLogIndex && change.after.lastLogIndex == index
        && assumptionsHold() && !m_turn.isForged) {
        installed.uncommittedFrom = from;
        installed.uncommittedTo = change.before.lastLogIndex;
    }
    add(id, installed);
}

void Chronicler::recordIfSnapshotSaved(const ServerEventContext &change)
{
    const auto *saveEnd = std::get_if<what::SaveEnd>(&change.body);
    const NodeId id = change.server.id;
    const Index index = memory().of(id).unsavedSnapshotIndex;
    if (saveEnd == nullptr || index == Index{}
        || (saveEnd->disk && saveEnd->disk->saved.snapshotIndex < index))
        return;
    // Add the fact only once per turn. Two saves can end in the same turn, if the disk stopped
    // being slow during the first save.
    if (std::ranges::none_of(m_turnFacts, [id](const StoryFact &one) {
            return one.who == id && one.as<fact::SavedSnapshot>() != nullptr;
        }))
        add(id, fact::SavedSnapshot{index});
}

/// Records that entries from the working leader were dropped by a link's loss rate or by an action,
/// so that a later caption can say that they were resent. Dropping the same entries again adds no
/// fact. Applies only to the built-in servers, and only while routine steps get captions.
void Chronicler::recordDroppedEntries(const what::Drop &drop)
{
    const Message &message = *drop.message;
    const auto *request = std::get_if<AppendEntries>(&message.body);
    if (request == nullptr || request->entries.empty() || !hasBuiltInServers()
        || !message.to.isServer() || message.from != workingLeader()
        || memory().captionsOnlyCommits()
        || (drop.reason != DropReason::Loss && drop.reason != DropReason::User))
        return;
    const Index last = request->prevLogIndex.plus(request->entries.size());
    if (last > memory().of(message.to).lastDroppedEntries.index)
        add(message.to, fact::EntriesDropped{last, drop.id}, false);
}

void Chronicler::recordIfFromFormerLeader(const ServerEventContext &change, std::size_t factsBefore)
{
    if (m_turnFacts.size() <= factsBefore || !hasBuiltInServers() || m_turn.isForged
        || !(change.message<AppendEntries>() || change.message<InstallSnapshot>()))
        return;
    const ServerView &sender = server(change.sender());
    const Term term = change.received->message->term;
    if (!sender.leads() || sender.status.currentTerm != term)
        add(change.server.id, fact::FromFormerLeader{sender.id, term});
}

/// Records that a server refuses an AppendEntries. Until the server catches up, a repetition of its
/// last refusal is left out, because a leader resends unanswered messages. A refusal for a stale
/// term is recorded only if the sender still acts as leader of that term.
void Chronicler::recordAppendEntriesRefusal(const ServerEventContext &change,
                                            const AppendEntries &request)
{
    const NodeId id = change.server.id;
    const Term term = change.received->message->term;
    const ServerView &sender = server(change.sender());
    if (change.received->verdict != Verdict::StaleTerm)
        add(id, fact::FailedConsistencyCheck{
                    sender.id, term, request.prevLogIndex, request.prevLogTerm,
                    change.server.log.termAt(request.prevLogIndex), change.after.lastLogIndex,
                    request.entries.empty(), change.before.currentTerm});
    else if (sender.leads() && sender.status.currentTerm == term)
        add(id, fact::RejectedStaleLeader{sender.id, term, change.after.currentTerm});
    else
        return;
    if (m_turnFacts.back().groupKey() == memory().of(id).lastRefusalKey)
        m_turnFacts.pop_back();
}

void Chronicler::recordStoredEntries(const ServerEventContext &change, const AppendEntries &request,
                                     Index firstNew)
{
    const NodeId id = change.server.id;
    const Log &log = change.server.log;
    const Index last = change.after.lastLogIndex;
    const Term term = change.received->message->term;
    const ServerView &sender = server(change.sender());
    const bool leads = sender.leads() && sender.status.currentTerm == term;
    const bool works = leads && workingLeader() == sender.id;
    const bool isUncommittedOlderTerm =
        last > memory().committed && log.termAt(last) < term
        && !optionsOf(sender.id).broken.contains(Rule::CurrentTermCommit);
    const bool isSaving = change.server.disk && change.server.disk->options.isSlow();
    const bool hasDeleted = findInTurn<fact::DeletedEntries>() != nullptr;
    const bool isRepair = firstNew <= memory().of(id).refusedPrevLogIndex || hasDeleted;
    if (!isRepair && areHousekeeping(change.server, firstNew, last))
        return;
    if (isRepair || request.leaderCommit >= firstNew) {
        const bool matchesLeaderLog = works && log == sender.log;
        return add(id,
                   fact::CaughtUp{sender.id, firstNew, last, matchesLeaderLog,
                                  isUncommittedOlderTerm, isSaving},
                   matchesLeaderLog || !hasDeleted);
    }
    // Storing entries from the working leader needs no fact in three cases: the story currently
    // skips routine steps, the entries are already committed, or the only new entry is a no-op.
    if (works
        && (memory().captionsOnlyCommits() || last <= memory().committed
            || (last == firstNew && log.has(last) && !log.at(last).command)))
        return;
    if (!quorumOf(sender, sender.status).members().allVoters().contains(id)
        || (!leads && last <= memory().committed))
        return;
    const fact::EntriesDropped &lost = memory().of(id).lastDroppedEntries;
    add(id, fact::Stored{sender.id, term, request.prevLogIndex, request.prevLogTerm, firstNew,
                         fact::EntrySummary::of(log, last),
                         works && last <= lost.index && change.received->id > lost.messageId,
                         isUncommittedOlderTerm, change.before.currentTerm, isSaving,
                         leads && waitsForOwnSave(sender, last), last <= memory().committed});
}

} // namespace flotilla
