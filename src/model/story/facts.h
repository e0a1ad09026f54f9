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
    std::variant<fact::NotElected, fact::VoteLost, fact::EntriesLost, fact::Outlived, fact::Forgot,
                 fact::AtStake, fact::Outlook, fact::Conceded, fact::Breach, fact::Acted,
                 fact::Stalled, fact::Compacted, fact::Learned, fact::Kept, fact::Sent,
                 fact::Repeated, fact::Read, fact::Redirected, fact::Rejected, fact::Stored,
                 fact::CaughtUp, fact::WentBack, fact::Answered, fact::Appended, fact::Stood,
                 fact::Voted, fact::Handover, fact::GaveUp, fact::Refused, fact::Installed,
                 fact::Deleted, fact::Yielded, fact::Recommitted, fact::Committed, fact::Elected,
                 fact::Network, fact::Health, fact::Violated>;

/// One thing that happened in a run.
struct StoryFact {
    /// Its part in the steps. An aside gets no sentence.
    enum class Part { Opens, Joins, Aside };
    /// How much its caption may say: only the deed, its reason too, or also a general rule.
    enum class Depth { Title, Reason, Rule };

    std::uint64_t moment = 0;
    Instant at;
    NodeId who; ///< a server or a client; NodeId{} if it is about the cluster
    Part part = Part::Joins;
    FactBody body;
    Depth depth = Depth::Reason;

    template <typename Body>
    [[nodiscard]] const Body *as() const
    {
        return std::get_if<Body>(&body);
    }
    [[nodiscard]] bool isTold() const { return part != Part::Aside; }
    /// True if it belongs to the deed before it.
    [[nodiscard]] bool isCompanion() const;
    /// Returns a number that facts share if one sentence can tell them all.
    [[nodiscard]] std::uint64_t deed() const;
};

} // namespace flotilla
