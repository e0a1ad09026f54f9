#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>

#include <optional>

namespace {

constexpr int kPatience = 30'000; // other programs may have the processor

/// One flotilla-cli, and what it has said so far.
class Program {
public:
    explicit Program(const QStringList &arguments)
    {
        m_process.start(QStringLiteral(FLOTILLA_CLI), arguments);
    }
    ~Program()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    void say(const QByteArray &line) { m_process.write(line + '\n'); }
    void sayNoMore() { m_process.closeWriteChannel(); }
    /// Without the line's end.
    void sayLast(const QByteArray &line)
    {
        m_process.write(line);
        sayNoMore();
    }
    /// The lines that it has written.
    const QList<QByteArray> &lines()
    {
        while (m_process.canReadLine())
            m_lines << m_process.readLine().trimmed();
        return m_lines;
    }
    /// -1 where it does not end.
    int code()
    {
        const bool hasEnded =
            m_process.state() == QProcess::NotRunning || m_process.waitForFinished();
        return hasEnded && m_process.error() != QProcess::FailedToStart ? m_process.exitCode() : -1;
    }
    /// All that it has written to standard error.
    QString errors() { return QString::fromUtf8(m_errors += m_process.readAllStandardError()); }

private:
    QProcess m_process;
    QList<QByteArray> m_lines;
    QByteArray m_errors;
};

QByteArray contents(const QString &name)
{
    QFile in(name);
    return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
}

QString addressIn(Program &cluster)
{
    return QString::fromUtf8(cluster.lines().front().split(' ').last());
}

/// Returns the first of two free ports, below those that the system gives to outgoing connections.
QString freePorts()
{
    const auto isFree = [](int port) {
        return QTcpServer().listen(QHostAddress(QHostAddress::LocalHost), static_cast<quint16>(port));
    };
    int port = 20'000 + static_cast<int>(QCoreApplication::applicationPid() % 2000) * 2;
    while (!isFree(port) || !isFree(port + 1))
        port += 2;
    return QString::number(port);
}

} // namespace

/// A cluster at the wall clock's pace, and its clients, each a program of its own.
class TestServe : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The leader crashes again and again; what the clients were told to be committed is there, once. And
    /// the run repeats without them.
    void clientsLoseNothingAndTheRunRepeatsWithoutThem()
    {
        const int rounds = qEnvironmentVariableIsSet("FLOTILLA_SOAK") ? 10 : 3;
        constexpr int kCommands = 3;
        const QTemporaryDir folder;
        const QString trace = folder.filePath(QStringLiteral("live.ndjson"));
        const QString data = folder.filePath(QStringLiteral("data"));
        const QString record = data + QStringLiteral("/run.flotilla");
        Program cluster({QStringLiteral("serve"), QStringLiteral("--speed"), QStringLiteral("5"),
                         QStringLiteral("--trace"), trace, QStringLiteral("--data"), data});
        QTRY_COMPARE_WITH_TIMEOUT(cluster.lines().size(), 3, kPatience);
        const QString where = QString::fromUtf8(cluster.lines().front().split(' ').last());
        qsizetype asked = 3;
        const auto ask = [&](const QByteArray &line) {
            cluster.say(line);
            ++asked;
            return QTest::qWaitFor([&] { return cluster.lines().size() == asked; }, kPatience)
                   && QJsonDocument::fromJson(cluster.lines().last())[u"ok"].toBool();
        };

        Program one({QStringLiteral("client"), where});
        Program other({QStringLiteral("client"), where, QStringLiteral("-")});
        QTcpSocket noise;
        noise.connectToHost(QStringLiteral("127.0.0.1"), where.section(u':', 1).toUShort());
        noise.write("hello?\n");
        QList<QByteArray> sent;
        const auto send = [&] {
            for (int i = 0; i < kCommands; ++i)
                for (Program *client : {&one, &other}) {
                    sent << "command " + QByteArray::number(sent.size());
                    client->say(sent.last());
                }
        };
        for (int round = 0; round < rounds; ++round) {
            send();
            QVERIFY(QTest::qWaitFor([&] { return ask("crash leader"); },
                                    kPatience)); // or there is none yet
            send();
            QTRY_COMPARE_WITH_TIMEOUT(one.lines().size() + other.lines().size(), sent.size(),
                                      kPatience);
            QVERIFY(ask("restart all"));
        }
        QCOMPARE(noise.state(), QAbstractSocket::UnconnectedState);
        for (Program *client : {&one, &other}) {
            client->sayNoMore();
            QVERIFY2(client->code() == 0, qPrintable(client->errors()));
            for (const QByteArray &line : client->lines())
                QVERIFY2(line.contains(": committed as entry "), line.constData());
        }
        cluster.say("end");
        QVERIFY2(cluster.code() == 0, qPrintable(cluster.errors()));

        const QByteArray live = contents(trace);
        for (const QByteArray &command : sent) {
            const QByteArray row = "\"value\":\"" + command + "\"";
            int rows = 0;
            for (const QByteArray &line : live.split('\n'))
                rows += line.contains("\"ev\":\"ledger\"") && line.contains(row) ? 1 : 0;
            QVERIFY2(rows == 1, command.constData());
        }
        const QString again = folder.filePath(QStringLiteral("again.ndjson"));
        Program replay({QStringLiteral("run"), record, QStringLiteral("--quiet"),
                        QStringLiteral("--engine"), QStringLiteral("pure"),
                        QStringLiteral("--trace"), again});
        QVERIFY2(replay.code() == 0, qPrintable(replay.errors()));
        QVERIFY(contents(record).contains("client X1 at=S"));
        QVERIFY(contents(again) == live);
    }

    void aClientJoinsAtThePortOfACrashedServer()
    {
        Program cluster({QStringLiteral("serve"), QStringLiteral("--speed"), QStringLiteral("5")});
        cluster.say("crash S1");
        QTRY_COMPARE_WITH_TIMEOUT(cluster.lines().size(), 4, kPatience);
        Program client({QStringLiteral("client"), addressIn(cluster), QStringLiteral("put x 1")});
        QVERIFY2(client.code() == 0, qPrintable(client.errors()));
        QVERIFY(client.lines().front().startsWith(R"("put x 1": "ok")"));
    }

    /// The old servers know nothing of the leader, because they are down.
    void aClientFindsServersThatWereCreatedLater()
    {
        Program cluster({QStringLiteral("serve"), QStringLiteral("--nodes"), QStringLiteral("1"),
                         QStringLiteral("--port"), freePorts(), QStringLiteral("--speed"),
                         QStringLiteral("5")});
        QTRY_COMPARE_WITH_TIMEOUT(cluster.lines().size(), 1, kPatience);
        Program client({QStringLiteral("client"), addressIn(cluster)});
        client.say("put x 1");
        QTRY_COMPARE_WITH_TIMEOUT(client.lines().size(), 1, kPatience);
        cluster.say("create S2\nreconfig leader voters=S2\nrun until S2 state=Leader\ncrash S1");
        QTRY_COMPARE_WITH_TIMEOUT(cluster.lines().size(), 5, kPatience);
        client.sayLast("get x");
        QVERIFY2(client.code() == 0, qPrintable(client.errors()));
        QCOMPARE(client.lines().last(), R"("get x": "1" (S2))");
    }

    /// One client is idle during the kill. The append of the other is applied, but its reply is lost.
    void aResumedRunEndsTheSessions()
    {
        const QTemporaryDir folder;
        QStringList serve{QStringLiteral("serve"), QStringLiteral("--nodes"), QStringLiteral("1"),
                          QStringLiteral("--port"), freePorts(),  QStringLiteral("--data"),
                          folder.path()};
        std::optional<Program> cluster(std::in_place, serve);
        QTRY_COMPARE_WITH_TIMEOUT(cluster->lines().size(), 1, kPatience);
        Program waiting({QStringLiteral("client"), addressIn(*cluster)});
        waiting.say("put x a");
        QTRY_COMPARE_WITH_TIMEOUT(waiting.lines().size(), 1, kPatience);
        Program idle({QStringLiteral("client"), addressIn(*cluster)});
        idle.say("put y a");
        QTRY_COMPARE_WITH_TIMEOUT(idle.lines().size(), 1, kPatience);
        cluster->say("link S1 X1 down oneway");
        QTRY_COMPARE_WITH_TIMEOUT(cluster->lines().size(), 2, kPatience);
        waiting.say("append x b");
        const auto isApplied = [&] {
            cluster->say("expect S1 lastApplied=4");
            return cluster->lines().size() > 2 && cluster->lines().last().startsWith("{\"ok\":true");
        };
        QTRY_VERIFY_WITH_TIMEOUT(isApplied(), kPatience);

        cluster.emplace(serve << QStringLiteral("--resume"));
        QTRY_COMPARE_WITH_TIMEOUT(cluster->lines().size(), 1, kPatience);
        waiting.sayLast("get x");
        QCOMPARE(waiting.code(), 1);
        QVERIFY2(waiting.lines()[1].startsWith(R"("append x b": unknown)"), waiting.lines()[1]);
        QCOMPARE(waiting.lines()[2], R"("get x": "ab" (S1, in a new session))");
        idle.sayLast("append y b\nget y");
        QCOMPARE(idle.code(), 0);
        QCOMPARE(idle.lines().last(), R"("get y": "ab" (S1))");
    }

    void refusesWhatIsNoCommand()
    {
        Program cluster({QStringLiteral("serve"), QStringLiteral("--speed"), QStringLiteral("5")});
        QTRY_COMPARE_WITH_TIMEOUT(cluster.lines().size(), 3, kPatience);
        Program client({QStringLiteral("client"),
                        QString::fromUtf8(cluster.lines().front().split(' ').last())});
        client.say(QByteArray(70'000, 'a'));
        // It says so at once, and not only when it ends.
        QTRY_VERIFY(client.errors().contains(u"has 70000 bytes; a command can have at most 65536"));
        client.say("b");
        client.sayNoMore();
        QCOMPARE(client.code(), 1);
        QVERIFY(client.lines().front().startsWith("\"b\": committed"));
        cluster.sayLast("end"); // as a file may end
        QCOMPARE(cluster.code(), 0);
    }

    void saysWhatWasNotChecked()
    {
        Program cluster({QStringLiteral("serve"), QStringLiteral("--nodes"), QStringLiteral("1")});
        cluster.sayLast("set invariants=off\nset invariants=on\nend");
        QCOMPARE(cluster.code(), 0);
        QVERIFY(cluster.errors().contains(u"Safety was not checked"));
        QList<bool> isSaid;
        for (const QByteArray &line : cluster.lines().mid(1))
            isSaid << QJsonDocument::fromJson(line)[u"unchecked"][0][u"text"].isString();
        QCOMPARE(isSaid, (QList{true, false, true}));
    }

    void takesAnOptionAsItsFirstCommand()
    {
        Program cluster({QStringLiteral("serve")});
        cluster.sayLast("set compactAfter=1\nrun until S1 snapshot=1 within 5s\nend");
        QCOMPARE(cluster.code(), 0);
        QVERIFY2(cluster.lines().value(4).startsWith("{\"ok\":true"), cluster.lines().value(4));
    }

    void namesThePortThatIsTaken()
    {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress(QHostAddress::LocalHost), 0));
        const QString port = QString::number(other.serverPort());
        Program program({QStringLiteral("serve"), QStringLiteral("--nodes"), QStringLiteral("1"),
                         QStringLiteral("--port"), port});
        QCOMPARE(program.code(), 4);
        const QString said = program.errors();
        QVERIFY2(said.contains(u"S1 cannot accept clients") && said.contains(port),
                 qPrintable(said));
    }
};

QTEST_GUILESS_MAIN(TestServe)
#include "tst_serve.moc"
