#include "model/durations.h"
#include "model/story/chronicler.h"
#include "model/story/vacancy.h"
#include "model/working_leader.h"

#include <algorithm>
#include <set>

namespace flotilla {

namespace {

/// Returns nothing if the run does not show why a vote was not given.
std::optional<fact::Voted::Answer> answerBy(Verdict verdict)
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

fact::Stalled lostVotesOf(NodeSet candidates, const Ballot &ballot)
{
    fact::Stalled stall{
        .cause = fact::Stalled::Cause::Lost, .candidates = candidates, .term = ballot.term};
    candidates.forEach([&](NodeId one) {
        stall.lost = stall.lost | (ballot.of(one).given & ballot.of(one).lost);
    });
    return stall;
}

/// True if the last configuration in a server's log is committed, and lacks the other server.
bool isRemovedIn(const ServerView &server, NodeId other)
{
    const auto last = server.log.membersAt(server.log.lastIndex());
    return last && last->index <= server.status.commitIndex && other.isServer()
           && !last->configuration.members().contains(other);
}

} // namespace

bool Chronicler::reachesMajority(NodeId id) const
{
    return quorumOf(server(id), server(id).status).isMetBy(contacts(id));
}

bool Chronicler::isUnanswered(const ServerView &leader) const
{
    const fact::Quorum quorum = quorumOf(leader, leader.status);
    return quorum.isMetBy(acceptingReceiversOf(leader, m_scene.servers, m_scene.links))
           && !quorum.isMetBy(reachableSupportersOf(leader, m_scene.servers, m_scene.links));
}

/// True while the side that can decide has something to decide: a leader, an entry or an answer.
bool Chronicler::isMajorityAtWork() const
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

void Chronicler::takeRole(const Change &change)
{
    const Status &was = change.was;
    const Status &is = change.is;
    if (change.message<TimeoutNow>())
        m_turn.handsOver = change.sender();
    if (const auto *reply = change.message<RequestVoteReply>(); reply && reply->preVote)
        m_turn.hasPreVotes = true;
    const bool isNewTerm = is.currentTerm != was.currentTerm;
    if (!isNewTerm && is.role == was.role && !std::holds_alternative<what::PreTimeout>(change.body))
        return;
    m_turn.mayChangeLeader = true;
    const NodeId id = change.server.id;
    // Other programs may change role and term in two steps.
    const bool isNewCandidacy =
        isNewTerm || (is.votedFor == id && memory().of(id).lastCandidacy != is.currentTerm);
    if (is.role == Role::Leader)
        takeVictory(change);
    else if (is.role == Role::PreCandidate || (is.role == Role::Candidate && isNewCandidacy))
        takeCandidacy(change);
    else if (is.role == Role::Follower
             && (was.role == Role::Leader || was.role == Role::Candidate
                 || (was.role == Role::PreCandidate && change.sender().isServer())))
        takeYield(change);
}

void Chronicler::followTimer(const Change &change)
{
    Heard &heard = m_heard.at(change.server.id.value);
    const bool isCurrent =
        change.received && change.received->message->term == change.is.currentTerm;
    if (change.is.currentTerm != change.was.currentTerm || change.is.role != Role::Follower)
        heard = {};
    if (!isCurrent || change.is.role != Role::Follower)
        return;
    if (isOfLeader(*change.received->message))
        heard = {change.sender(), m_now};
    else if (change.received->verdict == Verdict::Granted && !isPreVote(*change.received->message))
        heard.at = m_now;
}

/// A leader gives up without an event of its own, so it is told with the next message.
void Chronicler::followTransfer(const Change &change)
{
    const StoryMemory::Transfer &transfer = memory().transfer;
    if (transfer.leader == change.server.id && m_now >= transfer.until && showsAll()
        && change.received && change.was.role == Role::Leader && change.is.role == Role::Leader
        && !pending<fact::GaveUp>() && !pending<fact::Handover>())
        add(transfer.leader, fact::GaveUp{transfer.to, true});
}

fact::Stood::Cause Chronicler::causeOfCandidacy() const
{
    using Cause = fact::Stood::Cause;
    if (m_turn.handsOver.isServer())
        return Cause::Transfer;
    if (m_turn.hasPreVotes)
        return Cause::PreVote;
    if ((m_turn.isAction && isActing<act::Timeout>()) || isActing<act::Settle>())
        return Cause::Action;
    return showsAll() ? Cause::Timer : Cause::Unknown;
}

fact::Stood Chronicler::candidacyOf(const Change &change) const
{
    const NodeId id = change.server.id;
    const bool isPreVote = change.is.role == Role::PreCandidate;
    fact::Stood stood{.term = isPreVote ? change.is.currentTerm.next() : change.is.currentTerm,
                      .isPreVote = isPreVote,
                      .cause = causeOfCandidacy(),
                      .leader = m_turn.handsOver,
                      .contacts = contacts(id),
                      .quorum = quorumOf(change.server, change.is),
                      .receivers = receiversOf(id, m_scene.servers, m_scene.links)};
    const Ballot &before = memory().ballotOf(change.was.currentTerm);
    const auto wasSplit = [&](NodeId one) {
        return !splittersOf(one, before).empty() && !isBehindItsRivals(one, before);
    };
    stood.followsSplit = before.winners.empty() && memory().ballotOf(stood.term).winners.empty()
                         && !allServers().where(wasSplit).empty();
    const Heard &heard = m_heard.at(id.value);
    if (stood.cause != fact::Stood::Cause::Timer || !heard.leader.isServer()
        || heard.at <= memory().of(id).timerMovedAt || isOff(id, Rule::HeartbeatReset))
        return stood;
    stood.silence = m_now - heard.at;
    if (server(heard.leader).leads() && canAct(server(heard.leader), m_scene.options))
        stood.leader = heard.leader;
    return stood;
}

fact::Stalled Chronicler::splitOf(const Ballot &ballot) const
{
    const NodeSet rivals =
        allServers().where([&](NodeId id) { return ballot.of(id).given.contains(id); });
    std::set<Duration> limits;
    rivals.forEach([&](NodeId id) {
        limits.insert(optionsOf(id).electionTimeoutMin);
        if (!isOff(id, Rule::RandomTimeouts))
            limits.insert(optionsOf(id).electionTimeoutMax);
    });
    return {.cause = fact::Stalled::Cause::Split,
            .term = ballot.term,
            .hasEqualTimeouts = showsAll() && rivals.size() > 1 && limits.size() == 1};
}

/// Returns nothing unless the candidacy follows tries that the story has told, and that have failed.
std::optional<fact::Stalled> Chronicler::repeatOf(const Change &change,
                                                  const fact::Stood &stood) const
{
    const NodeId id = change.server.id;
    if (!stood.quorum.isMetBy(stood.contacts))
        return hopelessRepeatOf(id, stood);
    const ElectionRounds rounds = memory().elections.with(id, stood);
    if (!rounds.areFolded())
        return std::nullopt;
    if (!workingLeader().isServer() || !showsOutages(traits()))
        return failureOfRound(change, stood, rounds);
    if (change.was.role == Role::Follower || stood.cause == fact::Stood::Cause::PreVote)
        return std::nullopt;
    return fact::Stalled{
        .cause = fact::Stalled::Cause::Led, .candidates = only(id), .leader = workingLeader()};
}

/// Works like repeatOf(), for a candidate that reaches no majority.
std::optional<fact::Stalled> Chronicler::hopelessRepeatOf(NodeId candidate,
                                                          const fact::Stood &stood) const
{
    const NodeSet tried = memory().hopeless & stood.contacts;
    const auto isOvertaken = [&](NodeId other) {
        return !stood.isPreVote && memory().of(other).lastTry < stood.term;
    };
    if (!tried.contains(candidate) && tried.where(isOvertaken).empty()
        && !memory().stalledHopeless.contains(candidate))
        return std::nullopt;
    return fact::Stalled{.cause = fact::Stalled::Cause::Alone,
                         .contacts = stood.contacts,
                         .quorum = stood.quorum,
                         .candidates = tried | only(candidate),
                         .unanswered = stood.quorum.isMetBy(stood.receivers) ? candidate : NodeId{},
                         .isContactElectable = !(ableServers() & stood.contacts).empty()};
}

/// Says why the round of elections before this candidacy has brought no leader.
fact::Stalled Chronicler::failureOfRound(const Change &change, const fact::Stood &stood,
                                         ElectionRounds rounds) const
{
    using Cause = fact::Stalled::Cause;
    if (deepest() == StoryFact::Depth::Rule && prospect() == Prospect::CannotCommit)
        return stallByShortage();
    const Ballot &before = memory().ballotOf(change.was.currentTerm);
    if (stood.followsSplit)
        return splitOf(before);
    if (change.was.role == Role::Candidate && showsAll())
        rounds.noteDefeat(withMissingVotes(defeatOf(change), change));
    const auto hasLostMajority = [&](NodeId one) {
        const Ballot::Candidacy &votes = before.of(one);
        return stood.quorum.isMetBy(votes.given) && !stood.quorum.isMetBy(votes.given - votes.lost);
    };
    if (const NodeSet losers = allServers().where(hasLostMajority);
        before.winners.empty() && !losers.empty())
        return lostVotesOf(losers, before);
    const fact::NotElected &mishap = rounds.mishap;
    if (mishap.term == Term{} || mishap.term.next() < change.was.currentTerm)
        return {m_scene.links.isManual() && stood.isPreVote ? Cause::Held : Cause::NoWinner};
    if (mishap.isHeld)
        return {Cause::Held};
    // On a slow network, the votes can be split before any refusal shows it.
    const Ballot &failed = memory().ballotOf(mishap.term);
    const auto couldWin = [&](NodeId one) {
        return quorumOf(server(one), server(one).status)
            .isMetBy(failed.of(one).given | (allServers() - failed.voters()));
    };
    if (failed.winners.empty() && allServers().where(couldWin).empty())
        return splitOf(failed);
    if (!mishap.down.empty()) // That was before the restart with which these rounds began.
        return {Cause::NoWinner};
    const bool isLate = mishap.reason == fact::NotElected::Reason::Late;
    return {.cause = isLate ? Cause::Late : Cause::Lost, .term = mishap.term};
}

/// A cut-off candidate is left out while the majority has something to decide.
void Chronicler::takeCandidacy(const Change &change)
{
    const NodeId id = change.server.id;
    const fact::Stood stood = candidacyOf(change);
    const bool isHopeless = !stood.quorum.isMetBy(stood.contacts);
    const bool isForced = stood.cause == fact::Stood::Cause::Action;
    // Even a hopeless election deposes a leader that it reaches.
    const bool reachesLeader =
        !stood.isPreVote
        && !stood.contacts.where([this](NodeId one) { return server(one).leads(); }).empty();
    const bool isBeside = isHopeless && !reachesLeader && isMajorityAtWork();
    const ElectionRounds rounds = memory().elections.with(id, stood);
    const auto repeat = repeatOf(change, stood);
    const bool isTold = isForced || (!isBeside && !repeat);
    add(id, stood, isTold);
    if (change.was.role == Role::Candidate && stood.cause != fact::Stood::Cause::Transfer
        && (showsAll() || memory().of(id).lastCandidacy == change.was.currentTerm))
        add(id, withMissingVotes(defeatOf(change), change), isTold);
    if (isTold)
        return checkCandidacy(id, stood, m_heard.at(id.value).leader);
    if (!repeat || isBeside)
        return;
    if (isHopeless)
        addRound(id, *repeat, memory().stalledHopeless.contains(id));
    else if (rounds.count > memory().elections.count)
        addRound(id, *repeat, rounds.isStalled);
}

/// Returns the rivals that have competed for the same voters, if no candidate can still get a
/// majority, and the votes that nobody got would not have elected this one.
NodeSet Chronicler::splittersOf(NodeId candidate, const Ballot &ballot) const
{
    const Ballot::Candidacy &own = ballot.of(candidate);
    if (own.contested.empty())
        return {};
    const auto isEnough = [this](NodeId id, NodeSet votes) {
        return quorumOf(server(id), server(id).status).isMetBy(votes);
    };
    const auto canWin = [&](NodeId id) {
        const NodeSet undecided = allServers() - ballot.voters() - ballot.of(id).refused;
        return !ballot.of(id).given.empty()
               && isEnough(id, ballot.of(id).given | undecided.where([&](NodeId voter) {
                      return server(voter).up && carriesMessages(m_scene.links, id, voter);
                  }));
    };
    const NodeSet unused = own.refused - ballot.voters();
    if (!isEnough(candidate, own.given | own.contested) || isEnough(candidate, own.given | unused)
        || !allServers().where(canWin).empty())
        return {};
    return (allServers() - only(candidate)).where([&](NodeId other) {
        return !(ballot.of(other).given & own.contested).empty();
    });
}

/// True if a candidate needed voters that had voted for a rival, and would have refused it anyway.
bool Chronicler::isBehindItsRivals(NodeId candidate, const Ballot &ballot) const
{
    const Ballot::Candidacy &own = ballot.of(candidate);
    return !isOff(candidate, Rule::UpToDate)
           && !quorumOf(server(candidate), server(candidate).status)
                   .isMetBy(own.given | (own.contested - own.outranked));
}

/// Adds to a defeat what became of the votes that the candidate has lacked.
fact::NotElected Chronicler::withMissingVotes(fact::NotElected defeat, const Change &change) const
{
    using Reason = fact::NotElected::Reason;
    const NodeId id = change.server.id;
    const Ballot &ballot = memory().ballotOf(defeat.term);
    const Ballot::Candidacy &own = ballot.of(id);
    const NodeSet down = own.down & defeat.others;
    const NodeSet dropped = defeat.others - own.down;
    const bool isDownDecisive =
        !quorumOf(change.server, change.was).isMetBy(allServers() - own.refused - down);
    if (defeat.reason == Reason::Lost && (dropped.empty() || isDownDecisive))
        defeat.down = down;
    defeat.isHeld = defeat.reason == Reason::Late && m_scene.links.isManual();
    defeat.isBehind = defeat.reason == Reason::Split && isBehindItsRivals(id, ballot);
    return defeat;
}

fact::NotElected Chronicler::defeatOf(const Change &change) const
{
    using Reason = fact::NotElected::Reason;
    const NodeId id = change.server.id;
    const Ballot &ballot = memory().ballotOf(change.was.currentTerm);
    const Ballot::Candidacy &own = ballot.of(id);
    const fact::Quorum quorum = quorumOf(change.server, change.was);
    const NodeSet counted = change.was.votesGranted | only(id);
    const NodeSet leaders = ballot.winners.where([&](NodeId winner) {
        return server(winner).leads() && server(winner).status.currentTerm == ballot.term;
    });
    const auto leavesOut = [&](NodeId leader) {
        return showsAll() && !server(leader).status.peers.contains(id);
    };
    const auto because = [&](Reason reason, NodeSet others = {}) {
        return fact::NotElected{change.was.currentTerm, reason, counted, others,
                                !leaders.empty() && leaders.where(leavesOut) == leaders};
    };
    const NodeSet winners = (allServers() - only(id)).where([&](NodeId other) {
        return ballot.winners.contains(other)
               || (quorum.isMetBy(ballot.of(other).given) && !quorum.isMetBy(own.given));
    });
    const NodeSet possible = contacts(id) | counted;
    if (!traits().showsMessages)
        return because(Reason::Unknown);
    if (quorum.isMetBy(counted))
        return because(showsAll() ? Reason::Unsaved : Reason::Unknown);
    if (!quorum.isMetBy(possible))
        return because(Reason::Unreachable);
    if (!winners.empty())
        return because(Reason::Outvoted, winners);
    if (const NodeSet ahead = own.ahead - own.given; !quorum.isMetBy(possible - ahead))
        return because(Reason::LogBehind, ahead);
    if (const NodeSet splitters = splittersOf(id, ballot); !splitters.empty())
        return because(Reason::Split, splitters);
    if (const NodeSet refused = own.refused - own.given; !quorum.isMetBy(possible - refused))
        return because(Reason::Refused, refused);
    if (const NodeSet lost = own.lost - counted - own.refused;
        !(lost & (possible | own.given)).empty() && !quorum.isMetBy(counted | (own.given - lost)))
        return because(Reason::Lost, lost);
    return because(showsAll() ? Reason::Late : Reason::Unknown);
}

/// A recording does not show when a leader was cut off, so it has no evidence of the wait.
void Chronicler::takeWait(NodeId winner, fact::Elected &elected) const
{
    const Series<Reign> &reigns = m_book.reigns();
    if (reigns.back().isLed() || reigns.size() < 2 || !traits().showsCrashes
        || !showsOutages(traits()) || elected.isStranded)
        return;
    const std::size_t begin = vacancyBegin(reigns, reigns.size() - 1);
    if (memory().lastCommit > reigns[begin].moment)
        return;
    elected.former = reigns[begin - 1].leader;
    elected.waited = m_now - reigns[begin].from;
    if (elected.former != winner && memory().of(elected.former).lastChange <= reigns[begin].moment)
        elected.loss = reigns[begin].loss;
}

void Chronicler::takeVictory(const Change &change)
{
    const NodeId id = change.server.id;
    fact::Elected elected{change.is.currentTerm, only(id), quorumOf(change.server, change.is)};
    if (change.was.role == Role::Candidate && change.was.currentTerm == elected.term)
        elected.counted = elected.counted | change.was.votesGranted;
    if (const auto *reply = change.message<RequestVoteReply>();
        reply && reply->voteGranted && change.received->message->term == elected.term)
        elected.counted.insert(change.sender());
    if (!elected.quorum.isMetBy(elected.counted) && optionsOf(id).broken.empty() && memory().isSafe)
        elected.counted = {}; // the run does not show all votes
    if (showsAll())           // a recording may lack the end of a leadership
        elected.olderLeaders = allServers().where([&](NodeId other) {
            return server(other).leads() && !server(other).paused
                   && server(other).status.currentTerm < elected.term;
        });
    elected.isSafe = isSafe();
    elected.followsFold = memory().elections.areFolded();
    elected.isStranded = showsAll()
                         && !elected.quorum.isMetBy(
                             reachableSupportersOf(change.server, m_scene.servers, m_scene.links));
    if (const auto members = change.server.log.membersAt(change.is.lastLogIndex);
        members && showsAll() && !members->configuration.isJoint())
        elected.learners = members->configuration.learners;
    const Log &log = change.server.log;
    const Index last = change.is.lastLogIndex;
    const auto hasLast = [&](NodeId one) {
        return server(one).log.mayHold(last, log.hashAt(last));
    };
    // As in Figure 8, a running server's further entries matter more: they may be overwritten.
    const auto hasMore = [last](const ServerView &one) {
        return one.up && one.log.lastIndex() > last;
    };
    elected.olderEntryWaits = showsAll() && !optionsOf(id).noop && !elected.isStranded
                              && !isOff(id, Rule::CurrentTermCommit) && !isActing<act::Settle>()
                              && last > change.is.commitIndex && log.has(last)
                              && log.termAt(last) < elected.term
                              && elected.quorum.isMetBy(allServers().where(hasLast))
                              && std::ranges::none_of(m_scene.servers, hasMore);
    elected.isOlderCommitted = elected.olderEntryWaits && last <= memory().committed;
    elected.isUnanswered = elected.isStranded && isUnanswered(change.server);
    takeWait(id, elected);
    const bool hasBreach = pending<fact::Breach>() != nullptr;
    add(id, elected);
    if (hasBreach) // the vote that it should not have counted has decided
        std::iter_swap(m_facts.end() - 1, m_facts.end() - 2);
    else if (change.is.lastLogIndex > change.is.commitIndex)
        addBreach(id, {Rule::Noop});
    checkCount(change, elected.counted, elected.quorum);
}

void Chronicler::takeYield(const Change &change)
{
    using Cause = fact::Yielded::Cause;
    fact::Yielded yielded{change.was.role == Role::Leader, change.was.currentTerm,
                          change.is.currentTerm, Cause::Unknown, change.sender()};
    const auto *stepDown = std::get_if<what::StepDown>(&change.body);
    if (yielded.newTerm > yielded.term)
        yielded.cause = Cause::HigherTerm;
    else if (stepDown != nullptr && (traits().showsMessages || stepDown->isRemoved))
        yielded.cause = stepDown->isRemoved ? Cause::Removed : Cause::NoQuorum;
    else if (!yielded.wasLeader && change.received && isOfLeader(*change.received->message))
        yielded.cause = Cause::Leader;
    else if (const auto *reply = change.message<RequestVoteReply>(); reply && reply->removed)
        yielded.cause = Cause::Removed;
    // A leader that has missed commits may have missed a new member too.
    yielded.isByOutsider = yielded.wasLeader && showsAll() && change.message<RequestVote>()
                           && !m_turn.isForged && change.was.commitIndex >= memory().committed
                           && isRemovedIn(change.server, yielded.sender)
                           && server(yielded.sender).up;
    // The vote in the next election tells that a candidate has given up, unless it was about to win.
    const NodeSet given = memory().ballotOf(yielded.term).of(change.server.id).given;
    const bool wasWinning =
        change.was.role == Role::Candidate && quorumOf(change.server, change.was).isMetBy(given);
    const bool isRound = (memory().elections.areFolded() && yielded.cause != Cause::Leader)
                         || !reachesMajority(change.server.id);
    add(change.server.id, yielded,
        yielded.wasLeader || (!isRound && (wasWinning || !change.message<RequestVote>())));
}

void Chronicler::takeVote(const Change &change, const RequestVote &request)
{
    const Message &message = *change.received->message;
    const Verdict verdict = change.received->verdict;
    const Status &was = change.was;
    const NodeId id = change.server.id;
    const bool isGiven = !request.preVote && verdict == Verdict::Plain
                         && change.is.votedFor == message.from && was.votedFor != message.from;
    const auto answer = answerBy(isGiven ? Verdict::Granted : verdict);
    if (!answer)
        return;
    const RuleSet off = optionsOf(id).broken;
    const DiskRef &disk = change.server.disk;
    const NodeId votedFor =
        was.currentTerm == message.term ? was.votedFor.value_or(NodeId{}) : NodeId{};
    fact::Voted vote{.candidate = message.from,
                     .term = message.term,
                     .isPreVote = request.preVote,
                     .answer = *answer,
                     .isByTheRules = verdictOnVote(message, was, change.server.log) == verdict,
                     .isSavedFirst = showsAll() && !off.contains(Rule::PersistVote)
                                     && !off.contains(Rule::PersistTerm)
                                     && !off.contains(Rule::SaveFirst)
                                     && !(disk && disk->options.hasCache()),
                     .currentTerm = was.currentTerm,
                     .votedFor = votedFor,
                     .lastLogIndex = was.lastLogIndex,
                     .lastLogTerm = was.lastLogTerm,
                     .candidateLogIndex = request.lastLogIndex,
                     .candidateLogTerm = request.lastLogTerm};
    const ServerView &candidate = server(message.from);
    const Term term = candidate.status.currentTerm;
    const bool isAwaited =
        candidate.up
        && (request.preVote || memory().ballotOf(message.term).winners.empty()
            || *answer == fact::Voted::Answer::Granted)
        && votedFor != candidate.id
        && candidate.status.role == (request.preVote ? Role::PreCandidate : Role::Candidate)
        && message.term == (request.preVote ? term.next() : term);
    const bool isTold =
        isAwaited && reachesMajority(candidate.id) && !memory().elections.areFolded();
    add(id, vote, isTold || m_turn.isForged);
    const std::size_t place = m_facts.size() - 1;
    checkVote(id, vote);
    if (m_facts.size() > place + 1)
        m_facts[place].part = StoryFact::Part::Joins;
}

void Chronicler::takeVoteLost(const what::Drop &drop)
{
    const Message &message = *drop.message;
    if (!message.from.isServer() || !message.to.isServer() || isPreVote(message))
        return;
    if (std::holds_alternative<RequestVote>(message.body))
        add(message.from,
            fact::VoteLost{message.term, message.to, drop.reason == DropReason::Crash}, false);
    else if (const auto *reply = std::get_if<RequestVoteReply>(&message.body);
             reply && reply->voteGranted)
        add(message.to, fact::VoteLost{message.term, message.from},
            pending<fact::Voted>() != nullptr);
}

} // namespace flotilla
