#include "own_raft/recording/complaint.h"

#include "model/text/trace_lines.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

namespace flotilla {

namespace {

TestComplaint::Kind kindOfComplaint(std::string_view line)
{
    using enum TestComplaint::Kind;
    static constexpr auto kWords = std::to_array<std::pair<std::string_view, TestComplaint::Kind>>(
        {{"test timed out", Hang},
         {"SIGQUIT: ", Hang},
         {"all goroutines are asleep", Hang},
         {"test took longer than", Hang},
         {"expected one leader, got none", NoLeader},
         {"(>1) leaders", IllegitimateLeader},
         {"claims to be leader", IllegitimateLeader},
         {"servers disagree on term", TermDisagreement},
         {"term changed too often", TermDisagreement},
         {"rejected Start()", TermDisagreement},
         {"Start() failed", TermDisagreement},
         {"failed to reach agreement", NoAgreement},
         {"decided for index", NoAgreement},
         {"apply out of order", ApplyOutOfOrder},
         {"apply error: commit index", AppliedMismatch},
         {"committed values do not match", AppliedMismatch},
         {"committed for index", AppliedMismatch},
         {"committed but no majority", EarlyCommit},
         {"some have committed before Start", EarlyCommit},
         {": got index ", StartIndex},
         {": expected index ", StartIndex},
         {": unexpected index ", StartIndex},
         {"many RPC", TooManyOrTooFewRpcs},
         {"many or few RPCs", TooManyOrTooFewRpcs},
         {"snapshot decode error", Snapshot},
         {"nil snapshot", Snapshot},
         {"snapshot doesn't match", Snapshot},
         {"Log size too large", LogTooLarge},
         {"logs were not trimmed", LogTooLarge}});
    for (const auto &[words, kind] : kWords)
        if (line.contains(words))
            return kind;
    if (line.starts_with("panic:") || line.starts_with("fatal error:"))
        return Crash;
    return line.contains("DATA RACE") ? Race : Unknown;
}

/// Rates how much a line of a test's output says about the failure, from 0 for an empty line to 6.
int outputLineRelevance(std::string_view line)
{
    if (const TestComplaint::Kind kind = kindOfComplaint(line);
        kind != TestComplaint::Kind::Unknown)
        return kind == TestComplaint::Kind::Race ? 5 : 6;
    const auto has = [line](const char *word) { return line.contains(word); };
    if (has("Fatal") || has("apply error") || has("Error:") || has("Assertion"))
        return 4;
    if (has(".go:") && has(": ") && !has(" +0x"))
        return 3;
    constexpr std::array<std::string_view, 6> kFrame{
        "FAIL", "--- ", "=== ", "exit status", "ok ", "make"};
    const bool isFrame =
        std::ranges::any_of(kFrame, [line](auto word) { return line.starts_with(word); });
    return line.empty() ? 0 : isFrame ? 1 : 2;
}

std::string_view takeOutputLine(std::string_view &rest)
{
    const CutLine cut = firstLine(rest);
    rest.remove_prefix(cut.length);
    return cut.line.substr(std::min(cut.line.find_first_not_of(" \t"), cut.line.size()));
}

std::optional<std::int64_t> numberAfterPrefix(std::string_view line, std::string_view words)
{
    const std::size_t at = line.find(words);
    if (at == std::string_view::npos)
        return std::nullopt;
    const std::string digits(line.substr(at + words.size()));
    std::int64_t number = 0;
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return read.ec == std::errc() ? std::optional(number) : std::nullopt;
}

} // namespace

TestComplaint parseComplaint(const std::string &output)
{
    std::string_view best;
    int highest = 0;
    for (std::string_view rest = output; !rest.empty();) {
        const std::string_view line = takeOutputLine(rest);
        // Break ties between equally relevant lines. Of several error messages (weight 4 or more),
        // take the first, because the later ones may be its consequences. Of several ordinary
        // lines, take the last, because it is closest to the failure.
        const int weight = outputLineRelevance(line);
        if (weight > highest || (weight == highest && weight < 4)) {
            best = line;
            highest = weight;
        }
    }
    TestComplaint complaint{
        kindOfComplaint(best), std::string(best), numberAfterPrefix(best, "server "), {}, {}};
    for (const char *words :
         {"commit index=", "match: index ", "for index ", ", got ", "out of order "})
        complaint.index = complaint.index ? complaint.index : numberAfterPrefix(best, words);
    const std::size_t begin = best.find("one(");
    const std::size_t end = best.rfind(") failed");
    if (begin < end && end != std::string_view::npos)
        complaint.command = best.substr(begin + 4, end - begin - 4);
    return complaint;
}

std::string firstLineContaining(const std::string &output, const char *text)
{
    for (std::string_view rest = output; !rest.empty();)
        if (const std::string_view line = takeOutputLine(rest); line.contains(text))
            return std::string(line);
    return {};
}

} // namespace flotilla
