#pragma once

#include "model/diagnosis.h"
#include "model/text/plain_text.h"
#include "own_raft/recording/recording.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Returns "endangers safety", "costs progress", "mistake in the set-up" or "hint".
[[nodiscard]] std::string findingKindWords(RecordedFinding::Kind kind);
/// Returns the source lines of a locked section from Lock to Unlock, as in "raft.go:200-268". Names
/// just one line if both lines are the same or only one is known. Returns "" if neither is known.
[[nodiscard]] std::string sourceLinesWords(const SourceCodeLocation &place);
/// Returns the source lines of `place` and its function, as in "raft.go:200-268 in AppendEntries".
[[nodiscard]] std::string sourcePlaceWords(const SourceCodeLocation &place);
/// Returns "Called from" followed by the callers of `place`, or "" if the callers are unknown.
[[nodiscard]] std::string callersWords(const SourceCodeLocation &place);
/// Returns a finding's text and rule, as in "S0 votes for S2, ... (RequestVote 2, §5.4)". For a
/// set-up mistake, returns just the text.
[[nodiscard]] std::string findingWords(const RecordedFinding &finding);
/// Formats a finding as one line in the style of a compiler message: "location: kind: text". An
/// unknown location is left out.
[[nodiscard]] std::string compilerStyleFindingLine(const RecordedFinding &finding);
/// Returns a sentence with the usual cause of a finding or, for a set-up mistake, with the fix.
/// Returns "" if the finding has no advice.
[[nodiscard]] std::string adviceWords(const RecordedFinding &finding);
/// Returns one line that names the rules that were not fully checked and, where known, what the
/// recording lacks. Returns "" if there are no such rules.
[[nodiscard]] std::string leftOutRulesWords(const Diagnosis &diagnosis);
/// Returns the heading for the cause of a failed test: "The cause", "A possible cause" or "No
/// finding explains this failure".
[[nodiscard]] std::string causeHeadingWords(const FailureChain &failure);

/// Returns a length of time, as in "250 ms" or "3.2 s".
[[nodiscard]] std::string recordedDurationWords(std::int64_t micros);
/// Returns a time of the recording, as in "3.250 s".
[[nodiscard]] std::string recordedTimeWords(std::int64_t micros);
/// Returns "entry 7" or "entries 7 to 9".
[[nodiscard]] std::string indexRangeWords(std::int64_t first, std::int64_t last);
/// Returns one text per field of a request, as in "term 3". Index fields are numbered as the
/// program sent them, but the range of entries counts from 1. The text for an unknown field is "".
[[nodiscard]] std::vector<std::string> messageFieldWords(const RecordedRequest &request);
[[nodiscard]] std::vector<std::string> messageFieldWords(const RecordedReply &reply,
                                                         RequestKind kind);
/// Returns the name of a request with its fields.
[[nodiscard]] std::string requestWords(const RecordedRequest &request);

} // namespace flotilla
