#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"
#include "model/durations.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns why a leader has given up waiting for answers. `blame` is the sentence about the others,
/// which is used only if nothing else may have kept the answers from the leader. `neutral` blames
/// nobody, and may be empty.
std::string reasonForNoAnswer(const fact::HoldUp &holdUp, std::string blame,
                              std::string neutral = {})
{
    using Kind = fact::HoldUp::Kind;
    switch (holdUp.kind) {
    case Kind::Pause:
        return phrase("News", "It was paused for %1, and handled no answers.")
            .arg(durationWords(holdUp.length));
    case Kind::Save:
        return phrase("News", "Its save blocked it for %1, so it handled no answers.")
            .arg(durationWords(holdUp.length));
    case Kind::Unclear:
        return neutral;
    case Kind::None:
        break;
    }
    return blame;
}

/// Returns the servers whose facts of type `Body` in `step` wait for a save. A caption that has
/// another `detail` says so only the first time; later the result is empty.
template <typename Body>
NodeSet serversToldAsSaving(const StoryStep &step, const std::string &detail)
{
    NodeSet saving;
    bool isFirst = false;
    for (const StoryFact &one : step.facts)
        if (const auto *body = one.as<Body>(); body && body->isSaving && one.isCaptioned()) {
            saving.insert(one.who);
            isFirst = isFirst || one.captionDepth == StoryFact::CaptionDepth::WithGeneralRule;
        }
    return isFirst || detail.empty() ? saving : NodeSet();
}

} // namespace

std::string CaptionWriter::slowSavesWords(Term term, NodeSet slowSavers, bool isSplit) const
{
    const Phrase split =
        slowSavers.size() == 1
            ? phrase("News", "The votes of term %1 were split while %2 was blocked.")
            : phrase("News", "The votes of term %1 were split while %2 were blocked.");
    return (isSplit ? split : phrase("News", "In term %1, %2 did not save in time."))
        .arg(numeral(term), names(slowSavers));
}

/// Returns a sentence on why the candidate's previous election failed. Returns "" if there is no
/// reason to give, or if the step has several candidates.
std::string CaptionWriter::electionDefeatWords() const
{
    using Reason = fact::NotElected::Reason;
    const auto *defeat = m_step.find<fact::NotElected>();
    if (defeat == nullptr || !hasOneActor())
        return {};
    const auto words = [&](const Phrase &sentence) {
        return sentence.arg(numeral(defeat->term), names(defeat->responsibleServers));
    };
    switch (defeat->reason) {
    case Reason::OwnVoteUnsaved:
        return words(phrase("News", "Its own vote of term %1 was not saved in time."));
    case Reason::Outvoted:
        return words(defeat->isNonMember ? phrase("News", "It does not know that it was removed.")
                                         : phrase("News", "In term %1, too many voted for %2."));
    case Reason::LogBehind:
        return words(phrase("News", "In term %1, its log was behind."));
    case Reason::Refused:
        return words(phrase("News", "In term %1, %2 did not vote for it."));
    case Reason::VotesDropped:
        if (defeat->isLogBehind)
            return phrase("News", "But its log is behind that of too many voters.");
        if (!defeat->downVoters.empty())
            return (defeat->downVoters.size() == 1
                        ? phrase("News", "Its request of term %1 was lost while %2 was down.")
                        : phrase("News", "Its requests of term %1 were lost while %2 were down."))
                .arg(numeral(defeat->term), names(defeat->downVoters));
        return words(phrase("News", "In term %1, requests or votes were lost."));
    case Reason::VotesLate:
        if (!defeat->slowSavers.empty())
            return slowSavesWords(defeat->term, defeat->slowSavers, defeat->isSplitAmongOthers);
        if (defeat->wasHeldUp)
            break;
        return words(defeat->areMessagesHeld
                         ? phrase("News", "Term %1 failed while messages were held.")
                         : phrase("News", "In term %1, too few votes came in time."));
    case Reason::SplitVote:
        return defeat->isLogBehind ? words(phrase("News", "In term %1, its log was behind."))
                                   : std::string();
    case Reason::Unreachable:
    case Reason::Unknown:
        break;
    }
    return {};
}

/// Returns the reason for a step whose candidates cannot exchange messages with a majority.
std::string CaptionWriter::unreachableWords(const fact::StartedElection &last) const
{
    const auto isReceived = [](const StoryFact *each) {
        const auto &candidacy = std::get<fact::StartedElection>(each->body);
        return candidacy.quorum.isMetBy(candidacy.receivers);
    };
    if (std::ranges::any_of(m_titleFacts, isReceived))
        return phrase("News", "Requests get through, but too few answers can return.");
    return singularOrPlural(phrase("News", "It reaches only %1 voters."),
                            phrase("News", "None of them reaches a majority."))
        .arg(countWords(last.quorum, last.receivers));
}

std::string CaptionWriter::reasonOf(const fact::StartedElection &candidacy) const
{
    using Cause = fact::StartedElection::Cause;
    if (!candidacy.quorum.isMetBy(candidacy.reachableServers))
        return unreachableWords(candidacy);
    if (candidacy.cause == Cause::Transfer)
        return phrase("News", "%1 has told it to take over.").arg(name(candidacy.leader));
    if (candidacy.cause == Cause::PreVote)
        return phrase("News", "The pre-vote has found a majority.");
    if (candidacy.followsSplitVote)
        return phrase("News", "The votes of term %1 were split.")
            .arg(numeral(candidacy.term.value - 1));
    if (std::string defeat = electionDefeatWords(); !defeat.empty())
        return defeat;
    const Duration timeSinceLeaderContact =
        std::get<fact::StartedElection>(m_titleFacts.front()->body).timeSinceLeaderContact;
    if (timeSinceLeaderContact > Duration{} && candidacy.blockedLeader.isServer())
        return phrase("News", "No heartbeat came for %1. %2 is blocked by its save.")
            .arg(durationWords(timeSinceLeaderContact), name(candidacy.blockedLeader));
    if (timeSinceLeaderContact > Duration{} && candidacy.leader.isServer())
        return phrase("News", "No heartbeat came for %1, although %2 runs.")
            .arg(durationWords(timeSinceLeaderContact), name(candidacy.leader));
    if (timeSinceLeaderContact > Duration{})
        return phrase("News", "No heartbeat came for %1.")
            .arg(durationWords(timeSinceLeaderContact));
    if (candidacy.cause == Cause::Unknown || mentionsForcedTimeout(candidacy)
        || (hasOneActor() && !statesGeneralRule()))
        return {};
    return singularOrPlural(phrase("News", "Its timer has expired."),
                            phrase("News", "Their timers have expired."));
}

/// Returns `detail`, followed by a sentence on the candidates whose requests wait for a save, if
/// serversToldAsSaving() has any.
std::string CaptionWriter::withSavingCandidates(const std::string &detail) const
{
    const NodeSet saving = serversToldAsSaving<fact::StartedElection>(m_step, detail);
    if (saving.empty())
        return detail;
    const Phrase words = saving.size() == 1
                             ? phrase("News", "%1 must save before it asks for votes.")
                             : phrase("News", "%1 must save before they ask for votes.");
    return followedBy(detail, words.arg(names(saving)));
}

std::string CaptionWriter::candidacyTitle(Term term, bool isPreVote) const
{
    const Phrase title =
        isPreVote ? singularOrPlural(phrase("News", "%1 asks whether it could win term %2."),
                                     phrase("News", "%1 ask whether they could win term %2."))
                  : singularOrPlural(phrase("News", "%1 starts an election for term %2."),
                                     phrase("News", "%1 start elections for term %2."));
    return title.arg(actorNames(), numeral(term));
}

News CaptionWriter::captionFor(const fact::StartedElection &candidacy) const
{
    const std::string forced = mentionsForcedTimeout(candidacy)
                                   ? singularOrPlural(phrase("News", "Its timeout is forced."),
                                                      phrase("News", "Their timeouts are forced."))
                                   : std::string();
    return {candidacyTitle(candidacy.term, candidacy.isPreVote),
            withSavingCandidates(followedBy(forced, reasonOf(candidacy)))};
}

std::string CaptionWriter::voteRefusalWords(const StoryFact &refusal) const
{
    using Answer = fact::Voted::Answer;
    const auto &vote = std::get<fact::Voted>(refusal.body);
    const std::string &who = name(refusal.who);
    switch (vote.answer) {
    case Answer::StaleTerm:
        return phrase("News", "%1 refuses: it is in term %2 already.")
            .arg(who, numeral(vote.currentTerm));
    case Answer::AlreadyVoted:
        if (!vote.votedFor.isServer())
            break;
        if (vote.hasKeptVote)
            return (vote.votedFor == refusal.who
                        ? phrase("News", "%1 refuses: it saved its own vote before its restart.")
                        : phrase("News",
                                 "%1 refuses: it saved its vote for %2 before its restart."))
                .arg(who, name(vote.votedFor));
        return (vote.votedFor == refusal.who
                    ? phrase("News", "%1 refuses: it has voted for itself.")
                    : phrase("News", "%1 refuses: it has voted for %2."))
            .arg(who, name(vote.votedFor));
    case Answer::LogBehind:
        if (vote.lastLogTerm == vote.candidateLogTerm || vote.candidateLogIndex == Index{})
            return phrase("News", "%1 refuses: its own log is longer.").arg(who);
        return phrase("News", "%1 refuses: its own log ends in a later term.").arg(who);
    case Answer::HearsLeader:
        return phrase("News", "%1 ignores it while a leader may be at work.").arg(who);
    case Answer::Removed:
        return phrase("News", "For %1, %2 is no voter any more.").arg(who, name(vote.candidate));
    case Answer::Granted:
        break;
    }
    return {};
}

/// Returns the most instructive refusal that `candidate` got in this step, or nullptr. It prefers
/// the first refusal that is due to an outdated log, and otherwise takes the last refusal. The
/// "Why?" explanation (step_checks.cpp) chooses among refusals in a similar way.
const StoryFact *CaptionWriter::refusalOf(NodeId candidate) const
{
    using Answer = fact::Voted::Answer;
    const StoryFact *found = nullptr;
    for (const StoryFact *each : m_titleFacts) {
        const auto &vote = std::get<fact::Voted>(each->body);
        if (vote.candidate != candidate || vote.answer == Answer::Granted)
            continue;
        if (vote.answer == Answer::LogBehind)
            return each;
        found = each;
    }
    return found;
}

NodeSet CaptionWriter::votersOf(NodeId candidate, bool haveGranted) const
{
    NodeSet voters;
    for (const StoryFact *each : m_titleFacts)
        if (const auto &vote = std::get<fact::Voted>(each->body);
            vote.candidate == candidate
            && (vote.answer == fact::Voted::Answer::Granted) == haveGranted)
            voters.insert(each->who);
    return voters;
}

std::string CaptionWriter::lostVoteWords() const
{
    NodeSet voters;
    for (const StoryFact &one : m_step.facts)
        if (const auto *lost = one.as<fact::VoteDropped>(); lost != nullptr && one.isCaptioned())
            voters.insert(lost->voter);
    if (voters.empty())
        return {};
    return (voters.size() == 1 ? phrase("News", "But the vote of %1 is lost.")
                               : phrase("News", "But the votes of %1 are lost."))
        .arg(names(voters));
}

/// Works like withSavingCandidates(), for the voters whose votes wait for a save.
std::string CaptionWriter::withSavingVoters(const std::string &detail) const
{
    const NodeSet saving = serversToldAsSaving<fact::Voted>(m_step, detail);
    if (saving.empty())
        return detail;
    const Phrase words = saving.size() == 1
                             ? phrase("News", "%1 must save its vote before sending it.")
                             : phrase("News", "%1 must save their votes before sending them.");
    return followedBy(detail, words.arg(names(saving)));
}

/// Returns the caption's detail for a step in which `candidate` is the only server that gets votes.
std::string CaptionWriter::grantedVoteWords(NodeId candidate) const
{
    if (std::string lost = lostVoteWords(); !lost.empty())
        return lost;
    const StoryFact *refusal = refusalOf(candidate);
    if (refusal != nullptr && votersOf(candidate, true).contains(refusal->who))
        refusal = nullptr;
    if (refusal != nullptr && refusal->as<fact::Voted>()->answer == fact::Voted::Answer::LogBehind)
        return voteRefusalWords(*refusal);
    for (const StoryFact &other : m_step.facts)
        if (other.as<fact::StartedElection>() && other.isCaptioned())
            return phrase("News", "%1 starts an election too.").arg(name(other.who));
    if (refusal != nullptr)
        return voteRefusalWords(*refusal);
    for (const StoryFact *each : m_titleFacts) {
        const auto &vote = std::get<fact::Voted>(each->body);
        if (vote.candidate != candidate || !vote.matchesFigure2
            || vote.lastLogTerm >= vote.candidateLogTerm)
            continue;
        if (vote.lastLogIndex > vote.candidateLogIndex)
            return phrase("News", "A later last term beats a longer log.");
        if (vote.lastLogIndex == vote.candidateLogIndex)
            return phrase("News", "The log of %1 ends in a later term.").arg(name(candidate));
    }
    const auto &first = std::get<fact::Voted>(m_titleFacts.front()->body);
    if (first.isSaving)
        return {}; // The rule for such a vote is that it must be saved; see withSavingVoters().
    return onlyIfStatingGeneralRule(first.isPreVote
                                        ? phrase("News", "That changes no term and no vote.")
                                        : phrase("News", "A server has one vote per term."));
}

/// Returns the rule for a refused candidate, if this is the first step that has only such refusals.
std::string CaptionWriter::refusedCandidateWords() const
{
    const auto leavesWaiting = [](const StoryFact *each) {
        return std::get<fact::Voted>(each->body).leavesCandidateWaiting();
    };
    if (m_captionOptions.isLesson || !std::ranges::all_of(m_titleFacts, leavesWaiting)
        || !std::get<fact::Voted>(m_titleFacts.front()->body).isFirstRefusal)
        return {};
    return phrase("News", "%1 stays a candidate for now.")
        .arg(name(std::get<fact::Voted>(m_titleFacts.back()->body).candidate));
}

News CaptionWriter::captionFor(const fact::Voted &last) const
{
    const NodeSet chosen = NodeSet::first(m_names.servers.size()).where([this](NodeId candidate) {
        return !votersOf(candidate, true).empty();
    });
    NodeSet rivals = chosen;
    for (const StoryFact *each : m_titleFacts)
        if (const auto &vote = std::get<fact::Voted>(each->body);
            chosen.empty() && !vote.isPreVote && vote.answer == fact::Voted::Answer::AlreadyVoted)
            rivals.insert(vote.candidate);
    if (rivals.size() > 1 && last.isPreVote)
        return {phrase("News", "%1 would each get votes in term %2.")
                    .arg(names(rivals), numeral(last.term)),
                onlyIfStatingGeneralRule(phrase("News", "That changes no term and no vote."))};
    if (rivals.size() > 1)
        return {phrase("News", "%1 compete for the votes of term %2.")
                    .arg(names(rivals), numeral(last.term)),
                withSavingVoters({})};
    if (chosen.empty()) {
        const Phrase title = last.isPreVote ? phrase("News", "%2 would get no vote from %1.")
                                            : phrase("News", "%2 gets no vote from %1.");
        const StoryFact *refusal = refusalOf(last.candidate);
        return {title.arg(names(votersOf(last.candidate, false)), name(last.candidate)),
                followedBy(refusal ? voteRefusalWords(*refusal) : std::string(),
                           refusedCandidateWords())};
    }
    const NodeId candidate = firstServerOf(chosen);
    const NodeSet voters = votersOf(candidate, true);
    const std::string subject = namesOrAllOthers(voters, phrase("News", "The others"));
    std::string reason = grantedVoteWords(candidate);
    if (last.isPreVote)
        return {phrase("News", "%1 would vote for %2.").arg(subject, name(candidate)),
                std::move(reason)};
    const std::string whom =
        reason.empty() && m_step.find<fact::RuleBreach>() == nullptr
            ? phrase("News", "%1 in term %2").arg(name(candidate), numeral(last.term))
            : name(candidate);
    const Phrase title =
        voters.size() == 1 ? phrase("News", "%1 votes for %2.") : phrase("News", "%1 vote for %2.");
    return {title.arg(subject, whom), withSavingVoters(reason)};
}

std::string CaptionWriter::reasonOf(const fact::Elected &elected) const
{
    if (elected.cannotGetReplies)
        return phrase("News", "But by now no majority can answer it.");
    if (elected.lacksMajority)
        return phrase("News", "But by now no majority follows it.");
    if (elected.hasPendingOlderEntry && statesGeneralRule() && !m_captionOptions.isLesson)
        return elected.isOlderEntryCommitted
                   ? phrase(
                       "News",
                       "It does not know yet that its last entry, of an older term, is committed.")
                   : phrase("News", "Copies alone cannot commit an older term's entry, so it waits "
                                    "for a new one.");
    const bool isOnlyCutOff = elected.timeWithoutLeader == Duration{}
                              || elected.formerLeaderLoss == LeaderLoss::LostMajority;
    std::string reason;
    if (elected.staleLeaders.size() == 1 && isOnlyCutOff)
        reason = phrase("News", "%1 still acts as leader of an older term.")
                     .arg(names(elected.staleLeaders));
    else if (elected.timeWithoutLeader > Duration{})
        reason = (elected.formerLeaderLoss == LeaderLoss::Crash
                      ? phrase("News", "That is %1 after the crash of %2.")
                      : phrase("News", "No leader has worked for %1."))
                     .arg(durationWords(elected.timeWithoutLeader), name(elected.formerLeader));
    const bool needsCount = reason.empty() || elected.followsSummarisedElections;
    if (!needsCount || !isMajorityOf(elected.quorum.members(), elected.countedServers))
        return reason;
    return followedBy(reason, phrase("News", "%1 votes are a majority.")
                                  .arg(countWords(elected.quorum, elected.countedServers)));
}

News CaptionWriter::captionFor(const fact::Elected &elected) const
{
    const Phrase stay = elected.learners.size() == 1 ? phrase("News", "%1 stays a learner.")
                                                     : phrase("News", "%1 stay learners.");
    return {
        phrase("News", "%1 is elected leader of term %2.").arg(actorName(), numeral(elected.term)),
        elected.learners.empty()
            ? reasonOf(elected)
            : followedBy(reasonOf(elected), stay.arg(names(elected.learners)))};
}

std::string CaptionWriter::reasonOf(const fact::Yielded &yielded) const
{
    using Cause = fact::Yielded::Cause;
    switch (yielded.cause) {
    case Cause::HigherTerm:
        if (!yielded.sender.isServer() || !hasOneActor())
            return phrase("News", "Term %1 has begun.").arg(numeral(yielded.newTerm));
        return phrase("News", "A message from %1 has the higher term %2.")
            .arg(name(yielded.sender), numeral(yielded.newTerm));
    case Cause::Leader:
        return (yielded.wasPreCandidate
                    ? phrase("News", "A message from the leader %1 has arrived.")
                    : phrase("News", "%1 has won term %2."))
            .arg(name(yielded.sender), numeral(yielded.term));
    case Cause::NoQuorum:
        return reasonForNoAnswer(yielded.holdUp,
                                 phrase("News", "No majority has answered it in time."),
                                 phrase("News", "It has handled too few answers in time."));
    case Cause::Removed:
        return phrase("News", "Its removal is committed.");
    case Cause::Unknown:
        break;
    }
    return {};
}

News CaptionWriter::captionFor(const fact::Yielded &yielded) const
{
    const Phrase title = yielded.wasLeader ? phrase("News", "%1 steps down.")
                                           : singularOrPlural(phrase("News", "%1 gives up."),
                                                              phrase("News", "%1 give up."));
    News news = withActionAfterStepDown({title.arg(actorNames()), reasonOf(yielded)});
    if (!yielded.isCausedByNonMember)
        return news;
    const Phrase advice = phrase("News", "Crash the non-member %1 to end its elections.");
    news.detail = followedBy(news.detail, advice.arg(name(yielded.sender)));
    return news;
}

/// Returns the caption `steppingDown`, extended by what the former leader did with the message that
/// deposed it, such as voting or storing entries. Returns it unchanged if the step has no such
/// fact.
News CaptionWriter::withActionAfterStepDown(News steppingDown) const
{
    const auto caption = [&](const Phrase &title, const std::string &object,
                             std::string reason = {}) {
        return News{title.arg(actorName(), object),
                    reason.empty() ? steppingDown.detail : std::move(reason)};
    };
    const Phrase stores = serversStillSaving().empty()
                              ? phrase("News", "%1 steps down and stores %2.")
                              : phrase("News", "%1 steps down and is saving %2.");
    for (const StoryFact &one : m_step.facts) {
        if (!one.isCaptioned())
            continue;
        if (const auto *deleted = one.as<fact::DeletedEntries>()) {
            const bool matchesLeaderLog =
                std::ranges::any_of(m_step.facts, [&one](const StoryFact &other) {
                    return other.who == one.who && other.isCaptioned()
                           && other.as<fact::CaughtUp>();
                });
            const std::string reason = reasonOf(*deleted);
            const std::string detail =
                followedBy(reason.empty() ? steppingDown.detail : reason,
                           matchesLeaderLog ? phrase("News", "%1 has caught up.").arg(actorName())
                                            : std::string());
            // If the deleted command is committed at another index, the detail may mention only
            // that copy. So the title names the new leader and its term.
            if (deleted->committedCopyIndex != Index{})
                return {phrase("News", "%1 steps down for %2 of term %3, and deletes %4.")
                            .arg(actorName(), name(deleted->leader),
                                 numeral(m_step.find<fact::Yielded>()->newTerm), nounOf(*deleted)),
                        detail};
            return {phrase("News", "%1 steps down for the higher term %2, and deletes %3.")
                        .arg(actorName(), numeral(m_step.find<fact::Yielded>()->newTerm),
                             nounOf(*deleted)),
                    detail};
        }
        if (const auto *refused = one.as<fact::FailedConsistencyCheck>())
            return caption(
                phrase("News", "%1 steps down, since %2 has a higher term."), name(refused->leader),
                followedBy(phrase("News", "It refuses the message."), reasonOf(*refused)));
        if (const auto *stored = one.as<fact::Stored>())
            return caption(stores, diskEntriesWords(stored->from, stored->entry.index));
        if (const auto *caughtUp = one.as<fact::CaughtUp>())
            return caption(stores, diskEntriesWords(caughtUp->from, caughtUp->to));
        const auto *vote = one.as<fact::Voted>();
        if (vote == nullptr)
            continue;
        if (vote->answer != fact::Voted::Answer::Granted)
            return caption(phrase("News", "%1 steps down for a higher term, but gives %2 no vote."),
                           name(vote->candidate), voteRefusalWords(one));
        return caption(phrase("News", "%1 steps down and votes for %2."), name(vote->candidate),
                       withSavingVoters(followedBy(steppingDown.detail, lostVoteWords())));
    }
    return steppingDown;
}

News CaptionWriter::captionFor(const fact::StartedTransfer &handover) const
{
    return {phrase("News", "%1 begins to hand over to %2.").arg(actorName(), name(handover.to)),
            onlyIfStatingGeneralRule(
                phrase("News", "%1 still has to win an election.").arg(name(handover.to)))};
}

News CaptionWriter::captionFor(const fact::AbortedChangeOrTransfer &givenUp) const
{
    const Phrase title = givenUp.isTransfer ? phrase("News", "%1 has given up the transfer.")
                                            : phrase("News", "%1 gives up the change of members.");
    const std::string &awaited = name(givenUp.unresponsiveServer);
    if (givenUp.isTargetBehind) {
        const std::string behind = phrase("News", "%1 has not caught up in time.").arg(awaited);
        return {title.arg(actorName()), reasonForNoAnswer(givenUp.holdUp, behind, behind)};
    }
    const Phrase blame = givenUp.isTransfer ? phrase("News", "%1 did not take over in time.")
                                            : phrase("News", "%1 did not answer in time.");
    return {title.arg(actorName()), reasonForNoAnswer(givenUp.holdUp, blame.arg(awaited))};
}

} // namespace flotilla
