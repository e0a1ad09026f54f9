#include "explain/telling/step_clock.h"
#include "formats/scenario/parser.h"
#include "model/story/run_story.h"
#include "session/backend/engine_backend.h"
#include "session/player/driver.h"
#include "session/watched.h"

#include <QTest>

#include <algorithm>
#include <functional>
#include <numeric>
#include <set>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// The window's first cluster.
Script firstScript(int servers, const QByteArray &lines = {}, int seed = 12)
{
    const auto script =
        parseScript(QStringLiteral("first"), "cluster " + QByteArray::number(servers) + " seed="
                                                 + QByteArray::number(seed) + "\n" + lines);
    mustWork(script);
    return *script;
}

Timeline played(const Script &script)
{
    PureEngine engine(script.setup);
    engine.keepTimeline();
    mustWork(engine.start());
    mustWork(playScript(script, engine).done);
    return engine.timeline();
}

Timeline firstStory(int servers, int seed)
{
    return played(firstScript(
        servers,
        "client C1 retry=all\nrun until committed 1\ncall C1 put x 1\nrun until applied 2\n"
        "crash leader\nrun until committed 3\ncall C1 put x 2\nrun until applied 4\n"
        "restart all\nrun until applied 4\n",
        seed));
}

/// A text of the headline, and how long it has stood.
struct Shown {
    News news;
    double seconds = 0;
    double mostSpeedChange = 1; ///< within the movement under it
};

/// Returns what a reader sees of a run that is played in steps, frame by frame.
std::vector<Shown> watch(const Timeline &timeline, Instant from = {})
{
    constexpr double kFrame = 0.016;
    std::uint64_t moment = timeline.lastUpTo(from - Duration{1});
    StepClock clock;
    clock.jumpTo(timeline, placeAfter(timeline, moment, from));
    std::vector<Shown> texts{{clock.news(timeline)}};
    while (from < timeline.frontier() || clock.steps() < timeline.story().stepCount()
           || clock.readingLeft() > 0) {
        clock.aimWithin(timeline, moment, from, timeline.frontier(), Gait::Play, 1);
        std::vector<double> ways;
        for (; ways.empty() || !clock.hasArrived(); from = clock.now()) {
            texts.back().seconds += kFrame - clock.pass(kFrame);
            ways.push_back(static_cast<double>((clock.now() - from).micros));
        }
        if (ways.size() > 1) { // the last frame is a part of one, and a microsecond is rounding
            const auto [least, most] = std::minmax_element(ways.begin(), ways.end() - 1);
            texts.back().mostSpeedChange = *most / (*least + 1);
        }
        moment = clock.momentIn(timeline, moment);
        if (const News news = clock.news(timeline); news != texts.back().news)
            texts.push_back({news});
    }
    return texts;
}

double secondsOf(const std::vector<Shown> &texts)
{
    return std::transform_reduce(texts.begin(), texts.end(), 0.0, std::plus(),
                                 std::mem_fn(&Shown::seconds));
}

/// Returns the captions of all steps, as `--story` has them.
QStringList captionsOf(const Timeline &timeline)
{
    QStringList all;
    for (std::size_t number = 0; number < timeline.story().stepCount(); ++number) {
        const News news = newsOf(timeline.story().step(number), timeline);
        all << QString::fromStdString(news.title + ' ' + news.detail);
    }
    return all;
}

/// Plays a live run at the fastest pace of steps, and collects each text that its snapshots have.
class LiveReader {
public:
    explicit LiveReader(const Script &script)
    {
        watched.session.setFollowing(true);
        watched.session.setSpeed(0.9);
        QObject::connect(&watched.session, &Session::snapshotTaken, [this](const Snapshot &now) {
            const QString text = QString::fromStdString(now.news.title + ' ' + now.news.detail);
            if (now.news.isStep && std::exchange(m_last, now.news) != now.news)
                captions << text;
        });
        RunSource source = plainRun(script.setup);
        std::get<NewRun>(source.run).script = script;
        watched.session.open(source);
    }

    Watched watched;
    QStringList captions;

private:
    News m_last;
};

/// Presses Step twice, which finishes the step at once. Returns its title.
std::string press(Watched &watched)
{
    watched.session.playStoryStep();
    watched.session.playStoryStep();
    watched.session.shown();
    return watched.last.news.title;
}

} // namespace

/// The first thing that a newcomer does: an election, x=1, a crash of the leader, x=2, a restart.
class TestFirstStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hasAsManyStepsWithFewServersAsWithMany()
    {
        for (const int servers : {3, 5, 15}) {
            std::vector<int> counts;
            for (int seed = 1; seed <= 21; ++seed)
                firstStory(servers, seed)
                    .story()
                    .forEachStep([&count = counts.emplace_back()](const StoryStep &) { ++count; });
            std::ranges::sort(counts);
            qInfo("%d servers: %d to %d steps, median %d", servers, counts.front(), counts.back(),
                  counts[10]);
            QVERIFY(counts[10] >= 20 && counts[10] <= 32);
        }
    }

    void aFewPressesCommitACommand()
    {
        for (const int servers : {5, 15}) {
            Watched watched;
            watched.session.open(plainRun(firstScript(servers).setup));
            watched.session.act(act::AddClient{"C1", S1, false, ClientOptions{}});
            std::set<std::string> titles;
            while (!titles.contains("x=1 is committed.")) {
                const std::string title = press(watched);
                QVERIFY2(titles.insert(title).second && !title.empty() && !watched.last.playing,
                         title.c_str());
                const Snapshot &now = watched.last;
                QCOMPARE(now.news, newsAt(now.timeline, now.moment(), now.view->now));
                if (title == "The no-op is committed.")
                    watched.session.act(act::Submit{C1, "put x 1", {}});
            }
            qInfo("%d servers: %d presses", servers, static_cast<int>(titles.size()));
            QVERIFY(titles.size() >= 8 && titles.size() <= (servers == 5 ? 12U : 16U));
        }
    }

    void anIdleStepIsOneRoundOfHeartbeats()
    {
        Watched watched;
        watched.session.open(plainRun(firstScript(3).setup));
        for (int i = 0; i < 8; ++i)
            press(watched);
        const Instant before = watched.now();
        QCOMPARE(press(watched), std::string());
        QCOMPARE(watched.now() - before, RaftOptions().heartbeat);
    }

    void playsEvenlyAndCanBeRead()
    {
        const Timeline timeline = firstStory(5, 12);
        const std::vector<Shown> texts = watch(timeline);
        qInfo("%.1f s", secondsOf(texts));
        QCOMPARE(texts.size(), timeline.story().stepCount() + 1);
        for (const Shown &text : texts) {
            const std::string words = text.news.title + text.news.detail;
            QVERIFY2(text.seconds >= static_cast<double>(words.size()) / 17, words.c_str());
            QVERIFY2(text.mostSpeedChange <= 1.1, words.c_str());
        }
    }

    void chineseHasItsOwnRate()
    {
        const std::string twenty = QString(20, u'票').toStdString();
        QVERIFY(readingSeconds(twenty, {}) > 20.0 / 9);
        QVERIFY(readingSeconds(twenty, {}) < readingSeconds(std::string(60, 'a'), {}));
    }

    /// Several steps share one instant, and three of them one action.
    void playShowsEveryStepOnceWithItsWholeText()
    {
        const Script script = firstScript(
            5,
            "run until committed 1\ncrash leader\nnet manual\ntimeout S1\ndeliver all\nnet auto\n"
            "propose S1 \"a\"\nrun until committed 3\npause S1\n");
        const QStringList expected = captionsOf(played(script));
        LiveReader reader(script);
        reader.watched.session.play();
        QTRY_VERIFY_WITH_TIMEOUT(reader.captions.size() >= expected.size(), 60'000);
        QCOMPARE(reader.captions.first(expected.size()), expected);

        QStringList replayed;
        for (const Shown &text : watch(played(script)))
            if (text.news.isStep)
                replayed << QString::fromStdString(text.news.title + ' ' + text.news.detail);
        QCOMPARE(replayed, expected);

        LiveReader stepper(script);
        for (qsizetype step = 0; step < expected.size(); ++step)
            press(stepper.watched);
        QCOMPARE(stepper.captions, expected);
    }

    /// Without its last line, the script ends with an error.
    void playShowsTheRuleBreachBeforeItPausesAtTheViolation()
    {
        for (const char *last : {"run until violation\n", ""}) {
            LiveReader reader(firstScript(
                3,
                QByteArray("set noop=off rule.majority=off\nisolate S1\ntimeout S1\ntimeout S2\n")
                    + last));
            const Snapshot &now = reader.watched.last;
            reader.watched.session.play();
            QTRY_VERIFY_WITH_TIMEOUT(!now.violations.empty() && !now.playing, 60'000);
            QVERIFY(reader.captions.last().startsWith(u"Election Safety is violated."));
            QVERIFY(reader.captions.at(reader.captions.size() - 2).contains(u"A rule is off"));
        }
    }

    void stepBackPassesIdleRoundsAtOnce()
    {
        const Timeline timeline = played(firstScript(5, "run 30s\n"));
        const StoryPlace end = placeAfter(timeline, timeline.end() - 1, timeline.frontier());
        const StoryPlace back = previousStepEnd(timeline, end);
        QCOMPARE(newsAt(timeline, back.moment, back.at).title,
                 std::string("The no-op is committed."));
        QCOMPARE(previousStepEnd(timeline, back).steps, back.steps - 1);
    }

    void tenCommandsAreShortened()
    {
        const Timeline timeline = played(firstScript(
            5, "client C1 retry=all\nat 400ms\n" + QByteArray("call C1 append x a\n").repeated(10)
                   + "run until committed 11\n"));
        const double seconds = secondsOf(watch(timeline, Instant{} + Duration::millis(400)));
        qInfo("%.1f s", seconds);
        QVERIFY(seconds < 50);
    }

    void theAutopilotBeginsSoonAndItsCommandsGetOnlyTheirCommit()
    {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            PureEngine engine(firstScript(5).setup);
            engine.keepTimeline();
            mustWork(engine.start());
            mustWork(engine.act(act::AddClient{"C1", S1, false, ClientOptions{}}));
            mustWork(engine.run(Instant{} + Duration::millis(400)));
            const Instant begin = engine.now();
            EngineBackend backend(engine);
            Driver driver;
            driver.setAutopilot({true, Autopilot().faultsPerSecond, seed}, begin);
            mustWork(driver.advance(backend, begin + Duration::seconds(10)));
            const Timeline timeline = engine.timeline();
            double waited = 0;
            for (const Shown &text : watch(timeline, begin)) {
                if (text.news.isStep && !text.news.title.ends_with("is committed."))
                    break;
                waited += text.seconds;
            }
            QVERIFY2(waited < 20, qPrintable(QString::number(seed)));
            const QStringList captions = captionsOf(timeline);
            QVERIFY(captions.filter(QStringLiteral("is committed")).size() > 5);
            QCOMPARE(captions.filter(QStringLiteral("You ")), QStringList());
            QCOMPARE(captions.filter(QStringLiteral("gets the answer")), QStringList());
        }
    }

    void onlyTheUserIsYou()
    {
        const Script script = firstScript(3, "run 1ms\nset preVote=on\n");
        QCOMPARE(captionsOf(played(script)), QStringList{QStringLiteral("Now on: pre-vote. ")});
        Watched watched;
        watched.session.open(plainRun(script.setup));
        watched.session.act(script.statements.back().as<line::Do>()->action);
        QTRY_COMPARE(watched.last.news.title, std::string("You turn on pre-vote."));
    }

    void aScriptKeepsTheReadersPace()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setFollowing(true);
        watched.session.setSpeed(0.01);
        watched.session.suggestSpeed(kAsFastAsItCan);
        QTRY_VERIFY(watched.last.following && watched.last.speed > 1);
        watched.session.suggestSpeed(0.2);
        QTRY_VERIFY(watched.last.playsSteps());
        QCOMPARE(watched.last.speed, 0.01);
    }

    void anUndoAndASingleEventHaveSentences()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.act(act::Crash{S2});
        QTRY_COMPARE(watched.last.news.title, std::string("S2 crashes."));
        watched.session.undo();
        QTRY_COMPARE(watched.last.news.title, std::string("Undone: crash S2."));
        for (int step = 0; step < 30; ++step) {
            const News before = watched.last.news;
            watched.session.step();
            watched.session.shown();
            QVERIFY2(watched.last.news != before && !watched.last.news.title.empty(),
                     before.title.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestFirstStory)
#include "tst_first_story.moc"
