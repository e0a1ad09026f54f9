#include "formats/scenario/parser.h"
#include "practice/answer.h"
#include "practice/question_scene.h"
#include "practice/quiz.h"
#include "practice/role_play/role_play_mistake.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QSet>
#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::practice;

namespace {

using DecisionKind = RolePlayDecision::DecisionKind;

std::uint32_t paperVote(const ServerView &own, const Message &message)
{
    const auto &request = std::get<RequestVote>(message.body);
    const bool isFree = message.term > own.status.currentTerm
                        || own.status.votedFor.value_or(message.from) == message.from;
    return message.term >= own.status.currentTerm && isFree
                   && std::pair(request.lastLogTerm, request.lastLogIndex)
                          >= std::pair(own.log.lastTerm(), own.log.lastIndex())
               ? 1
               : 0;
}

std::uint32_t paperLeaderCommit(const ServerView &own, const Message &message)
{
    auto match = own.status.matchIndex;
    match[message.from.value] = std::get<AppendEntriesReply>(message.body).matchIndex;
    Index at = own.log.lastIndex();
    const auto has = [&at](Index stored) { return stored >= at; };
    while (at > own.status.commitIndex
           && (std::count_if(match.begin(), match.end(), has) < 2
               || own.log.termAt(at) != own.status.currentTerm))
        at = at.previous();
    return at.value;
}

/// Returns what Figure 2 says, from nothing but the question's picture and message.
std::uint32_t paperAnswer(DecisionKind kind, const ClusterView &view)
{
    const ServerView &own = *view.server(kStudentServer);
    const Message &message = *view.inFlight.at(0).message;
    if (kind == DecisionKind::Vote)
        return paperVote(own, message);
    if (kind == DecisionKind::LeaderCommit)
        return paperLeaderCommit(own, message);
    const auto &request = std::get<AppendEntries>(message.body);
    if (kind == DecisionKind::Reply)
        return message.term >= own.status.currentTerm && request.prevLogIndex <= own.log.lastIndex()
                       && own.log.termAt(request.prevLogIndex) == request.prevLogTerm
                   ? 1
                   : 0;
    Index at = request.prevLogIndex;
    for (const Entry &entry : request.entries) {
        at = at.next();
        if (kind == DecisionKind::FirstIndexToDelete && own.log.has(at)
            && own.log.termAt(at) != entry.term)
            return at.value;
    }
    return kind == DecisionKind::FirstIndexToDelete
               ? 0
               : std::max(own.status.commitIndex, std::min(at, request.leaderCommit)).value;
}

/// Returns the answer of a student who is too generous, or too cautious if there is no such one.
std::uint32_t wrongAnswer(const RolePlayDecision &decision)
{
    if (decision.kind == DecisionKind::Vote || decision.kind == DecisionKind::Reply)
        return 1 - decision.answer;
    if (decision.kind == DecisionKind::FirstIndexToDelete)
        return decision.answer == 0 ? decision.before.log.lastIndex().value : 0;
    return decision.answer < decision.after.log.lastIndex().value ? decision.answer + 1
                                                                  : decision.answer - 1;
}

int roleSeeds(int usual)
{
    return std::max(usual, qEnvironmentVariableIntValue("FLOTILLA_SEEDS"));
}

} // namespace

/// "You are S2": the decisions, their verdicts, and where mistakes lead.
class TestRole : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachDecisionFollowsFromWhatIsShown()
    {
        for (std::uint64_t seed = 1; seed <= static_cast<std::uint64_t>(roleSeeds(4)); ++seed) {
            const RolePlayRun run = makeRolePlayRun(seed);
            const auto quiz = makeRolePlayQuiz(seed);
            QVERIFY(quiz->size() >= 8);
            QSet<int> duties;
            for (std::size_t i = 0; i < quiz->size(); ++i) {
                const RolePlayDecision &decision = run.decisions[i];
                const Question question = quiz->selectQuestion(i);
                duties << static_cast<int>(decision.kind);
                QCOMPARE(decision.answer, paperAnswer(decision.kind, question.view));
                QVERIFY(isComplete(question, question.right));
                QVERIFY(quiz->judge(question, question.right).isRight);
                Answer other = question.right;
                const std::vector<unsigned> picks = possiblePicks(question, 0);
                QVERIFY(pick(question, other, 0,
                             other.parts[0] == Picks{0} || question.parts[0].allowsMultiplePicks()
                                 ? picks.back()
                                 : picks.front()));
                QVERIFY(!quiz->judge(question, other).isRight);
            }
            QCOMPARE(duties.size(), 5);
        }
    }

    void anEntryThatIsCommittedOnAMinorityIsSeenToVanish()
    {
        int seen = 0;
        for (std::uint64_t seed = 1; seed <= static_cast<std::uint64_t>(roleSeeds(4)); ++seed) {
            const RolePlayRun run = makeRolePlayRun(seed);
            for (const RolePlayDecision &decision : run.decisions) {
                const test::scene::State asked(run.timeline.at(decision.moment));
                const int index = static_cast<int>(decision.answer) + 1;
                const int term = asked[kStudentServer.value].at(index);
                if (decision.kind != DecisionKind::LeaderCommit || term == 0
                    || asked.isMajority(asked.holders(index, term)))
                    continue;
                const test::scene::Reading mistake(
                    mistakeScenario(run, decision, decision.answer + 1));
                QCOMPARE(mistake.trouble, QString());
                QVERIFY(mistake.pages.back().text.contains(u"although S2 has applied it"));
                QCOMPARE(test::scene::State(mistake.pages.back().view).holders(index, term), 0);
                ++seen;
            }
        }
        qInfo("%d such mistakes", seen);
        QVERIFY(seen > 0);
    }

    void mistakesAreAskedAgainInOtherRuns()
    {
        const auto round = makeRolePlayQuiz(1);
        const auto again = round->makeReviewRound({2});
        const Question missed = round->selectQuestion(2);
        QCOMPARE(again->size(), std::size_t{2});
        for (std::size_t place = 0; place < again->size(); ++place) {
            const Question fresh = again->selectQuestion(place);
            QCOMPARE(fresh.pitfallId, missed.pitfallId);
            QVERIFY(fresh.view.now != missed.view.now && again->judge(fresh, fresh.right).isRight);
        }
    }

    /// A last page that names a violation belongs to a run that has one, and the other way round.
    void aMistakeEndsAsItsLastPageSays()
    {
        int mistakes = 0;
        int violations = 0;
        int losses = 0;
        int undecided = 0;
        for (std::uint64_t seed = 1; seed <= static_cast<std::uint64_t>(roleSeeds(2)); ++seed) {
            const RolePlayRun run = makeRolePlayRun(seed);
            for (const RolePlayDecision &decision : run.decisions) {
                const QString text = mistakeScenario(run, decision, wrongAnswer(decision));
                const auto script = parseScript(QStringLiteral("mistake"), text.toUtf8());
                QVERIFY2(script, script ? "" : script.error().message.c_str());
                PureEngine engine(script->setup);
                QVERIFY(engine.start());
                const bool isClaimed = text.contains(u"Your decision has led to this");
                EngineBackend backend(engine);
                Runner reader(*script, backend, 1);
                std::uint64_t events = kAllEvents;
                while (!reader.ending())
                    QVERIFY(reader.advance(backend, Instant::never(), events));
                QCOMPARE(reader.lesson()->state()->trouble, QString());
                QCOMPARE(!engine.violations().empty(), isClaimed);
                ++mistakes;
                violations += isClaimed ? 1 : 0;
                losses += text.contains(u"is deleted from every log") ? 1 : 0;
                undecided += text.contains(u"That proves nothing") ? 1 : 0;
            }
        }
        qInfo("%d mistakes: %d violate a property, %d lose an entry, %d stay undecided", mistakes,
              violations, losses, undecided);
        QVERIFY(violations * 4 >= mistakes);
    }
};

QTEST_GUILESS_MAIN(TestRole)
#include "tst_role.moc"
