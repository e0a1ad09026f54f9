#include "explain/luck.h"

#include "explain/action_words.h"
#include "explain/message_words.h"
#include "explain/term_starter.h"
#include "model/action_kinds.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"
#include "model/working_leader.h"

#include <functional>
#include <optional>
#include <set>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kFewestOtherRuns = 100;
/// With N as this constant, a wait is lucky if it has ended and is among the fastest 1/N of the
/// runs, and unlucky if it is among the slowest 1/N. In both cases it must also differ from the
/// median by more than 1/N of the median.
constexpr int kLuckThresholdDivisor = 10;
/// With N as this constant, a wait is usual if at least 1/N of the runs took about as long.
constexpr int kLargeGroupDivisor = 4;

void forEachFactDuring(const Timeline &timeline, const Wait &wait,
                       const std::function<void(const StoryFact &)> &visit)
{
    timeline.story().forEachFrom(wait.cause, [&](const StoryFact &one) {
        const bool isWithin =
            wait.end ? one.moment <= *wait.end : one.at <= wait.from + wait.length;
        if (isWithin)
            visit(one);
        return isWithin;
    });
}

std::string lostElectionReason(const std::string &who, const fact::NotElected &defeat)
{
    using enum fact::NotElected::Reason;
    const std::string term = numeral(defeat.term);
    if (defeat.isLogBehind && defeat.reason == VotesDropped)
        return {};
    switch (defeat.isLogBehind ? LogBehind : defeat.reason) {
    case SplitVote:
        return phrase("Luck", "In your run, the votes of term %1 were split.").arg(term);
    case Unreachable:
        return phrase("Luck", "In your run, %1 could not get answers from a majority in term %2.")
            .arg(who, term);
    case LogBehind:
        return phrase("Luck", "In your run, %1 was refused in term %2, because its log was behind.")
            .arg(who, term);
    case VotesDropped:
        if (!defeat.downVoters.empty())
            return phrase("Luck", "In your run, a voter was down during the election of term %1.")
                .arg(term);
        return phrase("Luck", "In your run, messages of the election of term %1 were lost.")
            .arg(term);
    case VotesLate:
        if (!defeat.slowSavers.empty())
            return phrase("Luck", "In your run, slow saves held up the election of term %1.")
                .arg(term);
        if (defeat.wasHeldUp)
            break;
        if (defeat.areMessagesHeld)
            return phrase("Luck", "In your run, the messages of term %1 were held.").arg(term);
        return phrase("Luck", "In your run, the votes of term %1 came too late.").arg(term);
    case Unknown:
    case OwnVoteUnsaved:
    case Outvoted:
    case Refused:
        break;
    }
    return {};
}

/// Returns a sentence on the higher term that began `wait` and deposed the leader, or "" if the
/// wait began in another way. The term may begin the wait by reaching the leader's followers.
std::string depositionReason(const Timeline &timeline, const Wait &wait)
{
    const Names &names = timeline.names();
    const Term firstTerm = timeline.moment(wait.cause).term;
    std::string reason;
    forEachFactDuring(timeline, wait, [&](const StoryFact &one) {
        const auto *yielded = one.as<fact::Yielded>();
        if (!reason.empty() || yielded == nullptr || !yielded->wasLeader
            || yielded->cause != fact::Yielded::Cause::HigherTerm
            || (one.moment != wait.cause && yielded->newTerm != firstTerm))
            return;
        const std::string term = numeral(yielded->newTerm);
        const auto starter = termStarterOf(timeline, one.moment, one.who, yielded->newTerm);
        reason = starter ? phrase("Luck", "%1 stepped down for term %2, which %3 had started.")
                               .arg(names.of(one.who), term, names.of(*starter))
                         : phrase("Luck", "%1 stepped down for the higher term %2.")
                               .arg(names.of(one.who), term);
    });
    return reason;
}

/// Returns the running servers that cannot exchange messages with the leader whose election ends
/// `wait`. Their elections have not delayed that leader.
NodeSet bystandersOf(const Timeline &timeline, const Wait &wait)
{
    if (!wait.end)
        return {};
    const ClusterView view = timeline.at(*wait.end);
    const ServerView *leader = connectedLeaderAmong(view.servers, view.links);
    return leader != nullptr ? runningAmong(view.servers)
                                   - reachableServersOf(leader->id, view.servers, view.links)
                             : NodeSet();
}

/// Explains a wait for a leader by the elections that have begun during it.
std::string leaderWaitReason(const Timeline &timeline, const Wait &wait)
{
    std::set<Term> terms;
    std::set<std::pair<NodeId, Term>> candidacies;
    std::set<Term> splitTerms;
    std::optional<Instant> begun;
    std::string firstDefeat;
    std::optional<fact::NotElected::Reason> firstReason;
    std::set<Term> termsLostAlike; // These were lost for the reason of `firstDefeat`.
    std::string winner;
    const NodeSet bystanders = bystandersOf(timeline, wait);
    forEachFactDuring(timeline, wait, [&](const StoryFact &one) {
        const auto *stood = one.as<fact::StartedElection>();
        if (stood != nullptr && !stood->isPreVote && !bystanders.contains(one.who)) {
            terms.insert(stood->term);
            begun = begun.value_or(one.at);
            candidacies.emplace(one.who, stood->term);
        } else if (const auto *defeat = one.as<fact::NotElected>();
                   defeat != nullptr && candidacies.contains({one.who, defeat->term})) {
            if (defeat->reason == fact::NotElected::Reason::SplitVote && !defeat->isLogBehind)
                splitTerms.insert(defeat->term);
            if (firstDefeat.empty()) {
                firstDefeat = lostElectionReason(timeline.names().of(one.who), *defeat);
                firstReason = defeat->reason;
            }
            if (!firstDefeat.empty() && defeat->reason == firstReason)
                termsLostAlike.insert(defeat->term);
        } else if (const auto *won = one.as<fact::Elected>();
                   won != nullptr && terms.contains(won->term)) {
            winner = timeline.names().of(one.who);
        }
    });
    if (terms.size() == 1 && begun && !winner.empty())
        return phrase("Luck", "In your run, the election that %2 won began after %1.")
            .arg(durationWords(*begun - wait.from), winner);
    if (splitTerms.size() > 1 && 2 * splitTerms.size() >= terms.size())
        return phrase("Luck", "In your run, the votes were split in %1 terms.")
            .arg(numeral(splitTerms.size()));
    // One defeat explains a long wait only if at least half of the failed terms ended like it.
    if (terms.size() > 1 && 2 * termsLostAlike.size() < terms.size() - 1)
        return phrase("Luck", "In your run, there were elections in %1 terms.")
            .arg(numeral(terms.size()));
    return firstDefeat;
}

/// Explains a client's wait by its first timeout, or else by its first redirect. The timeout is
/// preferred because it usually costs more time.
std::string clientWaitReason(const Timeline &timeline, const Wait &wait)
{
    const Names &names = timeline.names();
    std::string silence;
    std::string redirect;
    forEachFactDuring(timeline, wait, [&](const StoryFact &one) {
        const auto *sent = one.as<fact::SentCommand>();
        const auto *redirected = one.as<fact::Redirected>();
        if (silence.empty() && sent != nullptr && one.who == wait.client
            && sent->cause == fact::SentCommand::Cause::AnswerTimeout)
            silence =
                phrase("Luck",
                       "In your run, %1 got no reply from %2 in time, and sent the command again.")
                    .arg(names.of(wait.client), names.of(sent->triedServer));
        if (redirect.empty() && redirected != nullptr && redirected->client == wait.client)
            redirect =
                phrase("Luck", "In your run, %1 first asked %2, which did not take the command.")
                    .arg(names.of(wait.client), names.of(one.who));
    });
    return silence.empty() ? redirect : silence;
}

} // namespace

std::string waitLengthExplanationWords(const Timeline &timeline, const Wait &wait)
{
    return wait.client.isClient()
               ? clientWaitReason(timeline, wait)
               : followedBy(depositionReason(timeline, wait), leaderWaitReason(timeline, wait));
}

std::string repeatedActionWords(const Wait &wait, std::span<const RecordedAction> repeated,
                                const Names &names)
{
    const RecordedAction *last = nullptr;
    for (const RecordedAction &done : repeated)
        if (done.at > wait.from && kindOf(done.action) != ActionKind::Command)
            last = &done;
    if (last == nullptr)
        return {};
    const Duration after = last->at - wait.from;
    return (wait.end && after == wait.length
                ? phrase("Luck", "Your own action ended the wait: %1. The other runs repeat it "
                                 "after %2, if they still wait.")
                : phrase("Luck",
                         "The other runs repeat your actions, such as this one, %2 into the "
                         "wait: %1."))
        .arg(actionWords(actionText(last->action, names)), durationWords(after));
}

std::string luckVerdictWords(const Wait &wait, const Distribution &otherRuns, Duration timeLimit)
{
    // Give no verdict if there are too few runs. Also give none if the user's wait exceeds the time
    // limit and some runs have no result: they may have been faster or slower.
    if (otherRuns.runs() < kFewestOtherRuns
        || (wait.length > timeLimit && otherRuns.notReached() > 0))
        return {};
    const std::size_t faster = otherRuns.between({}, wait.length).size();
    const std::size_t asFast = otherRuns.between({}, wait.length + Duration{1}).size();
    const std::size_t asSlow = otherRuns.runs() - faster;
    const Duration median = otherRuns.within(500).value_or(timeLimit);
    const Duration margin{median.micros / kLuckThresholdDivisor};
    const std::string all = numeral(otherRuns.runs());
    if (wait.end && asFast - faster == otherRuns.runs())
        return phrase("Luck", "No luck is involved: all %1 other runs took exactly as long.")
            .arg(all);
    const bool isSlow =
        asSlow * kLuckThresholdDivisor <= otherRuns.runs() && wait.length > median + margin;
    const bool isFast = wait.end && asFast * kLuckThresholdDivisor <= otherRuns.runs()
                        && wait.length < median - margin;
    // The runs may form several groups. A wait at the edge of a large group is not rare.
    const Duration tolerance{wait.length.micros / kLuckThresholdDivisor};
    const std::size_t alike =
        otherRuns.between(wait.length - tolerance, wait.length + tolerance).size();
    if (wait.end && (isSlow || isFast) && alike * kLargeGroupDivisor >= otherRuns.runs())
        return phrase("Luck", "Usual: %1 of %2 other runs took about as long.")
            .arg(numeral(alike), all);
    if (isSlow)
        return phrase("Luck", "Unlucky: %1 of %2 other runs were faster.")
            .arg(numeral(faster), all);
    if (!wait.end)
        return phrase("Luck", "Usual so far: after %3, %1 of %2 other runs were still waiting too.")
            .arg(numeral(otherRuns.runs() - asFast), all, durationWords(wait.length));
    if (isFast)
        return phrase("Luck", "Lucky: %1 of %2 other runs were slower.")
            .arg(numeral(otherRuns.runs() - asFast), all);
    if (asSlow * kLuckThresholdDivisor <= otherRuns.runs()
        || asFast * kLuckThresholdDivisor <= otherRuns.runs())
        return phrase("Luck", "Usual: it is close to the median of %1 other runs.").arg(all);
    return phrase("Luck", "Usual: %1 of %2 other runs were faster.").arg(numeral(faster), all);
}

} // namespace flotilla
