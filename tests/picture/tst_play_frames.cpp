#include "core/hash.h"
#include "model/story/run_story.h"
#include "picture/film.h"
#include "picture/stage_run.h"

#include <QTest>

using namespace flotilla;

namespace {

/// Returns a run with two elections and two commands. Some runs lose messages.
Timeline runWithSeed(std::uint64_t seed)
{
    RunSetup setup = StageRun::setupOf(3 + hashOf(seed, 1) % 5, 1);
    setup.seed = seed;
    setup.options.preVote = seed % 3 == 0;
    StageRun run(setup);
    const NodeId leader = run.leader();
    run.act(act::Net{false, {.loss = seed % 4 == 0 ? 0.15 : 0}});
    run.commit("Pay Maria 100 euros");
    run.act(act::Submit{Names::clientId(0), "put price 17", {}});
    run.run(static_cast<std::int64_t>(hashOf(seed, 2) % 40));
    run.act(act::Crash{leader});
    run.run(900);
    return run.timeline();
}

} // namespace

/// Play, as an animation has it frame by frame. The window moves by the same StepClock.
class TestPlayFrames : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aHeadlineSaysOnlyWhatThePictureHasShown()
    {
        int titles = 0;
        int readableTitles = 0;
        std::size_t framesInSteps = 0;
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            Film film;
            film.timeline = runWithSeed(seed);
            // The range begins and ends anywhere, also within a step.
            film.from = Instant{} + Duration::millis(static_cast<std::int64_t>(seed));
            film.to =
                film.timeline.frontier() - Duration::millis(static_cast<std::int64_t>(seed * 4));
            film.framesPerSecond = 10;
            for (const double pace : {0.0, 0.02}) {
                film.pace = pace;
                const std::vector<Film::Shot> shots = film.shots();
                QVERIFY(std::ssize(shots) < Film::kMostFrames);
                framesInSteps += pace == 0 ? shots.size() : 0;
                for (auto shot = shots.begin(); shot != shots.end();) {
                    const News &news = shot->news;
                    const std::uint64_t moment = shot->moment;
                    const auto begin = shot;
                    shot = std::find_if(shot, shots.end(), [&](const Film::Shot &later) {
                        return later.news.title != news.title || later.news.steps != news.steps;
                    });
                    if (!news.isStep)
                        continue;
                    if (!film.timeline.story()
                             .step(news.steps - 1)
                             .first()
                             .as<fact::FailedRetries>())
                        QCOMPARE(
                            QString::fromStdString(news.title),
                            QString::fromStdString(newsSoFar(news, film.timeline, moment).title));
                    const double seconds = static_cast<double>(shot - begin) / film.framesPerSecond;
                    titles += pace == 0 ? 1 : 0;
                    readableTitles +=
                        pace == 0 && seconds >= static_cast<double>(news.title.size()) / 17 ? 1 : 0;
                }
            }
        }
        qInfo("%d of %d titles can be read; %zu frames", readableTitles, titles, framesInSteps);
        QVERIFY(titles > 2000 && readableTitles * 10 >= titles * 9);
    }
};

QTEST_MAIN(TestPlayFrames)
#include "tst_play_frames.moc"
