#include "app/cli/cli_options.h"

#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

struct Choices {
    QCommandLineOption seed =
        cliOption("seed", "Seed of all random values. Overrides the seed of the file.", "N");
    QCommandLineOption trace = cliOption(
        "trace",
        "Write a trace to this file, one JSON object per line. For run, - is standard output.",
        "OUT.ndjson");
    QCommandLineOption engine =
        cliOption("engine",
                  "nodes: each server has its own thread, sockets and files; pure: simulation "
                  "in one thread, without sockets and files. The trace is the same.",
                  "nodes|pure", "nodes");
    QCommandLineOption grant = cliOption(
        "grant",
        "step: one event at a time; window: servers run in parallel. The trace is the same.",
        "step|window", "window");
    QCommandLineOption data =
        cliOption("data",
                  "Folder for the servers' files and leader_logs.db. It must be new or empty, "
                  "unless --resume is given. Default: a temporary folder.",
                  "DIR");
    QCommandLineOption resume = cliOption("resume", "Continue with the state in the data folder.");
    QCommandLineOption durability =
        cliOption("durability",
                  "full: saved data survives a power failure, on a local drive; "
                  "os: saved data survives the end "
                  "of the program only, but runs are faster.",
                  "full|os", "full");
    QCommandLineOption quiet = cliOption("quiet", "Print errors only. No effect on drive.");
    QCommandLineOption story = cliOption(
        "story", "Print the run as the window tells it, one line per step, when it has ended.");
    QCommandLineOption explain =
        cliOption("explain", "As --story, with the servers' ports and files, the scenario's own "
                             "texts, and the last rows of leader_logs.db.");
    QCommandLineOption seeds =
        cliOption("seeds",
                  "Play each FILE once for each seed, in the simulation and on all cores, and "
                  "print the distribution of each \"measure\" line.",
                  "A..B");
    QCommandLineOption json =
        cliOption("json", "With --story: print each step as a line of JSON, with its facts. With "
                          "--seeds: print a line of JSON for each FILE.");
    QCommandLineOption csv =
        cliOption("csv", "With --seeds: print a table with a row for each run.");
    QCommandLineOption plot = cliOption(
        "plot", "With --seeds: draw the distributions into a .svg, .png or .pdf file.", "OUT");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {seed, trace, engine, grant, data, resume, durability, quiet};
    }
};

CliVerb verbNamed(const QString &name, const Choices &choices)
{
    if (name == u"drive")
        return {name, choices.all(),
                QStringLiteral("Reads scenario commands from standard input and answers each line "
                               "with a line of JSON.\n"
                               "It ends at \"end\" or at the end of the input.\n"
                               "Exit code: 0 success, 2 wrong usage, 3 a safety property was "
                               "violated, 4 disk or network error.")};
    CliVerb run(name,
                choices.all() << choices.story << choices.explain << choices.seeds << choices.json
                              << choices.csv << choices.plot,
                QStringLiteral("Runs a scenario and checks its expectations.\nExit code: 0 "
                               "success, 1 an expectation failed, 2 wrong usage or an error in the "
                               "file, 3 a safety property was violated, 4 disk or network error."));
    run.setExamples(
        "  flotilla-cli run :/flotilla/scenarios/walkthrough.flotilla --explain\n"
        "      walk through Raft, with a scenario that is built in\n"
        "  flotilla-cli run my.flotilla --story --data demo\n"
        "      tell your own scenario, and keep demo/leader_logs.db. Begin with:\n"
        "          cluster 3\n"
        "          client C1\n"
        "          submit C1 \"hello\"\n"
        "          run until client C1 done\n");
    run.takesFile(QStringLiteral("The scenario (.flotilla)."));
    return run;
}

/// The value of an option that has two; true for the second.
Result<bool> second(const CliVerb &verb, const QCommandLineOption &option, const QString &one,
                    const QString &other)
{
    const QString value = verb.value(option);
    if (value == one || value == other)
        return value == other;
    return verb.mustBe(option, QStringLiteral("%1 or %2").arg(one, other));
}

Result<SeedsOptions> readSeedsOptions(const CliVerb &verb, const Choices &choices)
{
    constexpr std::uint64_t kMostRuns = 10'000'000;
    for (const auto &option :
         {choices.seed, choices.trace, choices.data, choices.resume, choices.story, choices.explain})
        if (verb.isSet(option))
            return verb.wrong(QStringLiteral("--%1 is for a single run; leave out it or --seeds")
                                  .arg(option.names().constFirst()));
    if (verb.isSet(choices.engine) && verb.value(choices.engine) != u"pure")
        return verb.wrong(QStringLiteral("--seeds always uses --engine pure; leave out --engine"));
    if (std::ranges::count(std::array{verb.isSet(choices.json), verb.isSet(choices.csv), verb.value(choices.plot) == u"-"}, true) > 1)
        return verb.wrong(
            QStringLiteral("--json, --csv and --plot - share standard output; choose one"));
    const auto range = verb.seedRangeIn(choices.seeds);
    const auto plot = verb.nameIn(choices.plot);
    if (!range || !plot)
        return range ? plot.error() : range.error();
    if (range->second - range->first >= kMostRuns)
        return verb.wrong(
            QStringLiteral("--seeds can have at most %1 seeds; narrow the range").arg(kMostRuns));
    static const QRegularExpression picture(QStringLiteral("^-?$|(?i)\\.(svg|png|pdf)$"));
    if (!plot->contains(picture))
        return verb.wrong(
            QStringLiteral("--plot \"%1\": the name must end in .svg, .png or .pdf").arg(*plot));
    if (const QString folder = QFileInfo(*plot).path(); !plot->isEmpty() && !QFileInfo(folder).isDir())
        return fileError(QStringLiteral("--plot \"%1\": there is no folder \"%2\"; create it, or "
                                        "choose another file")
                             .arg(*plot, folder));
    if (!verb.value(choices.seeds).contains(u"..") && range->first > 1 && !verb.isSet(choices.quiet))
        complain(QStringLiteral("--seeds %1 is one run, with that seed; for %1 runs, write --seeds 1..%1")
                     .arg(range->first)
                     .toStdString());
    return SeedsOptions{verb.files(),
                        range->first,
                        static_cast<std::size_t>(range->second - range->first + 1),
                        verb.isSet(choices.json),
                        verb.isSet(choices.csv),
                        verb.isSet(choices.quiet) || *plot == u"-",
                        *plot};
}

} // namespace

RunSource CliOptions::sourceFor(Script script) const
{
    script.setup.seed = seed.value_or(script.setup.seed);
    RunSource source = RunSource::of(std::move(script));
    if (!engine.isEmpty())
        source.engine = engine;
    source.settings = settings;
    if (story)
        source.settings.insert(QStringLiteral("story"), true);
    source.options = cluster;
    source.options.interruption = interruption;
    source.isInteractive = false;
    return source;
}

Result<CliOptions> readCliOptions(const QString &name, const QStringList &arguments)
{
    const Choices choices;
    CliVerb verb = verbNamed(name, choices);
    if (auto read = verb.read(arguments); !read)
        return read.error();
    const bool runs = name == u"run";
    const QStringList files = verb.files();
    if (runs && files.isEmpty())
        return verb.wrong(QStringLiteral("no scenario given; add the name of its file"));
    CliOptions options;
    if (runs && verb.isSet(choices.seeds)) {
        auto seeds = readSeedsOptions(verb, choices);
        if (!seeds)
            return seeds.error();
        options.seeds = *std::move(seeds);
        return options;
    }
    options.explains = runs && verb.isSet(choices.explain);
    options.story = options.explains || (runs && verb.isSet(choices.story));
    options.json = runs && verb.isSet(choices.json);
    if (options.explains
        && (options.json || verb.isSet(choices.quiet) || verb.value(choices.trace) == u"-"))
        return verb.wrong(QStringLiteral(
            "--explain prints text for people; leave out --json, --quiet and --trace -"));
    if (options.json && !options.story)
        return verb.wrong(
            QStringLiteral("--json needs --seeds or --story; add, say, --seeds 1..1000"));
    if (options.story && verb.value(choices.trace) == u"-")
        return verb.wrong(QStringLiteral(
            "--story and --trace - share standard output; give --trace a file name"));
    if (options.story && verb.isSet(choices.quiet))
        return verb.wrong(QStringLiteral("--quiet would hide the story; leave out it or --story"));
    for (const auto &option : {choices.csv, choices.plot})
        if (runs && verb.isSet(option))
            return verb.wrong(QStringLiteral("--%1 needs --seeds; add, say, --seeds 1..1000")
                                  .arg(option.names().constFirst()));
    if (files.size() > (runs ? 1 : 0))
        return verb.wrong(QStringLiteral("unexpected argument \"%1\": %2")
                              .arg(files.at(runs ? 1 : 0),
                                   runs
                                       ? QStringLiteral("give one file only")
                                       : QStringLiteral("drive reads standard input, not a file")));

    const auto pure = second(verb, choices.engine, QStringLiteral("nodes"), QStringLiteral("pure"));
    const auto window =
        second(verb, choices.grant, QStringLiteral("step"), QStringLiteral("window"));
    const auto os = second(verb, choices.durability, QStringLiteral("full"), QStringLiteral("os"));
    for (const auto *choice : {&pure, &window, &os})
        if (!*choice)
            return choice->error();
    const auto seed = verb.seedIn(choices.seed);
    if (verb.isSet(choices.seed) && !seed)
        return seed.error();
    const auto folder = verb.nameIn(choices.data);
    const auto trace = verb.nameIn(choices.trace);
    for (const auto *named : {&folder, &trace})
        if (!*named)
            return named->error();

    options.file = files.value(0);
    if (seed)
        options.seed = *seed;
    options.cluster.simulated = *pure;
    if (verb.isSet(choices.engine))
        options.engine = kBuiltInEngine;
    options.cluster.grant = *window ? Grant::Window : Grant::Step;
    options.cluster.durability = *os ? Durability::Os : Durability::Full;
    options.cluster.dataFolder = *folder;
    options.cluster.resume = verb.isSet(choices.resume);
    options.traceFile = *trace;
    options.quiet = verb.isSet(choices.quiet);
    if (options.cluster.resume && folder->isEmpty())
        return verb.wrong(
            QStringLiteral("--resume needs --data DIR, the folder of the run to continue"));
    if (*pure && !folder->isEmpty())
        return verb.wrong(QStringLiteral("--engine pure writes no files; leave out --data"));
    if (!runs && options.traceFile == u"-")
        return verb.wrong(QStringLiteral("--trace - is not possible here, because the answers go "
                                         "to standard output; give --trace a file name"));
    return options;
}

QString helpText(const QString &name)
{
    return verbNamed(name, {}).help(
        {name
         + (name == u"run" ? QStringLiteral(" FILE [options]") : QStringLiteral(" [options]"))});
}

} // namespace flotilla
