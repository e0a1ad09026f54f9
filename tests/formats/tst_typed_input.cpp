#include "formats/play.h"

#include <QtTest>

using namespace flotilla;

namespace {

constexpr const char *kHead = "cluster S1 S2 S3 seed=7\nclient C1\nrun until leader within 2s\n";

QByteArray inUtf16(const QByteArray &text, QStringConverter::Encoding encoding)
{
    QStringEncoder encode(encoding, QStringConverter::Flag::WriteBom);
    return encode(QString::fromUtf8(text));
}

} // namespace

/// A scenario does what its author meant, however word processors, web pages and editors spell it.
class TestTypedInput : public QObject {
    Q_OBJECT

private:
    /// Both are played to the same trace.
    static void compare(const QByteArray &typed, const QByteArray &meant)
    {
        const test::Played clean = test::play(meant);
        QCOMPARE(clean.refusal, QString());
        QVERIFY(clean.trace.size() > 1000);
        const test::Played played = test::play(typed);
        QCOMPARE(played.refusal, QString());
        QCOMPARE(played.failure.isEmpty(), clean.failure.isEmpty()); // it repeats the line
        QVERIFY(played.trace == clean.trace);
    }

private Q_SLOTS:
    void doesWhatWasMeant_data()
    {
        QTest::addColumn<QByteArray>("typed");
        QTest::addColumn<QByteArray>("meant");
        const auto row = [](const char *typed, const char *meant) {
            QTest::newRow(typed) << QByteArray(typed) << QByteArray(meant);
        };
        // Quotes; what stands between them stays as it is.
        row("submit C1 “hello world”", "submit C1 \"hello world\"");
        row("submit C1 „it’s “so””", "submit C1 \"it’s “so”\"");
        row("submit C1 «a \"b\"»", "submit C1 \"a \\\"b\\\"\"");
        row("submit C1 'a  b'", "submit C1 \"a  b\"");
        row("submit C1 「１　２」", "submit C1 \"１　２\"");
        row("submit C1 \"hello”", "submit C1 \"hello\"");
        row("submit C1 “a\\nb” at=S2", "submit C1 \"a\\nb\" at=S2");
        row("submit\u00a0C1 \"a\u00a0b\"", "submit C1 \"a\u00a0b\"");
        row("preset S1 log=1,1 values=“a”, “b”", "preset S1 log=1,1 values=\"a\",\"b\"");
        // Blanks and characters that nobody sees.
        row("run\u00a0\u3000200ms", "run 200ms");
        row("\ufeffrun \u200b200ms\u200e", "run 200ms");
        row("crash\u202fS1\u00ad", "crash S1");
        row("Run 200ms", "run 200ms");
        // Full width.
        row("ｒｕｎ　２００ｍｓ", "run 200ms");
        row("ｎｅｔ　ｄｅｌａｙ＝５．．１５", "net delay=5..15");
        row("restart all ＃ comment", "restart all");
        row("partition ｛S1 S2｝ ｛S3｝", "partition {S1 S2} {S3}");
        row("crash Ｓ２", "crash S2");
        // Lengths of time, and numbers.
        row("run 2 s", "run 2s");
        row("run 1,5s", "run 1.5s");
        row("run 2 seconds", "run 2s");
        row("run 250 µs", "run 250us");
        row("run until committed 1 within 2 s", "run until committed 1 within 2s");
        row("net delay=150-300ms", "net delay=150ms..300ms");
        row("net delay=150 – 300 ms", "net delay=150ms..300ms");
        row("net delay=1-2s", "net delay=1s..2s");
        row("net delay=5…15", "net delay=5..15");
        row("net loss=0,3", "net loss=0.3");
        row("net loss = 30%", "net loss=0.3");
        row("set heartbeat=2,5ms", "set heartbeat=2.5ms");
        // Commas between names.
        row("crash S1\nrestart S1,", "crash S1\nrestart S1");
        row("advance 100 S1, S2", "advance 100 S1 S2");
        row("advance 100 S1,S2", "advance 100 S1 S2");
        row("partition {S1,S2} {S3}", "partition {S1 S2} {S3}");
        row("drop from=S1, S2", "drop from=S1,S2");
        // Comparisons.
        row("expect S3 currentTerm>=1", "expect not S3 currentTerm=0");
        row("expect S3 currentTerm >= 1 commitIndex<9", "expect not S3 currentTerm=0");
        row("expect S3 currentTerm ≥ 1", "expect not S3 currentTerm=0");
        row("expect S3 currentTerm>9", "expect S3 currentTerm>9");
        row("expect leaders = 1", "expect leaders 1");
        row("run until committed>=1", "run until committed 1");
        row("expect messages<=999", "expect messages <= 999");
    }
    void doesWhatWasMeant()
    {
        QFETCH(QByteArray, typed);
        QFETCH(QByteArray, meant);
        const bool isSetUp = typed.startsWith("preset");
        const QByteArray before = isSetUp ? "cluster S1 S2 S3\nclient C1\n" : kHead;
        compare(before + typed + "\nrun 300ms\n", before + meant + "\nrun 300ms\n");
    }

    /// A lone number, or a lone range, is so many servers.
    void countsServers_data()
    {
        QTest::addColumn<QByteArray>("typed");
        QTest::addColumn<QByteArray>("meant");
        const auto row = [](const char *typed, const char *meant) {
            QTest::newRow(typed) << QByteArray(typed) << QByteArray(meant);
        };
        row("cluster 3", "cluster S1 S2 S3");
        row("cluster 3 seed=9", "cluster S1 S2 S3 seed=9");
        row("cluster 5 servers", "cluster S1 S2 S3 S4 S5");
        row("cluster S1-S5", "cluster S1 S2 S3 S4 S5");
        row("cluster S1..S5", "cluster S1 S2 S3 S4 S5");
        row("cluster S1 – S3", "cluster S1 S2 S3");
        row("cluster node1-node3", "cluster node1 node2 node3");
        row("cluster 1-3", "cluster S1 S2 S3");
        row("cluster S1, S2, S3", "cluster S1 S2 S3");
        row("cluster S1,S2,S3 seed = 9", "cluster S1 S2 S3 seed=9");
    }
    void countsServers()
    {
        QFETCH(QByteArray, typed);
        QFETCH(QByteArray, meant);
        compare(typed + "\nrun until leader\n", meant + "\nrun until leader\n");
    }

    /// Where a number is a name, it stays one.
    void keepsNames()
    {
        const auto serversOf = [](const QByteArray &text) {
            const auto script = parseScript(QStringLiteral("t"), text);
            return script ? QString::fromStdString([&] {
                std::string names;
                for (const std::string &name : script->setup.names().servers)
                    names += name + ' ';
                return names;
            }())
                          : QString::fromStdString(script.error().message);
        };
        QCOMPARE(serversOf("cluster 1 2 3\n"), QStringLiteral("1 2 3 "));
        QCOMPARE(serversOf("cluster node-1\n"), QStringLiteral("node-1 "));
        QVERIFY(serversOf("cluster 3\ncrash 3\n").contains(u"means the servers S1, S2, S3"));
        QVERIFY(serversOf("cluster 3 voters=3\n").contains(u"means the servers S1, S2, S3"));
        QCOMPARE(serversOf("cluster 3 voters=S1,S3\n"), QStringLiteral("S1 S2 S3 "));
        // What earlier versions have stored keeps its names, also when it is saved again.
        const QByteArray old = QByteArray(kOldRecordHeading.data()) + '\n';
        QCOMPARE(serversOf(old + "cluster 3\ncrash 3\n"), QStringLiteral("3 "));
        const test::Played recorded = test::play(old + "cluster 3\npreset 3 term=1\nrun 300ms\n");
        QVERIFY(recorded.recording.contains(u"cluster 3 seed=1 "));
        QCOMPARE(serversOf(recorded.recording.toUtf8()), QStringLiteral("3 "));
        QCOMPARE(serversOf(old + "cluster three\ncrash three\n"), QStringLiteral("three "));
        QCOMPARE(serversOf(old + "cluster 3 node\ncrash node\n"), QStringLiteral("3 node "));
        QCOMPARE(serversOf("cluster one\n"), QStringLiteral("one "));
        QVERIFY(
            serversOf("cluster three\nrun 1s\n").contains(u"For 3 servers write \"cluster 3\""));
        QVERIFY(serversOf("cluster Five nodes\n").contains(u"For 5 servers write \"cluster 5\""));
        QVERIFY(serversOf("cluster 0\n").contains(u"at least one server"));
        QVERIFY(serversOf("cluster 20\n").contains(u"at most 15 servers"));
        QVERIFY(serversOf("cluster S1 S2 seed 7\n").contains(u"write seed="));
        QVERIFY(serversOf("cluster S1 to S3\n").contains(u"cannot be the name of a server"));
    }

    void takesNamesOfAnyScript()
    {
        compare("cluster Ａthen сервер サーバー\nclient клиент\nrun until leader\n"
                "submit клиент \"x\" at=サーバー\nrun until ｻｰﾊﾞｰ commitIndex=2 within 2s\n"
                "run until not сервер match.サーバー=7\n",
                "cluster Athen сервер サーバー\nclient клиент\nrun until leader\n"
                "submit клиент \"x\" at=サーバー\nrun until サーバー commitIndex=2 within 2s\n");
    }

    /// What 38fe43f read keeps its meaning, odd characters and all.
    void leavesGoodLinesAlone()
    {
        const test::Played played =
            test::play(QByteArray(kHead) + "call C1 put ключ “１”\nrun 300ms\n");
        QCOMPARE(played.refusal, QString());
        QVERIFY(played.trace.find("“１”") != std::string::npos);
    }

    void readsFilesAsTheyAreSaved_data()
    {
        QTest::addColumn<QByteArray>("saved");
        const QByteArray text = QByteArray(kHead) + "submit C1 \"ä\"\nrun 300ms\n";
        const QByteArray crlf = QByteArray(text).replace("\n", "\r\n");
        QTest::newRow("byte-order mark") << "\xef\xbb\xbf" + text;
        QTest::newRow("two byte-order marks") << "\xef\xbb\xbf\xef\xbb\xbf" + text;
        QTest::newRow("CRLF") << crlf;
        QTest::newRow("CRCRLF") << QByteArray(text).replace("\n", "\r\r\n");
        QTest::newRow("CR") << QByteArray(text).replace('\n', '\r');
        QTest::newRow("UTF-16LE") << inUtf16(crlf, QStringConverter::Utf16LE);
        QTest::newRow("UTF-16BE") << inUtf16(text, QStringConverter::Utf16BE);
        QTest::newRow("UTF-32") << inUtf16(text, QStringConverter::Utf32LE);
    }
    void readsFilesAsTheyAreSaved()
    {
        QFETCH(QByteArray, saved);
        compare(saved, QByteArray(kHead) + "submit C1 \"ä\"\nrun 300ms\n");
    }

    /// `leader` stands wherever a server does.
    void takesTheLeaderForAServer_data()
    {
        QTest::addColumn<QByteArray>("line");
        for (const char *line : {"set leader heartbeat=20",
                                 "advance 10 leader",
                                 "timers spread leader",
                                 "client C2 at=leader",
                                 "net leader S9 delay=9",
                                 "link S9 leader down",
                                 "isolate leader",
                                 "heal leader",
                                 "partition {leader}",
                                 "partition {leader S9}",
                                 "deliver from=leader",
                                 "drop to=leader",
                                 "delay from=leader by=5",
                                 "create S4 connect=leader",
                                 "pause leader",
                                 "inject leader RequestVote from=S9 term=1",
                                 "submit C1 \"x\" at=leader",
                                 "expect leader state=Leader currentTerm>=1",
                                 "run until S9 votedFor=leader within 2s",
                                 "expect leader match.S9=0",
                                 "expect sync leader",
                                 "expect safe leader",
                                 "expect inflight 0 from=leader to=leader",
                                 "expect not applied leader 9 \"x\"",
                                 "run until leader commitIndex=1 within 2s",
                                 "query leader",
                                 "look leader"})
            QTest::newRow(line) << QByteArray(line);
    }
    void takesTheLeaderForAServer()
    {
        QFETCH(QByteArray, line);
        // Of this seed; S9 is another server.
        const test::Played before = test::play(kHead);
        std::string leads;
        std::string other;
        for (const ServerView &server : before.engine->servers())
            (server.status.role == Role::Leader ? leads : other) = server.name;
        QByteArray meant = QByteArray(line).replace("S9", other.c_str());
        const QByteArray typed = meant;
        meant.replace("leader", leads.c_str());
        compare(kHead + typed + "\nrun 300ms\n", kHead + meant + "\nrun 300ms\n");
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestTypedInput)
#include "tst_typed_input.moc"
