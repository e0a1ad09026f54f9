#include "app/cli_etcd.h"
#include "app/cli_verb.h"
#include "app/terminal.h"
#include "etcd/cluster_watch.h"

#include <QCoreApplication>
#include <QTextStream>
#include <QTime>

#include <iostream>
#include <string>

namespace flotilla {

namespace {

struct WatchChoices {
    QCommandLineOption endpoints{
        QStringLiteral("endpoints"),
        QStringLiteral("Client addresses of the members, with commas between them: "
                       "https://10.0.0.1:2379,https://10.0.0.2:2379"),
        QStringLiteral("URL,..")};
    QCommandLineOption cacert{
        QStringLiteral("cacert"),
        QStringLiteral("Certificate of the authority that signed the members' certificates."),
        QStringLiteral("FILE")};
    QCommandLineOption cert{QStringLiteral("cert"),
                            QStringLiteral("Client certificate, if the cluster needs one."),
                            QStringLiteral("FILE")};
    QCommandLineOption key{QStringLiteral("key"), QStringLiteral("Key of the client certificate."),
                           QStringLiteral("FILE")};
    QCommandLineOption yes{QStringLiteral("yes"),
                           QStringLiteral("Confirm the addresses, for scripts. Without it, "
                                          "Flotilla asks before it connects.")};
    QCommandLineOption once{QStringLiteral("once"),
                            QStringLiteral("Print the state once, and end.")};
};

bool isConfirmed(const QList<QUrl> &endpoints)
{
    say(stderr, "Flotilla will send one status request per second (GET /debug/vars) to each of:");
    for (const QUrl &endpoint : endpoints)
        say(stderr, "  " + endpoint.toString().toStdString());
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
                       "cluster, and how far each member is behind. It prints a line for "
                       "each change, until it is interrupted (Ctrl+C).\n"
                       "It only reads: it sends one status request per second to each "
                       "member.\n"
                       "Exit code: 0 success, 1 not confirmed, 2 wrong usage, 4 with "
                       "--once, a member did not reply."));
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << verb.help({QStringLiteral("watch --endpoints URL,.. [options]")});
        return 0;
    }
    if (const auto read = verb.read(arguments); !read)
        return fail(read.error());
    if (!verb.files().isEmpty())
        return fail(
            verb.wrong(QStringLiteral("unexpected argument \"%1\"").arg(verb.files().front())));
    const auto security = readCertificates(
        {verb.value(choices.cacert), verb.value(choices.cert), verb.value(choices.key)});
    if (!security)
        return fail(security.error());
    const bool isSecure = verb.isSet(choices.cacert) || verb.isSet(choices.cert);
    const auto endpoints = readEndpoints(verb.value(choices.endpoints), isSecure);
    if (!endpoints)
        return fail(verb.wrong(QString::fromStdString(endpoints.error().message)));
    if (!verb.isSet(choices.yes) && !isConfirmed(*endpoints)) {
        complain("not confirmed: nothing was sent");
        return 1;
    }

    ClusterWatch watch(*endpoints, *security);
    const bool once = verb.isSet(choices.once);
    int code = 0;
    qsizetype answers = 0;
    QObject::connect(
        &watch, &ClusterWatch::changed, [&](const QString &member, const QString &words) {
            const QString time =
                once ? QString() : QTime::currentTime().toString() + QStringLiteral("  ");
            say(stdout, (time + member + QStringLiteral("  ") + words).toStdString());
            std::fflush(stdout);
        });
    QObject::connect(&watch, &ClusterWatch::answered, [&](bool isReached) {
        if (!isReached)
            code = 4;
        if (once && ++answers == endpoints->size())
            QCoreApplication::exit(code);
    });
    watch.start();
    return QCoreApplication::exec();
}

} // namespace flotilla
