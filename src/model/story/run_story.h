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

/// How long a step stays open for more captioned facts, in run time since its last one. A server
/// that does the same thing later gets a new step. After this time, a paused view usually replaces
/// the caption by a description of the cluster state. A summary step (fact::FailedRetries) keeps
/// its caption.
inline constexpr Duration kStepStaysOpenFor = Duration::millis(50);

/// The facts that one caption describes, in order. A step has at least one fact.
struct StoryStep {
    std::vector<StoryFact> facts;
    std::size_t number = 0; ///< The step's position in the story, counted from 0.
    /// For a summary step (fact::FailedRetries), the number of tries. It is 0 for other steps, and
    /// may be 0 until the tries have ended and a later step has begun.
    std::uint32_t failedTries = 0;
    /// For a summary step, the moment at which its second try has begun; 0 if there is none so far.
    std::uint64_t secondTryMoment = 0;

    /// Returns the captioned fact that supplies the caption's title. Kinds that are listed later in
    /// FactBody take precedence. Among several facts of that kind, the most recent one is chosen.
    [[nodiscard]] const StoryFact &titleFact() const;
    [[nodiscard]] const StoryFact &first() const { return facts.front(); }
    [[nodiscard]] const StoryFact &last() const { return facts.back(); }
    /// Returns the step's last captioned fact of type `Body`, or nullptr.
    template <typename Body>
    [[nodiscard]] const Body *find() const
    {
        for (auto fact = facts.rbegin(); fact != facts.rend(); ++fact)
            if (const Body *body = fact->as<Body>(); body && fact->isCaptioned())
                return body;
        return nullptr;
    }
};

/// The facts, steps and working leaders of a run, as recorded by Chronicler. The object is
/// immutable, so any thread may read it.
class RunStory {
public:
    /// A callback that gets each fact, and returns false to stop the iteration.
    using Visitor = std::function<bool(const StoryFact &)>;
    /// Visits the facts of `moment` and all later moments, in order.
    void forEachFrom(std::uint64_t moment, const Visitor &visit) const;
    /// Visits the facts of `moment` and all earlier moments, the latest first.
    void forEachBackFrom(std::uint64_t moment, const Visitor &visit) const;

    [[nodiscard]] std::size_t stepCount() const { return m_stepCount; }
    /// Returns the number of steps that have begun at or before `moment`.
    [[nodiscard]] std::size_t stepsUpTo(std::uint64_t moment) const;
    /// Returns a step without its uncaptioned facts. `number` must be less than stepCount().
    [[nodiscard]] StoryStep step(std::size_t number) const;
    /// Visits all steps of a run that has ended, including their uncaptioned facts. An uncaptioned
    /// fact between two steps is passed with the later step, but retries that continue a summary
    /// step stay with that step. Uncaptioned facts at the end of the run are passed with the final
    /// step.
    void forEachStep(const std::function<void(const StoryStep &)> &visit) const;

    /// Returns the retry count of a summary step (fact::FailedRetries), or nullptr for any other
    /// step.
    [[nodiscard]] const RetryCount *retryCountOf(std::size_t step) const;

    /// Returns the fact::Committed that first committed the index `at`, if that happened in this
    /// run.
    [[nodiscard]] std::optional<StoryFact> firstCommitFactOf(Index at) const;

    [[nodiscard]] const Series<Reign>::Published &reigns() const { return m_reigns; }
    /// Returns the index in reigns() of the reign that is current right after `moment`. reigns()
    /// must not be empty.
    [[nodiscard]] std::size_t reignIndexAt(std::uint64_t moment) const;

    [[nodiscard]] std::size_t bytes() const { return m_bytes; }

private:
    friend class StoryBuilder;

    struct Page {
        std::uint64_t firstMoment = 0;
        Index committed;       ///< The highest committed index at the end of the page.
        std::size_t steps = 0; ///< The number of steps that have begun by the end of the page.
        PackedFacts facts;
        std::vector<RetryCount> retries; ///< The retry counts that continue or end on this page.
        /// The StoryMemory at the end of the page; null for most pages.
        std::shared_ptr<const StoryMemory> memory;
    };
    using Pages = Series<std::shared_ptr<const Page>, 64>;

    /// Returns the number of the last page that begins before `moment`, or 0. The open page has the
    /// number m_pages.size().
    [[nodiscard]] std::size_t pageBefore(std::uint64_t moment) const;
    /// Returns the page on which a step begins.
    [[nodiscard]] std::size_t pageOfStep(std::size_t number) const;
    [[nodiscard]] std::size_t stepsBeforePage(std::size_t number) const;
    /// Returns the facts of a page. A packed page is unpacked into `buffer`, to which the result
    /// then refers.
    [[nodiscard]] const std::vector<StoryFact> &page(std::size_t number,
                                                     std::vector<StoryFact> &buffer) const;

    Pages::Published m_pages;
    /// The latest facts, which do not fill a page yet and are not packed.
    std::vector<StoryFact> m_openPage;
    std::vector<RetryCount> m_openRetries;
    std::shared_ptr<const StoryMemory> m_initialMemory;
    Series<Reign>::Published m_reigns;
    std::size_t m_stepCount = 0;
    std::size_t m_bytes = 0;
};

} // namespace flotilla
