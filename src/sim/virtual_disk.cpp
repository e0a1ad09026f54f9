#include "sim/virtual_disk.h"

#include "core/hash.h"

#include <algorithm>
#include <variant>

namespace flotilla {

namespace {

/// Returns a HeldMessages group that contains only `message`, which waits for a save.
HeldMessages makeHeldGroup(const Message &message, Instant since)
{
    using Type = HeldMessages::Type;
    HeldMessages held{message.to, Type::RequestVote, 1, {}, since};
    if (std::holds_alternative<RequestVoteReply>(message.body)) {
        held.type = Type::RequestVoteReply;
    } else if (const auto *append = std::get_if<AppendEntriesReply>(&message.body)) {
        held.type = Type::AppendEntriesReply;
        held.matchIndex = append->matchIndex;
    } else if (const auto *install = std::get_if<InstallSnapshotReply>(&message.body)) {
        held.type = Type::InstallSnapshotReply;
        held.matchIndex = install->matchIndex;
    }
    return held;
}

void addToGroups(std::vector<HeldMessages> &groups, const HeldMessages &held)
{
    const auto group = std::find_if(groups.begin(), groups.end(), [&](const HeldMessages &each) {
        return each.to == held.to && each.type == held.type;
    });
    if (group == groups.end())
        return groups.push_back(held);
    group->count += held.count;
    group->matchIndex = std::max(group->matchIndex, held.matchIndex);
}

} // namespace

Index sharedUpTo(const Log &one, const Log &other, Index limit)
{
    Index last = std::min({limit, one.lastIndex(), other.lastIndex()});
    while (last > Index{} && !one.isForgotten(last) && !other.mayHold(last, one.hashAt(last)))
        last = last.previous();
    return last;
}

VirtualDisk::StateCopy::StateCopy(PersistentState from)
    : state(std::make_shared<const PersistentState>(std::move(from))),
      matchesLogUpTo(state->log.lastIndex())
{
}

void VirtualDisk::StateCopy::limitMatchTo(const Log &log)
{
    matchesLogUpTo = sharedUpTo(state->log, log, matchesLogUpTo);
}

DiskContent VirtualDisk::StateCopy::content() const
{
    const SnapshotPtr &snapshot = state->log.snapshot();
    return {state->currentTerm, state->votedFor, matchesLogUpTo,
            snapshot ? snapshot->lastIncludedIndex : Index{}};
}

VirtualDisk::VirtualDisk(std::uint64_t seed, NodeId server, PersistentState state)
    : m_seed(hashOf(seed, Draw::SaveDelay, server.value)), m_cachedCopy(std::move(state)),
      m_flushedCopy(m_cachedCopy)
{
}

void VirtualDisk::setOptions(const DiskOptions &options, Instant now)
{
    if (std::exchange(m_options, options).flush == options.flush)
        return;
    m_flushIntervalOrigin = now;
    if (!m_nextFlushTime.isNever())
        m_nextFlushTime = nextFlushAfter(now);
}

Instant VirtualDisk::nextFlushAfter(Instant now) const
{
    if (!m_options.hasCache())
        return now;
    return m_flushIntervalOrigin
           + m_options.flush * ((now - m_flushIntervalOrigin).micros / m_options.flush.micros + 1);
}

bool VirtualDisk::isNeeded() const
{
    return m_options != DiskOptions{} || isSaving() || !m_nextFlushTime.isNever() || m_damage.any();
}

Instant VirtualDisk::nextEvent(Instant raftTimer) const
{
    return std::min({saveEndTime(), m_nextFlushTime, isBlocked() ? Instant::never() : raftTimer});
}

void VirtualDisk::beginSave(PersistentState state, std::optional<Index> logFrom, Instant now)
{
    const std::int64_t micros = scaled(combine(m_seed, static_cast<std::uint64_t>(now.micros)),
                                       m_options.delayMin.micros, m_options.delayMax.micros);
    m_pendingSave = PendingSave{StateCopy(std::move(state)), logFrom, now,
                                now + Duration{std::max<std::int64_t>(micros, 1)}};
}

std::optional<Index> VirtualDisk::endSave(Instant now)
{
    PendingSave ended = *std::exchange(m_pendingSave, std::nullopt);
    writeToCache(std::move(ended.copy), now);
    return ended.logFrom;
}

void VirtualDisk::saveImmediately(PersistentState state, Instant now)
{
    m_pendingSave.reset();
    writeToCache(StateCopy(std::move(state)), now);
}

void VirtualDisk::writeToCache(StateCopy copy, Instant now)
{
    m_cachedCopy = std::move(copy);
    if (!m_options.hasCache())
        flush();
    else if (m_nextFlushTime.isNever())
        m_nextFlushTime = nextFlushAfter(now);
}

void VirtualDisk::flush()
{
    m_flushedCopy = m_cachedCopy;
    m_nextFlushTime = Instant::never();
}

void VirtualDisk::trackLogAndWaitingMessages(const Log &log, const std::vector<MessagePtr> &waiting,
                                             std::optional<std::uint32_t> coveredBySave,
                                             Instant now)
{
    if (m_pendingSave)
        m_pendingSave->copy.limitMatchTo(log);
    m_cachedCopy.limitMatchTo(log);
    m_flushedCopy.limitMatchTo(log);
    // `waiting` is a queue: messages leave at its front, and join at its end.
    const auto first = std::find_if(m_batchesWaitingForSave.begin(), m_batchesWaitingForSave.end(),
                                    [&](const MessageBatch &batch) {
                                        return !waiting.empty() && batch.first == waiting.front();
                                    });
    m_batchesWaitingForSave.erase(m_batchesWaitingForSave.begin(), first);
    std::size_t known = 0;
    for (const MessageBatch &batch : m_batchesWaitingForSave)
        known += batch.count;
    for (; known < waiting.size(); ++known) {
        if (m_batchesWaitingForSave.empty() || coveredBySave == known)
            m_batchesWaitingForSave.push_back({waiting[known]});
        ++m_batchesWaitingForSave.back().count;
        addToGroups(m_batchesWaitingForSave.back().groups, makeHeldGroup(*waiting[known], now));
    }
}

void VirtualDisk::crash()
{
    m_pendingSave.reset();
    m_batchesWaitingForSave.clear();
    m_cachedCopy.matchesLogUpTo = saved()->log.lastIndex();
    m_flushedCopy.matchesLogUpTo = flushed()->log.lastIndex();
    m_flushedCopy.limitMatchTo(saved()->log);
}

void VirtualDisk::loseCache()
{
    m_cachedCopy = m_flushedCopy;
    m_nextFlushTime = Instant::never();
    crash();
}

void VirtualDisk::replace(PersistentState state, const FileDamage &damage)
{
    m_stateBeforeDamage = damage.any() ? undamaged() : nullptr;
    m_damage = damage;
    m_cachedCopy = StateCopy(std::move(state));
    flush();
}

DiskRef VirtualDisk::view() const
{
    if (!isNeeded())
        return {};
    DiskView view{m_options, m_cachedCopy.content(), m_flushedCopy.content(),
                  {},        m_nextFlushTime,        {},
                  m_damage};
    if (m_pendingSave)
        view.save = {m_pendingSave->begin, m_pendingSave->end, m_pendingSave->copy.content()};
    for (const MessageBatch &batch : m_batchesWaitingForSave)
        for (const HeldMessages &group : batch.groups)
            addToGroups(view.waiting, group);
    return DiskRef(std::move(view));
}

std::uint64_t VirtualDisk::hash() const
{
    return fingerprint(saved()->log.hash(), saved()->currentTerm.value, flushed()->log.hash(),
                       flushed()->currentTerm.value, saveEndTime().micros, m_nextFlushTime.micros);
}

} // namespace flotilla
