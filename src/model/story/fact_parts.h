#pragma once

#include "core/configuration.h"
#include "core/entry.h"
#include "model/raft_facts.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla::fact {

/// The voters among which a server looks for a majority.
struct Quorum {
    NodeSet voters;
    NodeSet newVoters; ///< The new voters if joint consensus needs two majorities; otherwise empty.
    /// True if one voter less than a majority counts as enough, because Rule::Majority is off.
    /// At least one voter is still needed.
    bool halfSuffices = false;

    [[nodiscard]] static Quorum of(const Configuration &members, RuleSet off);
    [[nodiscard]] Configuration members() const { return {voters, newVoters}; }
    [[nodiscard]] std::vector<Tally> tallies(NodeSet some) const;
    [[nodiscard]] bool isMetBy(NodeSet some) const;

    static void fields(auto &it, auto &&visit)
    {
        visit("voters", it.voters);
        visit("newVoters", it.newVoters);
        visit("halfSuffices", it.halfSuffices);
    }
};

/// Says what, apart from the other servers, may have kept a server from handling their answers.
struct HoldUp {
    /// With Unclear, the run does not show that the others are to blame. With Pause and Save,
    /// the server's deadline has passed while it was paused, or blocked by its save.
    enum class Kind { None, Unclear, Pause, Save };
    friend constexpr auto namesOf(Kind) { return std::array{"none", "unclear", "pause", "save"}; }

    Kind kind = {};
    Duration length = {}; ///< The length of the pause or the save; 0 for the other kinds.

    static void fields(auto &it, auto &&visit)
    {
        visit("_holdUp", it.kind);
        visit("_heldFor", it.length);
    }
};

/// A command or value in a fact. The fact holds a shortened copy and shares the full text, so that
/// facts stay small.
struct Excerpt {
    /// The text as shownCommand() or shortenedText() has cut it to kShownCharacters.
    std::string text = {};
    CommandPtr fullText = {}; ///< The unshortened text; null if `text` has no ellipsis.

    [[nodiscard]] static Excerpt ofCommand(const CommandPtr &command);
    [[nodiscard]] static Excerpt ofValue(const std::string &value);
    /// Returns the text as a command for display. If there is a `fullText`, it is cut anew to the
    /// room that the current sentence has (SentenceRoom::characters() in model/text/plain_text.h).
    [[nodiscard]] std::string asCommand() const;
    /// Returns the text as a plain value. A long text is cut to the same limit as in asCommand().
    [[nodiscard]] std::string asValue() const;
};

/// The properties of a log entry that a caption needs.
struct EntrySummary {
    enum class Type { Unknown, Noop, Command, JointConfig, NewConfig, EtcdHousekeeping };
    friend constexpr auto namesOf(Type)
    {
        return std::array{"unknown", "noop", "command", "joint", "members", "housekeeping"};
    }

    Type type = {};
    Index index;
    Term term;
    Excerpt command;
    /// The learners that a configuration entry adds. Empty if the log shows that the entry also
    /// changes the voters.
    NodeSet addedLearners = {};

    [[nodiscard]] static EntrySummary of(const Log &log, Index at);

    static void fields(auto &it, auto &&visit)
    {
        visit("entry", it.type);
        visit("entryIndex", it.index);
        visit("entryTerm", it.term);
        visit("command", it.command);
        visit("learners", it.addedLearners);
    }
};

} // namespace flotilla::fact
