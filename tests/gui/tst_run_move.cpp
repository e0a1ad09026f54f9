#include "gui/files/run_book.h"
#include "gui/files/run_move.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLockFile>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <memory>

using namespace flotilla;

/// Runs that an earlier version kept in another folder, possibly on another volume.
class TestRunMove : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_from = m_folder->filePath(QStringLiteral("roaming/runs"));
        m_to = m_folder->filePath(QStringLiteral("local/runs"));
        makeRun(m_from, "2026-01-01", 1);
        makeRun(m_from, "2026-01-02", 2);
        m_runs = filesIn(m_from);
    }

    void runsAreMovedWhole()
    {
        moveAll();
        QCOMPARE(filesIn(m_to), m_runs);
        QVERIFY(!QFileInfo::exists(m_from));
        QCOMPARE(RunBook(m_to).lastRun()->end, Instant{2});
    }

    /// A rename does not work between volumes.
    void runsAreMovedToAnotherVolume()
    {
        for (const QString &run : {run("2026-01-01"), run("2026-01-02")})
            QVERIFY(moveRunByCopy(run, m_to));
        QCOMPARE(filesIn(m_to), m_runs);
        QVERIFY(filesIn(m_from).empty());
    }

    void anOpenRunStaysUntilItIsClosed_data()
    {
        QTest::addColumn<QString>("open");
        QTest::newRow("the run") << QStringLiteral("flotilla.lock");
        QTest::newRow("a branch") << QStringLiteral("branch-1/flotilla.lock");
    }
    void anOpenRunStaysUntilItIsClosed()
    {
        QFETCH(const QString, open);
        QLockFile otherWindow(QDir(run("2026-01-02")).filePath(open));
        QVERIFY(otherWindow.tryLock(0));
        moveAll();
        QVERIFY(!moveRunByCopy(run("2026-01-02"), m_to));
        QCOMPARE(QDir(m_to).entryList(QDir::Dirs | QDir::NoDotAndDotDot),
                 QStringList{QStringLiteral("2026-01-01")});
        otherWindow.unlock();
        moveAll();
        QCOMPARE(filesIn(m_to), m_runs);
    }

    /// The power may fail while a run is copied, before the original is removed, and while it is.
    void aPowerFailureLosesNothing_data()
    {
        QTest::addColumn<QString>("copiedTo");
        QTest::addColumn<bool>("wasRemoved");
        QTest::newRow("copied in part")
            << QStringLiteral("local/runs.flotilla-incomplete") << false;
        QTest::newRow("copied") << QStringLiteral("local/runs") << false;
        QTest::newRow("removed in part") << QStringLiteral("local/runs") << true;
    }
    void aPowerFailureLosesNothing()
    {
        QFETCH(const QString, copiedTo);
        QFETCH(const bool, wasRemoved);
        makeRun(m_folder->filePath(copiedTo), "2026-01-02", 2);
        if (wasRemoved) {
            const QString rest = m_folder->filePath(QStringLiteral("roaming/runs.flotilla-moved"));
            QVERIFY(QDir().mkpath(rest));
            QVERIFY(QDir().rename(run("2026-01-02"), rest + QStringLiteral("/2026-01-02")));
        } else if (copiedTo.endsWith(QStringLiteral("incomplete"))) {
            QVERIFY(QFile::remove(m_folder->filePath(copiedTo)
                                  + QStringLiteral("/2026-01-02/run.ini")));
        }
        moveAll();
        Files there = filesIn(m_to);
        for (const auto &[name, bytes] : m_runs)
            QCOMPARE(there[name], bytes);
        QCOMPARE(QDir(m_folder->filePath(QStringLiteral("local")))
                     .entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{QStringLiteral("runs")});
        QVERIFY(QDir(m_folder->filePath(QStringLiteral("roaming"))).isEmpty());
    }

    void foldersOfTheUsersOwnStay()
    {
        const QStringList own{QStringLiteral("roaming/runs/photos"),
                              QStringLiteral("roaming/runs-moved/old"),
                              QStringLiteral("local/runs-incomplete/old")};
        for (const QString &folder : own)
            QVERIFY(QDir().mkpath(m_folder->filePath(folder)));
        moveAll();
        QCOMPARE(filesIn(m_to), m_runs);
        for (const QString &folder : own)
            QVERIFY2(QFileInfo::exists(m_folder->filePath(folder)), qPrintable(folder));
    }

    /// Someone went on with the earlier version after runs had been moved.
    void aRunWhoseNameIsTakenGetsANumber()
    {
        moveAll();
        makeRun(m_from, "2026-01-02", 3);
        moveAll();
        QCOMPARE(RunDirectory(QDir(m_to).filePath(QStringLiteral("2026-01-02"))).describe()->end,
                 Instant{2});
        QCOMPARE(RunDirectory(QDir(m_to).filePath(QStringLiteral("2026-01-02 2"))).describe()->end,
                 Instant{3});
    }

    /// As on Linux and macOS.
    void nothingHappensIfBothFoldersAreOne()
    {
        moveRuns(m_from, m_from, QDeadlineTimer(QDeadlineTimer::Forever));
        QCOMPARE(filesIn(m_from), m_runs);
    }

private:
    using Files = std::map<QString, QByteArray>;

    void moveAll() const { moveRuns(m_from, m_to, QDeadlineTimer(QDeadlineTimer::Forever)); }
    [[nodiscard]] QString run(const char *name) const
    {
        return QDir(m_from).filePath(QLatin1StringView(name));
    }
    /// With a branch, as the window keeps them.
    static void makeRun(const QString &folder, const char *name, qint64 lived)
    {
        const QString run = QDir(folder).filePath(QLatin1StringView(name));
        QVERIFY(!RunDirectory(run).create(plainSetup(3, 7)));
        QVERIFY(!RunDirectory(run).setProgress(Instant{lived}));
        QVERIFY(QDir(run).mkdir(QStringLiteral("branch-1")));
        for (const char *file : {"node-S1.db", "branch-1/node-S1.db"}) {
            QFile store(QDir(run).filePath(QLatin1StringView(file)));
            QVERIFY(store.open(QIODevice::WriteOnly));
            store.write(QByteArray((1 << 20) + 1, static_cast<char>('a' + lived)));
        }
    }
    [[nodiscard]] static Files filesIn(const QString &folder)
    {
        Files files;
        QDirIterator all(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (all.hasNext()) {
            QFile file(all.next());
            if (file.open(QIODevice::ReadOnly))
                files[QDir(folder).relativeFilePath(file.fileName())] = file.readAll();
        }
        return files;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_from;
    QString m_to;
    Files m_runs; ///< those in m_from at the beginning
};

QTEST_GUILESS_MAIN(TestRunMove)
#include "tst_run_move.moc"
