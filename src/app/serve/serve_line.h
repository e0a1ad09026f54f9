#pragma once

#include "session/drive.h"

#include <cstdint>
#include <optional>
#include <variant>

namespace flotilla {

/// The highest speed of `flotilla-cli serve`, in virtual seconds per real second.
inline constexpr double kMostServeSpeed = 1000;

/// One parsed input line of `flotilla-cli serve`.
struct ServeLine {
    struct Send {
        /// The client to send through, as in `send C1 "hello"`; empty for the default client.
        std::optional<NodeId> client;
        std::string command;
        /// True if the command was quoted, or is a key-value call typed without `send`. Any other
        /// command may be a mistaken attempt to address one server, as in `S3 hello`.
        bool isQuotedOrKeyValueCall = false;
    };
    enum class Show : std::uint8_t { Status, Commits, Help };
    enum class RequiredLeader : std::uint8_t { Nothing, AnyLeader, ConnectedLeader };
    /// One or more lines of the scenario language that are executed together, and get at most one
    /// answer. The lines may be invalid, in which case executing them reports the error.
    struct ScenarioLines {
        QStringList texts;
        RequiredLeader requiredLeader = RequiredLeader::Nothing;
    };
    struct SetSpeed {
        double speed = 1;
    };
    struct Quit {
        /// True for the scenario command `end`, whose JSON answer has no `lines` field.
        bool isScenarioEndCommand = false;
    };

    std::variant<Send, Show, ScenarioLines, SetSpeed, Quit, Error> what;
};

/// Parses an input line without executing it. It also accepts informal spellings, such as `kill 2`
/// for `crash S2`.
[[nodiscard]] ServeLine parseServeLine(const QString &line, const Names &names, const Drive &drive);

} // namespace flotilla
