#include "explain/story.h"

#include "explain/happenings.h"
#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "explain/story_focus.h"
#include "explain/tally.h"
#include "explain/violation_words.h"
#include "model/check/broken_rules.h"
#include "model/past.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace flotilla {

namespace {

class StoryWriter {
public:
    StoryWriter(const Timeline &timeline, const Violation &violation, std::uint64_t last)
        : m_past(timeline), m_violation(violation), m_last(last),
          m_focus(focusOf(violation, timeline.names(), m_past.view(last)))
    {
        m_all = happeningsUpTo(timeline, last, m_focus.indexes);
    }

    [[nodiscard]] ViolationStory write()
    {
        const NodeId culprit = findCulprit();
        std::vector<Happening> told;
        std::set<std::pair<Kind, std::uint64_t>> once;
        for (const Happening &one : m_all) {
            const bool isRepeat = one.kind == Kind::Commits && one.who != m_focus.server
                                  && !once.emplace(one.kind, one.hash).second;
            if (!isRepeat && matters(one, culprit, told))
                told.push_back(one);
        }
        ViolationStory story{summaryOf(told, culprit), {}};
        for (const Happening &one : told)
            story.steps.push_back(stepAt(one.moment.number, one.who, sentenceOf(one)));
        tellCalls(story.steps);
        const std::vector<WhyStep> rules = disabledRules();
        const std::size_t room = ViolationStory::kMostSteps - 1 - rules.size();
        if (story.steps.size() > room)
            story.steps.erase(story.steps.begin(),
                              story.steps.end() - static_cast<std::ptrdiff_t>(room));
        story.steps.insert(story.steps.begin(), rules.begin(), rules.end());
        std::ranges::stable_sort(story.steps, {}, &WhyStep::moment);
        for (WhyStep &step : story.steps) {
            step.leadsTo = story.steps.size();
            step.depth = 1;
        }
        story.steps.push_back(
            stepAt(m_last, m_focus.server,
                   asSentence(phrase("Words", "%1: %2")
                                  .arg(violatedWords(m_violation), violationWords(m_violation)))));
        return story;
    }

    /// Returns who committed this entry, who lost it, and the next leader; nothing if it was never lost.
    [[nodiscard]] std::vector<WhyStep> writeLoss(const Entry &entry) const
    {
        std::vector<WhyStep> steps;
        bool isCommitted = false;
        bool isLost = false;
        bool hasNextLeader = false;
        for (const Happening &one : m_all) {
            const bool isLoss = isCommitted && one.entry == entry
                                && (one.kind == Kind::Loses || one.kind == Kind::Deletes);
            const bool isTold =
                isLoss
                || (one.kind == Kind::Commits && one.entry == entry
                    && !std::exchange(isCommitted, true))
                || (one.kind == Kind::Leads && isLost && !std::exchange(hasNextLeader, true));
            isLost = isLost || isLoss;
            if (isTold && steps.size() < ViolationStory::kMostSteps)
                steps.push_back(stepAt(one.moment.number, one.who, sentenceOf(one)));
        }
        return isLost ? steps : std::vector<WhyStep>();
    }

private:
    using Kind = Happening::Kind;

    [[nodiscard]] const std::string &name(NodeId id) const { return m_past.names().of(id); }
    [[nodiscard]] WhyStep stepAt(std::uint64_t number, NodeId who, std::string text) const
    {
        const Moment moment = m_past.moment(number);
        return {number, moment.seq, moment.at, who, {}, std::move(text), {}};
    }
    [[nodiscard]] bool isVote(const Happening &one) const
    {
        return (one.kind == Kind::Votes || one.kind == Kind::Stands) && one.term == m_focus.term;
    }

    /// Of two leaders, that is a server that has voted twice in their term, if there is one.
    [[nodiscard]] NodeId findCulprit() const
    {
        if (m_violation.kind != ViolationKind::TwoLeaders)
            return m_focus.server;
        std::array<NodeSet, kMaxServers> votes{};
        NodeSet leaders;
        for (const Happening &one : m_all) {
            if (isVote(one))
                votes.at(one.who.value).insert(one.kind == Kind::Votes ? one.other : one.who);
            if (one.kind == Kind::Leads && one.term == m_focus.term)
                leaders.insert(one.who);
        }
        for (std::size_t i = 0; i < votes.size(); ++i)
            if ((votes.at(i) & leaders).size() > 1)
                return Names::serverId(i);
        return {};
    }

    [[nodiscard]] bool matters(const Happening &one, NodeId culprit,
                               const std::vector<Happening> &told) const
    {
        const bool isOfTerm = m_focus.term != Term{} && one.term == m_focus.term;
        const auto wasCommitted = [&](const Happening &other) {
            return other.kind == Kind::Commits && other.hash == one.hash;
        };
        switch (one.kind) {
        case Kind::Stands:
            return isOfTerm && one.who == culprit && m_focus.indexes.empty();
        case Kind::Votes:
            return isOfTerm
                   && (m_focus.indexes.empty() ? one.who == culprit
                                               : one.isOdd && one.other == culprit);
        case Kind::Leads:
            return isOfTerm || isDuringCalls(one.moment.at);
        case Kind::Forgets:
            return isOfTerm && (one.who == culprit || !m_focus.indexes.empty());
        case Kind::Restarts: {
            const auto last = std::find_if(told.rbegin(), told.rend(),
                                           [&](const Happening &h) { return h.who == one.who; });
            return last != told.rend()
                   && (last->kind == Kind::Forgets || last->kind == Kind::Loses);
        }
        case Kind::Deletes:
            return one.who == culprit || std::ranges::any_of(told, wasCommitted)
                   || (m_violation.kind == ViolationKind::LeaderLacksEntries
                       && std::ranges::any_of(m_all, wasCommitted));
        case Kind::Stores:
        case Kind::Believes:
        case Kind::Compacts:
            return one.who == culprit;
        case Kind::Loses:
        case Kind::Appends:
        case Kind::Commits:
            return true;
        }
        return false;
    }

    /// True for the last election before the last of the contradicting calls.
    [[nodiscard]] bool isDuringCalls(Instant at) const
    {
        if (m_violation.calls.empty())
            return false;
        return std::none_of(m_all.begin(), m_all.end(), [at](const Happening &later) {
            return later.kind == Kind::Leads && later.moment.at > at;
        });
    }

    [[nodiscard]] std::string lossSentenceOf(const Happening &one, const std::string &lost) const
    {
        return (one.cause == Happening::Cause::Damage
                    ? phrase("Story", "The file of %1 is damaged. Its %2 is gone.")
                : one.cause == Happening::Cause::PowerFailure
                    ? phrase("Story", "%1 loses power. Its %2 was only in the cache.")
                    : phrase("Story", "%1 crashes. Its %2 is not on its disk."))
            .arg(name(one.who), lost);
    }

    [[nodiscard]] std::string sentenceOf(const Happening &one) const
    {
        const std::string &who = name(one.who);
        const std::string term = numeral(one.term);
        const std::string entry =
            phrase("Story", "entry %1 (%2, term %3)")
                .arg(numeral(one.index), entryNoun(one.entry), numeral(one.entry.term));
        const std::string count = talliesWords(talliesOf(one.members, one.servers));
        switch (one.kind) {
        case Kind::Stands:
            return phrase("Story", "%1 starts an election in term %2 and votes for itself.")
                .arg(who, term);
        case Kind::Votes:
            return (one.isOdd ? phrase("Story", "%1 votes for %2 in term %3, although its own log "
                                                "is newer.")
                              : phrase("Story", "%1 votes for %2 in term %3."))
                .arg(who, name(one.other), term);
        case Kind::Leads:
            if (one.servers.empty()) // the run does not show them
                return phrase("News", "%1 is elected leader of term %2.").arg(who, term);
            return phrase("Story", "%1 becomes leader of term %2. Its voters are %3: %4.")
                .arg(who, term, listWords(one.servers, m_past.names()), count);
        case Kind::Forgets:
            if (one.cause != Happening::Cause::Crash)
                return lossSentenceOf(one, one.isOdd
                                               ? phrase("Story", "term %1").arg(term)
                                               : phrase("Story", "vote in term %1").arg(term));
            return (one.isOdd
                        ? phrase("Story", "%1 crashes. Its term %2 is not on its disk.")
                        : phrase("Story", "%1 crashes. Its vote in term %2 is not on its disk."))
                .arg(who, term);
        case Kind::Loses:
            return lossSentenceOf(one, entry);
        case Kind::Restarts:
            return phrase("Story", "%1 restarts in term %2 with what is on its disk.")
                .arg(who, term);
        case Kind::Appends:
            return phrase("Story", "%1, a leader, appends %2.").arg(who, entry);
        case Kind::Stores:
            return phrase("Story", "%1 stores %2.").arg(who, entry);
        case Kind::Deletes:
            return phrase("Story", "%1 deletes %2.").arg(who, entry);
        case Kind::Commits:
            return phrase("Story", "%1, leader of term %2, commits %3. It is on %4: %5.")
                .arg(who, term, entry, listWords(one.servers, m_past.names()), count);
        case Kind::Believes:
            return phrase("Story", "%1 takes %2 for committed.").arg(who, entry);
        case Kind::Compacts:
            return phrase("Story", "%1 takes a snapshot that includes %2.").arg(who, entry);
        }
        return {};
    }

    /// Returns "" for what the next clause says better.
    [[nodiscard]] std::string clauseOf(const Happening &one, const Happening *next) const
    {
        const bool restarts = (next != nullptr && next->kind == Kind::Restarts)
                              || one.cause != Happening::Cause::Crash;
        const std::string index = numeral(one.index);
        switch (one.kind) {
        case Kind::Stands:
            return phrase("Story", "votes for itself");
        case Kind::Votes:
            return phrase("Story", "votes for %1").arg(name(one.other));
        case Kind::Leads:
            return phrase("Story", "becomes leader of term %1").arg(numeral(one.term));
        case Kind::Forgets:
            return one.isOdd ? (restarts ? phrase("Story", "restarts without its term")
                                         : phrase("Story", "crashes before its term is saved"))
                             : (restarts ? phrase("Story", "restarts without its vote")
                                         : phrase("Story", "crashes before its vote is saved"));
        case Kind::Loses:
            return (restarts ? phrase("Story", "restarts without entry %1")
                             : phrase("Story", "crashes before entry %1 is saved"))
                .arg(index);
        case Kind::Restarts:
            return {};
        case Kind::Appends:
            return phrase("Story", "appends entry %1").arg(index);
        case Kind::Stores:
            return phrase("Story", "stores entry %1").arg(index);
        case Kind::Deletes:
            return phrase("Story", "deletes entry %1").arg(index);
        case Kind::Commits:
            return phrase("Story", "commits entry %1").arg(index);
        case Kind::Believes:
            return phrase("Story", "takes entry %1 for committed").arg(index);
        case Kind::Compacts:
            return phrase("Story", "takes a snapshot that includes entry %1").arg(index);
        }
        return {};
    }

    [[nodiscard]] std::string summaryOf(std::vector<Happening> told, NodeId culprit) const
    {
        constexpr std::size_t kMostClauses = 4;
        std::erase_if(told, [culprit](const Happening &one) { return one.who != culprit; });
        std::vector<std::string> clauses;
        for (std::size_t i = 0; i < told.size(); ++i)
            if (std::string clause =
                    clauseOf(told[i], i + 1 < told.size() ? &told[i + 1] : nullptr);
                !clause.empty())
                clauses.push_back(std::move(clause));
        if (clauses.size() < 2 || clauses.size() > kMostClauses)
            return {};
        std::string text = clauses.front();
        for (std::size_t i = 1; i < clauses.size(); ++i)
            text = (i + 1 < clauses.size() ? phrase("Story", "%1, %2")
                                           : phrase("Story", "%1, and then %2"))
                       .arg(text, clauses[i]);
        return phrase("Story", "%1 %2.").arg(name(culprit), text);
    }

    void tellCalls(std::vector<WhyStep> &steps) const
    {
        const Timeline &timeline = m_past.timeline();
        const auto add = [&](Instant at, NodeId client, std::string text) {
            steps.push_back(
                stepAt(std::min(timeline.lastUpTo(at), m_last), client, std::move(text)));
        };
        for (const CalledSpan &call : m_violation.calls) {
            const std::string command = commandPhrase(call.command);
            add(call.from, call.client,
                phrase("Story", "%1 sends %2.").arg(call.clientName, command));
            if (call.to && call.answer)
                add(*call.to, call.client,
                    phrase("Story", "%1 gets the reply to %2: %3.")
                        .arg(call.clientName, command, commandWords(*call.answer)));
        }
        std::ranges::stable_sort(steps, {}, &WhyStep::moment);
    }

    /// Returns a step for each of the first few rules that are off, at the time since which it is.
    [[nodiscard]] std::vector<WhyStep> disabledRules() const
    {
        constexpr std::size_t kMostRules = 3;
        const Timeline &timeline = m_past.timeline();
        std::vector<WhyStep> steps;
        for (std::size_t i = 0; i < kRules && steps.size() < kMostRules; ++i) {
            const auto rule = static_cast<Rule>(i);
            const auto isOff = [&](std::uint64_t number) {
                return brokenIn(timeline.options(number)).contains(rule);
            };
            if (!isOff(m_last))
                continue;
            std::uint64_t since = m_last;
            for (std::uint64_t low = timeline.first(); low < since;) {
                const std::uint64_t middle = low + (since - low) / 2;
                if (isOff(middle))
                    since = middle;
                else
                    low = middle + 1;
            }
            const RuleWords words = wordsOf(rule);
            steps.push_back(
                stepAt(since, {}, phrase("Story", "The rule “%1” is off.").arg(words.name)));
            steps.back().section = words.section;
        }
        return steps;
    }

    Past m_past;
    const Violation &m_violation;
    std::uint64_t m_last; ///< the violation's moment
    StoryFocus m_focus;
    std::vector<Happening> m_all;
};

} // namespace

std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment, Index at)
{
    const ClusterView view = timeline.at(moment);
    const auto row = view.history.ledger.row(at);
    if (!row)
        return {};
    NodeSet holders;
    for (const ServerView &server : view.servers)
        if (server.log.isForgotten(at) || (server.log.has(at) && server.log.at(at) == row->entry))
            holders.insert(server.id);
    if (view.isMajority(holders) && (!view.leader() || holders.contains(view.leader()->id)))
        return {};
    Violation asked; // one that is about this index
    asked.kind = ViolationKind::LedgerRowDiffers;
    asked.arguments = {numeral(at)};
    return StoryWriter(timeline, asked, moment).writeLoss(row->entry);
}

ViolationStory storyOf(const Timeline &timeline, const Violation &violation)
{
    if (timeline.isEmpty() || violation.at < timeline.moment(timeline.first()).at)
        return {};
    return StoryWriter(timeline, violation, momentOfEvent(timeline, violation.at, violation.seq))
        .write();
}

} // namespace flotilla
