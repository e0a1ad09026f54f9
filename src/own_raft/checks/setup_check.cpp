#include "own_raft/checks/setup_check.h"

#include "model/text/phrases.h"
#include "own_raft/evidence.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace flotilla {

namespace {

class SetupCheck {
public:
    explicit SetupCheck(Evidence &evidence)
        : m_evidence(evidence), m_steps(evidence.recording.steps)
    {
    }

    void checkRecorderNotes();
    void checkVariables();
    void checkMessageTerms();
    void checkOptionalFields();
    void checkEntries();
    void checkRequests(RequestKind kind, unsigned calls, unsigned handlers);
    void checkSections();
    void checkKilledIsRecorded();

private:
    using Kind = RecordedStep::Kind;

    void checkSnapshotIndexes(const StepWithServerStates &section);
    void checkWatchTooEarly(const StepWithServerStates &start);
    /// Reports a mistake at step `at`, and turns off the rules that need `premises`. Does nothing
    /// if `at` is kNone, or if premise::kState or one of `premises` is already distrusted.
    void reportMistake(RuleId rule, std::size_t at, std::string text, unsigned premises);
    template <typename Test>
    [[nodiscard]] std::size_t firstStepWhere(const Test &test) const
    {
        const auto found = std::ranges::find_if(m_steps, test);
        return found == m_steps.end() ? RecordedStep::kNone
                                      : static_cast<std::size_t>(found - m_steps.begin());
    }
    template <typename Test>
    [[nodiscard]] bool hasStepWhere(const Test &test) const
    {
        return std::ranges::any_of(m_steps, test);
    }

    Evidence &m_evidence;
    const std::vector<RecordedStep> &m_steps;
    bool m_hasSnapshots = false;
    bool m_hasApplySteps = false;
    /// True once a server has taken its first snapshot without a change in its last log index. This
    /// shows that the program tells the recorder correctly at which index its log begins.
    bool m_isFirstIndexRight = false;
};

void SetupCheck::reportMistake(RuleId rule, std::size_t at, std::string text, unsigned premises)
{
    if (at == RecordedStep::kNone || !m_evidence.trustsPremises(premises | premise::kState))
        return;
    m_evidence.report(rule, at, std::move(text));
    m_evidence.distrustPremises(premises);
}

void SetupCheck::checkRecorderNotes()
{
    static constexpr std::array<std::pair<std::string_view, unsigned>, 8> kSubjects{
        {{"log", premise::kLog},
         {"entryTerm", premise::kLog},
         {"match", premise::kMatchIndex},
         {"timer", premise::kTimer},
         {"msg", premise::kVoteCalls | premise::kAppendCalls | premise::kSnapshotCalls
                     | premise::kVoteHandlers | premise::kAppendHandlers},
         {"apply", premise::kApplySteps},
         {"saved", premise::kSavedSnapshot},
         {"state", premise::kState}}};
    bool hasReplyNote = false;
    for (const RecorderSetupMistake &note : m_evidence.recording.setupMistakes) {
        m_evidence.report(RuleId::SetupRecorder, 0, note.text,
                          {.place = SourceCodeLocation{note.source, {}, {}}});
        hasReplyNote = hasReplyNote || note.untrustedPart == "reply";
        for (const auto &[untrustedPart, premises] : kSubjects)
            if (untrustedPart == note.untrustedPart)
                m_evidence.distrustPremises(premises);
    }
    if (m_evidence.recording.recorderGotReplyCopies && !hasReplyNote)
        reportMistake(
            RuleId::SetupReply,
            firstStepWhere([](const RecordedStep &step) { return step.kind == Kind::Handler; }),
            phrase("Recording",
                   "All replies are empty where Got records them, and filled in where they arrive"),
            0);
}

/// Turns off the rules that need a basic variable, such as votedFor or the log, if that variable
/// never occurs in the recording. Also reports missing `Apply` steps if the test complains about
/// the order of applied entries.
void SetupCheck::checkVariables()
{
    const auto need = [this](auto variable, unsigned premises) {
        if (!hasStepWhere([&](const RecordedStep &step) { return (step.*variable).has_value(); }))
            m_evidence.distrustPremises(premises);
    };
    need(&RecordedStep::term, premise::kState);
    need(&RecordedStep::role, premise::kState);
    need(&RecordedStep::vote, premise::kVotedFor);
    need(&RecordedStep::log, premise::kLog);
    need(&RecordedStep::commit, premise::kCommitIndex);
    need(&RecordedStep::applied, premise::kLastApplied);
    m_hasSnapshots = hasStepWhere([](const RecordedStep &step) { return step.snapshotIndex > 0; });
    m_hasApplySteps =
        hasStepWhere([](const RecordedStep &step) { return step.kind == Kind::Apply; });
    if (m_evidence.hasFailedAndPrinted("out of order") && !m_hasApplySteps)
        m_evidence.report(
            RuleId::SetupApply, m_steps.size() - 1,
            phrase("Recording",
                   "The test complains about the order on applyCh, which is not recorded"),
            {.place = SourceCodeLocation{}});
}

/// Looks for messages whose term or candidateId is not recorded. The rules that need these fields
/// have to skip such messages, so they are marked as only partly checked.
void SetupCheck::checkMessageTerms()
{
    using enum RuleId;
    using Step = const RecordedStep &;
    const auto need = [this](RequestKind kind, std::initializer_list<RuleId> rules) {
        const std::size_t at = firstStepWhere(
            [kind](Step step) { return step.request.kind == kind && !step.request.term; });
        if (at != RecordedStep::kNone)
            m_evidence.markRulesPartlyChecked(
                rules, phrase("Recording", "the term of %1").arg(m_steps[at].request.rpcName));
    };
    need(RequestKind::Vote,
         {RequestVote1, RequestVote2, OneVote, VoteCleared, VoteGranted, NewerTerm});
    need(RequestKind::Append,
         {AppendEntries1, NewerTerm, CandidateFollows, EntriesSent, NextIndexAdjusted,
          LeaderCommitSent, LeaderCommits, SlowBacktracking});
    need(RequestKind::Snapshot, {AppendEntries1, NewerTerm});
    if (hasStepWhere([this](Step step) {
            return step.kind == Kind::Return && step.reply && !step.reply->term
                   && step.callStep != RecordedStep::kNone
                   && m_steps[step.callStep].request.kind != RequestKind::Other;
        }))
        m_evidence.markRulesPartlyChecked({NewerTerm}, phrase("Recording", "the term of a reply"));
    if (hasStepWhere([](Step step) {
            return step.kind == Kind::Handler && step.request.kind == RequestKind::Vote
                   && !step.request.from;
        }))
        m_evidence.markRulesPartlyChecked(
            {RequestVote1, RequestVote2, OneVote, VoteCleared, VoteGranted}, "candidateId");
}

/// Looks for optional data that the recording lacks altogether, such as leaderCommit or `Apply`
/// steps. Marks the rules that need this data as only partly checked.
void SetupCheck::checkOptionalFields()
{
    using enum RuleId;
    using enum RequestKind;
    using Step = const RecordedStep &;
    // True if there are requests of `kind`, but the predicate `has` is false for all of them.
    const auto lack = [this](RequestKind kind, const auto &has) {
        const auto is = [kind](Step step) { return step.request.kind == kind; };
        return hasStepWhere(is) && !hasStepWhere([&](Step step) { return is(step) && has(step); });
    };
    const auto hasAnswer = [this](Step step) {
        return step.accepted() || (step.isAnswered && m_steps[step.returnStep].accepted());
    };
    const bool hasReplies = hasStepWhere([](Step step) { return step.reply.has_value(); });
    const bool hasLeaders = m_evidence.history.hasLeaders();
    if (lack(Append, [](Step step) { return step.request.hasPrevEntryAndEntryCount(); }))
        m_evidence.markRulesPartlyChecked(
            {AppendEntries2, AppendEntries3, AppendEntries5, MatchIndex, AppendAccepted,
             EntriesSent, NextIndexAdjusted, LeaderCommitSent, FollowerCommit, LeaderCommits,
             SlowBacktracking},
            hasStepWhere([](Step step) { return step.request.hasEntryCount; })
                ? std::string("prevLogIndex, prevLogTerm")
                : phrase("Recording", "the number of entries in AppendEntries"));
    if (lack(Append, [](Step step) { return step.request.commit; }))
        m_evidence.markRulesPartlyChecked({AppendEntries5, LeaderCommitSent, FollowerCommit},
                                          "leaderCommit");
    if (hasReplies && lack(Append, hasAnswer))
        m_evidence.markRulesPartlyChecked({AppendEntries3, AppendAccepted, EntriesSent,
                                           NextIndexAdjusted, LeaderCommitSent, FollowerCommit,
                                           LeaderCommits, SlowBacktracking},
                                          "success");
    if (lack(Vote, [](Step step) { return step.request.logEnd(); }))
        m_evidence.markRulesPartlyChecked({RequestVote2, VoteCleared, VoteGranted},
                                          "lastLogIndex, lastLogTerm");
    if (hasReplies && lack(Vote, hasAnswer))
        m_evidence.markRulesPartlyChecked({MajorityVotes, VotesCounted, VoteCleared, VoteGranted},
                                          "voteGranted");
    if (hasLeaders && !hasStepWhere([](Step step) { return !step.match.empty(); }))
        m_evidence.markRulesPartlyChecked({MatchIndex}, "Match");
    if (hasLeaders && !hasStepWhere([](Step step) { return !step.next.empty(); }))
        m_evidence.markRulesPartlyChecked({NextIndexRange}, "Next");
    if (hasStepWhere([](Step step) { return step.commit > 0; }) && !m_hasApplySteps)
        m_evidence.markRulesPartlyChecked({ApplyOrder}, "Apply");
    if (m_hasSnapshots
        && !hasStepWhere([](Step step) { return step.savedSnapshotFingerprint.has_value(); }))
        m_evidence.markRulesPartlyChecked({SnapshotSaved}, "Saved");
    if (!m_evidence.recording.hasElectionTimerResets)
        m_evidence.markRulesPartlyChecked({ElectionTimer}, "Timer");
}

void SetupCheck::checkEntries()
{
    const auto hasEntries = [](const RecordedStep &step) {
        return step.log && !step.log->entries.empty();
    };
    const auto startsWithEntry = [&](const RecordedStep &step) {
        // Look for the dummy entry that many programs keep at the start of their log. It has term
        // 0. An entry of a later term is taken to be real: it may have survived a restart in which
        // currentTerm was lost.
        return step.kind == Kind::Start && step.term == 0 && hasEntries(step) && step.log->from == 1
               && step.log->entries.front().term == Term{};
    };
    // A program should not pass its dummy entry to the recorder. But some programs count their
    // initial entry as entry 1, which is fine. So report the entry only if a RequestVote leaves it
    // out by sending lastLogIndex 0.
    if (!hasStepWhere(startsWithEntry) || hasStepWhere([](const RecordedStep &step) {
            return step.request.kind == RequestKind::Vote && step.request.hasLastOrPrevIndex
                   && step.request.lastIndex == 0;
        }))
        reportMistake(
            RuleId::SetupDummyEntry, firstStepWhere(startsWithEntry),
            phrase("Recording",
                   "A new server has an entry in term 0, so Log includes the dummy entry"),
            premise::kLog);
    if (!hasStepWhere(hasEntries) && !m_hasSnapshots && hasStepWhere([](const RecordedStep &step) {
            return step.kind == Kind::Call && step.request.kind == RequestKind::Append
                   && step.request.entryCount > 0;
        }))
        reportMistake(RuleId::SetupLog, 0,
                      phrase("Recording", "Entries are sent, but the recorded Log is always empty"),
                      premise::kLog);
    if (!hasStepWhere([&](const RecordedStep &step) {
            return hasEntries(step) && step.log->entries.back().term != Term{};
        }))
        reportMistake(RuleId::SetupEntryTerm, firstStepWhere([&](const RecordedStep &step) {
                          return step.isLockedSection() && hasEntries(step);
                      }),
                      phrase("Recording", "Every entry is recorded with term 0"), premise::kLog);
}

void SetupCheck::checkRequests(RequestKind kind, unsigned calls, unsigned handlers)
{
    std::vector<bool> hasStarted(m_evidence.recording.servers());
    for (const RecordedStep &step : m_steps)
        hasStarted[step.server] = hasStarted[step.server] || step.kind == Kind::Start;
    const auto is = [kind](Kind what) {
        return [=](const RecordedStep &step) {
            return step.kind == what && step.request.kind == kind;
        };
    };
    const std::size_t handler = firstStepWhere([&](const RecordedStep &step) {
        return is(Kind::Handler)(step)
               && hasStarted[static_cast<std::size_t>(step.request.from.value_or(0))];
    });
    if (handler != RecordedStep::kNone && !hasStepWhere(is(Kind::Call)))
        reportMistake(RuleId::SetupCall, handler,
                      phrase("Recording", "%1 is handled, but Call never records that it is sent")
                          .arg(m_steps[handler].request.rpcName),
                      calls);
    const auto isAnswered = [&](const RecordedStep &step) {
        return is(Kind::Call)(step) && hasStarted[step.to] && step.isAnswered;
    };
    if (const std::size_t call = firstStepWhere(isAnswered);
        !hasStepWhere(is(Kind::Handler)) && std::ranges::count_if(m_steps, isAnswered) > 1)
        reportMistake(
            RuleId::SetupHandler, call,
            phrase("Recording", "%1 is answered, but Got never records that it is handled")
                .arg(m_steps[call].request.rpcName),
            handlers);
}

/// Checks that the program gives the recorder correct indexes once it has a snapshot. Taking a
/// snapshot should change neither a server's last log index nor its commitIndex.
void SetupCheck::checkSnapshotIndexes(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const bool isOwn = step.kind == Kind::State && step.handlerStep == RecordedStep::kNone;
    const bool installs = step.kind == Kind::Handler && step.request.kind == RequestKind::Snapshot;
    const std::int64_t removed = before.lastIndex() - after.lastIndex();
    const bool grows = after.snapshotIndex > before.snapshotIndex;
    const Index last = before.log.lastIndex();
    const bool repeatsLast = removed == -1 && before.log.has(last) && before.log.at(last).command
                             && before.log.at(last) == after.log.at(last.next());
    const bool lacksFirst =
        !m_hasSnapshots
        && ((isOwn && removed > 0 && removed <= before.commit
             && (after.role == Role::Leader || after.commit > after.lastIndex()))
            || (installs && (removed > 0 || after.commit > after.lastIndex())));
    m_isFirstIndexRight =
        m_isFirstIndexRight || (isOwn && grows && before.snapshotIndex == 0 && removed == 0);
    if (lacksFirst)
        reportMistake(
            RuleId::SetupFirstIndex, at,
            phrase(
                "Recording",
                "The log of %1 shrinks at its front, as after a snapshot, but First is not given")
                .arg(serverName),
            premise::kLog);
    else if (grows
             && ((isOwn && after.snapshotIndex <= before.commit && (removed == 1 || repeatsLast)
                  && after.term == before.term)
                 || (installs && step.request.hasLastOrPrevIndex
                     && after.snapshotIndex == step.request.lastIndex - 1
                     && (!m_isFirstIndexRight || after.lastIndex() >= step.request.lastIndex))))
        reportMistake(RuleId::SetupFirstIndex, at,
                      phrase("Recording",
                             "The entries of %1 move by one index as it takes a snapshot, "
                             "so First is off by one")
                          .arg(serverName),
                      premise::kLog);
    if (grows && isOwn && after.commit < before.commit && after.commit < after.snapshotIndex)
        reportMistake(RuleId::SetupCommit, at,
                      phrase("Recording",
                             "commitIndex of %1 goes from %2 to %3 as it takes a snapshot, "
                             "so it counts from the snapshot")
                          .arg(serverName, integerText(before.commit), integerText(after.commit)),
                      premise::kCommitIndex | premise::kLastApplied);
}

/// Reports a server that restarts with an empty state, but seems to have its old state back in its
/// next locked section. Such a program starts recording before it has read its disk.
void SetupCheck::checkWatchTooEarly(const StepWithServerStates &start)
{
    if (start.before.term == 0 || start.after.term != 0 || start.after.lastIndex() > 0)
        return;
    std::size_t next = start.step.nextStepOfSameServer;
    while (next != RecordedStep::kNone && !m_steps[next].isLockedSection()
           && m_steps[next].kind != Kind::Start)
        next = m_steps[next].nextStepOfSameServer;
    if (next == RecordedStep::kNone || m_steps[next].kind == Kind::Start)
        return;
    const RecordedStep &step = m_steps[next];
    const std::int64_t entries = step.log ? static_cast<std::int64_t>(step.log->entries.size()) : 0;
    const bool restores = step.kind == Kind::Handler
                              ? entries > step.request.entryCount
                              : entries > 0 || step.snapshotIndex > 0
                                    || (step.callStep == RecordedStep::kNone
                                        && step.term > (step.role == Role::Candidate ? 1 : 0));
    if (restores)
        reportMistake(RuleId::SetupWatch, start.stepIndex,
                      phrase("Recording",
                             "%1 restarts with an empty state and has its old one in the "
                             "next section, so Watch comes before readPersist")
                          .arg(start.serverName),
                      premise::kRestarts);
}

void SetupCheck::checkSections()
{
    RecordedCluster cluster(m_evidence.recording.servers());
    for (std::size_t at = 0; at < m_steps.size(); ++at) {
        const RecordedStep &step = m_steps[at];
        if (step.kind != Kind::Start && !step.isLockedSection())
            continue;
        const RecordedServer before = cluster.at(step.server);
        cluster.applyStep(step);
        const StepWithServerStates judged{at, step, before, cluster.at(step.server),
                                          m_evidence.recording.names[step.server]};
        if (step.kind == Kind::Start)
            checkWatchTooEarly(judged);
        else
            checkSnapshotIndexes(judged);
    }
}

/// Detects a program that does not call the recorder's Killed() when it stops a server. The
/// recorder may then mistake a restart for a new cluster, and begin a new recording. Such a
/// recording is recognised by two signs: its test name ends in a hyphen and a number, as in
/// "TestPersist-2", and its first server starts as a follower in a term above 0.
void SetupCheck::checkKilledIsRecorded()
{
    const std::string &test = m_evidence.recording.test;
    const std::size_t stem = test.find_last_not_of("0123456789");
    const RecordedStep &step = m_steps.front();
    if (stem != std::string::npos && stem + 1 < test.size() && test[stem] == '-'
        && step.kind == Kind::Start && step.term > 0 && step.role == Role::Follower)
        reportMistake(
            RuleId::SetupKilled, 0,
            phrase(
                "Recording",
                "The recording begins in term %1: without Killed, each restart begins a new file")
                .arg(integerText(*step.term)),
            premise::kRestarts);
}

} // namespace

void checkSetup(Evidence &evidence)
{
    SetupCheck check(evidence);
    check.checkRecorderNotes();
    check.checkVariables();
    check.checkMessageTerms();
    check.checkOptionalFields();
    check.checkEntries();
    check.checkRequests(RequestKind::Vote, premise::kVoteCalls, premise::kVoteHandlers);
    check.checkRequests(RequestKind::Append, premise::kAppendCalls, premise::kAppendHandlers);
    check.checkRequests(RequestKind::Snapshot, premise::kSnapshotCalls, 0);
    check.checkSections();
    check.checkKilledIsRecorded();
}

} // namespace flotilla
