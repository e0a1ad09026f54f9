#include "model/raft_facts.h"
#include "model/time_text.h"

#include <QTest>

using namespace flotilla;

namespace {

NodeSet setOf(std::initializer_list<std::uint8_t> ids)
{
    NodeSet set;
    for (const std::uint8_t id : ids)
        set.insert(NodeId{id});
    return set;
}

} // namespace

class TestRaftFacts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLaterTermOutweighsALongerLog()
    {
        QVERIFY(endOf(Term{3}, Index{1}) > endOf(Term{2}, Index{9}));
        QVERIFY(endOf(Term{2}, Index{9}) > endOf(Term{2}, Index{8}));
        QVERIFY((LogEnd{-1, 4} < endOf(Log{})));
    }

    void jointConsensusNeedsBothMajorities()
    {
        const Configuration joint{setOf({0, 1, 2}), setOf({2, 3, 4, 5})};
        QVERIFY(isMajorityOf(joint, setOf({1, 2, 3, 4})));
        QVERIFY(votersWithoutMajority(joint, setOf({0, 1, 2, 3})) == joint.next);
        QVERIFY(votersWithoutMajority(joint, setOf({2, 3, 4, 5})) == joint.voters);
        QVERIFY(!isMajorityOf({}, setOf({0})));
    }

    void aVoteIsRefusedForTheFirstReasonOfFigure2()
    {
        VoteDecisionInput vote{1, {1, 1}, 2, true, {1, 2}};
        QVERIFY(verdictOnVote(vote) == Verdict::StaleTerm);
        vote.term = 2;
        QVERIFY(verdictOnVote(vote) == Verdict::AlreadyVoted);
        vote.term = 3; // the vote was one of term 2
        QVERIFY(verdictOnVote(vote) == Verdict::LogBehind);
        vote.candidateLog = vote.voterLog;
        QVERIFY(verdictOnVote(vote) == Verdict::Granted);
    }

    void anAppendNeedsTheEntryBeforeIt()
    {
        const Log log(Index{4}, Term{2}, 0); // entries 1 to 4 are in a snapshot
        const auto verdict = [&](std::uint32_t index, std::uint32_t term) {
            AppendEntries request;
            request.prevLogIndex = Index{index};
            request.prevLogTerm = Term{term};
            return verdictOnAppend(request, log);
        };
        QVERIFY(verdict(5, 2) == Verdict::NoSuchEntry);
        QVERIFY(verdict(4, 1) == Verdict::TermMismatch);
        QVERIFY(verdict(4, 2) == Verdict::Plain);
        QVERIFY(verdict(3, 1) == Verdict::Plain);
    }

    void timesAreCutAndDurationsAreRounded()
    {
        QCOMPARE(inSeconds(Instant{1'999'999}), "1.999");
        QCOMPARE(inSeconds(Duration{1'950'000}), "2.0");
        QCOMPARE(inSeconds(Instant{42}, 6), "0.000042");
        QCOMPARE(inMillis(Instant{12'399}), "12.3");
        QCOMPARE(inMillis(Duration{12'350}), "12.4");
        QCOMPARE(inMillis(Duration{-500}, 0), "-1");
        QCOMPARE(inMillis(Duration{-40}), "0.0");
        QCOMPARE(withoutZeros(inMillis(Duration{100'000}, 3)), "100");
        QCOMPARE(withoutZeros(inMillis(Duration{100'000}, 0)), "100");
        QCOMPARE(withoutZeros(inMillis(Duration{250}, 3)), "0.25");
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestRaftFacts)
#include "tst_raft_facts.moc"
