#include "app/cli_etcd.h"

#include "app/cli_teller.h"
#include "app/cli_trace_file.h"
#include "app/cli_verb.h"
#include "app/terminal.h"
#include "etcd/etcd_player.h"
#include "etcd/etcd_script.h"
#include "explain/violation_words.h"
#include "input/trace_file.h"
#include "player/runner.h"
#include "scenario/parser.h"

#include <QEventLoop>
#include <QTemporaryDir>
#include <QTextStream>

namespace flotilla {

namespace {

struct EtcdChoices {
    QCommandLineOption trace{
        QStringLiteral("trace"),
        QStringLiteral("Write a trace to this file, one JSON object per line."),
        QStringLiteral("OUT.ndjson")};
    QCommandLineOption program{
        QStringLiteral("program"),
        QStringLiteral("The etcd server to start. Default: etcd, found in PATH."),
        QStringLiteral("FILE"), QStringLiteral("etcd")};
    QCommandLineOption data{QStringLiteral("data"),
                            QStringLiteral("Folder for the members' data and output. It must be "
                                           "new or empty, and is kept. Default: a temporary "
                                           "folder."),
                            QStringLiteral("DIR")};
    QCommandLineOption quiet{QStringLiteral("quiet"), QStringLiteral("Print errors only.")};
};

CliVerb etcdVerb(const EtcdChoices &choices)
{
    CliVerb verb(QStringLiteral("etcd"),
                 {choices.trace, choices.program, choices.data, choices.quiet},
                 QStringLiteral("Plays a scenario on real etcd members, which are started on this "
                                "machine and ended with the run. Time is real time.\n"
                                "Exit code: 0 success, 1 a line failed, 2 the scenario cannot be "
                                "read or does not apply to etcd, 3 a safety property was violated, "
                                "4 etcd, disk or network error."));
    verb.takesFile(QStringLiteral("The scenario (.flotilla)."));
    return verb;
}

/// Returns 3 if the trace shows that a safety property was violated.
int checkRun(const QString &traceFile)
{
    const auto verdict = checkTraceFile(traceFile);
    if (!verdict)
        return fail(verdict.error());
    for (const Proof &proof : verdict->proofs)
        complain("a safety property does not hold: " + proof.violation.property + ": "
                 + violationSentence(proof.violation));
    return verdict->proofs.empty() ? 0 : exitCode(Ending::Violated);
}

int playOn(EtcdCluster &cluster, const Script &script, bool quiet)
{
    QObject::connect(&cluster, &EtcdCluster::misfitMet, [](const QString &what) {
        complain("a message was not understood, and was passed on: " + what.toStdString());
    });
    QObject::connect(
        &cluster, &EtcdCluster::memberLost, [](const QString &member, const QString &lastWords) {
            complain(member.toStdString() + " has ended unexpectedly: " + lastWords.toStdString());
        });
    const auto begins = [&](const Statement &statement) {
        if (!quiet)
            Teller::note(statement);
        std::fflush(stdout); // the run is read while it happens
        return EtcdPlayer::Cue::Play;
    };
    EtcdPlayer player(script, cluster,
                      {begins, [](const Statement &) {}, [&] { cluster.setSpeed(1); }});
    Result<Done> played = Done{};
    QEventLoop loop;
    QTimer timer;
    QObject::connect(&timer, &QTimer::timeout, &loop, [&] {
        played = player.goOn();
        if (player.isFinished()) {
            timer.stop();
            loop.quit();
        }
    });
    QObject::connect(&cluster, &EtcdCluster::told, &loop, [&] { player.look(); });
    QObject::connect(&cluster, &EtcdCluster::began, &loop, [&] {
        if (!quiet)
            say(stdout, "clients can connect: " + cluster.clientCommand().toStdString());
        timer.start(std::chrono::milliseconds(2));
    });
    QObject::connect(&cluster, &EtcdCluster::failed, &loop, [&](const QString &why) {
        played = Error{why.toStdString(), Fault::Environment};
        loop.quit();
    });
    cluster.start();
    loop.exec();
    if (played && cluster.contradiction())
        complain("an event is missing in the trace: " + *cluster.contradiction());
    if (played)
        return 0;
    std::fflush(stdout);
    say(stderr, played.error().message);
    return exitCode(played.error().fault == Fault::Environment ? Ending::Broken : Ending::Failed);
}

} // namespace

int runEtcd(const QStringList &arguments)
{
    const EtcdChoices choices;
    CliVerb verb = etcdVerb(choices);
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << verb.help({QStringLiteral("etcd SCENARIO [options]")});
        return 0;
    }
    if (const auto read = verb.read(arguments); !read)
        return fail(read.error());
    if (verb.files().size() != 1)
        return fail(verb.wrong(QStringLiteral("etcd needs the name of one scenario")));
    const auto traceName = verb.nameIn(choices.trace);
    const auto data = verb.nameIn(choices.data);
    for (const auto *named : {&traceName, &data})
        if (!*named)
            return fail(named->error());
    const auto script = loadScript(verb.files().front());
    if (!script)
        return fail(script.error());
    auto options = etcdOptionsOf(*script);
    if (!options)
        return fail(options.error());
    options->program = verb.value(choices.program);
    options->dataFolder = *data;

    const QTemporaryDir folder; // the run is checked, whether its trace is kept or not
    const bool isKept = !traceName->isEmpty() && *traceName != u"-";
    const QString checkedName = isKept ? *traceName : folder.filePath(QStringLiteral("run.ndjson"));
    const auto trace = TraceFile::open(checkedName);
    if (!trace)
        return fail(trace.error());
    const auto cluster = EtcdCluster::make(*std::move(options));
    if (!cluster)
        return fail(cluster.error());
    (*cluster)->addSink((*trace)->sink());
    std::unique_ptr<TraceFile> output; // of a trace to standard output
    if (*traceName == u"-") {
        auto opened = TraceFile::open(*traceName);
        if (!opened)
            return fail(opened.error());
        output = *std::move(opened);
        (*cluster)->addSink(output->sink());
    }
    Teller teller;
    const bool tells = !verb.isSet(choices.quiet) && !output;
    if (tells)
        (*cluster)->addSink(&teller);
    const int code = playOn(**cluster, *script, !tells);
    for (TraceFile *file : {trace->get(), output.get()})
        if (file)
            if (const auto closed = file->close(); !closed)
                return fail(closed.error());
    const bool hasBegun = code != exitCode(Ending::Broken);
    const int checked = hasBegun ? checkRun(checkedName) : 0;
    return checked == 0 ? code : checked;
}

} // namespace flotilla
