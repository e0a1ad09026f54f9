#include "formats/play.h"

#include <QtTest>

using namespace flotilla;
using flotilla::test::play;

/// Faults that real systems had: each scenario goes right with the extension that prevents the fault, and
/// fails without it.
class TestKnownFaults : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void needsItsExtension_data()
    {
        QTest::addColumn<QByteArray>("option");
        QTest::addColumn<QByteArray>("script");
        const auto row = [](const char *name, const char *option, const char *script) {
            QTest::newRow(name) << QByteArray(option) << QByteArray(script);
        };
        row("a server that returns deposes the leader", "preVote=on",
            "isolate S3\nrun 2s\nheal\nrun 1s\nexpect S1 state=Leader currentTerm=1\n");
        row("a server that hears nobody deposes the leader", "preVote=on checkQuorum=on",
            "link S1 S3 down oneway\nrun 2s\nexpect S1 state=Leader currentTerm=1\n");
        row("a leader that nobody answers goes on", "checkQuorum=on",
            "link S2 S1 down oneway\nlink S3 S1 down oneway\nrun 301ms\n"
            "expect not S1 state=Leader\nexpect S1 currentTerm=1\n");
        row("entries are sent again and again", "pipeline=on",
            "net delay=40ms\npropose S1 \"a\"\npropose S1 \"b\"\nexpect inflight 4 entries=1\n");
        row("reads fill the log", "read=index",
            "call C1 get x\nrun until client C1 done\nexpect S1 lastLogIndex=1\n");
        row("a deposed leader answers", "read=index",
            "partition {S1} {S2 S3}\ntimeout S2\nrun until S2 state=Leader\ncall C1 get x at=S1\n"
            "run until client C1 done\nexpect S1 lastLogIndex=1\n");
    }
    void needsItsExtension()
    {
        QFETCH(QByteArray, option);
        QFETCH(QByteArray, script);
        const auto with = [&](const QByteArray &options) {
            return play("cluster S1 S2 S3 " + options
                        + "\nclient C1\ntimeout S1\nrun until applied 1\nrun 60ms\n" + script);
        };
        const auto right = with(option);
        QCOMPARE(right.refusal + right.failure, QString());
        QVERIFY(right.ending == Ending::Held);
        QVERIFY(!with({}).failure.isEmpty());
    }

    void survivesATransferToAServerThatDies()
    {
        const auto played =
            play("cluster S1 S2 S3 preVote=on checkQuorum=on\nclient C1\ntimeout S1\n"
                 "run until applied 1\nisolate S2\npropose S1 \"x\"\n"
                 "transfer S1 S2\ncrash S2\nsubmit C1 \"y\"\n"
                 "run until client C1 done within 3s\n"
                 "expect S1 state=Leader currentTerm=1 commitIndex=3\n");
        QCOMPARE(played.refusal + played.failure, QString());
    }

    /// A snapshot that arrives in another order, twice, and after what came behind it.
    void survivesASnapshotThatComesLateAndTwice()
    {
        const auto played =
            play("cluster S1 S2 S3 chunk=30 seed=5\nclient C1\ntimeout S1\nrun until applied 1\n"
                 "isolate S3\ncall C1 put x 1\ncall C1 put y 2\nrun until client C1 done\n"
                 "run 100ms\ncompact S1\ncompact S2\n"
                 "net delay=1..40 dup=0.5 reorder=0.5 loss=0.1 longreorder=on\nheal\nrun 5s\n"
                 "net delay=5..15 dup=0 reorder=0 loss=0\nrun 2s\n"
                 "expect S3 snapshot=3\nexpect sync\n");
        QCOMPARE(played.refusal + played.failure, QString());
    }

    /// It knows nothing of its removal, and stands for election again and again.
    void isNotDisturbedByARemovedServer()
    {
        const QByteArray script = "\ntimeout S1\nrun until applied 1\nreconfig S1 voters=S1,S2\n"
                                  "run 5s\nexpect S1 state=Leader currentTerm=1 voters=S1,S2\n";
        const auto right =
            play("cluster 3 quietWhenRemoved=off preVote=on checkQuorum=on" + script);
        QCOMPARE(right.refusal + right.failure, QString());
        const auto usual = play("cluster 3" + script);
        QCOMPARE(usual.refusal + usual.failure, QString());
        QVERIFY(!play("cluster 3 quietWhenRemoved=off" + script).failure.isEmpty());
    }

    /// The last leader that it heard is down, and it is the client's next server after that one.
    void aRemovedServerSendsNoClientInCircles()
    {
        const auto played = play("cluster 4 preVote=on checkQuorum=on\n"
                                 "client C1\n"
                                 "timeout S1\n"
                                 "run 500ms\n"
                                 "reconfig S1 voters=S1,S3,S4 learners=S2\n"
                                 "run 500ms\n"
                                 "learner remove S2\n"
                                 "run 500ms\n"
                                 "crash S1\n"
                                 "run 2s\n"
                                 "submit C1 \"x\" at=S2\n"
                                 "run until client C1 done within 10s\n");
        QCOMPARE(played.refusal + played.failure, QString());
    }

    /// Two leaders change the members from the same start, neither has committed in its term (2015).
    void losesNothingByChangesOfSingleServers()
    {
        const QByteArray script =
            "\ncreate S5\ntimeout S1\nrun until S1 state=Leader within 1s\n"
            "link S1 S2 down\nlink S1 S3 down\nlink S1 S4 down\nlearner add S5\n";
        const auto right = play("cluster S1 S2 S3 S4 membership=single noop=off" + script);
        QVERIFY2(right.failure.contains(u"has not committed an entry of its term"),
                 qPrintable(right.failure));
        const auto wrong =
            play("cluster S1 S2 S3 S4 membership=single noop=off rule.commitFirst=off" + script);
        QCOMPARE(wrong.refusal + wrong.failure, QString());
    }

    /// A majority that returns from a crash may still owe its leader the lease.
    void electsNobodyWithinALease()
    {
        const auto played =
            play("cluster S1 S2 S3 checkQuorum=on\ntimeout S1\nrun until applied 1\n"
                 "crash S2\nrestart S2\ntimeout S3\nrun 40ms\n"
                 "expect not S3 state=Leader\nexpect S2 currentTerm=1\n");
        QCOMPARE(played.refusal + played.failure, QString());
    }
};

QTEST_GUILESS_MAIN(TestKnownFaults)
#include "tst_known_faults.moc"
