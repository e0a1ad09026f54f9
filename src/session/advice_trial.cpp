#include "session/advice_trial.h"

#include "session/backend/engine_backend.h"
#include "session/session_checkpoint.h"
#include "sim/pure_engine.h"

namespace flotilla {

namespace {

enum class GoalState { Open, Reached, Missed };

GoalState stateOfGoal(const AdviceGoal &wanted, const Engine &engine)
{
    const auto leader = [&engine] {
        return connectedLeaderAmong(engine.servers(), engine.links(), engine.options());
    };
    const auto reachedIf = [](bool holds) { return holds ? GoalState::Reached : GoalState::Open; };
    return std::visit(
        Overload{
            [&](const goal::Commit &commit) {
                if (!engine.ledger().has(commit.index))
                    return GoalState::Open;
                return engine.ledger().at(commit.index).entry.term == commit.term
                           ? GoalState::Reached
                           : GoalState::Missed;
            },
            [&](const goal::Lead &lead) {
                const ServerView &server = engine.server(lead.server);
                return reachedIf(server.leads() && leader() == &server);
            },
            [&](const goal::CatchUp &catchUp) {
                const ServerView &server = engine.server(catchUp.server);
                const ServerView *ahead = isRunning(server) ? leader() : nullptr;
                return reachedIf(ahead != nullptr && endOf(server.log) == endOf(ahead->log));
            },
            [&](const goal::Reply &reply) {
                const ClientStatus &status = engine.clients()[reply.client.clientPlace()].status;
                return reachedIf(status.op != reply.op || !status.open);
            },
        },
        wanted);
}

/// Leaves out actions of `advice` until each of the remaining ones is needed.
Advice withoutNeedlessActions(Advice advice, const SessionCheckpoint &from,
                              const Reruns::StopPredicate &isStopped)
{
    for (std::size_t omitted = 0; omitted < advice.actions.size();) {
        Candidate fewer = advice.actions;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(omitted++));
        if (auto shorter = tryActions(from, advice.goal, fewer, isStopped)) {
            advice = *std::move(shorter);
            // Start over, because an action that was kept may have been needed only by the action
            // that has just been removed.
            omitted = 0;
        }
    }
    return advice;
}

} // namespace

std::optional<Advice> tryActions(const SessionCheckpoint &from, const AdviceGoal &wanted,
                                 const Candidate &actions, const Reruns::StopPredicate &isStopped)
{
    PureEngine engine(*from.backend->engine);
    if (!engine.start())
        return std::nullopt;
    const Instant begin = engine.now();
    const std::size_t violations = engine.violations().size();
    Candidate applied;
    for (const Action &action : actions)
        if (!engine.whyIgnored(action) && engine.act(action, Author::User))
            applied.push_back(action);
    // If the goal is to lead and no action was applied, wait only three election timeouts. Under
    // message loss, any server becomes leader by chance in the end, which would be useless advice.
    const RaftOptions &options = engine.options().front();
    const bool onlyWaitsToLead = applied.empty() && std::holds_alternative<goal::Lead>(wanted);
    const Instant end =
        begin + (onlyWaitsToLead ? options.electionTimeoutMax * 3 : waitingLimitFor(options));
    // The copied driver continues the membership changes that the user has requested.
    Driver driver = from.driver;
    EngineBackend backend(engine);
    while (engine.violations().size() == violations && !(isStopped && isStopped())) {
        const GoalState state = stateOfGoal(wanted, engine);
        if (state == GoalState::Reached)
            return Advice{wanted, std::move(applied), engine.now() - begin};
        std::uint64_t events = 1;
        if (state == GoalState::Missed || !driver.advance(backend, end, events) || events > 0)
            break;
    }
    return std::nullopt;
}

std::optional<Advice> findAdvice(const SessionCheckpoint &from, const AdviceGoal &wanted,
                                 const Reruns::StopPredicate &isStopped)
{
    const PureEngine engine(*from.backend->engine);
    const ClusterView view = engine.view();
    for (const Candidate &candidate : candidatesFor(wanted, view, engine.options())) {
        if (isStopped && isStopped())
            return std::nullopt;
        if (auto advice = tryActions(from, wanted, candidate, isStopped))
            return withoutNeedlessActions(*std::move(advice), from, isStopped);
    }
    const std::optional<AdviceGoal> preparation = preparationFor(wanted, view);
    return preparation ? findAdvice(from, *preparation, isStopped) : std::nullopt;
}

} // namespace flotilla
