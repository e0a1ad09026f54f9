#pragma once

#include <atomic>
#include <cstdint>

namespace flotilla::situation {

/// The default budget of one search, which typically lasts less than a second. Work is counted in
/// steps instead of time, so that every machine gives the same answer.
inline constexpr std::uint64_t kDefaultSearchSteps = 100'000'000;

/// Counts the steps that a search may still take.
class SearchBudget {
public:
    /// Creates a budget of `steps`. Another thread can end the search by setting `*stopFlag`.
    explicit SearchBudget(std::uint64_t steps = kDefaultSearchSteps,
                          const std::atomic<bool> *stopFlag = nullptr)
        : m_stepsLeft(steps), m_stopFlag(stopFlag)
    {
    }

    void spend(std::uint64_t steps) { m_stepsLeft -= steps < m_stepsLeft ? steps : m_stepsLeft; }
    [[nodiscard]] bool isSpent() const
    {
        return m_stepsLeft == 0 || (m_stopFlag && m_stopFlag->load(std::memory_order_relaxed));
    }

private:
    std::uint64_t m_stepsLeft;
    const std::atomic<bool> *m_stopFlag;
};

} // namespace flotilla::situation
