#include "app/cli_serve.h"

#include "app/cli_run.h"
#include "app/cli_trace_file.h"
#include "app/cli_verb.h"
#include "app/terminal.h"
#include "cluster/client_ports.h"
#include "cluster/cluster.h"
#include "player/drive.h"
#include "storage/journal.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QSocketNotifier>
#include <QTextStream>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <deque>

#ifdef Q_OS_UNIX
#include <unistd.h>
#else
#include <io.h>
#include <thread>
#endif

namespace flotilla {

namespace {

using namespace std::chrono_literals;

/// How often time is moved on; the network's least latency is of that order.
constexpr auto kTick = 5ms;
/// After a pause of the wall clock (a laptop's lid) time does not jump.
constexpr double kMostWallMicros = 100'000;
constexpr double kMostSpeed = 1000;
constexpr qint64 kMillisBetweenWrites = 1000;

struct ServeChoices {
    QCommandLineOption nodes{
        QStringLiteral("nodes"),
        QStringLiteral(
            "Number of servers, 1 to 15. Default: 3, or the servers of the resumed run."),
        QStringLiteral("N"), QStringLiteral("3")};
    QCommandLineOption port{
        QStringLiteral("port"),
        QStringLiteral("Port for clients of S1, on this machine only. S2 uses the next port, and "
                       "so on. Default: free ports, which are printed."),
        QStringLiteral("P"), QStringLiteral("0")};
    QCommandLineOption speed{
        QStringLiteral("speed"),
        QStringLiteral("Speed of virtual time; 1 is real time, 0.1 ten times slower."),
        QStringLiteral("X"), QStringLiteral("1")};
    QCommandLineOption data{
        QStringLiteral("data"),
        QStringLiteral(
            "Folder for the servers' files and leader_logs.db. It must be new or empty, unless "
            "--resume is given. The run is recorded there as run.flotilla, a scenario that repeats "
            "it without the clients. Default: a temporary folder."),
        QStringLiteral("DIR")};
    QCommandLineOption resume{QStringLiteral("resume"),
                              QStringLiteral("Continue with the state in the data folder.")};
    QCommandLineOption seed{QStringLiteral("seed"), QStringLiteral("Seed of all random values."),
                            QStringLiteral("N"), QStringLiteral("1")};
    QCommandLineOption trace{
        QStringLiteral("trace"),
        QStringLiteral("Write a trace to this file, one JSON object per line."),
        QStringLiteral("OUT.ndjson")};

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {nodes, port, speed, data, resume, seed, trace};
    }
};

struct WantedService {
    int nodes = 3;
    bool hasNodes = false; ///< or they are the default
    quint16 port = 0;
    double speed = 1;
    std::uint64_t seed = 1;
    ClusterOptions cluster;
    std::optional<StoredSetup> stored; ///< of the resumed run, unless --nodes is given
    QString traceFile;
};

CliVerb serveVerb(const ServeChoices &choices)
{
    return {QStringLiteral("serve"), choices.all(),
            QStringLiteral("Runs a cluster in real time, with a port for external clients at each "
                           "server (see flotilla-cli client).\n"
                           "It reads scenario commands such as \"crash leader\" from standard "
                           "input and answers each line with a line of JSON.\n"
                           "It ends at \"end\" or when it is interrupted (Ctrl+C).\n"
                           "Exit code: 0 success, 2 wrong usage, 3 a safety property was violated, "
                           "4 disk or network error.")};
}

Result<WantedService> readService(const QStringList &arguments)
{
    const ServeChoices choices;
    CliVerb serve = serveVerb(choices);
    if (auto read = serve.read(arguments); !read)
        return read.error();
    if (const QStringList more = serve.files(); !more.isEmpty())
        return serve.wrong(QStringLiteral("unexpected argument \"%1\": serve takes options only")
                               .arg(more.front()));

    WantedService wanted;
    bool ok = false;
    wanted.nodes = serve.value(choices.nodes).toInt(&ok);
    if (!ok || wanted.nodes < 1 || wanted.nodes > static_cast<int>(kMaxServers))
        return serve.wrong(QStringLiteral("--nodes must be a number from 1 to %1, not \"%2\"")
                               .arg(kMaxServers)
                               .arg(serve.value(choices.nodes)));
    wanted.hasNodes = serve.isSet(choices.nodes);
    wanted.port = serve.value(choices.port).toUShort(&ok);
    if (!ok)
        return serve.wrong(QStringLiteral("--port must be a number from 1 to 65535, not \"%1\"")
                               .arg(serve.value(choices.port)));
    wanted.speed = serve.value(choices.speed).toDouble(&ok);
    if (!ok || !(wanted.speed > 0 && wanted.speed <= kMostSpeed))
        return serve.wrong(
            QStringLiteral("--speed must be a number greater than 0 and at most %1, not \"%2\"")
                .arg(kMostSpeed)
                .arg(serve.value(choices.speed)));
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
    if (wanted.cluster.resume && !wanted.hasNodes)
        wanted.stored = directory.storedSetup();
    wanted.cluster.guessesServers = wanted.cluster.resume && !directory.memberList()
                                    && (!wanted.stored || wanted.stored->isGuess);
    wanted.cluster.timeline = false; // nobody goes back in it
    wanted.cluster.oracle = false;
    wanted.traceFile = *trace;
    if (wanted.traceFile == u"-")
        return serve.wrong(QStringLiteral("--trace - is not possible here, because the answers go "
                                          "to standard output; give --trace a file name"));
    return wanted;
}

using TakeLine = std::function<void(const QByteArray &)>;

/// Splits a stream of bytes into lines.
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

/// At once, to whoever waits for it.
void tell(const std::string &line)
{
    std::puts(line.c_str());
    std::fflush(stdout);
}

/// The cluster and all that moves it on: the wall clock, the lines of standard input, the clients.
/// While the cluster is at work its thread goes on looking after events; what they bring waits here.
class Serving {
public:
    explicit Serving(WantedService wanted)
        : m_wanted(std::move(wanted)),
          m_drive([this](RunSetup setup, bool) { return make(std::move(setup)); }),
          m_input([this](const QByteArray &line) { m_lines.push_back(line); })
    {
        QObject::connect(&m_timer, &QTimer::timeout, [this] { tick(); });
        m_timer.setTimerType(Qt::PreciseTimer);
    }

    Result<int> run()
    {
        if (!m_wanted.traceFile.isEmpty()) {
            auto opened = TraceFile::open(m_wanted.traceFile);
            if (!opened)
                return opened.error();
            m_trace = *std::move(opened);
        }
        if (auto begun = m_drive.begin(clusterLine()); !begun)
            return begun.error();
        auto ports = ClientPorts::open(m_wanted.port, *m_engine);
        if (!ports)
            return ports.error();
        m_ports = *std::move(ports);
        m_engine->addSink(m_ports.get());
        QObject::connect(m_ports.get(), &ClientPorts::failed,
                         [](const QString &why) { complain(why.toStdString()); });
        for (const ServerView &server : m_engine->servers())
            tell(server.name
                 + " takes clients at 127.0.0.1:" + std::to_string(m_ports->portOf(server.id)));
        m_wall.start();
        m_timer.start(kTick);
        QCoreApplication::exec();
        m_timer.stop();
        if (m_failure)
            return *m_failure;
        writeDown(true);
        if (m_trace)
            if (auto closed = m_trace->close(); !closed)
                return closed.error();
        return m_drive.exitCode();
    }

private:
    [[nodiscard]] QString clusterLine() const
    {
        QStringList names;
        for (int i = 1; i <= m_wanted.nodes; ++i)
            names << QStringLiteral("S%1").arg(i);
        QStringList voters = names;
        if (const auto &stored = m_wanted.stored) {
            names.clear();
            voters.clear();
            for (const ServerSetup &server : stored->setup.servers)
                names << QString::fromStdString(server.name);
            stored->setup.voters.forEach([&](NodeId id) { voters << names[id.value]; });
        }
        return QStringLiteral("cluster %1 voters=%2 seed=%3")
            .arg(names.join(u' '), voters.join(u','))
            .arg(m_wanted.seed);
    }

    Result<std::unique_ptr<Engine>> make(RunSetup setup)
    {
        auto cluster = Cluster::make(std::move(setup), m_wanted.cluster);
        if (!cluster)
            return cluster.error();
        m_engine = cluster->get();
        m_journal.open(RunDirectory(m_wanted.cluster.dataFolder), m_engine->setup());
        if (m_trace)
            m_engine->addSink(m_trace->sink());
        tellOfTrouble(*m_engine);
        if (auto started = startTold(*m_engine); !started)
            return started.error();
        return std::unique_ptr<Engine>(*std::move(cluster));
    }

    void tick()
    {
        if (std::exchange(m_isBusy, true))
            return;
        while (!m_lines.empty() && !m_drive.ended()) {
            const QByteArray line = m_lines.front();
            m_lines.pop_front();
            if (const std::string answer = m_drive.answer(line); !answer.empty())
                tell(answer);
        }
        if (!m_isHeld || m_wall.hasExpired(kMillisBetweenWrites))
            goOn();
        writeDown();
        m_isBusy = false;
        if (m_failure || m_drive.ended() || interrupted)
            QCoreApplication::quit();
    }

    /// As far as the wall clock has gone. Where the ledger can't be written, all waits until it can.
    void goOn()
    {
        const double wall =
            std::min(static_cast<double>(m_wall.nsecsElapsed()) / 1000, kMostWallMicros);
        m_wall.start();
        m_owedMicros += wall * m_wanted.speed;
        const Duration due{static_cast<std::int64_t>(m_owedMicros)};
        m_owedMicros -= static_cast<double>(due.micros);
        const auto done = m_engine->run(m_engine->now() + due);
        const bool isHeld =
            !done && done.error().fault == Fault::Environment && !m_engine->isBroken();
        if (!done && !isHeld)
            m_failure = done.error();
        if (std::exchange(m_isHeld, isHeld) != isHeld)
            complain(isHeld ? "time is stopped until this is solved: " + done.error().message
                            : "all data is written, and time continues");
        if (done) {
            m_engine->restartWhoCanSave();
            m_ports->handOver(*m_engine);
        }
    }

    /// What is done reaches the disk at once, and how far time has come once a second.
    void writeDown(bool isOver = false)
    {
        const std::size_t acts = m_engine->recording().size();
        const bool hasBegun = m_sinceWritten.isValid();
        const bool isDue = isOver || !hasBegun || acts != m_actsWritten
                           || m_sinceWritten.elapsed() >= kMillisBetweenWrites;
        if (!isDue)
            return;
        const bool isWritten = m_journal.append(*m_engine);
        if (std::exchange(m_isWritten, isWritten) && !isWritten)
            complain(m_journal.error().message + "; the run goes on");
        if (m_isWritten)
            m_engine->letGoOfPast();
        m_sinceWritten.start();
        m_actsWritten = acts;
    }

    WantedService m_wanted;
    std::unique_ptr<TraceFile> m_trace;
    std::unique_ptr<ClientPorts> m_ports;
    Drive m_drive;
    Cluster *m_engine = nullptr; ///< the drive's
    Journal m_journal;
    QElapsedTimer m_sinceWritten;
    std::size_t m_actsWritten = 0;
    bool m_isWritten = true; ///< or it has been told that it can't be
    InputLines m_input;
    std::deque<QByteArray> m_lines;
    QTimer m_timer;
    QElapsedTimer m_wall;
    double m_owedMicros =
        0; ///< the run's time that the wall clock has earned and that has not passed
    bool m_isHeld = false; ///< time stands still, for the ledger can't be written
    bool m_isBusy = false;
    std::optional<Error> m_failure;
};

} // namespace

int runServe(const QStringList &arguments)
{
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << serveVerb({}).help({QStringLiteral("serve [options]")});
        return 0;
    }
    std::signal(SIGINT, [](int) { interrupted = true; });
    std::signal(SIGTERM, [](int) { interrupted = true; });
    const auto wanted = readService(arguments);
    const auto code = wanted ? Serving(*wanted).run() : Result<int>(wanted.error());
    return code ? *code : fail(code.error());
}

} // namespace flotilla
