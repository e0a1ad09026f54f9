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

/// Returns the end of the history as presets. A crashed server still has to be crashed.
RunSetup presetSetup(const Verdicts &verdicts, const RaftOptions &options)
{
    RunSetup setup = emptySetup(verdicts.situation, options);
    for (const ServerView &server : showHistory(verdicts).end) {
        const Row &row = verdicts.situation[server.id];
        ServerSetup &preset = setup.servers[server.id.value];
        preset.state = {server.status.currentTerm, server.status.votedFor, server.log};
        preset.preset.leader = row.leads && !row.isCrashed;
        preset.preset.commitIndex = {row.commitIndex.value_or(0)};
    }
    return setup;
}

void begin(Director &director, const std::string &title)
{
    director.add("title " + quoted(title));
    director.add("speed 1/30");
}

/// Adds checks of all logs and the last page, and gives the cluster ordinary timers for whoever plays on.
Demonstration finished(Director &director, const RunSetup &setup, const std::string &lastPage)
{
    for (const ServerView &server : director.servers()) {
        std::string terms;
        for (Index at{1}; server.log.has(at); at = at.next())
            terms += (terms.empty() ? "" : ",") + numeral(server.log.termAt(at));
        director.add("expect " + server.name + " log=" + terms
                     + " currentTerm=" + numeral(server.status.currentTerm));
    }
    const RaftOptions live = liveOptions();
    act::Set set;
    set.change.electionTimeout = {live.electionTimeoutMin, live.electionTimeoutMax};
    set.change.heartbeat = live.heartbeat;
    set.change.replicate = live.replicate;
    set.change.maxEntries = live.maxEntries;
    director.perform(set);
    director.say(lastPage); // as the last line, it stops the time
    return {setup, director.lines(), director.servers()};
}

/// Plays what can follow a situation.
class FuturePlay {
public:
    /// marked: the entry that each page marks.
    FuturePlay(const Verdicts &verdicts, const std::string &title,
               std::optional<EntryKey> marked = {})
        : m_situation(verdicts.situation), m_marked(marked),
          m_setup(presetSetup(verdicts, search::optionsDrivenOnlyByMoves(liveOptions()))),
          m_director(m_setup)
    {
        (m_situation.all() - m_situation.up()).forEach([&](NodeId id) {
            m_director.perform(act::Crash{id});
        });
        begin(m_director, title);
    }

    void restartAll()
    {
        const NodeSet crashed = m_situation.all() - m_situation.up();
        if (crashed.empty())
            return;
        say(phrase("Situation", "All crashed servers restart."));
        m_director.perform(act::Restart{idsOf(crashed)});
    }

    void elect(NodeId candidate, NodeSet asked)
    {
        std::uint32_t term = 1;
        m_situation.all().forEach(
            [&](NodeId id) { term = std::max(term, m_director.termOf(id) + 1); });
        say(phrase("Situation", "%1 starts an election for term %2.")
                .arg(m_situation[candidate].name, numeral(term)));
        m_director.stand(candidate, term, {.asked = asked, .hearsReplies = true});
        m_elected = candidate;
    }

    void give(const Gift &gift, std::uint32_t length)
    {
        if (gift.isElected && m_elected != gift.leader)
            elect(gift.leader, m_situation.all());
        say(phrase("Situation", "%1 sends %2 its log up to index %3, and no more.")
                .arg(m_situation[gift.leader].name, m_situation[gift.follower].name,
                     numeral(length)));
        PerServer<std::uint32_t> upTo;
        upTo[gift.follower] = length;
        m_director.replicate(gift.leader, upTo, Director::Acks::Dropped);
    }

    void takeOver(NodeId leader)
    {
        if (m_elected != leader)
            elect(leader, m_situation.all());
        say(phrase("Situation", "%1 leads. It appends an entry, and replicates its log.")
                .arg(m_situation[leader].name));
        const Index last = m_director[leader].log.lastIndex().next();
        m_director.perform(
            act::Propose{leader, search::commandText(Term{m_director.termOf(leader)}, last)});
        PerServer<std::uint32_t> upTo;
        m_situation.all().forEach([&](NodeId id) { upTo[id] = last.value; });
        for (int round = 0; round < 2; ++round) // the second one tells of the commit
            m_director.replicate(leader, upTo, Director::Acks::Delivered);
        m_director.add("expect committed " + numeral(last));
    }

    Demonstration finish(const std::string &lastPage)
    {
        Demonstration shown = finished(m_director, m_setup, lastPage);
        shown.lines += m_marked ? lookLine() + '\n' : std::string();
        return shown;
    }

private:
    [[nodiscard]] std::string lookLine() const
    {
        return "look entry." + numeral(m_marked->index) + '.' + numeral(m_marked->term);
    }
    void say(const std::string &text)
    {
        m_director.say(text);
        if (m_marked)
            m_director.add(lookLine());
    }

    const Situation &m_situation;
    std::optional<EntryKey> m_marked;
    RunSetup m_setup;
    Director m_director;
    std::optional<NodeId> m_elected;
};

} // namespace

Demonstration showHistory(const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    const RunSetup setup = emptySetup(situation, search::optionsDrivenOnlyByMoves(liveOptions()));
    Director director(setup);
    begin(director, phrase("Situation", "How these logs came about"));
    playHistory(director, situation, *verdicts.origin.history);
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
    return finished(director, setup, sentences(parts));
}

Demonstration showLive(const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    Demonstration live{presetSetup(verdicts, liveOptions()), {}, {}};
    live.setup.clients.push_back(usualClient("C1"));
    while (situation.names().find(live.setup.clients.back().name))
        live.setup.clients.back().name += '1';
    (situation.all() - situation.up()).forEach([&](NodeId id) {
        live.lines += actionText(act::Crash{id}, situation.names()) + '\n';
    });
    return live;
}

Demonstration showElection(const Verdicts &verdicts, NodeId candidate)
{
    const Situation &situation = verdicts.situation;
    FuturePlay play(verdicts,
                    phrase("Situation", "An election of %1").arg(situation[candidate].name));
    play.elect(candidate, situation.up());
    return play.finish(reasonOf(situation, candidate).text);
}

Demonstration showFate(const Verdicts &verdicts, const JudgedEntry &entry, bool isKept)
{
    const std::string outcome = (isKept ? phrase("Situation", "%1 is committed")
                                        : phrase("Situation", "%1 is deleted from every log"))
                                    .arg(entryWords(entry.key));
    const Succession &succession = verdicts.successions[isKept ? *entry.keptBy : *entry.lostBy];
    const LogTree tree(verdicts.situation);
    FuturePlay play(verdicts, outcome, entry.key);
    play.restartAll();
    for (const Gift &gift : succession.gifts)
        play.give(gift, tree.length(gift.prefix));
    play.takeOver(succession.leader);
    return play.finish(phrase("Situation", "%1.").arg(outcome));
}

} // namespace flotilla::situation
