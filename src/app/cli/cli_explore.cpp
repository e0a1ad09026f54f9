#include "app/cli/cli_verbs.h"

#include "app/cli/cli_found_file.h"
#include "app/cli/cli_shortest.h"
#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "explain/violation_words.h"
#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "session/player/found_run.h"
#include "sim/random/explorer.h"
#include "sim/random/shrink.h"

#include <QElapsedTimer>
#include <QLocale>
#include <QSaveFile>
#include <QTextStream>

#include <optional>

namespace flotilla {

namespace {

using explore::Counts;
using explore::Profile;

constexpr qint64 kTellMillis = 5'000;

struct ExploreChoices {
    QCommandLineOption seeds = cliOption(
        "seeds", "Range of seeds. Each seed is tried with each profile.", "A..B", "1..1000");
    QCommandLineOption profile =
        cliOption("profile",
                  "calm: the paper's timing and few dropped messages; swarm: random timing, "
                  "loss, crashes and partitions, different for each seed.",
                  "calm|swarm|both", "both");
    QCommandLineOption rule =
        cliOption("rule", "Disable a rule of Raft. Can be given more than once.", "NAME=off");
    QCommandLineOption servers = cliOption("servers",
                                           "Number of servers, 3 to 15. With --shortest: 2 to 5, "
                                           "by default 3.",
                                           "N", "5");
    QCommandLineOption features = cliOption(
        "features", "Also try snapshots, membership changes, pre-votes, check-quorum, pipelining, "
                    "leadership transfers and fast reads, different for each seed.");
    QCommandLineOption disk =
        cliOption("disk", "Also try slow disks, blocking saves and power failures.");
    QCommandLineOption flush =
        cliOption("flush",
                  "Saves end in a cache that is flushed at this interval, such as 500ms. "
                  "Power failures lose it.",
                  "TIME");
    QCommandLineOption hours =
        cliOption("hours", "Continue with further seeds for this number of hours.", "N");
    QCommandLineOption out =
        cliOption("out",
                  "File for the run that is found. Default: found-SEED-PROFILE.flotilla, "
                  "or shortest.flotilla.",
                  "FILE");
    QCommandLineOption quiet = cliOption("quiet", "Print the result only.");
    QCommandLineOption shortest =
        cliOption("shortest", "Try every run within the bounds below, and write a shortest one.");
    QCommandLineOption terms = cliOption("terms", "With --shortest: the highest term.", "N", "4");
    QCommandLineOption entries =
        cliOption("entries", "With --shortest: the longest log.", "N", "2");
    QCommandLineOption late =
        cliOption("late",
                  "With --shortest: messages held back at the same time, 0 to 2. Default: 1 "
                  "in runs of up to 8 moves, 0 in longer ones.",
                  "N");
    QCommandLineOption memory =
        cliOption("memory", "With --shortest: the limit of memory.", "MB", "1024");
    QCommandLineOption json = cliOption("json", "With --shortest: print the result as JSON.");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {seeds, profile, rule,     servers, features, disk, flush,  hours,
                out,   quiet,   shortest, terms,   entries,  late, memory, json};
    }
};

struct WantedSearch {
    explore::Search search;
    std::optional<double> hours;
    QString out;
    bool quiet = false;
    std::optional<WantedShortest> shortest; ///< instead of the random search
};

QString ruleNames()
{
    QStringList names;
    for (std::size_t i = 0; i < kRules; ++i)
        names << QLatin1StringView(ruleName(Rule(i)));
    return names.join(QStringLiteral(", "));
}

std::optional<QString> readRule(const QString &text, RuleSet &broken)
{
    const QString name = text.section(u'=', 0, 0);
    const auto rule = ruleNamed(name.toStdString());
    if (!rule)
        return QStringLiteral("unknown rule \"%1\"; use one of: %2").arg(name, ruleNames());
    if (text.section(u'=', 1) != u"off")
        return QStringLiteral("--rule must be NAME=off, not \"%1\"").arg(text);
    broken.insert(*rule);
    return std::nullopt;
}

Result<WantedShortest> readShortest(const CliVerb &explore, const ExploreChoices &choices)
{
    constexpr std::uint32_t kMostMegabytes = sizeof(std::size_t) > 4 ? 65'536 : 2'048;
    for (const auto &option : {choices.seeds, choices.profile, choices.features, choices.disk,
                               choices.flush, choices.hours})
        if (explore.isSet(option))
            return explore.wrong(QStringLiteral("--%1 is for the random search; leave it out, or "
                                                "leave out --shortest")
                                     .arg(option.names().front()));
    std::optional<Error> wrong;
    const auto read = [&](const QCommandLineOption &option, auto &place, std::size_t least,
                          std::size_t most) {
        if (!explore.isSet(option))
            return;
        bool ok = false;
        const std::uint32_t number = explore.value(option).toUInt(&ok);
        place = number;
        if (!ok || number < least || number > most)
            wrong = explore.wrong(
                QStringLiteral("with --shortest, --%1 must be a whole number from %2 to %3, not "
                               "\"%4\"")
                    .arg(option.names().front(), QString::number(least), QString::number(most),
                         explore.value(option)));
    };
    WantedShortest wanted;
    read(choices.servers, wanted.breaking.servers, search::kFewestServers, search::kMostServers);
    read(choices.terms, wanted.breaking.terms, 1, search::kMostTerms);
    read(choices.entries, wanted.breaking.entries, 0, search::kMostEntries);
    read(choices.late, wanted.breaking.late, 0, search::kMostLate);
    read(choices.memory, wanted.megabytes, 1, kMostMegabytes);
    wanted.json = explore.isSet(choices.json);
    return wrong ? Result<WantedShortest>(*wrong) : wanted;
}

/// Reads a time as the scenario language does.
std::optional<Duration> readFlush(const QString &text)
{
    Parser parser{QString()};
    (void)parser.read(QStringLiteral("cluster 3"), 1);
    const auto read = parser.read(QStringLiteral("disk flush=") + text, 2);
    if (!read || !*read)
        return std::nullopt;
    const auto &change = std::get<act::Disk>(std::get<line::Do>((*read)->what).action).change;
    return change.delay || change.blocking ? std::nullopt : change.flush;
}

Result<WantedSearch> readSearch(const CliVerb &explore, const ExploreChoices &choices)
{
    if (const QStringList more = explore.files(); !more.isEmpty())
        return explore.wrong(
            QStringLiteral("unexpected argument \"%1\": explore takes options only")
                .arg(more.front()));

    WantedSearch wanted;
    for (const QString &rule : explore.values(choices.rule))
        if (const auto problem = readRule(rule, wanted.search.broken))
            return explore.wrong(*problem);
    const auto out = explore.nameIn(choices.out);
    if (!out)
        return out.error();
    wanted.out = *out;
    wanted.quiet = explore.isSet(choices.quiet);
    if (explore.isSet(choices.shortest)) {
        const auto shortest = readShortest(explore, choices);
        if (!shortest)
            return shortest.error();
        wanted.shortest = *shortest;
        wanted.shortest->breaking.broken = wanted.search.broken;
        wanted.shortest->out = wanted.out;
        wanted.shortest->quiet = wanted.quiet;
        return wanted;
    }
    for (const auto &option :
         {choices.terms, choices.entries, choices.late, choices.memory, choices.json})
        if (explore.isSet(option))
            return explore.wrong(QStringLiteral("--%1 needs --shortest; add that, or leave it out")
                                     .arg(option.names().front()));
    const auto seeds = explore.seedRangeIn(choices.seeds);
    if (!seeds)
        return seeds.error();
    wanted.search.firstSeed = seeds->first;
    wanted.search.lastSeed = seeds->second;
    const QString profile = explore.value(choices.profile);
    if (profile == u"calm")
        wanted.search.profiles = {Profile::Calm};
    else if (profile == u"swarm")
        wanted.search.profiles = {Profile::Swarm};
    else if (profile != u"both")
        return explore.mustBe(choices.profile, "calm, swarm or both");
    bool ok = false;
    wanted.search.servers = explore.value(choices.servers).toULongLong(&ok);
    if (!ok || wanted.search.servers < 3 || wanted.search.servers > kMaxServers)
        return explore.mustBe(choices.servers,
                              "a whole number from 3 to " + std::to_string(kMaxServers));
    wanted.search.features = explore.isSet(choices.features);
    wanted.search.disks.areDrawn = explore.isSet(choices.disk);
    if (explore.isSet(choices.flush)) {
        const auto flush = readFlush(explore.value(choices.flush));
        if (!flush)
            return explore.mustBe(choices.flush, "a time such as 500ms");
        wanted.search.disks.flush = *flush;
    }
    if (explore.isSet(choices.hours)) {
        wanted.hours = explore.value(choices.hours).toDouble(&ok);
        if (!ok || !(*wanted.hours > 0))
            return explore.mustBe(choices.hours, "a number greater than 0");
        wanted.search.lastSeed = kMostSeed;
    }
    return wanted;
}

QString countsText(const Counts &counts)
{
    const auto grouped = [](std::uint64_t n) { return QLocale::c().toString(qulonglong{n}); };
    return QStringLiteral(
               "%1 runs, %2 hours of virtual time, %3 events; %4 crashes, %5 partitions, %6 clock "
               "jumps, %7 commands; %8 messages dropped, %9 duplicated")
        .arg(grouped(counts.runs))
        .arg(static_cast<double>(counts.time.micros) / 3.6e9, 0, 'f', 1)
        .arg(grouped(counts.turns), grouped(counts.crashes), grouped(counts.partitions),
             grouped(counts.clockJumps), grouped(counts.commands), grouped(counts.lost),
             grouped(counts.duplicated));
}

/// The one line that finds it again.
QString repeatLine(const explore::Plan &plan)
{
    QString line = QStringLiteral("flotilla-cli explore --seeds %1..%1 --profile %2 --servers %3")
                       .arg(plan.seed)
                       .arg(QLatin1StringView(profileName(plan.profile)))
                       .arg(plan.servers);
    if (plan.features)
        line += QStringLiteral(" --features");
    if (plan.disks.areDrawn)
        line += QStringLiteral(" --disk");
    if (plan.disks.flush > Duration{})
        line += QStringLiteral(" --flush ") + QString::fromStdString(durationText(plan.disks.flush));
    plan.broken.forEach([&](Rule rule) {
        line += QStringLiteral(" --rule %1=off").arg(QLatin1StringView(ruleName(rule)));
    });
    return line;
}

int tellFinding(QTextStream &out, const WantedSearch &wanted, const explore::SearchResult &result)
{
    const explore::Plan &plan = result.plan;
    const std::uint64_t before = result.finding->turns;
    out << "seed " << plan.seed << ", " << profileName(plan.profile)
        << ": a property is violated at event " << before << "\n  "
        << QString::fromStdString(result.finding->violation.property) << ": "
        << QString::fromStdString(violationSentence(result.finding->violation))
        << "\nrepeat: " << repeatLine(plan) << Qt::endl;
    const FoundFile file(wanted.out, QStringLiteral("found-%1-%2")
                                         .arg(plan.seed)
                                         .arg(QLatin1StringView(profileName(plan.profile))));
    const QString &name = file.name();
    const auto save = [&](const explore::Finding &finding) {
        return file.save(scenarioOf(finding, repeatLine(plan)));
    };
    if (!isStream(name)) { // shortening can take long, and be interrupted
        if (const auto saved = save(*result.finding); !saved)
            return fail(saved.error());
        out << "saved before shortening: " << name << Qt::endl;
    }
    const explore::Finding shrunk =
        explore::shrink(*result.finding, [](const explore::Finding &) { return interruption() == 0; });
    if (interruption() != 0)
        out << "interrupted while shortening, so a shorter run may exist\n";
    out << "shortened: " << shrunk.turns << " events, " << shrunk.story.actions.size()
        << " actions, " << shrunk.story.setup.servers.size() << " servers (were " << before << ", "
        << result.finding->story.actions.size() << ", "
        << result.finding->story.setup.servers.size() << ")\n  "
        << QString::fromStdString(shrunk.violation.property) << ": "
        << QString::fromStdString(violationSentence(shrunk.violation)) << Qt::endl;
    if (const auto saved = save(shrunk); !saved)
        return fail(saved.error());
    out << "written: " << name << " (open it with flotilla, or flotilla-cli run)\n";
    return 3;
}

} // namespace

int runExplore(const QStringList &arguments)
{
    const ExploreChoices choices;
    CliVerb verb(
        QStringLiteral("explore"), choices.all(),
        QStringLiteral("Searches for a run that violates a safety property. It tries thousands "
                       "of runs of 75 s virtual time, with\n"
                       "crashes, partitions, dropped messages and clock jumps. The first run "
                       "found is shortened and written as a scenario.\n"
                       "Exit code: 0 no violation found, 2 wrong usage, 3 a violation was "
                       "found, 4 the scenario cannot be written,\n"
                       "or --shortest has reached its limit of memory."));
    if (const auto code = verb.start(arguments, "explore [options]"))
        return *code;
    const auto wanted = readSearch(verb, choices);
    if (!wanted)
        return fail(wanted.error());
    // Found out now rather than after hours.
    if (QSaveFile attempt(wanted->out);
        !wanted->out.isEmpty() && !isStream(wanted->out) && !attempt.open(QIODevice::WriteOnly))
        return fail(cannotWriteRun(wanted->out, whyUnwritten(attempt)));
    catchInterruption();
    if (wanted->shortest)
        return runShortest(*wanted->shortest);

    QElapsedTimer clock;
    clock.start();
    qint64 told = 0;
    const auto goOn = [&](const Counts &counts) {
        if (!wanted->quiet && clock.elapsed() - told > kTellMillis) {
            told = clock.elapsed();
            QTextStream(stderr) << countsText(counts) << Qt::endl;
        }
        if (interruption() != 0)
            return false;
        return !wanted->hours || static_cast<double>(clock.elapsed()) < *wanted->hours * 3'600'000;
    };
    const explore::SearchResult result = explore::explore(wanted->search, goOn);
    QTextStream report(wanted->out == u"-" ? stderr : stdout);
    report << countsText(result.counts) << Qt::endl;
    if (result.finding)
        return tellFinding(report, *wanted, result);
    if (interruption() != 0) {
        report << "interrupted, without a violation so far; the next seed is " << result.nextSeed << '\n';
        return 0;
    }
    report << "no property was violated\n";
    return 0;
}

} // namespace flotilla
