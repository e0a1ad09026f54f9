#include "own_raft/setup_check.h"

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

    void checkNotes();
    void checkVariables();
    void checkTerms();
    void checkOptional();
    void checkEntries();
    void checkRequests(RequestKind kind, unsigned calls, unsigned gots);
    void checkSections();
    void checkBegin();

private:
    using Kind = RecordedStep::Kind;

    void checkSnapshot(const JudgedStep &section);
    void checkRestart(const JudgedStep &make);
    /// Reports it, unless the mistake is known already.
    void mistake(RuleId rule, std::size_t at, std::string text, unsigned premises);
    template <typename Test>
    [[nodiscard]] std::size_t first(const Test &test) const
    {
        const auto found = std::ranges::find_if(m_steps, test);
        return found == m_steps.end() ? RecordedStep::kNone
                                      : static_cast<std::size_t>(found - m_steps.begin());
    }
    template <typename Test>
    [[nodiscard]] bool any(const Test &test) const
    {
        return std::ranges::any_of(m_steps, test);
    }

    Evidence &m_evidence;
    const std::vector<RecordedStep> &m_steps;
    bool m_hasSnapshots = false;
    bool m_hasApplies = false;
    bool m_isFirstRight = false; ///< a server's first snapshot has left its entries in place
};

void SetupCheck::mistake(RuleId rule, std::size_t at, std::string text, unsigned premises)
{
    if (at == RecordedStep::kNone || !m_evidence.trusts(premises | premise::kState))
        return;
    m_evidence.report(rule, at, std::move(text));
    m_evidence.distrust(premises);
}

void SetupCheck::checkNotes()
{
    static constexpr std::array<std::pair<std::string_view, unsigned>, 8> kSubjects{
        {{"log", premise::kLog},
         {"entryTerm", premise::kLog},
         {"match", premise::kMatch},
         {"timer", premise::kTimer},
         {"msg", premise::kVoteCalls | premise::kAppendCalls | premise::kSnapshotCalls
                     | premise::kVoteGots | premise::kAppendGots},
         {"apply", premise::kApplies},
         {"saved", premise::kSaved},
         {"state", premise::kState}}};
    bool hasReplyNote = false;
    for (const SetupNote &note : m_evidence.recording.setupNotes) {
        m_evidence.report(RuleId::SetupRecorder, 0, note.text,
                          {.place = SourceCodeLocation{note.source, {}, {}}});
        hasReplyNote = hasReplyNote || note.what == "reply";
        for (const auto &[what, premises] : kSubjects)
            if (what == note.what)
                m_evidence.distrust(premises);
    }
    if (m_evidence.recording.hasCopiedReplies && !hasReplyNote)
        mistake(
            RuleId::SetupReply,
            first([](const RecordedStep &step) { return step.kind == Kind::Got; }),
            phrase("Recording",
                   "All replies are empty where Got records them, and filled in where they arrive"),
            0);
}

/// A variable that the recording never has is unknown.
void SetupCheck::checkVariables()
{
    const auto need = [this](auto variable, unsigned premises) {
        if (!any([&](const RecordedStep &step) { return (step.*variable).has_value(); }))
            m_evidence.distrust(premises);
    };
    need(&RecordedStep::term, premise::kState);
    need(&RecordedStep::role, premise::kState);
    need(&RecordedStep::vote, premise::kVote);
    need(&RecordedStep::log, premise::kLog);
    need(&RecordedStep::commit, premise::kCommit);
    need(&RecordedStep::applied, premise::kApplied);
    m_hasSnapshots = any([](const RecordedStep &step) { return step.snapshot > 0; });
    m_hasApplies = any([](const RecordedStep &step) { return step.kind == Kind::Apply; });
    if (m_evidence.hasPrinted("out of order") && !m_hasApplies)
        m_evidence.report(
            RuleId::SetupApply, m_steps.size() - 1,
            phrase("Recording",
                   "The test complains about the order on applyCh, which is not recorded"),
            {.place = SourceCodeLocation{}});
}

/// Names the rules that pass over a message because its term or its sender is not recorded.
void SetupCheck::checkTerms()
{
    using enum RuleId;
    using Step = const RecordedStep &;
    const auto need = [this](RequestKind kind, std::initializer_list<RuleId> rules) {
        const std::size_t at =
            first([kind](Step step) { return step.request.kind == kind && !step.request.term; });
        if (at != RecordedStep::kNone)
            m_evidence.skip(rules,
                            phrase("Recording", "the term of %1").arg(m_steps[at].request.type));
    };
    need(RequestKind::Vote,
         {RequestVote1, RequestVote2, OneVote, VoteCleared, VoteGranted, NewerTerm});
    need(RequestKind::Append, {AppendEntries1, NewerTerm, CandidateFollows, EntriesSent, NextIndex,
                               LeaderCommitSent, LeaderCommits, SlowBacktracking});
    need(RequestKind::Snapshot, {AppendEntries1, NewerTerm});
    if (any([this](Step step) {
            return step.kind == Kind::Back && step.reply && !step.reply->term
                   && step.callStep != RecordedStep::kNone
                   && m_steps[step.callStep].request.kind != RequestKind::Other;
        }))
        m_evidence.skip({NewerTerm}, phrase("Recording", "the term of a reply"));
    if (any([](Step step) {
            return step.kind == Kind::Got && step.request.kind == RequestKind::Vote
                   && !step.request.from;
        }))
        m_evidence.skip({RequestVote1, RequestVote2, OneVote, VoteCleared, VoteGranted},
                        "candidateId");
}

/// Names the rules that have had an occasion, and lack a field or an optional line for it.
void SetupCheck::checkOptional()
{
    using enum RuleId;
    using enum RequestKind;
    using Step = const RecordedStep &;
    // True if there are such requests, and none of them has what the test looks for.
    const auto lack = [this](RequestKind kind, const auto &has) {
        const auto is = [kind](Step step) { return step.request.kind == kind; };
        return any(is) && !any([&](Step step) { return is(step) && has(step); });
    };
    const auto hasAnswer = [this](Step step) {
        return step.yes() || (step.isAnswered && m_steps[step.backStep].yes());
    };
    const bool hasReplies = any([](Step step) { return step.reply.has_value(); });
    const bool hasLeaders = m_evidence.history.hasLeaders();
    if (lack(Append, [](Step step) { return step.request.isPlaced(); }))
        m_evidence.skip({AppendEntries2, AppendEntries3, AppendEntries5, MatchIndex, AppendAccepted,
                         EntriesSent, NextIndex, LeaderCommitSent, FollowerCommit, LeaderCommits,
                         SlowBacktracking},
                        any([](Step step) { return step.request.hasCount; })
                            ? std::string("prevLogIndex, prevLogTerm")
                            : phrase("Recording", "the number of entries in AppendEntries"));
    if (lack(Append, [](Step step) { return step.request.commit; }))
        m_evidence.skip({AppendEntries5, LeaderCommitSent, FollowerCommit}, "leaderCommit");
    if (hasReplies && lack(Append, hasAnswer))
        m_evidence.skip({AppendEntries3, AppendAccepted, EntriesSent, NextIndex, LeaderCommitSent,
                         FollowerCommit, LeaderCommits, SlowBacktracking},
                        "success");
    if (lack(Vote, [](Step step) { return step.request.logEnd(); }))
        m_evidence.skip({RequestVote2, VoteCleared, VoteGranted}, "lastLogIndex, lastLogTerm");
    if (hasReplies && lack(Vote, hasAnswer))
        m_evidence.skip({MajorityVotes, VotesCounted, VoteCleared, VoteGranted}, "voteGranted");
    if (hasLeaders && !any([](Step step) { return !step.match.empty(); }))
        m_evidence.skip({MatchIndex}, "Match");
    if (hasLeaders && !any([](Step step) { return !step.next.empty(); }))
        m_evidence.skip({NextIndexRange}, "Next");
    if (any([](Step step) { return step.commit > 0; }) && !m_hasApplies)
        m_evidence.skip({ApplyOrder}, "Apply");
    if (m_hasSnapshots && !any([](Step step) { return step.saved.has_value(); }))
        m_evidence.skip({SnapshotSaved}, "Saved");
    if (!m_evidence.recording.hasTimers)
        m_evidence.skip({ElectionTimer}, "Timer");
}

void SetupCheck::checkEntries()
{
    const auto hasEntries = [](const RecordedStep &step) {
        return step.log && !step.log->entries.empty();
    };
    const auto startsWithEntry = [&](const RecordedStep &step) {
        // An entry of a later term is one that has outlived currentTerm in a restart.
        return step.kind == Kind::Make && step.term == 0 && hasEntries(step) && step.log->from == 1
               && step.log->entries.front().term == Term{};
    };
    // Some programs do count an entry that all servers start with.
    if (!any(startsWithEntry) || any([](const RecordedStep &step) {
            return step.request.kind == RequestKind::Vote && step.request.hasIndex
                   && step.request.lastIndex == 0;
        }))
        mistake(RuleId::SetupDummy, first(startsWithEntry),
                phrase("Recording",
                       "A new server has an entry in term 0, so Log includes the dummy entry"),
                premise::kLog);
    if (!any(hasEntries) && !m_hasSnapshots && any([](const RecordedStep &step) {
            return step.kind == Kind::Call && step.request.kind == RequestKind::Append
                   && step.request.count > 0;
        }))
        mistake(RuleId::SetupLog, 0,
                phrase("Recording", "Entries are sent, but the recorded Log is always empty"),
                premise::kLog);
    if (!any([&](const RecordedStep &step) {
            return hasEntries(step) && step.log->entries.back().term != Term{};
        }))
        mistake(RuleId::SetupEntryTerm, first([&](const RecordedStep &step) {
                    return step.isSection() && hasEntries(step);
                }),
                phrase("Recording", "Every entry is recorded with term 0"), premise::kLog);
}

void SetupCheck::checkRequests(RequestKind kind, unsigned calls, unsigned gots)
{
    std::vector<bool> isMade(m_evidence.recording.servers());
    for (const RecordedStep &step : m_steps)
        isMade[step.server] = isMade[step.server] || step.kind == Kind::Make;
    const auto is = [kind](Kind what) {
        return [=](const RecordedStep &step) {
            return step.kind == what && step.request.kind == kind;
        };
    };
    const std::size_t got = first([&](const RecordedStep &step) {
        return is(Kind::Got)(step)
               && isMade[static_cast<std::size_t>(step.request.from.value_or(0))];
    });
    if (got != RecordedStep::kNone && !any(is(Kind::Call)))
        mistake(RuleId::SetupCall, got,
                phrase("Recording", "%1 is handled, but Call never records that it is sent")
                    .arg(m_steps[got].request.type),
                calls);
    const auto isAnswered = [&](const RecordedStep &step) {
        return is(Kind::Call)(step) && isMade[step.to] && step.isAnswered;
    };
    if (const std::size_t call = first(isAnswered);
        !any(is(Kind::Got)) && std::ranges::count_if(m_steps, isAnswered) > 1)
        mistake(RuleId::SetupGot, call,
                phrase("Recording", "%1 is answered, but Got never records that it is handled")
                    .arg(m_steps[call].request.type),
                gots);
}

/// A server's own snapshot changes neither the end of its log nor commitIndex.
void SetupCheck::checkSnapshot(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const bool isOwn = step.kind == Kind::State && step.gotStep == RecordedStep::kNone;
    const bool installs = step.kind == Kind::Got && step.request.kind == RequestKind::Snapshot;
    const std::int64_t removed = before.lastIndex() - after.lastIndex();
    const bool grows = after.snapshot > before.snapshot;
    const Index last = before.log.lastIndex();
    const bool repeatsLast = removed == -1 && before.log.has(last) && before.log.at(last).command
                             && before.log.at(last) == after.log.at(last.next());
    const bool lacksFirst =
        !m_hasSnapshots
        && ((isOwn && removed > 0 && removed <= before.commit
             && (after.role == Role::Leader || after.commit > after.lastIndex()))
            || (installs && (removed > 0 || after.commit > after.lastIndex())));
    m_isFirstRight = m_isFirstRight || (isOwn && grows && before.snapshot == 0 && removed == 0);
    if (lacksFirst)
        mistake(
            RuleId::SetupFirst, at,
            phrase(
                "Recording",
                "The log of %1 shrinks at its front, as after a snapshot, but First is not given")
                .arg(who),
            premise::kLog);
    else if (grows
             && ((isOwn && after.snapshot <= before.commit && (removed == 1 || repeatsLast)
                  && after.term == before.term)
                 || (installs && step.request.hasIndex
                     && after.snapshot == step.request.lastIndex - 1
                     && (!m_isFirstRight || after.lastIndex() >= step.request.lastIndex))))
        mistake(RuleId::SetupFirst, at,
                phrase("Recording", "The entries of %1 move by one index as it takes a snapshot, "
                                    "so First is off by one")
                    .arg(who),
                premise::kLog);
    if (grows && isOwn && after.commit < before.commit && after.commit < after.snapshot)
        mistake(RuleId::SetupCommit, at,
                phrase("Recording", "commitIndex of %1 goes from %2 to %3 as it takes a snapshot, "
                                    "so it counts from the snapshot")
                    .arg(who, ruleText(before.commit), ruleText(after.commit)),
                premise::kCommit | premise::kApplied);
}

/// A server that restarts with nothing, and has its state back in the next section.
void SetupCheck::checkRestart(const JudgedStep &make)
{
    if (make.before.term == 0 || make.after.term != 0 || make.after.lastIndex() > 0)
        return;
    std::size_t next = make.step.nextOwn;
    while (next != RecordedStep::kNone && !m_steps[next].isSection()
           && m_steps[next].kind != Kind::Make)
        next = m_steps[next].nextOwn;
    if (next == RecordedStep::kNone || m_steps[next].kind == Kind::Make)
        return;
    const RecordedStep &step = m_steps[next];
    const std::int64_t entries = step.log ? static_cast<std::int64_t>(step.log->entries.size()) : 0;
    const bool restores = step.kind == Kind::Got
                              ? entries > step.request.count
                              : entries > 0 || step.snapshot > 0
                                    || (step.callStep == RecordedStep::kNone
                                        && step.term > (step.role == Role::Candidate ? 1 : 0));
    if (restores)
        mistake(RuleId::SetupWatch, make.at,
                phrase("Recording", "%1 restarts with an empty state and has its old one in the "
                                    "next section, so Watch comes before readPersist")
                    .arg(make.who),
                premise::kRestarts);
}

void SetupCheck::checkSections()
{
    RecordedCluster cluster(m_evidence.recording.servers());
    for (std::size_t at = 0; at < m_steps.size(); ++at) {
        const RecordedStep &step = m_steps[at];
        if (step.kind != Kind::Make && !step.isSection())
            continue;
        const RecordedServer before = cluster.at(step.server);
        cluster.take(step);
        const JudgedStep judged{at, step, before, cluster.at(step.server),
                                m_evidence.recording.names[step.server]};
        if (step.kind == Kind::Make)
            checkRestart(judged);
        else
            checkSnapshot(judged);
    }
}

/// Without Killed, a recorder takes a restart for another cluster, and adds a number to its name.
void SetupCheck::checkBegin()
{
    const std::string &test = m_evidence.recording.test;
    const std::size_t stem = test.find_last_not_of("0123456789");
    const RecordedStep &step = m_steps.front();
    if (stem != std::string::npos && stem + 1 < test.size() && test[stem] == '-'
        && step.kind == Kind::Make && step.term > 0 && step.role == Role::Follower)
        mistake(
            RuleId::SetupKilled, 0,
            phrase(
                "Recording",
                "The recording begins in term %1: without Killed, each restart begins a new file")
                .arg(ruleText(*step.term)),
            premise::kRestarts);
}

} // namespace

void checkSetup(Evidence &evidence)
{
    SetupCheck check(evidence);
    check.checkNotes();
    check.checkVariables();
    check.checkTerms();
    check.checkOptional();
    check.checkEntries();
    check.checkRequests(RequestKind::Vote, premise::kVoteCalls, premise::kVoteGots);
    check.checkRequests(RequestKind::Append, premise::kAppendCalls, premise::kAppendGots);
    check.checkRequests(RequestKind::Snapshot, premise::kSnapshotCalls, 0);
    check.checkSections();
    check.checkBegin();
}

} // namespace flotilla
