#include "explain/words.h"
#include "formats/input/run_link.h"
#include "formats/play.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_import.h"
#include "mixing/file_watch.h"
#include "servers/cluster/cluster.h"
#include "session/backend/coming.h"

#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

namespace {

/// S1 leads term 1, and all have its no-op. It is 100 ms, and each message takes 5 ms.
QByteArray withLeader(const char *lines)
{
    return QByteArray("cluster S1 S2 S3\nclient C1\nnet delay=5ms\ntimeout S1\nrun 100ms\n")
           + lines;
}

/// A write that S1 and S2 have acknowledged, and S3 lacks. S1 and S2 are down.
QByteArray withWriteOnTwo(const char *lines)
{
    return withLeader("isolate S3\ncall C1 put x 1\nrun until client C1 done\n"
                      "crash S1\ncrash S2\nheal\n")
           + lines;
}

struct RealPlay {
    std::string trace;
    std::string fault; ///< of the cluster or its files
    std::uint64_t comparisons = 0;
};

/// Plays on real servers, and compares their files with the cluster state after every event.
RealPlay playOnServers(const Script &script, const ClusterOptions &options)
{
    RealPlay played;
    const auto cluster = Cluster::make(script.setup, options);
    if (!cluster)
        return {{}, cluster.error().message};
    TraceWriter writer([&](std::string_view piece) { played.trace += piece; });
    mixing::FileWatch files(**cluster, options.dataFolder);
    files.watchAllEvents();
    (*cluster)->setGrant(Grant::Step);
    (*cluster)->addSink(&writer);
    (*cluster)->addSink(&files);
    if (const auto started = (*cluster)->start(); !started)
        return {{}, started.error().message};
    (void)playScript(script, **cluster);
    writer.flush();
    played.fault = files.fault();
    played.comparisons = files.comparisons();
    return played;
}

ClusterOptions optionsWithFolder(const QTemporaryDir &folder)
{
    ClusterOptions options;
    options.durability = Durability::Os;
    options.dataFolder = folder.path();
    return options;
}

} // namespace

/// Each command of the disk, with a scenario that shows its effect and one without it.
class TestDiskCommands : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void scenariosEndAsExpected_data()
    {
        QTest::addColumn<QByteArray>("scenario");
        QTest::addColumn<QString>("failure"); // a part of it; "": all lines hold
        const auto row = [](const char *name, const QByteArray &text, const char *failure = "") {
            QTest::newRow(name) << text << QString::fromLatin1(failure);
        };
        row("saves take no time", withLeader("propose S1 \"a\"\nexpect S1 saved=2 flushed=2\n"
                                             "run 11ms\nexpect S1 commitIndex=2\n"));
        row("a reply waits for its save",
            withLeader("disk S2 S3 delay=20ms\npropose S1 \"a\"\nrun 9ms\n"
                       "expect S2 lastLogIndex=2 saved=1\nexpect inflight 0 from=S2\nrun 17ms\n"
                       "expect S2 saved=2 flushed=2\nexpect S1 commitIndex=1\nrun 5ms\n"
                       "expect S1 commitIndex=2\n"));
        row("later changes are saved together",
            withLeader("disk S1 delay=20ms\npropose S1 \"a\"\nrun 5ms\npropose S1 \"b\"\nrun 5ms\n"
                       "propose S1 \"c\"\nrun 11ms\nexpect S1 saved=2\nrun 18ms\n"
                       "expect S1 saved=2\nrun 2ms\nexpect S1 saved=4\n"));
        row("a reply waits for the save of its own entry",
            withLeader("crash S3\ndisk S2 delay=20ms\npropose S1 \"a\"\nrun 5ms\n"
                       "propose S1 \"b\"\nrun 30ms\nexpect S1 match.S2=2\nrun 20ms\n"
                       "expect S1 match.S2=3\n"));
        row("a leader sends before its save ends",
            withLeader("disk S1 delay=90ms\npropose S1 \"a\"\nrun 11ms\n"
                       "expect S1 commitIndex=2 saved=1\n"));
        row("a leader counts itself after its save",
            withLeader("crash S3\ndisk S1 delay=90ms\npropose S1 \"a\"\nrun 1ms\npropose S1 \"b\"\n"
                       "run 80ms\nexpect S1 match.S2=3 commitIndex=1\nrun 20ms\n"
                       "expect S1 commitIndex=2\nrun 90ms\nexpect S1 commitIndex=3\n"));
        row("a vote waits for its save",
            "cluster 3\nnet delay=5ms\ndisk delay=20ms\ntimeout S1\nrun 19ms\nexpect inflight 0\n"
            "run 30ms\nexpect S1 state=Candidate\nrun 2ms\nexpect S1 state=Leader\n");
        row("a slow leader stays", withLeader("disk S1 delay=1s\npropose S1 \"a\"\nrun 900ms\n"
                                              "expect S1 state=Leader\nexpect S2 currentTerm=1\n"));
        row("a blocked leader is replaced",
            withLeader("disk S1 delay=1s blocking=on\npropose S1 \"a\"\nrun 900ms\n"
                       "expect S1 state=Leader currentTerm=1\nexpect S2 currentTerm>1\nrun 150ms\n"
                       "expect S1 state=Follower\n"));
        row("a blocked server takes no command",
            withLeader("disk S1 delay=1s blocking=on\npropose S1 \"a\"\npropose S1 \"b\"\n"),
            "S1 is blocked by its disk");
        row("persist and settle end saves",
            withLeader("disk delay=1s blocking=on\npropose S1 \"a\"\npersist S1\n"
                       "expect S1 saved=2\nsettle\nexpect S3 saved=2 commitIndex=2\n"));
        row("a cluster is not quiet while it saves",
            withLeader(
                "disk delay=20ms\npropose S1 \"a\"\nrun until quiet\nexpect S1 commitIndex=2\n"));
        row("explicit saves are counted",
            withLeader("set S1 persist=explicit\ndisk S1 flush=1s\npropose S1 \"a\"\n"
                       "expect S1 saved=1\npersist S1\nexpect S1 saved=2 flushed=1\n"));
        row("the cache is flushed at its interval",
            withLeader(
                "disk flush=100ms\npropose S1 \"a\"\nrun 99ms\n"
                "expect S2 saved=2 flushed=1 commitIndex=2\nrun 2ms\nexpect S2 flushed=2\n"));
        row("a crash loses the save in progress",
            withLeader("disk S1 delay=20ms\npropose S1 \"a\"\nrun 19ms\ncrash S1\nrestart S1\n"
                       "expect S1 lastLogIndex=1\n"));
        row("a crash keeps the cache",
            withLeader("disk flush=1s\npropose S1 \"a\"\nrun 20ms\ncrash S2\nrestart S2\n"
                       "expect S2 lastLogIndex=2 saved=2 flushed=1\n"));
        row("the cache of a crashed server is flushed",
            withLeader("disk flush=100ms\npropose S1 \"a\"\nrun 20ms\ncrash S2\nrun 90ms\n"
                       "powerfail S2\nexpect S2 lastLogIndex=2\n"));
        row("a power failure loses the cache, and the leader repairs it",
            withLeader("disk flush=1s\npropose S1 \"a\"\nrun 20ms\ncrash S2\npowerfail S2\n"
                       "expect S2 lastLogIndex=1 up=off\nrestart S2\nrun 100ms\nexpect sync\n"));
        row("a power failure loses a snapshot",
            withLeader("disk flush=1s\npropose S1 \"a\"\nrun 90ms\ncompact S2\n"
                       "expect S2 snapshot=2\npowerfail S2\nrestart S2\n"
                       "expect S2 snapshot=0 lastLogIndex=1\n"));
        const QByteArray outage = "call C1 put x 1\nrun until client C1 done\npowerfail all\n"
                                  "expect leaders 0\nrestart all\nrun 1s\nexpect committed 2\n";
        row("an outage keeps acknowledged writes", withLeader("disk delay=10ms\n") + outage);
        row("an outage loses cached writes", withLeader("disk flush=2s\n") + outage,
            "Leader Completeness");
        row("an outage loses cached writes with their term",
            "cluster 1\nclient C1\ndisk flush=9s\n" + outage, "Leader Completeness");
        row("a sound file restarts",
            withWriteOnTwo("restart S2\nrun 1s\nexpect S2 state=Leader\n"));
        row("a wiped file is refused", withWriteOnTwo("damage S2 wipe\nrestart S2\n"),
            "its file is gone");
        row("a cut file is refused", withWriteOnTwo("damage S2 tail=2\nrestart S2\n"),
            "its file lacks its last 2 entries");
        row("an unreadable entry is refused", withWriteOnTwo("damage S2 entry=1\nrestart S2\n"),
            "entry 1 of its file is unreadable");
        row("rebuild repairs a file",
            withWriteOnTwo("damage S2 wipe\nrestart all\nexpect S2 up=off\ntimeout S1\n"
                           "run until leader\nrebuild S2\nrun 200ms\nexpect sync\n"));
        row("rebuild knows the term of a wiped file",
            withLeader("isolate S2\ntimeout S2\ncrash S2\ndamage S2 wipe\nrebuild S2\n"),
            "it was already in term 2");
        row("a server starts with what is left",
            withLeader("set rule.refuseDamaged=off\npropose S1 \"a\"\npropose S1 \"b\"\nrun 20ms\n"
                       "crash S2\ndamage S2 entry=2\nrestart S2\nexpect S2 log=1 votedFor=S1\n"
                       "run 100ms\nexpect sync\n"));
        row("a forgetful voter loses a write",
            withWriteOnTwo("set rule.refuseDamaged=off\ndamage S2 tail=1\nrestart S2\nrun 1s\n"),
            "Leader Completeness");
        row("a server starts without its lost file",
            "cluster 3 rule.refuseDamaged=off\npreset S3 disk=lost term=2\nrestart S3\n"
            "expect S3 up=on currentTerm=0\n");
        row("only a crashed server is damaged", withLeader("damage S2 wipe\n"), "crash it first");
        row("damage needs the entry", withWriteOnTwo("damage S2 entry=3\n"), "the entries 1 to 2");
    }
    /// The trace is the same on real servers and from a link, and checking it gives the same verdict.
    void scenariosEndAsExpected()
    {
        QFETCH(const QByteArray, scenario);
        QFETCH(const QString, failure);
        const test::Played pure = test::play(scenario);
        QCOMPARE(pure.refusal, QString());
        QVERIFY2(failure.isEmpty() ? pure.failure.isEmpty() : pure.failure.contains(failure),
                 qPrintable(pure.failure));

        const QTemporaryDir folder;
        const RealPlay real =
            playOnServers(*parseScript(QStringLiteral("t"), scenario), optionsWithFolder(folder));
        QVERIFY2(real.fault.empty(), real.fault.c_str());
        QVERIFY(real.comparisons > 0);
        QVERIFY(real.trace == pure.trace);

        const auto link = linkTo(LinkedRun{pure.recording, {}}, {});
        const auto target = link ? parseLink(*link) : link.error();
        QVERIFY(target.ok());
        QVERIFY(test::play(std::get<LinkedRun>(*target).scenario.toUtf8()).trace == pure.trace);

        const auto verdict = checkTrace(std::string_view(pure.trace));
        QVERIFY2(verdict.ok(), verdict ? "" : verdict.error().message.c_str());
        QCOMPARE(verdict->proofs.empty(), pure.engine->violations().empty());
        const auto imported = importTrace(std::string_view(pure.trace));
        QVERIFY(imported.ok());
        const ClusterView end = imported->timeline.at(imported->timeline.end() - 1);
        for (const ServerView &server : pure.engine->servers())
            QVERIFY(end.server(server.id)->disk == server.disk);
    }

    void countsExplicitSavesWithoutDiskOptions()
    {
        const auto played = test::play(
            withLeader("set S1 persist=explicit\npropose S1 \"a\"\nexpect S1 saved=1 flushed=1\n"
                       "persist S1\nexpect S1 saved=2\n"));
        QCOMPARE(played.refusal + played.failure, QString());
    }

    void showsWaitingMessages()
    {
        const auto played =
            test::play(withLeader("disk S2 delay=30ms\npropose S1 \"a\"\nrun 6ms\n"));
        const DiskRef &disk = played.engine->server(NodeId{1}).disk;
        QVERIFY(disk && disk->save);
        QCOMPARE(disk->save->begin.micros, 105'000);
        QCOMPARE(disk->save->end.micros, 135'000);
        const HeldMessages reply{NodeId{0}, HeldMessages::Type::AppendEntriesReply, 1, Index{2},
                                 Instant{105'000}};
        QVERIFY(disk->waiting == std::vector{reply});
    }

    void listsMessagesForBlockedServerAfterItsSave()
    {
        const auto played =
            test::play(withLeader("disk S1 delay=30ms blocking=on\npropose S1 \"a\"\nrun 11ms\n"));
        const std::vector<Coming> coming = comingOf(*played.engine, played.engine->view(), 2);
        QCOMPARE(coming.size(), std::size_t{2});
        QCOMPARE(coming[0].words, u"The save of S1 ends");
        QVERIFY(coming[1].words.startsWith(u"S1 receives a reply"));
        QCOMPARE(coming[1].at.micros, 130'000);
    }

    void tellsEventsInWords()
    {
        struct Feed : TraceSink {
            Words words;
            QStringList lines;
            void begin(const TraceHeader &header) override { words.begin(header); }
            void take(const Event &event, const Names &names) override
            {
                if (const auto line = words.describe(event, names))
                    lines << QString::fromStdString(line->subject + " " + line->text);
            }
        } feed;
        const auto script = parseScript(
            QStringLiteral("t"),
            withLeader("disk S2 delay=10ms flush=1s\npropose S1 \"a\"\nrun 20ms\npowerfail S2\n"
                       "damage S2 entry=1\nrestart all\n"));
        PureEngine engine(script->setup);
        engine.addSink(&feed);
        QVERIFY(engine.start().ok() && playScript(*script, engine).done.ok());
        const char *setting =
            "Action: set the disk delay to 10 ms and let the cache be flushed every 1000 ms on S2";
        for (const char *line : {setting, "S2 appends entry 2 from S1", "S2 begins to save entry 2",
                                 "S2 has saved entry 2 to the cache", "Action: cut the power of S2",
                                 "S2 loses power, and with it entry 2",
                                 "S2 does not restart: entry 1 of its file is unreadable"})
            QVERIFY2(feed.lines.contains(QLatin1StringView(line)), line);
    }

    /// The end of the program is a crash of all servers: ended saves are kept, flushed or not.
    void resumesWithEndedSaves()
    {
        const QTemporaryDir folder;
        ClusterOptions options = optionsWithFolder(folder);
        const auto script = parseScript(
            QStringLiteral("t"), withLeader("disk flush=9s\ndisk S2 delay=1s\npropose S1 \"a\"\n"
                                            "run 20ms\ncrash S3\ndamage S3 tail=1\n"));
        QCOMPARE(playOnServers(*script, options).fault, std::string());
        options.resume = true;
        const auto cluster = Cluster::make(script->setup, options);
        QVERIFY(cluster.ok() && (*cluster)->start().ok());
        QCOMPARE((*cluster)->server(NodeId{0}).log.lastIndex().value, 2U);
        QCOMPARE((*cluster)->server(NodeId{1}).log.lastIndex().value, 1U);
        QVERIFY(!(*cluster)->server(NodeId{2}).up);
    }

    void refusesWrongLines_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("complaint");
        const auto row = [](const char *text, const char *complaint) {
            QTest::newRow(text) << QByteArray(text) << QString::fromLatin1(complaint);
        };
        row("disk S1", "an option, such as delay=10ms");
        row("disk dealy=5ms", "delay=");
        row("disk delay=9ms..2ms", "wrong order");
        row("disk flush=often", "not a duration");
        row("powerfail", "a server's name, or all");
        row("damage S1", "wipe, tail=N or entry=N");
        row("damage S1 tail=0", "a whole number from 1");
        row("damage S1 wipe tail=1", "a line for each");
    }
    void refusesWrongLines()
    {
        QFETCH(const QByteArray, line);
        QFETCH(const QString, complaint);
        const QString refusal = test::play("cluster 3\n" + line).refusal;
        QVERIFY2(refusal.contains(complaint), qPrintable(refusal));
    }
};

QTEST_MAIN(TestDiskCommands)
#include "tst_disk_commands.moc"
