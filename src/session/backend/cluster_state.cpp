#include "session/backend/cluster_state.h"

#include "formats/trace/trace_fold.h"
#include "model/timeline.h"
#include "sim/engine.h"

namespace flotilla {

ClusterState stateOf(const Engine &engine)
{
    return {engine.now(),
            engine.names(),
            engine.servers(),
            engine.clients(),
            engine.violations(),
            engine.sentCount(),
            engine.inFlightCount(),
            [&engine] { return engine.inFlight(); },
            [&engine](Index at) -> std::optional<std::string> {
                if (at.value == 0 || !engine.ledger().has(at))
                    return std::nullopt;
                return std::string(engine.ledger().at(at).entry.value());
            },
            [&engine](NodeId server, Rule rule) { return engine.optionsOf(server).isOff(rule); },
            [&engine](NodeId server) { return engine.lastSavedBy(server); },
            engine.setup().voters,
            &engine.links(),
            [&engine](NodeId client) { return engine.lastAnswerTo(client); }};
}

ClusterState stateOf(const TraceFold &trace, Instant now)
{
    ClusterState state{now, trace.names(), trace.servers(), trace.clients()};
    state.firstVoters = trace.firstVoters();
    state.links = &trace.links();
    state.lastAnswer = [&trace](NodeId client) { return trace.lastAnswerTo(client); };
    state.sentCount = trace.lastId();
    state.inFlightCount = trace.inFlight().size();
    state.inFlight = [&trace] {
        std::vector<MessageView> messages;
        for (const auto &[id, message] : trace.inFlight())
            messages.push_back(message);
        return messages;
    };
    return state;
}

ClusterState stateOf(const Timeline &timeline, const Moment &moment, const ClusterView &view)
{
    static const std::vector<Violation> kUnnamedViolation(1);
    ClusterState state{view.now, timeline.names(), view.servers, view.clients};
    if (timeline.previous(moment.number + 1, Mark::Violation))
        state.violations = kUnnamedViolation;
    state.firstVoters = timeline.firstVoters();
    state.links = &view.links;
    state.inFlightCount = view.inFlightCount();
    state.inFlight = [&view] {
        if (!view.buried)
            return view.inFlight;
        std::vector<MessageView> all;
        for (const std::uint32_t id : view.buried->idsInFlight())
            all.push_back(*view.message(id));
        return all;
    };
    state.ledgerText = [&timeline, number = moment.number](Index at) -> std::optional<std::string> {
        for (const LedgerRow &row : timeline.ledger(number))
            if (row.index == at)
                return std::string(row.entry.value());
        return std::nullopt;
    };
    return state;
}

} // namespace flotilla
