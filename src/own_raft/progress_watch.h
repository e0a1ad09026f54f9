#pragma once

#include "own_raft/evidence.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace flotilla {

/// Checks the rules of Figure 2 that say what has to happen sooner or later.
///
/// No single step breaks such a rule: a message may be lost, and a program may drop a late reply. So
/// the watch counts the occasions that a server has missed in a row, and reports them if the server
/// has not caught up when its role, its life or the recording ends.
class ProgressWatch {
public:
    explicit ProgressWatch(Evidence &evidence);

    void take(const JudgedStep &judged);
    /// The test ends with this step. isStopped: it stops its servers there.
    void finish(std::size_t at, bool isStopped);

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// Occasions in a row at which the same thing did not happen.
    struct Streak {
        std::int64_t value = 0; ///< that should have changed
        std::int64_t due = 0;   ///< what it should have become
        int rounds = 0;
        std::size_t first = 0;
        std::size_t last = 0;

        /// An occasion that began at one step and ended at another. Those that overlap count once.
        void add(std::size_t begin, std::size_t end, std::int64_t stuck, std::int64_t wanted = 0);
    };
    /// What a leader has to do with one of its followers.
    struct Link {
        std::size_t lastCall = 0;
        std::int64_t acknowledged = 0;
        Streak refused;
        Streak oldCommit;
        Streak backing;                  ///< refusals, each a little further back
        std::size_t lastRefusal = kNone; ///< the call
        std::size_t lastSent = kNone;    ///< the last AppendEntries or InstallSnapshot
        std::size_t nextStep = kNone;    ///< where nextIndex was set last
        Streak unsent;                   ///< accepted requests without the next entry
        Streak snapshots;                ///< answered ones, all with the same snapshot
    };
    struct Watched {
        std::array<Link, kMaxServers> links;
        Streak uncommitted;
        Streak unapplied;
        Streak newerTerm;
        std::size_t made = 0;
        std::size_t roleStep = 0;  ///< where its term or role has changed last
        std::size_t timerStep = 0; ///< where it last had a reason to set its timer
        std::size_t commitStep = 0;
        std::size_t election = 0; ///< where the last one began
        std::size_t lastActive = 0;
        std::size_t lastLine = 0;
        std::int64_t lastSent = 0; ///< to the service; a program may do without lastApplied
        std::size_t lastPreVote = 0;
        std::size_t held = kNone;
        std::size_t lastHeld = 0;            ///< also if the lock is free again
        std::vector<std::size_t> slowCalls;  ///< its own
        std::vector<std::size_t> unanswered; ///< calls to it since it was active last
    };
    /// Replies with a newer term to one kind of request.
    struct NewerReplies {
        bool isHeeded = false;
        int ignored = 0;
        std::size_t first = kNone;
        std::size_t section = kNone; ///< that has handled one
    };

    // progress_log.cpp
    void sent(const JudgedStep &call);
    void returned(const JudgedStep &back);
    void accepted(const JudgedStep &back, const RecordedStep &call);
    void refused(const JudgedStep &back, const RecordedStep &call, bool isPrompt);
    void handled(const JudgedStep &section);
    void endRole(std::uint8_t server, const RecordedServer &state);
    void endRefusals(std::uint8_t server, std::uint8_t peer);
    void endBacking(std::uint8_t server, std::uint8_t peer, bool isCaughtUp);
    [[nodiscard]] FindingDetail refusalOf(const RecordedStep &call) const;
    [[nodiscard]] bool isLong(const Streak &streak) const;
    [[nodiscard]] std::string spanOf(const Streak &streak) const;

    void endUncommitted(std::uint8_t server, const RecordedServer &state);

    // progress_sending.cpp
    void noteSent(const JudgedStep &call);
    void checkPause(std::uint8_t leader, std::uint8_t peer, bool startsElection);
    [[nodiscard]] std::size_t awaitedCall(std::uint8_t leader, std::size_t begin) const;
    [[nodiscard]] std::int64_t heldUpTime(std::size_t begin) const;
    void endSending(std::uint8_t leader, std::uint8_t peer, const RecordedServer &state);

    // progress_watch.cpp
    void newerReply(const JudgedStep &back, const RecordedStep &call);
    void reportNewer(std::size_t back, std::size_t section, int times);
    void endLife(std::uint8_t server, const RecordedServer &state, std::size_t at, bool isKilled);
    void applies(std::size_t at, std::int64_t index);
    void checkApplied(std::uint8_t server, const RecordedServer &state, bool isKilled);
    void checkCandidate(std::uint8_t server, const RecordedServer &state, std::size_t at,
                        bool isKilled);

    void checkFollower(std::uint8_t server, const RecordedServer &state, std::size_t at);

    // progress_locks.cpp
    [[nodiscard]] bool checkMutualWait(std::uint8_t server);
    [[nodiscard]] bool checkHeld(std::size_t held, bool isReleased);
    [[nodiscard]] bool checkSilent(std::uint8_t server, std::size_t at);

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return m_evidence.step(at); }
    [[nodiscard]] std::string name(std::int64_t server) const { return m_evidence.name(server); }
    /// Returns how long a server may do nothing, in microseconds.
    [[nodiscard]] std::int64_t patience() const;

    Evidence &m_evidence;
    std::vector<Watched> m_watched;
    std::map<RequestKind, NewerReplies> m_newer;
    /// Of sections that have done these things, on any server.
    SourceCodeLocation m_applyPlace;
    SourceCodeLocation m_electionPlace;
    std::size_t m_lastLeaderCommit = kNone;
    int m_unwaited = 0; ///< heartbeats that leaders have sent while an older call was unanswered
    bool m_hasKills = false;
    bool m_hasSent = false;      ///< a leader has sent a request to another server
    bool m_hasMatch = false;     ///< matchIndex is recorded
    bool m_hasApplied = false;   ///< lastApplied has changed somewhere
    bool m_hasCommitted = false; ///< commitIndex has
    bool m_hasRestarted = false; ///< a candidate has started another election
};

} // namespace flotilla
