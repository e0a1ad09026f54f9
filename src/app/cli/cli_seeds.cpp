#include "app/cli/cli_seeds.h"

#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "explain/violation_words.h"
#include "formats/scenario/parser.h"
#include "model/durations.h"
#include "model/time_text.h"
#include "picture/histograms.h"
#include "picture/picture_export.h"
#include "practice/grading/grade_tables.h"
#include "session/backend/run_source.h"
#include "session/player/check.h"
#include "session/player/seed_sweep.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>

namespace flotilla {

namespace {

using SeedOutcome = SeedSweep::Outcome;

struct ScenarioSeedResults {
    QString file;
    SeedSweep runs;
};

/// Returns the seeds of the runs that ended with `outcome`, in ascending order, up to `most` seeds.
QStringList seedsWith(const SeedSweep &runs, SeedOutcome outcome, qsizetype most)
{
    QStringList seeds;
    for (std::size_t run = 0; run < runs.outcomes.size() && seeds.size() < most; ++run)
        if (runs.outcomes[run] == outcome)
            seeds << QString::number(runs.firstSeed + run);
    return seeds;
}

void printHistogram(const Distribution &all)
{
    constexpr std::size_t kLongestBar = 40;
    const std::vector<Duration> edges =
        histogramEdges(all.finishedRuns().front().duration, all.finishedRuns().back().duration, 20);
    std::vector<std::size_t> counts;
    for (std::size_t i = 1; i < edges.size(); ++i)
        counts.push_back(all.between(edges[i - 1], edges[i]).size());
    const std::size_t highest = std::ranges::max(counts);
    for (std::size_t i = 0; i < counts.size(); ++i)
        std::printf(
            "  %8s to %-8s %8zu%s\n", durationWords(edges[i], true).c_str(),
            durationWords(edges[i + 1], true).c_str(), counts[i],
            counts[i] == 0
                ? ""
                : (' ' + std::string((counts[i] * kLongestBar - 1) / highest + 1, '#')).c_str());
}

void printMeasureTables(const ScenarioSeedResults &played)
{
    const SeedSweep &runs = played.runs;
    say(stdout, played.file.toStdString() + ": " + std::to_string(runs.outcomes.size())
                    + (runs.outcomes.size() == 1 ? " run" : " runs"));
    if (runs.measureNames.isEmpty())
        say(stdout, "It measures nothing: it has no line \"measure NAME until CONDITION\".");
    for (std::size_t i = 0; i < runs.measures.size(); ++i) {
        const Distribution all(runs.measures[i]);
        const auto text = [](std::optional<Duration> length) {
            return length ? durationWords(*length) : std::string("-");
        };
        say(stdout, "");
        say(stdout, runs.measureNames[static_cast<qsizetype>(i)].toStdString());
        constexpr const char *kRow = "  %8s %8s %8s %8s %8s  %-10s %s\n";
        std::printf(kRow, "mean", "median", "99 %", "99.9 %", "longest", "its seed", "not reached");
        std::printf(kRow, text(all.mean()).c_str(), text(all.within(500)).c_str(),
                    text(all.within(990)).c_str(), text(all.within(999)).c_str(),
                    text(all.longest()).c_str(),
                    all.longest()
                        ? std::to_string(runs.firstSeed + all.finishedRuns().back().run).c_str()
                        : "-",
                    std::to_string(all.notReached()).c_str());
        if (all.finishedRuns().empty())
            continue;
        if (all.notReached() > 0)
            say(stdout, "  The mean, the longest and the bars are of the runs that reached it.");
        say(stdout, "");
        printHistogram(all);
    }
}

QByteArray jsonOf(const ScenarioSeedResults &played)
{
    const SeedSweep &runs = played.runs;
    const auto millis = [](std::optional<Duration> length) {
        return length ? QJsonValue(static_cast<double>(length->micros) / 1000) : QJsonValue();
    };
    QJsonObject measures;
    for (std::size_t i = 0; i < runs.measures.size(); ++i) {
        const Distribution all(runs.measures[i]);
        measures[runs.measureNames[static_cast<qsizetype>(i)]] = QJsonObject{
            {QStringLiteral("meanMs"), millis(all.mean())},
            {QStringLiteral("medianMs"), millis(all.within(500))},
            {QStringLiteral("p99Ms"), millis(all.within(990))},
            {QStringLiteral("p999Ms"), millis(all.within(999))},
            {QStringLiteral("longestMs"), millis(all.longest())},
            {QStringLiteral("longestSeed"),
             all.longest() ? static_cast<qint64>(runs.firstSeed + all.finishedRuns().back().run)
                           : QJsonValue()},
            {QStringLiteral("notReached"), static_cast<qint64>(all.notReached())}};
    }
    const auto seeds = [&runs](SeedOutcome outcome) {
        QJsonArray numbers;
        for (const QString &seed : seedsWith(runs, outcome, std::ssize(runs.outcomes)))
            numbers << seed.toLongLong();
        return numbers;
    };
    return QJsonDocument({{QStringLiteral("file"), played.file},
                          {QStringLiteral("runs"), static_cast<qint64>(runs.outcomes.size())},
                          {QStringLiteral("measures"), measures},
                          {QStringLiteral("failedSeeds"), seeds(SeedOutcome::Failed)},
                          {QStringLiteral("violatedSeeds"), seeds(SeedOutcome::Violated)}})
        .toJson(QJsonDocument::Compact);
}

/// Prints a CSV table with one row per run, and a column for each name that a scenario's `measure`
/// line defines. A cell holds the measured time in milliseconds. It is empty if the run did not
/// reach the measure's condition, or if its scenario has no such measure.
void printCsv(const std::vector<ScenarioSeedResults> &all)
{
    constexpr std::array kOutcomes{"ok", "not reached", "failed", "violated"};
    QStringList measureNames;
    for (const ScenarioSeedResults &played : all)
        measureNames += played.runs.measureNames;
    measureNames.removeDuplicates();
    QString header = QStringLiteral("seed,");
    for (const QString &name : measureNames)
        header += name + QStringLiteral("Ms,");
    std::puts(qUtf8Printable(header + QStringLiteral("outcome,scenario")));
    for (const auto &[file, runs] : all) {
        const std::string scenario = practice::csvTextCell(file).toStdString();
        for (std::size_t run = 0; run < runs.outcomes.size(); ++run) {
            std::string row = std::to_string(runs.firstSeed + run) + ',';
            for (const QString &name : measureNames) {
                const auto at = static_cast<std::size_t>(runs.measureNames.indexOf(name));
                const auto took = at < runs.measures.size() ? runs.measures[at][run] : std::nullopt;
                row += took ? inMillis(*took, 3) + ',' : ",";
            }
            std::printf("%s%s,%s\n", row.c_str(),
                        kOutcomes.at(static_cast<std::size_t>(runs.outcomes[run])),
                        scenario.c_str());
        }
    }
}

Result<Done> savePlot(const std::vector<ScenarioSeedResults> &all, const QString &plot)
{
    constexpr int kWidth = 760;
    constexpr int kMargin = 20;
    std::vector<Histograms::Row> rows;
    const auto nameOf = [](const ScenarioSeedResults &one) {
        return QFileInfo(one.file).completeBaseName();
    };
    for (const ScenarioSeedResults &played : all)
        for (std::size_t i = 0; i < played.runs.measures.size(); ++i) {
            const bool isShared = std::ranges::count(all, nameOf(played), nameOf) > 1;
            const Distribution one(played.runs.measures[i]);
            QString title = QStringLiteral("%1: %2, %3 runs")
                                .arg(isShared ? played.file : nameOf(played),
                                     played.runs.measureNames[static_cast<qsizetype>(i)],
                                     QString::number(one.runs()));
            if (const auto mean = one.mean(); mean && one.notReached() == 0)
                title += QString::fromStdString(", mean " + durationWords(*mean));
            rows.push_back({title, one, QStringLiteral("%1 not reached").arg(one.notReached())});
        }
    const Theme theme = Theme::light();
    const Histograms histograms(std::move(rows), kWidth - 2 * kMargin, 8, theme);
    const QSize size(kWidth, static_cast<int>(std::ceil(histograms.height())) + kMargin);
    const auto draw = [&](QPainter &painter) {
        painter.fillRect(QRect({}, size), theme.paper);
        painter.translate(kMargin, kMargin);
        histograms.paint(painter);
    };
    return exportPicture({{}, theme, size, {}, {}, draw}, plot, 2);
}

/// Reports on standard error how many runs ended early, with their first few seeds, and prints any
/// warnings. Returns the exit code.
int reportEarlyEndings(const SeedSweep &runs)
{
    constexpr qsizetype kMostSeeds = 10;
    for (const auto &[outcome, error] : runs.errors) {
        const auto count = std::ranges::count(runs.outcomes, outcome);
        const QStringList seeds = seedsWith(runs, outcome, kMostSeeds);
        const char *what = outcome == SeedOutcome::Violated ? "violated a safety property"
                           : outcome == SeedOutcome::Failed
                               ? "failed at a line"
                               : "did not reach a measure, and ended there";
        say(stderr, std::to_string(count) + " of " + std::to_string(runs.outcomes.size()) + " runs "
                        + what + ". Seeds: " + seeds.join(QStringLiteral(", ")).toStdString()
                        + (count > kMostSeeds ? ", .. (--csv lists all)" : ""));
        say(stderr, "  with --seed " + seeds.first().toStdString() + ": " + error);
    }
    for (std::size_t i = 0; i < runs.measures.size(); ++i)
        if (const auto count = std::ranges::count(runs.measures[i], std::optional(Duration{}));
            count > 0)
            complain("warning: in " + std::to_string(count) + " of "
                     + std::to_string(runs.outcomes.size()) + " runs, "
                     + metAtOnceWords(runs.measureNames[static_cast<qsizetype>(i)]).toStdString());
    for (const Unchecked &gap : runs.unchecked)
        complain(uncheckedWords(gap));
    return exitCode(runs.errors.contains(SeedOutcome::Violated) ? Ending::Violated
                    : runs.errors.contains(SeedOutcome::Failed) ? Ending::Failed
                                                                : Ending::Held);
}

Result<Script> loadForSeeds(const QString &file, const SeedsOptions &options)
{
    auto script = loadScript(file);
    const auto refuse = [&file](const std::string &why) {
        return Error{file.toStdString() + why, Fault::BadInput};
    };
    if (script && !script->engine.name.isEmpty() && script->engine.name != kBuiltInEngine)
        return refuse(" has the line \"engine " + script->engine.name.toStdString()
                      + "\", but only the built-in servers have a seed; leave out --seeds");
    const auto isReseed = [](const Statement &statement) {
        const auto *action = statement.as<line::Do>();
        return action != nullptr && std::holds_alternative<act::Reseed>(action->action);
    };
    if (script && options.count > 1)
        if (const auto reseed = std::ranges::find_if(script->statements, isReseed);
            reseed != script->statements.end())
            return refuse(":" + std::to_string(reseed->number)
                          + ": after \"reseed\", all seeds have the same random values; delete "
                            "this line, or leave out --seeds");
    if (script && !options.plot.isEmpty() && SeedSweep(*script, 0, 0).measureNames.isEmpty())
        return refuse(" has nothing to plot; add a line such as \"measure election until leader\"");
    return script;
}

} // namespace

int runSeeds(const SeedsOptions &options)
{
    if (const auto distinct = checkOutputs({options.plot}, options.files); !distinct)
        return fail(distinct.error());
    std::vector<Script> scripts;
    for (const QString &file : options.files) {
        auto script = loadForSeeds(file, options);
        if (!script)
            return fail(script.error());
        scripts.push_back(*std::move(script));
    }
    std::vector<ScenarioSeedResults> all;
    int code = 0;
    catchInterruption();
    for (const Script &script : scripts) {
        const auto progress = [&](std::size_t done) {
            if (!options.quiet)
                showProgress("runs", done, options.count);
        };
        const ScenarioSeedResults &played = all.emplace_back(
            ScenarioSeedResults{options.files[std::ssize(all)],
                                SeedSweep(script, options.first, options.count, 0, progress,
                                          [] { return interruption() != 0; })});
        if (options.json) {
            std::puts(jsonOf(played).constData());
        } else if (!options.csv && !options.quiet) {
            std::fputs(all.size() > 1 ? "\n" : "", stdout);
            printMeasureTables(played);
        }
        std::fflush(stdout);
        code = std::max(code, reportEarlyEndings(played.runs));
        if (interruption() != 0) {
            const std::size_t done = played.runs.outcomes.size();
            complain("interrupted after " + std::to_string(done) + " of "
                     + std::to_string(options.count) + " runs of " + played.file.toStdString()
                     + "; the next seed is " + std::to_string(options.first + done)
                     + (options.plot.isEmpty() ? "" : ". The plot is not written"));
            break;
        }
    }
    if (options.csv)
        printCsv(all);
    if (interruption() != 0)
        return code;
    const auto saved = options.plot.isEmpty() ? Done{} : savePlot(all, options.plot);
    return saved ? code : fail(saved.error());
}

} // namespace flotilla
