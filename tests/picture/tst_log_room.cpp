#include "explain/headline.h"
#include "explain/telling/news.h"
#include "picture/stage/stage_layout.h"
#include "picture/stage_run.h"

#include <QTest>

#include <random>

using namespace flotilla;

/// The logs spend their room on what matters, and the outline of a commit ends with its subject.
class TestLogRoom : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void commandsComeBeforeOldNoops()
    {
        for (const char *prefix : {"ab", "put x "}) {
            StageRun run;
            for (int i = 1; i <= 5; ++i) {
                run.commit(prefix + std::to_string(i));
                if (i > 1)
                    changeLeader(run);
            }
            const ClusterView view = run.view();
            const LogColumns columns(tableOf(view), view);
            const Log &log = view.leader()->log;
            QCOMPARE(log.lastIndex(), Index{10});
            for (Index at{1}; log.has(at); at = at.next())
                QVERIFY(!log.at(at).command || columns.find(at)->kind == LogColumn::Kind::Wide);
            QCOMPARE(columns.leavesRoomForValues(), prefix[0] == 'p');
        }
    }

    static void shortCommandsDoNotDisplaceTheNewestMessage_data()
    {
        QTest::addColumn<bool>("hasNewLeader");
        QTest::addColumn<int>("leastWidth");
        QTest::newRow("the newest entry") << false << 260;
        QTest::newRow("before a no-op") << true << 440;
    }
    static void shortCommandsDoNotDisplaceTheNewestMessage()
    {
        QFETCH(bool, hasNewLeader);
        QFETCH(int, leastWidth);
        for (std::uint32_t older = 1; older <= 16; ++older) {
            StageRun run;
            for (std::uint32_t i = 0; i < older; ++i)
                run.commit("put x 1");
            run.commit("Good morning, dear class");
            if (hasNewLeader)
                changeLeader(run);
            const ClusterView view = run.view();
            for (int width = leastWidth; width < 800; width += 5)
                for (const qreal height : {200., 450.}) {
                    const QRectF rect(0, 0, width, height);
                    const LogColumns columns(logTableOf(5, rect, 13, 20), view);
                    QVERIFY2(columns.find(Index{older + 2})->kind == LogColumn::Kind::Wide,
                             qPrintable(QStringLiteral("%1 older, %2 px").arg(older).arg(width)));
                }
        }
    }

    static void aNamedEntryIsShownHoweverOldItIs()
    {
        StageRun run;
        for (int i = 0; i < 40; ++i) {
            run.commit("message number " + std::to_string(i));
            const ClusterView view = run.view();
            const std::vector named{Index{2}};
            const LogColumns columns(tableOf(view), view, {}, named);
            QCOMPARE(columns.find(Index{2})->kind, LogColumn::Kind::Wide);
            QCOMPARE(columns.find(view.leader()->log.lastIndex())->kind, LogColumn::Kind::Wide);
        }
    }

    /// Also: the columns have each index once, fit the table, and hold still while no entry changes.
    static void randomLogsFitEveryWidth()
    {
        for (unsigned seed = 1; seed <= 10; ++seed) {
            std::mt19937 chance(seed);
            StageRun run;
            for (int move = 0; move < 30; ++move) {
                if (chance() % 4 == 0)
                    changeLeader(run);
                else
                    run.commit(std::string(1 + chance() % 50, 'a'));
                const ClusterView view = run.view();
                run.run(30);
                const auto width = static_cast<qreal>(220 + chance() % 600);
                const LogTable table =
                    logTableOf(5, {0, 0, width, chance() % 2 ? 200. : 450.}, 13, 20);
                const Index end = lastIndexOfTable(view);
                const std::vector named{
                    Index{1 + static_cast<std::uint32_t>(chance() % end.value)}};
                const LogColumns columns(table, view, {}, named);
                Index next{1};
                for (const LogColumn &column : columns.all()) {
                    QVERIFY(column.first == next && column.last >= column.first);
                    next = column.last.next();
                }
                QVERIFY(columns.shows(end) && columns.shows(end.next()));
                QVERIFY(columns.all().back().left + columns.all().back().width <= width + 1);
                QCOMPARE(LogColumns(table, run.view(), {}, named).xAfterIndex(end.previous()),
                         columns.xAfterIndex(end.previous()));
            }
        }
    }

    static void anExistingSentenceGetsItsRoomBeforeADeletedOne()
    {
        StageRun run;
        run.commit("Order 41: two pizzas for table nine");
        const NodeId old = run.leader();
        run.act(act::Isolate{old});
        run.act(act::Propose{old, "Order 42: one large salad for the table at the window"});
        run.run(1000);
        run.act(act::Heal{});
        Headline headline;
        while (headline.losses.empty()) {
            run.run(1);
            const Timeline timeline = run.timeline();
            headline = headlineOf(run.view(), {}, {}, &timeline);
        }
        const ClusterView view = run.view();
        const LogColumns columns(tableOf(view), view, {}, {}, {{}, headline.losses});
        QVERIFY(columns.find(Index{2})->width > 1.5 * columns.find(Index{3})->width);
        QCOMPARE(columns.find(Index{3})->kind, LogColumn::Kind::Wide);
    }

    static void noOutlineSaysCommittedOfALaterEntry()
    {
        const int runs = std::max(10, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
        int outlines = 0;
        for (int seed = 1; seed <= runs; ++seed) {
            std::mt19937 chance(static_cast<unsigned>(seed));
            StageRun run(3 + chance() % 3, 2);
            for (int i = 0; i < 8; ++i) {
                run.act(act::Submit{Names::clientId(seed % 2 == 0 ? chance() % 2 : 0),
                                    "message " + std::to_string(i),
                                    {}});
                run.run(static_cast<std::int64_t>(chance() % 3 * (chance() % 20)));
            }
            run.run(1000);
            const Timeline timeline = run.timeline();
            for (std::uint64_t moment = 1; moment < timeline.end(); ++moment) {
                const ClusterView view = timeline.at(moment);
                const Headline state = headlineOf(view, {}, {}, &timeline);
                if (state.argument.groups.empty()
                    || !state.argument.groups.front().label.ends_with(": committed"))
                    continue;
                ++outlines;
                const Log &log = view.leader()->log;
                QVERIFY2(log.lastIndex() == view.leader()->status.commitIndex,
                         qPrintable(QStringLiteral("seed %1, moment %2").arg(seed).arg(moment)));
                const std::string title = newsAt(timeline, moment, view.now).title;
                QVERIFY2(title.find(" sends ") == std::string::npos, title.c_str());
            }
        }
        QVERIFY(outlines > runs);
    }

private:
    /// Returns the table of a window at 1366x768.
    static LogTable tableOf(const ClusterView &view)
    {
        return stageLayoutOf(view, {0, 0, 1000, 597}, Theme::light(),
                             {.wishes = {}, .hasFooter = true})
            .table;
    }

    static void changeLeader(StageRun &run)
    {
        run.act(act::Crash{run.leader()});
        run.run(1000);
        run.act(act::Restart{});
        run.run(300);
    }
};

QTEST_MAIN(TestLogRoom)
#include "tst_log_room.moc"
