#include "servers/random_run.h"
#include "session/watched.h"
#include "sim/watched_engine.h"

#include <QTemporaryDir>
#include <QTest>

#include <optional>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// What an engine has done and come to.
struct Stand {
    Recording recording;
    RunPlace place;
    std::uint64_t hash = 0;
    Timeline timeline;
};

Stand standOf(Watched &watched)
{
    Stand stand;
    watched.inspect([&](const Engine &engine) {
        stand = {engine.recording(), engine.place(), engine.runHash(), engine.timeline()};
    });
    return stand;
}

/// What a pure engine that does the same from the start on comes to.
Stand pureStand(const RunSetup &setup, const Recording &recording, const RunPlace &place)
{
    PureEngine engine(setup);
    engine.keepTimeline();
    mustWork(engine.start());
    mustWork(replayTo(engine, recording, place));
    return {engine.recording(), engine.place(), engine.runHash(), engine.timeline()};
}

/// Runs on, and lets S1 lead, crash and come up again on the way.
void livesAWhile(Watched &watched)
{
    watched.session.act(act::Timeout{S1});
    for (int i = 0; i < 40; ++i)
        watched.session.step();
    watched.session.act(act::Submit{Names::clientId(0), "x=1", std::nullopt});
    for (int i = 0; i < 60; ++i)
        watched.session.step();
    watched.session.act(act::Crash{S1});
    for (int i = 0; i < 120; ++i)
        watched.session.step();
}

void isLikeThePureEngine(Watched &watched, const RunSetup &setup)
{
    const Stand real = standOf(watched);
    const Stand pure = pureStand(setup, real.recording, real.place);
    QCOMPARE(real.hash, pure.hash);
    QVERIFY(momentsOf(real.timeline) == momentsOf(pure.timeline));
    mustBeSame(real.timeline.at(real.timeline.end() - 1), pure.timeline.at(pure.timeline.end() - 1),
               real.timeline.end() - 1);
    watched.inspect([](const Engine &engine) {
        const auto *cluster = dynamic_cast<const Cluster *>(&engine);
        QVERIFY(isSimulated() ? !cluster : cluster && cluster->determinism().equal);
    });
}

} // namespace

/// "Act in the past and a branch begins … the old future is kept."
class TestSessionBranches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_complaints.emplace(); }
    void cleanup()
    {
        const QStringList complaints = Complaints::lines();
        m_complaints.reset();
        QCOMPARE(complaints, QStringList());
    }

    /// "Undo of the last act (back to the instant before it)."
    void undoGoesOnAsIfTheActHadNotBeen()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Stand before = standOf(watched);
        QCOMPARE(before.recording.size(), std::size_t(3));
        watched.session.undo();
        const Stand undone = standOf(watched);
        QCOMPARE(undone.recording.size(), std::size_t(2));
        QCOMPARE(undone.place,
                 (RunPlace{2, before.recording[2].at, before.recording[2].turnsFirst}));
        QCOMPARE(watched.last.lastAct, QStringLiteral("submit C1 \"x=1\""));
        for (int i = 0; i < 80; ++i)
            watched.session.step();
        isLikeThePureEngine(watched, m_setup);
        watched.session.undo();
        watched.session.undo();
        QCOMPARE(standOf(watched).place, RunPlace());
        QCOMPARE(watched.last.lastAct, QString());
        watched.session.undo(); // there is nothing left
        QCOMPARE(watched.last.branches->all.size(), std::size_t(1));
        for (int i = 0; i < 4; ++i) // once too often
            watched.session.redo();
        QCOMPARE(standOf(watched).hash, before.hash);
        QCOMPARE(standOf(watched).place, before.place);
        QCOMPARE(watched.refused, QStringList());
    }

    /// The branch would be named after an action that it no longer has.
    void undoRemovesTheBranchThatTheActionStarted()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Stand original = standOf(watched);
        watched.session.branchAt({30, original.timeline.moment(30).at}, act::Isolate{S2});
        watched.session.act(act::Crash{S3});
        const Stand branched = standOf(watched);
        watched.session.undo();
        QCOMPARE(watched.last.branches->all.size(), std::size_t(2));
        watched.session.undo();
        QCOMPARE(watched.last.branches->all.size(), std::size_t(1));
        QCOMPARE(standOf(watched).hash, original.hash);
        watched.session.redo();
        watched.session.redo();
        QCOMPARE(standOf(watched).hash, branched.hash);
        QCOMPARE(watched.last.branches->all.size(), std::size_t(2));

        const int id = watched.last.branches->current;
        watched.session.nameBranch(id, QStringLiteral("mine"));
        watched.session.undo();
        watched.session.undo(); // a branch with a name stays
        QCOMPARE(watched.last.branches->current, id);
        QVERIFY(watched.last.branches->find(id)->isUndo);
        watched.session.goToBranch(1);
        QCOMPARE(watched.last.undoneAct, QString());
        QCOMPARE(watched.refused, QStringList());
    }

    void actingInThePastBeginsABranchAndKeepsTheOldFuture()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Stand old = standOf(watched);
        for (std::uint64_t moment = 3; moment < old.timeline.end(); moment += 37) {
            const std::uint64_t end = standOf(watched).timeline.end();
            if (moment >= end)
                break;
            const Moment there = standOf(watched).timeline.moment(moment);
            watched.session.branchAt({moment, there.at}, act::Isolate{S2});
            QCOMPARE(watched.refused, QStringList());
            QVERIFY(!watched.last.playing);
            QCOMPARE(watched.last.view->now, there.at);
            QCOMPARE(watched.last.timeline.end(),
                     there.marks.touches(Mark::Loss) ? moment + 1 : moment + 2);
            for (int i = 0; i < 50; ++i)
                watched.session.step();
            isLikeThePureEngine(watched, m_setup);
            watched.session.goToBranch(1);
            QCOMPARE(watched.last.branches->current, 1);
            QCOMPARE(standOf(watched).hash, old.hash);
            QCOMPARE(standOf(watched).place, old.place);
            QVERIFY(momentsOf(standOf(watched).timeline) == momentsOf(old.timeline));
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY(watched.last.branches->all.size() > 4);
        for (int i = 0; i < 50; ++i)
            watched.session.step(); // to its own end
        isLikeThePureEngine(watched, m_setup);
    }

    /// Between two moments nothing happens; a branch may begin there all the same.
    void aBranchBeginsAtTheVeryInstant()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Timeline timeline = standOf(watched).timeline;
        std::uint64_t moment = timeline.end() / 2;
        while (timeline.moment(moment + 1).at - timeline.moment(moment).at < Duration{2})
            ++moment;
        const Instant between = timeline.moment(moment).at + Duration{1};
        watched.session.branchAt({moment, between}, act::Isolate{S3});
        QCOMPARE(watched.last.view->now, between);
        QCOMPARE(watched.last.timeline.end(), moment + 2);
        isLikeThePureEngine(watched, m_setup);
    }

    /// Such a point comes from another branch. The history must get no action that the run lacks.
    void aBranchBeginsWithinTheTimeOfItsMoment()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Instant late = standOf(watched).place.at;
        watched.session.branchAt({0, {}}, act::Crash{S1});
        watched.session.act(act::Crash{S2});
        watched.session.branchAt({1, late}, act::Crash{S3});
        QCOMPARE(standOf(watched).place, (RunPlace{2, {}, 0}));
        isLikeThePureEngine(watched, m_setup);
        watched.session.branchAt({0, {}}, act::Crash{S2});
        QCOMPARE(standOf(watched).place, (RunPlace{1, {}, 0}));

        watched.session.goToBranch(1);
        const Timeline first = standOf(watched).timeline;
        watched.session.branchAt({first.end() - 1, {}}, act::Crash{S2});
        QCOMPARE(standOf(watched).place.at, first.moment(first.end() - 1).at);
        isLikeThePureEngine(watched, m_setup);
        QCOMPARE(watched.refused, QStringList());
    }

    void tellsItsFeedAnew()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        std::vector<FeedLine> told;
        QObject::connect(&watched.session, &Session::branched,
                         [&](const Snapshot &snapshot) { told = snapshot.feed; });
        const std::uint64_t seq = standOf(watched).timeline.moment(60).seq;
        watched.session.branchAt({60, standOf(watched).timeline.moment(60).at}, act::Isolate{S2});
        QVERIFY(told.size() > 5);
        QCOMPARE(told.front().at, Instant());
        QVERIFY(std::is_sorted(told.begin(), told.end(),
                               [](const auto &a, const auto &b) { return a.seq < b.seq; }));
        QVERIFY(told.back().seq > seq && told.back().kind != FeedKind::Vote);
        const std::size_t lines = told.size();
        watched.session.goToBranch(1);
        QVERIFY(told.size() > lines); // its own future is told again
    }

    void whatIsRefusedChangesNothing()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const Stand old = standOf(watched);
        watched.session.branchAt({10, old.timeline.moment(10).at}, act::Restart{{S2}});
        QCOMPARE(watched.refused.size(), qsizetype(1)); // it is up
        QCOMPARE(standOf(watched).place, old.place);
        QCOMPARE(watched.last.branches->all.size(), std::size_t(1));
    }

    void branchesAreNamedAndDeleted()
    {
        Watched watched;
        watched.session.open(plainRun(m_setup));
        livesAWhile(watched);
        const auto branchAt = [&](std::uint64_t moment) {
            watched.session.branchAt({moment, standOf(watched).timeline.moment(moment).at},
                                      act::Isolate{S2});
        };
        branchAt(30);
        branchAt(20); // of the second one
        watched.session.nameBranch(3, QStringLiteral(" without  S2 "));
        QTRY_COMPARE(watched.last.branches->find(3)->name, QStringLiteral("without S2"));
        QCOMPARE(watched.last.branches->find(3)->parent, 2);
        watched.session.removeBranch(2); // the one that is lived came from it
        QCOMPARE(watched.refused.size(), qsizetype(1));
        watched.session.goToBranch(1);
        watched.session.removeBranch(2);
        QTRY_COMPARE(watched.last.branches->all.size(), std::size_t(1));
        watched.session.goToBranch(3); // is gone
        QCOMPARE(watched.last.branches->current, 1);
        QCOMPARE(watched.refused.size(), qsizetype(1));
    }

    /// A timeline marks these times.
    void tellsWhereOthersPart()
    {
        const auto branch = [](int id, int parent, std::int64_t parting) {
            BranchFacts facts;
            facts.id = id;
            facts.parent = parent;
            facts.parting = Instant{parting};
            return facts;
        };
        const Branches branches{1,
                                {branch(1, 0, 0), branch(2, 1, 200), branch(3, 2, 180),
                                 branch(4, 1, 100), branch(5, 2, 300)}};
        QCOMPARE(branches.sharedUntil(1, 2), Instant{200});
        QCOMPARE(branches.sharedUntil(2, 5), Instant{300});
        QCOMPARE(branches.sharedUntil(1, 5), Instant{200});
        // The third left the second before that left the first.
        QCOMPARE(branches.sharedUntil(1, 3), Instant{180});
        QCOMPARE(branches.sharedUntil(3, 4), Instant{100});
    }

    void refusesMoreBranchesThanItKeeps()
    {
        Watched watched;
        RunSource small = plainRun(clusterOf(1));
        small.options.stores = false;
        watched.session.open(small);
        for (std::size_t i = 1; i < Branches::kMost; ++i)
            watched.session.branchAt({0, {}}, act::Crash{S1});
        QCOMPARE(watched.refused, QStringList());
        watched.session.branchAt({0, {}}, act::Crash{S1});
        QCOMPARE(watched.refused.size(), qsizetype(1));
        QVERIFY(watched.refused.front().contains(QStringLiteral("64")));
        QCOMPARE(watched.last.branches->all.size(), Branches::kMost);
    }

private:
    const RunSetup m_setup = setupOf(3, 5);
    std::optional<Complaints> m_complaints;
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestSessionBranches)
#include "tst_session_branches.moc"
