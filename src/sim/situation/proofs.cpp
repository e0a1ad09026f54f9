#include "sim/situation/proofs.h"

#include "model/text/phrases.h"
#include "sim/exhaustive/move.h"
#include "sim/exhaustive/problem.h"
#include "sim/situation/answers.h"
#include "sim/situation/history_play.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

RaftOptions liveOptions()
{
    RaftOptions options;
    options.noop = false;
    return options;
}

RunSetup emptySetup(const Situation &situation, const RaftOptions &options)
{
    RunSetup setup;
    setup.options = options;
    setup.voters = situation.all();
    for (const Row &row : situation.rows)
        setup.servers.push_back({row.name, options, {}, {}});
    return setup;
}

/// Returns a set-up whose servers start with the terms, votes and logs that the history in
/// `verdicts` ends with. All servers are up, so the caller has to crash those that the situation
/// marks as crashed.
RunSetup presetSetup(const Verdicts &verdicts, const RaftOptions &options)
{
    RunSetup setup = emptySetup(verdicts.situation, options);
    for (const ServerView &server : demonstrateHistory(verdicts).finalServers) {
        const Row &row = verdicts.situation[server.id];
        ServerSetup &preset = setup.servers[server.id.value];
        preset.state = {server.status.currentTerm, server.status.votedFor, server.log};
        preset.preset.leader = row.leads && !row.isCrashed;
        preset.preset.commitIndex = {row.commitIndex.value_or(0)};
    }
    return setup;
}

void addLessonHeader(Director &director, const std::string &title)
{
    director.addLine("title " + quoted(title));
    director.addLine("speed 1/30");
}

/// Ends the lesson: adds a check of each server's log and term, restores the normal timers so that
/// the user can continue the run, and adds the last page.
Demonstration finishDemonstration(Director &director, const RunSetup &setup,
                                  const std::string &lastPage)
{
    for (const ServerView &server : director.servers()) {
        std::string terms;
        for (Index at{1}; server.log.has(at); at = at.next())
            terms += (terms.empty() ? "" : ",") + numeral(server.log.termAt(at));
        director.addLine("expect " + server.name + " log=" + terms
                         + " currentTerm=" + numeral(server.status.currentTerm));
    }
    const RaftOptions live = liveOptions();
    act::Set set;
    set.change.electionTimeout = {live.electionTimeoutMin, live.electionTimeoutMax};
    set.change.heartbeat = live.heartbeat;
    set.change.replicate = live.replicate;
    set.change.maxEntries = live.maxEntries;
    director.perform(set);
    director.startPage(lastPage); // A page at the end of a lesson pauses the run.
    return {setup, director.lessonLines(), director.servers()};
}

/// Plays elections and replication that start from a situation, and records them as a lesson.
class FuturePlayer {
public:
    /// Starts a lesson from the situation. Each page highlights `highlightedEntry`, if it is given.
    FuturePlayer(const Verdicts &verdicts, const std::string &title,
                 std::optional<EntryKey> highlightedEntry = {})
        : m_situation(verdicts.situation), m_highlightedEntry(highlightedEntry),
          m_setup(presetSetup(verdicts, search::optionsDrivenOnlyByMoves(liveOptions()))),
          m_director(m_setup)
    {
        (m_situation.all() - m_situation.up()).forEach([&](NodeId id) {
            m_director.perform(act::Crash{id});
        });
        addLessonHeader(m_director, title);
    }

    void restartAll()
    {
        const NodeSet crashed = m_situation.all() - m_situation.up();
        if (crashed.empty())
            return;
        startPage(phrase("Situation", "All crashed servers restart."));
        m_director.perform(act::Restart{idsOf(crashed)});
    }

    void elect(NodeId candidate, NodeSet asked)
    {
        std::uint32_t term = 1;
        m_situation.all().forEach(
            [&](NodeId id) { term = std::max(term, m_director.termOf(id) + 1); });
        startPage(phrase("Situation", "%1 starts an election for term %2.")
                      .arg(m_situation[candidate].name, numeral(term)));
        m_director.startElection(candidate, term,
                                 {.requestRecipients = asked, .deliversReplies = true});
        m_lastCandidate = candidate;
    }

    void playReplication(const PartialReplication &replication, std::uint32_t length)
    {
        if (replication.needsElection && m_lastCandidate != replication.leader)
            elect(replication.leader, m_situation.all());
        startPage(phrase("Situation", "%1 sends %2 its log up to index %3, and no more.")
                      .arg(m_situation[replication.leader].name,
                           m_situation[replication.follower].name, numeral(length)));
        PerServer<std::uint32_t> upTo;
        upTo[replication.follower] = length;
        m_director.replicate(replication.leader, upTo, Director::AckHandling::Dropped);
    }

    void electAndCommit(NodeId leader)
    {
        if (m_lastCandidate != leader)
            elect(leader, m_situation.all());
        startPage(phrase("Situation", "%1 leads. It appends an entry, and replicates its log.")
                      .arg(m_situation[leader].name));
        const Index last = m_director[leader].log.lastIndex().next();
        m_director.perform(
            act::Propose{leader, search::commandText(Term{m_director.termOf(leader)}, last)});
        PerServer<std::uint32_t> upTo;
        m_situation.all().forEach([&](NodeId id) { upTo[id] = last.value; });
        for (int round = 0; round < 2; ++round) // The second round carries the new commitIndex.
            m_director.replicate(leader, upTo, Director::AckHandling::Delivered);
        m_director.addLine("expect committed " + numeral(last));
    }

    Demonstration finish(const std::string &lastPage)
    {
        Demonstration shown = finishDemonstration(m_director, m_setup, lastPage);
        shown.lessonLines += m_highlightedEntry ? highlightLine() + '\n' : std::string();
        return shown;
    }

private:
    [[nodiscard]] std::string highlightLine() const
    {
        return "look entry." + numeral(m_highlightedEntry->index) + '.'
               + numeral(m_highlightedEntry->term);
    }
    void startPage(const std::string &text)
    {
        m_director.startPage(text);
        if (m_highlightedEntry)
            m_director.addLine(highlightLine());
    }

    const Situation &m_situation;
    std::optional<EntryKey> m_highlightedEntry;
    RunSetup m_setup;
    Director m_director;
    std::optional<NodeId> m_lastCandidate;
};

} // namespace

Demonstration demonstrateHistory(const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    const RunSetup setup = emptySetup(situation, search::optionsDrivenOnlyByMoves(liveOptions()));
    Director director(setup);
    addLessonHeader(director, phrase("Situation", "How these logs came about"));
    playHistory(director, situation, *verdicts.reachability.history);
    std::vector<std::string> parts{phrase("Situation", "These are the logs of the situation.")};
    const NodeSet differing = situation.where([&](const Row &row) {
        const ServerView &server = director[*situation.names().find(row.name)];
        return server.up && row.commitIndex && row.commitIndex != server.status.commitIndex.value;
    });
    if (!differing.empty())
        parts.push_back(phrase("Situation", "The commitIndex of %1 differs. The given one needs "
                                            "a shorter AppendEntries, which Figure 2 allows, but "
                                            "Flotilla's leaders do not send.")
                            .arg(namesOf(situation, differing)));
    for (const ServerView &server : director.servers())
        if (const auto vote = situation[server.id].votedFor;
            vote && vote != server.status.votedFor.value_or(kVotedForNobody))
            parts.push_back(phrase("Situation", "The vote of %1 differs. The given one needs a "
                                                "message that outlasts a crash of its receiver.")
                                .arg(server.name));
    return finishDemonstration(director, setup, joinWithSpaces(parts));
}

Demonstration demonstrateLiveCluster(const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    Demonstration live{presetSetup(verdicts, liveOptions()), {}, {}};
    live.setup.clients.push_back(usualClient("C1"));
    while (situation.names().find(live.setup.clients.back().name))
        live.setup.clients.back().name += '1';
    (situation.all() - situation.up()).forEach([&](NodeId id) {
        live.lessonLines += actionText(act::Crash{id}, situation.names()) + '\n';
    });
    return live;
}

Demonstration demonstrateElection(const Verdicts &verdicts, NodeId candidate)
{
    const Situation &situation = verdicts.situation;
    FuturePlayer play(verdicts,
                      phrase("Situation", "An election of %1").arg(situation[candidate].name));
    play.elect(candidate, situation.up());
    return play.finish(reasonOf(situation, candidate).text);
}

Demonstration demonstrateEntryFate(const Verdicts &verdicts, const JudgedEntry &entry, bool isKept)
{
    const std::string outcome = (isKept ? phrase("Situation", "%1 is committed")
                                        : phrase("Situation", "%1 is deleted from every log"))
                                    .arg(entryWords(entry.key));
    const FutureLeader &futureLeader =
        verdicts.futureLeaders[isKept ? *entry.leaderWithEntry : *entry.leaderWithoutEntry];
    const LogTree tree(verdicts.situation);
    FuturePlayer play(verdicts, outcome, entry.key);
    play.restartAll();
    for (const PartialReplication &replication : futureLeader.replications)
        play.playReplication(replication, tree.length(replication.prefix));
    play.electAndCommit(futureLeader.leader);
    return play.finish(phrase("Situation", "%1.").arg(outcome));
}

} // namespace flotilla::situation
