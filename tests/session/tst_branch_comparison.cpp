#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "session/branch_comparison.h"
#include "session/click_actions.h"
#include "session/watched.h"

#include <QTest>

using namespace flotilla;

namespace {

/// S3 is the first leader of this run.
RunRecord recordOfFive(const QByteArray &lines)
{
    const auto script = parseScript(QStringLiteral("t"), "cluster 5 seed=12\nclient C1\n" + lines);
    if (!script)
        qFatal("%s", script.error().message.c_str());
    return *recordOf(*script);
}

/// A session on simulated servers, which begins at the end of the parent's scenario.
struct ComparedRun : test::Watched {
    explicit ComparedRun(const QByteArray &parentLines)
    {
        RunSource source{RecordedRun{recordOfFive(parentLines)}};
        source.options.simulated = true;
        session.open(source);
    }
    [[nodiscard]] const Engine &engine() const { return *session.backend()->engine(); }

    /// Starts a branch at 500 ms with the actions of `lines`.
    void branchWith(const QByteArray &lines)
    {
        const Instant at{500'000};
        const Recording actions = recordOfFive("at 500ms\n" + lines).actions;
        session.branchAt({engine().timeline().lastUpTo(at), at}, actions[0].action);
        for (std::size_t i = 1; i < actions.size(); ++i)
            session.act(actions[i].action);
    }
    void repeat() { session.repeatLaterActions({engine().timeline().end() - 1, engine().now()}); }
};

/// Returns the facts of a branch that has played `lines`, and has left its parent at 500 ms.
BranchFacts branchOf(const QByteArray &lines, const QString &cause = {})
{
    const ComparedRun run(lines + "\nat 5s\n");
    BranchFacts facts;
    facts.isUndo = cause.startsWith(u"undo ");
    facts.cause = facts.isUndo ? cause.mid(5) : cause;
    facts.parting = Instant{500'000};
    facts.end = run.engine().now();
    facts.timeline = run.engine().timeline();
    facts.actions = std::make_shared<const Recording>(run.engine().recording());
    return facts;
}

QString summaryOf(const BranchComparison &compared)
{
    const QStringList reasons{QStringLiteral("missing"), QStringLiteral("parent's leader"),
                              QStringLiteral("own leader")};
    QStringList parts{QString::number(compared.to.micros / 1000)};
    if (compared.cut)
        parts << reasons[static_cast<int>(compared.cut->reason)] + QStringLiteral(": ")
                     + QString::fromStdString(compared.cut->action);
    if (!compared.omittedAction.empty())
        parts << QStringLiteral("omits ") + QString::fromStdString(compared.omittedAction);
    if (compared.cut && compared.own.isOutageOngoing && compared.parent
        && compared.parent->isOutageOngoing)
        parts << QStringLiteral("within outages");
    if (!compared.parent)
        parts << QStringLiteral("no figures");
    if (!compared.hasParentsCommands)
        parts << QStringLiteral("no waits");
    return parts.join(u", ");
}

} // namespace

/// A branch is compared with its parent only while both meet the same faults.
class TestBranchComparison : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theRangeFollowsFromTheTwoRecordings_data()
    {
        QTest::addColumn<QString>("parent");
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QString>("later");
        QTest::addColumn<QString>("expected");
        const char *setting = "set preVote=on";
        const char *transfer = "transfer S3 S1";
        QTest::newRow("a missing fault") << "at 1s\ncrash S3" << setting << ""
                                         << "1000, missing: crash S3, no figures";
        QTest::newRow("the same fault") << "at 1s\ncrash S3" << setting << "at 1s\ncrash S3"
                                        << "5000";
        QTest::newRow("a fault at another time")
            << "at 1s\ncrash S3" << setting << "at 2s\ncrash S3"
            << "1000, missing: crash S3, no figures";
        QTest::newRow("an outage before the cut")
            << "at 1s\ncrash S3\nat 3s\nrestart S3" << setting << "at 1s\ncrash S3"
            << "3000, missing: restart S3";
        QTest::newRow("a cut within an outage")
            << "at 1s\ncrash S3\nat 1050ms\ncrash S2" << setting << "at 1s\ncrash S3"
            << "1050, missing: crash S2, within outages";
        const char *stall = "at 1s\npause S3\nat 1500ms\nresume S3";
        QTest::newRow("a leader that only the branch keeps through its pause")
            << stall << "set electionTimeout=1s..2s" << stall << "5000";
        QTest::newRow("the parent's leader") << "at 1s\npause S3" << transfer << "at 1s\npause S3"
                                             << "1000, parent's leader: pause S3";
        QTest::newRow("the branch's leader") << "at 1s\npause S1" << transfer << "at 1s\npause S1"
                                             << "1000, own leader: pause S1";
        QTest::newRow("a follower in both") << "at 1s\npause S2" << transfer << "at 1s\npause S2"
                                            << "5000";
        const char *apart = "at 1s\npartition {S1 S2} {S3 S4 S5}";
        QTest::newRow("one leader in the minority")
            << apart << transfer << apart << "1000, own leader: partition {S1 S2} {S3 S4 S5}";
        const char *together = "at 1s\npartition {S1 S3} {S2 S4 S5}";
        QTest::newRow("both leaders in the minority") << together << transfer << together << "5000";
        QTest::newRow("an added fault") << "" << setting << "at 1s\ncrash S3"
                                        << "5000";
        QTest::newRow("an overridden setting") << "at 1s\nset preVote=off" << setting << ""
                                               << "5000";
        QTest::newRow("a setting that is overridden too late")
            << "at 1s\nset heartbeat=20ms" << setting << "at 4s\nset heartbeat=30ms"
            << "1000, missing: set heartbeat=20ms, no figures";
        QTest::newRow("one fault in place of another") << "at 1s\ncrash S3\nat 3s\ncrash S2"
                                                       << "crash S1"
                                                       << ""
                                                       << "3000, missing: crash S2, omits crash S3";
        QTest::newRow("a fault that follows the setting")
            << "at 1s\ncrash S3" << setting << "crash S1"
            << "1000, missing: crash S3, no figures";
        QTest::newRow("a repair is no fault") << "at 400ms\ncrash S2\nat 1s\nrestart S2"
                                              << "crash S1"
                                              << ""
                                              << "1000, missing: restart S2, no figures";
        QTest::newRow("an undone fault") << "at 500ms\ncrash S3"
                                         << "undo crash S3"
                                         << ""
                                         << "5000, omits crash S3";
        QTest::newRow("an undone setting") << "at 500ms\nset preVote=on\nat 1s\ncrash S3"
                                           << "undo set preVote=on"
                                           << ""
                                           << "1000, missing: crash S3, omits set preVote=on, "
                                              "no figures";
        QTest::newRow("a missing command") << "at 1s\ncall C1 put x 1" << setting << ""
                                           << "5000, no waits";
        QTest::newRow("a missing command after the range")
            << "at 1s\ncrash S3\ncall C1 put x 1" << setting << ""
            << "1000, missing: crash S3, no figures";
        const char *drop = "at 1s\nheartbeat S3\ndrop from=S3 max=1";
        QTest::newRow("single messages")
            << drop << setting << drop << "1000, missing: drop from=S3 max=1, no figures";
        QTest::newRow("other voters")
            << "at 1s\nreconfig S3 voters=S1,S2,S3,S4" << setting
            << "at 1s\nreconfig S3 voters=S1,S2,S3,S5"
            << "1000, missing: reconfig S3 voters=S1,S2,S3,S4, no figures";
    }
    void theRangeFollowsFromTheTwoRecordings()
    {
        QFETCH(QString, parent);
        QFETCH(QString, cause);
        QFETCH(QString, later);
        QFETCH(QString, expected);
        const QString past =
            parent.startsWith(u"at 400ms") ? parent.section(u'\n', 0, 1) : QString();
        const QStringList own{past, QStringLiteral("at 500ms"),
                              cause.startsWith(u"undo ") ? QString() : cause, later};
        QCOMPARE(summaryOf(compareBranches(branchOf(own.join(u'\n').toUtf8(), cause),
                                           branchOf(parent.toUtf8()))),
                 expected);
    }

    /// An Undo in the parent can reach back before the branch.
    void aParentWithAnotherPastIsNotCompared()
    {
        const BranchFacts branch = branchOf("at 500ms\ncrash S1", QStringLiteral("crash S1"));
        QCOMPARE(summaryOf(compareBranches(branch, branchOf("at 400ms\ncrash S3"))),
                 u"500, missing: crash S3, no figures");
    }

    void theActionsThatRepeatAdaptsStillMatch_data()
    {
        QTest::addColumn<QString>("parent");
        QTest::addColumn<QString>("change");
        QTest::newRow("a removal, and the stop of that server")
            << "at 2s\nreconfig S3 voters=S1,S2,S3,S4\nat 2035586us\nstep 1\ncrash S5\n"
            << "transfer S3 S1";
        QByteArray splitVote = "at 1s\nheartbeat S3\ncrash S3\n";
        const ComparedRun crashed(splitVote);
        const auto click = splitVoteActions(crashed.engine().view(), crashed.engine().options());
        QVERIFY(click && click->size() == 2);
        for (const Action &action : *click)
            splitVote +=
                QByteArray::fromStdString(actionText(action, crashed.engine().names()) + '\n');
        QTest::newRow("a split vote") << QString::fromUtf8(splitVote) << "set heartbeat=40ms";
    }
    void theActionsThatRepeatAdaptsStillMatch()
    {
        QFETCH(QString, parent);
        QFETCH(QString, change);
        ComparedRun run(parent.toUtf8() + "at 5s\n");
        run.branchWith(change.toUtf8());
        run.repeat();
        run.session.goToBranch(1);
        const Branches &all = *run.last.branches;
        QCOMPARE(summaryOf(compareBranches(*all.find(2), *all.find(1))), u"5000");
    }

    void aNameStatesOnlyASettingThatIsInForce_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("replacement");
        QTest::newRow("kept") << "set checkQuorum=on\nset preVote=on"
                              << "-";
        QTest::newRow("adjusted") << "set heartbeat=40ms\nset heartbeat=30ms\nset heartbeat=20ms"
                                  << "set heartbeat=20ms";
        QTest::newRow("taken back first")
            << "set checkQuorum=on\nset checkQuorum=off\nset preVote=on"
            << "set preVote=on";
        QTest::newRow("taken back last")
            << "set checkQuorum=on\nset preVote=on\nset checkQuorum=off"
            << "set preVote=on";
        QTest::newRow("a fault that has ended") << "net manual\nnet auto"
                                                << "-";
    }
    void aNameStatesOnlyASettingThatIsInForce()
    {
        QFETCH(QString, lines);
        QFETCH(QString, replacement);
        ComparedRun run("at 1s\n");
        run.branchWith(lines.toUtf8());
        run.session.goToBranch(1);
        QCOMPARE(run.last.branches->find(2)->causeReplacement.value_or(QStringLiteral("-")),
                 replacement);
    }
};

QTEST_GUILESS_MAIN(TestBranchComparison)
#include "tst_branch_comparison.moc"
