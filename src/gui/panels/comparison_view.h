#pragma once

#include <utility>

#include "gui/panels/comparison_words.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QFutureWatcher>
#include <QWidget>

#include <optional>

class QAction;
class QLabel;

namespace flotilla {

class HistogramView;

/// Compares the current branch with its parent by replaying both under many seeds. Shows the
/// actions in which the two differ, a verdict, and histograms.
///
/// The reruns are played only while the view is visible. The comparison restarts when the live run
/// is paused and has either gained an action or advanced past the compared time range.
class ComparisonView : public QWidget {
    Q_OBJECT

public:
    /// `repeat` is the command "Repeat my later actions". The view shows a button for that command
    /// while the command is enabled.
    ComparisonView(SessionLink *session, QAction *repeat, QWidget *parent);
    ~ComparisonView() override;

    void setTheme(const Theme &theme);

Q_SIGNALS:
    /// Emitted when the user clicks Close, or switches to another branch or run.
    void closeRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void handleSwitch(const Snapshot &next, bool isOtherRun);
    void requestIfOutdated();
    void start(const BranchComparisonPtr &comparison);
    void forget();
    void startBatch();
    void cancelBatch();
    void takeBatch();
    void showResults();

    SessionLink *m_session;
    QLabel *m_title;
    QLabel *m_differences;
    QLabel *m_verdict;
    QLabel *m_caveats;
    HistogramView *m_leaderless;
    HistogramView *m_waits;
    /// The position of the live run when the current comparison was requested; empty if there is no
    /// current request.
    std::optional<RunPlace> m_requestedPlace;
    /// The branches to compare; null until the session has answered the request.
    BranchComparisonPtr m_comparison;
    ComparisonTrials m_trials;
    QFutureWatcher<ComparisonTrials> m_batch;
};

} // namespace flotilla
