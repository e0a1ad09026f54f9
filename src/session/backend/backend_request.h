#pragma once

#include "formats/scenario/recording.h"
#include "servers/data_folder/branches.h"

#include <QString>

#include <cstdint>
#include <variant>
#include <vector>

namespace flotilla {

/// Requests that only some back ends follow (Capabilities). Unlike actions, they are no part of a scenario.
namespace request {

/// Holds a message in flight until it is delivered.
struct HoldMessage {
    std::uint32_t id = 0;
};
/// Holds all messages from one server to another, or releases them.
struct HoldLink {
    NodeId from;
    NodeId to;
    bool isHeld = true;
};
/// Carries out a line of the terminal. Backend::printed() brings the reply.
struct ExecuteTerminalLine {
    QString line;
};
/// Writes the trace of the current branch. Backend::saved() confirms it.
struct SaveTrace {
    QString file;
};
/// Asks for the run as a scenario. Backend::recorded() brings it.
struct MakeRunRecord {
    std::vector<RunBookmark> bookmarks;
};
/// Opens or closes the ports for external clients.
struct TakeClients {
    bool isOpen = true;
    std::uint16_t firstPort = 0; ///< 0: any free ports
};
/// Stores the list of branches with the run. The session sends it after each change.
struct StoreBranches {
    BranchesPtr branches;
};

} // namespace request

using BackendRequest =
    std::variant<request::HoldMessage, request::HoldLink, request::ExecuteTerminalLine,
                 request::SaveTrace, request::MakeRunRecord, request::TakeClients,
                 request::StoreBranches>;

} // namespace flotilla
