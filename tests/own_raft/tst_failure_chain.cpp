#include "own_raft/recording_import.h"
#include "recording_script.h"

#include <QTest>

#include <string>

using namespace flotilla;

namespace {

constexpr const char *kNoAgreement = "config.go:1: one(x) failed to reach agreement";
constexpr const char *kNoLeader = "config.go:1: expected one leader, got none";

/// S0 has led term 1 and is down. S1 and S2 have its entry, and S1 asks S2 for votes in vain.
RecordingScript refusedElections(const std::string &logEnd)
{
    RecordingScript run;
    run.replicate(1);
    run.exchange(0, 2, "AppendEntries", RecordingScript::append(0, 1, 0), 1, true,
                 RecordingScript::entries(1));
    run.line("st", 0, "'vote':-1,'at':'r.go:1'"); // endangers safety, and has nothing to do with it
    run.line("kill", 0);
    for (int term = 2; term <= 6; ++term) {
        run.wait(300);
        const std::string inTerm = "'term':" + std::to_string(term);
        run.stand(1, term);
        run.exchange(1, 2, "RequestVote", (inTerm + ',').append(logEnd), term, false,
                     inTerm + ",'vote':-1");
    }
    run.end(true, kNoAgreement);
    return run;
}

QByteArray foundInFailure(RecordingScript run, const char *complaint = kNoAgreement)
{
    run.end(true, complaint);
    return run.found();
}

/// Returns the window's lines about a recording.
QByteArray feedOf(const RecordingScript &run)
{
    TextLines lines(run.text);
    const RaftRecording recording = readRecordings(lines, "run.raft")->front();
    const auto trace = importRecording(recording, diagnose(recording));
    std::string all;
    for (const FeedLine &line : trace->feed)
        all += line.subject + ' ' + line.text + '\n';
    return QByteArray::fromStdString(all);
}

} // namespace

#define VERIFY_HAS(text, part) QVERIFY2((text).contains(part), (text).constData())

/// A failed test is followed back to the one who is wrong, and to nobody else.
class TestFailureChain : public QObject {
    Q_OBJECT

    using Script = RecordingScript;

private Q_SLOTS:
    void leadsFromTheFailureToAWrongField()
    {
        const Script run = refusedElections("'lastIndex':1,'lastTerm':-1");
        QCOMPARE(run.chain(), "because no leader reaches a majority from here on\n"
                              "because S1 gets 1 of 3 votes in term 2: no request to S0 is "
                              "recorded; S2 refuses, since the request describes an older log\n"
                              "because S1 sends lastLogTerm -1, and its log ends with term 1\n"
                              "The cause");
        QCOMPARE(run.found(), "progress request-fields, safety one-vote, hint no-leader");
        const Diagnosis diagnosis = diagnosisOf(run.text);
        QCOMPARE(diagnosis.timeToInspectFirst(), std::optional(diagnosis.findings.front().at));
        VERIFY_HAS(feedOf(run),
                   "S2 rejects RequestVote (term 2, lastLogIndex 1, lastLogTerm -1) from S1");
    }

    void blamesTheVoterIfTheRequestIsRight()
    {
        QCOMPARE(refusedElections("'lastIndex':1,'lastTerm':1").found(),
                 "progress vote-granted, safety one-vote, hint no-leader");
        VERIFY_HAS(refusedElections("'lastIndex':-1,'lastTerm':1").chain(),
                   "S1 sends lastLogIndex -1 instead of 1");
    }

    /// Candidates and voters both count the dummy entry.
    void letsAProgramCountInItsOwnWay()
    {
        Script run;
        run.stand(0, 1);
        run.exchange(0, 1, "RequestVote", "'term':1,'lastIndex':1,'lastTerm':0", 1, true,
                     "'term':1,'vote':0");
        run.line("st", 0, "'role':'Leader'");
        run.end(true);
        QCOMPARE(run.found(), "");
    }

    void saysSoIfNothingExplainsIt()
    {
        Script run;
        run.replicate(1);
        run.line("st", 0, "'vote':-1");
        run.line("call", 0,
                 "'id':9,'to':2,'type':'AppendEntries','msg':{" + Script::append(1, 0, 0) + '}');
        run.line("back", 0, "'id':9,'reply':{'term':1,'yes':false,'other':'XLen -1'}");
        run.end(true, "a_test.go:3: wrong value");
        const Diagnosis diagnosis = diagnosisOf(run.text);
        QVERIFY(diagnosis.hasUnexplainedFailure() && diagnosis.hasCertainProgramBug());
        QCOMPARE(diagnosis.timeToInspectFirst(), std::optional(Instant{run.micros - 1}));
        QByteArray rows;
        for (const FindingDetail &row : diagnosis.failure.value_or(FailureChain{}).lastRpcExchanges)
            rows += QByteArray::fromStdString(row.text + '\n');
        VERIFY_HAS(rows, "S0 → S2: AppendEntries (term 1, prevLogIndex 1, prevLogTerm 1, no "
                         "entries, leaderCommit 0); reply (term 1, success false, XLen -1)\n");
        VERIFY_HAS(rows, "S1 sets log [1 (term 1)]");
    }

    void comparesWhatIsSentWithWhatArrives()
    {
        Script run;
        run.replicate(1);
        run.line("st", 0, "'commit':1,'applied':1");
        for (int beat = 0; beat < 10; ++beat) {
            run.wait(100);
            run.call(0, 1, "AppendEntries", Script::append(1, 0, 1));
            run.line("got", 1,
                     "'type':'AppendEntries','reply':{'term':1,'yes':true},'msg':{'from':0,"
                         + Script::append(1, 0, 0) + '}');
            run.line("back", 0,
                     "'id':" + std::to_string(run.calls) + ",'reply':{'term':1,'yes':true}");
        }
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.chain(),
                   "because S0 sends leaderCommit 1, and S1 receives leaderCommit 0\nThe cause");

        Script reply;
        reply.line("got", 1,
                   reply.call(0, 1, "RequestVote", reply.stand(0, 1))
                       + ",'term':1,'vote':0,'reply':{'term':1,'yes':true}");
        reply.line("back", 0, "'id':1,'reply':{'term':1,'yes':false}");
        VERIFY_HAS(reply.words(), "S1 replies voteGranted true, and S0 receives voteGranted false");
    }

    void comparesAReplyWithItsSender()
    {
        Script run;
        run.elect(0, 1);
        Script harmless = run;
        harmless.heartbeats(1, 1, Script::append(0, 0, 0), 0, true);
        harmless.end(true);
        QCOMPARE(harmless.found(), "");
        run.stand(1, 2);
        run.heartbeats(1, 1, Script::append(0, 0, 0), 1, false);
        VERIFY_HAS(run.words(), "S1 answers AppendEntries with term 1, and its currentTerm is 2");
    }

    void namesALeaderThatWaitsForOneFollower()
    {
        Script run;
        run.make(0, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
        run.elect(0, 1);
        run.line("st", 0, Script::entries(1));
        run.call(0, 2, "AppendEntries", Script::append(1, 0, 0));
        run.exchange(0, 1, "AppendEntries", Script::append(1, 0, 0), 1, false);
        for (int tick = 0; tick < 8; ++tick) {
            run.wait(200);
            run.line("alive", 0);
        }
        run.line("kill", 1);
        run.line("kill", 0);
        run.line("kill", 2);
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.chain(), "because S0 leads, and sends no heartbeat to S1 for 1.6 s while a "
                                "call to S2 is unanswered\nThe cause");
    }

    /// With short timeouts, a follower that waits 600 ms was held up like its leader.
    void tellsASilentLeaderFromABusyComputer()
    {
        for (const int timeout : {600, 100}) {
            Script run;
            run.make(0, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
            for (int term = 1; term <= 3; ++term) {
                run.wait(timeout / 2);
                run.line("alive", 0);
                run.wait(timeout / 2);
                if (term < 3)
                    run.stand(0, term);
            }
            run.elect(0, 3, 0);
            run.exchange(0, 1, "AppendEntries", "'term':3,'prevIndex':0,'prevTerm':0,'count':0", 3,
                         true);
            for (int tick = 0; tick < 3; ++tick) {
                run.wait(200);
                run.line("alive", 0);
            }
            run.stand(1, 4);
            QCOMPARE(run.found(), timeout == 600 ? "progress leader-sends" : "");
        }
    }

    /// Earlier heartbeats have not waited for the calls to S2.
    void doesNotSayThatRoundsWaitIfTheyHaveNot()
    {
        Script run;
        run.elect(0, 1);
        for (int beat = 0; beat < 12; ++beat) {
            run.heartbeats(1, 1, Script::append(0, 0, 0));
            run.call(0, 2, "AppendEntries", Script::append(0, 0, 0));
        }
        for (int tick = 0; tick < 12; ++tick) {
            run.wait(200);
            run.line("alive", 0);
        }
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.found(), "leader-sends");
        for (const RecordedFinding &finding : diagnosisOf(run.text).findings)
            QVERIFY2(finding.advice.find("waits for all") == std::string::npos,
                     finding.text.c_str());
    }

    /// A process that runs would have written Alive.
    void doesNotBlameALeaderWhoseProcessIsHeldUp()
    {
        Script run;
        run.make(0, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
        run.elect(0, 1);
        for (const int peer : {1, 2})
            run.heartbeats(1, peer, Script::append(0, 0, 0));
        for (int tick = 0; tick < 3; ++tick) {
            run.wait(600);
            run.line("alive", 0);
        }
        QVERIFY(!foundInFailure(run).contains("leader-sends"));
    }

    /// The leader's recorder is only a little late, but that of S2 shows that the computer is busy.
    void doesNotBlameALeaderWhileAnyRecorderIsLate()
    {
        for (const bool isLate : {false, true}) {
            Script run;
            run.make(0, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
            run.make(2, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
            run.elect(0, 1);
            for (const int peer : {1, 2})
                run.heartbeats(1, peer, Script::append(0, 0, 0));
            for (int tick = 1; tick <= 6; ++tick) {
                run.wait(250);
                run.line("alive", 0);
                if (!isLate || tick % 2 == 0)
                    run.line("alive", 2);
            }
            QCOMPARE(foundInFailure(run).contains("leader-sends"), !isLate);
        }
    }

    /// The computer has held up another process before, and for longer than this pause.
    void callsAPauseOnlyPossibleOnABusyComputer()
    {
        for (const int delay : {200, 2000}) {
            Script run;
            run.make(2, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
            run.wait(delay);
            run.line("kill", 2);
            run.make(2, "'term':0,'vote':-1,'log':[1,[]]");
            run.make(0, "'term':0,'vote':-1,'log':[1,[]],'pid':7");
            run.elect(0, 1);
            for (const int peer : {1, 2})
                run.heartbeats(1, peer, Script::append(0, 0, 0));
            for (int tick = 0; tick < 8; ++tick) {
                run.wait(200);
                run.line("alive", 0);
            }
            run.line("kill", 0);
            VERIFY_HAS(foundInFailure(run),
                       delay == 200 ? "progress leader-sends" : "hint leader-sends");
        }
    }

    void callsSplitVotesOnlyPossible()
    {
        for (const int spread : {0, 150}) {
            Script run;
            run.line("kill", 2);
            for (int term = 1; term <= 12; ++term) {
                run.wait(300 + term % 2 * spread);
                run.stand(1, term);
                const std::string request = run.stand(0, term);
                run.exchange(0, 1, "RequestVote", request, term, false);
            }
            run.end(true, kNoLeader);
            VERIFY_HAS(run.chain(), "split the votes\nA possible cause");
            QCOMPARE(diagnosisOf(run.text).findings.front().advice.empty(), spread > 0);
        }
    }

    /// One vote is refused without a reason, and all later requests are lost.
    void doesNotExplainALongStallByItsFirstMoment()
    {
        Script run;
        run.exchange(0, 1, "RequestVote", run.stand(0, 1), 1, false, "'term':1");
        for (int term = 2; term <= 12; ++term) {
            run.wait(300);
            run.call(0, 1, "RequestVote", run.stand(0, term));
            run.call(1, 0, "RequestVote", run.stand(1, term));
            run.call(2, 0, "RequestVote", run.stand(2, term));
        }
        run.end(true, kNoLeader);
        VERIFY_HAS(run.chain(), "is up to date\nA possible cause");
    }

    void namesAMajorityThatIsTooStrict()
    {
        Script run;
        for (int term = 1; term <= 4; ++term) {
            run.exchange(0, 1, "RequestVote", run.stand(0, term), term, true,
                         "'vote':0,'term':" + std::to_string(term));
            run.wait(400);
        }
        run.end(true, kNoLeader);
        VERIFY_HAS(run.chain(),
                   "because S0 has 2 of 3 votes in term 1, and does not become leader\nThe cause");
    }

    void namesATermThatIsLostInARestart()
    {
        Script run;
        run.replicate(1);
        run.line("kill", 1);
        run.make(1, "'term':0,'vote':-1," + Script::entries(1));
        QCOMPARE(run.found(), "safety persistent");
        VERIFY_HAS(run.words(), "S1 restarts in term 0, and had been in term 1");
        run.end(true, "apply error: server 1 apply out of order, expected index 5, got 1");
        VERIFY_HAS(run.chain(), "and had been in term 1\nA possible cause");
    }

    static void hintsAtALostTermThatNobodyHasSeen()
    {
        const auto ended = [](bool hasFailed, const char *output) {
            Script run;
            run.elect(0, 1);
            run.stand(1, 2);
            run.line("kill", 1);
            run.make(1, "'term':1,'vote':0");
            run.end(hasFailed, output);
            return run;
        };
        QCOMPARE(ended(false, "").found(), "");
        const Script named = ended(true, "server 1 has term 1; want 2");
        QCOMPARE(named.found(), "hint persistent");
        VERIFY_HAS(named.chain(), "possibly because S1 restarts in term 1, and had been in term 2");
        for (const char *other : {"wrong value", "server 1 apply out of order 3"})
            QVERIFY(!ended(true, other).chain().contains("restarts"));
    }

    static void acceptsAMarkerInAHeartbeat()
    {
        for (const char *marker : {"[[-1,'beat']]", "[[0,'']]", "[[1,'beat']]"}) {
            Script run;
            run.replicate(1);
            const std::string request = Script::append(1, 1, 0) + ",'entries':" + marker;
            run.heartbeats(2, 1, request);
            QCOMPARE(run.found(), "");
            Script stored = run;
            stored.exchange(0, 1, "AppendEntries", request, 1, true,
                            std::string("'log':[2,") + marker + ']');
            QVERIFY(!stored.found().isEmpty());
            run.heartbeats(1, 1, Script::append(1, 1, 0) + ",'entries':[[1,'x']]");
            run.line("st", 0, Script::entries(2));
            QCOMPARE(run.found(), "safety append-entries-3");
        }
    }

    static void namesAPrevLogIndexThatIsAppendedOnlyLater()
    {
        for (const int beats : {1, 9}) { // a single one may be sent by the section that appends
            Script run;
            run.elect(0, 1);
            run.heartbeats(beats, 1, Script::append(1, 0, 0), 1, false);
            run.line("st", 0, Script::entries(1));
            run.end(true, kNoAgreement);
            QCOMPARE(run.found().contains("request-fields"), beats > 1);
        }
    }

    void suspectsStartIfEverythingIsApplied()
    {
        Script run;
        run.elect(0, 1);
        run.line("st", 0, Script::entries(1) + ",'fn':'Start','at':'r.go:7'");
        run.exchange(0, 1, "AppendEntries", Script::append(0, 1, 0), 1, true, Script::entries(1));
        run.line("st", 0, "'commit':1,'applied':1");
        run.exchange(0, 1, "AppendEntries", Script::append(1, 0, 1), 1, true,
                     "'commit':1,'applied':1");
        run.line("kill", 2);
        run.heartbeats(20, 1, Script::append(1, 0, 1));
        Script blind = run;
        blind.line("setup", 0, "'what':'log','text':'Log begins with your dummy entry'");
        blind.end(true, kNoAgreement);
        QVERIFY2(!blind.chain().contains("have committed"), blind.chain().constData());
        Script other = run;
        other.end(true, "one(y) failed to reach agreement");
        QCOMPARE(other.chain(), "because the leader S0 does not have the command in its log\nNo "
                                "finding explains this failure");
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.chain(), "Start returns another index, or the entry is not sent on applyCh "
                                "with that index · r.go:7 in Start\nA possible cause");
    }

    /// The last leader can't commit an entry of term 1, but the first one could have.
    void looksBackToAnEarlierLeaderThatDidNotCommit()
    {
        Script run;
        run.replicate(1);
        run.line("kill", 2);
        run.heartbeats(25, 1, Script::append(1, 0, 0));
        run.line("kill", 0);
        run.make(0, "'term':1,'vote':0," + Script::entries(1));
        run.stand(1, 2);
        run.exchange(1, 0, "RequestVote", "'term':2,'lastIndex':1,'lastTerm':1", 2, true,
                     "'role':'Follower','term':2,'vote':1");
        run.line("st", 1, "'role':'Leader'");
        for (int beat = 0; beat < 5; ++beat) {
            run.wait(100);
            run.exchange(1, 0, "AppendEntries", "'term':2,'prevIndex':1,'prevTerm':1,'count':0", 2,
                         true);
        }
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.chain(), "although a majority has acknowledged it\nThe cause");
    }

    void followsTwoCommitsToALeaderWithoutVotes()
    {
        Script run;
        run.replicate(1);
        run.line("st", 0, "'commit':1");
        const std::string request = run.stand(2, 2);
        run.exchange(2, 0, "RequestVote", request, 2, false, "'role':'Follower','term':2");
        run.exchange(2, 1, "RequestVote", request, 2, false, "'term':2");
        run.line("st", 2, "'role':'Leader','log':[1,[[2,'y']]]");
        run.exchange(2, 1, "AppendEntries", "'term':2,'prevIndex':0,'prevTerm':0,'count':1", 2,
                     true, "'log':[1,[[2,'y']]]");
        run.line("st", 2, "'commit':1");
        run.end(true, "apply error: commit index=1 server=2 y != server=0 x");
        VERIFY_HAS(run.chain(), "because S2 becomes leader of term 2 with 1 of 3 votes\nThe cause");
    }

    void namesALeaderThatFollowsItself()
    {
        Script run;
        for (int term = 1; term <= 4; ++term) {
            run.elect(0, term);
            const std::string beat =
                "'term':" + std::to_string(term) + ",'prevIndex':0,'prevTerm':0,'count':0";
            run.exchange(0, 1, "AppendEntries", beat, term, true);
            run.exchange(0, 0, "AppendEntries", beat, term, true, "'role':'Follower'");
        }
        run.end(true, kNoAgreement);
        VERIFY_HAS(run.chain(), "because S0 sends a request to itself, and becomes follower when "
                                "it arrives\nThe cause");
    }

    void namesAnAppliedDummyOnlyIfTheTestComplains()
    {
        Script run;
        run.replicate(1);
        run.line("st", 0, "'commit':1,'applied':1");
        run.line("apply", 0, "'index':0");
        run.line("apply", 0, "'index':1");
        QCOMPARE(foundInFailure(run, "a_test.go:3: wrong value"), "");
        run.end(true, "apply error: server 0 apply out of order, expected index 1, got 0");
        QCOMPARE(run.chain(),
                 "because S0 applies index 0, and the first entry has index 1\nThe cause");
        QCOMPARE(run.found(), "safety apply-order");
    }

    void saysOnceWhyNothingIsRecorded()
    {
        Script run;
        run.text.resize(run.text.find('\n') + 1);
        for (const char *text : {"Watch panics", "Watch panics", "No log"})
            run.line("setup", 0, std::string("'what':'state','text':'") + text + '\'');
        QCOMPARE(diagnosisOf(run.text).finalStateText,
                 std::string("The recording has no events. Watch panics. No log."));
    }

    void followsACrashToTheValueThatIsOutOfRange()
    {
        Script run;
        run.elect(0, 1);
        run.line("st", 0, "'next':{'1':0},'fn':'onReply','at':'r.go:50'");
        run.end(
            true,
            R"(panic: runtime error: index out of range [-1]\n\ngoroutine 7 [running]:\n)"
            R"(panic(0x1)\n\t/go/src/runtime/panic.go:9\nx.(*Raft).send(0x0)\n\t/x/r.go:30 +0x2\n)");
        QCOMPARE(run.chain(), "because the program crashes in send: panic: runtime error: index "
                              "out of range [-1] · r.go:30 in send\n"
                              "because S0 sets nextIndex of S1 to 0, and its log ends at 0 · "
                              "r.go:50 in onReply\nThe cause");
    }

    void namesTwoServersThatWaitForEachOther()
    {
        Script run;
        run.call(0, 1, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0");
        run.call(1, 0, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':0");
        run.wait(5000);
        run.end(true, kNoLeader);
        VERIFY_HAS(run.chain(), "S0 and S1 call each other while they hold their locks");
    }

    void namesWhatIsDoneToALog()
    {
        Script stale;
        stale.elect(0, 2);
        stale.line("st", 0, Script::entries(1));
        stale.exchange(0, 1, "AppendEntries", "'term':2,'prevIndex':0,'prevTerm':0,'count':0", 2,
                       true);
        VERIFY_HAS(foundInFailure(stale), "entry-term");

        Script altered;
        altered.replicate(1);
        QCOMPARE(foundInFailure(altered), "");
        Script refused = altered;
        altered.exchange(0, 2, "AppendEntries", Script::append(0, 1, 0), 1, true,
                         "'log':[1,[[1,'y']]]");
        VERIFY_HAS(foundInFailure(altered), "log-matching");
        refused.exchange(0, 2, "AppendEntries", Script::append(0, 1, 0), 1, false);
        VERIFY_HAS(foundInFailure(refused), "append-accepted");

        Script snapshot;
        snapshot.replicate(3);
        snapshot.line("st", 0, "'commit':3,'applied':3,'snap':3,'log':[4,[]]");
        Script right = snapshot;
        Script offByOne = snapshot;
        Script keepsHead = snapshot;
        const std::string upToThree = "'term':1,'lastIndex':3,'lastTerm':1";
        snapshot.exchange(0, 2, "InstallSnapshot", upToThree, 1, true,
                          "'snap':1,'commit':1,'log':[2,[]]");
        VERIFY_HAS(foundInFailure(snapshot), "snapshot-installed");
        // The leader's own snapshot shows that First is right.
        offByOne.exchange(0, 2, "InstallSnapshot", upToThree, 1, true,
                          "'snap':2,'commit':2,'log':[3,[]]");
        QCOMPARE(foundInFailure(offByOne), "progress snapshot-installed");
        keepsHead.exchange(0, 2, "InstallSnapshot", upToThree, 1, true,
                           "'snap':2,'commit':3,'log':[3,[[1,'x']]]");
        QCOMPARE(foundInFailure(keepsHead), "setup setup-first");
        right.exchange(0, 2, "InstallSnapshot", upToThree, 1, true,
                       "'snap':3,'commit':3,'log':[4,[]]");
        QCOMPARE(foundInFailure(right), "");
    }

    void namesALeaderThatSendsNoEntries()
    {
        Script run;
        run.elect(0, 1);
        Script idle = run;
        run.line("st", 0, Script::entries(1));
        run.heartbeats(30, 1, Script::append(0, 0, 0));
        VERIFY_HAS(foundInFailure(run), "entries-sent");
        idle.heartbeats(30, 1, Script::append(0, 0, 0));
        QVERIFY(!foundInFailure(idle).contains("entries-sent"));
    }

    void namesWhatKeepsAClusterWithoutALeader()
    {
        Script yields;
        const std::string late = yields.call(1, 0, "RequestVote", yields.stand(1, 1));
        yields.elect(0, 2);
        yields.line("got", 0, late + ",'role':'Follower','reply':{'term':2,'yes':false}");
        VERIFY_HAS(foundInFailure(yields, kNoLeader), "keeps-role");

        Script sleeps;
        sleeps.replicate(1);
        sleeps.line("kill", 0);
        for (int tick = 0; tick < 50; ++tick) {
            sleeps.wait(100);
            sleeps.line("note", 1, "'text':'tick'");
        }
        VERIFY_HAS(foundInFailure(sleeps, kNoLeader), "election-starts");

        Script splits;
        for (int term = 1; term <= 12; ++term) {
            splits.wait(300);
            splits.stand(1, term);
            splits.stand(2, term);
            const std::string request = splits.stand(0, term);
            for (int server = 0; server < 3; ++server)
                for (const int other : {(server + 1) % 3, (server + 2) % 3})
                    splits.exchange(server, other, "RequestVote", request, term, false);
        }
        VERIFY_HAS(foundInFailure(splits, kNoLeader), "split-votes");

        Script hides;
        hides.elect(0, 1);
        hides.line("kill", 2);
        hides.heartbeats(50, 1, Script::append(0, 0, 0));
        VERIFY_HAS(foundInFailure(hides, kNoLeader), "hint get-state");
    }

    void claimsOnlyWhatTheRecordingSupports()
    {
        Script yields;
        yields.stand(1, 1);
        yields.exchange(0, 2, "RequestVote", yields.stand(0, 1), 1, true, "'term':1,'vote':0");
        yields.line("st", 0, "'role':'Leader'");
        yields.exchange(0, 1, "AppendEntries", Script::append(0, 0, 0), 1, true,
                        "'role':'Follower','vote':-1");
        QCOMPARE(yields.found(), "hint one-vote");

        Script gap;
        gap.replicate(3);
        gap.line("apply", 1, "'index':1");
        gap.line("apply", 1, "'index':3");
        Script other = gap;
        other.end(true, "apply error: server 0 apply out of order 3");
        QCOMPARE(other.found(), "hint apply-order");
        gap.end(true, "apply error: server 1 apply out of order 3");
        QCOMPARE(gap.found(), "safety apply-order");
        QCOMPARE(diagnosisOf(gap.text).findings.front().advice, std::string()); // one applier
    }

    /// The voters reply with their old term, and S1 cuts its log.
    void tellsInTheWindowWhatHasHappened()
    {
        Script run;
        run.exchange(0, 1, "RequestVote", run.stand(0, 1), 0, true, "'term':1,'vote':0");
        run.line("st", 0, "'role':'Leader'," + Script::entries(3));
        run.exchange(0, 1, "AppendEntries", Script::append(0, 3, 0), 1, true, Script::entries(3));
        run.exchange(0, 1, "AppendEntries", Script::append(0, 1, 0), 1, true, "'log':[2,[]]");
        run.line("st", 0, "'commit':3,'match':{'1':3,'2':3}");
        const QByteArray feed = feedOf(run);
        VERIFY_HAS(feed, "S0 becomes leader of term 1 with 2 of 3 votes");
        VERIFY_HAS(feed, "from S0; deletes entries 2 to 3\n");
        VERIFY_HAS(feed, "S0 commits entries 1 to 3, stored on S0\n");
        QVERIFY(!feed.contains("conflicting"));
    }

    void quotesAProgramThatCountsFromZero()
    {
        Script run;
        run.make(0, "'term':0,'vote':-1,'log':[1,[]],'fromZero':true");
        run.stand(0, 1);
        run.exchange(0, 1, "RequestVote", "'term':1,'lastIndex':0,'lastTerm':-1", 1, false,
                     "'term':1");
        VERIFY_HAS(run.words(), "RequestVote (term 1, lastLogIndex -1, lastLogTerm -1)");
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestFailureChain)
#include "tst_failure_chain.moc"
