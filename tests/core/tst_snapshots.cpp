#include "one_server.h"

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// A leader that has committed and applied `entries` puts of a key, the no-op before them.
void leadsWith(OneServer &server, std::uint32_t entries)
{
    server.winsElection();
    for (std::uint32_t i = 0; i < entries; ++i)
        server.hears(C1, 0,
                     ClientRequest{makeCommand("put k" + std::to_string(i) + " 1", "C1", i + 1)});
    server.isAcknowledged(S2, entries + 1);
    QCOMPARE(server.commit(), entries + 1);
}

Start withOptions(std::uint32_t compactAfter, std::uint32_t keepEntries,
                  std::uint32_t chunk = 16384)
{
    Start start;
    start.options.compactAfter = compactAfter;
    start.options.keepEntries = keepEntries;
    start.options.chunk = chunk;
    return start;
}

/// What a server has to be told so that it has all of a leader's snapshot.
std::vector<InstallSnapshot> chunksOf(const LogSnapshot &snapshot, std::size_t size)
{
    std::vector<InstallSnapshot> chunks;
    for (std::size_t offset = 0; offset < snapshot.data.size(); offset += size) {
        InstallSnapshot chunk;
        chunk.lastIncludedIndex = snapshot.lastIncludedIndex;
        chunk.lastIncludedTerm = snapshot.lastIncludedTerm;
        chunk.offset = offset;
        chunk.data = snapshot.data.substr(offset, size);
        chunk.size = snapshot.data.size();
        chunk.done = offset + chunk.data.size() == snapshot.data.size();
        chunks.push_back(chunk);
    }
    return chunks;
}

} // namespace

/// Log compaction (§7).
class TestSnapshots : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void replacesWhatIsApplied()
    {
        OneServer server(withOptions(5, 2));
        leadsWith(server, 5);
        QCOMPARE(server.status().snapshotIndex.value, 6U);
        QCOMPARE(server.log().firstIndex().value, 5U);
        QCOMPARE(server.log().lastIndex().value, 6U);
        QCOMPARE(server.noted<NoteCompacted>().size(), std::size_t{1});
        const StateMachine state = stateIn(*server.log().snapshot());
        QCOMPARE(state.values.get("k4"), std::string("1"));
        QCOMPARE(state.sessions.at("C1").op, std::uint64_t{5});
    }

    /// The host still hears of entries that were appended and replaced in one turn.
    void tellsWhatIsGone()
    {
        OneServer server(withOptions(1, 0));
        server.winsElection();
        server.isAcknowledged(S2, 1);
        LogChange change;
        QVERIFY(server.raft().takeLogChange(change) && change.snapshot);
        QCOMPARE(change.from.value, 1U);
        QCOMPARE(change.entries.size(), std::size_t{1});
        QCOMPARE(change.first.value, 2U);
        QVERIFY(!server.raft().takeLogChange(change));
    }

    void beginsAgainWithTheSnapshot()
    {
        OneServer before(withOptions(5, 1));
        leadsWith(before, 5);
        Start start;
        start.log = before.log();
        OneServer server(start);
        QCOMPARE(server.commit(), 6U);
        QCOMPARE(server.status().lastApplied.value, 6U);
        server.winsElection();
        server.hears(C1, 0, ClientRequest{makeCommand("put k4 1", "C1", 5)});
        const auto answer = server.sent<ClientReply>();
        QCOMPARE(answer.size(), std::size_t{1});
        QCOMPARE(answer.front().value, std::string("ok")); // known by the session
    }

    /// "The leader must occasionally send snapshots to followers that lag behind" (§7), chunk by chunk.
    void sendsItToThoseBehind()
    {
        OneServer leader(withOptions(5, 0, 50));
        leadsWith(leader, 5);
        OneServer follower({.self = S3});
        std::size_t count = 0;
        while (true) {
            const auto sent = leader.sentTo<InstallSnapshot>(S3);
            if (sent.empty())
                break;
            QCOMPARE(sent.size(), std::size_t{1});
            QVERIFY(sent.front().data.size() <= 50);
            ++count;
            follower.hears(S1, leader.term(), sent.front());
            QCOMPARE(follower.sent<InstallSnapshotReply>().size(), std::size_t{1});
            leader.hears(S3, leader.term(), follower.sent<InstallSnapshotReply>().front());
        }
        QCOMPARE(count, (leader.log().snapshot()->data.size() + 49) / 50);
        QCOMPARE(leader.match(S3), 6U);
        QCOMPARE(leader.next(S3), 7U);
        QVERIFY(follower.log() == leader.log());
        QCOMPARE(follower.commit(), 6U);
    }

    /// Late, twice, in another order, or cut off by a crash: all of it or nothing is installed.
    void survivesWhatANetworkDoes()
    {
        OneServer leader(withOptions(5, 0));
        leadsWith(leader, 5);
        const auto chunks = chunksOf(*leader.log().snapshot(), 40);
        QVERIFY(chunks.size() > 3);
        OneServer follower({.self = S3});
        const auto hears = [&](std::size_t chunk) {
            follower.hears(S1, 1, chunks[chunk]);
            return follower.sent<InstallSnapshotReply>().front();
        };
        QVERIFY(!hears(1).success); // the first one is missing
        QVERIFY(hears(0).success);
        QVERIFY(hears(1).success);
        QVERIFY(hears(0).success);
        QVERIFY(hears(1).success); // both twice
        QVERIFY(!hears(3).success);
        QCOMPARE(follower.log().lastIndex().value, 0U);
        for (std::size_t i = 2; i < chunks.size(); ++i)
            QVERIFY(hears(i).success);
        QVERIFY(follower.log() == leader.log());
        follower.hears(S1, 1, AppendEntries{Index{6}, Term{1}, entriesOf({1}), Index{7}});
        QCOMPARE(follower.commit(), 7U);
        QCOMPARE(hears(chunks.size() - 1).matchIndex.value, 6U); // late
        QCOMPARE(follower.commit(), 7U);
        QCOMPARE(follower.log().lastIndex().value, 7U);
    }

    /// "If existing log entry has same index and term as snapshot's last included entry, retain log entries
    /// following it" (Figure 13).
    void keepsWhatFollows()
    {
        OneServer leader(withOptions(5, 0));
        leadsWith(leader, 5);
        Log longer;
        for (std::uint32_t i = 0; i < 8; ++i)
            longer.append({Term{1}, nullptr});
        OneServer follower({.self = S3, .term = 1, .log = longer});
        follower.hears(S1, 1, chunksOf(*leader.log().snapshot(), 100'000).front());
        QCOMPARE(follower.log().firstIndex().value, 7U);
        QCOMPARE(follower.log().lastIndex().value, 8U);
    }

    void takesOldEntriesForKnown()
    {
        OneServer leader(withOptions(5, 0));
        leadsWith(leader, 5);
        OneServer follower({.self = S3});
        follower.hears(S1, 1, chunksOf(*leader.log().snapshot(), 100'000).front());
        follower.hears(S1, 1,
                       AppendEntries{Index{2}, Term{1}, entriesOf({1, 1, 1, 1, 1}), Index{}});
        const auto replies = follower.sent<AppendEntriesReply>();
        QVERIFY(replies.front().success);
        QCOMPARE(follower.log().lastIndex().value, 7U);
        QCOMPARE(follower.log().firstIndex().value, 7U);
    }

    void isNotFooledByGarbage()
    {
        OneServer follower({.self = S3});
        InstallSnapshot chunk;
        chunk.lastIncludedIndex = Index{9};
        chunk.done = true;
        chunk.data = "no snapshot";
        follower.hears(S1, 1, chunk);
        QVERIFY(!follower.sent<InstallSnapshotReply>().front().success);
        QCOMPARE(follower.log().lastIndex().value, 0U);
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestSnapshots)
#include "tst_snapshots.moc"
