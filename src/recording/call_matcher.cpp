#include "recording/call_matcher.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kNone = RecordedStep::kNone;

/// The same for a request where it is sent and where it is handled.
auto addressOf(std::uint8_t to, const RecordedRequest &request)
{
    return std::tuple(to, request.type, request.from.value_or(-1), request.term.value_or(-1),
                      request.lastIndex, request.lastTerm.value_or(-1), request.prevIndex,
                      request.prevTerm.value_or(-1), request.count, request.commit.value_or(-1));
}

using Address = decltype(addressOf(0, {}));

void matchReturns(std::vector<RecordedStep> &steps)
{
    std::map<std::pair<std::uint8_t, std::int64_t>, std::size_t> calls;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        if (step.kind == RecordedStep::Kind::Call) {
            calls[{step.server, step.call}] = at;
            continue;
        }
        if (step.call == 0 || step.kind == RecordedStep::Kind::Got)
            continue;
        const auto call = calls.find({step.server, step.call});
        if (call == calls.end())
            continue;
        step.callStep = call->second;
        if (step.kind == RecordedStep::Kind::Back)
            steps[call->second].backStep = at;
    }
}

/// Lower is better: first a call that returns with this very reply, then one that never returns.
std::pair<int, std::size_t> distance(const std::vector<RecordedStep> &steps, std::size_t call,
                                     const RecordedStep &got)
{
    const std::size_t back = steps[call].backStep;
    if (back == kNone || !steps[back].reply)
        return {1, call};
    return {steps[back].reply == got.reply ? 0 : 2, back};
}

/// Some handlers finish their reply after Unlock; then the one that the caller got counts. Equal calls that were open
/// together (twins) may be mixed up, so a different reply to one of them does not show such a handler.
void completeReplies(std::vector<RecordedStep> &steps, const std::set<std::size_t> &twins)
{
    const auto returned = [&](const RecordedStep &got) {
        const bool isMatched = got.kind == RecordedStep::Kind::Got && got.callStep != kNone;
        const std::size_t back = isMatched ? steps[got.callStep].backStep : kNone;
        return back == kNone ? std::nullopt : steps[back].reply;
    };
    std::set<std::string> lateTypes;
    for (const RecordedStep &got : steps)
        if (const auto reply = returned(got);
            reply && reply != got.reply && !twins.contains(got.callStep))
            lateTypes.insert(got.request.type);
    for (RecordedStep &got : steps)
        if (const auto reply = returned(got);
            reply && (!got.reply || lateTypes.contains(got.request.type)))
            got.reply = reply;
}

} // namespace

void matchCalls(std::vector<RecordedStep> &steps)
{
    matchReturns(steps);
    std::map<Address, std::vector<std::size_t>> open;
    std::set<std::size_t> twins;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        RecordedStep &step = steps[at];
        if (step.kind == RecordedStep::Kind::Call) {
            auto &same = open[addressOf(step.to, step.request)];
            if (!same.empty())
                twins.insert({same.back(), at});
            same.push_back(at);
        } else if (step.kind == RecordedStep::Kind::Back && step.callStep != kNone) {
            const RecordedStep &call = steps[step.callStep];
            const auto same = open.find(addressOf(call.to, call.request));
            if (same != open.end() && std::erase(same->second, step.callStep) > 0
                && same->second.empty())
                open.erase(same);
        } else if (step.kind == RecordedStep::Kind::Got) {
            const auto same = open.find(addressOf(step.server, step.request));
            if (same == open.end())
                continue;
            const auto call = std::min_element(
                same->second.begin(), same->second.end(), [&](std::size_t a, std::size_t b) {
                    return distance(steps, a, step) < distance(steps, b, step);
                });
            step.callStep = *call;
            steps[*call].gotStep = at;
            same->second.erase(call);
            if (same->second.empty())
                open.erase(same);
        }
    }
    completeReplies(steps, twins);
}

} // namespace flotilla
