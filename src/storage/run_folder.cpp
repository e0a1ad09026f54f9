#include "storage/run_folder.h"

#include "input/natural_order.h"
#include "scenario/parser.h"
#include "storage/journal.h"
#include "storage/stored_run.h"
#include "store/ledger_file.h"
#include "store/member_list.h"
#include "store/node_store.h"

#include <QDir>
#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <variant>

namespace flotilla {

namespace {

using Members = std::vector<MemberList::Member>;

bool has(const Members &members, const std::string &name)
{
    return std::any_of(members.begin(), members.end(),
                       [&](const MemberList::Member &member) { return member.name == name; });
}

Members membersOf(const RunSetup &setup)
{
    Members members;
    for (std::size_t i = 0; i < setup.servers.size(); ++i)
        members.push_back({setup.servers[i].name, setup.voters.contains(Names::serverId(i))});
    return members;
}

/// The servers that have left a file, S2 before S10.
Members withFiles(const QString &folder)
{
    QStringList names;
    for (const std::string &name : NodeStore::serversIn(folder))
        names << QString::fromStdString(name);
    sortNaturally(names);
    Members members;
    for (const QString &name : names)
        members.push_back({name.toStdString(), true});
    return members;
}

std::optional<RunSetup> parsed(const QString &root, const QByteArray &lines)
{
    auto script = parseScript(root, lines);
    if (lines.isEmpty() || !script)
        return std::nullopt;
    return std::move(script->setup);
}

/// As the run began, with the servers that have come since. Their state is not in it.
std::optional<RunSetup> journalled(const QString &root)
{
    auto journal = readJournal(root);
    if (!journal)
        return std::nullopt;
    RunSetup setup = std::move(journal->run.begun);
    setup.ledger.clear();
    for (ServerSetup &server : setup.servers)
        server = {server.name, server.options, {}, {}, false};
    const Recording &actions = journal->run.actions;
    for (std::size_t i = 0; i < actions.size(); ++i)
        if (const auto *create = std::get_if<act::CreateServer>(&actions[i].action))
            setup.servers.push_back({create->name, setup.options, {}, {}, false});
    return setup;
}

/// How many of its servers are among those, less those that aren't.
int fit(const RunSetup &setup, const Members &known)
{
    int fits = 0;
    for (const ServerSetup &server : setup.servers)
        fits += has(known, server.name) ? 1 : -1;
    return fits;
}

/// True if all servers have come up in a folder: then the ledger is made and the servers are listed. Folders
/// of earlier versions have no list.
bool hasComeUp(const QString &folder)
{
    return MemberList::read(folder)
           || QFileInfo(QDir(folder).filePath(LedgerFile::fileName())).size() > 0;
}

/// The same run with these servers.
RunSetup withMembers(const RunSetup &setup, const Members &members)
{
    RunSetup result = setup;
    result.servers.clear();
    result.voters = {};
    for (const MemberList::Member &member : members) {
        const auto known =
            std::find_if(setup.servers.begin(), setup.servers.end(),
                         [&](const ServerSetup &server) { return server.name == member.name; });
        if (member.votes)
            result.voters.insert(Names::serverId(result.servers.size()));
        if (known != setup.servers.end())
            result.servers.push_back(*known);
        else
            result.servers.push_back({member.name, setup.options, {}, {}, false});
    }
    for (ClientSetup &client : result.clients)
        client.at = result.names().find(setup.names().of(client.at)).value_or(Names::serverId(0));
    return result;
}

} // namespace

RunSetup setupOf(const QStringList &servers, const QStringList &clients, std::uint64_t seed)
{
    RunSetup setup;
    setup.seed = seed;
    for (const QString &name : servers) {
        ServerSetup server;
        server.name = name.toStdString();
        setup.voters.insert(Names::serverId(setup.servers.size()));
        setup.servers.push_back(std::move(server));
    }
    for (const QString &name : clients)
        setup.clients.push_back({name.toStdString(), Names::serverId(0)});
    return setup;
}

std::optional<RunSetup> storedSetup(const QString &root, const QString &files,
                                    const QByteArray &lines)
{
    const auto list = storedMembers(files);
    const Members present = withFiles(files);
    const Members known = list ? list->servers : present;
    auto setup = parsed(root, lines);
    const bool isSure = setup && setup->servers.size() == known.size()
                        && fit(*setup, known) == static_cast<int>(known.size());
    if (!isSure) // the journal knows better, if there is one
        if (auto other = journalled(root);
            other && (!setup || fit(*other, known) > fit(*setup, known)))
            setup = std::move(other);
    if (!setup && known.empty())
        return std::nullopt;
    Members members = list ? list->servers : setup ? membersOf(*setup) : present;
    for (const MemberList::Member &member : present)
        if (!has(members, member.name))
            members.push_back({member.name, false}); // those that come later have no vote
    if (members.size() > kMaxServers)
        return std::nullopt;
    return withMembers(setup ? *setup : setupOf({}, {QStringLiteral("C1")}, 1), members);
}

bool journalListsServers(const QString &root, const QString &files)
{
    const auto setup = journalled(root);
    const Members listed = setup ? membersOf(*setup) : Members();
    const Members present = withFiles(files);
    return std::all_of(present.begin(), present.end(),
                       [&](const MemberList::Member &member) { return has(listed, member.name); });
}

QString liveFolder(const QString &root, const QString &told)
{
    const QString branch = QStringLiteral("branch-");
    const auto numberOf = [&](const QString &name) {
        return name.startsWith(branch) ? name.sliced(branch.size()).toInt() : 0;
    };
    const QDir dir(root);
    QString live = QStringLiteral(".");
    if (!told.isEmpty() && dir.exists(told)) // or it is another run's, or the branch was deleted
        live = told;
    for (const QString &name : dir.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        if (numberOf(name) > numberOf(live) && hasComeUp(dir.filePath(name)))
            live = name;
    return QDir::cleanPath(dir.filePath(live));
}

} // namespace flotilla
