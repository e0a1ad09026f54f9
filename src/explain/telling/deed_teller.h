#pragma once

#include "explain/telling/news.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"

#include <string>
#include <vector>

namespace flotilla {

/// Returns a command, "the no-op", "the joint configuration" or "entry 7".
[[nodiscard]] std::string nounOf(const fact::EntryName &entry);
/// Returns "3 of 5" for the smallest majority, or one such count for each set of voters.
[[nodiscard]] std::string neededWords(const fact::Quorum &quorum);

/// Finds the two sentences for one deed of a step. It knows the step's facts, and nothing else.
class DeedTeller {
public:
    /// one: any fact of the deed.
    DeedTeller(const StoryStep &step, const StoryFact &one, const Names &names,
               bool isLedgerBehind);

    [[nodiscard]] News tell() const;

private:
    [[nodiscard]] const std::string &name(NodeId id) const { return m_names.of(id); }
    /// Returns "S1, S2 and S3", or "7 servers".
    [[nodiscard]] std::string names(NodeSet some) const;
    /// Returns "S1", "S1 and S2", or "Three servers".
    [[nodiscard]] std::string subject(NodeSet some, bool areFollowers = false) const;
    /// Returns its index instead if the step has another entry with the same command.
    [[nodiscard]] std::string noun(const fact::EntryName &entry) const;
    [[nodiscard]] std::string doers() const { return subject(m_doers); }
    [[nodiscard]] std::string followers() const { return subject(m_doers, true); }
    [[nodiscard]] const std::string &doer() const { return name(m_facts.back()->who); }
    [[nodiscard]] bool isOne() const { return m_doers.size() <= 1; }

    // deed_elections.cpp
    [[nodiscard]] News say(const fact::Stood &stood) const;
    [[nodiscard]] News say(const fact::Voted &last) const;
    [[nodiscard]] News say(const fact::Elected &elected) const;
    [[nodiscard]] News say(const fact::Yielded &yielded) const;
    [[nodiscard]] static News say(const fact::NotElected &) { return {}; } ///< Stood tells it
    [[nodiscard]] static News say(const fact::VoteLost &) { return {}; }
    [[nodiscard]] std::string candidacyWords(const fact::Stood &stood) const;
    [[nodiscard]] std::string defeatWords(NodeId candidate, const fact::NotElected &defeat) const;
    [[nodiscard]] std::string mainCauseWords(NodeId candidate,
                                             const fact::NotElected &defeat) const;
    [[nodiscard]] std::string refusalWords(NodeId voter, const fact::Voted &vote) const;
    [[nodiscard]] std::string votesWords(NodeSet voters, const fact::Voted &vote) const;
    [[nodiscard]] std::string grantWords() const;
    [[nodiscard]] const StoryFact *refusalOf(NodeId candidate) const;
    [[nodiscard]] NodeSet refusersOf(NodeId candidate) const;
    [[nodiscard]] std::string oppositionWords(NodeId candidate, NodeSet voters) const;
    [[nodiscard]] static std::string shortageWords(const fact::Quorum &quorum, NodeSet contacts);

    // deed_logs.cpp
    [[nodiscard]] News say(const fact::Appended &appended) const;
    [[nodiscard]] News say(const fact::Stored &stored) const;
    [[nodiscard]] News say(const fact::Committed &last) const;
    [[nodiscard]] News say(const fact::Recommitted &commit) const;
    [[nodiscard]] News say(const fact::Learned &learned) const;
    [[nodiscard]] News say(const fact::Outlived &outlived) const;
    [[nodiscard]] News say(const fact::Kept &kept) const;
    [[nodiscard]] News say(const fact::Rejected &rejected) const;
    [[nodiscard]] News say(const fact::Refused &refused) const;
    [[nodiscard]] News say(const fact::WentBack &back) const;
    [[nodiscard]] News say(const fact::Deleted &deleted) const;
    [[nodiscard]] News say(const fact::CaughtUp &caughtUp) const;
    [[nodiscard]] News say(const fact::Installed &installed) const;
    [[nodiscard]] News say(const fact::Compacted &compacted) const;
    [[nodiscard]] News say(const fact::GaveUp &givenUp) const;
    [[nodiscard]] std::string copyWords(const fact::Stored &stored) const;
    [[nodiscard]] std::string countWords(const fact::Committed &commit) const;

    // deed_clients.cpp
    [[nodiscard]] News say(const fact::Sent &sent) const;
    [[nodiscard]] News say(const fact::Redirected &redirected) const;
    [[nodiscard]] News say(const fact::Repeated &repeated) const;
    [[nodiscard]] News say(const fact::Answered &answered) const;

    // deed_faults.cpp
    [[nodiscard]] News say(const fact::Health &health) const;
    [[nodiscard]] News say(const fact::Network &network) const;
    [[nodiscard]] static News say(const fact::Violated &violated);
    [[nodiscard]] std::string lossWords() const;
    [[nodiscard]] std::string droppedWords() const;
    [[nodiscard]] std::string alreadyDownWords() const;
    [[nodiscard]] std::string failureWords(const fact::Health &health) const;

    // deed_actions.cpp
    [[nodiscard]] static News say(const fact::Acted &acted);

    const StoryStep &m_step;
    const Names &m_names;
    bool m_isLedgerBehind;
    std::vector<const StoryFact *> m_facts; ///< of the deed, in order
    NodeSet m_doers;
};

} // namespace flotilla
