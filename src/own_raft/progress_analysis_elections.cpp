#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"
#include "own_raft/finding_words.h"
#include "own_raft/progress_analysis.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace flotilla {

namespace {

/// If this many elections fail although a majority replies, the lack of a leader counts as a fault.
constexpr std::size_t kManyElections = 8;
/// A finding shortens a long list of failed elections to this many. It shows the earliest and the
/// most recent elections, and counts those in between.
constexpr std::size_t kMostListedElections = 8;

/// A vote is prompt if it arrives within this time. A program may stop waiting for slower votes.
constexpr std::int64_t kPromptVoteMicros = 30'000;
/// A candidate that ignores its majority for this long can fail a test, even if it happens once.
constexpr std::int64_t kLongUncountedMicros = 300'000;
constexpr std::size_t kManyUncounted = 4;
constexpr std::size_t kManyUncountedIfFailed = 3;
constexpr std::size_t kManySplitVoteTerms = 5;
/// Two candidates are rivals if they start their elections less than this time apart. With a longer
/// gap, the RequestVote of the first candidate has had time to arrive.
constexpr std::int64_t kRivalStartGapMicros = 50'000;

} // namespace

ProgressAnalysis::Election *ProgressAnalysis::findElection(std::int64_t candidate,
                                                           std::optional<std::int64_t> term)
{
    const auto found =
        std::find_if(m_electionsSinceLastWin.rbegin(), m_electionsSinceLastWin.rend(),
                     [&](const Election &each) {
                         return each.term == term && step(each.step).server == candidate;
                     });
    return found == m_electionsSinceLastWin.rend() ? nullptr : &*found;
}

void ProgressAnalysis::trackElections(const StepWithServerStates &judged)
{
    const auto &[at, line, before, after, serverName] = judged;
    const bool starts =
        line.kind == Kind::State && after.role == Role::Candidate && after.term > before.term;
    // A locked section is recorded only when it ends. So a RequestVote can appear in the recording
    // before the section that starts its election.
    const bool asksEarly = line.kind == Kind::Call && line.request.kind == RequestKind::Vote
                           && line.request.term > after.term;
    const std::int64_t term = line.request.term.value_or(after.term);
    if (before.role == Role::Candidate && (after.role != before.role || after.term != before.term))
        endCandidacy(line.server, before.term, after.role == Role::Leader);
    if (starts) {
        recordNeedlessElection(judged);
        m_lastElectionStep = at;
    }
    if ((starts || asksEarly) && !findElection(line.server, term))
        m_electionsSinceLastWin.push_back({at, term});
    const RecordedStep &call =
        line.kind != Kind::Call && line.callStep != kNone ? step(line.callStep) : line;
    if (call.request.kind != RequestKind::Vote || line.kind == Kind::State)
        return;
    const std::int64_t candidate =
        call.kind == Kind::Call ? call.server : call.request.from.value_or(-1);
    Election *election = findElection(candidate, call.request.term);
    if (!election)
        return;
    Election::VoterState &answer =
        election->voters[line.kind == Kind::Handler ? line.server : call.to];
    answer.wasAskedForVote = m_hasAnyVoteRequest = true;
    if (line.kind == Kind::Handler) {
        answer.handlerStep = at;
        answer.refusalReason = line.accepted() == false ? voteRefusalWords(judged) : std::string();
        const Election *own = findElection(line.server, election->term);
        answer.isRivalCandidate = own
                                  && std::abs(step(own->step).micros - step(election->step).micros)
                                         < kRivalStartGapMicros;
    } else if (line.kind == Kind::Return && line.reply) {
        const bool isPrompt =
            line.micros - call.micros <= kPromptVoteMicros && after.term == election->term;
        if (line.accepted() == true && !answer.isGranted && isPrompt
            && ++election->promptVoteCount == m_cluster.majority())
            election->majorityStep = at;
        answer.hasReplyArrived = true;
        answer.isGranted = line.accepted() == true;
    }
}

void ProgressAnalysis::endCandidacy(std::uint8_t server, std::int64_t term, bool hasWon)
{
    const Election *election = findElection(server, term);
    if (!election)
        return;
    const auto votes = static_cast<std::size_t>(std::ranges::count_if(
                           election->voters, &Election::VoterState::isGranted))
                       + 1;
    if (hasWon)
        m_fewestWinningVotes = std::min(m_fewestWinningVotes, votes);
    else if (election->majorityStep != kNone
             && m_evidence.runningMicrosBetween(election->majorityStep, m_evidence.currentStep)
                    > kPromptVoteMicros)
        m_electionsWithIgnoredMajority.emplace_back(
            *election,
            m_evidence.runningMicrosBetween(election->majorityStep, m_evidence.currentStep));
    if (!m_hasAnyVoteRequest && !hasWon && m_evidence.hasTestFailed()
        && m_evidence.runningMicrosBetween(election->step, m_evidence.currentStep)
               > kPromptVoteMicros)
        m_evidence.report(
            RuleId::ElectionStarts, election->step,
            phrase("Recording", "%1 starts an election in term %2, and asks nobody for a vote")
                .arg(name(server), integerText(term)));
}

/// Reports candidates that promptly got a majority of the votes, but stayed candidates. Does so if
/// the program is clearly to blame, or if the ignored votes may have failed the test.
/// "If votes received from majority of servers: become leader" (Figure 2).
void ProgressAnalysis::reportUncountedVotes()
{
    // On a busy computer, a correct candidate may also be slow to count its votes. The blame is
    // clear only if the program demands too many votes. So check whether each stuck candidate had
    // fewer votes than every winner of an election.
    const auto hasFewerThanWinners = [this](const auto &uncounted) {
        const auto granted =
            std::ranges::count_if(uncounted.first.voters, &Election::VoterState::isGranted);
        return static_cast<std::size_t>(granted) + 1 < m_fewestWinningVotes;
    };
    const std::size_t many = m_evidence.hasTestFailed() ? kManyUncountedIfFailed : kManyUncounted;
    const bool isCertain =
        m_electionsWithIgnoredMajority.size() >= many && m_evidence.longestProcessPause() == 0
        && std::ranges::all_of(m_electionsWithIgnoredMajority, hasFewerThanWinners);
    for (const auto &[election, micros] : m_electionsWithIgnoredMajority) {
        const bool mayFailTest =
            m_evidence.hasTestFailed()
            && (micros >= kLongUncountedMicros || m_electionsWithIgnoredMajority.size() > 1);
        if (!isCertain && !mayFailTest)
            continue;
        const RecordedStep &call = step(step(election.majorityStep).callStep);
        m_evidence.report(
            RuleId::VotesCounted, election.majorityStep,
            phrase("Recording", "%1 has %2 of %3 votes in term %4, and does not become leader")
                .arg(name(call.server), integerText(election.promptVoteCount),
                     integerText(m_cluster.size()), integerText(election.term)),
            {.isCertain = isCertain,
             .place = m_electionWinSteps.empty() ? call.place
                                                 : m_evidence.placeOf(m_electionWinSteps.back()),
             .fitsUsualCause = election.promptVoteCount < m_cluster.size(),
             .mayBeCausedByLoad = !isCertain});
    }
}

/// Reports a cluster in which votes are split in term after term.
/// "Raft uses randomized election timeouts to ensure that split votes are rare" (§5.2).
void ProgressAnalysis::reportSplitVotes()
{
    std::set<std::int64_t> terms;
    const Election *first = nullptr;
    for (const Election &election : m_electionsSinceLastWin) {
        if (std::ranges::none_of(election.voters, &Election::VoterState::isRivalCandidate))
            continue;
        first = first ? first : &election;
        terms.insert(election.term);
    }
    if (first && terms.size() >= kManySplitVoteTerms
        && 2 * std::ssize(terms) > m_electionsSinceLastWin.back().term - first->term)
        m_evidence.report(RuleId::SplitVotes, first->step,
                          phrase("Recording", "Several servers start their elections at the same "
                                              "time in %1 terms, and split the votes")
                              .arg(integerText(terms.size())),
                          {.fitsUsualCause = !m_evidence.hasRandomTimeouts()});
}

std::string ProgressAnalysis::voteRefusalWords(const StepWithServerStates &handler) const
{
    const RecordedRequest &request = handler.step.request;
    const RecordedServer &voter = handler.after;
    const std::string &serverName = handler.serverName;
    const auto vote = m_judge.voteOf(handler.step.server, voter.term);
    if (request.term != voter.term)
        return phrase("Recording", "%1 is in term %2").arg(serverName, integerText(voter.term));
    if (vote && vote->candidate == handler.step.server)
        return phrase("Recording", "%1 is a candidate too").arg(serverName);
    if (vote && vote->candidate != request.from)
        return phrase("Recording", "%1 has voted for %2")
            .arg(serverName, m_evidence.name(vote->candidate));
    const RecordedServer &candidate =
        m_cluster.at(static_cast<std::size_t>(request.from.value_or(0)));
    if (m_evidence.trustsPremises(premise::kLog) && request.logEnd()
        && request.logEnd() < voter.logEnd())
        return (candidate.logEnd() < voter.logEnd()
                    ? phrase("Recording", "%1 has a more up-to-date log")
                    : phrase("Recording", "%1 refuses, since the request describes an older log"))
            .arg(serverName);
    return (!vote && m_cluster.isServer(voter.vote) && voter.vote != request.from
                ? phrase("Recording", "%1 refuses, with votedFor from an earlier term")
                : phrase("Recording", "%1 refuses"))
        .arg(serverName);
}

std::string ProgressAnalysis::electionOutcomeWords(const Election &election) const
{
    const std::uint8_t candidate = step(election.step).server;
    std::vector<std::string> reasons;
    std::size_t votes = 1;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const Election::VoterState &answer = election.voters[peer];
        votes += answer.isGranted ? 1 : 0;
        if (peer == candidate || answer.isGranted)
            continue;
        if (!answer.refusalReason.empty())
            reasons.push_back(answer.refusalReason);
        else
            reasons.push_back(
                (answer.hasReplyArrived ? phrase("Recording", "%1 does not grant its vote")
                 : answer.handlerStep != kNone
                     ? phrase("Recording", "the reply of %1 does not arrive")
                 : answer.wasAskedForVote ? phrase("Recording", "%1 does not answer")
                                          : phrase("Recording", "no request to %1 is recorded"))
                    .arg(name(peer)));
    }
    if (votes >= m_cluster.majority())
        reasons = {phrase("Recording", "it does not become leader nevertheless")};
    return phrase("Recording", "%1 gets %2 of %3 votes in term %4: %5")
        .arg(name(candidate), integerText(votes), integerText(m_cluster.size()),
             integerText(election.term), joinedWords(reasons, "; "));
}

void ProgressAnalysis::reportNoLeader(std::size_t at, std::int64_t micros)
{
    std::erase_if(m_electionsSinceLastWin,
                  [this](const Election &each) { return each.step < m_lastMajorityContactStep; });
    reportSplitVotes();
    const auto answered = static_cast<std::size_t>(
        std::ranges::count_if(m_electionsSinceLastWin, [this](const Election &each) {
            const auto replies =
                std::ranges::count_if(each.voters, &Election::VoterState::hasReplyArrived);
            return static_cast<std::size_t>(replies) + 1 >= m_cluster.majority();
        }));
    const bool isCertain = answered >= kManyElections;
    const bool isExplained = m_evidence.hasFinding(RuleId::SilentServer)
                             || m_evidence.hasFinding(RuleId::LockHeld)
                             || m_evidence.hasFinding(RuleId::CandidateRestarts);
    if (!isCertain && !isExplained && !m_evidence.hasTestFailed())
        return;
    std::vector<FindingDetail> details;
    for (std::size_t place = 0; place < m_electionsSinceLastWin.size(); ++place) {
        const Election &election = m_electionsSinceLastWin[place];
        const std::size_t rest = m_electionsSinceLastWin.size() - place;
        if (place < kMostListedElections / 2 || rest <= kMostListedElections / 2
            || m_electionsSinceLastWin.size() == kMostListedElections + 1)
            details.push_back(m_evidence.detailAt(election.step, electionOutcomeWords(election)));
        else if (place == kMostListedElections / 2)
            details.push_back({election.step, phrase("Recording", "%1 more elections fail")
                                                  .arg(integerText(m_electionsSinceLastWin.size()
                                                                   - kMostListedElections))});
    }
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        const bool hasTried =
            std::ranges::any_of(m_electionsSinceLastWin, [&](const Election &election) {
                return step(election.step).server == each;
            });
        if (!server.isUp)
            details.push_back({at, serverDownWords(each)});
        else if (server.role == Role::Leader)
            details.push_back(
                {at, phrase("Recording", "%1 is still leader of term %2, and reaches no majority")
                         .arg(name(each), integerText(server.term))});
        else if (!hasTried)
            details.push_back({at, phrase("Recording", "%1 starts no election").arg(name(each))});
    }
    const std::int64_t since = step(m_lastMajorityContactStep).micros;
    m_evidence.report(
        RuleId::NoLeader,
        m_electionsSinceLastWin.empty() ? m_lastMajorityContactStep
                                        : m_electionsSinceLastWin.front().step,
        phrase("Recording",
               "No leader has reached a majority since %1, for %2. Failed elections: %3")
            .arg(recordedTimeWords(since), recordedDurationWords(micros - since),
                 integerText(m_electionsSinceLastWin.size())),
        {.details = details, .isCertain = isCertain, .place = SourceCodeLocation{}});
}

} // namespace flotilla
