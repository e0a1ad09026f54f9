#include "model/text/phrases.h"
#include "own_raft/account.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A test that fails has waited longer than this.
constexpr std::int64_t kOverdueMicros = 400'000;
/// The labs wait this long for a leader to commit an entry, and a little longer.
constexpr std::int64_t kLastMicros = 3'000'000;
constexpr std::size_t kQuotedCommands = 5;
constexpr int kManyRefusals = 8;

} // namespace

std::size_t Account::appendedAt(std::int64_t index) const
{
    const auto found = m_appended.find(index);
    return found == m_appended.end() ? 0 : found->second.second;
}

bool Account::isOverdue(std::size_t since) const
{
    return m_endMicros - step(since).micros >= kOverdueMicros;
}

void Account::findStalls(bool isLed)
{
    const auto leader = newestLeader();
    if (!isLed || !leader)
        addLeaderless();
    const bool isSettled = leader && isOverdue(m_leaders[*leader].elected);
    if (!isSettled)
        addUnstable();
    if (leader && m_evidence.trusts(premise::kLog | premise::kCommit))
        addLags(*leader);
    if (leader && isSettled
        && m_endMicros - step(m_leaders[*leader].elected).micros < kLastMicros / 2)
        addUnstable();
    if (leader && isLed && std::ranges::all_of(m_stalls, &Stall::mayBeCutOff))
        addDone(*leader);
    if (m_evidence.complaint.kind == TestComplaint::Kind::StartIndex && leader)
        tellStartIndex(*leader);
    if (m_evidence.complaint.kind == TestComplaint::Kind::LogSize)
        tellLogSize();
    // Without a majority, a leader's lags follow from having none.
    if (isLed)
        std::ranges::stable_sort(m_stalls, {}, [&](const Stall &stall) {
            return stall.mayBeCutOff
                   || (stall.kind == Stall::Kind::NoLeader && !isOverdue(stall.since));
        });
}

void Account::addLeaderless()
{
    Stall stall;
    stall.kind = Stall::Kind::NoLeader;
    stall.since = m_ledUntil;
    stall.links = {
        {m_ledUntil, m_elected.empty()
                         ? phrase("Recording", "no leader is ever elected")
                         : phrase("Recording", "no leader reaches a majority from here on")}};
    for (const Election &election : m_elections)
        if (election.step >= m_ledUntil)
            stall.elections[{election.term, step(election.step).server}] = {
                election.step, electionWords(election)};
    m_stalls.push_back(std::move(stall));
}

void Account::addUnstable()
{
    const auto first = std::ranges::find_if(
        m_elected, [this](std::size_t at) { return m_endMicros - step(at).micros < kLastMicros; });
    const bool hasRisen =
        !m_uprisings.empty() && m_endMicros - step(m_uprisings.back().step).micros < kLastMicros;
    if (m_elected.end() - first < 3 && !hasRisen)
        return;
    Stall stall;
    stall.kind = Stall::Kind::Unstable;
    stall.since = std::min(first == m_elected.end() ? kNone : *first,
                           hasRisen ? m_uprisings.back().step : kNone);
    stall.links = {
        {stall.since,
         m_elected.end() - first < 3
             ? phrase("Recording", "%1 starts an election, although it is connected to a leader")
                   .arg(name(step(m_uprisings.back().step).server))
             : phrase("Recording", "leaders keep losing their terms: %1 are elected in the last %2")
                   .arg(ruleText(m_elected.end() - first),
                        spanWords(m_endMicros - step(*first).micros))}};
    m_stalls.push_back(std::move(stall));
}

Stall Account::lagOf(Stall::Kind kind, std::uint8_t leader, std::size_t peer,
                     std::int64_t index) const
{
    const auto &[lastCall, lastGot, answered] = m_leaders[leader].feeds[peer];
    Stall stall;
    stall.kind = kind;
    stall.server = leader;
    stall.peer = static_cast<std::int64_t>(peer);
    stall.term = m_cluster.at(leader).term;
    stall.entries = {index, index};
    stall.since = appendedAt(index);
    stall.mayBeCutOff =
        peer != leader && kind != Stall::Kind::NotApplied && lastCall != kNone
        && (answered.empty() || (answered.back() != lastCall && isOverdue(answered.back())));
    return stall;
}

void Account::addLags(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    const auto isDue = [&](std::int64_t index) {
        return index <= state.lastIndex() && isOverdue(appendedAt(index));
    };
    const auto add = [&](Stall::Kind kind, std::size_t peer, std::int64_t index,
                         std::string text) -> Stall & {
        Stall &stall = m_stalls.emplace_back(lagOf(kind, leader, peer, index));
        stall.links = {{stall.since, std::move(text)}};
        if (kind == Stall::Kind::NotStored)
            stall.links.push_back(lagWords(leader, peer, index, stall.since));
        return stall;
    };
    // An entry of an older term is committed only with a later one.
    std::int64_t open = state.commit + 1;
    while (isDue(open + 1) && state.termAt(open) < state.term)
        ++open;
    std::size_t holders = 0;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer)
        holders += m_cluster.at(peer).mayShare(state, open) ? 1U : 0U;
    const bool lacksMajority = isDue(open) && holders < m_cluster.majority();
    const std::string uncommitted =
        phrase("Recording", "the leader %1 does not commit entry %2, which %3 of %4 servers have")
            .arg(name(leader), ruleText(open), ruleText(holders), ruleText(m_cluster.size()));
    if (isDue(open) && !lacksMajority) {
        Stall &stall = add(Stall::Kind::NotCommitted, leader, open, uncommitted);
        if (state.termAt(open) < state.term)
            stall.links.push_back({m_leaders[leader].elected, oldEntriesWords(leader)});
    }
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const RecordedServer &server = m_cluster.at(peer);
        const std::int64_t commit = std::max(server.commit, server.snapshot);
        if (!server.isUp)
            continue;
        if (lacksMajority && !server.mayShare(state, open))
            add(Stall::Kind::NotStored, peer, open, uncommitted);
        else if (commit < state.commit && isDue(commit + 1))
            add(server.mayShare(state, commit + 1) ? Stall::Kind::NotLearned
                                                   : Stall::Kind::NotStored,
                peer, commit + 1,
                (server.mayShare(state, commit + 1)
                     ? phrase("Recording", "%1 does not commit entry %2, which it has and its "
                                           "leader %3 has committed")
                     : phrase("Recording", "%1 lacks entry %2, which its leader %3 has committed"))
                    .arg(name(peer), ruleText(commit + 1), name(leader)));
        else if (const auto &answered = m_leaders[leader].feeds[peer].answered;
                 std::ssize(answered) > kManyRefusals
                 && std::all_of(
                     answered.end() - kManyRefusals, answered.end(),
                     [this](std::size_t call) { return step(step(call).backStep).yes() == false; }))
            add(Stall::Kind::NotLearned, peer, state.lastIndex(),
                phrase("Recording", "%1 keeps refusing the requests of its leader %2")
                    .arg(name(peer), name(leader)));
        const std::int64_t applied =
            std::max(server.applied, m_applies[peer] == kNone ? 0 : step(m_applies[peer]).index);
        if (m_evidence.trusts(premise::kApplied) && applied < server.commit && isDue(applied + 1))
            add(Stall::Kind::NotApplied, peer, applied + 1,
                phrase("Recording", "%1 has committed entry %2 and does not apply it")
                    .arg(name(peer), ruleText(applied + 1)));
    }
}

void Account::addDone(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    const TestComplaint &complaint = m_evidence.complaint;
    const auto isAwaited = [&](std::int64_t index) {
        return complaint.command.empty()
               || state.log.at({static_cast<std::uint32_t>(index)}).value() == complaint.command;
    };
    std::int64_t index = state.lastIndex();
    while (index > 0
           && (!isAwaited(index)
               || (complaint.kind == TestComplaint::Kind::NoAgreement
                   && !isOverdue(appendedAt(index)))))
        --index;
    // A long command is recorded in part.
    constexpr std::size_t kLongestCommand = 48;
    const bool isMissing = index == 0 && complaint.kind == TestComplaint::Kind::NoAgreement
                           && m_evidence.trusts(premise::kLog)
                           && complaint.command.size() < kLongestCommand;
    Stall stall =
        lagOf(isMissing ? Stall::Kind::NotTaken : Stall::Kind::Done, leader, leader, index);
    if (index == 0)
        stall.since = m_leaders[leader].elected;
    std::string text;
    if (isMissing)
        text = phrase("Recording", "the leader %1 does not have the command in its log")
                   .arg(name(leader));
    else if (complaint.kind == TestComplaint::Kind::NoLeader)
        text = phrase("Recording", "the test does not see %1 as leader of term %2")
                   .arg(name(leader), ruleText(state.term));
    else if (complaint.kind == TestComplaint::Kind::NoAgreement && index > 0
             && index <= state.commit && m_evidence.trusts(premise::kLog | premise::kCommit))
        text = phrase("Recording", "the test does not see entry %2, which the leader %1 and the "
                                   "servers that it reaches have committed")
                   .arg(name(leader), ruleText(index));
    if (!text.empty())
        stall.links = {{stall.since, std::move(text)}};
    if (!isMissing)
        tellAnswers(leader, index);
    m_stalls.push_back(std::move(stall));
}

/// The test has measured what the servers have saved. A snapshot replaces the entries that it covers
/// (§7). Reports the server with the most entries.
void Account::tellLogSize()
{
    const auto length = [this](std::size_t server) {
        return m_cluster.at(server).lastIndex() - m_cluster.at(server).snapshot;
    };
    std::size_t longest = 0;
    bool hasShortened = false;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        longest = length(each) > length(longest) ? each : longest;
        hasShortened = hasShortened || m_cluster.at(each).snapshot > 0;
    }
    const RecordedServer &server = m_cluster.at(longest);
    if (length(longest) > 0)
        m_evidence.report(
            RuleId::SnapshotTaken, appendedAt(server.lastIndex()),
            (hasShortened ? phrase("Recording", "%1 keeps %2 behind its snapshot")
                          : phrase("Recording", "%1 keeps %2, and no server ever shortens its log"))
                .arg(name(longest), indexRangeWords(server.snapshot + 1, server.lastIndex())),
            {.isCertain = !hasShortened,
             .place = SourceCodeLocation{},
             .server = static_cast<std::uint8_t>(longest),
             .isUsual = !hasShortened});
}

/// The test has compared the result of Start with the index that it expects.
void Account::tellStartIndex(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    if (m_appended.empty() || state.lastIndex() == 0)
        return;
    std::vector<std::string> commands;
    for (const Entry &entry : state.log.slice({1}, kQuotedCommands))
        commands.push_back(entry.command
                               ? "“" + std::string(entry.value()) + "”"
                               : std::string(phrase("Recording", "an entry without a command")));
    m_evidence.report(RuleId::StartIndex, appendedAt(state.lastIndex()),
                      phrase("Recording", "Start returns an index that the test does not expect; "
                                          "the log of %1 ends at %2 and begins with %3")
                          .arg(name(leader), ruleText(state.lastIndex()), joinedWords(commands)),
                      {.isCertain = false});
}

/// The cluster has done what the test waits for, so the test is told something else. The results of
/// Start and GetState are not recorded.
void Account::tellAnswers(std::uint8_t leader, std::int64_t index)
{
    const TestComplaint &complaint = m_evidence.complaint;
    const RecordedServer &state = m_cluster.at(leader);
    if (complaint.kind == TestComplaint::Kind::NoLeader
        && m_endMicros - step(m_leaders[leader].elected).micros > kLastMicros / 2)
        m_evidence.report(RuleId::GetState, m_leaders[leader].elected,
                          phrase("Recording",
                                 "%1 leads term %2 and reaches a majority, so GetState does not "
                                 "tell the test, or the test has cut it off just now")
                              .arg(name(leader), ruleText(state.term)),
                          {.place = SourceCodeLocation{}});
    if (complaint.kind != TestComplaint::Kind::NoAgreement || index == 0 || index > state.commit)
        return;
    // A server that has got the entry only in a snapshot never shows it to the test.
    for (const Feed &feed : m_leaders[leader].feeds)
        if (std::ranges::any_of(feed.answered, [&](std::size_t call) {
                return step(call).request.kind == RequestKind::Snapshot
                       && step(call).request.lastIndex >= index;
            }))
            return;
    const std::size_t apply = m_applies[leader];
    const bool isRecorded =
        std::ranges::any_of(m_applies, [](std::size_t each) { return each != kNone; });
    for (std::size_t each = 0; isRecorded && each < m_cluster.size(); ++each)
        if (const RecordedServer &server = m_cluster.at(each);
            server.isUp && server.commit >= index && server.snapshot < index
            && (m_applies[each] == kNone || step(m_applies[each]).index < index))
            return m_evidence.report(
                RuleId::ApplyProgress, std::min(m_applies[each], appendedAt(index)),
                phrase("Recording",
                       "%1 has committed entry %2, and does not send it to the service")
                    .arg(name(each), ruleText(index)),
                {.place = apply == kNone ? SourceCodeLocation{} : step(apply).place,
                 .server = static_cast<std::uint8_t>(each),
                 .isUsual = false});
    FindingExtras extras{.isCertain = false};
    if (apply != kNone)
        extras.details.push_back(m_evidence.applying(apply));
    m_evidence.report(
        RuleId::StartIndex, appendedAt(index),
        (isRecorded
             ? phrase("Recording",
                      "%1 appends the command as entry %2, and it is applied with that index: "
                      "Start returns another index, or ApplyMsg lacks the command or CommandValid")
             : phrase("Recording", "%1 appends the command as entry %2: Start returns another "
                                   "index, or the entry is not sent on applyCh with that index"))
            .arg(name(step(appendedAt(index)).server), ruleText(index)),
        std::move(extras));
}

} // namespace flotilla
