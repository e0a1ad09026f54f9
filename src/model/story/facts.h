#pragma once

// The facts of a run's story. fields() lists the members of each with their keys in JSON; the
// bytes in memory follow from the same list. namesOf() has the words of an enumeration.
// A key that begins with _ only chooses words, and JSON leaves it out.

#include "model/story/client_facts.h"
#include "model/story/election_facts.h"
#include "model/story/fault_facts.h"
#include "model/story/log_facts.h"

#include <cstdint>
#include <variant>

namespace flotilla {

/// The kinds before Breach have no title: they follow a deed, and give its reason. Of the facts of
/// one step, the last kind gives the title.
using FactBody =
    std::variant<fact::NotElected, fact::VoteDropped, fact::EntriesDropped, fact::FromFormerLeader,
                 fact::LostState, fact::LeadersLastCommand, fact::MajorityOutlook, fact::Conceded,
                 fact::RuleBreach, fact::GenericAction, fact::FailedRetries, fact::Compacted,
                 fact::LearnedCommit, fact::KeptEntries, fact::SentCommand, fact::DuplicateCommand,
                 fact::AcceptedRead, fact::Redirected, fact::RejectedStaleLeader, fact::Stored,
                 fact::CaughtUp, fact::LoweredNextIndex, fact::Answered, fact::Appended,
                 fact::StartedElection, fact::Voted, fact::StartedTransfer,
                 fact::AbortedChangeOrTransfer, fact::FailedConsistencyCheck,
                 fact::InstalledSnapshot, fact::DeletedEntries, fact::Yielded, fact::Recommitted,
                 fact::Committed, fact::Elected, fact::NetworkChange, fact::Health, fact::Violated>;

/// One thing that happened in a run.
struct StoryFact {
    /// Its part in the steps. An aside gets no sentence.
    enum class StepRole { OpensStep, JoinsStep, Uncaptioned };
    /// How much its caption may say: only the deed, its reason too, or also a general rule.
    enum class CaptionDepth { TitleOnly, WithReason, WithGeneralRule };

    std::uint64_t moment = 0;
    Instant at;
    NodeId who; ///< a server or a client; NodeId{} if it is about the cluster
    StepRole stepRole = StepRole::JoinsStep;
    FactBody body;
    CaptionDepth captionDepth = CaptionDepth::WithReason;

    template <typename Body>
    [[nodiscard]] const Body *as() const
    {
        return std::get_if<Body>(&body);
    }
    [[nodiscard]] bool isCaptioned() const { return stepRole != StepRole::Uncaptioned; }
    /// True if it belongs to the deed before it.
    [[nodiscard]] bool isSupporting() const;
    /// Returns a number that facts share if one sentence can tell them all.
    [[nodiscard]] std::uint64_t groupKey() const;
};

} // namespace flotilla
