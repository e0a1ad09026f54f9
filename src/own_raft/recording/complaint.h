#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// The reason that a failed test gives in its output. Common error messages of the MIT labs and of
/// Go's runtime are recognised.
struct TestComplaint {
    enum class Kind {
        Unknown,
        Crash,
        Race,
        Hang,
        NoLeader,
        IllegitimateLeader, ///< Two leaders in one term, or a leader without a majority.
        /// The servers' terms differ or change needlessly, or a supposed leader rejects Start().
        TermDisagreement,
        NoAgreement,
        /// Servers have applied different commands, or not the one that the test expects.
        AppliedMismatch,
        ApplyOutOfOrder, ///< Entries arrive on applyCh in the wrong order.
        EarlyCommit,
        StartIndex,
        TooManyOrTooFewRpcs,
        Snapshot,
        LogTooLarge
    };

    Kind kind = Kind::Unknown;
    /// The line of the output that says most about the failure; "" if the output is blank.
    std::string line;
    std::optional<std::int64_t> server; ///< The server id in `line`, if one is recognised.
    std::optional<std::int64_t> index;  ///< The log index in `line`, if one is recognised.
    /// The command that the test waits for, taken from the MIT labs' message "one(COMMAND) failed";
    /// "" if `line` is another message.
    std::string command;
};

[[nodiscard]] TestComplaint parseComplaint(const std::string &output);
/// Returns the first line of `output` that contains `text`, without its leading blanks. Returns ""
/// if no line contains the text.
[[nodiscard]] std::string firstLineContaining(const std::string &output, const char *text);

} // namespace flotilla
