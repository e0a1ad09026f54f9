#pragma once

#include "formats/scenario/recording.h"
#include "servers/data_folder/branches.h"

#include <QString>

#include <cstdint>
#include <variant>
#include <vector>

namespace flotilla {

/// Requests that only some back ends support (see Capabilities). Unlike actions, they are not part
/// of a scenario.
namespace request {

/// Holds a message in flight back until the user delivers it.
struct HoldMessage {
    std::uint32_t id = 0;
};
/// Holds all messages from one server to another, or releases them.
struct HoldLink {
    NodeId from;
    NodeId to;
    bool isHeld = true;
};
/// Executes a line that was typed into the terminal. The reply arrives with Backend::printed().
struct ExecuteTerminalLine {
    QString line;
};
/// Writes the trace of the current branch to a file. Backend::saved() is emitted on success.
struct SaveTrace {
    QString file;
};
/// Asks for the run's record, from which a scenario can be written. It arrives with
/// Backend::recorded().
struct MakeRunRecord {
    std::vector<RunBookmark> bookmarks;
};
/// Opens or closes the ports for external clients.
struct TakeClients {
    bool isOpen = true;
    std::uint16_t firstPort = 0; ///< The first server's port; 0 chooses any free ports.
};
/// Stores the list of branches with the run. The session of an interactive run sends this request
/// whenever the list changes.
struct StoreBranches {
    BranchesPtr branches;
};

} // namespace request

using BackendRequest =
    std::variant<request::HoldMessage, request::HoldLink, request::ExecuteTerminalLine,
                 request::SaveTrace, request::MakeRunRecord, request::TakeClients,
                 request::StoreBranches>;

} // namespace flotilla
