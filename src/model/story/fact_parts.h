#pragma once

#include "core/configuration.h"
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

/// Returns a command as sentences show it.
[[nodiscard]] std::string shortLabel(std::string_view command);

/// An entry, as far as a sentence needs it.
struct EntryName {
    enum class Type { Unknown, Noop, Command, Joint, Members, Housekeeping };
    friend constexpr auto namesOf(Type)
    {
        return std::array{"unknown", "noop", "command", "joint", "members", "housekeeping"};
    }

    Type type = {};
    Index index;
    Term term;
    std::string command;   ///< as of shortLabel()
    NodeSet learners = {}; ///< that a configuration adds, if it is no part of a change of voters

    [[nodiscard]] static EntryName of(const Log &log, Index at);

    static void fields(auto &it, auto &&visit)
    {
        visit("entry", it.type);
        visit("entryIndex", it.index);
        visit("entryTerm", it.term);
        visit("command", it.command);
        visit("learners", it.learners);
    }
};

} // namespace flotilla::fact
