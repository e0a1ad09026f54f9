#pragma once

#include "formats/scenario/recording.h"
#include "servers/data_folder/branches.h"

#include <QString>

#include <cstdint>
#include <variant>
#include <vector>

namespace flotilla {

/// Requests that only some back ends support (see Capabilities). The others ignore or refuse them.
/// Unlike actions, requests are not part of a scenario.
namespace request {

/// Holds a message in flight back so that the user can decide when it arrives.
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
    /// The first server's port; 0 chooses any free ports. Ignored if the ports have already been
    /// opened since the run was started or resumed.
    std::uint16_t firstPort = 0;
    /// The file with the key that clients need to authenticate; "" means the user's default file
    /// (see ClientKeyFile). If the file is unusable, the ports stay closed. The request then fails
    /// if it names a port or a file; otherwise the back end only warns.
    QString keyFile = {};
};
/// Stores the list of branches with the run. Send this request after each Backend::restore(),
/// because the branch switch is written to disk only then. The session of an interactive run also
/// sends it when a run is opened, and when a branch is renamed or deleted.
struct StoreBranches {
    BranchesPtr branches;
};

} // namespace request

using BackendRequest =
    std::variant<request::HoldMessage, request::HoldLink, request::ExecuteTerminalLine,
                 request::SaveTrace, request::MakeRunRecord, request::TakeClients,
                 request::StoreBranches>;

} // namespace flotilla
