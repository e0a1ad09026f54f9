#pragma once

#include "explain/why/why.h"
#include "model/durations.h"
#include "model/past.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// Finds the causes and says them, one function a rule of the paper. Each adds its step, which leads
/// to the step that is handed in, and then the steps that it came of.
class WhyTeller {
public:
    explicit WhyTeller(const Timeline &timeline) : m_past(timeline) {}

    /// The first step, which leads to none.
    static constexpr std::size_t kNone = ~std::size_t{0};

    void tell(std::uint64_t moment, const why::Commit &subject);
    void tell(std::uint64_t moment, const why::FirstCommit &subject);
    void tell(std::uint64_t moment, const why::Letter &subject);
    void tell(std::uint64_t moment, const why::CurrentTerm &subject);
    void tell(std::uint64_t moment, const why::Standing &subject);
    void tell(std::uint64_t moment, const why::Client &subject);
    void tell(std::uint64_t moment, const why::Saving &subject);
    void tell(std::uint64_t moment, const why::WholeWait &subject);

    /// All of it.
    [[nodiscard]] Explanation finish() { return {std::move(m_steps)}; }

private:
    using At = std::uint64_t; ///< a moment's number

    /// Returns a blank server if the view is of a time before that server was created.
    [[nodiscard]] static const ServerView &serverIn(const ClusterView &view, NodeId id);

    // why_commit.cpp (§5.3, §5.4.2)
    void committed(At at, NodeId server, Index index, std::size_t leadsTo);
    void committedByCounting(At at, NodeId leader, Index index, std::size_t leadsTo);
    void committedByWord(At at, NodeId follower, Index index, std::size_t leadsTo);
    void acknowledged(At at, NodeId leader, NodeId peer, Index upTo, std::size_t leadsTo);
    void originOf(At at, NodeId leader, Index index, std::size_t leadsTo);

    // why_append.cpp (§5.3)
    /// What a server did with an AppendEntries: took it or refused it.
    void handled(At at, const Passage &passage, const AppendEntries &request, std::size_t leadsTo);
    void appended(At at, const Passage &passage, const AppendEntries &request, std::size_t leadsTo);
    void refused(At at, const Passage &passage, const AppendEntries &request, std::size_t leadsTo);
    void handled(At at, const Passage &passage, const AppendEntriesReply &reply,
                 std::size_t leadsTo);
    /// Why it left its leader as it did.
    void sent(At at, const Passage &passage, const AppendEntries &request, std::size_t leadsTo);
    /// Why nextIndex was no higher than the request has it.
    void backedUp(At at, NodeId leader, NodeId peer, Index next, std::size_t leadsTo);
    [[nodiscard]] std::string entriesWords(Index first, Index last) const;

    // why_snapshot.cpp (§7)
    void handled(At at, const Passage &passage, const InstallSnapshot &chunk, std::size_t leadsTo);
    void handled(At at, const Passage &passage, const InstallSnapshotReply &reply,
                 std::size_t leadsTo);
    void sent(At at, const Passage &passage, const InstallSnapshot &chunk, std::size_t leadsTo);

    // why_vote.cpp (§5.1, §5.2, §5.4.1)
    /// What a server did with a vote request: granted or refused it.
    void handled(At at, const Passage &passage, const RequestVote &request, std::size_t leadsTo);
    void handled(At at, const Passage &passage, const RequestVoteReply &reply, std::size_t leadsTo);
    /// A vote of which only the outcome is recorded.
    void votedFor(At at, NodeId voter, NodeId candidate, Term term, std::size_t leadsTo);
    void stood(At at, NodeId candidate, Term term, std::size_t leadsTo);
    void silenceOf(At at, const ServerView &waiting, std::size_t leadsTo);
    /// Adds a step that says that `waiting` could not reach a majority, either at `at` or when its
    /// election timer was set. Returns false, and adds nothing, if it could at both times.
    bool cutOffFromMajority(At at, const ServerView &waiting, std::size_t leadsTo);
    /// Adds steps that explain how a higher term made the last working leader before `at` step
    /// down. Adds nothing if there is a working leader at `at`, or if the last one was lost in
    /// another way.
    void stepDownBefore(At at, std::size_t leadsTo);
    void elected(At at, NodeId leader, std::size_t leadsTo);
    [[nodiscard]] NodeSet votesFor(At elected, NodeId leader, const Configuration &members);
    /// The vote for a candidate that arrived in a moment.
    [[nodiscard]] std::optional<Passage> voteFrom(At at, NodeId voter, NodeId candidate,
                                                  Term term) const;

    // why_pre_vote.cpp (§6; dissertation, 3.10 and 9.6)
    /// A request for a vote that a server passed over; false: it did not.
    bool ignored(At at, const Passage &passage, std::size_t leadsTo);
    /// A request for a vote from a server that is removed; false: it was not taken for that.
    bool turnedAway(At at, const Passage &passage, std::size_t leadsTo);
    void preVoted(At at, const Passage &passage, std::size_t leadsTo);
    void handled(At at, const Passage &passage, const TimeoutNow &, std::size_t leadsTo);
    void asked(At at, NodeId server, std::size_t leadsTo);
    /// An election that no timer began; false: one did.
    bool stoodAtOnce(At at, NodeId candidate, Term term, std::size_t leadsTo);

    // why_standing.cpp (§5.1, §5.2)
    void inTerm(At at, NodeId server, std::size_t leadsTo);
    void follows(At at, NodeId server, std::size_t leadsTo);
    void down(At at, NodeId server, std::size_t leadsTo);

    // why_client.cpp (§8)
    void handled(At at, const Passage &passage, const ClientRequest &request, std::size_t leadsTo);
    void handled(At at, const Passage &passage, const ClientReply &reply, std::size_t leadsTo);
    bool readWithoutEntry(At answered, const Passage &passage, const ClientReply &reply,
                          std::size_t leadsTo);
    void lost(At at, const Passage &passage, std::size_t leadsTo);
    void sent(At at, const Passage &passage, std::size_t leadsTo);

    // why_wait.cpp (§8)
    /// Adds steps for the tries of the client of `wait`, the last one first. Returns false if there
    /// was only one try, and no fault delayed it.
    bool tries(const Wait &wait, At replied, std::size_t leadsTo);
    /// Adds steps that explain the failed try of `client` that ended when its timer expired at the
    /// moment `expiry`.
    void expiredTry(At expiry, NodeId client, std::size_t leadsTo);
    /// Adds a step that says why the current server of `client` cannot reply at the moment `at`,
    /// such as a crash or a cut link. Returns false if the cluster state shows no such obstacle.
    bool obstacleToReply(At at, NodeId client, std::size_t leadsTo);

    // why_hold.cpp (§5.3)
    /// The step that says how long the committing leader held a client's entry.
    struct HoldStep {
        At commit = 0;
        NodeId leader;
        std::string text;
        bool isMostOfWait = false; ///< True if the hold took over half of the client's wait.
        bool hasReason = false;    ///< True if `text` says why the last copy was late.
    };
    /// Returns nothing if the command of `wait` had no entry, or if its commit took no time.
    [[nodiscard]] std::optional<HoldStep> holdStepOf(const Wait &wait);

    // why_disk.cpp (Figure 2, State). Those that return false have found no cause in a disk.
    /// The save in progress. Returns its step; leadsTo if there is no save.
    std::size_t saving(At at, NodeId server, std::size_t leadsTo);
    /// left: the moment that sent the message.
    bool waitedForSave(At left, const Passage &passage, std::size_t leadsTo);
    void causeOfHeld(At at, NodeId server, const HeldMessages &held, std::size_t leadsTo);
    /// The saves that let a server's election timer expire.
    void silenceOfDisks(At at, const ServerView &waiting, std::size_t leadsTo);
    /// since: the moment in which the server went down.
    bool downWithLosses(At at, At since, NodeId server, std::size_t leadsTo);

    // why_etcd.cpp
    [[nodiscard]] bool forwardsRequests(At at)
    {
        return m_past.view(at).servers.front().traits.forwardsRequests;
    }
    /// A request or its reply, as etcd's members handle and forward them.
    void requestOfEtcd(At at, const Passage &passage, std::size_t leadsTo);

    // why_teller.cpp
    /// The step's place; the one of before where this has been told.
    std::size_t add(At at, NodeId who, std::string text, std::string_view section,
                    std::size_t leadsTo, std::vector<std::uint32_t> messages = {});
    [[nodiscard]] bool full() const { return m_steps.size() >= Explanation::kMostSteps; }
    using Fits = std::function<bool(const Message &)>;
    /// The last message to a server that arrived in a moment and fits.
    [[nodiscard]] std::optional<Passage> received(At at, NodeId by, const Fits &fits) const;
    /// The same of one type. from: its sender, if that matters.
    template <typename Body>
    [[nodiscard]] std::optional<Passage>
    receivedAs(At at, NodeId by, std::optional<NodeId> from = {},
               const std::function<bool(const Body &)> &fits = {}) const
    {
        return received(at, by, [&](const Message &message) {
            const auto *body = std::get_if<Body>(&message.body);
            return body && (!from || message.from == *from) && (!fits || fits(*body));
        });
    }
    /// Tells how a message of any type was handled. Returns false if there is no message.
    bool handled(At at, const std::optional<Passage> &passage, std::size_t leadsTo);
    /// The moment that sent a message which ended in this one.
    [[nodiscard]] std::optional<At> sentBefore(At at, const Passage &passage);
    [[nodiscard]] const std::string &name(NodeId id) const { return m_past.names().of(id); }
    /// Returns the rules that are off on a server; none if its options are not known.
    [[nodiscard]] RuleSet brokenAt(At at, NodeId server) const;
    /// A server right before, and right after, a moment that is not the first.
    [[nodiscard]] const ServerView &before(At at, NodeId id);
    [[nodiscard]] const ServerView &after(At at, NodeId id) { return *m_past.server(at, id); }

    Past m_past;
    std::vector<WhyStep> m_steps;
};

/// Returns "12.5 ms", with tenths where they count.
[[nodiscard]] std::string millisWords(Duration duration);

} // namespace flotilla
