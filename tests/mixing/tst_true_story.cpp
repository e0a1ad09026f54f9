#include "core/hash.h"
#include "explain/telling/step_checks.h"
#include "explain/telling/step_clock.h"
#include "explain/telling/story_text.h"
#include "mixing/every_run.h"
#include "model/story/run_story.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <set>

using namespace flotilla;
using namespace flotilla::mixing;

namespace {

std::string jsonOf(const Timeline &timeline)
{
    std::string lines;
    timeline.story().forEachStep([&](const StoryStep &step) {
        lines += stepJson(step, newsOf(step, timeline), timeline.names()) + '\n';
    });
    return lines;
}

/// Returns the focus of a run. Each of the four has a quarter of the seeds.
Focus focusOf(std::uint64_t seed)
{
    return std::array{Focus::Disks, Focus::None, Focus::Stalls, Focus::Lags}.at(seed % 4);
}

/// Returns false if a file cannot be written.
bool writeRun(std::uint64_t seed, const QDir &folder)
{
    Generator generator(seed, focusOf(seed));
    ScenarioWriter writer;
    generator.writeSetUp(writer);
    writer.start();
    generator.writeMoves(writer, 24);
    generator.writeEnd(writer);
    const auto write = [&](const char *ending, const std::string &text) {
        QFile file(folder.filePath(QString::number(seed) + QLatin1StringView(ending)));
        return file.open(QIODevice::WriteOnly)
               && file.write(text.data(), std::ssize(text)) == std::ssize(text);
    };
    const Timeline timeline = writer.engine().timeline();
    std::string timeouts;
    for (const RaftOptions &options : timeline.options(0))
        timeouts += std::to_string(options.electionTimeoutMin.micros) + '\n';
    return write(".timeouts", timeouts) && write(".flotilla", writer.scenario())
           && write(".ndjson", writer.trace()) && write(".story", jsonOf(timeline));
}

/// Returns random times, in order, shortly after the beginnings of steps.
std::set<Instant> busyTimesOf(const Timeline &timeline, std::uint64_t seed)
{
    std::set<Instant> times;
    const RunStory &story = timeline.story();
    for (std::uint64_t draw = 0; draw < 50 && story.stepCount() > 0; ++draw) {
        const Instant begin = story.step(hashOf(seed, draw) % story.stepCount()).first().at;
        times.insert(
            std::min(begin + Duration{scaled(hashOf(draw, seed), 0, 10'000)}, timeline.frontier()));
    }
    return times;
}

QString firstUnevenStep(const Timeline &timeline)
{
    constexpr int kMostSteps = 40;
    StoryPlace place = placeAfter(timeline, 0, {});
    for (int steps = 0; steps < kMostSteps; ++steps) {
        const auto end = nextStepEnd(timeline, place, Gait::Step, IdleHeartbeatPacing::PassAsOne);
        if (!end || end->text != StepEnd::Text::TellsStep)
            break;
        if (previousStepEnd(timeline, end->place) != place)
            return QStringLiteral("Step back does not return to %1").arg(place.moment);
        if (std::exchange(place, end->place).steps + 1 != place.steps)
            return QStringLiteral("a step before %1 is left out").arg(place.moment);
        const auto step = stepShownAt(timeline, place);
        if (!step || newsOf(*step, timeline).title.empty())
            return QStringLiteral("the step that ends with %1 has no caption").arg(place.moment);
        if (checksOf(*step, timeline).lines.empty())
            return QStringLiteral("Why? is empty at %1").arg(place.moment);
    }
    return {};
}

} // namespace

/// The story is true in random runs with all features.
class TestTrueStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// FLOTILLA_SEEDS=A..B chooses the runs, and FLOTILLA_KEEP=FOLDER keeps their files.
    void theRefereeFindsNoFalseOrMissingFact()
    {
        constexpr std::uint64_t kBatch = 100;
        const QString python = QStandardPaths::findExecutable(QStringLiteral("python3"));
        if (python.isEmpty())
            QSKIP("python3 is not installed");
        const QStringList range = qEnvironmentVariable("FLOTILLA_SEEDS", QStringLiteral("1..500"))
                                      .split(QStringLiteral(".."));
        const std::uint64_t last = range.last().toULongLong();
        qint64 judged = 0;
        qint64 unjudged = 0;
        qint64 sentences = 0;
        QByteArray faults;
        for (std::uint64_t first = range.first().toULongLong(); first <= last; first += kBatch) {
            const QTemporaryDir temporary;
            const QString folder = qEnvironmentVariable("FLOTILLA_KEEP", temporary.path());
            for (std::uint64_t seed = first; seed <= std::min(last, first + kBatch - 1); ++seed)
                QVERIFY(writeRun(seed, folder));
            QProcess referee;
            referee.start(python,
                          {QStringLiteral("-B"),
                           QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/story/referee.py"), folder});
            QVERIFY(referee.waitForFinished(-1));
            faults += referee.readAllStandardError();
            const QByteArrayList counts = referee.readAllStandardOutput().simplified().split(' ');
            judged += counts.value(0).toLongLong();
            unjudged += counts.value(1).toLongLong();
            sentences += counts.value(2).toLongLong();
        }
        qInfo("%lld facts were judged; %lld followed a forgery or two entries of one name", judged,
              unjudged);
        qInfo("%lld sentences that blame someone or explain a wait were judged", sentences);
        for (const QByteArray &fault : faults.split('\n'))
            if (!fault.isEmpty())
                qWarning("%s", fault.constData());
        QVERIFY(faults.isEmpty());
        QVERIFY(judged > 4 * unjudged);
        QVERIFY(sentences > judged / 1000);
    }

    void stepAndStepBackHaveTheSameEnds()
    {
        forEveryRun(16,
                    [](const PlayedRun &run) { return firstUnevenStep(run.engine.timeline()); });
    }

    /// A run that has been played only so far cannot know the future.
    void aStillTellsNothingThatIsYetToCome()
    {
        const auto runs =
            static_cast<std::uint64_t>(std::max(50, qEnvironmentVariableIntValue("FLOTILLA_RUNS")));
        int withinSteps = 0;
        for (std::uint64_t seed = 1; seed <= runs; ++seed) {
            Generator generator(seed, focusOf(seed));
            ScenarioWriter writer;
            generator.writeSetUp(writer);
            writer.start();
            PureEngine soFar(writer.engine().checkpoint());
            generator.writeMoves(writer, 24);
            const Timeline whole = writer.engine().timeline();
            const Recording &actions = writer.engine().recording();
            soFar.keepTimeline(whole);
            QVERIFY(soFar.start().ok());
            for (const Instant at : busyTimesOf(whole, seed)) {
                const RunPlace place = placeOf(whole, actions.size(), {whole.lastUpTo(at), at});
                QVERIFY(replayTo(soFar, actions,
                                 std::min(place, lastPlaceWith(place.actions, actions,
                                                               writer.engine().place())))
                            .ok());
                const std::uint64_t moment = soFar.timeline().end() - 1;
                News playing = newsAt(whole, moment, at);
                const News still = newsSoFar(playing, whole, moment);
                if (playing.isStep)
                    playing = newsOf(whole.story().step(playing.steps - 1), whole);
                const News known =
                    newsSoFar(newsAt(soFar.timeline(), moment, at), soFar.timeline(), moment);
                QCOMPARE(QString::fromStdString(still.title + still.detail),
                         QString::fromStdString(known.title + known.detail));
                withinSteps += still != playing ? 1 : 0;
            }
        }
        QVERIFY(withinSteps > 50);
    }

    /// A result must not appear with an earlier deed of its step.
    void aResultIsAllOfOneInstant()
    {
        forEveryRun(16, [](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            for (std::size_t number = 0; number < timeline.story().stepCount(); ++number) {
                const StoryStep step = timeline.story().step(number);
                const bool isResult = step.find<fact::Elected>() || step.find<fact::Committed>()
                                      || step.find<fact::Answered>();
                if (isResult && step.first().at != step.last().at)
                    return QStringLiteral("step %1 takes time").arg(number);
            }
            return QString();
        });
    }

    /// The second half of each run is played again from a checkpoint, as after an Undo.
    void aBranchContinuesTheSameStory()
    {
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            Generator generator(seed, focusOf(seed));
            ScenarioWriter writer;
            generator.writeSetUp(writer);
            writer.start();
            generator.writeMoves(writer, 12);
            PureEngine branch(writer.engine().checkpoint());
            generator.writeMoves(writer, 12);
            branch.keepTimeline(writer.engine().timeline());
            QVERIFY(branch.start().ok());
            QVERIFY(replayTo(branch, writer.engine().recording(), writer.engine().place()).ok());
            const QStringList again =
                QString::fromStdString(jsonOf(branch.timeline())).split(u'\n');
            const QStringList first =
                QString::fromStdString(jsonOf(writer.engine().timeline())).split(u'\n');
            for (qsizetype line = 0; line < first.size(); ++line)
                QVERIFY2(again.value(line) == first[line],
                         qPrintable(QStringLiteral("seed %1:\n%2\n%3")
                                        .arg(QString::number(seed), first[line].left(450),
                                             again.value(line).left(450))));
        }
    }
};

QTEST_GUILESS_MAIN(TestTrueStory)
#include "tst_true_story.moc"
