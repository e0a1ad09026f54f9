#include "core/hash.h"
#include "servers/data_folder/data_folder.h"
#include "servers/real_run.h"
#include "servers/sqlite/node_store.h"

#include <QDir>
#include <QScopeGuard>
#include <QSet>
#include <QSignalSpy>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr auto kCommitted = "1: 1:kept 1:kept too";

void copyFiles(const QString &from, const QString &to)
{
    for (const QFileInfo &file : QDir(from).entryInfoList(QDir::Files | QDir::Hidden)) {
        const QString copy = QDir(to).filePath(file.fileName());
        QFile::remove(copy);
        const bool isPassing = file.fileName() == u"flotilla.lock" || copy.endsWith(u"-shm");
        if (!isPassing && !QFile::copy(file.filePath(), copy))
            qFatal("%s can't be copied", qPrintable(file.filePath()));
    }
}

QByteArray contents(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void write(const QString &name, const QByteArray &bytes)
{
    QFile file(name);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
        qFatal("%s can't be written", qPrintable(name));
}

/// A run that has committed two commands. It is killed, so that the write-ahead logs hold its end, or it
/// ends, and there are none.
enum class End { Killed, Closed };
void leaveRun(const QString &folder, const std::string &first, const std::string &second, End end)
{
    const QTemporaryDir live;
    RealRun run(clusterOf(3, 2), inFolder(live.path()));
    elect(*run.cluster, S1);
    perform(*run.cluster, act::Submit{C1, first, {}});
    runFor(*run.cluster, Duration::millis(200));
    // A timer empties the ledger's write-ahead log, unless a reader needs the state before it.
    const auto forgetReader = qScopeGuard([&] { QSqlDatabase::removeDatabase(folder); });
    QSqlDatabase reader = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), folder);
    reader.setDatabaseName(run.cluster->ledgerFile());
    if (end == End::Killed)
        QVERIFY(reader.open() && reader.transaction() && !reader.tables().isEmpty());
    perform(*run.cluster, act::Submit{NodeId{NodeId::kFirstClient + 1}, second, {}});
    runFor(*run.cluster, Duration::seconds(1));
    if (end == End::Closed)
        run.cluster.reset();
    copyFiles(live.path(), folder);
}

const ServerView *leaderOf(const Engine &engine)
{
    for (const ServerView &server : engine.servers())
        if (server.up && server.status.role == Role::Leader)
            return &server;
    return nullptr;
}

QString whyNot(const Result<StoredRun> &run)
{
    return QString::fromStdString(run.error().message);
}

/// All that was committed is in a leader's log again, by nobody's doing.
bool keepsAll(Engine &engine)
{
    for (int i = 0; i < 50 && !leaderOf(engine); ++i)
        runFor(engine, Duration::millis(100));
    runFor(engine, Duration::millis(500));
    const ServerView *leader = leaderOf(engine);
    return leader && words(leader->log).starts_with(kCommitted) && engine.violations().empty()
           && words(engine.ledger()).starts_with(kCommitted);
}

} // namespace

/// A run's folder in which a file was emptied, lost, damaged or mixed up.
class TestStoredRun : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        leaveRun(m_run.path(), "kept", "kept too", End::Killed);
        leaveRun(m_closed.path(), "kept", "kept too", End::Closed);
        leaveRun(m_other.path(), "another", "run's", End::Killed);
    }
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        copyFiles(m_run.path(), m_folder->path());
    }

    /// "No committed entry lost, no silent change of membership, the way to mend it named and working."
    void oneBadFileLosesNothing_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("damage");
        QTest::addColumn<bool>("isLost"); // S2 begins down
        QTest::addColumn<bool>("isTold");
        const struct {
            const char *file = "";
            const char *damage = "";
            bool isLost = false;
            bool isTold = true;
        } cases[]{
            {"node-S2.db", "emptied", true},
            {"node-S2.db", "missing", true},
            {"node-S2.db", "cut in half", true},
            {"node-S2.db", "another server's", true},
            {"node-S2.db", "another run's", true},
            {"node-S2.db-mark", "emptied", false, false},
            {"node-S2.db-mark", "missing", false, false},
            {"node-S2.db-mark", "cut in half", true},
            {"node-S2.db-wal", "emptied", true},
            {"node-S2.db-wal", "missing", true},
            {"node-S2.db-wal", "cut in half", true},
            {"node-S2.db-wal", "another server's", true},
            {"node-S2.db-wal", "another run's", true},
            {"leader_logs.db", "emptied", false},
            {"leader_logs.db", "missing", false},
            {"leader_logs.db", "cut in half", false},
            {"leader_logs.db", "another server's", false},
            {"leader_logs.db", "another run's", false},
            {"leader_logs.db-mark", "emptied", false, false},
            {"leader_logs.db-mark", "missing", false, false},
            {"leader_logs.db-mark", "cut in half", false},
            {"leader_logs.db-wal", "emptied", false},
            {"leader_logs.db-wal", "missing", false},
            {"leader_logs.db-wal", "cut in half", false},
            {"leader_logs.db-wal", "another server's", false},
            {"leader_logs.db-wal", "another run's", false},
            {"servers.txt", "emptied", false, false},
            {"servers.txt", "missing", false, false},
            {"servers.txt", "cut in half", false, false},
            {"servers.txt", "another run's", false, false},
        };
        for (const auto &each : cases)
            QTest::addRow("%s %s", each.file, each.damage)
                << QString::fromLatin1(each.file) << QString::fromLatin1(each.damage) << each.isLost
                << each.isTold;
    }
    void oneBadFileLosesNothing()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, damage);
        QFETCH(const bool, isLost);
        QFETCH(const bool, isTold);
        if (!file.endsWith(u"-wal")) { // which would mend a database
            m_folder = std::make_unique<QTemporaryDir>();
            copyFiles(m_closed.path(), m_folder->path());
        }
        damageFile(file, damage);

        const auto made = Cluster::make(clusterOf(3, 2), inFolder(m_folder->path(), true));
        QVERIFY2(made, made ? "" : made.error().message.c_str());
        Cluster &cluster = **made;
        QSignalSpy lost(&cluster, &Cluster::memoryLost);
        QSignalSpy noted(&cluster, &Cluster::folderNoteRaised);
        QVERIFY(cluster.start());
        QCOMPARE(cluster.setup().voters.size(), std::size_t(3));
        QCOMPARE(cluster.server(S2).up, !isLost);
        QVERIFY(keepsAll(cluster));
        QCOMPARE(wordsOfLedger(cluster.ledgerFile()), words(cluster.ledger()));

        QCOMPARE(lost.size(), isLost ? 1 : 0);
        QCOMPARE(noted.size(), isTold && !isLost ? 1 : 0);
        const QString told = isLost   ? lost.front().at(1).toString()
                             : isTold ? noted.front().front().toString()
                                      : QString();
        const QString database =
            isLost ? m_folder->filePath(file.section(u'-', 0, 1)) : RunDirectory::ledgerName();
        QVERIFY2(told.isEmpty() || told.contains(database), qPrintable(told));
        qInfo("%s %s | %s", qPrintable(file), qPrintable(damage), qPrintable(told));
        if (!isLost)
            return;
        QVERIFY2(told.contains(u"rebuild S2") && told.contains(u"good copy"), qPrintable(told));
        perform(cluster, act::Rebuild{S2});
        runFor(cluster, Duration::seconds(1));
        QVERIFY(words(cluster.server(S2).log).starts_with(kCommitted));
    }

    /// The other way to mend it.
    void aGoodCopyThatIsPutBackCounts()
    {
        damageFile(QStringLiteral("node-S2.db"), QStringLiteral("missing"));
        {
            RealRun run(clusterOf(3, 2), inFolder(m_folder->path(), true));
            QVERIFY(!run.cluster->server(S2).up);
            QVERIFY(keepsAll(*run.cluster));
        }
        for (const char *part : {"node-S2.db", "node-S2.db-wal", "node-S2.db-mark"})
            write(path(part), contents(m_run.filePath(QLatin1String(part))));
        RealRun run(clusterOf(3, 2), inFolder(m_folder->path(), true));
        QVERIFY(run.cluster->server(S2).up);
        QVERIFY(keepsAll(*run.cluster));
    }

    /// A lock passes, and what the file holds is as good as ever: no server is to be rebuilt for it.
    void aLockedFileIsNoLostOne_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("a server's") << QStringLiteral("node-S2.db");
        QTest::newRow("the ledger") << QStringLiteral("leader_logs.db");
    }
    void aLockedFileIsNoLostOne()
    {
        QFETCH(const QString, file);
        const QString connection = QStringLiteral("another program");
        QString why;
        {
            QSqlDatabase other = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), connection);
            other.setDatabaseName(m_folder->filePath(file));
            QVERIFY(other.open());
            QVERIFY(QSqlQuery(other).exec(QStringLiteral("BEGIN IMMEDIATE")));
            why = whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true));
        }
        QSqlDatabase::removeDatabase(connection);
        QVERIFY2(why.contains(file) && why.contains(u"another program has locked it"),
                 qPrintable(why));
        QVERIFY2(!why.contains(u"good copy"), qPrintable(why));
        QCOMPARE(whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true)), QString());
    }

    /// A folder of an earlier version, without a list of its servers.
    void filesThatAreGoneAltogetherLeaveTheirServerInTheCluster()
    {
        for (const char *part : {"node-S2.db", "node-S2.db-wal", "node-S2.db-mark", "servers.txt"})
            QVERIFY(QFile::remove(path(part)));
        RealRun run(clusterOf(3, 2), inFolder(m_folder->path(), true));
        QVERIFY(!run.cluster->server(S2).up);
        QVERIFY(keepsAll(*run.cluster));
    }

    /// Who takes part is what the run knows, not which files remain.
    void otherServersThanTheRunsAreRefused()
    {
        for (const char *part : {"node-S3.db", "node-S3.db-wal", "node-S3.db-mark"})
            QVERIFY(QFile::remove(path(part)));
        const QString why = whyNotMade(clusterOf(2), inFolder(m_folder->path(), true));
        QVERIFY2(why.contains(u"it has the servers S1, S2, S3, but this cluster has S1, S2;"),
                 qPrintable(why));
    }

    /// A server that came later has no vote, and gets none by being resumed.
    void votesStayAsTheyWere()
    {
        const QTemporaryDir folder;
        {
            RealRun run(clusterOf(3, 2), inFolder(folder.path()));
            perform(*run.cluster, act::CreateServer{"S4", {}});
        }
        RealRun run(clusterOf(4, 2), inFolder(folder.path(), true));
        QCOMPARE(run.cluster->setup().voters, clusterOf(3).voters);
        QVERIFY(run.cluster->server(S4).up);
    }

    /// A log names members by their place, so another order would give the vote to others.
    void changedMembersKeepTheirOrder()
    {
        const QTemporaryDir folder;
        {
            RealRun run(clusterOf(3), inFolder(folder.path()));
            elect(*run.cluster, S1);
            runFor(*run.cluster, Duration::millis(200));
            perform(*run.cluster, act::Reconfig{S1, {S1, S2}, {}});
            runFor(*run.cluster, Duration::seconds(1));
        }
        RunSetup turned = clusterOf(3);
        std::swap(turned.servers.front(), turned.servers.back());
        const QString why = whyNotMade(std::move(turned), inFolder(folder.path(), true));
        QVERIFY2(why.contains(u"its servers have to be named in the same order: S1, S2, S3"),
                 qPrintable(why));
        RealRun run(clusterOf(3), inFolder(folder.path(), true));
        QVERIFY(run.cluster->server(S1).log.members().has_value());
    }

    /// "Where a majority is lost, say what can't be known any more."
    void saysWhatCannotBeKnownWithoutAMajority()
    {
        damageFile(QStringLiteral("node-S2.db"), QStringLiteral("emptied"));
        damageFile(QStringLiteral("node-S3.db"), QStringLiteral("missing"));
        const auto before = QDir(m_folder->path()).entryList(QDir::Files);
        const QString why = whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true));
        for (const auto &part : {u"the files of 2 of 3 voters are lost (S2, S3)",
                                 u"restore a good copy of node-S2.db or node-S3.db",
                                 u"Entries 1 to 3 were committed, and S1 has them", u"is unknown"})
            QVERIFY2(why.contains(part), qPrintable(why));
        QCOMPARE(contents(path("node-S2.db-wal")),
                 contents(m_run.filePath(QStringLiteral("node-S2.db-wal"))));
        QVERIFY(before.contains(QStringLiteral("leader_logs.db")));
        QVERIFY(QFile::exists(path("leader_logs.db")));
    }

    /// "Any change to any one file leads to a run without a lost committed entry, or to a message."
    void anyChangeToAnyFileIsHarmlessOrTold()
    {
        const int changes = qEnvironmentVariableIntValue("FLOTILLA_SOAK") ? 5000 : 60;
        int told = 0;
        for (int seed = 0; seed < changes; ++seed) {
            init();
            const QString changed = changeAnything(static_cast<std::uint64_t>(seed));
            const auto run =
                readStoredRun(RunDirectory(m_folder->path()), clusterOf(3, 2), Durability::Os);
            QVERIFY2(run, qPrintable(run ? QString() : changed + u' ' + whyNot(run)));
            told += run->lost.empty() && run->notes.isEmpty() ? 0 : 1;
            PureEngine engine(run->setup);
            QVERIFY(engine.start());
            QVERIFY2(keepsAll(engine), qPrintable(changed));
            QCOMPARE(engine.setup().voters.size(), std::size_t(3));
        }
        QVERIFY(told > changes / 4);
        qInfo("%d changes, %d told, the rest without an effect", changes, told);
    }

    /// File systems that don't tell upper case from lower keep one file for both.
    void namesThatDifferInCaseHaveFilesThatDifferInMore()
    {
        RunSetup setup = clusterOf(3, 2);
        setup.servers[0].name = "node";
        setup.servers[1].name = "Node";
        setup.servers[2].name = "NODE";
        const QTemporaryDir folder;
        {
            RealRun run(setup, inFolder(folder.path()));
            elect(*run.cluster, S1);
        }
        QSet<QString> names;
        const QStringList files = QDir(folder.path()).entryList({QStringLiteral("*.db")});
        for (const QString &name : files)
            names << name.toLower();
        QCOMPARE(names.size(), 4);                     // with the ledger's
        std::swap(setup.servers[0], setup.servers[2]); // named in another order
        RealRun run(setup, inFolder(folder.path(), true));
        for (const ServerView &server : run.cluster->servers())
            QVERIFY(server.up && server.log.lastIndex() == Index{1});
    }

    /// As 38fe43f left it where the file system does tell them apart.
    void filesWhoseNamesDifferInCaseKeepOpening()
    {
        const Names names{{"a", "A"}, {}};
        const QString folder = m_folder->path();
        write(path("node-a.db"), "x");
        write(path("node-A.db"), "x");
        if (contents(path("node-a.db")).isEmpty()
            || QDir(folder).entryList({QStringLiteral("node-?.db")}).size() < 2)
            QSKIP("this file system doesn't tell upper case from lower");
        QCOMPARE(RunDirectory(folder).serverFile(names, S1), path("node-a.db"));
        QCOMPARE(RunDirectory(folder).serverFile(names, S2), path("node-A.db"));
    }

    /// QLockFile's format: process, program, machine.
    void aLockOfAnotherMachineIsNamed()
    {
        write(path("flotilla.lock"), "4711\nflotilla\nthe-old-laptop\n");
        const QString why = whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true));
        QVERIFY2(why.contains(u"the machine the-old-laptop") && why.contains(u"delete")
                     && why.contains(u"flotilla.lock"),
                 qPrintable(why));
        QVERIFY(QFile::remove(path("flotilla.lock")));
        QCOMPARE(whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true)), QString());
    }

    /// A power cut leaves it without its bytes.
    void aLockThatNamesNobodyIsNone()
    {
        write(path("flotilla.lock"), {});
        QCOMPARE(whyNotMade(clusterOf(3, 2), inFolder(m_folder->path(), true)), QString());
    }

private:
    [[nodiscard]] QString path(const char *name) const
    {
        return m_folder->filePath(QLatin1String(name));
    }

    void damageFile(const QString &name, const QString &damage) const
    {
        const QString file = m_folder->filePath(name);
        const QByteArray before = contents(file);
        if (before.isEmpty())
            qFatal("%s is not there", qPrintable(name));
        QString donor = name;
        donor.replace(QStringLiteral("node-S2"), QStringLiteral("node-S1"))
            .replace(QStringLiteral("leader_logs"), QStringLiteral("node-S1"));
        if (damage == u"missing")
            QFile::remove(file);
        else if (damage == u"emptied")
            write(file, {});
        else if (damage == u"cut in half")
            write(file, before.first(before.size() / 2));
        else if (damage == u"another server's")
            write(file, contents(m_folder->filePath(donor)));
        else
            write(file, contents(m_other.filePath(name)));
    }

    /// Returns what was done.
    [[nodiscard]] QString changeAnything(std::uint64_t seed) const
    {
        const QDir folder(m_folder->path());
        const QStringList files = folder.entryList(QDir::Files, QDir::Name);
        const auto pick = [&](int what, qsizetype below) {
            return static_cast<qsizetype>(hashOf(seed, what) % static_cast<std::uint64_t>(below));
        };
        const QString &name = files[pick(1, files.size())];
        QByteArray bytes = contents(folder.filePath(name));
        const qsizetype at = pick(2, bytes.size());
        QString change;
        switch (pick(3, 7)) {
        case 0:
            QFile::remove(folder.filePath(name));
            return name + QStringLiteral(" removed");
        case 1:
            bytes.truncate(at);
            change = QStringLiteral("cut at %1").arg(at);
            break;
        case 2:
            bytes[at] = static_cast<char>(bytes[at] ^ (1 << pick(4, 8)));
            change = QStringLiteral("bit turned in %1").arg(at);
            break;
        case 3:
            bytes.replace(at, bytes.size() - at, QByteArray(bytes.size() - at, '\0'));
            change = QStringLiteral("zeros from %1 on").arg(at);
            break;
        case 4:
            bytes += bytes.first(at);
            change = QStringLiteral("%1 bytes more").arg(at);
            break;
        case 5:
            bytes = contents(folder.filePath(files[pick(5, files.size())]));
            change = QStringLiteral("is now %1").arg(files[pick(5, files.size())]);
            break;
        default:
            bytes = contents(m_other.filePath(name));
            change = QStringLiteral("is now another run's");
        }
        write(folder.filePath(name), bytes);
        return QStringLiteral("%1: %2 (seed %3)").arg(name, change).arg(seed);
    }

    QTemporaryDir m_run; ///< as it was when it was killed
    QTemporaryDir m_closed;
    QTemporaryDir m_other; ///< another run of the same servers
    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestStoredRun)
#include "tst_stored_run.moc"
