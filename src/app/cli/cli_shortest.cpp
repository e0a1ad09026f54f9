#include "app/cli/cli_shortest.h"

#include "app/cli/cli_found_file.h"
#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "explain/violation_words.h"
#include "formats/files/held_files.h"
#include "model/text/json_writer.h"
#include "session/player/staged_run.h"
#include "sim/exhaustive/staging.h"

#include <QElapsedTimer>

#include <cstdio>
#include <string>

namespace flotilla {

namespace {

constexpr qint64 kDepthReportIntervalMillis = 2'000;

std::string boundsSentence(const search::ViolationSearchQuery &breaking)
{
    return numeral(breaking.servers) + " servers, terms up to " + numeral(breaking.terms)
           + ", logs up to " + numeral(breaking.entries) + ", late messages: "
           + (breaking.late
                  ? numeral(*breaking.late)
                  : "1 in runs of up to " + numeral(search::kMostMovesWithLateMessage) + " moves");
}

std::string depthSentence(const search::Progress &progress)
{
    return numeral(progress.states) + " states; no run of up to " + numeral(progress.depth)
           + " moves violates a property";
}

void printMovesOf(std::FILE *report, const search::StagedRun &run)
{
    for (std::size_t i = 0; i < run.moves.size(); ++i)
        say(report,
            QStringLiteral("%1. %2 %3")
                .arg(i + 1, 3)
                .arg(QString::fromStdString(moveText(run.moves[i].move, run.setup.names())), -26)
                .arg(QString::fromStdString(run.moves[i].sentence))
                .toStdString());
}

std::string shortestAsJson(const WantedShortest &wanted, const search::ShortestRunResult &answer,
                           const search::StagedRun &run, const QString &file)
{
    std::string text;
    JsonWriter json(text);
    json.object([&] {
        json.key("moves").array([&] {
            for (const search::StagedMove &move : run.moves)
                json.object([&] {
                    json.field("move", moveText(move.move, run.setup.names()));
                    json.field("sentence", move.sentence);
                });
        });
        json.field("states", answer.progress.states);
        json.field("exhausted", answer.outcome == search::SearchOutcome::Exhausted);
        json.field("depth", answer.progress.depth).field("bytes", answer.progress.peakBytes);
        json.field("bounds", boundsSentence(wanted.breaking));
        if (run.violations.empty())
            return;
        json.field("property", run.violations.front().property);
        json.field("violation", violationSentence(run.violations.front()));
        json.field("scenario", file.toStdString());
    });
    return text;
}

QString shortestScenario(const search::StagedRun &run)
{
    const std::string title =
        run.violations.front().property + " is violated in " + numeral(run.moves.size()) + " moves";
    return scenarioOf(run, QString::fromStdString(title));
}

} // namespace

int runShortest(const WantedShortest &wanted)
{
    QElapsedTimer sinceLastReport;
    sinceLastReport.start();
    search::Effort effort;
    effort.memoryLimit = wanted.megabytes << 20;
    effort.goOn = [&](const search::Progress &progress) {
        if (!wanted.quiet && sinceLastReport.hasExpired(kDepthReportIntervalMillis)) {
            sinceLastReport.start();
            say(stderr, depthSentence(progress));
        }
        return interruption() == 0;
    };
    const search::BreakingAnswer answer = search::findBreakingRun(wanted.breaking, effort);
    const search::StagedRun run = search::stage(answer.problem, answer.moves);
    const bool isFound = answer.outcome == search::SearchOutcome::Found;
    if (isFound && run.violations.empty())
        return fail({"the search found moves that violate no property when they are played; "
                     "please report this with the command line",
                     Fault::Environment});
    QString file = wanted.out;
    if (isFound) {
        const FoundFile found(wanted.out, QStringLiteral("shortest"));
        if (const auto saved = found.save(shortestScenario(run)); !saved)
            return fail(saved.error());
        file = found.name();
    }

    std::FILE *const report = file == u"-" ? stderr : stdout;
    if (wanted.json) {
        say(report, shortestAsJson(wanted, answer, run, file));
    } else {
        say(report, "bounds: " + boundsSentence(wanted.breaking));
        say(report, answer.outcome == search::SearchOutcome::Exhausted
                        ? numeral(answer.progress.states)
                              + " states; no run within these bounds violates a property"
                        : depthSentence(answer.progress));
    }
    if (answer.outcome == search::SearchOutcome::Exhausted && !wanted.json)
        say(report, "The moves have no clocks, clients, snapshots, changes of members or damaged "
                    "files. For rules about these, leave out --shortest.");
    if (isFound && !wanted.json) {
        printMovesOf(report, run);
        say(report,
            run.violations.front().property + ": " + violationSentence(run.violations.front()));
        say(report,
            "written: " + file.toStdString() + " (open it with flotilla, or flotilla-cli run)");
    }
    if (isFound || answer.outcome == search::SearchOutcome::Exhausted)
        return isFound ? 3 : 0;
    std::fflush(stdout);
    if (interruption() != 0)
        return fail({"interrupted, so longer runs are not checked"});
    return fail({"the search stopped at its limit of " + numeral(wanted.megabytes)
                     + " MB, so longer runs are not checked; raise --memory, or lower the bounds",
                 Fault::Environment});
}

} // namespace flotilla
