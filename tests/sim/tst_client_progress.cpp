#include "sim/random/adversary.h"
#include "sim/run.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr Duration kLongestWait = Duration::seconds(15);

/// Returns the time until C1 has its answer; more than kLongestWait if none comes.
Duration timeOf(Engine &engine, const char *command)
{
    const Instant begin = engine.now();
    perform(engine, act::Submit{C1, command, std::nullopt});
    while (!engine.clients().front().status.done() && engine.now() - begin <= kLongestWait)
        runFor(engine, Duration::millis(20));
    return engine.now() - begin;
}

/// Crashes, pauses or cuts off a minority. The others reach each other, and the client reaches them.
void harmAMinority(Engine &engine, explore::Dice &dice)
{
    std::vector<NodeId> healthy = engine.names().serverIds();
    std::vector<NodeId> minority;
    const std::int64_t most = (std::ssize(healthy) - 1) / 2;
    for (auto count = dice.chance(0.5) ? most : dice.between(1, most); count > 0; --count) {
        auto chosen = healthy.begin() + dice.between(0, std::ssize(healthy) - 1);
        if (minority.empty() && dice.chance(0.7))
            chosen = healthy.begin() + leaderAmong(engine.servers())->id.value;
        minority.push_back(*chosen);
        healthy.erase(chosen);
    }
    const bool isPartition = dice.chance(0.5);
    for (const NodeId id : minority) {
        const auto fault = isPartition ? 0 : dice.between(0, 2);
        if (fault == 0)
            for (const NodeId other : healthy)
                perform(engine, act::SetLink{id, other, false});
        else if (fault == 1)
            perform(engine, act::Crash{id});
        else
            perform(engine, act::Pause{id});
        if (dice.chance(0.3))
            perform(engine, dice.chance(0.5) ? act::SetLink{id, C1, false, true}
                                             : act::SetLink{C1, id, false, true});
    }
}

/// Returns the longer wait of a write and a read after a fault that lasts.
Duration waitAfterFault(std::uint64_t seed, ClientOptions options)
{
    explore::Dice dice(seed);
    RunSetup setup = clusterOf(dice.oneOf<std::size_t>({3, 4, 5, 5, 5, 7, 9, 15}), 1);
    setup.seed = seed;
    setup.links = {};
    setup.clients.front().options = options;
    setup.options.preVote = dice.chance(0.3);
    setup.options.checkQuorum = dice.chance(0.3);
    setup.options.read = dice.oneOf({ReadBy::Log, ReadBy::Index});
    for (ServerSetup &server : setup.servers)
        server.options = setup.options;
    PureEngine engine(setup);
    mustWork(engine.start());
    (void)timeOf(engine, "put x 1");
    runFor(engine, Duration::millis(dice.between(0, 100)));
    while (leaderAmong(engine.servers()) == nullptr)
        runFor(engine, Duration::millis(100));
    harmAMinority(engine, dice);
    runFor(engine, Duration::millis(dice.between(0, 1000)));
    const Duration write = timeOf(engine, "put x 2");
    return write > kLongestWait ? write : std::max(write, timeOf(engine, "get x"));
}

} // namespace

/// A client gets its answer as long as it reaches a majority with a leader.
class TestClientProgress : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noLastingFaultOfAMinorityStopsAClient()
    {
        Duration longest;
        for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
            longest = std::max(longest, waitAfterFault(seed, ClientOptions{}));
            QVERIFY2(longest <= kLongestWait, qPrintable(QStringLiteral("seed %1").arg(seed)));
        }
        qInfo("the longest wait was %d ms", static_cast<int>(longest.micros / 1000));
    }

    /// The same faults do stop a client that follows every redirect.
    void retryNextStaysAsItIs()
    {
        int stuck = 0;
        for (std::uint64_t seed = 1; seed <= 300; ++seed)
            stuck += waitAfterFault(seed, {ClientOptions::Retry::Next}) > kLongestWait ? 1 : 0;
        QCOMPARE_GE(stuck, 10);
    }

    void aRepeatedReadKeepsItsRound_data()
    {
        QTest::addColumn<bool>("isAddedLater");
        QTest::addColumn<bool>("restarts");
        QTest::newRow("a client of the set-up") << false << false;
        QTest::newRow("an added client") << true << false;
        QTest::newRow("an added client, after a restart") << true << true;
    }
    /// A round takes 600 ms, and the client asks again after 500 ms.
    void aRepeatedReadKeepsItsRound()
    {
        QFETCH(const bool, isAddedLater);
        QFETCH(const bool, restarts);
        RunSetup setup = clusterOf(3);
        if (!isAddedLater)
            setup.clients.push_back(usualClient("C1"));
        for (ServerSetup &server : setup.servers) {
            server.options.read = ReadBy::Index;
            server.options.electionTimeoutMin = Duration::seconds(3);
            server.options.electionTimeoutMax = Duration::seconds(6);
            server.options.heartbeat = Duration::millis(500);
        }
        for (const NodeId from : {S1, S2, S3})
            for (const NodeId to : {S1, S2, S3})
                setup.links.setTraits(from, to, fixedDelay(Duration::millis(300)));
        PureEngine engine(setup);
        mustWork(engine.start());
        if (isAddedLater)
            perform(engine, act::AddClient{"C1", S1, false, ClientOptions{}});
        if (restarts) {
            perform(engine, act::Crash{S1});
            perform(engine, act::Restart{{S1}});
        }
        perform(engine, act::Timeout{S1});
        runFor(engine, Duration::seconds(2));
        QVERIFY(timeOf(engine, "get x") < Duration::seconds(1));
    }
};

QTEST_APPLESS_MAIN(TestClientProgress)
#include "tst_client_progress.moc"
