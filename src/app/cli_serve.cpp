#include "app/cli_verbs.h"

#include "app/cli_printer.h"
#include "app/cli_run.h"
#include "app/cli_serve_words.h"
#include "app/cli_story.h"
#include "app/cli_verb.h"
#include "app/terminal.h"
#include "model/story/run_story.h"
#include "servers/cluster/folder_history.h"
#include "servers/data_folder/run_directory.h"
#include "session/drive.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <csignal>

#ifdef Q_OS_UNIX
#include <unistd.h>
#else
#include <io.h>
#include <thread>
#endif

namespace flotilla {

namespace {

using namespace std::chrono_literals;

/// How often it looks whether it was interrupted, and for new steps of the story.
constexpr auto kInterruptPoll = 20ms;
constexpr double kMostSpeed = 1000;

struct ServeChoices {
    QCommandLineOption nodes = cliOption(
        "nodes", "Number of servers, 1 to 15. Default: 3, or the servers of the resumed run.", "N",
        "3");
    QCommandLineOption port =
        cliOption("port",
                  "Port for clients of S1, on this machine only. S2 uses the next port, and "
                  "so on. Default: free ports, which are printed.",
                  "P", "0");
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
        "story", "Tell the story on standard error. At a terminal, it is told without this option.");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {nodes, port, speed, data, resume, seed, trace, story};
    }
};

struct WantedService {
    int nodes = 3;
    quint16 port = 0;
    double speed = 1;
    std::uint64_t seed = 1;
    ClusterOptions cluster;
    std::optional<StoredSetup> stored; ///< of the resumed run, unless --nodes is given
    QString traceFile;
    bool isForPerson = false;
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

    WantedService wanted;
    bool ok = false;
    wanted.nodes = serve.value(choices.nodes).toInt(&ok);
    if (!ok || wanted.nodes < 1 || wanted.nodes > static_cast<int>(kMaxServers))
        return serve.mustBe(choices.nodes, "a number from 1 to " + std::to_string(kMaxServers));
    wanted.port = serve.value(choices.port).toUShort(&ok);
    if (!ok)
        return serve.mustBe(choices.port, "a number from 1 to 65535");
    wanted.speed = serve.value(choices.speed).toDouble(&ok);
    if (!ok || !(wanted.speed > 0 && wanted.speed <= kMostSpeed))
        return serve.mustBe(
            choices.speed,
            QStringLiteral("a number greater than 0 and at most %1").arg(kMostSpeed));
    const auto seed = serve.seedIn(choices.seed);
    if (!seed)
        return seed.error();
    const auto folder = serve.nameIn(choices.data);
    const auto trace = serve.nameIn(choices.trace);
    for (const auto *named : {&folder, &trace})
        if (!*named)
            return named->error();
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
    wanted.isForPerson = isAtTerminal();
    wanted.tellsStory = wanted.isForPerson || serve.isSet(choices.story);
    wanted.traceFile = *trace;
    if (wanted.traceFile == u"-")
        return serve.wrong(QStringLiteral("--trace - is not possible here, because the answers go "
                                          "to standard output; give --trace a file name"));
    return wanted;
}

using TakeLine = std::function<void(const QByteArray &)>;

/// Splits a stream of bytes into lines. An empty one, without a line end, follows the last.
class LineSplitter {
public:
    explicit LineSplitter(TakeLine take) : m_take(std::move(take)) {}

    /// Adds what was read; no bytes mean the end of the stream.
    void add(std::string_view bytes)
    {
        for (const char c : bytes) {
            if (m_line.size() <= kMaxDriveLine)
                m_line += c;
            if (c == '\n')
                m_take(std::exchange(m_line, {}));
        }
        if (bytes.empty() && !m_line.isEmpty()) // the last line may lack its end
            m_take(std::exchange(m_line, {}));
        if (bytes.empty())
            m_take({});
    }

private:
    TakeLine m_take;
    QByteArray m_line;
};

/// Calls with each line of standard input as it comes; an event loop has to run.
class InputLines {
public:
#ifdef Q_OS_UNIX
    explicit InputLines(TakeLine take)
        : m_splitter(std::move(take)), m_notifier(STDIN_FILENO, QSocketNotifier::Read)
    {
        QObject::connect(&m_notifier, &QSocketNotifier::activated, [this] {
            std::array<char, 4096> bytes{};
            const auto count = ::read(STDIN_FILENO, bytes.data(), bytes.size());
            m_notifier.setEnabled(count > 0);
            m_splitter.add({bytes.data(), static_cast<std::size_t>(std::max<long>(count, 0))});
        });
    }

private:
    LineSplitter m_splitter;
    QSocketNotifier m_notifier;
#else
    /// A console is no socket, so a thread reads it. It does not use std::cin: the C library locks a stream while it
    /// waits for input, and Microsoft's waits for that lock when the program ends.
    explicit InputLines(TakeLine take) : m_take(std::make_shared<TakeLine>(std::move(take)))
    {
        const std::weak_ptr<TakeLine> wanted = m_take;
        LineSplitter splitter([wanted](const QByteArray &line) {
            QMetaObject::invokeMethod(QCoreApplication::instance(), [wanted, line] {
                if (const auto known = wanted.lock())
                    (*known)(line);
            });
        });
        std::thread([splitter]() mutable {
            std::array<char, 4096> bytes{};
            for (int count = 1; count > 0;) {
                count = _read(_fileno(stdin), bytes.data(), static_cast<unsigned>(bytes.size()));
                splitter.add({bytes.data(), static_cast<std::size_t>(std::max(count, 0))});
            }
        }).detach();
    }

private:
    std::shared_ptr<TakeLine> m_take;
#endif
};

std::atomic<bool> interrupted = false;

/// What `serve` prints: sentences for a person, or JSON for a program.
class ServeOutput {
public:
    explicit ServeOutput(const WantedService &wanted)
    {
        if (wanted.tellsStory)
            m_errors.emplace(stderr);
        if (wanted.isForPerson)
            m_terminal.emplace(stdout);
    }

    /// Prints on standard output, at once.
    void tell(const PrintedLines &lines)
    {
        for (const std::string &line : lines)
            if (m_terminal)
                m_terminal->print(line);
            else
                std::puts(line.c_str());
        std::fflush(stdout);
    }
    /// isEvident: a person sees the result anyway.
    void answer(const std::string &json, bool isEvident)
    {
        const PrintedLines lines = m_terminal ? answerForPerson(json) : PrintedLines{json};
        tell(lines.empty() && !isEvident ? PrintedLines{"ok"} : lines);
    }
    void tellProblem(std::string_view why)
    {
        if (m_errors)
            m_errors->print("flotilla-cli: " + std::string(why));
        else
            complain(why);
    }
    void tellStory(Backend &backend, bool isLast)
    {
        if (auto &printer = m_terminal ? m_terminal : m_errors)
            for (const std::string &line : m_story.newLines(backend, isLast))
                printer->print(line);
    }

private:
    std::optional<BackgroundPrinter> m_errors;   ///< only with a story
    std::optional<BackgroundPrinter> m_terminal; ///< only for a person
    LiveStory m_story;
};

QString clusterLine(const WantedService &wanted)
{
    QStringList names;
    for (int i = 1; i <= wanted.nodes; ++i)
        names << QStringLiteral("S%1").arg(i);
    QStringList voters = names;
    if (const auto &stored = wanted.stored) {
        names.clear();
        voters.clear();
        for (const ServerSetup &server : stored->setup.servers)
            names << QString::fromStdString(server.name);
        stored->setup.voters.forEach([&](NodeId id) { voters << names[id.value]; });
    }
    return QStringLiteral("cluster %1 voters=%2 seed=%3")
        .arg(names.join(u' '), voters.join(u','))
        .arg(wanted.seed);
}

/// Plays the cluster at the wall clock's pace, with the lines of standard input, until it ends.
Result<int> runService(const WantedService &wanted)
{
    ServeOutput output(wanted);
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
    auto begun = drive.begin(clusterLine(wanted), [&](const QString &line) {
        return takeServeWord(line, session, drive);
    });
    if (begun)
        begun = session.backend()->handle(request::TakeClients{true, wanted.port});
    if (!begun)
        return begun.error();
    Backend &backend = *session.backend();
    BackendReport report;
    backend.report(report);
    for (const ServerView &server : report.view->servers)
        output.tell({server.name + " takes clients at 127.0.0.1:"
                     + std::to_string(report.clientPort + server.id.value)});
    if (wanted.isForPerson)
        output.tell(serveGreeting(report.ledgerFile, !wanted.cluster.dataFolder.isEmpty()));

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
    QObject::connect(&poll, &QTimer::timeout, [&] {
        if (interrupted)
            session.post(end);
        else if (wanted.tellsStory)
            session.post([&] { output.tellStory(backend, false); });
    });
    const auto answer = [&](const QByteArray &line) {
        if (line.isEmpty() && wanted.isForPerson) // a program's cluster runs on without input
            end();
        if (line.isEmpty() || isOver)
            return;
        const auto steps = [&] { return backend.timeline().story().stepCount(); };
        const std::size_t before = steps();
        if (const std::string text = drive.answer(line); !text.empty())
            output.answer(text, steps() > before || drive.ended());
        if (drive.ended())
            end();
    };
    // Queued, so that all lines of one read are taken before the next read.
    const InputLines input([&](const QByteArray &line) {
        QMetaObject::invokeMethod(
            &poll, [&, line] { session.post([&, line] { answer(line); }); }, Qt::QueuedConnection);
    });
    poll.start(kInterruptPoll);
    session.setSpeed(wanted.speed);
    session.play();
    QCoreApplication::exec();
    poll.stop();
    if (failure)
        return *failure;
    output.tellStory(backend, true);
    for (const ClientView &client : backend.engine()->clients())
        if (client.status.open && !backend.engine()->isOutside(client.id))
            output.tellProblem("the servers have stopped, but " + unansweredWords(client));
    return cli.finish(drive.exitCode());
}

} // namespace

int runServe(const QStringList &arguments)
{
    const ServeChoices choices;
    CliVerb verb(
        QStringLiteral("serve"), choices.all(),
        QStringLiteral("Runs a cluster in real time, with a port for external clients at each "
                       "server (see flotilla-cli client).\n"
                       "It reads send TEXT, commits, status, help, and scenario commands such as "
                       "\"crash leader\" from standard input.\n"
                       "At a terminal, it tells what happens. Elsewhere, it answers each line "
                       "with a line of JSON.\n"
                       "It ends at \"quit\" or \"end\", or when it is interrupted (Ctrl+C).\n"
                       "Exit code: 0 success, 2 wrong usage, 3 a safety property was violated, "
                       "4 disk or network error."));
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
