#pragma once

#include <utility>

#include "gui/panels/comparison_words.h"
#include "gui/panels/rerun_loop.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QToolButton;

namespace flotilla {

class HistogramView;

/// Compares a branch with its parent by replaying both under many seeds. Shows the
/// actions in which the two differ, a verdict, and histograms.
///
/// The reruns are played only while the view is visible. The comparison restarts when the live run
/// is paused and has either gained an action or advanced past the compared time range.
class ComparisonView : public QWidget {
    Q_OBJECT

public:
    /// `repeat` is the command "Repeat my later actions". The view shows a button for that command
    /// while it would add an action to the branch.
    ComparisonView(SessionLink *session, QAction *repeat, QWidget *parent);

    /// Chooses the branch to compare. It need not be the current one.
    void setBranch(int id);
    void setTheme(const Theme &theme);

Q_SIGNALS:
    /// Emitted when the user clicks Close, or switches to another branch or run.
    void closeRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void handleSwitch(const Snapshot &next, bool isOtherRun);
    void requestIfOutdated();
    void start(const BranchComparisonPtr &comparison);
    void forget();
    [[nodiscard]] RerunLoop<ComparisonTrials>::Batch nextBatch() const;
    void takeBatch(const ComparisonTrials &trials);
    void offerRepeat();
    void showResults();
    void showHistograms();

    SessionLink *m_session;
    QAction *m_repeat;
    int m_branchId = 0;
    QLabel *m_repeatHint;
    QToolButton *m_repeatButton;
    QLabel *m_heading;
    QLabel *m_title;
    QLabel *m_differences;
    QLabel *m_verdict;
    QLabel *m_caveats;
    QLabel *m_method;
    QLabel *m_commands;
    HistogramView *m_waits;
    HistogramView *m_answers;
    /// The position of the live run when the current comparison was requested; empty if there is no
    /// current request.
    std::optional<RunPlace> m_requestedPlace;
    /// The branches to compare; null until the session has answered the request.
    BranchComparisonPtr m_comparison;
    ComparisonTrials m_trials;
    RerunLoop<ComparisonTrials> m_loop;
};

} // namespace flotilla
