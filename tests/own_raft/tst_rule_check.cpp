#include "own_raft/rule_table.h"
#include "recording_script.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace flotilla;

namespace {

Result<RaftRecording> recordingOf(const std::string &text)
{
    TextLines lines(text);
    auto recordings = readRecordings(lines, "run.raft");
    if (!recordings)
        return recordings.error();
    return recordings->front();
}

std::string fileText(const QString &name)
{
    QFile file(QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/own_raft/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

Diagnosis caseNamed(const char *name)
{
    return diagnosisOf(fileText(QStringLiteral("cases/%1.raft").arg(QLatin1String(name))));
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
        QTest::newRow("vote.raft") << 38ULL
                                   << QStringLiteral("raft.go:143: endangers safety: S0 restarts "
                                                     "with no vote in term 1, and had voted for "
                                                     "S1 (State is persistent, §5.1)");
        QTest::newRow("uptodate.raft")
            << 216ULL
            << QStringLiteral("electionHandler.go:47: endangers safety: S0 votes for S2, whose log "
                              "ends at 5 in term "
                              "1; its own ends at 2 in term 2 (RequestVote 2, §5.4)");
        QTest::newRow("truncate.raft")
            << 94ULL
            << QStringLiteral("appendEntriesHandler.go:103: endangers safety: S2 deletes entry 3 "
                              "without a conflict with the request (AppendEntries 3, §5.3)");
        QTest::newRow("timer.raft") << 113ULL
                                    << QStringLiteral("electionHandler.go:39: costs progress: S1 "
                                                      "refuses S0 its vote, and sets its timer "
                                                      "(Election timer, §5.2)");
    }
    void namesTheCause()
    {
        QFETCH(qulonglong, line);
        QFETCH(QString, words);
        const auto recording =
            recordingOf(fileText(QStringLiteral("runs/") + QLatin1String(QTest::currentDataTag())));
        QVERIFY(recording.ok());
        const std::vector<RecordedFinding> broken = diagnose(*recording).findings;
        QVERIFY(!broken.empty());
        QCOMPARE(broken.front().line, line);
        QCOMPARE(QString::fromStdString(compilerStyleFindingLine(broken.front())), words);
    }

    void hasNoComplaintAboutRightRuns()
    {
        for (const char *name : {"runs/right-1.raft", "runs/right-2.raft"}) {
            const auto recording = recordingOf(fileText(QString::fromLatin1(name)));
            QVERIFY(recording.ok());
            QVERIFY(diagnose(*recording).findings.empty());
        }
    }

    /// Recordings of broken programs, of right ones in many styles, and of mistakes in the set-up.
    void putsTheKnownDefectFirst_data()
    {
        QTest::addColumn<QByteArray>("cause");
        QTest::addColumn<QByteArray>("findings");
        const auto table =
            QByteArray::fromStdString(fileText(QStringLiteral("cases/first-findings.tsv")));
        QVERIFY(!table.isEmpty());
        for (const QByteArray &line : table.split('\n'))
            if (const auto cells = line.split('\t'); cells.size() > 2 && !line.startsWith('#'))
                QTest::newRow(cells[0].constData()) << cells[1] << cells[2];
    }
    void putsTheKnownDefectFirst()
    {
        QFETCH(const QByteArray, cause);
        QFETCH(const QByteArray, findings);
        constexpr std::array<const char *, 3> kCauses{"unknown", "possible", "found"};
        const Diagnosis diagnosis = caseNamed(QTest::currentDataTag());
        const QByteArray all = diagnosis.findings.empty() ? "-" : kindsAndIds(diagnosis);
        QCOMPARE(findings.endsWith("..") ? all.split(',').front() + ", .." : all, findings);
        QCOMPARE(diagnosis.failure
                     ? kCauses.at(static_cast<std::size_t>(diagnosis.failure->certainty))
                     : "-",
                 cause.constData());
    }

    void showsNothingThatTheRecordingRefutes()
    {
        QCOMPARE(caseNamed("snapshot-after-entries").findings.front().advice, std::string());
        QVERIFY(!kindsAndIds(caseNamed("applies-locked")).contains("leader-sends"));
        // This program sends entries to the service and never sets lastApplied.
        const QByteArray found = kindsAndIds(caseNamed("vote-before-term"));
        QVERIFY2(!found.contains("apply-progress") && !found.contains("split-votes"),
                 found.constData());
    }

    /// The handler returns at two lines, and one of them gives only a hint.
    void tellsOneDefectOnce()
    {
        const Diagnosis diagnosis = caseNamed("vote-before-term");
        QCOMPARE(std::ranges::count(diagnosis.findings, "newer-term", &RecordedFinding::id), 1);
        QCOMPARE(diagnosis.findings.front().count, std::size_t{75});
        QVERIFY(!kindsAndIds(caseNamed("appends-at-end")).contains("log-matching"));
        QVERIFY(!kindsAndIds(caseNamed("empty-snapshot")).contains("append-accepted"));
    }

    void namesWhatASkippedRuleNeeds()
    {
        const std::string words = leftOutRulesWords(caseNamed("appends-at-end"));
        QVERIFY2(
            words.starts_with("AppendEntries 2/3/5, ")
                && words.ends_with("(the recording lacks the number of entries in AppendEntries)"),
            words.c_str());
        QCOMPARE(leftOutRulesWords(caseNamed("slow-backtracking")),
                 std::string("Apply in order (the recording lacks Apply)"));
        QCOMPARE(leftOutRulesWords(caseNamed("applies-locked")), std::string());
    }

    /// The votes have come before Watch.
    void doesNotCountTheVotesOfAnUnrecordedElection()
    {
        RecordingScript run;
        run.line("make", 0, "'late':true,'term':1,'vote':0,'role':'Candidate'");
        run.line("st", 0, "'role':'Leader'");
        QCOMPARE(run.found(), "");
        run.stand(0, 2);
        run.line("st", 0, "'role':'Leader'");
        QCOMPARE(run.found(), "safety majority-votes");
    }

    void listsTheRulesThatItLeavesOut()
    {
        RecordingScript run;
        run.replicate(1);
        run.line("st", 0, "'commit':7");
        QCOMPARE(run.found(), "safety commit-majority");
        run.line("setup", 0, "'what':'log','text':'Log is no slice'");
        QCOMPARE(run.words(), "mistake in the set-up: Log is no slice");
        QVERIFY(leftOutRulesWords(diagnosisOf(run.text)).find("Commit on a majority")
                != std::string::npos);
    }

    /// Of two equal requests one is accepted and one refused, and the handler's reply is not recorded.
    void doesNotGuessTheReplyToATwin()
    {
        RecordingScript run;
        run.elect(0, 1);
        const std::string request =
            run.call(0, 1, "AppendEntries", RecordingScript::append(0, 0, 0));
        run.call(0, 1, "AppendEntries", RecordingScript::append(0, 0, 0));
        run.line("got", 1, request);
        run.stand(1, 2);
        run.line("got", 1, request);
        run.line("back", 0, "'id':4,'reply':{'term':2,'yes':false}");
        run.line("back", 0, "'id':3,'reply':{'term':1,'yes':true}");
        QCOMPARE(run.found(), "");
    }

    /// Between the two sections of its handler, S1 starts an election in the term of the request.
    void letsOtherSectionsComeBetween()
    {
        RecordingScript run;
        const std::string refusal = "'reply':{'term':1,'yes':false}";
        run.line("got", 1, run.call(0, 1, "RequestVote", run.stand(0, 1)) + ",'h':1");
        run.stand(1, 1);
        run.line("st", 1, "'h':1," + refusal);
        run.line("back", 0, "'id':1," + refusal);
        QCOMPARE(run.found(), "");
    }

    /// The finding that is worst comes first, not the one that is earliest.
    void putsSafetyFirst()
    {
        RecordingScript run;
        run.stand(1, 1);
        run.stand(0, 1);
        run.exchange(0, 2, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0", 1, true,
                     "'term':1,'vote':0");
        run.line("st", 0, "'role':'Leader'");
        run.heartbeats(1, 1, RecordingScript::append(0, 0, 0));
        run.wait(100);
        run.exchange(1, 2, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0", 1, true,
                     "'vote':1");
        run.line("st", 1, "'role':'Leader'");
        QCOMPARE(run.found(),
                 "safety one-vote, safety election-safety, progress candidate-follows");
    }

    void knowsEveryRuleByItsPlace()
    {
        const std::vector<RuleDefinition> rules = ruleTable();
        const std::string manual =
            fileText(QStringLiteral("../../resources/docs/own-raft-findings.md"));
        QCOMPARE(rules.back().rule, RuleId::SetupApply);
        for (std::size_t place = 0; place < rules.size(); ++place) {
            QCOMPARE(static_cast<std::size_t>(rules[place].rule), place);
            QVERIFY2(manual.find('`' + std::string(rules[place].id) + '`') != std::string::npos,
                     rules[place].id);
        }
    }

    /// Each machine has its own file and clock, and the servers have names.
    void ordersMachinesByTheirMessages()
    {
        RecordingScript run;
        run.replicate(1);
        run.line("st", 0, "'commit':1");
        run.wait(50);
        run.line("st", 1, "'log':[2,[[1,'y']]]");
        run.exchange(0, 1, "AppendEntries", RecordingScript::append(0, 1, 0), 1, true,
                     "'log':[2,[]]");
        QString named = QString::fromStdString(run.text);
        named.replace(QRegularExpression(QStringLiteral("(\"(?:n|to|from|vote)\":)(\\d)")),
                      QStringLiteral("\\1\"node-\\2\""));
        std::string machines;
        for (const int server : {1, 2, 0})
            machines += R"({"schema":"flotilla-raft/1","servers":3,"began":)"
                        + std::to_string(server == 0 ? 9'000'000'000 : server) + "}\n"
                        + named.split(u'\n')
                              .filter(QStringLiteral("\"n\":\"node-%1\"").arg(server))
                              .join(u'\n')
                              .toStdString()
                        + '\n';
        const auto merged = recordingOf(machines);
        QVERIFY(merged.ok());
        QCOMPARE(merged->steps.size(), recordingOf(run.text)->steps.size());
        QVERIFY(merged->endMicros < 400'000);
        for (const RecordedStep &step : merged->steps)
            QVERIFY(step.kind != RecordedStep::Kind::Call || step.handlerStep < step.returnStep);
        const Diagnosis diagnosis = diagnose(*merged);
        QCOMPARE(kindsAndIds(diagnosis), "safety append-entries-3");
        QVERIFY(diagnosis.findings.front().text.starts_with("node-1 deletes entry 2"));
    }

    void keepsTestsApart()
    {
        RecordingScript run;
        run.replicate(1);
        std::string unnamed = R"({"schema":"flotilla-raft/1","test":"run"})";
        unnamed += run.text.substr(run.text.find('\n')) + run.text.substr(run.text.find('\n'));
        for (const std::string &text : {run.text + run.text, unnamed}) {
            TextLines lines(text);
            const auto tests = readRecordings(lines, "run.raft");
            QCOMPARE(tests->size(), std::size_t{2});
            QCOMPARE(kindsAndIds(diagnose(tests->back())), "");
        }
    }

    void skipsTheHalfLineOfAKilledProcess()
    {
        RecordingScript run;
        run.text.clear();
        run.add("{'schema':'flotilla-raft/1','began':1}");
        run.add("{'ev':'st','n':0,'te");
        run.add("{'ev':'st','n':0,'timer':tr{'ev':'st','n':1,'term':2,'fn':[1e99,NaN],'pid':{}}");
        const auto recording = recordingOf(run.text);
        QVERIFY(recording.ok());
        QCOMPARE(recording->steps.size(), std::size_t{1});
        QCOMPARE(recording->steps.front().term, 2);
    }

    void readsNumbersWithAnExponent()
    {
        for (const std::string term : {"1500e-1", "1.5e2", "0.00000000000000000015e21"}) {
            RecordingScript run;
            run.text.clear();
            run.add("{'schema':'flotilla-raft/1','began':1}");
            run.add("{'ev':'st','n':0,'term':" + term + "}");
            const auto recording = recordingOf(run.text);
            QVERIFY(recording.ok());
            QCOMPARE(recording->steps.front().term, 150);
        }
    }

    /// A killed process has left half a line, which the line of another process continues.
    void skipsAHalfLineThatEndsInANumber()
    {
        RecordingScript run;
        run.text.clear();
        run.add("{'schema':'flotilla-raft/1','began':1}");
        run.add("{'ev':'st','n':0,'term':9{'ev':'st','n':1,'commit':0}");
        const auto recording = recordingOf(run.text);
        QVERIFY(recording.ok());
        QCOMPARE(recording->steps.size(), std::size_t{1});
        QVERIFY(!recording->steps.front().term);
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
        QVERIFY(diagnosisOf(kBegin + vote + restart).findings.empty());
        const auto broken = diagnosisOf(kBegin + vote + handled + restart).findings;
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
            const auto broken = diagnosisOf(kBegin + lines).findings;
            return std::any_of(broken.begin(), broken.end(), [](const RecordedFinding &each) {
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
        QCOMPARE(recording->servers(), std::size_t{3});
        QCOMPARE(recording->steps.size(), std::size_t{2});
        QCOMPARE(recording->steps[1].log->entries.front().value(), std::string_view("{\"x\":[1]}"));
        (void)diagnose(*recording);
    }

    void refusesWhatCannotBeUnderstood_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("why");
        QTest::newRow("overwritten")
            << QStringLiteral("\0\0\0{}") << QStringLiteral("run.raft:2: several processes");
        QTest::newRow("rest of a line")
            << QStringLiteral("m\":1,\"t\":5}") << QStringLiteral("run.raft:2: several processes");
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

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestRuleCheck)
#include "tst_rule_check.moc"
