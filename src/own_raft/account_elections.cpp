#include "model/text/phrases.h"
#include "own_raft/account.h"
#include "own_raft/finding_words.h"
#include "own_raft/rule_judge.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace flotilla {

namespace {

/// Elections that a majority has answered in vain: more than split votes explain.
constexpr std::size_t kManyElections = 8;
/// Of more elections, the first and the last ones are told.
constexpr std::size_t kToldElections = 8;

/// A program may give up waiting for a vote that takes longer.
constexpr std::int64_t kPromptVoteMicros = 30'000;
/// A single election whose votes are not counted for this long can fail a test.
constexpr std::int64_t kLongCountMicros = 300'000;
constexpr std::size_t kManyUncounted = 4;
constexpr std::size_t kManyUncountedIfFailed = 3;
constexpr std::size_t kManySplits = 5;
/// Candidates that start further apart have got each other's request in time.
constexpr std::int64_t kSameTimeMicros = 50'000;

} // namespace

Account::Election *Account::electionOf(std::int64_t candidate, std::optional<std::int64_t> term)
{
    const auto found =
        std::find_if(m_elections.rbegin(), m_elections.rend(), [&](const Election &each) {
            return each.term == term && step(each.step).server == candidate;
        });
    return found == m_elections.rend() ? nullptr : &*found;
}

void Account::takeElection(const JudgedStep &judged)
{
    const auto &[at, line, before, after, who] = judged;
    const bool starts =
        line.kind == Kind::State && after.role == Role::Candidate && after.term > before.term;
    // Requests may leave before the section that starts the election has ended.
    const bool asksEarly = line.kind == Kind::Call && line.request.kind == RequestKind::Vote
                           && line.request.term > after.term;
    const std::int64_t term = line.request.term.value_or(after.term);
    if (before.role == Role::Candidate && (after.role != before.role || after.term != before.term))
        endCandidacy(line.server, before.term, after.role == Role::Leader);
    if (starts) {
        takeUprising(judged);
        m_lastElection = at;
    }
    if ((starts || asksEarly) && !electionOf(line.server, term))
        m_elections.push_back({at, term});
    const RecordedStep &call =
        line.kind != Kind::Call && line.callStep != kNone ? step(line.callStep) : line;
    if (call.request.kind != RequestKind::Vote || line.kind == Kind::State)
        return;
    const std::int64_t candidate =
        call.kind == Kind::Call ? call.server : call.request.from.value_or(-1);
    Election *election = electionOf(candidate, call.request.term);
    if (!election)
        return;
    Election::Answer &answer = election->answers[line.kind == Kind::Got ? line.server : call.to];
    answer.isAsked = m_hasAsked = true;
    if (line.kind == Kind::Got) {
        answer.got = at;
        answer.refusal = line.yes() == false ? refusalWords(judged) : std::string();
        const Election *own = electionOf(line.server, election->term);
        answer.isRival =
            own && std::abs(step(own->step).micros - step(election->step).micros) < kSameTimeMicros;
    } else if (line.kind == Kind::Back && line.reply) {
        const bool isPrompt =
            line.micros - call.micros <= kPromptVoteMicros && after.term == election->term;
        if (line.yes() == true && !answer.isGranted && isPrompt
            && ++election->promptVotes == m_cluster.majority())
            election->majority = at;
        answer.hasReturned = true;
        answer.isGranted = line.yes() == true;
    }
}

void Account::endCandidacy(std::uint8_t server, std::int64_t term, bool hasWon)
{
    const Election *election = electionOf(server, term);
    if (!election)
        return;
    const auto votes = static_cast<std::size_t>(
                           std::ranges::count_if(election->answers, &Election::Answer::isGranted))
                       + 1;
    if (hasWon)
        m_fewestVotes = std::min(m_fewestVotes, votes);
    else if (election->majority != kNone
             && m_evidence.runningTime(election->majority, m_evidence.now) > kPromptVoteMicros)
        m_uncounted.emplace_back(*election,
                                 m_evidence.runningTime(election->majority, m_evidence.now));
    if (!m_hasAsked && !hasWon && m_evidence.hasFailed()
        && m_evidence.runningTime(election->step, m_evidence.now) > kPromptVoteMicros)
        m_evidence.report(
            RuleId::ElectionStarts, election->step,
            phrase("Recording", "%1 starts an election in term %2, and asks nobody for a vote")
                .arg(name(server), ruleText(term)));
}

/// "If votes received from majority of servers: become leader" (Figure 2).
void Account::tellUncounted()
{
    // Load delays the count of any votes. A fault needs more votes every time.
    const auto hasFewerThanWinners = [this](const auto &uncounted) {
        const auto granted =
            std::ranges::count_if(uncounted.first.answers, &Election::Answer::isGranted);
        return static_cast<std::size_t>(granted) + 1 < m_fewestVotes;
    };
    const std::size_t many = m_evidence.hasFailed() ? kManyUncountedIfFailed : kManyUncounted;
    const bool isCertain = m_uncounted.size() >= many && m_evidence.longestHoldUp() == 0
                           && std::ranges::all_of(m_uncounted, hasFewerThanWinners);
    for (const auto &[election, micros] : m_uncounted) {
        const bool mayFailTest =
            m_evidence.hasFailed() && (micros >= kLongCountMicros || m_uncounted.size() > 1);
        if (!isCertain && !mayFailTest)
            continue;
        const RecordedStep &call = step(step(election.majority).callStep);
        m_evidence.report(
            RuleId::VotesCounted, election.majority,
            phrase("Recording", "%1 has %2 of %3 votes in term %4, and does not become leader")
                .arg(name(call.server), ruleText(election.promptVotes), ruleText(m_cluster.size()),
                     ruleText(election.term)),
            {.isCertain = isCertain,
             .place = m_elected.empty() ? call.place : m_evidence.placeOf(m_elected.back()),
             .isUsual = election.promptVotes < m_cluster.size(),
             .restsOnTime = !isCertain});
    }
}

/// "Raft uses randomized election timeouts to ensure that split votes are rare" (§5.2).
void Account::tellSplitVotes()
{
    std::set<std::int64_t> terms;
    const Election *first = nullptr;
    for (const Election &election : m_elections) {
        if (std::ranges::none_of(election.answers, &Election::Answer::isRival))
            continue;
        first = first ? first : &election;
        terms.insert(election.term);
    }
    if (first && terms.size() >= kManySplits
        && 2 * std::ssize(terms) > m_elections.back().term - first->term)
        m_evidence.report(RuleId::SplitVotes, first->step,
                          phrase("Recording", "Several servers start their elections at the same "
                                              "time in %1 terms, and split the votes")
                              .arg(ruleText(terms.size())),
                          {.isUsual = !m_evidence.hasRandomTimeouts()});
}

std::string Account::refusalWords(const JudgedStep &got) const
{
    const RecordedRequest &request = got.step.request;
    const RecordedServer &voter = got.after;
    const std::string &who = got.who;
    const auto vote = m_judge.voteOf(got.step.server, voter.term);
    if (request.term != voter.term)
        return phrase("Recording", "%1 is in term %2").arg(who, ruleText(voter.term));
    if (vote && vote->candidate == got.step.server)
        return phrase("Recording", "%1 is a candidate too").arg(who);
    if (vote && vote->candidate != request.from)
        return phrase("Recording", "%1 has voted for %2")
            .arg(who, m_evidence.name(vote->candidate));
    const RecordedServer &candidate =
        m_cluster.at(static_cast<std::size_t>(request.from.value_or(0)));
    if (m_evidence.trusts(premise::kLog) && request.logEnd() && request.logEnd() < voter.logEnd())
        return (candidate.logEnd() < voter.logEnd()
                    ? phrase("Recording", "%1 has a more up-to-date log")
                    : phrase("Recording", "%1 refuses, since the request describes an older log"))
            .arg(who);
    return (!vote && m_cluster.isServer(voter.vote) && voter.vote != request.from
                ? phrase("Recording", "%1 refuses, with votedFor from an earlier term")
                : phrase("Recording", "%1 refuses"))
        .arg(who);
}

std::string Account::electionWords(const Election &election) const
{
    const std::uint8_t candidate = step(election.step).server;
    std::vector<std::string> reasons;
    std::size_t votes = 1;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const Election::Answer &answer = election.answers[peer];
        votes += answer.isGranted ? 1 : 0;
        if (peer == candidate || answer.isGranted)
            continue;
        if (!answer.refusal.empty())
            reasons.push_back(answer.refusal);
        else
            reasons.push_back(
                (answer.hasReturned    ? phrase("Recording", "%1 does not grant its vote")
                 : answer.got != kNone ? phrase("Recording", "the reply of %1 does not arrive")
                 : answer.isAsked      ? phrase("Recording", "%1 does not answer")
                                       : phrase("Recording", "no request to %1 is recorded"))
                    .arg(name(peer)));
    }
    if (votes >= m_cluster.majority())
        reasons = {phrase("Recording", "it does not become leader nevertheless")};
    return phrase("Recording", "%1 gets %2 of %3 votes in term %4: %5")
        .arg(name(candidate), ruleText(votes), ruleText(m_cluster.size()), ruleText(election.term),
             joinedWords(reasons, "; "));
}

void Account::tellNoLeader(std::size_t at, std::int64_t micros)
{
    std::erase_if(m_elections, [this](const Election &each) { return each.step < m_ledUntil; });
    tellSplitVotes();
    const auto answered =
        static_cast<std::size_t>(std::ranges::count_if(m_elections, [this](const Election &each) {
            const auto replies =
                std::ranges::count_if(each.answers, &Election::Answer::hasReturned);
            return static_cast<std::size_t>(replies) + 1 >= m_cluster.majority();
        }));
    const bool isCertain = answered >= kManyElections;
    const bool isExplained = m_evidence.hasFound(RuleId::Silent)
                             || m_evidence.hasFound(RuleId::LockHeld)
                             || m_evidence.hasFound(RuleId::CandidateRestarts);
    if (!isCertain && !isExplained && !m_evidence.hasFailed())
        return;
    std::vector<FindingDetail> details;
    for (std::size_t place = 0; place < m_elections.size(); ++place) {
        const Election &election = m_elections[place];
        const std::size_t rest = m_elections.size() - place;
        if (place < kToldElections / 2 || rest <= kToldElections / 2
            || m_elections.size() == kToldElections + 1)
            details.push_back(m_evidence.detail(election.step, electionWords(election)));
        else if (place == kToldElections / 2)
            details.push_back(
                {election.step, phrase("Recording", "%1 more elections fail")
                                    .arg(ruleText(m_elections.size() - kToldElections))});
    }
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        const bool hasTried = std::ranges::any_of(m_elections, [&](const Election &election) {
            return step(election.step).server == each;
        });
        if (!server.isUp)
            details.push_back({at, absenceWords(each)});
        else if (server.role == Role::Leader)
            details.push_back(
                {at, phrase("Recording", "%1 is still leader of term %2, and reaches no majority")
                         .arg(name(each), ruleText(server.term))});
        else if (!hasTried)
            details.push_back({at, phrase("Recording", "%1 starts no election").arg(name(each))});
    }
    const std::int64_t since = step(m_ledUntil).micros;
    m_evidence.report(
        RuleId::NoLeader, m_elections.empty() ? m_ledUntil : m_elections.front().step,
        phrase("Recording",
               "No leader has reached a majority since %1, for %2. Failed elections: %3")
            .arg(recordedTimeWords(since), spanWords(micros - since), ruleText(m_elections.size())),
        {.details = details, .isCertain = isCertain, .place = SourceCodeLocation{}});
}

} // namespace flotilla
