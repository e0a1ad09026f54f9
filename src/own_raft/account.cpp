#include "own_raft/account.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <functional>
#include <iterator>

namespace flotilla {

namespace {

constexpr std::int64_t kStuckMicros = 1'000'000;
/// With this many answers from a server, the network is not the reason.
constexpr std::ptrdiff_t kEnoughAnswers = 15;

} // namespace

Account::Account(Evidence &evidence, const RuleJudge &judge)
    : m_evidence(evidence), m_judge(judge), m_cluster(evidence.cluster),
      m_leaders(evidence.recording.servers()), m_applies(evidence.recording.servers(), kNone)
{
}

void Account::take(const JudgedStep &judged)
{
    const auto &[at, line, before, after, who] = judged;
    Leader &own = m_leaders[line.server];
    takeElection(judged);
    if (after.role == Role::Leader && (before.role != Role::Leader || before.term != after.term)) {
        own = {at, {}, {{0, at}}};
        m_elected.push_back(at);
        m_ledUntil = at;
        m_elections.clear();
    }
    if (after.role == Role::Leader && after.lastIndex() > before.lastIndex()) {
        own.appended[before.lastIndex() + 1] = at;
        for (std::int64_t index = before.lastIndex() + 1; index <= after.lastIndex(); ++index)
            m_appended[index] = std::max(m_appended[index], std::pair(after.term, at));
    }
    if (line.kind == Kind::Apply || line.kind == Kind::Make)
        m_applies[line.server] = line.kind == Kind::Apply ? at : kNone;
    const RecordedStep &call =
        line.kind == Kind::Back && line.callStep != kNone ? step(line.callStep) : line;
    const RecordedRequest &request = call.request;
    if (request.kind != RequestKind::Append && request.kind != RequestKind::Snapshot)
        return;
    const auto leader = line.kind == Kind::Got
                            ? static_cast<std::uint8_t>(request.from.value_or(line.server))
                            : line.server;
    const RecordedServer &sender = m_cluster.at(leader);
    if (line.kind == Kind::Got && (!request.from || !sender.isMade) && request.term == after.term)
        m_ledUntil = at; // by a leader that is not recorded
    if (sender.role != Role::Leader || request.term.value_or(sender.term) != sender.term)
        return;
    Feed &feed = m_leaders[leader].feeds[line.kind == Kind::Got ? line.server : call.to];
    if (line.kind == Kind::Call) {
        takeHeartbeat(judged);
        feed.lastCall = at;
    } else if (line.kind == Kind::Got && after.term <= sender.term) {
        feed.lastGot = at;
        reached(leader, at);
    } else if (line.kind == Kind::Back && line.reply && line.reply->term <= sender.term) {
        feed.answered.push_back(line.callStep);
        reached(leader, at);
    }
}

void Account::reached(std::uint8_t leader, std::size_t at)
{
    std::vector<std::size_t> contacts;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const Feed &feed = m_leaders[leader].feeds[peer];
        contacts.push_back(peer == leader
                               ? at
                               : std::max(feed.lastGot == kNone ? 0 : feed.lastGot,
                                          feed.answered.empty() ? 0 : feed.answered.back()));
    }
    std::ranges::sort(contacts, std::greater{});
    m_ledUntil = std::max(m_ledUntil, contacts[m_cluster.majority() - 1]);
}

std::optional<std::uint8_t> Account::newestLeader() const
{
    std::optional<std::uint8_t> newest;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        if (server.isUp && server.role == Role::Leader
            && (!newest || server.term > m_cluster.at(*newest).term))
            newest = static_cast<std::uint8_t>(each);
    }
    return newest;
}

std::string Account::absenceWords(std::size_t server) const
{
    return (m_cluster.at(server).isMade ? phrase("Recording", "%1 is down")
                                        : phrase("Recording", "%1 is not recorded"))
        .arg(name(server));
}

std::string Account::oldEntriesWords(std::uint8_t leader) const
{
    return phrase("Recording", "%1 has no entry of its own term %2, and can commit older ones only "
                               "with it (§5.4.2)")
        .arg(name(leader), ruleText(m_cluster.at(leader).term));
}

/// Returns why a server lacks an entry of the leader, or has not committed it.
FindingDetail Account::lagWords(std::uint8_t leader, std::size_t peer, std::int64_t index,
                                std::size_t since) const
{
    const Feed &feed = m_leaders[leader].feeds[peer];
    const RecordedServer &server = m_cluster.at(peer);
    const std::string who = name(peer);
    if (!server.isUp)
        return {since, absenceWords(peer)};
    if (server.lastIndex() >= index && server.termAt(index) == m_cluster.at(leader).termAt(index))
        return {since, phrase("Recording", "%1 has the entry; its commitIndex is %2")
                           .arg(who, ruleText(server.commit))};
    if (server.term > m_cluster.at(leader).term)
        return {since, phrase("Recording", "%1 is in term %2").arg(who, ruleText(server.term))};
    if (feed.lastCall == kNone || feed.lastCall < since)
        return {since, phrase("Recording", "%1 sends nothing to %2").arg(name(leader), who)};
    if (feed.answered.empty() || feed.answered.back() < since)
        return m_evidence.detail(feed.lastCall, phrase("Recording", "%1 does not answer").arg(who));
    const RecordedStep &call = step(feed.answered.back());
    return m_evidence.detail(
        feed.answered.back(),
        (step(call.backStep).yes() == false
             ? phrase("Recording", "%1 last refuses %2; its log ends at %3")
             : phrase("Recording", "%1 last answers %2; its log ends at %3"))
            .arg(who, requestWords(call.request), ruleText(server.lastIndex())));
}

/// Reports the first entry of the leader that some running server has not committed.
void Account::tellStuck(std::uint8_t leader, std::int64_t micros)
{
    const RecordedServer &state = m_cluster.at(leader);
    const Leader &own = m_leaders[leader];
    const auto since = [&own](std::int64_t index) {
        return std::prev(own.appended.upper_bound(index))->second;
    };
    const auto isOld = [&](std::int64_t index) {
        return index <= state.lastIndex() && micros - step(since(index)).micros >= kStuckMicros;
    };
    if (own.appended.empty())
        return;
    std::int64_t index = state.commit + 1;
    for (std::size_t peer = 0; peer < m_cluster.size() && !isOld(state.commit + 1); ++peer)
        if (const RecordedServer &server = m_cluster.at(peer); server.isUp)
            index = std::min(index, std::max(server.commit, server.snapshot) + 1);
    if (!isOld(index))
        return;
    const std::size_t begin = since(index);
    std::vector<FindingDetail> details;
    bool isReachable = false;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const RecordedServer &server = m_cluster.at(peer);
        if (peer == leader || std::max(server.commit, server.snapshot) >= index)
            continue;
        details.push_back(lagWords(leader, peer, index, begin));
        const std::vector<std::size_t> &answered = own.feeds[peer].answered;
        const auto answers =
            std::ranges::count_if(answered, [begin](std::size_t call) { return call > begin; });
        isReachable = isReachable
                      || (server.isUp && server.termAt(index) != state.termAt(index)
                          && answers >= kEnoughAnswers
                          && m_evidence.runningTime(
                                 answered[answered.size() - static_cast<std::size_t>(answers)],
                                 answered.back())
                                 >= 2 * kStuckMicros);
    }
    if (index > state.commit && state.termAt(state.lastIndex()) < state.term)
        details.push_back({begin, oldEntriesWords(leader)});
    if (!isReachable && !m_evidence.hasFailed())
        return;
    m_evidence.report(
        RuleId::EntryStuck, begin,
        (index > state.commit
             ? phrase("Recording", "The leader %1 has had entry %2 for %3, and it is not committed")
             : phrase("Recording", "The leader %1 has had entry %2 for %3 and has committed it, "
                                   "but other servers have not"))
            .arg(name(leader), ruleText(index), spanWords(micros - step(begin).micros)),
        {.details = details, .isCertain = isReachable, .place = SourceCodeLocation{}});
}

std::string Account::endingWords(std::int64_t micros, bool isLed) const
{
    std::vector<std::string> down;
    std::vector<std::string> commits;
    std::vector<std::string> applied;
    std::int64_t term = 0;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        if (server.isMade && !server.isUp)
            down.push_back(name(each));
        term = std::max(term, server.term);
        commits.push_back(server.isUp ? ruleText(server.commit) : "-");
        applied.push_back(server.isUp ? ruleText(server.applied) : "-");
    }
    const auto leader = newestLeader();
    const std::string time = recordedTimeWords(micros);
    std::vector<std::string> sentences{
        !leader
            ? phrase("Recording", "It ends at %1 without a leader, in term %2.")
                  .arg(time, ruleText(term))
            : (isLed ? phrase("Recording", "It ends at %1 with %2 as leader of term %3.")
                     : phrase("Recording",
                              "It ends at %1. %2 is leader of term %3, but reaches no majority."))
                  .arg(time, name(*leader), ruleText(m_cluster.at(*leader).term))};
    if (!down.empty())
        sentences.push_back(phrase("Recording", "Down: %1.").arg(joinedWords(down)));
    if (m_evidence.trusts(premise::kCommit))
        sentences.push_back("commitIndex: " + joinedWords(commits) + '.');
    if (m_evidence.trusts(premise::kApplied))
        sentences.push_back("lastApplied: " + joinedWords(applied) + '.');
    if (std::ranges::any_of(m_evidence.recording.steps,
                            [](const RecordedStep &each) { return each.request.shift != 0; }))
        sentences.push_back(phrase("Recording",
                                   "The program counts entries from 0. Its fields are quoted as it "
                                   "sends them, and other indexes count from 1."));
    return joinedWords(sentences, " ");
}

std::string Account::finish(std::size_t at, std::int64_t micros)
{
    const std::int64_t unled = micros - step(m_ledUntil).micros;
    const bool isLed = unled < std::max(kStuckMicros, 3 * m_evidence.usualTimeout())
                       || m_cluster.size() == 1
                       || (!m_evidence.trusts(premise::kAppendGots) && newestLeader());
    m_endMicros = micros;
    for (std::size_t each = 0; each < m_cluster.size(); ++each)
        if (const RecordedServer &server = m_cluster.at(each);
            server.isUp && server.role == Role::Candidate)
            endCandidacy(static_cast<std::uint8_t>(each), server.term, false);
    tellTimeouts();
    if (!m_evidence.hasPassed()) {
        tellFlood();
        tellUncounted();
        const auto leader = newestLeader();
        if (!isLed)
            tellNoLeader(at, micros);
        else if (leader)
            tellStuck(*leader, micros);
    }
    if (m_evidence.hasFailed())
        findStalls(isLed);
    return endingWords(micros, isLed);
}

} // namespace flotilla
