#include "app/cli/cli_verb.h"
#include "app/cli/cli_verbs.h"
#include "app/terminal.h"
#include "etcd/cluster_watch.h"

#include <QCoreApplication>
#include <QProcessEnvironment>
#include <QTime>

#include <algorithm>
#include <iostream>
#include <string>

namespace flotilla {

namespace {

struct WatchChoices {
    QCommandLineOption endpoints =
        cliOption("endpoints",
                  "Client addresses of the members, with commas between them: "
                  "https://10.0.0.1:2379,https://10.0.0.2:2379. May be given several times.",
                  "URL,..");
    QCommandLineOption cacert = cliOption(
        "cacert", "Certificate of the authority that signed the members' certificates.", "FILE");
    QCommandLineOption cert =
        cliOption("cert", "Client certificate, if the cluster needs one.", "FILE");
    QCommandLineOption key = cliOption("key", "Key of the client certificate.", "FILE");
    QCommandLineOption yes = cliOption("yes", "Confirm the addresses, for scripts. Without it, "
                                              "Flotilla asks before it connects.");
    QCommandLineOption once = cliOption("once", "Print the state once, and end.");
};

/// Returns the value of `option`. If the option is not given, returns the value of etcdctl's
/// environment variable for it, such as ETCDCTL_CACERT for --cacert.
QString optionOrEnvironmentValue(const CliVerb &verb, const QCommandLineOption &option)
{
    const QString variable = QStringLiteral("ETCDCTL_") + option.names().front().toUpper();
    if (!verb.isSet(option))
        return qEnvironmentVariable(qPrintable(variable));
    return option.names().front() == u"endpoints" ? verb.values(option).join(u',')
                                                  : verb.value(option);
}

void warnAboutUnusedVariables()
{
    const QStringList known{QStringLiteral("ENDPOINTS"), QStringLiteral("CACERT"),
                            QStringLiteral("CERT"), QStringLiteral("KEY"), QStringLiteral("API")};
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys())
        if (name.startsWith(u"ETCDCTL_") && !known.contains(name.section(u'_', 1)))
            complain(name.toStdString()
                     + " is not used; watch reads ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT "
                       "and ETCDCTL_KEY");
}

bool askToConfirmEndpoints(const QList<QUrl> &endpoints)
{
    say(stderr, "Flotilla will send one status request per second (GET /debug/vars) to each of:");
    for (const QUrl &endpoint : endpoints)
        say(stderr, "  " + endpoint.toString().toStdString());
    say(stderr, "One of them is asked for the list of members every 10 s.");
    std::fputs("Continue? [y/N] ", stderr);
    std::string answer;
    std::getline(std::cin, answer);
    return answer == "y" || answer == "Y" || answer == "yes";
}

} // namespace

int runWatch(const QStringList &arguments)
{
    const WatchChoices choices;
    CliVerb verb(
        QStringLiteral("watch"),
        {choices.endpoints, choices.cacert, choices.cert, choices.key, choices.yes, choices.once},
        QStringLiteral("Shows the roles, terms, votes and commit indexes of a running etcd "
                       "cluster, and how far each member is behind. It prints a line when a "
                       "role, term or leader changes or a member falls behind, until it is "
                       "interrupted (Ctrl+C).\n"
                       "It only reads: it sends one status request per second to each member, "
                       "and asks one of them for the list of members.\n"
                       "As with etcdctl, ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT and "
                       "ETCDCTL_KEY stand for the options.\n"
                       "Exit code: 0 success, 1 not confirmed, 2 wrong usage, 4 with --once, a "
                       "member did not reply or none knows a leader."));
    if (const auto code = verb.start(arguments, "watch --endpoints URL,.. [options]"))
        return *code;
    if (!verb.files().isEmpty())
        return fail(
            verb.wrong(QStringLiteral("unexpected argument \"%1\"").arg(verb.files().front())));
    warnAboutUnusedVariables();
    const CertificateFiles files{optionOrEnvironmentValue(verb, choices.cacert),
                                 optionOrEnvironmentValue(verb, choices.cert),
                                 optionOrEnvironmentValue(verb, choices.key)};
    const auto security = readCertificates(files);
    if (!security)
        return fail(security.error());
    const bool isSecure = !files.caCertificate.isEmpty() || !files.certificate.isEmpty();
    const auto endpoints =
        parseEndpoints(optionOrEnvironmentValue(verb, choices.endpoints), isSecure);
    if (!endpoints)
        return fail(verb.wrong(QString::fromStdString(endpoints.error().message)));
    if (!verb.isSet(choices.yes) && !askToConfirmEndpoints(*endpoints)) {
        complain("not confirmed: nothing was sent");
        return 1;
    }

    ClusterWatch watch(*endpoints, *security);
    const bool once = verb.isSet(choices.once);
    const auto print = [once](const QString &member, const QString &words) {
        const QString time =
            once ? QString() : QTime::currentTime().toString() + QStringLiteral("  ");
        say(stdout, (time + member + QStringLiteral("  ") + words).toStdString());
        if (std::fflush(stdout) != 0)
            QCoreApplication::exit(0); // main() reports the write error.
    };
    QObject::connect(&watch, &ClusterWatch::memberChanged, print);
    QObject::connect(&watch, &ClusterWatch::noticeReported, print);
    QObject::connect(&watch, &ClusterWatch::updated, [&] {
        if (!once)
            return;
        const bool haveReplied = std::ranges::all_of(
            watch.members(), [](const auto &member) { return member.status.has_value(); });
        if (haveReplied && !watch.knowsLeader())
            complain("none of these members knows a leader");
        watch.blockSignals(true);
        QCoreApplication::exit(haveReplied && watch.knowsLeader() ? 0 : 4);
    });
    watch.start();
    return QCoreApplication::exec();
}

} // namespace flotilla
