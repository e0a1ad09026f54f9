#pragma once

#include <atomic>
#include <cstdint>

namespace flotilla::situation {

/// The steps that one search may take: less than a second. They are counted instead of timed, so
/// that every machine gives the same answer.
inline constexpr std::uint64_t kDefaultSearchSteps = 100'000'000;

/// The work that is left to a search.
class SearchBudget {
public:
    /// stop: another thread ends the search by setting it.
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
