#include "sim/disk_turn.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace flotilla {

DiskTurn::DiskTurn(Raft &raft, VirtualDisk &disk, Effects &effects, Instant now, Instant localTime)
    : m_raft(raft), m_disk(disk), m_effects(effects), m_now(now), m_localTime(localTime)
{
    m_effects.save = false;
    (void)refreshDiskView();
}

/// Brings the disk up to date with the Raft core, and returns a view of the disk for an event.
DiskRef DiskTurn::refreshDiskView()
{
    m_disk.trackLogAndWaitingMessages(m_raft.log(), m_raft.waitingForSave(), m_raft.coveredBySave(),
                                      m_now);
    m_report.view = m_disk.view();
    return m_report.view;
}

void DiskTurn::step(RaftInput input)
{
    m_raft.step(std::move(input), m_localTime, m_effects);
}

void DiskTurn::take(RaftInput input)
{
    if (std::holds_alternative<TimerDue>(input))
        handleTimer();
    else if (const auto *saved = std::get_if<Saved>(&input))
        saveImmediately(*saved);
    else
        step(std::move(input));
    saveChanges();
}

/// Handles the server's earliest timed event: the end of a save, a flush of the disk cache, or
/// Raft's timer. If several are due at the same time, this is also their order of priority.
void DiskTurn::handleTimer()
{
    const Instant due = m_disk.nextEvent(m_raft.nextTimer() - (m_localTime - m_now));
    if (due == m_disk.saveEndTime())
        endSave();
    else if (due == m_disk.nextFlush())
        flush();
    else
        step(TimerDue{});
}

void DiskTurn::endSave()
{
    requestFileWrite(m_disk.endSave(m_now));
    step(Saved{.isOfBegunSave = true});
    m_report.before.emplace_back(what::SaveEnd{{refreshDiskView()}, false});
}

void DiskTurn::flush()
{
    m_disk.flush();
    m_report.before.emplace_back(what::Flush{{refreshDiskView()}});
}

/// Handles the `persist` action: saves the current state without delay. Changes that Raft makes in
/// response to this save are not part of it.
void DiskTurn::saveImmediately(const Saved &saved)
{
    m_disk.saveImmediately(m_raft.persistent(), m_now);
    requestFileWrite(m_raft.unsavedFrom());
    step(saved);
    m_report.before.emplace_back(what::SaveEnd{{refreshDiskView()}, true});
}

/// Saves the changes that Raft has asked to save; on a slow disk it only begins the save. Does
/// nothing if saves are left to the `persist` action. Also does nothing during a save, because new
/// changes wait until that save ends.
void DiskTurn::saveChanges()
{
    if (!m_effects.save || m_raft.options().persist != Persist::Implicit || m_disk.isSaving())
        return;
    if (m_disk.options().isSlow()) {
        m_disk.beginSave(m_raft.persistent(), m_raft.unsavedFrom(), m_now);
        m_raft.beginSave();
        m_report.after.emplace_back(what::SaveBegin{{refreshDiskView()}});
        return;
    }
    while (m_effects.save) {
        requestFileWrite(m_raft.unsavedFrom());
        step(Saved{});
    }
    m_disk.saveImmediately(m_raft.persistent(), m_now);
    m_report.after.emplace_back(what::SaveEnd{{refreshDiskView()}, true});
}

/// Records that this turn has to write the server's file, with the log from index `logFrom` on.
/// Several calls in one turn are merged, and the lowest index is used.
void DiskTurn::requestFileWrite(std::optional<Index> logFrom)
{
    if (!m_requestedFileWrite)
        m_requestedFileWrite.emplace(logFrom);
    else if (logFrom)
        m_requestedFileWrite->logFrom =
            std::min(*logFrom, m_requestedFileWrite->logFrom.value_or(*logFrom));
}

void DiskTurn::setOptions(const DiskOptions &options)
{
    m_disk.setOptions(options, m_now);
    if (m_disk.nextFlush() <= m_now)
        flush();
}

void DiskTurn::finish(ServerFacts &facts)
{
    if (const DiskRef told = m_report.view; told != refreshDiskView())
        m_report.after.emplace_back(what::DiskChange{{m_report.view}});
    if (m_requestedFileWrite)
        m_requestedFileWrite->state = m_disk.saved();
    facts.save = std::move(m_requestedFileWrite);
    m_report.disk = std::make_shared<const VirtualDisk>(m_disk);
    facts.disk = std::make_shared<const DiskReport>(std::move(m_report));
}

} // namespace flotilla
