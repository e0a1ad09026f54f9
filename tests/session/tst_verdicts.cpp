#include "explain/violation_words.h"
#include "formats/play.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_import.h"

#include <QTest>

using namespace flotilla;

namespace {

/// X1 is an external client, and S1 has committed its no-op.
QByteArray withOutsider(const char *options, const QByteArray &lines)
{
    return QByteArray("cluster 3 ") + options
           + "\nclient C1\nclient X1 outside\ntimeout S1\nrun 100ms\n" + lines;
}

QByteArray ask(int op, const char *command)
{
    return "inject S1 ClientRequest from=X1 client=X1 op=" + QByteArray::number(op) + " command=\""
           + command + "\"\nrun 100ms\n";
}

QByteArray call(const char *command)
{
    return QByteArray("call C1 ") + command + "\nrun until client C1 done\n";
}

/// Eight clients have appended to x at the same time.
QByteArray eightAppends(const char *options)
{
    QByteArray lines;
    for (char number = '1'; number <= '8'; ++number)
        lines +=
            QByteArray("client K") + number + "\ncall K" + number + " append x " + number + '\n';
    return withOutsider(options, lines + "run 200ms\n");
}

/// S1 leads S1, S2 and S3. S4 and S5 are learners that have its log.
QByteArray withLearners(const char *options, const char *lines)
{
    return QByteArray("cluster S1 S2 S3 maxEntries=1 ") + options
           + "\nnet delay=5ms\ncreate S4\ncreate S5\ntimeout S1\nrun 100ms\n"
             "learner add S4\nrun 100ms\nlearner add S5\nrun 100ms\n"
           + lines;
}

} // namespace

/// Runs whose verdict is easy to get wrong.
class TestVerdicts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runCheckAndImportAgree_data()
    {
        QTest::addColumn<QByteArray>("scenario");
        QTest::addColumn<QString>("property"); // the first one that is violated; "": none is
        addRepeatedCommands();
        addMembers();
        addLeaders();
        addRules();
        addGaps();
    }
    void runCheckAndImportAgree()
    {
        QFETCH(const QByteArray, scenario);
        QFETCH(const QString, property);
        const test::Played played = test::play(scenario);
        QCOMPARE(played.refusal, QString());
        const std::vector<Violation> &violations = played.engine->violations();
        QCOMPARE(violations.empty() ? "" : violations.front().property, property.toStdString());
        if (property.isEmpty())
            QCOMPARE(played.failure, QString());

        const auto verdict = checkTrace(std::string_view(played.trace));
        QVERIFY2(verdict, verdict ? "" : verdict.error().message.c_str());
        QCOMPARE(verdict->proofs.empty() ? "" : verdict->proofs.front().violation.property,
                 property.toStdString());
        const auto imported = importTrace(std::string_view(played.trace));
        QVERIFY2(imported, imported ? "" : imported.error().message.c_str());
        const ClusterView end = imported->timeline.at(imported->timeline.end() - 1);
        for (const ServerView &server : played.engine->servers())
            QVERIFY(end.server(server.id)->log == server.log);
        QVERIFY(test::play(played.recording.toUtf8()).trace == played.trace);
    }

    void aViolationByAnActionCanBeAwaited()
    {
        const QByteArray twoLeaders =
            "cluster 2 rule.majority=off\nisolate S1\ntimeout S1\ntimeout S2\n";
        QVERIFY(test::play(twoLeaders + "run until violation\n").ending == Ending::Held);
        QVERIFY(test::play(twoLeaders + "run until violation \"Ledger\"\n").ending
                == Ending::Violated);
    }

    void saysWhatWasNotChecked_data()
    {
        QTest::addColumn<QByteArray>("scenario");
        QTest::addColumn<QString>("byRun"); // the beginnings of the sentences
        QTest::addColumn<QString>("byCheck");
        const auto add = [](const char *name, const QByteArray &scenario, const char *byRun,
                            const char *byCheck) {
            QTest::newRow(name) << scenario << QString::fromLatin1(byRun)
                                << QString::fromLatin1(byCheck);
        };
        add("everything is checked", withOutsider("", call("put x 1")), "",
            "Ledger was not checked");
        add("the checks are off", "cluster 3 invariants=off\nrun 1ms\n", "Safety was not checked",
            "");
        add("the checks were off", "cluster 3\nrun 1ms\nset invariants=off\nset invariants=on\n",
            "Safety was not checked", "");
        const char *unsaved = "Saved Before Sent is not checked on S2";
        add("a rule is off",
            "cluster 3 noop=off\nset S2 rule.persistVote=off\ntimeout S1\nrun 100ms\ncrash S2\n",
            unsaved, unsaved);
        add("too many calls overlap", eightAppends(""),
            R"(Linearizability was not checked for 8 of the replies about "x")",
            R"(Ledger was not checked|Linearizability was not checked for 8 of the replies about "x")");
        add("a follower compacts less than its leader",
            withOutsider("", "isolate S3\n" + call("put x 1") + "compact S1\ncompact S3\n"), "",
            "Ledger was not checked|The values in snapshots were not checked on S1");
    }
    void saysWhatWasNotChecked()
    {
        QFETCH(const QByteArray, scenario);
        const auto beginnings = [](const std::vector<Unchecked> &gaps) {
            QStringList all;
            for (const Unchecked &gap : gaps)
                all << QString::fromStdString(uncheckedWords(gap))
                           .section(u',', 0, 0)
                           .section(QStringLiteral(" while"), 0, 0);
            return all.join(u'|');
        };
        const test::Played played = test::play(scenario);
        QCOMPARE(played.refusal + played.failure, QString());
        QTEST(beginnings(played.engine->unchecked()), "byRun");
        QTEST(beginnings(checkTrace(std::string_view(played.trace))->unchecked), "byCheck");
    }

private:
    static void row(const char *name, const QByteArray &scenario, const char *property = "")
    {
        QTest::newRow(name) << scenario << QString::fromLatin1(property);
    }

    static void addRepeatedCommands()
    {
        row("a command is sent again", withOutsider("", ask(1, "a") + ask(1, "a")));
        row("a write is sent again after another one",
            withOutsider("",
                         ask(1, "put x 1") + call("put x 2") + ask(1, "put x 1") + call("get x")));
        row("a read is sent again",
            withOutsider("", ask(1, "get x") + call("put x 2") + ask(1, "get x")));
        row("an earlier command comes late",
            withOutsider("", ask(1, "put x 1") + ask(2, "put x 2") + ask(1, "put x 1")
                                 + ask(2, "put x 2") + call("get x")));
        row("a command of the run before is sent again",
            "cluster 1\npreset S1 log=1,1 values=\"put x 1\",\"put x 2\" sessions=X1.1,C1.1\n"
            "client C1\nclient X1 outside\ntimeout S1\n"
                + ask(1, "put x 1") + call("get x"));
        row("checking begins after a write, and during another",
            withOutsider("invariants=off", call("put x 1") + "call C1 put y 2\nset invariants=on\n"
                                               + call("get x") + call("get y")));
        row("a repeated command is applied twice",
            withOutsider("rule.sessions=off", ask(1, "put x 1") + ask(1, "put x 1")),
            "Applied Once");
    }

    static void addMembers()
    {
        row("safe in joint consensus",
            withLearners("", "isolate S3\nisolate S4\npropose S1 \"a\"\n"
                             "reconfig S1 voters=S1,S2,S4\nrun until S1 commitIndex=4\n"
                             "expect safe\n"));
        row("safe when a voter is added",
            withLearners("membership=single",
                         "isolate S3\npropose S1 \"a\"\nrun 20ms\ncrash S4\ndamage S4 tail=1\n"
                         "learner promote S4\nexpect S1 voters=S1,S2,S3,S4\nexpect safe\n"));
        row("not safe on a minority of the old voters",
            withLearners("rule.jointMajorities=off",
                         "isolate S2\nisolate S3\nreconfig S1 voters=S1,S4,S5\n"
                         "run until S1 commitIndex=4\ncrash S4\ndamage S4 wipe\ncrash S5\n"
                         "damage S5 wipe\nexpect not safe\n"));
    }

    static void addLeaders()
    {
        row("a later term knows a lower commit",
            "cluster 3 electionTimeout=5s..6s rule.upToDate=off noop=off keepEntries=5\n"
            "timeout S1\nrun 50ms\npropose S1 \"a\"\nrun 200ms\ncompact S2\nisolate S3\n"
            "propose S1 \"b\"\npropose S1 \"c\"\nrun until committed 3\ncrash S1\nisolate S2\n"
            "timeout S2\ncrash S2\nrestart S2\nheal\ntimeout S3\nrun 50ms\ntimeout S3\nrun 50ms\n",
            "Leader Completeness");
        row("the commit comes when the later leader is gone",
            "cluster 4 rule.majority=off electionTimeout=5s..6s\ntimeout S1\nrun 100ms\n"
            "partition {S1 S2} {S3 S4}\ntimeout S3\nrun until S3 state=Leader\ncrash S3\n"
            "propose S1 \"a\"\nrun 40ms\n",
            "Leader Completeness");
        row("two commits differ before another server's snapshot",
            "cluster 3 rule.majority=off\npreset S1 term=2 snapshot=2.9\nrun 1ms\n"
            "inject S2 AppendEntries from=S1 term=2 entries=1 leaderCommit=1\n"
            "inject S3 AppendEntries from=S1 term=2 entries=2 leaderCommit=1\n",
            "State Machine Safety");
        row("only a snapshot says what is committed",
            "cluster 3 rule.upToDate=off\npreset S1 term=1 snapshot=1.5\n"
            "preset S2 term=1 snapshot=1.5\npreset S3 term=1\ntimeout S3\n"
            "run until S3 state=Leader\n",
            "Leader Completeness");
    }

    static void addGaps()
    {
        row("a stale read follows calls that could not be checked",
            eightAppends("read=index rule.confirmRead=off") + call("put x 1")
                + "isolate S1\ntimeout S2\nrun 100ms\n" + call("put x 2 at=S2")
                + call("get x at=S1"),
            "Linearizability");
        const QByteArray commitsAlone =
            "timeout S1\nrun 100ms\nisolate S1\npropose S1 \"a\"\n"
            "inject S1 AppendEntriesReply from=S2 term=1 success=on matchIndex=2\n"
            "inject S1 AppendEntriesReply from=S3 term=1 success=on matchIndex=2\n";
        row("a rule is off at another server",
            "cluster 5\nset S5 rule.majority=off\ncrash S5\n" + commitsAlone, "Commit on Majority");
        row("a follower takes the commit of a leader whose rule is off",
            "cluster 5 electionTimeout=5s..6s\nset S1 rule.majority=off\ntimeout S1\nrun 100ms\n"
            "partition {S1 S2} {S3 S4 S5}\npropose S1 \"a\"\nrun until S2 commitIndex=2\n");
        const QByteArray off = "cluster 5\ntimeout S1\nrun 200ms\nset invariants=off\n";
        row("a server restarts while the checks are off",
            off + "crash S2\nrestart S2\nset invariants=on\ntimeout S2\nrun 1s\n");
        row("a leader changes while the checks are off",
            off
                + "isolate S1\npropose S1 \"a\"\ntimeout S2\nrun 100ms\nheal\nrun 200ms\n"
                  "set invariants=on\ncrash S1\nrun 1s\n");
        row("the checks work when they are on again",
            "cluster 5 invariants=off\nrun 1ms\nset invariants=on\n" + commitsAlone,
            "Commit on Majority");
        row("the ledger has rows that no server has",
            "cluster 3\nledger log=1,1 values=\"a\",\"b\"\ntimeout S1\nrun 1s\n", "Ledger");
        row("two snapshots differ",
            "cluster 2\npreset S1 term=1 snapshot=1.5 holds=\"put x 1\"\n"
            "preset S2 term=1 snapshot=1.5 holds=\"put x 2\"\ntimeout S1\nrun 200ms\n"
            "compact S1\ncompact S2\n",
            "State Machine Safety");
    }

    static void addRules()
    {
        const QByteArray forgetsVote = "timeout S1\nrun 100ms\ncrash S2\n";
        row("a rule is off", "cluster 3 rule.persistVote=off\n" + forgetsVote);
        row("a rule is off at one server",
            "cluster 3\nset S2 rule.persistVote=off\n" + forgetsVote);
        row("a rule is turned off", "cluster 3\nrun 1ms\nset rule.persistVote=off\n" + forgetsVote);
        row("a follower deletes matching entries",
            "cluster 3 rule.keepMatching=off\ntimeout S1\nrun 100ms\nnet manual\n"
            "propose S1 \"a\"\npropose S1 \"b\"\ndeliver to=S2 entries=1,1\ndeliver to=S2\n"
            "expect S2 lastLogIndex=2\n");
        const QByteArray appendsNoop = "timeout S1\nrun 100ms\nexpect S1 lastLogIndex=1\n";
        row("rule.noop enables noop",
            "cluster 3 noop=off\nrun 1ms\nexpect rule.noop=off\nset rule.noop=on\n" + appendsNoop);
        row("noop enables rule.noop",
            "cluster 3 rule.noop=off\nset noop=on\nexpect rule.noop=on\n" + appendsNoop);
        row("one server keeps noop off",
            "cluster 3 rule.noop=off\nset S1 rule.noop=on\nset S1 noop=off\ntimeout S1\n"
            "run 100ms\nexpect S1 state=Leader lastLogIndex=0\n");
        row("settle without a no-op", "cluster 3 rule.noop=off\npreset S1 log=1\npreset S2 log=1\n"
                                      "preset S3 log=1\nsettle\nexpect sync\n");
    }
};

QTEST_GUILESS_MAIN(TestVerdicts)
#include "tst_verdicts.moc"
