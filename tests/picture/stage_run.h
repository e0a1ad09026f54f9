#pragma once

#include "core/invariant.h"
#include "sim/pure_engine.h"

#include <string>

namespace flotilla {

/// A simulated run with a timeline, as the stage gets it.
class StageRun {
public:
    explicit StageRun(std::size_t servers = 5, std::size_t clients = 1)
        : StageRun(setupOf(servers, clients))
    {
    }
    explicit StageRun(const RunSetup &setup) : m_engine(setup)
    {
        m_engine.keepTimeline();
        FLOTILLA_INVARIANT(m_engine.start(), "the run starts");
        run(1000);
    }

    void act(const Action &action) { FLOTILLA_INVARIANT(m_engine.act(action), "it is taken"); }
    void run(std::int64_t millis)
    {
        FLOTILLA_INVARIANT(m_engine.run(m_engine.now() + Duration::millis(millis)), "it runs");
    }
    /// Submits a command, and runs until every server that is up has applied it.
    void commit(const std::string &command)
    {
        act(act::Submit{Names::clientId(0), command, leader()});
        run(150);
    }

    [[nodiscard]] NodeId leader() const { return m_engine.view().leader()->id; }
    /// Returns the server that follows the leader at this distance in the circle.
    [[nodiscard]] NodeId follower(std::size_t distance = 1) const
    {
        return Names::serverId((leader().value + distance) % m_engine.servers().size());
    }
    [[nodiscard]] Timeline timeline() const { return m_engine.timeline(); }
    [[nodiscard]] ClusterView view() const { return timeline().at(m_engine.now()); }

    [[nodiscard]] static RunSetup setupOf(std::size_t servers, std::size_t clients)
    {
        RunSetup setup;
        for (std::size_t i = 0; i < servers; ++i) {
            setup.servers.push_back({"S" + std::to_string(i + 1), {}, {}, {}});
            setup.voters.insert(Names::serverId(i));
        }
        for (std::size_t i = 0; i < clients; ++i)
            setup.clients.push_back({"C" + std::to_string(i + 1), Names::serverId(0)});
        return setup;
    }

private:
    PureEngine m_engine;
};

} // namespace flotilla
