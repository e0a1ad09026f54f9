#include "explain/story.h"

#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "explain/story_deeds.h"
#include "explain/story_focus.h"
#include "explain/telling/news.h"
#include "explain/violation_words.h"
#include "model/check/broken_rules.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

WhyStep stepAt(const Timeline &timeline, std::uint64_t number, NodeId who, std::string text)
{
    const Moment moment = timeline.moment(number);
    return {number, moment.seq, moment.at, who, {}, std::move(text), {}};
}

WhyStep stepOfDeed(const Timeline &timeline, const StoryStep &deed)
{
    return stepAt(timeline, deed.first().moment, deed.first().who, wordsOfDeed(deed, timeline));
}

class StoryWriter {
public:
    StoryWriter(const Timeline &timeline, const Violation &violation, std::uint64_t last)
        : m_timeline(timeline), m_violation(violation), m_last(last),
          m_focus(focusOf(violation, timeline.names(), timeline.at(last))),
          m_deeds(deedsUpTo(timeline, last))
    {
        if (violation.kind == ViolationKind::TwoLeaders)
            m_culprits = doubleVotersOf(timeline, last, m_focus.term);
        else if (m_focus.server.isServer())
            m_culprits = only(m_focus.server);
    }

    [[nodiscard]] ViolationStory write() const
    {
        Deeds told = deedsThatMatter();
        addLastBreaches(told);
        const StoryStep *fault = lastWith<fact::Breach>(told);
        fault = fault ? fault : lastWith<fact::Forgot>(told);
        std::vector<WhyStep> steps;
        for (const StoryStep *deed : told)
            steps.push_back(stepOfDeed(m_timeline, *deed));
        tellCalls(steps);
        std::ranges::stable_sort(steps, {}, &WhyStep::moment);
        const News caption = fault ? newsOf(*fault, m_timeline) : News();
        const WhyStep kept = fault ? stepOfDeed(m_timeline, *fault) : WhyStep();
        ViolationStory story{followedBy(caption.title, caption.detail), disabledRules()};
        // The oldest steps make room, but not the one at fault.
        std::size_t count = story.steps.size() + steps.size() + 1;
        for (WhyStep &step : steps) {
            const bool isFault = step.moment == kept.moment && step.text == kept.text;
            if (count > ViolationStory::kMostSteps && !isFault)
                --count;
            else
                story.steps.push_back(std::move(step));
        }
        std::ranges::stable_sort(story.steps, {}, &WhyStep::moment);
        for (WhyStep &step : story.steps) {
            step.leadsTo = story.steps.size();
            step.depth = 1;
        }
        story.steps.push_back(
            stepAt(m_timeline, m_last, m_focus.server,
                   asSentence(phrase("Words", "%1: %2")
                                  .arg(violatedWords(m_violation), violationWords(m_violation)))));
        return story;
    }

private:
    using Deeds = std::vector<const StoryStep *>; ///< into m_deeds, in order

    template <typename Body>
    [[nodiscard]] static const StoryStep *lastWith(const Deeds &deeds)
    {
        const auto found = std::find_if(deeds.rbegin(), deeds.rend(), [](const StoryStep *deed) {
            return deed->find<Body>() != nullptr;
        });
        return found == deeds.rend() ? nullptr : *found;
    }

    [[nodiscard]] Deeds deedsThatMatter() const
    {
        Deeds told;
        NodeSet losers; // whose restart is still to be told
        const StoryStep *election = nullptr;
        for (const StoryStep &deed : m_deeds) {
            const NodeId who = deed.first().who;
            const auto *health = deed.find<fact::Health>();
            const bool returns = health && health->isReturn() && losers.contains(who);
            if (deed.find<fact::Elected>())
                election = &deed;
            if (!returns && !isOfElection(deed) && !isOfEntry(deed, told) && !isLastDeed(deed))
                continue;
            told.push_back(&deed);
            if (health != nullptr)
                losers = health->isReturn() ? losers - only(who) : losers | only(who);
        }
        if (election != nullptr && !m_violation.calls.empty())
            include(told, election);
        return told;
    }

    static void include(Deeds &told, const StoryStep *deed)
    {
        if (const auto place = std::ranges::lower_bound(told, deed);
            place == told.end() || *place != deed)
            told.insert(place, deed);
    }

    [[nodiscard]] bool isCulprit(NodeId who) const
    {
        return who.isServer() && m_culprits.contains(who);
    }

    [[nodiscard]] bool isOfElection(const StoryStep &deed) const
    {
        const Term term = m_focus.term;
        const bool isOfVotes = m_focus.indexes.empty();
        const bool isOfCulprit = isCulprit(deed.first().who);
        if (term == Term{})
            return false;
        if (const auto *elected = deed.find<fact::Elected>())
            return elected->term == term;
        if (const auto *stood = deed.find<fact::Stood>())
            return stood->term == term && !stood->isPreVote && isOfVotes && isOfCulprit;
        if (const auto *forgot = deed.find<fact::Forgot>())
            return forgot->term <= term && term <= forgot->lostTerm && (isOfCulprit || !isOfVotes);
        const auto *vote = deed.find<fact::Voted>();
        if (!vote || vote->term != term || vote->isPreVote
            || vote->answer != fact::Voted::Answer::Granted)
            return false;
        return isOfVotes ? isOfCulprit : isCulprit(vote->candidate) && isVoteForOlderLog(deed);
    }

    [[nodiscard]] bool isOfEntry(const StoryStep &deed, const Deeds &told) const
    {
        if (std::ranges::none_of(m_focus.indexes,
                                 [&](Index at) { return concernsEntry(deed, at); }))
            return false;
        if (isCulprit(deed.first().who))
            return true;
        if (deed.find<fact::Deleted>())
            return lastWith<fact::Committed>(told) != nullptr
                   || m_violation.kind == ViolationKind::LeaderLacksEntries;
        return !deed.find<fact::Stored>() && !deed.find<fact::CaughtUp>();
    }

    /// True for what the server at fault does to its log, in the event that shows the violation.
    [[nodiscard]] bool isLastDeed(const StoryStep &deed) const
    {
        return deed.first().moment == m_last && isCulprit(deed.first().who)
               && !m_focus.indexes.empty()
               && (deed.find<fact::Recommitted>() || deed.find<fact::Learned>()
                   || deed.find<fact::Compacted>() || deed.find<fact::Installed>()
                   || deed.find<fact::Stored>() || deed.find<fact::CaughtUp>());
    }

    /// Adds the last deed that each rule forbids, unless such a deed is told already.
    void addLastBreaches(Deeds &told) const
    {
        RuleSet shown;
        if (m_focus.server.isServer() || !m_focus.indexes.empty() || !m_violation.calls.empty())
            for (const Rule ofProgress : {Rule::RandomTimeouts, Rule::HeartbeatReset, Rule::Noop})
                shown.insert(ofProgress);
        for (const StoryStep *deed : told)
            if (const auto *breach = deed->find<fact::Breach>())
                shown.insert(breach->rule);
        for (auto deed = m_deeds.rbegin(); deed != m_deeds.rend(); ++deed)
            if (const auto *breach = deed->find<fact::Breach>();
                breach && !shown.contains(breach->rule)) {
                shown.insert(breach->rule);
                include(told, &*deed);
            }
    }

    void tellCalls(std::vector<WhyStep> &steps) const
    {
        const auto add = [&](Instant at, NodeId client, std::string text) {
            steps.push_back(stepAt(m_timeline, std::min(m_timeline.lastUpTo(at), m_last), client,
                                   std::move(text)));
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
    }

    /// Returns a step for each of the first few rules that are off, at the time since which it is.
    [[nodiscard]] std::vector<WhyStep> disabledRules() const
    {
        constexpr std::size_t kMostRules = 3;
        std::vector<WhyStep> steps;
        for (std::size_t i = 0; i < kRules && steps.size() < kMostRules; ++i) {
            const auto rule = static_cast<Rule>(i);
            const auto isOff = [&](std::uint64_t number) {
                return brokenIn(m_timeline.options(number)).contains(rule);
            };
            if (!isOff(m_last))
                continue;
            std::uint64_t since = m_last;
            for (std::uint64_t low = m_timeline.first(); low < since;) {
                const std::uint64_t middle = low + (since - low) / 2;
                if (isOff(middle))
                    since = middle;
                else
                    low = middle + 1;
            }
            const RuleWords words = wordsOf(rule);
            steps.push_back(stepAt(m_timeline, since, {},
                                   phrase("Story", "The rule “%1” is off.").arg(words.name)));
            steps.back().section = words.section;
        }
        return steps;
    }

    const Timeline &m_timeline;
    const Violation &m_violation;
    std::uint64_t m_last; ///< the violation's moment
    StoryFocus m_focus;
    std::vector<StoryStep> m_deeds;
    NodeSet m_culprits; ///< of two leaders, the servers that have voted for both
};

} // namespace

std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment, Index at)
{
    const ClusterView view = timeline.at(moment);
    const auto row = view.history.ledger.row(at);
    if (!row)
        return {};
    const auto hasIt = [&](const Log &log) { return log.has(at) && log.at(at) == row->entry; };
    NodeSet holders;
    for (const ServerView &server : view.servers)
        if (server.log.isForgotten(at) || hasIt(server.log))
            holders.insert(server.id);
    if (view.isMajority(holders) && (!view.leader() || holders.contains(view.leader()->id)))
        return {};
    // Another entry may be deleted at the same index.
    const auto losesIt = [&](const StoryStep &deed) {
        if (!concernsEntry(deed, at) || deed.first().moment == timeline.first()
            || !(deed.find<fact::Forgot>() || deed.find<fact::Deleted>()))
            return false;
        const ClusterView before = timeline.at(deed.first().moment - 1);
        const ServerView *loser = before.server(deed.first().who);
        return loser != nullptr && (hasIt(loser->log) || loser->log.isForgotten(at));
    };
    std::vector<WhyStep> steps;
    bool isLost = false;
    bool hasNextLeader = false;
    for (const StoryStep &deed : deedsUpTo(timeline, moment)) {
        const bool isLoss = !steps.empty() && losesIt(deed);
        const bool isTold =
            isLoss || (deed.find<fact::Committed>() && concernsEntry(deed, at))
            || (deed.find<fact::Elected>() && isLost && !std::exchange(hasNextLeader, true));
        isLost = isLost || isLoss;
        if (isTold && steps.size() < ViolationStory::kMostSteps)
            steps.push_back(stepOfDeed(timeline, deed));
    }
    return isLost ? steps : std::vector<WhyStep>();
}

ViolationStory storyOf(const Timeline &timeline, const Violation &violation)
{
    if (timeline.isEmpty() || violation.at < timeline.moment(timeline.first()).at)
        return {};
    return StoryWriter(timeline, violation, momentOfEvent(timeline, violation.at, violation.seq))
        .write();
}

} // namespace flotilla
