#include "sim/random/wait_meter.h"

#include "model/story/leaderless_period.h"
#include "model/working_leader.h"
#include "sim/engine.h"

namespace flotilla {

WaitMeter::WaitMeter(Engine &engine, const Wait &wait, const Reign &reignBefore)
    : m_engine(engine), m_client(wait.client), m_reigns{reignBefore, Reign{.from = wait.from}}
{
    if (m_client.isClient()) {
        m_sent = engine.clients()[m_client.clientPlace()].status;
        engine.setWatcher([this] { observeClient(); });
    } else {
        observeLeader(); // With other settings, a stalled leader may count as working at once.
        engine.setWatcher([this] { observeLeader(); });
    }
}

WaitMeter::~WaitMeter()
{
    m_engine.setWatcher({});
}

void WaitMeter::observeClient()
{
    const CommandState state =
        stateOfCommand(m_sent, m_engine.clients()[m_client.clientPlace()].status);
    if (m_end || state == CommandState::Open)
        return;
    m_end = m_engine.now();
    m_hasClientGivenUp = state == CommandState::GivenUp;
}

void WaitMeter::observeLeader()
{
    Reign next{.from = m_engine.now()};
    if (const ServerView *leader =
            workingLeaderAmong(m_engine.servers(), m_engine.links(), m_engine.options())) {
        next.leader = leader->id;
        next.term = leader->status.currentTerm;
    }
    if (next.leader == m_reigns.back().leader && next.term == m_reigns.back().term)
        return;
    m_reigns.push_back(next);
    const std::size_t after = reignIndexAfterLeaderless(m_reigns, 1);
    m_end = after < m_reigns.size() ? std::optional(m_reigns[after].from) : std::nullopt;
}

} // namespace flotilla
