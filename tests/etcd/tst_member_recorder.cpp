#include "etcd/proxy/traffic_shaper.h"
#include "etcd/recorder/recorder.h"
#include "etcd/told_story.h"
#include "explain/violation_words.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_writer.h"

#include <QTest>

#include <string>
#include <vector>

using namespace flotilla;

namespace {

using Terms = std::vector<std::uint64_t>;

DiskState diskWith(std::uint64_t term, const Terms &entries)
{
    DiskState disk{term, 0, 1, {}};
    for (const std::uint64_t each : entries)
        disk.entries.push_back({0, each, disk.entries.size() + 1, {}});
    return disk;
}

/// Three members, 1 to 3, whose messages and disks the test makes up. The first has an entry that the others lack.
struct MadeUpMembers {
    /// firstVote: on the disk of the first.
    explicit MadeUpMembers(std::uint64_t firstVote = 0)
    {
        disks[0].vote = firstVote;
        TraceHeader header;
        header.names.servers = {"S1", "S2", "S3"};
        header.voters = NodeSet::ofBits(7);
        header.etcdVersion = "3.4.0";
        recorder.addSink(&writer);
        recorder.begin(header, EntryCatalog({{1, "a"}, {2, "b"}, {3, "c"}}), disks);
    }

    void send(WireType type, std::uint64_t from, std::uint64_t to, std::uint64_t term,
              WireIndexAndTerm after, const Terms &entries = {})
    {
        WireMessage wire;
        wire.type = type;
        wire.from = from;
        wire.to = to;
        wire.term = term;
        wire.index = after.index;
        wire.logTerm = after.term;
        wire.commit = commit;
        for (const std::uint64_t each : entries)
            wire.entries.push_back({0, each, after.index + wire.entries.size() + 1, data});
        recorder.recordForwarded(recorder.recordSent(wire));
    }
    /// S2 wins term 3 and sends its first entry to S1, which stores it. No answer shows.
    void replaceUnseen()
    {
        send(WireType::Vote, 2, 3, 3, {1, 1});
        send(WireType::VoteResp, 3, 2, 3, {});
        send(WireType::App, 2, 1, 3, {1, 1}, {3});
        now = now + Duration::seconds(60);
        recorder.expireUnconfirmedDeliveries();
        disks[0] = diskWith(3, {1, 3});
    }
    /// S1 has entries of these terms, and the trace is whole and right.
    void expect(const Terms &terms)
    {
        QCOMPARE(recorder.firstInconsistency().value_or("").c_str(), "");
        const Log &log = recorder.state().servers()[0].log;
        Terms told;
        for (Index at{1}; log.has(at); at = at.next())
            told.push_back(log.termAt(at).value);
        QVERIFY(told == terms);
        writer.flush();
        const auto checked = checkTrace(trace);
        QVERIFY2(checked, checked ? "" : checked.error().message.c_str());
        for (const Proof &proof : checked->proofs)
            QFAIL(violationSentence(proof.violation).c_str());
    }

    std::vector<DiskState> disks{diskWith(2, {1, 2}), diskWith(2, {1}), diskWith(2, {1})};
    bool isReadable = true;
    std::uint64_t commit = 0; ///< of the next messages
    std::string data;         ///< of their entries
    Instant now;
    std::string trace;
    TraceWriter writer{[this](std::string_view piece) { trace += piece; }};
    Recorder recorder{{[this] { return now; },
                       [this](NodeId id) -> Result<DiskState> {
                           if (!isReadable)
                               return Error{"unreadable"};
                           return disks[id.value];
                       },
                       [] {}}};
};

} // namespace

class TestMemberRecorder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void heldMessagesKeepTheirOrderAndAreNotLost()
    {
        const MemberClock clock;
        std::vector<std::uint32_t> passed;
        const auto note = [&passed](std::uint32_t id) { passed.push_back(id); };
        TrafficShaper shaper(clock, {note, [](std::uint32_t, DropReason) {}}, 1);
        const TrafficShaper::Link link(NodeId{0}, NodeId{1});
        const auto send = [&](std::uint32_t id) {
            shaper.enqueue(id, link.first, link.second, {{}, [] { return true; }, [](bool) {}});
        };
        shaper.hold(link, true);
        send(1);
        shaper.hold(link, false);
        send(2);
        QTRY_COMPARE(passed, (std::vector<std::uint32_t>{1, 2}));

        shaper.links().setTraits({.loss = 1});
        shaper.links().setManual(true);
        send(3);
        QVERIFY(shaper.queued().contains(3));
    }

    /// etcd leads with the vote that completes its majority, and its own log counts no further one.
    static void countsNoVoteBeyondTheMajority()
    {
        MadeUpMembers members;
        members.send(WireType::Vote, 1, 2, 3, {2, 2});
        members.send(WireType::Vote, 1, 3, 3, {2, 2});
        members.send(WireType::VoteResp, 3, 1, 3, {});
        members.send(WireType::VoteResp, 2, 1, 3, {});
        QVERIFY(members.recorder.state().servers()[0].status.votesGranted == NodeSet::ofBits(5));
        members.expect({1, 2});
    }
    static void tellsHousekeepingAsOneStepAndWhyALeaderStepsDown()
    {
        MadeUpMembers members;
        members.send(WireType::Vote, 2, 3, 3, {1, 1});
        members.send(WireType::VoteResp, 3, 2, 3, {});
        members.send(WireType::App, 2, 3, 3, {1, 1}, {3});
        members.data = std::string("\xaa\x51\x00", 3); // member attributes
        for (std::uint64_t last = 2; last <= 4; ++last) {
            members.send(WireType::AppResp, 3, 2, 3, {last, 0});
            members.commit = last;
            members.send(WireType::App, 2, 3, 3, {last, 3}, {3});
        }
        members.now = members.now + Duration::seconds(2);
        MemberStatus status;
        status.term = 3;
        status.vote = 2;
        members.recorder.recordStatus(Names::serverId(1), status, members.now);
        members.writer.flush();
        const QByteArray story = test::toldStory(members.trace);
        QVERIFY2(story.endsWith("The no-op is committed. \n"
                                "The housekeeping of etcd is committed. "
                                "It logs its version and its members' addresses.\n"
                                "S2 steps down. No majority has answered it in time.\n"),
                 story);
    }
    static void answerShowsTheCommit()
    {
        MadeUpMembers members;
        members.send(WireType::Vote, 2, 3, 3, {1, 1});
        members.send(WireType::VoteResp, 3, 2, 3, {});
        members.send(WireType::App, 2, 3, 3, {1, 1}, {3});
        const NodeId client = members.recorder.addClient("C1");
        members.recorder.recordClientRequest(client, makeCommand("put x y"), Names::serverId(1));
        members.data = "\x22\x06\x0a\x01x\x12\x01y"; // that request
        members.send(WireType::App, 2, 3, 3, {2, 3}, {3});
        members.send(WireType::AppResp, 3, 2, 3, {3, 0});
        CallResult written;
        written.outcome = Outcome::Ok;
        written.isAnswered = true;
        members.recorder.recordClientResult(client, written);
        QCOMPARE(members.recorder.state().servers()[1].status.commitIndex.value, 3U);
    }
    static void crashShowsReplacedEntries()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.recorder.recordCrash(Names::serverId(0));
        members.expect({1, 3});
    }
    static void candidacyShowsReplacedEntries()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::Vote, 1, 3, 4, {2, 3});
        members.expect({1, 3});
    }
    static void lateAnswerShowsReplacedEntries()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::AppResp, 1, 2, 3, {2, 0});
        members.expect({1, 3});
    }
    /// A leader sends entries while it writes them.
    static void answerShowsEntriesThatTheirLeaderLost()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.disks[1] = diskWith(3, {1});
        members.disks[1].vote = 2;
        members.recorder.recordCrash(Names::serverId(1));
        members.send(WireType::AppResp, 1, 2, 3, {2, 0});
        members.expect({1, 3});
    }
    /// A member that hears its leader ignores requests for votes.
    static void termOfAnUnansweredRequestIsNotAdopted()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::Vote, 3, 1, 4, {1, 1});
        members.disks[2] = {4, 3, 1, members.disks[2].entries};
        members.recorder.recordCrash(Names::serverId(2));
        members.now = members.now + Duration::seconds(60);
        members.recorder.expireUnconfirmedDeliveries();
        QCOMPARE(members.recorder.state().servers()[0].status.currentTerm.value, 2U);
        members.send(WireType::App, 2, 1, 3, {1, 1}, {3, 3});
        members.send(WireType::AppResp, 1, 2, 3, {3, 0});
        members.expect({1, 3, 3});
    }
    static void electionFromBeforeTheBeginningIsShown()
    {
        MadeUpMembers members(1);
        members.send(WireType::Vote, 1, 2, 2, {2, 2});
        members.send(WireType::VoteResp, 2, 1, 2, {});
        QCOMPARE(members.recorder.state().servers()[0].status.votesGranted.size(), std::size_t{2});
    }
    static void unreadableDiskIsNotEmpty()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::AppResp, 1, 2, 3, {2, 0});
        members.isReadable = false;
        members.recorder.recordCrash(Names::serverId(0));
        members.expect({1, 3});
    }
    static void reasonOfAnIgnoredVoteComesFromTheLog()
    {
        MadeUpMembers members;
        members.send(WireType::Vote, 2, 1, 3, {1, 1});
        members.now = members.now + Duration::seconds(60);
        members.recorder.expireUnconfirmedDeliveries();
        members.writer.flush();
        QVERIFY(members.trace.find("\"cause\":\"unanswered\"") != std::string::npos);
        QVERIFY(members.trace.find("lease") == std::string::npos);
        members.send(WireType::Vote, 2, 1, 4, {1, 1});
        members.recorder.recordOutputLine(
            Names::serverId(0), QStringLiteral("1 [logterm: 2, index: 2, vote: 3] ignored MsgVote "
                                               "from 2 [logterm: 1, index: 1] at term 2: lease is "
                                               "not expired (remaining ticks: 9)"));
        members.expect({1, 2});
        QVERIFY(members.trace.find("\"ignored\":\"lease\"") != std::string::npos);
    }
    /// Their leader has ended, so no answer shows.
    static void entriesAreStoredOnlyIfTheDiskHasThem()
    {
        for (const Terms &saved : {Terms{1, 2}, Terms{1, 3}}) {
            MadeUpMembers members;
            members.send(WireType::App, 2, 1, 3, {1, 1}, {3});
            members.disks[0] = diskWith(3, saved);
            members.disks[1] = diskWith(3, {1, 3});
            members.recorder.recordCrash(Names::serverId(1));
            members.now = members.now + Duration::seconds(1);
            members.recorder.expireUnconfirmedDeliveries();
            members.expect(saved);
            QCOMPARE(members.trace.find("\"recv\"") != std::string::npos, saved.back() == 3);
        }
    }
    static void oneAnswerToTwoMessagesLosesNeither()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::App, 2, 3, 3, {1, 1}, {3});
        members.send(WireType::App, 2, 3, 3, {2, 3});
        members.send(WireType::AppResp, 3, 2, 3, {2, 0});
        members.send(WireType::Heartbeat, 2, 3, 3, {});
        members.send(WireType::HeartbeatResp, 3, 2, 3, {});
        QVERIFY(members.recorder.state().inFlight().empty());
    }
    static void unansweredEntriesThatDoNotFitAreNotStored()
    {
        MadeUpMembers members;
        members.replaceUnseen();
        members.send(WireType::App, 2, 1, 3, {2, 3}, {3});
        members.send(WireType::App, 2, 1, 3, {1, 1}, {3});
        members.send(WireType::AppResp, 1, 2, 3, {2, 0});
        members.expect({1, 3});
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestMemberRecorder)
#include "tst_member_recorder.moc"
