#include "servers/data_folder/run_directory.h"

#include "formats/input/natural_order.h"
#include "formats/scenario/parser.h"
#include "servers/data_folder/stored_run.h"

#include <algorithm>
#include <variant>

namespace flotilla {

namespace {

using StoredMembers = std::vector<MemberList::Member>;

/// Returns the servers that have a database in `files`, all as voters, in natural order (S2 before
/// S10).
StoredMembers membersWithFiles(const RunDirectory &files)
{
    QStringList names;
    for (const std::string &name : files.serversWithFiles())
        names << QString::fromStdString(name);
    sortNaturally(names);
    StoredMembers members;
    for (const QString &name : names)
        members.push_back({name.toStdString(), true});
    return members;
}

/// Returns the item of `servers` that has the given `name`, or nullptr.
template <typename Server>
const Server *serverNamed(const std::vector<Server> &servers, const std::string &name)
{
    const auto found = std::ranges::find(servers, name, &Server::name);
    return found == servers.end() ? nullptr : &*found;
}

bool setupHasAllMembers(const RunSetup &setup, const StoredMembers &members)
{
    return std::all_of(members.begin(), members.end(), [&](const MemberList::Member &member) {
        return serverNamed(setup.servers, member.name) != nullptr;
    });
}

/// Returns the journal's setup, extended by the servers that its actions create, and without the
/// servers' state. Returns nothing if the journal cannot be read.
std::optional<RunSetup> setupInJournal(const RunDirectory &directory)
{
    auto journal = directory.readJournal();
    if (!journal)
        return std::nullopt;
    RunSetup setup = std::move(journal->run.begun);
    setup.ledger.clear();
    // A journal of version 0.12.0 or earlier omits these two options, so they were read as off
    // (kUncorrectedDefaults). Reset them to the current defaults. If the run has an options.txt,
    // resumeOptions() later applies the values stored there.
    const auto correct = [](RaftOptions &options) {
        options.snapshotCatchUp = RaftOptions().snapshotCatchUp;
        options.quietWhenRemoved = RaftOptions().quietWhenRemoved;
    };
    correct(setup.options);
    for (ServerSetup &server : setup.servers)
        correct(server.options);
    for (ServerSetup &server : setup.servers)
        server = {server.name, server.options, {}, {}, false};
    const Recording &actions = journal->run.actions;
    for (std::size_t i = 0; i < actions.size(); ++i)
        if (const auto *create = std::get_if<act::CreateServer>(&actions[i].action))
            setup.servers.push_back({create->name, setup.options, {}, {}, false});
    return setup;
}

/// Returns a copy of `setup` whose servers and voters are replaced by `members`.
RunSetup setupWithMembers(const RunSetup &setup, const StoredMembers &members)
{
    RunSetup result = setup;
    result.servers.clear();
    result.voters = {};
    for (const MemberList::Member &member : members) {
        if (member.isInitialVoter)
            result.voters.insert(Names::serverId(result.servers.size()));
        const ServerSetup *known = serverNamed(setup.servers, member.name);
        result.servers.push_back(known ? *known
                                       : ServerSetup{member.name, setup.options, {}, {}, false});
    }
    for (ClientSetup &client : result.clients)
        client.at = result.names().find(setup.names().of(client.at)).value_or(Names::serverId(0));
    return result;
}

} // namespace

std::optional<StoredSetup> RunDirectory::storedSetup() const
{
    return findSetup(*this, {});
}

/// Reconstructs the run's setup from the servers' files in `files`, the scenario lines `setupLines`
/// from run.ini, and the journal. README.md gives the precedence of these sources under "Members of
/// a run".
std::optional<StoredSetup> RunDirectory::findSetup(const RunDirectory &files,
                                                   const QString &setupLines) const
{
    if (isUnfinishedStart())
        return std::nullopt;
    const auto list = storedMembers(files);
    const StoredMembers withFiles = membersWithFiles(files);
    StoredMembers members = list ? list->servers : withFiles;

    std::optional<RunSetup> setup;
    if (auto script = parseScript(m_path, setupLines.toUtf8()); script && !setupLines.isEmpty())
        setup = std::move(script->setup);
    if (!setup || setup->servers.size() != members.size() || !setupHasAllMembers(*setup, members))
        if (auto recorded = setupInJournal(*this))
            setup = std::move(recorded);

    if (setup && !list)
        members = MemberList::of({}, setup->names(), setup->voters).servers;
    for (const MemberList::Member &member : withFiles)
        if (!serverNamed(members, member.name))
            // A server that has a file but is not listed was probably created during the run. So it
            // is added as a non-voter.
            members.push_back({member.name, false});
    if (members.empty() || members.size() > kMaxServers)
        return std::nullopt;

    if (!setup)
        setup.emplace().clients.push_back(usualClient("C1"));
    return StoredSetup{setupWithMembers(*setup, members), !setupHasAllMembers(*setup, withFiles)};
}

} // namespace flotilla
