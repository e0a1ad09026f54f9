#include "explain/argument.h"
#include "explain/why/why.h"
#include "explain/why/why_not.h"
#include "gui/claims.h"
#include "gui/every_state.h"
#include "mixing/every_run.h"
#include "model/check/broken_rules.h"
#include "model/past.h"
#include "model/story/run_story.h"
#include "model/working_leader.h"

#include <QTest>

#include <algorithm>
#include <map>

using namespace flotilla;
using namespace flotilla::mixing;
using namespace flotilla::test;

namespace {

/// The cluster right after the moment of a step, and whose step it was.
struct Then {
    const ClusterView &view;
    NodeId who;
    bool isBroken = true;  ///< a rule may be off
    bool isAction = false; ///< the moment may contain many events
    const Timeline *timeline = nullptr;
    std::uint64_t moment = 0;

    [[nodiscard]] NodeId id(const QString &name) const
    {
        return timeline->names().find(name.toStdString()).value_or(NodeId{});
    }
    /// True if such a message was sent, handled or lost in the moment. "" stands for any endpoint.
    /// The timeline lacks those that an action has both sent and delivered.
    template <typename Body>
    [[nodiscard]] bool passes(const QString &from, const QString &to,
                              const std::function<bool(const Body &)> &fits = {}) const
    {
        bool isFound = isAction;
        timeline->forEachPassage(moment, moment + 1, [&](const Passage &one) {
            const Body *body = std::get_if<Body>(&one.message->body);
            isFound = isFound
                      || (body && (!fits || fits(*body))
                          && (one.fate != Fate::UnderWay || one.sent == view.now)
                          && (from.isEmpty() || one.message->from == id(from))
                          && (to.isEmpty() || one.message->to == id(to)));
        });
        return isFound;
    }

    [[nodiscard]] const ServerView &server(const QString &name) const
    {
        const auto found =
            std::find_if(view.servers.begin(), view.servers.end(),
                         [&](const ServerView &s) { return s.name == name.toStdString(); });
        return found != view.servers.end() ? *found : view.servers[who.isServer() ? who.value : 0];
    }
    [[nodiscard]] bool isInTerm(const QString &name, const QString &term) const
    {
        return server(name).status.currentTerm.value == term.toUInt();
    }
    [[nodiscard]] bool leads(const QString &name, const QString &term) const
    {
        return isInTerm(name, term) && server(name).status.role == Role::Leader;
    }
    [[nodiscard]] bool follows(const QString &name, const QString &term) const
    {
        return isInTerm(name, term) && server(name).status.role == Role::Follower;
    }
    [[nodiscard]] bool hasVotedFor(const QString &voter, const QString &candidate) const
    {
        return server(voter).status.votedFor == server(candidate).id;
    }
    [[nodiscard]] bool has(const QString &name, const QString &index) const
    {
        return server(name).log.lastIndex() >= Index{index.toUInt()};
    }
    [[nodiscard]] bool hasCommitted(const QString &name, const QString &index) const
    {
        return server(name).status.commitIndex >= Index{index.toUInt()};
    }
    [[nodiscard]] bool isUp(const QString &from, const QString &to) const
    {
        return view.links.isUp(server(from).id, server(to).id);
    }
};

#define ENTRIES "entr(?:y|ies) (\\d+)(?: to (\\d+))?"

/// The last of the entries that are named by these groups.
QString last(const Found &m, int first)
{
    return m.captured(first + 1).isEmpty() ? m.captured(first) : m.captured(first + 1);
}

using About = const Then &;

const Claims<About> &claims()
{
    static const Claims<About> all{
        // Terms and roles
        {"(\\S+) received term (\\d+) from \\S+(?: \\(.*?\\))?, newer than its own term \\d+\\. So "
         "it "
         "became a follower in term \\d+",
         [](const Found &m, About t) { return t.follows(m.captured(1), m.captured(2)); }},
        {"(\\S+) received the newer term (\\d+) in term \\d+\\. So it became a follower in term "
         "\\d+",
         [](const Found &m, About t) { return t.follows(m.captured(1), m.captured(2)); }},
        {"(\\S+) was in term (\\d+) when the recording began",
         [](const Found &m, About t) { return t.isInTerm(m.captured(1), m.captured(2)); }},
        {"(\\S+) (?:started as a follower, like all servers|was restarted\\. Every server starts "
         "as a "
         "follower)",
         [](const Found &m, About t) {
             const ServerView &server = t.server(m.captured(1));
             return server.up && server.status.role == Role::Follower;
         }},
        {"(\\S+) follows (\\S+): it received AppendEntries of term (\\d+), which is not older than "
         "its "
         "own term",
         [](const Found &m, About t) { return t.follows(m.captured(1), m.captured(3)); }},
        {"(\\S+) (?:was down when the recording began|crashed\\. Its term, vote and log are still "
         "on "
         "its disk)",
         [](const Found &m, About t) { return !t.server(m.captured(1)).up; }},
        {"(\\S+) was paused",
         [](const Found &m, About t) { return t.server(m.captured(1)).paused; }},
        {"The link from (\\S+) to (\\S+) was cut",
         [](const Found &m, About t) { return !t.isUp(m.captured(1), m.captured(2)); }},
        {"The link from (\\S+) to (\\S+) began to lose all messages",
         [](const Found &m, About t) {
             return t.view.links.traits(t.server(m.captured(1)).id, t.server(m.captured(2)).id).loss
                    == 1;
         }},
        {"(\\S+) (?:(was cut off from the)|could not reach a) majority.*",
         [](const Found &m, About t) {
             return t.view.reach(t.id(m.captured(1))) != Reach::Majority
                    && t.view.isMajority(runningAmong(t.view.servers)) == m.hasCaptured(2);
         }},
        {"(\\S+), the leader of term (\\d+), stepped down",
         [](const Found &m, About t) {
             const ServerView was = t.timeline->at(t.moment - 1).servers[t.who.value];
             return was.leads() && was.status.currentTerm.value == m.captured(2).toUInt()
                    && !t.leads(m.captured(1), m.captured(2));
         }},
        // The whole wait of a client
        {"(\\S+) waited .* in all for this reply",
         [](const Found &m, About t) { return t.passes<ClientReply>({}, m.captured(1)); }},
        {"As leader, (\\S+) held the entry .*", // explain/tst_held_entry checks the details.
         [](const Found &m, About t) {
             const NodeId leader = t.id(m.captured(1));
             const ServerView was = t.timeline->at(t.moment - 1).servers[leader.value];
             return was.leads()
                    && was.status.commitIndex < t.view.server(leader)->status.commitIndex;
         }},
        {"(?:The last try of \\S+ took|\\d+ further tries failed within) .*",
         [](const Found &, About t) {
             return t.who.isClient() && t.timeline->moment(t.moment).marks.contains(Mark::Timer);
         }},
        {"(?:(\\S+) got no reply from (\\S+) for .*|(\\S+) could not name another leader\\. So "
         "(\\S+) paused .*) tried (\\S+)",
         [](const Found &m, About t) {
             const NodeId client = t.id(m.captured(1) + m.captured(4));
             return t.timeline->at(t.moment - 1).client(client)->status.server
                        == t.id(m.captured(2) + m.captured(3))
                    && t.view.client(client)->status.server == t.id(m.captured(5));
         }},
        {"The link between (\\S+) and (\\S+) stopped working",
         [](const Found &m, About t) {
             const NodeId client = t.id(m.captured(1));
             const NodeId server = t.id(m.captured(2));
             return !carriesMessages(t.view.links, client, server)
                    || !carriesMessages(t.view.links, server, client);
         }},
        {"(\\S+) still acted as leader, but had lost its majority",
         [](const Found &m, About t) {
             return t.server(m.captured(1)).leads()
                    && connectedLeaderAmong(t.view.servers, t.view.links)
                           != &t.server(m.captured(1));
         }},
        // Disks
        {"(\\S+) began to save .*?, which takes .*? ms\\. (?:(Its disk blocks it)|A message "
         "that).*",
         [](const Found &m, About t) {
             const DiskRef &disk = t.server(m.captured(1)).disk;
             return disk && disk->save && (t.isAction || disk->save->begin == t.view.now);
         }},
        {"(\\S+) sent its \\S+ to (\\S+) when its save had ended\\..*",
         [](const Found &m, About t) {
             return t.isAction || std::ranges::any_of(t.view.inFlight, [&](const MessageView &one) {
                        return one.sent == t.view.now
                               && one.message->from == t.server(m.captured(1)).id
                               && one.message->to == t.server(m.captured(2)).id;
                    });
         }},
        {"(\\S+) was damaged: .*",
         [](const Found &m, About t) { return t.server(m.captured(1)).isDamaged(); }},
        {"(\\S+) (?:lost power, and with it|crashed\\. Its machine kept running).*",
         [](const Found &m, About t) { return !t.server(m.captured(1)).up && t.isAction; }},
        // Elections
        {"(?:An action let the election timer of (\\S+) expire|(\\S+) (?:got no majority|received "
         "no "
         "heartbeat).*?)\\. So it started an election in term (\\d+) and voted for itself",
         [](const Found &m, About t) {
             const QString name = m.captured(1) + m.captured(2);
             return t.isInTerm(name, m.captured(3)) && t.hasVotedFor(name, name)
                    && (t.isAction || t.server(name).status.role != Role::Follower);
         }},
        {"(\\S+) was a candidate in term (\\d+) when the recording began",
         [](const Found &m, About t) { return t.isInTerm(m.captured(1), m.captured(2)); }},
        {"(\\S+) voted for (\\S+) in term (\\d+).*",
         [](const Found &m, About t) {
             return t.isInTerm(m.captured(1), m.captured(3))
                    && t.hasVotedFor(m.captured(1), m.captured(2));
         }},
        {"(\\S+) rejected the RequestVote from \\S+: its term (\\d+) is older than the term (\\d+) "
         "of "
         "\\S+",
         [](const Found &m, About t) {
             return t.isInTerm(m.captured(1), m.captured(3))
                    && m.captured(2).toUInt() < m.captured(3).toUInt();
         }},
        {"(\\S+) rejected the RequestVote from (\\S+):.*",
         [](const Found &m, About t) { return !t.hasVotedFor(m.captured(1), m.captured(2)); }},
        {"(\\S+) got the vote of \\S+: (.*), .* needed",
         [](const Found &m, About t) {
             const ServerView &server = t.server(m.captured(1));
             return m.captured(2) == countOf(server.status.votesGranted, server.members)
                    || t.isBroken;
         }},
        {"(\\S+) did not get the vote of (\\S+).*",
         [](const Found &m, About t) {
             return t.passes<RequestVoteReply>(
                 m.captured(2), m.captured(1),
                 [](const RequestVoteReply &it) { return !it.voteGranted; });
         }},
        {"(\\S+) got the votes of (.*?)\\. (.*) is (not )?a majority.*?term (\\d+).*",
         [](const Found &m, About t) {
             const NodeSet votes = Facts{t.view, {}}.named(m.captured(2));
             const Configuration &own = t.server(m.captured(1)).members;
             return t.leads(m.captured(1), m.captured(5)) && (t.isBroken || !m.hasCaptured(4))
                    && (t.isAction || m.captured(3) == countOf(votes, own));
         }},
        {"The election timer of (\\S+) expired\\. It first asked .* stayed in term (\\d+)",
         [](const Found &m, About t) {
             return t.isInTerm(m.captured(1), m.captured(2))
                    && t.server(m.captured(1)).status.role == Role::PreCandidate;
         }},
        {"(?:A majority had told (\\S+) that it would vote for it\\. So it started an election in "
         "term (\\d+).*)",
         [](const Found &m, About t) { return t.isInTerm(m.captured(1), m.captured(2)); }},
        {"\\S+ told (\\S+) to take over the leadership\\. So .* in term (\\d+)",
         [](const Found &m, About t) {
             return t.isInTerm(m.captured(1), m.captured(2))
                    && t.hasVotedFor(m.captured(1), m.captured(1));
         }},
        {"(\\S+) led term (\\d+) and stepped down: (the configuration)?.*",
         [](const Found &m, About t) {
             const ServerView &server = t.server(m.captured(1));
             return t.follows(m.captured(1), m.captured(2))
                    && (!m.hasCaptured(3) || !server.members.allVoters().contains(server.id));
         }},
        {"(\\S+) (?:crashed, and lost what it had not saved.*|was stopped when it was not a "
         "member)",
         [](const Found &m, About t) { return !t.server(m.captured(1)).up; }},
        {"(\\S+) ignored the request from \\S+: (?:it leads term (\\d+)|it had heard from|a leader "
         "may).*",
         [](const Found &m, About t) {
             return !m.hasCaptured(2) || t.leads(m.captured(1), m.captured(2));
         }},
        {"(\\S+) (?:received the last part of the snapshot of \\S+ It took the place of all "
         "entries|"
         "already had all entries|told \\S+ that it has all entries) up to (\\d+).*",
         [](const Found &m, About t) { return t.has(m.captured(1), m.captured(2)); }},
        {"The link from (\\S+) to (\\S+) became slower than the election timeout",
         [](const Found &m, About t) {
             return t.view.links.traits(t.id(m.captured(1)), t.id(m.captured(2))).delayMin
                        > Duration{}
                    && (t.isAction || t.moment == 0);
         }},
        {"(\\S+) told (\\S+) that it would (not )?vote.*",
         [](const Found &m, About t) {
             return t.passes<RequestVoteReply>(
                 m.captured(1), m.captured(2), [&](const RequestVoteReply &it) {
                     return it.preVote && (t.isBroken || it.voteGranted != m.hasCaptured(3));
                 });
         }},
        {"(\\S+) learned that (\\S+) would (not )?vote.*",
         [](const Found &m, About t) {
             return t.passes<RequestVoteReply>(
                 m.captured(2), m.captured(1), [&](const RequestVoteReply &it) {
                     return it.preVote && it.voteGranted != m.hasCaptured(3);
                 });
         }},
        {"\\S+ (?:learned from \\S+ that it has lost|ignored the term of \\S+ and told).*",
         [](const Found &, About t) {
             return t.passes<RequestVoteReply>(
                 {}, {}, [](const RequestVoteReply &it) { return it.removed; });
         }},
        {"(\\S+) ignored the (?:term of|reply from) ([^ ,:]+)(?:, which|(?!: it is no longer)[ "
         ",:]).*",
         [](const Found &m, About t) {
             return t.isAction
                    || !t.server(m.captured(1)).members.allVoters().contains(t.id(m.captured(2)));
         }},
        {"(\\S+) told (\\S+) that it (?:has stored|(can't) use) this part.*",
         [](const Found &m, About t) {
             return t.passes<InstallSnapshotReply>(
                 m.captured(1), m.captured(2),
                 [&](const InstallSnapshotReply &it) { return it.success != m.hasCaptured(3); });
         }},
        {"(\\S+) (?:received a part of|rejected) the snapshot of ([^ ,:]+).*",
         [](const Found &m, About t) {
             return t.passes<InstallSnapshot>(m.captured(2), m.captured(1));
         }},
        {"(?:An action let )?\\S+ (?:ignored the TimeoutNow|hands? its leadership).*",
         [](const Found &, About t) { return t.passes<TimeoutNow>({}, {}); }},
        {"(\\S+) (?:was handing its|received the read|already had the command).*",
         [](const Found &m, About t) {
             return t.passes<ClientRequest>({}, m.captured(1))
                    && (t.isAction || t.server(m.captured(1)).leads());
         }},
        {"(\\S+) received the (?:value|reply).*",
         [](const Found &m, About t) {
             return t.passes<ClientReply>({}, m.captured(1), [](const ClientReply &it) {
                 return it.outcome == Outcome::Ok;
             });
         }},
        {"(\\S+) answered .*",
         [](const Found &m, About t) {
             return t.passes<ClientReply>(m.captured(1), {}, [](const ClientReply &it) {
                 return it.outcome == Outcome::Ok;
             });
         }},
        {"(\\S+) was the leader of term (\\d+) when the recording began",
         [](const Found &m, About t) { return t.leads(m.captured(1), m.captured(2)); }},
        {"(\\S+) ignored the reply from \\S+: it is no longer (?:(the leader of)|a candidate in) "
         "term (\\d+)",
         [](const Found &m, About t) {
             return t.isAction || !t.isInTerm(m.captured(1), m.captured(3))
                    || t.server(m.captured(1)).status.role
                           != (m.hasCaptured(2) ? Role::Leader : Role::Candidate);
         }},
        // Logs
        {"(\\S+) rejected AppendEntries from \\S+: its term (\\d+) is older than the term (\\d+) "
         "of "
         "\\S+",
         [](const Found &m, About t) {
             return t.isInTerm(m.captured(1), m.captured(3))
                    && m.captured(2).toUInt() < m.captured(3).toUInt();
         }},
        {"(\\S+) rejected AppendEntries from \\S+: prevLogIndex is (\\d+), but the log of \\S+ "
         "ends at "
         "entry (\\d+)",
         [](const Found &m, About t) {
             return !t.has(m.captured(1), m.captured(2)) && t.has(m.captured(1), m.captured(3));
         }},
        {"(\\S+) rejected AppendEntries from \\S+: entry (\\d+) \\(prevLogIndex\\) has term "
         "(\\d+), not "
         "(\\d+) \\(prevLogTerm\\)\\. The first entry of term \\d+ is entry (\\d+)",
         [](const Found &m, About t) {
             const Log &log = t.server(m.captured(1)).log;
             return log.termAt(Index{m.captured(2).toUInt()}).value == m.captured(3).toUInt()
                    && log.termAt(Index{m.captured(5).toUInt()}).value == m.captured(3).toUInt()
                    && m.captured(3) != m.captured(4);
         }},
        {"prevLogIndex is 0, which always matches\\.?",
         [](const Found &, About t) {
             return t.passes<AppendEntries>(
                 {}, {}, [](const AppendEntries &it) { return it.prevLogIndex == Index{}; });
         }},
        {"Entry (\\d+) \\(prevLogIndex\\) of (\\S+) has term (\\d+) \\(prevLogTerm\\), as on [^. "
         "]+\\.?",
         [](const Found &m, About t) {
             const Index at{m.captured(1).toUInt()};
             const ServerView &server = t.server(m.captured(2));
             // The same event may replace that entry by a snapshot.
             const Log log = server.log.isForgotten(at)
                                 ? t.timeline->at(t.moment - 1).servers.at(server.id.value).log
                                 : server.log;
             // An entry that was already in the snapshot is committed, so look it up there.
             const Log &known = log.isForgotten(at) ? t.view.history.committed : log;
             return known.termAt(at).value == m.captured(3).toUInt();
         }},
        {"So the log of (\\S+) matches the log of (\\S+) up to there",
         [](const Found &m, About t) {
             return t.passes<AppendEntries>(
                 m.captured(2), m.captured(1), [&](const AppendEntries &it) {
                     return t.server(m.captured(1)).log.isForgotten(it.prevLogIndex)
                            || t.server(m.captured(1)).log.termAt(it.prevLogIndex)
                                   == it.prevLogTerm;
                 });
         }},
        {"It already had the entries up to (\\d+), so nothing changed",
         [](const Found &m, About t) { return t.has({}, m.captured(1)); }},
        {"But entry \\d+ had term (\\d+), not (\\d+)\\. So it deleted this entry and all later "
         "ones, "
         "and appended " ENTRIES,
         [](const Found &m, About t) {
             return m.captured(1) != m.captured(2) && t.has({}, last(m, 3));
         }},
        {"So (?:it|\\S+) appended " ENTRIES,
         [](const Found &m, About t) { return t.has({}, last(m, 1)); }},
        {"(\\S+) replied to \\S+(?:: its| that its) log matches up to entry (\\d+)"
         "(?: \\(matchIndex\\))?",
         [](const Found &m, About t) {
             const auto saysSo = [&](const AppendEntriesReply &it) {
                 return it.success && it.matchIndex.value == m.captured(2).toUInt();
             };
             // While the reply was in flight, the entry may have been lost by its disk, or in a
             // crash with Rule::SaveFirst off.
             return t.has(m.captured(1), m.captured(2))
                    || ((t.server(m.captured(1)).disk || t.isBroken)
                        && t.passes<AppendEntriesReply>(m.captured(1), {}, saysSo));
         }},
        {"(\\S+) was rejected by ([^ ,]+)(?: and reduced nextIndex (?:from (\\d+) )?to|, whose "
         "nextIndex is) (\\d+).*",
         [](const Found &m, About t) {
             return t.passes<AppendEntriesReply>(
                        m.captured(2), m.captured(1),
                        [&](const AppendEntriesReply &it) {
                            return !it.success
                                   && t.server(m.captured(1))
                                              .status.nextIndex.at(t.id(m.captured(2)).value)
                                              .value
                                          == m.captured(4).toUInt();
                        })
                    && (!m.hasCaptured(3) || m.captured(4).toUInt() < m.captured(3).toUInt());
         }},
        {"(\\S+) had just become leader of term (\\d+)\\. So it sent AppendEntries to all servers, "
         "starting after its last entry \\(nextIndex \\d+\\)",
         [](const Found &m, About t) { return t.leads(m.captured(1), m.captured(2)); }},
        {"As leader of term (\\d+), (\\S+) sent a heartbeat to .*",
         [](const Found &m, About t) { return t.leads(m.captured(2), m.captured(1)); }},
        {"(\\S+), the (?:new )?leader of term (\\d+), sent .*",
         [](const Found &m, About t) { return t.leads(m.captured(1), m.captured(2)); }},
        {"(\\S+), the (?:new )?leader of term (\\d+), (?:received|appended) .*? as entry (\\d+).*",
         [](const Found &m, About t) {
             return t.leads(m.captured(1), m.captured(2)) && t.has(m.captured(1), m.captured(3));
         }},
        {"Entry (\\d+) was already in the log of (\\S+) when the recording began",
         [](const Found &m, About t) { return t.has(m.captured(2), m.captured(1)); }},
        // Commits
        {"(\\S+) committed entry (\\d+)(?:: it is| although| , which|, which).*",
         [](const Found &m, About t) {
             return t.hasCommitted(m.captured(1), m.captured(2))
                    && (t.isBroken || !m.captured().contains(u"breaks a rule"));
         }},
        {"(\\S+) (?:already knew entry (\\d+) as committed when the recording began|learned from "
         "its "
         "leader that entry (\\d+) is committed)",
         [](const Found &m, About t) {
             return t.hasCommitted(m.captured(1), m.captured(2) + m.captured(3));
         }},
        {"(\\S+) received leaderCommit \\d+ from \\S+, and its log matches up to entry \\d+\\. So "
         "it "
         "set commitIndex to the smaller value, (\\d+)",
         [](const Found &m, About t) {
             return t.server(m.captured(1)).status.commitIndex.value == m.captured(2).toUInt();
         }},
        // Clients, and what the network does
        {"(\\S+)'s command .*? reached (\\S+), the leader of term (\\d+), which appended it to its "
         "log "
         "as entry (\\d+)",
         [](const Found &m, About t) {
             return t.leads(m.captured(2), m.captured(3)) && t.has(m.captured(2), m.captured(4));
         }},
        {"(\\S+) → (\\S+): .*? dropped, the link is cut",
         [](const Found &m, About t) {
             const bool isOfServers =
                 t.server(m.captured(1)).name == m.captured(1).toStdString()
                 && t.server(m.captured(2)).name == m.captured(2).toStdString();
             return !isOfServers || !t.isUp(m.captured(1), m.captured(2));
         }},
        {"\\S+ → (\\S+): .*? dropped, \\S+ is down",
         [](const Found &m, About t) { return !t.server(m.captured(1)).up; }},
        {"\\S+ → (\\S+): .*? dropped, \\S+ was down when it was sent",
         [](const Found &, About t) {
             return t.timeline->previous(t.moment, Mark::Restart).has_value();
         }},
        {"(\\S+) → (\\S+): .*? dropped, random loss",
         [](const Found &m, About t) {
             return t.view.links.traits(t.id(m.captured(1)), t.id(m.captured(2))).loss > 0;
         }},
        {"\\S+ → \\S+: .*? dropped by you", [](const Found &, About t) { return t.isAction; }},
        {".*? sent its command to (?:the next server, )?([^ ,]+).*",
         [](const Found &m, About t) { return t.passes<ClientRequest>({}, m.captured(1)); }},
        {"(\\S+) (?:is not the leader, so it )?redirected (\\S+) to ([^ ,]+).*",
         [](const Found &m, About t) {
             return t.passes<ClientReply>(m.captured(1), m.captured(2), [&](const ClientReply &it) {
                 return it.leader == t.id(m.captured(3));
             });
         }},
        {"(\\S+) (?:knew|is not the leader and knows) no leader.*",
         [](const Found &m, About t) {
             return t.passes<ClientReply>(m.captured(1), {}, [](const ClientReply &it) {
                 return it.outcome == Outcome::Redirect && !it.leader;
             });
         }},
        {"(\\S+) sent its snapshot to ([^ :]+).*",
         [](const Found &m, About t) {
             return t.passes<InstallSnapshot>(m.captured(1), m.captured(2));
         }},
        {"(\\S+) sent this to \\S+ as the leader of term (\\d+)",
         [](const Found &m, About t) {
             return t.isAction || t.isInTerm(m.captured(1), m.captured(2));
         }},
    };
    return all;
}

#undef ENTRIES

/// What can be asked of the servers as they are.
std::vector<WhySubject> questions(const ClusterView &view)
{
    std::vector<WhySubject> all;
    for (const ServerView &server : view.servers) {
        all.emplace_back(why::Standing{server.id});
        all.emplace_back(why::CurrentTerm{server.id});
        all.emplace_back(why::Saving{server.id});
        if (server.status.commitIndex.value > 0) {
            all.emplace_back(why::Commit{server.id, server.status.commitIndex});
            all.emplace_back(why::FirstCommit{server.id, server.status.commitIndex});
        }
    }
    for (const MessageView &flying : view.inFlight)
        all.emplace_back(why::Letter{flying.id});
    for (const ClientView &client : view.clients) {
        all.emplace_back(why::Client{client.id});
        all.emplace_back(why::WholeWait{client.id});
    }
    return all;
}

/// True if all rules are on from the start of `run` to its end, and no message is made up.
bool keepsAllRules(const PlayedRun &run, const Timeline &timeline)
{
    bool isKept = run.isSafe && brokenIn(timeline.options(timeline.first())).empty();
    timeline.forEachMarked(timeline.first(), timeline.end(), Mark::Act, [&](const Moment &moment) {
        isKept = isKept && brokenIn(timeline.options(moment.number)).empty();
    });
    return isKept;
}

/// A text that says which entry's copies have committed something.
struct Credit {
    QString text;
    Index entry;
    Term leaderTerm; ///< The term of the committing leader, according to the text or its colour.
};

/// Returns the credits in the words and the drawing that explain the committed entry `at`. A text
/// that names no entry is about `at`.
std::vector<Credit> creditsFor(const Timeline &timeline, std::uint64_t moment, NodeId server,
                               Index at)
{
    static const QRegularExpression counted(QStringLiteral("^(?:.*?copies of |.*?)entry (\\d+)"));
    static const QRegularExpression counting(
        QStringLiteral("^\\S+ committed entry .*? current term (\\d+)"));
    std::vector<Credit> credits;
    const auto add = [&](const std::string &words, Term term) {
        const QString text = QString::fromStdString(words);
        const Found named = counted.match(text);
        credits.push_back({text, named.hasMatch() ? Index{named.captured(1).toUInt()} : at, term});
    };
    for (const Argument &argument :
         {argumentOfSafety(timeline, moment, at), argumentOfEntry(timeline, moment, {}, at)}) {
        if (argument.groups.empty())
            continue;
        const Argument::Group &copies = argument.groups.front();
        add(copies.label, copies.term);
        if (!argument.sentence.empty())
            add(argument.sentence, copies.term);
        for (const Argument::Cell &cell : argument.cells)
            credits.push_back({QStringLiteral("a frame"), cell.index, copies.term});
    }
    // The stage shows only the last commit of a moment, and a sole voter may make several at once.
    const ClusterView view = timeline.at(moment);
    const auto commit = timeline.story().firstCommitFactOf(at);
    const bool isShown =
        commit && !timeline.moment(moment).marks.contains(Mark::Act)
        && commit->as<fact::Committed>()->index == view.server(server)->status.commitIndex;
    for (const Argument::Group &group : argumentOfState(view, &timeline).groups)
        if (isShown && group.label.ends_with("committed")
            && !group.label.ends_with("no-op committed"))
            add(group.label, group.term);
    for (const WhyStep &step : explain(timeline, moment, why::FirstCommit{server, at}).steps)
        if (const Found said = counting.match(QString::fromStdString(step.text)); said.hasMatch())
            add(step.text, Term{said.captured(1).toUInt()});
    return credits;
}

/// True if a message has reached `leader` by `moment` in which `peer` confirms the entry `at`.
bool hasConfirmationArrived(const Timeline &timeline, std::uint64_t moment,
                            const ServerView &leader, NodeId peer, Index at)
{
    bool hasArrived = false;
    timeline.forEachPassage(timeline.first(), moment + 1, [&](const Passage &one) {
        const auto *reply = std::get_if<AppendEntriesReply>(&one.message->body);
        if (reply && reply->success && reply->matchIndex >= at && one.message->from == peer
            && one.message->to == leader.id && one.message->term == leader.status.currentTerm)
            hasArrived = hasArrived || one.fate == Fate::Arrived
                         || (one.fate == Fate::UnderWay && one.due < timeline.moment(moment).at);
    });
    return hasArrived;
}

} // namespace

/// Every step of an answer to "Why?" is true of the servers at its own time.
class TestTrueWhy : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyStepIsTrue()
    {
        int told = 0;
        forEveryState([&told](const Engine &engine, RuleSet) {
            if (engine.turns() % 24 != 0) // an explanation is dear
                return QString();
            const Timeline timeline = engine.timeline();
            const std::uint64_t now = timeline.end() - 1;
            for (const WhySubject &subject : questions(engine.view()))
                for (const WhyStep &step : explain(timeline, now, subject).steps) {
                    const ClusterView then = timeline.at(step.moment);
                    if (QString lie = claims().firstLie(
                            QString::fromStdString(step.text),
                            Then{then, step.who, true,
                                 timeline.moment(step.moment).marks.contains(Mark::Act), &timeline,
                                 step.moment});
                        !lie.isEmpty())
                        return QStringLiteral("%1 (step: %2)")
                            .arg(lie, QString::fromStdString(step.text));
                    ++told;
                }
            return QString();
        });
        QVERIFY(told > 1000);
    }

    /// Made-up messages prove nothing, so random runs with those are left out.
    void everyStepIsTrueWithAllFeatures()
    {
        forEveryRun(20, [](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            const std::uint64_t every = timeline.end() / 2 + 1;
            Past past(timeline); // it keeps the views
            for (std::uint64_t now = every / 2;
                 now < timeline.end() && (run.isSafe || run.isLesson); now += every)
                for (const WhySubject &subject : questions(past.view(now)))
                    for (const WhyStep &step : explain(timeline, now, subject).steps) {
                        const ClusterView &then = past.view(step.moment);
                        const bool isAction =
                            timeline.moment(step.moment).marks.contains(Mark::Act);
                        QString text = QString::fromStdString(step.text);
                        if (!claims()
                                 .firstLie(text, {then, step.who, !run.isSafe, isAction, &timeline,
                                                  step.moment})
                                 .isEmpty())
                            return text;
                    }
            return QString();
        });
    }

    /// "Raft never commits log entries from previous terms by counting replicas" (§5.4.2).
    void onlyCopiesOfTheLeadersTermCommit()
    {
        int checked = 0;
        int older = 0;
        forEveryRun(100, [&](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            if (!keepsAllRules(run, timeline))
                return QString();
            QString lie;
            std::map<Index, Term> terms; // of the committed entries
            Index known = highestCommitOf(timeline.at(timeline.first()).servers);
            const auto check = [&](const Moment &moment, const ServerView &server, Index at) {
                // In an action, a server may commit and then move on to another term.
                const bool isAction = moment.marks.contains(Mark::Act);
                for (const Credit &credit : creditsFor(timeline, moment.number, server.id, at)) {
                    if (!terms.contains(credit.entry))
                        continue; // A snapshot has replaced it at once.
                    ++checked;
                    older += terms.contains(at) && terms[at] < credit.leaderTerm ? 1 : 0;
                    if (credit.entry < at || terms[credit.entry] != credit.leaderTerm
                        || (!isAction && credit.leaderTerm != server.status.currentTerm))
                        lie = QStringLiteral("entry %1 at %2 µs: %3")
                                  .arg(at.value)
                                  .arg(moment.at.micros)
                                  .arg(credit.text);
                }
            };
            const auto checkNewCommits = [&](const Moment &moment, const ClusterView &view) {
                for (const ServerView &server : view.servers) {
                    const Index from = known.next();
                    known = std::max(known, server.status.commitIndex);
                    for (Index at = from; at <= known; at = at.next())
                        if (server.log.termAt(at) != Term{})
                            terms[at] = server.log.termAt(at);
                    for (Index at = from; at <= known; at = at.next())
                        check(moment, server, at);
                }
                return lie.isEmpty();
            };
            timeline.forEachView(timeline.first(), timeline.end(), checkNewCommits);
            return lie;
        });
        qInfo("%d credits, %d of them for entries of older terms", checked, older);
        QVERIFY(older > 100);
    }

    /// A confirmation that waits in the queue of a paused or blocked leader has arrived.
    void missingConfirmationsHaveNotArrived()
    {
        static const QRegularExpression missing(
            QStringLiteral("^\\S+ has not received a confirmation of this entry from (.*?)\\. "));
        int checked = 0;
        forEveryRun(100, [&](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            QString lie;
            const auto check = [&](const Moment &moment, const ClusterView &view) {
                const ServerView *leader = view.leader();
                if (!leader || leader->status.commitIndex >= leader->log.lastIndex())
                    return true;
                const Index at = leader->log.lastIndex();
                const auto &options = timeline.options(moment.number);
                const why::Uncommitted entry{leader->id, at};
                for (const Missing &line : whyNot(view, timeline.names(), entry, options).missing) {
                    const Found said = missing.match(QString::fromStdString(line.text));
                    Facts{view, options}.named(said.captured(1)).forEach([&](NodeId peer) {
                        ++checked;
                        if (view.server(peer)->log.hashAt(at) != leader->log.hashAt(at)
                            || hasConfirmationArrived(timeline, moment.number, *leader, peer, at))
                            lie = QStringLiteral("%1 µs: %2")
                                      .arg(moment.at.micros)
                                      .arg(said.captured());
                    });
                }
                return lie.isEmpty();
            };
            if (keepsAllRules(run, timeline))
                timeline.forEachView(timeline.first(), timeline.end(), check);
            return lie;
        });
        qInfo("%d missing confirmations", checked);
        QVERIFY(checked > 100);
    }
};

QTEST_GUILESS_MAIN(TestTrueWhy)
#include "tst_true_why.moc"
