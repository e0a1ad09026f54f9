#include "own_raft/recording/call_matcher.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr std::size_t kNone = RecordedStep::kNone;
/// A handler may send its reply while it still holds the lock. Its Unlock is expected to follow the
/// reply within this time.
constexpr std::int64_t kReplyToUnlockMicros = 50'000;
/// A request may still arrive this long after its sender has given up.
constexpr std::int64_t kLateArrivalMicros = 2'000'000;

/// Clears the links between steps, and rebuilds those that do not depend on the content of
/// messages. A call's return, and the locked sections that handle its reply, are linked to the
/// call. The sections of one handler are linked to each other. Each step is linked to its server's
/// next step.
void linkByCallAndHandlerIds(std::vector<RecordedStep> &steps)
{
    using Numbered = std::map<std::pair<std::uint8_t, std::int64_t>, std::size_t>;
    Numbered calls;
    Numbered handlers;
    std::map<std::uint8_t, std::size_t> latest;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        step.callStep = step.handlerStep = step.returnStep = step.replyHandlingStep = kNone;
        step.handlerLastSectionStep = step.nextStepOfSameServer = kNone;
        step.isAnswered = false;
        if (const auto [own, isFirst] = latest.try_emplace(step.server, at); !isFirst)
            steps[std::exchange(own->second, at)].nextStepOfSameServer = at;
        const auto got = handlers.find({step.server, step.handlerId});
        const auto call = calls.find({step.server, step.call});
        if (step.kind == RecordedStep::Kind::Call) {
            calls[{step.server, step.call}] = at;
        } else if (step.kind == RecordedStep::Kind::Handler) {
            if (step.handlerId != 0)
                handlers[{step.server, step.handlerId}] = at;
        } else if (step.kind == RecordedStep::Kind::State && got != handlers.end()) {
            step.handlerStep = got->second;
            steps[got->second].handlerLastSectionStep = at;
            if (step.reply)
                steps[got->second].reply = step.reply;
        } else if (step.call != 0 && call != calls.end()) {
            step.callStep = call->second;
            RecordedStep &sent = steps[call->second];
            if (step.kind == RecordedStep::Kind::State) {
                sent.replyHandlingStep = std::min(sent.replyHandlingStep, at);
            } else if (step.kind == RecordedStep::Kind::Return) {
                sent.returnStep = at;
                sent.isAnswered = step.reply.has_value();
            }
        }
    }
}

void linkCallToHandler(std::vector<RecordedStep> &steps, std::size_t call, std::size_t handler)
{
    steps[call].handlerStep = handler;
    steps[handler].callStep = call;
    steps[handler].returnStep = steps[call].returnStep;
    steps[handler].isAnswered = steps[call].isAnswered;
}

/// Rates how likely it is that `handler` handles the request of `call`; lower is more likely. The
/// two steps have equal requests. Best is a call that returns with the handler's reply, unless it
/// returned long before the handler's step. Next best is a call that gets no reply.
std::pair<int, std::size_t> callMatchRank(const std::vector<RecordedStep> &steps, std::size_t call,
                                          const RecordedStep &handler)
{
    const std::size_t callReturn = steps[call].returnStep;
    if (!steps[call].isAnswered)
        return {1, call};
    if (handler.micros - steps[callReturn].micros > kReplyToUnlockMicros)
        return {3, callReturn};
    return {steps[callReturn].reply == handler.reply ? 0 : 2, callReturn};
}

/// Links calls to the locked sections that handle a request with the same content. Returns the
/// ambiguous calls. A call is ambiguous if an equal request was in flight at the same time, or may
/// still arrive from a call that has recently failed.
std::set<std::size_t> matchByContent(std::vector<RecordedStep> &steps)
{
    std::map<RequestMatchKey, std::vector<std::size_t>> open;
    std::array<std::size_t, kMaxServers> lastSection{};
    // For each request content, the time at which a call with that content last failed.
    std::map<RequestMatchKey, std::int64_t> givenUp;
    std::set<std::size_t> ambiguousCalls;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        const bool isCall = step.kind == RecordedStep::Kind::Call;
        if (isCall || step.kind == RecordedStep::Kind::Handler) {
            const std::uint8_t receiver = isCall ? step.to : step.server;
            const auto same = open.try_emplace(matchKeyOf(receiver, step.request)).first;
            std::vector<std::size_t> &calls = same->second;
            std::erase_if(calls, [&](std::size_t call) {
                const std::size_t callReturn = steps[call].returnStep;
                if (callReturn < at && !steps[callReturn].reply)
                    givenUp[same->first] = steps[callReturn].micros;
                return callReturn < at
                       && (!steps[callReturn].reply || callReturn < lastSection[receiver]);
            });
            const auto call = std::ranges::min_element(calls, {}, [&](std::size_t each) {
                return isCall ? std::pair(0, each) : callMatchRank(steps, each, step);
            });
            if (isCall) {
                if (!calls.empty())
                    ambiguousCalls.insert({calls.back(), at});
                calls.push_back(at);
            } else if (call != calls.end()) {
                if (const auto stray = givenUp.find(same->first);
                    stray != givenUp.end() && step.micros - stray->second < kLateArrivalMicros)
                    ambiguousCalls.insert(*call);
                linkCallToHandler(steps, *call, at);
                calls.erase(call);
            }
            if (calls.empty())
                open.erase(same);
        }
        if (step.isLockedSection() || step.kind == RecordedStep::Kind::Start)
            lastSection[step.server] = at;
    }
    return ambiguousCalls;
}

/// Returns the number of fields that differ between the request sent at `call` and the request
/// received at `handler`. Returns 0 if the two cannot be the same request.
///
/// The receiver and the kind of request must be equal. One other field may differ in any way. If
/// several differ, all of them must look untransmitted. An untransmitted field arrives as 0, or as
/// 1 after a zero-based index has been converted.
int countAlteredFields(const RecordedStep &call, const RecordedStep &handler)
{
    const RequestMatchKey sent = matchKeyOf(call.to, call.request);
    const RequestMatchKey arrived = matchKeyOf(handler.server, handler.request);
    if (call.to != handler.server || call.request.kind != handler.request.kind)
        return 0;
    int fields = 0;
    bool areBlank = true;
    for (std::size_t field = 0; field < sent.size(); ++field) {
        fields += sent[field] != arrived[field] ? 1 : 0;
        areBlank = areBlank && (sent[field] == arrived[field] || arrived[field] <= 1);
    }
    return fields == 1 || areBlank ? fields : 0;
}

/// Finds requests that changed in transit, links them to their handlers, and marks those handlers.
///
/// A call that returned with a reply must have been handled. So if such a call has no handler yet,
/// the steps until its return are searched for an unlinked handler of a similar request.
void matchAlteredRequests(std::vector<RecordedStep> &steps)
{
    std::vector<std::size_t> open;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        if (step.kind == RecordedStep::Kind::Call && step.handlerStep == kNone && step.isAnswered)
            open.push_back(at);
        if (step.kind != RecordedStep::Kind::Handler || step.callStep != kNone)
            continue;
        std::erase_if(open, [&](std::size_t call) { return steps[call].returnStep < at; });
        const auto call = std::ranges::min_element(open, {}, [&](std::size_t each) {
            const int fields = countAlteredFields(steps[each], step);
            return std::tuple(fields == 0, fields, steps[each].returnStep);
        });
        if (call == open.end() || countAlteredFields(steps[*call], step) == 0)
            continue;
        step.isAlteredInTransit = true;
        linkCallToHandler(steps, *call, at);
        open.erase(call);
    }
}

/// Marks the handlers whose reply arrived, but lost its term or its success flag in transit. A
/// field counts as lost if the handler has set it, but the callers of that kind of RPC only ever
/// receive 0 or false in it.
void markAlteredReplies(std::vector<RecordedStep> &steps)
{
    std::map<RequestKind, RecordedReply> arrived; // The highest value received in each field.
    for (const RecordedStep &callReturn : steps) {
        if (callReturn.kind != RecordedStep::Kind::Return || callReturn.callStep == kNone
            || !callReturn.reply)
            continue;
        RecordedReply &highest = arrived[steps[callReturn.callStep].request.kind];
        highest.term = std::max(highest.term, callReturn.reply->term);
        highest.accepted = std::max(highest.accepted, callReturn.reply->accepted);
    }
    for (RecordedStep &handler : steps) {
        if (handler.kind != RecordedStep::Kind::Handler || !handler.isAnswered || !handler.reply)
            continue;
        const RecordedReply &highest = arrived[handler.request.kind];
        if ((highest.term == 0 && handler.reply->term > 0)
            || (highest.accepted == false && handler.accepted() == true))
            handler.isAlteredInTransit = true;
    }
}

/// Moves each `Handler` step that was recorded after the return of its call to just before that
/// return. Returns false if no step had to be moved.
bool moveHandlersBeforeReturns(std::vector<RecordedStep> &steps)
{
    std::vector<std::pair<std::size_t, std::size_t>> order; // Pairs of sort key and step index.
    bool isMoved = false;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        const std::size_t callReturn =
            step.kind == RecordedStep::Kind::Handler ? step.returnStep : kNone;
        order.emplace_back(callReturn < at ? 2 * callReturn : 2 * at + 1, at);
        if (callReturn < at) {
            step.micros = steps[callReturn].micros;
            isMoved = true;
        }
    }
    if (!isMoved)
        return false;
    std::ranges::sort(order);
    std::vector<RecordedStep> ordered;
    ordered.reserve(steps.size());
    for (const auto &[place, at] : order)
        ordered.push_back(std::move(steps[at]));
    steps = std::move(ordered);
    return true;
}

/// Fills in the real sender and the final reply of `Handler` steps, where these are known.
///
/// Some handlers finish their reply after Unlock, when their step is already recorded. For such an
/// RPC type, the reply that the caller received replaces the recorded reply. A recorded refusal is
/// discarded if there is no received reply to confirm it.
///
/// Replies to `ambiguousCalls` are not used, because they may belong to another request. If a
/// message changed in transit, its handler keeps the recorded reply.
void completeReplies(RaftRecording &recording, const std::set<std::size_t> &ambiguousCalls)
{
    std::vector<RecordedStep> &steps = recording.steps;
    const auto returned = [&](const RecordedStep &handler) {
        return !handler.isAnswered || (handler.isAlteredInTransit && handler.reply)
                   ? std::nullopt
                   : steps[handler.returnStep].reply;
    };
    std::map<RequestKind, int> late;
    std::set<RequestKind> filled;
    for (const RecordedStep &handler : steps) {
        if (handler.kind != RecordedStep::Kind::Handler)
            continue;
        if (const auto reply = returned(handler);
            reply && reply != handler.reply && !ambiguousCalls.contains(handler.callStep))
            ++late[handler.request.kind];
        if (!handler.reply || handler.reply->term > 0 || handler.accepted() == true)
            filled.insert(handler.request.kind);
        recording.handlersOutlastFirstSection =
            recording.handlersOutlastFirstSection || handler.handlerLastSectionStep != kNone;
    }
    for (const auto &[kind, count] : late) {
        recording.handlersOutlastFirstSection = true;
        recording.recorderGotReplyCopies =
            recording.recorderGotReplyCopies || (count > 1 && !filled.contains(kind));
    }
    for (RecordedStep &handler : steps) {
        if (handler.kind != RecordedStep::Kind::Handler)
            continue;
        if (handler.callStep != kNone) {
            handler.claimedSender = handler.request.from;
            handler.request.from = steps[handler.callStep].server;
        }
        const auto reply =
            ambiguousCalls.contains(handler.callStep) ? std::nullopt : returned(handler);
        const bool isLate = late.contains(handler.request.kind) && !handler.isAlteredInTransit;
        if (!handler.reply || (isLate && (reply || handler.accepted() == false)))
            handler.reply = reply;
    }
}

/// Removes the success flag from the AppendEntries replies if the recorder seems to have taken
/// another field for that flag. The sign of this mistake is that leaders update matchIndex mostly
/// after replies whose flag is false.
void dropMisreadSuccessFlags(std::vector<RecordedStep> &steps)
{
    std::int64_t balance = 0;
    for (const RecordedStep &step : steps) {
        if (step.kind != RecordedStep::Kind::State || step.callStep == kNone || step.match.empty())
            continue;
        const RecordedStep &call = steps[step.callStep];
        if (call.request.kind != RequestKind::Append || call.returnStep == kNone)
            continue;
        if (const auto accepted = steps[call.returnStep].accepted())
            balance += *accepted ? 1 : -1;
    }
    for (RecordedStep &step : steps) {
        const RecordedStep &call = step.callStep == kNone ? step : steps[step.callStep];
        if (balance < -1 && step.reply && call.request.kind == RequestKind::Append)
            step.reply->accepted.reset();
    }
}

/// Some programs mark a heartbeat by sending one dummy entry, whose term is recorded as 0. Removes
/// such an entry from its request, unless the receiver stores entries when it handles the request.
/// Does nothing if any recorded log has an entry of term 0.
void dropHeartbeatMarkers(std::vector<RecordedStep> &steps)
{
    const auto isMarker = [](const Entry &entry) { return entry.term.value == 0; };
    if (std::ranges::any_of(steps, [&](const RecordedStep &step) {
            return step.log && std::ranges::any_of(step.log->entries, isMarker);
        }))
        return;
    for (RecordedStep &call : steps) {
        auto &entries = call.request.entries;
        if (call.kind != RecordedStep::Kind::Call || !entries || entries->size() != 1
            || !isMarker(entries->front()))
            continue;
        if (call.handlerStep != kNone) {
            RecordedStep &handler = steps[call.handlerStep];
            if (handler.log && !handler.log->entries.empty())
                continue;
            handler.request.entryCount = 0;
        }
        entries.reset();
        call.request.entryCount = 0;
    }
}

} // namespace

RequestMatchKey matchKeyOf(std::uint8_t to, const RecordedRequest &request)
{
    return {to,
            static_cast<std::int64_t>(request.kind),
            request.from.value_or(-1),
            request.term.value_or(-1),
            request.lastIndex,
            request.lastTerm.value_or(-1),
            request.prevIndex,
            request.prevTerm.value_or(-1),
            request.entryCount,
            request.commit.value_or(-1)};
}

void matchCalls(RaftRecording &recording)
{
    std::vector<RecordedStep> &steps = recording.steps;
    linkByCallAndHandlerIds(steps);
    std::set<std::size_t> ambiguousCalls = matchByContent(steps);
    if (moveHandlersBeforeReturns(steps)) {
        linkByCallAndHandlerIds(steps);
        ambiguousCalls = matchByContent(steps);
    }
    matchAlteredRequests(steps);
    markAlteredReplies(steps);
    completeReplies(recording, ambiguousCalls);
    dropMisreadSuccessFlags(steps);
    dropHeartbeatMarkers(steps);
}

} // namespace flotilla
