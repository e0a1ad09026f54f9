#include "model/story/run_story.h"
#include "picture/film.h"
#include "picture/stage/stage_layout.h"
#include "picture/stage_run.h"
#include "sim/pure_engine.h"
#include "sim/run.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace flotilla;

/// An animation that is made step by step.
class TestFilmSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCommitIsShownBeforeACrashOfTheSameInstant()
    {
        const NodeId leader = Names::serverId(0);
        PureEngine engine(test::clusterOf(3));
        engine.keepTimeline();
        QVERIFY(engine.start().ok());
        QVERIFY(engine.act(act::Timeout{leader}).ok());
        while (engine.server(leader).status.commitIndex == Index{})
            QVERIFY(engine.step(Instant::never()).ok());
        QVERIFY(engine.act(act::Crash{leader}).ok());
        Film film;
        film.timeline = engine.timeline();
        film.to = film.timeline.frontier();
        film.pace = 0;

        const std::vector<Film::Shot> shots = film.shots();
        for (std::size_t number = 0; number < film.timeline.story().stepCount(); ++number) {
            const News news = newsOf(film.timeline.story().step(number), film.timeline);
            const auto frames =
                static_cast<double>(std::ranges::count(shots, news, &Film::Shot::news));
            const auto letters = static_cast<double>(news.title.size() + news.detail.size());
            QVERIFY2(frames / film.framesPerSecond >= letters / 17, news.title.c_str());
        }
        const auto commit = std::ranges::find_if(shots, [](const Film::Shot &shot) {
            return shot.news.title == "The no-op is committed.";
        });
        QVERIFY(commit != shots.end());
        const ClusterView view = film.timeline.at(commit->moment);
        QVERIFY(view.server(leader)->leads());
        QCOMPARE(argumentOfState(view, &film.timeline).groups.size(), std::size_t{1});
    }

    void timeStandsAtABookmarkAndNobodyIsAddressed()
    {
        const NodeId leader = Names::serverId(0);
        PureEngine engine(test::clusterOf(3));
        engine.keepTimeline();
        QVERIFY(engine.start().ok());
        QVERIFY(engine.act(act::Timeout{leader}).ok());
        QVERIFY(engine.run(Instant{200'000}).ok());
        Match sent;
        sent.from = {leader};
        for (const Action &action : std::initializer_list<Action>{
                 act::Heartbeat{leader}, act::Reseed{7}, act::Net{false, {.loss = 0.01}},
                 act::Propose{leader, "Pay Maria"}, act::Crash{leader}, act::Drop{sent}})
            QVERIFY(engine.act(action, Author::User).ok());
        Film film;
        const QString caption = QStringLiteral("The leader dies before any follower has the write");
        film.bookmarks = {{{engine.timeline().end() - 1, engine.now()}, caption}};
        QVERIFY(engine.run(Instant{300'000}).ok());
        film.timeline = engine.timeline();
        film.to = film.timeline.frontier();
        film.isStage = true;
        for (const double pace : {0.0, 0.02, 1.0}) {
            film.pace = pace;
            const std::vector<Film::Shot> shots = film.shots();
            QCOMPARE(film.frames(), std::ssize(shots));
            QVERIFY(std::ranges::is_sorted(shots, {}, &Film::Shot::at));
            const auto frames = std::ranges::count(shots, caption, &Film::Shot::bookmark);
            QVERIFY(frames * 17 >= caption.size() * film.framesPerSecond);
            for (const Film::Shot &shot : shots) {
                QVERIFY(shot.bookmark.isEmpty() || shot.at == Instant{200'000});
                QVERIFY2(!shot.news.title.starts_with("You"), shot.news.title.c_str());
            }
        }
    }

    void textGrowsOnlyWhileItHidesNoCommand()
    {
        const NodeId leader = Names::serverId(0);
        PureEngine engine(test::clusterOf(3));
        engine.keepTimeline();
        QVERIFY(engine.start().ok());
        QVERIFY(engine.act(act::Timeout{leader}).ok());
        QVERIFY(engine.run(Instant{100'000}).ok());
        const auto scaleAfter = [&](std::initializer_list<const char *> commands) {
            for (const char *command : commands)
                if (!engine.act(act::Propose{leader, command}).ok())
                    return 0.0;
            Film film;
            film.timeline = engine.timeline();
            film.to = film.timeline.frontier();
            film.isStage = true;
            film.theme = Theme::light();
            film.size = {960, 640};
            return film.stageTheme().scale;
        };
        QCOMPARE(scaleAfter({"put x 1"}), 1.5);
        QCOMPARE(scaleAfter({"put price 19.99", "pay Alice 100 euros", "put y 2",
                             "pay Alice 900 euros", "put z 3"}),
                 1.0);
    }

    void theLegendStaysWhenADiskTurnsSlow()
    {
        StageRun run;
        Film film;
        film.from = run.timeline().frontier();
        run.run(100);
        run.act(act::Disk{{}, {.delay = std::pair(Duration::millis(5), Duration::millis(9))}});
        run.run(100);
        film.timeline = run.timeline();
        film.to = film.timeline.frontier();
        film.isStage = true;
        film.theme = Theme::light();
        film.size = {960, 640};
        film.pace = 1;
        const QTemporaryDir folder;
        QVERIFY(writeFilm(film, folder.path(), {}).ok());

        const Theme theme = film.stageTheme();
        const QRect legend = stageLayoutOf(run.view(), {{}, QSizeF(film.size)}, theme,
                                           {.wishes = {}, .isPresented = theme.scale > 1})
                                 .table.legend.toRect();
        const QFileInfoList frames = QDir(folder.path()).entryInfoList(QDir::Files);
        QVERIFY(frames.size() > 2 && !legend.isEmpty());
        QCOMPARE(QImage(frames.first().filePath()).copy(legend),
                 QImage(frames.last().filePath()).copy(legend));
    }
};

QTEST_MAIN(TestFilmSteps)
#include "tst_film_steps.moc"
