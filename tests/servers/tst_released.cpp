#include "formats/play.h"
#include "formats/trace/trace_check.h"
#include "own_raft/diagnose.h"
#include "released/released.h"
#include "servers/data_folder/journal.h"
#include "servers/data_folder/run_directory.h"
#include "servers/data_folder/stored_disks.h"
#include "servers/real_run.h"
#include "session/backend/trace_file.h"
#include "session/builtin/replay.h"

#include <QCryptographicHash>
#include <QSettings>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

/// What earlier versions wrote still means the same.
class TestReleased : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void scenariosGiveTheSameTraces_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("hash");
        for (const QString &version : releasedVersions("traces.tsv")) {
            const QString folder = releasedRoot() + u'/' + version;
            for (const QByteArray &line :
                 bytesOf(folder + QStringLiteral("/traces.tsv")).split('\n')) {
                const QList<QByteArray> cells = line.split('\t');
                if (cells.size() == 3)
                    QTest::addRow("%s %s", qPrintable(version), cells[0].constData())
                        << folder + QStringLiteral("/scenarios/") + QString::fromUtf8(cells[0])
                        << cells[1].toInt() << cells[2];
            }
        }
    }
    void scenariosGiveTheSameTraces()
    {
        QFETCH(const QString, file);
        QFETCH(const int, exitCode);
        QFETCH(const QByteArray, hash);
        const Played played = play(bytesOf(file));
        QCOMPARE(played.refusal, QString());
        QVERIFY(played.ending);
        QCOMPARE(flotilla::exitCode(*played.ending), exitCode);
        const QByteArrayView trace(played.trace);
        QCOMPARE(QCryptographicHash::hash(trace, QCryptographicHash::Sha256).toHex(), hash);
    }

    void dataFoldersOpenWhole_data() { versions("data"); }
    void dataFoldersOpenWhole()
    {
        QFETCH(const QString, version);
        const ReleasedFolder folder(version, QStringLiteral("data"));
        const std::string ledger = wordsOfLedger(folder.path() + QStringLiteral("/leader_logs.db"));
        QCOMPARE(ledger, std::string(R"(1: 1:hello 1:put "café" "crème brûlée" 1:without S3)"));
        RealRun run(clusterOf(3), inFolder(folder.path(), true));
        Cluster &cluster = *run.cluster;
        QCOMPARE(words(cluster.server(S1).log), ledger);
        QCOMPARE(words(cluster.server(S2).log), ledger);
        elect(cluster, S1);
        runFor(cluster, Duration::seconds(1));
        QCOMPARE(words(cluster.server(S3).log), ledger + " 2:");
        QCOMPARE(wordsOfLedger(cluster.ledgerFile()), ledger + " 2:");
    }

    /// B leads term 2. That version did not save the votes for it, since it was created later.
    void aCompactedFolderKeepsItsMembersAndVotes()
    {
        const ReleasedFolder folder(QStringLiteral("ec0b1de"), QStringLiteral("compacted"));
        RealRun run(RunDirectory(folder.path()).storedSetup()->setup,
                    inFolder(folder.path(), true));
        Cluster &cluster = *run.cluster;
        QCOMPARE(membersText(cluster.members(), cluster.names()), std::string("S1+S2+B~A"));
        QCOMPARE(cluster.server(S2).status.currentTerm, Term{2});
        QCOMPARE(cluster.server(S2).status.votedFor, cluster.names().find("B"));
        QVERIFY(cluster.timeline().at(Instant{}) == cluster.view());
        elect(cluster, S1);
        runFor(cluster, Duration::millis(200));
        perform(cluster, act::Compact{S1});
        const KeyValueStore &values = stateIn(*cluster.server(S1).log.snapshot()).values;
        QCOMPARE(values.get("x") + values.get("y") + values.get("z"), std::string("1324"));
    }

    /// The files of that version have no copy of the list.
    void changedMembersAreNotGuessed()
    {
        const ReleasedFolder folder(QStringLiteral("ec0b1de"), QStringLiteral("compacted"));
        QVERIFY(QFile::remove(folder.path() + QStringLiteral("/servers.txt")));
        ClusterOptions options = inFolder(folder.path(), true);
        const auto stored = RunDirectory(folder.path()).storedSetup();
        options.guessesServers = stored->isGuess;
        const QString why = whyNotMade(stored->setup, options);
        QVERIFY2(why.contains(u"servers.txt"), qPrintable(why));
    }

    /// From that version on, each server's file has a copy of the list.
    void changedMembersAreReadFromTheCopies()
    {
        const ReleasedFolder folder(QStringLiteral("f2a8aef"), QStringLiteral("compacted"));
        QVERIFY(QFile::remove(folder.path() + QStringLiteral("/servers.txt")));
        const auto stored = RunDirectory(folder.path()).storedSetup();
        ClusterOptions options = inFolder(folder.path(), true);
        options.guessesServers = stored->isGuess;
        RealRun run(stored->setup, options);
        Cluster &cluster = *run.cluster;
        QCOMPARE(membersText(cluster.members(), cluster.names()), std::string("S1+S2+B~A"));
        QCOMPARE(cluster.server(S2).status.votedFor, cluster.names().find("B"));
    }

    /// The file of S2 lacks its last entry.
    void aDamagedFileIsRefusedOrSalvaged()
    {
        const ReleasedFolder folder(QStringLiteral("e99721c"), QStringLiteral("damaged"));
        RealRun run(clusterOf(3), inFolder(folder.path(), true));
        Cluster &cluster = *run.cluster;
        QVERIFY(!cluster.act(act::Restart{{S2}}));
        OptionsChange change;
        change.rulesOff.insert(Rule::RefuseDamaged);
        perform(cluster, act::Set{{}, change});
        perform(cluster, act::Restart{{S2}});
        QCOMPARE(cluster.server(S2).log.lastIndex().next(), cluster.server(S1).log.lastIndex());
    }

    /// In that version, rule.noop=on left noop=off as it was.
    void aRunWithBothNamesOfNoopMayDiffer()
    {
        const ReleasedFolder folder(QStringLiteral("e99721c"), QStringLiteral("corrected"));
        const auto journal = RunDirectory(folder.path()).readJournal();
        QVERIFY(journal && journal->isOfEarlierRaft);
        const RunRecord &run = journal->run;
        const auto correction = replay(run.begun, run.actions, run.end, run.revision)->correction;
        QVERIFY(correction && correction->why.contains(u"noop"));
        QVERIFY(!replay(run.begun, run.actions, run.end, run.revision + 1)->correction);
    }

    void journalsOfRevision3RepeatUnchanged()
    {
        const ReleasedFolder folder(QStringLiteral("bf5bebe"), QStringLiteral("window"));
        for (const char *name : {"/run.flotilla", "/left-1.flotilla"}) {
            const auto journal = readJournalFile(folder.path() + QLatin1StringView(name));
            QVERIFY(journal && !journal->endIsMissing);
            const RunRecord &run = journal->run;
            QCOMPARE(run.revision, 3);
            const auto state = replay(run.begun, run.actions, run.end, run.revision);
            QVERIFY(state && !state->correction && !state->omission);
        }
    }

    void disksKeepTheirOptions()
    {
        const ReleasedFolder folder(QStringLiteral("bf5bebe"), QStringLiteral("disks"));
        const RunDirectory directory(folder.path());
        const Names names = directory.storedSetup()->setup.names();
        const auto actions = storedDisks(directory, names);
        QVERIFY(actions);
        std::string lines;
        for (const act::Disk &action : *actions)
            lines += actionText(action, names) + '\n';
        QCOMPARE(QByteArray::fromStdString(lines), bytesOf(directory.diskOptionsFile()));
        const RealRun run(clusterOf(3), inFolder(folder.path(), true));
        QCOMPARE(run.cluster->server(S1).log.lastIndex(), Index{2});
    }

    void recordingsKeepTheirVerdicts()
    {
        const QFileInfoList files =
            QDir(releasedRoot() + QStringLiteral("/ec0b1de/recordings")).entryInfoList(QDir::Files);
        QCOMPARE(files.size(), 3);
        for (const QFileInfo &file : files) {
            const auto recording = loadRecordings({file.filePath()});
            QVERIFY2(recording, recording ? "" : recording.error().message.c_str());
            const auto broken = diagnose(recording->front()).findings;
            QVERIFY(!broken.empty() && broken.front().text.starts_with("S1 votes for"));
            QVERIFY(loadTrace(file.filePath()));
        }
    }

    void servedRunsRepeatWithoutTheirClients_data() { versions("served"); }
    void servedRunsRepeatWithoutTheirClients()
    {
        QFETCH(const QString, version);
        const ReleasedFolder folder(version, QStringLiteral("served"));
        const auto journal = RunDirectory(folder.path()).readJournal();
        QVERIFY2(journal, journal ? "" : journal.error().message.c_str());
        QVERIFY(!journal->endIsMissing);
        const auto state = replay(journal->run.begun, journal->run.actions, journal->run.end);
        QVERIFY2(state, state ? "" : state.error().message.c_str());
        QCOMPARE(journal->isOfEarlierRaft, version != u"bf5bebe");
        QCOMPARE(journal->run.revision, version == u"bf5bebe" ? 3 : version == u"f2a8aef" ? 2 : 1);
        QVERIFY(!state->correction && !state->omission);
        PureEngine again(*state->state.engine);
        QVERIFY(again.start());
        std::string ledger;
        for (const LedgerRow &row : again.ledger().rows())
            ledger += (ledger.empty() ? "" : " ") + std::to_string(row.entry.term.value) + ":"
                      + std::string(row.entry.value());
        QCOMPARE(ledger, wordsOfLedger(folder.path() + QStringLiteral("/leader_logs.db")));
        QVERIFY(ledger.find("append x 2") != std::string::npos);
    }

    /// The window's last branch goes on, also if run.ini is lost or another run's.
    void theLastBranchGoesOn_data() { versions("window"); }
    void theLastBranchGoesOn()
    {
        QFETCH(const QString, version);
        const ReleasedFolder folder(version, QStringLiteral("window"));
        const QString branch = folder.path() + QStringLiteral("/branch-2");
        for (const char *told : {"branch-2", "", ".", "branch-7"}) {
            QSettings(folder.path() + QStringLiteral("/run.ini"), QSettings::IniFormat)
                .setValue("branch", QLatin1StringView(told));
            QCOMPARE(RunDirectory(folder.path()).describe()->folder,
                     QFile::exists(branch) ? branch : folder.path());
        }
    }

    void tracesAreRead_data() { versions("trace.ndjson"); }
    void tracesAreRead()
    {
        QFETCH(const QString, version);
        const QByteArray text =
            bytesOf(releasedRoot() + u'/' + version + QStringLiteral("/trace.ndjson"));
        const auto verdict = checkTrace({text.data(), static_cast<std::size_t>(text.size())});
        QVERIFY2(verdict, verdict ? "" : verdict.error().message.c_str());
        QVERIFY(verdict->proofs.empty());
    }

private:
    static void versions(const char *entry)
    {
        QTest::addColumn<QString>("version");
        for (const QString &version : releasedVersions(entry))
            QTest::addRow("%s", qPrintable(version)) << version;
    }
};

QTEST_GUILESS_MAIN(TestReleased)
#include "tst_released.moc"
