#include "model/story/retry_counter.h"

#include <algorithm>

namespace flotilla {

namespace {

/// How a fact affects a running count.
enum class CountEffect { None, Adds, Ends };

CountEffect effectOnRequests(const RetryCount &count, const StoryFact &fact)
{
    const auto *sent = fact.as<fact::SentCommand>();
    if (fact.who != count.client || (sent == nullptr && fact.as<fact::Answered>() == nullptr))
        return CountEffect::None;
    const bool isRetry = sent != nullptr && sent->cause != fact::SentCommand::Cause::New
                         && sent->cause != fact::SentCommand::Cause::Queued;
    return isRetry && !fact.isCaptioned() ? CountEffect::Adds : CountEffect::Ends;
}

/// True if `fact` stops a server of `group`, or may cut a link between two of them.
bool isFaultWithin(NodeSet group, const StoryFact &fact)
{
    if (const auto *health = fact.as<fact::Health>())
        return !health->isRunningAfterwards() && group.contains(fact.who);
    const auto *network = fact.as<fact::NetworkChange>();
    if (network == nullptr || network->cutLinkCount == 0)
        return false;
    const auto isInGroup = [group](NodeId id) { return id.isServer() && group.contains(id); };
    if (network->cutLinkCount == 1)
        return isInGroup(network->from) && isInGroup(network->to);
    return std::ranges::none_of(network->sides,
                                [group](NodeSet side) { return (group - side).empty(); });
}

CountEffect effectOnElections(const RetryCount &count, const StoryFact &fact, bool beginsRound)
{
    using Kind = RetryCount::Kind;
    // The summary step says which servers keep trying, and how many voters they reach.
    if (count.kind == Kind::CutOffElections && isFaultWithin(count.reachableServers, fact))
        return CountEffect::Ends;
    const auto *candidacy = fact.as<fact::StartedElection>();
    if (candidacy == nullptr)
        return CountEffect::None;
    const bool isCutOff = !candidacy->quorum.isMetBy(candidacy->reachableServers);
    const bool isCounted = count.kind == Kind::LeaderlessRounds
                               ? !isCutOff
                               : count.servers.contains(fact.who)
                                     && (isCutOff || count.kind == Kind::ElectionsUnderLeader);
    if (!isCounted)
        return CountEffect::None;
    if (fact.isCaptioned())
        return CountEffect::Ends;
    const bool isNewTry = count.kind == Kind::LeaderlessRounds
                              ? beginsRound
                              : candidacy->cause != fact::StartedElection::Cause::PreVote;
    return isNewTry ? CountEffect::Adds : CountEffect::None;
}

RetryCount firstCountOf(const StoryFact &fact, const fact::FailedRetries &failedRetries,
                        std::size_t step)
{
    using Kind = RetryCount::Kind;
    RetryCount count{.step = step, .kind = Kind::LeaderlessRounds, .lastMoment = fact.moment};
    if (fact.who.isClient()) {
        count.kind = Kind::ClientRequests;
        count.client = fact.who;
    } else if (failedRetries.cause == fact::FailedRetries::Cause::CutOff) {
        count.kind = Kind::CutOffElections;
        count.reachableServers = failedRetries.reachableServers;
        count.servers = failedRetries.reachesElectableServer ? failedRetries.candidates
                                                             : failedRetries.reachableServers;
    } else if (failedRetries.cause == fact::FailedRetries::Cause::LeaderExists) {
        count.kind = Kind::ElectionsUnderLeader;
        count.servers = failedRetries.candidates;
    }
    return count;
}

} // namespace

void RetryCounter::record(const StoryFact &fact, std::size_t step, bool beginsRound)
{
    if (const auto *failedRetries = fact.as<fact::FailedRetries>();
        failedRetries && fact.stepRole == StoryFact::StepRole::OpensStep)
        return beginCount(fact, *failedRetries, step);
    for (RetryCount &count : m_counts) {
        if (count.isFinal)
            continue;
        const CountEffect effect = count.kind == RetryCount::Kind::ClientRequests
                                       ? effectOnRequests(count, fact)
                                       : effectOnElections(count, fact, beginsRound);
        count.isFinal = effect == CountEffect::Ends;
        if (effect == CountEffect::Adds) {
            if (++count.tries == 2)
                count.secondMoment = fact.moment;
            count.lastMoment = fact.moment;
        }
    }
}

/// Starts the count of a new summary step, and ends earlier counts of the same retries. The try
/// that opens the new step may already have been added to an earlier count. It is subtracted there,
/// so that it is not counted twice.
void RetryCounter::beginCount(const StoryFact &fact, const fact::FailedRetries &failedRetries,
                              std::size_t step)
{
    const RetryCount next = firstCountOf(fact, failedRetries, step);
    for (RetryCount &count : m_counts) {
        const bool overlaps = count.kind == next.kind && count.client == next.client
                              && (next.servers.empty() || !(count.servers & next.servers).empty());
        if (count.isFinal || !overlaps)
            continue;
        count.isFinal = true;
        if (count.lastMoment == fact.moment)
            --count.tries;
    }
    m_counts.push_back(next);
}

void RetryCounter::endAllExceptCutOff()
{
    for (RetryCount &count : m_counts)
        count.isFinal = count.isFinal || count.kind != RetryCount::Kind::CutOffElections;
}

void RetryCounter::endCounts(RetryCount::Kind kind)
{
    for (RetryCount &count : m_counts)
        count.isFinal = count.isFinal || count.kind == kind;
}

void RetryCounter::removeFinalCounts()
{
    std::erase_if(m_counts, [](const RetryCount &count) { return count.isFinal; });
}

} // namespace flotilla
