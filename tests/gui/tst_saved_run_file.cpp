#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "gui/files/saved_run_file.h"

#include <QStandardPaths>
#include <QTest>

using namespace flotilla;

namespace {

QByteArray recordWith(const QByteArray &lines)
{
    return QByteArray(kRecordHeading.data()) + "\ncluster 3\nclient C1\n" + lines;
}

SavedRunFile runTitled(const QString &title)
{
    return {QString::fromUtf8(recordWith("bookmark \"#1\"\ncall C1 put x 1\nat 2s\n")), title};
}

} // namespace

/// Save run never loses a line that the user has written.
class TestSavedRunFile : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void aFlatpakKeepsTheCopyInItsOwnFolder()
    {
        QStandardPaths::setTestModeEnabled(true);
        QVERIFY(saveFile(path("talk.flotilla"), "Dear diary"));
        qputenv("FLATPAK_ID", "example.flotilla.Flotilla");
        const auto copy = runTitled(QString()).save(path("talk.flotilla"), true);
        qunsetenv("FLATPAK_ID");
        QVERIFY(copy);
        QCOMPARE(bytesOfFile(*copy), QByteArray("Dear diary"));
        QVERIFY(QFile::remove(*copy));
        QVERIFY(copy->startsWith(
            QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)));
    }

    void onlyAFileWithOwnLinesIsCopied_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<bool>("isCopied");
        QTest::newRow("empty") << QByteArray() << false;
        QTest::newRow("record") << recordWith("at 1s\ncrash S1\n\nstep 2\n") << false;
        QTest::newRow("CRLF") << recordWith("at 1s\n").replace("\n", "\r\n") << false;
        QTest::newRow("# in a caption") << recordWith("bookmark \"#1\" # here\n") << false;
        QTest::newRow("other caption") << recordWith("bookmark \"#2\" # here\n") << true;
        QTest::newRow("same command") << recordWith("submit C1 \"put x 1\"\n") << false;
        QTest::newRow("other command") << recordWith("call C1 put x 2\n") << true;
        QTest::newRow("own name") << recordWith("client Ada\n") << true;
        QTest::newRow("same title") << recordWith("title \"Talk\"\n") << false;
        QTest::newRow("other title") << recordWith("title \"Monday\"\n") << true;
        QTest::newRow("comment") << recordWith("# Ask the class.\n") << true;
        QTest::newRow("comment after a line") << recordWith("at 1s  # calm\n") << true;
        QTest::newRow("comment after here") << recordWith("bookmark \"A\" # here # B\n") << true;
        QTest::newRow("page") << recordWith("say \"Look.\"\n") << true;
        QTest::newRow("expect") << recordWith("expect leaders 0\n") << true;
        QTest::newRow("leader") << recordWith("at 1s\ncrash leader\n") << true;
        QTest::newRow("unplayable branch") << recordWith("#| branch 1\n#| crash S9\n") << true;
        QTest::newRow("no heading") << QByteArray("cluster 3\nat 1s\n") << true;
        QTest::newRow("no scenario") << QByteArray("Dear diary\xff") << true;
    }
    void onlyAFileWithOwnLinesIsCopied()
    {
        QFETCH(QByteArray, content);
        QFETCH(bool, isCopied);
        QVERIFY(saveFile(path("talk.flotilla"), content));
        const auto copy = runTitled(QStringLiteral("Talk")).save(path("talk.flotilla"), true);
        QCOMPARE(*copy, isCopied ? path("talk.earlier-1.flotilla") : QString());
        QCOMPARE(bytesOfFile(path("talk.earlier-1.flotilla")), isCopied ? content : QByteArray());
        QVERIFY(bytesOfFile(path("talk.flotilla")).endsWith("at 2s\n"));
    }

    void aFileIsCopiedIfABranchOrItsNameWouldBeLost_data()
    {
        QTest::addColumn<QByteArray>("branches");
        QTest::addColumn<bool>("isCopied");
        const QByteArray first = "#| branch 1 \"Calm\" current\n";
        const QByteArray second = "#| branch 2 parent=1\n#| at 1s\n#| crash S1\n";
        QTest::newRow("same") << first + second << false;
        QTest::newRow("continued") << first + second + "#| crash S2\n#| at 3s\n" << false;
        QTest::newRow("one more") << first + "#| branch 3 parent=1\n" + second << false;
        QTest::newRow("renamed") << "#| branch 1 \"Quiet\" current\n" + second << true;
        QTest::newRow("deleted") << first << true;
        QTest::newRow("replaced") << first + "#| branch 2\n#| at 1s\n#| crash S2\n" << true;
    }
    void aFileIsCopiedIfABranchOrItsNameWouldBeLost()
    {
        QFETCH(QByteArray, branches);
        QFETCH(bool, isCopied);
        QVERIFY(
            saveFile(path("talk"), recordWith("at 2s\n#| branch 1 \"Calm\" current\n"
                                              "#| branch 2 parent=1\n#| at 1s\n#| crash S1\n")));
        const SavedRunFile next{QString::fromUtf8(recordWith("at 2s\n" + branches)), {}};
        QCOMPARE(next.save(path("talk"), true)->isEmpty(), !isCopied);
    }

    void anEarlierCopyStays()
    {
        for (const char *content : {"first", "second"})
            QVERIFY(saveFile(path("talk"), content) && runTitled({}).save(path("talk"), true));
        QCOMPARE(bytesOfFile(path("talk.earlier-1")), "first");
        QCOMPARE(bytesOfFile(path("talk.earlier-2")), "second");
    }

    void withoutACopyNothingIsReplaced()
    {
        const QString name = path(QByteArray(238, 'a') + ".flotilla"); // the copy's is too long
        if (!saveFile(name, "mine"))
            QSKIP("This system has no such long paths.");
        const auto copy = runTitled({}).save(name, true);
        QVERIFY(!copy && copy.error().message.find("is not replaced") != std::string::npos);
        QCOMPARE(bytesOfFile(name), "mine");
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), 1);
    }

    void aDownloadNeedsNoCopy()
    {
        QVERIFY(saveFile(path("talk.flotilla"), "mine"));
        QCOMPARE(*runTitled({}).save(path("talk.flotilla"), false), QString());
    }

    void anyTitleIsReadBack()
    {
        const QString title = QStringLiteral("\"Zürich\" #1 \\ %1\ncrash S1");
        QVERIFY(runTitled(title).save(path("talk.flotilla"), true));
        const auto script = loadScript(path("talk.flotilla"));
        QVERIFY(script && script->hasRecordHeading && !script->hasOwnComments);
        QCOMPARE(std::get<line::Title>(script->statements.front().what).text, title);
    }

private:
    [[nodiscard]] QString path(const QByteArray &name) const
    {
        return m_folder->filePath(QString::fromUtf8(name));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestSavedRunFile)
#include "tst_saved_run_file.moc"
