#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// What a failed test complains about. The words of the MIT labs and of Go's runtime are understood.
struct TestComplaint {
    enum class Kind {
        Unknown,
        Crash,
        Race,
        Hang,
        NoLeader,
        IllegitimateLeader, ///< two in a term, or one without a majority
        TermDisagreement,   ///< they differ, or change without need
        NoAgreement,
        AppliedMismatch, ///< servers have applied different commands
        ApplyOutOfOrder, ///< on applyCh
        EarlyCommit,
        StartIndex,
        TooManyOrTooFewRpcs,
        Snapshot,
        LogTooLarge
    };

    Kind kind = Kind::Unknown;
    std::string line;                   ///< that says most about the failure; "" if there is none
    std::optional<std::int64_t> server; ///< its id
    std::optional<std::int64_t> index;
    std::string command; ///< that the test waits for; "" if it does not tell
};

[[nodiscard]] TestComplaint parseComplaint(const std::string &output);
/// Returns the first line that has a text, without the blanks before it; "" if there is none.
[[nodiscard]] std::string firstLineContaining(const std::string &output, const char *text);

} // namespace flotilla
