#include "own_raft/call_matcher.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr std::size_t kNone = RecordedStep::kNone;
/// From a reply that leaves early to the Unlock of its section.
constexpr std::int64_t kReplyToUnlockMicros = 50'000;
/// A request may still arrive this long after its sender has given up.
constexpr std::int64_t kLateArrivalMicros = 2'000'000;

/// Links returns with their calls, the sections of a handler, and the steps of a server.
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

/// Lower is better: first a call that returns with this very reply, then one that never returns.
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

/// Links requests with the sections that handle them. Returns the calls that were open together with
/// an equal one (twins), and so may be mixed up.
std::set<std::size_t> matchByContent(std::vector<RecordedStep> &steps)
{
    std::map<RequestMatchKey, std::vector<std::size_t>> open;
    std::array<std::size_t, kMaxServers> lastSection{};
    std::map<RequestMatchKey, std::int64_t> givenUp; // when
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

/// Returns how many fields of a request have changed on its way; 0 if it has to be another request.
/// A field that is not sent arrives as 0, which may be recorded as 1.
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

/// A call that has returned with a reply was handled. If no section has its request, then one that
/// no call has sent is its own.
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

/// A field that handlers fill in and that no caller ever sees is lost on the way.
void markAlteredReplies(std::vector<RecordedStep> &steps)
{
    std::map<RequestKind, RecordedReply> arrived; // the highest values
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

/// Returns false if no section had to be moved.
bool moveHandlersBeforeReturns(std::vector<RecordedStep> &steps)
{
    std::vector<std::pair<std::size_t, std::size_t>> order; // place, step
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

/// Some handlers finish their reply after Unlock; then the one that the caller got counts, and one
/// that it did not get is unknown. The reply to a twin may belong to the other request.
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

/// The recorder takes a flag of the reply for "success". It is another one if leaders mostly count
/// the replies that say no.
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

/// Some programs mark a heartbeat with one entry of a term below 1. It counts as an entry only in a
/// program that also stores such entries.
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
