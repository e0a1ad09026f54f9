#include "explain/why/why_not.h"

#include "core/hash.h"
#include "session/advice_trial.h"
#include "session/session_checkpoint.h"
#include "sim/checkpoint.h"
#include "sim/recorded.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// Draws random values from a seed.
struct Dice {
    std::uint64_t seed = 0;
    std::uint64_t draws = 0;

    std::uint64_t below(std::uint64_t end) { return hashOf(seed, ++draws, 1) % end; }
    bool oneIn(std::uint64_t count) { return below(count) == 0; }
};

void applyRandomFault(Engine &engine, Dice &dice)
{
    const std::size_t servers = engine.servers().size();
    const NodeId one = Names::serverId(dice.below(servers));
    const NodeId other = Names::serverId((one.value + 1 + dice.below(servers - 1)) % servers);
    const ServerView *leader = leaderAmong(engine.servers());
    const Duration save = Duration::millis(std::array{5, 60, 400}.at(dice.below(3)));
    std::vector<NodeId> fewer = engine.names().serverIds();
    std::erase(fewer, one);
    const std::vector<std::vector<Action>> faults{
        {act::Crash{one}},
        {act::Crash{one}},
        {act::Pause{one}},
        {act::Isolate{one}},
        {act::SetLink{one, other, false, dice.oneIn(2)}},
        {act::SetLink{C1, one, false, false}},
        {act::NetLink{one, other, {.loss = 1}, false}},
        {act::Net{dice.oneIn(2), {.loss = 0.3}}},
        {act::Disk{{one}, {.delay = std::pair(save, save), .blocking = dice.oneIn(2)}}},
        {act::Crash{one}, act::Damage{one}},
        {act::Reconfig{leader != nullptr ? leader->id : one, fewer, {}}},
        {act::Learner{act::Learner::How::Add, Names::serverId(servers - 1)}}};
    for (const Action &action : faults[dice.below(faults.size())])
        (void)engine.act(action); // An impossible fault is left out.
}

/// Returns a cluster with random options, after up to four random faults.
std::unique_ptr<Recorded> hurt(std::uint64_t seed)
{
    Dice dice{seed};
    RunSetup setup = clusterOf(3 + dice.below(3), 1);
    setup.seed = seed;
    RaftOptions &options = setup.options;
    options.preVote = dice.oneIn(2);
    options.checkQuorum = dice.oneIn(2);
    options.pipeline = dice.oneIn(3);
    options.noop = !dice.oneIn(6);
    options.compactAfter = dice.oneIn(4) ? 2 : 0;
    options.membership = dice.oneIn(2) ? Membership::Joint : Membership::Single;
    for (ServerSetup &server : setup.servers)
        server.options = options;
    auto run = std::make_unique<Recorded>(setup);
    Engine &engine = *run;
    if (dice.oneIn(4))
        perform(engine, act::CreateServer{"Oslo", {}});
    runFor(engine, Duration::millis(700));
    perform(engine, act::Submit{C1, "Pay 17 euros", {}});
    runFor(engine, Duration::millis(700));
    for (std::uint64_t faults = 1 + dice.below(4); faults > 0; --faults) {
        applyRandomFault(engine, dice);
        if (const ServerView *leader = leaderAmong(engine.servers()))
            (void)engine.act(act::Propose{leader->id, "stray " + std::to_string(faults)});
        if (dice.oneIn(2))
            runFor(engine, Duration::millis(400));
    }
    perform(engine, act::Submit{C1, "Pay 71 euros", {}});
    runFor(engine, Duration::millis(15));
    return run;
}

/// Asks as the window does, whose view also knows what was committed earlier.
WhyNot whyNotAtEnd(const PureEngine &engine, const WhyNotSubject &subject)
{
    return whyNot(engine.timeline().at(engine.now()), engine.names(), subject, engine.options());
}

std::optional<Advice> adviceFor(const PureEngine &engine, const WhyNotSubject &subject)
{
    const WhyNot told = whyNotAtEnd(engine, subject);
    auto state = std::make_shared<BackendCheckpoint>();
    state->engine = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
    return told.goal ? findAdvice({state}, *told.goal) : std::nullopt;
}

std::string linesOf(const std::optional<Advice> &advice, const Names &names)
{
    std::string lines = advice ? "" : "none";
    for (const Action &action : advice ? advice->actions : Candidate())
        lines += (lines.empty() ? "" : "; ") + actionText(action, names);
    return lines;
}

/// States each goal a second time, from the servers alone. `before` has the servers before the last
/// event, since a server can commit an entry and compact it in one event.
bool isReached(const AdviceGoal &wanted, const Engine &engine,
               const std::vector<ServerView> &before)
{
    const ServerView *leader =
        connectedLeaderAmong(engine.servers(), engine.links(), engine.options());
    return std::visit(
        Overload{
            [&](const goal::Commit &commit) {
                return std::ranges::any_of(engine.servers(), [&](const ServerView &server) {
                    const Log &log = server.log.isForgotten(commit.index)
                                         ? before[server.id.value].log
                                         : server.log;
                    return server.status.commitIndex >= commit.index
                           && log.termAt(commit.index) == commit.term;
                });
            },
            [&](const goal::Lead &lead) { return leader != nullptr && leader->id == lead.server; },
            [&](const goal::CatchUp &catchUp) {
                const ServerView &server = engine.server(catchUp.server);
                return leader != nullptr && server.up && !server.paused
                       && server.log.lastIndex() == leader->log.lastIndex()
                       && server.log.lastTerm() == leader->log.lastTerm();
            },
            [&](const goal::Reply &reply) {
                return engine.clients()[0].status.answered >= reply.op;
            },
        },
        wanted);
}

/// Returns the time until the goal of `advice` is reached, without its action number `but`.
std::optional<Duration> timeToGoal(const PureEngine &from, const Advice &advice,
                                   std::size_t but = ~std::size_t{0})
{
    PureEngine engine(from.checkpoint());
    mustWork(engine.start());
    for (std::size_t i = 0; i < advice.actions.size(); ++i)
        if (i != but && !engine.act(advice.actions[i]))
            return std::nullopt;
    for (auto before = from.servers(); !isReached(advice.goal, engine, before);) {
        before = engine.servers();
        const auto went = engine.step(from.now() + Duration::seconds(10));
        mustWork(went);
        if (!*went)
            return std::nullopt;
    }
    return engine.now() - from.now();
}

bool says(const WhyNot &told, const std::string &words)
{
    return std::any_of(told.missing.begin(), told.missing.end(), [&](const Missing &missing) {
        return missing.text.find(words) != std::string::npos;
    });
}

} // namespace

/// What is missing, and that the acts it names are enough and none too many.
class TestWhyNot : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyOfferWorksAndHasNoNeedlessAction();
    void offersATransferIfPreVoteDefeatsATimeout();
    void doesNotAdviseWaitingForALossToBringAnElection();
    void doesNotAdviseWaitingForAnOutageWithoutEnd();
    void letsAServerCatchUpFirst();
    void rebuildsADamagedServer();
    void sparesAServerThatIsBeingRemoved();
    void saysWhoIsMissing();
    void saysThatAllMessagesAreLost();
    void blamesNoServerForADroppedCommand();
    void saysThatCountingIsNotEnough();
    void saysWhichConfirmationsAreMissing();
    void saysWhatCanNeverBe();
};

/// FLOTILLA_SEQUENCES sets the number of seeds.
void TestWhyNot::everyOfferWorksAndHasNoNeedlessAction()
{
    const int seeds = std::max(150, qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES"));
    int questions = 0;
    int offers = 0;
    int preparations = 0;
    for (int seed = 1; seed <= seeds; ++seed) {
        const auto run = hurt(static_cast<std::uint64_t>(seed));
        const ServerView &server =
            run->servers()[static_cast<std::size_t>(seed) % run->servers().size()];
        for (const WhyNotSubject &subject : std::initializer_list<WhyNotSubject>{
                 why::Unelected{server.id}, why::Uncommitted{server.id, server.log.lastIndex()},
                 why::Waiting{C1}}) {
            if (!whyNotAtEnd(*run, subject).goal)
                continue;
            ++questions;
            const std::optional<Advice> advice = adviceFor(*run, subject);
            if (!advice)
                continue;
            ++offers;
            preparations += std::holds_alternative<goal::CatchUp>(advice->goal) ? 1 : 0;
            const std::string where =
                "seed " + std::to_string(seed) + ": " + linesOf(advice, run->names());
            QVERIFY2(timeToGoal(*run, *advice) == advice->after, where.c_str());
            const bool isOnlyWayToLead =
                advice->actions.size() == 1 && std::holds_alternative<goal::Lead>(advice->goal);
            for (std::size_t but = 0; but < advice->actions.size(); ++but) {
                const auto without = timeToGoal(*run, *advice, but);
                QVERIFY2(!without || (isOnlyWayToLead && *without > Duration::millis(900)),
                         where.c_str());
            }
        }
    }
    qInfo("%d offers for %d questions; %d of them to catch up", offers, questions, preparations);
    QVERIFY(questions > seeds && offers * 100 >= questions * 85);
}

void TestWhyNot::offersATransferIfPreVoteDefeatsATimeout()
{
    RunSetup setup = clusterOf(5);
    for (ServerSetup &server : setup.servers)
        server.options.preVote = true;
    Recorded engine(setup);
    perform(engine, act::Timeout{S3});
    runFor(engine, Duration::seconds(1));
    QCOMPARE(linesOf(adviceFor(engine, why::Unelected{S2}), engine.names()), "transfer S3 S2");
}

void TestWhyNot::doesNotAdviseWaitingForALossToBringAnElection()
{
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        Recorded engine(clusterOf(3, seed));
        perform(engine, act::Timeout{S3});
        runFor(engine, Duration::seconds(1));
        perform(engine, act::Net{false, {.loss = 0.4}});
        const std::optional<Advice> advice = adviceFor(engine, why::Unelected{S1});
        QVERIFY(advice && (!advice->actions.empty() || advice->after < Duration::seconds(1)));
    }
}

void TestWhyNot::doesNotAdviseWaitingForAnOutageWithoutEnd()
{
    Recorded engine(clusterOf(3, 1));
    perform(engine, act::Timeout{S3});
    runFor(engine, Duration::seconds(1));
    const Duration save = Duration::millis(400);
    perform(engine, act::Disk{{S1}, {.delay = std::pair(save, save)}});
    perform(engine, act::Crash{S3});
    perform(engine, act::Submit{C1, "Pay 17 euros", {}});
    runFor(engine, Duration::seconds(29));
    QVERIFY(says(whyNot(engine.view(), engine.names(), why::Waiting{C1}, engine.options()),
                 "Each save of S1 takes 400 ms, and an election timer expires after 150 ms to "
                 "300 ms"));
    QCOMPARE(linesOf(adviceFor(engine, why::Waiting{C1}), engine.names()), "restart S3");
}

void TestWhyNot::letsAServerCatchUpFirst()
{
    RunSetup setup = clusterOf(3);
    for (ServerSetup &server : setup.servers)
        server.options.maxEntries = 1;
    Recorded engine(setup);
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    perform(engine, act::Crash{S3});
    for (int i = 0; i < 60; ++i) // These take longer than a transfer may last.
        perform(engine, act::Propose{S1, "order " + std::to_string(i)});
    runFor(engine, Duration::seconds(3));
    const std::optional<Advice> advice = adviceFor(engine, why::Unelected{S3});
    QCOMPARE(linesOf(advice, engine.names()), "restart S3");
    QVERIFY(adviceWords(*advice, engine.names()).starts_with("S3 first has to catch up"));
}

void TestWhyNot::rebuildsADamagedServer()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    for (const NodeId server : {S2, S3}) {
        perform(engine, act::Crash{server});
        perform(engine, act::Damage{server});
    }
    perform(engine, act::Propose{S1, "Pay 17 euros"});
    QCOMPARE(linesOf(adviceFor(engine, why::Uncommitted{S1, Index{2}}), engine.names()),
             "rebuild S2");
}

/// S1 is being removed, and S4 stays. Restarting either of them would give the old voters a majority.
void TestWhyNot::sparesAServerThatIsBeingRemoved()
{
    const NodeId s4 = Names::serverId(3);
    Recorded engine(clusterOf(4, 1));
    perform(engine, act::Timeout{S3});
    runFor(engine, Duration::millis(200));
    perform(engine, act::Crash{S1});
    perform(engine, act::Crash{s4});
    perform(engine, act::Reconfig{S3, {S2, S3, s4}, {}});
    perform(engine, act::Submit{C1, "Pay 17 euros", S3});
    runFor(engine, Duration::millis(200));
    QCOMPARE(linesOf(adviceFor(engine, why::Waiting{C1}), engine.names()), "restart S4");
    QVERIFY(
        std::ranges::any_of(whyNotAtEnd(engine, why::Waiting{C1}).missing, [](const Missing &one) {
            return one.text.ends_with("2 of 4; their majority needs 3");
        }));
    perform(engine, act::Isolate{s4}); // S4 now needs more actions than S1.
    QCOMPARE(linesOf(adviceFor(engine, why::Waiting{C1}), engine.names()), "restart S4; heal S4");
}

void TestWhyNot::saysWhoIsMissing()
{
    Recorded engine(clusterOf(5));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(200));
    perform(engine, act::Crash{S2});
    perform(engine, act::Pause{S3});
    perform(engine, act::SetLink{S1, S4, false, false});
    perform(engine, act::Propose{S1, "x"});
    runFor(engine, Duration::millis(100));
    const WhyNot told = whyNot(engine.view(), engine.names(), why::Uncommitted{S1, Index{2}});
    QVERIFY(says(told, "Entry 2 is on 2 of 5 servers; it needs 3"));
    QVERIFY(says(told, "S2 is down"));
    QVERIFY(says(told, "S3 is paused"));
    QVERIFY(says(told, "The link between S1 and S4 is cut"));
    // Waiting is enough, because S5 has the entry, and reaches both S1 and S4.
    QCOMPARE(linesOf(adviceFor(engine, why::Uncommitted{S1, Index{2}}), engine.names()), "");
    const WhyNot elected = whyNot(engine.view(), engine.names(), why::Unelected{S5});
    QVERIFY(says(elected, "S5 receives heartbeats from S1, the leader of term 1"));
    QVERIFY(adviceFor(engine, why::Unelected{S5}));
}

void TestWhyNot::blamesNoServerForADroppedCommand()
{
    for (const NodeId leader : {S1, S2}) {
        Recorded engine(clusterOf(3, 1));
        perform(engine, act::Timeout{leader});
        runFor(engine, Duration::millis(100));
        perform(engine, act::SetLink{C1, S1, false, false});
        perform(engine, act::Submit{C1, "Pay invoice 17", S1});
        runFor(engine, Duration::millis(30));
        perform(engine, act::SetLink{C1, S1, true, false});
        const WhyNot told = whyNot(engine.view(), engine.names(), why::Waiting{C1});
        QVERIFY(says(told, "Neither the command nor a reply is on its way"));
        QVERIFY(!says(told, "leader"));
        // From the next attempt on, something is under way until the reply arrives.
        while (!engine.view().clients[0].status.unknown)
            runFor(engine, Duration::millis(1));
        while (engine.view().clients[0].status.open) {
            QVERIFY(!says(whyNot(engine.view(), engine.names(), why::Waiting{C1}), "Neither"));
            runFor(engine, Duration::millis(1));
        }
    }
}

void TestWhyNot::saysThatAllMessagesAreLost()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(300));
    TraitsChange all;
    all.loss = 1;
    perform(engine, act::NetLink{S1, S2, all, true});
    QVERIFY(says(whyNot(engine.view(), engine.names(), why::Unelected{S2}),
                 "All messages from S1 to S2 are lost"));
    perform(engine, act::Net{false, all});
    runFor(engine, Duration::millis(20));
    const WhyNot told = whyNot(engine.view(), engine.names(), why::Unelected{S2});
    QVERIFY(!says(told, "receives heartbeats"));
    QVERIFY(says(told, "All messages between S2 and S1 are lost"));
    QVERIFY(
        linesOf(adviceFor(engine, why::Unelected{S2}), engine.names()).starts_with("net loss=0"));
}

/// Figure 8: an entry of an earlier term on a majority.
void TestWhyNot::saysThatCountingIsNotEnough()
{
    RunSetup setup = clusterOf(3);
    for (auto &server : setup.servers)
        server.options.noop = false;
    Recorded engine(setup);
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(60));
    perform(engine, act::Isolate{S1});
    perform(engine, act::Propose{S1, "x"});
    perform(engine, act::Heal{});
    perform(engine, act::Timeout{S1}); // a leader has none
    perform(engine, act::Crash{S1});
    perform(engine, act::Restart{{S1}});
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    const WhyNot told = whyNot(engine.view(), engine.names(), why::Uncommitted{S1, Index{1}});
    QVERIFY(says(told, "It is of term 1, but S1 leads term 2"));
    QCOMPARE(linesOf(adviceFor(engine, why::Uncommitted{S1, Index{1}}), engine.names()),
             "propose S1 \"go on\"");
}

/// An entry of the leader's own term on a majority.
void TestWhyNot::saysWhichConfirmationsAreMissing()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    perform(engine, act::Crash{S3});
    perform(engine, act::Propose{S1, "x"});
    const auto ask = [&] {
        return whyNot(engine.view(), engine.names(), why::Uncommitted{S1, Index{2}});
    };
    QVERIFY(!says(ask(), "confirmation"));
    while (!engine.server(S2).log.has(Index{2}))
        mustWork(engine.step());
    QVERIFY(says(ask(), "Entry 2 is on a majority (2 of 3 servers)"));
    QVERIFY(says(ask(), "S1 has not received a confirmation of this entry from S2."));

    // The confirmation arrives, and waits in the leader's queue.
    perform(engine, act::Pause{S1});
    runFor(engine, Duration::millis(50));
    QVERIFY(says(ask(), "S1 is paused"));
    QVERIFY(!says(ask(), "confirmation"));
}

void TestWhyNot::saysWhatCanNeverBe()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    perform(engine, act::Isolate{S1});
    perform(engine, act::Propose{S1, "stray"});
    perform(engine, act::Timeout{S2});
    runFor(engine, Duration::millis(100));
    const WhyNot told = whyNot(engine.view(), engine.names(), why::Uncommitted{S1, Index{2}});
    QVERIFY(told.isImpossible && !told.goal);
    QVERIFY(says(told, "Another entry is committed at index 2"));
    const WhyNot elected = whyNot(engine.view(), engine.names(), why::Unelected{S1});
    QVERIFY(!elected.isImpossible && adviceFor(engine, why::Unelected{S1}));
    QVERIFY(says(elected, "S2 would reject a RequestVote from S1"));
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestWhyNot)
#include "tst_why_not.moc"
