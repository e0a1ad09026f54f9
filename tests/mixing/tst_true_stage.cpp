#include "explain/action_words.h"
#include "explain/headline.h"
#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/story.h"
#include "gui/claims.h"
#include "mixing/every_run.h"
#include "picture/tape.h"

#include <QTest>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

using namespace flotilla;
using namespace flotilla::mixing;
using namespace flotilla::test;

namespace {

NodeSet linkedWith(const ClusterView &view, const ServerView &server)
{
    return NodeSet::first(view.servers.size()).where([&](NodeId id) {
        return view.server(id)->up && !view.server(id)->paused
               && (id == server.id
                   || (view.links.isUp(server.id, id) && view.links.isUp(id, server.id)));
    });
}

bool stalls(const Facts &facts, const ServerView &server)
{
    return server.disk && server.disk->options.blocking && server.disk->save
           && (server.disk->save->end - server.disk->save->begin) * 3
                  > facts.options.at(server.id.value).electionTimeoutMin;
}

bool works(const Facts &facts, const ServerView &server)
{
    const ClusterView &view = facts.view;
    const auto accepts = [&](NodeId id) {
        return view.server(id)->status.currentTerm <= server.status.currentTerm
               && !stalls(facts, *view.server(id));
    };
    return server.leads() && !server.paused && !stalls(facts, server)
           && areMostOf(linkedWith(view, server).where(accepts), server.members);
}

/// A state, and the server that its headline is about.
struct Stage : Facts {
    Stage(const Facts &facts, const ServerView &subject, Index highestCommit, bool keepsAllRules)
        : Facts(facts), it(subject), committed(highestCommit), isSafe(keepsAllRules)
    {
    }

    const ServerView &it;
    Index committed; ///< the highest commitIndex so far
    bool isSafe = false;

    [[nodiscard]] bool isCount(const QString &words, NodeSet some, const ServerView &by) const
    {
        return words == countOf(some, by.members) || breaks(by, Rule::JointMajorities);
    }
    [[nodiscard]] int needed(const ServerView &by) const
    {
        const int half = static_cast<int>(by.members.voters.size()) / 2;
        return breaks(by, Rule::Majority) ? std::max(half, 1) : half + 1;
    }
    [[nodiscard]] NodeSet reached() const { return linkedWith(view, it); }
    [[nodiscard]] NodeSet hopeful() const
    {
        return running() & where([this](const ServerView &s) {
                   return s.members.allVoters().contains(s.id)
                          && areMostOf(linkedWith(view, s), s.members);
               });
    }
    /// Returns the first open entry of the leader's own term; without one, its last entry.
    [[nodiscard]] Index next() const
    {
        Index at = committed.next();
        while (at < it.log.lastIndex() && it.log.termAt(at) != it.status.currentTerm)
            at = at.next();
        return at;
    }
    [[nodiscard]] NodeSet copiesOfNext() const
    {
        const Index at = next();
        return where([&](const ServerView &s) { return s.log.hashAt(at) == it.log.hashAt(at); });
    }
    template <typename Body>
    [[nodiscard]] bool flies(const QString &from, const QString &to,
                             const std::function<bool(const Body &)> &fits = {}) const
    {
        return std::ranges::any_of(view.inFlight, [&](const MessageView &flying) {
            const Body *body = std::get_if<Body>(&flying.message->body);
            return body != nullptr && (!fits || fits(*body))
                   && (from.isEmpty() || flying.message->from == server(from).id)
                   && (to.isEmpty() || flying.message->to == server(to).id);
        });
    }
};

using On = const Stage &;

ClientView clientOf(On stage, const QString &name)
{
    return *std::ranges::find(stage.view.clients, name.toStdString(), &ClientView::name);
}

const Claims<On> &headlineClaims()
{
    static const Claims<On> all{
        {"(.+) lead term (\\d+) at the same time\\. A term must have one leader at most: [^.]+\\.",
         [](const Found &m, On s) {
             const NodeSet leaders = s.in(Role::Leader)&s.inTerm(m.captured(2));
             return leaders.size() > 1 && leaders == s.named(m.captured(1));
         }},
        {"(\\S+) leads term (\\d+), but is paused\\. It sends no heartbeats[^.]+\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2)) && s.it.paused;
         }},
        {"(\\S+) leads term (\\d+), but waits for its disk\\. It sends no heartbeats[^.]+\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2)) && s.it.disk && s.it.disk->save
                    && s.it.disk->options.blocking;
         }},
        {"(\\S+) leads term (\\d+), but waits for other disks\\. Too many voters[^.]+\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2)) && !works(s, s.it)
                    && !(s.reached() & s.where([&](const ServerView &one) {
                            return stalls(s, one);
                        })).empty();
         }},
        {"A copy counts only when it is saved\\.",
         [](const Found &, On s) {
             const NodeSet unsaved = s.where([&](const ServerView &one) {
                 return one.disk && one.disk->saved.lastIndex < s.next();
             });
             return !s.isSafe || !areMostOf(s.copiesOfNext() - unsaved, s.it.members);
         }},
        {"But entr(?:y|ies) (\\d+) (?:is|to \\d+ are) not on a majority of the disks: a power "
         "failure can lose (?:it|them)\\.",
         [](const Found &m, On s) {
             const NodeSet flushed = s.where([&](const ServerView &one) {
                 return (one.disk ? one.disk->flushed.lastIndex : one.log.lastIndex()).value
                        >= m.captured(1).toUInt();
             });
             return !areMostOf(flushed, s.it.members);
         }},
        {"(\\S+) leads term (\\d+)( without a majority)?\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2)) && !s.it.paused
                    && (!s.isSafe || areMostOf(s.reached(), s.it.members) != m.hasCaptured(3));
         }},
        {"(\\S+) is a candidate for term (\\d+)\\.",
         [](const Found &m, On s) { return s.is(m.captured(1), Role::Candidate, m.captured(2)); }},
        {"(\\d+) servers are candidates for term (\\d+)\\.",
         [](const Found &m, On s) {
             return (s.in(Role::Candidate)&s.inTerm(m.captured(2))).size()
                    == m.captured(1).toUInt();
         }},
        {"([^.]+) are candidates for term (\\d+)\\.",
         [](const Found &m, On s) {
             return (s.named(m.captured(1)) - (s.in(Role::Candidate)&s.inTerm(m.captured(2))))
                 .empty();
         }},
        {"None of them can get answers from a majority\\.",
         [](const Found &, On s) {
             return !s.isSafe || (s.hopeful() & s.in(Role::Candidate)).empty();
         }},
        {"A candidate leads once it has the votes of a majority\\.",
         [](const Found &, On s) { return s.in(Role::Candidate).size() > 1; }},
        {"The running servers have too few votes left for any of them\\.",
         [](const Found &, On s) {
             const NodeSet undecided = s.where([&](const ServerView &one) {
                 return one.up && one.status.currentTerm < s.it.status.currentTerm;
             });
             return !areMostOf(undecided | s.it.status.votesGranted, s.it.members);
         }},
        {"(\\S+) still acts as leader of term (\\d+)\\. Too many voters have a higher term[^.]+\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2)) && !works(s, s.it);
         }},
        {"The election timers of (\\d+) servers expire at the same time\\.",
         [](const Found &m, On s) {
             return std::ranges::any_of(s.view.servers, [&](const ServerView &one) {
                 return s.where([&](const ServerView &other) {
                             return other.timer.due == one.timer.due;
                         }).size()
                        >= m.captured(1).toUInt();
             });
         }},
        {"Of the voters that a majority can answer, (\\S+) has the earliest election timer\\.",
         [](const Found &m, On s) {
             const ServerView &first = s.server(m.captured(1));
             const NodeSet early =
                 s.where([&](const ServerView &one) { return one.timer.due <= first.timer.due; });
             return !s.isSafe || (early & s.hopeful()) == only(first.id);
         }},
        {"It has ([^.]+) votes, and needs (?:(\\d+)|both majorities)\\.",
         [](const Found &m, On s) {
             return s.isCount(m.captured(1), s.it.status.votesGranted, s.it)
                    && (!s.isSafe
                        || m.captured(2).toInt() == (s.it.members.isJoint() ? 0 : s.needed(s.it)));
         }},
        {"It is not a voter, but its own log says that it is\\.",
         [](const Found &, On s) {
             return !s.view.voters.contains(s.it.id) && s.it.members.allVoters().contains(s.it.id);
         }},
        {"It has ([^.]+) votes\\. Too many servers refuse theirs[^.]+\\.",
         [](const Found &m, On s) {
             const Term term = s.it.status.currentTerm;
             const NodeSet possible = s.where([&](const ServerView &one) {
                 return one.status.currentTerm < term || one.status.votedFor == s.it.id
                        || (!one.status.votedFor && endOf(one.log) <= endOf(s.it.log))
                        || s.flies<RequestVoteReply>(QString::fromStdString(one.name),
                                                     QString::fromStdString(s.it.name),
                                                     &RequestVoteReply::voteGranted);
             });
             return s.isCount(m.captured(1), s.it.status.votesGranted, s.it)
                    && !areMostOf(possible | s.it.status.votesGranted, s.it.members);
         }},
        {"It can exchange messages with no other server\\.(?: A decision needs [^.]+\\.)?",
         [](const Found &, On s) {
             return s.reached().size() == 1 && !areMostOf(s.reached(), s.it.members);
         }},
        {"It can exchange messages with only ([^.]+) (?:servers|voters)(, counting itself)?\\.(?: "
         "A decision needs "
         "[^.]+\\.)?",
         [](const Found &m, On s) {
             return s.isCount(m.captured(1), s.reached(), s.it) && s.reached().size() > 1
                    && m.hasCaptured(2) == s.it.members.allVoters().contains(s.it.id)
                    && !areMostOf(s.reached(), s.it.members);
         }},
        {"Only ([^.]+) (?:servers|voters) (?:is|are) running\\. A decision needs (?:(\\d+)|both "
         "majorities)\\.",
         [](const Found &m, On s) {
             return std::ranges::any_of(s.view.servers, [&](const ServerView &by) {
                 return s.isCount(m.captured(1), s.running(), by)
                        && !areMostOf(s.running(), by.members)
                        && (by.members.isJoint() || m.captured(2).toInt() == s.needed(by));
             });
         }},
        {"(\\S+) still acts as leader of the older term (\\d+)\\.",
         [](const Found &m, On s) {
             return s.is(m.captured(1), Role::Leader, m.captured(2))
                    && !s.server(m.captured(1)).paused
                    && m.captured(2).toUInt() < s.it.status.currentTerm.value;
         }},
        {"Its snapshot goes beyond its commitIndex\\.",
         [](const Found &, On s) { return s.it.status.snapshotIndex > s.it.status.commitIndex; }},
        {"All its entries are committed\\.",
         [](const Found &, On s) { return s.it.log.lastIndex() <= s.committed; }},
        {"Entry (\\d+)(?:, .+,)? is on (\\d+ of [^.]+) (?:servers|voters)\\.",
         [](const Found &m, On s) {
             return !s.isSafe
                    || (m.captured(1).toUInt() == s.next().value && s.next() > s.committed
                        && s.isCount(m.captured(2), s.copiesOfNext(), s.it));
         }},
        {"It is from term (\\d+), so it waits for an entry of term (\\d+)\\.",
         [](const Found &m, On s) {
             return s.it.status.currentTerm.value == m.captured(2).toUInt()
                    && (!s.isSafe || s.it.log.termAt(s.next()).value == m.captured(1).toUInt());
         }},
        {"\\S+ can commit it once a majority has confirmed it\\.",
         [](const Found &, On s) {
             return !s.isSafe || areMostOf(s.copiesOfNext(), s.it.members);
         }},
        {"It needs both majorities\\.", [](const Found &, On s) { return s.it.members.isJoint(); }},
        {"(One|\\d+) more, and \\S+ can commit it\\.",
         [](const Found &m, On s) {
             const auto copies = static_cast<int>((s.copiesOfNext() & s.it.members.voters).size());
             return !s.isSafe || copies + std::max(m.captured(1).toInt(), 1) == s.needed(s.it);
         }},
        {"\\S+ does not know that yet: its commitIndex is (\\d+)\\.",
         [](const Found &m, On s) {
             return s.it.status.commitIndex.value == m.captured(1).toUInt()
                    && s.it.status.commitIndex < s.it.log.lastIndex();
         }},
        {"A change of members is under way\\.",
         [](const Found &, On s) { return s.it.changesMembers; }},
        {"It gets no replies from (?:(\\d+) servers|(\\S+)), but the others are enough\\.",
         [](const Found &m, On s) {
             const NodeSet stalled = s.where([&](const ServerView &one) { return stalls(s, one); });
             const NodeSet away = s.it.members.members() - (s.reached() - stalled);
             return m.hasCaptured(2) ? away == s.named(m.captured(2))
                                     : away.size() == m.captured(1).toUInt();
         }},
        {"Its heartbeats restart the followers' election timers\\.",
         [](const Found &, On s) { return (s.it.members.members() - s.reached()).empty(); }},
        {"(?:(\\d+) servers do|(\\S+) does) not have them all yet(?:, and waits for the next "
         "heartbeat)?\\.",
         [](const Found &m, On s) {
             const NodeSet behind = s.it.members.members() & s.where([&](const ServerView &one) {
                 return one.status.lastLogIndex < s.it.status.lastLogIndex;
             });
             return m.hasCaptured(2) ? behind == s.named(m.captured(2))
                                     : behind.size() == m.captured(1).toUInt();
         }},
        {"(\\S+) waits for its timer\\. (?:It asked (\\S+), and does not know that \\S+ is "
         "down|(\\S+) "
         "(?:could not name a leader|has not answered))\\. When the timer expires[^.]+\\.",
         [](const Found &m, On s) {
             const ClientView &client = clientOf(s, m.captured(1));
             const ServerView &asked = s.server(m.captured(m.hasCaptured(2) ? 2 : 3));
             return client.status.open && client.status.server == asked.id
                    && client.timer.due >= s.view.now && asked.up != m.hasCaptured(2);
         }},
        {"(\\S+) redirects \\S+ to (\\S+)\\. Only a leader takes commands\\.",
         [](const Found &m, On s) {
             return s.flies<ClientReply>(m.captured(1), {}, [&](const ClientReply &reply) {
                 return reply.leader == s.server(m.captured(2)).id;
             });
         }},
        {"(\\S+) tries (\\S+)\\. It has had no answer, so it sends its command again\\.",
         [](const Found &m, On s) {
             return clientOf(s, m.captured(1)).status.unknown
                    && s.flies<ClientRequest>({}, m.captured(2));
         }},
        {"There is no leader\\.", [](const Found &, On s) { return s.in(Role::Leader).empty(); }},
        {"No server is running\\.", [](const Found &, On s) { return s.running().empty(); }},
        {"\\S+ asks whether it could be elected\\. So far, ([^.]+) (?:servers|voters) would vote "
         "for it\\. Its term stays (\\d+)\\.",
         [](const Found &m, On s) {
             return (s.in(Role::PreCandidate)&s.inTerm(m.captured(2))).contains(s.it.id)
                    && s.isCount(m.captured(1), s.it.status.votesGranted, s.it);
         }},
        {"The first server whose election timer expires asks for votes\\.",
         [](const Found &, On s) {
             const NodeSet timed =
                 s.where([](const ServerView &one) { return !one.timer.due.isNever(); });
             return !(timed & s.running()).empty();
         }},
        {"The election timer of (\\S+) expires first\\. Then \\S+ asks for votes\\.",
         [](const Found &m, On s) {
             const ServerView &first = s.server(m.captured(1));
             const NodeSet earlier = s.where([&](const ServerView &other) {
                 return &other != &first && other.timer.due <= first.timer.due;
             });
             return s.running().contains(first.id) && (earlier & s.running()).empty();
         }},
    };
    return all;
}

/// The calls and answers of all clients, as the events of a run have them.
class CallLog final : public TraceSink {
public:
    void begin(const TraceHeader &) override { m_commands.clear(); }
    void take(const Event &event, const Names &names) override
    {
        const auto *invoke = std::get_if<what::Invoke>(&event.body);
        const auto *answer = std::get_if<what::Return>(&event.body);
        if (invoke != nullptr || answer != nullptr)
            m_commands.emplace(Key{answer != nullptr, names.of(event.node), event.at},
                               (answer ? answer->command : invoke->command)->text);
    }
    /// words: begin with the command.
    [[nodiscard]] bool contains(bool isAnswer, const QString &client, Instant at,
                                const QString &words) const
    {
        const auto [first, end] = m_commands.equal_range({isAnswer, client.toStdString(), at});
        return std::any_of(first, end, [&](const auto &call) {
            return words.toStdString().starts_with(commandPhrase(call.second));
        });
    }

private:
    using Key = std::tuple<bool, std::string, Instant>;
    std::multimap<Key, std::string> m_commands;
};

/// A step of a story: the state after it, and the state before.
struct Step : Facts {
    const ClusterView &before;
    const ServerView *doer; ///< null for a rule or a client
    const CallLog &calls;

    [[nodiscard]] const ServerView &was(const QString &name) const
    {
        return Facts{before, options}.server(name);
    }
    [[nodiscard]] bool hasVoted(const QString &voter, const QString &vote) const
    {
        return server(voter).status.votedFor == server(vote).id;
    }
    [[nodiscard]] bool hasRuleOff() const
    {
        return std::ranges::any_of(options, [](const RaftOptions &o) { return !o.broken.empty(); });
    }
};

const Claims<const Step &> &storyClaims()
{
    using At = const Step &;
    static const Claims<At> all{
        {"The rule “.*” is off\\.|A rule is off(?: on \\S+)?: (?!\\S+ loses).*",
         [](const Found &, At s) { return s.hasRuleOff(); }},
        {"(\\S+) starts an election for term (\\d+)\\. It votes for itself\\.",
         [](const Found &m, At s) {
             return s.hasVoted(m.captured(1), m.captured(1))
                    && s.inTerm(m.captured(2)).contains(s.doer->id);
         }},
        {"(\\S+) votes for (\\S+)(?: in term (\\d+))?\\.",
         [](const Found &m, At s) {
             return s.hasVoted(m.captured(1), m.captured(2))
                    && (!m.hasCaptured(3) || s.inTerm(m.captured(3)).contains(s.doer->id));
         }},
        {"(\\S+) is elected leader of term (\\d+)\\.",
         [](const Found &m, At s) { return s.is(m.captured(1), Role::Leader, m.captured(2)); }},
        {"(\\S+) has counted ([^:]+): ([^.]+)\\.",
         [](const Found &m, At s) {
             const NodeSet counted = s.named(m.captured(2));
             return m.captured(3) == countOf(counted, s.server(m.captured(1)).members)
                    || m.captured(3) == countOf(counted, s.was(m.captured(1)).members)
                    || s.breaks(*s.doer, Rule::JointMajorities);
         }},
        {"(\\S+?)(?:, the leader,|(, a candidate,))? (?:crashes|loses power|is stopped)\\.",
         [](const Found &m, At s) {
             return !s.server(m.captured(1)).up
                    && (!m.hasCaptured(2) || s.was(m.captured(1)).status.role == Role::Candidate);
         }},
        {"Saved state is damaged on (\\S+)\\.",
         [](const Found &m, At s) { return s.server(m.captured(1)).isDamaged(); }},
        {"(?:A rule is off: )?(\\S+) loses (?=term|its vote|entr)(?:(?:its vote of )?term (\\d+))?"
         "((?:, | and )?its vote)?(?:(?: and )?entr(?:y|ies) (\\d+))?[^.]*\\.",
         [](const Found &m, At s) {
             const Status &was = s.was(m.captured(1)).status;
             const Status &is = s.server(m.captured(1)).status;
             const bool forgets = is.currentTerm < was.currentTerm || !is.votedFor;
             const Index first{m.captured(4).toUInt()};
             return (!m.hasCaptured(2)
                     || (forgets && was.currentTerm.value == m.captured(2).toUInt()))
                    && (!m.hasCaptured(3) || (forgets && was.votedFor))
                    && (!m.hasCaptured(4)
                        || (s.was(m.captured(1)).log.lastIndex() >= first
                            && s.server(m.captured(1)).log.lastIndex() < first));
         }},
        {"Its (?:vote for (\\S+) was|requests for votes were) never sent\\.",
         [](const Found &m, At s) { // The referee of the story checks the messages.
             return s.before.server(s.doer->id)->status.votedFor
                    == (m.hasCaptured(1) ? s.server(m.captured(1)).id : s.doer->id);
         }},
        {"(\\S+) restarts\\.",
         [](const Found &m, At s) {
             return s.server(m.captured(1)).up && !s.was(m.captured(1)).up;
         }},
        {"(\\S+) appends .* to its log\\. That is entry (\\d+), of term (\\d+)\\.",
         [](const Found &m, At s) {
             return s.server(m.captured(1)).log.termAt(Index{m.captured(2).toUInt()}).value
                    == m.captured(3).toUInt();
         }},
        {"(\\S+) (?:stores|is saving|deletes|has caught up|installs a snapshot).*",
         [](const Found &m, At s) {
             return s.was(m.captured(1)).log != s.server(m.captured(1)).log;
         }},
        {"(\\S+) takes a snapshot up to entry (\\d+)\\.",
         [](const Found &m, At s) {
             return s.server(m.captured(1)).status.snapshotIndex.value >= m.captured(2).toUInt();
         }},
        {"Its own log is newer\\.",
         [](const Found &, At s) {
             const ServerView *chosen = s.view.server(s.doer->status.votedFor.value_or(NodeId{}));
             return chosen != nullptr && endOf(s.doer->log) > endOf(chosen->log);
         }},
        {"\\S+ (?:accepts a message from \\S+|answers .* at once)\\.",
         [](const Found &, At s) { return s.hasRuleOff(); }},
        {"\\S+ raises its commitIndex to \\d+\\.|.* (?:is|are) committed.*?\\.(?= \\S+ has "
         "counted|$)",
         [](const Found &, At s) {
             return s.doer->status.commitIndex > s.before.server(s.doer->id)->status.commitIndex;
         }},
        {"(\\S+) (sends|gets the reply to) ((?:\"|get |cas |\\w+\\+?=).*)",
         [](const Found &m, At s) {
             return s.calls.contains(m.captured(2) != u"sends", m.captured(1), s.view.now,
                                     m.captured(3));
         }},
    };
    return all;
}

/// Calls look with the states of a run; of a long random run with every so many.
QString firstLieOnStage(const PlayedRun &run,
                        const std::function<QString(On, const Headline &)> &look)
{
    constexpr std::uint64_t kMostStates = 150;
    const Timeline timeline = run.engine.timeline();
    const std::uint64_t every = run.isLesson ? 1 : timeline.end() / kMostStates + 1;
    Index committed;
    QString lie;
    timeline.forEachView(0, timeline.end(), [&](const Moment &moment, const ClusterView &seen) {
        for (const ServerView &server : seen.servers)
            committed = std::max(committed, server.status.commitIndex);
        if (moment.number % every != 0)
            return true;
        const Facts facts{seen, timeline.options(moment.number)};
        const Headline headline = headlineOf(seen, facts.options);
        const QString subject = QString::fromStdString(headline.title).section(u' ', 0, 0);
        const auto &violations = run.engine.violations(); // a failing disk can cause one
        const bool isSafe =
            run.isSafe && (violations.empty() || moment.seq < violations.front().seq);
        lie = look({facts, facts.server(subject), committed, isSafe}, headline);
        if (!lie.isEmpty())
            lie = QStringLiteral("%1 µs: %2 (%3 %4)")
                      .arg(QString::number(moment.at.micros), lie,
                           QString::fromStdString(headline.title),
                           QString::fromStdString(headline.detail));
        return lie.isEmpty();
    });
    return lie;
}

} // namespace

/// The words on the stage are true in random runs with all features, and in every state of every lesson.
class TestTrueStage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theHeadlineIsTrueAndShort()
    {
        forEveryRun(kSeeds, [](const PlayedRun &run) {
            return firstLieOnStage(run, [](On stage, const Headline &headline) {
                const QString title = QString::fromStdString(headline.title);
                const QString detail = QString::fromStdString(headline.detail);
                if (title.isEmpty() || (title.size() > 50 && !headline.isBroken)
                    || detail.size() > 140)
                    return QStringLiteral("too long");
                return headlineClaims().firstLie(title + u' ' + detail, stage);
            });
        });
    }

    /// A shape has only servers that have cast that vote or have had that entry, and they are a majority.
    void everyMajorityIsTrue()
    {
        int seen = 0;
        forEveryRun(kSeeds / 2, [&seen](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            std::map<std::pair<Term, NodeId>, NodeSet> votes;
            std::map<std::pair<Index, std::uint64_t>, NodeSet> copies;
            QString lie;
            timeline.forEachView(
                0, timeline.end(), [&](const Moment &moment, const ClusterView &view) {
                    for (const ServerView &server : view.servers) {
                        if (server.status.votedFor)
                            votes[{server.status.currentTerm, *server.status.votedFor}].insert(
                                server.id);
                        if (moment.who == server.id || moment.who == NodeId{})
                            for (Index at = server.log.lastIndex(); server.log.has(at);
                                 at = at.previous()) {
                                NodeSet &holders = copies[{at, server.log.hashAt(at)}];
                                if (holders.contains(server.id))
                                    break;
                                holders.insert(server.id);
                            }
                    }
                    const ServerView *leader = view.leader();
                    if (!run.isSafe || leader == nullptr || moment.marks.contains(Mark::Act)
                        || !moment.marks.contains(Mark::Leader))
                        return true;
                    const auto elected = electionMajorityOf(timeline, moment.number, leader->id,
                                                            leader->status.currentTerm);
                    const Index last = view.history.committed.lastIndex();
                    const auto stored = view.history.committed.has(last)
                                            ? commitMajorityOf(timeline, moment.number, last)
                                            : std::nullopt;
                    seen += elected && stored ? 1 : 0;
                    if (elected
                        && (!(elected->servers - votes[{elected->term, leader->id}]).empty()
                            || !areMostOf(elected->servers, elected->members)))
                        lie = QStringLiteral("false voters at %1").arg(moment.at.micros);
                    if (stored && !view.history.committed.snapshot()
                        && !(stored->servers - copies[{last, view.history.committed.hashAt(last)}])
                                .empty()
                        && std::ranges::none_of(view.servers, [](const ServerView &one) {
                               return one.status.snapshotIndex != Index{};
                           }))
                        lie = QStringLiteral("false copies at %1").arg(moment.at.micros);
                    return lie.isEmpty();
                });
            return lie;
        });
        QVERIFY(seen >= 20);
    }

    void theTimelineShowsTheWorkingLeader()
    {
        forEveryRun(kSeeds, [](const PlayedRun &run) {
            const Timeline timeline = run.engine.timeline();
            Tape tape;
            tape.takeUp(timeline);
            std::map<Instant, std::optional<NodeId>> leaders; // after the last moment of each time
            timeline.forEachView(
                0, timeline.end(), [&](const Moment &moment, const ClusterView &view) {
                    std::optional<NodeId> &found = leaders[moment.at] = std::nullopt;
                    for (const ServerView &one : view.servers)
                        if (works({view, timeline.options(moment.number)}, one)
                            && (!found
                                || view.server(*found)->status.currentTerm
                                       < one.status.currentTerm))
                            found = one.id;
                    return run.isSafe;
                });
            for (const auto &[at, leader] : leaders)
                if (run.isSafe && tape.termAt(at)->leader != leader)
                    return QStringLiteral("the timeline shows another leader at %1").arg(at.micros);
            return QString();
        });
    }

    void everyStepOfAStoryIsTrue()
    {
        int stories = 0;
        CallLog calls;
        forEveryRun(
            kSeeds,
            [&](const PlayedRun &run) {
                const Timeline timeline = run.engine.timeline();
                const auto &violations = run.engine.violations();
                for (std::size_t i = 0; i < std::min<std::size_t>(violations.size(), 2); ++i) {
                    ViolationStory story = storyOf(timeline, violations[i]);
                    if (story.steps.empty() || story.steps.size() > ViolationStory::kMostSteps
                        || story.steps.back().at != violations[i].at)
                        return QStringLiteral("no story of %1").arg(i);
                    story.steps.pop_back();
                    stories += story.steps.size() > 1 ? 1 : 0;
                    for (const WhyStep &step : story.steps) {
                        const ClusterView after = timeline.at(step.moment);
                        const ClusterView before =
                            timeline.at(step.moment - (step.moment > 0 ? 1 : 0));
                        if (QString lie =
                                storyClaims().firstLie(QString::fromStdString(step.text),
                                                       Step{{after, timeline.options(step.moment)},
                                                            before,
                                                            after.server(step.who),
                                                            calls});
                            !lie.isEmpty())
                            return lie;
                    }
                }
                return QString();
            },
            &calls);
        QVERIFY(stories >= 6);
    }

    /// Each has words of its own, without the options, braces and units of the language.
    void actionsAreInTheUsersWords()
    {
        const QRegularExpression quoted(QStringLiteral("\".*\"|(send|command) \\w+\\+?=.*"));
        const QRegularExpression language(QStringLiteral("[={}]|\\d(ms|us)|\\.\\.|\\b[a-z]+[A-Z]"));
        forEveryRun(kSeeds, [&](const PlayedRun &run) {
            const auto &recording = run.engine.recording();
            for (std::size_t i = 0; i < recording.size(); ++i) {
                QString words = QString::fromStdString(
                    actionWords(actionText(recording[i].action, run.engine.names())));
                if (words.remove(quoted).contains(language))
                    return words;
            }
            return QString();
        });
    }

private:
    static constexpr std::uint64_t kSeeds = 40;
};

QTEST_GUILESS_MAIN(TestTrueStage)
#include "tst_true_stage.moc"
