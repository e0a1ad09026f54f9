#include "own_raft/last_exchanges.h"

#include "model/text/phrases.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kMostExchanges = 10;
/// At most this many requests from one server to another are listed, so that a busy pair of servers
/// does not hide the other pairs.
constexpr int kMostExchangesPerLink = 3;
constexpr std::size_t kMostSearchedSteps = 5000;
constexpr std::size_t kMostTermRuns = 4;

/// Describes the end of a log as ranges of equal terms, as in "log [1-3 (term 1), 4 (term 2)]".
std::string logTermRunsWords(const RecordedRaftState &state)
{
    std::vector<std::string> runs;
    for (std::int64_t last = state.lastIndex();
         last > state.snapshotIndex && runs.size() < kMostTermRuns;) {
        const std::int64_t first = std::max<std::int64_t>(
            state.snapshotIndex + 1,
            state.log.firstIndexOfTermAt({static_cast<std::uint32_t>(last)}).value);
        runs.insert(runs.begin(), (first < last ? integerText(first) + '-' : "") + integerText(last)
                                      + " (term " + integerText(state.termAt(last)) + ')');
        last = first - 1;
    }
    return "log [" + joinedWords(runs) + ']';
}

/// Describes the changes that the locked section at step `at` has made to the Raft state, except
/// for lastApplied. Returns "" if there are none.
std::string stateChangeWords(const Evidence &evidence, std::size_t at)
{
    const RecordedStep &section = evidence.step(at);
    const auto number = [](const char *name, std::optional<std::int64_t> value) {
        return value ? name + integerText(*value) : "";
    };
    std::vector<std::string> changes{
        section.role ? std::string(roleName(*section.role)) : "",
        number("currentTerm ", section.term),
        !section.vote ? "" : "votedFor " + (*section.vote < 0 ? "-" : evidence.name(*section.vote)),
        section.log ? logTermRunsWords(evidence.history.after(section.server, at)) : "",
        number("lastIncludedIndex ", section.snapshotIndex),
        number("commitIndex ", section.commit)};
    for (const auto &[peer, index] : section.next)
        changes.push_back("nextIndex[" + evidence.name(peer) + "] " + integerText(index));
    for (const auto &[peer, index] : section.match)
        changes.push_back("matchIndex[" + evidence.name(peer) + "] " + integerText(index));
    const std::string all = joinedWords(changes);
    return all.empty() ? all
                       : phrase("Recording", "%1 sets %2").arg(evidence.name(section.server), all);
}

/// Describes a request, its effect on the receiver, its reply, and the reply's effect on the
/// sender. Each effect covers just the first locked section that handles the message. The effect on
/// the sender is left out if it comes after step `end`.
std::string exchangeWords(const Evidence &evidence, const RecordedStep &call, std::size_t end)
{
    constexpr std::size_t kUnrecorded = RecordedStep::kNone;
    const std::size_t answer = call.isAnswered ? call.returnStep : call.handlerStep;
    std::vector<std::string> parts{evidence.name(call.server) + " → " + evidence.name(call.to)
                                   + ": " + requestWords(call.request)};
    if (call.handlerStep != kUnrecorded)
        parts.push_back(stateChangeWords(evidence, call.handlerStep));
    if (answer != kUnrecorded && evidence.step(answer).reply)
        parts.push_back(
            (call.isAnswered ? phrase("Recording", "reply (%1)")
                             : phrase("Recording", "reply (%1), which does not arrive"))
                .arg(joinedWords(messageFieldWords(
                    evidence.step(answer).reply.value_or(RecordedReply{}), call.request.kind))));
    else
        parts.push_back(phrase("Recording", "no reply"));
    if (call.replyHandlingStep <= end)
        parts.push_back(stateChangeWords(evidence, call.replyHandlingStep));
    return joinedWords(parts, "; ");
}

std::string lastStateWords(const Evidence &evidence, std::size_t server, std::size_t end)
{
    const PastState &state = evidence.history.after(server, end);
    std::vector<std::string> parts{std::string(roleName(state.role)),
                                   "currentTerm " + integerText(state.term)};
    if (evidence.trustsPremises(premise::kVotedFor))
        parts.push_back("votedFor " + (state.vote < 0 ? "-" : evidence.name(state.vote)));
    if (state.snapshotIndex > 0)
        parts.push_back("lastIncludedIndex " + integerText(state.snapshotIndex));
    if (evidence.trustsPremises(premise::kLog))
        parts.push_back(logTermRunsWords(state));
    if (evidence.trustsPremises(premise::kCommitIndex))
        parts.push_back("commitIndex " + integerText(state.commit));
    const RecordedServer &last = evidence.cluster.at(server);
    std::vector<std::string> next;
    std::vector<std::string> match;
    for (std::size_t peer = 0; peer < evidence.cluster.size(); ++peer) {
        next.push_back(peer == server ? "-" : integerText(last.next[peer]));
        match.push_back(peer == server ? "-" : integerText(last.match[peer]));
    }
    if (state.role == Role::Leader && last.term == state.term && std::ranges::max(last.next) > 0)
        parts.push_back("nextIndex [" + joinedWords(next) + "], matchIndex [" + joinedWords(match)
                        + ']');
    return evidence.recording.names[server] + ": " + joinedWords(parts);
}

} // namespace

std::vector<FindingDetail> lastRpcExchangeDetails(const Evidence &evidence, std::size_t end,
                                                  std::int64_t server)
{
    std::map<std::pair<std::uint8_t, std::uint8_t>, int> rowsPerLink;
    std::map<std::string, std::size_t> counts;
    std::vector<FindingDetail> rows;
    for (std::size_t back = 0; back <= std::min(end, kMostSearchedSteps); ++back) {
        const std::size_t at = end - back;
        const RecordedStep &step = evidence.step(at);
        if (step.kind != RecordedStep::Kind::Call
            || (server >= 0 && step.server != server && step.to != server))
            continue;
        std::string text = exchangeWords(evidence, step, end);
        if (++counts[text] == 1 && rows.size() < kMostExchanges
            && ++rowsPerLink[{step.server, step.to}] <= kMostExchangesPerLink)
            rows.push_back({at, std::move(text)});
    }
    std::ranges::reverse(rows);
    for (FindingDetail &row : rows) {
        const std::size_t count = counts[row.text];
        row = evidence.detailAt(row.step,
                                count > 1 ? integerText(count) + " × " + row.text : row.text);
    }
    for (std::size_t each = 0; each < evidence.cluster.size(); ++each)
        if (evidence.history.after(each, end).hasStarted)
            rows.push_back({end, lastStateWords(evidence, each, end), {evidence.step(end).micros}});
    return rows;
}

} // namespace flotilla
