#include "etcd/has_etcd.h"
#include "etcd/real_run.h"
#include "etcd/told_story.h"

#include <QDir>
#include <QFile>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr NodeId kFourth{3};
constexpr NodeId kAsker{NodeId::kFirstClient};

NodeId followerIn(const EtcdTestRun &run)
{
    return Names::serverId((run.leader()->id.value + 1U) % 3);
}

/// Timers with which the leader stays, also on a busy computer.
EtcdOptions calmOptions(int members)
{
    EtcdOptions options = etcdOptionsFor(members, Duration::millis(100));
    options.preVote = true;
    return options;
}

} // namespace

// QTRY_VERIFY would evaluate a condition again, and fail if it has held only once.
#define ETCD_EVENTUALLY(condition)                                                                 \
    QVERIFY2(QTest::qWaitFor([&] { return static_cast<bool>(condition); }, kEtcdPatience),         \
             #condition)

class TestEtcdMembers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        if (const char *why = whyEtcdIsSkipped())
            QSKIP(why);
    }

    static void ignoresTheEnvironment()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("etcd.yml")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        // Members that read this file end, because its addresses are none.
        file.write("data-dir: " + folder.path().toUtf8()
                   + "/data\nlisten-peer-urls: none\nlisten-client-urls: none\n");
        file.close();
        qputenv("ETCD_CONFIG_FILE", file.fileName().toUtf8());
        qputenv("ETCD_DATA_DIR", folder.path().toUtf8() + "/data");
        qputenv("ETCD_WAL_DIR", folder.path().toUtf8() + "/wal");
        qputenv("ETCD_NAME", "other");
        EtcdTestRun run(etcdOptionsFor(1));
        for (const char *name : {"ETCD_CONFIG_FILE", "ETCD_DATA_DIR", "ETCD_WAL_DIR", "ETCD_NAME"})
            qunsetenv(name);
        ETCD_EVENTUALLY(run.leader());
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{QStringLiteral("etcd.yml")});
    }

    /// A follower forwards; then the leader dies when the followers have its entry.
    static void saysWhatBecameOfRequests()
    {
        EtcdTestRun run(calmOptions(3));
        ETCD_EVENTUALLY(run.areAlike());
        run.does(act::AddClient{"C1", followerIn(run), false});
        run.does(act::Submit{kAsker, "put x 1", {}});
        run.does(act::Submit{kAsker, "get x", {}});
        ETCD_EVENTUALLY(run.read.contains("x"));
        QVERIFY(run.says("forwards x=1 to"));
        QVERIFY(run.says("for its commit index, to answer a read"));
        QVERIFY(run.says("that the read needs all entries up to"));
        QVERIFY(!run.says("redirects"));

        const NodeId leader = run.leader()->id;
        const NodeId follower = followerIn(run);
        for (const NodeId id : run.cluster->state().names().serverIds())
            run.cluster->hold({id, leader}, true);
        run.does(act::Submit{kAsker, "put x 2", leader});
        ETCD_EVENTUALLY(
            run.server(follower.value).log.at(run.server(follower.value).log.lastIndex()).value()
            == "put x 2");
        run.does(act::Crash{leader});
        ETCD_EVENTUALLY(run.says("does not know the result of x=2: the connection closed"));
        ETCD_EVENTUALLY(run.leader() && run.leader()->id != leader);
        run.does(act::Submit{kAsker, "get x", follower});
        ETCD_EVENTUALLY(run.read["x"] == "2");
        run.ends();
    }

    /// The learner gets a snapshot, because the first entry is compacted.
    static void followsALearner()
    {
        EtcdOptions options = calmOptions(1);
        options.snapshotCount = 2;
        EtcdTestRun run(options);
        ETCD_EVENTUALLY(run.areAlike());
        run.does(act::AddClient{"C1", {}, false});
        for (const char *call : {"put a 1", "put b 1", "put c 1"})
            run.does(act::Submit{kAsker, call, {}});
        ETCD_EVENTUALLY(run.written.size() == 3);
        const NodeId added{1};
        run.does(act::CreateServer{"S2", {}});
        run.does(act::Learner{act::Learner::How::Add, added});
        ETCD_EVENTUALLY(run.areAlike());
        QVERIFY(run.leader()->members.learners.contains(added));
        QVERIFY(run.says("S2 follows S1 in term 2") && run.says("installs the snapshot of S1"));
        run.does(act::Learner{act::Learner::How::Promote, added});
        ETCD_EVENTUALLY(run.areAlike() && run.server(1).voter);
        run.does(act::Crash{added});
        ETCD_EVENTUALLY(!run.server(1).up && !run.cluster->isBusy());
        QVERIFY(!run.says("cannot be read"));
        run.does(act::Restart{});
        ETCD_EVENTUALLY(run.areAlike());
        QCOMPARE(run.differenceAtRest(), QString());
        run.ends();
        const QByteArray story = toldStory(run.traces.back());
        QVERIFY2(story.contains("is committed. The voters are S1 and S2."), story);
    }

    /// As with etcdctl.
    static void followsWhatOthersChange()
    {
        EtcdTestRun run(calmOptions(3));
        ETCD_EVENTUALLY(run.areAlike());
        QTcpServer unused;
        QVERIFY(unused.listen(QHostAddress::LocalHost));
        const QString address = QStringLiteral("http://127.0.0.1:%1").arg(unused.serverPort());
        const QJsonObject added{{QStringLiteral("peerURLs"), QJsonArray{address}}};
        ETCD_EVENTUALLY(run.server(0).members.voters.size() == 4
                        || run.ask(NodeId{0}, "cluster/member/add", added).isOk());
        ETCD_EVENTUALLY(run.server(0).members.voters.contains(kFourth));
        QVERIFY(!run.server(3).up);
        unused.close();
        run.does(act::Restart{{kFourth}});
        ETCD_EVENTUALLY(run.areAlike());

        const NodeId leaving = followerIn(run);
        const QJsonObject named{
            {QStringLiteral("ID"), QString::number(run.cluster->memberId(leaving))}};
        ETCD_EVENTUALLY(!run.server(leaving.value).voter
                        || run.ask(kFourth, "cluster/member/remove", named).isOk());
        ETCD_EVENTUALLY(!run.server(leaving.value).up);
        // etcd panics if it is asked for its status after it has applied its own removal.
        QVERIFY2(run.says("has ended: the member has been permanently removed")
                     || run.says("has ended: failed to find local ID in cluster members"),
                 qPrintable(run.said.join(u'\n')));
        QCOMPARE(run.differenceAtRest(), QString());
        run.ends();
    }

    static void doesNotBlameEtcdForDeletedData()
    {
        EtcdTestRun run(calmOptions(3));
        ETCD_EVENTUALLY(run.areAlike() && run.leader()->log.count() >= 8);
        const NodeId wiped = followerIn(run);
        run.does(act::Crash{wiped});
        ETCD_EVENTUALLY(!run.cluster->isBusy());
        QVERIFY(QDir(run.cluster->memberFolder(wiped)).removeRecursively());
        run.does(act::Restart{});
        ETCD_EVENTUALLY(!run.lost.isEmpty());
        QVERIFY2(run.lost.takeFirst().endsWith(u"has already been bootstrapped"),
                 qPrintable(run.said.last()));
        QVERIFY(run.says("data of"));
        run.does(act::Rebuild{wiped});
        ETCD_EVENTUALLY(run.areAlike());
        QCOMPARE(run.leader()->members.voters.size(), std::size_t{3});
        run.ends();
    }

    /// A follower forwards a keep-alive with a request of its own, which is no Raft message.
    static void cutsLeasesToo()
    {
        EtcdOptions options = calmOptions(3);
        options.electionTimeout = Duration::seconds(3);
        EtcdTestRun run(options);
        ETCD_EVENTUALLY(run.areAlike());
        const NodeId leader = run.leader()->id;
        const NodeId follower = followerIn(run);
        const QJsonObject lease{{QStringLiteral("ID"), 7}, {QStringLiteral("TTL"), 600}};
        QVERIFY(run.ask(leader, "lease/grant", lease).isOk());
        run.does(act::SetLink{follower, leader, false, true});
        const QJsonObject named{{QStringLiteral("ID"), 7}};
        MemberRequests requests;
        bool isAnswered = false;
        requests.post(run.cluster->clientPort(follower), "lease/keepalive", named,
                      [&](const MemberReply &) { isAnswered = true; });
        const NodeId other = Names::serverId(3U - leader.value - follower.value);
        QVERIFY(run.ask(other, "lease/keepalive", named).body.contains("600"));
        const std::uint32_t sent = run.cluster->sentCount();
        ETCD_EVENTUALLY(run.cluster->sentCount() > sent + 20); // some heartbeats later
        QVERIFY(!isAnswered);
        run.does(act::Heal{});
        ETCD_EVENTUALLY(isAnswered);
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestEtcdMembers)
#include "tst_etcd_members.moc"
