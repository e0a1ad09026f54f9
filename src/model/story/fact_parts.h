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
    NodeSet newVoters;         ///< in joint consensus
    bool halfSuffices = false; ///< a rule is off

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

/// A command or a value in a fact. A long text is shared, so that facts stay small.
struct Excerpt {
    std::string text = {};    ///< as of shownCommand() or shortenedText(), with kShownCharacters
    CommandPtr fullText = {}; ///< null if nothing is left out

    [[nodiscard]] static Excerpt ofCommand(const CommandPtr &command);
    [[nodiscard]] static Excerpt ofValue(const std::string &value);
    /// These return as much as the SentenceRoom allows.
    [[nodiscard]] std::string asCommand() const;
    [[nodiscard]] std::string asValue() const;
};

/// An entry, as far as a sentence needs it.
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
    NodeSet addedLearners =
        {}; ///< that a configuration adds, if it is no part of a change of voters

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
