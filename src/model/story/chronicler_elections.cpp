#include "model/durations.h"
#include "model/story/chronicler.h"
#include "model/story/leaderless_period.h"
#include "model/working_leader.h"

#include <algorithm>
#include <set>

namespace flotilla {

namespace {

/// Converts the verdict on a RequestVote to a vote's answer. Returns nullopt if no answer matches,
/// as for Verdict::Plain.
std::optional<fact::Voted::Answer> voteAnswerOf(Verdict verdict)
{
    using Answer = fact::Voted::Answer;
    for (const auto &[known, answer] : {std::pair(Verdict::Granted, Answer::Granted),
                                        {Verdict::StaleTerm, Answer::StaleTerm},
                                        {Verdict::AlreadyVoted, Answer::AlreadyVoted},
                                        {Verdict::LogBehind, Answer::LogBehind},
                                        {Verdict::HearsLeader, Answer::HearsLeader},
                                        {Verdict::Removed, Answer::Removed}})
        if (verdict == known)
            return answer;
    return std::nullopt;
}

fact::FailedRetries droppedVoteRetriesOf(NodeSet candidates, const TermVotes &termVotes)
{
    fact::FailedRetries failedRetries{.cause = fact::FailedRetries::Cause::VotesDropped,
                                      .candidates = candidates,
                                      .term = termVotes.term};
    candidates.forEach([&](NodeId one) {
        failedRetries.droppedVoters =
            failedRetries.droppedVoters | (termVotes.of(one).granted & termVotes.of(one).dropped);
    });
    return failedRetries;
}

/// True if `server` knows that the last configuration in its log is committed, and that
/// configuration does not include the server `other`.
bool isRemovedIn(const ServerView &server, NodeId other)
{
    const auto last = server.log.membersAt(server.log.lastIndex());
    return last && last->index <= server.status.commitIndex && other.isServer()
           && !last->configuration.members().contains(other);
}

} // namespace

bool Chronicler::reachesMajority(NodeId id) const
{
    return quorumOf(server(id), server(id).status).isMetBy(reachableFrom(id));
}

bool Chronicler::cannotGetReplies(const ServerView &leader) const
{
    const fact::Quorum quorum = quorumOf(leader, leader.status);
    return quorum.isMetBy(acceptingReceiversOf(leader, m_scene.servers, m_scene.links))
           && !quorum.isMetBy(reachableSupportersOf(leader, m_scene.servers, m_scene.links));
}

/// True if a majority of the cluster has work to do. Without a working leader, that is so if a
/// running voter can reach a majority, and so may hold an election. A working leader has work if an
/// entry of its term is uncommitted, or if a client waits for its answer.
bool Chronicler::hasMajorityPendingWork() const
{
    if (!workingLeader().isServer())
        return !runningAmong(m_scene.servers)
                    .where([this](NodeId id) { return server(id).voter && reachesMajority(id); })
                    .empty();
    const Status &leader = server(workingLeader()).status;
    return (leader.commitIndex < leader.lastLogIndex && leader.lastLogTerm == leader.currentTerm)
           || std::ranges::any_of(m_scene.clients, [this](const ClientView &client) {
                  return client.status.open && client.status.server == workingLeader();
              });
}

void Chronicler::recordRoleChange(const ServerEventContext &change)
{
    const Status &before = change.before;
    const Status &after = change.after;
    if (change.message<TimeoutNow>())
        m_turn.transferringLeader = change.sender();
    if (const auto *reply = change.message<RequestVoteReply>(); reply && reply->preVote)
        m_turn.hasPreVoteReply = true;
    const bool isNewTerm = after.currentTerm != before.currentTerm;
    if (!isNewTerm && after.role == before.role
        && !std::holds_alternative<what::PreTimeout>(change.body))
        return;
    m_turn.mayChangeLeader = true;
    const NodeId id = change.server.id;
    // A vote for itself also marks a server's new candidacy, because other Raft implementations may
    // change role and term in two separate events.
    const bool isNewCandidacy =
        isNewTerm
        || (after.votedFor == id && memory().of(id).lastCandidacyTerm != after.currentTerm);
    if (after.role == Role::Leader)
        recordElectionWin(change);
    else if (after.role == Role::PreCandidate || (after.role == Role::Candidate && isNewCandidacy))
        recordCandidacy(change);
    else if (after.role == Role::Follower
             && (before.role == Role::Leader || before.role == Role::Candidate
                 || (before.role == Role::PreCandidate && change.sender().isServer())))
        recordStepDown(change);
}

void Chronicler::trackLeaderContact(const ServerEventContext &change)
{
    LeaderContact &contact = m_leaderContacts.at(change.server.id.value);
    const bool isCurrent =
        change.received && change.received->message->term == change.after.currentTerm;
    if (change.after.currentTerm != change.before.currentTerm
        || change.after.role != Role::Follower)
        contact = {};
    if (!isCurrent || change.after.role != Role::Follower)
        return;
    if (isOfLeader(*change.received->message))
        contact = {change.sender(), m_now};
    else if (change.received->verdict == Verdict::Granted && !isPreVote(*change.received->message))
        contact.at = m_now;
}

/// Adds a fact if the leadership transfer that the story is tracking has timed out on a built-in
/// server. The leader aborts the transfer without an event, so the timeout is noticed when the
/// leader receives its next message.
void Chronicler::checkTransferTimeout(const ServerEventContext &change)
{
    const StoryMemory::Transfer &transfer = memory().transfer;
    if (transfer.leader == change.server.id && m_now >= transfer.until && hasBuiltInServers()
        && change.received && change.before.role == Role::Leader
        && change.after.role == Role::Leader && !findInTurn<fact::AbortedChangeOrTransfer>()
        && !findInTurn<fact::StartedTransfer>()) {
        auto aborted = abortedWaitOf(transfer.leader, transfer.to, transfer.since, true);
        aborted.isTargetBehind =
            change.before.matchIndex.at(transfer.to.value) < transfer.lastLogIndex
            && endOf(server(transfer.to).log) < endOf(transfer.lastLogTerm, transfer.lastLogIndex);
        add(transfer.leader, aborted);
    }
}

fact::StartedElection::Cause Chronicler::causeOfCandidacy() const
{
    using Cause = fact::StartedElection::Cause;
    if (m_turn.transferringLeader.isServer())
        return Cause::Transfer;
    if (m_turn.hasPreVoteReply)
        return Cause::PreVote;
    if ((m_turn.isAction && isCurrentActionOneOf<act::Timeout>())
        || isCurrentActionOneOf<act::Settle>())
        return Cause::Action;
    return hasBuiltInServers() ? Cause::Timer : Cause::Unknown;
}

fact::StartedElection Chronicler::candidacyOf(const ServerEventContext &change) const
{
    const NodeId id = change.server.id;
    const bool isPreVote = change.after.role == Role::PreCandidate;
    fact::StartedElection candidacy{.term = isPreVote ? change.after.currentTerm.next()
                                                      : change.after.currentTerm,
                                    .isPreVote = isPreVote,
                                    .cause = causeOfCandidacy(),
                                    .leader = m_turn.transferringLeader,
                                    .reachableServers = reachableFrom(id),
                                    .quorum = quorumOf(change.server, change.after),
                                    .receivers = receiversOf(id, m_scene.servers, m_scene.links)};
    candidacy.isSaving =
        !isPreVote && mayHoldMessages(id)
        && !(configurationOf(change.server, m_scene.servers).allVoters() - only(id)).empty();
    const TermVotes &before = memory().votesOf(change.before.currentTerm);
    const auto wasSplit = [&](NodeId one) {
        return !splitVoteRivalsOf(one, before).empty() && !wouldLoseByLogAnyway(one, before);
    };
    candidacy.followsSplitVote = before.winners.empty()
                                 && memory().votesOf(candidacy.term).winners.empty()
                                 && !allServers().where(wasSplit).empty();
    const LeaderContact &contact = m_leaderContacts.at(id.value);
    if (candidacy.cause != fact::StartedElection::Cause::Timer || !contact.leader.isServer()
        || contact.at <= memory().of(id).electionTimerDisturbedAt
        || isRuleOff(id, Rule::HeartbeatReset))
        return candidacy;
    // Heartbeats may have come while its own save has blocked it. That ends with the save, or
    // earlier by an action.
    if (const auto &save = m_blockingSaves.at(id.value);
        save && save->end >= m_now
        && (save->end == m_now || wasPausedOrReleased(id, m_now - Duration{1})))
        return candidacy;
    candidacy.timeSinceLeaderContact = m_now - contact.at;
    const ServerView &leader = server(contact.leader);
    if (!leader.leads())
        return candidacy;
    if (!mayHaveBeenHeldUp(leader.id, contact.at))
        candidacy.leader = leader.id;
    else if (isRunning(leader) && leader.isBlocked()
             && (m_now - leader.disk->save->begin) * 2 >= candidacy.timeSinceLeaderContact
             && carriesMessages(m_scene.links, leader.id, id))
        candidacy.blockedLeader = leader.id;
    return candidacy;
}

fact::FailedRetries Chronicler::splitVoteRetriesOf(const TermVotes &termVotes) const
{
    const NodeSet rivals =
        allServers().where([&](NodeId id) { return termVotes.of(id).granted.contains(id); });
    std::set<Duration> limits;
    rivals.forEach([&](NodeId id) {
        limits.insert(optionsOf(id).electionTimeoutMin);
        if (!isRuleOff(id, Rule::RandomTimeouts))
            limits.insert(optionsOf(id).electionTimeoutMax);
    });
    return {.cause = fact::FailedRetries::Cause::SplitVote,
            .term = termVotes.term,
            .hasEqualTimeouts = hasBuiltInServers() && rivals.size() > 1 && limits.size() == 1};
}

/// Returns the fact for a summary step if `candidacy` is one more in a row of failed elections.
/// Returns nullopt if no summary step should cover the candidacy.
std::optional<fact::FailedRetries>
Chronicler::failedRetriesOf(const ServerEventContext &change,
                            const fact::StartedElection &candidacy) const
{
    const NodeId id = change.server.id;
    if (!candidacy.quorum.isMetBy(candidacy.reachableServers))
        return cutOffRetriesOf(id, candidacy);
    const ElectionRounds rounds = memory().elections.withCandidacy(id, candidacy);
    if (!rounds.areSummarised())
        return std::nullopt;
    if (!workingLeader().isServer() || !showsOutages(traits()))
        return whyLastRoundFailed(change, candidacy, rounds);
    if (change.before.role == Role::Follower
        || candidacy.cause == fact::StartedElection::Cause::PreVote)
        return std::nullopt;
    return fact::FailedRetries{.cause = fact::FailedRetries::Cause::LeaderExists,
                               .candidates = only(id),
                               .leader = workingLeader()};
}

/// Works like failedRetriesOf(), for a candidate that cannot reach a majority.
std::optional<fact::FailedRetries>
Chronicler::cutOffRetriesOf(NodeId candidate, const fact::StartedElection &candidacy) const
{
    const NodeSet tried = memory().cutOffCandidates & candidacy.reachableServers;
    const auto isOvertaken = [&](NodeId other) {
        return !candidacy.isPreVote
               && memory().of(other).lastCandidacyOrPreVoteTerm < candidacy.term;
    };
    if (!tried.contains(candidate) && tried.where(isOvertaken).empty()
        && !memory().summarisedCutOffServers.contains(candidate))
        return std::nullopt;
    return fact::FailedRetries{
        .cause = fact::FailedRetries::Cause::CutOff,
        .reachableServers = candidacy.reachableServers,
        .quorum = candidacy.quorum,
        .candidates = tried | only(candidate),
        .serverLackingReplies =
            candidacy.quorum.isMetBy(candidacy.receivers) ? candidate : NodeId{},
        .reachesElectableServer = !(serversWithMajority() & candidacy.reachableServers).empty()};
}

/// Returns a summary fact whose cause says why the recent election rounds before `candidacy` have
/// produced no leader. The fallback cause is NoWinner.
fact::FailedRetries Chronicler::whyLastRoundFailed(const ServerEventContext &change,
                                                   const fact::StartedElection &candidacy,
                                                   ElectionRounds rounds) const
{
    using Cause = fact::FailedRetries::Cause;
    if (maxCaptionDepth() == StoryFact::CaptionDepth::WithGeneralRule
        && prospect() == Prospect::CannotCommit)
        return noMajorityRetries();
    const TermVotes &before = memory().votesOf(change.before.currentTerm);
    if (candidacy.followsSplitVote)
        return splitVoteRetriesOf(before);
    if (change.before.role == Role::Candidate && hasBuiltInServers())
        rounds.noteDefeat(withMissingVotes(defeatOf(change), change));
    const auto hasLostMajority = [&](NodeId one) {
        const TermVotes::CandidateVotes &votes = before.of(one);
        return candidacy.quorum.isMetBy(votes.cast())
               && !candidacy.quorum.isMetBy(votes.granted - votes.dropped);
    };
    if (const NodeSet losers = allServers().where(hasLostMajority);
        before.winners.empty() && !losers.empty())
        return droppedVoteRetriesOf(losers, before);
    const fact::NotElected &lastNetworkDefeat = rounds.lastNetworkDefeat;
    if (lastNetworkDefeat.term == Term{}
        || lastNetworkDefeat.term.next() < change.before.currentTerm)
        return {m_scene.links.isManual() && candidacy.isPreVote ? Cause::MessagesHeld
                                                                : Cause::NoWinner};
    if (!lastNetworkDefeat.slowSavers.empty())
        return {.cause = Cause::SlowSaves,
                .term = lastNetworkDefeat.term,
                .slowSavers = lastNetworkDefeat.slowSavers,
                .isSplitAmongOthers = lastNetworkDefeat.isSplitAmongOthers};
    if (lastNetworkDefeat.areMessagesHeld)
        return {Cause::MessagesHeld};
    // Report a split vote if no candidate could have won that term even with all remaining votes.
    // On a slow network, the votes can be split although no refusal has shown it yet.
    const TermVotes &failed = memory().votesOf(lastNetworkDefeat.term);
    const auto couldWin = [&](NodeId one) {
        return quorumOf(server(one), server(one).status)
            .isMetBy(failed.of(one).granted | (allServers() - failed.voters()));
    };
    if (failed.winners.empty() && allServers().where(couldWin).empty())
        return splitVoteRetriesOf(failed);
    // Do not blame voters that were down. Usually they have restarted since, before the rounds that
    // are summarised here began. Nor blame drops if the candidate could not have won anyway.
    if (!lastNetworkDefeat.downVoters.empty() || lastNetworkDefeat.wasHeldUp
        || lastNetworkDefeat.isLogBehind)
        return {Cause::NoWinner};
    if (lastNetworkDefeat.term <= memory().highestForgottenTerm) // Its votes may have been split.
        return {Cause::NoWinner};
    const bool isLate = lastNetworkDefeat.reason == fact::NotElected::Reason::VotesLate;
    return {.cause = isLate ? Cause::VotesLate : Cause::VotesDropped,
            .term = lastNetworkDefeat.term};
}

/// Records a candidacy. Repeated failures and side issues get no caption, unless an action has
/// forced them. A candidacy is a side issue if the majority has work to do, while the candidate
/// reaches neither a majority nor a leader that it could depose.
void Chronicler::recordCandidacy(const ServerEventContext &change)
{
    const NodeId id = change.server.id;
    const fact::StartedElection candidacy = candidacyOf(change);
    const bool isCutOff = !candidacy.quorum.isMetBy(candidacy.reachableServers);
    const bool isForced = candidacy.cause == fact::StartedElection::Cause::Action;
    // Even a candidate that cannot win may depose a leader that it reaches.
    const bool reachesLeader =
        !candidacy.isPreVote
        && !candidacy.reachableServers.where([this](NodeId one) { return server(one).leads(); })
                .empty();
    const bool isSideIssue = isCutOff && !reachesLeader && hasMajorityPendingWork();
    const ElectionRounds rounds = memory().elections.withCandidacy(id, candidacy);
    auto repeat = failedRetriesOf(change, candidacy);
    const bool isCaptioned = isForced || (!isSideIssue && !repeat);
    add(id, candidacy, isCaptioned);
    if (change.before.role == Role::Candidate
        && candidacy.cause != fact::StartedElection::Cause::Transfer
        && (hasBuiltInServers() || memory().of(id).lastCandidacyTerm == change.before.currentTerm))
        add(id, withMissingVotes(defeatOf(change), change), isCaptioned);
    if (isCaptioned)
        return checkCandidacyRules(id, candidacy, m_leaderContacts.at(id.value).leader);
    if (!repeat || isSideIssue)
        return;
    repeat->triedTerm = candidacy.term;
    repeat->isPreVote = candidacy.isPreVote;
    if (isCutOff)
        addFailedRetry(id, *repeat, memory().summarisedCutOffServers.contains(id));
    else if (rounds.count > memory().elections.count)
        addFailedRetry(id, *repeat, rounds.hasSummaryStep);
}

/// Returns the rivals with which `candidate` has split the vote, or an empty set. A split has three
/// conditions. The candidate would have won with the votes that went to rivals. It would not have
/// won with just the servers that refused it and voted for nobody. And no candidate can still win.
NodeSet Chronicler::splitVoteRivalsOf(NodeId candidate, const TermVotes &termVotes) const
{
    const TermVotes::CandidateVotes &own = termVotes.of(candidate);
    if (own.votedForRival.empty())
        return {};
    const auto isEnough = [this](NodeId id, NodeSet votes) {
        return quorumOf(server(id), server(id).status).isMetBy(votes);
    };
    const auto canWin = [&](NodeId id) {
        const NodeSet undecided = allServers() - termVotes.voters() - termVotes.of(id).refused;
        return !termVotes.of(id).granted.empty()
               && isEnough(id, termVotes.of(id).granted | undecided.where([&](NodeId voter) {
                      return server(voter).up && carriesMessages(m_scene.links, id, voter);
                  }));
    };
    const NodeSet unused = own.refused - termVotes.voters();
    if (!isEnough(candidate, own.granted | own.votedForRival)
        || isEnough(candidate, own.granted | unused) || !allServers().where(canWin).empty())
        return {};
    return (allServers() - only(candidate)).where([&](NodeId other) {
        return !(termVotes.of(other).granted & own.votedForRival).empty();
    });
}

/// True if `candidate` would lack a majority even without its rivals. A voter that refused it for a
/// rival is counted as a vote, unless that voter's log is more up to date. Voters that have not
/// answered do not count. False if Rule::UpToDate is disabled on the candidate.
bool Chronicler::wouldLoseByLogAnyway(NodeId candidate, const TermVotes &termVotes) const
{
    const TermVotes::CandidateVotes &own = termVotes.of(candidate);
    return !isRuleOff(candidate, Rule::UpToDate)
           && !quorumOf(server(candidate), server(candidate).status)
                   .isMetBy(own.granted | (own.votedForRival - own.rivalVotersWithNewerLog));
}

/// Returns `defeat` with details on why the missing votes did not arrive.
fact::NotElected Chronicler::withMissingVotes(fact::NotElected defeat,
                                              const ServerEventContext &change) const
{
    using Reason = fact::NotElected::Reason;
    const NodeId id = change.server.id;
    const TermVotes &termVotes = memory().votesOf(defeat.term);
    const TermVotes::CandidateVotes &own = termVotes.of(id);
    const NodeSet down = own.droppedWhileDown & defeat.responsibleServers;
    const NodeSet dropped = defeat.responsibleServers - own.droppedWhileDown;
    const fact::Quorum quorum = quorumOf(change.server, change.before);
    const bool isDownDecisive = !quorum.isMetBy(allServers() - own.refused - down);
    if (defeat.reason == Reason::VotesDropped && (dropped.empty() || isDownDecisive))
        defeat.downVoters = down;
    defeat.areMessagesHeld = defeat.reason == Reason::VotesLate && m_scene.links.isManual();
    defeat.wasHeldUp = defeat.reason == Reason::VotesLate && !defeat.areMessagesHeld
                       && mayHaveBeenHeldUp(id, memory().of(id).lastCandidacyAt);
    if (defeat.reason == Reason::VotesLate)
        defeat.slowSavers = slowSaversOf(change);
    const NodeSet blocked = defeat.slowSavers - own.granted - only(id);
    const auto hasEnoughVotes = [&](NodeId one) {
        return quorumOf(server(one), server(one).status).isMetBy(termVotes.of(one).granted);
    };
    defeat.isSplitAmongOthers = !blocked.empty() && allServers().where(hasEnoughVotes).empty()
                                && quorum.isMetBy(own.granted | own.votedForRival);
    if (defeat.isSplitAmongOthers)
        defeat.slowSavers = blocked;
    const NodeSet notAhead = allServers().where(
        [&](NodeId voter) { return endOf(server(voter).log) <= endOf(change.server.log); });
    defeat.isLogBehind =
        (defeat.reason == Reason::SplitVote && wouldLoseByLogAnyway(id, termVotes))
        || (defeat.reason == Reason::VotesDropped && defeat.downVoters.empty()
            && !isRuleOff(id, Rule::UpToDate) && !quorum.isMetBy(notAhead | own.granted));
    return defeat;
}

fact::NotElected Chronicler::defeatOf(const ServerEventContext &change) const
{
    using Reason = fact::NotElected::Reason;
    const NodeId id = change.server.id;
    const TermVotes &termVotes = memory().votesOf(change.before.currentTerm);
    const TermVotes::CandidateVotes &own = termVotes.of(id);
    const fact::Quorum quorum = quorumOf(change.server, change.before);
    const NodeSet counted = change.before.votesGranted | only(id);
    const NodeSet leaders = termVotes.winners.where([&](NodeId winner) {
        return server(winner).leads() && server(winner).status.currentTerm == termVotes.term;
    });
    const auto leavesOut = [&](NodeId leader) {
        return hasBuiltInServers() && !server(leader).status.peers.contains(id);
    };
    const auto because = [&](Reason reason, NodeSet others = {}) {
        return fact::NotElected{change.before.currentTerm, reason, counted, others,
                                !leaders.empty() && leaders.where(leavesOut) == leaders};
    };
    const NodeSet winners = (allServers() - only(id)).where([&](NodeId other) {
        return termVotes.winners.contains(other)
               || (quorum.isMetBy(termVotes.of(other).cast()) && !quorum.isMetBy(own.cast()));
    });
    const NodeSet possible = reachableFrom(id) | counted;
    if (!traits().showsMessages)
        return because(Reason::Unknown);
    if (quorum.isMetBy(counted))
        return because(hasBuiltInServers() ? Reason::OwnVoteUnsaved : Reason::Unknown);
    if (!quorum.isMetBy(possible))
        return because(Reason::Unreachable);
    if (!winners.empty())
        return because(Reason::Outvoted, winners);
    if (const NodeSet ahead = own.refusedForLog - own.granted; !quorum.isMetBy(possible - ahead))
        return because(Reason::LogBehind, ahead);
    if (const NodeSet splitters = splitVoteRivalsOf(id, termVotes); !splitters.empty())
        return because(Reason::SplitVote, splitters);
    if (const NodeSet refused = own.refused - own.granted; !quorum.isMetBy(possible - refused))
        return because(Reason::Refused, refused);
    if (const NodeSet lost = own.dropped - counted - own.refused;
        !(lost & (possible | own.granted)).empty()
        && !quorum.isMetBy(counted | (own.granted - lost)))
        return because(Reason::VotesDropped, lost);
    return because(hasBuiltInServers() ? Reason::VotesLate : Reason::Unknown);
}

/// Notes in `elected` which leader worked last, and how long the cluster has been without a working
/// leader. Does nothing unless the election is known to end such an outage, with no commit during
/// it. A watched cluster or a recording of another program does not show when an outage begins.
void Chronicler::fillInTimeWithoutLeader(NodeId winner, fact::Elected &elected) const
{
    const Series<Reign> &reigns = m_builder.reigns();
    if (reigns.back().isLed() || reigns.size() < 2 || !traits().showsCrashes
        || !showsOutages(traits()) || elected.lacksMajority)
        return;
    const std::size_t begin = firstLeaderlessReignIndex(reigns, reigns.size() - 1);
    if (memory().lastCommitMoment > reigns[begin].moment)
        return;
    elected.formerLeader = reigns[begin - 1].leader;
    elected.timeWithoutLeader = m_now - reigns[begin].from;
    if (elected.formerLeader != winner
        && memory().of(elected.formerLeader).lastFaultOrWinMoment <= reigns[begin].moment)
        elected.formerLeaderLoss = reigns[begin].formerLeaderLoss;
}

void Chronicler::recordElectionWin(const ServerEventContext &change)
{
    const NodeId id = change.server.id;
    fact::Elected elected{change.after.currentTerm, only(id),
                          quorumOf(change.server, change.after)};
    if (change.before.role == Role::Candidate && change.before.currentTerm == elected.term)
        elected.countedServers = elected.countedServers | change.before.votesGranted;
    if (const auto *reply = change.message<RequestVoteReply>();
        reply && reply->voteGranted && change.received->message->term == elected.term)
        elected.countedServers.insert(change.sender());
    if (!elected.quorum.isMetBy(elected.countedServers) && optionsOf(id).broken.empty()
        && memory().assumptionsHold)
        elected.countedServers = {}; // The run does not show all votes.
    if (hasBuiltInServers())         // A recording may omit that a leader has stepped down.
        elected.staleLeaders = allServers().where([&](NodeId other) {
            return server(other).leads() && !server(other).paused
                   && server(other).status.currentTerm < elected.term;
        });
    elected.assumptionsHold = assumptionsHold();
    elected.followsSummarisedElections = memory().elections.areSummarised();
    elected.lacksMajority = hasBuiltInServers()
                            && !elected.quorum.isMetBy(reachableSupportersOf(
                                change.server, m_scene.servers, m_scene.links));
    if (const auto members = change.server.log.membersAt(change.after.lastLogIndex);
        members && hasBuiltInServers() && !members->configuration.isJoint())
        elected.learners = members->configuration.learners;
    const Log &log = change.server.log;
    const Index last = change.after.lastLogIndex;
    const auto hasLast = [&](NodeId one) {
        return server(one).log.mayHold(last, log.hashAt(last));
    };
    // hasPendingOlderEntry stays false if a server that is up has a longer log than the new leader.
    // Those extra entries may be overwritten (Figure 8), which matters more to the reader.
    const auto hasMore = [last](const ServerView &one) {
        return one.up && one.log.lastIndex() > last;
    };
    elected.hasPendingOlderEntry =
        hasBuiltInServers() && !optionsOf(id).noop && !elected.lacksMajority
        && !isRuleOff(id, Rule::CurrentTermCommit) && !isCurrentActionOneOf<act::Settle>()
        && last > change.after.commitIndex && log.has(last) && log.termAt(last) < elected.term
        && elected.quorum.isMetBy(allServers().where(hasLast))
        && std::ranges::none_of(m_scene.servers, hasMore);
    elected.isOlderEntryCommitted = elected.hasPendingOlderEntry && last <= memory().committed;
    elected.cannotGetReplies = elected.lacksMajority && cannotGetReplies(change.server);
    fillInTimeWithoutLeader(id, elected);
    const bool hasBreach = findInTurn<fact::RuleBreach>() != nullptr;
    add(id, elected);
    // A fact::RuleBreach from earlier in this turn means that a wrongly counted vote has decided
    // the election. Move it after the fact::Elected, since a reason follows its main fact.
    if (hasBreach)
        std::iter_swap(m_turnFacts.end() - 1, m_turnFacts.end() - 2);
    else if (change.after.lastLogIndex > change.after.commitIndex)
        addBreach(id, {Rule::Noop});
    checkMajorityRules(change, elected.countedServers, elected.quorum);
}

void Chronicler::recordStepDown(const ServerEventContext &change)
{
    using Cause = fact::Yielded::Cause;
    fact::Yielded yielded{change.before.role == Role::Leader, change.before.currentTerm,
                          change.after.currentTerm, Cause::Unknown, change.sender()};
    yielded.wasPreCandidate = change.before.role == Role::PreCandidate;
    const auto *stepDown = std::get_if<what::StepDown>(&change.body);
    if (yielded.newTerm > yielded.term)
        yielded.cause = Cause::HigherTerm;
    else if (stepDown != nullptr && (traits().showsMessages || stepDown->isRemoved))
        yielded.cause = stepDown->isRemoved ? Cause::Removed : Cause::NoQuorum;
    else if (!yielded.wasLeader && change.received && isOfLeader(*change.received->message))
        yielded.cause = Cause::Leader;
    else if (const auto *reply = change.message<RequestVoteReply>(); reply && reply->removed)
        yielded.cause = Cause::Removed;
    if (const NodeId id = change.server.id; yielded.cause == Cause::NoQuorum)
        yielded.holdUp =
            holdUpOf(id, Instant{m_now.micros - optionsOf(id).electionTimeoutMax.micros},
                     reachesMajority(id));
    // Call the sender a non-member only if the leader knows of all commits. A leader that has
    // missed some may not know that the sender was added to the cluster.
    yielded.isCausedByNonMember =
        yielded.wasLeader && hasBuiltInServers() && change.message<RequestVote>()
        && !m_turn.isForged && change.before.commitIndex >= memory().committed
        && isRemovedIn(change.server, yielded.sender) && server(yielded.sender).up;
    // A candidate that steps down for a RequestVote needs no caption, because its vote shows that
    // it has given up. A candidate that was about to win may still get one.
    const NodeSet granted = memory().votesOf(yielded.term).of(change.server.id).granted;
    const bool wasWinning = change.before.role == Role::Candidate
                            && quorumOf(change.server, change.before).isMetBy(granted);
    const bool isRound = (memory().elections.areSummarised() && yielded.cause != Cause::Leader)
                         || !reachesMajority(change.server.id);
    add(change.server.id, yielded,
        yielded.wasLeader || (!isRound && (wasWinning || !change.message<RequestVote>())));
}

void Chronicler::recordVote(const ServerEventContext &change, const RequestVote &request)
{
    const Message &message = *change.received->message;
    const Verdict verdict = change.received->verdict;
    const Status &before = change.before;
    const NodeId id = change.server.id;
    const bool isGiven = !request.preVote && verdict == Verdict::Plain
                         && change.after.votedFor == message.from
                         && before.votedFor != message.from;
    const auto answer = voteAnswerOf(isGiven ? Verdict::Granted : verdict);
    if (!answer)
        return;
    const RuleSet off = optionsOf(id).broken;
    const DiskRef &disk = change.server.disk;
    const NodeId votedFor =
        before.currentTerm == message.term ? before.votedFor.value_or(NodeId{}) : NodeId{};
    fact::Voted vote{.candidate = message.from,
                     .term = message.term,
                     .isPreVote = request.preVote,
                     .answer = *answer,
                     .matchesFigure2 = verdictOnVote(message, before, change.server.log) == verdict,
                     .isSavedBeforeReply = hasBuiltInServers() && !off.contains(Rule::PersistVote)
                                           && !off.contains(Rule::PersistTerm)
                                           && !off.contains(Rule::SaveFirst)
                                           && !(disk && disk->options.hasCache()),
                     .currentTerm = before.currentTerm,
                     .votedFor = votedFor,
                     .lastLogIndex = before.lastLogIndex,
                     .lastLogTerm = before.lastLogTerm,
                     .candidateLogIndex = request.lastLogIndex,
                     .candidateLogTerm = request.lastLogTerm};
    vote.isSaving =
        !request.preVote && *answer == fact::Voted::Answer::Granted && mayHoldMessages(id);
    vote.hasKeptVote = !request.preVote && *answer == fact::Voted::Answer::AlreadyVoted
                       && hasBuiltInServers() && memory().of(id).hasVoteFromDisk;
    vote.isFirstRefusal = vote.leavesCandidateWaiting() && memory().firstRefusalStep == 0
                          && maxCaptionDepth() == StoryFact::CaptionDepth::WithGeneralRule;
    const ServerView &candidate = server(message.from);
    const Term term = candidate.status.currentTerm;
    const bool isAwaited =
        candidate.up
        && (request.preVote || memory().votesOf(message.term).winners.empty()
            || *answer == fact::Voted::Answer::Granted || vote.hasKeptVote)
        && votedFor != candidate.id
        && candidate.status.role == (request.preVote ? Role::PreCandidate : Role::Candidate)
        && message.term == (request.preVote ? term.next() : term);
    const bool isCaptioned =
        isAwaited && reachesMajority(candidate.id) && !memory().elections.areSummarised();
    add(id, vote, isCaptioned || m_turn.isForged);
    const std::size_t place = m_turnFacts.size() - 1;
    checkVoteRules(id, vote);
    if (m_turnFacts.size() > place + 1)
        m_turnFacts[place].stepRole = StoryFact::StepRole::JoinsStep;
}

void Chronicler::recordDroppedVote(const what::Drop &drop)
{
    const Message &message = *drop.message;
    if (!message.from.isServer() || !message.to.isServer() || isPreVote(message))
        return;
    if (std::holds_alternative<RequestVote>(message.body))
        add(message.from,
            fact::VoteDropped{message.term, message.to, drop.reason == DropReason::Crash}, false);
    else if (const auto *reply = std::get_if<RequestVoteReply>(&message.body);
             reply && reply->voteGranted)
        add(message.to, fact::VoteDropped{message.term, message.from},
            findInTurn<fact::Voted>() != nullptr);
}

} // namespace flotilla
