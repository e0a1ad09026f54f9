#include "gui/canvas/situation.h"

#include "text/plain_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

using Servers = std::vector<const ServerView *>;

class Teller {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Situation)

public:
    Teller(const ClusterView &view, RuleSet broken) : m_view(view), m_broken(broken)
    {
        for (const ServerView &server : view.servers) {
            if (server.up && server.status.role == Role::Leader)
                m_leaders.push_back(&server);
            if (!server.voter)
                continue;
            m_down += server.up ? 0 : 1;
            m_paused += server.up && server.paused ? 1 : 0;
        }
        // The newest term first.
        std::stable_sort(m_leaders.begin(), m_leaders.end(), [](const auto *a, const auto *b) {
            return a->status.currentTerm > b->status.currentTerm;
        });
    }

    [[nodiscard]] Situation tell() const
    {
        if (const Servers rivals = leadersOfOneTerm(); rivals.size() > 1)
            return {tr("%1 lead term %2 at the same time.")
                        .arg(namesOf(rivals))
                        .arg(termOf(*rivals.front())),
                    tr("A term must have one leader at most: Election Safety is violated.")};
        const ServerView *leader = m_leaders.empty() ? nullptr : m_leaders.front();
        if (m_view.servers.front().isPolled)
            return {leader ? tr("%1 leads term %2.").arg(name(*leader)).arg(termOf(*leader))
                           : tr("No member reports that it leads."),
                    tr("%1 of %2 members reply to status requests.")
                        .arg(voters() - m_down)
                        .arg(voters())};
        if (voters() - m_down - m_paused < majority())
            return withoutMajority(leader);
        if (const Servers candidates = candidatesAfter(leader); !candidates.empty())
            return election(candidates);
        return leader ? leads(*leader) : waiting();
    }

private:
    [[nodiscard]] int voters() const { return static_cast<int>(m_view.voters.size()); }
    /// So many votes are enough for a server that does not keep the rule.
    [[nodiscard]] int majority() const
    {
        return m_broken.contains(Rule::Majority) ? std::max(voters() / 2, 1) : voters() / 2 + 1;
    }
    [[nodiscard]] static QString name(const ServerView &server)
    {
        return QString::fromStdString(server.name);
    }
    [[nodiscard]] static std::uint32_t termOf(const ServerView &server)
    {
        return static_cast<std::uint32_t>(server.status.currentTerm.value);
    }
    /// "S1, S2 and S3".
    [[nodiscard]] static QString namesOf(const Servers &servers)
    {
        QStringList names;
        for (const ServerView *server : servers)
            names << name(*server);
        const QString last = names.takeLast();
        return names.isEmpty() ? last : tr("%1 and %2").arg(names.join(tr(", ")), last);
    }

    /// The leaders of the newest term that has several; else the first leader alone, if any.
    [[nodiscard]] Servers leadersOfOneTerm() const
    {
        for (const ServerView *first : m_leaders) {
            Servers same;
            std::copy_if(m_leaders.begin(), m_leaders.end(), std::back_inserter(same),
                         [first](const ServerView *other) {
                             return other->status.currentTerm == first->status.currentTerm;
                         });
            if (same.size() > 1)
                return same;
        }
        return {};
    }

    /// The candidates of the newest term; empty if that term has a leader, or none of them can win.
    [[nodiscard]] Servers candidatesAfter(const ServerView *leader) const
    {
        Servers candidates;
        Term newest = leader ? leader->status.currentTerm.next() : Term{};
        for (const ServerView &server : m_view.servers) {
            const Term term = server.status.currentTerm;
            if (!server.up || server.status.role != Role::Candidate || term < newest
                || (leader && m_view.reach(server.id) != Reach::Majority))
                continue;
            if (term > newest)
                candidates.clear();
            newest = term;
            candidates.push_back(&server);
        }
        return candidates;
    }

    [[nodiscard]] Situation withoutMajority(const ServerView *leader) const
    {
        const QString missing = (m_paused == 0 ? tr("%1 of %2 voters are down.")
                                 : m_down == 0 ? tr("%1 of %2 voters are paused.")
                                               : tr("%1 of %2 voters are down or paused."))
                                    .arg(m_down + m_paused)
                                    .arg(voters());
        if (leader)
            return {tr("%1 leads term %2, but cannot commit anything.")
                        .arg(name(*leader))
                        .arg(termOf(*leader)),
                    missing + u' ' + tr("A commit takes %1.").arg(majority())};
        return {tr("No server can be elected."),
                missing + u' ' + tr("An election takes %1 votes.").arg(majority())};
    }

    [[nodiscard]] Situation election(const Servers &candidates) const
    {
        const ServerView &first = *candidates.front();
        if (candidates.size() == 1)
            return {tr("%1 is a candidate: it wants to lead term %2.")
                        .arg(name(first))
                        .arg(termOf(first)),
                    tr("It needs %1 of %2 votes and has %3.")
                        .arg(majority())
                        .arg(voters())
                        .arg(first.status.votesGranted.size())};
        return {tr("%1 are candidates for term %2.").arg(namesOf(candidates)).arg(termOf(first)),
                tr("The first with %1 of %2 votes leads. If no candidate gets them, a new election "
                   "follows.")
                    .arg(majority())
                    .arg(voters())};
    }

    [[nodiscard]] Situation leads(const ServerView &leader) const
    {
        Situation out{tr("%1 leads term %2.").arg(name(leader)).arg(termOf(leader)), {}};
        const Index next = leader.status.commitIndex.next();
        if (leader.paused)
            out.detail = tr("It is paused and sends no heartbeats, so another server will start an "
                            "election.");
        else if (m_view.reach(leader.id) != Reach::Majority)
            out.detail = tr("Its links reach no majority, so it cannot commit anything.");
        else if (m_view.members.isJoint())
            out.detail =
                tr("Its members are changing. Until that is done, every decision needs two "
                   "majorities: one of the old voters and one of the new ones.");
        else if (leader.log.has(next))
            out.detail = commits(leader, next);
        else if (leader.changesMembers)
            out.detail = tr("New servers get its log first. They vote as soon as they have caught "
                            "up.");
        else if (keepsAllFollowing(leader))
            out.detail = tr("All its entries are committed. Its heartbeats keep the other servers "
                            "from starting an election.");
        else
            out.detail = tr("All its entries are committed.");
        if (m_leaders.size() > 1)
            out.detail += u' '
                          + tr("%1 does not know that yet and still acts as leader of term %2.")
                                .arg(name(*m_leaders[1]))
                                .arg(termOf(*m_leaders[1]));
        return out;
    }

    /// Whether its heartbeats restart the election timer of every server that is up.
    [[nodiscard]] bool keepsAllFollowing(const ServerView &leader) const
    {
        if (m_broken.contains(Rule::HeartbeatReset) || m_leaders.size() > 1)
            return false;
        return std::all_of(m_view.servers.begin(), m_view.servers.end(),
                           [&](const ServerView &other) {
                               return other.id == leader.id || !other.up
                                      || (m_view.links.isUp(leader.id, other.id)
                                          && other.status.currentTerm <= leader.status.currentTerm);
                           });
    }

    [[nodiscard]] QString commits(const ServerView &leader, Index at) const
    {
        const Entry &entry = leader.log.at(at);
        const auto hasCommitted = [at](const ServerView &server) {
            return server.up && server.status.commitIndex >= at;
        };
        for (const ServerView &server : m_view.servers) {
            if (!hasCommitted(server))
                continue;
            if (server.log.mayHold(at, leader.log.hashAt(at)))
                return tr("Entry %1 is committed. %2 learns that with the first entry of its own "
                          "term.")
                    .arg(QString::number(at.value), name(leader));
            return tr("%1 has committed another entry %2: State Machine Safety is violated.")
                .arg(name(server), QString::number(at.value));
        }
        if (entry.term != leader.status.currentTerm && !m_broken.contains(Rule::CurrentTermCommit))
            return tr("Entry %1 is of term %2. It is committed with the first entry of term %3.")
                .arg(at.value)
                .arg(entry.term.value)
                .arg(leader.status.currentTerm.value);
        int holders = 1; // as far as the leader knows, which is what counts
        leader.status.peers.forEach(
            [&](NodeId peer) { holders += leader.status.matchIndex[peer.value] >= at ? 1 : 0; });
        constexpr qsizetype kMost = 24; // characters of a command
        QString what = QString::fromStdString(plainText(entry.value())).simplified();
        if (entry.configuration())
            what = tr("change of members");
        else if (what.isEmpty())
            what = entry.command ? tr("empty command") : tr("no-op");
        if (what.size() > kMost)
            what = what.left(kMost - 1) + u'…';
        return tr("As far as it knows, entry %1 (%2) is on %3 of %4 servers. With %5 it is "
                  "committed.")
            .arg(QString::number(at.value), what, QString::number(holders),
                 QString::number(voters()), QString::number(majority()));
    }

    /// There is neither a leader nor a candidate.
    [[nodiscard]] Situation waiting() const
    {
        for (const ServerView &server : m_view.servers)
            if (server.up && server.status.role == Role::PreCandidate)
                return {tr("%1 asks whether it could win an election.").arg(name(server)),
                        tr("%1 of %2 servers would vote for it. With %3 it becomes a candidate.")
                            .arg(server.status.votesGranted.size())
                            .arg(voters())
                            .arg(majority())};
        const ServerView *first = nullptr;
        for (const ServerView &server : m_view.servers)
            if (server.up && !server.paused && server.voter && !server.timer.due.isNever()
                && (!first || server.timer.due < first->timer.due))
                first = &server;
        const QString headline = tr("There is no leader.");
        if (!first) // the timers of other programs are not known
            return {headline,
                    tr("The first server whose election timer expires starts an election.")};
        return {headline, tr("The election timer of %1 expires first. Then %1 starts an election.")
                              .arg(name(*first))};
    }

    const ClusterView &m_view;
    RuleSet m_broken;
    Servers m_leaders; ///< that are up, the newest term first
    int m_down = 0;    ///< voters
    int m_paused = 0;  ///< voters that are up
};

} // namespace

QString Situation::text() const
{
    return detail.isEmpty() ? headline : headline + u' ' + detail;
}

Situation situationOf(const ClusterView &view, RuleSet broken)
{
    return view.voters.empty() ? Situation{} : Teller(view, broken).tell();
}

} // namespace flotilla
