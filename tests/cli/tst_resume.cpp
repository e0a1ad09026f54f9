#include "core/hash.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

#include <array>
#include <functional>

#ifdef Q_OS_UNIX
#include <unistd.h>
#endif

namespace {

using Spoil = std::function<void(const QDir &)>;

struct Outcome {
    int code = -1;
    QString out;
    QString err;
};

Outcome call(const QStringList &arguments, const QByteArray &input = {})
{
    QProcess process;
    process.start(QStringLiteral(FLOTILLA_CLI), arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000))
        return {};
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}

QByteArray contents(const QString &name)
{
    QFile in(name);
    return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
}

void write(const QString &name, const QByteArray &bytes)
{
    QFile out(name);
    if (!out.open(QIODevice::WriteOnly) || out.write(bytes) != bytes.size())
        qFatal("%s can't be written", qPrintable(name));
}

/// In place, as a disk might.
Spoil changed(const char *file, const QByteArray &from, const QByteArray &to)
{
    return [=](const QDir &folder) {
        const QString name = folder.filePath(QLatin1StringView(file));
        const QByteArray before = contents(name);
        if (!before.contains(from))
            qFatal("%s can't be spoilt", qPrintable(name));
        write(name, QByteArray(before).replace(from, to));
    };
}

/// As if more had once been written.
void markFurther(const QDir &folder)
{
    const std::array<std::uint64_t, 2> mark{1000, flotilla::scramble(1000)};
    write(folder.filePath(QStringLiteral("node-S2.db-mark")),
          QByteArray(reinterpret_cast<const char *>(mark.data()), sizeof mark));
}

constexpr auto kServers = "cluster S1 S2 S3\nclient C1\n";
constexpr auto kKept = "run until leader within 5s\nrun 200ms\nexpect ledger 2 \"kept\"\n";

} // namespace

/// A run that is gone on with from its files, which may have suffered.
class TestResume : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_RUNTIME_DIR",
                QFile::encodeName(m_folder.path())); // or Qt says a word of its own
        const Outcome got =
            call({QStringLiteral("drive"), QStringLiteral("--data"), used()},
                 QByteArray(kServers)
                     + "run until leader\nsubmit C1 \"kept\"\nrun until client C1 done\nrun 1s\n");
        QVERIFY2(got.code == 0 && !got.out.contains(u"false"), qPrintable(got.out + got.err));
    }

    void namesTheFileAndGoesOn_data()
    {
        QTest::addColumn<Spoil>("spoil");
        QTest::addColumn<QStringList>("says");
        const auto row = [](const char *name, const Spoil &spoil, const QStringList &says) {
            QTest::newRow(name) << spoil << says;
        };
        const QString file = QStringLiteral("node-S2.db");
        const QString mends = QStringLiteral("rebuild S2");
        const auto at = [=](const QDir &folder) { return folder.filePath(file); };
        row("nothing", [](auto &) {}, {});
        row("empty", [=](const QDir &folder) { write(at(folder), {}); },
            {file, QStringLiteral("it is empty"), mends});
        row("missing", [=](const QDir &folder) { QFile::remove(at(folder)); },
            {file, QStringLiteral("it is missing"), mends});
        row("a changed command", changed("node-S2.db", "kept", "left"),
            {file, QStringLiteral("log entry 2 was changed after it was saved"), mends});
        row("no SQLite", changed("node-S2.db", "SQLite", "squids"),
            {file, QStringLiteral("not an SQLite file"), mends});
        row("an older copy", markFurther,
            {file, QStringLiteral("the last saved rows are missing"), mends});
        row("another server's",
            [=](const QDir &folder) {
                write(at(folder), contents(folder.filePath(QStringLiteral("node-S1.db"))));
            },
            {file, QStringLiteral("belongs to server S1, not to S2")});
#ifndef Q_OS_WIN // where Qt creates shortcuts instead
        row("a link",
            [=](const QDir &folder) {
                QFile::rename(at(folder), folder.filePath(QStringLiteral("x")));
                QFile::link(folder.filePath(QStringLiteral("x")), at(folder));
            },
            {file, QStringLiteral("it is a symbolic link")});
#endif
        row("a changed row of the ledger", changed("leader_logs.db", "kept", "left"),
            {QStringLiteral("leader_logs.db was changed outside of Flotilla"),
             QStringLiteral("leader_logs.db.lost-1")});
    }
    /// "`serve`, `drive` and `run --resume` open the run with that server down, and name it."
    void namesTheFileAndGoesOn()
    {
        QFETCH(const Spoil, spoil);
        QFETCH(const QStringList, says);
        const QString scenario = m_folder.filePath(QStringLiteral("s.flotilla"));
        write(scenario, QByteArray(kServers) + kKept);
        const QStringList ways[]{{QStringLiteral("run"), scenario, QStringLiteral("--quiet")},
                                 {QStringLiteral("drive")},
                                 {QStringLiteral("serve")}};
        for (QStringList arguments : ways) {
            const QTemporaryDir folder;
            for (const QString &name : QDir(used()).entryList(QDir::Files))
                QFile::copy(QDir(used()).filePath(name), folder.filePath(name));
            spoil(QDir(folder.path()));
            const bool serves = arguments.front() == u"serve";
            arguments << QStringLiteral("--data") << folder.path() << QStringLiteral("--resume");
            const Outcome got =
                call(arguments, QByteArray(serves ? "" : kServers) + kKept + "end\n");
            QVERIFY2(got.code == 0 && !got.out.contains(u"\"ok\":false"),
                     qPrintable(got.out + got.err));
            QCOMPARE(got.err.count(u'\n'), says.isEmpty() ? 0 : 1);
            for (const QString &words : says)
                QVERIFY2(got.err.contains(words), qPrintable(got.err));
        }
    }

    /// Also where nothing is asked for but that it begins.
    void namesTheFileOfARunThatOnlyBegins()
    {
        QVERIFY(
            QFile::rename(used() + QStringLiteral("/node-S2.db"), used() + QStringLiteral("/x")));
        const Outcome got = call(
            {QStringLiteral("drive"), QStringLiteral("--data"), used(), QStringLiteral("--resume")},
            kServers);
        QVERIFY(
            QFile::rename(used() + QStringLiteral("/x"), used() + QStringLiteral("/node-S2.db")));
        QCOMPARE(got.code, 0);
        QVERIFY2(got.err.contains(u"node-S2.db"), qPrintable(got.err));
    }

    /// `serve` has the servers that the run has, by whatever names.
    void servesTheRunsOwnServers()
    {
        const QTemporaryDir folder;
        const QString data = folder.filePath(QStringLiteral("data"));
        QCOMPARE(call({QStringLiteral("drive"), QStringLiteral("--data"), data},
                      "cluster a b c d e\nrun until leader\ncreate f\n")
                     .code,
                 0);
        const Outcome got = call(
            {QStringLiteral("serve"), QStringLiteral("--data"), data, QStringLiteral("--resume")},
            "run until leader within 5s\nend\n");
        QVERIFY2(got.code == 0 && got.out.contains(u"f takes clients") && got.err.isEmpty(),
                 qPrintable(got.out + got.err));
    }

    /// Logs name members by their place in the list, and A and B sort before S1.
    void knowsTheMembersWithoutTheirList()
    {
        const QTemporaryDir folder;
        const QString data = folder.filePath(QStringLiteral("data"));
        QCOMPARE(call({QStringLiteral("drive"), QStringLiteral("--data"), data},
                      "cluster S1 S2 S3\ncreate A\ncreate B\ntimeout S1\nrun until committed 1\n"
                      "reconfig S1 voters=S1,S2 learners=A,B\nrun 100ms\n")
                     .code,
                 0);
        QVERIFY(QFile::remove(data + QStringLiteral("/servers.txt")));
        const Outcome got = call(
            {QStringLiteral("serve"), QStringLiteral("--data"), data, QStringLiteral("--resume")},
            "timeout S1\nrun until leader within 5s\nexpect leader voters=S1,S2\nend\n");
        QVERIFY2(got.code == 0 && !got.out.contains(u"false") && got.err.isEmpty(),
                 qPrintable(got.out + got.err));
    }

    void judgesLostFilesByTheLatestMembers_data()
    {
        QTest::addColumn<QStringList>("lost");
        QTest::addColumn<int>("code");
        QTest::newRow("removed") << QStringLiteral("S1 S2").split(u' ') << 0;
        QTest::newRow("added") << QStringLiteral("S4 S5").split(u' ') << 4;
    }
    void judgesLostFilesByTheLatestMembers()
    {
        QFETCH(const QStringList, lost);
        QFETCH(const int, code);
        const QTemporaryDir folder;
        const QStringList drive{QStringLiteral("drive"), QStringLiteral("--data"), folder.path()};
        QCOMPARE(call(drive, "cluster 3 preVote=on checkQuorum=on\ncreate S4\ncreate S5\n"
                             "timeout S1\nrun until committed 1\nreconfig S1 voters=S3,S4,S5\n"
                             "run 2s\n")
                     .code,
                 0);
        for (const QString &server : lost)
            QVERIFY(QFile::remove(folder.filePath(QStringLiteral("node-%1.db").arg(server))));
        const Outcome got = call(drive + QStringList(QStringLiteral("--resume")),
                                 "cluster 5\nrun until leader within 5s\n");
        QCOMPARE(got.code, code);
        QVERIFY2(code == 0 ? !got.out.contains(u"false") : got.out.contains(u"(S4, S5)"),
                 qPrintable(got.out));
    }

    /// Both begin with the whole state: more than a scenario, or another line of a trace, may have.
    void readsTheRecordAndTheTraceOfALargeState()
    {
#ifdef __SANITIZE_THREAD__
        QSKIP("The thread sanitizer needs minutes for these 64 MB");
#endif
        const QTemporaryDir folder;
        const QString data = folder.filePath(QStringLiteral("data"));
        const QString trace = folder.filePath(QStringLiteral("trace.ndjson"));
        QByteArray lines = "cluster 3\nclient C1\ntimeout S1\n";
        for (int key = 0; key < 200; ++key) // a quote takes two bytes in both files
            for (const char *call : {"put", "append"})
                lines += "call C1 " + QByteArray(call) + " k" + QByteArray::number(key) + " \""
                         + QByteArray("\\\"").repeated(32'000) + "\"\nrun until client C1 done\n";
        lines += "run 100ms\ncompact S1\ncompact S2\ncompact S3\n";
        QCOMPARE(call({QStringLiteral("drive"), QStringLiteral("--data"), data,
                       QStringLiteral("--durability"), QStringLiteral("os")},
                      lines)
                     .code,
                 0);
        QCOMPARE(call({QStringLiteral("serve"), QStringLiteral("--data"), data,
                       QStringLiteral("--resume"), QStringLiteral("--trace"), trace},
                      "run until leader within 5s\nend\n")
                     .code,
                 0);
        QVERIFY(QFileInfo(trace).size() > qint64{64} * 1024 * 1024);
        const Outcome checked = call({QStringLiteral("check"), trace});
        QVERIFY2(checked.code == 0, qPrintable(checked.err));
        const Outcome played =
            call({QStringLiteral("run"), data + QStringLiteral("/run.flotilla"),
                  QStringLiteral("--engine"), QStringLiteral("pure"), QStringLiteral("--quiet")});
        QVERIFY2(played.code == 0, qPrintable(played.err.left(300)));
    }

    void replaysARecordWithRefusedActions()
    {
        const QTemporaryDir folder;
        const Outcome served =
            call({QStringLiteral("serve"), QStringLiteral("--data"), folder.path()},
                 "timeout S1\nrun until committed 1\nisolate S3\ntransfer S1 S3\npropose S1 \"x\"\n"
                 "crash S2\ncrash S3\nsettle rounds=0\nsettle rounds=1\ncrash S1\nsettle\nend\n");
        QVERIFY2(served.out.contains(u"handing its leadership") && served.out.contains(u"settle:"),
                 qPrintable(served.out));
        const Outcome played = call({QStringLiteral("run"), QStringLiteral("--quiet"),
                                     folder.filePath(QStringLiteral("run.flotilla"))});
        QVERIFY2(played.code == 0, qPrintable(played.err));
    }

    void saysWhatIsReadOnly_data()
    {
        QTest::addColumn<bool>("isFolder");
        QTest::addColumn<QString>("words");
        QTest::newRow("the folder") << true << "is not writable";
        QTest::newRow("its files") << false << "it is read-only";
    }
    void saysWhatIsReadOnly()
    {
#ifdef Q_OS_UNIX
        if (geteuid() == 0)
            QSKIP("root may write everywhere");
        QFETCH(const bool, isFolder);
        QFETCH(const QString, words);
        QStringList names{used()};
        if (!isFolder) {
            names.clear();
            for (const QFileInfo &file : QDir(used()).entryInfoList(QDir::Files))
                names << file.filePath();
        }
        const QFile::Permissions before = QFile::permissions(names.first());
        for (const QString &name : names)
            QVERIFY(QFile::setPermissions(name, before & ~(QFile::WriteOwner | QFile::WriteUser)));
        const Outcome got = call(
            {QStringLiteral("drive"), QStringLiteral("--data"), used(), QStringLiteral("--resume")},
            kServers);
        for (const QString &name : names)
            QVERIFY(QFile::setPermissions(name, before));
        QCOMPARE(got.code, 4);
        QVERIFY2(got.out.contains(words), qPrintable(got.out));
#else
        QSKIP("permissions are other ones here");
#endif
    }

private:
    [[nodiscard]] QString used() const
    {
        return m_folder.filePath(QStringLiteral("used"));
    }

    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestResume)
#include "tst_resume.moc"
