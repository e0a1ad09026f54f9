#include "practice/question_scene.h"
#include "practice/quiz.h"

#include <QMap>
#include <QSet>
#include <QTest>

using namespace flotilla;
using namespace flotilla::practice;
using namespace flotilla::test::scene;

// Each check is one expression of the scene `s` and the values `v` of its sentence.
#define HOLDS(...)                                                                                 \
    []([[maybe_unused]] Scene &s, [[maybe_unused]] Values v) -> bool { return __VA_ARGS__; }

namespace {

using Sentences = QList<Sentence>;

bool isPart(int some, int of)
{
    return (some & ~of) == 0;
}

int wronglyChosen(const Scene &s)
{
    return Scene::picks(s.chosen) & ~Scene::picks(s.question.right);
}

int missing(const Scene &s)
{
    return sizeOf(Scene::picks(s.question.right) & ~Scene::picks(s.chosen));
}

/// True if the server that is spoken of gets more votes than every other one of a set, or as many.
bool hasMostVotes(const Scene &s, int among)
{
    for (int other = 0; other < s.now.size(); ++other)
        if (isIn(other, among) && sizeOf(s.now.supporters(other)) > sizeOf(s.now.supporters(s.who)))
            return false;
    return !s.end[s.who].leads;
}

bool wasLastLeader(const Scene &s, int server)
{
    return s.asked.leaders() == 0
           && s.asked.isMajority(s.asked.voters(server, s.asked[server].term));
}

// clang-format off
Sentences ofAllKinds()
{
    return {
        {"The number in an entry is its term."},
        {"commitIndex is hidden.", HOLDS(!s.question.shown.commits)},
        {"The mark in a log is that server's commitIndex.", HOLDS(s.question.shown.commits)},
        {"Right.", HOLDS(s.wrongParts() == 0)},
        {"One is missing.", HOLDS(wronglyChosen(s) == 0 && missing(s) == 1)},
        {"Your answer lacks # others.", HOLDS(wronglyChosen(s) == 0 && missing(s) == v[0])},
        {"Not &, and one is missing.", HOLDS(wronglyChosen(s) == v[0] && missing(s) == 1)},
        {"Not &, and your answer lacks # others.", HOLDS(wronglyChosen(s) == v[0] && missing(s) == v[1])},
        {"Not &.", HOLDS(wronglyChosen(s) == v[0])},
        {"The log of @ is empty.", HOLDS(s.about(v[0]).log.isEmpty())},
        {"The log of @ ends at index #, in term #.", HOLDS(s.about(v[0]).length() == v[1] && s.now[v[0]].last() == v[2])},
        {"It gets no vote from &: a log that ends in a later term is more up to date, whatever its length.",
         HOLDS(v[0] == s.now.where([&](auto &one) { return one.up && one.last() > s.now[s.who].last(); }))},
        {"It gets no vote from &: if the last terms are equal, the longer log is more up to date.",
         HOLDS(v[0] == (s.now.up() & ~s.now.supporters(s.who) & s.now.where([&](auto &one) { return one.last() == s.now[s.who].last(); })))},
        {"@ can get # of # votes, including its own, and needs # (§5.4.1).",
         HOLDS(sizeOf(s.now.supporters(v[0]) & s.now.up()) == v[1] && v[2] == s.now.size() && v[3] == v[2] / 2 + 1)},
        {"Other servers are in term # already. @ times out again, and starts a new term.",
         HOLDS(s.now.where([&](auto &one) { return one.term == v[0]; }) != 1 << v[1] && s.next[v[1]].term == v[0] + 1)},
        {"Suppose that @ crashes and restarts.", HOLDS(s.now[v[0]].up && s.next[v[0]].up && s.next[v[0]].commit == 0)},
        {"Now it appends an entry and replicates its log.",
         HOLDS(s.now[s.who].leads && s.next.holders(s.now[s.who].length() + 1, s.now[s.who].term) == s.now.all())},
        {"Entry # of term # is deleted from every log.", HOLDS(s.first.holders(v[0], v[1]) != 0 && s.now.holders(v[0], v[1]) == 0)},
    };
}

Sentences ofElectable()
{
    return {
        {"@ was the leader, and has restarted. Who can lead next?", HOLDS(wasLastLeader(s, v[0]) && s.asked[v[0]].up)},
        {"The leader @ has crashed. Who can lead next?", HOLDS(wasLastLeader(s, v[0]) && !s.asked[v[0]].up)},
        {"No server leads, and any timer may expire first.", HOLDS(s.asked.leaders() == 0)},
        {"Crashed servers stay down.", HOLDS(s.asked.up() != s.asked.all())},
        {"Which servers can win the next election?"},
        {"For each server, count the running servers whose logs are not more up to date than its own."},
        {"@ is down. It cannot start an election or vote, but a majority is still # of # servers (§5.2).",
         HOLDS(!s.now[v[0]].up && v[2] == s.now.size() && v[1] == v[2] / 2 + 1)},
        {"Suppose that the election timer of @ expires first.", HOLDS(s.run.arrivals.at(0).message.from.value == v[0])},
        {"A leader's log has to be as up to date as those of a majority, not of all."},
    };
}

int timeoutOf(const Scene &s, int server)
{
    return s.json[u"timeoutsMs"][QStringLiteral("S%1").arg(server + 1)].toInt();
}

bool hasFirstLeaderAt(const Scene &s, int millis)
{
    return s.run.at(millis, true).leaders() == 0 && s.end.leaders() != 0
           && s.run.pages.back().view.now == Instant{} + Duration::millis(millis);
}

bool neverStands(const Scene &s, int server)
{
    return s.end[server].vote != server || s.end[server].term == s.asked[server].term;
}

Sentences ofWhoWins()
{
    return {
        {"All election timers start now. Who becomes the leader?"},
        {"Each server's election timeout is beside its log.", HOLDS(s.question.shown.timers)},
        {"No server leads, and no message is dropped. Each server always uses the same election timeout. Which server becomes the leader first?",
         HOLDS(s.asked.leaders() == 0)},
        {"A server restarts its timer only when it starts an election or grants a vote."},
        {"The election timeout of @ is # ms.", HOLDS(timeoutOf(s, v[0]) == v[1])},
        {"A message takes # ms.", HOLDS(s.json[u"delayMs"] == v[0])},
        {"To and from @, it takes # ms.", HOLDS(Scene::serverOf(s.json.value(u"slow")[u"server"]) == v[0] && s.json.value(u"slow")[u"delayMs"] == v[1])},
        {"Take the timeouts in order. A server restarts its timer when it grants a vote, but not when it refuses one."},
        {"At # ms, @ starts an election for term #.",
         HOLDS(s.who = v[1], s.term = v[2], s.run.at(v[0], true)[v[1]].term == v[2] - 1 && isIn(v[1], s.run.at(v[0]).voters(v[1], v[2])))},
        {"At # ms it has the votes of &, and is the leader (§5.2).",
         HOLDS(hasFirstLeaderAt(s, v[0]) && s.end[s.who].leads && s.end.isMajority(v[1]) && isPart(v[1], s.run.answering(s.who, {Verdict::Granted}) | 1 << s.who))},
        {"Its RequestVote reaches & after another vote or a later term.",
         HOLDS(isPart(s.run.answering(s.who, {Verdict::AlreadyVoted, Verdict::StaleTerm}), v[0]) && (v[0] & s.run.answering(s.who, {Verdict::Granted, Verdict::LogBehind})) == 0)},
        {"At # ms another server is the leader. By then, @ has collected # of the # votes that it needs (§5.2).",
         HOLDS(hasFirstLeaderAt(s, v[0]) && !s.end[v[1]].leads && v[2] < v[3] && v[2] <= sizeOf(s.run.answering(v[1], {Verdict::Granted})) + 1)},
        {"@ is down, so it starts no election (§5.2).", HOLDS(!s.asked[v[0]].up)},
        {"At # ms, @ votes for @ and restarts its election timer. So it does not time out at # ms (§5.2).",
         HOLDS(v[0] < v[3] && timeoutOf(s, v[1]) == v[3] && neverStands(s, v[1]) && s.run.at(v[0])[v[1]].vote == v[2])},
        {"Another server is the leader at # ms, before @ times out at # ms (§5.2).",
         HOLDS(hasFirstLeaderAt(s, v[0]) && v[0] < v[2] && timeoutOf(s, v[1]) == v[2] && neverStands(s, v[1]))},
    };
}

bool isRefused(const Scene &s)
{
    return s.json[u"answer"][u"reply"] == QStringLiteral("no");
}

bool isFreeToVote(const Scene &s)
{
    return s.receiver().term < s.messageTerm() || s.receiver().vote < 0 || s.receiver().vote == s.message().from.value;
}

Sentences ofReply()
{
    return {
        {"What does @ do with this *?", HOLDS(s.message().to.value == v[0])},
        {"A message from @ arrives at @. It may have been delayed for any time. What does @ reply, and what is its state afterwards?",
         HOLDS(s.message().from.value == v[0] && s.message().to.value == v[1])},
        {"RequestVote: term #, lastLogIndex #, lastLogTerm #", HOLDS(v[0] == s.messageTerm() && s.candidateEnd() == std::pair(v[1], v[2]))},
        {"AppendEntries: term #, prevLogIndex #, prevLogTerm #, leaderCommit #",
         HOLDS(v == QList{s.messageTerm(), s.prev(), s.prevTerm(), s.leaderCommit()})},
        {"It carries"},
        {"entry # of term #,", HOLDS(s.carried(v[0]) == v[1])},
        {"entry # of term #.", HOLDS(s.carried(v[0]) == v[1] && v[0] == s.lastNew())},
        {"@: currentTerm #", HOLDS(s.asked[s.who = v[0]].term == v[1])},
        {", votedFor nobody", HOLDS(s.receiver().vote < 0)},
        {", votedFor @", HOLDS(s.receiver().vote == v[0])},
        {", commitIndex #", HOLDS(s.receiver().commit == v[0])},
        {"commitIndex never falls."},
        {"The reply is wrong.", HOLDS(isIn(0, s.wrongParts()))},
        {"The reply is right, but not *.", HOLDS(s.wrongParts() > 1 && !isIn(0, s.wrongParts()))},
        {"Another part is wrong too. Apply the rules of Figure 2 in order.", HOLDS(sizeOf(s.wrongParts()) > 1)},
        {"The other parts are right.", HOLDS(sizeOf(s.wrongParts()) == 1)},
        {"The message is of term #, and @ is in term # already. It replies false and changes nothing (§5.1).",
         HOLDS(v[0] == s.messageTerm() && v[0] < v[2] && s.afterwards().term == v[2] && isRefused(s) && s.afterwards().log == s.receiver().log)},
        {"The message has the term that @ is in, so currentTerm stays (§5.1).", HOLDS(s.asked[v[0]].term == s.messageTerm())},
        {"Term # is new to @. A server adopts a higher term first, whatever it replies (§5.1).", HOLDS(s.asked[v[1]].term < v[0] && s.end[v[1]].term == v[0])},
        {"@ has voted for @ in term #, and has one vote per term (§5.2).", HOLDS(isIn(v[0], s.asked.voters(v[1], v[2])) && !isFreeToVote(s))},
        {"The candidate's log ends in term #, and that of @ in term #. The later term counts, whatever the lengths.",
         HOLDS(v[0] > 0 && v[2] > 0 && v[0] != v[2] && s.sender().last() == v[0] && s.asked[v[1]].last() == v[2])},
        {"Both logs end in the same term, so the length counts: # for the candidate, # for @.",
         HOLDS(v[0] > 0 && s.sender().last() == s.receiver().last() && s.sender().length() == v[0] && s.asked[v[2]].length() == v[1])},
        {"No log is less up to date than an empty one."},
        {"@ has not voted in term #, and grants its vote (§5.4.1).", HOLDS(isFreeToVote(s) && v[1] == s.messageTerm() && !isRefused(s))},
        {"@ refuses its vote (§5.4.1).", HOLDS(isRefused(s) && s.sender().isBehind(s.receiver()))},
        {"It records the vote in votedFor before it replies (Figure 2).", HOLDS(s.afterwards().vote == s.message().from.value)},
        {"votedFor belongs to one term. In the new term, the server has not voted (Figure 2).",
         HOLDS(s.afterwards().term > s.receiver().term && s.afterwards().vote < 0)},
        {"A refusal in the same term leaves votedFor as it is (Figure 2).", HOLDS(s.afterwards().term == s.receiver().term && s.afterwards().vote == s.receiver().vote)},
        {"@ has no entry at prevLogIndex #, so it replies false (§5.3).", HOLDS(v[1] == s.prev() && s.asked[v[0]].length() < v[1] && isRefused(s))},
        {"Entry # of @ has term #, not prevLogTerm #. So it replies false (§5.3).",
         HOLDS(v[0] == s.prev() && s.asked[v[1]].at(v[0]) == v[2] && v[3] == s.prevTerm() && v[2] != v[3] && isRefused(s))},
        {"The message is not of an old term, and entry # of @ has prevLogTerm. So it replies true, whatever follows that entry (§5.3).",
         HOLDS(s.messageTerm() >= s.receiver().term && v[0] == s.prev() && s.asked[v[1]].at(v[0]) == s.prevTerm() && !isRefused(s))},
        {"A server that replies false changes neither its log nor commitIndex (Figure 2).", HOLDS(isRefused(s) && s.afterwards().log == s.receiver().log)},
        {"commitIndex rises to the smaller of leaderCommit, #, and the index of the message's last entry, #. It never falls (Figure 2).",
         HOLDS(v == QList{s.leaderCommit(), s.lastNew()} && s.afterwards().commit == std::min(v[0], v[1]) && s.afterwards().commit > s.receiver().commit)},
        {"commitIndex stays #. The smaller of leaderCommit, #, and the index of the message's last entry, #, is not higher (Figure 2).",
         HOLDS(v == QList{s.receiver().commit, s.leaderCommit(), s.lastNew()} && s.afterwards().commit == v[0] && std::min(v[1], v[2]) <= v[0])},
        {"Its entry # has another term than the new one. It deletes that entry and all that follow, and appends the new ones (§5.3).",
         HOLDS(s.conflict() == v[0] && s.afterwards().length() == s.lastNew())},
        {"Nothing conflicts. It appends those entries that it does not have yet (§5.3).", HOLDS(s.conflict() == 0 && s.afterwards().length() > s.receiver().length())},
        {"It has these entries already. Only a conflict deletes entries, so the later ones stay (§5.3).",
         HOLDS(s.conflict() == 0 && s.afterwards().log == s.receiver().log && s.receiver().length() > s.lastNew())},
    };
}

/// Returns what became of each AppendEntries of the run.
QList<std::pair<int, Verdict>> tripsOf(const Scene &s)
{
    QList<std::pair<int, Verdict>> trips;
    for (const Reading::Arrival &one : s.run.arrivals)
        if (const auto *append = std::get_if<AppendEntries>(&one.message.body))
            trips << std::pair(static_cast<int>(append->prevLogIndex.value), one.verdict);
    return trips;
}

int tripsTooFew(const Scene &s)
{
    return static_cast<int>(tripsOf(s).size()) - static_cast<int>(*s.chosen.parts[0].begin()) - 1;
}

/// Returns the first entry that the follower has lost at the end of the run, or 0.
int firstDeleted(const Scene &s)
{
    const int follower = s.server("follower");
    for (int index = 1; index <= s.asked[follower].length(); ++index)
        if (s.asked[follower].at(index) != s.end[follower].at(index))
            return index;
    return 0;
}

Sentences ofRepair()
{
    return {
        {"@ is the new leader. How does it repair the log of @?", HOLDS(s.asked[v[0]].leads && v[1] == s.server("follower"))},
        {"@ has just been elected, and has appended entry #. Its nextIndex for @ is #.",
         HOLDS(s.asked[v[0]].length() == v[1] && s.asked[v[0]].log.count(s.asked[v[0]].term) == 1 && tripsOf(s).at(0).first == v[3] - 1)},
        {"Each AppendEntries carries all entries from nextIndex on. After a rejection, the leader skips entries as in §5.3:"},
        {"If the follower's log is too short, nextIndex goes to just after its end."},
        {"Otherwise nextIndex goes to the follower's first entry of the conflicting term."},
        {"But if the leader has entries of that term, it goes to just after the last of them."},
        {"It takes more round trips.", HOLDS(tripsTooFew(s) > 0)},
        {"It takes fewer round trips.", HOLDS(tripsTooFew(s) < 0)},
        {"The deleted entries are right.", HOLDS(!isIn(1, s.wrongParts()))},
        {"Check the deleted entries too.", HOLDS(isIn(1, s.wrongParts()))},
        {"The round trips are right, but not the deleted entries.", HOLDS(s.wrongParts() == 2)},
        {"Compare the two logs index by index. Only a different term deletes entries."},
        {"Round trip # has prevLogIndex #, and succeeds (§5.3).", HOLDS(tripsOf(s).size() == v[0] && tripsOf(s).back().first == v[1])},
        {"Round trip # has prevLogIndex #, and fails: the log is too short.", HOLDS(tripsOf(s).value(v[0] - 1) == std::pair(v[1], Verdict::NoSuchEntry))},
        {"Round trip # has prevLogIndex #, and fails: the terms differ there.", HOLDS(tripsOf(s).value(v[0] - 1) == std::pair(v[1], Verdict::TermMismatch))},
        {"The leader lowers nextIndex and tries again (§5.3).", HOLDS(tripsTooFew(s) > 0)},
        {"Entry # has the same term in both logs, so it stays (§5.3).", HOLDS(s.asked[s.server("leader")].at(v[0]) == s.asked[s.server("follower")].at(v[0]))},
        {"The leader does not have entry # of this follower. A follower deletes the first conflicting entry and all that follow it (§5.3).",
         HOLDS(s.asked[s.server("leader")].at(v[0]) != s.asked[s.server("follower")].at(v[0]) && firstDeleted(s) > 0 && firstDeleted(s) <= v[0])},
        {"No entry conflicts, so none is deleted.", HOLDS(firstDeleted(s) == 0)},
        {"The follower deletes its entries from index # on.", HOLDS(firstDeleted(s) == v[0])},
    };
}

bool hasOrderlyTerms(const Server &server)
{
    return std::ranges::is_sorted(server.log) && server.last() <= server.term;
}

/// True if two logs agree as far as both have entries of a common term.
bool agree(const Server &one, const Server &other)
{
    return std::ranges::all_of(one.log, [&](int term) {
        const qsizetype count = std::min(one.log.lastIndexOf(term), other.log.lastIndexOf(term)) + 1;
        return one.log.mid(0, count) == other.log.mid(0, count);
    });
}

bool hasBypassedMajority(const State &state)
{
    return state.where([&](const Server &server) {
        for (int index = 1; index <= server.length(); ++index)
            if (state.isMajority(state.holders(index, server.at(index))) && state.bypassers(index, server.at(index)) != 0)
                return true;
        return false;
    }) != 0;
}

/// True if an entry is on a minority when the first leader after its own is elected.
bool isCopiedLater(const Scene &s, int index, int term)
{
    const Reading history(historyScenarioOf(s.question));
    for (const Reading::Page &page : history.pages)
        if (const State state(page.view); state.where([&](auto &one) { return one.leads && one.term > term; }) != 0)
            return !state.isMajority(state.holders(index, term));
    return false;
}

Sentences ofLogPossible()
{
    return {
        {"Can these logs exist at the same time?"},
        {"The picture shows the log and currentTerm of every server. Servers may have crashed, and messages may have been dropped. Can a correct Raft reach this state?"},
        {"Check each server alone, then pairs of logs, then how each leader could get its votes."},
        {"One rule is broken.", HOLDS(!s.answerIs("possible"))},
        {"That rule holds.", HOLDS(s.wrongParts() != 0)},
        {"In each log the terms never fall, and none is above that server's currentTerm. Terms may be skipped (§5.1).", HOLDS(s.asked.where(hasOrderlyTerms) == s.asked.all())},
        {"Logs may differ at an index. They only have to agree up to their entries of a common term, and these logs do (§5.3).",
         HOLDS(s.asked.where([&](auto &one) { return s.asked.where([&](auto &other) { return !agree(one, other); }) != 0; }) == 0)},
        {"Entry # of term # is on a majority, and @ has a later term without it. But a later leader made some of the copies, so it was not committed in term # (§5.4.2, Figure 8).",
         HOLDS(s.asked.isMajority(s.asked.holders(v[0], v[1])) && isIn(v[2], s.asked.bypassers(v[0], v[1])) && isCopiedLater(s, v[0], v[3]))},
        {"Every entry on a majority is also in all logs that end in a later term (§5.4).", HOLDS(!hasBypassedMajority(s.asked))},
        {"A run with crashes and dropped messages produces these logs.", HOLDS(s.answerIs("possible"))},
        {"All logs are empty. In this run, leaders add no no-op, and many messages are dropped.", HOLDS(s.now.holders(1, 0) == s.now.all())},
        {"@ is elected in term #.", HOLDS(s.now[v[0]].leads && s.now[v[0]].term == v[1])},
        {"These are the logs of the question.", HOLDS(std::ranges::equal(s.now.servers, s.asked.servers, {}, &Server::log, &Server::log))},
        {"Suppose that @, the leader of term #, sends an entry of its term to @.",
         HOLDS(s.run.arrivals.at(0).message.from.value == v[0] && std::get<AppendEntries>(s.run.arrivals[0].message.body).entries.back().term == Term{static_cast<unsigned>(v[1])})},
        {"@ accepts it, but its state is not that of the question.",
         HOLDS(s.now[v[0]].log != s.first[v[0]].log && (s.now[v[0]].log != s.asked[v[0]].log || s.now[v[0]].term != s.asked[v[0]].term))},
        {"@ rejects it.", HOLDS(s.now[v[0]].log == s.first[v[0]].log)},
        {"Entry # of @ has term #, but its currentTerm is #. A server adopts the leader's term before it stores an entry (§5.1).",
         HOLDS(s.asked[v[1]].at(v[0]) == v[2] && s.asked[v[1]].term == v[3] && v[2] > v[3])},
        {"Entry # of @ has term #, and follows an entry of term #. A leader appends entries of its own term only, so terms never fall along a log (§5.3).",
         HOLDS(s.asked[v[1]].at(v[0]) == v[2] && s.asked[v[1]].at(v[0] - 1) == v[3] && v[2] < v[3])},
        {"@ and @ both have an entry of term #. Up to those entries, both logs are copies of that leader's log. So they have to agree up to index #, but they differ at index # (§5.3).",
         HOLDS(std::min(s.asked[v[0]].log.lastIndexOf(v[2]), s.asked[v[1]].log.lastIndexOf(v[2])) + 1 == v[3] && v[4] <= v[3] && s.asked[v[0]].at(v[4]) != s.asked[v[1]].at(v[4]))},
        {"Entry # of term # is on a majority. So the leader of term # has it too: it has made one of the copies, or has the vote of a server with the entry.",
         HOLDS(s.index = v[0], s.term = v[1], s.asked.isMajority(s.asked.holders(v[0], v[1])) && v[2] == v[1] + 1)},
        {"But @ has an entry of term # without it (§5.4).", HOLDS(s.asked[v[0]].last() == v[1] && isIn(v[0], s.asked.bypassers(s.index, s.term)))},
        {"This is the state before term #. @ starts an election.",
         HOLDS(s.now.where([&](auto &one) { return one.term >= v[0]; }) == 0 && s.next[v[1]].term > s.now[v[1]].term)},
    };
}

/// True if a majority has an entry, and none of them would vote for a server without it.
bool isGuarded(const State &state, int index, int term)
{
    return state.isMajority(state.holders(index, term)) && state.bypassers(index, term) == 0;
}

bool canOverwrite(const Scene &s, int server)
{
    return isIn(server, s.asked.electable() & ~s.holders()) && s.end[server].leads && s.end.holders(s.index, s.term) == 0;
}

int chosenIndex(const Scene &s)
{
    return static_cast<int>(*s.chosen.parts[0].begin());
}

int markedTerm(const Scene &s)
{
    return s.asked[s.question.highlighted->server.value].at(static_cast<int>(s.question.highlighted->index.value));
}

Sentences ofFates()
{
    return {
        {"@ leads term #. Which of its entries are safe to apply?", HOLDS(s.asked[v[0]].leads && s.asked[v[0]].term == v[1])},
        {"An entry is safe to apply if no future leader can overwrite it. Any server may crash at any time. Up to which entry is the log of @ safe?", HOLDS(s.asked[v[0]].leads)},
        {"More is safe.", HOLDS(chosenIndex(s) < s.json[u"answer"].toInt())},
        {"Entry # can still be lost.", HOLDS(v[0] > s.json[u"answer"].toInt())},
        {"Go on from there: could a server without the next entry win an election?"},
        {"Look for the last entry that every electable server has."},
        {"What can happen to entry # of @?", HOLDS(s.asked[v[1]].at(v[0]) == markedTerm(s))},
        {"The leader has crashed. From now on, any server may crash or restart, and any message may be dropped. What can happen to entry # of @, which is of term #?",
         HOLDS(s.asked.leaders() == 0 && s.asked.up() != s.asked.all() && s.asked[v[1]].at(v[0]) == v[2])},
        {"It can be lost.", HOLDS(!s.answerIs("safe"))},
        {"It can be committed.", HOLDS(!s.answerIs("doomed"))},
        {"Only one of the two can happen.", HOLDS(!s.answerIs("open"))},
        {"Find all servers that can be elected. Which of them have the entry?"},
        {"Entry # of term # is on # of # servers.", HOLDS(sizeOf(s.aboutEntry(v[0], v[1])) == v[2] && v[3] == s.now.size())},
        {"So every future leader has it, and a leader never deletes its own entries (§5.3, §5.4).", HOLDS(s.holders() == s.now.all())},
        {"That is a majority, and no log without it ends in a later term.", HOLDS(isGuarded(s.now, s.index, s.term))},
        {"Entry # of term # follows it on a majority, and no log without that entry ends in a later term.",
         HOLDS(isGuarded(s.now, v[0], v[1]) && v[0] > s.index && isPart(s.now.holders(v[0], v[1]), s.holders()))},
        {"So this majority votes only for servers that have it, and every future leader has it (§5.4).", HOLDS(isPart(s.now.electable(), s.holders()))},
        {"The others are a majority. They can elect @, which overwrites the entry (§5.3).",
         HOLDS(s.now.isMajority(s.now.supporters(v[0]) & ~s.holders()) && canOverwrite(s, v[0]))},
        {"A majority is not enough here. @ lacks the entry, but its log ends in term #. It can still be elected and overwrite the entry (§5.4.2, Figure 8).",
         HOLDS(s.now.isMajority(s.holders()) && s.now[v[0]].last() == v[1] && v[1] > s.term && canOverwrite(s, v[0]))},
        {"@ has the entry and can be elected. When it commits an entry of its own term, all entries before that one are committed too (§5.4.2).",
         HOLDS(isIn(v[0], s.now.electable() & s.aboutEntry(static_cast<int>(s.question.highlighted->index.value), markedTerm(s))))},
        {"Every future leader has entry # of term #, which is on &. A log with the entry in question has term # at that index, so its server cannot be elected (§5.4.1).",
         HOLDS(s.aboutEntry(v[0], v[1]) == v[2] && isPart(s.now.electable(), v[2]) && s.now[s.question.highlighted->server.value].at(v[0]) == v[3] && v[3] != v[1])},
        {"All crashed servers restart.", HOLDS(s.now.up() != s.now.all() && s.next.up() == s.now.all())},
        {"@, which has the entry, starts an election.", HOLDS(isIn(v[0], s.holders()) && s.next[v[0]].term > s.now[v[0]].term)},
        {"@, which lacks the entry, starts an election.", HOLDS(!isIn(v[0], s.holders()) && s.next[v[0]].term > s.now[v[0]].term)},
        {"Entry # is still in every log.", HOLDS(v[0] == s.index && s.holders() == s.now.all())},
        {"Entry # of term # is committed.", HOLDS(s.now.where([&](auto &one) { return one.commit >= v[0] && one.at(v[0]) == v[1]; }) != 0)},
        {"No other server without entry # would get more votes.", HOLDS(v[0] == s.index && hasMostVotes(s, ~s.holders()))},
        {"No other server with this entry would get more votes.", HOLDS(hasMostVotes(s, s.holders()))},
    };
}

/// True if these are all servers that run on one side of the partition at the end of the run.
bool isRunningSide(Scene &s, int group)
{
    s.group = group;
    return group == (s.end.up() & s.set("cutOff")) || group == (s.end.up() & ~s.set("cutOff"));
}

bool isAnswered(const Scene &s)
{
    return !s.run.pages.back().view.clients.at(0).status.open;
}

Sentences ofTolerance()
{
    return {
        {"Can this cluster still commit new commands?"},
        {"The faults last for ever."},
        {"Servers may elect a new leader, and clients reach every running server. Can the cluster commit new commands? If so, could it still do that if any one more server crashed right now?"},
        {"The cluster is in joint consensus, and no server leads.", HOLDS(s.question.view.members.isJoint() && s.now.leaders() == 0)},
        {"Old voters: &", HOLDS(static_cast<int>(s.question.view.members.voters.bits()) == v[0])},
        {"New voters: &", HOLDS(static_cast<int>(s.question.view.members.next.bits()) == v[0])},
        {"Crashed: &", HOLDS(s.now.up() == (s.now.all() & ~v[0]))},
        {"The network is split into {&} and {&}.", HOLDS(v[1] == s.set("cutOff") && v[0] == (s.now.all() & ~v[1]))},
        {"It cannot commit.", HOLDS(s.answerIs("stuck"))},
        {"It can commit.", HOLDS(!s.answerIs("stuck"))},
        {"One more crash does not stop it.", HOLDS(s.answerIs("robust"))},
        {"One more crash can stop it.", HOLDS(s.answerIs("fragile"))},
        {"Any other single crash leaves enough servers too.", HOLDS(s.answerIs("robust"))},
        {"A majority counts all voters, also those that are down or cut off."},
        {"Suppose that @ crashes too.", HOLDS(s.asked[v[0]].up && !s.end[v[0]].up)},
        {"Running: &.", HOLDS(isRunningSide(s, v[0]) && v[0] == s.end.up())},
        {"Running on the better side of the split: &.",
         HOLDS(isRunningSide(s, v[0]) && (s.question.view.members.isJoint() || sizeOf(v[0]) * 2 >= sizeOf(s.end.up())))},
        {"That is # of # servers. Elections and commits need a majority, which is # (§5.2, §5.3).",
         HOLDS(v == QList{sizeOf(s.group), s.now.size(), s.now.size() / 2 + 1})},
        {"That is # of # old voters, and # of # new ones. Joint consensus needs more than half of each (§6).",
         HOLDS(v == QList{sizeOf(s.group & s.set("voters")), sizeOf(s.set("voters")), sizeOf(s.group & s.set("newVoters")), sizeOf(s.set("newVoters"))})},
        {"The command is committed.", HOLDS(isAnswered(s))},
        {"The command is not committed.", HOLDS(!isAnswered(s))},
    };
}

/// True if this is the last command of term 1, or of the last term, in a server's log.
bool writesX(const Scene &s, int server, int value, bool inTermOne)
{
    const Log &log = s.run.pages.back().view.servers.at(static_cast<std::size_t>(server)).log;
    const qsizetype index = inTermOne ? s.end[server].log.count(1) : s.end[server].length();
    return log.at(Index{static_cast<std::uint32_t>(index)}).value() == "put x " + std::to_string(value);
}

bool hasRead(const Scene &s, int value)
{
    const ClusterView view = s.run.timeline.at(s.run.timeline.end() - 1);
    return view.history.answers.size() == 2 && view.history.answers[1].value == std::to_string(value);
}

bool hasCommittedInItsTerm(const Server &leader)
{
    return leader.at(leader.commit) == leader.term;
}

bool isConfirmed(const Scene &s)
{
    return s.asked.isMajority(s.set("repliedAfter") | 1 << s.server("leader"));
}

Sentences ofStaleRead()
{
    return {
        {"C2 asks @ for x. May @ answer now?", HOLDS(s.asked[v[0]].leads)},
        {"@ was elected in term 2, and adds no no-op.", HOLDS(s.asked[v[0]].leads && s.asked[v[0]].term == 2)},
        {"It answers reads without a log entry and without a lease. It knows only its own state and these messages. May it answer the read now?"},
        {"After the read arrived, it sent heartbeats. None is answered yet.", HOLDS(s.set("repliedAfter") == 0)},
        {"After the read arrived, it sent heartbeats. It has replies to them from &.", HOLDS(s.set("repliedAfter") == v[0])},
        {"After the read, it also got replies from &, to heartbeats that it had sent before the read.", HOLDS(s.set("repliedBefore") == v[0])},
        {"Just before the read, it got replies from &.", HOLDS(s.set("repliedBefore") == v[0])},
        {"Check two things: the replies since the read, and the term of the entry at the leader's commitIndex."},
        {"The value could be stale.", HOLDS(!s.answerIs("yes"))},
        {"You have missed a reason.", HOLDS(!isPart(static_cast<int>(*s.question.right.parts[0].begin()), chosenIndex(s)))},
        {"A reason that you chose does not apply.", HOLDS(!isPart(chosenIndex(s), static_cast<int>(*s.question.right.parts[0].begin())))},
        {"Including itself, # of # servers confirmed after the read that @ leads.", HOLDS(v == QList{sizeOf(s.set("repliedAfter")) + 1, s.now.size(), s.server("leader")})},
        {"That is a majority, so no later leader was elected before the read (§8).", HOLDS(isConfirmed(s))},
        {"Replies to earlier heartbeats do not count.", HOLDS(s.set("repliedBefore") != 0)},
        {"The others may have elected a new leader, which has changed x (§8).", HOLDS(s.now.isMajority(s.now.all() & ~s.set("repliedAfter") & ~(1 << s.server("leader"))))},
        {"@ has committed no entry of its own term. So it cannot know that entry # is committed, and its state machine still has the older x (§8).",
         HOLDS(!hasCommittedInItsTerm(s.now[v[0]]) && s.now[v[0]].applied < v[1] && s.now[v[0]].log.count(1) == v[1])},
        {"@ has committed an entry of its own term. So entry # and all before it are committed and applied (§8).",
         HOLDS(hasCommittedInItsTerm(s.now[v[0]]) && s.now[v[0]].applied > v[1])},
        {"In term 1, C1 has set x to #, and has its reply. Now @ leads term 2.", HOLDS(writesX(s, v[1], v[0], true) && s.now[v[1]].leads && s.now[v[1]].term == 2)},
        {"With a majority of replies and a committed entry of its term, @ has answered: x is #.", HOLDS(hasCommittedInItsTerm(s.now[v[0]]) && hasRead(s, v[1]))},
        {"@ cannot reach &. They have elected @ and set x to #. In this run, a leader answers a read at once.",
         HOLDS(s.now[v[0]].leads && s.now[v[2]].leads && s.now.voters(v[2], 3) == v[1] && writesX(s, v[2], v[3], false))},
        {"In this run, it answers all the same."},
        {"@ has answered at once that x is #. But x was set to # before the read began. The read is stale (§8).",
         HOLDS(hasRead(s, v[1]) && v[1] != v[2] && s.run.violations > 0)},
    };
}

/// Remembers the entry with this index in the log of the first leader of the run.
int aboutCommitted(Scene &s, int index)
{
    const Server &leader = s.first[std::countr_zero(static_cast<unsigned>(s.first.leaders()))];
    s.aboutEntry(index, leader.at(index));
    return leader.commit;
}

Sentences ofForgets()
{
    return {
        {"@ loses its * in a crash. Is that safe?", HOLDS(v[0] == s.server("server"))},
        {"@ crashes, and restarts without its vote.", HOLDS(s.now[v[0]].vote >= 0)},
        {"@ crashes, and restarts without a vote, in the term of its last entry.", HOLDS(s.now[v[0]].term > s.now[v[0]].last())},
        {"@ crashes, and restarts with an empty log.", HOLDS(s.now[v[0]].log.isEmpty() || v[0] == s.server("server"))},
        {"@ crashes, and restarts with commitIndex 0.", HOLDS(s.now[v[0]].commit > 0)},
        {"@ crashes, and restarts with lastApplied 0 and an empty state machine.", HOLDS(s.now[v[0]].applied > 0)},
        {"@ crashes, and restarts as a follower, without matchIndex and nextIndex.", HOLDS(s.now[v[0]].leads)},
        {"No message is in flight. Otherwise, all servers follow Raft's rules. Does the cluster stay safe, whatever happens next?"},
        {"Votes for @ in term #: &.", HOLDS(s.term = v[1], s.group = v[2], s.now.voters(v[0], v[1]) == v[2])},
        {"The others have not voted in that term.", HOLDS(s.group != s.now.all() && s.now.where([&](auto &one) { return one.term >= s.term && one.vote >= 0; }) == s.group)},
        {"Safety can be violated.", HOLDS(s.answerIs("unsafe"))},
        {"This loss is harmless.", HOLDS(s.answerIs("always"))},
        {"Nothing can go wrong in this state.", HOLDS(s.answerIs("here"))},
        {"It has to be on the disk.", HOLDS(!s.answerIs("always"))},
        {"* is persistent state (Figure 2). Other servers rely on it when they count a majority.", HOLDS(!s.answerIs("always"))},
        {"* is volatile state: every crash loses it (Figure 2).", HOLDS(s.answerIs("always"))},
        {"Has another server counted on this variable? If so, count that majority again without it."},
        {"This is another state than that of the question.", HOLDS(s.answerIs("here") && s.wrongParts() != 0)},
        {"Then @ starts an election.", HOLDS(s.next[s.who = v[0]].term > s.now[v[0]].term)},
        {"@ has voted for @ in term #. After the restart it can vote again in that term, for @.",
         HOLDS(s.who = v[1], s.term = v[2], isIn(v[0], s.first.voters(v[1], v[2]) & s.end.voters(v[3], v[2])))},
        {"That gives @ a majority, and the term has two leaders (§5.2).", HOLDS(s.end.leaders() == (1 << v[0] | 1 << s.who) && s.end[v[0]].term == s.end[s.who].term)},
        {"But & keep their votes and are a majority, so there is no second leader (§5.2).",
         HOLDS(s.end.voters(s.who, s.term) == v[0] && s.end.isMajority(v[0]) && sizeOf(s.end.leaders()) == 1)},
        {"Entry # is committed. Without the copy of @, it is on # of # servers.",
         HOLDS(aboutCommitted(s, v[0]) >= v[0] && sizeOf(s.group = s.holders() & ~(1 << v[1])) == v[2] && v[3] == s.now.size())},
        {"Now @ can be elected without it, and overwrite it (§5.4).", HOLDS(!isIn(s.who = v[0], s.group) && s.end[v[0]].leads && s.end.holders(s.index, s.term) == 0)},
        {"That is still a majority, which votes for no server without it (§5.4).", HOLDS(s.now.isMajority(s.group) && isPart(s.first.electable(), s.group))},
        {"Meanwhile @ restarts, which resets its commitIndex.", HOLDS(s.now[v[0]].commit > 0 && s.next[v[0]].up)},
        {"Entry # of term # is deleted from every log, although it was committed.", HOLDS(v == QList{s.index, s.term} && s.holders() == 0)},
        {"Each new leader starts it at 0, and learns it from the followers' replies."},
        {"The log is still there. The leader's next message tells the server what is committed, and it applies those entries again.",
         HOLDS(s.end[s.server("server")].applied >= s.asked[s.server("server")].applied)},
    };
}

/// Returns the highest index that the leader knows to be on a majority, with the reply.
int confirmedIndex(const Scene &s)
{
    const Status &status = s.question.view.server(s.message().to)->status;
    auto match = status.matchIndex;
    match[s.message().from.value] = std::get<AppendEntriesReply>(s.message().body).matchIndex;
    match[s.message().to.value] = status.lastLogIndex;
    std::ranges::sort(match, std::greater());
    return static_cast<int>(match[2].value);
}

bool isFirstPick(const Scene &s, int value)
{
    const Picks &right = s.question.right.parts[0];
    return static_cast<int>(right.empty() ? 0 : *right.begin()) == value;
}

Sentences ofRole()
{
    return {
        {"Time is paused until you have decided."},
        {"@ asks for your vote.", HOLDS(s.message().from.value == v[0] && std::holds_alternative<RequestVote>(s.message().body))},
        {"@ sends you an AppendEntries.", HOLDS(s.message().from.value == v[0] && std::holds_alternative<AppendEntries>(s.message().body))},
        {"You accept the AppendEntries of @.", HOLDS(s.messageTerm() >= s.receiver().term && s.receiver().at(s.prev()) == s.prevTerm())},
        {"What do you delete?"},
        {"What is committed now?"},
        {"You lead, and @ confirms entries.", HOLDS(s.receiver().leads && std::get<AppendEntriesReply>(s.message().body).success)},
        {"You: currentTerm #", HOLDS(s.receiver().term == v[0])},
        {"RequestVote of @: term #, lastLogIndex #, lastLogTerm #", HOLDS(v[1] == s.messageTerm() && s.candidateEnd() == std::pair(v[2], v[3]))},
        {"AppendEntries of @: term #, prevLogIndex #, prevLogTerm #, leaderCommit #.", HOLDS(v.mid(1) == QList{s.messageTerm(), s.prev(), s.prevTerm(), s.leaderCommit()})},
        {"no entries.", HOLDS(s.lastNew() == s.prev())},
        {"Your matchIndex with this reply: @: #, @: #, @: #, @: #", HOLDS(std::ranges::count_if(QList{v[1], v[3], v[5], v[7]}, [&](int at) { return at >= confirmedIndex(s); }) >= 2)},
        {"S2 grants its vote.", HOLDS(isFirstPick(s, 1))},
        {"S2 refuses.", HOLDS(isFirstPick(s, 0))},
        {"S2 replies with success.", HOLDS(isFirstPick(s, 1))},
        {"S2 rejects it.", HOLDS(isFirstPick(s, 0))},
        {"S2 deletes from entry # on.", HOLDS(s.conflict() == v[0])},
        {"S2 deletes nothing.", HOLDS(s.conflict() == 0)},
        {"commitIndex stays #.", HOLDS(s.receiver().commit == v[0])},
        {"commitIndex becomes #.", HOLDS(s.receiver().commit < v[0] && *s.question.right.parts[0].rbegin() == static_cast<unsigned>(v[0]))},
        {"The message is of term #, and your term is #. A server rejects every request of an earlier term (§5.1).",
         HOLDS(v == QList{s.messageTerm(), s.receiver().term} && v[0] < v[1])},
        {"You have voted for @ in term #. With two votes of yours, this term could get two leaders (§5.2).", HOLDS(s.receiver().vote == v[0] && v[1] == s.messageTerm() && !isFreeToVote(s))},
        {"You have not voted for another server in term #.", HOLDS(v[0] == s.messageTerm() && isFreeToVote(s))},
        {"The log of @ is empty, so yours is more up to date (§5.4.1).", HOLDS(s.candidateEnd().first == 0 && s.receiver().length() > 0)},
        {"The log of @ ends in term #, and yours in term #. The later term is more up to date, whatever the lengths (§5.4.1).",
         HOLDS(v[1] > 0 && v[1] != v[2] && s.candidateEnd().second == v[1] && s.receiver().last() == v[2])},
        {"Both logs end in term #, so the lengths decide (§5.4.1). The log of @ ends at index #, and yours at #.",
         HOLDS(s.candidateEnd() == std::pair(v[2], v[0]) && s.receiver().last() == v[0] && s.receiver().length() == v[3])},
        {"Your log ends at index #, before prevLogIndex #. The leader has to go back and send the missing entries (§5.3).",
         HOLDS(v == QList{s.receiver().length(), s.prev()} && v[0] < v[1])},
        {"Your entry # has term #, but prevLogTerm is #. Success would tell the leader that your log equals its own up to there (§5.3).",
         HOLDS(v == QList{s.prev(), s.receiver().at(s.prev()), s.prevTerm()} && v[1] != v[2])},
        {"Term # is not earlier than yours.", HOLDS(v[0] == s.messageTerm() && v[0] >= s.receiver().term)},
        {"Every log matches at prevLogIndex 0 (§5.3).", HOLDS(s.prev() == 0)},
        {"Your entry # has term #, which equals prevLogTerm (§5.3).", HOLDS(v == QList{s.prev(), s.prevTerm()} && s.receiver().at(v[0]) == v[1])},
        {"No new entry has another term than yours at its index. Only a conflict deletes entries: this message may be older than one that you have confirmed (Figure 2, §5.3).",
         HOLDS(s.conflict() == 0)},
        {"Your entry # has term #, and the new one term #. You delete the first entry that conflicts, and all that follow it (§5.3).",
         HOLDS(v == QList{s.conflict(), s.receiver().at(v[0]), s.carried(v[0])})},
        {"This message proves that your log equals the leader's up to index #, and leaderCommit is #. You take the smaller one, and commitIndex never goes back (Figure 2, §5.3).",
         HOLDS(v == QList{s.lastNew(), s.leaderCommit()} && isFirstPick(s, std::max(s.receiver().commit, std::min(v[0], v[1]))))},
        {"As far as you know, no further entry is on three of the five servers. Only matchIndex and your own log count (§5.3).", HOLDS(confirmedIndex(s) <= s.receiver().commit)},
        {"Entry # is on a majority, but it is of term #, not of yours.", HOLDS(s.aboutEntry(v[0], v[1]), confirmedIndex(s) == v[0] && s.receiver().at(v[0]) == v[1] && v[1] < s.receiver().term)},
        {"Its copies alone do not commit it.", HOLDS(s.question.right.parts[0].empty())},
        {"It is committed together with an entry of your own term (§5.4.2)."},
        {"Entry # is of your term, and on a majority if you count yourself. That commits it, and all entries before it (§5.3, §5.4.2).",
         HOLDS(confirmedIndex(s) == v[0] && s.receiver().at(v[0]) == s.receiver().term)},
    };
}
// clang-format on

/// Checks texts, and remembers the cases of each sentence that is false or has no check.
class Proofreader {
public:
    explicit Proofreader(const Sentences &sentences) : m_sentences(sentences + ofAllKinds()) {}

    void read(QString text, Scene &scene, const QString &where)
    {
        for (text = text.simplified(); !text.isEmpty(); text = text.trimmed()) {
            const auto isTaken = [&](const Sentence &sentence) {
                const std::optional<bool> holds = sentence.take(text, scene);
                if (holds && !*holds)
                    m_faults[QStringLiteral("false: ") + sentence.text()] << where;
                return holds.has_value();
            };
            ++m_count;
            if (std::ranges::none_of(m_sentences, isTaken)) {
                m_faults[QStringLiteral("unknown: ") + text.left(70)] << where;
                return;
            }
        }
    }

    /// Reads the question, the response to an answer, and the pages of its run.
    void read(const Question &question, const Answer &answer, const Feedback &feedback,
              const Reading &run, const QString &where)
    {
        const State asked(question.view);
        const auto onPage = [&](std::size_t page) {
            return run.pages.empty() ? asked
                                     : State(run.pages[std::min(page, run.pages.size() - 1)].view);
        };
        Scene scene{question, answer, run,       questionJson(question),  asked,
                    asked,    asked,  onPage(0), onPage(run.pages.size())};
        for (const QString &text :
             {question.headline, question.detail, question.text, question.facts.join(u' '),
              feedback.verdict, feedback.reason, feedback.retryHint})
            read(text, scene, where);
        for (std::size_t page = 0; page < run.pages.size(); ++page) {
            scene.now = onPage(page);
            scene.next = onPage(page + 1);
            read(run.pages[page].text, scene, where);
        }
    }

    [[nodiscard]] QString faults() const
    {
        qInfo("%d sentences", m_count);
        QString all;
        for (auto fault = m_faults.begin(); fault != m_faults.end(); ++fault)
            all += QStringLiteral("\n%1 cases, such as %2, %3")
                       .arg(QSet(fault->begin(), fault->end()).size())
                       .arg(fault->front(), fault.key());
        return all;
    }

private:
    Sentences m_sentences;
    QMap<QString, QStringList> m_faults;
    int m_count = 0;
};

/// Returns the right answer and all that are one click away from it.
std::vector<Answer> answersTo(const Question &question)
{
    std::vector<Answer> answers{question.right};
    for (std::size_t part = 0; part < question.parts.size(); ++part)
        for (const unsigned picked : possiblePicks(question, part))
            if (Answer answer = question.right;
                pick(question, answer, part, picked) && answer != question.right)
                answers.push_back(answer);
    return answers;
}

/// Returns how many seeds of each grade are read; tests/soak.sh sets the variable.
unsigned seedCount()
{
    return static_cast<unsigned>(std::max(30, qEnvironmentVariableIntValue("FLOTILLA_QUESTIONS"))
                                 / 3);
}

} // namespace

/// Every sentence of a question, of a response and of its run is true. A new sentence fails here
/// until it has a check.
class TestTrueQuestions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void questionsAreTrue_data()
    {
        QTest::addColumn<QString>("kind");
        for (const QString &kind : questionKindIds())
            QTest::newRow(qPrintable(kind)) << kind;
    }
    void questionsAreTrue()
    {
        QFETCH(const QString, kind);
        const QMap<QByteArray, Sentences (*)()> sentences{
            {"electable", ofElectable}, {"who-wins", ofWhoWins},    {"reply", ofReply},
            {"repair", ofRepair},       {"committed", ofFates},     {"log-possible", ofLogPossible},
            {"can-be-lost", ofFates},   {"tolerance", ofTolerance}, {"stale-read", ofStaleRead},
            {"forgets", ofForgets}};
        QVERIFY(sentences.contains(kind.toUtf8()));
        Proofreader reader(sentences[kind.toUtf8()]());
        for (unsigned number = 0; number < seedCount() * 3; ++number) {
            const Question question =
                makeQuestion(kind, static_cast<Grade>(number % 3), number / 3 + 1);
            const QString where =
                QStringLiteral("%1 %2").arg(difficultyId(question.grade)).arg(question.seed);
            std::map<QString, Reading> runs;
            for (const Answer &answer : answersTo(question)) {
                const Feedback feedback = judge(question, answer);
                const Reading &run =
                    runs.try_emplace(feedback.scenario, feedback.scenario).first->second;
                QVERIFY2(run.trouble.isEmpty(), qPrintable(where + u' ' + run.trouble));
                reader.read(question, answer, feedback, run, where);
            }
        }
        const QString faults = reader.faults();
        QVERIFY2(faults.isEmpty(), qPrintable(faults));
    }

    void theDecisionsOfS2AreTrue()
    {
        Proofreader reader(ofRole() + ofReply());
        const Reading none({});
        for (unsigned seed = 1; seed <= seedCount() / 3; ++seed) {
            const auto quiz = makeRolePlayQuiz(seed);
            for (std::size_t place = 0; place < quiz->size(); ++place) {
                const Question question = quiz->selectQuestion(place);
                reader.read(question, question.right, quiz->solution(question), none,
                            QStringLiteral("%1.%2").arg(seed).arg(place + 1));
            }
        }
        const QString faults = reader.faults();
        QVERIFY2(faults.isEmpty(), qPrintable(faults));
    }

    /// A student who follows the text gets the key only if the text has these rules.
    void aQuestionStatesTheRulesOfItsKey()
    {
        const auto facts = [](const char *kind, Grade grade, unsigned seed) {
            return makeQuestion(QLatin1StringView(kind), grade, seed).facts.join(u' ');
        };
        QVERIFY(facts("who-wins", Grade::Easy, 1).contains(u"restarts its timer only when"));
        QVERIFY(facts("reply", Grade::Hard, 7).contains(u"commitIndex never falls"));
    }

    void theAnswerToAnElectionSaysWhyEachQuickerServerLoses()
    {
        for (unsigned seed = 1; seed <= seedCount(); ++seed) {
            const Question question = makeQuestion(QStringLiteral("who-wins"), Grade::Easy, seed);
            const auto &servers = question.view.servers;
            for (const ServerView &server : servers)
                if (server.timer.due < servers[*question.right.parts[0].begin()].timer.due)
                    QVERIFY(solution(question).reason.contains(
                        QStringLiteral("ms, %1 ").arg(QString::fromStdString(server.name))));
        }
    }
};

#undef HOLDS

QTEST_GUILESS_MAIN(TestTrueQuestions)
#include "tst_true_questions.moc"
