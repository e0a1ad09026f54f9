#include "etcd/fake_member.h"
#include "formats/play.h"
#include "formats/scenario/parser.h"
#include "session/backend_list.h"
#include "session/toy_backend.h"
#include "session/watched.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>

using namespace flotilla;
using namespace flotilla::test;

#define SOON(condition)                                                                            \
    QTRY_VERIFY2_WITH_TIMEOUT(m_run->last.view && (condition),                                     \
                              qPrintable((m_run->refused + m_run->failed).join(u' ')), 60'000)

/// A session does the same on every back end. Each test runs on all of them.
class TestBackends : public QObject {
    Q_OBJECT

    using Clock = Capabilities::Clock;

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("engine");
        backendFactories().insert(QStringLiteral("toy"), &ToyBackend::make);
        for (const QString &engine :
             backendFactories().keys() + QStringList(QStringLiteral("simulated")))
            QTest::newRow(qPrintable(engine)) << engine;
    }

    void initTestCase()
    {
        QFile trace(m_folder.filePath(QStringLiteral("run.ndjson")));
        QVERIFY(trace.open(QIODevice::WriteOnly));
        trace.write(play("cluster S1 S2 S3\nrun until leader\nrun 2s").trace.c_str());
    }

    void init()
    {
        m_run.emplace();
        for (FakeMember &member : m_members)
            member.status = "'term':0,'vote':'0','commit':0,'raftState':'StateFollower'";
        // A watched cluster elects its leader when the session has seen it without one.
        connect(&m_run->session, &Session::opened, this, &TestBackends::electWatchedLeader);
        if (const auto possible = checkSource(sourceOf("run 1ms"));
            !possible && possible.error().fault == Fault::Environment)
            QSKIP(possible.error().message.c_str());
    }

    void cleanup() { m_run.reset(); }

    void showsItsServers()
    {
        m_run->session.open(sourceOf(""));
        SOON(m_run->last.view->servers.size() == 3);
        QCOMPARE(m_run->last.options.size(), std::size_t{3});
        QCOMPARE(m_run->last.branches->all.size(), std::size_t{1});
        QVERIFY(!m_run->last.timeline.isEmpty());
        QCOMPARE(m_run->last.playing, can().clock == Clock::Wall);
    }

    void stopsAtACondition()
    {
        const QSignalSpy reached(&m_run->session, &Session::reached);
        m_run->session.open(sourceOf(""));
        SOON(true);
        m_run->session.runTo(stopAt("leader"));
        if (can().clock == Clock::Finished) {
            QVERIFY(m_run->refused.join(u' ').contains(u"The trace ends here"));
            return;
        }
        SOON(reached.size() == 1 && !m_run->last.playing && m_run->last.view->leader());
        QCOMPARE(m_run->refused, QStringList());

        m_run->session.runTo(stopAt("leaders 3 within 300ms"));
        SOON(m_run->refused.size() == 1 && !m_run->last.playing);
        QVERIFY2(m_run->refused[0].contains(u"within"), qPrintable(m_run->refused[0]));
        QCOMPARE(reached.size(), 1);
    }

    void stopsAtAnElection()
    {
        m_run->session.open(sourceOf(""));
        SOON(true);
        if (can().clock == Clock::Finished || can().clock == Clock::Wall)
            QSKIP("It has no events to come");
        if (can().isRealTime()) { // real members may begin their first election while they start
            // One that has not heard of the leader could still become a candidate of its term.
            const auto shareLeadersTerm = [](const auto &state) {
                const ServerView *leader = leaderAmong(state.servers);
                return leader && std::ranges::all_of(state.servers, [&](const ServerView &server) {
                           return server.status.currentTerm == leader->status.currentTerm;
                       });
            };
            StopCondition settled{StopCondition::Kind::Condition};
            settled.isMet = shareLeadersTerm;
            m_run->session.runTo(settled);
            SOON(!m_run->last.playing && shareLeadersTerm(*m_run->last.view));
            m_run->session.act(act::Crash{m_run->last.view->leader()->id});
            SOON(!m_run->last.view->leader());
        }
        const Term before = highestTerm();
        m_run->session.runTo({StopCondition::Kind::Election});
        SOON(!m_run->last.playing && highestTerm() > before);
        QCOMPARE(m_run->refused, QStringList());
    }

    void doesWhatItSaysItTakes()
    {
        m_run->session.open(sourceOf(""));
        SOON(true);
        for (const Action &action : {Action(act::Crash{S3}), Action(act::Timeout{S1})}) {
            const qsizetype refusals = m_run->refused.size() + (can().takes(action) ? 0 : 1);
            m_run->session.act(action);
            SOON(m_run->last.view->server(S3)->up != can().takes(act::Crash{})
                 && m_run->refused.size() == refusals);
        }
    }

    void turnsThePagesOfALesson()
    {
        m_run->session.open(sourceOf(kLesson, 1));
        SOON(pages() > 0);
        if (can().clock != Clock::Finished) {
            QCOMPARE(pages(), std::size_t{1});
            QVERIFY(!m_run->last.playing);
            m_run->session.setSpeed(1);
            m_run->session.play();
        }
        SOON(pages() == 2 && m_run->last.lesson->isOver && !m_run->last.playing);
        QCOMPARE(m_run->last.lesson->trouble, QString());
        const LessonState::Page &second = m_run->last.lesson->pages[1];
        const ClusterView then = m_run->last.timeline.at(second.moment);
        QVERIFY(then.leader()
                && !m_run->last.timeline.at(m_run->last.lesson->pages[0].moment).leader());
        QCOMPARE(second.looks, QStringList(QString::fromStdString(then.leader()->name)));
    }

    /// The second click on "Skip ahead" can arrive after the page that it was meant for.
    void skipsNoPageThatNobodyHasRead()
    {
        m_run->session.open(sourceOf(kLesson, 1));
        SOON(pages() > 0);
        const std::size_t told = pages();
        m_run->session.skipToNextPage();
        m_run->session.setSpeed(0.5);
        SOON(m_run->last.speed == 0.5 || can().isRealTime());
        QVERIFY(!m_run->last.playing && pages() == told);
    }

    void opensALessonAtALaterPage()
    {
        m_run->session.open(sourceOf(kLesson, 2));
        SOON(pages() == 2 && !m_run->last.playing);
    }

    void waitsForATaskAndSolvesIt()
    {
        m_run->session.open(sourceOf("say \"One\"\ntry \"Crash S2\" until S2 up=off\n"
                                     "answer crash S2\nsay \"Two\"",
                                     1));
        SOON(pages() > 0);
        if (!can().takes(act::Crash{}))
            QSKIP("It takes no actions");
        QCOMPARE(m_run->last.lesson->waits, LessonState::Waits::Task);
        m_run->session.solveTask();
        SOON(pages() == 2 && !m_run->last.view->server(S2)->up);
        QVERIFY(m_run->last.lesson->pages[0].isDone);
    }

    void playsAScriptForTheCommandLine()
    {
        RunSource source = sourceOf("run until leader within 60s\nexpect leaders 3");
        source.isInteractive = false;
        electWatchedLeader();
        QVERIFY(m_run->session.start(source));
        const ScriptResult result = m_run->session.finishScript();
        QCOMPARE(result.ending, Ending::Failed);
        QVERIFY2(result.done.error().message.find(":4: expect leaders 3: got 1")
                     != std::string::npos,
                 result.done.error().message.c_str());
    }

    void returnsToARunThatWasKept()
    {
        RunSource first = sourceOf(kLesson, 2);
        first.token = std::make_shared<int>();
        m_run->session.open(first);
        SOON(pages() == 2 && !m_run->last.playing);
        const Term term = highestTerm();
        m_run->session.open(plainRun(clusterOf(1)));
        SOON(m_run->last.view->servers.size() == 1 && pages() == 0);
        first.run = KeptRun{};
        m_run->session.open(first);
        SOON(m_run->last.view->servers.size() == 3);
        QCOMPARE(pages(), std::size_t{2});
        QCOMPARE(highestTerm(), term);
    }

private:
    static constexpr const char *kLesson =
        "say \"One\"\nrun until leader within 60s\nsay \"Two\"\nlook leader";

    [[nodiscard]] RunSource sourceOf(const QByteArray &lines, std::size_t firstPage = 0) const
    {
        QFETCH_GLOBAL(const QString, engine);
        const bool isSimulation = engine == u"simulated";
        const QByteArray text = "engine " + (isSimulation ? "builtin" : engine.toLatin1())
                                + (engine == kFileEngine ? " \"run.ndjson\"" : "")
                                + "\ncluster S1 S2 S3 heartbeat=40 electionTimeout=400..800\n"
                                + lines;
        RunSource source =
            RunSource::of(*parseScript(m_folder.filePath(QStringLiteral("t")), text), firstPage);
        source.options.simulated = isSimulation;
        QStringList endpoints;
        for (const FakeMember &member : m_members)
            endpoints << QStringLiteral("127.0.0.1:%1").arg(member.serverPort());
        source.settings[QStringLiteral("endpoints")] = endpoints.join(u',');
        return source;
    }

    void electWatchedLeader()
    {
        m_members[0].status = "'term':2,'vote':'1','commit':0,'raftState':'StateLeader'";
    }

    [[nodiscard]] StopCondition stopAt(const char *words) const
    {
        return *StopCondition::parse(QLatin1StringView(words), m_run->last.timeline.names());
    }
    [[nodiscard]] const Capabilities &can() const { return m_run->last.can; }
    [[nodiscard]] std::size_t pages() const
    {
        return m_run->last.lesson ? m_run->last.lesson->pages.size() : 0;
    }
    [[nodiscard]] Term highestTerm() const
    {
        Term highest;
        for (const ServerView &server : m_run->last.view->servers)
            highest = std::max(highest, server.status.currentTerm);
        return highest;
    }

    QTemporaryDir m_folder;
    std::array<FakeMember, 3> m_members{FakeMember(1), FakeMember(2), FakeMember(3)};
    std::optional<Watched> m_run;
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestBackends)
#include "tst_backends.moc"
