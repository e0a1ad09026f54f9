#pragma once

#include "model/diagnosis.h"
#include "model/text/plain_text.h"
#include "own_raft/recording.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Returns "endangers safety", "costs progress", "mistake in the set-up" or "hint".
[[nodiscard]] std::string findingKindWords(RecordedFinding::Kind kind);
/// Returns the lines from Lock to Unlock, as in "raft.go:200-268", or the one line that is known.
[[nodiscard]] std::string sourceLinesWords(const SourceCodeLocation &place);
/// Returns these lines with their function, as in "raft.go:200-268 in AppendEntries".
[[nodiscard]] std::string sourcePlaceWords(const SourceCodeLocation &place);
/// Returns "Called from" with the callers; "" if they are unknown.
[[nodiscard]] std::string callersWords(const SourceCodeLocation &place);
/// Returns the text with its rule, as in "S0 votes for S2, ... (RequestVote 2, §5.4)".
[[nodiscard]] std::string findingWords(const RecordedFinding &finding);
/// Returns a finding in one line, as a compiler words it: place, kind, text.
[[nodiscard]] std::string compilerStyleFindingLine(const RecordedFinding &finding);
/// Returns the usual cause as a sentence, or the line to add; "" if there is neither.
[[nodiscard]] std::string adviceWords(const RecordedFinding &finding);
/// Returns the names of the rules that were left out and what they need, in one line.
[[nodiscard]] std::string leftOutRulesWords(const Diagnosis &diagnosis);
/// Returns the heading of the first finding, or that none is the cause.
[[nodiscard]] std::string causeHeadingWords(const FailureChain &failure);

/// Returns a length of time, as in "250 ms" or "3.2 s".
[[nodiscard]] std::string recordedDurationWords(std::int64_t micros);
/// Returns a time of the recording, as in "3.250 s".
[[nodiscard]] std::string recordedTimeWords(std::int64_t micros);
/// Returns "entry 7" or "entries 7 to 9".
[[nodiscard]] std::string indexRangeWords(std::int64_t first, std::int64_t last);
/// Returns each field with the value that the program has given it; "" for one that is unknown.
[[nodiscard]] std::vector<std::string> messageFieldWords(const RecordedRequest &request);
[[nodiscard]] std::vector<std::string> messageFieldWords(const RecordedReply &reply,
                                                         RequestKind kind);
/// Returns the name of a request with its fields.
[[nodiscard]] std::string requestWords(const RecordedRequest &request);

} // namespace flotilla
