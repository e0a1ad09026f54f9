#include "formats/full_disk.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <utility>

/// The files and the standard output of all commands of flotilla-cli.
class TestOutputs : public QObject {
    Q_OBJECT

    void start(QProcess &process, const QString &words) const
    {
        process.setWorkingDirectory(m_folder->path());
        process.start(QStringLiteral(FLOTILLA_CLI), words.split(u' '));
        process.closeWriteChannel();
    }
    [[nodiscard]] int run(QProcess &process, const QString &words) const
    {
        start(process, words);
        return process.waitForFinished(120'000) ? process.exitCode() : -1;
    }
    [[nodiscard]] int run(const QString &words) const
    {
        QProcess process;
        return run(process, words);
    }
    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(m_folder->filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    [[nodiscard]] QByteArray read(const QString &name) const
    {
        QFile file(m_folder->filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    [[nodiscard]] QStringList files() const { return QDir(m_folder->path()).entryList(); }
    static void rows(std::initializer_list<std::pair<const char *, const char *>> all)
    {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("what");
        for (const auto &[words, what] : all)
            QTest::newRow(words) << QString::fromUtf8(words) << QString::fromUtf8(what);
    }

    std::unique_ptr<QTemporaryDir> m_folder;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const QDir released(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/released/bf5bebe/class"));
        QVERIFY(QDir(m_folder->path()).mkdir(QStringLiteral("in")));
        for (const auto &[from, to] :
             {std::pair(u"own.assignment", u"a"), {u"hand-ins/ada.txt", u"in/ada.txt"}})
            QVERIFY(QFile::copy(released.filePath(QString::fromUtf16(from)),
                                m_folder->filePath(QString::fromUtf16(to))));
        write(QStringLiteral("in/essay.txt"), "My answers follow next week.\n");
        write(QStringLiteral("logs.svg"), "S1: 1\n");
        write(QStringLiteral("s.svg"), "cluster 3\nrun 1s\n");
        write(QStringLiteral("names.pdf"), "Ada\n");
    }

    void aFullDiskIsToldAndKeepsTheOldFile_data()
    {
        rows({{"grade a in --out g.csv", "g.csv"},
              {"sheet a --out q.pdf", "q.pdf"},
              {"situation logs.svg --out h", "h"},
              {"situation logs.svg --figure f.pdf", "f.pdf"},
              {"question electable --solution --out q", "q"},
              {"render s.svg --at 1s --out r.svg", "r.svg"},
              {"render s.svg --at 1s --out r.png", "r.png"},
              {"render s.svg --to 1ms --size 64x64 --out r.gif", "r.gif"},
              {"run s.svg --engine pure --trace t", "t"},
              {"explore --rule oneVote=off --out e", "e"},
              {"explore --shortest --rule oneVote=off --out e", "e"},
              {"recorder python", "flotilla_recorder.py"}});
    }
    void aFullDiskIsToldAndKeepsTheOldFile()
    {
#ifdef Q_OS_UNIX
        QFETCH(const QString, words);
        QFETCH(const QString, what);
        const QByteArray old = "# Flotilla's recorder, or another old file\n";
        write(what, old);
        const QStringList before = files();
        QProcess process;
        const int code = [&] {
            const flotilla::test::FullDisk full(10);
            return run(process, words);
        }();
        QCOMPARE(code, 4);
        QVERIFY(process.readAllStandardError().contains("cannot be written"));
        QCOMPARE(read(what), old);
        QCOMPARE(files(), before);
#endif
    }

    void aFullStandardOutputIsTold_data()
    {
        rows({{"--version", ""},
              {"check --help", ""},
              {"situation logs.svg", ""},
              {"question electable --json", ""},
              {"run s.svg --engine pure", ""},
              {"explore --seeds 1..1", ""},
              {"grade a in", ""},
              {"recorder go", ""},
              {"recorder go -", ""},
              {"render s.svg --at 1s --out -", ""}});
    }
    void aFullStandardOutputIsTold()
    {
        QFETCH(const QString, words);
        if (!QFile::exists(QStringLiteral("/dev/full")))
            QSKIP("This system has no /dev/full.");
        QProcess process;
        process.setStandardOutputFile(QStringLiteral("/dev/full"));
        QCOMPARE(run(process, words), 4);
        QCOMPARE(process.readAllStandardError().count("cannot be written"), 1);
    }

    void noOutputOverwritesAnInput_data()
    {
        rows({{"situation logs.svg --out logs.svg", "logs.svg"},
              {"situation logs.svg --figure in/../logs.svg", "logs.svg"},
              {"situation logs.svg --figure new.svg --out ./new.svg", "new.svg"},
              {"render s.svg --at 1s --out s.svg", "s.svg"},
              {"etcd s.svg --trace s.svg", "s.svg"},
              {"sheet a --students names.pdf --key names.pdf", "names.pdf"},
              {"grade a in --out a", "a"},
              {"grade a in --out in/ada.txt", "in/ada.txt"},
              {"grade a in --out in/essay.txt", "in/essay.txt"},
              {"run s.svg --data in --resume --trace in/essay.txt", "in/essay.txt"},
              {"serve --data in --trace in/essay.txt", "in/essay.txt"}});
    }
    void noOutputOverwritesAnInput()
    {
        QFETCH(const QString, words);
        QFETCH(const QString, what);
        const QByteArray before = read(what);
        QCOMPARE(run(words), 2);
        QCOMPARE(read(what), before);
    }

    void anEarlierOutputIsReplaced()
    {
        for (const QString &words : {QStringLiteral("grade a in --out in/grades.csv"),
                                     QStringLiteral("run s.svg --engine pure --trace t")}) {
            const int code = run(words);
            const QStringList before = files();
            QVERIFY(code <= 1);
            QCOMPARE(run(words), code);
            QCOMPARE(files(), before);
        }
    }

    void aDashIsStandardOutput_data()
    {
        rows({{"grade a in --out -", "csv"},
              {"situation logs.svg --out -", "flotilla"},
              {"situation logs.svg --figure -", "svg"},
              {"question electable --solution --out -", "flotilla"},
              {"render s.svg --at 1s --out -", "svg"},
              {"render s.svg --to 1ms --out -", "gif"},
              {"explore --shortest --rule oneVote=off --out -", "flotilla"},
              {"explore --rule oneVote=off --out -", "flotilla"}});
    }
    void aDashIsStandardOutput()
    {
        QFETCH(const QString, words);
        QFETCH(const QString, what);
        const QString name = QStringLiteral("out.") + what;
        const int code = run(words.chopped(1) + name);
        const QStringList before = files();
        QProcess process;
        QCOMPARE(run(process, words), code);
        QVERIFY(!read(name).isEmpty());
        QCOMPARE(process.readAllStandardOutput(), read(name));
        QCOMPARE(files(), before);
    }

    void aFoundRunSurvivesAKillWhileItIsShortened()
    {
        QProcess process;
        start(process, QStringLiteral("explore --rule upToDate=off --out found"));
        QByteArray said;
        while (!said.contains("before shortening") && process.waitForReadyRead(120'000))
            said += process.readAllStandardOutput();
        process.kill();
        process.waitForFinished();
        QVERIFY2(said.contains("before shortening"), said.constData());
        QCOMPARE(run(QStringLiteral("run found --engine pure --quiet")), 3);
    }
};

QTEST_GUILESS_MAIN(TestOutputs)
#include "tst_outputs.moc"
