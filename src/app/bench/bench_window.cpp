#include "app/bench/bench_figures.h"
#include "app/terminal.h"
#include "session/backend_list.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonValue>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>
#include <limits>

namespace flotilla::bench {

namespace {

#ifdef Q_OS_WIN
constexpr bool kIsWindows = true;
#else
constexpr bool kIsWindows = false;
#endif

Done leaveOut(const std::string &what, const std::string &why)
{
    complain(what + " is not measured: " + why);
    return {};
}

QString programFile()
{
    return QCoreApplication::applicationDirPath() + QStringLiteral("/flotilla");
}

/// An X server without a screen and without a GPU, of the same size on every machine; it ends with
/// this.
class VirtualScreen {
public:
    VirtualScreen()
    {
        const QString xvfb = QStandardPaths::findExecutable(QStringLiteral("Xvfb"));
        if (xvfb.isEmpty())
            return;
        // It finds a free number by itself, and tells it as soon as it can be drawn on.
        m_server.start(xvfb, {QStringLiteral("-displayfd"), QStringLiteral("1"),
                              QStringLiteral("-screen"), QStringLiteral("0"),
                              QStringLiteral("1600x1000x24"), QStringLiteral("-nolisten"),
                              QStringLiteral("tcp")});
        while (!m_server.canReadLine())
            if (!m_server.waitForReadyRead(20'000))
                return;
        m_display = u':' + QString::fromLatin1(m_server.readLine().trimmed());
    }

    ~VirtualScreen()
    {
        m_server.terminate();
        m_server.waitForFinished(5'000);
    }
    VirtualScreen(const VirtualScreen &) = delete;
    VirtualScreen &operator=(const VirtualScreen &) = delete;

    /// For the environment variable DISPLAY; "" where there is no Xvfb.
    [[nodiscard]] const QString &display() const { return m_display; }

private:
    QProcess m_server;
    QString m_display;
};

/// The program beside this one, in a home of its own.
class Program {
public:
    /// On an X server; "": it has no screen to draw on.
    explicit Program(const QString &display = {})
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("HOME"), m_home.path());
        environment.remove(QStringLiteral("XDG_CONFIG_HOME")); // they are the user's
        environment.remove(QStringLiteral("XDG_DATA_HOME"));
        environment.insert(QStringLiteral("QT_QPA_PLATFORM"),
                           display.isEmpty() ? QStringLiteral("offscreen") : QStringLiteral("xcb"));
        environment.insert(QStringLiteral("DISPLAY"), display);
        m_process.setProcessEnvironment(environment);
    }

    [[nodiscard]] QString pathOf(const QString &file) const { return m_home.filePath(file); }

    /// What it says until it has ended.
    Result<QByteArray> run(const QStringList &arguments)
    {
        m_process.start(programFile(), arguments);
        if (!m_process.waitForFinished(180'000) || m_process.exitStatus() != QProcess::NormalExit
            || m_process.exitCode() != 0)
            return Error{programFile().toStdString() + " did not end well: "
                             + m_process.readAllStandardError().trimmed().toStdString(),
                         Fault::Environment};
        return m_process.readAllStandardOutput();
    }

private:
    QTemporaryDir m_home;
    QProcess m_process;
};

/// From the start of the process to its end right after the first frame.
Result<double> firstFrameMillis()
{
    double best = std::numeric_limits<double>::infinity();
    for (int i = 0; i < 3; ++i) {
        Program program;
        QElapsedTimer timer;
        timer.start();
        if (const auto said = program.run({QStringLiteral("--quit-after-first-frame")}); !said)
            return said.error();
        best = std::min(best, static_cast<double>(timer.nsecsElapsed()) / 1e6);
    }
    return best;
}

/// The largest cluster; its clients are for the autopilot's commands.
QByteArray largestCluster()
{
    QByteArray text = "cluster";
    for (std::size_t i = 1; i <= kMaxServers; ++i)
        text += " S" + QByteArray::number(static_cast<qulonglong>(i));
    return text + "\nclient C1\nclient C2\n";
}

/// Returns what the window prints for a scenario. option: such as --measure.
Result<QJsonDocument> measuredOn(const QString &display, const QString &option, const QByteArray &text)
{
    Program program(display);
    const QString scenario = program.pathOf(QStringLiteral("measured.flotilla"));
    QFile file(scenario);
    if (!file.open(QIODevice::WriteOnly) || file.write(text) < 0)
        return Error{file.errorString().toStdString(), Fault::Environment};
    file.close();
    const auto said = program.run({option, scenario});
    if (!said)
        return said.error();
    return QJsonDocument::fromJson(*said);
}

struct LastingFault {
    const char *name;
    const char *lines; ///< for five servers, of which S1 leads
};
constexpr LastingFault kLastingFaults[] = {
    {"paused follower", "pause S3"},
    {"paused leader", "pause S1"},
    {"paused majority", "pause S1\npause S2\npause S3"},
    {"crashed follower", "crash S3"},
    {"crashed majority", "crash S1\ncrash S2\ncrash S3"},
    {"leader without majority", "crash S2\ncrash S3\ncrash S4"},
    {"partition", "partition {S1 S2 S3}"},
    {"link cut one way", "link S1 S2 down oneway"},
    {"lossy network", "net loss=0.4"},
    {"slow network", "net delay=160ms"},
    {"held messages", "net manual"},
    {"stalled disks", "disk delay=600ms blocking=on"},
};

} // namespace

Result<Done> measureWindow(Figures &figures)
{
    using B = Figure::Bound;
    if (kIsWindows)
        return leaveOut("the window", "on Windows, it would use your own settings and runs");
    if (!QFileInfo::exists(programFile()))
        return leaveOut("the window", programFile().toStdString() + " is missing");
    const auto first = firstFrameMillis();
    if (!first)
        return first.error();
    figures.push_back({QStringLiteral("window up and first frame drawn"),
                       QStringLiteral("time to the first frame"), *first, B::AtMost, 400,
                       QStringLiteral("ms from process start")});
    const VirtualScreen screen;
    if (screen.display().isEmpty())
        return leaveOut("the window's frame rate", "that needs Xvfb");
    const auto measured = measuredOn(screen.display(), QStringLiteral("--measure"), largestCluster());
    if (!measured)
        return measured.error();
    const auto value = [&](const QString &key) { return (*measured)[key].toDouble(); };
    const QString live = QStringLiteral("window without a GPU, 15 servers, autopilot on: %1");
    figures.push_back({live.arg(QStringLiteral("frames")),
                       QStringLiteral("frame rate with 15 servers and random faults, no GPU"),
                       value(QStringLiteral("framesPerSecond")), B::AtLeast, 60,
                       QStringLiteral("per second")});
    // Half of a frame: the other is for the run.
    figures.push_back({live.arg(QStringLiteral("its thread")),
                       QStringLiteral("load of the window's thread in that run"),
                       value(QStringLiteral("frameMillis")), B::AtMost, 1000.0 / 60 / 2,
                       QStringLiteral("ms of CPU a frame")});
    figures.push_back({QStringLiteral("window scrubs 1,000,000 events"),
                       QStringLiteral("frame rate while dragging through 1,000,000 events"),
                       value(QStringLiteral("scrubFramesPerSecond")), B::AtLeast, 60,
                       QStringLiteral("frames per second")});
    figures.push_back({QStringLiteral("window paused, nobody touches it"),
                       QStringLiteral("load while paused"),
                       value(QStringLiteral("idleMillisPerSecond")), B::AtMost, 1,
                       QStringLiteral("ms of CPU a second")});
    return Done{};
}

Result<Done> measureFaults(Figures &figures)
{
    const VirtualScreen screen;
    if (kIsWindows || screen.display().isEmpty())
        return Error{"this part needs Xvfb; install it, on Linux", Fault::Environment};
    for (const LastingFault &fault : kLastingFaults) {
        const auto millisAt = [&](const char *end) {
            return measuredOn(screen.display(), QStringLiteral("--measure-play"),
                              QByteArray("cluster 5\nclient C1\ntimeout S1\nat 1s\n") + fault.lines
                                  + "\nsubmit C1 \"put x 1\"\nat " + end + '\n');
        };
        const auto early = millisAt("10s");
        const auto late = early ? millisAt("901s") : early;
        if (!late)
            return late.error();
        for (const int pace : {0, 1}) {
            const QString name = QStringLiteral("%1, %2: frame after 900 s / 9 s")
                                     .arg(QLatin1StringView(fault.name),
                                          QLatin1StringView(pace == 0 ? "in steps" : "real time"));
            figures.push_back({name, name, (*late)[pace].toDouble() / (*early)[pace].toDouble(),
                               Figure::Bound::AtMost, 2, QStringLiteral("ratio")});
        }
    }
    return Done{};
}

Result<Done> measureEtcd(Figures &figures)
{
    if (kIsWindows)
        return Error{"this part needs Xvfb; run it on Linux", Fault::Environment};
    const VirtualScreen screen;
    if (screen.display().isEmpty() || !checkSource({NewRun{}, kEtcdEngine}))
        return Error{"this part needs Xvfb and etcd; install both", Fault::Environment};
    const auto said = Program(screen.display()).run({QStringLiteral("--measure-etcd")});
    if (!said)
        return said.error();
    const auto counts = QJsonDocument::fromJson(*said);
    figures.push_back({QStringLiteral("window with 3 etcd members: writes"),
                       QStringLiteral("writes to 3 etcd members, shown in the window"),
                       counts[u"writes"].toDouble(), Figure::Bound::AtLeast, 10'000,
                       QStringLiteral("in a minute")});
    figures.push_back({QStringLiteral("window with 3 etcd members: frames"),
                       QStringLiteral("frame rate during these writes"),
                       counts[u"frames"].toDouble() / 60, Figure::Bound::AtLeast, 60,
                       QStringLiteral("per second")});
    return Done{};
}

} // namespace flotilla::bench
