#include "sim/situation/random_situation.h"

#include "sim/situation/verdicts.h"

#include <algorithm>
#include <random>

namespace flotilla::situation {

Situation randomSituation(std::uint64_t seed, std::size_t servers, std::uint32_t terms,
                          std::uint32_t entries)
{
    std::mt19937_64 dice(seed); // The C++ standard fixes this generator's output.
    const auto below = [&dice](std::size_t count) {
        return static_cast<std::uint32_t>(dice() % count);
    };
    const auto prefixOf = [&](const Cells &log) {
        return Cells(log.begin(), log.begin() + below(log.size() + 1));
    };
    const auto append = [&](Cells &log, std::uint32_t term) {
        log.resize(std::min<std::size_t>(entries, log.size() + below(5)), {term});
    };
    Situation situation;
    for (std::size_t i = 1; i <= servers; ++i)
        situation.rows.push_back({"S" + numeral(i)});
    const std::uint32_t lastTerm = terms - below(terms / 2 + 1);
    if (seed % 2 == 1) {
        std::vector<Cells> tree(1);
        for (std::uint32_t term = 1; term <= lastTerm; ++term) {
            tree.push_back(prefixOf(tree[below(tree.size())]));
            append(tree.back(), term);
        }
        for (Row &row : situation.rows)
            row.log = tree[below(tree.size())];
        return situation;
    }
    for (std::uint32_t term = 1; term <= lastTerm; ++term) {
        NodeId leader;
        do
            leader = Names::serverId(below(servers));
        while (possibleVotersFor(situation, leader, situation.all()).size() < majorityOf(servers));
        append(situation[leader].log, term);
        for (Row &row : situation.rows) {
            const Cells prefix = prefixOf(situation[leader].log);
            if (below(4) == 0
                && std::mismatch(prefix.begin(), prefix.end(), row.log.begin(), row.log.end()).first
                       != prefix.end())
                row.log = prefix;
        }
    }
    return situation;
}

} // namespace flotilla::situation
