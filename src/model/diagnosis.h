#pragma once

#include "core/types.h"
#include "model/feed_line.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A location in the source code of a recorded program. Fields that are unknown are "".
struct SourceCodeLocation {
    /// File and line, such as "raft.go:212". For a completed section of code that held a mutex (a
    /// critical section), this is the line of the Unlock call.
    std::string at;
    std::string lock;     ///< The file and line of the critical section's Lock call.
    std::string function; ///< The function at this location, or the one that called Lock.
    /// The calls that led here, such as "replicate (raft.go:80), tick (raft.go:31)".
    std::string callers = {};
};

/// A fact that supports a finding, at a step of the recording.
struct FindingDetail {
    std::size_t step = 0;
    std::string text;
    Instant at = {};
    /// The sequence number of the last event up to and including the step. It is set when the
    /// recording is imported.
    std::uint64_t seq = 0;
};

/// Something that a recorded program did wrong, or that kept it from making progress.
struct RecordedFinding {
    /// The kinds of finding, from the most to the least severe.
    enum class Kind {
        Safety,
        Progress,
        Setup, ///< A mistake in the code that was added to record the program.
        Hint   ///< An unproven suspicion, or a deviation from a rule that seems harmless.
    };

    Kind kind = Kind::Hint;
    /// The id of the violated rule, such as "request-vote-2". It is never translated.
    std::string id;
    std::string rule; ///< The rule's display name, such as "RequestVote 2".
    /// The rule's place in the paper, such as "§5.4" or "Figure 2"; "" if the rule cites none.
    std::string paperSection;
    std::string text;
    /// Advice for the user, such as a line of code to add, or the usual cause of this kind of
    /// problem. It may be "".
    std::string advice;
    std::string server;
    SourceCodeLocation place;
    std::size_t step = 0; ///< The step of the recording at which the problem was found.
    std::string file;
    std::uint64_t line = 0; ///< The step's line number in `file`, a file of the recording.
    Instant at;
    std::size_t count = 1; ///< How often the problem was counted. A set-up mistake counts once.
    std::vector<FindingDetail> details;

    // The following fields are set when the recording is imported, except for a set-up mistake.
    std::uint64_t seq = 0;
    /// The events that led up to this finding, oldest first: recent news about `server` or about
    /// elections. Other findings are left out.
    std::vector<FeedLine> events;

    /// True if the finding is certainly a bug in the recorded program.
    [[nodiscard]] bool isCertainProgramBug() const
    {
        return kind == Kind::Safety || kind == Kind::Progress;
    }
};

enum class TestResult { Unknown, Passed, Failed };

/// The explanation of why a recorded test has failed.
struct FailureChain {
    enum class Certainty {
        Unknown,
        Possible, ///< The first finding may explain the failure, but the recording has no proof.
        Found     ///< The first finding explains the failure.
    };

    Certainty certainty = Certainty::Unknown;
    /// The line of the test's output that most likely reports the failure; "" if the output is
    /// blank.
    std::string failureOutputLine;
    /// The chain of causes, from the failure backwards. Each text reads like "because ..." or
    /// "possibly because ...".
    std::vector<FindingDetail> causalSteps;
    /// A selection of the last RPCs, followed by the final state of each server that has started.
    /// The list is filled only if `certainty` is not Found, or if the program has crashed.
    std::vector<FindingDetail> lastRpcExchanges;
};

/// The complete result of analysing one recorded test.
struct Diagnosis {
    struct SkippedRule {
        std::string id;
        std::string rule;
        /// What the rule needs and the recording lacks, such as "Apply" or "leaderCommit". It is
        /// "" if the rule was skipped without naming what is missing.
        std::string missingRecordKind = {};
    };

    TestResult result = TestResult::Unknown;
    /// The test's output, as far as the recording contains it.
    std::string output;
    /// Sentences that describe the cluster's state at the end of the test, before its shutdown.
    /// If the recording has no events, they say that instead.
    std::string finalStateText;
    /// Why the test has failed; empty unless it has failed.
    std::optional<FailureChain> failure;
    /// The findings. The cause of the failure comes first, if one was identified. The others are
    /// sorted by severity, worst first.
    std::vector<RecordedFinding> findings;
    /// The rules that could not be checked fully, because their data is missing or unreliable.
    std::vector<SkippedRule> skippedRules;

    // The following fields are set when the recording is imported.
    /// A summary of each message's recorded fields, indexed by message id.
    std::vector<std::string> messages;
    /// The events for which FeedLine::isNews() is true (so no heartbeats), oldest first.
    std::vector<FeedLine> news;

    [[nodiscard]] bool hasCertainProgramBug() const
    {
        return std::ranges::any_of(findings, &RecordedFinding::isCertainProgramBug);
    }
    /// True if the test has failed, and no finding is known to be related to the failure.
    [[nodiscard]] bool hasUnexplainedFailure() const
    {
        return failure && failure->certainty == FailureChain::Certainty::Unknown;
    }
    /// Returns the time that the user should look at first, or nothing if no time stands out.
    [[nodiscard]] std::optional<Instant> timeToInspectFirst() const
    {
        if (!failure || failure->certainty != FailureChain::Certainty::Unknown)
            return findings.empty() ? std::nullopt : std::optional(findings.front().at);
        if (!failure->causalSteps.empty())
            return failure->causalSteps.back().at;
        if (failure->lastRpcExchanges.empty())
            return std::nullopt;
        // The last item of `lastRpcExchanges` is at the end of the test, when it usually stops its
        // servers. Return a time one microsecond earlier, when they are still running.
        return Instant{std::max<std::int64_t>(failure->lastRpcExchanges.back().at.micros - 1, 0)};
    }
};

} // namespace flotilla
