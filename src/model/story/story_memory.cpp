#include "model/story/story_memory.h"

#include <algorithm>
#include <tuple>
#include <variant>

namespace flotilla {

namespace {

/// A caption may state a general rule of Raft, such as "A server has one vote per term." To avoid
/// repetition, StoryMemory tracks which topics have had such a caption. Each kind of fact is a
/// topic, numbered by its index in FactBody. These enumerators add topics for special cases.
enum RuleTopic : std::size_t {
    NoopCommit = std::variant_size_v<FactBody>,
    CommitWithVotersDown,
    PreVoting,
    CandidateSaves,
    VoterSaves,
    RefusedHeartbeat,
    OlderEntryWaits,
    OlderEntryCommitted,
    FirstHealthChange
};

std::size_t ruleTopicOf(const StoryFact &one)
{
    if (const auto *commit = one.as<fact::Committed>(); commit && commit->commandCount == 0)
        return NoopCommit;
    if (const auto *commit = one.as<fact::Committed>(); commit && !commit->downVoters.empty())
        return CommitWithVotersDown;
    if (const auto *vote = one.as<fact::Voted>(); vote && vote->isPreVote)
        return PreVoting;
    if (const auto *vote = one.as<fact::Voted>(); vote && vote->isSaving)
        return VoterSaves;
    if (const auto *candidacy = one.as<fact::StartedElection>(); candidacy && candidacy->isSaving)
        return CandidateSaves;
    if (const auto *refused = one.as<fact::FailedConsistencyCheck>();
        refused && refused->isHeartbeat)
        return RefusedHeartbeat;
    if (const auto *elected = one.as<fact::Elected>(); elected && elected->hasPendingOlderEntry)
        return elected->isOlderEntryCommitted ? OlderEntryCommitted : OlderEntryWaits;
    if (const auto *health = one.as<fact::Health>())
        return FirstHealthChange + static_cast<std::size_t>(health->change);
    return one.body.index();
}

/// Removes the votes that `voter` has lost in a failure, since it can now vote again in those
/// terms.
void forgetVotes(std::vector<TermVotes> &votesByTerm, NodeId voter,
                 const fact::LostState &lostState)
{
    for (TermVotes &termVotes : votesByTerm) {
        if (termVotes.term < lostState.term
            || (termVotes.term == lostState.term && lostState.votedFor.isServer()))
            continue;
        for (TermVotes::CandidateVotes &candidate : termVotes.candidates) {
            if (candidate.granted.contains(voter))
                candidate.votersThatLostVote.insert(voter);
            candidate.granted.erase(voter);
            candidate.unsent.erase(voter);
        }
    }
}

} // namespace

NodeSet TermVotes::voters() const
{
    NodeSet all;
    for (const CandidateVotes &candidate : candidates)
        all = all | candidate.granted;
    return all;
}

ElectionRounds ElectionRounds::withCandidacy(NodeId candidate,
                                             const fact::StartedElection &candidacy) const
{
    using Cause = fact::StartedElection::Cause;
    if (candidacy.cause == Cause::Action || candidacy.cause == Cause::Transfer)
        return {1, candidacy.term, only(candidate)};
    if (candidacy.cause == Cause::PreVote) // The round was counted at the pre-vote.
        return *this;
    ElectionRounds next = *this;
    if (candidacy.term > term || candidates.contains(candidate)) {
        ++next.count;
        next.term = std::max(term, candidacy.term);
        next.candidates = {};
    }
    next.candidates.insert(candidate);
    return next;
}

void ElectionRounds::noteDefeat(const fact::NotElected &defeat)
{
    using Reason = fact::NotElected::Reason;
    if (defeat.reason == Reason::VotesLate || defeat.reason == Reason::VotesDropped)
        lastNetworkDefeat = defeat;
}

bool ElectionRounds::isNewCause(fact::FailedRetries::Cause cause) const
{
    using Cause = fact::FailedRetries::Cause;
    if (cause == Cause::VotesLate && !isNewCause(Cause::SlowSaves))
        return false; // The story has already said what makes the votes late.
    return (cause == Cause::VotesLate || cause == Cause::VotesDropped
            || cause == Cause::MessagesHeld || cause == Cause::SlowSaves)
           && !captionedCauses.test(static_cast<std::size_t>(cause));
}

const TermVotes &StoryMemory::votesOf(Term term) const
{
    static const TermVotes kEmpty;
    const auto found = std::ranges::find(votesByTerm, term, &TermVotes::term);
    return found == votesByTerm.end() ? kEmpty : *found;
}

TermVotes &StoryMemory::findOrAddVotes(Term term)
{
    constexpr std::size_t kMostRememberedTerms = 48;
    if (const auto found = std::ranges::find(votesByTerm, term, &TermVotes::term);
        found != votesByTerm.end())
        return *found;
    if (votesByTerm.size() < kMostRememberedTerms)
        return votesByTerm.emplace_back(TermVotes{term});
    // The list is full, so overwrite the least useful record. Prefer to keep each server's last
    // candidacy, then terms with several voters, then recent terms. A cut-off candidate goes
    // through many terms that are never looked up again.
    const auto worth = [this](const TermVotes &termVotes) {
        return std::tuple(
            std::ranges::contains(servers, termVotes.term, &Server::lastCandidacyTerm),
            termVotes.voters().size() > 1, termVotes.term);
    };
    TermVotes &least = *std::ranges::min_element(votesByTerm, {}, worth);
    highestForgottenTerm = std::max(highestForgottenTerm, least.term);
    return least = TermVotes{term};
}

bool StoryMemory::hasStatedRuleFor(const StoryFact &fact) const
{
    return m_factKindsWithRuleStated.test(ruleTopicOf(fact));
}

Index StoryMemory::firstIndexPastCommitsOf(Term term) const
{
    const auto later = std::ranges::find_if(
        committedTerms, [term](const CommittedTerm &one) { return one.term > term; });
    return later == committedTerms.end() ? committed.next() : later->index;
}

void StoryMemory::remember(const StoryFact &fact)
{
    if (fact.isCaptioned())
        rememberStep(fact);
    const std::uint32_t roundsBefore = elections.count;
    rememberElectionFact(fact);
    retries.record(fact, stepCount - 1, elections.count > roundsBefore);
    rememberLogFact(fact);
    rememberClientFact(fact);
    rememberFaultFact(fact);
}

bool StoryMemory::LastStep::isCrashOf(NodeId server) const
{
    const StoryFact crash{{}, at, {}, {}, fact::Health{fact::Health::Change::Crash}};
    return groupKey == crash.groupKey() && server.isServer() && actors.contains(server);
}

void StoryMemory::rememberStep(const StoryFact &fact)
{
    if (fact.stepRole == StoryFact::StepRole::OpensStep) {
        lastStep = {.isClientStep = fact.who.isClient()};
        ++stepCount;
    }
    if (fact.body.index() >= lastStep.titlePriority) {
        lastStep.titlePriority = fact.body.index();
        lastStep.groupKey = fact.groupKey();
    }
    if (fact.who.isServer())
        lastStep.actors.insert(fact.who);
    lastStep.at = fact.at;
    if (fact.captionDepth == StoryFact::CaptionDepth::WithGeneralRule)
        m_factKindsWithRuleStated.set(ruleTopicOf(fact));
}

void StoryMemory::resetElectionRounds()
{
    elections = {};
    clients = {};
    retries.endAllExceptCutOff();
}

void StoryMemory::resetCutOffCandidates()
{
    cutOffCandidates = summarisedCutOffServers = {};
    retries.endCounts(RetryCount::Kind::CutOffElections);
}

void StoryMemory::rememberVote(const StoryFact &fact, const fact::Voted &vote)
{
    using Answer = fact::Voted::Answer;
    if (vote.isFirstRefusal && fact.stepRole == StoryFact::StepRole::OpensStep)
        firstRefusalStep = stepCount;
    else if (fact.isCaptioned() && firstRefusalStep == stepCount && !vote.leavesCandidateWaiting())
        firstRefusalStep = 0;
    if (vote.isPreVote)
        return;
    const NodeId voter = fact.who;
    TermVotes::CandidateVotes &candidate =
        findOrAddVotes(vote.term).candidates.at(vote.candidate.value);
    if (vote.answer == Answer::Granted) {
        Server &server = servers.at(voter.value);
        server.hasVoteFromDisk = server.hasVoteFromDisk && vote.votedFor == vote.candidate;
        if (!vote.isSaving) {
            candidate.unsent.erase(voter);
        } else if (!candidate.granted.contains(voter)) {
            candidate.unsent.insert(voter);
            // With Rule::OneVote off, a candidate whose requests wait may vote for a rival too.
            if (!server.heldVote.isUnsentFor(voter, vote.term))
                server.heldVote = {vote.candidate, vote.term, fact.at};
        }
    }
    candidate.responded.insert(voter);
    (vote.answer == Answer::Granted ? candidate.granted : candidate.refused).insert(voter);
    if (vote.answer == Answer::AlreadyVoted) {
        candidate.votedForRival.insert(voter);
        if (endOf(vote.lastLogTerm, vote.lastLogIndex)
            > endOf(vote.candidateLogTerm, vote.candidateLogIndex))
            candidate.rivalVotersWithNewerLog.insert(voter);
    }
    if (vote.answer == Answer::LogBehind)
        candidate.refusedForLog.insert(voter);
}

void StoryMemory::rememberCandidacy(const StoryFact &fact, const fact::StartedElection &candidacy)
{
    if (candidacy.quorum.isMetBy(candidacy.reachableServers))
        elections = elections.withCandidacy(fact.who, candidacy);
    else if (fact.isCaptioned())
        cutOffCandidates.insert(fact.who);
    if (!fact.isCaptioned())
        ++lastStep.uncaptionedRetryCount;
    servers.at(fact.who.value).lastCandidacyOrPreVoteTerm = candidacy.term;
    if (candidacy.isPreVote)
        return;
    servers.at(fact.who.value).lastCandidacyTerm = candidacy.term;
    servers.at(fact.who.value).lastCandidacyAt = fact.at;
    servers.at(fact.who.value).hasVoteFromDisk = false;
    if (candidacy.isSaving)
        servers.at(fact.who.value).heldVote = {fact.who, candidacy.term, fact.at};
    findOrAddVotes(candidacy.term).candidates.at(fact.who.value).granted.insert(fact.who);
}

void StoryMemory::rememberElectionFact(const StoryFact &fact)
{
    const NodeId who = fact.who;
    if (const auto *candidacy = fact.as<fact::StartedElection>()) {
        rememberCandidacy(fact, *candidacy);
    } else if (const auto *defeat = fact.as<fact::NotElected>()) {
        // A defeat is reported when the next candidacy begins. So a defeat in the first round
        // belongs to an election before the counted rounds, and is ignored.
        if (elections.count > 1)
            elections.noteDefeat(*defeat);
    } else if (const auto *vote = fact.as<fact::Voted>()) {
        rememberVote(fact, *vote);
        elections.hasSummaryStep = elections.hasSummaryStep && !fact.isCaptioned();
    } else if (const auto *sent = fact.as<fact::SentSavedVote>()) {
        findOrAddVotes(sent->term).candidates.at(sent->candidate.value).unsent.erase(who);
        if (HeldVote &held = servers.at(who.value).heldVote;
            held.isUnsentFor(sent->candidate, sent->term))
            held.sentAt = fact.at;
    } else if (const auto *lost = fact.as<fact::VoteDropped>()) {
        TermVotes::CandidateVotes &candidate = findOrAddVotes(lost->term).candidates.at(who.value);
        candidate.dropped.insert(lost->voter);
        if (lost->isVoterDown)
            candidate.droppedWhileDown.insert(lost->voter);
    } else if (const auto *elected = fact.as<fact::Elected>()) {
        findOrAddVotes(elected->term).winners.insert(who);
        for (Server &server : servers) {
            server.refusedPrevLogIndex = {};
            server.lastDroppedEntries = {};
        }
        servers.at(who.value).lastFaultOrWinMoment = fact.moment;
        isInLongSeries = lacksMajority = false;
        requestedVoters = {};
        transfer = {};
        resetElectionRounds();
    } else if (const auto *yielded = fact.as<fact::Yielded>(); yielded && yielded->wasLeader) {
        resetElectionRounds();
    } else if (yielded && yielded->cause == fact::Yielded::Cause::Leader && fact.isCaptioned()) {
        elections = {};
        retries.endCounts(RetryCount::Kind::LeaderlessRounds);
    } else if (const auto *handover = fact.as<fact::StartedTransfer>()) {
        transfer = {who,
                    handover->to,
                    fact.at,
                    fact.at + handover->timeout,
                    handover->lastLogIndex,
                    handover->lastLogTerm};
    } else if (const auto *givenUp = fact.as<fact::AbortedChangeOrTransfer>();
               givenUp && givenUp->isTransfer) {
        transfer = {};
    } else if (givenUp) {
        requestedVoters = {};
    }
}

void StoryMemory::rememberCommit(const StoryFact &fact, const fact::Committed &commit)
{
    constexpr std::size_t kMostCommittedTerms = 16;
    if (committedTerms.empty() || committedTerms.back().term < commit.countedEntryTerm)
        committedTerms.push_back(
            {commit.includesOlderTerm ? commit.index : commit.from, commit.countedEntryTerm});
    if (committedTerms.size() > kMostCommittedTerms)
        committedTerms.erase(committedTerms.begin());
    committed = commit.index;
    committedClientOps = commit.clientOps;
    lastCommitMoment = fact.moment;
    isInLongSeries = commit.hasMoreCommands && commit.isInLongSeries;
    consecutiveCommitCount =
        commit.hasMoreCommands ? consecutiveCommitCount + commit.commandCount : 0;
    lacksMajority = false;
}

void StoryMemory::rememberLogFact(const StoryFact &fact)
{
    if (!fact.who.isServer())
        return;
    Server &server = servers.at(fact.who.value);
    if (const auto *commit = fact.as<fact::Committed>()) {
        rememberCommit(fact, *commit);
    } else if (const auto *appended = fact.as<fact::Appended>()) {
        isAutopilotCommand = appended->isAutopilotCommand;
        if (requestedVoters == appended->quorum.voters
            || requestedVoters == appended->quorum.newVoters)
            requestedVoters = {};
    } else if (const auto *lost = fact.as<fact::EntriesDropped>()) {
        server.lastDroppedEntries = *lost;
    } else if (const auto *refused = fact.as<fact::FailedConsistencyCheck>()) {
        server.lastRefusalKey = fact.groupKey();
        if (fact.captionDepth != StoryFact::CaptionDepth::TitleOnly) // Ignore forged messages.
            server.refusedPrevLogIndex = refused->prevLogIndex;
    } else if (fact.as<fact::RejectedStaleLeader>()) {
        server.lastRefusalKey = fact.groupKey();
    } else if (fact.as<fact::CaughtUp>() || fact.as<fact::InstalledSnapshot>()) {
        server.refusedPrevLogIndex = {};
        server.lastRefusalKey = 0;
    }
    if (const auto *receiving = fact.as<fact::ReceivingSnapshot>()) {
        server.incomingSnapshot = server.lastSnapshot = *receiving;
    } else if (const auto *installed = fact.as<fact::InstalledSnapshot>()) {
        server.incomingSnapshot = {};
        server.lastSnapshot = {installed->leader, installed->index};
        server.unsavedSnapshotIndex = installed->isSaving ? installed->index : Index{};
    } else if (fact.as<fact::SavedSnapshot>()) {
        server.unsavedSnapshotIndex = {};
    }
}

void StoryMemory::rememberClientFact(const StoryFact &fact)
{
    if (const auto *sent = fact.as<fact::SentCommand>()) {
        ClientRetries &client = clients.at(fact.who.clientPlace());
        if (sent->cause == fact::SentCommand::Cause::New)
            isAutopilotCommand = sent->isAutopilotCommand;
        clientTimeouts.resize(std::max(clientTimeouts.size(), fact.who.clientPlace() + 1));
        ClientTimeouts &timeouts = clientTimeouts[fact.who.clientPlace()];
        if (sent->cause == fact::SentCommand::Cause::New
            || sent->cause == fact::SentCommand::Cause::Queued) {
            client = {};
            timeouts = {};
        } else {
            ++(fact.isCaptioned() ? client.captionedRetries : lastStep.uncaptionedRetryCount);
        }
        if (sent->cause == fact::SentCommand::Cause::AnswerTimeout)
            (timeouts.once.contains(sent->triedServer) ? timeouts.twice : timeouts.once)
                .insert(sent->triedServer);
        if (sent->cause == fact::SentCommand::Cause::NamedLeaderTried)
            client.hasIgnoredRedirect = true;
    } else if (const auto *redirected = fact.as<fact::Redirected>()) {
        ClientRetries &client = clients.at(redirected->client.clientPlace());
        if (redirected->leader.isServer())
            client.leadersNamedInRedirects.insert(redirected->leader);
        else
            client.gotNoLeaderReply = true;
    } else if (const auto *repeated = fact.as<fact::DuplicateCommand>()) {
        clients.at(repeated->client.clientPlace()).hasReadOrDuplicateFact = true;
    } else if (const auto *read = fact.as<fact::AcceptedRead>()) {
        clients.at(read->client.clientPlace()).hasReadOrDuplicateFact = true;
    } else if (const auto *answered = fact.as<fact::Answered>()) {
        isInLongSeries = answered->hasMoreCommands && answered->isInLongSeries;
        consecutiveAnswerCount = answered->hasMoreCommands ? consecutiveAnswerCount + 1 : 0;
    }
}

void StoryMemory::rememberHealth(const StoryFact &fact, const fact::Health &health)
{
    using Change = fact::Health::Change;
    Server &server = servers.at(fact.who.value);
    if (!health.isRunningAfterwards() || health.change == Change::Resume)
        server.lastFaultOrWinMoment = fact.moment;
    server.electionTimerDisturbedAt = fact.at;
    if (health.change == Change::Pause) {
        server.lastPausedAt = fact.at;
    } else if (health.change == Change::Resume) {
        server.lastResumedAt = fact.at;
    } else {
        server.incomingSnapshot = server.lastSnapshot = {};
        server.unsavedSnapshotIndex = {};
        server.heldVote = {};
        server.hasVoteFromDisk = health.change == Change::Restart;
    }
    if (health.change == Change::Damage)
        server.isDamaged = true;
    else if (health.isRunningAfterwards())
        server.isDamaged = false;
    assumptionsHold = assumptionsHold && !server.isDamaged;
    m_factKindsWithRuleStated.reset(CommitWithVotersDown);
}

void StoryMemory::rememberAction(const StoryFact &fact, const fact::GenericAction &acted)
{
    using Kind = fact::GenericAction::Kind;
    assumptionsHold =
        assumptionsHold && acted.kind != Kind::Forgery && acted.kind != Kind::DisablesRule;
    if (acted.kind == Kind::Timers || acted.kind == Kind::DisablesRule)
        for (Server &server : servers)
            server.electionTimerDisturbedAt = fact.at;
    if (acted.kind == Kind::Timers)
        transfer = {};
    if (!acted.requestedVoters.empty()) {
        requestedVoters = acted.requestedVoters;
        votersRequestedAt = fact.at;
    }
    acted.releasedServers.forEach(
        [&](NodeId id) { servers.at(id.value).lastReleasedAt = fact.at; });
    if (fact.isCaptioned())
        resetElectionRounds();
}

void StoryMemory::rememberFailedRetries(const StoryFact &fact,
                                        const fact::FailedRetries &failedRetries)
{
    lastStep.rounds = failedRetries.rounds;
    elections.captionedCauses.set(static_cast<std::size_t>(failedRetries.cause));
    if (fact.who.isClient())
        clients.at(fact.who.clientPlace()).hasSummaryStep = true;
    else if (failedRetries.cause == fact::FailedRetries::Cause::CutOff)
        summarisedCutOffServers = summarisedCutOffServers | failedRetries.reachableServers;
    else
        elections.hasSummaryStep = true;
}

void StoryMemory::rememberFaultFact(const StoryFact &fact)
{
    if (fact.as<fact::Health>() || fact.as<fact::NetworkChange>()) {
        const auto *network = fact.as<fact::NetworkChange>();
        if (network != nullptr ? network->healedLinkCount > 0
                               : fact.as<fact::Health>()->isRunningAfterwards())
            resetCutOffCandidates();
        isInLongSeries = false;
        resetElectionRounds();
    }
    if (const auto *health = fact.as<fact::Health>()) {
        rememberHealth(fact, *health);
    } else if (const auto *lostState = fact.as<fact::LostState>()) {
        if (lostState->lostTerm != Term{})
            forgetVotes(votesByTerm, fact.who, *lostState);
        assumptionsHold = assumptionsHold && lostState->cause == fact::LostState::Cause::Unsaved;
    } else if (const auto *acted = fact.as<fact::GenericAction>()) {
        rememberAction(fact, *acted);
    } else if (const auto *outlook = fact.as<fact::MajorityOutlook>()) {
        const bool isRestored = outlook->state == fact::MajorityOutlook::State::Restored;
        lacksMajority = outlook->lacksMajority() || (lacksMajority && !isRestored);
        if (isRestored)
            resetCutOffCandidates();
    } else if (const auto *failedRetries = fact.as<fact::FailedRetries>()) {
        rememberFailedRetries(fact, *failedRetries);
    } else if (fact.as<fact::RuleBreach>()) {
        servers.at(fact.who.value).lastBreachKey = fact.groupKey();
    } else if (fact.as<fact::Violated>()) {
        assumptionsHold = false;
    }
}

} // namespace flotilla
