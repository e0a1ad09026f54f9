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
constexpr std::int64_t kUnlockMicros = 50'000;
/// A request may still arrive this long after its sender has given up.
constexpr std::int64_t kStrayMicros = 2'000'000;

/// Links returns with their calls, the sections of a handler, and the steps of a server.
void matchByNumbers(std::vector<RecordedStep> &steps)
{
    using Numbered = std::map<std::pair<std::uint8_t, std::int64_t>, std::size_t>;
    Numbered calls;
    Numbered handlers;
    std::map<std::uint8_t, std::size_t> latest;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        step.callStep = step.gotStep = step.backStep = step.replyStep = kNone;
        step.lastStep = step.nextOwn = kNone;
        step.isAnswered = false;
        if (const auto [own, isFirst] = latest.try_emplace(step.server, at); !isFirst)
            steps[std::exchange(own->second, at)].nextOwn = at;
        const auto got = handlers.find({step.server, step.handler});
        const auto call = calls.find({step.server, step.call});
        if (step.kind == RecordedStep::Kind::Call) {
            calls[{step.server, step.call}] = at;
        } else if (step.kind == RecordedStep::Kind::Got) {
            if (step.handler != 0)
                handlers[{step.server, step.handler}] = at;
        } else if (step.kind == RecordedStep::Kind::State && got != handlers.end()) {
            step.gotStep = got->second;
            steps[got->second].lastStep = at;
            if (step.reply)
                steps[got->second].reply = step.reply;
        } else if (step.call != 0 && call != calls.end()) {
            step.callStep = call->second;
            RecordedStep &sent = steps[call->second];
            if (step.kind == RecordedStep::Kind::State) {
                sent.replyStep = std::min(sent.replyStep, at);
            } else if (step.kind == RecordedStep::Kind::Back) {
                sent.backStep = at;
                sent.isAnswered = step.reply.has_value();
            }
        }
    }
}

void linkHandler(std::vector<RecordedStep> &steps, std::size_t call, std::size_t got)
{
    steps[call].gotStep = got;
    steps[got].callStep = call;
    steps[got].backStep = steps[call].backStep;
    steps[got].isAnswered = steps[call].isAnswered;
}

/// Lower is better: first a call that returns with this very reply, then one that never returns.
std::pair<int, std::size_t> distance(const std::vector<RecordedStep> &steps, std::size_t call,
                                     const RecordedStep &got)
{
    const std::size_t back = steps[call].backStep;
    if (!steps[call].isAnswered)
        return {1, call};
    if (got.micros - steps[back].micros > kUnlockMicros)
        return {3, back};
    return {steps[back].reply == got.reply ? 0 : 2, back};
}

/// Links requests with the sections that handle them. Returns the calls that were open together with
/// an equal one (twins), and so may be mixed up.
std::set<std::size_t> matchByContent(std::vector<RecordedStep> &steps)
{
    std::map<RequestAddress, std::vector<std::size_t>> open;
    std::array<std::size_t, kMaxServers> lastSection{};
    std::map<RequestAddress, std::int64_t> givenUp; // when
    std::set<std::size_t> twins;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        const bool isCall = step.kind == RecordedStep::Kind::Call;
        if (isCall || step.kind == RecordedStep::Kind::Got) {
            const std::uint8_t receiver = isCall ? step.to : step.server;
            const auto same = open.try_emplace(addressOf(receiver, step.request)).first;
            std::vector<std::size_t> &calls = same->second;
            std::erase_if(calls, [&](std::size_t call) {
                const std::size_t back = steps[call].backStep;
                if (back < at && !steps[back].reply)
                    givenUp[same->first] = steps[back].micros;
                return back < at && (!steps[back].reply || back < lastSection[receiver]);
            });
            const auto call = std::ranges::min_element(calls, {}, [&](std::size_t each) {
                return isCall ? std::pair(0, each) : distance(steps, each, step);
            });
            if (isCall) {
                if (!calls.empty())
                    twins.insert({calls.back(), at});
                calls.push_back(at);
            } else if (call != calls.end()) {
                if (const auto stray = givenUp.find(same->first);
                    stray != givenUp.end() && step.micros - stray->second < kStrayMicros)
                    twins.insert(*call);
                linkHandler(steps, *call, at);
                calls.erase(call);
            }
            if (calls.empty())
                open.erase(same);
        }
        if (step.isSection() || step.kind == RecordedStep::Kind::Make)
            lastSection[step.server] = at;
    }
    return twins;
}

/// Returns how many fields of a request have changed on its way; 0 if it has to be another request.
/// A field that is not sent arrives as 0, which may be recorded as 1.
int alteredFields(const RecordedStep &call, const RecordedStep &got)
{
    const RequestAddress sent = addressOf(call.to, call.request);
    const RequestAddress arrived = addressOf(got.server, got.request);
    if (call.to != got.server || call.request.kind != got.request.kind)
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
void matchAltered(std::vector<RecordedStep> &steps)
{
    std::vector<std::size_t> open;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        if (step.kind == RecordedStep::Kind::Call && step.gotStep == kNone && step.isAnswered)
            open.push_back(at);
        if (step.kind != RecordedStep::Kind::Got || step.callStep != kNone)
            continue;
        std::erase_if(open, [&](std::size_t call) { return steps[call].backStep < at; });
        const auto call = std::ranges::min_element(open, {}, [&](std::size_t each) {
            const int fields = alteredFields(steps[each], step);
            return std::tuple(fields == 0, fields, steps[each].backStep);
        });
        if (call == open.end() || alteredFields(steps[*call], step) == 0)
            continue;
        step.isAltered = true;
        linkHandler(steps, *call, at);
        open.erase(call);
    }
}

/// A field that handlers fill in and that no caller ever sees is lost on the way.
void markAlteredReplies(std::vector<RecordedStep> &steps)
{
    std::map<RequestKind, RecordedReply> arrived; // the highest values
    for (const RecordedStep &back : steps) {
        if (back.kind != RecordedStep::Kind::Back || back.callStep == kNone || !back.reply)
            continue;
        RecordedReply &highest = arrived[steps[back.callStep].request.kind];
        highest.term = std::max(highest.term, back.reply->term);
        highest.yes = std::max(highest.yes, back.reply->yes);
    }
    for (RecordedStep &got : steps) {
        if (got.kind != RecordedStep::Kind::Got || !got.isAnswered || !got.reply)
            continue;
        const RecordedReply &highest = arrived[got.request.kind];
        if ((highest.term == 0 && got.reply->term > 0)
            || (highest.yes == false && got.yes() == true))
            got.isAltered = true;
    }
}

/// Returns false if no section had to be moved.
bool moveBeforeReturns(std::vector<RecordedStep> &steps)
{
    std::vector<std::pair<std::size_t, std::size_t>> order; // place, step
    bool isMoved = false;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        const std::size_t back = step.kind == RecordedStep::Kind::Got ? step.backStep : kNone;
        order.emplace_back(back < at ? 2 * back : 2 * at + 1, at);
        if (back < at) {
            step.micros = steps[back].micros;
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
void completeReplies(RaftRecording &recording, const std::set<std::size_t> &twins)
{
    std::vector<RecordedStep> &steps = recording.steps;
    const auto returned = [&](const RecordedStep &got) {
        return !got.isAnswered || (got.isAltered && got.reply) ? std::nullopt
                                                               : steps[got.backStep].reply;
    };
    std::map<RequestKind, int> late;
    std::set<RequestKind> filled;
    for (const RecordedStep &got : steps) {
        if (got.kind != RecordedStep::Kind::Got)
            continue;
        if (const auto reply = returned(got);
            reply && reply != got.reply && !twins.contains(got.callStep))
            ++late[got.request.kind];
        if (!got.reply || got.reply->term > 0 || got.yes() == true)
            filled.insert(got.request.kind);
        recording.hasSplitHandlers = recording.hasSplitHandlers || got.lastStep != kNone;
    }
    for (const auto &[kind, count] : late) {
        recording.hasSplitHandlers = true;
        recording.hasCopiedReplies =
            recording.hasCopiedReplies || (count > 1 && !filled.contains(kind));
    }
    for (RecordedStep &got : steps) {
        if (got.kind != RecordedStep::Kind::Got)
            continue;
        if (got.callStep != kNone) {
            got.namedSender = got.request.from;
            got.request.from = steps[got.callStep].server;
        }
        const auto reply = twins.contains(got.callStep) ? std::nullopt : returned(got);
        const bool isLate = late.contains(got.request.kind) && !got.isAltered;
        if (!got.reply || (isLate && (reply || got.yes() == false)))
            got.reply = reply;
    }
}

/// The recorder takes a flag of the reply for "success". It is another one if leaders mostly count
/// the replies that say no.
void dropMistakenFlags(std::vector<RecordedStep> &steps)
{
    std::int64_t balance = 0;
    for (const RecordedStep &step : steps) {
        if (step.kind != RecordedStep::Kind::State || step.callStep == kNone || step.match.empty())
            continue;
        const RecordedStep &call = steps[step.callStep];
        if (call.request.kind != RequestKind::Append || call.backStep == kNone)
            continue;
        if (const auto yes = steps[call.backStep].yes())
            balance += *yes ? 1 : -1;
    }
    for (RecordedStep &step : steps) {
        const RecordedStep &call = step.callStep == kNone ? step : steps[step.callStep];
        if (balance < -1 && step.reply && call.request.kind == RequestKind::Append)
            step.reply->yes.reset();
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
        if (call.gotStep != kNone) {
            RecordedStep &got = steps[call.gotStep];
            if (got.log && !got.log->entries.empty())
                continue;
            got.request.count = 0;
        }
        entries.reset();
        call.request.count = 0;
    }
}

} // namespace

RequestAddress addressOf(std::uint8_t to, const RecordedRequest &request)
{
    return {to,
            static_cast<std::int64_t>(request.kind),
            request.from.value_or(-1),
            request.term.value_or(-1),
            request.lastIndex,
            request.lastTerm.value_or(-1),
            request.prevIndex,
            request.prevTerm.value_or(-1),
            request.count,
            request.commit.value_or(-1)};
}

void matchCalls(RaftRecording &recording)
{
    std::vector<RecordedStep> &steps = recording.steps;
    matchByNumbers(steps);
    std::set<std::size_t> twins = matchByContent(steps);
    if (moveBeforeReturns(steps)) {
        matchByNumbers(steps);
        twins = matchByContent(steps);
    }
    matchAltered(steps);
    markAlteredReplies(steps);
    completeReplies(recording, twins);
    dropMistakenFlags(steps);
    dropHeartbeatMarkers(steps);
}

} // namespace flotilla
