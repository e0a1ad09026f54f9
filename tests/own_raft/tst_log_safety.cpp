#include "recording_script.h"

#include <QTest>

using namespace flotilla;

/// The properties of Figure 3 in recordings whose messages tell nothing, and advice that fits.
class TestLogSafety : public QObject {
    Q_OBJECT

private:
    /// S0 leads term 1, and S0 and S1 have committed its entry.
    static RecordingScript committed()
    {
        RecordingScript script;
        script.replicate(1);
        script.line("st", 0, "'commit':1");
        script.line("st", 1, "'commit':1");
        return script;
    }

    static void electWithoutTerm(RecordingScript &script, int server, int voter)
    {
        script.stand(server, 2);
        script.exchange(server, voter, "RequestVote", "'unknown':0", 2, true,
                        "'term':2,'vote':" + std::to_string(server));
        script.line("st", server, "'role':'Leader'");
    }

    static QByteArray unchecked(const RecordingScript &script)
    {
        return QByteArray::fromStdString(leftOutRulesWords(diagnosisOf(script.text)));
    }

private Q_SLOTS:
    void aLeaderWithAnEmptyLogOverwritesACommittedEntry()
    {
        RecordingScript script = committed();
        electWithoutTerm(script, 2, 1);
        QCOMPARE(script.found(), "safety leader-completeness");
        script.line("st", 2, "'log':[1,[[2,'y']]]");
        script.line("st", 1, "'log':[1,[[2,'y']]]");
        QCOMPARE(script.found(), "safety leader-completeness, safety state-machine-safety");
    }

    void aCompleteLeaderIsRightAndTheMissingTermIsSaid()
    {
        RecordingScript script = committed();
        electWithoutTerm(script, 1, 2);
        QCOMPARE(script.found(), "");
        QVERIFY(unchecked(script).contains("lacks the term of RequestVote"));
    }

    void anEntryMayBeLostUntilItIsCommitted()
    {
        RecordingScript script;
        script.replicate(1);
        electWithoutTerm(script, 2, 1);
        QCOMPARE(script.found(), "");
        script.line("st", 0, "'commit':1");
        QCOMPARE(script.found(), "safety leader-completeness");
    }

    void logsDifferBeforeACommonEntry()
    {
        RecordingScript script;
        script.line("st", 0, "'term':3,'log':[1,[[1,'a'],[3,'c']]]");
        script.line("st", 1, "'term':3,'log':[1,[[2,'b']]]");
        QCOMPARE(script.found(), "");
        script.line("st", 1, "'log':[2,[[3,'c']]]");
        QCOMPARE(script.found(), "safety log-matching");
    }

    void anotherTextOfACommandIsNoProof()
    {
        RecordingScript script;
        script.line("st", 0, "'term':1,'log':[1,[[1,'a'],[1,'b']]]");
        script.line("st", 1, "'term':1,'log':[1,[[1,'(a)']]]");
        QCOMPARE(script.found(), "");
        QVERIFY(unchecked(script).contains("entry 1 is “(a)” on S1"));
        script.line("st", 2, "'term':1,'log':[1,[[1,'b']]]");
        QCOMPARE(script.found(), "safety log-matching");
    }

    void aLeaderThatForgetsItsStateAppendsAnotherCommand_data()
    {
        QTest::addColumn<QString>("role");
        QTest::addColumn<QString>("command");
        QTest::addColumn<bool>("isViolated");
        QTest::newRow("another command") << "Leader"
                                         << "y" << true;
        QTest::newRow("the same command") << "Leader"
                                          << "x" << false;
        QTest::newRow("another text, read from the disk") << "Follower"
                                                          << "(x)" << false;
    }

    void aLeaderThatForgetsItsStateAppendsAnotherCommand()
    {
        QFETCH(QString, role);
        QFETCH(QString, command);
        QFETCH(bool, isViolated);
        RecordingScript script = committed();
        script.line("kill", 0);
        script.make(0, "'term':0,'vote':-1,'snap':0,'applied':0,'log':[1,[]]");
        script.line("st", 0, "'term':1,'vote':0,'role':'" + role.toStdString() + "'");
        script.line("st", 0, "'log':[1,[[1,'" + command.toStdString() + "']]]");
        QVERIFY2(script.found().contains("safety log-matching") == isViolated, script.found());
    }

    void matchIndexIsToldAsTheProgramCounts()
    {
        RecordingScript script;
        script.make(0, "'term':0,'fromZero':true");
        script.exchange(0, 1, "RequestVote", script.stand(0, 1), 1, true, "'term':1,'vote':0");
        script.line("st", 0, "'role':'Leader','match':{'1':1}");
        script.line("st", 0, RecordingScript::entries(1));
        QVERIFY2(script.words().contains("matchIndex 0 for S1 instead of -1"), script.words());
        QVERIFY(
            diagnosisOf(script.text).findings.front().advice.starts_with("Set matchIndex to -1"));
    }

    void nextIndexBelowASnapshotHasToBeRaised()
    {
        RecordingScript script;
        script.replicate(5);
        script.line("st", 0, "'commit':5,'applied':5");
        script.line("st", 1, "'commit':5,'applied':5");
        script.line("st", 1, "'snap':4");
        script.line("kill", 2);
        script.heartbeats(12, 1, RecordingScript::append(1, 4, 5), 1, false);
        const QByteArray words = script.words();
        QVERIFY2(words.contains("does not raise nextIndex") && words.contains("go forward")
                     && !words.contains("back"),
                 words);
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestLogSafety)
#include "tst_log_safety.moc"
