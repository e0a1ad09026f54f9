#pragma once

#include "core/raft.h"
#include "model/event.h"
#include "sim/turn.h"
#include "sim/virtual_disk.h"

#include <optional>
#include <vector>

namespace flotilla {

/// The disk events of one server's turn, and the state of its disk afterwards.
struct DiskReport {
    std::vector<EventBody> before; ///< Events to record before the Raft core's notes.
    /// Events to record after the Raft core's notes, but before the messages that the turn sends.
    std::vector<EventBody> after;
    VirtualDiskPtr disk; ///< A copy of the disk after the turn.
    /// A description of `disk`, for events and views. Empty if VirtualDisk::isNeeded() is false.
    DiskRef view;
};

/// Runs one turn of a server that has a VirtualDisk: steps the Raft core, and begins and ends the
/// saves that the core asks for.
class DiskTurn {
public:
    /// Starts a turn at the run's time `now`, which is `localTime` on the server's own clock.
    DiskTurn(Raft &raft, VirtualDisk &disk, Effects &effects, Instant now, Instant localTime);

    /// Handles `input`, then saves the changes if a save is due. TimerDue means the server's next
    /// timed event: the end of a save, a flush, or Raft's own timer.
    void take(RaftInput input);
    void setOptions(const DiskOptions &options);
    /// Ends the turn. Stores in `facts` the DiskReport and, if a save has ended, the state to write
    /// to the server's file.
    void finish(ServerFacts &facts);

private:
    void handleTimer();
    void endSave();
    void flush();
    void saveImmediately(const Saved &saved);
    void step(RaftInput input);
    void saveChanges();
    void requestFileWrite(std::optional<Index> logFrom);
    [[nodiscard]] DiskRef refreshDiskView();

    Raft &m_raft;
    VirtualDisk &m_disk;
    Effects &m_effects;
    Instant m_now;
    Instant m_localTime;
    DiskReport m_report;
    std::optional<SaveOrder> m_requestedFileWrite;
};

} // namespace flotilla
