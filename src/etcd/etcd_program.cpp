#include "etcd/etcd_program.h"

#include "model/text/phrases.h"

#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace flotilla {

namespace {

constexpr int kVersionTimeoutMillis = 20'000;
constexpr std::uint32_t kDefaultCatchUpEntries = 5000;

Error badTimersError(const std::string &what)
{
    return {"etcd does not accept these timers: " + what + ". Change heartbeat or electionTimeout",
            Fault::BadInput};
}

Phrase whyNoProgram(const QString &program)
{
    if (QFileInfo(program).isFile() && program.contains(u'/'))
        return phrase("Etcd", "\"%1\" is not executable; name an etcd server, or use chmod +x");
    if (qEnvironmentVariableIsSet("FLATPAK_ID"))
        return phrase("Etcd", "there is no program \"%1\" in the Flatpak, which cannot start the "
                              "programs of this computer; use the AppImage or the package of "
                              "Flotilla to start etcd members");
    return phrase("Etcd", "there is no program \"%1\"; install etcd (Debian and Ubuntu: apt "
                          "install etcd-server; macOS: brew install etcd), or name its file");
}

} // namespace

Result<QString> findEtcdExecutable(const QString &program)
{
    const bool isPath = program.contains(u'/');
    QString found =
        QStandardPaths::findExecutable(isPath ? QFileInfo(program).absoluteFilePath() : program);
#ifdef Q_OS_MACOS // Programs started from the Finder lack Homebrew's folders in PATH.
    if (found.isEmpty() && !isPath)
        found = QStandardPaths::findExecutable(
            program, {QStringLiteral("/opt/homebrew/bin"), QStringLiteral("/usr/local/bin")});
#endif
    if (found.isEmpty())
        return Error{whyNoProgram(program).arg(program.toStdString()), Fault::Environment};
    return QFileInfo(found).absoluteFilePath();
}

QProcessEnvironment memberEnvironment()
{
    QProcessEnvironment environment;
    // etcd 3.4 needs ETCD_UNSUPPORTED_ARCH to start on ARM.
    for (const char *name : {"TZ", "GOMAXPROCS", "ETCD_UNSUPPORTED_ARCH"})
        if (qEnvironmentVariableIsSet(name))
            environment.insert(QLatin1StringView(name), qEnvironmentVariable(name));
    // Always set PATH, because QProcess replaces an empty environment with Flotilla's own.
    environment.insert(QStringLiteral("PATH"),
                       qEnvironmentVariable("PATH", QStringLiteral("/usr/bin:/bin")));
    return environment;
}

Result<EtcdProgram> EtcdProgram::inspect(const QString &program)
{
    const auto path = findEtcdExecutable(program);
    if (!path)
        return path.error();
    QProcess process;
    process.setProcessEnvironment(memberEnvironment());
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(*path, {QStringLiteral("--version")});
    if (!process.waitForFinished(kVersionTimeoutMillis))
        return Error{phrase("Etcd", "\"%1\" cannot be run: %2. Name another etcd server")
                         .arg(path->toStdString(), process.errorString().toStdString()),
                     Fault::Environment};
    const QString said = QString::fromUtf8(process.read(4096));
    static const QRegularExpression kVersionLine(QStringLiteral(R"(etcd Version: (\d\S*))"));
    const QString version = kVersionLine.match(said).captured(1);
    if (QVersionNumber::fromString(version) < QVersionNumber(3, 4))
        return Error{
            phrase("Etcd", "\"%1\" is not an etcd server of version 3.4 or later: with --version "
                           "it says \"%2\". Name another program")
                .arg(path->toStdString(), said.section(u'\n', 0, 0).left(200).toStdString()),
            Fault::Environment};
    return EtcdProgram{*path, version};
}

Result<Done> checkEtcdTimers(const EtcdOptions &options)
{
    if (options.heartbeat < Duration::millis(1))
        return badTimersError("the heartbeat interval must be at least 1 ms");
    if (options.heartbeat.micros % 1000 != 0 || options.electionTimeout.micros % 1000 != 0)
        return badTimersError("both must be whole milliseconds");
    if (options.electionTimeout < options.heartbeat * 5)
        return badTimersError("the election timeout must be at least 5 heartbeat intervals");
    if (options.electionTimeout > Duration::seconds(50))
        return badTimersError("the election timeout must be at most 50 s");
    return Done{};
}

Result<QStringList> EtcdProgram::flagsFor(const EtcdOptions &options) const
{
    if (const auto checked = checkEtcdTimers(options); !checked)
        return checked.error();
    QStringList flags{
        QStringLiteral("--heartbeat-interval=%1").arg(options.heartbeat.micros / 1000),
        QStringLiteral("--election-timeout=%1").arg(options.electionTimeout.micros / 1000),
        options.preVote ? QStringLiteral("--pre-vote=true") : QStringLiteral("--pre-vote=false"),
        QStringLiteral("--logger=zap"), QStringLiteral("--log-outputs=stderr")};
    if (options.snapshotCount)
        flags << QStringLiteral("--snapshot-count=%1").arg(*options.snapshotCount);
    if (options.entriesKeptBehindSnapshot.value_or(kDefaultCatchUpEntries)
        == kDefaultCatchUpEntries)
        return flags;
    const QVersionNumber number = QVersionNumber::fromString(version);
    if (number < QVersionNumber(3, 5, 14))
        return Error{"etcd " + version.toStdString()
                         + " always keeps 5000 entries behind a snapshot; leave out keepEntries, "
                           "or use etcd 3.5.14 or later",
                     Fault::BadInput};
    return flags << (number < QVersionNumber(3, 6)
                         ? QStringLiteral("--experimental-snapshot-catchup-entries=%1")
                         : QStringLiteral("--snapshot-catchup-entries=%1"))
                        .arg(*options.entriesKeptBehindSnapshot);
}

} // namespace flotilla
