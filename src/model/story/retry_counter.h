#pragma once

#include "model/story/facts.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// The number of failed tries that one summary step (a step with a fact::FailedRetries) represents.
struct RetryCount {
    enum class Kind {
        ClientRequests,       ///< The retries of one client.
        CutOffElections,      ///< The elections of servers that cannot reach a majority.
        ElectionsUnderLeader, ///< The elections of one server while another server is leader.
        LeaderlessRounds      ///< Election rounds without a leader; rival candidates share a round.
    };

    std::size_t step = 0;
    Kind kind = {};
    NodeId client = {};   ///< Set only for Kind::ClientRequests.
    NodeSet servers = {}; ///< Set only for Kind::CutOffElections and Kind::ElectionsUnderLeader.
    /// For Kind::CutOffElections: the servers that the summary step counts as reachable.
    NodeSet reachableServers = {};
    std::uint32_t tries = 1;
    std::uint64_t lastMoment = 0; ///< The moment of the last try.
    /// The moment at which the next try after the first has begun, even if another step counts that
    /// try; 0 if none has.
    std::uint64_t secondMoment = 0;
    bool isFinal = false;
};

/// Counts the retries that summary steps represent. A count continues while unrelated steps are
/// added. It ends, for example, when a retry of its kind gets a caption again, or when its client
/// gets an answer. The owner can also end counts when the situation changes.
class RetryCounter {
public:
    /// Updates the counts with the next fact of the story. `step` is the number of the latest step.
    /// `beginsRound` is true if the fact is a candidacy that adds to the count of election rounds
    /// (ElectionRounds::count).
    void record(const StoryFact &fact, std::size_t step, bool beginsRound);
    /// Ends the counts after a change such as a fault or a new leader. Counts of
    /// Kind::CutOffElections continue, because their servers may still be unable to reach a
    /// majority. record() ends such a count if a fault hits its reachable servers.
    void endAllExceptCutOff();
    void endCounts(RetryCount::Kind kind);

    /// Returns the running counts, and the counts that have ended since the last
    /// removeFinalCounts().
    [[nodiscard]] const std::vector<RetryCount> &counts() const { return m_counts; }
    void removeFinalCounts();

private:
    void beginCount(const StoryFact &fact, const fact::FailedRetries &failedRetries,
                    std::size_t step);

    std::vector<RetryCount> m_counts;
};

} // namespace flotilla
