#include "app/cli/cli_tables.h"
#include "app/cli/cli_verb.h"
#include "app/cli/cli_verbs.h"
#include "app/serve/client_advice.h"
#include "app/serve/input.h"
#include "app/terminal.h"
#include "core/key_value.h"
#include "explain/message_words.h"
#include "model/command_label.h"
#include "model/text/plain_text.h"
#include "servers/cluster/outside_client.h"
#include "servers/link/address.h"
#include "servers/link/client_key.h"

#include <QEventLoop>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTextStream>

namespace flotilla {

namespace {

struct ClientChoices {
    QCommandLineOption port{{QStringLiteral("port"), QStringLiteral("p")},
                            QStringLiteral("The port, instead of the first argument."),
                            QStringLiteral("P")};
    QCommandLineOption key =
        cliOption("key",
                  "File with the key of a cluster that was started with --key, or by "
                  "another user.",
                  "FILE");
};

struct WantedClient {
    QString where;
    quint16 port = 0;
    QString keyFile;
    std::optional<std::string> command = {}; ///< Empty if standard input has the commands.
};

CliVerb clientVerb(const ClientChoices &choices)
{
    CliVerb verb(
        QStringLiteral("client"), {choices.port, choices.key},
        QStringLiteral(
            "Sends commands to a cluster that flotilla-cli serve runs on this machine, and prints "
            "the\nresults. The command is TEXT, or each line of standard input. Use the port of "
            "any server:\nthe client finds the leader and repeats a command until it gets a reply. "
            "Each command is\napplied once. If serve is restarted before a write is answered, its "
            "result is unknown.\n\n"
            "These commands use the key-value store. Any other text is appended to the log as it "
            "is.\n"
            "  put x 1       set x to 1; x=1 does the same, except in a pipe and after --\n"
            "  cas x 2 1     set x to 2 if it is 1; the order is KEY VALUE EXPECTED\n"
            "  append x 3    add 3 at its end\n"
            "  get x         read it: 23\n\n"
            "Exit code: 0 success, 1 a command failed or is unknown, 2 wrong usage, 4 no cluster "
            "replies,\nor it refuses this client."));
    verb.setExamples("  flotilla-cli client 127.0.0.1:7001 hello\n"
                     "  flotilla-cli client 127.0.0.1:7001 \"put x 1\"\n"
                     "  flotilla-cli client 127.0.0.1:7001 \"get x\"\n"
                     "  flotilla-cli client 127.0.0.1:7001 < messages.txt\n");
    return verb;
}

/// Reads the cluster's address, the key file and the command from the command line. `isVerbatim` is
/// true if the last argument follows `--`, so that it is sent exactly as written.
Result<WantedClient> readClient(const CliVerb &verb, const ClientChoices &choices, bool isVerbatim)
{
    if (verb.values(choices.port).size() > 1)
        return verb.wrong(QStringLiteral(
            "--port is given more than once; give one port, and the client finds the others"));
    const QStringList arguments = verb.values(choices.port) + verb.files();
    if (arguments.isEmpty())
        return verb.wrong(QStringLiteral(
            "no cluster given; add the address of one of its servers, for example 127.0.0.1:7001"));
    if (arguments.size() > 2)
        return verb.wrong(QStringLiteral("unexpected argument \"%1\"; put the command in quotes")
                              .arg(arguments[2]));
    const bool isPort = arguments[0].toUInt() > 0;
    const QString where = isPort ? QStringLiteral("127.0.0.1:") + arguments[0] : arguments[0];
    const auto port = portOnThisMachine(where);
    if (!port)
        return verb.wrong(QString::fromStdString(port.error().message));
    const auto keyFile = verb.nameIn(choices.key);
    if (!keyFile)
        return keyFile.error();
    WantedClient wanted{where, *port, *keyFile};
    const QString text = arguments.value(1);
    if (arguments.size() == 1 || (text == u"-" && !isVerbatim))
        return wanted;
    if (text.isEmpty())
        return verb.wrong(QStringLiteral("the command is empty; write one such as \"put x 3\""));
    if (!isVerbatim && QFileInfo(text).isFile())
        return verb.wrong(QStringLiteral("\"%1\" is a file. To send its lines, write: flotilla-cli "
                                         "client %2 < FILE. To send this text, put -- before it")
                              .arg(text, arguments[0]));
    wanted.command = isVerbatim ? typedCall(text.toStdString()) : typedCommand(text.toStdString());
    return wanted;
}

constexpr const char *kMajorityAdvice = "In serve, type status, and then restart all or heal.";

/// Returns `command` for the output. A call is spelt out, because its short form, such as `x=1`,
/// could also be a text that was sent.
std::string sentCommandWords(const std::string &command)
{
    if (!callIn(command))
        return commandWords(command);
    const std::string shown = shortenedText(command, SentenceRoom::kTerminal);
    return shown.contains('"') ? shown : '"' + shown + '"';
}

/// Its commands one by one, and what became of them.
class ClientSession {
public:
    /// Connects to the cluster, and blocks until that succeeds or fails. It connects even if `key`
    /// holds an error, so that a missing cluster is reported instead of a missing key.
    ClientSession(const WantedClient &wanted, const Result<RunKey> &key)
        : m_where(wanted.where), m_client(wanted.port, key ? *key : RunKey::forClients({}))
    {
        const QString whyRefused = key ? QStringLiteral("it has another key than the key file %1.")
                                             .arg(ClientKeyFile(wanted.keyFile).name())
                                       : QStringLiteral("it needs a key, and ")
                                             + QString::fromStdString(key.error().message);
        QObject::connect(&m_client, &OutsideClient::keyRefused, &m_loop, [this, whyRefused] {
            m_failure = whyRefused
                        + QStringLiteral(" Add --key FILE with the cluster's key file, or a copy "
                                         "of it. serve names that file when it refuses a client");
            m_isRefused = true;
            m_loop.quit();
        });
        QObject::connect(&m_client, &OutsideClient::joined, &m_loop, [this] {
            m_hasJoined = true;
            m_isNewSession = m_open.has_value();
            if (!m_open)
                m_loop.quit();
        });
        QObject::connect(&m_client, &OutsideClient::clusterLost, &m_loop, [this](int seconds) {
            complain("the cluster at " + m_where.toStdString() + " is gone; waiting up to "
                     + std::to_string(seconds) + " s for it to start again");
        });
        QObject::connect(&m_client, &OutsideClient::majorityLost, &m_loop, [this] {
            complain("no majority of the servers is up and connected, so "
                     + sentCommandWords(m_open.value_or("")) + " waits. " + kMajorityAdvice);
        });
        QObject::connect(&m_client, &OutsideClient::answered, &m_loop,
                         [this](const NoteReturned &answer) {
                             tell(answer);
                             m_loop.quit();
                         });
        QObject::connect(&m_client, &OutsideClient::failed, &m_loop, [this](const QString &why) {
            m_failure = why;
            m_loop.quit();
        });
        QObject::connect(&m_client, &OutsideClient::refused, &m_loop, [this](const QString &why) {
            m_failure = why;
            m_isRefused = true;
            m_loop.quit();
        });
        m_loop.exec();
    }

    void send(const std::string &text)
    {
        if (m_failure)
            return;
        if (text.size() > kMaxCommandBytes)
            return refuseSize(commandWords(text), std::to_string(text.size()));
        if (const std::string advice = spellingAdvice(text); !advice.empty())
            complain("warning: " + advice);
        m_open = text;
        m_client.submit(text);
        m_loop.exec();
    }
    /// Fails one command, without sending it.
    void leaveOut(const std::string &why)
    {
        complain(why);
        m_hasFailed = true;
    }
    void refuseSize(const std::string &what, const std::string &bytes)
    {
        leaveOut(what + " has " + bytes + " bytes; a command can have at most "
                 + std::to_string(kMaxCommandBytes) + " bytes");
    }
    [[nodiscard]] bool isOver() const { return m_failure.has_value(); }

    int end()
    {
        if (!m_failure)
            return m_hasFailed ? 1 : 0;
        if (m_isRefused) {
            complain("the cluster at " + m_where.toStdString()
                     + " refuses this client: " + m_failure->toStdString());
            if (m_open)
                complain("whether " + sentCommandWords(*m_open) + " was applied is unknown");
            return 4;
        }
        QTextStream err(stderr);
        err << "flotilla-cli: no reply from a cluster at " << m_where << ": " << *m_failure << ". ";
        if (m_open)
            err << "Whether " << QString::fromStdString(sentCommandWords(*m_open))
                << " was applied is unknown. ";
        if (m_client.lacksMajority())
            err << "No majority of the servers was up and connected. " << kMajorityAdvice;
        else if (m_hasJoined)
            err << "Check that flotilla-cli serve is running with this port.";
        else
            err << "Check that flotilla-cli serve is running, and use a port from its lines "
                   "\"takes clients at\". A server's own port, as on the window's stage, is for "
                   "servers only. To open ports for clients in the window, search for \"Accept "
                   "external clients\" in Help > Ask a question.";
        err << '\n';
        return 4;
    }

private:
    void tell(const NoteReturned &answer)
    {
        const ClientStatus &status = m_client.status();
        m_open.reset();
        m_hasFailed = m_hasFailed || answer.outcome != Outcome::Ok;
        QTextStream out(stdout);
        out << QString::fromStdString(sentCommandWords(answer.command->text)) << ": ";
        if (answer.outcome != Outcome::Ok)
            out << outcomeName(answer.outcome) << ", "
                << QString::fromStdString(plainText(answer.value));
        else if (const auto index = committedAt(*answer.command, answer.value))
            out << "committed as entry " << index->value;
        else
            out << QString::fromStdString(wholeValue(answer.value));
        out << " (" << QString::fromStdString(m_client.nameOf(status.server));
        if (status.redirectedFrom)
            out << ", redirected by "
                << QString::fromStdString(m_client.nameOf(*status.redirectedFrom));
        out << (std::exchange(m_isNewSession, false) ? ", in a new session)\n" : ")\n");
        out.flush();
        if (answer.outcome != Outcome::Ok)
            return;
        if (const std::string advice = m_advice.adviceFor(answer.command->text); !advice.empty())
            complain(commandWords(answer.command->text) + " was stored as text. " + advice);
    }

    QString m_where;
    QEventLoop m_loop;
    OutsideClient m_client;
    ClientAdvice m_advice;
    std::optional<std::string> m_open; ///< sent, and not answered yet
    std::optional<QString> m_failure;
    bool m_hasJoined = false;
    bool m_hasFailed = false;
    bool m_isRefused = false;
    bool m_isNewSession = false; ///< and that has not been said yet
};

void sendInputLines(ClientSession &session)
{
    const bool isTyped = isTerminal(stdin);
    LineDecoder input(isTyped);
    for (std::size_t number = 1; !session.isOver(); ++number) {
        const std::optional<InputLine> line = awaitLine(input);
        if (!line)
            return;
        const std::string text = line->text.toStdString();
        if (!faultOfUnedited(text).empty() && readsUneditedLines())
            complain(
                "warning: the line has a cursor key or was cut by the terminal, and is sent so");
        if (line->flaw == InputLine::Flaw::TooLong)
            session.refuseSize("line " + std::to_string(number),
                               "more than " + std::to_string(kMaxInputLine));
        else if (line->flaw != InputLine::Flaw::None)
            session.leaveOut(
                "line " + std::to_string(number + static_cast<std::size_t>(line->skippedLineCount))
                + " is not sent: " + line->flawWords().toStdString());
        else if (!text.empty())
            session.send(isTyped ? typedCommand(text) : typedCall(text));
    }
}

} // namespace

int runClient(const QStringList &arguments)
{
    const ClientChoices choices;
    CliVerb verb = clientVerb(choices);
    static const QRegularExpression dashedText(QStringLiteral("-+[^-a-zA-Z].*"));
    if (const qsizetype at = arguments.mid(0, arguments.indexOf(u"--")).indexOf(dashedText);
        at >= 0)
        return fail(verb.wrong(
            QStringLiteral("\"%1\" begins like an option. To send this text, put -- before it")
                .arg(arguments[at])));
    if (const auto code = verb.start(arguments, "client [options] [HOST:]PORT [--] [\"TEXT\"]"))
        return *code;
    const qsizetype optionsEnd = arguments.indexOf(u"--");
    const auto wanted =
        readClient(verb, choices, optionsEnd >= 0 && optionsEnd + 1 < arguments.size());
    if (!wanted)
        return fail(wanted.error());
    const auto key = ClientKeyFile(wanted->keyFile).read();
    if (!key && !wanted->keyFile.isEmpty())
        return fail(verb.wrong(QString::fromStdString(key.error().message)));
    ClientSession session(*wanted, key);
    if (wanted->command)
        session.send(*wanted->command);
    else
        sendInputLines(session);
    return session.end();
}

} // namespace flotilla
