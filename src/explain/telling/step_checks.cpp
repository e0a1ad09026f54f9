#include "explain/telling/step_checks.h"

#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "explain/tally.h"
#include "explain/telling/caption_writer.h"
#include "explain/term_starter.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

Phrase appendAndConfirmWords(bool isSaving)
{
    return isSaving ? phrase("News", "So it appends %1, and confirms when its save has ended.")
                    : phrase("News", "So it appends %1, and confirms.");
}

/// Returns how many voters `quorum` needs, such as "3 of 5". If it has old and new voters, there is
/// one count for each set.
std::string majoritySizeWords(const fact::Quorum &quorum)
{
    std::vector<Tally> tallies = quorum.tallies({});
    for (Tally &tally : tallies)
        tally.countedVoters = tally.needs;
    return talliesWords(tallies);
}

/// A visitor that adds the question and the conditions of one fact to a StepChecks. The names of
/// the paper's variables are not translated.
class CheckLister {
public:
    CheckLister(const StoryFact &fact, const Timeline &timeline, StepChecks &checks)
        : m_fact(fact), m_timeline(timeline), m_names(timeline.names()),
          m_actorName(m_names.of(fact.who)), m_checks(checks)
    {
        if (fact.who.isServer() && fact.who.value < timeline.options(fact.moment).size())
            m_disabledRules = timeline.options(fact.moment)[fact.who.value].broken;
    }

    void operator()(const auto &) {} // For other facts, the caption is the whole answer.

    void operator()(const fact::StartedElection &it)
    {
        if (it.isPreVote || it.cause == fact::StartedElection::Cause::Transfer
            || it.cause == fact::StartedElection::Cause::PreVote)
            return;
        setQuestion(phrase("News", "Why did %1 start an election?").arg(m_actorName));
        addCondition(true, phrase("News", "Its election timer expired."), {}, "§5.2");
        addConsequence(
            phrase("News", "So it raises its term, votes for itself, and asks for votes."),
            "currentTerm " + numeral(it.term), "§5.2");
        addNote(phrase("News", "A majority is counted of all voters, running or not: %1.")
                    .arg(majoritySizeWords(it.quorum)),
                Rule::Majority);
    }

    void operator()(const fact::Voted &it)
    {
        using Answer = fact::Voted::Answer;
        if (!it.matchesFigure2 || it.answer == Answer::HearsLeader || it.answer == Answer::Removed)
            return;
        const bool isGranted = it.answer == Answer::Granted;
        setQuestion((isGranted ? phrase("News", "Why did %1 say yes to %2?")
                               : phrase("News", "Why did %1 say no to %2?"))
                        .arg(m_actorName, m_names.of(it.candidate)));
        addTermCondition(it.term, it.currentTerm);
        if (it.answer != Answer::StaleTerm)
            addCondition(it.answer != Answer::AlreadyVoted,
                         it.answer != Answer::AlreadyVoted
                             ? phrase("News", "It has voted for no other server in that term.")
                             : phrase("News", "It has given its one vote of that term already."),
                         "votedFor " + (it.votedFor.isServer() ? m_names.of(it.votedFor) : "–"),
                         "§5.2");
        if (isGranted || it.answer == Answer::LogBehind)
            addCondition(
                isGranted,
                followedBy(isGranted
                               ? phrase("News", "The candidate's log is at least as up to date.")
                               : phrase("News", "The candidate's log is less up to date."),
                           phrase("News", "The last term counts first, then the length.")),
                phrase("News", "lastLogTerm %1 against %2, lastLogIndex %3 against %4")
                    .arg(numeral(it.candidateLogTerm), numeral(it.lastLogTerm),
                         numeral(it.candidateLogIndex), numeral(it.lastLogIndex)),
                "§5.4.1");
        if (it.isPreVote)
            return addConsequence(
                isGranted ? phrase("News", "That promises nothing: no term and no vote changes.")
                          : phrase("News", "So it refuses."));
        if (!isGranted)
            addConsequence(phrase("News", "So it refuses."), "RequestVote", "§5.2");
        else
            addConsequence(it.isSavedBeforeReply
                               ? phrase("News", "So it saves its vote, and then replies.")
                               : phrase("News", "So it grants its vote."),
                           "RequestVote", "§5.2");
        if (it.answer == Answer::AlreadyVoted && it.isSavedBeforeReply)
            addNote(phrase("News", "A vote is saved before it is sent, so it outlasts a restart."));
        addNote(
            phrase("News", "A granted vote restarts the election timer. A refused one does not."));
    }

    void operator()(const fact::Elected &it)
    {
        if (!isMajorityOf(it.quorum.members(), it.countedServers))
            return;
        setQuestion(phrase("News", "Why was %1 elected?").arg(m_actorName));
        addCondition(
            true,
            phrase("News",
                   "The votes of a majority have arrived. It does not wait for the others."),
            countValues(it.quorum, it.countedServers), "§5.2");
        addConsequence(
            phrase(
                "News",
                "It leads term %1. For each follower, it guesses nextIndex, and knows nothing yet.")
                .arg(numeral(it.term)),
            "matchIndex 0", "§5.3");
        if (it.appendsNoop)
            addConsequence(phrase("News",
                                  "It appends a no-op. Only the commit of an entry of its own "
                                  "term shows which older entries are committed."),
                           {}, "§8");
        if (!it.staleLeaders.empty() && it.assumptionsHold)
            addNote(followedBy(
                phrase("News", "Still acting as leader of an older term: %1.")
                    .arg(listWords(it.staleLeaders, m_names)),
                phrase("News", "That is no split brain. Voters in the new term refuse an older "
                               "leader, so it cannot commit what it appends from now on.")));
    }

    void operator()(const fact::Yielded &it)
    {
        if (it.cause != fact::Yielded::Cause::HigherTerm)
            return;
        setQuestion(phrase("News", "Why did %1 become a follower?").arg(m_actorName));
        addCondition(true, phrase("News", "It has seen a higher term."),
                     termValues(it.newTerm, it.term), "§5.1");
        addConsequence(phrase("News", "So it takes that term, and gives up its role."), {}, "§5.1");
        if (const auto starter = termStarterOf(m_timeline, m_fact.moment, m_fact.who, it.newTerm);
            starter && it.sender.isServer() && starter != it.sender)
            addNote(phrase("News", "%1 started this term. %2 only passed it on.")
                        .arg(m_names.of(*starter), m_names.of(it.sender)));
        if (it.isCausedByNonMember)
            addNote(phrase("News", "%1 is no member, so it gets no heartbeats. Pre-vote with "
                                   "check-quorum protects a leader from its elections.")
                        .arg(m_names.of(it.sender)));
    }

    void operator()(const fact::Appended &it)
    {
        setQuestion(
            phrase("News", "Why did %1 append %2?").arg(m_actorName, nounOf(it.entry, m_names)));
        addCondition(true, phrase("News", "It acts as leader."),
                     "currentTerm " + numeral(it.entry.term), "§5.3");
        addConsequence(phrase("News", "So the entry gets the next index, and this term."),
                       diskEntriesWords(it.entry.index, it.entry.index), "§5.3");
        addNote(phrase("News", "It needs copies on %1 voters.").arg(majoritySizeWords(it.quorum)));
    }

    void operator()(const fact::Stored &it)
    {
        setQuestion(
            phrase("News", "Why did %1 store %2?").arg(m_actorName, nounOf(it.entry, m_names)));
        addTermCondition(it.term, it.currentTerm);
        if (!m_disabledRules.contains(Rule::PrevLogTerm))
            addCondition(true, phrase("News", "Its log fits the entry before."),
                         prevLogValues(it.prevLogIndex, it.prevLogTerm), "§5.3");
        addConsequence(
            appendAndConfirmWords(it.isSaving).arg(diskEntriesWords(it.from, it.entry.index)),
            appendEntriesRule(4), "§5.3");
    }

    void operator()(const fact::CaughtUp &it)
    {
        const std::string entries = diskEntriesWords(it.from, it.to);
        setQuestion(phrase("News", "Why did %1 store %2?").arg(m_actorName, entries));
        if (!m_disabledRules.contains(Rule::PrevLogTerm))
            addCondition(true, phrase("News", "Its log fits the entry before."),
                         "index " + numeral(it.from.previous()), "§5.3");
        addConsequence(appendAndConfirmWords(it.isSaving).arg(entries), appendEntriesRule(4),
                       "§5.3");
    }

    void operator()(const fact::Committed &it)
    {
        if (!isMajorityOf(it.quorum.members(), it.countedServers) || it.countedEntryTerm != it.term)
            return;
        const std::string index = numeral(it.index);
        setQuestion(phrase("News", "Why is %1 committed?").arg(nounOf(it.entry, m_names)));
        addCondition(true,
                     phrase("News", "%1 knows that a majority has entry %2 (matchIndex).")
                         .arg(m_actorName, index),
                     countValues(it.quorum, it.countedServers), "§5.3");
        addCondition(
            true,
            followedBy(
                phrase("News", "Entry %1 is of the leader's own term.").arg(index),
                phrase("News", "Raft never commits an older term's entry by counting its copies.")),
            termValues(it.countedEntryTerm, it.term), "§5.4.2");
        const std::string older =
            it.entry.term != Term{} && it.entry.term < it.term
                ? phrase("News", "That includes %1: entry %2, of the older term %3.")
                      .arg(nounOf(it.entry, m_names), numeral(it.entry.index),
                           numeral(it.entry.term))
                : std::string();
        addConsequence(
            followedBy(phrase("News", "It commits that entry, and all before it."), older),
            "commitIndex " + index, "§5.3");
        addNote(phrase("News", "Followers learn of a commit only by a later AppendEntries."));
        if (it.assumptionsHold)
            addNote(phrase("News",
                           "Every later leader will have these entries, whichever servers crash."));
    }

    void operator()(const fact::LearnedCommit &it)
    {
        setQuestion(
            phrase("News", "Why can %1 apply %2?").arg(m_actorName, nounOf(it.entry, m_names)));
        addCondition(true, phrase("News", "The leader's commitIndex is higher than its own."),
                     "leaderCommit " + numeral(it.leaderCommit), "§5.3");
        addConsequence(
            phrase("News", "So it raises its commitIndex to %1.").arg(numeral(it.commitIndex)),
            appendEntriesRule(5), "§5.3");
    }

    void operator()(const fact::RejectedStaleLeader &it)
    {
        setQuestion(
            phrase("News", "Why did %1 say no to %2?").arg(m_actorName, m_names.of(it.leader)));
        addTermCondition(it.term, it.currentTerm);
        addConsequence(phrase("News", "So it refuses."), appendEntriesRule(1), "§5.1");
    }

    void operator()(const fact::FailedConsistencyCheck &it)
    {
        setQuestion(
            phrase("News", "Why did %1 say no to %2?").arg(m_actorName, m_names.of(it.leader)));
        addTermCondition(it.term, it.currentTerm);
        addCondition(false,
                     it.followerTermAtPrevIndex == Term{}
                         ? phrase("News", "Its log ends at index %1.").arg(numeral(it.lastIndex))
                         : phrase("News", "Its entry %1 has term %2.")
                               .arg(numeral(it.prevLogIndex), numeral(it.followerTermAtPrevIndex)),
                     prevLogValues(it.prevLogIndex, it.prevLogTerm), "§5.3");
        addConsequence(phrase("News", "So it refuses."), appendEntriesRule(2), "§5.3");
        if (it.isHeartbeat)
            addNote(phrase("News", "A heartbeat checks the log too."));
    }

    void operator()(const fact::LoweredNextIndex &it)
    {
        setQuestion(phrase("News", "Why did %1 go back?").arg(m_actorName));
        addCondition(false,
                     phrase("News", "%1 has refused a message.").arg(m_names.of(it.follower)),
                     "nextIndex " + numeral(it.from), "§5.3");
        if (const std::string hint = conflictHintWords(it, m_names.of(it.follower)); !hint.empty())
            addCondition(true,
                         followedBy(hint, phrase("News", "With that, a leader skips entries that "
                                                         "Figure 2 would try one by one.")),
                         {}, "§5.3");
        addConsequence(
            phrase("News", "So it guesses again. Only matchIndex was confirmed, and stays."),
            "nextIndex " + numeral(it.to) + ", matchIndex " + numeral(it.matchIndex), "§5.3");
    }

    void operator()(const fact::DeletedEntries &it)
    {
        if (it.newTerm == Term{} || it.newTerm == it.entry.term)
            return;
        setQuestion(phrase("News", "Why did %1 delete %2?")
                        .arg(m_actorName, diskEntriesWords(it.from, it.to)));
        addCondition(false,
                     phrase("News", "Its entry %1 has term %2.")
                         .arg(numeral(it.from), numeral(it.entry.term)),
                     phrase("News", "the leader's has term %1").arg(numeral(it.newTerm)), "§5.3");
        addConsequence(
            phrase("News", "So it deletes that entry and all after it, and takes the leader's."),
            appendEntriesRule(3), "§5.3");
    }

    void operator()(const fact::KeptEntries &it)
    {
        setQuestion(phrase("News", "Why did %1 delete nothing?").arg(m_actorName));
        addCondition(true, phrase("News", "No entry of the message conflicts with its log."),
                     phrase("News", "the message ends at %1, the log at %2")
                         .arg(numeral(it.index), numeral(it.lastIndex)),
                     "§5.3");
        addConsequence(
            phrase("News", "So it keeps the later entries, which the leader may have counted."),
            appendEntriesRule(3), "§5.3");
    }

    void operator()(const fact::Redirected &it)
    {
        if (it.isTransferringLeadership)
            return;
        setQuestion(phrase("News", "Why did %1 not take the command?").arg(m_actorName));
        addCondition(false, phrase("News", "It is not the leader."), {}, "§8");
        addConsequence(it.leader.isServer()
                           ? phrase("News", "So it names the leader that it knows: %1.")
                                 .arg(m_names.of(it.leader))
                           : phrase("News", "It knows no leader that it could name."),
                       {}, "§8");
    }

    void operator()(const fact::Health &it)
    {
        if (it.change != fact::Health::Change::Crash || !m_disabledRules.empty())
            return;
        setQuestion(phrase("News", "What does the crash of %1 change?").arg(m_actorName));
        addConsequence(
            phrase("News", "It keeps only what it has saved: term, vote, log and snapshot."), {},
            "§5.1");
        addNote(phrase("News", "Nobody tells the others. They notice only that messages stop."));
    }

private:
    using Kind = StepChecks::Line::Kind;

    void setQuestion(std::string question) { m_checks.title = std::move(question); }
    void addCondition(bool holds, std::string text, std::string values, const char *section)
    {
        m_checks.lines.push_back({holds ? Kind::Satisfied : Kind::NotSatisfied, std::move(text),
                                  std::move(values), section});
    }
    void addConsequence(std::string text, std::string values = {}, const char *section = "")
    {
        m_checks.lines.push_back({Kind::Consequence, std::move(text), std::move(values), section});
    }
    /// Adds a remark, unless `rule` is given and is disabled on this server.
    void addNote(std::string text, std::optional<Rule> rule = {})
    {
        if (!rule || !m_disabledRules.contains(*rule))
            m_checks.lines.push_back({Kind::Note, std::move(text)});
    }
    void addTermCondition(Term term, Term current)
    {
        addCondition(term >= current,
                     term >= current ? phrase("News", "The message's term is not older.")
                                     : phrase("News", "The message's term is older."),
                     termValues(term, current), "§5.1");
    }
    [[nodiscard]] std::string countValues(const fact::Quorum &quorum, NodeSet counted) const
    {
        return m_names.of(counted & quorum.members().allVoters(), ", ") + ": "
               + countWords(quorum, counted);
    }
    static std::string termValues(Term term, Term current)
    {
        return "term " + numeral(term) + ", currentTerm " + numeral(current);
    }
    static std::string prevLogValues(Index index, Term term)
    {
        return "prevLogIndex " + numeral(index) + ", prevLogTerm " + numeral(term);
    }
    static std::string appendEntriesRule(int number)
    {
        return phrase("News", "AppendEntries, rule %1").arg(numeral(number));
    }

    const StoryFact &m_fact;
    const Timeline &m_timeline;
    const Names &m_names;
    const std::string &m_actorName;
    StepChecks &m_checks;
    RuleSet m_disabledRules;
};

/// Rates how suitable a fact is as the one that "Why?" explains for its step; higher is better. The
/// best is a vote refused for an outdated log, then a vote granted to a candidate with a shorter
/// log. Other granted votes come next, since the step's title is about them. All other facts get 0.
int exampleScore(const StoryFact &one)
{
    using Answer = fact::Voted::Answer;
    const auto *vote = one.as<fact::Voted>();
    if (vote == nullptr)
        return 0;
    if (vote->answer != Answer::Granted)
        return vote->answer == Answer::LogBehind ? 3 : 0;
    return vote->lastLogIndex > vote->candidateLogIndex ? 2 : 1;
}

/// Returns the fact of `step` that "Why?" explains. If several facts have the best exampleScore(),
/// it normally picks the first, so that the choice stays the same while more servers join the step.
/// If the step has several commits, it picks the last one.
const StoryFact &exampleFactOf(const StoryStep &step)
{
    const StoryFact &titleFact = step.titleFact();
    const StoryFact *first = nullptr;
    for (const StoryFact &one : step.facts) {
        if (one.groupKey() != titleFact.groupKey() || titleFact.as<fact::Committed>())
            continue;
        if (first == nullptr || exampleScore(one) > exampleScore(*first))
            first = &one;
    }
    // If the step has only refused votes, and no refusal is due to the candidate's log, use the
    // title fact. That is the last refusal, which the caption usually describes too.
    return first == nullptr || (titleFact.as<fact::Voted>() && exampleScore(*first) == 0)
               ? titleFact
               : *first;
}

bool hasSameOutcome(const StoryFact &one, const StoryFact &other)
{
    if (one.groupKey() != other.groupKey() || one.who == other.who)
        return false;
    if (const auto *vote = one.as<fact::Voted>()) {
        const auto &second = std::get<fact::Voted>(other.body);
        return vote->candidate == second.candidate && vote->answer == second.answer;
    }
    const auto *stored = one.as<fact::Stored>();
    return stored == nullptr
           || stored->entry.index == std::get<fact::Stored>(other.body).entry.index;
}

} // namespace

StepChecks checksOf(const StoryStep &step, const Timeline &timeline)
{
    using Kind = StepChecks::Line::Kind;
    const StoryFact &example = exampleFactOf(step);
    StepChecks checks{{}, {}, example.moment, example.who};
    const auto *breach = step.find<fact::RuleBreach>();
    // List the conditions that the server has checked only if it is a built-in server. Omit them
    // for a forged message, and if a disabled rule has affected the step.
    if (timeline.traits() == ServerTraits{}
        && example.captionDepth != StoryFact::CaptionDepth::TitleOnly && breach == nullptr) {
        std::visit(CheckLister(example, timeline, checks), example.body);
        // After stepping down, the server handles the message as a follower. Explain that too.
        const auto nextMainFact = std::ranges::find_if(step.facts, [](const StoryFact &one) {
            return one.isCaptioned() && !one.isSupporting() && !one.as<fact::Yielded>();
        });
        if (example.as<fact::Yielded>() && nextMainFact != step.facts.end())
            std::visit(CheckLister(*nextMainFact, timeline, checks), nextMainFact->body);
    }
    if (const auto *lastCommand = step.find<fact::LeadersLastCommand>();
        lastCommand && lastCommand->isCommitted && !checks.lines.empty())
        checks.lines.push_back({Kind::Note, phrase("News", "A crash cannot undo a commit.")});
    if (checks.lines.empty()) {
        const News news = newsOf(step, timeline, {.isLedgerBehind = true});
        checks.title = news.title;
        checks.lines.push_back(
            {Kind::Note, news.detail.empty()
                             ? phrase("News", "Step on to see what the servers make of it.")
                             : news.detail});
        if (breach != nullptr) {
            const RuleWords rule = wordsOf(breach->rule);
            checks.lines.push_back({Kind::NotSatisfied, rule.says, rule.name, rule.section});
        }
        return checks;
    }
    NodeSet others;
    for (const StoryFact &other : step.facts)
        if (hasSameOutcome(example, other))
            others.insert(other.who);
    if (!others.empty())
        checks.lines.push_back(
            {Kind::Note,
             phrase("News", "The same outcome: %1.").arg(listWords(others, timeline.names()))});
    return checks;
}

StepChecks checksOfOlderTermEntry(const ServerView &leader, std::uint64_t moment, bool isCommitted)
{
    using Kind = StepChecks::Line::Kind;
    const Status &status = leader.status;
    const std::string index = numeral(status.lastLogIndex);
    return {
        (isCommitted ? phrase("News", "Why does %1 not know that entry %2 is committed?")
                     : phrase("News", "Why does %1 not commit entry %2?"))
            .arg(leader.name, index),
        {{Kind::NotSatisfied,
          followedBy(
              phrase("News", "Entry %1 is of an older term.").arg(index),
              phrase("News", "Raft never commits an older term's entry by counting its copies.")),
          "term " + numeral(status.lastLogTerm) + ", currentTerm " + numeral(status.currentTerm),
          "§5.4.2"},
         {Kind::Consequence,
          phrase("News", "So it waits for an entry of its own term, whose commit includes it."),
          "commitIndex " + numeral(status.commitIndex), "§5.4.2"}},
        moment};
}

StepChecks checksOfHeartbeats(const ServerView &leader, std::uint64_t moment)
{
    using Kind = StepChecks::Line::Kind;
    return {phrase("News", "Why does %1 send heartbeats?").arg(leader.name),
            {{Kind::Satisfied, phrase("News", "It acts as leader."),
              "currentTerm " + numeral(leader.status.currentTerm), "§5.2"},
             {Kind::Consequence,
              phrase("News", "So it sends AppendEntries even when idle, to prevent elections."),
              {},
              "§5.2"},
             {Kind::Note, phrase("News", "A heartbeat checks the log too."),
              "prevLogIndex, prevLogTerm", "§5.3"},
             {Kind::Note, phrase("News", "It also tells what is committed."),
              "leaderCommit " + numeral(leader.status.commitIndex), "§5.3"}},
            moment};
}

} // namespace flotilla
