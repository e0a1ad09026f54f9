#include "recording/rule_check.h"

#include "recording/rule_judge.h"

#include <algorithm>

namespace flotilla {

std::string BrokenRule::words() const
{
    return (source.empty() ? std::string() : source + ": ") + text + " (" + rule + ", " + section
           + ')';
}

std::vector<BrokenRule> checkRules(const RaftRecording &recording)
{
    RuleJudge judge(recording);
    for (std::size_t at = 0; at < recording.steps.size(); ++at)
        judge.take(at);
    return judge.finish();
}

RuleJudge::RuleJudge(const RaftRecording &recording)
    : m_recording(recording), m_cluster(recording.servers), m_known(recording.servers)
{
}

void RuleJudge::take(std::size_t at)
{
    const RecordedStep &step = m_recording.steps[at];
    if (step.kind == Kind::Back)
        return noteReply(step);
    if (step.kind == Kind::Note)
        return;
    const RecordedServer before = m_cluster.at(step.server);
    if (step.kind != Kind::Make && !before.isUp)
        return; // a program that was told to stop may go on for a while
    if (step.kind == Kind::Call)
        return checkCall(at);
    m_cluster.take(step);
    if (step.kind == Kind::Kill)
        return;
    const Section section{at, step, before, m_cluster.at(step.server)};
    if (step.kind == Kind::Make) {
        if (before.isMade)
            checkRestart(section);
        Known known;
        known.votes = std::move(m_known[step.server].votes);
        known.timerSet = step.micros;
        m_known[step.server] = std::move(known);
        return remember(section);
    }
    checkState(section);
    checkVoteKept(section);
    if (step.kind == Kind::Got) {
        checkNewerRequest(section);
        if (step.request.kind == RequestKind::Vote)
            checkVote(section);
        else if (step.request.kind == RequestKind::Append)
            checkAppend(section);
        checkTimer(section);
    } else {
        checkReply(section);
    }
    checkElected(section);
    checkElectionStart(section);
    checkLeader(section);
    remember(section);
}

std::vector<BrokenRule> RuleJudge::finish()
{
    std::stable_sort(m_broken.begin(), m_broken.end(),
                     [](const BrokenRule &a, const BrokenRule &b) { return a.step < b.step; });
    return std::move(m_broken);
}

bool RuleJudge::saysYes(const RecordedStep &got) const
{
    return got.reply && got.reply->yes.value_or(false);
}

std::string RuleJudge::name(std::int64_t server) const
{
    return 'S' + std::to_string(server);
}

void RuleJudge::broken(std::size_t at, const Rule &rule, std::string text)
{
    const RecordedStep &step = m_recording.steps[at];
    if (m_told.emplace(rule.name, step.source).second)
        m_broken.push_back({at, step.line, step.source, rule.name, rule.section, std::move(text)});
}

} // namespace flotilla
