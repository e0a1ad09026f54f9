#include "one_server.h"

using namespace flotilla;
using namespace flotilla::test;

namespace {

NodeSet setOf(std::initializer_list<NodeId> ids)
{
    NodeSet set;
    for (const NodeId id : ids)
        set.insert(id);
    return set;
}

/// S1 as the leader of S1, S2 and S3, its no-op committed.
void leads(OneServer &server)
{
    server.winsElection();
    server.isAcknowledged(S2, 1);
    QCOMPARE(server.commit(), 1U);
}

std::optional<Configuration> lastMembers(const OneServer &server)
{
    return server.log().at(server.log().lastIndex()).configuration();
}

} // namespace

/// Changes of the cluster's members (§6; dissertation, 4).
class TestMembers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// "Agreement requires separate majorities from both the old and new configurations" (§6).
    void needsBothMajorities()
    {
        OneServer leader;
        leads(leader);
        leader.does(ChangeMembers{setOf({S3, S4, S5}), {}});
        QVERIFY(lastMembers(leader) == (Configuration{voters(3), {}, setOf({S4, S5})}));
        leader.isAcknowledged(S2, 2);
        QCOMPARE(leader.commit(), 2U);
        QCOMPARE(leader.log().lastIndex().value, 2U); // they have not caught up
        leader.isAcknowledged(S4, 2);
        leader.isAcknowledged(S5, 2);
        QVERIFY(lastMembers(leader) == (Configuration{voters(3), setOf({S3, S4, S5}), {}}));
        leader.isAcknowledged(S4, 3);
        leader.isAcknowledged(S5, 3);
        QCOMPARE(leader.commit(), 2U); // of the old ones only S1 has it
        leader.isAcknowledged(S2, 3);
        QCOMPARE(leader.commit(), 3U);
        QVERIFY(lastMembers(leader) == (Configuration{setOf({S3, S4, S5})}));
        leader.isAcknowledged(S2, 4);
        leader.isAcknowledged(S4, 4);
        QCOMPARE(leader.commit(), 3U); // S1 and S2 count no more
        leader.isAcknowledged(S5, 4);
        QCOMPARE(leader.commit(), 4U);
        QVERIFY(leader.role() == Role::Follower); // it is not among them
        QVERIFY(leader.noted<NoteSteppedDown>().at(0).isRemoved);
    }

    /// "Joint consensus … a candidate needs votes from both".
    void isElectedByBoth()
    {
        Log log = logOf({1});
        log.append({Term{1}, makeCommand(Configuration{voters(3), setOf({S3, S4, S5}), {}})});
        OneServer server({.self = S3, .term = 1, .log = log});
        server.timesOut();
        QCOMPARE(server.sent<RequestVote>().size(), std::size_t{4});
        server.hears(S4, 2, RequestVoteReply{true});
        QVERIFY(server.role()
                == Role::Candidate); // all of the new ones are for it, of the old ones one is
        server.hears(S1, 2, RequestVoteReply{true});
        QVERIFY(server.role() == Role::Leader);
        // It completes the change that it found, once that is committed.
        server.isAcknowledged(S4, 3);
        server.isAcknowledged(S1, 3);
        QVERIFY(lastMembers(server) == (Configuration{setOf({S3, S4, S5})}));
    }

    /// "A server always uses the latest configuration in its log, regardless of whether the entry is
    /// committed", and goes back with the log.
    void followsItsLog()
    {
        OneServer server({.self = S4});
        QVERIFY(server.raft().nextTimer().isNever());
        server.hears(S1, 1,
                     AppendEntries{{}, {}, {{Term{1}, makeCommand(Configuration{voters(4)})}}, {}});
        QVERIFY(!server.raft().nextTimer().isNever());
        server.hears(S2, 2, AppendEntries{{}, {}, entriesOf({2}), {}});
        QVERIFY(server.raft().nextTimer().isNever());
    }

    void countsNoLearner()
    {
        OneServer leader;
        leads(leader);
        leader.does(ChangeMembers{voters(3), setOf({S4})});
        leader.isAcknowledged(S4, 2);
        QCOMPARE(leader.commit(), 1U);
        leader.isAcknowledged(S3, 2);
        QCOMPARE(leader.commit(), 2U);
        QCOMPARE(leader.match(S4), 2U);
    }

    void changesOneThingAtATime()
    {
        Start start;
        start.options.quietWhenRemoved = false; // or S3 stays a peer until it knows of its removal
        OneServer leader(start);
        leader.winsElection();
        leader.does(ChangeMembers{voters(2), {}}); // nothing of its term is committed
        QCOMPARE(leader.log().lastIndex().value, 1U);
        leader.isAcknowledged(S2, 1);
        leader.does(ChangeMembers{voters(2), {}});
        QCOMPARE(leader.log().lastIndex().value, 2U);
        QVERIFY(leader.raft().changesMembers());
        leader.does(ChangeMembers{voters(4), {}});
        QCOMPARE(leader.log().lastIndex().value, 2U);
        leader.isAcknowledged(S2, 2);
        leader.isAcknowledged(S2, 3);
        QVERIFY(!leader.raft().changesMembers());
        QVERIFY(lastMembers(leader) == (Configuration{voters(2)}));
        QVERIFY(!leader.status().peers.contains(S3));
    }

    void changesASingleVoterAtOnce()
    {
        Start start;
        start.options.membership = Membership::Single;
        OneServer leader(start);
        leads(leader);
        leader.does(ChangeMembers{voters(2), {}});
        QVERIFY(lastMembers(leader) == (Configuration{voters(2)}));
    }

    /// Members outlive the entry that named them: they are in the snapshot.
    void keepsThemInASnapshot()
    {
        OneServer leader;
        leads(leader);
        leader.does(ChangeMembers{voters(3), setOf({S4})});
        leader.isAcknowledged(S2, 2);
        leader.does(CompactNow{});
        QCOMPARE(leader.log().count(), std::size_t{0});
        OneServer again({.log = leader.log()});
        QVERIFY(again.log().members()->configuration
                == (Configuration{voters(3), {}, setOf({S4})}));
        again.winsElection();
        QVERIFY(again.status().peers.contains(S4));
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestMembers)
#include "tst_members.moc"
