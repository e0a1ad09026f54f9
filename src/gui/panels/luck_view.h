#pragma once

#include "picture/histograms.h"
#include "session/session_link.h"

#include <QFutureWatcher>
#include <QWidget>

#include <optional>
#include <vector>

namespace flotilla {

/// Answers "Was that luck?" with the histogram of many other continuations from the cause of a
/// wait. Each change of the settings adds one, unless it would come too late to be judged. A click
/// on a bar plays one of its runs as a branch. It works only while it is visible.
class LuckView : public QWidget {
    Q_OBJECT

public:
    static constexpr std::size_t kRunsPerHistogram = 1000;

    LuckView(SessionLink *session, QWidget *parent);
    ~LuckView() override;

    /// Leaves out the sentence about the user's own run, for a page that has its own text.
    void hideVerdict() { m_showsVerdict = false; }
    /// Shows the view, and begins to fill it unless it has this wait.
    void ask(const Wait &wait);
    /// Hides the view, and stops its work.
    void forget();
    /// Calls forget() if the live branch is one of the user's own, and lacks the wait.
    void forgetUnlessIn(const Snapshot &live);
    /// Plays the longest run of the newest settings.
    void playLongest();
    void setTheme(const Theme &theme);
    [[nodiscard]] const Histograms &histograms() const { return m_histograms; }

Q_SIGNALS:
    /// Emitted by forget(), which another run also calls.
    void forgotten();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool event(QEvent *event) override;

private:
    struct RerunSeries {
        RerunSettings settings;
        Samples samples;
    };

    void handleRerunsPrepared(const SessionReruns &reruns);
    void addSeriesForShownSettings(const Snapshot &shown);
    void addSeries(RerunSettings settings);
    void startRerunBatch();
    void cancelRerunBatch();
    void handleBatchFinished();
    [[nodiscard]] Histograms::Row histogramRowOf(const RerunSeries &series) const;
    void rebuildHistograms();
    void playRunAsBranch(const RerunSeries &series, std::optional<std::size_t> run);

    SessionLink *m_session;
    Theme m_theme = Theme::light();
    std::optional<Wait> m_examinedWait;
    QString m_waitLengthExplanation; ///< for its length; empty if the story has none
    QString
        m_survivingLeaderName; ///< the name of survivingLeaderOf() the wait; empty if there is none
    SessionReruns m_rerunInput; ///< its checkpoint is null until the session has answered
    std::vector<RerunSeries> m_rerunSeries; ///< the first has the settings of the wait itself
    QFutureWatcher<RerunSeries> m_batchWatcher;
    bool m_hasUncomparedSettings = false; ///< a change of the settings got no histogram
    bool m_showsVerdict = true;
    bool m_isBatchPending = false; ///< the result of m_batchWatcher is still to be taken
    Histograms m_histograms{{}, 0, 0, m_theme};
    std::optional<Histograms::Bar> m_hoveredBar;
};

} // namespace flotilla
