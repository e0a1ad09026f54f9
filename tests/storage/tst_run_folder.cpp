#include "cluster/real_run.h"
#include "storage/journal.h"
#include "storage/run_folder.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr auto kLines = "cluster S1 S2 S3 heartbeat=20ms\nclient C1\n";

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

/// A run as the window keeps it, with a branch that was left.
void leaveRun(const QString &folder, const std::string &word)
{
    const RunSetup begun = clusterOf(3, 1);
    RealRun run(begun, inFolder(folder));
    Journal journal;
    mustWork(journal.begin(folder, begun, *run.cluster));
    elect(*run.cluster, S1);
    for (int i = 0; i < 4; ++i) {
        runFor(*run.cluster, Duration::seconds(1));
        perform(*run.cluster, act::Propose{S1, word});
        mustWork(journal.goOn(*run.cluster));
    }
    mustWork(journal.leave(1));
    Branches branches{2, std::vector<BranchFacts>(2)};
    branches.all[1].id = 2;
    branches.all[1].parent = 1;
    journal.tell(branches);
    perform(*run.cluster, act::Crash{S3});
    runFor(*run.cluster, Duration::seconds(1));
    mustWork(journal.goOn(*run.cluster));
}

QStringList serversOf(const RunSetup &setup)
{
    QStringList names;
    for (std::size_t i = 0; i < setup.servers.size(); ++i)
        names << QString::fromStdString(setup.servers[i].name)
                     + (setup.voters.contains(Names::serverId(i))
                            ? QString()
                            : QStringLiteral(" without a vote"));
    return names;
}

const QStringList kServers{QStringLiteral("S1"), QStringLiteral("S2"), QStringLiteral("S3")};

} // namespace

/// What the window knows of a run whose files have suffered.
class TestRunFolder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        leaveRun(m_run.path(), "kept");
        leaveRun(m_other.path(), "another run's");
    }
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        for (const QString &name : QDir(m_run.path()).entryList(QDir::Files))
            QFile::copy(m_run.filePath(name), m_folder->filePath(name));
    }

    void everyDamage_data() const
    {
        QTest::addColumn<QString>("damage");
        for (const char *damage : {"emptied", "missing", "cut in half", "another run's"})
            QTest::newRow(damage) << QString::fromLatin1(damage);
    }

    /// Then the window goes on with the servers' files, where all that was committed is.
    void aJournalThatLacksAnActionIsRefused_data() const { everyDamage_data(); }
    void aJournalThatLacksAnActionIsRefused()
    {
        QVERIFY(readJournal(m_folder->path()));
        damageFile(Journal::fileName());
        const auto journal = readJournal(m_folder->path());
        QVERIFY(!journal);
        QVERIFY(QString::fromStdString(journal.error().message)
                    .contains(m_folder->filePath(Journal::fileName())));
        const auto setup = storedSetup(m_folder->path(), m_folder->path(), kLines);
        QVERIFY(setup);
        QCOMPARE(serversOf(*setup), kServers);
    }

    /// Wherever it is cut: all that was done is there, or it is told.
    void aCutJournalLosesNoActionInSilence()
    {
        const QString file = m_folder->filePath(Journal::fileName());
        const QByteArray all = contents(file);
        const std::size_t actions = readJournal(m_folder->path())->run.actions.size();
        int whole = 0;
        for (qsizetype size = 0; size < all.size(); ++size) {
            write(file, all.first(size));
            const auto journal = readJournal(m_folder->path());
            QVERIFY(!journal || journal->run.actions.size() == actions);
            whole += journal ? 1 : 0;
        }
        QVERIFY(whole < all.size() / 4);
    }

    /// A new run that begins with the servers' files takes nothing away from the one before it.
    void anEarlierRunIsKeptWithItsBranches_data() const { everyDamage_data(); }
    void anEarlierRunIsKeptWithItsBranches()
    {
        damageFile(Journal::fileName());
        const QByteArray before = contents(m_folder->filePath(Journal::fileName()));
        for (const int number : {1, 2}) {
            PureEngine engine(clusterOf(3));
            QVERIFY(engine.start());
            Journal journal;
            QVERIFY(journal.begin(m_folder->path(), clusterOf(3), engine));
            QVERIFY(engine.run(Instant{} + Duration::seconds(1)) && journal.goOn(engine));
            journal.tell({1, std::vector<BranchFacts>(1)});
            QVERIFY(readJournal(m_folder->path()));
            QVERIFY(readBranches(m_folder->path()).left.empty());
            QVERIFY(QFile::exists(m_folder->filePath(QStringLiteral("earlier-%1").arg(number))));
        }
        const QString earlier = m_folder->filePath(QStringLiteral("earlier-1"));
        QCOMPARE(contents(earlier + u'/' + Journal::fileName()), before);
        QCOMPARE(readBranches(earlier).left.size(), std::size_t(1));
        QVERIFY(readJournal(m_folder->filePath(QStringLiteral("earlier-2"))));
    }

    void branchesComeBackWithoutTheirNames_data() const { everyDamage_data(); }
    void branchesComeBackWithoutTheirNames()
    {
        QCOMPARE(readBranches(m_folder->path()).left.size(), std::size_t(1));
        damageFile(QStringLiteral("branches.ini"));
        const PastBranches past = readBranches(m_folder->path());
        QCOMPARE(past.left.size(), std::size_t(1));
        QCOMPARE(past.facts.all.size(), std::size_t(2));
        QVERIFY(past.facts.find(past.facts.current) && past.facts.find(past.left.begin()->first));
    }

    /// "Membership comes from what the run knows, never from which files remain."
    void everyServerTakesPartWhoseFileIsLost_data() const
    {
        QTest::addColumn<QStringList>("gone");
        const auto row = [](const char *name, const QStringList &gone) {
            QTest::newRow(name) << gone;
        };
        const QString database = QStringLiteral("node-S2.db");
        const QString mark = QStringLiteral("node-S2.db-mark");
        const QString list = QStringLiteral("servers.txt");
        row("its database", {database});
        row("its mark too", {database, mark});
        row("the list of servers too", {database, mark, list});
        row("only the list of servers", {list});
        row("all that tells but the list of servers", {database, mark, Journal::fileName()});
        row("all that tells but run.ini", {database, list, Journal::fileName()});
    }
    void everyServerTakesPartWhoseFileIsLost()
    {
        QFETCH(const QStringList, gone);
        for (const QString &name : gone)
            QVERIFY(QFile::remove(m_folder->filePath(name)));
        const QString path = m_folder->path();
        std::vector<const char *> told{kLines, ""}; // by run.ini
        if (!gone.contains(Journal::fileName()))
            told.insert(told.end(), {"cluster S1 S2", "cluster A B C D E"}); // another run's
        for (const char *lines : told) {
            const auto setup = storedSetup(path, path, lines);
            QVERIFY(setup);
            QCOMPARE(serversOf(*setup), kServers);
        }
        QCOMPARE(storedSetup(path, path, kLines)->options.heartbeat, Duration::millis(20));
    }

    /// run.ini may be lost or older than the last branch.
    void theNewestBranchGoesOn()
    {
        const QDir root(m_folder->path());
        QCOMPARE(liveFolder(root.path()), root.path());
        for (const char *name : {"branch-2", "branch-10", "branch-11"})
            QVERIFY(root.mkdir(QLatin1StringView(name)));
        const QString list = QStringLiteral("/servers.txt");
        for (const char *name : {"branch-2", "branch-10"}) // the last one never came up
            QVERIFY(QFile::copy(root.path() + list, root.filePath(QLatin1StringView(name)) + list));
        QCOMPARE(liveFolder(root.path()), root.filePath(QStringLiteral("branch-10")));
        QCOMPARE(liveFolder(root.path(), QStringLiteral("branch-2")),
                 root.filePath(QStringLiteral("branch-10")));
        // Another run's run.ini.
        QCOMPARE(liveFolder(root.path(), QStringLiteral("branch-99")),
                 root.filePath(QStringLiteral("branch-10")));
    }

private:
    void damageFile(const QString &name) const
    {
        QFETCH(const QString, damage);
        const QString file = m_folder->filePath(name);
        const QByteArray before = contents(file);
        if (damage == u"missing")
            QFile::remove(file);
        else if (damage == u"emptied")
            write(file, {});
        else if (damage == u"cut in half")
            write(file, before.first(before.size() / 2));
        else
            write(file, contents(m_other.filePath(name)));
    }

    QTemporaryDir m_run;
    QTemporaryDir m_other;
    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestRunFolder)
#include "tst_run_folder.moc"
