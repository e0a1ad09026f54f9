#include "formats/scenario/parser.h"
#include "servers/data_folder/journal.h"
#include "servers/data_folder/run_directory.h"
#include "servers/real_run.h"

#include <QDir>
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr auto kLines = "cluster S1 S2 S3 heartbeat=20ms\nclient C1\n";
const QString kJournal = QStringLiteral("run.flotilla");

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
    journal.open(RunDirectory(folder), begun);
    QVERIFY(journal.rewrite(*run.cluster));
    elect(*run.cluster, S1);
    for (int i = 0; i < 4; ++i) {
        runFor(*run.cluster, Duration::seconds(1));
        perform(*run.cluster, act::Propose{S1, word});
        QVERIFY(journal.append(*run.cluster));
    }
    journal.leave(*run.cluster);
    Branches branches{2, std::vector<BranchFacts>(2)};
    branches.all[1].id = 2;
    branches.all[1].parent = 1;
    journal.setBranches(branches);
    perform(*run.cluster, act::Crash{S3});
    runFor(*run.cluster, Duration::seconds(1));
    QVERIFY(journal.append(*run.cluster) && journal.setPending(false));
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
class TestRunDirectory : public QObject {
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
        QVERIFY(directory().readJournal());
        damageFile(kJournal);
        const auto journal = directory().readJournal();
        QVERIFY(!journal);
        QVERIFY(
            QString::fromStdString(journal.error().message).contains(m_folder->filePath(kJournal)));
        QCOMPARE(serversOf(describeWith("setup", kLines).setup), kServers);
    }

    /// Wherever it is cut: all that was done is there, or it is told.
    void aCutJournalLosesNoActionInSilence()
    {
        const QString file = m_folder->filePath(kJournal);
        const QByteArray all = contents(file);
        const std::size_t actions = directory().readJournal()->run.actions.size();
        int whole = 0;
        for (qsizetype size = 0; size < all.size(); ++size) {
            write(file, all.first(size));
            const auto journal = directory().readJournal();
            QVERIFY(!journal || journal->run.actions.size() == actions);
            whole += journal ? 1 : 0;
        }
        QVERIFY(whole < all.size() / 4);
    }

    /// A new run that begins with the servers' files takes nothing away from the one before it.
    void anEarlierRunIsKeptWithItsBranches_data() const { everyDamage_data(); }
    void anEarlierRunIsKeptWithItsBranches()
    {
        damageFile(kJournal);
        const QByteArray before = contents(m_folder->filePath(kJournal));
        for (const int number : {1, 2}) {
            PureEngine engine(clusterOf(3));
            QVERIFY(engine.start());
            Journal journal;
            QCOMPARE(*directory().moveRecordToEarlierFolder(),
                     m_folder->filePath(QStringLiteral("earlier-%1").arg(number)));
            journal.open(directory(), clusterOf(3));
            QVERIFY(journal.rewrite(engine));
            QCOMPARE(*directory().moveRecordToEarlierFolder(),
                     QString()); // nothing has happened in it
            QVERIFY(engine.run(Instant{} + Duration::seconds(1)) && journal.append(engine));
            journal.setBranches({1, std::vector<BranchFacts>(1)});
            QVERIFY(journal.append(engine) && directory().readJournal());
            QVERIFY(directory().readBranches().left.empty());
        }
        const QString earlier = m_folder->filePath(QStringLiteral("earlier-1"));
        QCOMPARE(contents(earlier + u'/' + kJournal), before);
        QCOMPARE(RunDirectory(earlier).readBranches().left.size(), std::size_t(1));
        QVERIFY(RunDirectory(m_folder->filePath(QStringLiteral("earlier-2"))).readJournal());
    }

    void branchesComeBackWithoutTheirNames_data() const { everyDamage_data(); }
    void branchesComeBackWithoutTheirNames()
    {
        QCOMPARE(directory().readBranches().left.size(), std::size_t(1));
        damageFile(QStringLiteral("branches.ini"));
        const PastBranches past = directory().readBranches();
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
        row("all that tells but the list of servers", {database, mark, kJournal});
        row("all that tells but run.ini", {database, list, kJournal});
    }
    void everyServerTakesPartWhoseFileIsLost()
    {
        QFETCH(const QStringList, gone);
        for (const QString &name : gone)
            QVERIFY(QFile::remove(m_folder->filePath(name)));
        std::vector<const char *> told{kLines, ""}; // by run.ini
        if (!gone.contains(kJournal))
            told.insert(told.end(), {"cluster S1 S2", "cluster A B C D E"}); // another run's
        for (const char *lines : told)
            QCOMPARE(serversOf(describeWith("setup", lines).setup), kServers);
        QCOMPARE(describeWith("setup", kLines).setup.options.heartbeat, Duration::millis(20));
    }

    /// Each source names the servers in another order. They are removed one after the other.
    void membersFollowTheOrderOfPrecedence()
    {
        const auto servers = [this] {
            return serversOf(directory().describe()->setup).join(QString());
        };
        const auto setupOfLines = [](const char *lines) {
            return parseScript(QStringLiteral("lines"), lines)->setup;
        };
        const RunSetup recorded = setupOfLines("cluster S3 S1 S2");
        PureEngine engine(recorded);
        Journal journal;
        journal.open(directory(), recorded);
        QVERIFY(engine.start() && journal.append(engine));
        journal.open(RunDirectory(), {});
        QVERIFY(directory().create(setupOfLines("cluster S2 S3 S1")));
        MemberList list = *directory().memberList();
        std::swap(list.servers.front(), list.servers.back());
        QVERIFY(directory().setMemberList(list));

        QCOMPARE(servers(), QStringLiteral("S3S2S1")); // servers.txt
        QVERIFY(QFile::remove(m_folder->filePath(QStringLiteral("servers.txt"))));
        QCOMPARE(servers(), QStringLiteral("S1S2S3")); // its copies
        for (const QString &name : kServers)
            write(m_folder->filePath(QStringLiteral("node-%1.db").arg(name)), "damaged");
        for (const QString &name : QDir(m_folder->path()).entryList({QStringLiteral("*-wal")}))
            QVERIFY(QFile::remove(m_folder->filePath(name)));
        QCOMPARE(servers(), QStringLiteral("S2S3S1")); // run.ini, which names exactly these
        QVERIFY(directory().create(setupOfLines("cluster S2 S1")));
        QCOMPARE(servers(), QStringLiteral("S3S1S2")); // the journal
        QVERIFY(!directory().storedSetup()->isGuess);
        QVERIFY(QFile::remove(directory().journalFile()));
        QCOMPARE(servers(), QStringLiteral("S2S1S3 without a vote")); // any run.ini
        QVERIFY(!directory().describe()->guessesServers);
        QVERIFY(QFile::remove(m_folder->filePath(QStringLiteral("run.ini"))));
        QCOMPARE(servers(), QStringLiteral("S1S2S3")); // the names of the files
        QVERIFY(directory().describe()->guessesServers);
    }

    void keepsTitleBookmarksAndProgress()
    {
        QVERIFY(directory().setTitle(QStringLiteral("too early"), false));
        QVERIFY(!directory().lastPlayed().isValid());
        QVERIFY(directory().create(clusterOf(3, 1)));
        QVERIFY(directory().setTitle(QStringLiteral("a title"), true));
        QVERIFY(directory().setBookmarks({{Instant{1}, QStringLiteral("a")}, {Instant{2}, {}}}));
        QVERIFY(directory().setBookmarks({{Instant{3}, QStringLiteral("b")}}));
        QVERIFY(directory().setProgress(Instant{60'000'000}));
        const PastRun run = *directory().describe();
        QCOMPARE(run.title, QStringLiteral("a title"));
        QVERIFY(run.hasOwnTitle == true);
        QCOMPARE(run.bookmarks.size(), std::size_t(1));
        QCOMPARE(run.bookmarks.front().at, Instant{3});
        QCOMPARE(run.bookmarks.front().caption, QStringLiteral("b"));
        QCOMPARE(run.end, Instant{60'000'000});
        QVERIFY(run.lastPlayed.isValid());
    }

    void aJournalReportsAFailureAndRecovers()
    {
        const RunDirectory missing(m_folder->filePath(QStringLiteral("missing")));
        PureEngine engine(clusterOf(3));
        QVERIFY(engine.start());
        Journal journal;
        QVERIFY(journal.append(engine) && journal.announce(engine)); // without a directory
        journal.open(missing, clusterOf(3));
        QVERIFY(!journal.rewrite(engine) && !journal.append(engine));
        QVERIFY(QString::fromStdString(journal.error().message).startsWith(missing.journalFile()));
        QVERIFY(QDir().mkdir(missing.path()));
        perform(engine, act::Crash{S1});
        QVERIFY(journal.append(engine));
        QCOMPARE(missing.readJournal()->run.actions.size(), std::size_t(1));
    }

    /// run.ini may be lost or older than the last branch.
    void theNewestBranchGoesOn()
    {
        const QDir root(m_folder->path());
        QCOMPARE(directory().describe()->folder, root.path());
        for (const char *name : {"branch-2", "branch-10", "branch-11"})
            QVERIFY(root.mkdir(QLatin1StringView(name)));
        const QString list = QStringLiteral("/servers.txt");
        for (const char *name : {"branch-2", "branch-10"}) // the last one never came up
            QVERIFY(QFile::copy(root.path() + list, root.filePath(QLatin1StringView(name)) + list));
        QCOMPARE(directory().describe()->folder, root.filePath(QStringLiteral("branch-10")));
        QCOMPARE(describeWith("branch", "branch-2").folder,
                 root.filePath(QStringLiteral("branch-10")));
        // Another run's run.ini.
        QCOMPARE(describeWith("branch", "branch-99").folder,
                 root.filePath(QStringLiteral("branch-10")));
    }

    void aUsersFolderIsNoBranchFolder()
    {
        const QDir root(m_folder->path());
        QVERIFY(directory().create(clusterOf(3, 1)));
        const QStringList files = root.entryList(QDir::Files);
        QVERIFY(root.mkdir(QStringLiteral("branch-1")) && root.mkdir(QStringLiteral("branch-2")));
        write(root.filePath(QStringLiteral("branch-1/notes.txt")), "mine");
        for (const QString &name : files) // a copy of the run
            QVERIFY(QFile::copy(root.filePath(name),
                                root.filePath(QStringLiteral("branch-2/") + name)));
        QCOMPARE(directory().branchFolders(), QStringList());
    }

    void aUsersFileIsNoBranch()
    {
        const QDir root(m_folder->path());
        const QByteArray journal = contents(root.filePath(kJournal));
        const std::map<std::string, QByteArray> own{{"left-wing.flotilla", kLines},
                                                    {"left-7.flotilla", kLines},
                                                    {"left-08.flotilla", journal},
                                                    {"left-1 copy.flotilla", journal}};
        for (const auto &[name, bytes] : own)
            write(root.filePath(QString::fromStdString(name)), bytes);
        const PastBranches past = directory().readBranches();
        QCOMPARE(past.left.size(), std::size_t(1));
        QVERIFY(directory().setBranches(past.facts));
        (void)directory().moveRecordToEarlierFolder();
        for (const auto &[name, bytes] : own)
            QCOMPARE(contents(root.filePath(QString::fromStdString(name))), bytes);
    }

    void anEditedBranchIsKept()
    {
        const QString file = directory().journalFile(1);
        const QByteArray edited = contents(file).replace("kept", "mine");
        write(file, edited);
        QVERIFY(directory().setBranches(directory().readBranches().facts));
        QCOMPARE(contents(file + QStringLiteral(".lost-1")), edited);
    }

private:
    [[nodiscard]] RunDirectory directory() const { return RunDirectory(m_folder->path()); }
    /// Describes the run with this value in run.ini.
    [[nodiscard]] PastRun describeWith(const char *key, const char *value) const
    {
        QSettings(m_folder->filePath(QStringLiteral("run.ini")), QSettings::IniFormat)
            .setValue(key, QLatin1StringView(value));
        auto run = directory().describe();
        if (!run)
            qFatal("the directory holds no run");
        return *std::move(run);
    }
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

QTEST_GUILESS_MAIN(TestRunDirectory)
#include "tst_run_directory.moc"
