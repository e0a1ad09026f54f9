#include "gui/files/run_book.h"

#include "formats/files/held_files.h"
#include "servers/data_folder/journal.h"
#include "servers/real_run.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

/// The window's runs on the disk, when their files have suffered.
class TestRunBook : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// A run whose notes are lost is no empty one: it is offered, and not tidied away.
    void neverForgetsARunThatHasCommitted_data()
    {
        QTest::addColumn<QStringList>("gone");
        const QString ini = QStringLiteral("run.ini");
        const QString journal = QStringLiteral("run.flotilla");
        QTest::newRow("its journal") << QStringList{journal};
        QTest::newRow("run.ini") << QStringList{ini};
        QTest::newRow("both") << QStringList{ini, journal};
    }
    void neverForgetsARunThatHasCommitted()
    {
        QFETCH(const QStringList, gone);
        const QTemporaryDir root;
        const QString folder = root.filePath(QStringLiteral("2020-01-01"));
        const RunSetup setup = plainSetup(3, 7);
        QVERIFY(RunDirectory(folder).create(setup));
        {
            QTemporaryDir live;
            RealRun run(setup, inFolder(live.path())); // the run's folder has to be empty
            elect(*run.cluster, S1);
            runFor(*run.cluster, Duration::seconds(1));
            Journal journal;
            journal.open(RunDirectory(folder), setup);
            QVERIFY(journal.rewrite(*run.cluster));
            run.cluster.reset();
            for (const QString &name : QDir(live.path()).entryList(QDir::Files))
                QVERIFY(QFile::copy(live.filePath(name), folder + u'/' + name));
        }
        for (const QString &name : gone) {
            QFile file(folder + u'/' + name);
            QVERIFY(file.open(QIODevice::WriteOnly)); // which empties it
        }
        const RunBook book(root.path());
        book.forgetUnlived();
        const auto run = book.lastRun();
        QVERIFY(run);
        QCOMPARE(run->setup.names().servers, setup.names().servers);
        QCOMPARE(run->setup.voters, setup.voters);
    }

    void forgetsAnUnplayedRunOnlyIfAllIsItsOwn_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("added"); // a file, or a table in a database
        QTest::addColumn<bool>("stays");
        const char *given = "2020-01-01 10-00-00-000";
        QTest::newRow("nothing") << given << "" << false;
        QTest::newRow("the Finder's file") << given << ".DS_Store" << false;
        QTest::newRow("a name") << "my set-up"
                                << "" << true;
        for (const char *added : {"notes.txt", "node-S1_backup.db", "left-1.flotilla",
                                  "earlier-1/run.flotilla", "leader_logs.db", "node-S1.db"})
            QTest::newRow(added) << given << added << true;
    }
    void forgetsAnUnplayedRunOnlyIfAllIsItsOwn()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, added);
        QFETCH(const bool, stays);
        const QTemporaryDir root;
        const QString folder = root.filePath(name);
        RealRun(plainSetup(3, 7), inFolder(folder)).cluster.reset();
        QVERIFY(RunDirectory(folder).create(plainSetup(3, 7)));
        if (const QFileInfo file(folder + u'/' + added); file.isFile())
            rawSql(file.filePath(), QStringLiteral("CREATE TABLE notes(text)"));
        else if (!added.isEmpty())
            QVERIFY(QDir().mkpath(file.path()) && saveFile(file.filePath(), "mine"));
        RunBook(root.path()).forgetUnlived();
        QCOMPARE(QFileInfo::exists(folder + u'/' + added), stays);
    }

    void keepsAndOffersAnUnplayedRunThatMatters_data()
    {
        QTest::addColumn<QString>("reason");
        for (const char *reason :
             {"a bookmark", "an action", "a lossy network", "the notice after a failure"})
            QTest::newRow(reason) << reason;
    }
    void keepsAndOffersAnUnplayedRunThatMatters()
    {
        QFETCH(const QString, reason);
        const QTemporaryDir root;
        const RunDirectory directory(root.filePath(QStringLiteral("2020-01-01 10-00-00-000")));
        {
            const RealRun run(plainSetup(3, 7), inFolder(directory.path()));
            if (reason == u"an action")
                perform(*run.cluster, act::Crash{S2});
            if (reason == u"a lossy network")
                perform(*run.cluster, act::Net{false, TraitsChange::to({.loss = 0.2})});
            Journal journal;
            journal.open(directory, plainSetup(3, 7));
            QVERIFY(journal.rewrite(*run.cluster) && directory.create(plainSetup(3, 7)));
        }
        if (reason == u"a bookmark")
            QVERIFY(directory.setBookmarks({{Instant{}, QStringLiteral("Nobody leads yet")}}));
        if (reason == u"the notice after a failure")
            RunBook(root.path()).spare(directory.path());
        const RunBook ofNextStart(root.path());
        ofNextStart.forgetUnlived();
        QCOMPARE(ofNextStart.lastRun().value_or(PastRun{}).root, directory.path());
    }
};

QTEST_GUILESS_MAIN(TestRunBook)
#include "tst_run_book.moc"
