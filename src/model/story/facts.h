#pragma once

// The facts of a run's story. Each kind of fact has a function fields() that lists its members with
// their JSON keys; the packed form in memory is made from the same list. namesOf() returns the JSON
// names of an enumeration's values. A key that begins with _ is for internal use, such as the
// wording of captions, and is left out of JSON.

#include "model/story/client_facts.h"
#include "model/story/election_facts.h"
#include "model/story/fault_facts.h"
#include "model/story/log_facts.h"

#include <cstdint>
#include <variant>

namespace flotilla {

/// The content of a fact. The order of the kinds matters: if a step has several kinds of captioned
/// facts, the kind that is listed last here supplies the caption's title. NotElected to RuleBreach
/// are supporting facts, which can add a reason or a detail to a preceding main fact. Of these,
/// only a RuleBreach can also supply a title.
using FactBody =
    std::variant<fact::NotElected, fact::VoteDropped, fact::SentSavedVote, fact::EntriesDropped,
                 fact::FromFormerLeader, fact::LostState, fact::LeadersLastCommand,
                 fact::MajorityOutlook, fact::Conceded, fact::RuleBreach, fact::GenericAction,
                 fact::FailedRetries, fact::Compacted, fact::LearnedCommit, fact::LearnedRemoval,
                 fact::KeptEntries, fact::SentCommand, fact::DuplicateCommand, fact::AcceptedRead,
                 fact::Redirected, fact::RejectedStaleLeader, fact::Stored, fact::CaughtUp,
                 fact::LoweredNextIndex, fact::Answered, fact::Appended, fact::StartedElection,
                 fact::Voted, fact::StartedTransfer, fact::AbortedChangeOrTransfer,
                 fact::FailedConsistencyCheck, fact::ReceivingSnapshot, fact::SavedSnapshot,
                 fact::InstalledSnapshot, fact::DeletedEntries, fact::Yielded, fact::Recommitted,
                 fact::Committed, fact::Elected, fact::NetworkChange, fact::Health, fact::Violated>;

/// One thing that happened in a run.
struct StoryFact {
    /// Whether a fact opens a new step, joins the current step, or is recorded without a caption.
    enum class StepRole { OpensStep, JoinsStep, Uncaptioned };
    /// How much a fact's caption may say: only what happened, also the reason, or also a general
    /// rule of Raft, such as "A server has one vote per term." The caption of a GenericAction or a
    /// Violated keeps its reason even with TitleOnly.
    enum class CaptionDepth { TitleOnly, WithReason, WithGeneralRule };

    std::uint64_t moment = 0;
    Instant at;
    /// The server or client that the fact is about; NodeId{} for facts such as a network change.
    NodeId who;
    StepRole stepRole = StepRole::JoinsStep;
    FactBody body;
    CaptionDepth captionDepth = CaptionDepth::WithReason;

    template <typename Body>
    [[nodiscard]] const Body *as() const
    {
        return std::get_if<Body>(&body);
    }
    [[nodiscard]] bool isCaptioned() const { return stepRole != StepRole::Uncaptioned; }
    /// True for the kinds of fact that usually add a reason or a detail to a preceding main fact.
    [[nodiscard]] bool isSupporting() const;
    /// Returns a hash for grouping similar facts of one kind, such as the votes of one term, so
    /// that one sentence can describe them together.
    [[nodiscard]] std::uint64_t groupKey() const;
};

} // namespace flotilla
