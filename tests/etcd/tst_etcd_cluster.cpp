#include "core/key_value.h"
#include "etcd/etcd_cluster.h"
#include "explain/violation_words.h"
#include "trace/trace_check.h"
#include "trace/trace_import.h"
#include "trace/trace_writer.h"

#include <QDir>
#include <QElapsedTimer>
#include <QStandardPaths>
#include <QTemporaryFile>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <random>
#include <string>

using namespace flotilla;

namespace {

constexpr int kPatience = 20'000;

/// A cluster whose traces are kept: one for the beginning, and one for each mark that is gone back to.
class RealRun : public TraceSink {
public:
    explicit RealRun(int members, Duration heartbeat = Duration::millis(20))
    {
        EtcdOptions options;
        for (int i = 1; i <= members; ++i)
            options.names.push_back("S" + std::to_string(i));
        options.heartbeat = heartbeat;
        options.electionTimeout = heartbeat * 10;
        auto made = EtcdCluster::make(options);
        if (!made)
            qFatal("%s", made.error().message.c_str());
        cluster = *std::move(made);
        cluster->addSink(this);
        QObject::connect(cluster.get(), &EtcdCluster::failed, cluster.get(),
                         [](const QString &why) { qFatal("%s", qPrintable(why)); });
        QObject::connect(cluster.get(), &EtcdCluster::misfitMet, cluster.get(),
                         [](const QString &what) { qFatal("%s", qPrintable(what)); });
        QObject::connect(cluster.get(), &EtcdCluster::memberLost, cluster.get(),
                         [](const QString &name, const QString &lastWords) {
                             qFatal("%s ended: %s", qPrintable(name), qPrintable(lastWords));
                         });
        cluster->start();
    }

    /// A run does not repeat, so the trace of a failure is kept.
    ~RealRun() override
    {
        QTemporaryFile file(QDir::temp().filePath(QStringLiteral("etcd-XXXXXX.ndjson")));
        if (!QTest::currentTestFailed() || !m_writer || !file.open())
            return;
        m_writer->flush();
        file.write(QByteArray::fromStdString(traces.back()));
        file.setAutoRemove(false);
        qInfo("the trace is in %s", qPrintable(file.fileName()));
    }

    void begin(const TraceHeader &header) override
    {
        traces.emplace_back();
        m_writer = std::make_unique<TraceWriter>(
            [&trace = traces.back()](std::string_view piece) { trace += piece; });
        m_writer->begin(header);
    }
    void take(const Event &event, const Names &names) override
    {
        m_writer->take(event, names);
        const auto *answer = std::get_if<what::Return>(&event.body);
        const auto call = answer ? callIn(answer->command->text) : std::nullopt;
        if (!call || answer->outcome != Outcome::Ok)
            return;
        if (call->kind == Call::Kind::Put)
            written[call->key] = call->value;
        else if (call->kind == Call::Kind::Get)
            read[call->key] = answer->value;
    }

    [[nodiscard]] const ServerView *leader() const
    {
        return cluster->isBusy() ? nullptr : leaderAmong(cluster->state().servers());
    }
    [[nodiscard]] const ServerView &server(std::size_t place) const
    {
        return cluster->state().servers()[place];
    }
    /// All members have the same log.
    [[nodiscard]] bool areAlike() const
    {
        const auto &servers = cluster->state().servers();
        return leader() && std::all_of(servers.begin(), servers.end(), [&](const ServerView &each) {
                   return each.up && each.log == leader()->log
                          && each.status.commitIndex == each.log.lastIndex();
               });
    }
    /// The leader has an entry with this command.
    [[nodiscard]] bool has(std::string_view command) const
    {
        const Log &log = leader()->log;
        const auto entries = log.slice(Index{1}, log.lastIndex().value);
        return std::any_of(entries.begin(), entries.end(),
                           [&](const Entry &entry) { return entry.value() == command; });
    }
    void does(const Action &action) const
    {
        const auto done = cluster->apply(action);
        QVERIFY2(done, done ? "" : done.error().message.c_str());
    }
    /// All that was told is a trace without violations, which the window can open too.
    void ends()
    {
        m_writer->flush();
        QCOMPARE(cluster->contradiction().value_or("").c_str(), "");
        for (const std::string &trace : traces) {
            const auto checked = checkTrace(trace);
            QVERIFY2(checked, checked ? "" : checked.error().message.c_str());
            for (const Proof &proof : checked->proofs)
                QFAIL((violationSentence(proof.violation) + '\n' + proof.text).c_str());
            const auto imported = importTrace(trace);
            QVERIFY2(imported, imported ? "" : imported.error().message.c_str());
        }
    }

    std::unique_ptr<EtcdCluster> cluster;
    std::deque<std::string> traces;
    std::map<std::string, std::string> written; ///< and acknowledged
    std::map<std::string, std::string> read;

private:
    std::unique_ptr<TraceWriter> m_writer;
};

/// Kills, stops, cuts, delays and loses at random; a majority stays up.
class Faults {
public:
    Faults(RealRun &run, unsigned seed) : m_run(run), m_random(seed) {}

    void next()
    {
        const auto &servers = m_run.cluster->state().servers();
        const ServerView &one = servers[m_random() % servers.size()];
        const ServerView &other = servers[(one.id.value + 1 + m_random() % 4) % servers.size()];
        const auto out = std::count_if(servers.begin(), servers.end(), [](const ServerView &each) {
            return !each.up || each.paused;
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
        for (const ServerView &server : m_run.cluster->state().servers())
            if (!server.up)
                m_run.does(act::Restart{{server.id}});
            else if (server.paused)
                m_run.does(act::Resume{server.id});
    }

private:
    static TraitsChange delay(std::uint64_t most, double loss)
    {
        TraitsChange change;
        change.delay = std::pair(Duration{}, Duration::millis(static_cast<std::int64_t>(most)));
        change.loss = loss;
        return change;
    }

    RealRun &m_run;
    std::mt19937 m_random;
};

} // namespace

class TestEtcdCluster : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (!kCanRunMembers || QStandardPaths::findExecutable(QStringLiteral("etcd")).isEmpty())
            QSKIP("there is no etcd in PATH");
    }
    void doesWhatItIsTold();
    void runsAlone();
    void survivesFaults();
};

/// Each step of a demonstration, on three members.
void TestEtcdCluster::doesWhatItIsTold()
{
    RealRun run(3);
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    const NodeId client = Names::clientId(0);
    run.does(act::AddClient{"C1", {}, false});
    run.does(act::Submit{client, "put x 1", {}});
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isClientBusy(client), kPatience);
    QVERIFY(run.cluster->keepMark(QStringLiteral("a")));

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
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isClientBusy(client), kPatience);
    QVERIFY(run.server(other.value).log.lastIndex() < run.server(leader.value).log.lastIndex());
    run.does(act::Heal{});
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), kPatience);

    // Messages are held: nothing is committed until they are released.
    run.does(act::Net{true, {}});
    run.does(act::Submit{client, "put x 4", run.leader()->id});
    const auto isHeld = [&] {
        const auto &waiting = run.cluster->traffic().waiting();
        return std::any_of(waiting.begin(), waiting.end(), [](const auto &each) {
            return !each.second.parcel.message.entries.empty();
        });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isHeld(), kPatience);
    QVERIFY(run.cluster->isClientBusy(client));
    run.does(act::Net{false, {}});
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isClientBusy(client), kPatience);

    // All is stopped but what a step lets run.
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), kPatience);
    run.does(act::Submit{client, "put x 5", run.leader()->id});
    int steps = 0;
    for (; run.cluster->isClientBusy(client) && steps < 1000; ++steps) {
        run.cluster->step();
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    }
    QVERIFY(!run.cluster->isClientBusy(client));
    std::uint32_t sent = 0;
    const auto isSilent = [&] { // messages that were sent before the stop may still arrive
        sent = run.cluster->sentCount();
        QTest::qWait(300); // many heartbeats long
        return run.cluster->sentCount() == sent;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSilent(), kPatience);
    run.cluster->setSpeed(1);
    QTRY_VERIFY_WITH_TIMEOUT(run.cluster->sentCount() > sent, kPatience);

    QVERIFY(run.cluster->goBack(QStringLiteral("a")));
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    QVERIFY(!run.has("put x 2"));
    QVERIFY(run.has("put x 1"));
    run.ends();
}

/// A member without peers sends no messages.
void TestEtcdCluster::runsAlone()
{
    RealRun run(1);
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

/// 16 random faults, or faults for FLOTILLA_ETCD_SECONDS: no message that is not understood, no member that ends
/// by itself, and every acknowledged write is read back.
void TestEtcdCluster::survivesFaults()
{
    const int seconds = qEnvironmentVariableIntValue("FLOTILLA_ETCD_SECONDS");
    const auto seed = static_cast<unsigned>(qEnvironmentVariableIntValue("FLOTILLA_ETCD_SEED"));
    RealRun run(5, Duration::millis(seconds > 60 ? 100 : 20));
    QTRY_VERIFY_WITH_TIMEOUT(run.leader(), kPatience);
    const NodeId client = Names::clientId(0);
    run.does(act::AddClient{"C1", {}, false});
    int keys = 0;
    QTimer writing;
    QObject::connect(&writing, &QTimer::timeout, [&] {
        if (!run.cluster->isClientBusy(client))
            run.does(act::Submit{client, "put k" + std::to_string(++keys) + " v", {}});
    });
    writing.start(30);

    Faults faults(run, seed);
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; seconds == 0 ? i < 16 : !clock.hasExpired(1000LL * seconds); ++i) {
        QCOMPARE(run.cluster->contradiction().value_or("").c_str(), "");
        faults.next();
        QTest::qWait(300);
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    }
    faults.repair();
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isBusy(), kPatience);
    QTRY_VERIFY_WITH_TIMEOUT(run.written.size() > 10, 2 * kPatience);
    writing.stop();
    QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isClientBusy(client), 2 * kPatience);
    QTRY_VERIFY_WITH_TIMEOUT(run.areAlike(), 2 * kPatience);
    for (int round = 0; round < 3; ++round) { // an election leaves a read without its answer
        for (const auto &[key, value] : run.written)
            if (!run.read.contains(key))
                run.does(act::Submit{client, "get " + key, {}});
        QTRY_VERIFY_WITH_TIMEOUT(!run.cluster->isClientBusy(client), 60 * kPatience);
    }
    QCOMPARE(run.read == run.written, true);
    qInfo("%zu of %d writes were acknowledged, and read back; %u messages", run.written.size(),
          keys, run.cluster->sentCount());
    run.ends();
}

QTEST_GUILESS_MAIN(TestEtcdCluster)
#include "tst_etcd_cluster.moc"
