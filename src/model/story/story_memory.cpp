#include "model/story/story_memory.h"

#include <algorithm>
#include <tuple>
#include <variant>

namespace flotilla {

namespace {

/// Each kind of fact is a topic, and some have a second one.
enum Topic : std::size_t {
    NoopCommit = std::variant_size_v<FactBody>,
    CommitWithout,
    PreVoting,
    CheckingHeartbeat,
    OlderEntryWaits,
    OlderEntryCommitted,
    FirstHealth
};

std::size_t topicOf(const StoryFact &one)
{
    if (const auto *commit = one.as<fact::Committed>(); commit && commit->commands == 0)
        return NoopCommit;
    if (const auto *commit = one.as<fact::Committed>(); commit && !commit->down.empty())
        return CommitWithout;
    if (const auto *vote = one.as<fact::Voted>(); vote && vote->isPreVote)
        return PreVoting;
    if (const auto *refused = one.as<fact::Refused>(); refused && refused->isHeartbeat)
        return CheckingHeartbeat;
    if (const auto *elected = one.as<fact::Elected>(); elected && elected->olderEntryWaits)
        return elected->isOlderCommitted ? OlderEntryCommitted : OlderEntryWaits;
    if (const auto *health = one.as<fact::Health>())
        return FirstHealth + static_cast<std::size_t>(health->change);
    return one.body.index();
}

/// A server that has lost its votes can give them again.
void forgetVotes(std::vector<Ballot> &ballots, NodeId voter, const fact::Forgot &forgot)
{
    for (Ballot &ballot : ballots) {
        if (ballot.term < forgot.term || (ballot.term == forgot.term && forgot.votedFor.isServer()))
            continue;
        for (Ballot::Candidacy &candidate : ballot.candidates) {
            if (candidate.given.contains(voter))
                candidate.forgotten.insert(voter);
            candidate.given.erase(voter);
        }
    }
}

} // namespace

NodeSet Ballot::voters() const
{
    NodeSet all;
    for (const Candidacy &candidate : candidates)
        all = all | candidate.given;
    return all;
}

ElectionRounds ElectionRounds::with(NodeId candidate, const fact::Stood &stood) const
{
    using Cause = fact::Stood::Cause;
    if (stood.cause == Cause::Action || stood.cause == Cause::Transfer)
        return {1, stood.term, only(candidate)};
    if (stood.cause == Cause::PreVote) // its round has begun with the pre-vote
        return *this;
    ElectionRounds next = *this;
    if (stood.term > term || candidates.contains(candidate)) {
        ++next.count;
        next.term = std::max(term, stood.term);
        next.candidates = {};
    }
    next.candidates.insert(candidate);
    return next;
}

void ElectionRounds::noteDefeat(const fact::NotElected &defeat)
{
    using Reason = fact::NotElected::Reason;
    if (defeat.reason == Reason::Late || defeat.reason == Reason::Lost)
        mishap = defeat;
}

bool ElectionRounds::isNews(fact::Stalled::Cause cause) const
{
    using Cause = fact::Stalled::Cause;
    return (cause == Cause::Late || cause == Cause::Lost || cause == Cause::Held)
           && !toldCauses.test(static_cast<std::size_t>(cause));
}

const Ballot &StoryMemory::ballotOf(Term term) const
{
    static const Ballot kEmpty;
    const auto found = std::ranges::find(ballots, term, &Ballot::term);
    return found == ballots.end() ? kEmpty : *found;
}

Ballot &StoryMemory::openBallot(Term term)
{
    constexpr std::size_t kMostBallots = 48;
    if (const auto found = std::ranges::find(ballots, term, &Ballot::term); found != ballots.end())
        return *found;
    if (ballots.size() < kMostBallots)
        return ballots.emplace_back(Ballot{term});
    // A cut-off candidate runs through many terms that nobody asks about again.
    const auto worth = [this](const Ballot &ballot) {
        return std::tuple(std::ranges::count(servers, ballot.term, &Server::lastCandidacy) > 0,
                          ballot.voters().size() > 1, ballot.term);
    };
    return *std::ranges::min_element(ballots, {}, worth) = Ballot{term};
}

bool StoryMemory::hasTaught(const StoryFact &fact) const
{
    return m_taught.test(topicOf(fact));
}

void StoryMemory::remember(const StoryFact &fact)
{
    if (fact.isTold())
        rememberStep(fact);
    const std::uint32_t roundsBefore = elections.count;
    rememberOfElections(fact);
    retries.take(fact, steps - 1, elections.count > roundsBefore);
    rememberOfLogs(fact);
    rememberOfClients(fact);
    rememberOfFaults(fact);
}

void StoryMemory::rememberStep(const StoryFact &fact)
{
    if (fact.part == StoryFact::Part::Opens) {
        step = {.isOfClient = fact.who.isClient()};
        ++steps;
    }
    if (fact.body.index() >= step.weight) {
        step.weight = fact.body.index();
        step.deed = fact.deed();
    }
    if (fact.who.isServer())
        step.doers.insert(fact.who);
    step.at = fact.at;
    if (fact.depth == StoryFact::Depth::Rule)
        m_taught.set(topicOf(fact));
}

void StoryMemory::beginRounds()
{
    elections = {};
    clients = {};
    retries.endAtChange();
}

void StoryMemory::forgetHopeless()
{
    hopeless = stalledHopeless = {};
    retries.end(RetryCount::Kind::Hopeless);
}

void StoryMemory::rememberVote(NodeId voter, const fact::Voted &vote)
{
    using Answer = fact::Voted::Answer;
    if (vote.isPreVote)
        return;
    Ballot::Candidacy &candidate = openBallot(vote.term).candidates.at(vote.candidate.value);
    candidate.asked.insert(voter);
    (vote.answer == Answer::Granted ? candidate.given : candidate.refused).insert(voter);
    if (vote.answer == Answer::AlreadyVoted) {
        candidate.contested.insert(voter);
        if (endOf(vote.lastLogTerm, vote.lastLogIndex)
            > endOf(vote.candidateLogTerm, vote.candidateLogIndex))
            candidate.outranked.insert(voter);
    }
    if (vote.answer == Answer::LogBehind)
        candidate.ahead.insert(voter);
}

void StoryMemory::rememberCandidacy(const StoryFact &fact, const fact::Stood &stood)
{
    if (stood.quorum.isMetBy(stood.contacts))
        elections = elections.with(fact.who, stood);
    else if (fact.isTold())
        hopeless.insert(fact.who);
    if (!fact.isTold())
        ++step.untoldRounds;
    servers.at(fact.who.value).lastTry = stood.term;
    if (stood.isPreVote)
        return;
    servers.at(fact.who.value).lastCandidacy = stood.term;
    openBallot(stood.term).candidates.at(fact.who.value).given.insert(fact.who);
}

void StoryMemory::rememberOfElections(const StoryFact &fact)
{
    const NodeId who = fact.who;
    if (const auto *stood = fact.as<fact::Stood>()) {
        rememberCandidacy(fact, *stood);
    } else if (const auto *defeat = fact.as<fact::NotElected>()) {
        if (elections.count > 1) // the first round follows something else
            elections.noteDefeat(*defeat);
    } else if (const auto *vote = fact.as<fact::Voted>()) {
        rememberVote(who, *vote);
        elections.isStalled = elections.isStalled && !fact.isTold();
    } else if (const auto *lost = fact.as<fact::VoteLost>()) {
        Ballot::Candidacy &candidate = openBallot(lost->term).candidates.at(who.value);
        candidate.lost.insert(lost->voter);
        if (lost->isVoterDown)
            candidate.down.insert(lost->voter);
    } else if (const auto *elected = fact.as<fact::Elected>()) {
        openBallot(elected->term).winners.insert(who);
        for (Server &server : servers) {
            server.lacking = {};
            server.lost = {};
        }
        servers.at(who.value).lastChange = fact.moment;
        isBusy = lacksMajority = false;
        requestedVoters = {};
        transfer = {};
        beginRounds();
    } else if (const auto *yielded = fact.as<fact::Yielded>(); yielded && yielded->wasLeader) {
        beginRounds();
    } else if (yielded && yielded->cause == fact::Yielded::Cause::Leader && fact.isTold()) {
        elections = {};
        retries.end(RetryCount::Kind::Rounds);
    } else if (const auto *handover = fact.as<fact::Handover>()) {
        transfer = {who, handover->to, fact.at + handover->limit};
    } else if (const auto *givenUp = fact.as<fact::GaveUp>(); givenUp && givenUp->isTransfer) {
        transfer = {};
    } else if (givenUp) {
        requestedVoters = {};
    }
}

void StoryMemory::rememberOfLogs(const StoryFact &fact)
{
    if (!fact.who.isServer())
        return;
    Server &server = servers.at(fact.who.value);
    if (const auto *commit = fact.as<fact::Committed>()) {
        committed = commit->index;
        lastCommit = fact.moment;
        isBusy = commit->hasMore && commit->isInLongSeries;
        commitsInRow = commit->hasMore ? commitsInRow + commit->commands : 0;
        lacksMajority = false;
    } else if (const auto *appended = fact.as<fact::Appended>()) {
        isRoutine = appended->isRoutine;
        if (requestedVoters == appended->quorum.voters
            || requestedVoters == appended->quorum.newVoters)
            requestedVoters = {};
    } else if (const auto *lost = fact.as<fact::EntriesLost>()) {
        server.lost = *lost;
    } else if (const auto *refused = fact.as<fact::Refused>()) {
        server.lastRefusal = fact.deed();
        if (fact.depth != StoryFact::Depth::Title) // else the message was made up
            server.lacking = refused->prevLogIndex;
    } else if (fact.as<fact::Rejected>()) {
        server.lastRefusal = fact.deed();
    } else if (fact.as<fact::CaughtUp>() || fact.as<fact::Installed>()) {
        server.lacking = {};
        server.lastRefusal = 0;
    }
}

void StoryMemory::rememberOfClients(const StoryFact &fact)
{
    if (const auto *sent = fact.as<fact::Sent>()) {
        ClientRounds &client = clients.at(fact.who.clientPlace());
        if (sent->cause == fact::Sent::Cause::New)
            isRoutine = sent->isRoutine;
        if (sent->cause == fact::Sent::Cause::New || sent->cause == fact::Sent::Cause::Queued)
            client = {};
        else
            ++(fact.isTold() ? client.retries : step.untoldRounds);
    } else if (const auto *redirected = fact.as<fact::Redirected>()) {
        ClientRounds &client = clients.at(redirected->client.clientPlace());
        if (redirected->leader.isServer())
            client.namedLeaders.insert(redirected->leader);
        else
            client.wasTurnedAway = true;
    } else if (const auto *repeated = fact.as<fact::Repeated>()) {
        clients.at(repeated->client.clientPlace()).wasRepeated = true;
    } else if (const auto *read = fact.as<fact::Read>()) {
        clients.at(read->client.clientPlace()).wasRepeated = true;
    } else if (const auto *answered = fact.as<fact::Answered>()) {
        isBusy = answered->hasMore && answered->isInLongSeries;
        answersInRow = answered->hasMore ? answersInRow + 1 : 0;
    }
}

void StoryMemory::rememberHealth(const StoryFact &fact, const fact::Health &health)
{
    using Change = fact::Health::Change;
    Server &server = servers.at(fact.who.value);
    if (!health.isReturn() || health.change == Change::Resume)
        server.lastChange = fact.moment;
    server.timerMovedAt = fact.at;
    if (health.change == Change::Damage)
        server.isDamaged = true;
    else if (health.isReturn())
        server.isDamaged = false;
    isSafe = isSafe && !server.isDamaged;
    m_taught.reset(CommitWithout);
}

void StoryMemory::rememberAction(const StoryFact &fact, const fact::Acted &acted)
{
    using Kind = fact::Acted::Kind;
    isSafe = isSafe && acted.kind != Kind::Forgery && acted.kind != Kind::Rule;
    if (acted.kind == Kind::Timers || acted.kind == Kind::Rule)
        for (Server &server : servers)
            server.timerMovedAt = fact.at;
    if (acted.kind == Kind::Timers)
        transfer = {};
    if (!acted.voters.empty())
        requestedVoters = acted.voters;
    if (fact.isTold())
        beginRounds();
}

void StoryMemory::rememberStall(const StoryFact &fact, const fact::Stalled &stall)
{
    step.rounds = stall.rounds;
    elections.toldCauses.set(static_cast<std::size_t>(stall.cause));
    if (fact.who.isClient())
        clients.at(fact.who.clientPlace()).isStalled = true;
    else if (stall.cause == fact::Stalled::Cause::Alone)
        stalledHopeless = stalledHopeless | stall.contacts;
    else
        elections.isStalled = true;
}

void StoryMemory::rememberOfFaults(const StoryFact &fact)
{
    if (fact.as<fact::Health>() || fact.as<fact::Network>()) {
        const auto *network = fact.as<fact::Network>();
        if (network != nullptr ? network->healed > 0 : fact.as<fact::Health>()->isReturn())
            forgetHopeless();
        isBusy = false;
        beginRounds();
    }
    if (const auto *health = fact.as<fact::Health>()) {
        rememberHealth(fact, *health);
    } else if (const auto *forgot = fact.as<fact::Forgot>()) {
        if (forgot->lostTerm != Term{})
            forgetVotes(ballots, fact.who, *forgot);
        isSafe = isSafe && forgot->cause == fact::Forgot::Cause::Unsaved;
    } else if (const auto *acted = fact.as<fact::Acted>()) {
        rememberAction(fact, *acted);
    } else if (const auto *outlook = fact.as<fact::Outlook>()) {
        const bool isRestored = outlook->state == fact::Outlook::State::Restored;
        lacksMajority = outlook->lacksMajority() || (lacksMajority && !isRestored);
        if (isRestored)
            forgetHopeless();
    } else if (const auto *stall = fact.as<fact::Stalled>()) {
        rememberStall(fact, *stall);
    } else if (fact.as<fact::Breach>()) {
        servers.at(fact.who.value).lastBreach = fact.deed();
    } else if (fact.as<fact::Violated>()) {
        isSafe = false;
    }
}

} // namespace flotilla
