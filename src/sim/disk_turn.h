#pragma once

#include "core/raft.h"
#include "model/event.h"
#include "sim/turn.h"
#include "sim/virtual_disk.h"

#include <optional>
#include <vector>

namespace flotilla {

/// What a server's disk did in one turn.
struct DiskReport {
    std::vector<EventBody> before; ///< events before the turn's notes
    std::vector<EventBody> after;  ///< events between its notes and its messages
    VirtualDiskPtr disk;           ///< after the turn
    DiskRef view;                  ///< of that disk
};

/// One turn of a server with a VirtualDisk. It steps the core, and begins and ends its saves.
class DiskTurn {
public:
    /// at: the run's time; localTime: the same on the server's clock.
    DiskTurn(Raft &raft, VirtualDisk &disk, Effects &effects, Instant now, Instant localTime);

    /// TimerDue stands for the server's next event, which may be one of its disk.
    void take(RaftInput input);
    void setOptions(const DiskOptions &options);
    /// Sets the report, and the state that has to be written to the server's file.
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
