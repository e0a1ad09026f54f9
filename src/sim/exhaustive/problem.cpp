#include "sim/exhaustive/problem.h"

#include "model/check/broken_rules.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <string>

namespace flotilla::search {

namespace {

/// True if the search can play a server with `options`. Such a server sends only the messages of
/// Figure 2. The options copied below, and those that optionsDrivenOnlyByMoves() overrides, may
/// have any value. The others must have their defaults.
bool hasSearchableOptions(const RaftOptions &options)
{
    RaftOptions plain;
    plain.noop = options.noop;
    plain.maxEntries = options.maxEntries;
    plain.splitTerms = options.splitTerms;
    plain.snapshotCatchUp = options.snapshotCatchUp;
    plain.quietWhenRemoved = options.quietWhenRemoved;
    plain.broken = options.broken;
    return optionsDrivenOnlyByMoves(plain) == optionsDrivenOnlyByMoves(options);
}

std::optional<std::string> whyUnsearchable(const ServerSetup &server, bool isVoter)
{
    const Log &log = server.state.log;
    if (!hasSearchableOptions(server.options))
        return phrase("Search", "%1 has an option that moves cannot play; only noop, maxEntries, "
                                "splitTerms and rule.NAME can be set")
            .arg(server.name);
    if (!isVoter || server.isLost || log.snapshot() || log.members())
        return phrase("Search", "%1 has to be a running voter, without a snapshot or a change of "
                                "members in its log")
            .arg(server.name);
    if (server.state.currentTerm.value > kMostTerms || log.count() > kMostEntries)
        return phrase("Search", "%1 can begin with a term up to %2, and with at most %3 entries")
            .arg(server.name, numeral(kMostTerms), numeral(kMostEntries));
    return std::nullopt;
}

} // namespace

std::optional<SafetyProperty> propertyNamed(std::string_view name)
{
    const auto found = std::find(kPropertyNames.begin(), kPropertyNames.end(), name);
    if (found == kPropertyNames.end())
        return std::nullopt;
    return static_cast<SafetyProperty>(found - kPropertyNames.begin());
}

bool Problem::isCut(NodeId one, NodeId other) const
{
    return std::any_of(cutLinks.begin(), cutLinks.end(), [&](const auto &link) {
        return link == std::pair(one, other) || link == std::pair(other, one);
    });
}

RunSetup setupWithEmptyLogs(std::size_t servers, RuleSet broken)
{
    RunSetup setup;
    setup.options.noop = false;
    setup.options.maxEntries = 1;
    setup.options.broken = broken;
    setup.addVotersUpTo(servers);
    return setup;
}

Goal anyViolationGoal(RuleSet broken)
{
    Goal goal;
    for (std::size_t i = 0; i < kPropertyNames.size(); ++i)
        if (!saysWhatIsBroken(kPropertyNames[i], broken))
            goal.violations.push_back(static_cast<SafetyProperty>(i));
    return goal;
}

RaftOptions optionsDrivenOnlyByMoves(RaftOptions options)
{
    options.electionTimeoutMin = options.electionTimeoutMax = Duration::seconds(60);
    options.heartbeat = Duration::seconds(50);
    options.replicate = Replicate::Heartbeat;
    return options;
}

std::optional<Error> whyUnsearchable(const Problem &problem)
{
    const auto &servers = problem.setup.servers;
    if (servers.size() < kFewestServers || servers.size() > kMostServers)
        return Error{
            phrase("Search", "the cluster has to have %1 to %2 servers, not %3")
                .arg(numeral(kFewestServers), numeral(kMostServers), numeral(servers.size())),
            Fault::BadInput};
    const Bounds &bounds = problem.bounds;
    if (bounds.highestTerm > kMostTerms || bounds.longestLog > kMostEntries
        || bounds.mostLateMessages > kMostLate)
        return Error{phrase("Search", "the bounds can be at most %1 terms, %2 entries and %3 late "
                                      "messages")
                         .arg(numeral(kMostTerms), numeral(kMostEntries), numeral(kMostLate)),
                     Fault::BadInput};
    for (std::size_t i = 0; i < servers.size(); ++i)
        if (auto why =
                whyUnsearchable(servers[i], problem.setup.voters.contains(Names::serverId(i))))
            return Error{*std::move(why), Fault::BadInput};
    return std::nullopt;
}

} // namespace flotilla::search
