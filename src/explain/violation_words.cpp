#include "explain/violation_words.h"

#include "core/key_value.h"
#include "model/command_label.h"
#include "model/safety_properties.h"
#include "model/text/phrases.h"
#include "model/text/plain_text.h"
#include "model/time_text.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kMostViolationArguments = 5;

/// The sentence templates for one kind of violation. %1 … %5 stand for the violation's arguments.
struct ViolationSentences {
    /// The English sentence for traces. Its placeholders must appear in ascending order, so that
    /// matchPlaceholders() can recover the arguments.
    const char *inTrace = nullptr;
    /// The translated template for the window; empty if this kind of violation has none.
    std::optional<Phrase> inWindow = {};
};

ViolationSentences sentencesOf(ViolationKind kind)
{
    switch (kind) {
    case ViolationKind::TwoLeaders:
        // The window uses the past tense, because the first leader may have stepped down or
        // crashed.
        return {"%1 and %2 both lead term %3",
                phrase("Violation", "%1 and %2 were both elected in term %3")};
    case ViolationKind::SecondVoteSent:
        return {"%1 votes for %2 in term %3, and has voted for %4 in that term",
                phrase("Violation", "%1 votes for %2 in term %3, but it has already voted for %4")};
    case ViolationKind::TermNotSaved:
        return {"the disk of %1 lacks term %2, in which it has answered",
                phrase("Violation", "%1 has replied in term %2, but this term is not on its disk")};
    case ViolationKind::VoteNotSaved:
        return {"the disk of %1 lacks its vote for %2 in term %3",
                phrase("Violation",
                       "%1 has voted for %2 in term %3, but this vote is not on its disk")};
    case ViolationKind::EntriesNotSaved:
        return {"the disk of %1 lacks entries up to %2, which it has acknowledged",
                phrase("Violation",
                       "%1 has confirmed the entries up to %2, but they are not all on its disk")};
    case ViolationKind::AppliedTwice:
        return {"command %1 of %2 is applied once more, as entry %3; its command %4 was applied as "
                "entry %5",
                phrase("Violation", "entry %3 applies command %1 of %2 a second time, after its "
                                    "command %4 (entry %5)")};
    case ViolationKind::LeaderChangedLog:
        return {
            "%1 leads term %2 and changed or lost entries up to %3 of its own log",
            phrase(
                "Violation",
                "%1 is the leader of term %2, but entries up to %3 of its own log have changed")};
    case ViolationKind::LogDiffersFromEarlier:
        return {"%1 has an entry %2 of term %3, as another server had, but their logs differ up to "
                "there",
                phrase("Violation", "%1 and another server both have an entry %2 of term %3, but "
                                    "their logs differ up to there")};
    case ViolationKind::LogsDiffer:
        return {"%1 has an entry %2 of term %3, as %4 has, but their logs differ up to there",
                phrase("Violation",
                       "%1 and %4 both have an entry %2 of term %3, but their logs differ up to "
                       "there")};
    case ViolationKind::LeaderLacksEntries:
        return {"%1 leads term %2 without all entries up to %3, which were committed by term %4",
                phrase("Violation",
                       "%1 leads term %2, but its log differs from the entries up to %3, which "
                       "were committed in term %4 or earlier")};
    case ViolationKind::LeaderLackedEntries:
        return {"%1 led term %2 without all entries up to %3, which were then committed in term %4",
                phrase("Violation",
                       "%1 has led term %2 without entry %3, which is now committed in term %4")};
    case ViolationKind::OtherEntriesCommitted:
        return {
            "%1 takes entries up to %2 for committed that are not the ones that were committed "
            "there",
            phrase(
                "Violation",
                "%1 has committed entries up to %2 that differ from the entries committed before")};
    case ViolationKind::CommitOfOlderTerm:
        return {
            "%1 leads term %2 and commits up to entry %3, which is of term %4",
            phrase(
                "Violation",
                "%1, the leader of term %2, commits entry %3 of term %4 by counting its copies")};
    case ViolationKind::CommittedOnNoVoter:
        return {
            "after a turn of %1, the committed entry %2 stands on no voter only: 0 of %3",
            phrase(
                "Violation",
                "the committed entry %2 is not on a majority, but on 0 of %3 servers: no voter")};
    case ViolationKind::CommittedOnMinority:
        return {"after a turn of %1, the committed entry %2 stands on %3 only: %4 of %5",
                phrase("Violation",
                       "the committed entry %2 is not on a majority, but on %4 of %5 servers: %3")};
    case ViolationKind::SnapshotBeyondCommit:
        return {
            "the snapshot of %1 includes entries up to %2, and only those up to %3 are committed",
            phrase("Violation", "the snapshot of %1 includes entries up to %2, but only those up "
                                "to %3 are committed")};
    case ViolationKind::SnapshotDiffers:
        return {"the snapshot of %1 up to entry %2 is not what the committed entries lead to",
                phrase("Violation", "the snapshot of %1 up to entry %2 differs from the state that "
                                    "the committed entries lead to")};
    case ViolationKind::TermDecreased:
        return {"currentTerm of %1 fell from %2 to %3",
                phrase("Violation", "currentTerm of %1 decreased from %2 to %3")};
    case ViolationKind::CommitIndexDecreased:
        return {"commitIndex of %1 fell from %2 to %3",
                phrase("Violation", "commitIndex of %1 decreased from %2 to %3")};
    case ViolationKind::AnsweredOutOfOrder:
        return {"%1 hears that %2 is entry %3, and entry %4 was answered before it was sent"};
    case ViolationKind::NoOrderOfCalls:
        return {"no order of these gives these answers: "};
    case ViolationKind::LedgerRowDiffers:
        return {"entry %1 of the ledger is of term %2, and %3 has committed another one there, of "
                "term %4"};
    case ViolationKind::LedgerRowOfOldLeader:
        return {"%1 commits entry %2 as leader of term %3, though a leader of term %4 has "
                "committed before it"};
    case ViolationKind::VoteChanged:
        return {"%1 has voted for %2 in term %3, and now for %4"};
    case ViolationKind::VoteCleared:
        return {"%1 has voted for %2 in term %3, and now for nobody"};
    case ViolationKind::EntriesLost:
        return {"%1 has lost what stood in its log behind entry %2, up to entry %3, and no leader "
                "had it removed"};
    case ViolationKind::AppliedOutOfOrder:
        return {"%1 applies %2 as entry %3, but the last one that it applied is entry %4"};
    case ViolationKind::AppliedNotInLog:
        return {"%1 applies %2 as entry %3, which its log does not have there"};
    case ViolationKind::AppliedOtherCommand:
        return {"%1 applies %2 as entry %3, where %4 applied %5"};
    case ViolationKind::NoLeader:
        return {"after the last fault nobody leads within 10 election timeouts"};
    case ViolationKind::LeaderDeposed:
        return {"with nothing in its way the leader of term %1 was deposed"};
    case ViolationKind::ClientUnanswered:
        return {"%1 waits in vain for the answer to its command %2"};
    case ViolationKind::RuleBroken:
    case ViolationKind::Other:
        break;
    }
    return {"%1"};
}

std::string withArguments(const Phrase &sentence, std::vector<std::string> arguments)
{
    arguments.resize(kMostViolationArguments);
    return sentence.arg(arguments[0], arguments[1], arguments[2], arguments[3], arguments[4]);
}

std::string tracedCallsText(const Violation &violation)
{
    const std::vector<std::string> &arguments = violation.arguments;
    std::string text;
    for (const CalledSpan &call : violation.calls)
        text += (text.empty() ? "" : ", ") + call.clientName + " " + calledWords(call) + " ("
                + inMillis(call.from) + (call.to ? " to " + inMillis(*call.to) : " on") + " ms)";
    if (arguments.empty())
        return text;
    return arguments[0] + " was " + tracedCommand(arguments[1]) + " before; " + text;
}

/// Describes a violation of linearizability by naming the call that was answered last, if any. For
/// a read, it also tries to name an earlier call that may conflict with the read.
std::string contradictionWords(const std::vector<CalledSpan> &calls)
{
    const auto lastAnswered = [&calls](const auto &fits) {
        const CalledSpan *last = nullptr;
        for (const CalledSpan &call : calls)
            if (call.to && call.answer && fits(call) && (last == nullptr || call.to >= last->to))
                last = &call;
        return last;
    };
    const auto isRead = [](const CalledSpan &call) {
        const auto parsed = callIn(call.command);
        return parsed && parsed->kind == Call::Kind::Get;
    };
    const auto valueOf = [](const CalledSpan &call) {
        return call.answer.value_or("").empty() ? std::string(phrase("Violation", "no value"))
                                                : shortenedText(*call.answer);
    };
    const CalledSpan *last = lastAnswered([](const CalledSpan &) { return true; });
    if (last == nullptr)
        return phrase("Violation", "no order of the calls explains their answers");
    const CalledSpan *before = lastAnswered([&](const CalledSpan &call) {
        return &call != last && *call.to <= last->from
               && (!isRead(call) || call.answer != last->answer);
    });
    if (before != nullptr && isRead(*last) && isRead(*before))
        return phrase("Violation", "%1 read %2 after %3 had read %4")
            .arg(last->clientName, valueOf(*last), before->clientName, valueOf(*before));
    if (before != nullptr && isRead(*last))
        return phrase("Violation", "%1 read %2 after %3 was confirmed")
            .arg(last->clientName, valueOf(*last), shortenedText(commandLabel(before->command)));
    return phrase("Violation", "no order of the calls explains that %1 got %2 for %3")
        .arg(last->clientName, valueOf(*last), shortenedText(commandLabel(last->command)));
}

/// Matches `text` against `pattern`, and returns the substrings at the placeholders %1, %2, … in
/// order of appearance. Returns nothing if the text does not match.
std::optional<std::vector<std::string>> matchPlaceholders(std::string_view text,
                                                          std::string_view pattern)
{
    std::vector<std::string> places;
    while (!pattern.empty()) {
        const std::size_t mark = pattern.find('%');
        if (text.substr(0, mark) != pattern.substr(0, mark))
            return std::nullopt;
        if (mark == std::string_view::npos)
            return places;
        text.remove_prefix(mark);
        pattern.remove_prefix(mark + 2);
        const std::string_view after = pattern.substr(0, pattern.find('%'));
        const std::size_t end = after.empty() ? text.size() : text.find(after);
        if (end == std::string_view::npos)
            return std::nullopt;
        places.emplace_back(text.substr(0, end));
        text.remove_prefix(end);
    }
    return text.empty() ? std::optional(places) : std::nullopt;
}

} // namespace

std::string violationSentence(const Violation &violation)
{
    const char *sentence = sentencesOf(violation.kind).inTrace;
    if (violation.kind == ViolationKind::NoOrderOfCalls)
        return sentence + tracedCallsText(violation);
    return withArguments(Phrase(sentence), violation.arguments);
}

std::string violationWords(const Violation &violation)
{
    if (violation.kind == ViolationKind::NoOrderOfCalls && !violation.calls.empty())
        return contradictionWords(violation.calls);
    const std::optional<Phrase> shown = sentencesOf(violation.kind).inWindow;
    return shown ? withArguments(*shown, violation.arguments) : violationSentence(violation);
}

std::string propertyTitle(const std::string &property)
{
    const std::vector<std::pair<std::string_view, Phrase>> titles{
        {"Election Safety", phrase("SafetyWords", "Election Safety")},
        {"Leader Append-Only", phrase("SafetyWords", "Leader Append-Only")},
        {"Log Matching", phrase("SafetyWords", "Log Matching")},
        {"Leader Completeness", phrase("SafetyWords", "Leader Completeness")},
        {"State Machine Safety", phrase("SafetyWords", "State Machine Safety")},
        {"One Vote", phrase("SafetyWords", "One vote")},
        {"Saved Before Sent", phrase("SafetyWords", "Saved before sent")},
        {"Commit on Majority", phrase("SafetyWords", "Commit on a majority")},
        {"Commit of Own Term", phrase("SafetyWords", "Commit of its own term")},
        {"Monotonic Term", phrase("SafetyWords", "Terms never decrease")},
        {"Monotonic Commit", phrase("SafetyWords", "Commits are never undone")},
        {"Applied Once", phrase("SafetyWords", "Applied once")},
        {"Linearizability", phrase("SafetyWords", "Linearizability")},
        {"Ledger", phrase("SafetyWords", "leader_logs.db never changes")}};
    for (const auto &[name, title] : titles)
        if (property == name)
            return title;
    return {};
}

std::string propertySubject(const std::string &property)
{
    constexpr std::ptrdiff_t kFigure3PropertyCount = 5;
    const std::string title = propertyTitle(property);
    const bool isNoun = property == "Linearizability"
                        || std::count(kSafetyProperties.begin(),
                                      kSafetyProperties.begin() + kFigure3PropertyCount, property)
                               > 0;
    return isNoun || title.empty() ? title : "“" + title + "”";
}

std::string violatedWords(const Violation &violation)
{
    if (violation.kind == ViolationKind::RuleBroken && violation.arguments.size() > 1)
        // The second argument completes the sentence, for example with "costs progress".
        return phrase("Violation", "This %1").arg(violation.arguments[1]);
    const std::string subject = propertySubject(violation.property);
    return subject.empty()
               ? phrase("Violation", "the rule “%1” is violated").arg(violation.property)
               : phrase("Violation", "%1 is violated").arg(subject);
}

std::string calledWords(const CalledSpan &call)
{
    return call.command + (call.answer ? " = " + tracedCommand(*call.answer) : ", no answer");
}

std::string uncheckedWords(const Unchecked &gap)
{
    std::string subjects;
    for (std::size_t i = 0; i < gap.subjects.size(); ++i)
        subjects += (i == 0 ? "" : ", ")
                    + (i == Unchecked::kMostNamed               ? "…"
                       : gap.cause == Unchecked::Cause::Overlap ? tracedCommand(gap.subjects[i])
                                                                : gap.subjects[i]);
    switch (gap.cause) {
    case Unchecked::Cause::ChecksOff:
        return phrase("Violation", "Safety was not checked while the checks were turned off.");
    case Unchecked::Cause::RuleOff:
        return phrase("Violation", "%1 is not checked on %2, while a rule that ensures it is off.")
            .arg(gap.property, subjects);
    case Unchecked::Cause::Overlap:
        return phrase("Violation",
                      "Linearizability was not checked for %1 of the replies about %2, "
                      "because too many calls overlapped.")
            .arg(std::to_string(gap.count), subjects);
    case Unchecked::Cause::OldLeaders:
        return phrase("Violation", "Leader Completeness was not checked for old leaders, because a "
                                   "commit became known after their logs were forgotten.");
    case Unchecked::Cause::Snapshots:
        return phrase("Violation",
                      "The values in snapshots were not checked on %1, because they or "
                      "their entries are unknown.")
            .arg(subjects);
    case Unchecked::Cause::MissingLedgerRows:
        return phrase("Violation",
                      "Ledger was not checked, because a trace lacks the rows that its "
                      "run began with.");
    case Unchecked::Cause::Unreadable:
        return phrase("Violation", "The rest of the trace was not checked: %1").arg(subjects);
    }
    return {};
}

void writeUnchecked(JsonWriter &json, const std::vector<Unchecked> &gaps)
{
    json.key("unchecked").array([&] {
        for (const Unchecked &gap : gaps)
            json.object(
                [&] { json.field("property", gap.property).field("text", uncheckedWords(gap)); });
    });
}

Violation violationInTrace(const std::string &property, const std::string &sentence)
{
    for (int number = 0; number < std::to_underlying(ViolationKind::Other); ++number) {
        const auto kind = static_cast<ViolationKind>(number);
        const ViolationSentences sentences = sentencesOf(kind);
        if (auto arguments =
                sentences.inWindow ? matchPlaceholders(sentence, sentences.inTrace) : std::nullopt)
            return {property, kind, *std::move(arguments)};
    }
    return {property, ViolationKind::Other, {sentence}};
}

} // namespace flotilla
