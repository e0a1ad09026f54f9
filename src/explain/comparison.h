#pragma once

#include "core/entry.h"
#include "model/timeline.h"

#include <optional>
#include <string>

namespace flotilla {

/// What one way of a run has cost against another, from where they part up to an instant.
struct RunComparison {
    /// A command that both were given, and when each committed it; none: not yet.
    struct Delay {
        CommandPtr command;
        std::optional<Instant> here;
        std::optional<Instant> there;
        Duration by; ///< how much later here; of what is not committed yet: so far
    };

    std::optional<Instant> parting; ///< none: they are the same up to that instant
    std::optional<Delay> delay;     ///< the longest, either way; none: no command was delayed
    int elections = 0;              ///< held here, less those there
    bool isAlone = true;            ///< besides the act that parts them nothing was done since
    bool isForgotten = false;       ///< one of them has let go of where they part: nothing is known

    /// Nothing that lasts: every command was committed at the same instant, after as many elections.
    [[nodiscard]] bool isEven() const { return !delay && elections == 0; }
};

/// So many commands after the parting are compared: what comes of it shows in these, while what
/// comes much later is chance.
inline constexpr std::uint32_t kComparedCommands = 200;

/// The instant is one that both have come to.
[[nodiscard]] RunComparison compare(const Timeline &here, const Timeline &there, Instant at);

/// "“crash S3” cost 412 ms and one election."; act: what is done here and not there.
[[nodiscard]] std::string costWords(const RunComparison &comparison, const std::string &act);
/// The delay behind it: "“x=3” was committed at 1.412 s instead of 1.000 s."; "" where there is none.
[[nodiscard]] std::string delayWords(const RunComparison &comparison);

} // namespace flotilla
