#include "builtin/playback.h"

#include <QDir>

#include <utility>

namespace flotilla {

void Playback::refuse(const Error &error)
{
    Q_EMIT refused(QString::fromStdString(error.message));
}

void Playback::beginBranch(const RunState &from, BranchFacts facts, const Action *act,
                           Instant playedTo)
{
    if (m_branches.tree.isFull()) {
        Q_EMIT refused(
            tr("A run can have at most %1 branches. Delete a branch first.").arg(Branches::kMost));
        return;
    }
    auto run = m_branches.begin(*m_run, from, std::move(facts), act);
    if (!run)
        return refuse(run.error());
    adopt(*std::move(run));
    if (act) {
        const auto done = m_run->act(*act);
        if (!done)
            refuse(done.error());
        handle(Done{}); // a safety property may have broken
    }
    playTo(playedTo);
    Q_EMIT branched(snapshot());
}

void Playback::undo()
{
    whenIdle([this] {
        if (!m_run || m_run->userActs.empty())
            return;
        setPlaying(false);
        const Engine &engine = m_run->engine();
        const auto before = m_run->stateBeforeLastAct();
        if (!before)
            return refuse(before.error());
        const RecordedAction &undone = engine.recording()[m_run->userActs.back().place];
        BranchFacts facts;
        facts.cause = QString::fromStdString(actionText(undone.action, engine.names()));
        facts.isUndo = true;
        facts.parting = undone.at;
        beginBranch(*before, std::move(facts), nullptr);
    });
}

void Playback::branchAt(const BranchPoint &point, const Action &action)
{
    whenIdle([this, point, action] {
        if (!canAct())
            return;
        setPlaying(false);
        const Engine &engine = m_run->engine();
        const Timeline timeline = engine.timeline();
        if (point.moment < timeline.first() || point.moment >= timeline.end())
            return; // of a run that is no more
        const auto there = m_run->stateAt(placeOf(timeline, engine.recording().size(), point));
        if (!there)
            return refuse(there.error());
        BranchFacts facts;
        facts.cause = QString::fromStdString(actionText(action, engine.names()));
        facts.parting = point.at;
        beginBranch(*there, std::move(facts), &action);
    });
}

void Playback::tellState()
{
    whenIdle([this] {
        if (!canAct())
            return;
        auto state = m_run->stateAt(m_run->engine().place());
        if (!state)
            return refuse(state.error());
        Q_EMIT stateTold(std::make_shared<const RunState>(*std::move(state)));
    });
}

void Playback::beginPlayed(const PlayedBranch &branch)
{
    whenIdle([this, branch] {
        if (!canAct())
            return;
        setPlaying(false);
        BranchFacts facts;
        facts.name = branch.name;
        facts.parting = branch.from->checkpoint->state.place().at;
        beginBranch(*branch.from, std::move(facts), nullptr, branch.playedTo);
    });
}

void Playback::goToBranch(int id)
{
    whenIdle([this, id] {
        if (!m_run || !m_branches.tree.left(id))
            return;
        setPlaying(false);
        auto run = m_branches.goTo(id, *m_run);
        if (!run)
            return refuse(run.error());
        adopt(*std::move(run));
        Q_EMIT branched(snapshot());
    });
}

void Playback::removeBranch(int id)
{
    whenIdle([this, id] {
        if (!m_branches.tree.remove(id))
            Q_EMIT refused(tr("The current branch and the branches it started from cannot be "
                              "deleted. Switch to another branch first."));
        m_branches.journal.setBranches(*m_branches.tree.facts());
        offerSnapshot();
    });
}

void Playback::nameBranch(int id, const QString &name)
{
    whenIdle([this, id, name] {
        m_branches.tree.rename(id, name);
        m_branches.journal.setBranches(*m_branches.tree.facts());
        offerSnapshot();
    });
}

/// Keeps the files of a stored run that may take another course than its record. Returns what the user has to
/// know; "" if the run is as it was recorded.
QString Playback::handleDeviation(const RunRequest &request)
{
    const auto &deviation = m_branches.deviation();
    if (!deviation)
        return {};
    const QString seconds = QString::number(static_cast<double>(deviation->at.micros) / 1e6, 'f', 3);
    if (request.filesOfEarlierRaft.isEmpty())
        return tr("From %1 s on, the run may differ from its record: %2.").arg(seconds, deviation->why);
    const QString differs =
        tr("An earlier version recorded this run. From %1 s on it may take another course, because "
           "of a correction: %2.")
            .arg(seconds, deviation->why);
    const auto copy = m_branches.journal.keepCopy(request.filesOfEarlierRaft);
    return copy ? tr("%1 The old files, with the entries that were committed, are kept in %2.")
                      .arg(differs, QDir::toNativeSeparators(*copy))
                : tr("%1 The old files stay as they are, and the run is not stored: %2.")
                      .arg(differs, QString::fromStdString(copy.error().message));
}

} // namespace flotilla
