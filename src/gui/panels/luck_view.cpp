#include "gui/panels/luck_view.h"

#include "explain/luck.h"
#include "gui/base/words.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace flotilla {

LuckView::LuckView(SessionLink *session, QWidget *parent)
    : HistogramView(parent), m_session(session),
      m_loop(
          this, [this] { return nextBatch(); },
          [this](const RerunSeries &longer) { takeBatch(longer); })
{
    setBarAction([this](Histograms::Bar bar) {
        playRunAsBranch(m_rerunSeries[bar.row], histograms().medianRunOf(bar));
    });
    setAccessibleName(tr("Histograms of the other runs"));
    connect(session, &SessionLink::rerunsPrepared, this, &LuckView::handleRerunsPrepared);
    connect(session, &SessionLink::textsChanged, this, &LuckView::addSeriesForShownSettings);
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun)
            forget();
    });
    hide();
}

void LuckView::ask(const Wait &wait)
{
    if (m_examinedWait
        && std::tie(m_examinedWait->client, m_examinedWait->cause, m_examinedWait->from,
                    m_examinedWait->end)
               == std::tie(wait.client, wait.cause, wait.from, wait.end))
        return;
    forget();
    m_examinedWait = wait;
    const Timeline &timeline = m_session->shown().timeline;
    m_waitLengthExplanation = QString::fromStdString(waitLengthExplanationWords(timeline, wait));
    const auto survivor = uncrashedLostLeaderOf(timeline, wait);
    m_survivingLeaderName =
        survivor ? QString::fromStdString(timeline.names().of(*survivor)) : QString();
    show();
    Q_EMIT m_session->rerunsRequested(wait);
}

void LuckView::forget()
{
    m_loop.cancel();
    m_examinedWait.reset();
    m_rerunInput = {};
    m_rerunSeries.clear();
    m_hasUncomparedSettings = false;
    rebuildHistograms();
    hide();
    Q_EMIT forgotten();
}

void LuckView::forgetUnlessIn(const Snapshot &live)
{
    if (m_examinedWait && live.branches && live.branches->find(live.branches->current)->own == 0
        && !containsWait(live.timeline, *m_examinedWait))
        forget();
}

void LuckView::handleRerunsPrepared(const SessionReruns &reruns)
{
    if (m_examinedWait != reruns.reruns.wait || m_rerunInput.from)
        return;
    m_rerunInput = reruns;
    const RerunSettings &own = m_rerunInput.reruns.settings;
    addSeries(own);
    const Snapshot &shown = m_session->shown();
    shown.timeline.forEachMarked(reruns.reruns.wait.cause, shown.moment() + 1, Mark::Act,
                                 [&](const Moment &act) {
                                     addSeries({shown.timeline.options(act.number), own.links});
                                 });
    addSeriesForShownSettings(shown);
    m_loop.resume();
}

void LuckView::addSeriesForShownSettings(const Snapshot &shown)
{
    if (!m_rerunInput.from || !shown.view || shown.view->now < m_rerunInput.reruns.wait.from)
        return;
    addSeries({shown.timeline.options(shown.moment()), shown.view->links.commonTraits()});
    m_loop.resume();
}

/// Adds a series of reruns for `settings`, unless a series with equivalent settings exists. Keeps
/// at most three series: the one with the original settings, and the two newest. If the old leader
/// had not crashed, only the first series is added, because other settings might have prevented the
/// wait.
void LuckView::addSeries(RerunSettings settings)
{
    if (std::ranges::any_of(m_rerunSeries, [&](const RerunSeries &series) {
            return series.settings.actionsToChangeTo(settings).empty();
        }))
        return;
    if (!m_rerunSeries.empty() && !m_survivingLeaderName.isEmpty()) {
        if (!std::exchange(m_hasUncomparedSettings, true))
            rebuildHistograms();
        return;
    }
    if (m_rerunSeries.size() == 3)
        m_rerunSeries.erase(m_rerunSeries.begin() + 1);
    m_rerunSeries.push_back({std::move(settings), {}});
    rebuildHistograms(); // Rebuild now, so that a click cannot hit a bar of the removed series.
}

/// Returns a batch for the series with the fewest samples, unless all series are complete.
RerunLoop<LuckView::RerunSeries>::Batch LuckView::nextBatch() const
{
    const auto next = std::ranges::min_element(
        m_rerunSeries, {}, [](const RerunSeries &series) { return series.samples.size(); });
    if (next == m_rerunSeries.end() || next->samples.size() == kRerunCount)
        return {};
    return [reruns = m_rerunInput.reruns, series = *next](const Reruns::StopPredicate &isStopped) {
        const std::size_t done = series.samples.size();
        const Samples more =
            reruns.play(series.settings, done, nextRerunBatchSize(done), isStopped);
        RerunSeries longer = series;
        longer.samples.insert(longer.samples.end(), more.begin(), more.end());
        return longer;
    };
}

void LuckView::takeBatch(const RerunSeries &longer)
{
    for (RerunSeries &series : m_rerunSeries)
        if (series.settings == longer.settings)
            series = longer;
    rebuildHistograms();
}

Histograms::Row LuckView::histogramRowOf(const RerunSeries &series) const
{
    const Reruns &reruns = m_rerunInput.reruns;
    const bool isOwn = &series == &m_rerunSeries.front();
    QStringList changes;
    for (const Action &change : reruns.settings.actionsToChangeTo(series.settings))
        changes << actionWords(QString::fromStdString(actionText(change, m_rerunInput.names)));
    Histograms::Row row{isOwn ? tr("With the settings of that time")
                              : tr("If you %1").arg(changes.join(tr(", then "))),
                        Distribution(series.samples)};
    // For a wait for a leader, name the row after its election timeouts. This requires that all
    // servers have the same timeouts, and that no other setting differs from the original run.
    const RaftOptions &first = series.settings.servers.front();
    RerunSettings onlyTimeouts = reruns.settings;
    for (RaftOptions &server : onlyTimeouts.servers) {
        server.electionTimeoutMin = first.electionTimeoutMin;
        server.electionTimeoutMax = first.electionTimeoutMax;
    }
    if (!reruns.wait.client.isClient() && !first.isOff(Rule::RandomTimeouts)
        && onlyTimeouts.actionsToChangeTo(series.settings).empty())
        row.title = first.electionTimeoutMin == first.electionTimeoutMax
                        ? tr("Timeouts of exactly %1").arg(lengthWords(first.electionTimeoutMin))
                        : tr("Timeouts of %1 to %2")
                              .arg(lengthWords(first.electionTimeoutMin),
                                   lengthWords(first.electionTimeoutMax));
    if (!isOwn)
        row.title = tr("%1, from %2 on").arg(row.title, clockText(reruns.wait.from));
    if (series.samples.size() < kRerunCount)
        row.title =
            tr("%1 (%2 runs so far)").arg(row.title, QString::number(series.samples.size()));
    row.unfinishedRunsText = tr("%1 of %2 did not end within %3")
                                 .arg(QString::number(row.distribution.notReached()),
                                      QString::number(row.distribution.runs()),
                                      lengthWords(reruns.timeLimit(series.settings)));
    if (!isOwn)
        return row;
    if (reruns.wait.end && reruns.areComparableToOriginal())
        row.ownRunDuration = reruns.wait.length;
    const QString verdict =
        reruns.areComparableToOriginal()
            ? QString::fromStdString(
                luckVerdictWords(reruns.wait, row.distribution, reruns.timeLimit(series.settings)))
            : tr("Your run is not compared, since its settings or timers were changed.");
    QStringList sentences{verdict, m_waitLengthExplanation,
                          QString::fromStdString(repeatedActionWords(
                              reruns.wait, reruns.actionsDuringWait(), m_rerunInput.names))};
    sentences.removeAll(QString());
    if (m_showsVerdict && !verdict.isEmpty())
        row.title.prepend(sentences.join(u' ') + QStringLiteral("\n\n"));
    if (m_hasUncomparedSettings)
        row.title.prepend(
            tr("Your change is not compared here. The old leader %1 had not crashed, so an earlier "
               "change might prevent this wait. To find out, go back to before your first fault, "
               "make the change there, and press “Repeat my later actions”.")
                .arg(m_survivingLeaderName)
            + QStringLiteral("\n\n"));
    else if (m_rerunInput.followsOwnSetting)
        row.title.prepend(tr("All these runs have the setting that you changed in this branch. To "
                             "judge it, press “Compare with its parent” in Branches.")
                          + QStringLiteral("\n\n"));
    return row;
}

void LuckView::rebuildHistograms()
{
    std::vector<Histograms::Row> rows;
    rows.reserve(m_rerunSeries.size());
    for (const RerunSeries &series : m_rerunSeries)
        rows.push_back(histogramRowOf(series));
    const qreal barHeight = rows.size() > 2 ? 3.5 : rows.size() > 1 ? 6 : 10;
    setRows(std::move(rows), barHeight);
}

void LuckView::playLongest()
{
    if (m_rerunSeries.empty() || m_rerunSeries.back().samples.empty())
        return;
    const Distribution all(m_rerunSeries.back().samples);
    playRunAsBranch(m_rerunSeries.back(), all.notReached() > 0
                                              ? std::nullopt
                                              : std::optional(all.finishedRuns().back().run));
}

/// Plays the rerun with the number `run` as a new branch. If `run` is empty, plays the first
/// unfinished rerun, such as one that hit the time limit or whose client gave up.
void LuckView::playRunAsBranch(const RerunSeries &series, std::optional<std::size_t> run)
{
    const auto endless =
        std::ranges::find_if(series.samples, [](const auto &took) { return !took; });
    const std::size_t number =
        run.value_or(static_cast<std::size_t>(endless - series.samples.begin()));
    const std::optional<Duration> took = series.samples[number];
    Q_EMIT m_session->playBranchRequested(
        m_rerunInput.branch(series.settings, number,
                            took ? tr("another run, with %1").arg(lengthWords(*took))
                                 : tr("another run, without an end")));
    Q_EMIT m_session->playRequested();
}

} // namespace flotilla
