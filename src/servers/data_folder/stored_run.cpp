#include "servers/data_folder/stored_run.h"

#include "core/members.h"
#include "formats/files/held_files.h"
#include "model/raft_facts.h"
#include "servers/sqlite/ledger_file.h"
#include "servers/sqlite/member_list.h"
#include "servers/sqlite/node_store.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>

namespace flotilla {

namespace {

QString commaSeparatedNames(const std::vector<std::string> &names)
{
    QStringList list;
    for (const std::string &name : names)
        list << QString::fromStdString(name);
    return list.join(QStringLiteral(", "));
}

bool containsName(const std::vector<std::string> &names, const std::string &name)
{
    return std::ranges::contains(names, name);
}

using OpenedStores = std::vector<Result<std::unique_ptr<NodeStore>>>;

/// Returns the most frequent cluster id in `clusters`. In a tie, the earliest wins.
QString mostFrequentCluster(const QStringList &clusters)
{
    const auto most = std::ranges::max_element(
        clusters, {}, [&](const QString &one) { return clusters.count(one); });
    return most == clusters.cend() ? QString() : *most;
}

/// Returns the latest member list of `cluster`, choosing among `list` and the copies in `stores`. A
/// run only adds servers to its list, so the longest list is the latest. Returns nothing if no list
/// belongs to `cluster`.
std::optional<MemberList> longestMemberList(std::optional<MemberList> list,
                                            const OpenedStores &stores, const QString &cluster)
{
    if (list && list->cluster != cluster)
        list.reset(); // The list belongs to another run.
    for (const auto &store : stores)
        if (auto copy = store ? (*store)->members() : std::nullopt;
            copy && copy->cluster == cluster
            && (!list || copy->servers.size() > list->servers.size()))
            list = std::move(copy);
    return list;
}

/// Returns `state` without the log entries that its snapshot covers. The state becomes part of the
/// run's setup, and a journal cannot store such entries in a setup.
PersistentState trimmedToSnapshot(PersistentState state)
{
    if (Log &log = state.log; log.snapshot())
        log.beginAt(std::clamp(log.snapshot()->lastIncludedIndex.next(), log.firstIndex(),
                               log.lastIndex().next()));
    return state;
}

class StoredRunReader {
public:
    StoredRunReader(const RunDirectory &folder, RunSetup setup, Durability durability, bool isGuess)
        : m_folder(folder), m_durability(durability), m_areServersGuessed(isGuess),
          m_names(setup.names()), m_memberList(folder.memberList())
    {
        m_run.setup = std::move(setup);
        for (const NodeId id : m_names.serverIds())
            m_stores.push_back(openStore(id));
    }

    Result<StoredRun> read()
    {
        m_run.cluster = findClusterId();
        m_memberList = longestMemberList(std::move(m_memberList), m_stores, m_run.cluster);
        if (auto done = checkServerNames(); !done)
            return done.error();
        const NodeSet named = m_run.setup.voters;
        readInitialVoters();
        for (ServerSetup &server : m_run.setup.servers)
            if (auto done = readServer(server); !done)
                return done.error();
        if (auto done = checkServerOrder(); !done)
            return done.error();
        if (auto done = readLedger(); !done)
            return done.error();
        if (auto done = checkLeaderIsElectable(); !done)
            return done.error();
        noteUnexpectedVoters(named);
        addMissingVotes();
        setTermsOfLostServers();
        salvageLostFiles();
        return std::move(m_run);
    }

private:
    [[nodiscard]] QString fileOf(NodeId id) const { return m_folder.serverFile(m_names, id); }
    /// Opens the file of the server `id`. Until the run's cluster id is known, a file of any
    /// cluster is accepted.
    [[nodiscard]] Result<std::unique_ptr<NodeStore>> openStore(NodeId id) const
    {
        return NodeStore::open(fileOf(id), {m_run.cluster, QString::fromStdString(m_names.of(id))},
                               m_durability, IfMissing::Refuse);
    }

    /// Returns the id of the cluster to which most files belong. In a tie, servers.txt decides, and
    /// then the ledger.
    [[nodiscard]] QString findClusterId() const
    {
        QStringList clusters; // One cluster id per file.
        if (m_memberList)
            clusters << m_memberList->cluster;
        if (const auto owner = Database::ownerOf(m_folder.ledgerFile()))
            clusters << owner->cluster;
        for (const auto &store : m_stores)
            if (store)
                clusters << (*store)->owner().cluster;
        return mostFrequentCluster(clusters);
    }

    /// Fails if the setup's servers do not match those of the stored run. With a member list, the
    /// setup must name exactly the servers that are listed or have a file. Without one, as in a
    /// folder of an earlier version, it must name every server that has a file, and there must be
    /// at least one. It may then name further servers, whose files may be lost.
    [[nodiscard]] Result<Done> checkServerNames() const
    {
        std::vector<std::string> known = m_folder.serversWithFiles();
        if (m_memberList)
            for (const MemberList::Member &member : m_memberList->servers)
                if (!containsName(known, member.name))
                    known.push_back(member.name);
        const auto isNamed = [&](const std::string &name) {
            return containsName(m_names.servers, name);
        };
        const auto isKnown = [&](const std::string &name) { return containsName(known, name); };
        const bool fits = !known.empty() && std::all_of(known.begin(), known.end(), isNamed)
                          && (!m_memberList || std::ranges::all_of(m_names.servers, isKnown));
        if (fits)
            return Done{};
        std::sort(known.begin(), known.end());
        return inputError(
            QStringLiteral("the folder %1 cannot be resumed: it has %2, but this cluster "
                           "has %3; resume with the same servers, or name an empty folder")
                .arg(QDir::toNativeSeparators(m_folder.path()),
                     known.empty() ? QStringLiteral("no server's file")
                                   : QStringLiteral("the servers ") + commaSeparatedNames(known),
                     commaSeparatedNames(m_names.servers)));
    }

    void readInitialVoters()
    {
        if (!m_memberList)
            return;
        m_run.setup.voters = {};
        for (const MemberList::Member &member : m_memberList->servers)
            if (member.isInitialVoter)
                m_run.setup.voters.insert(*m_names.find(member.name));
    }

    [[nodiscard]] QString namesOf(NodeSet servers) const

    {
        return QString::fromStdString(m_names.of(servers, ", "));
    }
    /// Returns the latest configuration in the log of `server`, or the initial voters if the log
    /// has no configuration.
    [[nodiscard]] Configuration activeConfigurationOf(const ServerSetup &server) const
    {
        const auto members = server.state.log.members();
        return members ? members->configuration : Configuration{m_run.setup.voters};
    }
    [[nodiscard]] const ServerSetup &serverWithNewestLog() const
    {
        return *std::ranges::max_element(
            m_run.setup.servers, {}, [](const ServerSetup &one) { return endOf(one.state.log); });
    }
    /// Returns all servers that appear in a configuration in any server's log or snapshot.
    [[nodiscard]] NodeSet serversNamedInLogs() const
    {
        NodeSet named;
        for (const ServerSetup &server : m_run.setup.servers) {
            const Log &log = server.state.log;
            if (log.snapshot())
                named = named | log.snapshot()->configuration.members();
            for (Index at = log.firstIndex(); log.has(at); at = at.next())
                named = named | log.at(at).configuration().value_or(Configuration()).members();
        }
        return named;
    }

    /// Adds a note for the user that lists the current voters, in two cases. Either the member list
    /// is missing and the voters are uncertain, or `named` matches neither the current nor the
    /// initial voters. `named` holds the voters that the caller's setup asked for.
    void noteUnexpectedVoters(NodeSet named)
    {
        const NodeSet voters = activeConfigurationOf(serverWithNewestLog()).allVoters();
        if (!m_memberList && (m_areServersGuessed || !serversNamedInLogs().empty()))
            m_run.notes << QStringLiteral("%1 is missing or damaged, so it is not certain which "
                                          "servers vote; the run continues with the voters %2")
                               .arg(RunDirectory::memberListFileName(), namesOf(voters));
        else if (named != voters && named != m_run.setup.voters)
            m_run.notes
                << QStringLiteral("the run continues with its own voters: %1").arg(namesOf(voters));
    }

    /// Restores votes that an earlier version of Flotilla may have lost. That version did not save
    /// a vote for a server that was created after the voter. Its files are recognized by having no
    /// member list. If such a file has no vote, and a newer server may have been a candidate in the
    /// file's term, the vote counts as given to that newer server.
    void addMissingVotes()
    {
        std::vector<ServerSetup> &servers = m_run.setup.servers;
        const NodeSet created = serversNamedInLogs() - m_run.setup.voters;
        for (const NodeId id : m_names.serverIds()) {
            PersistentState &state = servers[id.value].state;
            if (state.votedFor || state.currentTerm == Term{} || (*m_stores[id.value])->members())
                continue;
            created.forEach([&](NodeId other) {
                const PersistentState &its = servers[other.value].state;
                const bool stood = its.currentTerm == state.currentTerm && its.votedFor == other;
                const bool isUnknown =
                    servers[other.value].isLost || its.currentTerm > state.currentTerm;
                if (other > id && (stood || (isUnknown && !state.votedFor)))
                    state.votedFor = other;
            });
            if (state.votedFor)
                m_run.notes << QStringLiteral("an earlier version may not have saved a vote of %1 "
                                              "in term %2, so it counts as given to %3")
                                   .arg(QString::fromStdString(m_names.of(id)))
                                   .arg(state.currentTerm.value)
                                   .arg(QString::fromStdString(m_names.of(*state.votedFor)));
        }
    }

    [[nodiscard]] Result<Done> readServer(ServerSetup &server)
    {
        if (server.state.currentTerm.value > 0 || server.state.log.lastIndex().value > 0)
            return Error{
                server.name
                    + " has a preset, and --resume takes its state from the folder; leave one "
                      "of the two out",
                Fault::BadInput};
        const NodeId id = *m_names.find(server.name);
        auto state = loadStateOf(id);
        if (!state && Database::isObstructed(fileOf(id)))
            return state.error();
        server.isLost = !state;
        if (state)
            server.state = trimmedToSnapshot(*std::move(state));
        else
            m_run.lost.push_back({id, state.error()});
        return Done{};
    }

    [[nodiscard]] Result<PersistentState> loadStateOf(NodeId id)
    {
        auto &store = m_stores[id.value];
        if (store && (*store)->owner().cluster != m_run.cluster)
            store = openStore(id); // This fails, with an error that names the other cluster.
        if (!store)
            return store.error();
        return (*store)->load([&](std::string_view name) { return m_names.find(name); });
    }

    /// Checks the order of the setup's servers if a log contains a configuration, because a
    /// configuration refers to servers by position. The setup must have a server at each such
    /// position, and must follow the order of the member list. If there is no member list, the
    /// order must not be a guess.
    [[nodiscard]] Result<Done> checkServerOrder() const
    {
        const NodeSet named = serversNamedInLogs();
        if (named.empty())
            return Done{};
        const bool namesOthers = named.bits() >> m_names.servers.size() != 0;
        if (namesOthers || (!m_memberList && m_areServersGuessed))
            return inputError(
                QStringLiteral("the folder %1 cannot be resumed: its members were changed, and %2, "
                               "which lists its servers, is missing or damaged. Restore that file, "
                               "or use flotilla-cli run --resume with a scenario that names all "
                               "servers in the order in which they were added")
                    .arg(QDir::toNativeSeparators(m_folder.path()),
                         RunDirectory::memberListFileName()));
        if (!m_memberList)
            return Done{};
        std::vector<std::string> first;
        for (const MemberList::Member &member : m_memberList->servers)
            first.push_back(member.name);
        if (first == m_names.servers)
            return Done{};
        return inputError(
            QStringLiteral("the folder %1 cannot be resumed: its members were changed, so "
                           "its servers have to be named in the same order: %2")
                .arg(QDir::toNativeSeparators(m_folder.path()), commaSeparatedNames(first)));
    }

    /// Reads the intact rows of the ledger. A missing or changed ledger is not an error, because
    /// the servers' logs and snapshots also cover the committed entries.
    [[nodiscard]] Result<Done> readLedger()
    {
        const auto change = LedgerFile::changeOf(m_folder.ledgerFile(), m_run.cluster);
        if (!change)
            return change.error();
        m_run.ledgerChange = *change;
        m_run.setup.ledger = LedgerFile::soundRows(m_folder.ledgerFile(), m_run.cluster);
        if (*change != FileChange::None)
            dropForeignRows();
        return Done{};
    }

    /// Drops ledger rows that may come from another run. In a changed file, such rows can have
    /// valid checksums. If the most up-to-date log has each row's entry or has compacted it, all
    /// rows stay. Otherwise only the rows whose entries are in that log stay.
    void dropForeignRows()
    {
        const Log &log = serverWithNewestLog().state.log;
        const auto isConfirmed = [&](const LedgerRow &row) {
            return log.has(row.index) && log.at(row.index) == row.entry;
        };
        const auto mayBeOwn = [&](const LedgerRow &row) {
            return row.index < log.firstIndex() || isConfirmed(row);
        };
        if (!std::ranges::all_of(m_run.setup.ledger, mayBeOwn))
            std::erase_if(m_run.setup.ledger, std::not_fn(isConfirmed));
    }

    /// Returns the set of voters in which `candidate` cannot get a majority, by the configuration
    /// in its own log. Returns an empty set if the candidate can get each majority that it needs.
    [[nodiscard]] NodeSet votersLackingMajority(const ServerSetup &candidate) const
    {
        NodeSet votes;
        for (const NodeId id : m_names.serverIds())
            if (const ServerSetup &server = m_run.setup.servers[id.value];
                !server.isLost && endOf(server.state.log) <= endOf(candidate.state.log))
                votes.insert(id);
        return votersWithoutMajority(activeConfigurationOf(candidate), votes);
    }

    /// Fails if so many servers' files are lost that no server can win an election. Each candidate
    /// counts votes by the configuration in its own log. The check passes if a server with a lost
    /// file has `rule.refuseDamaged=off`.
    [[nodiscard]] Result<Done> checkLeaderIsElectable() const
    {
        for (const ServerSetup &server : m_run.setup.servers)
            if (server.isLost && server.options.isOff(Rule::RefuseDamaged))
                return Done{}; // This server can start with what is left of its file.
        for (const NodeId id : m_names.serverIds())
            if (const ServerSetup &server = m_run.setup.servers[id.value];
                !server.isLost && mayStartElections({id, m_run.setup.voters}, server.state.log, {})
                && votersLackingMajority(server).empty())
                return Done{};
        const NodeSet voters = votersLackingMajority(serverWithNewestLog());
        std::vector<std::string> lost;
        QStringList files;
        std::string why; // The error of the first lost voter.
        for (const StoredRun::Lost &each : m_run.lost)
            if (voters.contains(each.server)) {
                lost.push_back(m_names.of(each.server));
                files << QFileInfo(fileOf(each.server)).fileName();
                why = why.empty() ? each.why.message : why;
            }
        if (lost.empty())
            return Done{};
        return Error{why
                         + QStringLiteral(". But the files of %1 of %2 voters are lost (%3), so no "
                                          "leader can be elected; restore a good copy of %4. %5")
                               .arg(lost.size())
                               .arg(voters.size())
                               .arg(commaSeparatedNames(lost), files.join(QStringLiteral(" or ")),
                                    knownCommitsWords())
                               .toStdString(),
                     Fault::Environment};
    }

    /// Returns sentences that say which entries are known to be committed, and where they still
    /// exist. They end the error message for a run that has lost a majority's files.
    [[nodiscard]] QString knownCommitsWords() const
    {
        const auto longest =
            std::ranges::max_element(m_run.setup.servers, {}, [](const ServerSetup &one) {
                return one.state.log.lastIndex();
            });
        const auto &ledger = m_run.setup.ledger;
        const std::uint32_t committed = ledger.empty() ? 0 : ledger.back().index.value;
        const std::uint32_t kept = longest->state.log.lastIndex().value;
        const QString unknown = QStringLiteral("Which later entries were committed is unknown");
        if (committed == 0)
            return QStringLiteral("Which entries were committed is unknown");
        if (kept >= committed)
            return QStringLiteral("Entries 1 to %1 were committed, and %2 has them. %3")
                .arg(committed)
                .arg(QString::fromStdString(longest->name), unknown);
        return QStringLiteral("Entries 1 to %1 were committed; those from %2 on are only in %3. %4")
            .arg(committed)
            .arg(kept + 1)
            .arg(RunDirectory::ledgerName(), unknown);
    }

    /// Sets the term of each server whose file is lost to the highest term of all servers.
    /// salvageLostFiles() may later replace this estimate with the term in the damaged file.
    ///
    /// Raft requires a candidate to save its term before it requests votes. Under that rule, the
    /// estimate covers every term in which the server voted for a candidate whose file has
    /// survived.
    void setTermsOfLostServers()
    {
        Term highest;
        for (const ServerSetup &server : m_run.setup.servers)
            highest = std::max(highest, server.state.currentTerm);
        for (ServerSetup &server : m_run.setup.servers)
            if (server.isLost)
                server.state.currentTerm = highest;
    }

    /// Reads what is left of each unusable file. With `rule.refuseDamaged=off`, the server can be
    /// restarted from that state.
    void salvageLostFiles()
    {
        for (const StoredRun::Lost &lost : m_run.lost) {
            ServerSetup &server = m_run.setup.servers[lost.server.value];
            m_stores[lost.server.value] = lost.why; // Replacing the store closes the file.
            auto left = NodeStore::salvage(
                fileOf(lost.server), {m_run.cluster, QString::fromStdString(server.name)},
                m_durability, [&](std::string_view name) { return m_names.find(name); });
            server.isDamaged = left.has_value();
            if (left)
                server.state = trimmedToSnapshot(*std::move(left));
        }
    }

    const RunDirectory m_folder;
    const Durability m_durability;
    const bool m_areServersGuessed;
    const Names m_names;
    std::optional<MemberList> m_memberList;
    OpenedStores m_stores; ///< The opened file of each server, or the error, indexed by server id.
    StoredRun m_run;
};

} // namespace

Result<StoredRun> readStoredRun(const RunDirectory &folder, RunSetup setup, Durability durability,
                                bool isGuess)
{
    return StoredRunReader(folder, std::move(setup), durability, isGuess).read();
}

std::optional<MemberList> storedMembers(const RunDirectory &folder)
{
    if (auto list = folder.memberList())
        return list;
    Names names;
    names.servers = folder.serversWithFiles();
    if (names.servers.size() > kMaxServers)
        return std::nullopt;
    OpenedStores stores;
    QStringList clusters;
    for (const NodeId id : names.serverIds()) {
        stores.push_back(NodeStore::open(folder.serverFile(names, id),
                                         {{}, QString::fromStdString(names.of(id))},
                                         Durability::Full, IfMissing::Refuse));
        if (stores.back())
            clusters << (*stores.back())->owner().cluster;
    }
    return longestMemberList(std::nullopt, stores, mostFrequentCluster(clusters));
}

} // namespace flotilla
