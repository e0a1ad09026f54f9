#pragma once

#include "explain/telling/news.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"

#include <string>
#include <vector>

namespace flotilla {

/// Returns a command, "the no-op", "the joint configuration" or "entry 7".
[[nodiscard]] std::string nounOf(const fact::EntryName &entry);
/// The same, but it names the learners that the entry adds.
[[nodiscard]] std::string nounOf(const fact::EntryName &entry, const Names &names);
/// Returns a command, or "entries 2 to 4".
[[nodiscard]] std::string nounOf(const fact::Deleted &deleted);
/// Returns "3 of 5" for these servers, or one such count for each set of voters.
[[nodiscard]] std::string countWords(const fact::Quorum &quorum, NodeSet some);

/// Returns the sentence about a follower's hint; "" if the leader has used none.
[[nodiscard]] std::string hintWords(const fact::WentBack &back, const std::string &follower);

/// some: must not be empty.
[[nodiscard]] NodeId firstServerOf(NodeSet some);

/// Finds the caption of a step: its deed, and at most one reason. It needs no state of the
/// run, so the step may be ahead of the timeline.
class DeedTeller {
public:
    DeedTeller(const StoryStep &step, const Timeline &timeline, Telling how);

    [[nodiscard]] News tell() const;

private:
    static constexpr std::size_t kMostNamed = 4;

    [[nodiscard]] const std::string &name(NodeId id) const { return m_names.of(id); }
    /// Returns "S1, S2 and S3", or "7 servers".
    [[nodiscard]] std::string names(NodeSet some) const;
    /// As names(), or these words if they are all servers but one, and more than two.
    [[nodiscard]] std::string namesOr(NodeSet some, const Phrase &allOthers) const;
    [[nodiscard]] std::string doers() const { return names(m_doers); }
    [[nodiscard]] std::string followers() const;
    [[nodiscard]] bool hasNonVoters(const fact::Quorum &quorum) const;
    /// Returns countWords(), followed by "voters" if the run has a server that is no voter.
    [[nodiscard]] std::string serverCountWords(const fact::Quorum &quorum, NodeSet some) const;
    /// Returns the sentence about the candidates that give up in this step; "" if there are none.
    [[nodiscard]] std::string concessionWords() const;
    [[nodiscard]] const std::string &doer() const { return name(m_facts.back()->who); }
    [[nodiscard]] bool isOne() const { return m_doers.size() <= 1; }
    [[nodiscard]] const Phrase &byNumber(const Phrase &one, const Phrase &several) const
    {
        return isOne() ? one : several;
    }
    /// True if this is the first step of its kind, in a run in which the general rules hold.
    [[nodiscard]] bool teaches() const { return m_facts.front()->depth == StoryFact::Depth::Rule; }
    /// Returns a general rule if teaches(), and else "".
    [[nodiscard]] std::string rule(std::string words) const;

    /// A companion has no title.
    [[nodiscard]] static News say(const auto &) { return {}; }

    // deed_elections.cpp
    [[nodiscard]] News say(const fact::Stood &stood) const;
    [[nodiscard]] News say(const fact::Voted &last) const;
    [[nodiscard]] News say(const fact::Elected &elected) const;
    [[nodiscard]] News say(const fact::Yielded &yielded) const;
    [[nodiscard]] News say(const fact::Handover &handover) const;
    [[nodiscard]] News say(const fact::GaveUp &givenUp) const;
    [[nodiscard]] std::string reasonOf(const fact::Stood &stood) const;
    [[nodiscard]] std::string reasonOf(const fact::Elected &elected) const;
    [[nodiscard]] std::string reasonOf(const fact::Yielded &yielded) const;
    [[nodiscard]] News withSequel(News steppingDown) const;
    /// True if the caption says that an action has caused the election. A lesson only arranges it.
    [[nodiscard]] bool isForced(const fact::Stood &stood) const
    {
        return stood.cause == fact::Stood::Cause::Action && m_isOurs && !m_how.isLesson;
    }
    [[nodiscard]] std::string reachWords(const fact::Stood &last) const;
    [[nodiscard]] std::string lostVoteWords() const;
    [[nodiscard]] std::string defeatWords() const;
    [[nodiscard]] std::string refusalWords(const StoryFact &refusal) const;
    [[nodiscard]] std::string grantWords(NodeId candidate) const;
    [[nodiscard]] const StoryFact *refusalOf(NodeId candidate) const;
    [[nodiscard]] NodeSet votersOf(NodeId candidate, bool haveGranted) const;

    // deed_logs.cpp
    [[nodiscard]] News say(const fact::Appended &appended) const;
    [[nodiscard]] News say(const fact::Stored &stored) const;
    [[nodiscard]] News say(const fact::Committed &last) const;
    [[nodiscard]] News say(const fact::Recommitted &commit) const;
    [[nodiscard]] News say(const fact::Learned &learned) const;
    [[nodiscard]] News say(const fact::Kept &kept) const;
    [[nodiscard]] News say(const fact::Rejected &rejected) const;
    [[nodiscard]] News say(const fact::Refused &refused) const;
    [[nodiscard]] News say(const fact::WentBack &back) const;
    [[nodiscard]] News say(const fact::Deleted &deleted) const;
    [[nodiscard]] News say(const fact::CaughtUp &caughtUp) const;
    [[nodiscard]] News say(const fact::Installed &installed) const;
    [[nodiscard]] News say(const fact::Compacted &compacted) const;
    [[nodiscard]] std::string reasonOf(const fact::Appended &appended) const;
    [[nodiscard]] std::string reasonOf(const fact::Stored &stored) const;
    [[nodiscard]] std::string reasonOf(const fact::Committed &commit) const;
    [[nodiscard]] std::string reasonOf(const fact::Deleted &deleted) const;
    [[nodiscard]] static std::string reasonOf(const fact::Refused &refused);
    [[nodiscard]] std::string changeWords(const fact::Committed &commit) const;
    [[nodiscard]] std::string votersWords(const fact::Committed &commit) const;
    /// Returns the servers of the step whose new entries are not saved yet.
    [[nodiscard]] NodeSet savers() const;
    [[nodiscard]] std::string storeTitle(const std::string &what) const;

    // deed_clients.cpp
    [[nodiscard]] News say(const fact::Sent &sent) const;
    [[nodiscard]] News say(const fact::Redirected &redirected) const;
    [[nodiscard]] News say(const fact::Repeated &repeated) const;
    [[nodiscard]] News say(const fact::Read &read) const;
    [[nodiscard]] News say(const fact::Answered &answered) const;
    [[nodiscard]] std::string queueWords(const fact::Answered &answered) const;
    [[nodiscard]] News resultOf(const fact::Answered &answered) const;
    [[nodiscard]] std::string reasonOf(const fact::Sent &sent) const;

    // deed_faults.cpp
    [[nodiscard]] News say(const fact::Health &health) const;
    [[nodiscard]] News say(const fact::Network &network) const;
    [[nodiscard]] News say(const fact::Stalled &stall) const;
    [[nodiscard]] std::string titleOf(const fact::Health &health) const;
    [[nodiscard]] std::string titleOf(const fact::Network &network) const;
    [[nodiscard]] std::string reasonOf(const fact::Health &health) const;
    [[nodiscard]] std::string reasonOf(const fact::Network &network) const;
    [[nodiscard]] std::string failureWords(const fact::Health &health) const;
    [[nodiscard]] std::string vacancyWords(const fact::Stalled &stall) const;
    [[nodiscard]] std::string lossWords() const;
    [[nodiscard]] std::string outlookWords() const;
    /// Says why no majority can work. `outlook` must lack one.
    [[nodiscard]] std::string shortageWords(const fact::Outlook &outlook) const;
    [[nodiscard]] std::string titleOf(const fact::Stalled &stall) const;
    [[nodiscard]] std::string reasonOf(const fact::Stalled &stall) const;

    // deed_rules.cpp
    [[nodiscard]] News say(const fact::Breach &breach) const;
    [[nodiscard]] static News say(const fact::Violated &violated);
    [[nodiscard]] std::string breachWords(const fact::Breach &breach) const;

    // deed_actions.cpp
    [[nodiscard]] News say(const fact::Acted &acted) const;
    [[nodiscard]] News dropNews(const fact::Acted &last) const;

    const StoryStep &m_step;
    const Timeline &m_timeline;
    const Names &m_names;
    std::size_t m_serverCount; ///< when the step began
    bool m_isOurs;             ///< the servers are the built-in ones, whose reasons are known
    Telling m_how;
    std::vector<const StoryFact *> m_facts; ///< of the deed, in order
    NodeSet m_doers;
};

} // namespace flotilla
