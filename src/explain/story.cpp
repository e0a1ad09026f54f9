#include "explain/story.h"

#include "explain/majorities.h"
#include "explain/message_words.h"
#include "explain/rule_words.h"
#include "explain/telling/news.h"
#include "explain/ungrouped_steps.h"
#include "explain/violation_focus.h"
#include "explain/violation_words.h"
#include "model/check/broken_rules.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

WhyStep whyStepAt(const Timeline &timeline, std::uint64_t number, NodeId who, std::string text)
{
    const Moment moment = timeline.moment(number);
    return {number, moment.seq, moment.at, who, {}, std::move(text), {}};
}

WhyStep whyStepOf(const Timeline &timeline, const StoryStep &storyStep)
{
    return whyStepAt(timeline, storyStep.first().moment, storyStep.first().who,
                     ungroupedStepWords(storyStep, timeline));
}

class ViolationStoryWriter {
public:
    ViolationStoryWriter(const Timeline &timeline, const Violation &violation, std::uint64_t last)
        : m_timeline(timeline), m_violation(violation), m_violationMoment(last),
          m_focus(violationFocusOf(violation, timeline.names(), timeline.at(last))),
          m_storySteps(ungroupedStepsUpTo(timeline, last))
    {
        if (violation.kind == ViolationKind::TwoLeaders)
            m_culprits = doubleVotersOf(timeline, last, m_focus.term);
        else if (m_focus.server.isServer())
            m_culprits = only(m_focus.server);
    }

    [[nodiscard]] ViolationStory write() const
    {
        StepSelection selected = relevantSteps();
        addLastBreaches(selected);
        const StoryStep *fault = lastStepWith<fact::RuleBreach>(selected);
        fault = fault ? fault : lastStepWith<fact::LostState>(selected);
        std::vector<WhyStep> steps;
        for (const StoryStep *storyStep : selected)
            steps.push_back(whyStepOf(m_timeline, *storyStep));
        addClientCalls(steps);
        std::ranges::stable_sort(steps, {}, &WhyStep::moment);
        const News caption = fault ? newsOf(*fault, m_timeline) : News();
        const WhyStep kept = fault ? whyStepOf(m_timeline, *fault) : WhyStep();
        ViolationStory story{followedBy(caption.title, caption.detail), disabledRuleSteps()};
        // If there are too many steps, drop the oldest ones. Keep the step that is to blame, and
        // those about disabled rules.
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
        story.steps.push_back(whyStepAt(
            m_timeline, m_violationMoment, m_focus.server,
            asSentence(phrase("Words", "%1: %2")
                           .arg(violatedWords(m_violation), violationWords(m_violation)))));
        return story;
    }

private:
    /// Pointers into m_storySteps, oldest first.
    using StepSelection = std::vector<const StoryStep *>;

    template <typename Body>
    [[nodiscard]] static const StoryStep *lastStepWith(const StepSelection &selection)
    {
        const auto found =
            std::find_if(selection.rbegin(), selection.rend(), [](const StoryStep *storyStep) {
                return storyStep->find<Body>() != nullptr;
            });
        return found == selection.rend() ? nullptr : *found;
    }

    [[nodiscard]] StepSelection relevantSteps() const
    {
        StepSelection selected;
        // The servers whose failure is among the selected steps. Their next recovery is selected
        // too, and removes them from this set.
        NodeSet losers;
        const StoryStep *election = nullptr;
        for (const StoryStep &storyStep : m_storySteps) {
            const NodeId who = storyStep.first().who;
            const auto *health = storyStep.find<fact::Health>();
            const bool returns = health && health->isRunningAfterwards() && losers.contains(who);
            if (storyStep.find<fact::Elected>())
                election = &storyStep;
            if (!returns && !concernsFocusElection(storyStep)
                && !concernsFocusEntry(storyStep, selected) && !isCulpritsFinalLogChange(storyStep))
                continue;
            selected.push_back(&storyStep);
            if (health != nullptr)
                losers = health->isRunningAfterwards() ? losers - only(who) : losers | only(who);
        }
        if (election != nullptr && !m_violation.calls.empty())
            insertInOrder(selected, election);
        return selected;
    }

    static void insertInOrder(StepSelection &selected, const StoryStep *storyStep)
    {
        if (const auto place = std::ranges::lower_bound(selected, storyStep);
            place == selected.end() || *place != storyStep)
            selected.insert(place, storyStep);
    }

    [[nodiscard]] bool isCulprit(NodeId who) const
    {
        return who.isServer() && m_culprits.contains(who);
    }

    [[nodiscard]] bool concernsFocusElection(const StoryStep &storyStep) const
    {
        const Term term = m_focus.term;
        const bool isOfVotes = m_focus.indexes.empty();
        const bool isOfCulprit = isCulprit(storyStep.first().who);
        if (term == Term{})
            return false;
        if (const auto *elected = storyStep.find<fact::Elected>())
            return elected->term == term;
        if (const auto *stood = storyStep.find<fact::StartedElection>())
            return stood->term == term && !stood->isPreVote && isOfVotes && isOfCulprit;
        if (const auto *forgot = storyStep.find<fact::LostState>())
            return forgot->term <= term && term <= forgot->lostTerm && (isOfCulprit || !isOfVotes);
        const auto *vote = storyStep.find<fact::Voted>();
        if (!vote || vote->term != term || vote->isPreVote
            || vote->answer != fact::Voted::Answer::Granted)
            return false;
        return isOfVotes ? isOfCulprit : isCulprit(vote->candidate) && isVoteForOlderLog(storyStep);
    }

    [[nodiscard]] bool concernsFocusEntry(const StoryStep &storyStep,
                                          const StepSelection &selected) const
    {
        if (std::ranges::none_of(m_focus.indexes,
                                 [&](Index at) { return concernsEntry(storyStep, at); }))
            return false;
        if (isCulprit(storyStep.first().who))
            return true;
        if (storyStep.find<fact::DeletedEntries>())
            return lastStepWith<fact::Committed>(selected) != nullptr
                   || m_violation.kind == ViolationKind::LeaderLacksEntries;
        return !storyStep.find<fact::Stored>() && !storyStep.find<fact::CaughtUp>();
    }

    /// True if `storyStep` says that a server in m_culprits stores entries, takes or installs a
    /// snapshot, learns of a commit, or commits entries again. The step must happen at the very
    /// moment of the violation. Always false if the violation does not concern log entries.
    [[nodiscard]] bool isCulpritsFinalLogChange(const StoryStep &storyStep) const
    {
        return storyStep.first().moment == m_violationMoment && isCulprit(storyStep.first().who)
               && !m_focus.indexes.empty()
               && (storyStep.find<fact::Recommitted>() || storyStep.find<fact::LearnedCommit>()
                   || storyStep.find<fact::Compacted>() || storyStep.find<fact::InstalledSnapshot>()
                   || storyStep.find<fact::Stored>() || storyStep.find<fact::CaughtUp>());
    }

    /// For each Raft rule that is broken in m_storySteps, adds the step that broke it last to
    /// `selected`. A rule is skipped if a selected step already breaks it. Rules that only ensure
    /// progress are also skipped if the violation concerns a server, an entry or client calls.
    void addLastBreaches(StepSelection &selected) const
    {
        RuleSet shown;
        if (m_focus.server.isServer() || !m_focus.indexes.empty() || !m_violation.calls.empty())
            for (const Rule ofProgress : {Rule::RandomTimeouts, Rule::HeartbeatReset, Rule::Noop})
                shown.insert(ofProgress);
        for (const StoryStep *storyStep : selected)
            if (const auto *breach = storyStep->find<fact::RuleBreach>())
                shown.insert(breach->rule);
        for (auto storyStep = m_storySteps.rbegin(); storyStep != m_storySteps.rend(); ++storyStep)
            if (const auto *breach = storyStep->find<fact::RuleBreach>();
                breach && !shown.contains(breach->rule)) {
                shown.insert(breach->rule);
                insertInOrder(selected, &*storyStep);
            }
    }

    void addClientCalls(std::vector<WhyStep> &steps) const
    {
        const auto add = [&](Instant at, NodeId client, std::string text) {
            steps.push_back(whyStepAt(m_timeline,
                                      std::min(m_timeline.lastUpTo(at), m_violationMoment), client,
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

    /// Returns a step "The rule … is off" for each Raft rule that is turned off at the time of the
    /// violation, but for three rules at most. Each step is placed at a moment at which its rule
    /// was turned off, or at the start of the timeline.
    [[nodiscard]] std::vector<WhyStep> disabledRuleSteps() const
    {
        constexpr std::size_t kMostRules = 3;
        std::vector<WhyStep> steps;
        for (std::size_t i = 0; i < kRules && steps.size() < kMostRules; ++i) {
            const auto rule = static_cast<Rule>(i);
            const auto isOff = [&](std::uint64_t number) {
                return brokenIn(m_timeline.options(number)).contains(rule);
            };
            if (!isOff(m_violationMoment))
                continue;
            std::uint64_t since = m_violationMoment;
            for (std::uint64_t low = m_timeline.first(); low < since;) {
                const std::uint64_t middle = low + (since - low) / 2;
                if (isOff(middle))
                    since = middle;
                else
                    low = middle + 1;
            }
            const RuleWords words = wordsOf(rule);
            steps.push_back(whyStepAt(m_timeline, since, {},
                                      phrase("Story", "The rule “%1” is off.").arg(words.name)));
            steps.back().section = words.section;
        }
        return steps;
    }

    const Timeline &m_timeline;
    const Violation &m_violation;
    std::uint64_t m_violationMoment;
    ViolationFocus m_focus;
    std::vector<StoryStep> m_storySteps;
    /// The servers to blame. If a term has two leaders, these are the servers that are known to
    /// have helped elect both. For other violations, it is `m_focus.server`, if that is a server.
    NodeSet m_culprits;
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
    // True if a server loses the ledger's entry in `storyStep`. The server's log before the step is
    // checked, because it may have held a different entry at the same index.
    const auto losesIt = [&](const StoryStep &storyStep) {
        if (!concernsEntry(storyStep, at) || storyStep.first().moment == timeline.first()
            || !(storyStep.find<fact::LostState>() || storyStep.find<fact::DeletedEntries>()))
            return false;
        const ClusterView before = timeline.at(storyStep.first().moment - 1);
        const ServerView *loser = before.server(storyStep.first().who);
        return loser != nullptr && (hasIt(loser->log) || loser->log.isForgotten(at));
    };
    std::vector<WhyStep> steps;
    bool isLost = false;
    bool hasNextLeader = false;
    for (const StoryStep &storyStep : ungroupedStepsUpTo(timeline, moment)) {
        const bool isLoss = !steps.empty() && losesIt(storyStep);
        const bool isIncluded =
            isLoss || (storyStep.find<fact::Committed>() && concernsEntry(storyStep, at))
            || (storyStep.find<fact::Elected>() && isLost && !std::exchange(hasNextLeader, true));
        isLost = isLost || isLoss;
        if (isIncluded && steps.size() < ViolationStory::kMostSteps)
            steps.push_back(whyStepOf(timeline, storyStep));
    }
    return isLost ? steps : std::vector<WhyStep>();
}

ViolationStory storyOf(const Timeline &timeline, const Violation &violation)
{
    if (timeline.isEmpty() || violation.at < timeline.moment(timeline.first()).at)
        return {};
    return ViolationStoryWriter(timeline, violation,
                                momentOfEvent(timeline, violation.at, violation.seq))
        .write();
}

} // namespace flotilla
