#include "app/cli/cli_tables.h"

#include "explain/message_words.h"
#include "model/text/plain_text.h"
#include "model/working_leader.h"
#include "servers/data_folder/run_directory.h"
#include "servers/sqlite/ledger_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <span>

namespace flotilla {

namespace {

using TableCells = std::vector<std::vector<std::string>>;

/// Returns `lines` followed by `rows` in aligned columns. All rows must have the same number of
/// cells.
PrintedLines withTableAppended(PrintedLines lines, const TableCells &rows)
{
    std::vector<qsizetype> widths(rows.front().size());
    for (const auto &row : rows)
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], QString::fromStdString(row[i]).size());
    for (const auto &row : rows) {
        QString line;
        for (std::size_t i = 0; i < row.size(); ++i)
            line += QString::fromStdString(row[i]).leftJustified(widths[i] + 2);
        lines.push_back("  " + line.trimmed().toStdString());
    }
    return lines;
}

std::string serverStateCell(const ServerView &server, const ClusterState &state)
{
    if (!server.up)
        return "down";
    const NodeSet unreached = state.links
                                  ? runningAmong(state.servers)
                                        - reachableServersOf(server.id, state.servers, *state.links)
                                  : NodeSet();
    return std::string(roleName(server.status.role)) + (server.paused ? ", paused" : "")
           + (server.voter ? "" : ", no voter")
           + (unreached.empty() ? "" : ", cut off from " + listWords(unreached, state.names));
}

std::string commandCell(const Entry &entry, const std::string &noop)
{
    constexpr std::size_t kMostCharacters = 60;
    if (entry.value().empty() && !entry.fromClient())
        return noop;
    return shortenedText(entry.value(), kMostCharacters);
}

} // namespace

PrintedLines statusTable(const ClusterState &state)
{
    TableCells rows{{"server", "state", "term", "last entry", "commitIndex"}};
    for (const ServerView &server : state.servers)
        rows.push_back({server.name, serverStateCell(server, state), server.termText(),
                        std::to_string(server.log.lastIndex().value),
                        server.up ? std::to_string(server.status.commitIndex.value) : "-"});
    PrintedLines lines = withTableAppended({}, rows);
    for (const ClientView &client : state.clients)
        if (!client.status.done())
            lines.push_back(unansweredWords(client) + '.');
    return lines;
}

PrintedLines realPartsTable(Backend &backend)
{
    const QString ledger = ledgerFileOf(backend);
    if (ledger.isEmpty())
        return {};
    const RunDirectory folder(QFileInfo(ledger).path());
    const ClusterState state = backend.state();
    const RealParts real = backend.realParts();
    TableCells rows{{"thread", "TCP port for servers", "SQLite file"}};
    for (const ServerView &server : state.servers) {
        const std::uint16_t port = real.ports.at(server.id.value);
        rows.push_back(
            {server.name, port == 0 ? "closed" : "127.0.0.1:" + std::to_string(port),
             QFileInfo(folder.serverFile(state.names, server.id)).fileName().toStdString()});
    }
    return withTableAppended(
        {"The servers are real threads of process "
             + std::to_string(QCoreApplication::applicationPid())
             + ". Their clock is virtual, so the run can be repeated.",
         "Their files are in " + QDir::toNativeSeparators(folder.path()).toStdString()},
        rows);
}

Result<PrintedLines> commitsTable(const QString &ledgerFile, const std::string &noop)
{
    constexpr std::size_t kMostRows = 20;
    const auto stored = LedgerFile::read(ledgerFile);
    if (!stored)
        return stored.error();
    const std::string file = QDir::toNativeSeparators(ledgerFile).toStdString();
    if (stored->empty())
        return PrintedLines{file + " has no rows yet."};
    TableCells rows{{"log_index", "term", "leader", "command"}};
    for (const LedgerRow &row : std::span(*stored).last(std::min(kMostRows, stored->size())))
        rows.push_back({std::to_string(row.index.value), std::to_string(row.entry.term.value),
                        row.leader, commandCell(row.entry, noop)});
    const std::string which = stored->size() > kMostRows
                                  ? "The last " + std::to_string(kMostRows) + " committed rows"
                                  : "The committed rows";
    return withTableAppended({which + ", read from " + file}, rows);
}

QString ledgerFileOf(Backend &backend)
{
    BackendReport report;
    if (backend.realParts().files != RealParts::Files::None)
        backend.report(report);
    return report.ledgerFile;
}

std::string wholeValue(std::string_view value)
{
    std::string text;
    for (const char c : value) {
        if (c == '"' || c == '\\')
            text += '\\';
        text += c;
    }
    return '"' + plainText(text) + '"';
}

std::string unansweredWords(const ClientView &client)
{
    const std::size_t count = client.status.unanswered();
    const std::string first = commandPhrase(client.command);
    return client.name + " has no answer to "
           + (count > 1 ? std::to_string(count) + " messages yet (the first is " + first + ')'
                        : first + " yet");
}

} // namespace flotilla
