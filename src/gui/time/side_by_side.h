#pragma once

#include "session/snapshot.h"

#include <QObject>

class QAction;

namespace flotilla {

class BesideBar;
class BranchPicture;
class ClusterCanvas;

/// Two branches in lock-step: the one that is lived, and beside it how another one was at the same
/// instant, whether time goes on or the past is looked at. It reads that one's timeline; its servers
/// are long gone.
class SideBySide : public QObject {
    Q_OBJECT

public:
    /// toggle: the command that begins and ends it.
    SideBySide(QAction *toggle, ClusterCanvas *canvas, BranchPicture *picture, BesideBar *bar,
               QObject *parent);

    void beginRun();
    /// What the window shows, present or past.
    void show(const Snapshot &seen);
    /// That branch is to be the other one, where it is not the one that is lived.
    void prefer(int id);
    /// Shows another run in place of a branch.
    void showBeside(const QString &name, const Timeline &timeline);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void choose(const Branches &branches);
    void update();
    void name(const BranchFacts &here, const BranchFacts &there);
    void compareWith(const BranchFacts &here, const BranchFacts &there, Instant at);

    QAction *m_toggle;
    ClusterCanvas *m_canvas;
    BranchPicture *m_picture;
    BesideBar *m_bar;
    std::shared_ptr<const ClusterView> m_view; ///< that the window shows
    Timeline m_timeline;                       ///< of the branch that is lived
    BranchesPtr m_branches;
    std::optional<BranchFacts> m_file; ///< the other run; empty: a branch is shown
    bool m_repeats = true;             ///< as in Capabilities
    int m_lived = 0; ///< id of the branch that is lived
    int m_other = 0; ///< of the one beside it; 0: none was asked for
};

} // namespace flotilla
