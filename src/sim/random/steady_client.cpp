#include "sim/random/steady_client.h"

#include "core/invariant.h"
#include "core/key_value.h"
#include "model/working_leader.h"
#include "sim/engine.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the leader, or else a running server, preferably a voter. Returns nothing if no server
/// is running.
std::optional<NodeId> firstServerToAsk(const std::vector<ServerView> &servers)
{
    if (const ServerView *leader = leaderAmong(servers))
        return leader->id;
    const auto best = std::ranges::max_element(servers, {}, [](const ServerView &server) {
        return std::pair(isRunning(server), server.voter);
    });
    return isRunning(*best) ? std::optional(best->id) : std::nullopt;
}

} // namespace

SteadyClient::SteadyClient(Engine &engine, std::string name, std::optional<Duration> sharedTimeout)
    : m_engine(engine), m_id(Names::clientId(engine.clients().size())), m_key(std::move(name)),
      m_earliestSend(engine.now())
{
    const ClientOptions options{.timeout = sharedTimeout.value_or(kShortTimeout),
                                .keepsTimeout = !sharedTimeout};
    const auto added =
        engine.act(act::AddClient{m_key, firstServerToAsk(engine.servers()), false, options});
    FLOTILLA_INVARIANT(added.ok(), "the run has room for the steady client, and its name is new");
}

Instant SteadyClient::nextSendTime() const
{
    return m_openSince ? Instant::never() : std::max(m_earliestSend, m_engine.now());
}

bool SteadyClient::send()
{
    // Each write has a new value, so that the check of linearizability notices a stale read.
    const bool writes = m_answeredCount % 2 == 0;
    const Call call{writes ? Call::Kind::Put : Call::Kind::Get,
                    m_key,
                    writes ? std::to_string(m_answeredCount / 2 + 1) : std::string(),
                    {}};
    m_openSince = m_engine.now();
    m_earliestSend = m_engine.now() + kInterval;
    return m_engine.act(act::Submit{m_id, callText(call), {}}).ok();
}

void SteadyClient::observe()
{
    const ClientStatus &status = m_engine.clients()[m_id.clientPlace()].status;
    if (std::cmp_equal(status.answered, m_answeredCount))
        return;
    m_longestAnsweredWait = std::max(m_longestAnsweredWait, openWait());
    m_openSince.reset();
    ++m_answeredCount;
}

Duration SteadyClient::openWait() const
{
    return m_openSince ? m_engine.now() - *m_openSince : Duration{};
}

} // namespace flotilla
