#include "sim/situation/start_check.h"

#include "model/text/phrases.h"
#include "sim/situation/verdicts.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

/// This check delays the start of a run, so it gets only a tenth of the default budget.
constexpr std::uint64_t kStartCheckSteps = kDefaultSearchSteps / 10;

bool isPlainRaft(const ServerSetup &server)
{
    const Log &log = server.state.log;
    return server.options.broken.empty() && !server.isLost && !log.snapshot() && !log.members()
           && log.count() <= kMostJudgedLogEntries
           && server.state.currentTerm.value <= kHighestJudgedTerm;
}

} // namespace

std::optional<std::string> whyUnreachable(const RunSetup &setup)
{
    if (setup.voters.size() != setup.servers.size() || !setup.ledger.empty()
        || !std::all_of(setup.servers.begin(), setup.servers.end(), isPlainRaft))
        return std::nullopt;
    Situation start;
    for (const ServerSetup &server : setup.servers) {
        Row row{server.name,
                {},
                static_cast<std::uint32_t>(server.state.currentTerm.value),
                server.state.votedFor};
        for (Index at{1}; server.state.log.has(at); at = at.next())
            row.log.push_back({static_cast<std::uint32_t>(server.state.log.termAt(at).value)});
        if (server.preset.commitIndex.value > 0)
            row.commitIndex = server.preset.commitIndex.value;
        row.leads = server.preset.leader;
        start.rows.push_back(std::move(row));
    }
    // A set-up without a vote can mean "has not voted" or "not specified". Assume "has not voted"
    // only where the free vote might help to elect a second leader: the server's term has had a
    // leader, and some server is still in an earlier term.
    for (Row &row : start.rows) {
        const NodeSet behind = start.where([&](const Row &other) { return other.term < row.term; });
        const NodeSet witnesses = start.where([&](const Row &other) {
            return other.term >= row.term
                   && ((other.leads && other.term == row.term)
                       || std::ranges::contains(other.log, Cell{*row.term}));
        });
        if (!row.votedFor && !row.leads && !behind.empty() && !witnesses.empty())
            row.votedFor = kVotedForNobody;
    }
    const auto verdicts = judgeReachability(start, SearchBudget(kStartCheckSteps));
    return verdicts && verdicts->isImpossible() ? std::optional(verdicts->flaw.text) : std::nullopt;
}

std::string unreachableWarning(const std::string &why)
{
    return joinWithSpaces({phrase("Situation", "The presets cannot be reached by Raft."), why});
}

std::string unreachableBlame()
{
    return phrase("Situation",
                  "The violation says nothing about Raft: the run began in a state that cannot "
                  "be reached.");
}

} // namespace flotilla::situation
