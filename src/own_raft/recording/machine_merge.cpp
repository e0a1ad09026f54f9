#include "own_raft/recording/machine_merge.h"

#include "own_raft/recording/call_matcher.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

/// Counts the requests that have the same content and receiver, in three stages: sent (0), handled
/// (1) and returned with a reply (2).
struct EqualRequests {
    struct Stage {
        std::size_t total = 0;
        std::size_t merged = 0;
        std::size_t machine = 0;
        std::int64_t firstMicros = 0;
    };
    std::array<Stage, 3> stages;
};

/// The request that a step belongs to, and its stage. `requests` is nullptr unless the step sends a
/// request, handles a request, or returns from a recorded call with a reply.
struct RequestStage {
    EqualRequests *requests = nullptr;
    std::size_t stage = 0;

    /// True if this step should wait until a step of the request's previous stage has been merged.
    [[nodiscard]] bool mustWait() const
    {
        if (!requests || stage == 0)
            return false;
        const EqualRequests::Stage &before = requests->stages[stage - 1];
        return before.merged <= requests->stages[stage].merged && before.merged < before.total;
    }
};

using RequestTable = std::map<RequestMatchKey, EqualRequests>;

std::vector<RequestStage> requestStagesOf(const std::vector<RecordedStep> &steps,
                                          std::size_t machine, RequestTable &table)
{
    std::vector<RequestStage> stages;
    std::map<std::pair<std::uint8_t, std::int64_t>, EqualRequests *> calls;
    for (const RecordedStep &step : steps) {
        RequestStage &own = stages.emplace_back();
        const std::pair call(step.server, step.call);
        if (step.kind == RecordedStep::Kind::Call)
            own = {calls[call] = &table[matchKeyOf(step.to, step.request)], 0};
        else if (step.kind == RecordedStep::Kind::Handler)
            own = {&table[matchKeyOf(step.server, step.request)], 1};
        else if (step.kind == RecordedStep::Kind::Return && step.reply)
            own = {calls[call], 2};
        if (own.requests && own.requests->stages[own.stage].total == 0)
            own.requests->stages[own.stage] = {0, 0, machine, step.micros};
        if (own.requests)
            ++own.requests->stages[own.stage].total;
    }
    return stages;
}

/// Returns the microseconds to add to each machine's clock. Assumes that the fastest messages
/// between two machines take equally long in both directions. Falls back on the machines' start
/// times where the messages are not enough to relate two clocks.
std::vector<std::int64_t> clockOffsets(const std::vector<MachineSteps> &machines,
                                       const RequestTable &table)
{
    // The shortest measured message delay for each (sender, receiver) pair of machines. A delay is
    // the receiver's time minus the sender's, so it includes the offset between their clocks.
    std::map<std::pair<std::size_t, std::size_t>, std::int64_t> fastest;
    for (const auto &[matchKey, requests] : table) {
        for (std::size_t stage = 1; stage < requests.stages.size(); ++stage) {
            const auto &from = requests.stages[stage - 1];
            const auto &to = requests.stages[stage];
            if (from.total == 0 || to.total == 0)
                continue;
            const std::int64_t micros = to.firstMicros - from.firstMicros;
            auto &known = fastest.try_emplace({from.machine, to.machine}, micros).first->second;
            known = std::min(known, micros);
        }
    }
    std::vector<std::optional<std::int64_t>> offsets(machines.size());
    for (std::size_t root = 0; root < machines.size(); ++root) {
        if (!offsets[root])
            offsets[root] =
                std::clamp<std::int64_t>(machines[root].startUnixMicros, 0, INT64_MAX / 4);
        for (std::size_t round = 0; round < machines.size(); ++round) {
            for (const auto &[link, there] : fastest) {
                const auto back = fastest.find({link.second, link.first});
                if (const auto from = offsets[link.first];
                    from && !offsets[link.second] && back != fastest.end())
                    offsets[link.second] = *from - (there - back->second) / 2;
            }
        }
    }
    std::int64_t begin = INT64_MAX;
    for (std::size_t machine = 0; machine < machines.size(); ++machine)
        if (!machines[machine].steps.empty())
            begin = std::min(begin,
                             offsets[machine].value_or(0) + machines[machine].steps.front().micros);
    std::vector<std::int64_t> fromBegin;
    fromBegin.reserve(offsets.size());
    for (const auto &offset : offsets)
        fromBegin.push_back(begin == INT64_MAX ? 0 : offset.value_or(0) - begin);
    return fromBegin;
}

} // namespace

std::vector<RecordedStep> mergeMachineSteps(std::vector<MachineSteps> machines)
{
    if (machines.size() == 1)
        return std::move(machines.front().steps);
    RequestTable table;
    std::vector<std::vector<RequestStage>> stages;
    stages.reserve(machines.size());
    for (const MachineSteps &machine : machines)
        stages.push_back(requestStagesOf(machine.steps, stages.size(), table));
    const std::vector<std::int64_t> offsets = clockOffsets(machines, table);
    std::vector<std::size_t> heads(machines.size());
    std::vector<RecordedStep> merged;
    while (true) {
        std::optional<std::pair<bool, std::int64_t>> best; // (must wait, corrected time)
        std::size_t chosen = 0;
        for (std::size_t machine = 0; machine < machines.size(); ++machine) {
            const std::size_t head = heads[machine];
            if (head == stages[machine].size())
                continue;
            const std::pair rank(stages[machine][head].mustWait(),
                                 machines[machine].steps[head].micros + offsets[machine]);
            if (!best || rank < *best) {
                best = rank;
                chosen = machine;
            }
        }
        if (!best)
            return merged;
        if (const RequestStage &own = stages[chosen][heads[chosen]]; own.requests)
            ++own.requests->stages[own.stage].merged;
        const std::int64_t now = std::max(best->second, merged.empty() ? 0 : merged.back().micros);
        merged.emplace_back(std::move(machines[chosen].steps[heads[chosen]++])).micros = now;
    }
}

} // namespace flotilla
