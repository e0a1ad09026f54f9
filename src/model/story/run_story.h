#pragma once

#include "model/series.h"
#include "model/story/fact_formats.h"
#include "model/story/facts.h"
#include "model/story/retry_counter.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

struct StoryMemory;

/// A server that does the same deed so much later does not join a step. After so much run time
/// without a step, the headline of a still picture tells the state.
inline constexpr Duration kStepStaysOpenFor = Duration::millis(50);

/// Facts that a teacher would tell in one sentence, in order. There is at least one.
struct StoryStep {
    std::vector<StoryFact> facts;
    std::size_t number = 0; ///< from 0
    std::uint32_t failedTries =
        0; ///< The tries of a fact::FailedRetries once they are over; else 0.

    /// Returns the fact that gives the title.
    [[nodiscard]] const StoryFact &titleFact() const;
    [[nodiscard]] const StoryFact &first() const { return facts.front(); }
    [[nodiscard]] const StoryFact &last() const { return facts.back(); }
    /// Returns its last fact of a kind, or nullptr. Asides do not count.
    template <typename Body>
    [[nodiscard]] const Body *find() const
    {
        for (auto fact = facts.rbegin(); fact != facts.rend(); ++fact)
            if (const Body *body = fact->as<Body>(); body && fact->isCaptioned())
                return body;
        return nullptr;
    }
};

/// The time from the first sending of a client's command to its answer.
struct AnsweredClientWait {
    Instant from;
    Instant to;

    /// For this time after a wait has ended, the story omits waits that are not longer.
    static constexpr Duration kOmissionWindow = Duration::seconds(1);
};

/// The facts, steps and working leaders of a run, as Chronicler has found them. It never changes,
/// so any thread may read it.
class RunStory {
public:
    /// Returns false to stop.
    using Visitor = std::function<bool(const StoryFact &)>;
    /// Visits the facts from a moment on, in order.
    void forEachFrom(std::uint64_t moment, const Visitor &visit) const;
    /// Visits the facts up to a moment, the latest first.
    void forEachBackFrom(std::uint64_t moment, const Visitor &visit) const;

    [[nodiscard]] std::size_t stepCount() const { return m_stepCount; }
    /// Returns the number of steps that have begun by a moment.
    [[nodiscard]] std::size_t stepsUpTo(std::uint64_t moment) const;
    /// Returns a step without its asides. number: below stepCount().
    [[nodiscard]] StoryStep step(std::size_t number) const;
    /// Visits all steps of a run that has ended. Asides go with the next step, unless they are the
    /// rounds of a fact::FailedRetries or the last elections.
    void forEachStep(const std::function<void(const StoryStep &)> &visit) const;

    /// Returns the count of a step with a fact::FailedRetries, or nullptr for another step.
    [[nodiscard]] const RetryCount *retryCountOf(std::size_t step) const;

    /// Returns the fact with which an index was first committed, if that was in this run.
    [[nodiscard]] std::optional<StoryFact> firstCommitFactOf(Index at) const;

    [[nodiscard]] const Series<Reign>::Published &reigns() const { return m_reigns; }
    /// Returns the place in reigns(), which must not be empty, of the one after a moment.
    [[nodiscard]] std::size_t reignIndexAt(std::uint64_t moment) const;

    /// Returns the waits of clients, in the order of their ends. To save memory, some are omitted
    /// (see AnsweredWait::kOmissionWindow).
    [[nodiscard]] const Series<AnsweredClientWait>::Published &answeredWaits() const
    {
        return m_answeredWaits;
    }
    /// Returns when the oldest command without an answer was first sent; never if there is none.
    [[nodiscard]] Instant oldestOpenWaitStart() const { return m_oldestOpenWaitStart; }

    [[nodiscard]] std::size_t bytes() const { return m_bytes; }

private:
    friend class StoryBuilder;

    struct Page {
        std::uint64_t firstMoment = 0;
        Index committed;       ///< after its facts
        std::size_t steps = 0; ///< likewise
        PackedFacts facts;
        std::vector<RetryCount> retries; ///< The counts that continue or end on this page.
        std::shared_ptr<const StoryMemory> memory; ///< after its facts; most pages have none
    };
    using Pages = Series<std::shared_ptr<const Page>, 64>;

    /// Returns the last page that begins before a moment, or 0. The open page has the last number.
    [[nodiscard]] std::size_t pageBefore(std::uint64_t moment) const;
    /// Returns the page on which a step begins.
    [[nodiscard]] std::size_t pageOfStep(std::size_t number) const;
    [[nodiscard]] std::size_t stepsBeforePage(std::size_t number) const;
    /// room: takes the facts if they have to be unpacked.
    [[nodiscard]] const std::vector<StoryFact> &page(std::size_t number,
                                                     std::vector<StoryFact> &buffer) const;

    Pages::Published m_pages;
    std::vector<StoryFact> m_openPage;
    std::vector<RetryCount> m_openRetries;
    std::shared_ptr<const StoryMemory> m_initialMemory;
    Series<Reign>::Published m_reigns;
    Series<AnsweredClientWait>::Published m_answeredWaits;
    Instant m_oldestOpenWaitStart = Instant::never();
    std::size_t m_stepCount = 0;
    std::size_t m_bytes = 0;
};

} // namespace flotilla
