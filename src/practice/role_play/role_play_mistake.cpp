#include "practice/role_play/role_play_mistake.h"

#include "core/hash.h"
#include "explain/action_words.h"
#include "explain/message_words.h"
#include "explain/violation_words.h"
#include "formats/scenario/recording.h"
#include "practice/role_play/role_play_loss.h"
#include "session/player/staged_run.h"
#include "sim/exhaustive/breaking.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla::practice {

namespace {

struct MistakeText {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Role)
};

constexpr std::size_t kMostContinuationFaults = 4;
/// The maximum number of random sequences of faults that are tried for each sequence length.
constexpr std::uint64_t kContinuationTries = 150;
/// The time between two faults: two round trips at the longest default message delay.
constexpr Duration kContinuationFaultGap = Duration::millis(60);

/// The actions that imitate a wrong answer of S2, and a text that describes the mistake.
struct Mistake {
    QString words;
    std::vector<Action> actions;
    bool costsOnlyTime = false;
    /// The Raft rule to disable in a search for a run in which all servers make this mistake. If
    /// empty, there is no such search.
    std::optional<Rule> rule = {};
};

Match matchDecisionMessage(const RolePlayDecision &decision)
{
    Match match;
    match.ids = {decision.messageId};
    return match;
}

/// Returns `actions` with two additions: a first action that disables the Raft `rules` on S2, and a
/// last action that enables them again.
std::vector<Action> withRulesDisabled(std::initializer_list<Rule> rules,
                                      std::vector<Action> actions)
{
    act::Set off{{kStudentServer}, {}};
    act::Set on = off;
    for (const Rule rule : rules) {
        off.change.rulesOff.insert(rule);
        on.change.rulesOn.insert(rule);
    }
    actions.insert(actions.begin(), off);
    actions.emplace_back(on);
    return actions;
}

/// Returns actions that drop the request and inject `reply` in S2's name. S2's state is unchanged.
std::vector<Action> forgeReply(const RolePlayDecision &decision, MessageBody reply)
{
    const Message &request = *decision.message;
    return {act::Drop{matchDecisionMessage(decision)},
            act::Inject{{kStudentServer, request.from, request.term, std::move(reply)}}};
}

std::vector<Action> forgeSuccessReply(const RolePlayDecision &decision)
{
    const auto &request = std::get<AppendEntries>(decision.message->body);
    return forgeReply(
        decision, AppendEntriesReply{true, request.prevLogIndex.plus(request.entries.size()), {}});
}

Mistake voteMistake(const RolePlayDecision &decision, bool grants)
{
    if (!grants)
        return {MistakeText::tr("S2 does not give its vote."),
                forgeReply(decision, RequestVoteReply{false}), true};
    const QString words = MistakeText::tr("S2 gives its vote.");
    if (decision.verdict == Verdict::StaleTerm)
        return {words, forgeReply(decision, RequestVoteReply{true})};
    return {words,
            withRulesDisabled({Rule::OneVote, Rule::UpToDate},
                              {act::Deliver{matchDecisionMessage(decision)}}),
            false, decision.verdict == Verdict::AlreadyVoted ? Rule::OneVote : Rule::UpToDate};
}

Mistake replyMistake(const RolePlayDecision &decision, bool accepts)
{
    if (!accepts)
        return {MistakeText::tr("S2 does not accept the AppendEntries."),
                {act::Drop{matchDecisionMessage(decision)}},
                true};
    if (decision.verdict == Verdict::TermMismatch)
        return {
            MistakeText::tr("S2 accepts the AppendEntries without comparing prevLogTerm."),
            withRulesDisabled({Rule::PrevLogTerm}, {act::Deliver{matchDecisionMessage(decision)}}),
            false, Rule::PrevLogTerm};
    return {MistakeText::tr("S2 replies with success, although its log is not the sender's."),
            forgeSuccessReply(decision)};
}

Mistake deleteMistake(const RolePlayDecision &decision, std::uint32_t first)
{
    if (decision.answer != 0 && (first == 0 || first > decision.answer))
        return {MistakeText::tr("S2 keeps its conflicting entry %1, and replies with success.")
                    .arg(decision.answer),
                forgeSuccessReply(decision)};
    const Index prev = std::get<AppendEntries>(decision.message->body).prevLogIndex;
    return {MistakeText::tr("S2 deletes entries without a conflict: here, all after index %1.")
                .arg(prev.value),
            withRulesDisabled({Rule::KeepMatching}, {act::Deliver{matchDecisionMessage(decision)}}),
            false, Rule::KeepMatching};
}

Mistake commitMistake(const RolePlayDecision &decision, Index commit)
{
    const Message &message = *decision.message;
    if (commit.value < decision.answer)
        return {MistakeText::tr("S2 does not raise its commitIndex yet. Here the message is "
                                "dropped to show that."),
                {act::Drop{matchDecisionMessage(decision)}},
                true};
    std::vector<Action> actions{act::Deliver{matchDecisionMessage(decision)}};
    if (decision.kind == RolePlayDecision::DecisionKind::FollowerCommit) {
        actions.emplace_back(act::Inject{
            {message.from, kStudentServer, message.term, AppendEntries{{}, {}, {}, commit}}});
    } else { // Forge as many follower confirmations as S2 needs for a majority.
        const Status &status = decision.after.status;
        int missing = static_cast<int>(status.peers.size()) / 2;
        status.peers.forEach(
            [&](NodeId peer) { missing -= status.matchIndex[peer.value] >= commit ? 1 : 0; });
        status.peers.forEach([&](NodeId peer) {
            if (status.matchIndex[peer.value] < commit && missing-- > 0)
                actions.emplace_back(act::Inject{
                    {peer, kStudentServer, message.term, AppendEntriesReply{true, commit, {}}}});
        });
    }
    const bool countsOldTerm = decision.kind == RolePlayDecision::DecisionKind::LeaderCommit
                               && commit <= highestIndexOnMajority(decision.after.status);
    return {MistakeText::tr("S2 takes entry %1 for committed, and applies it.").arg(commit.value),
            withRulesDisabled({Rule::LastNewEntry, Rule::CurrentTermCommit}, std::move(actions)),
            false, countsOldTerm ? std::optional(Rule::CurrentTermCommit) : std::nullopt};
}

Mistake mistakeOf(const RolePlayDecision &decision, std::uint32_t answer)
{
    switch (decision.kind) {
    case RolePlayDecision::DecisionKind::Vote:
        return voteMistake(decision, answer != 0);
    case RolePlayDecision::DecisionKind::Reply:
        return replyMistake(decision, answer != 0);
    case RolePlayDecision::DecisionKind::FirstIndexToDelete:
        return deleteMistake(decision, answer);
    case RolePlayDecision::DecisionKind::FollowerCommit:
    case RolePlayDecision::DecisionKind::LeaderCommit:
        break;
    }
    return commitMistake(decision, Index{answer});
}

Action randomContinuationFault(const Engine &engine, std::uint64_t draw)
{
    const std::size_t count = engine.servers().size();
    const NodeId server = Names::serverId((draw >> 8) % count);
    const ServerView *leader = leaderAmong(engine.servers());
    if (draw % 8 < 3)
        return act::Timeout{server};
    if (draw % 8 < 5 && leader != nullptr)
        return act::Propose{leader->id, "put w " + std::to_string(1 + (draw >> 16) % 9)};
    if (draw % 8 == 5)
        return act::Heal{};
    if (draw % 8 == 6)
        return act::Isolate{server};
    const NodeId second = Names::serverId((draw >> 16) % count);
    std::vector<std::vector<NodeId>> groups(2);
    for (const ServerView &each : engine.servers())
        groups[each.id == server || each.id == second ? 0 : 1].push_back(each.id);
    return act::Partition{groups};
}

/// How a run continues after a mistake. The first fault is injected immediately, and the others at
/// intervals of kContinuationFaultGap.
struct Continuation {
    std::vector<Action> faults;
    std::optional<Violation> violation;
    Instant end;
};

Continuation playContinuation(const EngineCheckpoint &from, std::size_t length, std::uint64_t seed)
{
    PureEngine engine(from);
    (void)engine.start();
    Continuation continuation;
    for (std::size_t i = 0; i < std::max<std::size_t>(length, 1); ++i) {
        if (!engine.violations().empty())
            break;
        if (length > 0) {
            continuation.faults.push_back(randomContinuationFault(engine, hashOf(seed, length, i)));
            if (!engine.act(continuation.faults.back()))
                return {};
        }
        (void)engine.run(engine.now() + kContinuationFaultGap * (length > 0 ? 1 : 5));
    }
    continuation.end = engine.now();
    if (!engine.violations().empty())
        continuation.violation = engine.violations().front();
    return continuation;
}

/// Looks for a continuation that violates a safety property. Tries the one without faults first,
/// and then random ones with more and more faults. Returns the first that causes a violation, or
/// else the one without faults. If `isHarmless`, the random ones are skipped.
Continuation findViolatingContinuation(const EngineCheckpoint &from, bool isHarmless)
{
    Continuation calm = playContinuation(from, 0, 0);
    for (std::size_t length = 1;
         !calm.violation && !isHarmless && length <= kMostContinuationFaults; ++length)
        for (std::uint64_t seed = 0; seed < kContinuationTries; ++seed)
            if (Continuation continuation = playContinuation(from, length, seed);
                continuation.violation)
                return continuation;
    return calm;
}

/// Searches for a short run that violates safety when `rule` is disabled, and returns it as a
/// lesson script. Returns "" if the search finds no such run.
QString shortestViolationLesson(Rule rule, const QString &title)
{
    search::ViolationSearchQuery breaking;
    breaking.broken.insert(rule);
    search::Effort effort;
    // Search on this thread alone. In a browser, no worker thread can start while the main thread
    // is blocked by the search.
    effort.threads = 1;
    const search::BreakingAnswer answer = search::findBreakingRun(breaking, effort);
    if (answer.outcome != search::SearchOutcome::Found)
        return {};
    const search::StagedRun run = search::stage(answer.problem, answer.moves);
    return lessonOf(
        run, title,
        MistakeText::tr(
            "In the position of your decision, Flotilla found no harm. But a server "
            "cannot know whether its position is a harmless one.\n\nHere is a short run "
            "of three servers that always decide as you did."),
        MistakeText::tr("Your decision has led to this: %1.")
            .arg(QString::fromStdString(violatedWords(run.violations.front()))));
}

std::string sayCommandLine(const QString &text)
{
    return "say " + quoted(text.toStdString()) + "\n";
}

QString closingPageText(const Mistake &mistake, const Continuation &continuation)
{
    if (continuation.violation)
        return MistakeText::tr("Your decision has led to this: %1.")
                   .arg(QString::fromStdString(violatedWords(*continuation.violation)))
               + u' ' + QString::fromStdString(asSentence(violationWords(*continuation.violation)));
    if (mistake.costsOnlyTime)
        return MistakeText::tr("This mistake costs time, not safety. A server that always decided "
                               "like this would never help the cluster to make progress.");
    return MistakeText::tr("Flotilla tried %1 ways to continue with up to %2 faults, and none "
                           "violated a safety property. That proves nothing: a server cannot know "
                           "whether its position is one of the harmless ones.")
        .arg(kContinuationTries * kMostContinuationFaults)
        .arg(kMostContinuationFaults);
}

} // namespace

QString mistakeScenario(const RolePlayRun &run, const RolePlayDecision &decision,
                        std::uint32_t answer)
{
    PureEngine engine(run.setup);
    (void)engine.start();
    (void)replayTo(engine, run.actions, decision.place);
    std::string text = beginningOf(run.setup);
    RecordedLines lines;
    for (const RecordedAction &recorded : engine.recording())
        text += lines.done(recorded, engine.names());
    text += lines.passed(decision.place.at, decision.place.turnsFirst);

    const Mistake mistake = mistakeOf(decision, answer);
    const QString title = MistakeText::tr("Where your decision leads");
    text += "title " + quoted(title.toStdString()) + "\n";
    text += sayCommandLine(MistakeText::tr("This is the moment of your decision.") + u' '
                           + mistake.words);
    text += "look S2\nspeed 1/40\n";
    for (const Action &action : mistake.actions)
        if (engine.act(action))
            text += actionText(action, engine.names()) + "\n";

    const Continuation continuation =
        findViolatingContinuation(engine.checkpoint(), mistake.costsOnlyTime);
    if (!continuation.violation && mistake.rule)
        if (QString other = shortestViolationLesson(*mistake.rule, title); !other.isEmpty())
            return extendToEntryLoss(other);
    Instant at = engine.now();
    for (const Action &fault : continuation.faults) {
        const std::string line = actionText(fault, engine.names());
        if (at > engine.now())
            text += lines.passed(at, 0);
        text +=
            sayCommandLine(
                MistakeText::tr("Next step: %1.").arg(QString::fromStdString(actionWords(line))))
            + line + "\n";
        at = at + kContinuationFaultGap;
    }
    text += continuation.violation ? "run until violation within 1s\n"
                                   : lines.passed(continuation.end, 0);
    text += sayCommandLine(closingPageText(mistake, continuation));
    const QString scenario = QString::fromStdString(text);
    return continuation.violation ? extendToEntryLoss(scenario) : scenario;
}

} // namespace flotilla::practice
