#include "app/cli_serve_words.h"

#include "formats/scenario/guessed_line.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace flotilla {

namespace {

PrintedLines firstLinesToTry()
{
    return {"Type one of these lines:",
            "  send hello      send a message to the cluster",
            "  commits         read the last rows of leader_logs.db",
            "  status          show a table of the servers",
            "  crash leader    crash the leader",
            "  restart all     restart the servers that are down",
            "  help            show more lines to try",
            "  quit            stop the servers and leave"};
}

PrintedLines allLinesToTry(const Names &names)
{
    PrintedLines lines = firstLinesToTry();
    const std::string &server = names.servers.front();
    lines.insert(lines.end(), {"  send x=1        set a value", "  send get x      read it",
                               "  crash " + server + "        crash one server",
                               "  restart " + server + "      restart it",
                               "  isolate leader  cut the links of the leader",
                               "  heal            restore all links",
                               "\"flotilla-cli run --help\" lists the other scenario commands."});
    return lines;
}

Result<ActionResult> executeAction(Session &session, Action action)
{
    return session.execute({0, {}, line::Do{std::move(action)}});
}

/// Returns the first client that is not another program. It is added only now, so that its name is
/// free for those who add their own.
Result<NodeId> ownClientOf(Session &session)
{
    const Engine &engine = *session.backend()->engine();
    for (const ClientView &client : engine.clients())
        if (!engine.isOutside(client.id))
            return client.id;
    std::string name = "C1";
    for (int number = 2; engine.names().find(name); ++number)
        name = "C" + std::to_string(number);
    const auto added = executeAction(session, act::AddClient{name, {}, false, kUsualClient});
    return added ? Result<NodeId>(*engine.names().find(name)) : added.error();
}

Result<PrintedLines> sendTyped(const TypedLine &typed, Session &session)
{
    const Names &names = session.backend()->engine()->names();
    TypedLine named = typed; // as in: send C1 "hello"
    const auto sender = names.find(named.takeClient(names).toStdString());
    const bool hasSender = sender && !typed.isCall() && named.rest.startsWith(u'"');
    const std::string command = (hasSender ? named : typed).command();
    if (command.empty())
        return Error{"the message is missing. Write: send hello", Fault::BadInput};
    if (command.size() > kMaxCommandBytes)
        return Error{"a message can have at most " + std::to_string(kMaxCommandBytes)
                         + " bytes; shorten it",
                     Fault::BadInput};
    const auto client = hasSender ? Result<NodeId>(*sender) : ownClientOf(session);
    if (!client)
        return client.error();
    PrintedLines lines;
    if (const ClientView &view = session.backend()->engine()->clients()[client->clientPlace()];
        !view.status.done())
        lines.push_back(unansweredWords(view) + ", so this message waits.");
    if (const auto sent = executeAction(session, act::Submit{*client, command, {}}); !sent)
        return sent.error();
    return lines;
}

} // namespace

PrintedLines serveGreeting(const QString &ledgerFile, bool isKept)
{
    PrintedLines lines{"Committed messages go to "
                       + QDir::toNativeSeparators(ledgerFile).toStdString()};
    if (!isKept)
        lines.emplace_back("That folder is deleted at the end. To keep one, add --data DIR.");
    lines.emplace_back();
    for (std::string &line : firstLinesToTry())
        lines.push_back(std::move(line));
    lines.emplace_back();
    return lines;
}

Drive::Said takeServeWord(const QString &line, Session &session, Drive &drive)
{
    const TypedLine typed(line);
    Backend &backend = *session.backend();
    if (typed.verb == u"send" || typed.isCall())
        return sendTyped(typed, session);
    if (typed.verb == u"status")
        return statusTable(backend.state());
    if (typed.verb == u"commits")
        return commitsTable(ledgerFileOf(backend));
    if (typed.verb == u"help" || typed.verb == u"?")
        return allLinesToTry(backend.state().names);
    if ((typed.verb != u"quit" && typed.verb != u"exit") || !typed.rest.isEmpty())
        return std::nullopt;
    (void)drive.finish();
    return PrintedLines();
}

PrintedLines answerForPerson(const std::string &json)
{
    static const QRegularExpression place(QStringLiteral("^stdin:\\d+:\\d+: "));
    const QJsonObject answer = QJsonDocument::fromJson(QByteArray::fromStdString(json)).object();
    if (answer.contains(u"nodes") || answer.contains(u"tookUs")) // of query and measure
        return {json};
    PrintedLines lines;
    for (const auto &line : answer[u"lines"].toArray())
        lines.push_back(line.toString().toStdString());
    for (const auto &gap : answer[u"unchecked"].toArray())
        lines.push_back(gap.toObject().value(u"text").toString().toStdString());
    if (QString error = answer[u"error"].toString(); !error.isEmpty()) {
        const bool isUnread = error.contains(place);
        lines.push_back(error.remove(place).toStdString());
        if (isUnread)
            lines.emplace_back("Type help for lines to try.");
    }
    return lines;
}

} // namespace flotilla
