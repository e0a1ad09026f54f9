#pragma once

#include "model/view.h"
#include "own_raft/recorded_cluster.h"

#include <string>
#include <vector>

namespace flotilla {

/// The servers of a recording as the window draws them.
class RecordedView {
public:
    explicit RecordedView(const std::vector<std::string> &names);

    /// Brings a server up to date with its state after a step.
    void updateServer(const RecordedStep &step, const RecordedServer &now);
    /// A vote that a candidate has got.
    void addGrantedVote(std::uint8_t candidate, std::uint8_t voter);

    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_servers; }
    [[nodiscard]] const ServerView &at(std::size_t server) const { return m_servers[server]; }

private:
    std::vector<ServerView> m_servers;
};

/// The request of a step as Flotilla's own message. log: of the sender.
[[nodiscard]] MessagePtr requestMessageOf(const RecordedStep &call, const Log &log);
/// Returns what the reply to a request says, or what the section suggests if that is unknown.
[[nodiscard]] bool requestSeemsAccepted(const RecordedStep &handler);
/// The reply that a server gives to a request of another.
[[nodiscard]] MessagePtr replyMessageOf(const RecordedStep &handler, std::uint8_t to, Term term);

} // namespace flotilla
