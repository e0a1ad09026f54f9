#include "own_raft/checks/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

RuleJudge::RuleJudge(Evidence &evidence)
    : m_evidence(evidence), m_cluster(evidence.cluster),
      m_trackedServers(evidence.recording.servers())
{
    std::vector<std::int64_t> commits(m_trackedServers.size());
    for (const RecordedStep &step : evidence.recording.steps) {
        const bool isOwn = step.kind == Kind::State && step.handlerStep == kNone;
        m_hasSnapshotApplySteps =
            m_hasSnapshotApplySteps || (step.kind == Kind::Apply && step.isSnapshot);
        m_serviceInstallsSnapshots =
            m_serviceInstallsSnapshots || (isOwn && step.snapshotIndex > commits[step.server]);
        if (step.kind == Kind::Call && step.request.kind == RequestKind::Vote && step.request.term)
            m_candidacies.emplace(step.server, *step.request.term);
        commits[step.server] = step.commit.value_or(commits[step.server]);
        m_grantingVoteResetsTimer =
            m_grantingVoteResetsTimer
            || (step.kind == Kind::Handler && step.request.kind == RequestKind::Vote
                && step.hasResetElectionTimer && !step.role);
    }
}

void RuleJudge::checkStep(const StepWithServerStates &judged)
{
    const auto &[at, step, before, after, serverName] = judged;
    const RecordedRequest &request = step.request;
    if (step.kind == Kind::Start)
        return handleStart(judged);
    if (step.kind == Kind::Apply)
        return checkApplyOrder(judged);
    if (step.kind == Kind::Call && request.entryCount > 0 && !request.entries)
        m_senderLogByCall.emplace(at, after.log);
    if (step.kind == Kind::Return && step.callStep != kNone && step.reply) {
        const RecordedStep &call = m_evidence.step(step.callStep);
        if (call.handlerStep != kNone)
            markStateSeenByOtherServer(call.to, call.handlerStep);
        std::int64_t &replied = m_trackedServers[step.server].highestReplyTerm;
        replied = std::max(replied, step.reply->term.value_or(0));
        tallyReply(step.server, call.to, call.request, *step.reply);
    }
    if (!step.isLockedSection())
        return;
    if (step.kind == Kind::Handler && step.callStep == kNone && request.from && step.reply)
        tallyReply(*request.from, step.server, request, *step.reply);
    if (std::exchange(m_trackedServers[step.server].nextSectionShowsRestoredState, false))
        return trackState(judged);
    const RecordedStep *handler = step.kind == Kind::Handler  ? &step
                                  : step.handlerStep != kNone ? &m_evidence.step(step.handlerStep)
                                                              : nullptr;
    checkTermAndIndexes(judged);
    checkSnapshotSaved(judged);
    checkVoteKept(judged, handler);
    if (step.kind == Kind::Handler) {
        checkNewerTermRequest(judged);
        if (request.kind == RequestKind::Vote)
            checkVoteRequest(judged);
        else if (request.kind != RequestKind::Other)
            checkRequestFromLeader(judged);
        checkTimerReset(judged);
    }
    if (handler && handler->request.kind == RequestKind::Append) {
        checkLogTruncation(judged, *handler);
        checkCopiedEntryTerms(judged, *handler);
        checkFollowerCommit(judged, *handler);
    }
    if (!handler)
        checkNewEntryTerm(judged);
    checkStepDown(judged);
    checkElectionWin(judged);
    checkPrematureElection(judged);
    checkLeaderRules(judged);
    addStaleReplyDetail(judged);
    trackState(judged);
}

} // namespace flotilla
