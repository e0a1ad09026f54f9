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

/// Shows how the current branch compares with its parent over many runs: the actions in which they
/// differ, a verdict, and histograms.
///
/// The runs are played only while the view is visible. When time rests after an action, or beyond
/// the compared range, the comparison starts again.
class ComparisonView : public QWidget {
    Q_OBJECT

public:
    /// `repeat` is the command "Repeat my later actions", which the view offers while it is enabled.
    ComparisonView(SessionLink *session, QAction *repeat, QWidget *parent);
    ~ComparisonView() override;

    void setTheme(const Theme &theme);

Q_SIGNALS:
    /// Emitted when the user closes the view, or leaves the branch.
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
    /// The live place for which a comparison was last requested; empty if none is requested.
    std::optional<RunPlace> m_requestedPlace;
    BranchComparisonPtr m_comparison; ///< Null until the session has prepared it.
    ComparisonTrials m_trials;
    QFutureWatcher<ComparisonTrials> m_batch;
};

} // namespace flotilla
