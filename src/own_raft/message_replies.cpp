#include "model/text/phrases.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"
#include "own_raft/message_check.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the fields that differ, as they were sent and as they have arrived.
std::pair<std::string, std::string> changedFields(std::vector<std::string> sent,
                                                  std::vector<std::string> arrived)
{
    for (std::size_t field = 0; field < sent.size(); ++field)
        if (sent[field] == arrived[field] || sent[field].empty() || arrived[field].empty())
            sent[field] = arrived[field] = "";
    return {joinedWords(sent), joinedWords(arrived)};
}

void reportAltered(Evidence &evidence, std::size_t at)
{
    const RecordedStep &got = evidence.step(at);
    const RecordedStep &call = evidence.step(got.callStep);
    const RecordedStep &back = evidence.step(call.backStep);
    const auto withSender = [&](const RecordedRequest &request,
                                std::optional<std::int64_t> sender) {
        std::vector<std::string> fields = fieldWords(request);
        const char *field = request.kind == RequestKind::Vote ? "candidateId " : "leaderId ";
        fields.push_back(sender ? field + evidence.name(*sender) : "");
        return fields;
    };
    auto changed = changedFields(withSender(call.request, call.request.from),
                                 withSender(got.request, got.namedSender));
    const bool isRequest = !changed.first.empty();
    if (!isRequest && got.reply && back.reply)
        changed = changedFields(fieldWords(*got.reply, got.request.kind),
                                fieldWords(*back.reply, got.request.kind));
    if (changed.first.empty())
        return;
    FindingExtras extras{{evidence.sending(got.callStep)}};
    const std::string warning = lineWith(evidence.recording.output, "labgob error: lower-case");
    if (!warning.empty())
        extras.details.push_back({at, phrase("Recording", "The test printed: %1").arg(warning)});
    extras.isUsual = call.place.at.find(".go:") != std::string::npos
                     && (changed.second.ends_with(" 0") || changed.second.ends_with(" false")
                         || !warning.empty());
    extras.entries = {got.request.prevIndex,
                      std::max(call.request.lastNew(), got.request.lastNew())};
    evidence.report(RuleId::MessageAltered, isRequest ? got.callStep : at,
                    (isRequest ? phrase("Recording", "%1 sends %3, and %2 receives %4")
                               : phrase("Recording", "%2 replies %3, and %1 receives %4"))
                        .arg(evidence.name(call.server), evidence.name(got.server), changed.first,
                             changed.second),
                    std::move(extras));
    if (isRequest)
        evidence.excuse(at);
}

/// "term: currentTerm, for leader to update itself" (Figure 2). Many handlers reply with the term that
/// they had before the request, or with none if they accept it. That does no harm unless the caller
/// looks at it.
void checkReplyTerm(Evidence &evidence, std::size_t at, std::int64_t term)
{
    const RecordedStep &got = evidence.step(at);
    const std::int64_t before = evidence.history.before(got.server, at).term;
    const std::int64_t asked = got.request.term.value_or(before);
    const auto states = evidence.history.upTo(got.server, got.backStep);
    if (states.empty() || states.back().step < evidence.history.after(got.server, at).step
        || states.front().step > at)
        return;
    const bool isHigh = term > std::max({asked, before, states.back().term});
    const bool hidesTerm = asked < before && term <= asked;
    if (!isHigh && !hidesTerm && (term >= std::max(asked, before) || !evidence.hasFailed()))
        return;
    evidence.report(RuleId::ReplyFields, at,
                    phrase("Recording", "%1 answers %2 with term %3, and its currentTerm is %4")
                        .arg(evidence.name(got.server), got.request.type, ruleText(term),
                             ruleText(evidence.history.after(got.server, at).term)),
                    {.details = {evidence.sending(got.callStep)},
                     .isCertain = isHigh || (hidesTerm && !evidence.hasPassed()),
                     .isUsual = term == 0 && before > 0});
}

/// A handler that does what a request asks for has to say so.
void checkReplyFlag(Evidence &evidence, std::size_t at)
{
    const RecordedStep &got = evidence.step(at);
    const RecordedRequest &request = got.request;
    const PastState &before = evidence.history.before(got.server, at);
    const PastState &after = evidence.history.after(got.server, at);
    const bool isVote = request.kind == RequestKind::Vote;
    const bool hasDone = isVote ? after.vote == request.from && before.vote != after.vote
                                      && request.logEnd() >= before.logEnd()
                                : request.kind == RequestKind::Append && request.isPlaced()
                                      && before.hasPrevious(request)
                                      && after.lastIndex() > before.lastIndex();
    if (got.yes() != false || !hasDone || after.term != request.term || !evidence.hasFailed())
        return;
    evidence.report(
        RuleId::ReplyFields, at,
        (isVote ? phrase("Recording", "%1 sets votedFor to %2, and replies voteGranted false")
                : phrase("Recording", "%1 stores the entries of %2, and replies success false"))
            .arg(evidence.name(got.server), evidence.name(request.from.value_or(-1))),
        {{evidence.sending(got.callStep)}});
}

} // namespace

void checkRepliesAndTransit(Evidence &evidence)
{
    for (std::size_t at = 0; at < evidence.recording.steps.size(); ++at) {
        const RecordedStep &got = evidence.step(at);
        if (got.kind != RecordedStep::Kind::Got || got.callStep == RecordedStep::kNone
            || got.request.kind == RequestKind::Other)
            continue;
        evidence.now = at;
        if (got.isAltered) {
            reportAltered(evidence, at);
        } else if (got.isAnswered && got.reply == evidence.step(got.backStep).reply
                   && !evidence.mayBeDisturbed(at)) {
            if (got.reply->term)
                checkReplyTerm(evidence, at, *got.reply->term);
            checkReplyFlag(evidence, at);
        }
    }
    const std::string warning = lineWith(evidence.recording.output, "labgob error: lower-case");
    evidence.now = evidence.recording.steps.size() - 1;
    if (!warning.empty() && !evidence.hasFound(RuleId::MessageAltered))
        evidence.report(RuleId::FieldName, 0,
                        phrase("Recording", "A field is neither sent nor saved: %1").arg(warning),
                        {.place = SourceCodeLocation{}});
}

} // namespace flotilla
