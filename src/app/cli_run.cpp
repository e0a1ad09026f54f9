#include "app/cli_run.h"

#include "app/cli_teller.h"
#include "app/cli_trace_file.h"
#include "app/cli_verb.h"
#include "app/terminal.h"
#include "player/drive.h"
#include "player/runner.h"
#include "scenario/parser.h"
#include "schedule/pure_engine.h"

#include <QCoreApplication>

#include <cstdio>
#include <cstdlib>

namespace flotilla {

namespace {

/// A line of standard input with its end, as soon as it is there; of one that is too long, its
/// beginning. Empty: the end of input.
QByteArray readLine()
{
    QByteArray line;
    for (int c = std::getc(stdin); c != EOF; c = std::getc(stdin)) {
        if (line.size() <= kMaxDriveLine)
            line.append(static_cast<char>(c));
        if (c == '\n')
            break;
    }
    return line;
}

/// "84 events and 61 messages in 812.5 ms; 4 rows in the ledger".
std::string summary(const Engine &engine)
{
    char time[40];
    std::snprintf(time, sizeof time, "%.3f", static_cast<double>(engine.now().micros) / 1000);
    return std::to_string(engine.turns()) + " events and " + std::to_string(engine.sentCount())
           + " messages in " + time + " ms of virtual time; "
           + std::to_string(engine.ledger().size()) + " committed entries in leader_logs.db";
}

} // namespace

Result<std::unique_ptr<Engine>> makeEngine(const CliOptions &options, RunSetup setup,
                                           bool hasPresets)
{
    if (options.seed)
        setup.seed = *options.seed;
    if (options.cluster.resume && hasPresets)
        return Error{"--resume uses the state in the data folder, so the scenario must not have "
                     "preset lines; remove them, or leave out --resume",
                     Fault::BadInput};
    std::unique_ptr<Engine> engine;
    if (options.pure) {
        engine = std::make_unique<PureEngine>(std::move(setup));
    } else {
        auto made = Cluster::make(std::move(setup), options.cluster);
        if (!made)
            return made.error();
        tellOfTrouble(**made);
        engine = *std::move(made);
    }
    engine->setGrant(options.grant);
    return engine;
}

void tellOfTrouble(Cluster &cluster)
{
    QObject::connect(
        &cluster, &Cluster::saveFailureMet, [](const QString &server, const QString &why) {
            complain(server.toStdString()
                     + " is down because its state cannot be saved: " + why.toStdString());
        });
    QObject::connect(&cluster, &Cluster::saveFailureMended, [](const QString &server) {
        complain(server.toStdString() + " can save its state again and was restarted");
    });
    QObject::connect(&cluster, &Cluster::pressed, [&cluster] {
        if (const QString words = cluster.pressure(); !words.isEmpty())
            complain(words.toStdString());
    });
    QObject::connect(&cluster, &Cluster::memoryLost, [&cluster](NodeId server, const QString &why) {
        complain(cluster.names().of(server) + " stays down: " + why.toStdString());
    });
    QObject::connect(&cluster, &Cluster::folderNoted,
                     [](const QString &what) { complain(what.toStdString()); });
}

Result<Done> startTold(Engine &engine)
{
    auto started = engine.start();
    if (auto *cluster = dynamic_cast<Cluster *>(&engine))
        QCoreApplication::sendPostedEvents(cluster);
    return started;
}

int runScenario(const CliOptions &options)
{
    auto script = loadScript(options.file);
    if (!script)
        return fail(script.error());
    std::unique_ptr<TraceFile> trace;
    if (!options.traceFile.isEmpty()) {
        auto opened = TraceFile::open(options.traceFile);
        if (!opened)
            return fail(opened.error());
        trace = *std::move(opened);
    }
    auto engine = makeEngine(options, script->setup, script->hasPresets);
    if (!engine)
        return fail(engine.error());
    Teller teller;
    const bool tells = !options.quiet && options.traceFile != u"-";
    if (trace)
        (*engine)->addSink(trace->sink());
    if (tells)
        (*engine)->addSink(&teller);
    if (const auto started = startTold(**engine); !started)
        return fail(started.error());

    bool couldSave = true;
    if (const auto *cluster = dynamic_cast<Cluster *>(engine->get()))
        QObject::connect(cluster, &Cluster::saveFailureMet, [&couldSave] { couldSave = false; });
    Runner runner(*std::move(script), **engine, [&](const Statement &statement) {
        if (tells)
            teller.note(statement);
    });
    const auto played = runner.advance(Instant::never(), kAllTurns);
    const Ending ending = runner.ending().value_or(Ending::Broken);
    int code = exitCode(couldSave || ending == Ending::Violated ? ending : Ending::Broken);
    if (!played) {
        std::fflush(stdout);
        say(stderr, played.error().message);
    }
    if (tells)
        say(stdout, summary(**engine));
    if (trace)
        if (const auto closed = trace->close(); !closed) {
            const int environment = fail(closed.error());
            code = code == 0 ? environment : code;
        }
    return code;
}

int runDrive(const CliOptions &options)
{
    std::unique_ptr<TraceFile> trace;
    if (!options.traceFile.isEmpty()) {
        auto opened = TraceFile::open(options.traceFile);
        if (!opened)
            return fail(opened.error());
        trace = *std::move(opened);
    }
    Cluster *cluster = nullptr; // the drive's
    Drive drive([&](RunSetup setup, bool hasPresets) -> Result<std::unique_ptr<Engine>> {
        auto engine = makeEngine(options, std::move(setup), hasPresets);
        if (!engine)
            return engine.error();
        cluster = dynamic_cast<Cluster *>(engine->get());
        if (trace)
            (*engine)->addSink(trace->sink());
        if (const auto started = startTold(**engine); !started)
            return started.error();
        return engine;
    });
    const auto tell = [](const std::string &answer) {
        if (answer.empty())
            return true;
        std::puts(answer.c_str());
        return std::fflush(stdout) == 0;
    };
    while (!drive.ended()) {
        const QByteArray line = readLine();
        if (line.isEmpty())
            break;
        if (cluster)
            cluster->restartWhoCanSave();
        if (!tell(drive.answer(line)))
            break; // nobody listens any more
    }
    tell(drive.finish());
    int code = drive.exitCode();
    if (trace)
        if (const auto closed = trace->close(); !closed) {
            const int environment = fail(closed.error());
            code = code == 0 ? environment : code;
        }
    return code;
}

} // namespace flotilla
