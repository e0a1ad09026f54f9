#include "formats/files/held_files.h"
#include "formats/full_disk.h"
#include "servers/data_folder/run_directory.h"
#include "servers/raw_sqlite.h"
#include "session/watched.h"

#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

/// The files and sockets of a run with a window, while other programs use them too.
class TestRealFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_window.reset();
        m_home.emplace();
        m_window = std::make_unique<Watched>();
        m_events.clear();
        connect(&session(), &Session::snapshotTaken, this, [this](const Snapshot &snapshot) {
            for (const FeedLine &line : snapshot.feed)
                m_events << QString::fromStdString(line.text);
        });
        session().open(stored(plainRun(clusterOf(3))));
        session().act(act::Timeout{S1});
        awaitCommit();
        send("a");
    }
    void cleanup() { m_window.reset(); }

    void aCopyOfAPausedRunHasAllRows()
    {
        send("b");
        QVERIFY(saveCopy(ledger(), path("../copy.db")));
        QCOMPARE(commandsIn(path("../copy.db")), "ab");
    }

    void timeWaitsForALock_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("ledger") << "leader_logs.db";
        QTest::newRow("server") << "node-S1.db";
    }
    void timeWaitsForALock()
    {
        QFETCH(const QString, name);
        const auto ports = last().real.ports;
        {
            QSqlDatabase other = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
            other.setDatabaseName(path(qPrintable(name)));
            QVERIFY(other.open() && QSqlQuery(other).exec(QStringLiteral("BEGIN IMMEDIATE")));
            session().act(act::Propose{S1, "b"});
            session().setSpeed(1);
            session().play();
            QTRY_VERIFY(last().filesProblem.contains(QStringLiteral("locked ") + name));
            const Instant stopped = m_window->now();
            session().step();
            session().act(act::Propose{S1, "c"});
            session().act(act::Propose{S1, "undone"});
            session().undo();
            session().play();
            const int frames = m_window->snapshots;
            QTRY_VERIFY(m_window->snapshots > frames + 5);
            QCOMPARE(m_window->now(), stopped);
            QVERIFY(last().isInLedgerFile({2}) && !last().isInLedgerFile({3}));
            QCOMPARE(m_events.filter(u"writes entry").size(), 2);
        }
        QSqlDatabase::removeDatabase(name);
        QTRY_COMPARE(commandsIn(ledger()), "abc");
        QTRY_VERIFY(last().filesProblem.isEmpty());
        QCOMPARE(last().real.ports, ports);
        QCOMPARE(m_window->refused, QStringList());
        resumes("abc");
    }

    void returnsToItsFilesAfterAFullDisk()
    {
#ifdef Q_OS_UNIX
        {
            const FullDisk full;
            send("undone");
            session().undo();
            send("b");
        }
        QVERIFY(last().filesProblem.contains(u"in memory") && !last().isInLedgerFile({3}));
        QCOMPARE(m_events.filter(u"writes entry").size(), 2);
        QTRY_VERIFY_WITH_TIMEOUT(last().real.hasAllRows(), 30'000);
        resumes("ab");
#endif
    }

    void aChangedFileIsKeptAndWrittenAgain_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("change");
        for (const char *change :
             {"UPDATE commits SET command = 'mine'", "DELETE FROM commits WHERE log_index = 2",
              "DROP TABLE commits", "ALTER TABLE commits ADD note"})
            QTest::newRow(change) << "leader_logs.db" << change;
        QTest::newRow("a server's rows") << "node-S2.db"
                                         << "UPDATE log SET term = 7";
#ifdef Q_OS_UNIX // Windows does not remove open files
        for (const char *name : {"leader_logs.db", "node-S2.db", "run.flotilla"})
            for (const char *change : {"delete", "replace", "overwrite"})
                QTest::addRow("%s %s", change, name) << name << change;
#endif
    }
    void aChangedFileIsKeptAndWrittenAgain()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, change);
        const QString file = path(qPrintable(name));
        const QString kept = file + QStringLiteral(".lost-1");
        const bool isSql = change[0].isUpper();
        checkFiles();
        if (isSql)
            rawSql(file, change);
        else if (change != u"overwrite")
            QVERIFY(QFile::remove(file));
        if (QFile other(file); !isSql && change != u"delete")
            QVERIFY(other.open(QIODevice::WriteOnly) && other.write("mine") > 0);
        checkFiles();
        QCOMPARE(m_window->refused.size(), 1);
        QVERIFY2(m_window->refused[0].startsWith(name), qPrintable(m_window->refused[0]));
        QCOMPARE(QFile::exists(kept), change != u"delete");
        if (change.contains(u"mine"))
            QCOMPARE(commandsIn(kept), "minemine");
        if (!isSql && change != u"delete")
            QCOMPARE(bytesOfFile(kept), "mine");
        send("b");
        QVERIFY(RunDirectory(path()).readJournal());
        resumes("ab");
    }

    void aTableOfTheUsersOwnIsNoChange()
    {
        rawSql(ledger(), QStringLiteral("CREATE TABLE notes AS SELECT 1"));
        send("b");
        session().undo();
        QCOMPARE(m_window->refused, QStringList());
        QCOMPARE(rawSql(ledger(), QStringLiteral("SELECT * FROM notes")).size(), 1);
    }

    void undoKeepsRowsThatReferToFlotillas_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("table");
        QTest::addColumn<QString>("onDelete");
        for (const char *onDelete : {"CASCADE", "RESTRICT"}) {
            QTest::addRow("ledger %s", onDelete) << "leader_logs.db"
                                                 << "commits" << onDelete;
            QTest::addRow("server %s", onDelete) << "node-S1.db"
                                                 << "log" << onDelete;
        }
    }
    void undoKeepsRowsThatReferToFlotillas()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, table);
        QFETCH(const QString, onDelete);
        const QString file = path(qPrintable(name));
        send("undone");
        rawSql(file, QStringLiteral("CREATE TABLE notes(at REFERENCES %1 ON DELETE %2)")
                         .arg(table, onDelete));
        rawSql(file, QStringLiteral("INSERT INTO notes VALUES(3)"));
        rawSql(file, QStringLiteral("CREATE INDEX mine ON %1(term)").arg(table));
        session().undo();
        QCOMPARE(last().filesProblem + m_window->refused.join(u' '), QString());
        QCOMPARE(rawSql(file, QStringLiteral("SELECT * FROM notes")).size(), 1);
        QCOMPARE(rawSql(file, QStringLiteral("PRAGMA index_info(mine)")).size(), 1);
        resumes("a");
    }

    void undoKeepsFilesNamedLikeAServers()
    {
        session().act(act::Crash{S2}); // so that its file can be copied
        QVERIFY(saveCopy(path("node-S2.db"), path("node-S2_backup.db")));
        QVERIFY(saveCopy(path("node-S2.db-mark"), path("node-S2_backup.db-mark")));
        QVERIFY(saveFile(path("node-notes.db"), "mine"));
        session().undo();
        QCOMPARE(bytesOfFile(path("node-notes.db")), "mine");
        QCOMPARE(rawSql(path("node-S2_backup.db"), QStringLiteral("SELECT * FROM log")).size(), 2);
        resumes("a");
    }

    void theFileOfAnUndoneServerIsKeptForItsTables()
    {
        session().act(act::CreateServer{"S4", {}});
        rawSql(path("node-S4.db"), QStringLiteral("CREATE TABLE notes AS SELECT 1"));
        session().undo();
        QCOMPARE(m_window->refused.filter(u"node-S4.db.lost-1").size(), 1);
        QCOMPARE(rawSql(path("node-S4.db.lost-1"), QStringLiteral("SELECT * FROM notes")).size(),
                 1);
        resumes("a");
    }

    /// The damage is Flotilla's own change.
    void aDamagedFileKeepsItsTables()
    {
        rawSql(path("node-S2.db"), QStringLiteral("CREATE TABLE notes AS SELECT 1"));
        session().act(act::Crash{S2});
        session().act(act::Damage{S2, act::Damage::How::Tail, 1});
        reopenAfter([] {});
        session().undo();
        session().act(act::Damage{S2, act::Damage::How::Tail, 1});
        session().undo();
        QCOMPARE(m_window->refused.join(u' '), QString());
        QCOMPARE(rawSql(path("node-S2.db"), QStringLiteral("SELECT * FROM notes")).size(), 1);
    }

    void undoKeepsAnEditOfACrashedServersFile()
    {
        session().act(act::Crash{S2});
        rawSql(path("node-S2.db"), QStringLiteral("UPDATE log SET term = 7"));
        session().undo();
        QCOMPARE(m_window->refused.filter(u"node-S2.db.lost-1").size(), 1);
        resumes("a");
    }

    void aChangeBetweenTwoRunsIsKeptAndRepaired_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("change"); // "": it is deleted
        for (const char *change :
             {"UPDATE log SET term = 7", "UPDATE state SET current_term = 7",
              "DELETE FROM log WHERE log_index = 2", "ALTER TABLE log ADD x", ""})
            QTest::addRow("server: %s", change) << "node-S2.db" << change;
        for (const char *change : {"UPDATE commits SET command = 'mine'", ""})
            QTest::addRow("ledger: %s", change) << "leader_logs.db" << change;
    }
    void aChangeBetweenTwoRunsIsKeptAndRepaired()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, change);
        const QString file = path(qPrintable(name));
        reopenAfter([&] {
            if (change.isEmpty())
                QFile::remove(file);
            else
                rawSql(file, change);
        });
        QCOMPARE(m_window->refused.size(), 1);
        QVERIFY2(m_window->refused[0].startsWith(name), qPrintable(m_window->refused[0]));
        QCOMPARE(QFile::exists(file + QStringLiteral(".lost-1")), !change.isEmpty());
        resumes("a");
    }

    void filesOfANewerVersionStayAsTheyAre()
    {
        reopenAfter([this] {
            for (const QString &file : {path("node-S1.db"), ledger()})
                rawSql(file, QStringLiteral("PRAGMA user_version=99"));
        });
        QVERIFY2(last().filesProblem.contains(u"a newer version"), qPrintable(last().filesProblem));
        QCOMPARE(QDir(path()).entryList({QStringLiteral("*.lost-*")}), QStringList());
    }

    void aPausedRunWritesItsDeletedFolderAgain()
    {
#ifdef Q_OS_UNIX
        session().act(act::Crash{S3});
        QVERIFY(QDir(path()).removeRecursively());
        QTRY_VERIFY(!m_window->refused.filter(u"leader_logs.db was deleted").isEmpty());
        resumes("a");
#endif
    }

    void anUndoneServerLeavesNoFile()
    {
        session().act(act::CreateServer{"S4", {}});
        session().undo();
        resumes("a");
    }

    /// As after a power failure, or `run --resume` of an earlier version.
    void aRecordThatLacksCommitsGivesWayToTheFiles()
    {
        RunSource old = stored(plainRun({}));
        old.run = RecordedRun{RunDirectory(path()).readJournal()->run, {}, true};
        send("b");
        session().open(old);
        QCOMPARE(m_window->refused.filter(u"record of this run lacks").size(), 1);
        QCOMPARE(m_window->refused.filter(u"earlier-1").size(), 1);
        QCOMPARE(last().view->server(S1)->log.lastIndex(), Index{3});
        resumes("ab");
    }

    void whatSimulatedServersCommitReachesTheFilesLater()
    {
        RunSource simulated = stored(plainRun({}));
        simulated.run = RecordedRun{RunDirectory(path()).readJournal()->run, {}, true};
        simulated.options.simulated = true;
        session().open(simulated);
        send("b");
        QVERIFY(last().real == RealParts() && last().observations.between(0, UINT64_MAX).empty());
        resumes("ab");
    }

    void portsAreThoseThatListen()
    {
        const auto listens = [](quint16 port) {
            QTcpSocket socket;
            socket.connectToHost(QHostAddress::LocalHost, port);
            return socket.waitForConnected();
        };
        session().act(act::Crash{S2});
        QTRY_COMPARE(last().real.ports[1], 0);
        session().undo();
        QCOMPARE(std::ranges::count_if(last().real.ports, listens), 3);
    }

    void bytesAndRowsAreObserved()
    {
        send(std::string(101, 'b'));
        session().act(act::Crash{S2});
        session().undo();
        std::map<std::uint32_t, Observation> byRow;
        for (const Observation &seen : last().observations.between(0, UINT64_MAX))
            if (seen.endpoint != S1 && seen.firstSavedIndex == seen.lastSavedIndex)
                byRow[seen.firstSavedIndex.value] = seen;
        QVERIFY(byRow[2].bytes > 0 && byRow[2].port > 0 && !byRow[2].savedTermAndVote);
        QVERIFY(byRow[3].bytes >= byRow[2].bytes + 100); // it may repeat the entry before
    }

private:
    [[nodiscard]] Session &session()
    {
        return m_window->session;
    }
    [[nodiscard]] const Snapshot &last() const
    {
        return m_window->last;
    }
    [[nodiscard]] QString path(const char *name = "") const
    {
        return QDir::cleanPath(m_home->path() + QStringLiteral("/run/") + QLatin1StringView(name));
    }
    [[nodiscard]] QString ledger() const
    {
        return path("leader_logs.db");
    }
    [[nodiscard]] RunSource stored(RunSource source) const
    {
        source.journalFolder = source.options.dataFolder = path();
        return source;
    }
    static QByteArray commandsIn(const QString &file)
    {
        return rawSql(file, QStringLiteral("SELECT group_concat(command, '') FROM commits"))
            .first()
            .toByteArray();
    }
    void checkFiles()
    {
        session().post([this] { session().backend()->checkFiles(); });
    }
    void awaitCommit()
    {
        const std::uint64_t rows = last().ledgerRows;
        session().runTo({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY(last().ledgerRows > rows && !last().playing);
    }
    void send(const std::string &command)
    {
        session().act(act::Propose{S1, command});
        awaitCommit();
    }
    /// Closes the window, and continues the record in a new one.
    void reopenAfter(const std::function<void()> &change)
    {
        m_window.reset();
        change();
        RunSource again = stored(plainRun({}));
        again.run = RecordedRun{RunDirectory(path()).readJournal()->run, {}, true};
        m_window = std::make_unique<Watched>();
        session().open(again);
    }
    /// All files are sound, and have these commands.
    void resumes(const char *commands)
    {
        RunSource again = stored(plainRun(clusterOf(3)));
        again.options.resume = true;
        m_window->refused.clear();
        session().open(again);
        if (m_window->refused.value(0).contains(u"is moved to")) // unless the record was empty
            m_window->refused.removeFirst();
        QCOMPARE((m_window->refused + m_window->failed).join(u' '), QString());
        QCOMPARE(commandsIn(ledger()), commands);
        QCOMPARE(last().view->server(S1)->log.lastIndex().value, qstrlen(commands) + 1);
    }

    std::optional<QTemporaryDir> m_home;
    std::unique_ptr<Watched> m_window;
    QStringList m_events;
};

QTEST_GUILESS_MAIN(TestRealFiles)
#include "tst_real_files.moc"
