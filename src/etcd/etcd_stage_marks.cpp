#include "etcd/etcd_stage.h"

#include <algorithm>

namespace flotilla {

void EtcdStage::keepMark()
{
    if (!m_history)
        return;
    m_cluster->setSpeed(0); // copying takes none of the members' time
    if (const auto kept = m_cluster->keepMark(QString::number(m_marks.size())); kept)
        m_marks.push_back({m_cluster->now(), m_branches->current});
    else
        Q_EMIT refused(QString::fromStdString(kept.error().message));
    pace();
}

void EtcdStage::goBackToMark(int place)
{
    if (!m_history || place < 0 || place >= std::ssize(m_marks))
        return;
    if (m_branches->all.size() >= Branches::kMost)
        return Q_EMIT refused(
            tr("There are too many branches. Delete one in the panel “Branches”."));
    pause();
    Branches branches = *m_branches;
    BranchFacts &left = branches.all.back(); // only the newest one is ever live
    left.timeline = m_history->timeline();
    left.end = left.timeline.frontier();
    for (const ServerView &server : m_cluster->state().servers()) {
        left.term = std::max(left.term, server.status.currentTerm);
        left.committed = std::max(left.committed, server.status.commitIndex);
    }
    if (const ServerView *leader = leaderAmong(m_cluster->state().servers()))
        left.leader = QString::fromStdString(leader->name);
    const KeptMark &mark = m_marks[static_cast<std::size_t>(place)];
    BranchFacts next;
    next.id = branches.current = ++m_lastBranch;
    next.parent = branches.find(mark.branch) ? mark.branch : 1;
    next.cause = tr("all members restart at mark %1").arg(place + 1);
    next.parting = mark.at;
    branches.all.push_back(next);
    m_branches = std::make_shared<const Branches>(std::move(branches));

    m_actions.clear();
    for (const ClientView &client : m_cluster->state().clients())
        m_actions.emplace_back(act::AddClient{client.name, {}, false});
    m_player.reset();
    m_lesson.reset();
    m_history.reset();
    if (const auto gone = m_cluster->goBack(QString::number(place)); !gone)
        Q_EMIT m_cluster->failed(QString::fromStdString(gone.error().message));
}

void EtcdStage::branchAt(const BranchPoint &, const Action &)
{
    goToBranch(0);
}

void EtcdStage::goToBranch(int)
{
    Q_EMIT refused(tr("etcd cannot continue from the history. Press End to act on the live "
                      "cluster, or go back to a mark in the panel “Terminal”."));
}

void EtcdStage::removeBranch(int id)
{
    const std::vector<int> gone = m_branches->withChildren(id);
    const auto isGone = [&](const BranchFacts &branch) {
        return std::count(gone.begin(), gone.end(), branch.id) > 0;
    };
    Branches branches = *m_branches;
    if (isGone(branches.all.back()))
        return;
    std::erase_if(branches.all, isGone);
    m_branches = std::make_shared<const Branches>(std::move(branches));
    offerSnapshot();
}

void EtcdStage::nameBranch(int id, const QString &name)
{
    Branches branches = *m_branches;
    for (BranchFacts &branch : branches.all)
        if (branch.id == id)
            branch.name = name.simplified();
    m_branches = std::make_shared<const Branches>(std::move(branches));
    offerSnapshot();
}

} // namespace flotilla
