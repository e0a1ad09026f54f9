#pragma once

#include "session/drive.h"

#include <cstdint>
#include <optional>
#include <variant>

namespace flotilla {

/// The highest speed of `serve`, in virtual time per real time.
inline constexpr double kMostServeSpeed = 1000;

/// What a line of `serve` asks for.
struct ServeLine {
    struct Send {
        std::optional<NodeId> client; ///< if the line names one
        std::string command;
        bool isQuotedOrKeyValueCall =
            false; ///< it was in quotes, so no word of it is meant for `send`
    };
    enum class Show : std::uint8_t { Status, Commits, Help };
    enum class RequiredLeader : std::uint8_t { Nothing, AnyLeader, ConnectedLeader };
    /// Lines of the scenario language, which get one answer. They may be wrong.
    struct ScenarioLines {
        QStringList texts;
        RequiredLeader requiredLeader = RequiredLeader::Nothing;
        bool dependsOnTime = false; ///< a valid `measure`, `expect`, `at` or `run until`
    };
    struct SetSpeed {
        double speed = 1;
    };
    struct Quit {
        bool isScenarioEndCommand = false; ///< `end`, whose answer has no key `lines`
    };

    std::variant<Send, Show, ScenarioLines, SetSpeed, Quit, Error> what;
};

/// Reads a line as its author means it, such as `kill 2` for `crash S2`. It changes nothing.
[[nodiscard]] ServeLine parseServeLine(const QString &line, const Names &names, const Drive &drive);

} // namespace flotilla
