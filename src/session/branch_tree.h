#pragma once

#include "servers/data_folder/branches.h"
#include "session/session_checkpoint.h"

#include <map>

namespace flotilla {

/// The ways that a run has gone: what is known of each, and for each that is not lived now all that
/// it can be gone on with.
class BranchTree {
public:
    BranchTree();
    /// As it stood in an earlier life of the run. left: all but the current one. The deleted
    /// branches are removed.
    BranchTree(Branches facts, std::map<int, SessionCheckpoint> left);

    [[nodiscard]] const BranchesPtr &facts() const { return m_facts; }
    [[nodiscard]] int current() const { return m_facts->current; }
    [[nodiscard]] bool isFull() const { return m_facts->all.size() >= Branches::kMost; }

    /// The current one is left as it stands, and a new one begins. facts: its id is given here, and its parent
    /// unless it has one.
    void begin(SessionCheckpoint left, BranchFacts facts);
    /// The current one is left as it stands, for another one that was left.
    void goTo(int id, SessionCheckpoint left);
    /// How a branch was left; null: it is the current one, or there is none of that id.
    [[nodiscard]] const SessionCheckpoint *left(int id) const;
    /// Replaces the facts of the branch that has the same id.
    void change(const BranchFacts &facts);
    /// It goes, with all that parted from it; false: the current one is among these, and nothing goes.
    bool remove(int id);

private:
    void setFacts(Branches facts);
    void leave(Branches &facts, SessionCheckpoint state);

    BranchesPtr m_facts;
    std::map<int, SessionCheckpoint> m_left;
    int m_lastId = 1;
};

} // namespace flotilla
