#include "recording/recording_reader.h"
#include "recording/rule_check.h"
#include "text/trace_lines.h"

#include <QFile>
#include <QTest>

using namespace flotilla;

namespace {

Result<RaftRecording> recordingOf(const std::string &text)
{
    TextLines lines(text);
    return readRecording(lines, "run.raft");
}

std::string fileText(const QString &name)
{
    QFile file(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/recording/runs/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

/// Two servers of three, of which S1 asks S0 for its vote.
const std::string kBegin = R"({"schema":"flotilla-raft/1","test":"TestVote","servers":3}
{"ev":"make","n":0,"t":1,"term":1,"vote":-1,"role":"Follower","commit":0,"applied":0,"snap":0,"log":[1,[[1,"a"]]]}
{"ev":"make","n":1,"t":2,"term":1,"vote":-1,"role":"Follower","commit":0,"applied":0,"snap":0,"log":[1,[[1,"a"]]]}
)";

} // namespace

class TestRuleCheck : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesTheCause_data()
    {
        QTest::addColumn<qulonglong>("line");
        QTest::addColumn<QString>("words");
        QTest::newRow("vote.raft")
            << 38ULL
            << QStringLiteral("raft.go:143: S0 restarts with no vote in term 1, and had voted for "
                              "S1 (State is persistent, §5.1)");
        QTest::newRow("uptodate.raft")
            << 216ULL
            << QStringLiteral("electionHandler.go:47: S0 votes for S2, whose log ends at 5 in term "
                              "1; its own ends at 2 in term 2 (RequestVote 2, §5.4)");
        QTest::newRow("truncate.raft")
            << 94ULL
            << QStringLiteral("appendEntriesHandler.go:103: S2 has 2 entries after it, and must "
                              "have 3 (AppendEntries 3, §5.3)");
        QTest::newRow("timer.raft")
            << 113ULL
            << QStringLiteral("electionHandler.go:39: S1 refuses S0 its vote, and sets its timer "
                              "(Election timer, §5.2)");
    }
    void namesTheCause()
    {
        QFETCH(qulonglong, line);
        QFETCH(QString, words);
        const auto recording = recordingOf(fileText(QString::fromLatin1(QTest::currentDataTag())));
        QVERIFY(recording.ok());
        const std::vector<BrokenRule> broken = checkRules(*recording);
        QVERIFY(!broken.empty());
        QCOMPARE(broken.front().line, line);
        QCOMPARE(QString::fromStdString(broken.front().words()), words);
    }

    void hasNoComplaintAboutRightRuns()
    {
        for (const char *name : {"right-1.raft", "right-2.raft"}) {
            const auto recording = recordingOf(fileText(QString::fromLatin1(name)));
            QVERIFY(recording.ok());
            QVERIFY(checkRules(*recording).empty());
        }
    }

    /// The labs copy a disk a moment before they stop the server.
    void acceptsThatWhatNobodySawIsLost()
    {
        const std::string vote =
            R"({"ev":"st","n":1,"t":3,"term":2,"vote":1,"role":"Candidate"}
{"ev":"call","n":1,"t":4,"id":1,"to":0,"type":"RequestVote","msg":{"term":2,"from":1,"lastIndex":1,"lastTerm":1}}
)";
        const std::string handled =
            R"({"ev":"got","n":0,"t":5,"type":"RequestVote","term":2,"vote":1,"msg":{"term":2,"from":1,"lastIndex":1,"lastTerm":1},"reply":{"term":2,"yes":true}}
)";
        const std::string restart =
            R"({"ev":"kill","n":1,"t":6}
{"ev":"make","n":1,"t":7,"at":"raft.go:9","term":1,"vote":-1,"role":"Follower","log":[1,[[1,"a"]]]}
)";
        QVERIFY(checkRules(*recordingOf(kBegin + vote + restart)).empty());
        const auto broken = checkRules(*recordingOf(kBegin + vote + handled + restart));
        QCOMPARE(broken.size(), std::size_t{1});
        QCOMPARE(broken.front().text, std::string("S1 restarts in term 1, and had been in term 2"));
    }

    /// S0 refuses two of three equal heartbeats, and accepts the third when it has the entry.
    void doesNotMixUpTheRepliesToEqualRequests()
    {
        const std::string heartbeat =
            R"("type":"AppendEntries","msg":{"term":1,"from":1,"prevIndex":2,"prevTerm":1,"count":0,"commit":0}})"
            "\n";
        const auto call = [&](const std::string &id) {
            return R"({"ev":"call","n":1,"to":0,"id":)" + id + ',' + heartbeat;
        };
        const auto got = [&](const std::string &yes) {
            return R"({"ev":"got","n":0,"reply":{"term":1,"yes":)" + yes + "}," + heartbeat;
        };
        const std::string lost = R"({"ev":"back","n":1,"id":2}
)";
        const std::string entry = R"({"ev":"st","n":0,"log":[2,[[1,"b"]]]}
)";
        const std::string accepted = R"({"ev":"back","n":1,"id":3,"reply":{"term":1,"yes":true}}
)";
        const auto isAccused = [](const std::string &lines) {
            const auto broken = checkRules(*recordingOf(kBegin + lines));
            return std::any_of(broken.begin(), broken.end(), [](const BrokenRule &each) {
                return each.rule == "AppendEntries 2";
            });
        };
        QVERIFY(!isAccused(call("1") + call("2") + call("3") + got("false") + lost + got("false")
                           + entry + got("true") + accepted));
        QVERIFY(
            isAccused(call("3") + got("false") + accepted)); // the reply was finished after Unlock
    }

    void readsWhatBrokenProgramsWrite()
    {
        const auto recording =
            recordingOf("{\"schema\":\"flotilla-raft/1\"}\n"
                        "{\"ev\":\"make\",\"n\":0,\"term\":-1,\"vote\":-12345,\"commit\":9,\"new\":"
                        "[null,1.5e3]}\n"
                        "{\"ev\":\"from a later version\"}\n\n"
                        "{\"ev\":\"st\",\"n\":2,\"t\":1,\"log\":[7,[[-1,{\"x\":[1]}]]]}\n"
                        "{\"ev\":\"st\",\"n\":0,\"ro");
        QVERIFY(recording.ok());
        QVERIFY(recording->isCutOff);
        QCOMPARE(recording->servers, std::size_t{3});
        QCOMPARE(recording->steps.size(), std::size_t{2});
        QCOMPARE(recording->steps[1].log->entries.front().value(), std::string_view("{\"x\":[1]}"));
        (void)checkRules(*recording);
    }

    void refusesWhatCannotBeUnderstood_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("why");
        QTest::newRow("server") << QStringLiteral(R"({"ev":"kill","n":15})")
                                << QStringLiteral("run.raft:2: there is no server 15");
        QTest::newRow("no server")
            << QStringLiteral(R"({"ev":"kill"})") << QStringLiteral("run.raft:2: the number of");
        QTest::newRow("huge index") << QStringLiteral(R"({"ev":"st","n":1,"log":[4000000000,[]]})")
                                    << QStringLiteral("run.raft:2: the index 4000000000 is too");
        QTest::newRow("no JSON") << QStringLiteral("{\"ev\":\"st\" \"n\":1}")
                                 << QStringLiteral("run.raft:2: column 12: expected ,");
        QTest::newRow("cut in the middle")
            << QStringLiteral("{\"ev\":\"st\",\"n\":") << QStringLiteral("run.raft:2: column");
    }
    void refusesWhatCannotBeUnderstood()
    {
        QFETCH(QString, line);
        QFETCH(QString, why);
        const auto recording = recordingOf("{\"schema\":\"flotilla-raft/1\"}\n" + line.toStdString()
                                           + "\n{\"ev\":\"kill\",\"n\":0}\n");
        QVERIFY(!recording.ok());
        const QString message = QString::fromStdString(recording.error().message);
        QVERIFY2(message.startsWith(why), qPrintable(message));
    }
};

QTEST_GUILESS_MAIN(TestRuleCheck)
#include "tst_rule_check.moc"
