#pragma once

#include "explain/telling/news.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"

#include <string>
#include <vector>

namespace flotilla {

/// Returns how a caption names `entry`: by its command, or as "the no-op", "the joint
/// configuration", "entry 7" and so on.
[[nodiscard]] std::string nounOf(const fact::EntrySummary &entry);
/// Returns how a caption names `entry`. For an entry that adds learners and keeps the voters, the
/// text includes the learners' names.
[[nodiscard]] std::string nounOf(const fact::EntrySummary &entry, const Names &names);
/// Returns how a caption names the deleted entries: a single command by its text, and others as in
/// "entries 2 to 4".
[[nodiscard]] std::string nounOf(const fact::DeletedEntries &deleted);
/// Returns how many voters of `quorum` are in `some`, such as "3 of 5". If `quorum` has old and new
/// voters, there is one count for each set.
[[nodiscard]] std::string countWords(const fact::Quorum &quorum, NodeSet some);

/// Returns a sentence on how the conflict hint from `follower` explains the leader's new nextIndex.
/// Returns "" if there is no hint, or if the leader may have stopped at matchIndex instead of
/// following the hint.
[[nodiscard]] std::string conflictHintWords(const fact::LoweredNextIndex &lowered,
                                            const std::string &follower);

/// Returns the server with the lowest id in `some`, which must not be empty.
[[nodiscard]] NodeId firstServerOf(NodeSet some);

/// Writes the caption of a step: a title that says what happened, and a detail that usually gives
/// the reason. The text comes mostly from the step's facts, and the step may lie beyond the end of
/// the timeline.
class CaptionWriter {
public:
    CaptionWriter(const StoryStep &step, const Timeline &timeline, Telling captionOptions);

    [[nodiscard]] News write() const;

private:
    static constexpr std::size_t kMostNamedServers = 4;

    [[nodiscard]] const std::string &name(NodeId id) const { return m_names.of(id); }
    /// Returns a list such as "S1, S2 and S3", or a count such as "7 servers" for more than
    /// kMostNamedServers.
    [[nodiscard]] std::string names(NodeSet some) const;
    /// Returns `allOthers` if `some` has more than two servers and includes all servers but one.
    /// Otherwise returns names().
    [[nodiscard]] std::string namesOrAllOthers(NodeSet some, const Phrase &allOthers) const;
    [[nodiscard]] std::string actorNames() const { return names(m_actors); }
    [[nodiscard]] std::string followerNames() const;
    [[nodiscard]] bool hasNonVoters(const fact::Quorum &quorum) const;
    /// Returns a count such as "3 of 5". It says "3 of 5 voters" if the run has more servers at
    /// this step than `quorum` has voters.
    [[nodiscard]] std::string serverCountWords(const fact::Quorum &quorum, NodeSet some) const;
    /// Returns a sentence such as "S2 gives up and follows S1.", which goes before the title.
    /// Returns "" if the step has no such side effect to report.
    [[nodiscard]] std::string concessionWords() const;
    [[nodiscard]] const std::string &actorName() const { return name(m_titleFacts.back()->who); }
    [[nodiscard]] bool hasOneActor() const { return m_actors.size() <= 1; }
    [[nodiscard]] Phrase singularOrPlural(const Phrase &one, const Phrase &several) const
    {
        return hasOneActor() ? one : several;
    }
    /// True if the caption may state a general rule of Raft, such as "A server has one vote per
    /// term." To avoid repetition, this is normally true only for the first step of each kind. It
    /// is false if a rule is disabled, or if the servers are not the built-in ones.
    [[nodiscard]] bool statesGeneralRule() const
    {
        return m_titleFacts.front()->captionDepth == StoryFact::CaptionDepth::WithGeneralRule;
    }
    /// Returns `words` if statesGeneralRule() is true, and otherwise "".
    [[nodiscard]] std::string onlyIfStatingGeneralRule(std::string words) const;

    /// Returns an empty caption. This overload catches the kinds of fact that never supply a title.
    [[nodiscard]] static News captionFor(const auto &) { return {}; }

    // caption_elections.cpp
    [[nodiscard]] News captionFor(const fact::StartedElection &candidacy) const;
    [[nodiscard]] News captionFor(const fact::Voted &last) const;
    [[nodiscard]] News captionFor(const fact::Elected &elected) const;
    [[nodiscard]] News captionFor(const fact::Yielded &yielded) const;
    [[nodiscard]] News captionFor(const fact::StartedTransfer &handover) const;
    [[nodiscard]] News captionFor(const fact::AbortedChangeOrTransfer &givenUp) const;
    [[nodiscard]] std::string reasonOf(const fact::StartedElection &candidacy) const;
    [[nodiscard]] std::string reasonOf(const fact::Elected &elected) const;
    [[nodiscard]] std::string reasonOf(const fact::Yielded &yielded) const;
    [[nodiscard]] News withActionAfterStepDown(News steppingDown) const;
    /// True if the caption should say that an action has forced the timeout of a built-in server.
    /// The wording for lessons omits this, because lessons force timeouts to set up their scene.
    [[nodiscard]] bool mentionsForcedTimeout(const fact::StartedElection &candidacy) const
    {
        return candidacy.cause == fact::StartedElection::Cause::Action && m_hasBuiltInServers
               && !m_captionOptions.isLesson;
    }
    [[nodiscard]] std::string candidacyTitle(Term term, bool isPreVote) const;
    [[nodiscard]] std::string refusedCandidateWords() const;
    [[nodiscard]] std::string unreachableWords(const fact::StartedElection &last) const;
    [[nodiscard]] std::string lostVoteWords() const;
    [[nodiscard]] std::string withSavingCandidates(const std::string &detail) const;
    [[nodiscard]] std::string withSavingVoters(const std::string &detail) const;
    [[nodiscard]] std::string slowSavesWords(Term term, NodeSet slowSavers, bool isSplit) const;
    [[nodiscard]] std::string electionDefeatWords() const;
    [[nodiscard]] std::string voteRefusalWords(const StoryFact &refusal) const;
    [[nodiscard]] std::string grantedVoteWords(NodeId candidate) const;
    [[nodiscard]] const StoryFact *refusalOf(NodeId candidate) const;
    [[nodiscard]] NodeSet votersOf(NodeId candidate, bool haveGranted) const;

    // caption_logs.cpp
    [[nodiscard]] News captionFor(const fact::Appended &appended) const;
    [[nodiscard]] News captionFor(const fact::Stored &stored) const;
    [[nodiscard]] News captionFor(const fact::Committed &last) const;
    [[nodiscard]] News captionFor(const fact::Recommitted &commit) const;
    [[nodiscard]] News captionFor(const fact::LearnedCommit &learned) const;
    [[nodiscard]] News captionFor(const fact::LearnedRemoval &) const;
    [[nodiscard]] News captionFor(const fact::KeptEntries &kept) const;
    [[nodiscard]] News captionFor(const fact::RejectedStaleLeader &rejected) const;
    [[nodiscard]] News captionFor(const fact::FailedConsistencyCheck &refused) const;
    [[nodiscard]] News captionFor(const fact::LoweredNextIndex &lowered) const;
    [[nodiscard]] News captionFor(const fact::DeletedEntries &deleted) const;
    [[nodiscard]] News captionFor(const fact::CaughtUp &caughtUp) const;
    [[nodiscard]] News captionFor(const fact::ReceivingSnapshot &receiving) const;
    [[nodiscard]] News captionFor(const fact::InstalledSnapshot &installed) const;
    [[nodiscard]] News captionFor(const fact::SavedSnapshot &saved) const;
    [[nodiscard]] News captionFor(const fact::Compacted &compacted) const;
    [[nodiscard]] std::string reasonOf(const fact::Appended &appended) const;
    [[nodiscard]] std::string reasonOf(const fact::Stored &stored) const;
    [[nodiscard]] std::string reasonOf(const fact::Committed &commit) const;
    [[nodiscard]] std::string reasonOf(const fact::DeletedEntries &deleted) const;
    [[nodiscard]] static std::string reasonOf(const fact::FailedConsistencyCheck &refused);
    [[nodiscard]] std::string configChangeWords(const fact::Committed &commit) const;
    [[nodiscard]] std::string votersWords(const fact::Committed &commit) const;
    /// Returns the servers that, according to this step, are still saving their new entries.
    [[nodiscard]] NodeSet serversStillSaving() const;
    [[nodiscard]] std::string storedEntriesTitle(const std::string &what) const;

    // caption_clients.cpp
    [[nodiscard]] News captionFor(const fact::SentCommand &sent) const;
    [[nodiscard]] News captionFor(const fact::Redirected &redirected) const;
    [[nodiscard]] News captionFor(const fact::DuplicateCommand &repeated) const;
    [[nodiscard]] News captionFor(const fact::AcceptedRead &read) const;
    [[nodiscard]] News captionFor(const fact::Answered &answered) const;
    [[nodiscard]] std::string queuedCommandsWords(const fact::Answered &answered) const;
    [[nodiscard]] News resultCaptionOf(const fact::Answered &answered) const;
    [[nodiscard]] std::string reasonOf(const fact::SentCommand &sent) const;

    // caption_faults.cpp
    [[nodiscard]] News captionFor(const fact::Health &health) const;
    [[nodiscard]] News captionFor(const fact::NetworkChange &network) const;
    [[nodiscard]] News captionFor(const fact::FailedRetries &failedRetries) const;
    [[nodiscard]] std::string titleOf(const fact::Health &health) const;
    [[nodiscard]] std::string titleOf(const fact::NetworkChange &network) const;
    [[nodiscard]] std::string reasonOf(const fact::Health &health) const;
    [[nodiscard]] std::string reasonOf(const fact::NetworkChange &network) const;
    [[nodiscard]] std::string crashEffectWords(const fact::Health &health) const;
    [[nodiscard]] std::string noLeaderWords(const fact::FailedRetries &failedRetries) const;
    [[nodiscard]] std::string lostStateWords() const;
    [[nodiscard]] std::string unsentVotesWords() const;
    [[nodiscard]] std::string majorityOutlookWords() const;
    /// Returns a sentence on why no majority can work. `outlook.lacksMajority()` must be true.
    [[nodiscard]] std::string noMajorityWords(const fact::MajorityOutlook &outlook) const;
    [[nodiscard]] std::string titleOf(const fact::FailedRetries &failedRetries) const;
    [[nodiscard]] std::string reasonOf(const fact::FailedRetries &failedRetries) const;

    // caption_rules.cpp
    [[nodiscard]] News captionFor(const fact::RuleBreach &breach) const;
    [[nodiscard]] static News captionFor(const fact::Violated &violated);
    [[nodiscard]] std::string ruleBreachWords(const fact::RuleBreach &breach) const;

    // caption_actions.cpp
    [[nodiscard]] News captionFor(const fact::GenericAction &acted) const;
    [[nodiscard]] News droppedMessagesCaption(const fact::GenericAction &last) const;
    [[nodiscard]] std::string affectedMessagesWords(const fact::GenericAction &acted) const;

    const StoryStep &m_step;
    const Timeline &m_timeline;
    const Names &m_names;
    std::size_t m_serverCount; ///< The number of servers when the step began.
    /// True if the run's servers behave like Flotilla's own, and can be observed as fully.
    bool m_hasBuiltInServers;
    Telling m_captionOptions;
    /// The step's captioned facts of the same kind as its title fact, in order.
    std::vector<const StoryFact *> m_titleFacts;
    /// The servers that act in m_titleFacts.
    NodeSet m_actors;
};

} // namespace flotilla
