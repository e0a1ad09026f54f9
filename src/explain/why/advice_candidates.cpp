#include "explain/why/advice.h"

#include <algorithm>

namespace flotilla {

namespace {

/// The maximum number of forced election timeouts in one Candidate. If a server needs more to
/// exceed the highest term, only a single timeout is proposed for it.
constexpr std::size_t kMostAdvisedTimeouts = 20;

Candidate joinedCandidates(Candidate first, const Candidate &second)
{
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

/// Returns an action that restores the link for each pair of `endpoints` whose link is cut in at
/// least one direction.
std::vector<act::SetLink> cutLinksAmong(const std::vector<NodeId> &endpoints,
                                        const LinkTable &links)
{
    std::vector<act::SetLink> cut;
    for (const NodeId one : endpoints)
        for (const NodeId other : endpoints)
            if (one < other && (!links.isUp(one, other) || !links.isUp(other, one)))
                cut.push_back({one, other, true, false});
    return cut;
}

class CandidateFinder {
public:
    CandidateFinder(const AdviceGoal &wanted, const ClusterView &view, ServerOptions options)
        : m_goal(wanted), m_view(view), m_options(options)
    {
        for (const ServerView &server : view.servers)
            m_servers.push_back(server.id);
    }

    [[nodiscard]] std::vector<Candidate> candidates() const
    {
        const NodeSet leaving = leavingServers();
        const auto namesLeaving = [leaving](const Action &action) {
            return std::ranges::any_of(namedIn(action),
                                       [leaving](NodeId id) { return leaving.contains(id); });
        };
        // Needless actions are left out from the front, so a leaving server is spared if possible.
        Candidate repairs = faultRepairs();
        const auto others = std::ranges::stable_partition(repairs, namesLeaving);
        std::vector<Candidate> beginnings{{}};
        for (const Action &one : joinedCandidates(repairs, partialHeals()))
            beginnings.push_back({one});
        const Candidate settings = settingRepairs();
        for (const Action &one : settings)
            beginnings.push_back({one});
        const auto addCombinations = [&](const Candidate &some) {
            if (some.size() > 1)
                beginnings.push_back(some);
            if (!settings.empty() && settings.size() + some.size() > 1)
                beginnings.push_back(joinedCandidates(settings, some));
        };
        if (others.size() < repairs.size())
            addCombinations({others.begin(), others.end()});
        addCombinations(repairs);
        std::vector<Candidate> all;
        const std::vector<Candidate> endings = finalMoves();
        for (const Candidate &beginning : beginnings)
            for (const Candidate &ending : endings)
                all.push_back(joinedCandidates(beginning, ending));
        std::ranges::stable_sort(all, {}, [&](const Candidate &one) {
            return std::pair(std::ranges::any_of(one, namesLeaving), one.size());
        });
        return all;
    }

    /// Returns the actions that rebuild, restart or resume the members that need it, and that heal
    /// the cut links between servers. For goal::Reply, the client's links are healed too.
    [[nodiscard]] Candidate faultRepairs() const
    {
        Candidate repairs;
        for (const ServerView &server : m_view.servers) {
            if (!isNeeded(server.id))
                continue;
            if (server.isDamaged())
                repairs.emplace_back(act::Rebuild{server.id});
            if (!server.up)
                repairs.emplace_back(act::Restart{{server.id}});
            else if (server.paused)
                repairs.emplace_back(act::Resume{server.id});
        }
        if (const auto heal = narrowestHeal())
            repairs.push_back(*heal);
        if (const auto *reply = std::get_if<goal::Reply>(&m_goal))
            for (const NodeId server : m_servers)
                for (const act::SetLink &link :
                     cutLinksAmong({server, reply->client}, m_view.links))
                    repairs.emplace_back(link);
        return repairs;
    }

private:
    /// Returns the servers that are no members once the current membership change is complete.
    [[nodiscard]] NodeSet leavingServers() const
    {
        const Configuration &members = m_view.members;
        const NodeSet voters = members.isJoint() ? members.next : m_view.voters;
        return NodeSet::first(m_servers.size()) - voters - members.learners;
    }

    /// True if `id` is a member in the configuration of at least one server. All servers are
    /// checked, because their logs can hold different configurations.
    [[nodiscard]] bool isNeeded(NodeId id) const
    {
        return std::ranges::any_of(m_view.servers, [&](const ServerView &server) {
            return configurationOf(server, m_view.servers).members().contains(id);
        });
    }

    /// Returns one action that heals all cut links between servers; nothing if there are none.
    [[nodiscard]] std::optional<Action> narrowestHeal() const
    {
        const std::vector<act::SetLink> cut = cutLinksAmong(m_servers, m_view.links);
        if (cut.size() < 2)
            return cut.empty() ? std::nullopt : std::optional<Action>(cut.front());
        for (const NodeId id : {cut.front().from, cut.front().to})
            if (std::ranges::all_of(cut, [id](const act::SetLink &link) {
                    return link.from == id || link.to == id;
                }))
                return act::Heal{id};
        return act::Heal{};
    }

    /// Returns a `heal` action for each server in favourites() that is on some, but not all, of the
    /// cut links. These are worth trying because healing all links can let a rival win.
    [[nodiscard]] Candidate partialHeals() const
    {
        Candidate heals;
        const std::vector<act::SetLink> cut = cutLinksAmong(m_servers, m_view.links);
        favourites().forEach([&](NodeId id) {
            const auto own = std::ranges::count_if(
                cut, [id](const act::SetLink &link) { return link.from == id || link.to == id; });
            if (own > 0 && own < std::ssize(cut))
                heals.emplace_back(act::Heal{id});
        });
        return heals;
    }

    /// Returns the actions that reset settings which can keep Raft from making progress, such as
    /// message loss or a slow disk.
    [[nodiscard]] Candidate settingRepairs() const
    {
        Candidate repairs;
        if (const auto network = networkRepair())
            repairs.emplace_back(*network);
        for (const ServerView &server : m_view.servers) {
            if (server.disk && server.disk->options.isSlow())
                repairs.emplace_back(
                    act::Disk{{server.id}, {.delay = std::pair(Duration{}, Duration{})}});
            const bool waitsForRequest =
                optionsIn(m_options, server.id).persist == Persist::Explicit;
            if (waitsForRequest) {
                act::Set set{{server.id}, {}};
                set.change.persist = Persist::Implicit;
                repairs.emplace_back(set);
            }
        }
        return repairs;
    }

    [[nodiscard]] std::optional<act::Net> networkRepair() const
    {
        std::vector<NodeId> endpoints = m_servers;
        for (const ClientView &client : m_view.clients)
            endpoints.push_back(client.id);
        act::Net net;
        for (const NodeId from : endpoints)
            for (const NodeId to : m_servers)
                for (const LinkTraits &link :
                     {m_view.links.traits(from, to), m_view.links.traits(to, from)}) {
                    if (link.loss > 0)
                        net.change.loss = 0;
                    if (isStall(link.delayMax, optionsIn(m_options, to)))
                        net.change.delay = {LinkTraits().delayMin, LinkTraits().delayMax};
                }
        const bool isNeeded = m_view.links.isManual() || net.change != TraitsChange{};
        return isNeeded ? std::optional(net) : std::nullopt;
    }

    /// Returns the servers that may bring about the goal if they become leader.
    [[nodiscard]] NodeSet favourites() const
    {
        return std::visit(Overload{
                              [&](const goal::Commit &commit) {
                                  return m_view.voters.where([&](NodeId id) {
                                      return m_view.server(id)->log.termAt(commit.index)
                                             == commit.term;
                                  });
                              },
                              [](const goal::Lead &lead) { return only(lead.server); },
                              [](const goal::CatchUp &) { return NodeSet(); },
                              [&](const goal::Reply &) { return m_view.voters; },
                          },
                          m_goal);
    }

    /// Returns the alternative action lists that can follow the repairs: no action, proposing a new
    /// entry, forcing election timeouts, or transferring leadership.
    [[nodiscard]] std::vector<Candidate> finalMoves() const
    {
        std::vector<Candidate> moves{{}};
        const ServerView *leader = m_view.leader();
        // Propose a new entry, because a leader commits entries of earlier terms only along with an
        // entry of its own term (§5.4.2).
        if (leader != nullptr && std::holds_alternative<goal::Commit>(m_goal)
            && leader->log.lastTerm() != leader->status.currentTerm)
            moves.push_back({act::Propose{leader->id, "go on"}});
        favourites().forEach([&](NodeId id) {
            // Count the timeouts that the server needs to exceed the highest term. Each timeout
            // raises its term by one, and voters reject a RequestVote with an older term.
            const std::size_t timeouts = highestTermOf(m_view.servers).value
                                         - m_view.server(id)->status.currentTerm.value + 1;
            if (!m_view.server(id)->leads()) {
                moves.push_back({act::Timeout{id}});
                if (timeouts > 1 && timeouts <= kMostAdvisedTimeouts)
                    moves.emplace_back(timeouts, act::Timeout{id});
            }
            if (leader != nullptr && leader->id != id)
                moves.push_back({act::Transfer{leader->id, id}});
        });
        return moves;
    }

    const AdviceGoal &m_goal;
    const ClusterView &m_view;
    ServerOptions m_options;
    std::vector<NodeId> m_servers;
};

} // namespace

std::vector<Candidate> candidatesFor(const AdviceGoal &wanted, const ClusterView &view,
                                     ServerOptions options)
{
    return CandidateFinder(wanted, view, options).candidates();
}

std::optional<AdviceGoal> preparationFor(const AdviceGoal &wanted, const ClusterView &view)
{
    const auto *lead = std::get_if<goal::Lead>(&wanted);
    if (lead == nullptr)
        return std::nullopt;
    const auto isAhead = [&own = view.server(lead->server)->log](const ServerView &other) {
        return other.voter && !isAtLeastAsUpToDate(own, other.log);
    };
    if (std::ranges::none_of(view.servers, isAhead))
        return std::nullopt;
    return goal::CatchUp{lead->server};
}

Candidate untriedRepairsFor(const AdviceGoal &wanted, const ClusterView &view)
{
    const ServerView *leader = connectedLeaderAmong(view.servers, view.links);
    // These repairs are for servers such as etcd's, whose election timers Flotilla cannot make
    // expire. A repair can let them elect a leader, but cannot choose the winner. So there is no
    // suggestion for goal::Lead, which asks for one particular server to lead.
    if (leader != nullptr || std::holds_alternative<goal::Lead>(wanted))
        return {};
    return CandidateFinder(wanted, view, {}).faultRepairs();
}

} // namespace flotilla
