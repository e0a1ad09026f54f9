#include "model/text/phrases.h"
#include "own_raft/account.h"
#include "own_raft/call_matcher.h"
#include "own_raft/finding_words.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::size_t kLeastHeartbeats = 15;
constexpr std::size_t kLeastUprisings = 4;
/// The paper has an order of magnitude between heartbeats and election timeouts (§5.6).
constexpr std::int64_t kFloodFactor = 25;
constexpr std::int64_t kFloodMicros = 20'000;
/// The labs allow ten heartbeats per second.
constexpr std::int64_t kLabMicros = 90'000;

} // namespace

/// Measures the heartbeats of an idle leader: equal ones, each after the reply to the one before.
void Account::takeHeartbeat(const JudgedStep &call)
{
    const RecordedStep &line = call.step;
    const std::size_t last = m_leaders[line.server].feeds[line.to].lastCall;
    if (last == kNone || line.request.kind != RequestKind::Append || line.request.count > 0)
        return;
    const RecordedStep &before = step(last);
    if (before.backStep > call.at || step(before.backStep).yes() == false || !before.isAnswered
        || addressOf(before.to, before.request) != addressOf(line.to, line.request))
        return;
    m_firstHeartbeat = m_heartbeats.empty() ? call.at : m_firstHeartbeat;
    m_heartbeats.push_back(line.micros - before.micros);
}

void Account::takeUprising(const JudgedStep &start)
{
    const auto leader = newestLeader();
    if (!leader || start.before.role != Role::Follower
        || m_cluster.at(*leader).term != start.before.term)
        return;
    const Feed &feed = m_leaders[*leader].feeds[start.step.server];
    if (feed.lastGot == kNone || step(feed.lastGot).callStep != feed.lastCall)
        return;
    const bool isCounted =
        !m_uprisings.empty() && m_uprisings.back().step > m_leaders[*leader].elected;
    if (!isCounted && (step(feed.lastGot).timer || !m_evidence.recording.hasTimers))
        m_uprisings.push_back({start.at, feed.lastGot, feed.answered.size() >= kLeastUprisings});
}

/// "broadcastTime ≪ electionTimeout" (§5.6). A busy computer may delay some heartbeats, but then
/// the others show that the two fit.
void Account::tellTimeouts()
{
    if (const std::int64_t usual = m_evidence.usualTimeout();
        m_evidence.hasFailed() && usual > 0 && usual < kFloodMicros && m_lastElection != kNone)
        return m_evidence.report(
            RuleId::ShortTimeout, m_lastElection,
            phrase("Recording", "Election timeouts expire after about %1").arg(spanWords(usual)),
            {.isUsual = false});
    if (m_uprisings.size() < kLeastUprisings || 2 * m_uprisings.size() < m_elected.size())
        return;
    std::vector<std::int64_t> waits;
    std::vector<FindingDetail> details;
    for (const auto &[start, got, isFed] : m_uprisings) {
        waits.push_back(step(start).micros - step(got).micros);
        if (details.size() < kLeastUprisings)
            details.push_back(m_evidence.detail(
                start, phrase("Recording",
                              "%1 starts an election %2 after the last message of its leader %3")
                           .arg(name(step(start).server), spanWords(waits.back()),
                                m_evidence.name(step(got).request.from.value_or(-1)))));
    }
    const std::int64_t timeout = medianOf(waits);
    const std::int64_t heartbeat = medianOf(m_heartbeats);
    if (4 * timeout < 3 * heartbeat && std::ranges::all_of(m_uprisings, &Uprising::isFed)
        && !m_evidence.recording.hasTimers)
        return m_evidence.report(
            RuleId::ElectionTimer, m_uprisings.front().lastGot,
            phrase("Recording",
                   "Followers start elections about %1 after a request of their leader, and have "
                   "waited %2 for earlier ones: the request does not set their timer")
                .arg(spanWords(timeout), spanWords(heartbeat)),
            {.details = details, .isCertain = !m_evidence.hasPassed()});
    const bool isShort = heartbeat == 0 || 4 * timeout <= 5 * heartbeat;
    if (!isShort && !m_evidence.hasFailed())
        return;
    m_evidence.report(
        RuleId::ShortTimeout, m_uprisings.front().step,
        (!isShort ? phrase("Recording", "%1 of %2 leaders lose their term although no message is "
                                        "lost: they pause their heartbeats for %3")
         : heartbeat == 0
             ? phrase("Recording", "%1 of %2 leaders lose their term before their next heartbeat: "
                                   "the election timeout is about %3")
             : phrase("Recording", "%1 of %2 leaders lose their term before their next heartbeat: "
                                   "the election timeout is about %3, and heartbeats are %4 apart"))
            .arg(ruleText(m_uprisings.size()), ruleText(m_elected.size()), spanWords(timeout),
                 spanWords(heartbeat)),
        {.details = details,
         .isCertain = isShort && !m_evidence.hasPassed(),
         .restsOnTime = !isShort});
}

void Account::tellFlood()
{
    const bool isBlamed = m_evidence.hasPrinted("many RPC") || m_evidence.hasPrinted("RPC count");
    const std::int64_t heartbeat = medianOf(m_heartbeats);
    const bool isMeasured = m_heartbeats.size() >= kLeastHeartbeats;
    const bool isFlood =
        heartbeat < kFloodMicros && heartbeat * kFloodFactor < m_evidence.shortestTimeout();
    if (isMeasured && (isFlood || (isBlamed && heartbeat < kLabMicros)))
        return m_evidence.report(
            RuleId::Flood, m_firstHeartbeat,
            (m_evidence.usualTimeout() == 0
                 ? phrase("Recording", "%1 sends a heartbeat to each follower every %2")
                 : phrase("Recording",
                          "%1 sends a heartbeat to each follower every %2, and election "
                          "timeouts are about %3"))
                .arg(name(step(m_firstHeartbeat).server), spanWords(heartbeat),
                     spanWords(m_evidence.usualTimeout())),
            {.kind = isBlamed ? RecordedFinding::Kind::Progress : RecordedFinding::Kind::Hint});
    if (!isBlamed)
        return;
    std::map<std::string, std::pair<std::size_t, std::int64_t>>
        calls; // the first, and their number
    std::int64_t entries = 0;
    for (std::size_t at = 0; at < m_evidence.recording.steps.size(); ++at) {
        if (const RecordedStep &call = step(at); call.kind == Kind::Call) {
            ++calls.try_emplace(call.request.type + call.place.at, at, 0).first->second.second;
            entries += call.request.count;
        }
    }
    std::vector<FindingDetail> details;
    details.reserve(calls.size());
    for (const auto &[place, counted] : calls)
        details.push_back(m_evidence.detail(counted.first, ruleText(counted.second) + " × "
                                                               + step(counted.first).request.type));
    const auto leader = newestLeader();
    m_evidence.report(
        RuleId::Flood, details.empty() ? 0 : details.front().step,
        phrase("Recording",
               "The test complains about RPCs. They carry %1 entries in all, for a log of %2")
            .arg(ruleText(entries), ruleText(m_cluster.at(leader.value_or(0)).lastIndex())),
        {.details = details, .place = SourceCodeLocation{}, .isUsual = false});
}

} // namespace flotilla
