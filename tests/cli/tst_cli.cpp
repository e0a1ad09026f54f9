#include <QDir>
#include <QFile>
#include <QMap>
#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QtTest>

#include <functional>
#include <vector>

/// The built flotilla-cli, as a user or a program meets it.
class TestCli : public QObject {
    Q_OBJECT

private:
    struct Outcome {
        int code = -1;
        QString out;
        QString err;
    };

    static Outcome call(const QStringList &arguments, const QByteArray &input = {},
                        const QString &program = QStringLiteral(FLOTILLA_CLI))
    {
        QProcess process;
        process.start(program, arguments);
        process.write(input);
        process.closeWriteChannel();
        if (!process.waitForFinished(60'000))
            return {};
        return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
                QString::fromUtf8(process.readAllStandardError())};
    }

    QString file(const QByteArray &text)
    {
        const QString name = m_folder.filePath(QStringLiteral("s%1.flotilla").arg(++m_files));
        QFile out(name);
        if (!out.open(QIODevice::WriteOnly) || out.write(text) != text.size())
            qFatal("the test can't write its scenario");
        return name;
    }

    static QByteArray contents(const QString &name)
    {
        QFile in(name);
        return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    }

    static constexpr auto kGood = "cluster S1 S2 S3\nclient C1\nrun until leader\n";

    struct BadInput {
        const char *name;
        const char *arguments; ///< FILE: the scenario, FOLDER: an earlier run's, PORT: a closed one
        int code;
        std::vector<const char *> says;
        QByteArray text = {}; ///< of the scenario; none: a good one
        /// What becomes of the earlier run's files; null: the folder is empty.
        std::function<void(const QDir &)> spoil = {};
    };
    static const std::vector<BadInput> &badInputs();

    /// Returns a port of this machine that nobody listens at: it was open, and is closed.
    static QString closedPort()
    {
        QTcpServer server;
        if (!server.listen(QHostAddress(QHostAddress::LocalHost), 0))
            qFatal("the test can't open a port");
        return QString::number(server.serverPort());
    }

    /// The files of a run that has ended; more than one row wants them.
    QString usedFolder()
    {
        const QString used = m_folder.filePath(QStringLiteral("used"));
        if (QFile::exists(used))
            return used;
        const QByteArray first = "submit C1 \"kept\"\nrun until client C1 done\nrun 100ms\n";
        const Outcome got = call({QStringLiteral("run"), file(kGood + first),
                                  QStringLiteral("--data"), used, QStringLiteral("--quiet")});
        if (got.code != 0)
            qFatal("%s", qPrintable(got.err));
        return used;
    }
    static void copyFiles(const QString &from, const QString &to)
    {
        for (const QString &name : QDir(from).entryList(QDir::Files))
            QFile::copy(QDir(from).filePath(name), QDir(to).filePath(name));
    }
    static QMap<QString, QByteArray> filesIn(const QString &folder)
    {
        QMap<QString, QByteArray> files;
        for (const QString &name : QDir(folder).entryList(QDir::Files | QDir::Hidden))
            files[name] = contents(QDir(folder).filePath(name));
        return files;
    }
    QTemporaryDir m_folder;
    int m_files = 0;

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_RUNTIME_DIR",
                QFile::encodeName(m_folder.path())); // or Qt says a word of its own
    }

    void shippedScenariosHold_data()
    {
        QTest::addColumn<QString>("name");
        for (const char *name : {"scenarios", "lessons", "lessons/production"}) {
            const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/")
                              + QLatin1StringView(name));
            for (const QString &file : folder.entryList({QStringLiteral("*.flotilla")}))
                QTest::newRow(qPrintable(file)) << folder.filePath(file);
        }
    }
    /// On real servers by either way of granting, and on the pure engine: the same trace.
    void shippedScenariosHold()
    {
        QFETCH(QString, name);
        QByteArray first;
        for (const QStringList &how :
             {QStringList{QStringLiteral("--engine"), QStringLiteral("pure")},
              QStringList{QStringLiteral("--grant"), QStringLiteral("step"),
                          QStringLiteral("--durability"), QStringLiteral("os")},
              QStringList{QStringLiteral("--durability"), QStringLiteral("os")}}) {
            const QString trace = m_folder.filePath(QStringLiteral("t.ndjson"));
            const Outcome got =
                call(QStringList{QStringLiteral("run"), name, QStringLiteral("--quiet"),
                                 QStringLiteral("--trace"), trace}
                     + how);
            QVERIFY2(got.code == 0, qPrintable(got.err));
            const QByteArray written = contents(trace);
            QVERIFY(written.size() > 1000);
            if (first.isEmpty())
                first = written;
            QVERIFY(written == first);
        }
    }

    void endsWithTheRightCode()
    {
        const QString pure = QStringLiteral("--engine=pure");
        const auto run = [&](const QByteArray &text) {
            return call({QStringLiteral("run"), pure, file(text)});
        };
        QCOMPARE(run("cluster S1\nrun until leader\n").code, 0);
        const Outcome failed = run("cluster S1 S2\n# a comment\nexpect leaders 1\n");
        QCOMPARE(failed.code, 1);
        QVERIFY2(failed.err.contains(u".flotilla:3: ") && failed.err.contains(u"got 0, expected 1"),
                 qPrintable(failed.err));
        const Outcome bad = run("cluster S1 S2\nrun 5\ncrsh S1\n");
        QCOMPARE(bad.code, 2);
        QVERIFY2(bad.err.contains(u".flotilla:3:1: ") && bad.err.contains(u"crash"),
                 qPrintable(bad.err));
        QVERIFY(bad.out.isEmpty()); // refused whole before anything ran
        const Outcome unsafe = run("cluster S1 S2 S3\npreset S1 log=1 commit=1\nrun 5\n");
        QCOMPARE(unsafe.code, 3);
        QVERIFY2(unsafe.err.contains(u"safety property"), qPrintable(unsafe.err));
    }

    void refusesBadInput_data()
    {
        QTest::addColumn<int>("input");
        for (std::size_t i = 0; i < badInputs().size(); ++i)
            QTest::newRow(badInputs()[i].name) << static_cast<int>(i);
    }
    /// "Every message of failure names what failed, where, the value, the rule, and what to do." Nothing
    /// else happens: no output, and every file is as it was.
    void refusesBadInput()
    {
        QFETCH(const int, input);
        const BadInput &bad = badInputs()[static_cast<std::size_t>(input)];
        const QTemporaryDir folder;
        if (bad.spoil) {
            copyFiles(usedFolder(), folder.path());
            bad.spoil(QDir(folder.path()));
        }
        const QString scenario = file(bad.text.isEmpty() ? QByteArray(kGood) : bad.text);
        QStringList arguments;
        const QString given =
            QString::fromLatin1(bad.arguments).replace(QLatin1StringView("PORT"), closedPort());
        for (const QString &word : given.split(u' ', Qt::SkipEmptyParts))
            arguments << (word == u"FILE" ? scenario : word == u"FOLDER" ? folder.path() : word);
        QString program = QStringLiteral(FLOTILLA_CLI);
        if (!arguments.isEmpty() && arguments.front() == u"flotilla") {
            program.remove(program.lastIndexOf(QStringLiteral("-cli")), 4);
            if (arguments.removeFirst(); !QFile::exists(program))
                QSKIP("the window's program was not built");
        }
        const auto filesBefore = filesIn(folder.path());
        const Outcome got = call(arguments, {}, program);
        QVERIFY2(got.code == bad.code, qPrintable(QString::number(got.code) + got.err));
        for (const char *words : bad.says)
            QVERIFY2(got.err.contains(QString::fromUtf8(words)), qPrintable(got.err));
        QCOMPARE(got.err.count(u'\n'), 1);
        QCOMPARE(got.out, QString());
        QCOMPARE(filesIn(folder.path()), filesBefore);
    }

    /// "--data DIR must be new or empty, or --resume be given (then names must match and presets
    /// are refused)".
    void goesOnFromItsData()
    {
        const QString data = m_folder.filePath(QStringLiteral("data"));
        const QString first =
            file("cluster S1 S2 S3\nclient C1\nrun until leader\nsubmit C1 \"kept\"\n"
                 "run until client C1 done\nrun 100ms\n");
        const QStringList with{QStringLiteral("--data"), data, QStringLiteral("--quiet")};
        QCOMPARE(call(QStringList{QStringLiteral("run"), first} + with).code, 0);
        const Outcome again = call(QStringList{QStringLiteral("run"), first} + with);
        QVERIFY(again.code == 2 || again.code == 4);
        QVERIFY2(again.err.contains(u"--resume"), qPrintable(again.err));
        const QStringList resume = with + QStringList{QStringLiteral("--resume")};
        const QString next =
            file("cluster S1 S2 S3\nclient C1\nexpect S1 currentTerm=1 values=\"\",\"kept\"\n"
                 "expect ledger 2 \"kept\"\nrun until leader\nrun 200ms\n"
                 "expect applied S2 2 \"kept\"\nsubmit C1 \"new\"\nrun until client C1 done\n"
                 "expect ledger 4 \"new\"\n");
        const Outcome resumed = call(QStringList{QStringLiteral("run"), next} + resume);
        QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
        const QString preset = file("cluster S1 S2 S3\npreset S1 log=1\n");
        QCOMPARE(call(QStringList{QStringLiteral("run"), preset} + resume).code, 2);
        const QString others = file("cluster A B C\nrun 1\n");
        QVERIFY(call(QStringList{QStringLiteral("run"), others} + resume).code != 0);
    }

    /// macOS lets a program open 256 files, unless it asks for more.
    void runsManyServersWhereFewFilesMayBeOpen()
    {
#ifdef Q_OS_WIN // wine shows this system's shell, which can't start the program
        QSKIP("needs a limit of open files");
#endif
        const QString shell = QStringLiteral("/bin/sh");
        const QString scenario =
            file("cluster S1 S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12 S13\nrun 1ms\n");
        const Outcome got =
            call({QStringLiteral("-c"), QStringLiteral("ulimit -Sn 160; exec \"$0\" run \"$1\""),
                  QStringLiteral(FLOTILLA_CLI), scenario},
                 {}, shell);
        QVERIFY2(got.code == 0, qPrintable(got.err));
    }

    void helpsAndTellsItsVersion()
    {
        const Outcome help = call({QStringLiteral("--help")});
        QCOMPARE(help.code, 0);
        QVERIFY(help.out.contains(u"drive") && help.out.contains(u"run"));
        QVERIFY(
            call({QStringLiteral("run"), QStringLiteral("--help")}).out.contains(u"--durability"));
        QCOMPARE(call({QStringLiteral("--version")}).code, 0);
    }

    void drivesAsInTheGoldenFiles_data()
    {
        QTest::addColumn<QString>("base");
        QTest::addColumn<int>("code");
        const QString golden = QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/golden/");
        QTest::newRow("election") << golden + QStringLiteral("drive-election") << 0;
        QTest::newRow("unsafe") << golden + QStringLiteral("drive-unsafe") << 3;
    }
    void drivesAsInTheGoldenFiles()
    {
        QFETCH(QString, base);
        QFETCH(int, code);
        const QByteArray input = contents(base + QStringLiteral(".in"));
        const QString expected = QString::fromUtf8(contents(base + QStringLiteral(".out")));
        for (const char *engine : {"pure", "nodes"}) {
            const Outcome got = call({QStringLiteral("drive"), QStringLiteral("--engine"),
                                      QString(QLatin1StringView(engine))},
                                     input);
            QCOMPARE(got.out, expected);
            QCOMPARE(got.code, code);
        }
    }

    /// Each line is answered before the next one has to come.
    void answersLineByLine()
    {
        QProcess process;
        process.start(QStringLiteral(FLOTILLA_CLI),
                      {QStringLiteral("drive"), QStringLiteral("--engine=pure")});
        for (const char *line : {"cluster S1 S2 S3\n", "run until leader\n", "query\n", "end\n"}) {
            process.write(line);
            while (!process.canReadLine())
                QVERIFY(process.waitForReadyRead(30'000));
            QVERIFY(process.readLine().startsWith("{\"ok\":true,"));
        }
        // It may have ended with its last answer.
        QTRY_COMPARE(process.state(), QProcess::NotRunning);
        QCOMPARE(process.exitCode(), 0);
    }
};

/// Over command line, scenario, disk and window.
const std::vector<TestCli::BadInput> &TestCli::badInputs()
{
    static const std::vector<BadInput> all{
        {"no verb", "", 2, {"no command given"}},
        {"an unknown verb", "rn", 2, {"Did you mean \"run\"?"}},
        {"no file", "run", 2, {"add the name of its file"}},
        {"two files", "run a b", 2, {"unexpected argument \"b\""}},
        {"an unknown option", "run a --sed 3", 2, {"Did you mean \"--seed\"?"}},
        {"a seed that is no number",
         "run a --seed x",
         2,
         {"--seed must be a whole number", "\"x\""}},
        {"an unknown engine",
         "run a --engine real",
         2,
         {"--engine must be nodes or pure", "\"real\""}},
        {"an unknown grant",
         "run a --grant slow",
         2,
         {"--grant must be step or window", "\"slow\""}},
        {"an unknown durability", "run a --durability no", 2, {"full or os", "\"no\""}},
        {"nothing to resume", "run a --resume", 2, {"--resume needs --data"}},
        {"files of a pure engine", "run a --engine pure --data x", 2, {"writes no files"}},
        {"a missing file", "run no-such.flotilla", 2, {"no-such.flotilla", "cannot be read"}},
        {"a file to drive", "drive file", 2, {"standard input"}},
        {"a trace among answers", "drive --trace -", 2, {"standard output"}},
        {"a trace nowhere", "run FILE --trace /no/such/t", 4, {"/no/such/t", "folder"}},
        {"a trace over its scenario", "run FILE --trace FILE", 2, {"overwrite the input"}},
        {"a part that is none", "bench speed", 2, {"unknown part \"speed\""}},
        {"a picture of nothing", "render", 2, {"--help"}},

        {"an unknown line",
         "run FILE",
         2,
         {":3:1: ", "\"crsh\"", "crash"},
         "cluster S1\nrun 5\ncrsh S1\n"},
        {"an unknown server",
         "run FILE",
         2,
         {":2:7: ", "\"S9\"", "S1"},
         "cluster S1 S2\ncrash S9\n"},
        {"a name twice", "run FILE", 2, {":1:12: ", "\"S1\"", "another name"}, "cluster S1 S1\n"},
        {"a text without an end", "run FILE", 2, {":2:5: ", "\""}, "cluster S1\nsay \"so\n"},
        {"no cluster", "run FILE", 2, {"cluster"}, "# nothing\n"},
        {"bytes that are no text", "run FILE", 2, {":2:5: ", "UTF-8"}, "cluster S1\nsay \xff\n"},
        {"a text that would act",
         "run FILE",
         2,
         {":2:1: ", "\\u001b[31mred"},
         "cluster S1\n\x1b[31mred\n"},
        {"a trace for a scenario", "run FILE", 2, {"flotilla-cli render"}, "{\"seq\":0}\n"},
        {"what does not hold",
         "run FILE --quiet",
         1,
         {":2: ", "got 0, expected 1"},
         "cluster S1\nexpect leaders 1\n"},

        {"a used folder",
         "run FILE --data FOLDER",
         2,
         {"is not empty", "--resume"},
         {},
         [](auto &) {}},
        {"a file for a folder", "run FILE --data FILE", 4, {"is not a folder"}},
        {"a client without a cluster", "client", 2, {"add the address of one of its servers"}},
        {"a client of nobody",
         "client 127.0.0.1:PORT x",
         4,
         {"no reply from a cluster at 127.0.0.1:", "serve"}},
        {"a client without a port", "client here", 2, {"\"here\"", "HOST:PORT"}},
        {"too many servers to serve", "serve --nodes 99", 2, {"1 to 15", "\"99\""}},
        {"ports that there are not", "serve --port 70000", 2, {"1 to 65535", "\"70000\""}},
        {"too few ports", "serve --port 65535", 2, {"no 3 ports from 65535 on"}},
        {"a speed of nothing", "serve --speed 0", 2, {"--speed must be a number greater than 0"}},
        {"a trace without a name", "serve --trace=", 2, {"--trace needs a value"}},
        {"hours that are none", "explore --hours nan", 2, {"--hours", "\"nan\""}},

        {"two files for the window", "flotilla a b", 2, {"\"b\"", "give one file only"}},
        {"an unknown option of the window", "flotilla --frob", 2, {"frob", "--help"}},
        {"an option for a folder",
         "flotilla --data --resume",
         2,
         {"--data needs a folder", "\"--resume\""}},
    };
    return all;
}

QTEST_GUILESS_MAIN(TestCli)
#include "tst_cli.moc"
