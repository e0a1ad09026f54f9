#pragma once

#include "recording/recorded_cluster.h"
#include "recording/rule_check.h"

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// Holds the rules of Figure 2 against the steps of a recording, one after another.
class RuleJudge {
public:
    explicit RuleJudge(const RaftRecording &recording);

    void take(std::size_t at);
    [[nodiscard]] std::vector<BrokenRule> finish();

private:
    using Kind = RecordedStep::Kind;
    struct Rule {
        std::string name;
        const char *section;
    };
    /// A locked section, with the server before and after it.
    struct Section {
        std::size_t at;
        const RecordedStep &step;
        const RecordedServer &before;
        const RecordedServer &after;
    };
    /// What a server has to find again when it restarts.
    struct Persistent {
        std::size_t since = 0; ///< the step that brought it about
        std::int64_t term = 0;
        std::int64_t vote = 0;
        std::int64_t snapshot = 0;
        Log log;
    };
    /// What the judge knows of a server beside its state.
    struct Known {
        /// From the last state on that another server has seen something of.
        std::vector<Persistent> unseen;
        std::map<std::int64_t, std::int64_t> votes;            ///< whom it voted for, by term
        std::map<std::int64_t, std::set<std::uint8_t>> voters; ///< whose votes it got, by term
        std::array<std::int64_t, kMaxServers> acknowledged{};  ///< to it as a leader, by server
        std::size_t unset = RecordedStep::kNone; ///< it had to set its timer there, and has not
        std::int64_t timerSet = 0;
        std::int64_t newerTerm = 0; ///< of a reply that it got
        std::int64_t newerSince = 0;
        int oldCalls = 0; ///< since then, in an older term nevertheless
    };

    // rules_state.cpp
    void checkRestart(const Section &section);
    void checkState(const Section &section);
    void remember(const Section &section);
    void seen(std::uint8_t server, std::size_t at);
    [[nodiscard]] bool isSame(const Persistent &a, const Persistent &b) const;

    // rules_vote.cpp
    void checkVote(const Section &section);
    void checkVoteKept(const Section &section);
    void checkElected(const Section &section);
    void checkTimer(const Section &section);
    void checkElectionStart(const Section &section);

    // rules_append.cpp
    void checkAppend(const Section &section);
    void checkEntries(const Section &section);
    void checkFollowerCommit(const Section &section);

    // rules_leader.cpp
    void checkLeader(const Section &section);
    void checkLeaderCommit(const Section &section);
    void checkMatch(const Section &section);
    void checkReply(const Section &section);
    void checkNewerRequest(const Section &section);
    void noteReply(const RecordedStep &back);
    void checkCall(std::size_t at);

    /// What the caller was told, if it was; else the reply as the section left it.
    [[nodiscard]] bool saysYes(const RecordedStep &got) const;
    /// The term of an entry of a request; 0 if it is not known.
    [[nodiscard]] std::int64_t sentTerm(const RecordedStep &got, std::int64_t index) const;
    [[nodiscard]] std::string name(std::int64_t server) const;
    void broken(std::size_t at, const Rule &rule, std::string text);

    const RaftRecording &m_recording;
    RecordedCluster m_cluster;
    std::vector<Known> m_known;
    std::map<std::size_t, Log> m_sentFrom; ///< the sender's log, by step of the call
    std::set<std::pair<std::string, std::string>> m_told;
    std::vector<BrokenRule> m_broken;
};

[[nodiscard]] inline std::string ruleText(std::int64_t number)
{
    return std::to_string(number);
}

} // namespace flotilla
