#pragma once

#include "model/story/facts.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// The number of failed tries that one step with a fact::FailedRetries stands for.
struct RetryCount {
    enum class Kind {
        ClientRequests,       ///< The retries of one client.
        CutOffElections,      ///< The elections of servers that reach no majority.
        ElectionsUnderLeader, ///< The elections of one server while another one leads.
        LeaderlessRounds      ///< The rounds of elections without a leader; rivals share a round.
    };

    std::size_t step = 0;
    Kind kind = {};
    NodeId client = {};   ///< Set only for Kind::ClientRequests.
    NodeSet servers = {}; ///< Set only for Kind::CutOffElections and Kind::ElectionsUnderLeader.
    std::uint32_t tries = 1;
    std::uint64_t lastMoment = 0; ///< The moment of the last try.
    bool isFinal = false;
};

/// Counts the tries that get no step of their own. A count continues while other steps are told.
/// It ends when its client or servers get another step for a try, or when the situation changes.
class RetryCounter {
public:
    /// Takes the next fact of the story, which belongs to `step` or follows it. `beginsRound` is
    /// true if the fact is the first candidacy of a round of elections.
    void record(const StoryFact &fact, std::size_t step, bool beginsRound);
    /// Ends the counts that a fault, an action or a change of leader ends. Servers without a
    /// majority are not affected by those.
    void endAllExceptCutOff();
    void endCounts(RetryCount::Kind kind);

    /// Returns the counts that continue, and those that have ended since removeFinalCounts().
    [[nodiscard]] const std::vector<RetryCount> &counts() const { return m_counts; }
    void removeFinalCounts();

private:
    void beginCount(const StoryFact &fact, const fact::FailedRetries &failedRetries,
                    std::size_t step);

    std::vector<RetryCount> m_counts;
};

} // namespace flotilla
