#include "app/serve/serve_words.h"

#include "model/prospect.h"
#include "model/text/plain_text.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace flotilla {

namespace {

PrintedLines shortServeHelp()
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

PrintedLines fullServeHelp(const Names &names)
{
    PrintedLines lines = shortServeHelp();
    const std::string &server = names.servers.front();
    lines.insert(lines.end(),
                 {"  send x=1        set a value", "  send get x      read it",
                  "  propose " + server + " \"a\"  write to one server; only a leader accepts it",
                  "  crash " + server + "        crash one server",
                  "  restart " + server + "      restart it",
                  "  isolate leader  cut the links of the leader",
                  "  heal            restore all links",
                  "  speed 1/50      slow time down; speed 1 is real time",
                  "\"flotilla-cli run --help\" lists the other scenario commands."});
    return lines;
}

} // namespace

PrintedLines ledgerPlaceWords(const QString &ledgerFile, bool isFolderKept)
{
    PrintedLines lines{"Committed messages go to "
                       + QDir::toNativeSeparators(ledgerFile).toStdString()};
    if (!isFolderKept)
        lines.emplace_back("That folder is deleted at the end. To keep one, add --data DIR.");
    return lines;
}

PrintedLines serveGreeting(const QString &ledgerFile, bool isFolderKept)
{
    PrintedLines lines = ledgerPlaceWords(ledgerFile, isFolderKept);
    lines.emplace_back();
    for (std::string &line : shortServeHelp())
        lines.push_back(std::move(line));
    lines.emplace_back();
    return lines;
}

Result<PrintedLines> showCommandOutput(ServeLine::Show what, Backend &backend, bool isForJson)
{
    if (what == ServeLine::Show::Help)
        return fullServeHelp(backend.state().names);
    if (what == ServeLine::Show::Commits)
        return isForJson ? commitsTable(ledgerFileOf(backend))
                         : commitsTable(ledgerFileOf(backend), "(no-op)");
    PrintedLines lines = statusTable(backend.state());
    if (std::string obstacle = commitObstacleWords(*backend.engine()); !obstacle.empty())
        lines.push_back(std::move(obstacle));
    return lines;
}

std::string commitObstacleWords(const Engine &engine)
{
    const std::vector<ServerView> &servers = engine.servers();
    if (engine.links().isManual())
        return "Messages are delivered only by hand. Type: net auto";
    if (prospectOf({servers, engine.links(), engine.options(), engine.setup().voters})
        != Prospect::CannotCommit)
        return {};
    std::vector<std::string> remedies;
    if (!std::ranges::all_of(servers, &ServerView::up))
        remedies.emplace_back("restart all");
    for (const ServerView &server : servers)
        if (server.up && server.paused)
            remedies.push_back("resume " + server.name);
    const auto isCut = [&](const ServerView &one) {
        return std::ranges::any_of(servers, [&](const ServerView &other) {
            return one.id != other.id && !engine.links().isUp(one.id, other.id);
        });
    };
    if (std::ranges::any_of(servers, isCut))
        remedies.emplace_back("heal");
    return "No majority of the servers is up and connected."
           + (remedies.empty() ? "" : " Type: " + joinedWords(remedies, ", then "));
}

void appendSendResultFields(std::string &json, const what::Return &answer, const what::Ledger &row)
{
    JsonWriter fields(json);
    if (!answer.command)
        return;
    if (row.entry.command && row.entry.command->op == answer.command->op)
        fields.field("index", row.index.value).field("term", row.entry.term.value);
    const auto call = callIn(answer.command->text);
    if (answer.outcome != Outcome::Ok)
        fields.field("result", outcomeName(answer.outcome));
    else if (call)
        fields.field(call->kind == Call::Kind::Get ? "value" : "result", answer.value);
}

PrintedLines humanReadableAnswer(const std::string &json)
{
    static const QRegularExpression place(QStringLiteral("^stdin:\\d+:\\d+: "));
    const QJsonObject answer = QJsonDocument::fromJson(QByteArray::fromStdString(json)).object();
    // The results of `query` and `measure` are shown as JSON.
    if (answer.contains(u"nodes") || answer.contains(u"tookUs"))
        return {json};
    PrintedLines lines;
    for (const auto &line : answer[u"lines"].toArray())
        lines.push_back(line.toString().toStdString());
    for (const auto &gap : answer[u"unchecked"].toArray())
        lines.push_back(gap.toObject().value(u"text").toString().toStdString());
    if (QString error = answer[u"error"].toString(); !error.isEmpty()) {
        const bool isParseError = error.contains(place);
        lines.push_back(error.remove(place).toStdString());
        if (isParseError)
            lines.emplace_back("Type help for lines to try.");
    }
    return lines;
}

} // namespace flotilla
