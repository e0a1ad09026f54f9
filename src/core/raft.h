#pragma once

#include "core/effects.h"
#include "core/options.h"
#include "core/state_machine.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

// What can happen to a server.
struct TimerDue {}; ///< the instant of nextTimer() has come
struct Received {
    MessagePtr message;
};
struct Propose { ///< a command straight into a leader's log; elsewhere nothing happens
    CommandPtr command;
};
struct StandNow {        ///< the election timer is made to fire; a leader has none
    bool atOnce = false; ///< without asking first, and whoever has heard from a leader votes too
};
struct TransferTo { ///< a leader hands its leadership over; others do nothing
    NodeId server;
};
struct HeartbeatNow {}; ///< a leader sends to all peers; others do nothing
struct SetElectionTimer {
    Instant due; ///< on the server's own clock; a leader has none
};
struct Configure {
    RaftOptions options;
};
struct ChangeMembers { ///< a leader changes who votes and who learns; others do nothing
    NodeSet voters;
    NodeSet learners;
};
struct CompactNow {}; ///< it takes a snapshot up to lastApplied (§7)
/// All that persistent() holds is on the disk, by word of the host. With announce the trace tells
/// it (persist=explicit).
struct Saved {
    bool announce = false;
    bool isOfBegunSave = false; ///< only what it held at beginSave()
};

/// With more than 11 alternatives, libstdc++ visits through a table of functions, which slows every event.
using RaftInput = std::variant<TimerDue, Received, Propose, StandNow, HeartbeatNow,
                               SetElectionTimer, Configure, Saved, TransferTo, CompactNow, ChangeMembers>;

/// How a server's log changed: from an index on it holds these entries and no others.
struct LogChange {
    Index from;
    std::vector<Entry> entries = {};
    /// Where it was compacted after that: the snapshot that took the place of all before `first`.
    SnapshotPtr snapshot = {};
    Index first = {};
    bool isInstalled = false; ///< the snapshot is a leader's, and was there before the entries
};

/// Who a server is, and in what company.
struct Identity {
    NodeId self;
    NodeSet voters;         ///< as the run began; the log may say otherwise
    std::uint64_t seed = 1; ///< of the run; randomized timeouts are drawn from it
};

/// The time in which a leader answers reads without a round of heartbeats, by its own clock.
struct Lease {
    Instant since;
    Instant until;
};

/// One Raft server, without any I/O: step(input, now) -> effects. All instants are its own clock's.
///
/// The rules of Figure 2 stand one function each: election.cpp (§5.2, §5.4.1), replication.cpp
/// (§5.3, §5.4.2), sessions.cpp (§8). What the dissertation adds: quorum.cpp (6.2), transfer.cpp
/// (3.10), reads.cpp (6.4), members.cpp (§6; 4.1), removal.cpp (4.2.3).
class Raft {
public:
    Raft(const Identity &identity, const RaftOptions &options, PersistentState state, Instant now,
         const Preset &preset = {});

    /// Handles one input and adds what follows from it to the effects.
    void step(RaftInput input, Instant now, Effects &effects);

    /// When TimerDue is to be stepped: the election timer's, or a leader's next heartbeat.
    [[nodiscard]] Instant nextTimer() const;
    /// When that timer was set.
    [[nodiscard]] Instant timerSet() const { return m_timerSet; }
    /// It leads, and a change of members is under way.
    [[nodiscard]] bool changesMembers() const;
    /// Returns the new voters of a leader's change that can still be taken back.
    [[nodiscard]] NodeSet joining() const;
    /// Returns until when a leader takes no commands, since it hands its leadership over.
    [[nodiscard]] Instant handsOverUntil() const;
    /// Returns a leader's lease; nothing if it has none now.
    [[nodiscard]] std::optional<Lease> lease() const;
    /// Returns the end of the leases that it has granted. The host keeps it over a crash, as it does the options.
    [[nodiscard]] Instant noVoteBefore() const { return m_noVoteBefore; }
    [[nodiscard]] const Status &status() const { return m_status; }
    [[nodiscard]] const Log &log() const { return m_log; }
    [[nodiscard]] const StateMachine &stateMachine() const { return m_machine; }
    [[nodiscard]] const RaftOptions &options() const { return m_options; }
    [[nodiscard]] PersistentState persistent() const;
    /// The leader that this server would name to a client.
    [[nodiscard]] std::optional<NodeId> knownLeader() const;
    /// Of the state that later steps depend on; of what a leader keeps by the piece, of how much
    /// there is.
    [[nodiscard]] std::uint64_t stateHash() const;

    /// The lowest index that changed since the last Saved, if any did.
    [[nodiscard]] std::optional<Index> unsavedFrom() const { return m_unsavedFrom; }
    /// The host begins a save of persistent() that takes time. Saved ends it.
    void beginSave();
    /// A follower has lost entries that it may have acknowledged. A leader sends them again if it is asked to.
    void doubtAcknowledgements();
    /// Draws election timeouts from another seed, also the one that is running.
    void reseed(std::uint64_t seed, Instant now);
    /// From now on, a read that this client repeats keeps its round of heartbeats.
    void keepRoundsOf(NodeId client) { m_keepsRounds.set(client.value - NodeId::kFirstClient); }
    /// Returns the messages that are sent when a save ends, the oldest first.
    [[nodiscard]] const std::vector<MessagePtr> &waitingForSave() const { return m_waitingForSave; }
    /// Returns how many of them are sent when the save in progress ends, if the others wait for the next one.
    [[nodiscard]] std::optional<std::uint32_t> coveredBySave() const
    {
        return m_saving ? m_saving->coveredMessages : std::nullopt;
    }
    /// Fills in what changed of the log since this was last asked; the change's memory is used again.
    /// Returns false, and leaves it alone, if nothing changed.
    bool takeLogChange(LogChange &change);

private:
    struct Follower {
        std::optional<NodeId> leader;
    };
    struct PreCandidate {};
    struct Candidate {};
    /// A client's read that did not go through the log (dissertation, 6.4).
    struct Read {
        NodeId client;
        std::uint64_t op = 0;
        std::string key;
        std::uint64_t round = 0;    ///< the first that began after it came
        std::optional<Index> index; ///< that has to be applied before it is answered
    };
    struct Transfer {
        NodeId to;
        Instant until;       ///< then it is given up
        bool isTold = false; ///< TimeoutNow is sent
    };
    /// A snapshot on its way to a follower.
    struct Sending {
        SnapshotPtr snapshot;
        std::uint64_t offset = 0; ///< of the chunk that has not been answered yet
        std::uint64_t next = 0;   ///< of the one after it
        bool isSent = false;      ///< the first one is under way
    };
    /// A round of heartbeats.
    struct Round {
        std::uint64_t number = 0;
        Instant sent;
        Duration lease; ///< that its messages ask for
    };
    /// What a leader knows of one peer, besides nextIndex and matchIndex.
    struct Progress {
        Index sentIndex;              ///< up to where entries were sent since its last refusal
        bool isBehindLimit = false;   ///< the last AppendEntries could not carry all entries
        bool isProbed = false;        ///< it has not said yet where its log fits
        bool isCatchingUp = false;    ///< it has answered a snapshot and still lacks entries
        Instant heard;                ///< when it answered last
        Instant leaseUntil;           ///< as far as it has granted a lease
        std::uint64_t round = 0;      ///< the last that it answered
        std::uint64_t probedFrom = 0; ///< refusals of earlier rounds are old
        /// With pipeline: where each AppendEntries ends that is not answered yet.
        std::vector<Index> inFlight;
        std::optional<Sending> sending;
    };
    struct Leader {
        [[nodiscard]] Progress &of(NodeId peer) { return progress[peer.value]; }
        [[nodiscard]] const Progress &of(NodeId peer) const { return progress[peer.value]; }
        /// Counts each peer as heard at this time.
        void hearAll(Instant now)
        {
            for (Progress &peer : progress)
                peer.heard = now;
        }

        std::array<Progress, kMaxServers> progress{};
        /// Uncommitted commands of client sessions: where they stand.
        std::map<std::string, std::pair<std::uint64_t, Index>, NameOrder> open;
        /// Who waits for the entry at an index.
        std::multimap<Index, NodeId> waiting;
        /// Followers answered before they saved (rule.saveFirst=off), or a disk has failed. So they may
        /// lack entries that they had acknowledged.
        bool doubtsAcknowledgements = false;

        std::uint64_t lastRound = 0;
        std::uint64_t confirmedRound = 0; ///< the last that a majority answered
        Instant confirmedSince;           ///< when that one was sent, or when it came to lead
        std::deque<Round> rounds;         ///< the latest ones, without gaps
        Duration lease;                   ///< that its messages ask for
        NodeSet departing = {};           ///< peers that are removed and don't know it yet

        std::vector<Read> reads = {};
        std::uint64_t roundForReads = 0;
        std::optional<Transfer> transfer = {};
        /// The members that are wanted, until they are in the log.
        std::optional<Configuration> wanted = {};
        Instant wantedSince;
        bool gaveLeaseUp = false; ///< another may lead before the lease runs out
    };
    /// A save in progress, and what it leaves for the next one.
    struct Saving {
        /// Once the state has changed again: how many of the waiting messages came before that.
        std::optional<std::uint32_t> coveredMessages;
        std::optional<Index> changedFrom; ///< the lowest index that changed since it began
    };
    using RoleState = std::variant<Follower, PreCandidate, Candidate, Leader>;

    // election.cpp
    void electionTimeout();
    void askFirst();
    void startElection(bool transfer);
    void requestVotes(Term term, const RequestVote &request);
    [[nodiscard]] Verdict judge(const Message &message, const RequestVote &request) const;
    void takeVote(NodeId voter);
    Verdict handle(const Message &message, const RequestVote &request);
    Verdict handle(const Message &message, const RequestVoteReply &reply);
    [[nodiscard]] bool isUpToDate(Index lastLogIndex, Term lastLogTerm) const;
    void observeTerm(Term term);
    void becomeFollower(std::optional<NodeId> leader);
    void standOnMajority();
    void becomeLeaderOnMajority();
    void beginToLead();
    void resetElectionTimer();
    /// Sets the timer to a random timeout after m_timerSet, but not before m_now.
    void drawElectionTimeout();

    // snapshots.cpp
    Verdict handle(const Message &message, const InstallSnapshot &chunk);
    Verdict handle(const Message &message, const InstallSnapshotReply &reply);
    [[nodiscard]] bool needsSnapshot(NodeId peer) const;
    void sendSnapshot(NodeId peer);
    void install(SnapshotPtr snapshot);
    void compactWhenDue();
    void compact();
    [[nodiscard]] Index firstNeededByFollowers(Index most) const;

    // replication.cpp
    void hearLeader(NodeId leader);
    Verdict handle(const Message &message, const AppendEntries &request);
    Verdict handle(const Message &message, const AppendEntriesReply &reply);
    Verdict storeEntries(const AppendEntries &request);
    void isStored(NodeId peer, Index upTo);
    void appendAsLeader(CommandPtr command);
    void replicateNewEntries();
    void replicateTo(NodeId peer);
    [[nodiscard]] std::vector<Entry> entriesFor(Index next) const;
    void sendHeartbeats();
    void advanceCommitIndex();
    void applyCommitted();
    /// With pipeline: another AppendEntries with entries may go out before the earlier ones are answered.
    [[nodiscard]] bool mayGoOn(NodeId peer) const;
    void probe(NodeId peer);

    // members.cpp
    void take(const ChangeMembers &change);
    void adoptMembers();
    void followMembers();
    void continueChange();
    void appendMembers(const Configuration &members);
    void giveUpOnSilence(NodeSet awaited);
    void stepDownIfRemoved();
    [[nodiscard]] bool mayStand() const;

    // removal.cpp
    [[nodiscard]] bool turnAwayRemoved(const Message &message);
    void takeRemoval();
    void dismissDeparting();
    void keepOwnRemoval();

    // quorum.cpp
    /// The sets of voters of each of which a majority has to agree. The second one may be empty.
    [[nodiscard]] std::array<NodeSet, 2> quorums() const;
    [[nodiscard]] std::size_t majorityOf(NodeSet voters) const;
    [[nodiscard]] bool hasMajorityOfVotes() const;
    void beginRound();
    void heardFrom(NodeId peer, std::uint64_t round, std::uint64_t leaseShortBy);
    [[nodiscard]] const Round *findRound(std::uint64_t number) const;
    [[nodiscard]] bool isSilent(NodeId peer) const;
    void confirmRounds();
    [[nodiscard]] Instant quorumUntil() const;
    void stepDownWithoutQuorum();
    [[nodiscard]] bool isWithinLease(std::optional<Instant> since) const;
    [[nodiscard]] bool ignores(const RequestVote &request) const;

    // transfer.cpp
    Verdict handle(const Message &message, const TimeoutNow &);
    void continueTransfer();
    [[nodiscard]] bool isHandingOver() const;

    // reads.cpp
    void takeRead(NodeId client, std::uint64_t op, std::string key);
    void answerReads();
    [[nodiscard]] std::uint64_t grantLease(std::uint64_t askedMicros);

    // sessions.cpp
    Verdict handle(const Message &message, const ClientRequest &request);
    Verdict handle(const Message &message, const ClientReply &reply);
    void answerClient(NodeId client, std::uint64_t op, std::string answer);
    void redirect(NodeId client, std::uint64_t op);
    void indexOpenSessions();

    // saving.cpp
    void endOutdatedSave();
    void changedWhileSaving(std::optional<Index> from);
    void dropWaitingMessages();

    // raft.cpp
    void take(const TimerDue &);
    void take(Received &received);
    void take(const Propose &propose);
    void take(const StandNow &stand);
    void take(const HeartbeatNow &);
    void take(const SetElectionTimer &timer);
    void take(const Configure &configure);
    void take(const Saved &saved);
    void take(const TransferTo &transfer);
    void take(const CompactNow &) { compact(); }

    [[nodiscard]] bool isVoter() const { return m_members.allVoters().contains(m_identity.self); }
    [[nodiscard]] bool holds(Rule rule) const { return !m_options.broken.contains(rule); }
    /// Returns the highest value that a majority of each set of voters has reached. ofPeer: returns the
    /// value for a peer's id. own: of this server.
    template <typename T>
    [[nodiscard]] T onMajority(const auto &ofPeer, T own) const;
    /// An answer to what was asked in this term (§5.1).
    [[nodiscard]] bool isOfThisTerm(const Message &answer) const;
    /// What a step has to save may be answered for before it is on the disk.
    [[nodiscard]] bool answersUnsaved() const { return !holds(Rule::SaveFirst); }
    [[nodiscard]] bool isSaved() const { return !m_unsaved || answersUnsaved(); }
    /// Persistent state changed; the log too where an index is given.
    void changed(std::optional<Index> from = std::nullopt);
    void send(NodeId to, auto &&body)
    {
        send(to, m_status.currentTerm, std::forward<decltype(body)>(body));
    }
    void send(NodeId to, Term term, auto &&body)
    {
        m_effects->sends.push_back(
            makeMessage(m_identity.self, to, term, std::forward<decltype(body)>(body)));
    }
    /// For what promises persistent state: waits until that is saved.
    void sendWhenSaved(NodeId to, auto &&body)
    {
        (isSaved() ? m_effects->sends : m_waitingForSave)
            .push_back(makeMessage(m_identity.self, to, m_status.currentTerm,
                                   std::forward<decltype(body)>(body)));
    }
    void note(auto &&body)
    {
        m_effects->notes.emplace_back(std::forward<decltype(body)>(body), m_status);
    }
    /// For what only a trace needs.
    void noteInTrace(auto &&body)
    {
        if (m_effects->isBrief)
            ++m_effects->skippedNotes;
        else
            note(std::forward<decltype(body)>(body));
    }

    Identity m_identity;
    std::uint64_t m_timeoutSeed; ///< what all its draws of an election timeout have in common
    RaftOptions m_options;
    Log m_log;
    RoleState m_role = Follower{};
    /// The paper's variables. role and what is said of the log mirror m_role and m_log.
    Status m_status;
    Instant m_timerDue = Instant::never();
    Instant m_timerSet;
    Instant m_waitsSince; ///< m_timerSet, if no change of options had restarted the timer

    bool m_unsaved = false;
    std::optional<Index> m_unsavedFrom;
    std::optional<Index> m_changedFrom;
    std::optional<LogChange> m_compaction; ///< since takeLogChange(), with what changed and is gone
    Index m_savedIndex; ///< a leader counts itself up to here only
    std::vector<MessagePtr> m_waitingForSave;
    std::optional<Saving> m_saving;

    /// "A server always uses the latest configuration in its log, regardless of whether the entry is
    /// committed" (§6).
    Configuration m_members;
    Index m_membersIndex; ///< of its entry; 0: the run began with it
    StateMachine m_machine;
    InstallSnapshot m_received; ///< the chunks of a snapshot that came so far, as one

    std::size_t m_repeatedVotes = 0;      ///< that count again (rule.countOnce=off)
    std::optional<Instant> m_heardLeader; ///< when it last did
    std::optional<Instant> m_restarted;
    Instant m_noVoteBefore;
    std::bitset<kMaxClients> m_keepsRounds;
    bool m_isRemoved = false;     ///< a member has said so, and no leader was heard since
    bool m_isToldToStand = false; ///< during a step only

    CommandPtr m_toPropose; ///< during a step only: what a client's request asks to append
    Instant m_now;
    Effects *m_effects = nullptr; ///< during a step only
};

template <typename T>
T Raft::onMajority(const auto &ofPeer, T own) const
{
    std::optional<T> least;
    for (const NodeSet voters : quorums()) {
        if (voters.empty())
            continue;
        std::array<T, kMaxServers> values{};
        auto end = values.begin();
        voters.forEach([&](NodeId id) { *end++ = id == m_identity.self ? own : ofPeer(id); });
        std::sort(values.begin(), end, std::greater());
        const T reached = values[majorityOf(voters) - 1];
        least = least ? std::min(*least, reached) : reached;
    }
    return least.value_or(T{});
}

} // namespace flotilla
