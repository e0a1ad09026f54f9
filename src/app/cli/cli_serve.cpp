#include "app/cli/cli_verbs.h"

#include "app/cli/cli_run.h"
#include "app/cli/cli_verb.h"
#include "app/serve/serve_dialogue.h"
#include "app/terminal.h"
#include "servers/cluster/client_ports.h"
#include "servers/cluster/folder_history.h"
#include "servers/data_folder/run_directory.h"
#include "servers/link/client_key.h"
#include "servers/node/mailbox.h"
#include "session/drive.h"
#include "session/player/runner.h"

#include <QCoreApplication>
#include <QScopeGuard>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <csignal>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

/// How often it looks for an interruption, the end of a wait, and new steps of the story.
constexpr auto kServePoll = 10ms;

struct ServeChoices {
    QCommandLineOption nodes = cliOption(
        "nodes", "Number of servers, 1 to 15. Default: 3, or the servers of the resumed run.", "N",
        "3");
    QCommandLineOption port =
        cliOption("port",
                  "Port for clients of S1, on this machine only. S2 uses the next port, and "
                  "so on. Default: free ports, which are printed.",
                  "P", "0");
    QCommandLineOption key =
        cliOption("key",
                  "File with the key that clients need; it is created if it is missing. Give "
                  "other users a copy. Default: a file that only you can read.",
                  "FILE");
    QCommandLineOption speed = cliOption(
        "speed", "Speed of virtual time; 1 is real time, 0.1 ten times slower.", "X", "1");
    QCommandLineOption data = cliOption(
        "data",
        "Folder for the servers' files and leader_logs.db. It must be new or empty, unless "
        "--resume is given. The run is recorded there as run.flotilla, a scenario that repeats "
        "it without the clients. Default: a temporary folder.",
        "DIR");
    QCommandLineOption resume = cliOption("resume", "Continue with the state in the data folder.");
    QCommandLineOption seed = cliOption("seed", "Seed of all random values.", "N", "1");
    QCommandLineOption trace =
        cliOption("trace", "Write a trace to this file, one JSON object per line.", "OUT.ndjson");
    QCommandLineOption story = cliOption(
        "story",
        "Tell the story on standard error. At a terminal, it is told without this option.");
    QCommandLineOption json =
        cliOption("json", "Answer in JSON at a terminal too, without a prompt, and continue after "
                          "the end of the input.");
    QCommandLineOption words =
        cliOption("words", "Answer in words in a pipe too, with the story between the answers, and "
                           "without a prompt.");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {nodes, port, key, speed, data, resume, seed, trace, story, json, words};
    }
};

struct WantedService {
    int nodes = 3;
    quint16 port = 0;
    QString keyFile;
    double speed = 1;
    std::uint64_t seed = 1;
    ClusterOptions cluster;
    std::optional<StoredSetup> stored; ///< of the resumed run, unless --nodes is given
    QString traceFile;
    ServeMode mode = ServeMode::Json;
    bool tellsStory = false;
};

/// That can change which servers the folder has, so it comes before they are read.
Result<Done> settleFolder(const RunDirectory &directory)
{
    if (!FolderHistory::isUnsettled(directory))
        return Done{};
    auto folder = DataFolder::open(directory.path(), true);
    if (!folder)
        return folder.error();
    FolderHistory history(*std::move(folder));
    auto done = history.settleFiles();
    for (const QString &note : history.notes())
        complain(note.toStdString());
    return done;
}

Result<WantedService> readService(const CliVerb &serve, const ServeChoices &choices)
{
    if (const QStringList more = serve.files(); !more.isEmpty())
        return serve.wrong(QStringLiteral("unexpected argument \"%1\": serve takes options only")
                               .arg(more.front()));
    if (serve.isSet(choices.json) && serve.isSet(choices.words))
        return serve.wrong(QStringLiteral("use only one of --json and --words"));

    WantedService wanted;
    bool ok = false;
    wanted.nodes = serve.value(choices.nodes).toInt(&ok);
    if (!ok || wanted.nodes < 1 || wanted.nodes > static_cast<int>(kMaxServers))
        return serve.mustBe(choices.nodes, "a number from 1 to " + std::to_string(kMaxServers));
    wanted.port = serve.value(choices.port).toUShort(&ok);
    if (!ok)
        return serve.mustBe(choices.port, "a number from 1 to 65535");
    wanted.speed = serve.value(choices.speed).toDouble(&ok);
    if (!ok || !(wanted.speed > 0 && wanted.speed <= kMostServeSpeed))
        return serve.mustBe(
            choices.speed,
            QStringLiteral("a number greater than 0 and at most %1").arg(kMostServeSpeed));
    const auto seed = serve.seedIn(choices.seed);
    if (!seed)
        return seed.error();
    const auto folder = serve.nameIn(choices.data);
    const auto trace = serve.nameIn(choices.trace);
    const auto keyFile = serve.nameIn(choices.key);
    for (const auto *named : {&folder, &trace, &keyFile})
        if (!*named)
            return named->error();
    wanted.keyFile = *keyFile;
    wanted.seed = *seed;
    wanted.cluster.dataFolder = *folder;
    wanted.cluster.resume = serve.isSet(choices.resume);
    if (wanted.cluster.resume && folder->isEmpty())
        return serve.wrong(
            QStringLiteral("--resume needs --data DIR, the folder of the run to continue"));
    const RunDirectory directory(*folder);
    if (const auto settled = wanted.cluster.resume ? settleFolder(directory) : Done{}; !settled)
        return settled.error();
    if (wanted.cluster.resume && !serve.isSet(choices.nodes))
        wanted.stored = directory.storedSetup();
    wanted.cluster.guessesServers = wanted.cluster.resume && !directory.memberList()
                                    && (!wanted.stored || wanted.stored->isGuess);
    wanted.cluster.oracle = false;
    if (serve.isSet(choices.words))
        wanted.mode = ServeMode::Words;
    else if (isAtTerminal() && !serve.isSet(choices.json))
        wanted.mode = ServeMode::Interactive;
    wanted.tellsStory = wanted.mode != ServeMode::Json || serve.isSet(choices.story);
    wanted.traceFile = *trace;
    if (wanted.traceFile == u"-")
        return serve.wrong(QStringLiteral("--trace - is not possible here, because the answers go "
                                          "to standard output; give --trace a file name"));
    return wanted;
}

std::atomic<bool> interrupted = false;

/// Returns the servers of the resumed run, or else S1, S2 and so on.
Names serversToStart(const WantedService &wanted)
{
    Names names;
    if (wanted.stored)
        names.servers = wanted.stored->setup.names().servers;
    else
        for (int i = 1; i <= wanted.nodes; ++i)
            names.servers.push_back("S" + std::to_string(i));
    return names;
}

/// Fails if the key file or the ports that the user has named cannot be used. The back end opens
/// the ports only after the run has begun, and by then a resumed folder has a new record.
Result<Done> tryClientPorts(const WantedService &wanted)
{
    if (wanted.port == 0 && wanted.keyFile.isEmpty())
        return Done{};
    const auto key = ClientKeyFile(wanted.keyFile).readOrCreate();
    if (!key)
        return key.error();
    const auto ports = ClientPorts::open(wanted.port, serversToStart(wanted), *key);
    return ports ? Result<Done>(Done{}) : ports.error();
}

QString clusterLine(const WantedService &wanted)
{
    QStringList names;
    for (const std::string &name : serversToStart(wanted).servers)
        names << QString::fromStdString(name);
    QStringList voters = names;
    if (const auto &stored = wanted.stored) {
        voters.clear();
        stored->setup.voters.forEach([&](NodeId id) { voters << names[id.value]; });
    }
    return QStringLiteral("cluster %1 voters=%2 seed=%3")
        .arg(names.join(u' '), voters.join(u','))
        .arg(wanted.seed);
}

/// Plays the cluster at the wall clock's pace, with the lines of standard input, until it ends.
Result<int> runCluster(const WantedService &wanted, ServeStreams &output)
{
    CliSession cli([&output](std::string_view why) { output.tellProblem(why); });
    Session &session = cli.session();
    if (const auto added =
            cli.addTrace(wanted.traceFile, {QStringLiteral("-")}, wanted.cluster.dataFolder);
        !added)
        return added.error();
    Drive drive(session, [&](Script script) {
        RunSource source = RunSource::of(std::move(script));
        source.options = wanted.cluster;
        source.isInteractive = false;
        source.settings[QStringLiteral("endless")] = true;
        source.settings[QStringLiteral("story")] = wanted.tellsStory;
        source.journalFolder = wanted.cluster.dataFolder;
        return source;
    });
    ServeDialogue dialogue(session, drive, output, [] { return interrupted.load(); });
    session.addSink(&dialogue);
    const auto closing = qScopeGuard([&] { session.close(); }); // before its sink is gone
    auto begun = drive.begin(clusterLine(wanted));
    if (begun)
        begun = session.backend()->handle(request::TakeClients{true, wanted.port, wanted.keyFile});
    if (!begun)
        return begun.error();
    Backend &backend = *session.backend();
    BackendReport report;
    backend.report(report);
    for (const ServerView &server : report.view->servers)
        if (report.clientPort != 0)
            output.tell({server.name + " takes clients at 127.0.0.1:"
                         + std::to_string(report.clientPort + server.id.value)});
    if (output.isForPerson())
        output.tell(serveGreeting(report.ledgerFile, !wanted.cluster.dataFolder.isEmpty()));
    else if (output.answersInWords())
        output.tell(ledgerPlaceWords(report.ledgerFile, !wanted.cluster.dataFolder.isEmpty()));

    // The cluster runs the event loop while it works, so the loop may end only between two requests.
    bool isOver = false;
    const auto end = [&] {
        isOver = true;
        session.pause();
        QCoreApplication::quit();
    };
    std::optional<Error> failure;
    QTimer poll;
    QObject::connect(&session, &Session::failed, &poll, [&](const QString &why) {
        failure = Error{why.toStdString(), Fault::Environment};
        end();
    });
    const auto whenIdle = [&](std::function<void()> work) {
        session.post([&, work = std::move(work)] {
            if (isOver)
                return;
            work();
            if (interrupted)
                dialogue.stopWaiting();
            if (interrupted || drive.ended())
                end();
        });
    };
    QObject::connect(&poll, &QTimer::timeout, [&, isDue = std::make_shared<bool>(false)] {
        if (!std::exchange(*isDue, true))
            whenIdle([&, isDue] {
                *isDue = false;
                output.tellStory(backend, false);
                dialogue.look();
            });
    });
    dialogue.begin(wanted.speed);
    Mailbox mainThread;
    output.input().start([&](const InputBatch &batch) {
        const auto take = [&, batch] {
            dialogue.take(batch);
            if (!drive.ended())
                output.input().readOn();
        };
        mainThread.post([&, take] { whenIdle(take); });
    });
    poll.start(kServePoll);
    QCoreApplication::exec();
    poll.stop();
    isOver = true;
    output.closeInput();
    if (failure)
        return *failure;
    output.tellStory(backend, true);
    bool hasFailed = dialogue.hasFailedLines();
    for (const ClientView &client : backend.engine()->clients())
        if (client.status.open && !backend.engine()->isOutside(client.id)) {
            output.tellProblem("the servers have stopped, but " + unansweredWords(client));
            hasFailed = true;
        }
    if (dialogue.hasLeftMemberChangeUnfinished()) {
        output.tellProblem("the servers have stopped, but the change of members is not done. It "
                           "needs its new servers and a majority up and connected");
        hasFailed = true;
    }
    dialogue.tellFailures();
    const int code = cli.finish(drive.exitCode());
    return code == 0 && hasFailed && !interrupted && !isTerminal(stdin) ? exitCode(Ending::Failed)
                                                                        : code;
}

Result<int> runService(const WantedService &wanted)
{
    if (const auto tried = wanted.cluster.resume ? tryClientPorts(wanted) : Done{}; !tried)
        return tried.error();
    ServeStreams output(wanted.mode, wanted.tellsStory);
    auto code = runCluster(wanted, output);
    const bool isWritten = output.finishOutput([] { return interrupted.load(); });
    if (!isWritten && code && *code != exitCode(Ending::Violated))
        return Error{std::string(kUnwritableOutput), Fault::Environment};
    return code;
}

} // namespace

int runServe(const QStringList &arguments)
{
    const ServeChoices choices;
    CliVerb verb(QStringLiteral("serve"), choices.all(),
                 QStringLiteral(
                     "Runs a cluster in real time, with a port for external clients at each "
                     "server (see flotilla-cli client).\n"
                     "It reads send TEXT, commits, status, help, and scenario commands such as "
                     "\"crash leader\" from standard input.\n"
                     "At a terminal, it tells what happens. Elsewhere, it answers each line "
                     "with a line of JSON, unless you add --words.\n"
                     "send and quit wait for answers, \"crash leader\" for an election, and piped "
                     "status and commits for both.\n"
                     "It ends at \"quit\" or \"end\", or when it is interrupted (Ctrl+C).\n"
                     "Exit code: 1 a piped line has failed or a message has no answer, 2 wrong "
                     "usage, 3 a safety property was violated, 4 disk or network error."));
    verb.setExamples("  flotilla-cli serve --data demo\n"
                     "      start three servers; then type: send hello\n"
                     "  flotilla-cli serve --data demo --resume\n"
                     "      continue with their files\n"
                     "  flotilla-cli serve --nodes 5 --port 7001\n"
                     "      start five servers, which take clients at the ports 7001 to 7005\n");
    if (const auto code = verb.start(arguments, "serve [options]"))
        return *code;
    std::signal(SIGINT, [](int) { interrupted = true; });
    std::signal(SIGTERM, [](int) { interrupted = true; });
    const auto wanted = readService(verb, choices);
    const auto code = wanted ? runService(*wanted) : Result<int>(wanted.error());
    return code ? *code : fail(code.error());
}

} // namespace flotilla
