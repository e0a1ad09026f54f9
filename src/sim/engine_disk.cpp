#include "model/text/phrases.h"
#include "sim/disk_turn.h"
#include "sim/engine.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns a PowerFailure event that lists the entries, term and vote that a server has lost.
/// `before` is the server before the crash. The caller fills in the event's `disk` and
/// `losesCache`.
what::PowerFailure makePowerFailureEvent(const ServerView &before,
                                         const PersistentState &survivingState)
{
    const Index kept = sharedUpTo(survivingState.log, before.log, survivingState.log.lastIndex());
    what::PowerFailure lost;
    if (kept < before.log.lastIndex()) {
        lost.lostFrom = kept.next();
        lost.lostTo = before.log.lastIndex();
    }
    if (survivingState.currentTerm < before.status.currentTerm)
        lost.lostTerm = before.status.currentTerm;
    if (lost.lostTerm != Term{} || survivingState.votedFor != before.status.votedFor)
        lost.lostVote = before.status.votedFor;
    return lost;
}

std::string damageReason(const FileDamage &damage)
{
    if (damage.isWiped)
        return phrase("Engine", "its file is gone");
    if (damage.unreadable != Index{})
        return phrase("Engine", "entry %1 of its file is unreadable")
            .arg(numeral(damage.unreadable));
    if (damage.lostEntries == 1)
        return phrase("Engine", "its file lacks its last entry");
    return phrase("Engine", "its file lacks its last %1 entries")
        .arg(std::to_string(damage.lostEntries));
}

} // namespace

// Disk state in the engine

/// Returns a copy of the server's VirtualDisk. If the server has no VirtualDisk, returns a default
/// disk that holds the server's saved state.
VirtualDisk Engine::virtualDisk(NodeId id) const
{
    const VirtualDiskPtr &disk = m_run.disks[id.value];
    return disk ? *disk : VirtualDisk(m_run.setup.seed, id, diskOf(id));
}

bool Engine::hasBlockingDisk() const
{
    return std::any_of(m_run.disks.begin(), m_run.disks.end(),
                       [](const VirtualDiskPtr &disk) { return disk && disk->options().blocking; });
}

/// Stores the new state of a server's disk, and updates the server's timer and blocked flag in the
/// schedule. An empty `view` means that the server no longer needs a VirtualDisk.
void Engine::keepDisk(NodeId id, VirtualDiskPtr disk, DiskRef view)
{
    ServerView &server = m_run.servers[id.value];
    m_run.onDisk[id.value] = *disk->saved();
    m_run.schedule.setTimer(id, disk->nextEvent(server.timer.due));
    m_run.schedule.setBlocked(id, disk->isBlocked());
    m_run.disks[id.value] = view ? std::move(disk) : nullptr;
    server.disk = std::move(view);
}

void Engine::keepDisk(NodeId id, const VirtualDisk &disk)
{
    keepDisk(id, std::make_shared<const VirtualDisk>(disk), disk.view());
}

/// Stores `disk` as the server's disk, and records a DiskChange event if its view has changed.
void Engine::changeDisk(NodeId id, const VirtualDisk &disk)
{
    const ServerView &server = m_run.servers[id.value];
    const DiskRef before = server.disk;
    keepDisk(id, disk);
    if (server.disk != before)
        tell(id, &server.status, what::DiskChange{{server.disk}});
}

/// Stores the disk in `report`, and records the events in `report.before`. These events precede the
/// Raft core's own events, so they carry the server's status from before the turn.
void Engine::recordDisk(NodeId id, const DiskReport &report)
{
    keepDisk(id, report.disk, report.view);
    for (const EventBody &event : report.before)
        tell(id, &m_run.servers[id.value].status, event);
}

/// Handles the pending turns (`m_orders`) of crashed servers, and removes them from the list. Such
/// a turn is a flush of the disk cache, which outlives a crash. The engine does the flush itself,
/// because the server is not running.
void Engine::flushWhileDown()
{
    const auto isDown = [this](const Order &order) {
        return order.endpoint.isServer() && !m_run.servers[order.endpoint.value].up;
    };
    for (const Order &order : m_orders) {
        if (!isDown(order))
            continue;
        const NodeId id = order.endpoint;
        VirtualDisk disk = virtualDisk(id);
        Turn turn;
        turn.key = {disk.nextFlush(), id, EventKind::Timer, NodeId{}, 0, 0};
        turn.at = std::max(m_run.now, disk.nextFlush());
        disk.flush();
        turn.stateHash = disk.hash();
        DiskReport report{{}, {}, std::make_shared<const VirtualDisk>(disk), disk.view()};
        report.before.emplace_back(what::Flush{{report.view}});
        auto &facts = std::get<ServerFacts>(turn.facts);
        facts.status = m_run.servers[id.value].status;
        facts.plans = m_run.plans[id.value];
        facts.disk = std::make_shared<const DiskReport>(std::move(report));
        m_round.turns.add() = std::move(turn);
    }
    std::erase_if(m_orders, isDown);
}

// The `disk` action

Result<Done> Engine::apply(const act::Disk &disk)
{
    m_run.usesDisks = true;
    if (disk.servers.empty())
        disk.change.applyTo(m_run.diskOptions);
    for (const NodeId id : disk.servers.empty() ? m_run.names.serverIds() : disk.servers)
        if (auto done = setDiskOptions(id, disk.change); !done)
            return done;
    return Done{};
}

Result<Done> Engine::setDiskOptions(NodeId id, const DiskOptionsChange &change)
{
    VirtualDisk disk = virtualDisk(id);
    DiskOptions options = disk.options();
    change.applyTo(options);
    if (options == disk.options())
        return Done{};
    const ServerView &server = m_run.servers[id.value];
    if (server.up)
        return input(id, SetDisk{options, std::make_shared<const VirtualDisk>(std::move(disk))});
    disk.setOptions(options, m_run.now);
    if (disk.nextFlush() <= m_run.now) {
        disk.flush();
        keepDisk(id, disk);
        tell(id, &server.status, what::Flush{{server.disk}});
    }
    changeDisk(id, disk);
    return Done{};
}

// The `powerfail` action

Result<Done> Engine::apply(const act::PowerFail &failure)
{
    m_run.usesDisks = true;
    std::vector<ServerView> before;
    for (const NodeId id : failure.servers.empty() ? m_run.names.serverIds() : failure.servers) {
        before.push_back(m_run.servers[id.value]);
        if (before.back().up)
            if (auto crashed = apply(act::Crash{id}); !crashed)
                return crashed;
    }
    for (const ServerView &server : before)
        if (auto done = losePower(server); !done)
            return done;
    return Done{};
}

Result<Done> Engine::losePower(const ServerView &before)
{
    const NodeId id = before.id;
    const ServerView &server = m_run.servers[id.value];
    VirtualDisk disk = virtualDisk(id);
    const bool losesCache = !disk.nextFlush().isNever();
    disk.loseCache();
    const PersistentState &survivingState = *disk.saved();
    if (losesCache) {
        if (auto replaced = replaceFile(id, survivingState, {}); !replaced)
            return replaced;
        m_run.safety.wiped(server);
        keepDisk(id, disk);
        showSavedState(id);
    }
    what::PowerFailure event = makePowerFailureEvent(before, survivingState);
    event.disk = server.disk;
    event.losesCache = losesCache;
    tell(id, &server.status, std::move(event));
    watchSafety(id, std::nullopt);
    return losesCache ? doubtAcknowledgements() : Done{};
}

/// Tells each leader that its followers may have lost entries that they have acknowledged. A leader
/// normally keeps nextIndex above matchIndex, so it would never send those entries again.
Result<Done> Engine::doubtAcknowledgements()
{
    for (const ServerView &server : m_run.servers)
        if (server.leads())
            if (auto done = input(server.id, DoubtAcknowledgements{}); !done)
                return done;
    return Done{};
}

// The `damage` action

std::optional<Error> Engine::whyNotDamaged(const act::Damage &damage) const
{
    const ServerView &server = m_run.servers[damage.server.value];
    if (server.up)
        return Error{phrase("Engine", "damage %1: it is up; crash it first").arg(server.name)};
    if (m_run.isLost.test(server.id.value) || (server.disk && server.disk->damage.isWiped))
        return Error{phrase("Engine", "damage %1: its file is gone already; rebuild it first")
                         .arg(server.name)};
    const Index first = server.status.snapshotIndex.next();
    const Index last = server.log.lastIndex();
    const std::uint32_t count = last >= first ? last.value - first.value + 1 : 0;
    const bool fits = damage.how == act::Damage::How::Tail
                          ? damage.number >= 1 && damage.number <= count
                          : Index{damage.number} >= first && Index{damage.number} <= last;
    if (fits || damage.how == act::Damage::How::Wipe)
        return std::nullopt;
    if (count == 0)
        return Error{phrase("Engine", "damage %1: its file has no entries outside a snapshot; "
                                      "write \"damage %1 wipe\"")
                         .arg(server.name)};
    return Error{phrase("Engine", "damage %1: its file has the entries %2 to %3; write entry= with "
                                  "one of these, or tail= with 1 to %4")
                     .arg(server.name, numeral(first), numeral(last), std::to_string(count))};
}

Result<Done> Engine::apply(const act::Damage &damage)
{
    m_run.usesDisks = true;
    const NodeId id = damage.server;
    VirtualDisk disk = virtualDisk(id);
    PersistentState survivingState = *disk.saved();
    FileDamage all = disk.damage();
    if (damage.how == act::Damage::How::Wipe) {
        survivingState = {};
        all = {true, 0, {}};
    } else if (damage.how == act::Damage::How::Tail) {
        survivingState.log.truncateFrom({survivingState.log.lastIndex().value - damage.number + 1});
        all.lostEntries += damage.number;
        all.unreadable = survivingState.log.has(all.unreadable) ? all.unreadable : Index{};
    } else if (all.unreadable == Index{} || Index{damage.number} < all.unreadable) {
        all.unreadable = {damage.number};
    }
    if (auto replaced = replaceFile(id, survivingState, all); !replaced)
        return replaced;
    const ServerView &server = m_run.servers[id.value];
    m_run.safety.wiped(server);
    disk.replace(std::move(survivingState), all);
    keepDisk(id, disk);
    showSavedState(id);
    tell(id, &server.status, what::Damage{{server.disk}, {}});
    watchSafety(id, std::nullopt);
    return Done{};
}

std::optional<Error> Engine::whyNotRestarted(NodeId id) const
{
    const ServerView &server = m_run.servers[id.value];
    if (server.up)
        return Error{phrase("Engine", "restart %1: it is up; crash it first").arg(server.name)};
    if (m_run.options[id.value].broken.contains(Rule::RefuseDamaged))
        return std::nullopt;
    if (m_run.isLost.test(id.value))
        return Error{phrase("Engine",
                            "restart %1: its saved state is lost, so it could vote twice in "
                            "one term; rebuild it from the leader instead (rebuild %1)")
                         .arg(server.name)};
    if (server.isDamaged())
        return Error{phrase("Engine", "restart %1: %2, so it may have forgotten a vote or entries "
                                      "that it has acknowledged; rebuild it from the leader "
                                      "instead (rebuild %1)")
                         .arg(server.name, damageReason(server.disk->damage))};
    return std::nullopt;
}

/// Replaces a server's damaged or lost file with a valid file that holds what is left of its saved
/// state, which may be nothing. The log is truncated at the first unreadable entry. Used with
/// rule.refuseDamaged=off.
Result<Done> Engine::salvageFile(NodeId id)
{
    const ServerView &server = m_run.servers[id.value];
    if (m_run.isLost.test(id.value)) {
        if (auto aside = putAside(id); !aside)
            return aside;
        if (!m_run.setup.servers[id.value].isDamaged)
            if (auto wiped = apply(act::Damage{id}); !wiped)
                return wiped.error();
        m_run.isLost.reset(id.value);
    }
    if (const Index unreadable = server.disk ? server.disk->damage.unreadable : Index{};
        unreadable != Index{}) {
        const std::uint32_t rest = server.log.lastIndex().value - unreadable.value + 1;
        if (auto cut = apply(act::Damage{id, act::Damage::How::Tail, rest}); !cut)
            return cut.error();
    }
    VirtualDisk disk = virtualDisk(id);
    disk.replace(*disk.saved());
    auto done = putAside(id);
    if (done)
        done = replaceFile(id, *disk.saved(), {});
    if (!done)
        return done;
    changeDisk(id, disk);
    return doubtAcknowledgements();
}

} // namespace flotilla
