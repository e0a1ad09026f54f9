#include "own_raft/finding_words.h"

#include "model/names.h"
#include "model/text/phrases.h"
#include "model/time_text.h"

#include <optional>
#include <utility>

namespace flotilla {

namespace {

/// Returns the line number in a source location such as "raft.go:212", or 0 if it has no number.
int lineNumberOf(const std::string &source)
{
    return leadingNumber<int>(source.substr(source.rfind(':') + 1));
}

} // namespace

std::string findingKindWords(RecordedFinding::Kind kind)
{
    switch (kind) {
    case RecordedFinding::Kind::Safety:
        return phrase("Recording", "endangers safety");
    case RecordedFinding::Kind::Progress:
        return phrase("Recording", "costs progress");
    case RecordedFinding::Kind::Setup:
        return phrase("Recording", "mistake in the set-up");
    case RecordedFinding::Kind::Hint:
        break;
    }
    return phrase("Recording", "hint");
}

std::string sourceLinesWords(const SourceCodeLocation &place)
{
    if (place.lock.empty() || place.at.empty() || place.lock == place.at)
        return place.at.empty() ? place.lock : place.at;
    const std::size_t colon = place.lock.rfind(':') + 1;
    const bool isRange = place.at.starts_with(place.lock.substr(0, colon))
                         && lineNumberOf(place.lock) < lineNumberOf(place.at);
    return isRange ? place.lock + '-' + place.at.substr(colon) : place.lock + " - " + place.at;
}

std::string sourcePlaceWords(const SourceCodeLocation &place)
{
    const std::string lines = sourceLinesWords(place);
    return place.function.empty() || lines.empty()
               ? lines + place.function
               : phrase("Recording", "%1 in %2").arg(lines, place.function);
}

std::string callersWords(const SourceCodeLocation &place)
{
    return place.callers.empty() ? place.callers
                                 : phrase("Recording", "Called from %1").arg(place.callers);
}

std::string findingWords(const RecordedFinding &finding)
{
    if (finding.kind == RecordedFinding::Kind::Setup)
        return finding.text;
    return finding.text + " (" + finding.rule + (finding.paperSection.empty() ? "" : ", ")
           + finding.paperSection + ')';
}

std::string compilerStyleFindingLine(const RecordedFinding &finding)
{
    return joinedWords(
        {sourceLinesWords(finding.place), findingKindWords(finding.kind), findingWords(finding)},
        ": ");
}

std::string adviceWords(const RecordedFinding &finding)
{
    return finding.kind == RecordedFinding::Kind::Setup || finding.advice.empty()
               ? finding.advice
               : phrase("Recording", "Usual cause: %1").arg(finding.advice);
}

std::string leftOutRulesWords(const Diagnosis &diagnosis)
{
    std::vector<std::string> groups;
    std::vector<std::string> names;
    for (auto each = diagnosis.skippedRules.begin(); each != diagnosis.skippedRules.end(); ++each) {
        const std::string &rule = each->rule;
        const bool isNumbered = rule.back() >= '0' && rule.back() <= '9';
        if (isNumbered && !names.empty()
            && names.back().starts_with(rule.substr(0, rule.size() - 1)))
            names.back() += {'/', rule.back()};
        else
            names.push_back(rule);
        if (each + 1 == diagnosis.skippedRules.end()
            || (each + 1)->missingRecordKind != each->missingRecordKind)
            groups.push_back(
                (each->missingRecordKind.empty()
                     ? phrase("Recording", "%1 (the recording lacks what they need)")
                     : phrase("Recording", "%1 (the recording lacks %2)"))
                    .arg(joinedWords(std::exchange(names, {})), each->missingRecordKind));
    }
    return joinedWords(groups, "; ");
}

std::string recordedDurationWords(std::int64_t micros)
{
    const Duration span{micros};
    return micros < 999'500 ? inMillis(span, micros < 950 ? 1 : 0) + " ms" : inSeconds(span) + " s";
}

std::string recordedTimeWords(std::int64_t micros)
{
    return inSeconds(Instant{micros}) + " s";
}

std::string indexRangeWords(std::int64_t first, std::int64_t last)
{
    return (first == last ? phrase("Recording", "entry %1")
                          : phrase("Recording", "entries %1 to %2"))
        .arg(std::to_string(first), std::to_string(last));
}

std::vector<std::string> messageFieldWords(const RecordedRequest &request)
{
    const auto field = [](const char *name, std::optional<std::int64_t> value,
                          std::int64_t indexShift) {
        return value ? name + std::to_string(*value - indexShift) : std::string();
    };
    const bool isAppend = request.kind == RequestKind::Append;
    const bool isVote = request.kind == RequestKind::Vote;
    return {field("term ", request.term, 0),
            field(isAppend ? "prevLogIndex "
                  : isVote ? "lastLogIndex "
                           : "lastIncludedIndex ",
                  request.indexInProgramNumbering, 0),
            field("prevLogTerm ", request.prevTerm, 0),
            field(isVote ? "lastLogTerm " : "lastIncludedTerm ", request.lastTerm, 0),
            request.entryCount > 0  ? indexRangeWords(request.prevIndex + 1, request.lastNewIndex())
            : request.hasEntryCount ? phrase("Recording", "no entries")
                                    : std::string(),
            field("leaderCommit ", request.commit, request.indexShift)};
}

std::vector<std::string> messageFieldWords(const RecordedReply &reply, RequestKind kind)
{
    const std::string flag = kind == RequestKind::Vote ? "voteGranted " : "success ";
    return {reply.term ? "term " + std::to_string(*reply.term) : "",
            reply.accepted ? flag + (*reply.accepted ? "true" : "false") : "",
            reply.extraFieldsText};
}

std::string requestWords(const RecordedRequest &request)
{
    return request.rpcName + " (" + joinedWords(messageFieldWords(request)) + ')';
}

std::string causeHeadingWords(const FailureChain &failure)
{
    switch (failure.certainty) {
    case FailureChain::Certainty::Found:
        return phrase("Recording", "The cause");
    case FailureChain::Certainty::Possible:
        return phrase("Recording", "A possible cause");
    case FailureChain::Certainty::Unknown:
        break;
    }
    return phrase("Recording", "No finding explains this failure");
}

} // namespace flotilla
