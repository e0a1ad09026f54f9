#pragma once

#include "core/hash.h"
#include "core/invariant.h"
#include "model/situation.h"

#include <cstdint>
#include <utility>
#include <vector>

namespace flotilla::practice {

using situation::idsOf;

/// The seeded random number generator of one question. Do not use it in two arguments of one
/// function call. Compilers evaluate arguments in different orders, so the same seed could give
/// different questions.
class Dice {
public:
    explicit Dice(std::uint64_t seed) : m_seed(seed) {}

    /// Returns a random number from `low` to `high`, both included.
    unsigned between(unsigned low, unsigned high)
    {
        FLOTILLA_INVARIANT(m_drawCount < kMostDraws,
                           "a kind looks for a case that is not that rare");
        return static_cast<unsigned>(scaled(combine(m_seed, ++m_drawCount), low, high));
    }
    /// Returns true with a probability of `percentage` percent.
    bool isTrueWithPercentChance(unsigned percentage) { return between(1, 100) <= percentage; }
    /// Returns a random index into a list of `size` items. `size` must not be 0.
    unsigned randomIndexBelow(std::size_t size)
    {
        return between(0, static_cast<unsigned>(size) - 1);
    }
    NodeId randomServerOf(NodeSet servers)
    {
        return idsOf(servers)[randomIndexBelow(servers.size())];
    }
    /// Returns `count` random members of `servers`, or all of them if there are fewer.
    NodeSet randomSubsetOf(NodeSet servers, std::size_t count)
    {
        while (servers.size() > count)
            servers.erase(randomServerOf(servers));
        return servers;
    }
    template <typename Item>
    void shuffle(std::vector<Item> &items)
    {
        for (std::size_t rest = items.size(); rest > 1; --rest)
            std::swap(items[rest - 1], items[randomIndexBelow(rest)]);
    }

private:
    /// The limit on random numbers per question. Exceeding it fails an invariant, so that a search
    /// for a suitable state cannot loop forever.
    static constexpr std::uint64_t kMostDraws = 20'000'000;

    std::uint64_t m_seed;
    std::uint64_t m_drawCount = 0;
};

} // namespace flotilla::practice
