#include "etcd/has_etcd.h"
#include "etcd/real_run.h"

#include <QElapsedTimer>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <random>
#include <string>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr int kPatience = kEtcdPatience;

/// Kills, stops, cuts, delays, loses and changes members at random.
class Faults {
public:
    Faults(EtcdTestRun &run, unsigned seed) : m_run(run), m_random(seed) {}

    void next()
    {
        const auto &servers = m_run.cluster->state().servers();
        const ServerView *leader = m_run.leader();
        const ServerView &one =
            leader && m_random() % 3 == 0 ? *leader : servers[m_random() % servers.size()];
        const ServerView &other =
            servers[(one.id.value + 1 + m_random() % (servers.size() - 1)) % servers.size()];
        const auto out = std::count_if(servers.begin(), servers.end(), [](const ServerView &each) {
            return each.voter && (!each.up || each.paused);
        });
        switch (m_random() % 10) {
        case 0:
        case 1:
            if (out < 2 && one.up)
                m_run.does(act::Crash{one.id});
            break;
        case 2:
            if (out < 2 && one.up && !one.paused)
                m_run.does(act::Pause{one.id});
            break;
        case 3:
            m_run.does(act::SetLink{one.id, other.id, false, m_random() % 2 == 0});
            break;
        case 4:
            m_run.does(act::Isolate{one.id});
            break;
        case 5:
            m_run.does(act::Net{false, delay(m_random() % 40, 0.05)});
            break;
        case 6:
            m_run.does(act::Net{true, {}});
            break;
        case 7:
            m_run.does(act::Drop{});
            break;
        default:
            repair();
        }
    }
    void repair()
    {
        m_run.does(act::Net{false, delay(0, 0)});
        m_run.does(act::Heal{});
        m_run.does(act::Restart{});
        for (const ServerView &server : m_run.cluster->state().servers())
            if (server.paused)
                m_run.does(act::Resume{server.id});
    }
    /// Adds a learner or a voter, promotes the learner, or removes a voter, which may be the leader.
    void changeMembers()
    {
        const ServerView &leader = *m_run.leader();
        const NodeId fresh = Names::serverId(m_run.cluster->state().servers().size());
        std::vector<NodeId> voters;
        leader.members.voters.forEach([&](NodeId id) { voters.push_back(id); });
        const auto choice = m_random() % 3;
        if (!leader.members.learners.empty()) {
            leader.members.learners.forEach([&](NodeId id) { voters.push_back(id); });
        } else if (choice == 0 && voters.size() > 2) {
            voters.erase(voters.begin() + static_cast<std::ptrdiff_t>(m_random() % voters.size()));
        } else {
            m_run.does(act::CreateServer{"S" + std::to_string(fresh.value + 1), {}});
            if (choice == 1)
                return m_run.does(act::Learner{act::Learner::How::Add, fresh});
            voters.push_back(fresh);
        }
        m_run.does(act::Reconfig{leader.id, voters, {}});
    }

private:
    static TraitsChange delay(std::uint64_t most, double loss)
    {
        TraitsChange change;
        change.delay = std::pair(Duration{}, Duration::millis(static_cast<std::int64_t>(most)));
        change.loss = loss;
        return change;
    }

    EtcdTestRun &m_run;
    std::mt19937 m_random;
};

} // namespace

class TestEtcdCluster : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (const char *why = whyEtcdIsSkipped())
            QSKIP(why);
    }
    void doesWhatItIsTold();
    void runsAlone();
    void survivesFaults();
};

/// Each step of a demonstration, on three members.
void TestEtcdCluster::doesWhatItIsTold()
{
    EtcdTestRun run(etcdOptionsFor(3));
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    const NodeId client = Names::clientId(0);
    run.does(act::AddClient{"C1", {}, false});
    run.does(act::Submit{client, "put x 1", {}});
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->state().openCommand(client), kPatience);
    QVERIFY(run.cluster->saveMark(QStringLiteral("a")));

    const NodeId first = run.leader()->id;
    run.does(act::Crash{first});
    QTRY_VERIFY_WITH_TIMEOUT(run.leader() && run.leader()->id != first, kPatience);
    run.does(act::Restart{{first}});
    run.does(act::Submit{client, "put x 2", {}});
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), kPatience);

    // A link is cut one way, and healed.
    const NodeId leader = run.leader()->id;
    const NodeId other = Names::serverId((leader.value + 1U) % 3);
    run.does(act::SetLink{leader, other, false, true});
    run.does(act::Submit{client, "put x 3", leader});
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->state().openCommand(client), kPatience);
    QVERIFY(run.server(other.value).log.lastIndex() < run.server(leader.value).log.lastIndex());
    run.does(act::Heal{});
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), kPatience);

    // Messages are held: nothing is committed until they are released.
    run.does(act::Net{true, {}});
    run.does(act::Submit{client, "put x 4", run.leader()->id});
    const auto isHeld = [&] {
        const auto &queued = run.cluster->traffic().queued();
        return std::any_of(queued.begin(), queued.end(), [](const auto &each) {
            return !each.second.intercepted.message.entries.empty();
        });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isHeld(), kPatience);
    QVERIFY(run.cluster->state().openCommand(client));
    run.does(act::Net{false, {}});
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->state().openCommand(client), kPatience);

    // All is stopped but what a step lets run.
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), kPatience);
    run.does(act::Submit{client, "put x 5", run.leader()->id});
    int steps = 0;
    for (; run.cluster->state().openCommand(client) && steps < 1000; ++steps) {
        run.cluster->step();
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    }
    QVERIFY(!run.cluster->state().openCommand(client));
    std::uint32_t sent = 0;
    const auto isSilent = [&] { // messages that were sent before the stop may still arrive
        sent = run.cluster->sentCount();
        QTest::qWait(300); // many heartbeats long
        return run.cluster->sentCount() == sent;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSilent(), kPatience);
    run.cluster->setSpeed(1);
    QTRY_VERIFY_WITH_TIMEOUT(run.cluster->sentCount() > sent, kPatience);

    QVERIFY(run.cluster->restoreMark(QStringLiteral("a")));
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    QVERIFY(!run.has("put x 2"));
    QVERIFY(run.has("put x 1"));
    run.ends();
}

/// A member without peers sends no messages.
void TestEtcdCluster::runsAlone()
{
    EtcdTestRun run(etcdOptionsFor(1));
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    const NodeId client = Names::clientId(0);
    run.does(act::AddClient{"C1", {}, false});
    run.does(act::Submit{client, "put x 1", {}});
    run.does(act::Submit{client, "cas x 2 1", {}});
    run.does(act::Submit{client, "cas y 2 1", {}});
    run.does(act::Submit{client, "cas y 3 \"\"", {}});
    run.does(act::Submit{client, "get x", {}});
    run.does(act::Submit{client, "get y", {}});
    QTRY_VERIFY_WITH_TIMEOUT(run.read.contains("y"), kPatience);
    QCOMPARE(run.read["x"], std::string("2"));
    QCOMPARE(run.read["y"], std::string("3"));
    QTRY_VERIFY_WITH_TIMEOUT(run.leader() && run.has("cas y 3 \"\""), kPatience);
    run.ends();
}

/// 16 random faults while three clients write and read; with FLOTILLA_ETCD_SECONDS for that long, and with changes of
/// members. Every acknowledged write is read back, and at rest etcd's own status agrees with the cluster state.
void TestEtcdCluster::survivesFaults()
{
    const int seconds = qEnvironmentVariableIntValue("FLOTILLA_ETCD_SECONDS");
    const auto seed = static_cast<unsigned>(qEnvironmentVariableIntValue("FLOTILLA_ETCD_SEED"));
    EtcdOptions options =
        etcdOptionsFor(seed % 4 == 0 ? 5 : 3, Duration::millis(seconds > 0 ? 50 : 20));
    options.preVote = seed % 2 == 1;
    options.snapshotCount = 20;
    options.entriesKeptBehindSnapshot = 5;
    if (!EtcdProgram::inspect(options.program)->flagsFor(options))
        options.entriesKeptBehindSnapshot.reset(); // then only new members need a snapshot
    EtcdTestRun run(options);
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    const NodeId client = Names::clientId(0);
    for (const char *name : {"C1", "C2", "C3"})
        run.does(act::AddClient{name, {}, false});
    int keys = 0;
    int calls = 0;
    QTimer writing;
    QObject::connect(&writing, &QTimer::timeout, [&] {
        if (!run.cluster->state().openCommand(client))
            run.does(act::Submit{client, "put k" + std::to_string(++keys) + " v", {}});
        const NodeId other = Names::clientId(1 + static_cast<std::size_t>(++calls % 2));
        const std::string call = calls % 2 == 0 ? "get x" : "put x " + std::to_string(calls);
        if (!run.cluster->state().openCommand(other))
            run.does(
                act::Submit{other, call, Names::serverId(static_cast<std::size_t>(calls % 3))});
    });
    writing.start(60);

    Faults faults(run, seed);
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; seconds == 0 ? i < 16 : !clock.hasExpired(1000LL * seconds); ++i) {
        QCOMPARE(run.cluster->firstInconsistency().value_or("").c_str(), "");
        if (seconds > 0 && i % 16 == 8 && run.cluster->state().servers().size() < 8) {
            faults.repair();
            QTRY_VERIFY_WITH_TIMEOUT(run.leader() && !run.cluster->isChangingMembers(),
                                     5 * kPatience);
            faults.changeMembers();
            QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isChangingMembers(), 5 * kPatience);
        } else {
            faults.next();
        }
        QTest::qWait(300);
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    }
    faults.repair();
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    // A new member ends if it reaches no other one at its first start.
    run.lost.removeIf(
        [](const QString &why) { return why.contains(u"cannot fetch cluster info"); });
    QTRY_VERIFY_WITH_TIMEOUT(run.written.size() > 10, 2 * kPatience);
    writing.stop();
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->state().openCommand(client), 2 * kPatience);
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), 2 * kPatience);
    for (int round = 0; round < 3; ++round) { // an election leaves a read without its answer
        for (const auto &[key, value] : run.written)
            if (!run.read.contains(key))
                run.does(act::Submit{client, "get " + key, {}});
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->state().openCommand(client), 60 * kPatience);
    }
    run.written.erase("x");
    run.read.erase("x");
    QCOMPARE(run.read == run.written, true);
    QCOMPARE(run.differenceAtRest(), QString());
    qInfo("%zu of %d writes were acknowledged, and read back; %u messages, %lld snapshots, %lld "
          "changes of members",
          run.written.size(), keys, run.cluster->sentCount(),
          run.said.filter(QStringLiteral("installs the snapshot")).size(),
          run.said.filter(QStringLiteral("appends new members")).size());
    run.ends();
}

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestEtcdCluster)
#include "tst_etcd_cluster.moc"
