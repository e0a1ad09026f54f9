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

/// A place in the source of a recorded program. Parts that are unknown are "".
struct SourceCodeLocation {
    std::string at;       ///< as in "raft.go:212"; of a locked section, its Unlock
    std::string lock;     ///< the line of its Lock
    std::string function; ///< that called Lock
    std::string callers =
        {}; ///< of that function, as in "replicate (raft.go:80), tick (raft.go:31)"
};

/// A fact that supports a finding, at a step of the recording.
struct FindingDetail {
    std::size_t step = 0;
    std::string text;
    Instant at = {};
    std::uint64_t seq = 0; ///< of its event, once the recording is imported
};

/// Something that a recorded program did wrong, or that kept it from making progress.
struct RecordedFinding {
    /// The worst first.
    enum class Kind {
        Safety,
        Progress,
        Setup, ///< a mistake in the lines that record the program
        Hint   ///< the recording cannot decide
    };

    Kind kind = Kind::Hint;
    std::string id;           ///< of the rule, as in "request-vote-2"; never translated
    std::string rule;         ///< as in "RequestVote 2"
    std::string paperSection; ///< of the paper, as in "§5.4"; "" if it has none
    std::string text;
    std::string advice; ///< the usual cause if the recording fits it, or the line to add
    std::string server;
    SourceCodeLocation place;
    std::size_t step = 0; ///< where it begins, in the steps of the recording
    std::string file;
    std::uint64_t line = 0; ///< of that file
    Instant at;
    std::size_t count = 1; ///< how often it happened at this place
    std::vector<FindingDetail> details;

    // Set when the recording is imported.
    std::uint64_t seq = 0;
    std::vector<FeedLine> events; ///< the last ones before it, oldest first

    /// True if the program is at fault for certain.
    [[nodiscard]] bool isCertainProgramBug() const
    {
        return kind == Kind::Safety || kind == Kind::Progress;
    }
};

enum class TestResult { Unknown, Passed, Failed };

/// Why a test has failed.
struct FailureChain {
    enum class Certainty {
        Unknown,
        Possible, ///< the first finding fits the failure, but the recording does not prove it
        Found     ///< the first finding explains it
    };

    Certainty certainty = Certainty::Unknown;
    std::string failureOutputLine;          ///< the line of the test's output; "" if there is none
    std::vector<FindingDetail> causalSteps; ///< from the failure back, each as in "because ..."
    std::vector<FindingDetail> lastRpcExchanges; ///< the last ones, unless the cause is found
};

/// Everything that Flotilla says about one recorded test.
struct Diagnosis {
    struct SkippedRule {
        std::string id;
        std::string rule;
        std::string missingRecordKind =
            {}; ///< as in "Apply"; "" for a variable or a mistake in the set-up
    };

    TestResult result = TestResult::Unknown;
    std::string output;                    ///< of a failed test
    std::string finalStateText;            ///< the state of the cluster at the end, in sentences
    std::optional<FailureChain> failure;   ///< of a failed test
    std::vector<RecordedFinding> findings; ///< the cause of a failure, and then the worst first
    std::vector<SkippedRule> skippedRules; ///< rules that need something that the recording lacks

    // Set when the recording is imported.
    std::vector<std::string> messages; ///< by id: the fields as the program has given them
    std::vector<FeedLine> news;        ///< the events without heartbeats, oldest first

    [[nodiscard]] bool hasCertainProgramBug() const
    {
        return std::ranges::any_of(findings, &RecordedFinding::isCertainProgramBug);
    }
    /// True if the test has failed, and none of the findings is known to have to do with that.
    [[nodiscard]] bool hasUnexplainedFailure() const
    {
        return failure && failure->certainty == FailureChain::Certainty::Unknown;
    }
    /// Returns the time to look at first; nothing if no time stands out.
    [[nodiscard]] std::optional<Instant> timeToInspectFirst() const
    {
        if (!failure || failure->certainty != FailureChain::Certainty::Unknown)
            return findings.empty() ? std::nullopt : std::optional(findings.front().at);
        if (!failure->causalSteps.empty())
            return failure->causalSteps.back().at;
        if (failure->lastRpcExchanges.empty())
            return std::nullopt;
        // The test stops its servers at the time of the last row.
        return Instant{std::max<std::int64_t>(failure->lastRpcExchanges.back().at.micros - 1, 0)};
    }
};

} // namespace flotilla
