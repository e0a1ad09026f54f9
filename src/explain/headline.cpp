#include "explain/headline.h"

#include "explain/client_wait.h"
#include "explain/message_words.h"
#include "explain/story.h"
#include "explain/tally.h"
#include "explain/violation_words.h"
#include "model/check/broken_rules.h"
#include "model/committed.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

class HeadlineWriter {
public:
    HeadlineWriter(const ClusterView &view, const std::vector<RaftOptions> &options,
                   const Timeline *timeline, Instant scriptActsAt)
        : m_view(view), m_options(options), m_timeline(timeline), m_scriptActsAt(scriptActsAt),
          m_workingLeader(workingLeaderAmong(view.servers, view.links, options)),
          m_leader(m_workingLeader ? m_workingLeader : view.leader()),
          m_runningServers(runningAmong(view.servers)),
          m_leaders(serversWhere([](const ServerView &s) { return s.leads(); }))
    {
    }

    [[nodiscard]] Headline write() const
    {
        if (const auto rivals = twoLeadersHeadline())
            return *rivals;
        if (!m_view.servers.front().traits.showsLog)
            return {m_leader ? leaderTitle()
                             : phrase("Headline", "None of the watched members leads."),
                    phrase("Headline", "Members that reply to status requests: %1 of %2.")
                        .arg(numeral((m_runningServers & m_view.voters).size()),
                             numeral(m_view.voters.size()))};
        if (const NodeSet candidates = newestCandidates(); !candidates.empty())
            return electionHeadline(candidates);
        return m_leader ? leaderHeadline() : noLeaderHeadline();
    }

private:
    template <typename Predicate>
    [[nodiscard]] NodeSet serversWhere(const Predicate &holds) const
    {
        const auto &servers = m_view.servers;
        return NodeSet::first(servers.size()).where([&](NodeId id) {
            return holds(servers[id.value]);
        });
    }
    [[nodiscard]] const ServerView &firstServerOf(NodeSet some) const
    {
        return *std::find_if(m_view.servers.begin(), m_view.servers.end(),
                             [some](const ServerView &s) { return some.contains(s.id); });
    }
    [[nodiscard]] std::string namesOf(NodeSet some) const
    {
        std::vector<std::string> names;
        some.forEach([&](NodeId id) { names.push_back(m_view.server(id)->name); });
        return listWords(names);
    }
    [[nodiscard]] const RaftOptions &optionsOf(const ServerView &server) const
    {
        return optionsIn(m_options, server.id);
    }
    [[nodiscard]] std::vector<Tally> talliesFor(const ServerView &by, NodeSet some) const
    {
        return talliesOf(membersFor(m_view, by), some, optionsOf(by).broken);
    }
    [[nodiscard]] bool isQuorumFor(const ServerView &by, NodeSet some) const
    {
        return tallyFurthestFromMajority(talliesFor(by, some)).missing() == 0;
    }
    [[nodiscard]] NodeSet reachableFrom(const ServerView &server) const
    {
        return reachableServersOf(server.id, m_view.servers, m_view.links);
    }
    /// Returns the running voters that can exchange messages with a majority.
    [[nodiscard]] NodeSet votersReachingQuorum() const
    {
        return m_runningServers & serversWhere([this](const ServerView &server) {
                   return membersFor(m_view, server).allVoters().contains(server.id)
                          && isQuorumFor(server, reachableFrom(server));
               });
    }
    /// Returns a count such as "2 of 5 servers". It says "voters" instead during joint consensus,
    /// or if some servers are not voters.
    [[nodiscard]] std::string serverCountWords(const std::vector<Tally> &tallies) const
    {
        const bool areAll = tallies.front().set == Tally::Set::All
                            && tallies.front().totalVoters == m_view.servers.size();
        return (areAll ? phrase("Headline", "%1 servers") : phrase("Headline", "%1 voters"))
            .arg(talliesWords(tallies));
    }
    [[nodiscard]] std::string leaderTitle() const
    {
        return phrase("Headline", "%1 leads term %2.")
            .arg(m_leader->name, numeral(m_leader->status.currentTerm));
    }

    [[nodiscard]] std::optional<Headline> twoLeadersHeadline() const
    {
        for (const ServerView &one : m_view.servers) {
            const NodeSet same = m_leaders & serversWhere([&one](const ServerView &other) {
                                     return other.status.currentTerm == one.status.currentTerm;
                                 });
            if (same.size() > 1)
                return Headline{
                    phrase("Headline", "%1 lead term %2 at the same time.")
                        .arg(namesOf(same), numeral(one.status.currentTerm)),
                    phrase("Headline",
                           "A term must have one leader at most: Election Safety is violated."),
                    true};
        }
        return std::nullopt;
    }

    /// Returns the running candidates that can reach a majority. If there is a leader, their term
    /// must be higher than the leader's. If their terms differ, only those of the highest term are
    /// returned. Broken links are ignored when there is no leader and no voter can reach a
    /// majority.
    [[nodiscard]] NodeSet newestCandidates() const
    {
        NodeSet candidates;
        const bool isStuck = m_leader == nullptr && votersReachingQuorum().empty();
        Term newest = m_leader ? m_leader->status.currentTerm.next() : Term{};
        for (const ServerView &server : m_view.servers) {
            const Term term = server.status.currentTerm;
            if (!m_runningServers.contains(server.id) || server.status.role != Role::Candidate
                || term < newest
                || !isQuorumFor(server, isStuck ? m_runningServers : reachableFrom(server)))
                continue;
            if (term > newest)
                candidates = {};
            newest = term;
            candidates.insert(server.id);
        }
        return candidates;
    }

    [[nodiscard]] Headline electionHeadline(NodeSet candidates) const
    {
        constexpr std::size_t kMostNamed = 3;
        const ServerView &first = firstServerOf(candidates);
        const std::string term = numeral(first.status.currentTerm);
        if (candidates.size() == 1)
            return {phrase("Headline", "%1 is a candidate for term %2.").arg(first.name, term),
                    singleCandidateDetail(first)};
        const NodeSet all = serversWhere([&](const ServerView &server) {
            return server.up && server.status.role == Role::Candidate
                   && server.status.currentTerm == first.status.currentTerm;
        });
        return {candidates.size() > kMostNamed
                    ? phrase("Headline", "%1 servers are candidates for term %2.")
                          .arg(numeral(all.size()), term)
                    : phrase("Headline", "%1 are candidates for term %2.")
                          .arg(namesOf(candidates), term),
                rivalCandidatesDetail(candidates)};
    }

    /// Describes the votes of a single candidate. The text may also name an obstacle to its
    /// election, such as broken links. During joint consensus, the obstacle replaces the vote
    /// counts, because both would not fit into the line.
    [[nodiscard]] std::string singleCandidateDetail(const ServerView &candidate) const
    {
        std::string obstacle =
            isRefusedByTooMany(candidate) ? std::string() : electionObstacleWords(candidate);
        if (!obstacle.empty() && membersFor(m_view, candidate).isJoint())
            return obstacle;
        return followedBy(voteCountWords(candidate), obstacle);
    }

    [[nodiscard]] std::string rivalCandidatesDetail(NodeSet candidates) const
    {
        const NodeSet linked = candidates & serversWhere([this](const ServerView &s) {
                                   return isQuorumFor(s, reachableFrom(s));
                               });
        if (linked.empty())
            return phrase("News", "None of them can get answers from a majority.");
        const auto canWin = [this](NodeId id) {
            const ServerView &candidate = *m_view.server(id);
            return isQuorumFor(candidate, serversWhere([&](const ServerView &voter) {
                                   return candidate.status.votesGranted.contains(voter.id)
                                          || voter.status.votedFor == id
                                          || (voter.up && !refusesVote(voter, candidate));
                               }));
        };
        return linked.where(canWin).empty()
                   ? phrase("Headline",
                            "The running servers have too few votes left for any of them.")
                   : phrase("Headline", "A candidate leads once it has the votes of a majority.");
    }

    /// True if `voter` will not vote for `candidate`, because it has voted for another server or
    /// has a newer log. The voter must be up, and must have reached the candidate's term. Returns
    /// false if the vote is already counted or in flight, or if a Raft rule is turned off on any
    /// server.
    [[nodiscard]] bool refusesVote(const ServerView &voter, const ServerView &candidate) const
    {
        const Term term = candidate.status.currentTerm;
        const auto isItsVote = [&](const MessageView &flying) {
            const auto *reply = std::get_if<RequestVoteReply>(&flying.message->body);
            return reply != nullptr && reply->voteGranted && flying.message->from == voter.id
                   && flying.message->to == candidate.id;
        };
        if (!voter.up || voter.status.currentTerm < term || !brokenIn(m_options).empty()
            || candidate.status.votesGranted.contains(voter.id)
            || std::ranges::any_of(m_view.inFlight, isItsVote))
            return false;
        return voter.status.votedFor ? voter.status.votedFor != candidate.id
                                     : !isAtLeastAsUpToDate(candidate.log, voter.log);
    }

    [[nodiscard]] bool isRefusedByTooMany(const ServerView &candidate) const
    {
        return !isQuorumFor(candidate, serversWhere([&](const ServerView &voter) {
                                return !refusesVote(voter, candidate);
                            }));
    }

    [[nodiscard]] std::string reachabilityWords(const ServerView &server) const
    {
        const NodeSet reached = reachableFrom(server);
        if (reached.size() == 1)
            return phrase("Headline", "It can exchange messages with no other server.");
        return (membersFor(m_view, server).allVoters().contains(server.id)
                    ? phrase("Headline", "It can exchange messages with only %1, counting itself.")
                    : phrase("Headline", "It can exchange messages with only %1."))
            .arg(serverCountWords(talliesFor(server, reached)));
    }

    [[nodiscard]] std::string voteCountWords(const ServerView &candidate) const
    {
        const std::vector<Tally> votes = talliesFor(candidate, candidate.status.votesGranted);
        // A recording of another Raft program may not say which votes a candidate has.
        if (candidate.status.votesGranted.empty())
            return phrase("Headline", "It needs the votes of a majority.");
        if (isRefusedByTooMany(candidate))
            return phrase("Headline", "It has %1 votes. Too many servers refuse theirs, so it gets "
                                      "no majority in this term.")
                .arg(talliesWords(votes));
        if (votes.size() > 1)
            return phrase("Headline", "It has %1 votes, and needs both majorities.")
                .arg(talliesWords(votes));
        return phrase("Headline", "It has %1 votes, and needs %2.")
            .arg(talliesWords(votes), numeral(votes.front().needs));
    }

    [[nodiscard]] std::string electionObstacleWords(const ServerView &candidate) const
    {
        if (!candidate.voter && membersFor(m_view, candidate).allVoters().contains(candidate.id))
            return phrase("Headline", "It is not a voter, but its own log says that it is.");
        if (!isQuorumFor(candidate, reachableFrom(candidate)))
            return reachabilityWords(candidate);
        return {};
    }

    /// Explains why `server` lacks a majority: too few servers are running, or too few are
    /// reachable.
    [[nodiscard]] std::string missingQuorumWords(const ServerView &server) const
    {
        const bool areTooFew = !isQuorumFor(server, m_runningServers);
        const std::vector<Tally> some =
            talliesFor(server, areTooFew ? m_runningServers : reachableFrom(server));
        return followedBy(
            !areTooFew ? reachabilityWords(server)
                       : (some.size() == 1 && some.front().countedVoters == 1
                              ? phrase("Headline", "Only %1 is running.")
                              : phrase("Headline", "Only %1 are running."))
                             .arg(serverCountWords(some)),
            some.size() > 1
                ? phrase("Headline", "A decision needs both majorities.")
                : phrase("Headline", "A decision needs %1.").arg(numeral(some.front().needs)));
    }

    [[nodiscard]] Headline leaderHeadline() const
    {
        const ServerView &leader = *m_leader;
        const std::string term = numeral(leader.status.currentTerm);
        if (leader.paused)
            return {phrase("Headline", "%1 leads term %2, but is paused.").arg(leader.name, term),
                    phrase("Headline", "It sends no heartbeats and handles no messages until it is "
                                       "resumed.")};
        if (leader.isBlocked())
            return {phrase("Headline", "%1 leads term %2, but waits for its disk.")
                        .arg(leader.name, term),
                    phrase("Headline", "It sends no heartbeats and handles no messages until its "
                                       "save has ended.")};
        if (!isQuorumFor(leader, reachableFrom(leader)))
            return {
                phrase("Headline", "%1 leads term %2 without a majority.").arg(leader.name, term),
                missingQuorumWords(leader)};
        if (m_workingLeader == nullptr
            && isQuorumFor(leader, reachableSupportersOf(leader, m_view.servers, m_view.links)))
            return {
                phrase("Headline", "%1 leads term %2, but waits for other disks.")
                    .arg(leader.name, term),
                phrase("Headline", "Too many voters handle no messages until their saves end.")};
        if (m_workingLeader == nullptr)
            return {
                phrase("Headline", "%1 still acts as leader of term %2.").arg(leader.name, term),
                phrase("Headline", "Too many voters have a higher term, and reject its messages.")};
        const LeaderProgress made = leaderProgress();
        if (const auto wait =
                made.isAllCommitted ? firstClientWaitOf(m_view, m_options) : std::nullopt)
            return timerWaitHeadline(wait->title, wait->detail);
        auto [fact, outlook, isAllCommitted] = made;
        const NodeSet stale =
            m_leaders & m_runningServers & serversWhere([&](const ServerView &other) {
                return other.status.currentTerm < leader.status.currentTerm;
            });
        if (!stale.empty())
            outlook = phrase("Headline", "%1 still acts as leader of the older term %2.")
                          .arg(firstServerOf(stale).name,
                               numeral(firstServerOf(stale).status.currentTerm));
        return {leaderTitle(), followedBy(fact, outlook)};
    }

    [[nodiscard]] static Headline timerWaitHeadline(std::string title, std::string detail)
    {
        return {.title = std::move(title), .detail = std::move(detail), .isWaitingForTimer = true};
    }

    struct LeaderProgress {
        std::string fact;
        std::string outlook; ///< A second sentence that follows `fact`; may be empty.
        /// True if all entries in the leader's log are committed.
        bool isAllCommitted = false;
    };

    [[nodiscard]] LeaderProgress leaderProgress() const
    {
        const ServerView &leader = *m_leader;
        const Log &log = leader.log;
        // Binary search for the first uncommitted entry; the committed entries are a prefix of the
        // log.
        Index open = std::max(leader.status.commitIndex.next(), log.firstIndex());
        for (Index end = log.lastIndex().next(); open < end;) {
            const Index middle{open.value + (end.value - open.value) / 2};
            if (isCommitted(m_view, leader, middle))
                open = middle.next();
            else
                end = middle;
        }
        // A correct leader counts replicas only for entries of its own term, so skip older entries
        // (§5.4.2).
        if (log.has(open) && log.termAt(open) != leader.status.currentTerm)
            open = log.lastTerm() == leader.status.currentTerm
                       ? log.firstIndexOfTermAt(log.lastIndex())
                       : log.lastIndex();
        if (log.has(open))
            return progressOfEntry(open);
        // The log is empty, so do not mention entries. The first lesson shows this headline before
        // it has introduced logs.
        if (log.lastIndex() == Index{})
            return {allCommittedWords(), {}, true};
        // Here the leader's snapshot includes uncommitted entries, which correct Raft never allows.
        if (lastCommitted(m_view) < log.lastIndex())
            return {phrase("Headline", "Its snapshot goes beyond its commitIndex."), {}};
        return {phrase("Headline", "All its entries are committed."), allCommittedWords(), true};
    }

    [[nodiscard]] LeaderProgress progressOfEntry(Index at) const
    {
        const ServerView &leader = *m_leader;
        const Entry &entry = leader.log.at(at);
        const std::vector<Tally> copies =
            talliesFor(leader, serversWhere([&](const ServerView &server) {
                           return server.log.mayHold(at, leader.log.hashAt(at));
                       }));
        // Scenarios fill logs with placeholder commands, such as x10 in entry 10. Do not name such
        // a command: it means nothing to the user, and the drawing may not show it.
        const bool isFiller = entry.command && !entry.fromClient() && !entry.value().empty()
                              && entry.value().substr(1) == std::to_string(at.value);
        const std::string fact =
            isFiller ? phrase("Headline", "Entry %1 is on %2.")
                           .arg(numeral(at), serverCountWords(copies))
                     : phrase("Headline", "Entry %1, %2, is on %3.")
                           .arg(numeral(at), entryNoun(entry), serverCountWords(copies));
        const std::size_t missing = tallyFurthestFromMajority(copies).missing();
        if (entry.term != leader.status.currentTerm
            && !optionsOf(leader).broken.contains(Rule::CurrentTermCommit))
            return {fact,
                    phrase("Headline", "It is from term %1, so it waits for an entry of term %2.")
                        .arg(numeral(entry.term), numeral(leader.status.currentTerm))};
        const NodeSet saved = serversWhere([&](const ServerView &server) {
            return server.log.mayHold(at, leader.log.hashAt(at))
                   && placeOf(server, at) <= EntryPlace::Cache;
        });
        if (missing == 0 && !isQuorumFor(leader, saved))
            return {fact, phrase("Headline", "A copy counts only when it is saved.")};
        if (missing == 0)
            return {fact, phrase("Headline", "%1 can commit it once a majority has confirmed it.")
                              .arg(leader.name)};
        if (copies.size() > 1)
            return {fact, phrase("Headline", "It needs both majorities.")};
        return {fact, (missing == 1 ? phrase("Headline", "One more, and %2 can commit it.")
                                    : phrase("Headline", "%1 more, and %2 can commit it."))
                          .arg(numeral(missing), leader.name)};
    }

    [[nodiscard]] std::string allCommittedWords() const
    {
        const ServerView &leader = *m_leader;
        if (leader.status.commitIndex < leader.log.lastIndex())
            return phrase("Headline", "%1 does not know that yet: its commitIndex is %2.")
                .arg(leader.name, numeral(leader.status.commitIndex));
        const Index last = leader.log.lastIndex();
        const NodeSet cached = serversWhere([last](const ServerView &server) {
            return placeOf(server, last) == EntryPlace::Cache;
        });
        const auto isOnDisks = [&](Index at) {
            return isQuorumFor(leader, serversWhere([at](const ServerView &server) {
                                   return server.log.lastIndex() >= at
                                          && placeOf(server, at) == EntryPlace::Disk;
                               }));
        };
        if (!cached.empty() && !isOnDisks(last)) {
            Index first = last;
            while (first.value > 1 && !isOnDisks(Index{first.value - 1}))
                first = Index{first.value - 1};
            return (first == last
                        ? phrase("Headline", "But entry %1 is not on a majority of the disks: a "
                                             "power failure can lose it.")
                        : phrase("Headline", "But entries %2 to %1 are not on a majority of the "
                                             "disks: a power failure can lose them."))
                .arg(numeral(last), numeral(first));
        }
        if (leader.changesMembers)
            return phrase("Headline", "A change of members is under way.");
        const NodeSet members = membersFor(m_view, leader).members();
        const NodeSet able =
            serversWhere([this](const ServerView &other) { return canAct(other, m_options); });
        const NodeSet away = members - (reachableFrom(leader) & able);
        if (away.size() == 1)
            return phrase("Headline", "It gets no replies from %1, but the others are enough.")
                .arg(firstServerOf(away).name);
        if (!away.empty())
            return phrase("Headline",
                          "It gets no replies from %1 servers, but the others are enough.")
                .arg(numeral(away.size()));
        const NodeSet behind = members & serversWhere([&](const ServerView &other) {
                                   return other.log.lastIndex() < leader.log.lastIndex();
                               });
        const auto awaitsHeartbeat = [&](const ServerView &follower) {
            return !leader.timer.due.isNever()
                   && std::ranges::none_of(m_view.inFlight, [&](const MessageView &flying) {
                          return flying.message->to == follower.id
                                 || flying.message->from == follower.id;
                      });
        };
        if (behind.size() == 1 && awaitsHeartbeat(firstServerOf(behind)))
            return phrase("Headline",
                          "%1 does not have them all yet, and waits for the next heartbeat.")
                .arg(firstServerOf(behind).name);
        if (behind.size() == 1)
            return phrase("Headline", "%1 does not have them all yet.")
                .arg(firstServerOf(behind).name);
        if (!behind.empty())
            return phrase("Headline", "%1 servers do not have them all yet.")
                .arg(numeral(behind.size()));
        // Mention heartbeats only if they can be expected to restart every follower's election
        // timer. That cannot be said if a voter's timer is unknown, as in other Raft programs.
        const NodeSet following = serversWhere([&](const ServerView &other) {
            return other.status.currentTerm <= leader.status.currentTerm && canAct(other, m_options)
                   && m_view.links.traits(leader.id, other.id).loss == 0 && !m_view.links.isManual()
                   && (!other.voter || !other.timer.due.isNever())
                   && !optionsOf(other).broken.contains(Rule::HeartbeatReset);
        });
        if (members.size() > 1 && (members - following).empty())
            return phrase("Headline", "Its heartbeats restart the followers' election timers.");
        return {};
    }

    /// True if the election timers of `servers` can be expected to start the next election. Returns
    /// false if the script may act by the time they expire. Also returns false if the timeline
    /// shows that these timers are restarted, or that another election comes first.
    [[nodiscard]] bool timersStartNextElection(NodeSet servers) const
    {
        const Instant due = firstServerOf(servers).timer.due;
        if (m_scriptActsAt <= due)
            return false;
        if (m_timeline == nullptr || m_timeline->isEmpty())
            return true;
        const ClusterView later = m_timeline->at(std::max(m_view.now, due - Duration{1}));
        return std::ranges::all_of(m_view.servers, [&](const ServerView &now) {
            const ServerView *then = later.server(now.id);
            if (then == nullptr)
                return false;
            if (servers.contains(now.id))
                return canAct(*then, m_options) && then->timer.due == due;
            return then->status.currentTerm == now.status.currentTerm
                   && (then->status.role == now.status.role || !seeksVotes(then->status.role));
        });
    }

    /// Returns the headline for a cluster without a leader, when newestCandidates() is empty.
    [[nodiscard]] Headline noLeaderHeadline() const
    {
        const std::string title = phrase("Headline", "There is no leader.");
        if (m_runningServers.empty())
            return {title, phrase("Headline", "No server is running.")};
        const NodeSet voting =
            m_runningServers & serversWhere([this](const ServerView &server) {
                return membersFor(m_view, server).allVoters().contains(server.id);
            });
        const NodeSet electable = voting & serversWhere([this](const ServerView &s) {
                                      return isQuorumFor(s, m_runningServers);
                                  });
        if (electable.empty())
            return {title,
                    voting.empty() ? std::string() : missingQuorumWords(firstServerOf(voting))};
        const NodeSet side =
            votersReachingQuorum().empty() ? m_runningServers : votersReachingQuorum();
        const ServerView *first = nullptr;
        for (const ServerView &server : m_view.servers) {
            if (!side.contains(server.id))
                continue;
            if (electable.contains(server.id) && server.status.role == Role::PreCandidate)
                return {phrase("Headline", "%1 asks whether it could be elected.").arg(server.name),
                        phrase("Headline", "So far, %1 would vote for it. Its term stays %2.")
                            .arg(serverCountWords(talliesFor(server, server.status.votesGranted)),
                                 numeral(server.status.currentTerm))};
            if (!server.timer.due.isNever()
                && (first == nullptr || server.timer.due < first->timer.due))
                first = &server;
        }
        const std::string rule =
            phrase("Headline", "The first server whose election timer expires asks for votes.");
        if (first == nullptr) // No timer is known, as with other Raft programs.
            return {title, rule};
        const NodeSet together = side & serversWhere([first](const ServerView &s) {
                                     return s.timer.due == first->timer.due;
                                 });
        const NodeSet earlier = m_runningServers & serversWhere([first](const ServerView &s) {
                                    return s.timer.due <= first->timer.due;
                                });
        if ((together.size() > 1 || earlier == together) && !timersStartNextElection(together))
            return timerWaitHeadline(title, rule);
        if (together.size() > 1)
            return timerWaitHeadline(
                title,
                phrase("Headline", "The election timers of %1 servers expire at the same time.")
                    .arg(numeral(together.size())));
        return timerWaitHeadline(
            title, (earlier == together
                        ? phrase("Headline",
                                 "The election timer of %1 expires first. Then %1 asks for votes.")
                        : phrase("Headline", "Of the voters that a majority can answer, %1 has "
                                             "the earliest election timer."))
                       .arg(first->name));
    }

    const ClusterView &m_view;
    const std::vector<RaftOptions> &m_options;
    const Timeline *m_timeline; ///< May be null.
    Instant m_scriptActsAt;
    /// The leader that can work with a majority; null if there is none.
    const ServerView *m_workingLeader;
    /// The working leader, or else the leader of the newest term; null if there is no leader.
    const ServerView *m_leader;
    NodeSet m_runningServers; ///< The servers that are up and not paused.
    NodeSet m_leaders;        ///< The servers that are up and in the leader role.
};

/// Describes the lost entries of servers that are down, or returns "" if there are none. While the
/// cluster has a leader, returns "" unless one of these servers went down recently.
std::string entryLossWords(const ClusterView &view, std::vector<LostEntries> losses)
{
    std::erase_if(losses, [&](const LostEntries &lost) { return view.server(lost.server)->up; });
    constexpr std::size_t kMostNamed = 3;
    constexpr Duration kRecent = Duration::millis(150);
    std::vector<std::string> names;
    bool isWorthShowing = view.leader() == nullptr;
    for (const LostEntries &lost : losses) {
        names.push_back(view.server(lost.server)->name);
        isWorthShowing = isWorthShowing || view.now - view.server(lost.server)->downSince < kRecent;
    }
    if (losses.empty() || !isWorthShowing)
        return {};
    if (losses.size() > 1)
        return (names.size() > kMostNamed ? phrase("Headline", "%2 servers have lost entries.")
                                          : phrase("Headline", "%1 have lost entries."))
            .arg(listWords(names), numeral(names.size()));
    const LostEntries &lost = losses.front();
    const ServerView &server = *view.server(lost.server);
    const std::string entries =
        diskEntriesWords(lost.firstLostIndex, lost.logBeforeLoss.lastIndex());
    return server.isDamaged()
               ? phrase("Headline", "%1 has lost %2: %3.")
                     .arg(server.name, entries, fileDamageWords(server.disk->damage))
               : phrase("Headline", "%1 has lost %2, which had not reached its disk.")
                     .arg(server.name, entries);
}

} // namespace

Headline headlineOf(const ClusterView &view, const std::vector<RaftOptions> &options,
                    const std::vector<Violation> &violations, const Timeline *timeline,
                    Instant scriptActsAt)
{
    if (view.voters.empty() || view.servers.empty())
        return {};
    constexpr Duration kViolationShownFor = Duration::millis(20);
    auto fresh = violations.end();
    for (auto one = violations.begin(); one != violations.end(); ++one)
        if (one->at <= view.now && view.now - one->at <= kViolationShownFor
            && (fresh == violations.end() || one->at > fresh->at))
            fresh = one;
    auto losses = timeline != nullptr ? lostEntriesOf(view, *timeline) : std::vector<LostEntries>();
    if (fresh == violations.end()) {
        Headline headline = HeadlineWriter(view, options, timeline, scriptActsAt).write();
        if (std::string loss = entryLossWords(view, losses); !loss.empty() && !headline.isBroken)
            headline.detail = std::move(loss);
        headline.losses = std::move(losses);
        headline.argument = argumentOfState(view, timeline, options);
        return headline;
    }
    constexpr std::size_t kMostDetailBytes = 140;
    const std::string fact = asSentence(violationWords(*fresh));
    Argument argument = timeline != nullptr ? argumentOfViolation(*timeline, *fresh) : Argument{};
    std::string detail = fact;
    // Append one more text to the detail if it fits: the story's summary or `argument.sentence`.
    // The latter is preferred, because it describes what is drawn.
    for (const std::string &more :
         {timeline != nullptr ? storyOf(*timeline, *fresh).summary : std::string(),
          argument.sentence})
        if (std::string both = followedBy(fact, more);
            !more.empty() && both.size() <= kMostDetailBytes)
            detail = std::move(both);
    return {asSentence(violatedWords(*fresh)), std::move(detail), true, std::move(losses),
            std::move(argument)};
}

} // namespace flotilla
