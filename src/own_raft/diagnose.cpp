#include "own_raft/diagnose.h"

#include "model/text/phrases.h"
#include "own_raft/checks/log_safety.h"
#include "own_raft/checks/message_check.h"
#include "own_raft/checks/progress_watch.h"
#include "own_raft/checks/rule_judge.h"
#include "own_raft/checks/setup_check.h"
#include "own_raft/failure_chain.h"
#include "own_raft/printed_stacks.h"
#include "own_raft/progress_analysis.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

namespace flotilla {

namespace {

/// A test that ends by stopping all servers is assumed to do so within this time. Earlier stops
/// count as part of the test itself.
constexpr std::int64_t kCleanUpMicros = 300'000;

} // namespace

std::size_t lastStepBeforeShutdown(const RaftRecording &recording)
{
    const std::vector<RecordedStep> &steps = recording.steps;
    // For each server, the step at which it was stopped; kNone while the server is running, and 0
    // if it has never started.
    std::vector<std::size_t> kills(recording.servers(), 0);
    for (std::size_t at = 0; at < steps.size(); ++at) {
        std::size_t &kill = kills[steps[at].server];
        if (steps[at].kind == RecordedStep::Kind::Start)
            kill = RecordedStep::kNone;
        else if (steps[at].kind == RecordedStep::Kind::Kill && kill == RecordedStep::kNone)
            kill = at;
    }
    const std::size_t last = std::ranges::max(kills);
    std::size_t first = steps.size() - 1;
    for (const std::size_t kill : kills)
        if (last != RecordedStep::kNone && kill > 0
            && steps[last].micros - steps[kill].micros < kCleanUpMicros)
            first = std::min(first, kill);
    return first;
}

Diagnosis diagnose(const RaftRecording &recording)
{
    Evidence evidence(recording);
    Diagnosis diagnosis;
    diagnosis.result = recording.result;
    diagnosis.output = recording.output;
    if (evidence.hasTestFailed())
        diagnosis.failure.emplace().failureOutputLine = evidence.complaint.line;
    if (recording.steps.empty()) {
        diagnosis.finalStateText = phrase("Recording", "The recording has no events.");
        for (const RecorderSetupMistake &note : recording.setupMistakes)
            // Several servers may have recorded the same note.
            if (!diagnosis.finalStateText.contains(note.text))
                diagnosis.finalStateText += ' ' + note.text + '.';
        return diagnosis;
    }
    checkSetup(evidence);
    checkRequestFields(evidence);
    checkRepliesAndTransit(evidence);
    RuleJudge judge(evidence);
    LogSafety safety(evidence);
    ProgressWatch progress(evidence);
    ProgressAnalysis analysis(evidence, judge);
    const std::size_t end = lastStepBeforeShutdown(recording);
    const bool isStopped = recording.steps[end].kind == RecordedStep::Kind::Kill;
    const auto finish = [&] {
        progress.finish(end, isStopped);
        diagnosis.finalStateText =
            analysis.finish(end, isStopped ? recording.steps[end].micros : recording.endMicros);
    };
    for (std::size_t at = 0; at < recording.steps.size(); ++at) {
        const RecordedStep &step = recording.steps[at];
        evidence.currentStep = at;
        if (at == end && isStopped)
            finish();
        const RecordedServer &now = evidence.cluster.at(step.server);
        if (step.kind != RecordedStep::Kind::Start && !now.isUp)
            continue; // A server may keep writing lines for a while after it was stopped.
        std::optional<RecordedServer> before;
        if (step.isLockedSection() || step.kind == RecordedStep::Kind::Start
            || step.kind == RecordedStep::Kind::Kill) {
            before = now;
            evidence.cluster.applyStep(step);
        }
        const StepWithServerStates judged{at, step, before ? *before : now, now,
                                          recording.names[step.server]};
        judge.checkStep(judged);
        safety.checkStep(judged);
        if (diagnosis.finalStateText.empty()) {
            progress.checkStep(judged);
            analysis.recordStep(judged);
        }
    }
    if (!isStopped)
        finish();
    checkPrintedStacks(evidence);
    ExplainedFailure explained;
    if (evidence.hasTestFailed()) {
        explained = explainFailure(evidence, analysis.stalls(), end);
        diagnosis.failure = std::move(explained.chain);
    }
    diagnosis.findings = evidence.findings.sortedFindings(explained.cause);
    diagnosis.skippedRules = evidence.rulesNotFullyChecked();
    return diagnosis;
}

bool isWorse(const Diagnosis &a, const Diagnosis &b)
{
    const auto rank = [](const Diagnosis &each) {
        int kind = 4;
        for (const RecordedFinding &finding : each.findings)
            kind = std::min(kind, static_cast<int>(finding.kind));
        return std::tuple(each.result != TestResult::Failed, kind);
    };
    return rank(a) < rank(b);
}

} // namespace flotilla
