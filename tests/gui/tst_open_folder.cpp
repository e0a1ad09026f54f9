#include "gui/time/bookmarks.h"
#include "gui/ways_to_open.h"
#include "released/released.h"
#include "servers/data_folder/journal.h"
#include "servers/raw_sqlite.h"
#include "session/session_thread.h"

#include <QAbstractFileIconProvider>
#include <QFileSystemModel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSettings>
#include <QStandardPaths>
#include <QTest>

#include <algorithm>
#include <memory>
#include <optional>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QString commitsOf(const QString &ledger)
{
    const QString query = QStringLiteral("SELECT log_index || ' ' || term || ' ' || leader || ' ' "
                                         "|| command || ';' FROM commits ORDER BY log_index");
    QString all;
    for (const QVariant &row : rawSql(ledger, query))
        all += row.toString();
    return all;
}

/// Returns the commits of each leader_logs.db in a folder and below it.
QStringList historiesIn(const QString &folder)
{
    QStringList all;
    QDirIterator files(folder, {RunDirectory::ledgerName()}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext())
        all << commitsOf(files.next());
    return all;
}

QStringList captionsOf(const std::vector<RunBookmark> &bookmarks)
{
    QStringList captions;
    for (const RunBookmark &bookmark : bookmarks)
        captions << bookmark.caption + u'@' + QString::number(bookmark.at.micros);
    return captions;
}

} // namespace

/// A folder opens as it was left, in whichever way, and a run is stored where the user expects it.
class TestOpenFolder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_open_folder"));
    }
    void init()
    {
        QSettings().clear();
        QSettings().setValue(RunOpener::kDurabilityKey, QStringLiteral("os"));
        m_home.emplace();
    }
    void cleanup() { close(); }

    static void aReleasedFolderKeepsAll_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("way");
        const QDir::Filters folders = QDir::Dirs | QDir::NoDotAndDotDot;
        const QString versions = qEnvironmentVariable("FLOTILLA_RELEASED", QStringLiteral("*"));
        for (const QFileInfo &version : QDir(releasedRoot()).entryInfoList({versions}, folders))
            for (const QFileInfo &run : QDir(version.filePath()).entryInfoList(folders))
                for (const QString &way : waysToOpen())
                    if (const RunDirectory files(run.filePath());
                        QFile::exists(way == u"record" ? files.journalFile() : files.ledgerFile()))
                        QTest::addRow("%s/%s %s", qPrintable(version.fileName()),
                                      qPrintable(run.fileName()), qPrintable(way))
                            << version.fileName() << run.fileName() << way;
    }
    void aReleasedFolderKeepsAll()
    {
        QFETCH(const QString, version);
        QFETCH(const QString, name);
        QFETCH(const QString, way);
        const ReleasedFolder untouched(version, name);
        const PastRun past = RunDirectory(untouched.path()).describe().value();
        const auto branches = 1 + QDir(past.root).entryList({QStringLiteral("left-*")}).size();
        const auto end = endOfJournalFile(RunDirectory(past.root).journalFile());
        const ReleasedFolder copy(version, name);
        open(way, copy.path());
        QCOMPARE(live().dataFolder, copy.path());
        if (way == u"resume" && end) {
            QCOMPARE(live().view->now, Instant{});
            QCOMPARE(bookmarks(), QStringList());
            QTRY_VERIFY2(!movedTo().isEmpty(), qPrintable(said()));
            start(beginToOpen(QStringLiteral("argument"), movedTo()));
        }
        QCOMPARE(bookmarks(), captionsOf(past.bookmarks));
        QCOMPARE(std::ssize(live().branches->all), branches);
        QCOMPARE(live().view->now, end.value_or(Instant{}));
        // The first two versions did not store all that a run needs, and the window says so.
        const bool isWhole = name != u"damaged" && version != u"38fe43f" && version != u"ec0b1de";
        if (!end)
            QVERIFY2(!said().contains(u"run.flotilla") && !(isWhole && isProblem()),
                     qPrintable(said()));
        close();

        QCOMPARE(captionsOf(RunDirectory(copy.path()).bookmarks()),
                 way == u"resume" ? QStringList() : captionsOf(past.bookmarks));
        // A correction of Raft changes these runs, so their commits are in a copy.
        const bool isCorrected = way != u"resume" && (name == u"corrected" || name == u"refused");
        const QString current = name == u"two-histories" ? past.root : past.folder;
        if (!isCorrected)
            QCOMPARE(commitsOf(RunDirectory(copy.path()).ledgerFile()),
                     commitsOf(RunDirectory(current).ledgerFile()));
        const QStringList kept = historiesIn(copy.path());
        for (const QString &history : historiesIn(untouched.path()))
            QVERIFY2(std::ranges::any_of(
                         kept, [&](const QString &one) { return one.startsWith(history); }),
                     qPrintable(history));
    }

    static void takesCommandsAfterTheCommandLine_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isDriven");
        QTest::newRow("serve, with an external client") << "served" << false;
        QTest::newRow("drive") << "served" << true;
        QTest::newRow("run") << "disks" << false;
    }
    void takesCommandsAfterTheCommandLine()
    {
        QFETCH(const QString, name);
        QFETCH(const bool, isDriven);
        const ReleasedFolder copy(QStringLiteral("bf5bebe"), name);
        if (isDriven) {
            QProcess drive;
            drive.start(QStringLiteral(FLOTILLA_CLI),
                        {QStringLiteral("drive"), QStringLiteral("--data"), copy.path(),
                         QStringLiteral("--resume")});
            drive.write("cluster 3\nrun 1s\nend\n");
            QVERIFY(drive.waitForFinished());
            QVERIFY(drive.readAllStandardError().contains("earlier-1"));
        }
        open(QStringLiteral("flag"), copy.path());
        auto *field = m_window->findChild<QLineEdit *>(QStringLiteral("submitEdit"));
        QVERIFY(field->isEnabled());
        field->setText(QStringLiteral("y=7"));
        Q_EMIT field->returnPressed();
        play();
        QTRY_VERIFY(commitsOf(live().ledgerFile).contains(u"put y 7"));
    }

    static void commitsUnderAnOpenReader_data()
    {
        QTest::addColumn<QString>("way");
        QTest::newRow("the record") << "flag";
        QTest::newRow("a new run") << "resume";
    }
    void commitsUnderAnOpenReader()
    {
        QFETCH(const QString, way);
        const ReleasedFolder copy(QStringLiteral("d0e1840a"), QStringLiteral("closed"));
        open(QStringLiteral("flag"), copy.path());
        const QString ledger = live().ledgerFile;
        close();
        QVERIFY(QFile::exists(ledger + QStringLiteral("-wal")));

        const auto removal = qScopeGuard([&] { QSqlDatabase::removeDatabase(ledger); });
        QSqlDatabase reader = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), ledger);
        reader.setDatabaseName(ledger);
        QVERIFY(reader.open());
        QSqlQuery cursor(QStringLiteral("SELECT * FROM commits"), reader);
        QVERIFY(cursor.next());
        open(way, copy.path());
        auto *field = m_window->findChild<QLineEdit *>(QStringLiteral("submitEdit"));
        field->setText(QStringLiteral("y=7"));
        Q_EMIT field->returnPressed();
        play();
        QTRY_VERIFY(commitsOf(ledger).contains(u"put y 7"));
        close();
    }

    static void theSuccessorOfAnUnplayedRunStays_data()
    {
        QTest::addColumn<bool>("isReopened");
        QTest::newRow("new folder") << false;
        QTest::newRow("existing folder") << true;
    }
    void theSuccessorOfAnUnplayedRunStays()
    {
        QFETCH(const bool, isReopened);
        open(QStringLiteral("flag"), folder());
        rawSql(live().ledgerFile, QStringLiteral("CREATE TABLE mine (note)"));
        if (isReopened)
            open(QStringLiteral("flag"), folder());
        m_window->commands()[CommandId::AddServer]->trigger();
        m_window->commands()[CommandId::AddServer]->trigger(); // before the first has opened
        QTRY_COMPARE(servers(), 7);
        QCOMPARE(live().dataFolder, folder());
        m_window->opener().openPlain(3, 1);
        QTRY_COMPARE(servers(), 3);
        play();
        QTRY_VERIFY(!commitsOf(RunDirectory(folder()).ledgerFile()).isEmpty());
        QVERIFY2(!isProblem(), qPrintable(said()));
        QCOMPARE(rawSql(live().ledgerFile, QStringLiteral("SELECT * FROM mine")), QVariantList());
        QCOMPARE(QDir(folder()).entryList({QStringLiteral("node-*.db")}).size(), 3);
        QVERIFY(!QFileInfo::exists(m_home->filePath(QStringLiteral("book"))));
        open(QStringLiteral("resume"), folder());
        QCOMPARE(servers(), 3);
    }

    static void theSuccessorOfAnotherRunIsNamed_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isFromScenario");
        QTest::newRow("new cluster") << "window" << false;
        QTest::newRow("new cluster, no record") << "disks" << false;
        QTest::newRow("scenario") << "window" << true;
    }
    void theSuccessorOfAnotherRunIsNamed()
    {
        QFETCH(const QString, name);
        QFETCH(const bool, isFromScenario);
        const ReleasedFolder copy(QStringLiteral("bf5bebe"), name);
        const RunDirectory directory(copy.path());
        const QString commits =
            commitsOf(RunDirectory(directory.latestServerFolder()).ledgerFile());
        const QStringList marks = captionsOf(directory.bookmarks());
        start(
            {isFromScenario ? QStringLiteral(":/flotilla/scenarios/figure-7.flotilla") : QString(),
             copy.path()});
        if (!isFromScenario)
            m_window->opener().openPlain(7, 1);
        QTRY_COMPARE(servers(), 7);
        QVERIFY(live().dataFolder != copy.path());
        QVERIFY2(said().contains(QDir::toNativeSeparators(live().dataFolder)), qPrintable(said()));
        if (name == u"window") {
            bar().findChild<QPushButton *>()->click();
            QTRY_COMPARE(live().dataFolder, copy.path());
            QCOMPARE(bookmarks(), marks);
        }
        QCOMPARE(commitsOf(directory.ledgerFile()), commits);
    }

    void aRunWithAnActionAtTimeZeroKeepsItsFolder()
    {
        open(QStringLiteral("flag"), folder());
        m_window->session().act(act::Crash{Names::serverId(3)});
        QTRY_VERIFY(!live().view->servers[3].up);
        m_window->opener().openPlain(3, 1);
        QTRY_COMPARE(servers(), 3);
        QVERIFY(RunDirectory(folder()).hasActions());
        QVERIFY(m_window->opener().canGoBack());
    }

    /// Otherwise "Back to your run" would write the older state over the newer one.
    void aFolderIsNeverTwoRuns()
    {
        const ReleasedFolder copy(QStringLiteral("ef630f61"), QStringLiteral("window"));
        open(QStringLiteral("flag"), copy.path());
        dropOnWindow(*m_window, live().ledgerFile);
        QVERIFY2(said().contains(u"open already"), qPrintable(said()));
        QCOMPARE(m_window->opener().wayBack(), u"Back to “original run”"); // only a branch
        m_window->opener().openPlain(3, 1);
        QTRY_COMPARE(servers(), 3);
        dropOnWindow(*m_window, copy.path());
        QTRY_COMPARE(live().dataFolder, copy.path());
        QCOMPARE(m_window->opener().wayBack(), u"Back to “original run”"); // only a branch
    }

    /// A reader that finds no lock takes itself for the last one, and deletes the write-ahead log.
    void theFileDialogLeavesTheLocks()
    {
#ifdef Q_OS_WIN
        QSKIP("closing a file takes away no other lock on Windows");
#endif
        const QString python = QStandardPaths::findExecutable(QStringLiteral("python3"));
        if (python.isEmpty())
            QSKIP("python3 is not installed");
        open(QStringLiteral("flag"), folder());
        m_window->commands()[CommandId::OpenFile]->trigger();
        auto *dialog = m_window->findChild<QFileDialog *>();
        const auto *files = dialog->findChild<QFileSystemModel *>();
        dialog->setDirectory(folder());
        QTRY_VERIFY(files->rowCount(files->index(folder())) >= 2);

        const QString ledger = live().ledgerFile;
        const QString reader = QStringLiteral("import sqlite3, sys\n"
                                              "ledger = sqlite3.connect(sys.argv[1], timeout=30)\n"
                                              "ledger.execute('SELECT * FROM commits').fetchall()\n"
                                              "ledger.close()");
        QCOMPARE(QProcess::execute(python, {QStringLiteral("-c"), reader, ledger}), 0);
        QVERIFY(QFile::exists(ledger + QStringLiteral("-wal")));
    }

    void theFileDialogHasIconsWithoutAnIconTheme()
    {
        open(QStringLiteral("flag"), folder());
        m_window->commands()[CommandId::OpenFile]->trigger();
        const auto *icons = m_window->findChild<QFileDialog *>()->iconProvider();
        QVERIFY(!icons->icon(QAbstractFileIconProvider::Computer).isNull());
    }

    void aDamagedRecordIsMovedWithItsBookmarks()
    {
        const ReleasedFolder copy(QStringLiteral("ef630f61"), QStringLiteral("window"));
        const QStringList marks = captionsOf(RunDirectory(copy.path()).bookmarks());
        QVERIFY(QFile::resize(RunDirectory(copy.path()).journalFile(), 100));
        open(QStringLiteral("flag"), copy.path());
        QTRY_VERIFY2(!movedTo().isEmpty(), qPrintable(said()));
        QVERIFY2(said().contains(u"run.flotilla does not have"), qPrintable(said()));
        QCOMPARE(captionsOf(RunDirectory(movedTo()).bookmarks()), marks);
        QCOMPARE(bookmarks(), QStringList());
    }

    void aLedgerWithoutItsRunIsExplained()
    {
        const QString ledger = m_home->filePath(RunDirectory::ledgerName());
        QVERIFY(QFile::copy(releasedRoot() + QStringLiteral("/ef630f61/window/leader_logs.db"),
                            ledger));
        start({});
        dropOnWindow(*m_window, ledger);
        QVERIFY2(said().contains(u"are not beside it"), qPrintable(said()));
    }

private:
    void start(const MainWindow::Begin &begin)
    {
        close();
        m_session = std::make_unique<SessionThread>();
        m_window =
            std::make_unique<MainWindow>(RunBook(m_home->filePath(QStringLiteral("book"))), begin);
        m_session->serve(m_window->session());
        m_window->opener().openFirst();
        awaitOpened();
    }
    void open(const QString &way, const QString &folder)
    {
        start(beginToOpen(way, folder));
        openInWindow(*m_window, way, folder);
        awaitOpened();
    }
    void awaitOpened()
    {
        QTRY_VERIFY(!m_window->opener().isOpening());
        if (!live().view)
            qFatal("%s", qPrintable(said()));
    }
    void play()
    {
        Q_EMIT m_window->session().speedRequested(1);
        Q_EMIT m_window->session().playRequested();
    }
    void close()
    {
        m_window.reset();
        m_session.reset();
    }

    [[nodiscard]] QString folder() const
    {
        return m_home->filePath(QStringLiteral("kept"));
    }
    [[nodiscard]] const Snapshot &live() const
    {
        return m_window->session().live();
    }
    [[nodiscard]] int servers() const
    {
        return live().view ? static_cast<int>(live().view->servers.size()) : 0;
    }
    [[nodiscard]] QStringList bookmarks() const
    {
        return captionsOf(m_window->findChild<Bookmarks *>()->all());
    }
    [[nodiscard]] MessageBar &bar() const
    {
        return *m_window->findChild<MessageBar *>();
    }
    [[nodiscard]] QString said() const
    {
        return bar().isHidden() ? QString() : bar().text();
    }
    [[nodiscard]] bool isProblem() const
    {
        return !bar().isHidden() && bar().property("problem").toBool();
    }
    [[nodiscard]] QString movedTo() const
    {
        const QRegularExpression place(QStringLiteral("is moved to (.*earlier-\\d+)\\."));
        return QDir::fromNativeSeparators(place.match(said()).captured(1));
    }

    std::optional<QTemporaryDir> m_home;
    std::unique_ptr<SessionThread> m_session;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestOpenFolder)
#include "tst_open_folder.moc"
