#include "etcd/fake_member.h"
#include "etcd/has_etcd.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <csignal>

namespace {

struct Outcome {
    int code = -1;
    QString out;
    QString err;
};

Outcome cli(const QStringList &arguments, const QByteArray &input = {})
{
    QProcess process;
    process.start(QStringLiteral(FLOTILLA_CLI), arguments);
    process.write(input);
    process.closeWriteChannel();
    process.waitForFinished(100'000);
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}

/// Processes with files in that folder, each after its state ("T": stopped).
QStringList processesIn(const QString &folder)
{
    QProcess ps;
    ps.start(QStringLiteral("ps"), {QStringLiteral("-eo"), QStringLiteral("stat,args")});
    ps.waitForFinished();
    QStringList processes = QString::fromUtf8(ps.readAllStandardOutput()).split(u'\n');
    processes.removeIf([&](const QString &line) { return !line.contains(folder + u'/'); });
    return processes;
}

} // namespace

class TestEtcdCli : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void refusesWhatDoesNotApply_data();
    void refusesWhatDoesNotApply();
    void asksBeforeItWatches();
    void refusesBadAddresses_data();
    void refusesBadAddresses();
    void watchesOverTls();
    void watchesAsEtcdctlDoes();
    void playsAScenario();
    void runsTheProgramAndTimersThatAreNamed();
    void endsInOrderWhenItIsInterrupted();
    void tellsTheLineThatFails();
    void endsMembersWhenItIsKilled();

private:
    [[nodiscard]] QString write(const QString &text) const
    {
        QFile file(m_folder.filePath(QStringLiteral("a.flotilla")));
        if (file.open(QIODevice::WriteOnly))
            file.write(text.toUtf8());
        return file.fileName();
    }

    QTemporaryDir m_folder;
};

void TestEtcdCli::refusesWhatDoesNotApply_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("expected");
    QTest::newRow("timeout") << "cluster 3\ntimeout S1\n"
                             << ":2: timeout S1: etcd has no command that starts an election";
    QTest::newRow("text") << "cluster 3\nclient C1\nsubmit C1 \"hello\"\n"
                          << ":3: submit C1 \"hello\": etcd stores keys and values";
    QTest::newRow("preset") << "cluster 3\npreset S1 log=1,1\nrun 1s\n"
                            << ":2: preset S1 log=1,1: etcd members begin with an empty log";
    QTest::newRow("rule") << "cluster 3 rule.noop=off\nrun 1s\n"
                          << ":1: ";
    QTest::newRow("range")
        << "cluster 3\nset electionTimeout=500..700\nrun 1s\n"
        << ":2: set electionTimeout=500..700: etcd chooses a time between T and 2T";
    QTest::newRow("leader") << "cluster 3\nrun until leader\nheartbeat leader\n"
                            << ":3: heartbeat leader: etcd has no command";
    QTest::newRow("four") << "cluster 4\nrun 1s\n"
                          << "1, 3, 5 or 7 members, not 4";
    QTest::newRow("usual") << "cluster 3 checkQuorum=off\nrun 1s\n"
                           << ":1: cluster 3 checkQuorum=off: an etcd leader always checks";
    QTest::newRow("later") << "cluster 3\nrun 1s\nset electionTimeout=500..700\n"
                           << ":3: set electionTimeout=500..700: etcd chooses a time";
    QTest::newRow("timers") << "cluster 3 heartbeat=300 electionTimeout=1000..2000\nrun 1s\n"
                            << "must be at least 5 heartbeat intervals";
}

/// Before any member is started.
void TestEtcdCli::refusesWhatDoesNotApply()
{
    QFETCH(const QString, script);
    QFETCH(const QString, expected);
    const Outcome run = cli({QStringLiteral("etcd"), write(script)});
    QVERIFY2(run.err.contains(expected), qPrintable(run.err));
    QCOMPARE(run.code, 2);
    QVERIFY(run.out.isEmpty());
}

void TestEtcdCli::asksBeforeItWatches()
{
    const QStringList watch{QStringLiteral("watch"), QStringLiteral("--endpoints"),
                            QStringLiteral("127.0.0.1:9"), QStringLiteral("--once")};
    for (const char *answer : {"n\n", "", "\n"}) {
        const Outcome run = cli(watch, answer);
        QCOMPARE(run.code, 1);
        QVERIFY2(run.err.contains(QStringLiteral("  http://127.0.0.1:9\n")), qPrintable(run.err));
        QVERIFY(run.err.contains(QStringLiteral("not confirmed: nothing was sent")));
    }
}

void TestEtcdCli::refusesBadAddresses_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("expected");
    QTest::newRow("none") << ""
                          << "--endpoints needs the client addresses";
    QTest::newRow("no port") << "--endpoints localhost"
                             << "\"localhost\" is not a member's";
    QTest::newRow("path") << "--endpoints http://localhost:1/x"
                          << "is not a member's address";
    QTest::newRow("twice") << "--endpoints a:1,a:1"
                           << "\"a:1\" is named twice";
    QTest::newRow("half") << "--endpoints a:1 --cert x"
                          << "give both";
    QFile missing(QStringLiteral("/nowhere")); // each system has its own words for that
    QVERIFY(!missing.open(QIODevice::ReadOnly));
    QTest::newRow("file") << "--endpoints a:1 --cacert /nowhere"
                          << QStringLiteral("cannot use \"/nowhere\": ") + missing.errorString();
}

/// Before anything is sent.
void TestEtcdCli::refusesBadAddresses()
{
    QFETCH(const QString, options);
    QFETCH(const QString, expected);
    const Outcome run =
        cli(QStringList{QStringLiteral("watch")} + options.split(u' ', Qt::SkipEmptyParts));
    QVERIFY2(run.err.contains(expected), qPrintable(run.err));
    QCOMPARE(run.code, 2);
}

/// A member that wants a client certificate, as those of Kubernetes do.
void TestEtcdCli::watchesOverTls()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    if (QStandardPaths::findExecutable(QStringLiteral("openssl")).isEmpty())
        QSKIP("openssl is not installed");
    QProcess process;
    process.setWorkingDirectory(m_folder.path());
    for (const QString &name : {QStringLiteral("member"), QStringLiteral("client")}) {
        process.startCommand(
            QStringLiteral("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=%1 -addext "
                           "subjectAltName=IP:127.0.0.1 -keyout %1.key -out %1.crt")
                .arg(name));
        QVERIFY(process.waitForFinished() && process.exitCode() == 0);
    }
    QTcpServer clients;
    QTcpServer peers;
    QVERIFY(clients.listen(QHostAddress::LocalHost) && peers.listen(QHostAddress::LocalHost));
    const QString address = QStringLiteral("127.0.0.1:%1").arg(clients.serverPort());
    const QString peer = QStringLiteral("http://127.0.0.1:%1").arg(peers.serverPort());
    clients.close();
    peers.close();
    process.startCommand(
        QStringLiteral("etcd --listen-client-urls https://%1 --advertise-client-urls https://%1 "
                       "--listen-peer-urls %2 --initial-advertise-peer-urls %2 --initial-cluster "
                       "default=%2 --cert-file member.crt --key-file member.key "
                       "--client-cert-auth --trusted-ca-file client.crt")
            .arg(address, peer));
    const auto ending = qScopeGuard([&] {
        process.kill();
        process.waitForFinished();
    });
    const auto watch = [&](const QString &options) {
        const Outcome run = cli(
            QProcess::splitCommand(QStringLiteral("watch --yes --once --endpoints %1 ").arg(address)
                                   + options.arg(u'"' + m_folder.path() + u'"')));
        return run.out + run.err;
    };
    const QString own = QStringLiteral(" --cert %1/client.crt --key %1/client.key");
    const QString trusted = QStringLiteral("--cacert %1/member.crt");
    QTRY_VERIFY_WITH_TIMEOUT(watch(trusted + own).contains(u"Leader  term 2"), 20'000);
    QVERIFY(watch(trusted).contains(u"may need a client certificate"));
    QVERIFY(watch(QStringLiteral("--cacert %1/client.crt") + own).contains(u"is not trusted"));
    const auto other = [&](const QString &endpoint) {
        return cli({QStringLiteral("watch"), QStringLiteral("--yes"), QStringLiteral("--once"),
                    QStringLiteral("--endpoints"), endpoint})
            .out;
    };
    QVERIFY(other(peer).contains(u"peer or metrics port"));
    QVERIFY(other(QString(peer).replace(QStringLiteral("http"), QStringLiteral("https")))
                .contains(u"write http://"));
    QVERIFY(other(address).contains(u"write https://"));
}

/// Two of three members are given, and commits are no news.
void TestEtcdCli::watchesAsEtcdctlDoes()
{
    flotilla::test::FakeMember one(1);
    flotilla::test::FakeMember two(2);
    one.list =
        "{'ID':'1'},{'ID':'2','isLearner':true},{'ID':'3','name':'third','clientURLs':['x']}";
    one.status = "'term':7,'vote':'3','lead':'3','commit':40,'raftState':'StateFollower'";
    two.status = "'term':7,'vote':'0','lead':'3','commit':40,'raftState':'StateFollower'";
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("ETCDCTL_USER"), QStringLiteral("root"));
    const QString first = QStringLiteral("127.0.0.1:%1").arg(one.serverPort());
    const QString second = QStringLiteral("127.0.0.1:%1").arg(two.serverPort());
    environment.insert(QStringLiteral("ETCDCTL_ENDPOINTS"), first);
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    QString out;
    const auto says = [&](const char *words) {
        return (out += QString::fromUtf8(process.readAll())).contains(QLatin1StringView(words));
    };
    process.start(QStringLiteral(FLOTILLA_CLI),
                  {QStringLiteral("watch"), QStringLiteral("--yes"), QStringLiteral("--endpoints"),
                   first, QStringLiteral("--endpoints"), second});
    QTRY_VERIFY_WITH_TIMEOUT(says("third  is a member that is not watched"), 20'000);
    QVERIFY(says("Follower  term 7  vote third  commit 40  leader third"));
    QVERIFY(says("Learner  term 7") && says("ETCDCTL_USER is not used"));
    one.status.replace("40", "41");
    two.status.replace("7", "8");
    QTRY_VERIFY_WITH_TIMEOUT(says("Learner  term 8"), 20'000);
    process.kill();
    process.waitForFinished();
    QVERIFY(!says("commit 41"));

    one.status.replace("'lead':'3'", "'lead':'0'");
    process.start(QStringLiteral(FLOTILLA_CLI),
                  {QStringLiteral("watch"), QStringLiteral("--yes"), QStringLiteral("--once")});
    QTRY_VERIFY_WITH_TIMEOUT(process.state() == QProcess::NotRunning, 20'000);
    QVERIFY(says("none of these members knows a leader"));
    QCOMPARE(process.exitCode(), 4);
}

/// 50 ms is the default of the built-in servers.
void TestEtcdCli::runsTheProgramAndTimersThatAreNamed()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    QFile program(m_folder.filePath(QStringLiteral("etcd")));
    QVERIFY(program.open(QIODevice::WriteOnly));
    program.write("#!/bin/sh\n[ $1 = --version ] && echo etcd Version: 3.9.1 && exit\n"
                  "echo \"$@\"; exit 2\n");
    program.close();
    program.setPermissions(program.permissions() | QFile::ExeOwner);
    QProcess process;
    process.setWorkingDirectory(m_folder.path());
    process.start(
        QStringLiteral(FLOTILLA_CLI),
        {QStringLiteral("etcd"),
         write(QStringLiteral("cluster 1 heartbeat=50 electionTimeout=250..500\nrun 1s\n")),
         QStringLiteral("--program"), QStringLiteral("./etcd")});
    QVERIFY(process.waitForFinished());
    const QByteArray said = process.readAllStandardError();
    QVERIFY2(said.contains("--heartbeat-interval=50 --election-timeout=250")
                 && said.contains("(exit status 2)"),
             said.constData());
    QCOMPARE(process.exitCode(), 4);
}

void TestEtcdCli::endsInOrderWhenItIsInterrupted()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    if (QStandardPaths::findExecutable(QStringLiteral("ps")).isEmpty())
        QSKIP("ps is not installed");
#ifdef Q_OS_UNIX
    const QTemporaryDir temporary;
    const QString trace = m_folder.filePath(QStringLiteral("interrupted.ndjson"));
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("TMPDIR"), temporary.path());
    process.setProcessEnvironment(environment);
    process.start(QStringLiteral(FLOTILLA_CLI),
                  {QStringLiteral("etcd"),
                   write(QStringLiteral("cluster 1\nrun until leader\nsay \"ready\"\nrun 600s\n")),
                   QStringLiteral("--trace"), trace});
    QByteArray out;
    QTRY_VERIFY_WITH_TIMEOUT(out.append(process.readAll()).contains("ready"), 60'000);
    QVERIFY(out.contains(", heartbeat 100 ms, election timeout 1000 ms, without pre-vote"));
    ::kill(static_cast<pid_t>(process.processId()), SIGINT);
    QVERIFY(process.waitForFinished());
    QCOMPARE(process.exitStatus(), QProcess::CrashExit); // by the signal
    QVERIFY(QDir(temporary.path()).isEmpty() && processesIn(temporary.path()).isEmpty());
    QFile file(trace);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray lines = file.readAll();
    QVERIFY(lines.contains("becomeLeader") && lines.endsWith("}\n"));
#endif
}

/// The scenario of the manual, and its trace.
void TestEtcdCli::playsAScenario()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    QFile page(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/docs/etcd.md"));
    QVERIFY(page.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(page.readAll());
    const QString example =
        text.section(QStringLiteral("```flotilla\n"), 1, 1).section(QStringLiteral("```"), 0, 0);
    const QString trace = m_folder.filePath(QStringLiteral("a.ndjson"));
    const Outcome run =
        cli({QStringLiteral("etcd"), write(example), QStringLiteral("--trace"), trace});
    QVERIFY2(run.code == 0, qPrintable(run.out.right(2000) + run.err));
    QVERIFY(run.err.isEmpty());
    QVERIFY(run.out.contains(QStringLiteral("put x 1")));
    const Outcome check = cli({QStringLiteral("check"), trace});
    QVERIFY2(check.code == 0, qPrintable(check.out));
    const Outcome story =
        cli({QStringLiteral("run"),
             write(QStringLiteral("engine etcd\ncluster 3\nrun until leader within 30s\n")),
             QStringLiteral("--story")});
    QVERIFY2(story.out.contains(u"is elected leader"), qPrintable(story.out + story.err));
}

void TestEtcdCli::tellsTheLineThatFails()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    const Outcome run =
        cli({QStringLiteral("etcd"),
             write(QStringLiteral(
                 "cluster 1\nrun until leader within 30s\nexpect S1 commitIndex=1000\n")),
             QStringLiteral("--quiet")});
    QCOMPARE(run.code, 1);
    QVERIFY2(run.err.contains(QStringLiteral(":3: expect S1 commitIndex=1000: got ")),
             qPrintable(run.err));
}

/// Also stopped ones; and their temporary folder goes.
void TestEtcdCli::endsMembersWhenItIsKilled()
{
    if (const char *why = flotilla::whyEtcdIsSkipped())
        QSKIP(why);
    if (QStandardPaths::findExecutable(QStringLiteral("ps")).isEmpty())
        QSKIP("ps is not installed");
    const QTemporaryDir temporary;
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("TMPDIR"), temporary.path());
    process.setProcessEnvironment(environment);
    process.start(QStringLiteral(FLOTILLA_CLI),
                  {QStringLiteral("etcd"),
                   write(QStringLiteral("cluster 3\nrun until leader\npause S1\nrun 600s\n"))});
    const auto isStopped = [&] {
        const QStringList processes = processesIn(temporary.path());
        return std::any_of(processes.begin(), processes.end(),
                           [](const QString &line) { return line.startsWith(u'T'); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isStopped(), 60'000);
    QVERIFY(processesIn(temporary.path()).size() >= 3); // and their shells
    process.kill();
    process.waitForFinished();
    QTRY_VERIFY_WITH_TIMEOUT(processesIn(temporary.path()).isEmpty(), 20'000);
    const QDir folder(temporary.path());
    QTRY_VERIFY_WITH_TIMEOUT(
        folder.entryList({QStringLiteral("flotilla-etcd-*")}, QDir::Dirs).isEmpty(), 20'000);
}

QTEST_GUILESS_MAIN(TestEtcdCli)
#include "tst_etcd_cli.moc"
