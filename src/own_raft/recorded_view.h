#pragma once

#include "model/view.h"
#include "own_raft/recording/recorded_cluster.h"

#include <string>
#include <vector>

namespace flotilla {

/// The servers of a recording as the window draws them.
class RecordedView {
public:
    explicit RecordedView(const std::vector<std::string> &names);

    /// Updates the view of the step's server. `now` is the server's state after `step`.
    void updateServer(const RecordedStep &step, const RecordedServer &now);
    /// Adds `voter` to the votes of `candidate`, if that server is still a candidate.
    void addGrantedVote(std::uint8_t candidate, std::uint8_t voter);

    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_servers; }
    [[nodiscard]] const ServerView &at(std::size_t server) const { return m_servers[server]; }

private:
    std::vector<ServerView> m_servers;
};

/// Converts the request of the step `call` to a Flotilla message. `log` is the sender's log, which
/// supplies the entries if the request does not list them.
[[nodiscard]] MessagePtr requestMessageOf(const RecordedStep &call, const Log &log);
/// True if the request of the step `handler` was accepted. If the reply has no recorded voteGranted
/// or success field, guesses from the server's vote or from the reply's term.
[[nodiscard]] bool requestSeemsAccepted(const RecordedStep &handler);
/// Converts the reply of the step `handler` to a Flotilla message for server `to`.
[[nodiscard]] MessagePtr replyMessageOf(const RecordedStep &handler, std::uint8_t to, Term term);

} // namespace flotilla
