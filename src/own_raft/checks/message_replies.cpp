#include "model/text/phrases.h"
#include "own_raft/checks/message_check.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the fields that have changed in transit as two texts: their values when sent, and their
/// values on arrival.
std::pair<std::string, std::string> changedFields(std::vector<std::string> sent,
                                                  std::vector<std::string> arrived)
{
    for (std::size_t field = 0; field < sent.size(); ++field)
        if (sent[field] == arrived[field] || sent[field].empty() || arrived[field].empty())
            sent[field] = arrived[field] = "";
    return {joinedWords(sent), joinedWords(arrived)};
}

void reportAlteredMessage(Evidence &evidence, std::size_t at)
{
    const RecordedStep &handler = evidence.step(at);
    const RecordedStep &call = evidence.step(handler.callStep);
    const RecordedStep &callReturn = evidence.step(call.returnStep);
    const auto withSender = [&](const RecordedRequest &request,
                                std::optional<std::int64_t> sender) {
        std::vector<std::string> fields = messageFieldWords(request);
        const char *field = request.kind == RequestKind::Vote ? "candidateId " : "leaderId ";
        fields.push_back(sender ? field + evidence.name(*sender) : "");
        return fields;
    };
    auto changed = changedFields(withSender(call.request, call.request.from),
                                 withSender(handler.request, handler.claimedSender));
    const bool isRequest = !changed.first.empty();
    if (!isRequest && handler.reply && callReturn.reply)
        changed = changedFields(messageFieldWords(*handler.reply, handler.request.kind),
                                messageFieldWords(*callReturn.reply, handler.request.kind));
    if (changed.first.empty())
        return;
    FindingOptions extras{{evidence.sentRequestDetail(handler.callStep)}};
    const std::string warning =
        firstLineContaining(evidence.recording.output, "labgob error: lower-case");
    if (!warning.empty())
        extras.details.push_back({at, phrase("Recording", "The test printed: %1").arg(warning)});
    extras.fitsUsualCause = call.place.at.contains(".go:")
                            && (changed.second.ends_with(" 0") || changed.second.ends_with(" false")
                                || !warning.empty());
    extras.entries = {handler.request.prevIndex,
                      std::max(call.request.lastNewIndex(), handler.request.lastNewIndex())};
    evidence.report(RuleId::MessageAltered, isRequest ? handler.callStep : at,
                    (isRequest ? phrase("Recording", "%1 sends %3, and %2 receives %4")
                               : phrase("Recording", "%2 replies %3, and %1 receives %4"))
                        .arg(evidence.name(call.server), evidence.name(handler.server),
                             changed.first, changed.second),
                    std::move(extras));
    if (isRequest)
        evidence.suppressFindingsAt(at);
}

/// "term: currentTerm, for leader to update itself" (Figure 2).
///
/// Many handlers reply with the term that they had before the request, or leave the term unset when
/// they accept. This is often harmless, so it is at most a hint. A term that is too high is a
/// fault. So is a term that does not tell a stale caller to step down, unless the test has passed.
void checkReplyTerm(Evidence &evidence, std::size_t at, std::int64_t term)
{
    const RecordedStep &handler = evidence.step(at);
    const std::int64_t before = evidence.history.before(handler.server, at).term;
    const std::int64_t asked = handler.request.term.value_or(before);
    const auto states = evidence.history.statesSinceStart(handler.server, handler.returnStep);
    if (states.empty() || states.back().step < evidence.history.after(handler.server, at).step
        || states.front().step > at)
        return;
    const bool isHigh = term > std::max({asked, before, states.back().term});
    const bool hidesTerm = asked < before && term <= asked;
    if (!isHigh && !hidesTerm && (term >= std::max(asked, before) || !evidence.hasTestFailed()))
        return;
    evidence.report(RuleId::ReplyFields, at,
                    phrase("Recording", "%1 answers %2 with term %3, and its currentTerm is %4")
                        .arg(evidence.name(handler.server), handler.request.rpcName,
                             integerText(term),
                             integerText(evidence.history.after(handler.server, at).term)),
                    {.details = {evidence.sentRequestDetail(handler.callStep)},
                     .isCertain = isHigh || (hidesTerm && !evidence.hasTestPassed()),
                     .fitsUsualCause = term == 0 && before > 0});
}

/// Reports a handler that replies false to an acceptable request, although its first locked section
/// has set votedFor to the candidate or extended the log. Does nothing unless the test has failed.
void checkReplyFlag(Evidence &evidence, std::size_t at)
{
    const RecordedStep &handler = evidence.step(at);
    const RecordedRequest &request = handler.request;
    const PastState &before = evidence.history.before(handler.server, at);
    const PastState &after = evidence.history.after(handler.server, at);
    const bool isVote = request.kind == RequestKind::Vote;
    const bool hasDone =
        isVote ? after.vote == request.from && before.vote != after.vote
                     && request.logEnd() >= before.logEnd()
               : request.kind == RequestKind::Append && request.hasPrevEntryAndEntryCount()
                     && before.mayHavePrevEntry(request) && after.lastIndex() > before.lastIndex();
    if (handler.accepted() != false || !hasDone || after.term != request.term
        || !evidence.hasTestFailed())
        return;
    evidence.report(
        RuleId::ReplyFields, at,
        (isVote ? phrase("Recording", "%1 sets votedFor to %2, and replies voteGranted false")
                : phrase("Recording", "%1 stores the entries of %2, and replies success false"))
            .arg(evidence.name(handler.server), evidence.name(request.from.value_or(-1))),
        {{evidence.sentRequestDetail(handler.callStep)}});
}

} // namespace

void checkRepliesAndTransit(Evidence &evidence)
{
    for (std::size_t at = 0; at < evidence.recording.steps.size(); ++at) {
        const RecordedStep &handler = evidence.step(at);
        if (handler.kind != RecordedStep::Kind::Handler || handler.callStep == RecordedStep::kNone
            || handler.request.kind == RequestKind::Other)
            continue;
        evidence.currentStep = at;
        if (handler.isAlteredInTransit) {
            reportAlteredMessage(evidence, at);
        } else if (handler.isAnswered && handler.reply == evidence.step(handler.returnStep).reply
                   && !evidence.mayHandlerBeInterleaved(at)) {
            if (handler.reply->term)
                checkReplyTerm(evidence, at, *handler.reply->term);
            checkReplyFlag(evidence, at);
        }
    }
    const std::string warning =
        firstLineContaining(evidence.recording.output, "labgob error: lower-case");
    evidence.currentStep = evidence.recording.steps.size() - 1;
    if (!warning.empty() && !evidence.hasFinding(RuleId::MessageAltered))
        evidence.report(RuleId::UnexportedField, 0,
                        phrase("Recording", "A field is neither sent nor saved: %1").arg(warning),
                        {.place = SourceCodeLocation{}});
}

} // namespace flotilla
