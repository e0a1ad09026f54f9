#include "recording_script.h"

#include <QTest>

using namespace flotilla;

/// Each fault is named, and the same run without it, or with a plausible excuse, gets no finding.
class TestProgress : public QObject {
    Q_OBJECT

    using Script = RecordingScript;

private Q_SLOTS:
    void namesAVoteThatIsKept()
    {
        Script run;
        run.elect(0, 1);
        const std::string request = run.stand(1, 2);
        Script right = run;
        Script unknown = run; // S2 may have voted for S0 again, in a reply that is lost
        unknown.line("got", 2,
                     unknown.call(0, 2, "RequestVote", unknown.stand(0, 2)) + ",'term':2");
        unknown.exchange(1, 2, "RequestVote", request, 2, false);
        QCOMPARE(unknown.found(), "");
        run.exchange(1, 2, "RequestVote", request, 2, false,
                     "'term':2,'fn':'RequestVote','lock':'r.go:5','at':'r.go:19'");
        QVERIFY2(run.words().startsWith("r.go:5-19: costs progress: S2 refuses S1 its vote in "
                                        "term 2, in which it has not voted"),
                 run.words().constData());
        right.exchange(0, 2, "RequestVote", right.stand(0, 2), 2, true, "'term':2"); // S0 again
        right.exchange(1, 2, "RequestVote", request, 2, false);
        QCOMPARE(right.found(), "");
    }

    void tellsWhyEachElectionFailed()
    {
        Script run;
        for (int term = 1; term <= 3; ++term) {
            run.wait(400);
            const std::string request = run.stand(0, term);
            run.stand(1, term);
            run.exchange(0, 1, "RequestVote", request, term, false);
            run.call(0, 2, "RequestVote", request);
        }
        run.wait(300);
        Script passed = run;
        passed.end(false);
        QCOMPARE(passed.found(), "");
        QCOMPARE(run.found(), ""); // the tester may have cut S2 off
        run.end(true);
        QCOMPARE(run.found(), "hint no-leader");
        QVERIFY2(run.words().contains(
                     "S0 gets 1 of 3 votes in term 2: S1 is a candidate too; S2 does not answer"),
                 run.words().constData());
        QVERIFY(run.words().contains("S2 starts no election"));
    }

    void namesACandidateThatWaitsForEver()
    {
        Script run;
        run.wait(300);
        run.stand(0, 1);
        run.wait(4000);
        run.end(true);
        QCOMPARE(run.found(), "progress candidate-restarts, hint no-leader");
    }

    void namesEntriesThatAreNotApplied()
    {
        Script run;
        run.replicate(1);
        run.line("st", 0, "'commit':1,'applied':1");
        run.exchange(0, 1, "AppendEntries", Script::append(1, 0, 1), 1, true, "'commit':1");
        run.heartbeats(15, 1, Script::append(1, 0, 1));
        QCOMPARE(run.found(), "progress apply-progress");
        run.line("st", 1, "'applied':1");
        QCOMPARE(run.found(), "");
    }

    void namesWhereACommitIsStuck()
    {
        Script run;
        run.replicate(1);
        Script leader = run;
        leader.heartbeats(15, 1, Script::append(1, 0, 0));
        leader.end(true);
        QCOMPARE(leader.found(), "progress leader-commits, hint leader-sends, hint entry-stuck");
        run.line("st", 0, "'commit':1,'applied':1");
        Script follower = run;
        follower.heartbeats(15, 1, Script::append(1, 0, 1));
        QCOMPARE(follower.found(), "progress follower-commit");
        run.heartbeats(15, 1, Script::append(1, 0, 0));
        QCOMPARE(run.found(), "progress leader-commit-sent");
    }

    void namesANextIndexThatStays()
    {
        Script run;
        run.replicate(2);
        run.line("st", 0, "'commit':2,'applied':2");
        run.heartbeats(12, 2, Script::append(2, 0, 2), 1, false);
        QCOMPARE(run.found(), "progress next-index");
        QVERIFY(run.words().contains("S2 refuses: its log ends at 0"));
        run.call(0, 2, "AppendEntries", Script::append(0, 2, 2));
        QCOMPARE(run.found(), "");
    }

    void blamesSlowBacktrackingOnlyForAFailure()
    {
        Script run;
        run.replicate(40);
        run.line("st", 0, "'commit':40,'applied':40");
        for (int prev = 40; prev > 28; --prev) {
            if (prev == 34) // its reply comes late
                run.call(0, 2, "AppendEntries", Script::append(prev, 40 - prev, 40));
            else
                run.heartbeats(1, 2, Script::append(prev, 40 - prev, 40), 1, false);
        }
        QCOMPARE(run.found(), "");
        run.end(true);
        QCOMPARE(run.found(), "progress slow-backtracking, hint leader-sends, hint entry-stuck");
    }

    void letsAProgramDropOneReplyButNotAll()
    {
        Script run;
        run.elect(0, 1);
        run.stand(1, 2);
        run.heartbeats(1, 1, Script::append(0, 0, 0), 2, false);
        Script once = run;
        for (int beat = 0; beat < 30; ++beat) {
            once.wait(100);
            once.call(0, 1, "AppendEntries", Script::append(0, 0, 0));
        }
        QVERIFY(!once.found().contains("newer-term"));
        run.heartbeats(8, 1, Script::append(0, 0, 0), 2, false);
        QCOMPARE(run.found(), "progress newer-term");
    }

    void namesTheLineThatHoldsTheLock()
    {
        Script run;
        run.elect(0, 1);
        const std::string held =
            "'since':" + std::to_string(run.micros)
            + ",'fn':'applier','lock':'r.go:40','in':'applier','at':'r.go:48',"
              "'waiting':[{'fn':'Snapshot','lock':'r.go:13','count':2}],'blocked':";
        run.wait(500);
        Script busy = run;
        busy.line("held", 1, held + "'runnable'");
        QCOMPARE(busy.found(), "");
        run.line("held", 1, held + "'chan send'");
        QCOMPARE(
            run.words(),
            "r.go:40: costs progress: S1 takes its lock and still holds it 500 ms later: it "
            "waits to send on a channel, such as applyCh (Lock held)\n"
            "The holder is at r.go:48 in applier\nWaiting for the lock: 2 × r.go:13 in Snapshot");
        run.line("st", 1, "'heldFor':600000");
        QCOMPARE(run.found(), "");
    }

    /// The whole program stands still, and the test ends before the section does.
    void blamesNoMissingUnlockOnABusyComputer()
    {
        Script run;
        run.elect(0, 1);
        const std::string held = "'since':" + std::to_string(run.micros)
                                 + ",'fn':'Start','lock':'r.go:40','blocked':'returned'";
        run.wait(2500);
        run.line("held", 1, held);
        Script passed = run;
        passed.end(false);
        QCOMPARE(passed.found(), "");
        Script failed = run;
        failed.end(true);
        QVERIFY2(failed.found().contains("hint lock-held"), failed.found());
        for (const RecordedFinding &finding : diagnosisOf(failed.text).findings)
            if (finding.id == "lock-held") {
                QCOMPARE(finding.text.c_str(), "S1 takes its lock and still holds it 2.5 s later");
                QVERIFY(finding.advice.empty());
                QVERIFY(finding.details.back().text.starts_with("A busy computer can cause this"));
            }
        run.heartbeats(15, 2, Script::append(0, 0, 0));
        QVERIFY2(run.words().contains("has returned without Unlock"), run.words());
    }

    /// The same candidate wins with as many votes, so it can count.
    void blamesNoCountOnABusyComputer()
    {
        Script run;
        for (int term = 1; term <= 5; ++term) {
            const std::string request = run.stand(0, term);
            for (const int voter : {1, 2})
                run.exchange(0, voter, "RequestVote", request, term, true,
                             "'vote':0,'term':" + std::to_string(term));
            run.wait(term < 5 ? 400 : 1);
        }
        run.line("st", 0, "'role':'Leader'");
        Script failed = run;
        run.end(false);
        QCOMPARE(run.found(), "");
        failed.end(true);
        QCOMPARE(failed.found(), "hint votes-counted");
        QVERIFY2(failed.words().contains("A busy computer can cause this"), failed.words());
        QVERIFY(diagnosisOf(failed.text).findings.front().advice.empty());
    }

    void needsNoRoleForACandidate()
    {
        for (const bool isTold : {false, true}) {
            Script run;
            run.line("st", 2, "'term':1,'vote':2");
            const std::string request = run.stand(1, 2);
            if (isTold)
                run.exchange(2, 1, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0", 2, false);
            run.line("st", 2, "'term':2");
            run.exchange(1, 2, "RequestVote", request, 2, false);
            QCOMPARE(run.found(), isTold ? "progress vote-cleared" : "");
            run.call(2, 0, "RequestVote", request); // so its own timeout has begun term 2
            QCOMPARE(run.found(), "");
        }
    }

    void namesACallOfTheTestThatHangs()
    {
        const auto timedOut = [](const std::string &state, const std::string &file) {
            Script run;
            run.elect(0, 1);
            run.line("kill", 1);
            run.end(true, R"(panic: test timed out after 3m0s\n\ngoroutine 46 [)" + state
                              + R"(]:\nx/raft.(*Raft).Start(...)\n\t/x/raft/)" + file
                              + R"(:32\nx/raft.churn(0x0)\n\t/x/raft/a_test.go:9 +0x27d\n)");
            return run;
        };
        QCOMPARE(timedOut("chan send, 2 minutes", "r.go").words(),
                 "r.go:32: costs progress: A call of the test at a_test.go:9 has not returned: it "
                 "waits in Start (chan send, 2 minutes) (Call does not return)");
        QCOMPARE(timedOut("chan send", "r.go").found(), "hint call-hangs");
        QCOMPARE(timedOut("select, 2 minutes", "r.go").found(), "hint call-hangs");
        QCOMPARE(timedOut("runnable", "r.go").found(), "");
        QCOMPARE(timedOut("chan send, 2 minutes", "config.go").found(), "");
    }

    void advisesInTheLanguageOfTheProgram()
    {
        const auto adviceFor = [](const std::string &file) {
            Script run;
            run.line("note", 0, "'text':'x','at':'" + file + ":1'");
            run.end(true, "apply out of order");
            return QByteArray::fromStdString(diagnosisOf(run.text).findings.at(0).advice);
        };
        QVERIFY(adviceFor("r.go").endsWith(": rf.mu.Apply(rf.applyCh, msg)"));
        QVERIFY(adviceFor("r.cc").endsWith(": mutex.apply(index);"));
        QVERIFY(adviceFor("r.py").endsWith(": self.lock.apply(index)"));
        QVERIFY(adviceFor("r.rs").endsWith("the state machine"));
    }

    void tellsADeadlockFromAKilledProcess()
    {
        for (const bool isProcess : {false, true}) {
            Script run;
            run.make(2, std::string("'term':0,'vote':-1,'log':[1,[]]")
                            + (isProcess ? ",'pid':7" : ""));
            run.elect(0, 1);
            for (int beat = 0; beat < 100; ++beat) {
                run.heartbeats(1, 1, Script::append(0, 0, 0));
                run.call(0, 2, "AppendEntries", Script::append(0, 0, 0));
            }
            QCOMPARE(run.found(), isProcess ? "" : "progress silent");
            QCOMPARE(diagnosisOf(run.text).finalStateText.find("Down: S2") != std::string::npos,
                     isProcess);
        }
    }

    void namesTimeoutsThatDoNotFitTheHeartbeat()
    {
        Script run;
        for (int term = 1; term <= 6; ++term) {
            run.elect(term % 2, term, 40);
            run.exchange(term % 2, 1 - term % 2, "AppendEntries",
                         "'term':" + std::to_string(term) + ",'prevIndex':0,'prevTerm':0,'count':0",
                         term, true);
        }
        QCOMPARE(run.found(), "progress short-timeout");
        QVERIFY(run.words().contains("the election timeout is about 40 ms"));
    }

    void namesEntriesThatAreAppliedOutOfOrder()
    {
        Script run;
        run.replicate(5);
        run.line("apply", 1, "'index':1");
        Script snapshot = run;
        run.line("apply", 1, "'index':3,'at':'r.go:77'");
        QCOMPARE(run.found(), "hint apply-order"); // not every send may be recorded
        run.line("apply", 1, "'index':2,'at':'r.go:77'");
        QVERIFY2(
            run.words().startsWith("r.go:77: endangers safety: S1 applies entry 3 before entry 2"),
            run.words().constData());
        snapshot.exchange(0, 1, "InstallSnapshot", "'term':1,'lastIndex':4,'lastTerm':1", 1, true,
                          "'snap':4,'commit':4");
        snapshot.line("apply", 1, "'index':5");
        QCOMPARE(snapshot.found(), "");
        Script blamed = snapshot;
        blamed.end(true, "apply out of order, expected index 2, got 5");
        QCOMPARE(blamed.found(), "safety apply-order");
        snapshot.line("apply", 1, "'index':4,'snapshot':true");
        QVERIFY2(snapshot.words().contains("S1 applies entry 5 before the snapshot up to 4"),
                 snapshot.words().constData());
    }

    void namesFaultsAroundARestartWithASnapshot()
    {
        Script run;
        run.replicate(5);
        run.line("st", 0, "'commit':5,'applied':5");
        run.line("st", 0, "'snap':4,'saved':'a'");
        run.line("kill", 0);
        const std::string state = "'term':1,'vote':0,'snap':4,'log':[5,[[1,'x']]],";
        Script right = run;
        right.make(0, state + "'applied':0,'saved':'a'");
        Script early = right;
        right.line("st", 0, "'applied':4");
        QCOMPARE(right.found(), "");
        early.line("apply", 0, "'index':1");
        QCOMPARE(early.found(), "progress applied-after-restart");
        run.make(0, state + "'applied':4,'saved':''");
        QCOMPARE(run.found(), "safety snapshot-saved");
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestProgress)
#include "tst_progress.moc"
