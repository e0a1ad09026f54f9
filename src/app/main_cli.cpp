#include "app/bench.h"
#include "app/cli_check.h"
#include "app/cli_etcd.h"
#include "app/cli_explore.h"
#include "app/cli_practice.h"
#include "app/cli_recorder.h"
#include "app/cli_render.h"
#include "app/cli_repeat.h"
#include "app/cli_run.h"
#include "app/cli_serve.h"
#include "app/cli_situation.h"
#include "app/cli_verb.h"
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

QStringList verbs()
{
    return {QStringLiteral("run"),     QStringLiteral("drive"),    QStringLiteral("serve"),
            QStringLiteral("client"),  QStringLiteral("render"),   QStringLiteral("check"),
            QStringLiteral("explore"), QStringLiteral("recorder"), QStringLiteral("repeat"),
            QStringLiteral("etcd"),    QStringLiteral("watch"),    QStringLiteral("question"),
            QStringLiteral("grade"),   QStringLiteral("sheet"),    QStringLiteral("situation"),
            QStringLiteral("bench")};
}

QString generalHelp()
{
    return QStringLiteral(
        "Usage: flotilla-cli COMMAND [options]\n\n"
        "Runs clusters of real Raft servers in virtual time, without a window.\n\n"
        "  run FILE    run a scenario and check its expectations\n"
        "  drive       read scenario commands from standard input, answer in JSON\n"
        "  serve       run a cluster in real time, with ports for external clients\n"
        "  client      send commands to a cluster that \"serve\" runs\n"
        "  render FILE draw a scenario or a trace, as a picture or an animation\n"
        "  check FILE  check a trace, or recordings of your own Raft\n"
        "  explore     search for a run that violates a safety property\n"
        "  recorder    write the file that lets your own Raft record itself\n"
        "  repeat N    run a command N times, keep the recordings that break a rule\n"
        "  etcd FILE   run a scenario on real etcd members\n"
        "  watch       show the state of a running etcd cluster; it only reads\n"
        "  question    print a practice question, or judge an answer to it\n"
        "  grade       grade the hand-ins of an assignment, as a CSV table\n"
        "  sheet       write an assignment and its key as PDFs for printing\n"
        "  situation   judge a table of logs: can it exist, who can win, what is safe\n"
        "  bench       measure the speed of this machine and this program\n\n"
        "  --help      show this help; after a command: show its options\n"
        "  --version   show the version\n");
}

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

/// Pictures need fonts, and those a QGuiApplication.
std::unique_ptr<QCoreApplication> makeApplication(int &argc, char **argv)
{
    const std::string_view verb = argc < 2 ? "" : argv[1];
    const bool drawsLogs =
        verb == "situation" && std::any_of(argv, argv + argc, [](const char *word) {
            return std::string_view(word).starts_with("--figure");
        });
    if (verb != "bench" && verb != "render" && verb != "sheet" && !drawsLogs)
        return std::make_unique<QCoreApplication>(argc, argv);
    doWithoutScreen();
    QHashSeed::setDeterministicGlobalSeed(); // Qt writes a PDF's fonts in the order of a hash
    return std::make_unique<QGuiApplication>(argc, argv);
}

int runVerb(const QStringList &arguments)
{
    const QString verb = arguments.value(0);
    if (verb == u"--help" || verb == u"-h" || verb == u"help") {
        QTextStream(stdout) << generalHelp();
        return 0;
    }
    if (verb == u"--version" || verb == u"-v") {
        QTextStream(stdout) << "flotilla-cli " << QCoreApplication::applicationVersion() << '\n';
        return 0;
    }
    if (verb == u"run" || verb == u"drive")
        return runOrDrive(verb, arguments.mid(1));
    if (verb == u"serve")
        return runServe(arguments.mid(1));
    if (verb == u"client")
        return runClient(arguments.mid(1));
    if (verb == u"render")
        return runRender(arguments.mid(1));
    if (verb == u"check")
        return runCheck(arguments.mid(1));
    if (verb == u"explore")
        return runExplore(arguments.mid(1));
    if (verb == u"recorder")
        return runRecorder(arguments.mid(1));
    if (verb == u"repeat")
        return runRepeat(arguments.mid(1));
    if (verb == u"etcd")
        return runEtcd(arguments.mid(1));
    if (verb == u"watch")
        return runWatch(arguments.mid(1));
    if (verb == u"question")
        return runQuestion(arguments.mid(1));
    if (verb == u"grade")
        return runGrade(arguments.mid(1));
    if (verb == u"sheet")
        return runSheet(arguments.mid(1));
    if (verb == u"situation")
        return runSituation(arguments.mid(1));
    if (verb == u"bench")
        return runBench(arguments.mid(1));
    const QString why =
        verb.isEmpty()
            ? QStringLiteral("no command given; use one of: %1")
                  .arg(verbs().join(QStringLiteral(", ")))
            : QStringLiteral("unknown command \"%1\".%2").arg(verb, suggestion(verb, verbs()));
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
    if ((std::fflush(stdout) == 0 && std::ferror(stdout) == 0) || code == kEnvironmentFailed)
        return code;
    complain("standard output cannot be written, so it is incomplete; check the free space, or "
             "the program that reads it");
    return code == 0 ? kEnvironmentFailed : code;
}
