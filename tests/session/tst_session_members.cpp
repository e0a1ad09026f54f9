#include "formats/scenario/parser.h"
#include "session/watched.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

void stepFor(Watched &watched, Duration time)
{
    const Instant until = watched.now() + time;
    while (watched.now() < until)
        watched.session.step();
    QCoreApplication::processEvents(); // the last snapshot
}

/// Opens a run of five servers that S1 leads.
void openLed(Watched &watched)
{
    RunSource source = plainRun(clusterOf(5));
    source.options.simulated = true;
    watched.session.open(source);
    watched.session.act(act::Timeout{S1});
    stepFor(watched, Duration::millis(100));
}

void addNewServer(Watched &watched, const char *name)
{
    watched.session.act(act::CreateServer{name, std::nullopt});
    watched.session.joinNextAction();
    watched.session.addVoter(QLatin1StringView(name));
}

/// Collects the changes of members that a session reports as failed.
struct FailedChanges : QObject {
    explicit FailedChanges(const Session &session)
    {
        connect(&session, &Session::memberChangeFailed, this,
                [this](const MemberChangeOutcome &outcome, const Names &names) {
                    all.push_back(outcome);
                    words << QString::fromStdString(outcome.change.words(names));
                });
    }
    std::vector<MemberChangeOutcome> all;
    QStringList words;
};

} // namespace

/// The user changes the members, and takes actions back.
class TestSessionMembers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stopsARemovedFollower()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::Reconfig{S1, {S1, S2, S3, S4}, {}});
        stepFor(watched, Duration::seconds(2));
        QVERIFY(!watched.last.view->server(S5)->up);
        QCOMPARE(watched.last.view->leader()->status.currentTerm, Term{1});
        QCOMPARE(watched.last.view->voters.size(), std::size_t{4});

        watched.session.undo(); // both the removal and the stop
        stepFor(watched, Duration::millis(500));
        QVERIFY(watched.last.view->server(S5)->up);
        QCOMPARE(watched.last.view->voters.size(), std::size_t{5});
        QCOMPARE(watched.refused, QStringList());
    }

    void stopsARemovedLeader()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::Reconfig{S1, {S2, S3, S4, S5}, {}});
        stepFor(watched, Duration::seconds(2));
        QVERIFY(!watched.last.view->server(S1)->up);
        QVERIFY(watched.last.view->leader());
        QCOMPARE(watched.last.view->voters.size(), std::size_t{4});
    }

    /// The next leader has overwritten the removal.
    void keepsAServerWhoseRemovalFailed()
    {
        Watched watched;
        openLed(watched);
        const FailedChanges failed(watched.session);
        watched.session.act(act::Isolate{S1});
        watched.session.act(act::Reconfig{S1, {S1, S2, S3, S4}, {}});
        stepFor(watched, Duration::seconds(1));
        watched.session.act(act::Heal{});
        stepFor(watched, Duration::seconds(1));
        QVERIFY(watched.last.view->server(S5)->up);
        QCOMPARE(watched.last.view->voters.size(), std::size_t{5});
        QCOMPARE(failed.words.join(u'|'), u"remove S5");
    }

    void reportsAServerThatACutOffLeaderCannotAdd()
    {
        Watched watched;
        openLed(watched);
        const FailedChanges failed(watched.session);
        watched.session.act(act::Isolate{S1});
        addNewServer(watched, "S6");
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(failed.words.join(u'|'), u"add S6");
        QVERIFY(failed.all[0].server == S1 && failed.all[0].lostInTerm > failed.all[0].term);

        watched.session.addVoter(QStringLiteral("S6"));
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{6});
        QCOMPARE(failed.all.size(), std::size_t{1});
    }

    void addsSeveralServersOneAfterTheOther()
    {
        Watched watched;
        openLed(watched);
        const FailedChanges failed(watched.session);
        watched.session.act(act::Crash{S1});
        addNewServer(watched, "S6");
        addNewServer(watched, "S7");
        stepFor(watched, Duration::seconds(2));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{7});
        QCOMPARE(watched.last.lastAct, u"create S7 connect=all");
        QCOMPARE(failed.words + watched.refused, QStringList());
    }

    void aBranchBetweenCreatingAndAddingStillAdds()
    {
        Watched watched;
        openLed(watched);
        const std::uint64_t created = watched.last.timeline.end();
        const Instant at = watched.now();
        addNewServer(watched, "S6");
        stepFor(watched, Duration::millis(500));
        watched.session.branchAt({created, at}, act::Crash{S2});
        QCOMPARE(watched.session.backend()->engine()->recording().size(), std::size_t{3});
        stepFor(watched, Duration::millis(500));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{6});
    }

    void aBranchDuringARemovalStillStopsTheServer()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::Reconfig{S1, {S1, S2, S3, S4}, {}});
        const Instant during = watched.now() + Duration::millis(1);
        stepFor(watched, Duration::millis(500));
        watched.session.branchAt({watched.last.timeline.lastUpTo(during), during}, act::Crash{S2});
        stepFor(watched, Duration::millis(500));
        QVERIFY(!watched.last.view->server(S5)->up);
    }

    void undoTakesBackAWishThatHadToWait()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::CreateServer{"S6", std::nullopt});
        watched.session.act(act::Crash{S1});
        watched.session.addVoter(QStringLiteral("S6"));
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{6});
        watched.session.undo();
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{5});
        QCOMPARE(watched.last.lastAct, u"crash S1");
    }

    void aWaitingServerJoinsWhileAScriptPlays()
    {
        Watched watched;
        RunSource source = RunSource::of(*parseScript(QStringLiteral("t"), "cluster 3\nrun 5s"), 1);
        source.options.simulated = true;
        watched.session.open(source);
        addNewServer(watched, "S4");
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{4});
    }

    void saysThatALeaderWithoutANoOpNeedsACommand()
    {
        Watched watched;
        RunSetup setup = clusterOf(3);
        for (ServerSetup &server : setup.servers)
            server.options.noop = false;
        RunSource source = plainRun(setup);
        source.options.simulated = true;
        watched.session.open(source);
        const FailedChanges failed(watched.session);
        addNewServer(watched, "S4");
        stepFor(watched, Duration::seconds(1));
        QVERIFY(failed.all.size() == 1 && failed.all[0].kind == MemberChangeOutcome::Kind::Blocked);
        watched.session.act(act::Propose{watched.last.view->leader()->id, "Buy milk"});
        stepFor(watched, Duration::seconds(1));
        QCOMPARE(watched.last.view->voters.size(), std::size_t{4});
    }

    void refusesAChangeDuringATransfer()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::Transfer{S1, S2});
        watched.session.act(act::Reconfig{S1, {S1, S2, S3}, {}});
        QCOMPARE(watched.refused.size(), 1);
        QVERIFY(watched.refused.front().contains(u": S1 is handing its leadership over"));
    }

    void redoReturnsToWhereUndoLeft()
    {
        Watched watched;
        openLed(watched);
        watched.session.act(act::Crash{S2});
        stepFor(watched, Duration::millis(100));
        watched.session.act(act::Crash{S3});
        stepFor(watched, Duration::millis(100));
        const Snapshot before = watched.last;
        QCOMPARE(before.undoneAct, QString());
        watched.session.undo();
        watched.session.undo();
        QCOMPARE(watched.last.undoneAct, u"crash S2");
        watched.session.redo();
        QCOMPARE(watched.last.undoneAct, u"crash S3");
        watched.session.redo();
        QVERIFY(*watched.last.view == *before.view);
        QCOMPARE(watched.last.runHash, before.runHash);
        QCOMPARE(watched.last.branches->all.size(), std::size_t{1}); // no empty branch is left

        watched.session.undo();
        watched.session.act(act::Crash{S4});
        watched.session.redo(); // another action has ended the offer
        stepFor(watched, Duration::millis(1));
        QCOMPARE(watched.last.undoneAct, QString());
        QVERIFY(watched.last.view->server(S3)->up);
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestSessionMembers)
#include "tst_session_members.moc"
