#include "one_server.h"

using namespace flotilla;
using namespace flotilla::test;

namespace {

Start with(const RaftOptions &options, std::uint8_t servers = 3)
{
    Start start;
    start.servers = servers;
    start.options = options;
    return start;
}

RaftOptions preVote()
{
    RaftOptions options;
    options.preVote = true;
    return options;
}

RaftOptions checkQuorum()
{
    RaftOptions options;
    options.checkQuorum = true;
    return options;
}

RaftOptions reads(ReadBy how)
{
    RaftOptions options;
    options.read = how;
    options.checkQuorum = how == ReadBy::Lease;
    return options;
}

/// S1 as a leader whose first entry is committed.
void leads(OneServer &server)
{
    server.winsElection();
    server.isAcknowledged(S2, 1);
    QCOMPARE(server.commit(), 1U);
}

void getsKey(OneServer &server, std::uint64_t op)
{
    server.hears(C1, 0, ClientRequest{makeCommand("get x", "C1", op)});
}

} // namespace

/// What Ongaro's dissertation (2014) adds to the paper.
class TestExtensions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // "A candidate only increments its term if it first learns from a majority of the cluster that they
    // would be willing to grant the candidate their votes" (9.6).
    void asksBeforeItStands()
    {
        OneServer server(with(preVote(), 5));
        server.timesOut();
        QVERIFY(server.role() == Role::PreCandidate);
        QCOMPARE(server.term(), std::uint64_t{0});
        QVERIFY(!server.status().votedFor);
        const auto asked = server.sent<RequestVote>();
        QCOMPARE(asked.size(), std::size_t{4});
        QVERIFY(asked.front().preVote);
        QCOMPARE(server.sends().front()->term.value, std::uint64_t{1});

        server.hears(S2, 1, RequestVoteReply{true, true});
        QVERIFY(server.role() == Role::PreCandidate);
        server.hears(S3, 1, RequestVoteReply{true, true});
        QVERIFY(server.role() == Role::Candidate);
        QCOMPARE(server.term(), std::uint64_t{1});
        QVERIFY(!server.sent<RequestVote>().front().preVote);
    }

    void promisesWithoutVoting()
    {
        OneServer server(with(preVote()));
        server.hears(S2, 7, RequestVote{{}, {}, true});
        QCOMPARE(server.term(), std::uint64_t{0});
        QVERIFY(!server.status().votedFor);
        const auto replies = server.sent<RequestVoteReply>();
        QCOMPARE(replies.size(), std::size_t{1});
        QVERIFY(replies.front().voteGranted && replies.front().preVote);
        QCOMPARE(server.sends().front()->term.value, std::uint64_t{7});
        server.hears(S3, 7, RequestVote{{}, {}, true}); // a promise binds nobody
        QVERIFY(server.grantedVote());
    }

    void ignoresQuestionsWhileItHearsALeader()
    {
        OneServer server(with(preVote()));
        server.hears(S2, 1, AppendEntries{});
        server.now = Instant{149'999};
        server.hears(S3, 2, RequestVote{{}, {}, true});
        QVERIFY(server.sends().empty());
        QVERIFY(server.noted<NoteReceived>().front().verdict == Verdict::HearsLeader);
        server.now = Instant{150'000};
        server.hears(S3, 2, RequestVote{{}, {}, true});
        QVERIFY(server.grantedVote());
    }

    // "If a server receives a RequestVote request within the minimum election timeout of hearing from a
    // current leader, it does not update its term or grant its vote" (4.2.3).
    void ignoresVotesWhileItHearsALeader()
    {
        OneServer server(with(checkQuorum()));
        server.hears(S2, 1, AppendEntries{});
        server.hears(S3, 5, RequestVote{});
        QCOMPARE(server.term(), std::uint64_t{1});
        QVERIFY(server.sends().empty());
        server.hears(S3, 5, RequestVote{{}, {}, false, true}); // its leader told S3 to stand
        QVERIFY(server.grantedVote());
    }

    void ignoresVotesAfterARestart()
    {
        Start start = with(checkQuorum());
        start.preset.restarts = true;
        OneServer server(start);
        server.hears(S3, 5, RequestVote{});
        QVERIFY(server.sends().empty());
        server.now = Instant{150'000};
        server.hears(S3, 5, RequestVote{});
        QVERIFY(server.grantedVote());
    }

    // "A leader in Raft steps down if an election timeout elapses without a successful round of
    // heartbeats to a majority of its cluster" (6.2).
    void stepsDownWithoutAMajority()
    {
        OneServer server(with(checkQuorum(), 5));
        server.winsElection();
        server.now = Instant{100'000};
        server.isAcknowledged(S2, 1);
        server.isAcknowledged(S3, 1);
        while (server.role() == Role::Leader && server.now < Instant{1'000'000}) {
            server.now = server.raft().nextTimer();
            server.does(TimerDue{});
            server.isAcknowledged(S2, 1); // with itself these are two of five
        }
        QCOMPARE(server.now.micros, std::int64_t{400'000});
        QCOMPARE(server.term(), std::uint64_t{1});
    }

    // A vote that arrives twice is still one vote (§5.2).
    void countsEachVoteOnce()
    {
        RaftOptions options;
        for (const bool holds : {true, false}) {
            if (!holds)
                options.broken.insert(Rule::CountOnce);
            OneServer server(with(options, 5));
            server.timesOut();
            server.hears(S2, 1, RequestVoteReply{true});
            server.hears(S2, 1, RequestVoteReply{true});
            QCOMPARE(server.role() == Role::Leader, !holds);
        }
    }

    // "The prior leader stops accepting new client requests … fully updates the target server's log …
    // sends a TimeoutNow request to the target server" (3.10).
    void handsItsLeadershipOver()
    {
        OneServer server(with({}));
        leads(server);
        server.proposes("x");
        server.does(TransferTo{S3});
        QVERIFY(server.sentTo<TimeoutNow>(S3).empty());
        server.proposes("y");
        QCOMPARE(server.log().lastIndex().value, 2U);
        server.isAcknowledged(S3, 2);
        QCOMPARE(server.sentTo<TimeoutNow>(S3).size(), std::size_t{1});
        server.now = server.now + Duration::millis(300); // it did not take over
        server.proposes("z");
        QCOMPARE(server.log().lastIndex().value, 3U);
    }

    void standsAtOnceWhenToldTo()
    {
        OneServer server(with(preVote()));
        server.hears(S2, 1, AppendEntries{});
        server.hears(S2, 1, TimeoutNow{});
        QVERIFY(server.role() == Role::Candidate);
        QCOMPARE(server.term(), std::uint64_t{2});
        QVERIFY(server.sent<RequestVote>().front().transfer);
        server.hears(S2, 1, TimeoutNow{}); // of a term that is over
        QCOMPARE(server.term(), std::uint64_t{2});
    }

    // "It issues a new round of heartbeats and waits for their acknowledgments from a majority of the
    // cluster" (6.4).
    void readsAfterARoundOfHeartbeats()
    {
        OneServer server(with(reads(ReadBy::Index)));
        leads(server);
        const std::uint64_t before =
            server.sent<AppendEntries>().empty() ? 1 : server.sent<AppendEntries>().front().round;
        getsKey(server, 1);
        QVERIFY(server.sent<ClientReply>().empty());
        QCOMPARE(server.log().lastIndex().value, 1U);
        const auto heartbeats = server.sent<AppendEntries>();
        QCOMPARE(heartbeats.size(), std::size_t{2});
        server.hears(S2, 1, AppendEntriesReply{true, {1}, std::nullopt, before}); // an earlier one
        QVERIFY(server.sent<ClientReply>().empty());
        server.hears(S2, 1, AppendEntriesReply{true, {1}, std::nullopt, heartbeats.front().round});
        QCOMPARE(server.sent<ClientReply>().size(), std::size_t{1});
    }

    // "If the leader has not yet marked an entry from its current term committed, it waits until it has
    // done so" (6.4).
    void readsNothingBeforeItsFirstCommit()
    {
        OneServer server(with(reads(ReadBy::Index)));
        server.winsElection();
        getsKey(server, 1);
        server.hears(S2, 1, AppendEntriesReply{true, {0}, std::nullopt, 1});
        QVERIFY(server.sent<ClientReply>().empty());
    }

    void readsAtOnceWithinItsLease()
    {
        OneServer server(with(reads(ReadBy::Lease)));
        server.winsElection();
        server.hears(S2, 1, AppendEntriesReply{true, {1}, std::nullopt, 1});
        server.now = Instant{149'999};
        getsKey(server, 1);
        QCOMPARE(server.sent<ClientReply>().size(), std::size_t{1});
        server.now = Instant{150'000};
        getsKey(server, 2);
        QVERIFY(server.sent<ClientReply>().empty());
    }

    void hasNoLeaseOnceAnotherMayLead()
    {
        OneServer server(with(reads(ReadBy::Lease)));
        server.winsElection();
        server.hears(S2, 1, AppendEntriesReply{true, {1}, std::nullopt, 1});
        server.does(TransferTo{S2});
        QCOMPARE(server.sent<TimeoutNow>().size(), std::size_t{1});
        getsKey(server, 1);
        QVERIFY(server.sent<ClientReply>().empty());
    }

    // Each entry goes to each follower once (10.2.2).
    void sendsEachEntryOnce()
    {
        RaftOptions options;
        options.pipeline = true;
        options.inflight = 2;
        OneServer server(with(options));
        server.winsElection();
        server.hears(S2, 1, AppendEntriesReply{true, {1}, std::nullopt, 1});
        const auto sentNow = [&](const char *text) {
            server.proposes(text);
            return server.sentTo<AppendEntries>(S2);
        };
        for (const char *text : {"a", "b"}) {
            const auto sent = sentNow(text);
            QCOMPARE(sent.size(), std::size_t{1});
            QCOMPARE(sent.front().entries.size(), std::size_t{1});
        }
        QVERIFY(sentNow("c").empty()); // two are on their way
        server.hears(S2, 1, AppendEntriesReply{true, {2}, std::nullopt, 1});
        QCOMPARE(server.sentTo<AppendEntries>(S2).size(), std::size_t{1});
        QCOMPARE(server.next(S2), 5U);

        // Entry 3 was lost, so the next heartbeat is refused: all from there on goes out again, once.
        server.does(HeartbeatNow{});
        const std::uint64_t round = server.sentTo<AppendEntries>(S2).front().round;
        const AppendEntriesReply refusal{false, {}, Conflict{{3}, {}}, round};
        server.hears(S2, 1, refusal);
        const auto again = server.sentTo<AppendEntries>(S2);
        QCOMPARE(again.size(), std::size_t{1});
        QCOMPARE(again.front().prevLogIndex.value, 2U);
        QCOMPARE(again.front().entries.size(), std::size_t{2});
        server.hears(S2, 1, refusal); // of what was sent before
        QVERIFY(server.sentTo<AppendEntries>(S2).empty());
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestExtensions)
#include "tst_extensions.moc"
