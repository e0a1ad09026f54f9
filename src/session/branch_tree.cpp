#include "session/branch_tree.h"

#include "core/invariant.h"
#include "session/branch_course.h"
#include "session/branch_leader.h"
#include "session/overwriting.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// What it had come to.
void tellEnd(BranchFacts &branch, const BackendCheckpoint &end)
{
    const Timeline &timeline = end.timeline;
    BranchCourse course{.id = branch.id, .timeline = timeline, .end = {.at = timeline.frontier()}};
    if (end.engine) {
        const EngineState &state = end.engine->state;
        branch.causeReplacement = causeReplacementOf(branch, state.recording, state.names);
        course.actions = std::make_shared<const Recording>(state.recording);
        course.end = state.place();
        course.violations = state.violations;
    }
    branch.course = std::make_shared<const BranchCourse>(std::move(course));
    const ClusterView view = timeline.at(timeline.end() - 1);
    branch.end = timeline.frontier();
    branch.committed = std::max(branch.committed, highestCommitOf(view.servers));
    describeLeader(branch, view);
}

/// Restores the current branch and its ancestors, since they cannot be among the deleted branches.
void restoreCurrentLine(Branches &facts)
{
    int id = facts.current;
    for (auto branch = facts.all.rbegin(); branch != facts.all.rend(); ++branch) {
        if (branch->id == id) {
            branch->isDeleted = false;
            id = branch->parent;
        }
    }
}

} // namespace

BranchTree::BranchTree() : m_facts(std::make_shared<const Branches>(Branches{1, {BranchFacts{}}}))
{
}

BranchTree::BranchTree(Branches facts, std::map<int, SessionCheckpoint> left)
    : m_left(std::move(left))
{
    for (BranchFacts &branch : facts.all) {
        m_lastId = std::max(m_lastId, branch.id);
        if (branch.id != facts.current)
            tellEnd(branch, *m_left.at(branch.id).backend);
    }
    setFacts(std::move(facts));
    const BranchesPtr stored = m_facts;
    for (const BranchFacts &branch : stored->all)
        if (branch.isDeleted)
            remove(branch.id);
}

void BranchTree::setFacts(Branches facts)
{
    restoreCurrentLine(facts);
    m_facts = std::make_shared<const Branches>(std::move(facts));
}

void BranchTree::leave(Branches &facts, SessionCheckpoint state)
{
    for (BranchFacts &branch : facts.all)
        if (branch.id == facts.current)
            tellEnd(branch, *state.backend);
    m_left[facts.current] = std::move(state);
}

void BranchTree::begin(SessionCheckpoint left, BranchFacts facts)
{
    FLOTILLA_INVARIANT(!isFull(), "who begins a branch has looked whether there may be one");
    Branches now = *m_facts;
    leave(now, std::move(left));
    facts.id = ++m_lastId;
    if (facts.parent == 0)
        facts.parent = now.current;
    now.current = facts.id;
    now.all.push_back(std::move(facts));
    setFacts(std::move(now));
}

void BranchTree::goTo(int id, SessionCheckpoint left)
{
    Branches now = *m_facts;
    leave(now, std::move(left));
    now.current = id;
    m_left.erase(id);
    setFacts(std::move(now));
}

const SessionCheckpoint *BranchTree::left(int id) const
{
    const auto found = m_left.find(id);
    return found == m_left.end() ? nullptr : &found->second;
}

void BranchTree::change(const BranchFacts &facts)
{
    Branches now = *m_facts;
    for (BranchFacts &branch : now.all)
        if (branch.id == facts.id)
            branch = facts;
    setFacts(std::move(now));
}

bool BranchTree::remove(int id)
{
    Branches now = *m_facts;
    const std::vector<int> ids = now.withChildren(id);
    const auto goes = [&](int which) { return std::ranges::count(ids, which) > 0; };
    if (goes(now.current))
        return false;
    std::erase_if(now.all, [&](const BranchFacts &branch) { return goes(branch.id); });
    for (const int each : ids)
        m_left.erase(each);
    setFacts(std::move(now));
    return true;
}

} // namespace flotilla
