#pragma once

#include "formats/trace/traced_rules.h"
#include "model/event.h"
#include "model/view.h"

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace flotilla {

/// A run's state as its trace tells it: what a view shows, folded from event to event.
///
/// A server's log is not in the trace; it follows from what is proposed and received, and each `st`
/// says where it ends. So a trace that does not fit together is found out, whoever wrote it.
class TraceFold {
public:
    void begin(const TraceHeader &header);
    /// Whoever checks a trace wants to go on where a server's log breaks the rules, and see what falls.
    void acceptAll() { m_acceptsAll = true; }
    /// The prepared event's server has fewer entries after it, for no reason.
    [[nodiscard]] bool isLoss() const { return m_isLoss; }

    /// What is committed is in the log, and what is applied is committed; why not, where it isn't so.
    [[nodiscard]] static std::optional<std::string> contradictionIn(const Status &status);

    /// Whether an event can follow; why not, where it can't. Says its verdict, in the event.
    [[nodiscard]] std::optional<std::string> prepare(Event &event);
    /// The event that was prepared has happened.
    void commit(const Event &event);

    [[nodiscard]] const Names &names() const { return m_names; }
    /// With a server that the prepared event creates.
    [[nodiscard]] const Names &namesAfter() const { return m_created ? *m_created : m_names; }
    /// The one of that name; a new one where there is room. Its id is no client's where there isn't.
    [[nodiscard]] NodeId client(const std::string &name);
    /// A server of that name is about to be created; none where there is no room.
    [[nodiscard]] std::optional<NodeId> create(const std::string &name);

    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_servers; }
    [[nodiscard]] const std::vector<ClientView> &clients() const { return m_clients; }
    [[nodiscard]] NodeSet firstVoters() const { return m_voters; }
    [[nodiscard]] const TracedRules &rules() const { return m_rules; }
    [[nodiscard]] const LinkTable &links() const { return m_links; }
    [[nodiscard]] const std::map<std::uint32_t, MessageView> &inFlight() const
    {
        return m_inFlight;
    }
    /// The command that a client has open; null: none.
    [[nodiscard]] const CommandPtr &openCommand(NodeId client) const
    {
        return m_open[client.clientPlace()];
    }
    /// Returns the latest answer that `client` has received, or nullptr before its first answer.
    [[nodiscard]] const what::Return *lastAnswerTo(NodeId client) const
    {
        return m_lastAnswers[client.clientPlace()].get();
    }
    [[nodiscard]] std::uint32_t lastId() const { return m_lastId; }
    /// A message that is in flight, or was made up and is about to be received; null: none is.
    [[nodiscard]] MessagePtr message(std::uint32_t id) const;

private:
    using Problem = std::optional<std::string>;

    [[nodiscard]] Problem check(const Event &event, const what::Send &send);
    [[nodiscard]] Problem check(const Event &event, what::Receive &receive);
    [[nodiscard]] Problem check(const Event &event, const what::Propose &propose);
    [[nodiscard]] Problem check(const Event &event, const what::Ledger &ledger);
    [[nodiscard]] Problem check(const Event &event, const what::Compact &compact);
    [[nodiscard]] Problem check(const Event &event, const what::Return &answer);
    [[nodiscard]] Problem checkLog(const Event &event);
    [[nodiscard]] bool breaksRules(const Event &event);
    [[nodiscard]] bool endsAsTold(const Log &log, const Status &told) const;
    [[nodiscard]] Verdict hear(const Event &event, const Message &message);
    [[nodiscard]] Verdict store(const Event &event, const Message &message,
                                const AppendEntries &append);
    [[nodiscard]] Verdict install(const Event &event, const Message &message,
                                  const InstallSnapshot &chunk);
    /// Returns the logs that a server's disk may hold, the most likely one first.
    [[nodiscard]] std::vector<Log> mayBeOnDisk(NodeId server) const;
    [[nodiscard]] SnapshotPtr snapshotIn(const Message &message, const InstallSnapshot &chunk) const;
    void noteSnapshot(NodeId server, const Log &log);
    void noteSaved();
    void follow(const Action &action);
    void rebuild(NodeId server);
    void wipe(NodeId server);
    void commitServer(const Event &event);
    void commitDisk(const Event &event, const DiskRef &after);
    void commitClient(const Event &event);

    Names m_names;
    std::optional<Names> m_created;
    NodeSet m_voters;
    std::vector<ServerView> m_servers;
    std::vector<ClientView> m_clients;
    /// A trace does not show every save. These are earlier logs of a server that may still be on its disk.
    struct Disk {
        std::vector<Log> saved;          ///< at its last `persist`, and whenever it may have stopped saving since
        std::deque<Log> beforeSnapshots; ///< before its latest snapshots
        /// While the server has a DiskView, its events show every save. A list has several logs only as long as
        /// it is from before that.
        Log saving = {};
        std::vector<Log> cached = {};
        std::vector<Log> flushed = {};
    };
    std::vector<Disk> m_onDisk;
    /// Those that were taken, by their last entry and their server; without data, which a trace doesn't tell.
    std::map<std::tuple<Index, Term, NodeId>, SnapshotPtr> m_snapshots;
    LinkTable m_links;
    TracedRules m_rules;
    std::map<std::uint32_t, MessageView> m_inFlight;
    std::uint32_t m_lastId = 0;
    std::uint32_t m_madeUp = 0; ///< the injected message that waits for its recv
    MessagePtr m_madeUpMessage;
    Instant m_madeUpAt;
    std::array<CommandPtr, kMaxClients> m_open;
    std::array<std::shared_ptr<const what::Return>, kMaxClients> m_lastAnswers;
    std::array<bool, kMaxClients> m_pausing{}; ///< it was sent on to nobody
    std::array<bool, kMaxClients> m_mayAsk{};  ///< it has a reason to ask other than time
    std::optional<Log> m_log;                  ///< of the prepared event's server, after it
    bool m_acceptsAll = false;
    bool m_isLoss = false;
};

} // namespace flotilla
