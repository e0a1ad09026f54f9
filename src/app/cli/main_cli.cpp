#include "app/cli/cli_run.h"
#include "app/cli/cli_verb.h"
#include "app/cli/cli_verbs.h"
#include "app/exact_timers.h"
#include "app/terminal.h"
#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"

#include <QCoreApplication>
#include <QGuiApplication>
#include <QHashFunctions>
#include <QTextStream>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string_view>

namespace {

using namespace flotilla;

constexpr int kEnvironmentFailed = 4;

int runOrDrive(const QString &verb, const QStringList &arguments)
{
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << helpText(verb) << "\nScenario commands:\n" << Parser::help();
        return 0;
    }
    const auto options = readCliOptions(verb, arguments);
    if (!options)
        return fail(options.error());
    return verb == u"run" ? runScenario(*options) : runDrive(*options);
}

struct Verb {
    const char *usage; ///< its name, and what follows it
    const char *about;
    int (*run)(const QStringList &arguments);
};

/// So many come first, and stand apart in the help.
constexpr std::size_t kMainVerbs = 4;
constexpr Verb kVerbs[] = {
    {"serve", "run a cluster in real time, for you and for external clients", runServe},
    {"client", "send commands to a cluster that \"serve\" runs", runClient},
    {"run FILE", "run a scenario and check its expectations",
     [](const QStringList &rest) { return runOrDrive(QStringLiteral("run"), rest); }},
    {"render FILE", "draw a scenario or a trace, as a picture or an animation", runRender},
    {"drive", "read scenario commands from standard input, answer in JSON",
     [](const QStringList &rest) { return runOrDrive(QStringLiteral("drive"), rest); }},
    {"check FILE", "check a trace, or recordings of your own Raft", runCheck},
    {"explore", "search for a run that violates a safety property", runExplore},
    {"recorder", "write the file that lets your own Raft record itself", runRecorder},
    {"repeat N", "run a command N times, keep the recordings that break a rule", runRepeat},
    {"etcd FILE", "run a scenario on real etcd members", runEtcd},
    {"watch", "show the state of a running etcd cluster; it only reads", runWatch},
    {"question", "print a practice question, or judge an answer to it", runQuestion},
    {"grade", "grade the hand-ins of an assignment, as a CSV table", runGrade},
    {"sheet", "write an assignment and its key as PDFs for printing", runSheet},
    {"situation", "judge a table of logs: can it exist, who can win, what is safe", runSituation},
    {"bench", "measure the speed of this machine and this program", runBench},
};

void printVerbs()
{
    std::puts("Examples:\n"
              "  flotilla-cli serve --data demo\n"
              "      start three servers; then send messages and crash servers by typing\n"
              "  flotilla-cli run :/flotilla/scenarios/walkthrough.flotilla --explain\n"
              "      walk through Raft, with a scenario that is built in\n\n"
              "Usage: flotilla-cli COMMAND [options]\n\n"
              "Runs clusters of real Raft servers in virtual time, without a window.\n");
    for (const Verb &verb : kVerbs)
        std::printf("%s  %-11s %s\n", &verb == &kVerbs[kMainVerbs] ? "\nFurther commands:\n" : "",
                    verb.usage, verb.about);
    std::puts("\n  --help      show this help; after a command: show its options\n"
              "  --version   show the version");
}

/// Pictures need fonts, and those a QGuiApplication.
std::unique_ptr<QCoreApplication> makeApplication(int &argc, char **argv)
{
    const std::string_view verb = argc < 2 ? "" : argv[1];
    const bool draws = std::any_of(argv, argv + argc, [](std::string_view word) {
        return word.starts_with("--figure") || word.starts_with("--plot");
    });
    if (verb != "bench" && verb != "render" && verb != "sheet" && !draws)
        return std::make_unique<QCoreApplication>(argc, argv);
    doWithoutScreen();
    QHashSeed::setDeterministicGlobalSeed(); // Qt writes a PDF's fonts in the order of a hash
    return std::make_unique<QGuiApplication>(argc, argv);
}

int runVerb(const QStringList &arguments)
{
    const QString verb = arguments.value(0);
    if (verb == u"--help" || verb == u"-h" || verb == u"help") {
        printVerbs();
        return 0;
    }
    if (verb == u"--version" || verb == u"-v") {
        QTextStream(stdout) << "flotilla-cli " << QCoreApplication::applicationVersion() << '\n';
        return 0;
    }
    QStringList names;
    for (const Verb &known : kVerbs) {
        names << QString::fromLatin1(known.usage).section(u' ', 0, 0);
        if (names.last() == verb)
            return known.run(arguments.mid(1));
    }
    const QString why =
        verb.isEmpty()
            ? QStringLiteral("no command given; use one of: %1")
                  .arg(names.join(QStringLiteral(", ")))
            : QStringLiteral("unknown command \"%1\".%2").arg(verb, suggestion(verb, names));
    return fail({why.toStdString() + " (see flotilla-cli --help)", Fault::BadInput});
}

} // namespace

int main(int argc, char **argv)
{
    joinTerminal();
    raiseFileLimit();
    keepTimersExact();
    matchWithoutJit();
    const auto app = makeApplication(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("flotilla-cli"));
    QCoreApplication::setApplicationVersion(QStringLiteral(FLOTILLA_VERSION));
    const int code = runVerb(QCoreApplication::arguments().mid(1));
    const bool isWritten = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
    if (!isWritten && code != kEnvironmentFailed)
        complain(kUnwritableOutput);
    if (interruption() != 0)
        return endByInterruption();
    return code == 0 && !isWritten ? kEnvironmentFailed : code;
}
