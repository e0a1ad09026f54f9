#include "formats/files/held_files.h"
#include "formats/full_disk.h"
#include "practice/coursework.h"
#include "practice/no_work.h"
#include "practice/progress.h"

#include <QJsonDocument>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QStringEncoder>
#include <QTest>

#include <future>
#include <map>
#include <vector>

using namespace flotilla;

/// A student's progress only improves, also through export and import. No work is lost silently.
class TestKeptProgress : public QObject {
    Q_OBJECT

    const QString m_puzzle = progress::unhintedBestMovesKey(QStringLiteral("split-vote"));
    const QString m_asked =
        progress::rightAnswerCountKey(QStringLiteral("reply"), QStringLiteral("hard"));
    const QString m_lesson = QStringLiteral("lessons/02-heartbeats/done");
    const QString m_name = QStringLiteral("p.json");

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_kept_progress"));
    }
    void init()
    {
        QSettings().clear();
        test::forgetWork();
    }

    void aWorseResultChangesNothing()
    {
        for (const int moves : {7, 5, 9})
            progress::improve(m_puzzle, moves);
        progress::increment(m_asked);
        progress::increment(m_asked);
        progress::improve(m_asked, 1);
        QCOMPARE(progress::of(m_puzzle), 5);
        QCOMPARE(progress::of(m_asked), 2);
    }

    void anImportKeepsTheBetterOfBoth_data()
    {
        QTest::addColumn<bool>("isResaved");
        QTest::newRow("as exported") << false;
        QTest::newRow("indented, with CRLF, in UTF-16") << true;
    }
    void anImportKeepsTheBetterOfBoth()
    {
        QFETCH(const bool, isResaved);
        progress::improve(m_puzzle, 5);
        progress::improve(m_asked, 3);
        progress::improve(m_lesson, 1);
        QSettings().setValue(QStringLiteral("theme"), 2);
        QByteArray file = progress::exportJson();
        QVERIFY(!file.contains("theme"));
        if (isResaved)
            file = QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
                QString::fromUtf8(QJsonDocument::fromJson(file).toJson().replace("\n", "\r\n")));
        test::forgetWork();
        progress::improve(m_puzzle, 6);
        progress::improve(m_asked, 4);
        QCOMPARE(*progress::merge(m_name, file), 2);
        QCOMPARE(progress::of(m_puzzle), 5);
        QCOMPARE(progress::of(m_asked), 4);
        QCOMPARE(progress::of(m_lesson), 1);
        QCOMPARE(*progress::merge(m_name, file), 0);
    }

    void keysOfLaterReleasesAreKeptAndOtherSettingsAreNotTouched()
    {
        QVERIFY(progress::merge(
            m_name, "{\"format\":\"flotilla-progress/1\",\"new\":[1],\"progress\":"
                    "{\"practice/duels/won\":3,\"theme\":2,\"practice/../etcd/program\":1}}"));
        QCOMPARE(KeptWork().items().keys(), QStringList{QStringLiteral("practice/duels/won")});
        QCOMPARE(QSettings().allKeys(), QStringList());
        QVERIFY(progress::exportJson().contains("\"practice/duels/won\":3"));
    }

    void aBadFileIsNamedAndChangesNothing()
    {
        const QByteArray cut =
            "{\"format\":\"flotilla-progress/1\",\"progress\":{\"practice/a\":3,\"pr";
        for (const QByteArray &file : {cut, QByteArray(), QByteArray("cluster S1"),
                                       QByteArray("{\"progress\":{\"practice/a\":3}}")}) {
            const auto merged = progress::merge(m_name, file);
            QVERIFY(!merged);
            QVERIFY(merged.error().message.starts_with(file == cut ? "p.json is damaged"
                                                                   : "p.json is not a file"));
            QVERIFY(KeptWork().items().isEmpty());
        }
    }

    void twoWindowsKeepAllAnswersAndTheFirstOneCounts()
    {
        using namespace practice;
        const auto assignment =
            Assignment::read(m_name, "assignment \"A\"\nquestions electable count=3\n");
        Coursework one(*assignment, QStringLiteral("Ada"));
        Coursework other(*assignment, QStringLiteral("Ada"));
        one.answer(0, QStringLiteral("S1"), false);
        other.answer(1, QStringLiteral("S2"), false);
        other.answer(0, QStringLiteral("S3"), false);
        one.answer(2, QStringLiteral("S3"), false);
        const std::map<std::size_t, QString> all{
            {0, QStringLiteral("S1")}, {1, QStringLiteral("S2")}, {2, QStringLiteral("S3")}};
        QVERIFY(Coursework(*assignment, QStringLiteral("Ada")).handIn().answers == all);
        QVERIFY(one.handIn().answers == all);
    }

    /// Each thread has its own KeptWork, as a process has.
    void writersAtTheSameTimeLoseNothing()
    {
        constexpr int kWriters = 4;
        constexpr int kItems = 25;
        std::vector<std::future<bool>> writers;
        writers.reserve(kWriters);
        for (int writer = 0; writer < kWriters; ++writer)
            writers.push_back(std::async(std::launch::async, [writer] {
                KeptWork work;
                bool ok = true;
                for (int item = 0; item < kItems; ++item)
                    ok = work.putUnlessOutranked(QStringLiteral("%1/%2").arg(writer).arg(item), {1})
                         && work.store() && ok;
                return ok && work.takeDamagedFiles().isEmpty();
            }));
        for (auto &writer : writers)
            QVERIFY(writer.get());
        QCOMPARE(KeptWork().items().size(), kWriters * kItems);
    }

    void aFullDiskKeepsTheOldWorkAndTheNewOneFollows()
    {
#ifdef Q_OS_UNIX
        progress::improve(m_puzzle, 5);
        const QSignalSpy storageProblemOccurred(&KeptWork::instance(),
                                                &KeptWork::storageProblemOccurred);
        {
            const test::FullDisk full(20);
            progress::improve(m_asked, 3);
        }
        QCOMPARE(storageProblemOccurred.size(), 1);
        QCOMPARE(progress::of(m_asked), 3);
        QCOMPARE(KeptWork().items().keys(), QStringList{m_puzzle});
        QVERIFY(KeptWork::instance().store());
        QCOMPARE(KeptWork().items().size(), 2);
#endif
    }

    void filesOfTheUsersOwnStay()
    {
        progress::improve(m_puzzle, 5);
        const QDir folder(KeptWork::folder());
        const QString copy = folder.filePath(QStringLiteral("backup.work"));
        const QString notes = folder.filePath(QStringLiteral("home.work"));
        QVERIFY(saveCopy(folder.entryInfoList(QDir::Files).front().filePath(), copy));
        QVERIFY(saveFile(notes, "my notes"));
        KeptWork work;
        QVERIFY(work.putUnlessOutranked(m_lesson, {1}) && work.store());
        QVERIFY(QFile::exists(copy) && QFile::exists(notes));
        QCOMPARE(work.takeDamagedFiles(), QStringList());
    }

    void damageIsToldAndTheRestIsKept()
    {
        progress::improve(m_puzzle, 5);
        progress::improve(m_asked, 3);
        const QFileInfoList files = QDir(KeptWork::folder()).entryInfoList(QDir::Files);
        QCOMPARE(files.size(), 1);
        const QString file = files.front().filePath();
        const QByteArray whole = bytesOfFile(file);
        const QByteArray changed = QByteArray(whole).replace("right 3", "right 9");
        for (const QByteArray &damaged : {whole.left(whole.indexOf('\n') + 1), changed}) {
            QVERIFY(saveFile(file, damaged));
            KeptWork work;
            QCOMPARE(work.items().keys(), QStringList{m_puzzle});
            QCOMPARE(work.takeDamagedFiles(), QStringList{file});
        }
        KeptWork work;
        QVERIFY(work.putUnlessOutranked(m_lesson, {1}) && work.store());
        QCOMPARE(bytesOfFile(file + QStringLiteral("-damaged")), changed);
        QCOMPARE(KeptWork().items().keys(), (QStringList{m_lesson, m_puzzle}));
    }
};

QTEST_GUILESS_MAIN(TestKeptProgress)
#include "tst_kept_progress.moc"
