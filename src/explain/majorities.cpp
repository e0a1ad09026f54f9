#include "explain/majorities.h"

#include "model/story/run_story.h"

namespace flotilla {

std::optional<Majority> majorityOfDecision(const StoryFact &decision)
{
    const auto of = [&](const auto &body) -> std::optional<Majority> {
        const Configuration members = body.quorum.members();
        if (body.countedServers.empty())
            return std::nullopt;
        return Majority{body.countedServers & members.allVoters(), members, decision.who, body.term,
                        decision.moment};
    };
    if (const auto *elected = decision.as<fact::Elected>())
        return of(*elected);
    const auto *commit = decision.as<fact::Committed>();
    auto copies = commit != nullptr ? of(*commit) : std::nullopt;
    if (copies)
        copies->countedEntry = commit->index;
    return copies;
}

std::optional<Majority> electionMajorityOf(const Timeline &timeline, std::uint64_t moment,
                                           NodeId leader, Term term)
{
    constexpr int kMostElectionsSearched = 32;
    std::optional<Majority> votes;
    auto won = timeline.previous(moment + 1, Mark::Leader);
    for (int i = 0; won && !votes && i < kMostElectionsSearched; ++i) {
        timeline.story().forEachBackFrom(*won, [&](const StoryFact &one) {
            if (one.who == leader && one.as<fact::Elected>()
                && one.as<fact::Elected>()->term == term)
                votes = majorityOfDecision(one);
            return !votes && one.moment == *won;
        });
        won = timeline.previous(*won, Mark::Leader);
    }
    return votes;
}

NodeSet verifiedVotersOf(const Timeline &timeline, const Majority &votes)
{
    constexpr int kMostFactsSearched = 4096;
    NodeSet unseen = votes.servers - only(votes.leader);
    int facts = 0;
    timeline.story().forEachBackFrom(votes.moment, [&](const StoryFact &one) {
        if (const auto *vote = one.as<fact::Voted>();
            vote && vote->answer == fact::Voted::Answer::Granted && !vote->isPreVote
            && vote->candidate == votes.leader && vote->term == votes.term)
            unseen.erase(one.who);
        return !unseen.empty() && ++facts < kMostFactsSearched;
    });
    return votes.servers - unseen;
}

NodeSet doubleVotersOf(const Timeline &timeline, std::uint64_t moment, Term term)
{
    NodeSet once;
    NodeSet twice;
    for (const NodeId leader : timeline.names().serverIds()) {
        const auto votes = electionMajorityOf(timeline, moment, leader, term);
        const NodeSet voters = votes ? verifiedVotersOf(timeline, *votes) : NodeSet();
        twice = twice | (once & voters);
        once = once | voters;
    }
    return twice;
}

NodeSet confirmedHoldersOf(const ServerView &leader, Index at)
{
    const auto hasIt = [&](NodeId peer) { return leader.status.matchIndex.at(peer.value) >= at; };
    return only(leader.id) | leader.status.peers.where(hasIt);
}

std::optional<Majority> commitMajorityOf(const Timeline &timeline, std::uint64_t moment, Index at)
{
    const auto commit = timeline.story().firstCommitFactOf(at);
    return commit && commit->moment <= moment ? majorityOfDecision(*commit) : std::nullopt;
}

} // namespace flotilla
