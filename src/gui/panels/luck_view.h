#pragma once

#include "gui/panels/rerun_loop.h"
#include "gui/widgets/histogram_view.h"
#include "session/session_link.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Answers "Was that luck?" for a wait for a leader or for a reply. It replays the run many times
/// from the start of the wait, with different random timeouts and delays. A histogram shows how
/// long the wait took in these reruns. A click on a bar plays one of its reruns as a branch.
///
/// When the user changes a setting such as the election timeout, another histogram is added, unless
/// the change might have prevented the wait. At most three histograms are kept. Reruns are computed
/// only while the view is visible.
class LuckView : public HistogramView {
    Q_OBJECT

public:
    LuckView(SessionLink *session, QWidget *parent);

    /// Hides the sentence that judges the user's own run, for a lesson page that has its own text.
    void hideVerdict() { m_showsVerdict = false; }
    /// Shows the view and asks the session to prepare the reruns for `wait`. The view stays empty
    /// if the session cannot replay the wait. Does nothing if the view already has that wait.
    void ask(const Wait &wait);
    /// Hides the view, cancels the running batch and discards the results.
    void forget();
    /// Calls forget() if the current branch of `live` does not contain the examined wait. The
    /// results are kept on a branch that Flotilla has created itself, for example to play a rerun.
    void forgetUnlessIn(const Snapshot &live);
    /// Plays the longest rerun of the newest histogram as a branch. A rerun that hit the time
    /// limit, or whose client gave up, counts as the longest. Does nothing if that histogram has no
    /// reruns yet.
    void playLongest();

Q_SIGNALS:
    /// Emitted by forget(), which is also called when the session switches to another run.
    void forgotten();

private:
    /// The reruns with one set of settings, which make up one histogram.
    struct RerunSeries {
        RerunSettings settings;
        Samples samples;
    };

    void handleRerunsPrepared(const SessionReruns &reruns);
    void addSeriesForShownSettings(const Snapshot &shown);
    void addSeries(RerunSettings settings);
    [[nodiscard]] RerunLoop<RerunSeries>::Batch nextBatch() const;
    void takeBatch(const RerunSeries &longer);
    [[nodiscard]] Histograms::Row histogramRowOf(const RerunSeries &series) const;
    void rebuildHistograms();
    void playRunAsBranch(const RerunSeries &series, std::optional<std::size_t> run);

    SessionLink *m_session;
    std::optional<Wait> m_examinedWait;
    /// A sentence about why the user's wait took as long as it did; empty if no reason is known.
    QString m_waitLengthExplanation;
    /// The name of a leader that was lost without crashing, for example by being paused or cut off.
    /// Empty unless such a loss left the cluster leaderless during the wait. See
    /// uncrashedLostLeaderOf().
    QString m_survivingLeaderName;
    /// The input for the reruns. Its checkpoint `from` is null until the session has prepared it.
    SessionReruns m_rerunInput;
    /// One series per histogram. The first series has the settings of the original wait.
    std::vector<RerunSeries> m_rerunSeries;
    RerunLoop<RerunSeries> m_loop;
    /// True if a change of the settings got no histogram, because it might have prevented the wait.
    bool m_hasUncomparedSettings = false;
    bool m_showsVerdict = true;
};

} // namespace flotilla
